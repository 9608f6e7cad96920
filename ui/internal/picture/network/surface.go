package network

import "slices"

// surface is the picture while it is being drawn, with what cards and messages share: marks, links and free cells.
type surface struct {
	*facts
	plan *plan
	pic  *Picture

	room     *room   // the cells that nothing covers
	reserved *room   // the cells that no label will cover either as it moves on
	boxes    []Rect  // by host
	border   *border // nil without a partition

	roleLinks []*Route // from the roles to the replicas, as far as they are drawn at rest
	stubs     []blockedStub

	// The rest is only for rows.
	trunks   map[*host]int
	rowSides *rowSides  // nil without a partition
	links    [][2]*host // those that the subject declares
	hasChain bool
}

// addMark adds a mark if its cells are free, and reports whether they were.
func (sf *surface) addMark(m Mark) bool {
	width := m.Line.Width()
	if !sf.room.isFree(m.X, m.Y, width) {
		return false
	}
	sf.room.take(Rect{m.X, m.Y, width, 1})
	sf.reserved.take(Rect{m.X - 1, m.Y, width + 2, 1})
	sf.pic.Marks = append(sf.pic.Marks, m)
	return true
}

// addFootnote adds a remark about the whole network, near the middle of its bottom edge. forms are its wordings,
// longest first. It prefers a shorter wording to a place among the links.
func (sf *surface) addFootnote(forms ...Line) {
	if sf.plan.shape == rowShape {
		sf.addGutterNote(forms)
		return
	}

	for i, line := range forms {
		isLastResort := i == len(forms)-1
		if at, found := sf.findFootnotePlace(line.Width(), isLastResort); found {
			sf.addMark(Mark{Text: Text{at.x, at.y, line}})
			return
		}
	}
}

// findFootnotePlace returns free cells near the bottom centre of the picture, below the cards if possible. It avoids
// the area where the links run, unless isLastResort is set.
func (sf *surface) findFootnotePlace(width int, isLastResort bool) (at cell, found bool) {
	centre := sf.plan.area.W / 2
	bottom := 0
	for _, s := range sf.plan.slots {
		bottom = max(bottom, s.Y+s.H)
	}

	// A triangle layout has its links in a horizontal channel. In other layouts, the channel is empty.
	channelEnd := sf.plan.channel.Y + sf.plan.channel.H
	isAllowed := func(r Rect) bool { return sf.plan.area.encloses(r) && (isLastResort || r.Y >= channelEnd) }
	isBelowCards := func(r Rect) bool { return r.Y >= bottom-1 && isAllowed(r) }
	if at, found := sf.room.findNear(centre, bottom, width, isBelowCards); found {
		return at, true
	}

	// In a column layout, every higher place is among the links.
	if sf.plan.shape == columnShape && !isLastResort {
		return cell{}, false
	}
	return sf.room.findNear(centre, bottom, width, isAllowed)
}

// addGutterNote writes a remark about the whole network into the gutter. It takes the lowest line that no main lane
// uses, and the first of the wordings that fits there.
func (sf *surface) addGutterNote(forms []Line) {
	gutter := sf.plan.gutter
	for y := gutter.H - 1; y >= 0; y-- {
		if sf.isMainLane(y) {
			continue
		}
		for _, line := range forms {
			x := gutter.X + gutter.W - 1 - line.Width() // right-aligned
			if x >= gutter.X && sf.addMark(Mark{Text: Text{x, y, line}}) {
				return
			}
		}
	}
}

// isMainLane reports whether the clients' trunk or the first trunk enters a card in row y. Those rows stay free even
// while their links are not drawn.
func (sf *surface) isMainLane(y int) bool {
	return slices.ContainsFunc(sf.boxes, func(card Rect) bool {
		return card.contains(card.X, y) && (y == sf.plan.laneRow(card, firstTrunk) || y == sf.plan.laneRow(card, clientTrunk))
	})
}

// hasWallAt reports whether the wall of a partition passes through a cell.
func (sf *surface) hasWallAt(x, y int) bool {
	return slices.ContainsFunc(sf.pic.Walls, func(w Wall) bool { return w.X == x && w.Y == y })
}
