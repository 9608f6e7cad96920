package document

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"

	"synod/engine/text"
)

// lineEditor changes a file line by line. Indexes are those of the original lines, from 0.
type lineEditor struct {
	original   []string
	replaced   map[int][]string // what takes the place of a line
	inserted   map[int][]string // what comes before a line, or before the end
	mark       string           // the byte order mark, if the file has one
	lineEnding string
}

const byteOrderMark = "\ufeff"

// newLineEditor returns an editor for a file. One in UTF-16 becomes UTF-8.
func newLineEditor(file []byte) (*lineEditor, error) {
	decoded, err := text.Read(file)
	if err != nil {
		return nil, err
	}
	ed := &lineEditor{replaced: map[int][]string{}, inserted: map[int][]string{}, lineEnding: "\n"}
	ed.original = strings.Split(strings.TrimSuffix(decoded, "\n"), "\n")
	if bytes.HasPrefix(file, []byte(byteOrderMark)) {
		ed.mark = byteOrderMark
	}
	if !utf8.Valid(file) || bytes.Contains(file, []byte("\r\n")) {
		ed.lineEnding = "\r\n"
	}
	return ed, nil
}

// replace puts lines, which may be none, in the place of line i.
func (ed *lineEditor) replace(i int, lines ...string) { ed.replaced[i] = lines }

// insert adds lines before line i, after any that were inserted there earlier.
func (ed *lineEditor) insert(i int, lines ...string) {
	ed.inserted[i] = append(ed.inserted[i], lines...)
}

func (ed *lineEditor) isUnchanged() bool { return len(ed.replaced)+len(ed.inserted) == 0 }

// indentOf returns the white space with which line i starts.
func (ed *lineEditor) indentOf(i int) string {
	line := ed.original[i]
	return line[:len(line)-len(strings.TrimLeft(line, " \t"))]
}

// result returns the edited file.
func (ed *lineEditor) result() []byte {
	var lines []string
	for i, line := range ed.original {
		replacement, isReplaced := ed.replaced[i]
		if !isReplaced {
			replacement = []string{line}
		}
		lines = append(append(lines, ed.inserted[i]...), replacement...)
	}
	lines = slices.Concat(lines, ed.inserted[len(ed.original)], []string{""})
	return []byte(ed.mark + strings.Join(lines, ed.lineEnding))
}
