package command

import (
	"regexp"
	"slices"
	"strings"

	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
)

// labelledStep matches a line such as "drop A>C put elm [1 0 0]". Its groups are the verb, the link, and the label
// without a vector or a count of siblings, which only the picture words.
var labelledStep = regexp.MustCompile(`^(` + messageVerbs + `) +(\S+>\S+) +(\S.*?)((?: +\d+ (?:values|siblings)| +\(\d+\))?(?: *\[.*\])?)$`)

// splitLabel returns the words of a label, without the parentheses and commas that list siblings.
func splitLabel(label string) []string {
	return strings.FieldsFunc(label, func(r rune) bool { return strings.ContainsRune(" (),", r) })
}

// readLabel reads a line that names a message by the words of its label, and reports whether any message has them.
// The session itself knows the name of a kind.
func (r reader) readLabel(typed string) (reading ParsedLine, ok bool) {
	match := labelledStep.FindStringSubmatch(strings.ToLower(strings.TrimSpace(typed)))
	if match == nil || !strings.Contains(match[3]+match[4], " ") {
		return ParsedLine{}, false
	}

	var lines []string
	for _, m := range r.world.Flight() {
		link := outlook.Name(r.sys, m.From) + ">" + outlook.Name(r.sys, m.To)
		label := splitLabel(strings.ToLower(narrate.WithDisplayNamesIn(r.world, outlook.LabelMessage(r.sys, m.Message))))
		isMissing := func(word string) bool { return !slices.Contains(label, word) }
		if strings.EqualFold(link, match[2]) && !slices.ContainsFunc(splitLabel(match[3]), isMissing) {
			lines = appendNew(lines, strings.TrimSpace(strings.Join([]string{match[1], link, m.Kind, m.Key}, " ")))
		}
	}
	if len(lines) == 1 {
		return ParsedLine{Line: lines[0]}, true
	}
	return r.suggest("several messages have that label", [][]string{lines})
}
