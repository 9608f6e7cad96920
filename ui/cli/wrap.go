package cli

import (
	"regexp"
	"strings"

	"synod/ui/internal/text/textwidth"
)

// This file fits help and verdicts to a terminal. A line that is too wide is broken between words, and continues
// below its text: in a table, that is its last column. Pipes and commands are never wrapped.

// minTextWidth is the width that wrapped text keeps, even if the terminal has less room.
const minTextWidth = 24

var (
	// commandLine matches an indented command, but neither a usage line with its optional parts nor a row of a table.
	commandLine = regexp.MustCompile(`^  synod(?: (?:[^ \[]|\[')\S*)*$`)
	// advice matches a sentence that ends with the next command or flags to try.
	advice = regexp.MustCompile(`^(.*?:) (synod (?:check|own|shrink) .*)$|^(Next:) (--.*)$`)
	// rowLabel matches what precedes the last column of a row, such as a flag or the number of a step.
	rowLabel = regexp.MustCompile(`^ *\S.*  +`)
	// listItem matches a line that starts with a term, as in "cast, cast3: an asciinema recording".
	listItem = regexp.MustCompile(`^ *\S+(?:, \S+)?: `)
)

// wrap returns sanitized lines that fit the terminal, if there is one.
func (a *app) wrap(lines ...string) (wrapped []string) {
	width := a.terminalWidth()
	for _, line := range lines {
		wrapped = append(wrapped, wrapLine(a.sanitize(line), width)...)
	}
	return wrapped
}

// wrapLine breaks a line that is wider than width. A width of 0 means no limit.
func wrapLine(line string, width int) []string {
	if width == 0 || textwidth.Cells(line) <= width || commandLine.MatchString(line) {
		return []string{line}
	}
	if m := advice.FindStringSubmatch(line); m != nil {
		return append(wrapLine(m[1]+m[3], width), "  "+m[2]+m[4])
	}

	label := rowLabel.FindString(line)
	text := line[len(label):]
	indent := textwidth.Cells(label)
	if maxIndent := max(width-minTextWidth, 0); label == "" || indent > maxIndent {
		text = strings.TrimLeft(line, " ")
		label = line[:min(len(line)-len(text), maxIndent)]
		indent = len(label)
		if indent == 2 || indent == 4 { // an item of a list, which must differ from its continuation
			indent += 2
		}
	}

	lines := textwidth.Wrap(text, max(width-indent, minTextWidth))
	for i := range lines {
		lines[i] = label + lines[i]
		label = strings.Repeat(" ", indent)
	}
	return lines
}

// refill wraps a page whose paragraphs are already broken into lines. What does not fit a line moves to the next one.
func refill(page string, width int) string {
	var lines []string
	hasOverflow := false
	for line := range strings.SplitSeq(page, "\n") {
		if last := len(lines) - 1; hasOverflow && continuesLine(lines[last], line) {
			line = lines[last] + " " + strings.TrimSpace(line)
			lines = lines[:last]
		}

		wrapped := wrapLine(line, width)
		hasOverflow = len(wrapped) > 1
		lines = append(lines, wrapped...)
	}
	return strings.Join(lines, "\n")
}

// continuesLine reports whether next belongs to the same paragraph as the line above it.
func continuesLine(above, next string) bool {
	startsAnother := next == "" || listItem.MatchString(next) || rowLabel.MatchString(next)
	return !startsAnother && indentOf(next) == indentOf(above)
}

func indentOf(line string) string { return line[:len(line)-len(strings.TrimLeft(line, " "))] }
