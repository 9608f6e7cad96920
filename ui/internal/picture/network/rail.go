package network

import (
	"slices"

	"synod/engine"
)

// This file marks a set of rows, such as an in-sync set, and a position in a log.

// addRail joins the cards of the nodes that the status lists, at their right.
func (f *frame) addRail() {
	if f.plan.rail.W == 0 || f.Eyes != nil {
		return
	}
	set := findNodeSet(f.declaredStatus(f.View))
	if set == nil {
		return
	}

	var rows []int
	for _, h := range f.hosts {
		if f.isAmong(h, set.Nodes) {
			rows = append(rows, f.plan.laneRow(f.boxes[h.index], 0))
		}
	}
	if rows == nil {
		return
	}

	left := f.plan.rail.X
	top := slices.Min(rows) - 1
	for _, y := range rows {
		f.addRule("rail", Good, cell{left, y}, cell{left + 2, y}, cell{left + 2, top})
	}
	name := Line{{Text: f.displayText(set.Text), Style: Good | Bold}}
	f.addMark(Mark{Text: Text{left + 1, top, name.truncate(f.plan.rail.W - 1)}})
}

// addPosition points from above at the boundary between two columns of the logs. A boundary inside a fold
// is only named.
func (t *logColumns) addPosition() {
	position := t.subject.Position
	box := t.plan.banner
	if position == nil || box.H == 0 || t.byID[engine.NodeID(position.Node)] == nil || t.hidesOutcome() {
		return
	}

	x, isShown := t.findBoundary(position.After)
	pointer := Span{Text: "▼", Style: Good | Bold}
	if !isShown {
		pointer.Text = " "
	}
	for _, text := range position.Texts {
		name := Span{Text: " " + t.displayText(text) + " ", Style: Good}
		if t.addMark(Mark{Text: Text{x, box.Y, Line{pointer, name}}}) {
			return
		}
		if t.addMark(Mark{Text: Text{x - Width(name.Text), box.Y, Line{name, pointer}}}) {
			return
		}
	}
}

// findBoundary returns the column of the picture that follows the entry at an index, and whether the logs
// have a boundary there.
func (t *logColumns) findBoundary(index int) (x int, isShown bool) {
	start := t.plan.heading.X
	x = start
	for _, column := range t.columns {
		if column.first == index+1 {
			return x, true
		}
		x += column.width
		if column.last == index {
			return min(x, start+t.plan.heading.W), true
		}
	}
	return start, t.columns == nil
}

// addRule draws a line through corners that is not a link. Rules of the same name join.
func (f *frame) addRule(name string, style Style, corners ...cell) {
	f.pic.Links = append(f.pic.Links, Link{Route: *newSquareRoute(name, corners...), Style: style, Weight: Idle})
}
