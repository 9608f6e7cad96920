package scenariolist

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/feature/course/roleplay"
	"synod/ui/internal/feature/course/tracks"
	"synod/ui/internal/narrate"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/userdata"
	"synod/ui/internal/widget"
)

// maxRecordings is how many recent recordings are listed beside the scenarios. A search covers all.
const maxRecordings = 5

// The topics besides those of the built-in scenarios.
const (
	lessonTopic  = "Learn"
	runsTopic    = "Your runs"
	offerTopic   = "Scenarios"
	resultsTopic = "Results"
)

// item is something that can be opened from the list.
type item struct {
	topic, group, name, title string
	label                     string          // what its row shows before the title, such as a lesson's ID; may be empty
	command                   string          // how to open it from a shell; may be empty
	preview                   *preview        // nil if it has no picture
	isIndexed                 bool            // catalog.Search finds it by its name
	recording                 *recording      // nil for anything else
	describe                  func() []string // paragraphs, starting with the title and a summary
	open                      func(Host) tea.Cmd
}

// The paragraphs that describe an item start with its title and its summary.
const (
	titleParagraph = iota
	summaryParagraph
	lengthParagraph
)

// listBuiltInItems returns the scenarios and lessons, or the scenes offered in their place. The Replay list has none.
func listBuiltInItems(config Config) []item {
	if config.Recordings {
		return nil
	}

	protocols := presets.Protocols()
	lessons := lessonItems(protocols)
	if config.Offer != nil {
		return offeredItems(config.Offer, lessons, protocols)
	}
	return append(presetItems(protocols), lessons...)
}

// lessonItems returns the lessons of the course by track, with the user's progress. Some lessons are followed by
// a Decide round, an exercise in which the user plays the role of one node. The core ends with practice problems.
func lessonItems(protocols script.Registry) (items []item) {
	progress, _ := userdata.ReadProgress() // empty if it cannot be read
	for _, l := range catalog.LessonsByTrack() {
		track, _ := tracks.Of(l.ID)
		items = append(items, lessonItem(l, track.Title, progress, protocols))

		if role := roleplay.Find(tracks.CoreRoleAfter(l.ID)); role != nil {
			items = append(items, roleItem(role, track.Title))
		}

		endsCore := track.Name == tracks.Core().Name && tracks.After(l.ID) == ""
		for _, p := range tracks.Practices() {
			if endsCore && p.IsCore {
				items = append(items, practiceItem(p, track.Title))
			}
		}
	}
	return items
}

// practiceItem returns the list item for a kind of generated problem.
func practiceItem(p tracks.Practice, group string) item {
	describe := func() []string {
		return []string{p.Title(), "Multiple-choice problems for " + p.Basis + ". Each answer is explained.", "They go on until you leave."}
	}

	return item{
		topic:     lessonTopic,
		group:     group,
		name:      p.Name(),
		title:     p.Title(),
		command:   "synod " + p.Name(),
		isIndexed: true,
		describe:  describe,
		open:      func(h Host) tea.Cmd { return h.OpenPractice(p.Kind) },
	}
}

// lessonItem returns the list item for a lesson, with a check mark if the user has done it.
func lessonItem(l presets.Lesson, group string, progress userdata.Progress, protocols script.Registry) item {
	title := narrate.Clean(l.Title())
	if _, isDone := progress.Lessons[l.ID]; isDone {
		title += " ✓"
	}

	return item{
		topic:     lessonTopic,
		group:     group,
		name:      l.ID,
		label:     tracks.Label(l.ID) + " ·",
		title:     title,
		command:   "synod learn " + l.ID,
		isIndexed: true,
		describe:  sync.OnceValue(func() []string { return describeLesson(l.ID, progress, protocols) }),
		open:      func(h Host) tea.Cmd { return h.OpenLesson(l.ID) },
	}
}

// describeLesson returns the paragraphs of a lesson's preview: those of its first scene, with the lesson's aim as
// the summary, and the user's best result. It parses the whole lesson, so it is called only on selection.
func describeLesson(id string, progress userdata.Progress, protocols script.Registry) []string {
	lesson, _ := presets.FindLesson(id)
	paragraphs := describeScript(lesson.Scenes[0].Script, protocols)
	paragraphs[summaryParagraph] = narrate.Clean(lesson.Aim())
	paragraphs = slices.Delete(paragraphs, lengthParagraph, lengthParagraph+1) // a lesson has cards, not steps

	if best, isDone := progress.Lessons[id]; isDone {
		paragraphs = append(paragraphs, catalog.DescribeBestRun(best.Steps, lesson.Exercise().Head.Lesson.Par))
	}
	return paragraphs
}

// roleItem returns the list item for a Decide round, in which the user plays a role such as the acceptor.
func roleItem(role *roleplay.Role, group string) item {
	describe := func() []string {
		return []string{role.Title, role.Summary + ", and see what a mistake causes.", "This exercise has about eight decisions."}
	}

	return item{
		topic:    lessonTopic,
		group:    group,
		name:     role.Address(),
		title:    role.Title,
		describe: describe,
		open:     func(h Host) tea.Cmd { return h.PlayRole(role.Name) },
	}
}

// presetItems returns the built-in scenarios.
func presetItems(protocols script.Registry) (items []item) {
	for _, p := range catalog.BrowseOrder() {
		items = append(items, presetItem(p, protocols))
	}
	return items
}

// presetItem returns the list item for a built-in scenario. The whole script is parsed only when it is selected.
func presetItem(p catalog.Listed, protocols script.Registry) item {
	load := sync.OnceValue(func() *script.Script {
		whole, _ := presets.Find(p.Name)
		return whole.Script
	})

	describe := sync.OnceValue(func() []string {
		paragraphs := describeScript(load(), protocols)
		if p.Topic == catalog.ArticleTopic { // the heading names the article's section that the scenario shows
			paragraphs[summaryParagraph] = p.Heading + ". " + paragraphs[summaryParagraph]
		}
		return paragraphs
	})

	return item{
		topic:     narrate.Clean(p.Topic),
		group:     narrate.Clean(p.Heading),
		name:      p.Name,
		title:     narrate.Clean(p.Script.Head.Title),
		command:   catalog.ScenarioCommand(p.Name),
		preview:   &preview{load: load},
		isIndexed: true,
		describe:  describe,
		open:      func(h Host) tea.Cmd { return showError(h, h.OpenScript(load(), p.Name, "")) },
	}
}

// offeredItems returns an item for each scene. A scene named after a lesson becomes that lesson's item.
func offeredItems(scenes []catalog.Scene, lessons []item, protocols script.Registry) (items []item) {
	for i, scene := range scenes {
		if playlist.IsSlide(scene.Script) { // the lecture leads through it, but it is no scenario
			continue
		}
		if at := slices.IndexFunc(lessons, func(it item) bool { return it.name == scene.Name }); at >= 0 {
			lesson := lessons[at]
			lesson.topic = offerTopic
			items = append(items, lesson)
			continue
		}

		head := &scene.Script.Head
		items = append(items, item{
			topic:    offerTopic,
			group:    narrate.Clean(cmp.Or(head.Group, offerTopic)),
			name:     scene.Name,
			title:    narrate.Clean(cmp.Or(head.Title, scene.Name)),
			preview:  &preview{load: func() *script.Script { return scene.Script }},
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
		h.SetStatus(narrate.Clean(err.Error()))
	}
	return nil
}

// describeScript returns the title, summary and length of a script, then the property that it is
// about and the rules that are off, if any.
func describeScript(s *script.Script, protocols script.Registry) []string {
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
		parts[i] = narrate.Clean(parts[i])
	}
	return parts
}

// describeProperty states the property that a script is about; "" if there is none.
func describeProperty(s *script.Script, protocols script.Registry) string {
	w, err := s.World(protocols)
	if err != nil {
		return ""
	}

	for _, p := range w.System().Properties() {
		if p.ID != s.Head.Config.About {
			continue
		}
		if p.Sometimes {
			return "It shows: " + p.Statement
		}
		return "The invariant: " + p.Statement
	}
	return ""
}
