package narrate

import (
	"slices"
	"strings"
	"unicode"

	"synod/engine/script"
	"synod/engine/timeline"
)

// OutcomeComesFirst reports whether the user should see a step's outcome before its question q. That is true if the
// step has a decision or a violation that does not give the answer away.
func OutcomeComesFirst(at *timeline.Point, q *script.Entry) bool {
	return IsDecisionOrViolation(at) && !revealsAnswer(Tell(at), q)
}

// revealsAnswer reports whether the outcomes of a step contain at least three quarters of the words
// of a correct answer to q.
func revealsAnswer(a Account, q *script.Entry) bool {
	var outcome []string
	for _, e := range a.Events {
		outcome = append(outcome, contentWords(e.String())...)
	}
	return slices.ContainsFunc(q.Answers, func(o script.Answer) bool {
		words, matches := contentWords(o.Text), 0
		for _, w := range words {
			if slices.Contains(outcome, w) {
				matches++
			}
		}
		return o.Right && matches > 0 && 4*matches >= 3*len(words)
	})
}

// contentWords returns the words of text in lower case, without stop words.
func contentWords(text string) []string {
	return slices.DeleteFunc(strings.FieldsFunc(strings.ToLower(text), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '.'
	}), func(w string) bool { return len(w) < 2 || slices.Contains(stopWords, strings.Trim(w, ".")) })
}

var stopWords = strings.Fields("a an and are as at be been by for had has have if in is it its no of on or so that the them then they this to was were with will yes")
