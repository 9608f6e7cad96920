package network

import (
	"slices"

	"synod/engine"
)

// This file marks a set of rows, such as an in-sync set, and a position in a log.

// addRail draws a bracket at the right of the cards of a set of nodes that the protocol's status names, such as
// Kafka's in-sync replicas, with the set's name on top:
//
//	    ISR
//	B1 ──┤
//	B2   │
//	B3 ──╯
func (f *frame) addRail() {
	if f.plan.rail.W == 0 || f.isLocalView() {
		return
	}
	set := findNodeSet(f.declaredStatus(f.View))
	if set == nil {
		return
	}

	var rows []int
	for _, h := range f.hosts {
		if f.isAmong(h, set.Nodes) {
			rows = append(rows, f.plan.mainRow(f.boxes[h.index]))
		}
	}
	if rows == nil {
		return
	}

	left := f.plan.rail.X
	spineX := left + 2
	top := slices.Min(rows) - 1
	for _, y := range rows {
		f.addRule("rail", Good, cell{left, y}, cell{spineX, y}, cell{spineX, top})
	}

	name := Line{{Text: f.displayText(set.Text), Style: Good | Bold}}
	f.addMark(Mark{Text: Text{spineX - 1, top, name.truncate(f.plan.rail.W - 1)}})
}

// addPosition draws a labelled ▼ above the logs at a position that the protocol declares, such as Kafka's high
// watermark. If the entries there are not shown, it writes only the label.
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

	// Each wording, longest first, is tried at the right of the pointer and then at its left.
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

// findBoundary returns the x between the log entry at an index and the next one. If that place is not shown, it
// returns the left end of the logs and false.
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

	areLogsEmpty := t.columns == nil // then their left end is the right place
	return start, areLogsEmpty
}

// addRule draws a decorative line through the given corners. Lines with the same name join where they meet.
func (f *frame) addRule(name string, style Style, corners ...cell) {
	f.pic.Links = append(f.pic.Links, Link{Route: *newSquareRoute(name, corners...), Style: style, Weight: Idle})
}
