package keymap

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/pane"
)

var keyLabels = map[string]string{"right": "→", "left": "←", "up": "↑", "down": "↓", "pgdown": "pgdn"}

// Label returns how a key is shown to the user: "→" for "right".
func Label(key string) string {
	if plain, shifted := strings.CutPrefix(key, "shift+"); shifted {
		return "shift+" + Label(plain)
	}
	return cmp.Or(keyLabels[key], key)
}

// Expand replaces each {action} in text with keyFor(action). Braces stay where that is empty.
func Expand(text string, keyFor func(action string) string) string {
	return narrate.ExpandBraces(text, func(action string) (string, bool) {
		label := keyFor(action)
		return label, label != ""
	})
}

// PaneKeys returns the keys that the panes of a run mention in their text.
func PaneKeys(keyFor func(action string) string) pane.Keys {
	keys := pane.Keys{}
	for action := range pane.DefaultKeys() {
		keys[action] = keyFor(action)
	}
	return keys
}

// Section is a screen's default key table, under its heading in the manual.
type Section struct {
	Title string
	Table Table
	Fixed bool // the settings offer only those of its actions that another section has too
}

// Reference returns the plain-text reference of all keys, with the names of the actions that the settings can bind.
func Reference(sections []Section) string {
	var b strings.Builder
	bindable := listBindable(sections)
	for _, s := range sections {
		b.WriteString(s.Title + "\n")
		for _, group := range Groups {
			if lines := referenceLines(s.Table, group, bindable); len(lines) > 0 {
				b.WriteString(string(group) + "\n" + strings.Join(lines, "\n") + "\n")
			}
		}
		b.WriteString("\n")
	}
	return strings.TrimSpace(b.String())
}

func referenceLines(table Table, group Group, bindable []string) (lines []string) {
	for _, b := range table {
		if b.Group != group {
			continue
		}
		keys := strings.Join(prose.FormatEach(b.Keys(), Label), " ")
		if b.numbered {
			keys = b.Help().Key
		}
		name := b.Name()
		if b.fixed || !slices.Contains(bindable, name) {
			name = ""
		}
		lines = append(lines, strings.TrimRight(fmt.Sprintf("  %-20s%-38s%s", keys, b.Help().Desc, name), " "))
	}
	return lines
}
