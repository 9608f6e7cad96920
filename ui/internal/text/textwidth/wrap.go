package textwidth

import (
	"strings"

	"synod/internal/prose"
	"synod/ui/internal/text/signs"
)

// Wrap breaks s into lines of at most w cells, at spaces where possible. A newline ends a
// paragraph.
func Wrap(s string, w int) []string {
	if s == "" || w < 1 {
		return nil
	}
	var out []string
	for paragraph := range strings.SplitSeq(s, "\n") {
		out = wrapWords(out, paragraph, w)
	}
	return out
}

func wrapWords(out []string, s string, w int) []string {
	for {
		n := Fitting(s, w)
		out = append(out, strings.TrimRight(s[:n], " "))
		s = strings.TrimLeft(s[n:], " ")
		if s == "" {
			return out
		}
	}
}

// Fitting returns how many bytes of s go on a line of w cells: up to the last space that fits, or
// part of a word that is longer than the line. A vector counts as one word, and so does "a ≠ b". A sign
// of comparison gets the room that it needs in ASCII.
func Fitting(s string, w int) int {
	blank, cells := 0, 0
	for i, r := range s {
		if r == ' ' && !prose.InVector(s, i) && !strings.HasPrefix(s[i:], " ≠ ") && !strings.HasSuffix(s[:i], " ≠") {
			blank = i
		}

		switch {
		case r < 0x80:
			cells++
		case strings.ContainsRune(signs.All, r):
			cells += len("<=")
		default:
			cells += Cells(string(r))
		}

		switch {
		case cells <= w || i == 0 || r == ' ':
		case blank > 0:
			return blank
		default:
			return i
		}
	}
	return len(s)
}
