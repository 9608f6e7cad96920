package layout

import "synod/ui/canvas"

// The sizes of panes, with their boxes.
const (
	boxColumns, boxRows = 4, 2
	// The main pane never has less room than the picture of an 80×24 window.
	minMainW, minMainH = 80 + boxColumns, 17 + boxRows
	// A history or a sequence diagram.
	minViewW, minViewH, idealViewH = 54, MinHistoryRows + boxRows, IdealHistoryRows + boxRows
	// The details, side by side.
	minDetailsH, idealDetailsH = 9, 16
)

// Offsets are how many columns and rows the user has added to the main pane.
type Offsets struct{ W, H int }

// Panes is how the views share a window. A rectangle of height 0 is not shown.
type Panes struct {
	Main    canvas.Rect
	Side    canvas.Rect // for the history and the sequence diagram: at the right, or else below
	Details canvas.Rect // below the main pane, if Side is at the right
	Offsets Offsets     // limited to what fits
}

// Divide gives the other views what the main pane can spare of an area. heights returns the least and
// the ideal height of the picture at a width.
func Divide(area canvas.Rect, wanted Offsets, withDetails bool, heights func(w int) (least, ideal int)) Panes {
	p := Panes{Main: area}
	if area.W < minMainW || area.H < minMainH {
		return p
	}
	if area.W >= minMainW+minViewW {
		usual := max(minMainW, area.W*3/5)
		w := max(minMainW, min(usual+wanted.W, area.W-minViewW))
		if least, _ := heights(w - boxColumns); least+boxRows <= area.H {
			p.Main, p.Side = CutRight(area, area.W-w)
			p.Offsets.W = w - usual
		}
	}
	below, minRows, idealRows := &p.Side, minViewH, idealViewH
	if p.Side.H > 0 {
		below, minRows, idealRows = &p.Details, minDetailsH, idealDetailsH
	}
	if area.H < minMainH+minRows || (p.Side.H > 0 && !withDetails) {
		return p
	}
	least, ideal := heights(p.Main.W - boxColumns)
	if spare := area.H - max(minMainH, least+boxRows); spare >= minRows {
		usual := max(minRows, min(area.H-ideal-boxRows, idealRows, spare))
		rows := max(minRows, min(usual-wanted.H, spare))
		p.Main, *below = CutBottom(p.Main, rows)
		p.Offsets.H = usual - rows
	}
	return p
}

// SplitSide returns the halves of Side, and reports whether it has room for two views.
func (p Panes) SplitSide() (first, second canvas.Rect, ok bool) {
	if p.Side.X == 0 {
		first, second = CutRight(p.Side, p.Side.W/2)
		return first, second, second.W >= minViewW
	}
	first, second = CutBottom(p.Side, max(p.Side.H/2, p.Side.H-idealViewH))
	return first, second, second.H >= minViewH
}

// BorderAt returns the direction in which the border of the main pane at a cell can be dragged, or zero.
func (p Panes) BorderAt(x, y int) (direction Offsets) {
	hasPaneBelow := p.Details.H > 0 || (p.Side.H > 0 && p.Side.X == 0)
	switch bottom := p.Main.Y + p.Main.H; {
	case p.Side.X > 0 && (x == p.Side.X || x == p.Side.X-1) && p.Side.Contains(p.Side.X, y):
		direction.W = 1
	case hasPaneBelow && x < p.Main.W && (y == bottom || y == bottom-1):
		direction.H = 1
	}
	return direction
}

// SplitDetails divides r among the next steps, the selected node and the guarantees. The node is left
// out if there is room for only two.
func SplitDetails(r canvas.Rect, withNode bool) (next, node, guarantees canvas.Rect) {
	const minColumnW, guaranteesH = 38, 3 + boxRows
	if r.H < minDetailsH+guaranteesH || r.W >= 3*minColumnW || !withNode {
		next, guarantees = CutRight(r, max(minColumnW, r.W*3/10))
	} else {
		next, guarantees = CutBottom(r, guaranteesH)
	}
	switch {
	case !withNode:
	case next.W >= 2*minColumnW:
		next, node = CutRight(next, next.W*9/20)
	case next.H >= 2*minDetailsH:
		next, node = CutBottom(next, next.H/2)
	}
	return next, node, guarantees
}
