package network

import "slices"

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
	set := findNodeSet(f.net.declaredStatus(f.View))
	if set == nil {
		return
	}

	var rows []int
	for _, h := range f.net.hosts {
		if f.net.isAmong(h, set.Nodes) {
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

	name := Line{{Text: f.net.displayText(set.Text), Style: Good | Bold}}
	f.addMark(Mark{Text: Text{spineX - 1, top, name.truncate(f.plan.rail.W - 1)}})
}

// addRule draws a decorative line through the given corners. Lines with the same name join where they meet.
func (f *frame) addRule(name string, style Style, corners ...cell) {
	f.pic.Links = append(f.pic.Links, Link{Route: *newSquareRoute(name, corners...), Style: style, Weight: Idle})
}
