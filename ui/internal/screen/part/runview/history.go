package runview

import (
	"slices"

	"synod/engine"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/cells"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/pane"
)

// Histories returns the names of the histories that the run's protocol has, such as "ballots".
func (r *Run) Histories() []string { return history.Names(r.Timeline.Start().World.System()) }

// Strip returns the form in which the history goes above the network. It is zero if the protocol has no history.
func (r *Run) Strip() history.Strip {
	start := r.Timeline.Start()
	if system := start.World.System(); r.strip.system != system {
		r.strip = cachedStrip{system, history.StripOf(start)}
	}
	return r.strip.Strip
}

// cachedStrip is the strip of a system.
type cachedStrip struct {
	system *engine.System
	history.Strip
}

// HistoryView returns the input for drawing the history of the run in v. A protocol may have several histories,
// such as "ballots", and name selects one. An empty name leaves the choice to the script.
func (r *Run) HistoryView(v *pane.View, name string) history.View {
	view := history.View{
		At:               v.Point,
		Name:             name,
		HidesGlobalFacts: hidesOutcome(v),
		HasOpenQuestion:  v.Question() != nil || r.AwaitsPrediction(),

		// The nodes and columns that the narration mentions are highlighted.
		MentionedNodes:   v.Subject.Nodes,
		MentionedColumns: v.Subject.Columns,
	}
	if name == "" {
		view.Name = r.Lesson.ScriptedHistory()
	}

	// While the user has to guess what a step does, the history stays just before it.
	isStepHidden := v.Covered&pane.CoverSentence != 0
	if isStepHidden && v.Point.Parent != nil {
		view.At = v.Point.Parent
	}
	if view.At == r.Timeline.Cursor() {
		view.Delayed = r.Delayed()
	}
	isLocalView := v.LocalView != nil
	if isLocalView {
		view.Viewer = v.LocalView.Node
	}
	return view
}

// HistoryPicture returns the picture for a view. It keeps the last few, because a step has many frames.
func (r *Run) HistoryPicture(v history.View) *history.Picture {
	const kept = 3
	i := slices.IndexFunc(r.histories, func(p *history.Picture) bool { return p.IsOf(v) })
	if i < 0 {
		r.histories = append(r.histories[max(0, len(r.histories)-kept+1):], history.Of(v))
		i = len(r.histories) - 1
	}
	return r.histories[i]
}

// DrawHistory fills a canvas with a history. A click on a cell goes to its step, and one on a name selects
// its node.
func (r *Run) DrawHistory(c *canvas.Canvas, v history.View, selected engine.NodeID) {
	w, h := c.Size()
	line := r.Timeline.Line()
	brush := cells.Brush{IsSelected: func(t *diagram.Placed) bool { return t.Node != "" && t.Node == selected }}
	brush.TargetOf = func(t *diagram.Placed) canvas.Target {
		switch {
		case !v.At.On(line):
		case t.Step > 0:
			return pane.PointTarget{Point: line[t.Step]}
		case t.Node != "":
			return pane.NodeTarget(t.Node)
		}
		return nil
	}
	brush.Draw(c, r.HistoryPicture(v).Place(cells.Ruler, w, h))
}
