package layout

import (
	"synod/ui/canvas"
	"synod/ui/pane"
)

// Offsets are how far the user has moved the borders of the panes from their defaults, in cells.
// Each makes the pane that it is named after larger.
type Offsets struct {
	sideColumn int // the width of the column beside the picture
	split      int // the width of the properties, where the timeline is beside them
	lower      int // with boxes the narration, else the choices; at the cost of the picture
	narration  int // without boxes, at the cost of the choices
	node       int // at the cost of the choices
	main       int // at the cost of the sequence diagram
	properties int
	timeline   int
}

// MinPictureWidth is how narrow the user can make the picture.
const MinPictureWidth = 54

const (
	minColumnWidth = 34
	minMiddleRows  = 14 // of the picture and the column beside it
)

// applyOffset returns a default size plus an offset, clamped to [lo, hi], and reduces the offset to
// what took effect. Without an offset the default is returned unclamped.
func applyOffset(offset *int, size, lo, hi int) int {
	if *offset == 0 {
		return size
	}
	clamped := max(lo, min(hi, size+*offset))
	*offset = clamped - size
	return clamped
}

// applyToSmall applies the offsets to the heights of the panes in a small window.
func (o *Offsets) applyToSmall(main, narration, choices, props, timeline *int) {
	transferRows(&o.lower, choices, main, 4)
	if *narration > 0 {
		transferRows(&o.narration, narration, choices, 2)
	}
	if *props > 0 {
		transferRows(&o.properties, props, choices, 2)
	}
	if *timeline > 0 {
		transferRows(&o.timeline, timeline, choices, 2)
	}
}

// transferRows moves offset rows from one pane to another, after limiting the offset so that the
// receiver keeps 2 rows and the giver minFrom.
func transferRows(offset, to, from *int, minFrom int) {
	*offset = max(min(0, 2-*to), min(max(0, *from-minFrom), *offset))
	*to, *from = *to+*offset, *from-*offset
}

// WidenPicture makes the picture so many columns wider.
func (o *Offsets) WidenPicture(by int) { o.sideColumn -= by }

// GrowPane makes the focused pane so many rows taller, at the cost of its neighbour.
func (o *Offsets) GrowPane(focus pane.Focus, boxed bool, by int) {
	switch {
	case focus == pane.OnTimeline:
		o.timeline += by
	case focus != pane.OnNext:
		o.lower -= by
	case boxed:
		o.node -= by
	default:
		o.lower += by
	}
}

// Border is a border between panes that can be dragged.
type Border struct {
	offset func(*Offsets) *int
	dx, dy int // the direction in which dragging increases the offset
}

// Drag moves a border by dx columns or dy rows, whichever applies to it.
func (o *Offsets) Drag(b *Border, dx, dy int) { *b.offset(o) += b.dx*dx + b.dy*dy }

// BorderAt returns the border at a cell, or nil.
func (l *Layout) BorderAt(x, y int) *Border {
	timelineBeside := l.Timeline.H > 0 && l.Timeline.Y == l.Properties.Y && l.Timeline.X > 0
	onTopOf := func(r canvas.Rect) bool { return y == r.Y || l.Boxed && y == r.Y-1 }
	onLeftOf := func(r canvas.Rect) bool { return x == r.X || x == r.X-1 }
	switch {
	case !l.Boxed && l.Narration.H == 0:
		return nil
	case timelineBeside && onLeftOf(l.Timeline) && y > l.Timeline.Y:
		return &Border{func(o *Offsets) *int { return &o.split }, 1, 0}
	case l.Timeline.H > 0 && onTopOf(l.Timeline):
		return &Border{func(o *Offsets) *int { return &o.timeline }, 0, -1}
	case l.Properties.H > 0 && onTopOf(l.Properties):
		return &Border{func(o *Offsets) *int { return &o.properties }, 0, -1}
	case l.Boxed && l.Choices.H > 0 && onLeftOf(l.Choices) && y >= l.Main.Y && y < l.Choices.Y+l.Choices.H:
		return &Border{func(o *Offsets) *int { return &o.sideColumn }, -1, 0}
	case l.Boxed && onTopOf(l.Main):
		return &Border{func(o *Offsets) *int { return &o.lower }, 0, 1}
	case onTopOf(l.Main):
		return &Border{func(o *Offsets) *int { return &o.narration }, 0, 1}
	case l.Choices.H > 0 && l.Boxed && x > l.Choices.X && onTopOf(l.Choices):
		return &Border{func(o *Offsets) *int { return &o.node }, 0, 1}
	case l.Choices.H > 0 && !l.Boxed && onTopOf(l.Choices):
		return &Border{func(o *Offsets) *int { return &o.lower }, 0, -1}
	case l.Below.H > 0 && x < l.Below.W && onTopOf(l.Below):
		return &Border{func(o *Offsets) *int { return &o.main }, 0, 1}
	}
	return nil
}
