package usertext

import (
	"strconv"
)

// SyntaxError describes where a line is malformed and what was expected.
type SyntaxError struct {
	Col      int    // 1-based column
	Problem  string // what was found
	Expected string // what would be valid
}

func (e *SyntaxError) Error() string {
	return "column " + strconv.Itoa(e.Col) + ": " + e.Problem + "; expected " + e.Expected
}
