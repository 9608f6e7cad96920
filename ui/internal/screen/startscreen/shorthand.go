package startscreen

import (
	"strings"

	tea "charm.land/bubbletea/v2"
)

// OpenItem selects and opens the item that the command line names, such as "learn", if there is one.
func (s *Screen) OpenItem(name string) tea.Cmd {
	for i, it := range s.items {
		if strings.EqualFold(it.name, name) {
			s.selected = i
			return it.open()
		}
	}
	return nil
}
