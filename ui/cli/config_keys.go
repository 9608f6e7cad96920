package cli

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/ui/internal/storage/config"
	"synod/ui/internal/widget/keymap"
	"synod/ui/tui"
)

// resolveKeyBindings returns the configuration file's key bindings, and errors for invalid or conflicting ones.
func (a *app) resolveKeyBindings(f *config.File) (keymap.Overrides, error) {
	keys, line := keymap.Overrides{}, map[string]int{}
	var errs []error
	for _, b := range f.Keys {
		keys[b.Action], line[b.Action] = b.Keys, b.Line
		if err := tui.CheckKeys(keys, b.Action); err != nil {
			errs = append(errs, f.Refuse(b.Line, err))
			delete(keys, b.Action)
		}
	}
	if action, err := tui.FindKeyConflict(assignPrevious(keys)); err != nil {
		errs = append(errs, f.Refuse(cmp.Or(line[action], line["previous"]), err))
	}
	if errs != nil {
		return nil, config.Join(errs...)
	}

	for _, b := range f.Keys {
		if err := spellArrows(keys, b.Action); err != nil {
			a.warnf("%v; until then it is ignored", f.Refuse(b.Line, err))
		}
	}
	return assignPrevious(keys), nil
}

// assignPrevious returns the bindings in force. The keys of "previous" open the previous scenario. If another action
// of a run has one of them, they are a clicker's way back instead, which takes precedence only in a lecture.
func assignPrevious(keys keymap.Overrides) keymap.Overrides {
	if _, err := tui.FindKeyConflict(keys); err == nil || keys["previous"] == nil {
		return keys
	}

	assigned := maps.Clone(keys)
	assigned[keymap.ClickerBack] = keys["previous"]
	delete(assigned, "previous")
	return assigned
}

var spellArrow = strings.NewReplacer("→", "right", "←", "left", "↑", "up", "↓", "down").Replace

// spellArrows replaces the arrow signs among the keys of an action with the arrow keys. If that causes a conflict, it
// returns the conflict, and the signs have no effect.
func spellArrows(keys keymap.Overrides, action string) error {
	written := keys[action]
	others := slices.DeleteFunc(slices.Clone(written), func(key string) bool { return spellArrow(key) != key })
	if len(others) == len(written) {
		return nil
	}

	keys[action] = prose.FormatEach(written, spellArrow)
	_, conflict := tui.FindKeyConflict(assignPrevious(keys))
	if conflict == nil {
		return nil
	}

	// An action with no other key gets its default back, unless the file has given that away.
	delete(keys, action)
	if _, err := tui.FindKeyConflict(assignPrevious(keys)); err != nil || len(others) > 0 {
		keys[action] = written
	}
	return conflict
}
