package scenariolist

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/cells"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/terminal"
	"synod/ui/internal/screen"
)

// preview is the source of an item's picture.
type preview struct {
	load      func() *script.Script // may return nil
	recording *recording            // its summary names the key step; nil for a scenario
}

// picture is the key step of a run. It is played in the background, and only the selected item's is kept.
type picture struct {
	source           *preview
	at               *timeline.Point  // nil if the run cannot be played
	history          *history.Picture // nil if the protocol has none
	precedesQuestion bool             // nothing may give the answer away
}

// previewSelected starts to compute the selected item's picture in the background. It does nothing if that picture
// is ready, or while another is being computed. A recording has to be summarized first, because its summary names
// the step to show.
func (s *Screen) previewSelected() tea.Cmd {
	it := s.selectedItem()
	if it == nil || it.preview == nil || it.preview == s.picture.source || s.isPreviewing {
		return nil
	}

	p := it.preview
	keyStep := unknownStep
	if r := p.recording; r != nil {
		if r.summary == nil || r.summary.step == 0 { // not read yet, too long, or damaged
			return nil
		}
		keyStep = r.summary.step
	}
	s.isPreviewing = true
	return screen.Background(s, func() picture { return p.play(keyStep) })
}

// unknownStep makes preview.play choose the step to show.
const unknownStep = -1

// play runs the item's script and returns the picture of keyStep. If keyStep is unknownStep, it shows the state at
// the script's first question, so as not to give the answer away. If there is no question, it picks a key moment.
func (p *preview) play(keyStep int) picture {
	pic := picture{source: p}
	s := p.load()
	if s == nil {
		return pic
	}
	w, err := s.World(presets.Protocols())
	if err != nil {
		return pic
	}

	player := script.NewPlayer(s, w)
	switch {
	case keyStep != unknownStep:
		line := playKept(s, w).line
		pic.at = line[min(keyStep, len(line)-1)]
	case playToQuestion(player):
		pic.at, pic.precedesQuestion = player.At(), true
	default:
		pic.at = findKeyPoint(player.Timeline().Line())
	}

	if history.Exists(w.System()) {
		pic.history = history.Of(history.View{At: pic.at, Terse: true, Narrated: true, HasOpenQuestion: pic.precedesQuestion})
	}
	return pic
}

// playToQuestion plays a script for at most maxSummarizedSteps. It reports whether it has stopped at a question.
func playToQuestion(player *script.Player) bool {
	for player.Upcoming() != nil && player.At().Step < maxSummarizedSteps {
		if player.Upcoming().Kind == script.Ask {
			return true
		}
		if _, more := player.Next(); !more {
			break
		}
	}
	return false
}

// findKeyPoint returns the point that sums a run up: its first violation, its last key moment, or else its end.
func findKeyPoint(line []*timeline.Point) *timeline.Point {
	all := moments.Of(line)
	if i := slices.IndexFunc(all, func(m *moments.Moment) bool { return m.Class() == moments.Violation }); i >= 0 {
		return line[all[i].Stop]
	}
	if len(all) > 0 {
		return line[all[len(all)-1].Stop]
	}
	return line[len(line)-1]
}

// draw draws the cluster and the history below it. If only one of them fits, the history is preferred. It
// reports whether it drew anything.
func (p *picture) draw(c *canvas.Canvas) bool {
	const gap = 1
	w, h := c.Size()
	state := p.at.State()
	net := network.New(state)
	minRows, idealRows := net.Heights(w)

	historyPlan := p.fitHistory(w, h)
	clusterRows := min(idealRows, h)
	if historyPlan != nil {
		clusterRows = min(idealRows, h-historyPlan.H-gap)
	}

	y := 0
	clusterFits := clusterRows >= minRows
	if clusterFits {
		view := &network.View{World: state, HidesMessages: true, HidesGlobalFacts: p.precedesQuestion}
		terminal.Draw(c.In(canvas.Rect{W: w, H: clusterRows}), terminal.Layout(c, net, *view, w, clusterRows))
		y = clusterRows + gap
	}
	if historyPlan != nil {
		new(cells.Brush).Draw(c.In(canvas.Rect{Y: y, W: w, H: h - y}), historyPlan)
	}
	return clusterFits || historyPlan != nil
}

// fitHistory lays the history out in w by h cells. It returns nil if there is none yet, or if it does not fit.
func (p *picture) fitHistory(w, h int) *diagram.Plan {
	if p.history == nil || p.at.Step == 0 || h <= 0 {
		return nil
	}

	plan := p.history.Place(cells.Ruler, w, h)
	if plan.H > h {
		return nil
	}
	return plan
}
