package runscreen

import (
	"cmp"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/feature/export/story"
	"synod/ui/internal/narrate"
	"synod/ui/internal/screen"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/widget/prompt"
)

// This file has the editor's part in playback: the length, the preview, the title, the speed and the pauses.

const hintTitle = "The title of replays and exports. An empty line deletes it."

// preview is what an export of the edited run would play.
type preview struct {
	doc *rundoc.Doc     // when it was taken
	tip *timeline.Point // of the line, likewise

	nameInCopy func(*timeline.Point) string

	player *pace.Player // nil while it is being measured, and after an error
	measurement
	isWanted bool // the user has asked to play it before it was measured

	isStarted  bool
	isOutdated atomic.Bool // its measurement stops then
}

// measurement is computed in the background, from a copy of the run.
type measurement struct {
	schedule  *pace.Schedule // all its steps are planned
	gifLength time.Duration
	err       error
}

type measuredMsg struct {
	of *preview
	measurement
}

// measure returns the command that brings the preview up to date, or nil if it is. One measurement runs at a time, so the edits
// that are made meanwhile cost one more together.
func (e *editor) measure(to screen.Updater) tea.Cmd {
	if !e.isOpen() {
		return nil
	}

	doc, tip := e.shared.run.History.Doc(), e.shared.run.History.LineEnd()
	if p := e.preview; p == nil || p.doc != doc || (p.tip != tip && !e.shared.playing) {
		e.shared.Pause()
		e.preview = &preview{doc: doc, tip: tip}
	}

	p := e.preview
	if p.isStarted {
		return nil
	}
	if e.measuring != nil {
		e.measuring.isOutdated.Store(true)
		return nil
	}

	p.isStarted = true
	snapshot, nameOf, err := e.shared.run.Journal.SnapshotOfLine()
	if err != nil {
		p.err = err
		return nil
	}
	p.nameInCopy, e.measuring = nameOf, p
	start := e.shared.run.Timeline.Start().State()
	return screen.Background(to, func() measuredMsg {
		return measuredMsg{p, measureExport(rundoc.Open(snapshot, start), p.isOutdated.Load)}
	})
}

// measureExport plans the replay of a run. It returns the zero value as soon as it is outdated.
func measureExport(d *rundoc.Doc, isOutdated func() bool) measurement {
	if err := d.CheckTrim(); err != nil {
		return measurement{err: err}
	}

	schedule := pace.NewSchedule(d.Tour(rundoc.View{SkipFalseStarts: !d.Head().NoPauses})).WithIntroduction()
	for i := 0; schedule.Step(i) != nil; i++ {
		if isOutdated() {
			return measurement{}
		}
	}

	gif, _, err := story.Animate(schedule, true)
	if err != nil {
		return measurement{err: err}
	}
	return measurement{schedule: schedule, gifLength: gif.Length()}
}

func (e *editor) onMeasured(msg measuredMsg) {
	if msg.of == e.measuring {
		e.measuring = nil
	}
	if msg.of != e.preview {
		return
	}

	e.preview.measurement = msg.measurement
	if msg.err == nil {
		e.preview.player = pace.NewPlayer(msg.schedule, e.edited.Session)
		e.preview.player.Tour = e.preview.doc.TourLike(msg.schedule.Tour(), e.preview.nameInCopy)
	}
	if e.preview.isWanted && e.isOpen() && !e.shared.host.HasDialog() {
		e.togglePreview()
	}
}

// togglePreview starts or pauses the editor's preview, which plays the run as an export would show it.
func (e *editor) togglePreview() tea.Cmd {
	switch p := e.preview; {
	case e.shared.playing:
		e.shared.Pause()
	case p == nil || p.err != nil: // there is nothing to play
	case p.player == nil: // still being prepared; it starts when it is ready, if it is wanted then
		p.isWanted = !p.isWanted
	default:
		e.playPreview(p.player)
	}
	return nil
}

// playPreview plays the preview from the cursor. It starts from the beginning instead if the cursor is at the last
// exported step, or outside the exported range.
func (e *editor) playPreview(player *pace.Player) {
	isCursorInExport := player.MoveToCursor() // also moves the player there
	hasNextStep := isCursorInExport && player.Schedule.Step(player.Position().Step+1) != nil
	if !hasNextStep {
		player.Rewind()
		e.shared.run.Lesson.ForgetAnswers()
	}

	e.shared.playing = true
	e.shared.scheduled = player
}

func (e *editor) previewFooterText() string {
	if e.shared.playing {
		return "pause"
	}
	return "play"
}

// describeEdit returns the editor's line: the length of a replay, the cursor's time in it, and what
// decides that length.
func (e *editor) describeEdit() string {
	p, h := e.preview, e.shared.run.Journal.Header()
	length := "Lasts … s"
	switch {
	case p == nil:
	case p.err != nil:
		return narrate.Capitalize(narrate.Clean(p.err.Error())) + "."
	case p.player != nil && p.player.MoveToCursor():
		length = fmt.Sprintf("%.1f of %.1f s", p.schedule.TimeAt(p.player.Position()).Seconds(), p.schedule.Length().Seconds())
	case p.player != nil:
		length = fmt.Sprintf("%.1f s · outside", p.schedule.Length().Seconds())
	}
	if p != nil && p.player != nil && p.gifLength != p.schedule.Length() {
		length += fmt.Sprintf(" · GIF %.0f s", p.gifLength.Seconds())
	}

	pauses := "on"
	switch {
	case h.NoPauses:
		pauses = "off"
	case p != nil && p.player != nil:
		pauses = fmt.Sprintf("%.0f s", p.schedule.Pauses().Seconds())
	}

	const format = "%s · %s · {slower}{faster} %s · {holds} pauses %s · {title} title"
	return fmt.Sprintf(format, length, e.describeTrim(), formatSpeed(cmp.Or(h.Speed, 1)), pauses)
}

func (e *editor) describeTrim() string {
	begin, end := e.shared.run.Journal.Trim()
	switch through := e.shared.run.History.Doc().Trim().Through; {
	case begin > 0 || end > 0:
		return fmt.Sprintf("steps %d–%d", begin, cmp.Or(end, len(e.shared.run.Timeline.Line())-1))
	case through != nil:
		return "trim on branch " + through.Branch.Name
	}
	return "not trimmed"
}

// changeHeader applies an edit of the title, the speed or the pauses.
func (e *editor) changeHeader(change func(h *script.Head)) error {
	r, edits := e.shared.run, e.shared.run.Journal.Edits()
	old, changed := r.Journal.Header(), r.Journal.Header()
	change(&changed)
	err := r.Journal.EditHeader(changed)
	if r.Journal.Edits() > edits {
		e.undo = append(e.undo, func() { _ = r.Journal.EditHeader(old) }) // the old header was valid
	}
	return err
}

func (e *editor) promptTitle() tea.Cmd {
	return e.shared.host.OpenPrompt(prompt.Prompt{
		Label:     "title ",
		Hint:      hintTitle,
		Value:     e.shared.run.Journal.Header().Title,
		Suggested: true,
		Submit: func(title string) prompt.Result {
			if err := e.changeHeader(func(h *script.Head) { h.Title = title }); err != nil {
				return prompt.Reject(err)
			}
			return prompt.Result{}
		},
	})
}

// speeds are those that the editor offers.
var speeds = []float64{0.25, 0.5, 0.75, 1, 1.25, 1.5, 2, 3, 4, 8, 16, 32}

// changeSpeed selects the next higher (by = 1) or lower (by = -1) speed.
func (e *editor) changeSpeed(by int) tea.Cmd {
	i, isListed := slices.BinarySearch(speeds, cmp.Or(e.shared.run.Journal.Header().Speed, 1))
	if isListed || by < 0 {
		i += by
	}
	if i < 0 || i >= len(speeds) {
		return nil
	}
	speed := speeds[i]
	if speed == 1 {
		speed = 0 // the header needs no line for it
	}
	_ = e.changeHeader(func(h *script.Head) { h.Speed = speed }) // a header can hold each of them
	return nil
}

func (e *editor) togglePauses() tea.Cmd {
	_ = e.changeHeader(func(h *script.Head) { h.NoPauses = !h.NoPauses }) // both values are valid
	return nil
}
