package usertext

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Users write free text as a YAML value, including colons, number signs and quotes, which YAML
// treats as syntax. This file repairs such lines before they are parsed.

// Whole quotes a YAML value unless YAML already reads all of it as one scalar. A trailing comment,
// which starts with "# ", stays a comment. The error describes unbalanced quotes or an invalid
// escape.
func Whole(value string) (string, error) {
	if value == "" || blockScalarHeader.MatchString(value) || (value[0] == '#' && len(value) > 1 && value[1] == ' ') {
		return value, nil
	}
	if value[0] == '"' || value[0] == '\'' {
		whole, err := isFullyQuoted(value)
		if whole || err != nil {
			return value, err
		}
	}
	scalar, comment := value, ""
	if at := Remark(value); at >= 0 {
		scalar, comment = value[:at], value[at:]
	}
	if isPlainScalar(scalar) {
		return value, nil
	}
	return "'" + strings.ReplaceAll(scalar, "'", "''") + "'" + comment, nil
}

var (
	blockScalarHeader = regexp.MustCompile(`^[|>][-+1-9]{0,2}( +#.*)?$`) // the value is on the following lines
	commentStart      = regexp.MustCompile(`[ \t]+#([ \t]|$)`)
)

// Remark returns the index at which the trailing comment of a value starts, including the space
// before it, or -1.
func Remark(value string) int {
	if at := commentStart.FindStringIndex(value); at != nil {
		return at[0]
	}
	return -1
}

// isPlainScalar reports whether YAML reads all of s as one unquoted scalar. It is conservative, and
// returns false for some that are.
func isPlainScalar(s string) bool {
	first, _ := utf8.DecodeRuneInString(s)
	return (unicode.IsLetter(first) || unicode.IsDigit(first) || first == '(') &&
		!strings.Contains(s, ": ") && !strings.Contains(s, ":\t") &&
		!strings.HasSuffix(s, ":") && !strings.Contains(s, " #") && !strings.Contains(s, "\t#")
}

// isFullyQuoted reports whether a value that starts with a quote is one quoted scalar, apart from a
// comment.
func isFullyQuoted(value string) (whole bool, err error) {
	quote := value[0]
	end := closingQuoteIndex(value)
	if end < 0 {
		return false, fmt.Errorf("the text starts with %c but does not end with %c; put quotes on both sides, or on neither", quote, quote)
	}
	rest := value[end+1:]
	if rest == "" || (commentStart.MatchString(rest) && strings.TrimSpace(rest)[0] == '#') {
		if quote == '"' {
			err = checkEscapes(value[:end])
		}
		return err == nil, err
	}
	next, _ := utf8.DecodeRuneInString(rest)
	if last := strings.TrimRight(value, " \t"); last[len(last)-1] == quote && (unicode.IsLetter(next) || unicode.IsDigit(next)) {
		inner := map[byte]string{'"': `\"`, '\'': `''`}[quote]
		return false, fmt.Errorf("the %c before '%c' ends the text; write %s for each %c inside, or leave out the quotes around all of it",
			quote, next, inner, quote)
	}
	return false, nil
}

// closingQuoteIndex returns the index of the quote that matches value[0], or -1.
func closingQuoteIndex(value string) int {
	quote := value[0]
	for i := 1; i < len(value); i++ {
		switch {
		case quote == '"' && value[i] == '\\', quote == '\'' && value[i] == quote && i+1 < len(value) && value[i+1] == quote:
			i++
		case value[i] == quote:
			return i
		}
	}
	return -1
}

// checkEscapes returns an error for a backslash escape that is invalid in a double-quoted scalar.
func checkEscapes(s string) error {
	for i := strings.IndexByte(s, '\\'); i >= 0 && i+1 < len(s); {
		if !validEscape.MatchString(s[i:]) {
			r, _ := utf8.DecodeRuneInString(s[i+1:])
			return fmt.Errorf(`'\%c' is not a valid escape in double quotes; write \\%c for the backslash itself`, r, r)
		}
		next := strings.IndexByte(s[i+2:], '\\')
		if next < 0 {
			break
		}
		i += 2 + next
	}
	return nil
}

var validEscape = regexp.MustCompile(`^\\([0abt\tnvfre "/\\N_LP]|x[[:xdigit:]]{2}|u[[:xdigit:]]{4}|U[[:xdigit:]]{8})`)

// Pair splits a line into its key, including the colon and following space, and its value. It
// inserts the space if it is missing. ok reports whether the line has a key.
func Pair(line string) (key, value string, ok bool) {
	m := keyValueLine.FindStringSubmatch(line)
	if m == nil {
		return "", "", false
	}
	if m[2] == "" && m[3] != "" {
		m[2] = " "
	}
	return m[1] + m[2], m[3], true
}

var keyValueLine = regexp.MustCompile(`^(\s*(?:"[^"]*"|'[^']*'|[\pL\pN_][^\s:]*)\s*:)([ \t]*)(.*)$`)

// Item splits a list item into its marker, normalized to a hyphen and space, and its text. It
// inserts the space if it is missing. ok reports whether the line is a list item.
func Item(l string) (dash, item string, ok bool) {
	first, n := utf8.DecodeRuneInString(l)
	if !strings.ContainsRune("-–—•", first) {
		return "", "", false
	}
	item = strings.TrimLeftFunc(l[n:], Unseen)
	dash = Plain(l[n : len(l)-len(item)])
	if dash == "" && item != "" {
		return "- ", item, item[0] != '-'
	}
	return "-" + dash, item, true
}

// Short truncates s to 40 characters and an ellipsis, for quoting in an error message.
func Short(s string) string {
	if utf8.RuneCountInString(s) > 40 {
		return string([]rune(s)[:40]) + "…"
	}
	return s
}

// Bool parses a boolean as people write it in YAML: true, yes or on, and false, no or off, in any
// case.
func Bool(word string) (value, ok bool) {
	switch strings.ToLower(word) {
	case "true", "yes", "on":
		return true, true
	case "false", "no", "off":
		return false, true
	}
	return false, false
}
