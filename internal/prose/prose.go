// Package prose formats numbers with their nouns, and fills lines with words.
package prose

import "strconv"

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
