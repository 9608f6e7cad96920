package store

import (
	"cmp"
	"os"
	"regexp"
	"strings"

	"synod/engine/script"
	"synod/presets"
)

// editLine matches the start of an edit, even after a change by hand.
var editLine = regexp.MustCompile(`\n#\s*[Ee]dit\s`)

// hasAuthoredWork reports whether a recording has an edit, a trim, or a title, a note or a chapter that
// is not that of a built-in scenario. It also does if the file cannot be read.
func hasAuthoredWork(r Recording) bool {
	text, err := os.ReadFile(r.Path)
	if err != nil || editLine.Match(text) {
		return true
	}
	const separator = "\n---\n"
	header, body, _ := strings.Cut(string(text), separator)
	s, err := script.Parse(r.Path, []byte(header+separator))
	if err != nil {
		return false
	}
	h := &s.Head
	if h.Begin > 0 || h.End > 0 || h.Speed > 0 || h.NoPauses {
		return true
	}
	var builtInTitle, builtInText string
	from, _, _ := strings.Cut(h.From, " ")
	if p, ok := presets.Find(cmp.Or(from, r.Name)); ok {
		builtInTitle, builtInText = p.Script.Head.Title, p.Script.Print()
	} else if p := presets.Protocols().Find(h.Protocol); p != nil {
		builtInTitle = p.Title
	}
	if title, _, _ := strings.Cut(h.Title, script.OverridesInTitle); title != "" && title != builtInTitle && h.Title != builtInTitle {
		return true
	}
	for line := range strings.Lines(body) {
		isText := strings.HasPrefix(line, "> ") || strings.HasPrefix(line, "== ")
		if isText && !strings.Contains(builtInText, "\n"+line) {
			return true
		}
	}
	return false
}
