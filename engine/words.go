package engine

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"synod/internal/usertext"
)

const wordSyntax = "a word of at most 24 letters, digits or . _ - / : +"

// isDisplayName reports whether s is a valid display name for a node or host.
func isDisplayName(s string) bool {
	first, _ := utf8.DecodeRuneInString(s)
	return usertext.IsWordOf(s, "._-") && unicode.IsLetter(first) && !strings.HasSuffix(s, ".")
}

// isIdentifier reports whether s is a valid ID for a node, host, timer, loss or operation.
func isIdentifier(s string) bool {
	if s == "" || len(s) > usertext.MaxWordLen || !isLetter(s[0]) {
		return false
	}
	for i := range len(s) {
		if !isLetter(s[i]) && !isDigit(s[i]) && s[i] != '_' && s[i] != '-' {
			return false
		}
	}
	return true
}

func isLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }
func isDigit(c byte) bool  { return c >= '0' && c <= '9' }
