// Package command encodes an operation and its arguments as one word, such as put:fruit:pear, for a
// log entry or a message. An argument may be any word of the scenario language.
package command

import (
	"slices"
	"strings"
)

// A word may contain the separator, but never a percent sign.
const (
	separator        = ":"
	escapedSeparator = "%3A"
)

// Join encodes the words.
func Join(words ...string) string {
	if !NeedsEscape(words...) {
		return strings.Join(words, separator)
	}
	escaped := make([]string, len(words))
	for i, word := range words {
		escaped[i] = strings.ReplaceAll(word, separator, escapedSeparator)
	}
	return strings.Join(escaped, separator)
}

// Split is the inverse of [Join].
func Split(text string) []string {
	words := strings.Split(text, separator)
	for i, word := range words {
		words[i] = strings.ReplaceAll(word, escapedSeparator, separator)
	}
	return words
}

// NeedsEscape reports whether [Join] has to change any of the words.
func NeedsEscape(words ...string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(word, separator) })
}
