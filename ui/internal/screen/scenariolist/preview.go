package scenariolist

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/canvas"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/terminal"
	"synod/ui/internal/playback/moments"
	"synod/ui/internal/screen"
	"synod/ui/scene"
	"synod/ui/scene/cells"
)

// preview is the source of an item's picture.
type preview struct {
	load      func() *script.Script // may return nil
	recording *recording            // its summary names the key step; nil for a scenario
}

// picture is the key step of a run. It is played in the background, and only the selected item's is kept.
type picture struct {
	of      *preview
	at      *timeline.Point  // nil if the run cannot be played
	history *history.Picture // nil if the protocol has none
	asks    bool             // a question follows, so nothing may give its answer away
}

// previewSelected plays the selected item in the background, unless its picture is known.
func (s *Screen) previewSelected() tea.Cmd {
	it := s.selectedItem()
	if it == nil || it.preview == nil || it.preview == s.picture.of || s.isPreviewing {
		return nil
	}

	p := it.preview
	keyStep := -1
	if r := p.recording; r != nil {
		if r.summary == nil || r.summary.step == 0 { // not read yet, too long, or damaged
			return nil
		}
		keyStep = r.summary.step
	}
	s.isPreviewing = true
	return screen.Background(s, func() picture { return p.play(keyStep) })
}

// play returns the picture of the given step. If that is negative, it picks the step of the first question,
// or else the last key moment up to the first violation.
func (p *preview) play(keyStep int) picture {
	pic := picture{of: p}
	s := p.load()
	if s == nil {
		return pic
	}
	w, err := s.World(presets.Protocols())
	if err != nil {
		return pic
	}

	player := script.NewPlayer(s, w)
	for player.Upcoming() != nil && player.At().Step < maxSummarizedSteps {
		pic.asks = keyStep < 0 && player.Upcoming().Kind == script.Ask
		if pic.asks {
			break
		}
		if _, more := player.Next(); !more {
			break
		}
	}

	line := player.Timeline().Line()
	switch {
	case pic.asks:
		pic.at = player.At()
	case keyStep >= 0:
		pic.at = line[min(keyStep, len(line)-1)]
	default:
		pic.at = findKeyPoint(line)
	}
	if history.Exists(w.System()) {
		pic.history = history.Of(history.View{At: pic.at, Terse: true, Narrated: true, Asks: pic.asks})
	}
	return pic
}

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

// draw draws the cluster and the history below it, or whichever fits. It reports whether anything did.
func (p *picture) draw(c *canvas.Canvas) bool {
	w, h := c.Size()
	state := p.at.State()
	net := network.New(state)
	least, most := net.Heights(w)

	var past *scene.Plan
	if p.history != nil && p.at.Step > 0 && h > 0 {
		if plan := p.history.Place(cells.Ruler, w, h); plan.H <= h {
			past = plan
		}
	}

	rows := min(most, h)
	if past != nil {
		rows = min(most, h-past.H-1)
	}
	y := 0
	if rows >= least {
		view := &network.View{View: scene.View{World: state, Quiet: true, Covers: p.asks}}
		terminal.Draw(c.In(canvas.Rect{W: w, H: rows}), net.Layout(view, w, rows))
		y = rows + 1
	}
	if past != nil {
		new(cells.Brush).Draw(c.In(canvas.Rect{Y: y, W: w, H: h - y}), past)
	}
	return y > 0 || past != nil
}
