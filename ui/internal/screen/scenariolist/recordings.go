package scenariolist

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/presets"
	"synod/ui/internal/course/catalog"
	"synod/ui/internal/file/recfile"
	"synod/ui/internal/playback/explain"
	"synod/ui/internal/playback/moments"
	"synod/ui/internal/screen"
	"synod/ui/run"
	"synod/ui/show"
	"synod/ui/store"
)

// recording is the item data of a recorded run.
type recording struct {
	store.Recording
	summary *summary // nil until the file has been read
}

// summary describes a recording. It holds no states.
type summary struct {
	title    string
	headline string // such as "41 steps · A2 crashed · fig chosen · 2 branches"
	text     string // the notes, chapters and key moments, which the filter searches too
	step     int    // the key step, which the preview shows
}

// recordingItems returns the latest recordings, to be replayed from their start or else continued at
// their end. Of the parts of a lesson there is only the latest, in a group of its own, and only for
// replaying. A scenario that was only stepped through is left out. A recording that cannot be read reports that
// when it is opened.
func recordingItems(limit int, replay bool) []item {
	var runs, lessons []item
	all, _ := store.List()
	for _, r := range all {
		it := recordingItem(r, replay)
		switch lesson := lessonOf(r.Name); {
		case lesson == "" && len(runs) < limit && !onlyFollowsScenario(r):
			runs = append(runs, it)
		case lesson != "" && replay && !slices.ContainsFunc(lessons, func(o item) bool { return lessonOf(o.recording.Name) == lesson }):
			it.group = "Your lessons"
			lessons = append(lessons, it)
		}
	}
	return append(runs, lessons...)
}

// lessonOf returns the ID of the lesson that the named scenario is part of, or "".
func lessonOf(name string) string {
	prefix, _, _ := strings.Cut(name, "-")
	for _, l := range catalog.Lessons() {
		if strings.TrimLeft(l.ID, "L0") == strings.TrimLeft(prefix, "L0") && strings.HasPrefix(prefix, "L") {
			return l.ID
		}
	}
	return ""
}

// recordingItem returns the list item for a recorded run. Opening it replays the run from the start if replay is
// set, and otherwise continues it.
func recordingItem(file store.Recording, replay bool) item {
	r := &recording{Recording: file}
	date := file.Begun.Format("Jan 2 15:04")

	return item{
		topic:     runsTopic,
		group:     "Your last runs",
		name:      r.Name,
		title:     date,
		recording: r,
		preview:   &preview{load: r.readScript, recording: r},
		describe:  func() []string { return describeRecording(r, date, replay) },
		open:      func(h Host) tea.Cmd { return showError(h, openRecording(h, r, replay)) },
	}
}

// describeRecording returns the paragraphs of a recording's preview, starting with a title. With replay, they say
// that the run will play from the start.
func describeRecording(r *recording, date string, replay bool) []string {
	effectOfOpening := "It continues where it ended."
	if replay {
		effectOfOpening = "It plays from the start. You can trim, annotate and export it, or branch off at any step."
	}
	location := "It is saved in " + show.Clean(r.Path)

	if r.summary == nil { // the file has not been read yet
		return []string{"The run of " + date, effectOfOpening, location}
	}
	return []string{r.summary.title + ", " + date, r.summary.headline, effectOfOpening, location}
}

// openRecording replays a recorded run from the start if replay is set, and otherwise continues it.
func openRecording(h Host, r *recording, replay bool) error {
	s, warnings, err := recfile.Read(r.Path)
	if err != nil {
		return err
	}

	open := h.ContinueRecording
	if replay {
		open = h.ReplayScript
	}
	if err := open(s, r.Name); err != nil {
		return err
	}

	if len(warnings) > 0 { // the status has room for one, without the file's long path
		h.SetStatus("Line " + show.Clean(strings.TrimPrefix(warnings[0], r.Path+":")))
	}
	return nil
}

// summarized is the message with the summary of a recording.
type summarized struct {
	of      *recording
	summary *summary
}

// summarizeNext summarizes the next recording in the background, starting at the selected one.
func (s *Screen) summarizeNext() tea.Cmd {
	candidates := slices.Concat(s.items[min(s.selected, len(s.items)):], s.all)
	i := slices.IndexFunc(candidates, func(it item) bool { return it.recording != nil && it.recording.summary == nil })
	if i < 0 || s.isSummarizing {
		return nil
	}
	s.isSummarizing = true
	r := candidates[i].recording
	return screen.Background(s, func() summarized { return summarized{r, summarizeRecording(r.Path)} })
}

// storeSummary takes the summary of a recording, which may make it match the filter.
func (s *Screen) storeSummary(done summarized) {
	done.of.summary = done.summary
	s.isSummarizing = false
	if s.filter == "" {
		return
	}

	// Filtering again resets the selection, which has to stay on its item.
	selected := s.selectedItem()
	s.setFilter(s.filter)
	isSelected := func(it item) bool {
		return selected != nil && it.name == selected.name && it.title == selected.title && it.recording == selected.recording
	}
	s.selected = max(0, slices.IndexFunc(s.items, isSelected))
}

// readScript returns the recording's script, or nil if it is damaged.
func (r *recording) readScript() *script.Script {
	s, err := run.ReadRecording(r.Path)
	if err != nil {
		return nil
	}
	return s
}

const (
	// maxSummarizedSize is the size in bytes above which a file is not even read for its summary.
	maxSummarizedSize = 4 << 20
	// maxSummarizedSteps is the number of steps in which key moments are looked for.
	maxSummarizedSteps = 3000
)

// summarizeRecording reads and plays a recording.
func summarizeRecording(path string) *summary {
	if info, err := os.Stat(path); err == nil && info.Size() > maxSummarizedSize {
		return &summary{title: "A long run", headline: fmt.Sprintf("a long run of %d MB", info.Size()>>20)}
	}
	s, err := run.ReadRecording(path)
	if err != nil {
		return &summary{title: "A damaged recording", headline: "cannot be read"}
	}
	w, err := s.World(presets.Protocols())
	if err != nil {
		return &summary{title: show.Clean(s.Head.Title), headline: "cannot be played"}
	}

	player := script.NewPlayer(s, w)
	for more := true; more && player.At().Step < maxSummarizedSteps; {
		_, more = player.Next()
	}

	return summarizePlayed(s, player, w.System())
}

// summarizePlayed returns the summary of a recording that player has played, perhaps only in part. Its headline
// reads like "41 steps · A2 crashed · fig chosen · 2 branches".
func summarizePlayed(s *script.Script, player *script.Player, sys *engine.System) *summary {
	line := player.Timeline().Line()
	keyMoments := moments.Of(line)
	events, keyPoint := describeEvents(keyMoments, line)
	counts, searchable := countContent(s)
	for _, m := range keyMoments {
		searchable += " " + m.Headline
	}

	return &summary{
		title:    show.Clean(cmp.Or(s.Head.Title, sys.Protocol().Title)),
		headline: strings.Join(append(headlineParts(s, player, sys, events), counts...), " · "),
		text:     searchable,
		step:     keyPoint.Step,
	}
}

// headlineParts returns the phrases that tell a recording from others in the list: the user's own title, the
// length, the given events, the number of branches, and any altered rules.
func headlineParts(s *script.Script, player *script.Player, sys *engine.System, events []string) (parts []string) {
	title := s.Head.Title
	isInheritedTitle := s.Head.From != "" || strings.HasPrefix(title, sys.Protocol().Title) // from a scenario or the protocol
	if title != "" && !isInheritedTitle {
		parts = append(parts, show.Clean(title))
	}

	// A long recording is played only in part, so its steps are counted in the file.
	tree := player.Timeline()
	steps := s.Choices()
	if player.Upcoming() == nil {
		steps = len(tree.Line()) - 1
	}
	parts = append(parts, show.Steps(steps))
	parts = append(parts, events...)

	if n := len(tree.Branches()); n > 1 {
		parts = append(parts, prose.Count(n, "branch", "branches"))
	}
	if altered := show.Alterations(sys); altered != "" {
		parts = append(parts, altered)
	}
	return parts
}

// describeEvents names the first fault of a line, and then its worst violation or else its final outcome. key is
// the point of the violation, or else of the fault, or else the last.
func describeEvents(all []*moments.Moment, line []*timeline.Point) (events []string, key *timeline.Point) {
	end := line[len(line)-1]
	key = end
	faults := slices.DeleteFunc(slices.Clone(all), func(m *moments.Moment) bool { return m.Class() != moments.Fault })
	if len(faults) > 0 {
		events, key = append(events, explain.Brief(line[faults[0].First])), line[faults[0].Stop]
	}
	if len(faults) > 1 {
		events = append(events, prose.Count(len(faults)-1, "more fault", "more faults"))
	}

	if violations := show.Violations(end); violations != nil {
		worst := violations[0]
		events = append(events, explain.BriefViolation(&end.State().System().Properties()[worst]))
		key = line[min(end.Score[worst].At, len(line)-1)]
	} else {
		events = append(events, describeOutcome(all, line)...)
	}
	return slices.DeleteFunc(events, func(event string) bool { return event == "" }), key
}

// describeOutcome returns how a line without a violation ends. If clients got responses, that is the last one,
// after the last prominent event, such as "siblings". Otherwise it is the last decision, such as "fig chosen".
func describeOutcome(all []*moments.Moment, line []*timeline.Point) []string {
	start, end := line[0].State(), line[len(line)-1].State()
	if last := end.History().Last(); last != nil && end.System().Role(last.Client).Client {
		responses := show.Outcomes(start, end)
		return []string{lastProminentMark(all, end.Protocol()), show.Clean(responses[len(responses)-1])}
	}

	for _, m := range slices.Backward(all) {
		if m.Kind == explain.Fault {
			continue
		}
		if brief := explain.Brief(line[m.First]); brief != "" {
			return []string{brief}
		}
	}
	return nil
}

// lastProminentMark returns the mark of the last moment in which a prominent rule applied, or "".
func lastProminentMark(all []*moments.Moment, p *engine.Protocol) string {
	for _, m := range slices.Backward(all) {
		if rule := p.Rule(m.ID); rule != nil && rule.Prominent && m.Mark != "" {
			return m.Mark
		}
	}
	return ""
}

// countContent returns what the user has added to a recording, and its text.
func countContent(s *script.Script) (counts []string, text string) {
	notes := 0
	for _, e := range s.Entries {
		if e.Kind == script.Narrate {
			notes++
		}
		if e.Kind == script.Narrate || e.Kind == script.Chapter {
			text += " " + e.Text
		}
	}
	if notes > 0 && s.Head.From == "" { // those of a scenario are not the user's
		counts = append(counts, prose.Count(notes, "note", "notes"))
	}
	if s.Head.Begin > 0 || s.Head.End > 0 {
		counts = append(counts, "trimmed")
	}
	return counts, text
}
