package keymap

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/internal/usertext"
)

// Config is what turns a default table into the one in force.
type Config struct {
	Overrides  Overrides
	Globals    map[string]Handler // by action
	ASCII      bool
	Browser    bool
	CanSuspend bool
}

// Apply gives a table the user's keys, resolves its global actions, and removes what the platform
// cannot do. It modifies the table. It panics if a global action does not exist.
func (c *Config) Apply(table Table) Table {
	table = slices.DeleteFunc(c.Overrides.rebind(table), func(b Binding) bool {
		return (b.Action == "suspend" && !c.CanSuspend) || (b.Action == "quit" && c.Browser)
	})
	for i := range table {
		b := &table[i]
		if b.Action == "leave" && c.Browser {
			b.SetHelp(b.Help().Key, "Back to the list")
		}
		b.config = c
		if b.run == nil {
			do := c.Globals[b.Action]
			if do == nil {
				panic("keymap: no global action " + b.Action)
			}
			b.run = func(string) tea.Cmd { return do() }
		}
	}
	return table
}

var arrowWords = strings.NewReplacer("shift+→", "S-right", "shift+←", "S-left", "shift+↑", "S-up",
	"shift+↓", "S-down", "→", "right", "←", "left", "↑", "up", "↓", "down")

// Legible spells out the arrows in a label on an ASCII screen, where they would look like the
// keys < > ^ and v.
func (c *Config) Legible(label string) string {
	if c.ASCII {
		return arrowWords.Replace(label)
	}
	return label
}

// label returns the label of a binding's key for the screen, which may have turned to ASCII since the key was bound.
func (b *Binding) label() string {
	if b.config == nil {
		return b.Help().Key
	}
	return b.config.Legible(b.Help().Key)
}

// Overrides maps action names to the keys that the user's settings give them.
type Overrides map[string][]string

// validKey matches the key names that a terminal can report.
var validKey = regexp.MustCompile(`^((ctrl|alt|shift)\+)*([^\s[:cntrl:]]|up|down|left|right|home|end|pgup|pgdown|enter|esc|tab|space|backspace|delete|insert|f[1-9]|f1[0-2])$`)

// renamedActions maps old action names, which settings may still use, to the current ones.
var renamedActions = map[string]string{"tour": "begin"}

// ClickerBack is the entry of Overrides for a clicker's way back, which is each fixed binding of page up. The settings
// cannot name it; they give it keys through the action "previous".
const ClickerBack = "clicker back"

// listBindable returns the names of the actions that the settings can bind.
func listBindable(sections []Section) (names []string) {
	for _, s := range sections {
		for _, b := range s.Table {
			if name := b.Name(); !s.Fixed && name != "" && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
}

// Check returns an error if the action does not exist or one of its keys is not a key name.
func (o Overrides) Check(action string, sections []Section) error {
	names := listBindable(sections)
	if !slices.Contains(names, cmp.Or(renamedActions[action], action)) {
		return fmt.Errorf("there is no action '%s'; expected %s", action, usertext.Nearest(action, names))
	}
	for _, key := range o[action] {
		if !validKey.MatchString(key) {
			return fmt.Errorf("there is no key '%s' for %s; expected one such as D, ctrl+d, f5 or pgdown", key, action)
		}
	}
	return nil
}

// Conflict returns an error, and the overridden action that causes it, if a key would do two
// things on one screen. It modifies the tables.
func (o Overrides) Conflict(sections []Section) (action string, err error) {
	for _, s := range sections {
		if s.Fixed {
			continue
		}
		owners := map[string]string{}
		for _, b := range o.rebind(s.Table) {
			for _, key := range b.Keys() {
				owner, taken := owners[key]
				owners[key] = b.Action
				if !taken {
					continue
				}
				overridden := b.Action
				if o.keysFor(&b) == nil {
					overridden, owner = owner, overridden
				}
				return overridden, fmt.Errorf("the key '%s' for %s already belongs to %s; give that another key too",
					key, overridden, owner)
			}
		}
	}
	return "", nil
}

// keysFor returns the user's keys for a binding, or nil.
func (o Overrides) keysFor(b *Binding) []string {
	if b.fixed && b.FirstKey() == "pgup" {
		return o[ClickerBack]
	}
	if b.fixed {
		return nil
	}
	keys := o[b.Name()]
	for old, current := range renamedActions {
		if keys == nil && current == b.Action {
			keys = o[old]
		}
	}
	return keys
}

// rebind puts the user's keys into a table. Ctrl+C always quits, and the page keys always work as a clicker, as many hints say.
func (o Overrides) rebind(table Table) Table {
	taken := slices.Concat(slices.Collect(maps.Values(o))...)
	for i := range table {
		b := &table[i]
		keys := o.keysFor(b)
		givesWay := b.yields && slices.Contains(taken, b.FirstKey()) && !slices.Contains(o[b.Action], b.FirstKey())
		if b.numbered || (keys == nil && !givesWay) {
			continue
		}
		if (b.Action == "quit" || b.Action == "on" || b.fixed) && !givesWay {
			isBound := func(key string) bool { return slices.Contains(keys, key) }
			keys = slices.Concat(keys, slices.DeleteFunc(slices.Clone(b.Keys()), isBound))
		}
		b.SetKeys(keys...)
		b.SetHelp(Label(b.FirstKey()), b.Help().Desc)
	}
	return table
}
