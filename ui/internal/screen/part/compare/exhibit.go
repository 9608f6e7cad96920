package compare

import (
	"cmp"

	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/runview"
)

// Exhibit describes the headline and the page with the ledger and the runs.
func (o *Outcome) Exhibit(f *runview.Frame) *exhibit.Exhibit {
	const noPosition = "" // an export has no cursor
	page := history.OfComparison(o.runs, o.step, f.History, noPosition)
	return &exhibit.Exhibit{Headline: o.runs.Headline, Panels: []exhibit.Panel{exhibit.OfHistory(page)}, IsConclusion: true}
}

// Exhibit returns a titled picture of each run, for an export or a live lecture.
func (c *SideBySide) Exhibit(f *runview.Frame) *exhibit.Exhibit {
	c.updateView()
	pictureType := c.choosePictures(f, f.Layout.Main)
	if c.shouldDrawOutcome(f, pictureType) {
		return c.currentOutcome().Exhibit(f)
	}

	contrast := c.Pairing().Contrast // a question that the runs answer differently, if any
	e := &exhibit.Exhibit{Headline: cmp.Or(c.searchResult(), contrast.Question)}

	for _, i := range c.leftToRight() {
		panel := c.describeRun(f, i, pictureType)
		switch {
		case c.endings != nil:
			panel.Title, panel.Text = c.endings.runs[i].Title, c.endings.runs[i].text()
		case f.IsSummarySlide():
			panel.Title = f.RunNames[i]
		default:
			panel.Title = c.view.SideTitle(i)
			panel.Text = c.panelCaption(i, panel.At, contrast)
		}
		e.Panels = append(e.Panels, panel)
	}
	return e
}

// searchResult returns the model checker's report if it has found the second run, and otherwise "".
func (c *SideBySide) searchResult() string { return c.view.TwinResult }

// panelCaption returns the text below the exported picture of run i. It is the run's answer to the question
// that contrasts the two runs. Without such a question, it describes the step that led to the given point.
func (c *SideBySide) panelCaption(i int, at *timeline.Point, contrast narrate.AnswerPair) string {
	if c.inFog { // in one node's local view, any text would reveal more than that node knows
		return ""
	}
	if contrast.Question != "" {
		answer := contrast.Answers[i]
		return "Answer: " + answer.Word + ". " + answer.Why
	}
	isHiddenByPresenter := c.view.View[i].Covered != 0
	if isHiddenByPresenter {
		return ""
	}
	return narrate.Clean(narrate.Tell(at).Did)
}

// describeRun returns the picture of run i for an export. Where the screen lists differences for lack of room,
// the export has the network.
func (c *SideBySide) describeRun(f *runview.Frame, i int, kind pictureKind) exhibit.Panel {
	v := c.view.View[i]
	v.Rows = nil // an export offers no next steps

	// An export is drawn at another size, so it must not share the screen's caches.
	v.Cache = &pane.Cache{}
	v.ScrollState = &pane.ScrollState{}
	if c.inFog {
		v.LocalView = &pane.LocalView{Node: v.Node}
	}

	switch kind {
	case histories:
		return exhibit.OfHistory(f.Run.HistoryPicture(c.historyView(f, i)))
	case stateGrids:
		// IsGrid lets an export redraw the grid from the full state. That would expose anything hidden by a node's
		// local view, or held back for an open question.
		hidesNothing := !c.inFog && !v.HidesOutcome
		return exhibit.Panel{At: v.Point, IsGrid: hidesNothing, Draw: func(on *canvas.Canvas) { pane.DrawGrid(on, &v) }}
	}
	return exhibit.OfNetwork(v.Point, c.networkOf(i), *c.networkView(f, &v))
}
