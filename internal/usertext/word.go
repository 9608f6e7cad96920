package usertext

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// MaxWordLen is the maximum number of characters in a word or a name.
const MaxWordLen = 24

// WordSigns are the characters of a word besides letters and digits.
const WordSigns = "._-/:+"

// IsWord reports whether s is a valid key or value in the .synod language: 1 to 24 letters or
// digits of any script, or characters of "._-/:+", in Unicode normal form C.
func IsWord(s string) bool { return IsWordOf(s, WordSigns) }

// IsWordOf reports whether s consists of 1 to MaxWordLen letters, digits or characters of signs. It
// requires normal form C and rejects invisible characters, so that one word has one spelling.
func IsWordOf(s, signs string) bool {
	afterLetter := false // a combining mark must follow a letter or digit
	for _, r := range s {
		if (!IsAlphanumeric(r) && !strings.ContainsRune(signs, r)) || (IsMark(r) && !afterLetter) {
			return false
		}
		afterLetter = IsAlphanumeric(r)
	}
	return s != "" && utf8.RuneCountInString(s) <= MaxWordLen && norm.NFC.IsNormalString(s)
}

// IsAlphanumeric reports whether r is a letter, a digit or a combining mark, such as a Hindi or
// Thai vowel sign.
func IsAlphanumeric(r rune) bool {
	switch {
	case r < utf8.RuneSelf:
		return (r|0x20 >= 'a' && r|0x20 <= 'z') || (r >= '0' && r <= '9')
	case r >= 0x1100 && r <= 0x11ff, r == 0x3164, r == 0xffa0: // Hangul jamo and fillers
		return false
	}
	return unicode.IsLetter(r) || unicode.IsDigit(r) || IsMark(r)
}

// IsMark reports whether r is a visible combining mark.
func IsMark(r rune) bool {
	return unicode.In(r, unicode.Mn, unicode.Mc) && !unicode.In(r, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point)
}
