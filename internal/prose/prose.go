// Package prose formats lists and numbers with their nouns, splits text into sentences, and fills lines with words.
package prose

import (
	"strconv"
	"strings"
)

// Number formats n with thousands separators: "31,204".
func Number(n int) string {
	s := strconv.Itoa(n)
	for i := len(s) - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// Plural returns one if n is 1, and many otherwise.
func Plural(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Count formats a number with its noun, as in "1 vote" and "2 votes".
func Count(n int, one, many string) string { return Number(n) + " " + Plural(n, one, many) }

// Fill joins words into lines for which fits holds. A word that does not fit has a line of its own.
func Fill(words []string, fits func(line string) bool) (lines []string) {
	for _, word := range words {
		if n := len(lines); n > 0 && fits(lines[n-1]+" "+word) {
			lines[n-1] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return lines
}

// maxVectorBytes bounds the search for the start of a vector.
const maxVectorBytes = 128

// InVector reports whether the space at text[i] separates two counters of a vector such as [1 0 0] or [A:1 C:2],
// where a line should not break.
func InVector(text string, i int) bool {
	before := text[max(0, i-maxVectorBytes):i]
	bracket := strings.LastIndexByte(before, '[')
	if bracket < 0 {
		return false
	}

	next, _, _ := strings.Cut(text[i+1:], " ")
	next, _, _ = strings.Cut(next, "]")
	for counter := range strings.SplitSeq(before[bracket+1:]+" "+next, " ") {
		count := strings.TrimSuffix(counter[strings.IndexByte(counter, ':')+1:], "*")
		if count == "" || strings.Trim(count, "0123456789") != "" {
			return false
		}
	}
	return true
}

// Words is like strings.Fields, but keeps a vector in one word.
func Words(text string) (words []string) {
	text = strings.Join(strings.Fields(text), " ")
	start := 0
	for i := range len(text) {
		if text[i] == ' ' && !InVector(text, i) {
			words = append(words, text[start:i])
			start = i + 1
		}
	}
	if text != "" {
		words = append(words, text[start:])
	}
	return words
}

// Digits formats x with three significant digits, or as an integer if it is at least 100.
func Digits(x float64) string {
	if x >= 100 {
		return strconv.FormatFloat(x, 'f', 0, 64)
	}
	return strconv.FormatFloat(x, 'g', 3, 64)
}
