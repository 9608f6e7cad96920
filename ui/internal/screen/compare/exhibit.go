package compare

import (
	"cmp"

	"synod/ui/canvas"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/screen/runview"
	"synod/ui/pane"
	"synod/ui/show"
)

// Exhibit describes both runs, the verdict and the faults.
func (o *Outcome) Exhibit(f *runview.Frame) *exhibit.Exhibit {
	e := &exhibit.Exhibit{IsConclusion: true}
	e.SetText(o.Sentences()...)

	for i, picture := range history.OfComparison(o.runs, o.step, f.History) {
		panel := exhibit.OfHistory(picture)
		panel.Title = o.runs.Titles[i]
		e.Panels = append(e.Panels, panel)
	}
	return e
}

// Exhibit describes both runs at the cursor, for an export or a live lecture. If a question compares the runs,
// each panel has its run's answer, and otherwise its last step.
func (c *Comparison) Exhibit(f *runview.Frame) *exhibit.Exhibit {
	c.updateView()
	kind := c.choosePictures(f, f.Layout.Main)
	if c.drawsOutcome(f, kind) {
		return c.currentOutcome().Exhibit(f)
	}

	contrast := c.Pairing().Contrast
	e := &exhibit.Exhibit{Headline: cmp.Or(c.view.Says, contrast.Question)}
	for i, answer := range contrast.Answers {
		panel := c.describeRun(f, i, kind)
		panel.Title = c.view.SideTitle(i)

		switch {
		case f.RunNames != nil: // a summary slide has its own names and text
			panel.Title = f.RunNames[i]
		case c.inFog:
		// In one node's local view, any text would tell more than that node knows.
		case contrast.Question != "":
			panel.Text = "Answer: " + answer.Word + ". " + answer.Why
		case c.view.View[i].Covered == 0: // the presenter hides no part of the step
			panel.Text = show.Clean(show.Tell(panel.At).Did)
		}
		e.Panels = append(e.Panels, panel)
	}
	return e
}

// describeRun returns the picture of run i for an export. Where the screen lists differences for lack of room,
// the export has the network.
func (c *Comparison) describeRun(f *runview.Frame, i int, kind pictureKind) exhibit.Panel {
	// An export offers no choices, and is drawn at another size, so it must not share the screen's caches.
	v := c.view.View[i]
	v.Rows = nil
	v.Cache = &pane.Cache{}
	v.Still = &pane.Still{}
	if c.inFog {
		v.Fog = &pane.Fog{Node: v.Node}
	}

	switch kind {
	case histories:
		return exhibit.OfHistory(f.Run.History(c.historyView(f, i)))
	case stateGrids:
		hidesNothing := !c.inFog && !v.Held // only then may a figure draw a grid of its own
		return exhibit.Panel{At: v.Point, IsGrid: hidesNothing, Draw: func(on *canvas.Canvas) { pane.Cluster(on, &v) }}
	}
	return exhibit.OfNetwork(v.Point, c.networkOf(i), *f.Run.NetworkView(&v))
}
