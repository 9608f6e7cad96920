package prose

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// Expand replaces each {name} in text with lookup(name). Unknown names are left as they are, with
// their braces.
func Expand(text string, lookup func(name string) (string, bool)) string {
	if !strings.Contains(text, "{") {
		return text
	}
	var out strings.Builder
	for {
		before, rest, open := strings.Cut(text, "{")
		out.WriteString(before)
		if !open {
			return out.String()
		}
		name, after, closed := strings.Cut(rest, "}")
		if value, ok := lookup(name); closed && ok {
			out.WriteString(value)
			text = after
		} else {
			out.WriteString("{")
			text = rest
		}
	}
}

// EscapeNonASCII replaces each character outside ASCII with its escape.
func EscapeNonASCII(text string, escape func(rune) string) string {
	var b strings.Builder
	for _, r := range text {
		if r < utf8.RuneSelf {
			b.WriteRune(r)
		} else {
			b.WriteString(escape(r))
		}
	}
	return b.String()
}

// CharacterReference returns the escape of r in HTML and XML.
func CharacterReference(r rune) string { return "&#" + strconv.Itoa(int(r)) + ";" }
