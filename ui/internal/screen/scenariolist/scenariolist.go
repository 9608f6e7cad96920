// Package scenariolist is the screen that lists lessons, scenarios and recent recordings.
package scenariolist

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/course/catalog"
	"synod/ui/internal/screen"
	"synod/ui/internal/screen/follower"
	"synod/ui/internal/text/textsearch"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/layout"
	"synod/ui/internal/widget/prompt"
)

const hintFilter = "part of a name, a title, a group, or of what happened in a run"

// Host is what the list needs from the shell.
type Host interface {
	screen.Host
	OpenLesson(id string) tea.Cmd
	// PlayRole starts a round of decisions as one node.
	PlayRole(name string) tea.Cmd
	OpenPlaylist(list catalog.Playlist) tea.Cmd
	OpenScript(s *script.Script, name, at string) error
	// ReplayScript is OpenScript that also starts playing, without a new recording.
	ReplayScript(s *script.Script, name string) error
	// ContinueRecording opens a recorded run where it ended, with the rest of its scenario.
	ContinueRecording(s *script.Script, name string) error
	ShowStart() tea.Cmd
}

// Config selects what the list contains.
type Config struct {
	Offer      []catalog.Scene    // replaces the course and the presets, if not nil
	Recordings bool               // list only recordings, to be replayed
	NoRecord   bool               // omit the recent recordings
	Browser    bool               // the list cannot be left
	Follower   *follower.Follower // nil unless a lecture is followed
}

// Screen is the scenario list.
type Screen struct {
	host   Host
	config Config
	keys   keymap.Table

	all      []item
	filter   string
	items    []item // those that match the filter
	selected int    // index into items

	isSummarizing bool // a recording is being read in the background
}

var (
	_ screen.Screen   = (*Screen)(nil)
	_ screen.Updater  = (*Screen)(nil)
	_ screen.Clicker  = (*Screen)(nil)
	_ screen.Scroller = (*Screen)(nil)
)

// New returns the list with the named item selected, or else the first scenario.
func New(host Host, config Config, selectName string) *Screen {
	s := &Screen{host: host, config: config}
	s.keys = host.Bind(s.bindings())
	if config.Browser {
		s.keys = slices.DeleteFunc(s.keys, func(b keymap.Binding) bool { return b.Action == "leave" })
	}
	s.all, s.selected = listItems(config)
	s.items = s.all
	if i := slices.IndexFunc(s.items, func(it item) bool { return it.name == selectName }); i >= 0 {
		s.selected = i
	}
	return s
}

// DefaultKeys returns the list's key table for reference. Its actions cannot be run.
func DefaultKeys() keymap.Table { return new(Screen).bindings() }

func (s *Screen) bindings() keymap.Table {
	return keymap.Table{
		keymap.New(keymap.Run, "open", "enter right l", "Open the selected scenario", s.openSelected).InFooter(3),
		keymap.New(keymap.Run, "select above", "up k", "Select the one above", keymap.With(s.moveSelection, -1)),
		keymap.New(keymap.Run, "select", "down j", "Select the one below", keymap.With(s.moveSelection, 1)).InFooter(4),
		keymap.New(keymap.More, "page up", "pgup ctrl+u", "Page up", keymap.With(s.moveSelection, -5)),
		keymap.New(keymap.More, "page down", "pgdown ctrl+d", "Page down", keymap.With(s.moveSelection, 5)),
		keymap.New(keymap.Run, "group", "tab", "Next group", keymap.With(s.cycleGroup, 1)).InFooter(6),
		keymap.New(keymap.Run, "group before", "shift+tab", "Previous group", keymap.With(s.cycleGroup, -1)),
		keymap.NewWithKey(keymap.Run, "start", "g home", "Go to the start", s.selectFirst),
		keymap.New(keymap.Run, "end", "G end", "Go to the end", s.selectLast),
		keymap.New(keymap.View, "filter", "/", "Filter the list", s.promptFilter).InFooter(5),
		keymap.New(keymap.Share, "rename", "r", "Rename the run or file", s.promptRename).InFooterIf(6, s.hasSelectedFile).Yielding(),
		keymap.New(keymap.Share, "delete", "d delete", "Delete the run or file", s.confirmDelete).InFooterIf(6, s.hasSelectedFile).Yielding(),
		keymap.New(keymap.Teach, "review", "U", "Repeat missed questions", keymap.Global),
		keymap.New(keymap.More, "begin", "i", "Start screen", keymap.Global),
		keymap.New(keymap.More, "commands", "ctrl+p", "Search the menu…", keymap.Global),
		keymap.New(keymap.More, "help", "? f1", "Menu", keymap.Global),
		keymap.New(keymap.More, "words", "E", "Glossary", keymap.Global),
		keymap.New(keymap.More, "mouse", "M", "Turn the mouse off or on", keymap.Global),
		keymap.New(keymap.More, "close", "esc", "Clear the filter, or go back", s.clearFilter).InFooterIf(7, s.hasStartScreen).WithFooterWord("back"),
		keymap.New(keymap.More, "suspend", "ctrl+z", "Suspend", keymap.Global),
		keymap.New(keymap.More, "leave", "q", "Quit", func() tea.Cmd { return tea.Quit }).InFooter(8),
		keymap.New(keymap.More, "quit", "ctrl+c", "Quit at once", keymap.Global),
	}
}

// Keys returns the key table in force.
func (s *Screen) Keys() keymap.Table { return s.keys }

// MinSize returns the smallest window for the list.
func (s *Screen) MinSize() (w, h int) { return layout.MinPresenterW, layout.MinPresenterH }

// ScreenReaderText returns the status message and the description of the selected item.
func (s *Screen) ScreenReaderText() (text []string, selected string) {
	if it := s.selectedItem(); it != nil {
		selected = it.group + ": " + it.name + ". " + strings.Join(it.describe(), " ")
	}
	return []string{s.host.Status()}, selected
}

// Click selects an item, or opens it if it is already selected.
func (s *Screen) Click(at tea.Mouse, target canvas.Target) tea.Cmd {
	i, ok := target.(itemTarget)
	switch {
	case !ok || at.Button != tea.MouseLeft:
		return nil
	case s.selected == int(i):
		return s.openSelected()
	}
	s.selected = int(i)
	return nil
}

// Scroll moves the selection.
func (s *Screen) Scroll(_ tea.Mouse, by int) { s.moveSelection(by) }

// selectedItem returns nil if nothing matches the filter.
func (s *Screen) selectedItem() *item {
	if s.selected >= len(s.items) {
		return nil
	}
	return &s.items[s.selected]
}

func (s *Screen) moveSelection(by int) tea.Cmd {
	s.selected = max(0, min(len(s.items)-1, s.selected+by))
	return nil
}

// selectFirst selects the first item. While a lecture is followed, the home key returns to it instead.
func (s *Screen) selectFirst(key string) tea.Cmd {
	if key == "home" && s.config.Follower.HasStarted() {
		return s.config.Follower.CatchUp()
	}
	return s.moveSelection(-len(s.items))
}

func (s *Screen) selectLast() tea.Cmd { return s.moveSelection(len(s.items)) }

// cycleGroup selects the first item of the next or previous group, wrapping around.
func (s *Screen) cycleGroup(by int) tea.Cmd {
	var starts []int
	current := 0
	for from := 0; from < len(s.items); from = s.groupEnd(from) {
		if from <= s.selected {
			current = len(starts)
		}
		starts = append(starts, from)
	}
	if n := len(starts); n > 0 {
		s.selected = starts[(current+by+n)%n]
	}
	return nil
}

// groupEnd returns the index after the last item of item i's group.
func (s *Screen) groupEnd(i int) int {
	group := s.items[i].group
	for i < len(s.items) && s.items[i].group == group {
		i++
	}
	return i
}

func (s *Screen) promptFilter() tea.Cmd {
	return s.host.OpenPrompt(prompt.Prompt{
		Label: "/", Value: s.filter, Hint: hintFilter, OnChange: s.setFilter,
		Submit: func(filter string) prompt.Result {
			s.setFilter(filter)
			return prompt.Result{}
		},
	})
}

// setFilter shows only the items whose group, name, title and summary contain every word of the filter.
func (s *Screen) setFilter(filter string) {
	s.filter, s.items, s.selected = filter, nil, 0
	words := textsearch.Fields(filter)
	for _, it := range s.all {
		text := it.group + " " + it.family + " " + it.name + " " + it.title
		if r := it.recording; r != nil && r.summary != nil {
			text += " " + r.summary.title + " " + r.summary.headline + r.summary.text
		}
		if textsearch.ContainsAll(text, words) {
			s.items = append(s.items, it)
		}
	}
}

// hasStartScreen reports whether the list leads back to the start screen. A selection of scenarios or
// a lecture that is followed does not.
func (s *Screen) hasStartScreen() bool { return s.config.Offer == nil && s.config.Follower == nil }

// clearFilter shows the whole list or, if it is shown, the start screen.
func (s *Screen) clearFilter() tea.Cmd {
	if s.filter == "" && s.hasStartScreen() {
		return s.host.ShowStart()
	}
	s.setFilter("")
	return nil
}

func (s *Screen) openSelected() tea.Cmd {
	it := s.selectedItem()
	if it == nil {
		return nil
	}
	return it.open(s.host)
}
