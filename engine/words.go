package engine

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"synod/internal/usertext"
)

const wordSyntax = "a word of at most 24 letters, digits or . _ - / : +"

// wordSigns are the characters of a word besides letters and digits.
const wordSigns = "._-/:+"

// IsWord reports whether s is a valid key or value in the .synod language: 1 to 24 letters or
// digits of any script, or characters of "._-/:+", in Unicode normal form C.
func IsWord(s string) bool { return isWordOf(s, wordSigns) }

// isDisplayName reports whether s is a valid display name for a node or host.
func isDisplayName(s string) bool {
	first, _ := utf8.DecodeRuneInString(s)
	return isWordOf(s, "._-") && unicode.IsLetter(first) && !strings.HasSuffix(s, ".")
}

// isWordOf reports whether s consists of 1 to MaxWordLen letters, digits or characters of signs. It
// requires normal form C and rejects invisible characters, so that one word has one spelling.
func isWordOf(s, signs string) bool {
	afterLetter := false // a combining mark must follow a letter or digit
	for _, r := range s {
		if (!isAlphanumeric(r) && !strings.ContainsRune(signs, r)) || (usertext.IsMark(r) && !afterLetter) {
			return false
		}
		afterLetter = isAlphanumeric(r)
	}
	return s != "" && utf8.RuneCountInString(s) <= usertext.MaxWordLen && norm.NFC.IsNormalString(s)
}

// isAlphanumeric reports whether r is a letter, a digit or a combining mark, such as a Hindi or
// Thai vowel sign.
func isAlphanumeric(r rune) bool {
	switch {
	case r < utf8.RuneSelf:
		return isLetter(byte(r)) || isDigit(byte(r))
	case r >= 0x1100 && r <= 0x11ff, r == 0x3164, r == 0xffa0: // Hangul jamo and fillers
		return false
	}
	return unicode.IsLetter(r) || unicode.IsDigit(r) || usertext.IsMark(r)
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
