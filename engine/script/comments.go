package script

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// wholeLineComment matches a comment as other languages write it, and captures its text.
var wholeLineComment = regexp.MustCompile(`^(?://+|--+|;+(?:\s|$)|/\*+)(.*?)(?:\*+/)?$`)

var (
	// fingerprintLike matches a fingerprint, including one that was damaged or truncated.
	fingerprintLike = regexp.MustCompile(`^#(?:[0-9a-fA-F]{12}|[0-9a-fA-F]{8,}$|[0-9a-zA-Z]*[0-9][0-9a-zA-Z]{11})`)
	// recordedMessage matches the end of a recorded line whose message text may contain anything.
	recordedMessage = regexp.MustCompile(`\)\s*#[0-9a-f]{16}(?: (?:\+|draws=)[^#]*)?$`)
	// keyBeforeText matches a message key that starts with #, followed by the message's text.
	keyBeforeText = regexp.MustCompile(`^#\S+ \(.*\)$`)
)

// commentText returns the text after a comment sign, trimmed and with no-break spaces as ordinary
// ones. Runs of spaces stay, because a comment may hold a table.
func commentText(s string) string {
	return strings.TrimSpace(strings.ReplaceAll(s, "\u00a0", " "))
}

// cutComment splits a step, an expectation or a claim into the code and the text of its trailing
// comment. A comment starts with # or //, outside quotes and brackets. That leaves the # of a
// predicate and of a message's text alone; a fingerprint is not a comment either.
func cutComment(line string, isExpression, inRecording bool) (code, comment string) {
	if !strings.ContainsAny(line, "#/-") || (!isExpression && recordedMessage.MatchString(line)) {
		return line, ""
	}
	masked := line
	if isExpression || (strings.Count(line, `"`)%2 == 0 && !strings.ContainsAny(line, "'`")) {
		masked = maskQuoted(line)
	}
	depth := 0
	for i := range len(masked) {
		switch masked[i] {
		case '(', '[', '{':
			depth++
		case ')', ']', '}':
			depth = max(0, depth-1)
		case '#', '/', '-':
			if n := commentSignLength(line[:i], line[i:], isExpression, inRecording); n > 0 && depth == 0 {
				return strings.TrimRight(line[:i], " \t"), strings.TrimSpace(line[i+n:])
			}
		}
	}
	return line, ""
}

// cutExpressionComment splits an expression from the text of its trailing comment. A # within brackets, as in
// any(list, # == "x"), is part of the expression.
func cutExpressionComment(line string) (expression, comment string) {
	return cutComment(line, true, false)
}

// commentSignLength returns the length of the comment sign (#, // or --) at the start of rest, or 0 if no comment
// starts there. The line is before+rest. It holds an expression, a recorded step or a hand-written step.
func commentSignLength(before, rest string, isExpression, inRecording bool) int {
	var startsComment bool
	switch {
	case isExpression:
		startsComment = rest[0] == '#' || strings.HasPrefix(rest, "//")
	case inRecording: // a # without a space starts a fingerprint, and // may be a value
		startsComment = strings.HasPrefix(rest, "# ")
	case rest[0] == '#':
		startsComment = strings.HasPrefix(rest, "# ") || !isHashPartOfStep(before, rest)
	default:
		startsComment = endsInSpace(before) && startsForeignComment(before, rest)
	}

	switch {
	case !startsComment:
		return 0
	case rest[0] == '#':
		return len("#")
	}
	return len("//") // or "--"
}

func endsInSpace(s string) bool { return strings.HasSuffix(s, " ") || strings.HasSuffix(s, "\t") }

// isHashPartOfStep reports whether the # at the start of rest may be part of a step, and so does not start a
// comment. The line is before+rest.
func isHashPartOfStep(before, rest string) bool {
	startsFingerprint := fingerprintLike.MatchString(rest) // crash A #0123456789abcdef
	if startsFingerprint {
		return true
	}
	startsMessageKey := keyBeforeText.MatchString(rest) // deliver A>B put #1 (item)
	if startsMessageKey {
		return true
	}

	// A # may also be inside a word of a message's text, which is in parentheses: deliver A>B put x (item#1).
	isInsideWord := !endsInSpace(before)
	mayBeInMessageText := isInsideWord && strings.Contains(rest, ")")

	// In an "assume" step, a missing space must not matter, because the formatter turns "x;#y" into "x; #y".
	return mayBeInMessageText && !startsWithWord(before, "assume")
}

// startsForeignComment reports whether rest starts a comment in the style of another language: // or --.
func startsForeignComment(before, rest string) bool {
	if isValueOfCall(before, rest) {
		return false
	}
	if strings.HasPrefix(rest, "// ") || strings.HasPrefix(rest, "-- ") {
		return true
	}

	// "//x" without a space is a comment too, except after "call" or "assume", where it may be a user's value.
	return strings.HasPrefix(rest, "//") && rest != "//" && !startsWithWord(before, "call", "assume")
}

// isHashAttachedToValue reports whether a # directly follows an argument of a call, as in "call P1 propose C#". The
// user may have meant it as part of the value, and not as the start of a comment. The line is code+afterCode.
func isHashAttachedToValue(code, afterCode string) bool {
	last, _ := utf8.DecodeLastRuneInString(code)
	endsInWord := unicode.IsLetter(last) || unicode.IsDigit(last)
	return strings.HasPrefix(afterCode, "#") && startsWithWord(code, "call") && endsInWord
}

// isValueOfCall reports whether the // or -- that starts rest is a word of the step, as it is before
// a comment, or as the first of two arguments.
func isValueOfCall(before, rest string) bool {
	rest, _, beforeComment := strings.Cut(rest, "#")
	words := strings.Fields(rest)
	return len(words[0]) == 2 &&
		((len(words) == 1 && beforeComment) || (len(words) == 2 && len(strings.Fields(before)) == 3 && startsWithWord(before, "call")))
}

// startsWithWord reports whether the first word of a line is one of the words, in any case.
func startsWithWord(line string, words ...string) bool {
	first, _, _ := strings.Cut(strings.TrimLeft(strings.ReplaceAll(line, "\t", " "), " "), " ")
	return slices.ContainsFunc(words, func(w string) bool { return strings.EqualFold(first, w) })
}

// formatComment returns a trailing comment with the spaces before it, or "" for none.
func formatComment(text string) string {
	if text == "" {
		return ""
	}
	return "  # " + text
}

// splitAtSemicolons returns the parts of a line between the semicolons outside quotes and
// parentheses.
func splitAtSemicolons(line string) (parts []string) {
	depth, from := 0, 0
	for i, c := range []byte(maskQuoted(line)) {
		switch {
		case c == '(':
			depth++
		case c == ')':
			depth--
		case c == ';' && depth == 0:
			parts, from = append(parts, strings.TrimSpace(line[from:i])), i+1
		}
	}
	return append(parts, strings.TrimSpace(line[from:]))
}

// WithoutComments returns a copy of the entry without its trailing comment and those of its claims.
func (e *Entry) WithoutComments() Entry {
	bare := func(c *Claim) *Claim {
		if c == nil {
			return nil
		}
		copied := *c
		copied.Comment = ""
		return &copied
	}
	out := *e
	out.Comment, out.Claims, out.Answers = "", slices.Clone(e.Claims), slices.Clone(e.Answers)
	for i, c := range out.Claims {
		out.Claims[i] = bare(c)
	}
	out.Rest = slices.Clone(e.Rest)
	for i := range out.Rest {
		out.Rest[i].Comment = ""
	}
	for i, a := range out.Answers {
		out.Answers[i].Claim = bare(a.Claim)
	}
	return out
}
