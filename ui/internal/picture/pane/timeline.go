package pane

import (
	"slices"

	"synod/engine/timeline"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/picture/canvas"
)

// DrawTimeline draws the whole current run in one row, with its key moments in words where they fit. Any
// further rows have the other branches, each from the place where it leaves that run.
func DrawTimeline(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	if w < 1 || h < 1 {
		return
	}
	t := timelineView{v: v, line: v.Timeline.Line(), outline: v.outline()}
	if v.Cache != nil {
		t.row = v.Cache.row.LayOut(&t.outline, w)
	} else {
		t.row = t.outline.LayOut(w)
	}
	t.drawTrack(c)
	t.drawLabels(c)
	t.drawCursor(c)
	t.drawOtherBranches(c.In(canvas.Rect{Y: 1, W: w, H: h - 1}))
}

// outline returns View.Outline, or else one without the moments that are still to come.
func (v *View) outline() moments.Outline {
	if v.Outline != nil {
		return v.Outline()
	}
	o := moments.NewIndex().Outline(v.Timeline)
	o.End = max(o.End, v.End)
	return o
}

// timelineView holds the working state of DrawTimeline.
type timelineView struct {
	v       *View
	line    []*timeline.Point
	outline moments.Outline
	row     moments.Row
}

// targetOf returns the click target of a step.
func (t *timelineView) targetOf(step int) canvas.Target {
	if step < len(t.line) {
		return PointTarget{t.line[step]}
	}
	return moments.FutureStepTarget(step)
}

func (t *timelineView) isInRange(step int) bool {
	first, last := t.outline.Range[0], t.outline.Range[1]
	return step >= first && (last == 0 || step <= last)
}

// drawTrack draws a heavy line up to the cursor, a light one for the steps after it, and a dashed one
// for the room that is left.
func (t *timelineView) drawTrack(c *canvas.Canvas) {
	cursor, end := t.row.Column(t.v.Point.Step), t.row.Column(t.row.End)
	for x := range t.row.Width {
		step := t.row.StepAt(x)
		glyph, style := "━", canvas.Frame
		switch {
		case x > end || !t.isInRange(step):
			glyph, style = "╌", canvas.Faint
		case x > cursor:
			glyph, style = "─", canvas.Frame
		}
		c.WithTarget(t.targetOf(step)).Put(x, 0, glyph, style)
	}
}

// drawLabels draws the words and symbols over the track. The one at the cursor is bold.
func (t *timelineView) drawLabels(c *canvas.Canvas) {
	if t.v.LocalView != nil {
		return // no node knows them
	}
	hidesOutcome := t.v.hidesStep(t.v.Point) || t.v.isCovered(CoverObserver) || t.v.isCovered(CoverProperties)
	hues := newPalette(t.v.World.System())
	cursor := t.row.Column(t.v.Point.Step)
	for _, l := range t.row.Labels {
		isUnderCursor := l.Width > 1 && l.X <= cursor && cursor < l.X+l.Width // a later one, of which only a part would remain
		if isUnderCursor || (hidesOutcome && l.Step == t.v.Point.Step) {
			continue
		}
		style := labelStyle(&l, &hues)
		switch {
		case l.Step == t.v.Point.Step:
			style = style.Bold()
		case !t.isInRange(l.Step):
			style = canvas.Muted
		}
		c.WithTarget(t.targetOf(l.Step)).Text(l.X, 0, l.Text, style)
	}
}

// drawCursor draws a block at the current step.
func (t *timelineView) drawCursor(c *canvas.Canvas) {
	step := t.v.Point.Step
	c.WithTarget(t.targetOf(step)).Put(t.row.Column(step), 0, "█", canvas.Select)
}

func labelStyle(l *moments.Label, hues *palette) canvas.Style {
	switch l.Class {
	case moments.Violation:
		return canvas.Danger.Bold()
	case moments.Fault, moments.Refusal:
		return canvas.Danger
	case moments.Recovery, moments.Decision, moments.Repetition:
		return canvas.Good
	case moments.Fork, moments.Note:
		return canvas.Muted
	}
	style, _ := hues.mentionedStyle(l.Text)
	if style == canvas.Plain && l.Moment.Kind == explain.Declared && len(l.Moment.Nodes) > 0 {
		return hues.styleOf(l.Moment.Nodes[0])
	}
	return style
}

// drawOtherBranches draws the newest branches that do not end on the current run, one in each row.
func (t *timelineView) drawOtherBranches(c *canvas.Canvas) {
	_, h := c.Size()
	others := slices.DeleteFunc(slices.Clone(t.v.Timeline.Branches()), func(b *timeline.Branch) bool { return b.Tip().On(t.line) })
	for y, b := range others[max(0, len(others)-h):] {
		first := b.Points[0].Step
		own, _ := slices.BinarySearchFunc(b.Points, true, func(p *timeline.Point, _ bool) int {
			if p.On(t.line) {
				return -1
			}
			return 1
		})
		name := " " + b.Name
		to := min(t.row.Column(b.Tip().Step), t.row.Width-len(name)-1)
		from := min(t.row.Column(first+own-1), to-1)
		for x := from + 1; x <= to; x++ {
			i := own + (len(b.Points)-1-own)*(x-from)/(to-from)
			c.WithTarget(PointTarget{b.Points[i]}).Put(x, y, "─", canvas.Frame)
		}
		c.WithTarget(PointTarget{b.Points[own]}).Put(from, y, "└", canvas.Frame)
		c.WithTarget(PointTarget{b.Tip()}).Text(to+1, y, name, canvas.Plain)
	}
}
