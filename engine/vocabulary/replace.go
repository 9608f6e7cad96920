package vocabulary

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"synod/internal/usertext"
)

// Reword replaces whole words in text, using the first entry of words that matches at each
// position. Capitalized forms match too. Placeholders such as {node}, parts of hyphenated IDs and
// words directly after a dot are left unchanged.
func Reword(text string, words []OwnWord) string { return NewReplacer(words).Replace(text) }

// Replacer is a list of whole-word replacements, prepared for matching.
type Replacer struct {
	forms         []OwnWord                      // each replacement as given, and capitalized
	firstBytes    [256]bool                      // the bytes that start some form
	notation      func(string) string            // applied first; may be nil
	replacesNodes bool                           // also replace words next to braces, and after the round of a ballot
	isKept        func(text string, at int) bool // see Except; may be nil
}

// NewReplacer returns a Replacer that works like [Reword].
func NewReplacer(words []OwnWord) *Replacer {
	r := &Replacer{}
	for _, w := range words {
		for _, form := range []OwnWord{w, {capitalize(w.Plain), capitalize(w.Own)}} {
			r.forms = append(r.forms, form)
			r.firstBytes[form.Plain[0]] = true
		}
	}
	return r
}

// NewNodeReplacer returns a Replacer of node IDs with display names, also in a ballot such as 1.P1. It applies the notation
// first, unless that is nil.
func NewNodeReplacer(names []OwnWord, notation func(string) string) *Replacer {
	r := NewReplacer(slices.SortedStableFunc(slices.Values(names), compareLongerFirst))
	r.replacesNodes, r.notation = true, notation
	return r
}

// Except returns a copy of r that leaves the word at text[at] alone if isKept says so, as for the keys and values of a run.
func (r *Replacer) Except(isKept func(text string, at int) bool) *Replacer {
	bound := *r
	bound.isKept = isKept
	return &bound
}

// Replace returns text in the notation, with its words replaced.
func (r *Replacer) Replace(text string) string {
	if r.notation != nil {
		text = r.notation(text)
	}
	return r.ReplaceWords(text)
}

// ReplaceWords is Replace without the notation.
func (r *Replacer) ReplaceWords(text string) string {
	var b strings.Builder
	done := 0 // length of the prefix of text that is already written
	for at := 0; at < len(text); at++ {
		if !r.firstBytes[text[at]] {
			continue
		}
		if word := r.matchAt(text, at); word != nil && (isCounter(text, at, word.Plain) || r.isKept == nil || !r.isKept(text, at)) {
			b.WriteString(text[done:at] + word.Own)
			at += len(word.Plain) - 1
			done = at + 1
		}
	}
	if done == 0 {
		return text
	}
	b.WriteString(text[done:])
	return b.String()
}

// isCounter reports whether the word at text[at] names a counter of a version vector, as in [dev4:1 dev5:2].
func isCounter(text string, at int, word string) bool {
	count, hasColon := strings.CutPrefix(text[at+len(word):], ":")
	return hasColon && count != "" && isDigit(count[0]) && strings.LastIndexByte(text[:at], '[') > strings.LastIndexByte(text[:at], ']')
}

// matchAt returns the replacement for the whole word that starts at text[at], or nil.
func (r *Replacer) matchAt(text string, at int) *OwnWord {
	before, _ := utf8.DecodeLastRuneInString(text[:at])
	followsRound := r.replacesNodes && at > 1 && isDigit(text[at-2])
	if at > 0 && (r.isWordRune(before) || (before == '.' && !followsRound)) {
		return nil
	}
	for i := range r.forms {
		if rest, ok := strings.CutPrefix(text[at:], r.forms[i].Plain); ok {
			if after, _ := utf8.DecodeRuneInString(rest); rest == "" || !r.isWordRune(after) {
				return &r.forms[i]
			}
		}
	}
	return nil
}

// isWordRune reports whether c continues an adjacent word, so that there is no word boundary.
func (r *Replacer) isWordRune(c rune) bool {
	return unicode.IsLetter(c) || unicode.IsDigit(c) || usertext.IsMark(c) || c == '-' ||
		c == '_' || (!r.replacesNodes && (c == '{' || c == '}'))
}

func capitalize(text string) string {
	r, n := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(r)) + text[n:]
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }
