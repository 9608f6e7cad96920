package usertext

import (
	"strconv"
	"unicode"
)

// MaxWordLen is the maximum number of characters in a word or a name.
const MaxWordLen = 24

// IsMark reports whether r is a visible combining mark.
func IsMark(r rune) bool {
	return unicode.In(r, unicode.Mn, unicode.Mc) && !unicode.In(r, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point)
}

// SyntaxError describes where a line is malformed and what was expected.
type SyntaxError struct {
	Col      int    // 1-based column
	Problem  string // what was found
	Expected string // what would be valid
}

func (e *SyntaxError) Error() string {
	return "column " + strconv.Itoa(e.Col) + ": " + e.Problem + "; expected " + e.Expected
}
