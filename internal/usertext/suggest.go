package usertext

import (
	"slices"
	"strconv"
	"strings"
)

// If no candidate is close, Nearest lists up to maxSuggestions in full, and otherwise the
// fewSuggestions closest.
const (
	maxSuggestions = 20
	fewSuggestions = 3
)

// Nearest returns a suggestion for an unknown word, to follow "expected" in an error message: the
// closest candidate, else the candidates that contain the word, else a list of candidates.
func Nearest(word string, candidates []string) string {
	word = strings.ToLower(word)
	byDistance := slices.Clone(candidates)
	slices.SortStableFunc(byDistance, func(a, b string) int {
		return editDistance(word, strings.ToLower(a)) - editDistance(word, strings.ToLower(b))
	})
	containing := candidatesContaining(word, candidates)
	switch {
	case len(candidates) == 0:
		return "nothing: there are none"
	case isTypoOf(word, strings.ToLower(byDistance[0])):
		return "'" + byDistance[0] + "'?"
	case len(containing) == 1:
		return "'" + containing[0] + "'?"
	case len(containing) > 1 && len(containing) <= maxSuggestions:
		return "one of " + strings.Join(containing, ", ")
	case len(candidates) > maxSuggestions:
		return "one of " + strings.Join(byDistance[:fewSuggestions],
			", ") + " or " + strconv.Itoa(len(candidates)-fewSuggestions) + " others"
	}
	return "one of " + strings.Join(candidates, ", ")
}

// maxTypos returns the greatest edit distance at which a word still counts as a misspelling.
func maxTypos(word string) int { return min(2, max(1, (len(word)+1)/3)) }

// isTypoOf reports whether word is a misspelling of the candidate, more leniently than
// Closest if the two start alike.
func isTypoOf(word, candidate string) bool {
	n := editDistance(word, candidate)
	return n <= maxTypos(word) ||
		(n == 2 && word != "" && (strings.HasPrefix(candidate, word) || (len(word) > 3 && strings.HasPrefix(candidate, word[:1]))))
}

// Closest returns the candidates with the smallest edit distance to a misspelt word, ignoring case.
// The distance may be at most 2, or 1 for a short word.
func Closest(word string, candidates []string) (out []string) {
	best := maxTypos(word)
	for _, c := range candidates {
		switch n := editDistance(strings.ToLower(word), strings.ToLower(c)); {
		case n < best:
			out, best = []string{c}, n
		case n == best && !slices.Contains(out, c):
			out = append(out, c)
		}
	}
	return out
}

// candidatesContaining returns the candidates that contain the lower-case word, if it has at least
// 3 bytes.
func candidatesContaining(word string, candidates []string) []string {
	var out []string
	for _, c := range candidates {
		if len(word) >= 3 && strings.Contains(strings.ToLower(c), word) {
			out = append(out, c)
		}
	}
	return out
}

// editDistance returns the number of bytes to insert, delete, replace or swap with a neighbour to
// turn a into b.
func editDistance(a, b string) int {
	older, previous, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		older, previous, row = previous, row, older
		row[0] = i + 1
		for j := range len(b) {
			replace := previous[j]
			if a[i] != b[j] {
				replace++
			}
			row[j+1] = min(replace, previous[j+1]+1, row[j]+1)
			if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				row[j+1] = min(row[j+1], older[j-1]+1)
			}
		}
	}
	return row[len(b)]
}
