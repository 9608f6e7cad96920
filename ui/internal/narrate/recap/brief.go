package recap

import (
	"slices"
	"strings"

	"synod/engine/declare/progress"
)

// This file shortens a statement for a headline, which makes one point and leaves the details to the text below it.

// Shorten returns a statement for a headline, and a sentence with the fate of a value if it leaves that out. A statement about one
// request keeps the fate only if the value is lost, or is stored although the request has not succeeded. A statement about
// several stays whole, since a small window may show nothing but the headline.
func (s Summary) Shorten(st Statement) (brief Statement, fate string) {
	all, f := st.Findings, st.Findings[0]
	if len(all) > 1 || !slices.Contains([]Kind{Failed, Waiting, Retried}, f.Kind) {
		return st, ""
	}

	isSurprise := rankFate(f) == lostRank || f.Write.Status == progress.Kept || (f.Kind == Failed && f.Write.Copies > 0)
	switch suffix := s.wordFates(all); {
	case f.Kind == Retried && s.Chosen == nil && !f.Request.MayBeSeveral():
		st.Clause = NameRequest(s.End.State(), CallOf(f.Request[0])) + neededRetry
	case f.Kind != Retried && suffix != "" && !isSurprise:
		st.Clause = strings.TrimSuffix(st.Clause, suffix)
		fate = newNamedStatement(all, f.Write.Value+" "+f.Write.Predicate).Sentence()
	}
	return st, fate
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
