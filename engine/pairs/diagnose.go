package pairs

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"synod/engine/text"
)

type position struct{ line, col int }

// diagnoseBlock explains why a top-level key and its nested lines cannot be parsed. lineOffset is
// the number of lines before the block.
func (f *Form) diagnoseBlock(block []string, lineOffset int, parseErr *parseError) Fault {
	first := max(0, slices.IndexFunc(block, func(l string) bool { return strings.TrimSpace(l) != "" && l[0] != '#' }))
	key, _, ok := text.Pair(block[first])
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
	if parseErr.duplicateKey != "" {
		return Fault{parseErr.line, parseErr.col, fmt.Sprintf("'%s' is given twice", text.Short(parseErr.duplicateKey))}
	}
	if at, problem := f.findTwoKeysOnALine(block, first); problem != "" {
		return Fault{lineOffset + at.line, at.col, problem}
	}
	if at, problem := findBadIndentation(block[first+1:]); problem != "" {
		return Fault{lineOffset + first + 1 + at.line, at.col, problem}
	}
	for i, l := range block[first+1:] {
		if _, _, item := text.Item(l); item && !f.List(name) {
			return Fault{lineOffset + first + i + 2, 1, fmt.Sprintf("'%s' is a list item, but %s takes no list; expected %s", text.Short(l), name, f.Takes(name))}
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
		return fmt.Sprintf("'%s' has no colon; expected %s: %s", text.Short(l), word, text.Short(strings.TrimLeft(rest, "= ")))
	}
	return fmt.Sprintf("'%s' has no colon; expected 'key: value'", text.Short(l))
}

// findTwoKeysOnALine returns the position and description of a line with two keys, or an empty
// description.
func (f *Form) findTwoKeysOnALine(lines []string, from int) (position, string) {
	for i, l := range lines[from:] {
		key, value, ok := text.Pair(l)
		inner, _, more := text.Pair(value)
		if ok && more && (i > 0 || f.Parent(strings.Trim(key, " :\"'"))) {
			return position{from + i + 1, utf8.RuneCountInString(key) + 1}, fmt.Sprintf("'%s' is on the same line as another key; move it to the next line and indent it by two more spaces", text.Short(strings.TrimSpace(inner)))
		}
	}
	return position{}, ""
}

// findUnmatchedDelimiter returns the position and description of an unmatched bracket or quote, or
// an empty description.
func findUnmatchedDelimiter(lines []string) (position, string) {
	type opened struct {
		sign byte
		at   position
	}
	var open []opened // a stack
	partner := map[byte]byte{'[': ']', '{': '}', ']': '[', '}': '{', '"': '"', '\'': '\''}
	isQuote := func(c byte) bool { return c == '"' || c == '\'' }

	for i, line := range lines {
		for j := 0; j < len(line); j++ {
			at := position{i + 1, utf8.RuneCountInString(line[:j]) + 1}
			previous := byte(' ')
			if j > 0 {
				previous = line[j-1]
			}
			var innermost byte
			if len(open) > 0 {
				innermost = open[len(open)-1].sign
			}

			switch c := line[j]; {
			case innermost == '"' && c == '\\': // YAML has escapes only in double quotes
				j++
			case isQuote(innermost):
				if c == innermost {
					open = open[:len(open)-1]
				}
			case c == '#' && previous == ' ': // the rest is a comment
				j = len(line)
			case isQuote(c) && !strings.ContainsRune(" [{,", rune(previous)):
				// A quote within a word, as in "don't", opens nothing.
			case c == '[' || c == '{' || isQuote(c):
				open = append(open, opened{c, at})
			case c == ']' || c == '}':
				if innermost != partner[c] {
					return at, fmt.Sprintf("'%c' has no matching '%c'", c, partner[c])
				}
				open = open[:len(open)-1]
			}
		}
	}

	if len(open) == 0 {
		return position{}, ""
	}
	last := open[len(open)-1]
	return last.at, fmt.Sprintf("'%c' has no matching '%c'", last.sign, partner[last.sign])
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
			return position{i + 1, indent + 1}, fmt.Sprintf("inconsistent indentation: this line starts in column %d, but the lines at its level start in column %d", indent+1, before[len(before)-1]+1)
		}
		_, value, ok := text.Pair(rest)
		if _, _, item := text.Item(rest); !ok && !item {
			return position{i + 1, indent + 1}, fmt.Sprintf("'%s' has no colon; expected 'key: value'", text.Short(rest))
		}
		mayIndent = ok && value == ""
	}
	return position{}, ""
}
