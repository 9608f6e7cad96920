package narrate

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"synod/engine"
	"synod/internal/prose"
)

// Clean makes untrusted text safe to print on one line of a terminal. It removes control
// characters, bidirectional and other invisible formatting characters and invalid UTF-8, and
// replaces newlines and tabs by spaces.
func Clean(s string) string {
	for i := range len(s) {
		if s[i] < ' ' || s[i] >= 0x7f {
			return strings.Map(sanitizeRune, s)
		}
	}
	return s
}

// sanitizeRune is the strings.Map function of Clean.
func sanitizeRune(r rune) rune {
	switch {
	case r == '\n' || r == '\t':
		return ' '
	case r < ' ', r >= 0x7f && r < 0xa0, r == utf8.RuneError:
		return -1
	case r == 0x61c, r >= 0x200e && r <= 0x200f, r >= 0x2028 && r <= 0x202e, r >= 0x2060 && r <= 0x206f:
		return -1
	case r == 0xfeff, r >= 0xfff9 && r <= 0xfffb, r >= 0xe0000 && r <= 0xe007f:
		return -1
	}
	return r
}

// ExpandBraces expands each {name} in text with word(name). Unknown names are left as they are, with
// their braces.
func ExpandBraces(text string, word func(name string) (string, bool)) string {
	return prose.Expand(text, word)
}

// FormatSteps returns "1 step", "2 steps" and so on.
func FormatSteps(n int) string { return prose.Count(n, "step", "steps") }

// FormatCount formats a number with thousands separators: "31,204".
func FormatCount(n int) string { return prose.Number(n) }

// FormatProgress returns "2 of 3" on the way to a quorum, and "4 (3 needed)" beyond it.
func FormatProgress(c engine.Count) string {
	have, need := strconv.Itoa(max(0, c.Have)), strconv.Itoa(c.Need)
	if c.Have > c.Need {
		return have + " (" + need + " needed)"
	}
	return have + " of " + need
}

// FormatTimes returns "once", "twice", "3 times" and so on.
func FormatTimes(n int) string {
	switch n {
	case 1:
		return "once"
	case 2:
		return "twice"
	}
	return strconv.Itoa(n) + " times"
}

// Capitalize returns s with its first letter, which must be ASCII, in upper case.
func Capitalize(s string) string {
	if s == "" {
		return ""
	}
	_, n := utf8.DecodeRuneInString(s)
	return strings.ToUpper(s[:n]) + s[n:]
}
