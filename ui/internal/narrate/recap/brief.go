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
		return cutFate(st, suffix)
	}
	return st, ""
}

// ShortenGroup returns a statement about several requests without the fate of the first one's value, and a sentence with that
// fate, or "". The count stays, and so do values that are lost. The caller must have room for the sentence.
func (s Summary) ShortenGroup(st Statement) (brief Statement, fate string) {
	all, f := st.Findings, st.Findings[0]
	if len(all) == 1 || f.Kind != Failed || rankFate(f) == lostRank || s.wordFates(all) == "" {
		return st, ""
	}
	return cutFate(st, s.wordFates(all))
}

// cutFate makes a sentence of the suffix of a statement that tells the fate of its first value.
func cutFate(st Statement, suffix string) (brief Statement, fate string) {
	write := st.Findings[0].Write
	st.Clause = strings.TrimSuffix(st.Clause, suffix)
	return st, newNamedStatement(st.Findings, write.Value+" "+write.Predicate).Sentence()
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
