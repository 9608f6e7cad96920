package compare

import (
	"synod/engine/timeline"
	"synod/ui/canvas"
	"synod/ui/internal/layout"
	"synod/ui/internal/runview"
	"synod/ui/pane"
)

// sideBySideWidth is the width from which the pictures are beside each other instead of stacked.
const sideBySideWidth = 100

// updateView brings both sides up to date with the first run's view. It compares the runs again
// only if the first has moved.
func (c *Comparison) updateView() {
	defer c.updateQuestion()
	c.host.Run().Refresh()
	v := &c.host.Run().View
	c.view.Fog = c.inFog
	if c.viewAt != v.Point {
		c.viewAt, c.view.Over = v.Point, 0
		c.showBeat(c.second.Pairs.At(v.Point))
		return
	}
	left := &c.view.View[0]
	apart := left.Apart
	*left = *v
	left.Quiet, left.Far, left.AsksLater, left.Apart = true, true, false, apart
	c.view.View[1].Node = v.Node
}

// updateQuestion sets the question of the view. While it is open, its run hides what would answer it.
func (c *Comparison) updateQuestion() {
	r, v := c.host.Run(), &c.view
	v.Question, v.Asking = c.currentQuestion(), 0
	if v.Question != nil && v.Question == r.Guest() {
		v.Asking = 1
	}
	for i := range v.View {
		v.View[i].Held, v.View[i].About = r.Question() != nil && v.Question != nil && i == v.Asking, nil
		if v.Question == nil && v.Asks.Question != "" {
			v.View[i].About = &v.Asks.Answers[i].Gist
		}
	}
}

// placeSecond returns beat with the point at which the second run is shown, and sets the moment.
func (c *Comparison) placeSecond(left *timeline.Point, beat timeline.Beat) *timeline.Beat {
	p, moment := c.second.Place(left)
	c.view.Moment, c.view.Moments = moment+1, len(c.second.Moments)
	switch held := c.heldAt(p); {
	case c.pinned != nil:
		p, c.view.Moment, c.view.Moments = c.pinned.Right, c.pinned.Moment, c.pinned.Moments
	case moment < 0:
		c.view.Moments = 0
		return &beat
	case held != nil:
		p = c.second.Run[held.Step]
	case c.lag > 0:
		p, c.view.Moment = p.Up(c.lag), moment
	}
	beat.Right, beat.Still, beat.Missed = p, false, nil
	return &beat
}

// showBeat builds both sides for a pair of points, with their differences and the question that
// both are asked.
func (c *Comparison) showBeat(beat *timeline.Beat) {
	v := &c.host.Run().View
	if c.laggedAt != v.Point {
		c.lag = 0
	}
	beat = c.placeSecond(v.Point, *beat)
	p := beat.Right
	c.view.Ready, c.view.Beat = c.second.Ready(v.Point, p), *beat
	left, right := &c.view.View[0], &c.view.View[1]
	cache, still := right.Cache, right.Still
	if cache == nil {
		cache, still = &pane.Cache{}, &pane.Still{}
	}
	*left = *v
	steps := c.second.Run
	if steps == nil { // it takes the same steps as the first
		steps = left.Pictured()
	}
	steps = steps[:min(len(steps), maxMeasuredSteps)]
	*right = pane.View{Title: c.view.Title[1], World: p.State(), Point: p, Node: v.Node, Order: v.Order, Keys: v.Keys, Cache: cache, Still: still, Speed: v.Speed, Line: steps}
	if !beat.Still || c.view.Over > 0 {
		right.Step = p.Explain()
		if right.Step != nil {
			right.Before = right.Step.From
		}
	}
	diff := timeline.Differ(v.Point, p)
	left.Apart, right.Apart = &pane.Apart{Difference: diff}, &pane.Apart{Difference: diff, Side: 1}
	if c.second.Mine == nil && !c.host.IsPresenting() { // same machines, so values can be compared cell by cell
		left.Apart.Beside, right.Apart.Beside = p.State(), v.World
	}
	c.view.Asks = c.second.Compare(v.Point, p, [2]func(string) string{left.Call, right.Call})
	if c.pinned != nil {
		c.view.Asks, c.view.Ready = c.pinned.Contrast, [2]string{}
	}
	for i := range c.view.View {
		side := &c.view.View[i]
		side.Quiet, side.Far, side.AsksLater = true, true, false
	}
}

// DrawPresenter draws only the two runs.
func (c *Comparison) DrawPresenter(f *runview.Frame, rows int) {
	c.updateView()
	c.drawRuns(f, canvas.Rect{W: f.W, H: rows})
}

// DrawPanes draws the two runs and, in a large window, the timeline and the choices of the first.
func (c *Comparison) DrawPanes(f *runview.Frame) {
	c.updateView()
	l, v := f.Layout, &f.Run.View
	rows := l.BodyRows()
	if l.Boxed && !c.inFog && !f.Zoomed { // both would show what the node cannot know
		side, height := layout.SideColumnWidth(f.W), 5+layout.ExtraTimelineRows(f.H)
		rows -= height
		l.Timeline = canvas.Rect{Y: 1 + rows, W: f.W - side, H: height}
		l.Choices = canvas.Rect{X: f.W - side, Y: 1 + rows, W: side, H: height}
		f.DrawPane(l.Choices, pane.NextTitle(v)+" in this run", v.Focus == pane.OnNext, pane.Next)
		f.DrawPane(l.Timeline, f.Run.TimelineTitle(), v.Focus == pane.OnTimeline, pane.Timeline)
	}
	c.drawRuns(f, canvas.Rect{Y: 1, W: f.W, H: rows})
}

// drawRuns draws the question that both runs are asked above their pictures. Zoomed, it lists all
// differences instead.
func (c *Comparison) drawRuns(f *runview.Frame, r canvas.Rect) {
	l := f.Layout
	l.Narration = r
	if f.Zoomed && c.view.Question == nil {
		drawList := pane.StageDifferences
		if !c.host.IsPresenting() && pane.DifferencesHeight(&c.view, r.W-2) <= r.H {
			drawList = pane.Differences // in their natural order, for a reader close to the screen
		}
		drawList(f.Padded(r), &c.view)
		return
	}
	l.Narration.H = max(pane.ComparedHeight(r.H), min(c.view.QuestionHeight(r.W-2), r.H*2/3))
	pane.Compared(f.Padded(l.Narration), &c.view)
	top, h := r.Y+l.Narration.H, r.H-l.Narration.H
	sides := [2]canvas.Rect{{Y: top, W: r.W / 2, H: h}, {X: r.W / 2, Y: top, W: r.W - r.W/2, H: h}}
	if r.W < sideBySideWidth {
		sides = [2]canvas.Rect{{Y: top, W: r.W, H: h - h/2}, {Y: top + h - h/2, W: r.W, H: h / 2}}
	}
	l.Main = sides[0]
	if !c.inFog {
		pane.Alike(&c.view.View, sides[1].W-2, sides[1].H-1)
	}
	for i, at := range sides {
		f.Canvas.HLine(at.X, at.Y, at.W, "━", canvas.Plain)
		f.Canvas.TextMax(at.X+1, at.Y, at.W-2, " "+c.view.SideTitle(i)+" ", canvas.Select.Bold())
		v := c.view.View[i]
		if c.inFog {
			v.Fog, v.Rows = &pane.Fog{Node: v.Node}, nil
		}
		pane.Cluster(f.Padded(canvas.Rect{X: at.X, Y: at.Y + 1, W: at.W, H: at.H - 1}), &v)
	}
}

// maxMeasuredSteps bounds the steps of the second run whose pictures are measured in advance.
const maxMeasuredSteps = 400
