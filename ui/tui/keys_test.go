package tui

import (
	"errors"
	"strings"
	"testing"
	"unicode"

	"synod/ui/internal/screen/runscreen"
	"synod/ui/internal/text/textwidth"
	"synod/ui/internal/widget/keymap"
)

func TestKeyTablesHaveUniqueKeysAndDescriptions(t *testing.T) {
	tables := []keymap.Table{runscreen.DefaultClickerKeys().Over(runscreen.DefaultKeys())}
	for _, section := range keySections() {
		tables = append(tables, section.Table)
	}
	for _, table := range tables {
		actions := map[string]string{}
		for _, b := range table {
			for _, key := range b.Keys() {
				if other, taken := actions[key]; taken {
					t.Errorf("key %s is bound to both %s and %s", key, other, b.Action)
				}
				actions[key] = b.Action
			}
			if c := b.Command(); c.Help == "" || textwidth.Cells(c.Name) > 34 || !unicode.IsUpper(rune(c.Name[0])) {
				t.Errorf("%s: got title %q and sentence %q, want a capitalized title of at most 34 cells, and a line in actions.txt",
					b.Action, c.Name, c.Help)
			}
		}
	}
}

func TestEveryActionThatTheManualNamesCanBeBound(t *testing.T) {
	const nameColumn = 60
	for i, text := range strings.Split(KeyTable(), "\n\n") {
		for line := range strings.Lines(text) {
			cells := []rune(strings.TrimRight(line, "\n"))
			if len(cells) <= nameColumn {
				continue
			}

			action := string(cells[nameColumn:])
			keys := keymap.Overrides{action: {"alt+f9"}}
			_, conflict := FindKeyConflict(keys)
			if err := errors.Join(CheckKeys(keys, action), conflict); err != nil {
				t.Errorf("binding %s: got %v, want no error", action, err)
			}

			config := keymap.Config{Overrides: keymap.Overrides(keys), Globals: new(app).globalActions(), CanSuspend: true}
			if b := config.Apply(keySections()[i].Table).Lookup("alt+f9"); b == nil || b.Action != action {
				t.Errorf("%s: got %v for the new key, want %s", keySections()[i].Title, b, action)
			}
		}
	}
}
