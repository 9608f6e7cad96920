// Package layout computes where the panes of a run go. It is pure geometry and draws nothing.
package layout

import (
	"slices"

	"synod/ui/canvas"
)

// Mode is the overall arrangement of the run screen.
type Mode uint8

// The modes.
const (
	Network   Mode = iota // the network and what happened, without frames
	Study                 // all panes
	Presenter             // for a projector: what happened, and the picture
	LogOnly
)

// ModeNames are the names of the modes in flags and settings, indexed by Mode.
var ModeNames = []string{"network", "study", "presenter", "log"}

// ParseMode returns the mode of a name, or Network for an unknown one.
func ParseMode(name string) Mode { return Mode(max(0, slices.Index(ModeNames, name))) }

// The smallest windows for the network or all panes, and for the presenter layout.
const (
	MinStudyW, MinStudyH         = 76, 20
	MinPresenterW, MinPresenterH = 48, 14
)

// MinMainRows is how many rows the picture keeps in a small window.
const MinMainRows = 5

// minDiagramRows is how many rows the sequence diagram below the picture keeps.
const minDiagramRows = 9

// Bar is the bottom of the window. In a small window both rectangles are the same row.
type Bar struct {
	Status canvas.Rect // the message or the prompt
	Keys   canvas.Rect // the footer; with height 0 no keys are drawn
}

// HasTwoRows reports whether the message and the keys have a row each.
func (b Bar) HasTwoRows() bool { return b.Status.Y != b.Keys.Y }

// OneRowBar returns a bar on the last row of a window.
func OneRowBar(w, h int) Bar {
	row := canvas.Rect{Y: h - 1, W: w, H: 1}
	return Bar{row, row}
}

// TwoRowBar returns a bar with the message above the keys.
func TwoRowBar(w, h int) Bar {
	return Bar{canvas.Rect{Y: h - 2, W: w, H: 1}, canvas.Rect{Y: h - 1, W: w, H: 1}}
}

// Layout is where everything is. A rectangle of height 0 is not shown.
type Layout struct {
	Header     canvas.Rect
	Narration  canvas.Rect // what just happened, and why
	Main       canvas.Rect // the picture of the cluster, or the view that replaces it
	Below      canvas.Rect // below the picture: the sequence diagram
	Node       canvas.Rect // the selected node's state
	Panel      canvas.Rect // the protocol's first panel
	Choices    canvas.Rect // what can happen next
	Properties canvas.Rect
	Timeline   canvas.Rect
	Moments    canvas.Rect // the list of key moments
	Bar        Bar

	Boxed   bool    // panes have boxes instead of rules
	Offsets Offsets // those of the Request, limited to what fits
}

// Request is what a layout depends on besides the size of the window. Heights are in rows.
type Request struct {
	PictureRows    int                 // that the picture can use
	MinPictureRows int                 // that it can do with
	PictureTakes   func(limit int) int // how many it takes of so many

	NarrationRows int // that this step has
	RequiredRows  int // those of them that the user must be able to read
	LessonRows    int // those of them that are a lesson's text
	ReservedRows  int // that a large window keeps for narration at every step

	Choices      int // how many there are
	PreviewRows  int // that describe the selected choice
	PropertyRows int // that name all properties
	WatchRows    int // that watched expressions take

	HasSearch bool // a search is running or has an answer
	HasPanel  bool // the protocol has panels
	OtherView bool // the main pane shows something else than the picture
	LogView   bool // it shows the log, which makes the narration redundant
	FullWidth bool // the picture takes the whole width of a large window
	Zoomed    bool

	ChoicesFocused, NodeFocused, TimelineFocused bool

	Offsets Offsets
}

// FitsBoxes reports whether a window is large enough for boxes around the panes.
func FitsBoxes(w, h int) bool { return w >= 108 && h >= 34 }

// SideColumnWidth returns the default width of the column beside the picture.
func SideColumnWidth(w int) int { return max(42, min(66, w*35/100)) }

// ExtraTimelineRows returns how many more rows the timeline gets in a tall window.
func ExtraTimelineRows(h int) int { return min(2, max(0, (h-40)/8)) }

// Empty returns a layout with only the header and the bar.
func Empty(w, h int) Layout {
	l := Layout{Header: canvas.Rect{W: w, H: 1}, Bar: OneRowBar(w, h), Boxed: FitsBoxes(w, h)}
	if l.Boxed {
		l.Bar.Status.Y = h - 2
	}
	return l
}

// BodyRows returns the number of rows between the header and the bar.
func (l *Layout) BodyRows() int { return l.Bar.Status.Y - 1 }

// Inside returns what a frame leaves of a pane's rectangle.
func (l *Layout) Inside(r canvas.Rect) canvas.Rect {
	if l.Boxed {
		r = r.Inset(1)
	} else {
		r.Y, r.H = r.Y+1, r.H-1
	}
	return canvas.Rect{X: r.X + 1, Y: r.Y, W: r.W - 2, H: r.H}
}

// SplitPresenter divides so many rows between the narration, on top, and the picture.
func (l *Layout) SplitPresenter(rows, narration int, zoomed bool) {
	const zoomedNarration = 2
	narration = min(rows, narration)
	if zoomed {
		narration = min(narration, zoomedNarration)
	}
	l.Narration = canvas.Rect{W: l.Bar.Status.W, H: narration}
	l.Main = canvas.Rect{Y: narration, W: l.Bar.Status.W, H: rows - narration}
}

// Arrange lays out all panes.
func Arrange(w, h int, req Request) Layout {
	l := Empty(w, h)
	l.Offsets = req.Offsets
	switch {
	case req.FullWidth:
		l.Boxed = false
		l.arrangeFullWidth(w, h, req)
	case l.Boxed:
		l.arrangeBoxes(w, h, req)
	default:
		l.arrangeSmall(w, h, req)
	}
	l.moveNarrationToTop()
	return l
}

// moveNarrationToTop puts the narration above the other panes, because the bottom of a projected
// screen is hidden by the heads of the audience.
func (l *Layout) moveNarrationToTop() {
	if l.Narration.H == 0 {
		return
	}
	for _, r := range []*canvas.Rect{&l.Main, &l.Below, &l.Node, &l.Panel, &l.Choices, &l.Properties} {
		if r.H > 0 && r.Y < l.Narration.Y {
			r.Y += l.Narration.H
		}
	}
	l.Narration.Y = 1
}

// arrangeFullWidth stacks the panes in a window that is large, but too narrow for a column beside
// the picture. Longer narration takes its rows from the choices.
func (l *Layout) arrangeFullWidth(w, h int, req Request) {
	const minChoices = 4
	props := 3 + req.WatchRows
	if req.HasSearch {
		props++
	}
	props = applyOffset(&l.Offsets.properties, props, 2, h/5)
	timeline := applyOffset(&l.Offsets.timeline, 2, 2, h/5)
	wanted := 1 + max(req.ReservedRows, req.LessonRows) // a lesson's text is shown in full
	narration := applyOffset(&l.Offsets.narration, wanted, 2, max(h/3, min(wanted, h/2)))
	free := h - 3 - props - timeline - narration
	choices := 1 + minChoices
	choices = max(choices, free-1-req.PictureTakes(free-choices-1))
	choices = applyOffset(&l.Offsets.lower, choices, 4, free-MinMainRows)
	l.stackPanes(w, req, free-choices, narration, choices, props, timeline)
}

// arrangeBoxes lays out a large window: the picture on the left, the node and the choices on the
// right, and the narration, properties and timeline across the whole width.
func (l *Layout) arrangeBoxes(w, h int, req Request) {
	y := h - 2
	takeRows := func(rows int) canvas.Rect {
		y -= rows
		return canvas.Rect{Y: y, W: w, H: rows}
	}
	side := applyOffset(&l.Offsets.sideColumn, SideColumnWidth(w), minColumnWidth, w-MinPictureWidth)
	inSideColumn := func(y, h int) canvas.Rect { return canvas.Rect{X: w - side, Y: 1 + y, W: side, H: h} }
	if req.Zoomed {
		l.Narration = takeRows(2 + max(3, min(req.NarrationRows, h/2)))
		if req.zoomKeepsProperties() {
			l.Properties = takeRows(2 + req.PropertyRows)
		}
		if req.ChoicesFocused {
			l.Node, w = inSideColumn(0, y-1), w-side
		}
		l.arrangeZoomed(w, y-1, req)
		return
	}
	reserved := min(req.ReservedRows, MaxReservedRows, h/5)
	narration := max(reserved, min(req.NarrationRows, h/4))
	borrowed := min(2, narration-reserved) // from the properties and the timeline
	if w >= 160 {
		l.Properties = takeRows(applyOffset(&l.Offsets.timeline, 5+req.WatchRows-borrowed, 3, h/4))
		l.Timeline = l.Properties
		l.Properties.W = applyOffset(&l.Offsets.split, w*45/100, minColumnWidth, w-minColumnWidth)
		l.Timeline.X, l.Timeline.W = l.Properties.W, w-l.Properties.W
	} else {
		l.Timeline = takeRows(applyOffset(&l.Offsets.timeline, 4+ExtraTimelineRows(h)-(borrowed+1)/2, 3, h/5))
		l.Properties = takeRows(applyOffset(&l.Offsets.properties, 4+req.WatchRows-borrowed/2, 3, h/5))
	}
	l.Narration = takeRows(applyOffset(&l.Offsets.lower, 2+narration, 3, y-1-minMiddleRows))
	middle := y - 1
	tall := middle+narration-MaxReservedRows >= 33 // independent of this step's narration
	l.Main = canvas.Rect{Y: 1, W: w - side, H: middle}
	if tall && w >= 150 && !req.OtherView {
		l.Main.H = applyOffset(&l.Offsets.main, max(middle/3, 2+req.PictureTakes(middle-minDiagramRows-2)), 8, middle-5)
		l.Below = canvas.Rect{Y: 1 + l.Main.H, W: w - side, H: middle - l.Main.H}
	}
	panel := 0
	if tall && req.HasPanel && !req.OtherView {
		panel = 12
	}
	node := applyOffset(&l.Offsets.node, max(8, middle*3/10), 4, middle-6-panel)
	l.Node = inSideColumn(0, node)
	if panel > 0 {
		l.Panel = inSideColumn(node, panel)
	}
	l.Choices = inSideColumn(node+panel, middle-node-panel)
}

// zoomKeepsProperties reports whether the zoomed pane leaves room for the properties. The picture,
// the log and the panels do not.
func (req *Request) zoomKeepsProperties() bool { return req.ChoicesFocused || req.TimelineFocused }

// arrangeZoomed gives the rows below the header to one pane. The choices take what they need, and
// leave the rest to the picture if that is enough for one.
func (l *Layout) arrangeZoomed(w, rows int, req Request) {
	l.Main = canvas.Rect{Y: 1, W: w, H: rows}
	if !req.ChoicesFocused {
		return
	}
	const minPicture = 6
	choices := min(rows, req.Choices+4)
	if l.Boxed {
		choices = min(rows, req.Choices+5)
	}
	if rows-choices < minPicture {
		choices = rows
	}
	l.Main.H = rows - choices
	l.Choices = canvas.Rect{Y: 1 + l.Main.H, W: w, H: choices}
}

// rowPool is the rows of a small window that no pane has yet.
type rowPool int

// growTo moves rows from the pool to a pane until it has the target height or the pool is empty.
func (p *rowPool) growTo(height *int, target int) {
	n := max(0, min(int(*p), target-*height))
	*height += n
	*p -= rowPool(n)
}

// growIfShown is growTo for a pane that must not appear if it is hidden.
func (p *rowPool) growIfShown(height *int, target int) {
	if *height > 0 {
		p.growTo(height, target)
	}
}

// reclaim fills the pool up to so many rows: first by hiding whole optional panes, in order, and
// then by shrinking the picture down to MinMainRows.
func (p *rowPool) reclaim(rows int, picture *int, optional ...*int) {
	for _, height := range optional {
		if int(*p) < rows {
			*p += rowPool(*height)
			*height = 0
		}
	}
	n := max(0, min(rows-int(*p), *picture-MinMainRows))
	*picture -= n
	*p += rowPool(n)
}

// arrangeSmall stacks the panes of a small window, with rules instead of boxes. Spare rows go to
// the narration first, then to the choices.
func (l *Layout) arrangeSmall(w, h int, req Request) {
	if req.Zoomed {
		narration, props := 1+min(req.NarrationRows, h/2), 0
		if req.zoomKeepsProperties() {
			props = 1 + req.PropertyRows
		}
		l.Narration = canvas.Rect{Y: h - 1 - narration, W: w, H: narration}
		l.Properties = canvas.Rect{Y: l.Narration.Y - props, W: w, H: props}
		l.arrangeZoomed(w, l.Properties.Y-1, req)
		return
	}
	main, narration, choices, props, timeline := 0, 4, 3, 0, 2
	switch {
	case req.LogView:
		main, narration = 13, 0
	case req.OtherView:
		main = 9
	default:
		main, props = max(MinMainRows, 1+req.MinPictureRows), 2+req.WatchRows
		if req.HasSearch {
			props++
		}
	}
	pool := rowPool(h - 2 - main - narration - choices - props - timeline)
	if pool < 0 { // the picture shows a count of what it omits
		main, pool = max(3, main+int(pool)), 0
	}
	if narration > 0 {
		pool.reclaim(1+req.LessonRows-narration, &main, &props, &timeline)
	}
	pool.growIfShown(&narration, 1+req.RequiredRows)
	pool.growTo(&choices, 1+min(req.PreviewRows, 2)+min(req.Choices, 2))
	pool.growIfShown(&narration, 1+req.NarrationRows)
	pool.growTo(&main, min(10, 1+req.PictureRows))
	pool.growTo(&choices, 1+req.PreviewRows+min(req.Choices, 3))
	if req.OtherView {
		pool.growTo(&main, 16)
	} else {
		pool.growTo(&main, 2+req.PictureRows)
		pool.growIfShown(&props, 3)
	}
	pool.growIfShown(&timeline, 3)
	pool.growTo(&choices, 2+max(1, req.PreviewRows)+min(req.Choices, 8))
	if req.OtherView {
		pool.growTo(&main, main+int(pool)*4/5)
	} else if unused := main - 1 - req.PictureTakes(main-1); unused > 0 {
		main, pool = main-unused, pool+rowPool(unused)
	}
	choices += int(pool)
	l.Offsets.applyToSmall(&main, &narration, &choices, &props, &timeline)
	l.stackPanes(w, req, main, narration, choices, props, timeline)
}

// stackPanes places panes of the given heights one below the other. While the nodes have the
// focus, the node's state replaces the choices.
func (l *Layout) stackPanes(w int, req Request, main, narration, choices, props, timeline int) {
	y := 1
	takeRows := func(rows int) canvas.Rect {
		r := canvas.Rect{Y: y, W: w, H: rows}
		y += rows
		return r
	}
	l.Main, l.Narration, l.Choices, l.Properties, l.Timeline = takeRows(main), takeRows(narration), takeRows(choices), takeRows(props), takeRows(timeline)
	if req.NodeFocused {
		l.Node, l.Choices = l.Choices, canvas.Rect{}
	}
}
