package pairs

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"synod/internal/usertext"
)

type position struct{ line, col int }

// diagnoseBlock explains why a top-level key and its nested lines cannot be parsed. lineOffset is
// the number of lines before the block.
func (f *Form) diagnoseBlock(block []string, lineOffset int, parseErr *parseError) Fault {
	first := max(0, slices.IndexFunc(block, func(l string) bool { return strings.TrimSpace(l) != "" && l[0] != '#' }))
	key, _, ok := usertext.Pair(block[first])
	name := strings.Trim(key, " :\"'")
	if !ok {
		return Fault{lineOffset + first + 1, 1, f.describeMissingColon(block[first])}
	}
	if at, problem := findUnmatchedDelimiter(block); problem != "" {
		return Fault{lineOffset + at.line, at.col, problem}
	}
	if parseErr == nil {
		parseErr = &parseError{}
	}
	if parseErr.isTooNested {
		return Fault{lineOffset + first + 1, 1, fmt.Sprintf("%s has too many brackets and braces; expected at most %d", name, maxNesting)}
	}
	if parseErr.duplicateKey != "" {
		return Fault{parseErr.line, parseErr.col, fmt.Sprintf("'%s' is given twice", usertext.Short(parseErr.duplicateKey))}
	}
	if at, problem := f.findTwoKeysOnALine(block, first); problem != "" {
		return Fault{lineOffset + at.line, at.col, problem}
	}
	if at, problem := findBadIndentation(block[first+1:]); problem != "" {
		return Fault{lineOffset + first + 1 + at.line, at.col, problem}
	}
	for i, l := range block[first+1:] {
		if _, _, item := usertext.Item(l); item && !f.List(name) {
			return Fault{
				lineOffset + first + i + 2,
				1,
				fmt.Sprintf("'%s' is a list item, but %s takes no list; expected %s", usertext.Short(l), name, f.Takes(name)),
			}
		}
	}
	if parseErr.line == 0 {
		parseErr.line, parseErr.col = lineOffset+first+1, 1
	}
	return Fault{parseErr.line, parseErr.col, fmt.Sprintf("%s has invalid syntax; expected %s", name, f.Takes(name))}
}

// describeMissingColon describes a line without a key, and suggests a fix if it starts with a known
// key.
func (f *Form) describeMissingColon(l string) string {
	word, rest, _ := strings.Cut(strings.TrimSpace(l), " ")
	if slices.Contains(f.Keys, word) {
		return fmt.Sprintf("'%s' has no colon; expected %s: %s", usertext.Short(l), word, usertext.Short(strings.TrimLeft(rest, "= ")))
	}
	return fmt.Sprintf("'%s' has no colon; expected 'key: value'", usertext.Short(l))
}

// findTwoKeysOnALine returns the position and description of a line with two keys, or an empty
// description.
func (f *Form) findTwoKeysOnALine(lines []string, from int) (position, string) {
	for i, l := range lines[from:] {
		key, value, ok := usertext.Pair(l)
		inner, _, more := usertext.Pair(value)
		if ok && more && (i > 0 || f.Parent(strings.Trim(key, " :\"'"))) {
			return position{from + i + 1, utf8.RuneCountInString(key) + 1},
				fmt.Sprintf("'%s' is on the same line as another key; move it to the next line and indent it by two more spaces",
					usertext.Short(strings.TrimSpace(inner)))
		}
	}
	return position{}, ""
}

// delimiter is a bracket or a quote in YAML text.
type delimiter struct {
	char byte
	at   position
}

// matchingDelimiter maps each bracket and quote to its counterpart.
var matchingDelimiter = map[byte]byte{'[': ']', '{': '}', ']': '[', '}': '{', '"': '"', '\'': '\''}

// describeUnmatched returns the error message for a delimiter that lacks its counterpart.
func (d delimiter) describeUnmatched() string {
	return fmt.Sprintf("'%c' has no matching '%c'", d.char, matchingDelimiter[d.char])
}

// findUnmatchedDelimiter returns the position and description of an unmatched bracket or quote, or
// an empty description.
func findUnmatchedDelimiter(lines []string) (position, string) {
	var open []delimiter // a stack
	for _, d := range scanDelimiters(lines) {
		isClosingBracket := d.char == ']' || d.char == '}'
		isQuote := d.char == '"' || d.char == '\'' // the same character opens and closes a string
		matchesInnermost := len(open) > 0 && open[len(open)-1].char == matchingDelimiter[d.char]
		switch {
		case (isClosingBracket || isQuote) && matchesInnermost:
			open = open[:len(open)-1]
		case isClosingBracket:
			return d.at, d.describeUnmatched()
		default: // an opening bracket or an opening quote
			open = append(open, d)
		}
	}

	if len(open) == 0 {
		return position{}, ""
	}
	innermost := open[len(open)-1]
	return innermost.at, innermost.describeUnmatched()
}

// scanDelimiters returns the brackets and quotes of YAML text, except those inside strings and comments.
func scanDelimiters(lines []string) (found []delimiter) {
	var openQuote byte // 0 outside a string
	for i, line := range lines {
		add := func(j int) {
			at := position{line: i + 1, col: utf8.RuneCountInString(line[:j]) + 1}
			found = append(found, delimiter{line[j], at})
		}

		for j := 0; j < len(line); j++ {
			switch c := line[j]; {
			case openQuote == '"' && c == '\\': // YAML has escapes only in double quotes
				j++
			case openQuote != 0:
				if c == openQuote {
					openQuote = 0
					add(j)
				}
			case c == '#' && (j == 0 || line[j-1] == ' '): // the rest is a comment
				j = len(line)
			case opensString(line, j):
				openQuote = c
				add(j)
			case strings.ContainsRune("[]{}", rune(c)):
				add(j)
			}
		}
	}
	return found
}

// opensString reports whether line[i] is a quote that starts a YAML string. A quote within a word, as in "don't",
// does not.
func opensString(line string, i int) bool {
	isQuote := line[i] == '"' || line[i] == '\''
	startsWord := i == 0 || strings.ContainsRune(" [{,", rune(line[i-1]))
	return isQuote && startsWord
}

// findBadIndentation returns the position and description of a nested line with inconsistent
// indentation or no colon, or an empty description.
func findBadIndentation(lines []string) (position, string) {
	var indents []int // the indentation of each enclosing level
	mayIndent := true // the previous line is a key without a value
	for i, l := range lines {
		rest := strings.TrimLeft(l, " ")
		if rest == "" || rest[0] == '#' {
			continue
		}
		indent := len(l) - len(rest)
		before := indents
		for len(indents) > 0 && indents[len(indents)-1] > indent {
			indents = indents[:len(indents)-1]
		}
		switch known := len(indents) > 0 && indents[len(indents)-1] == indent; {
		case known:
		case mayIndent && len(before) == len(indents):
			indents = append(indents, indent)
		default:
			return position{i + 1, indent + 1}, fmt.Sprintf(
				"inconsistent indentation: this line starts in column %d, but the lines at its level start in column %d",
				indent+1, before[len(before)-1]+1)
		}
		_, value, ok := usertext.Pair(rest)
		if _, _, item := usertext.Item(rest); !ok && !item {
			return position{i + 1, indent + 1}, fmt.Sprintf("'%s' has no colon; expected 'key: value'", usertext.Short(rest))
		}
		mayIndent = ok && value == ""
	}
	return position{}, ""
}
