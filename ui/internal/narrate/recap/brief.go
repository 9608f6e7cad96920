package recap

import (
	"slices"
	"strings"

	"synod/engine/declare/progress"
)

// This file shortens a statement for a headline, which makes one point and leaves the details to the text below it.

// maxUncounted is the size of the largest group of requests that a headline does not count. In a larger one, the number is the point.
const maxUncounted = 3

// Shorten returns a statement for a headline, and sentences with what that leaves out, which may be "". A statement about a few
// requests names only the worst, unless several have lost their values. It keeps the fate of a value only if that is lost, or
// is stored although its request has not succeeded.
func (s Summary) Shorten(st Statement) (brief Statement, fate, others string) {
	all, f := st.Findings, st.Findings[0]
	isAboutRequests := slices.Contains([]Kind{Failed, Waiting, Retried}, f.Kind)
	if !isAboutRequests || len(all) > maxUncounted || (len(all) > 1 && rankFate(all[1]) == lostRank) {
		return st, "", ""
	}

	st.Clause = s.wordRequests(all[:1])
	if len(all) > 1 {
		others = s.wordRequests(all[1:]) + "."
	}

	isSurprise := rankFate(f) == lostRank || f.Write.Status == progress.Kept || (f.Kind == Failed && f.Write.Copies > 0)
	switch suffix := s.wordFates(all[:1]); {
	case f.Kind == Retried && s.Chosen == nil && !f.Request.MayBeSeveral():
		st.Clause = NameRequest(s.End.State(), CallOf(f.Request[0])) + neededRetry
	case f.Kind != Retried && suffix != "" && !isSurprise:
		st.Clause = strings.TrimSuffix(st.Clause, suffix)
		fate = newNamedStatement(all, f.Write.Value+" "+f.Write.Predicate).Sentence()
	}
	return st, fate, others
}

// MentionViolation returns the sentence with which a headline adds a violation to another finding. A wrong answer is short, and
// is told in full. Otherwise the sentence only names the property.
func (s Summary) MentionViolation(st Statement) string {
	f := st.Findings[0]
	if f.Request != nil {
		return st.Sentence()
	}
	return "‘" + s.findProperty(f).Name + "’ was violated."
}
