package document

import (
	"regexp"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/text"
)

var (
	separatorLine = regexp.MustCompile(`^\s*(-{3,}|-*[–—][-–—]*)\s*$`)
	keyLine       = regexp.MustCompile(`^\s*"?([A-Za-z]+)"?\s*[:=]\s*(.*)$`)
)

// headerEnd returns the index of the line that ends the header, or -1.
func (ed *lineEditor) headerEnd() int {
	firstKey := max(0, slices.IndexFunc(ed.original, func(line string) bool { return keyOf(line) == "synod" || keyOf(line) == "protocol" }))
	i := slices.IndexFunc(ed.original[firstKey:], separatorLine.MatchString)
	if i < 0 {
		return -1
	}
	return firstKey + i
}

// keyOf returns the key of a line of the header in lower case, or "".
func keyOf(line string) string {
	if m := keyLine.FindStringSubmatch(line); m != nil {
		return strings.ToLower(m[1])
	}
	return ""
}

// editableKeys are those that the editor changes.
var editableKeys = []string{"title", "begin", "end", "speed", "pauses"}

// formatKey returns the line that a header has for an editable key, or "".
func formatKey(h *script.Head, key string) string {
	only := script.Script{Head: script.Head{Title: h.Title, Begin: h.Begin, End: h.End, Speed: h.Speed, NoPauses: h.NoPauses}}
	for line := range strings.SplitSeq(only.Print(), "\n") {
		if keyOf(line) == key {
			return line
		}
	}
	return ""
}

// editHeader changes the editable keys that differ. A comment at the end of a line stays.
func (ed *lineEditor) editHeader(from, to *script.Head) {
	header := ed.original[:ed.headerEnd()]
	protocol := max(0, slices.IndexFunc(header, func(line string) bool { return keyOf(line) == "protocol" }))
	indent := ed.indentOf(protocol)
	for _, key := range editableKeys {
		line := formatKey(to, key)
		if line == formatKey(from, key) {
			continue
		}
		at := slices.IndexFunc(header, func(line string) bool { return keyOf(line) == key && !isIndented(line, indent) })
		switch {
		case at >= 0:
			ed.replaceKey(at, indent, line, from.Title)
		case key == "title":
			ed.insert(protocol, indent+line)
		default:
			ed.insert(len(header), indent+line)
		}
	}
}

// isIndented reports whether a line starts further right than the header's keys.
func isIndented(line, indent string) bool {
	rest, _ := strings.CutPrefix(line, indent)
	return strings.HasPrefix(rest, " ") || strings.HasPrefix(rest, "\t")
}

// replaceKey puts a line, which may be "", in the place of the key at line i and its continuation lines.
// oldTitle tells a # in the title from a comment.
func (ed *lineEditor) replaceKey(i int, indent, line, oldTitle string) {
	old := ed.original[i]
	if at := text.Remark(old); at >= 0 && (keyOf(old) != "title" || !strings.Contains(oldTitle, "#")) {
		line += old[at:]
	}
	ed.replace(i)
	if line != "" {
		ed.replace(i, indent+strings.TrimSpace(line))
	}
	for i++; isIndented(ed.original[i], indent) && !strings.HasPrefix(strings.TrimSpace(ed.original[i]), "#"); i++ {
		ed.replace(i)
	}
}
