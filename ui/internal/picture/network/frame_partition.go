package network

import (
	"math"
	"slices"
	"strings"
)

// addPartition adds the wall between the sides, and marks the cut links within a side.
func (f *frame) addPartition() {
	if f.sides == nil {
		return
	}
	if f.plan.shape == rowShape {
		for _, link := range f.loneCuts(f.sides) {
			f.addIdleLink(f.route(link[0], link[1]))
		}
		return
	}
	f.border = f.borderOf(f.sides)
	if f.areInterleaved(f.sides) {
		f.noteSides()
	}
	f.addWall(f.border, Danger, Line{{Text: " partition ", Style: Danger | Bold}})
	for _, link := range f.loneCuts(f.sides) {
		route := f.route(link[0], link[1])
		f.addIdleLink(route)
		f.addCutMark(route, route.Path.index(0.5))
	}
}

// areInterleaved reports whether the sides alternate within a column, so that a wall would be a maze.
func (f *frame) areInterleaved(sides []byte) bool {
	const maxWallsInColumn = 2
	hasEdges := !slices.ContainsFunc(f.plan.slots, func(s slot) bool { return !s.framed }) // for the marks
	return f.plan.shape == columnShape && hasEdges && slices.ContainsFunc(f.groups, func(g *group) bool {
		walls := 0
		for i, h := range g.hosts[1:] {
			if sides[h.index] != sides[g.hosts[i].index] {
				walls++
			}
		}
		return walls > maxWallsInColumn
	})
}

// noteSides writes on each card which side of the partition it is on, such as "side A1 A2". A side is named after
// its quorum members. A card keeps a more urgent note: a notable decision of the last step, or a violation.
func (f *frame) noteSides() {
	members := map[byte][]string{}
	for _, h := range f.hosts {
		isQuorumMember := h.group.role.Hub
		if isQuorumMember {
			side := f.sides[h.index]
			members[side] = append(members[side], h.name)
		}
	}

	for i, side := range f.sides {
		note := &f.notes[i]
		isNewDecision := note.notable && note.style != Muted // older decisions have been greyed
		isViolation := note.frame == Danger
		if side == noSide || isNewDecision || isViolation {
			continue
		}

		texts := []string{cutMark + " cut off", cutMark} // wordings, longest first
		if names := members[side]; names != nil {
			texts = []string{cutMark + " side " + strings.Join(names, " "), "with " + names[0]}
		}
		*note = cardNote{texts: texts, style: Danger | Bold}
		if side%2 == 0 { // alternate, so that two sides look different
			note.style |= Filled
		}
	}
}

// addCutMark puts scissors near a point of a link, with an arrow if it is cut in one direction only.
func (f *frame) addCutMark(route *Route, point int) {
	from, to := route.from, route.to
	mark := Mark{Text: Text{Line: Line{{Text: cutMark, Style: Danger | Bold}}}, Target: Target{Host: from.id, Peer: to.id}, Angle: route.Path.angleAt(point)}
	if !f.cuts.has(from, to) {
		mark.Angle += math.Pi
	}
	if f.cuts.has(from, to) != f.cuts.has(to, from) {
		mark.Line = append(mark.Line, Span{Text: arrowFor(mark.Angle, f.ASCII), Style: Danger | Arrow})
	}
	if at, found := f.room.findOnPath(route.Path, point, mark.Line.Width()); found {
		mark.X, mark.Y = at.x, at.y
		f.addMark(mark)
	}
}

// addWall draws a border, with a name on it where there is room.
func (f *frame) addWall(b *border, style Style, name Line) {
	if b == nil {
		return
	}
	for _, wall := range b.walls {
		wall.Style = style
		f.pic.Walls = append(f.pic.Walls, wall)
	}
	if name != nil && !f.nameWall(b, name, true) {
		f.nameWall(b, name, false)
	}
}

// nameWall writes a name on a border, and reports whether there was room. Along a level stretch, the name
// cannot be mistaken for a heading or a part of a label.
func (f *frame) nameWall(b *border, name Line, onlyLevel bool) bool {
	width := name.Width()
	for _, wall := range b.walls {
		x := max(2, wall.X)
		if wall.Arms&(Left|Right) == 0 {
			x -= width / 2
		}
		if onlyLevel && !b.isLevel(x-1, wall.Y, width+2) {
			continue
		}
		if f.room.isFree(x-1, wall.Y, width+2) && !f.coversLane(Rect{x, wall.Y, width, 1}) {
			return f.addMark(Mark{Text: Text{x, wall.Y, name}})
		}
	}
	return false
}

// isLevel reports whether the border runs through width cells from (x, y).
func (b *border) isLevel(x, y, width int) bool {
	count := 0
	for _, wall := range b.walls {
		if wall.Y == y && x <= wall.X && wall.X < x+width {
			count++
		}
	}
	return count == width
}

// coversLane reports whether a one-line text would hide a lane, the horizontal stretch of a link that carries its
// labels. It ignores cut links, and links that are drawn only while a message travels on them, since neither
// is sure to be visible.
func (f *frame) coversLane(text Rect) bool {
	for ends, r := range f.plan.routes {
		from, to := ends[0], ends[1]
		if !r.hasLane() || f.cuts.has(from, to) || !f.isPermanent(from, to) {
			continue
		}

		mainLane := r.lanes[0]
		overlapsColumns := mainLane.left < text.X+text.W && text.X < mainLane.right
		if mainLane.y == text.Y && overlapsColumns {
			return true
		}
	}
	return false
}
