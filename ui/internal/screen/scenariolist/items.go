package scenariolist

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/course/catalog"
	"synod/ui/internal/course/roleplay"
	"synod/ui/internal/course/tracks"
	"synod/ui/internal/widget"
	"synod/ui/show"
	"synod/ui/store"
)

// maxRecordings is how many recent recordings are listed below the scenarios.
const maxRecordings = 5

// item is something that can be opened from the list.
type item struct {
	group, name, title string
	family             string          // a scenario's own group, by which the filter finds it too
	recording          *recording      // nil for anything else
	describe           func() []string // paragraphs; for a script they start with title, summary and length
	open               func(Host) tea.Cmd
}

// listItems returns the items of the list and the index to select at first.
func listItems(config Config) (items []item, selected int) {
	if config.Recordings {
		return append(savedItems(), recordingItems(math.MaxInt, true)...), 0
	}
	protocols := presets.Protocols()
	lessons := lessonItems(protocols)
	if config.Offer == nil {
		items, selected = slices.Concat(lessons, presetItems(protocols), []item{freePlayItem()}), len(lessons)
	} else {
		items = offeredItems(config.Offer, lessons, protocols)
	}
	if !config.NoRecord {
		items = append(items, recordingItems(maxRecordings, false)...)
	}
	return items, selected
}

// lessonItems returns the lessons of the course by track, with the user's progress, and the Decide rounds.
func lessonItems(protocols engine.Registry) (items []item) {
	progress, _ := store.ReadProgress()
	for _, l := range catalog.LessonsByTrack() {
		track, _ := tracks.Of(l.ID)
		title := show.Clean(l.Title())
		best, done := progress.Lessons[l.ID]
		if done {
			title += " ✓"
		}
		describe := sync.OnceValue(func() []string {
			whole, _ := presets.FindLesson(l.ID)
			parts := describeScript(whole.Scenes[0].Script, protocols)
			parts[1] = show.Clean(whole.Aim())
			if done {
				parts = append(parts, catalog.DescribeBestRun(best.Steps, whole.Exercise().Head.Lesson.Par))
			}
			return parts
		})
		items = append(items, item{group: track.Title, name: l.ID, title: title, describe: describe, open: func(h Host) tea.Cmd { return h.OpenLesson(l.ID) }})
		if role := roleplay.Find(tracks.CoreRoleAfter(l.ID)); role != nil {
			items = append(items, roleItem(role, track.Title))
		}
	}
	return items
}

func roleItem(role *roleplay.Role, group string) item {
	describe := func() []string {
		return []string{role.Title, role.Summary + ", and see what a mistake causes.", "This exercise has about eight decisions."}
	}
	return item{group: group, name: role.Address(), title: role.Title, describe: describe, open: func(h Host) tea.Cmd { return h.PlayRole(role.Name) }}
}

// presetItems returns the built-in scenarios. Each is parsed only when it is selected.
func presetItems(protocols engine.Registry) (items []item) {
	for _, p := range catalog.BrowseOrder() {
		load := sync.OnceValue(func() *script.Script {
			whole, _ := presets.Find(p.Name)
			return whole.Script
		})
		items = append(items, item{
			group: show.Clean(catalog.BrowseGroup(p)), name: p.Name, title: show.Clean(p.Script.Head.Title),
			family:   p.Script.Head.Group,
			describe: sync.OnceValue(func() []string { return describeScript(load(), protocols) }),
			open:     func(h Host) tea.Cmd { return showError(h, h.OpenScript(load(), p.Name, "")) },
		})
	}
	return items
}

// offeredItems returns an item for each scene. A scene named after a lesson becomes that lesson's item.
func offeredItems(scenes []catalog.Scene, lessons []item, protocols engine.Registry) (items []item) {
	for i, scene := range scenes {
		if at := slices.IndexFunc(lessons, func(it item) bool { return it.name == scene.Name }); at >= 0 {
			items = append(items, lessons[at])
			continue
		}
		head := &scene.Script.Head
		items = append(items, item{
			group: show.Clean(cmp.Or(head.Group, "Scenarios")), name: scene.Name, title: show.Clean(head.Title),
			describe: func() []string { return describeScript(scene.Script, protocols) },
			open:     func(h Host) tea.Cmd { return h.OpenPlaylist(catalog.Playlist{Scenes: scenes, Index: i}) },
		})
	}
	return items
}

// freePlayItem leads to the start screen, for users who look for a cluster among the scenarios.
func freePlayItem() item {
	const title = "A running cluster with no script (sandbox)"
	describe := func() []string {
		return []string{title, "Choose a protocol and its size, then crash nodes and drop messages.", "It runs until you leave."}
	}
	return item{group: "Free play", name: "play", title: title, describe: describe, open: Host.ShowStart}
}

// showError puts err into the status bar, unless it is nil.
func showError(h Host, err error) tea.Cmd {
	if err != nil {
		h.SetStatus(show.Clean(err.Error()))
	}
	return nil
}

// describeScript returns the title, summary and length of a script, then the property that it is
// about and the rules that are off, if any.
func describeScript(s *script.Script, protocols engine.Registry) []string {
	head := &s.Head
	length := fmt.Sprintf("%d steps, then you choose.", s.Choices())
	if head.Guided {
		length = fmt.Sprintf("%d steps with one choice at a time, then you choose freely.", s.Choices())
	}
	parts := []string{head.Title, widget.AsSentence(head.Summary), length}
	if property := describeProperty(s, protocols); property != "" {
		parts = append(parts, property)
	}
	if len(head.Config.Off) > 0 {
		parts = append(parts, "Switched off: "+strings.Join(head.Config.Off, ", ")+".")
	}
	for _, m := range head.Config.Mutations {
		parts = append(parts, "Mutated: "+m.Name+".")
	}
	for i := range parts {
		parts[i] = show.Clean(parts[i])
	}
	return parts
}

// describeProperty states the property that a script is about; "" if there is none.
func describeProperty(s *script.Script, protocols engine.Registry) string {
	w, err := s.World(protocols)
	if err != nil {
		return ""
	}
	for _, p := range w.System().Properties() {
		switch {
		case p.ID != s.Head.Config.About:
		case p.Sometimes:
			return "It shows: " + p.Statement
		default:
			return "It is about " + p.Name + ": " + p.Statement
		}
	}
	return ""
}
