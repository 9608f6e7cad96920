package network

import (
	"cmp"
	"slices"
)

// addHeadings adds the names of the columns.
func (f *frame) addHeadings() {
	for _, heading := range f.plan.headings {
		f.addMark(Mark{Text: heading})
	}
}

// addMark adds a mark if its cells are free, and reports whether they were.
func (f *frame) addMark(m Mark) bool {
	width := m.Line.Width()
	if !f.room.isFree(m.X, m.Y, width) {
		return false
	}
	f.room.take(Rect{m.X, m.Y, width, 1})
	f.reserved.take(Rect{m.X - 1, m.Y, width + 2, 1})
	f.pic.Marks = append(f.pic.Marks, m)
	return true
}

// addFootnote adds a remark about the whole network, near the middle of its bottom edge. forms are its wordings,
// longest first. It prefers a shorter wording to a place among the links.
func (f *frame) addFootnote(forms ...Line) {
	if f.plan.shape == rowShape {
		f.addGutterNote(forms, avoidMainLanes)
		return
	}

	for i, line := range forms {
		isLastResort := i == len(forms)-1
		if at, found := f.findFootnotePlace(line.Width(), isLastResort); found {
			f.addMark(Mark{Text: Text{at.x, at.y, line}})
			return
		}
	}
}

// findFootnotePlace returns free cells near the bottom centre of the picture, below the cards if possible. It avoids
// the area where the links run, unless isLastResort is set.
func (f *frame) findFootnotePlace(width int, isLastResort bool) (at cell, found bool) {
	centre := f.plan.area.W / 2
	bottom := 0
	for _, s := range f.plan.slots {
		bottom = max(bottom, s.Y+s.H)
	}

	// A triangle layout has its links in a horizontal channel. In other layouts, the channel is empty.
	channelEnd := f.plan.channel.Y + f.plan.channel.H
	isAllowed := func(r Rect) bool { return f.plan.area.encloses(r) && (isLastResort || r.Y >= channelEnd) }
	isBelowCards := func(r Rect) bool { return r.Y >= bottom-1 && isAllowed(r) }
	if at, found := f.room.findNear(centre, bottom, width, isBelowCards); found {
		return at, true
	}

	// In a column layout, every higher place is among the links.
	if f.plan.shape == columnShape && !isLastResort {
		return cell{}, false
	}
	return f.room.findNear(centre, bottom, width, isAllowed)
}

// clearance says which links a note in the gutter keeps away from.
type clearance uint8

const (
	avoidMainLanes clearance = iota // those of the first trunk and of the clients, even while they are not drawn
	avoidAllLinks                   // all that are drawn so far
)

// addGutterNote writes a remark about the whole network into the gutter, the space for links at the left of the
// cards. It takes the lowest free line and the first of the wordings that fits there, and reports whether it could.
func (f *frame) addGutterNote(forms []Line, avoid clearance) bool {
	gutter := f.plan.gutter
	left := gutter.X
	if avoid == avoidAllLinks {
		left = f.firstLaneColumn()
	}

	for y := gutter.H - 1; y >= 0; y-- {
		if f.hasLinkToAvoid(y, avoid) {
			continue
		}
		for _, line := range forms {
			x := gutter.X + gutter.W - 1 - line.Width() // right-aligned
			if x < left {
				continue
			}
			if isPlaced := f.addMark(Mark{Text: Text{x, y, line}}); isPlaced {
				return true
			}
		}
	}
	return false
}

// hasLinkToAvoid reports whether line y of the gutter has a link that a note must keep away from.
func (f *frame) hasLinkToAvoid(y int, avoid clearance) bool {
	if avoid == avoidAllLinks {
		return slices.ContainsFunc(f.pic.Links, func(l Link) bool { return l.isInRowLayout() && l.endsInRow(y) })
	}

	// Otherwise only the main lanes count: the lines on which the first server's and the clients' links reach a card.
	return slices.ContainsFunc(f.boxes, func(box Rect) bool {
		return box.contains(box.X, y) && (y == f.plan.laneRow(box, firstTrunk) || y == f.plan.laneRow(box, clientTrunk))
	})
}

// endsInRow reports whether a route starts or ends in a row of the picture.
func (r *Route) endsInRow(y int) bool {
	_, first := r.Path[0].Cell()
	_, last := r.Path[len(r.Path)-1].Cell()
	return y == first || y == last
}

// addLinks draws the links that are visible even while no message travels on them.
func (f *frame) addLinks() {
	for i, a := range f.hosts {
		for _, b := range f.hosts[:i] {
			isCut := f.cuts.has(a, b) && f.cuts.has(b, a)
			if f.isPermanent(a, b) && !isCut && !f.hidesIdleLinks(a) && !f.hidesIdleLinks(b) {
				f.addIdleLink(f.route(b, a))
			}
		}
	}
}

// hidesIdleLinks reports whether a host's unused links are omitted, because they would cross those of the last step.
// That applies to an idle host among several requesters, such as proposers.
func (f *frame) hidesIdleLinks(h *host) bool {
	// A textbook protocol always keeps its links, since they teach who talks to whom.
	mayHideLinks := f.isRealSystem() && f.plan.shape == columnShape && f.highlightsLastStep
	isOneOfRequesters := !h.group.role.Hub && len(h.group.hosts) > 1
	return mayHideLinks && isOneOfRequesters && !f.contents[h.index].hasActiveRound
}

// isPermanent reports whether the link between two hosts is shown even if nothing travels on it.
func (f *frame) isPermanent(a, b *host) bool {
	ga, gb := a.group, b.group
	if f.hidden.has(string(a.id)) || f.hidden.has(string(b.id)) {
		return false
	}
	if f.peers != nil {
		apart := abs(slices.Index(ga.hosts, a) - slices.Index(ga.hosts, b))
		return ga == f.peers && gb == f.peers && (apart == 1 || apart == len(ga.hosts)-1)
	}
	return f.plan.shape == columnShape && abs(ga.index-gb.index) == 1 &&
		(ga.role.Hub || gb.role.Hub || len(f.talks) == 0 || f.talks[[2]*group{ga, gb}])
}

// addIdleLink draws a route without highlight, unless the picture has it already.
func (f *frame) addIdleLink(r *Route) {
	if f.hasIdleLink(r) {
		return
	}

	a, b := r.from, r.to
	isCut := f.cuts.has(a, b) && f.cuts.has(b, a)
	hasDownEnd := !f.isLocalView() && !(f.World.HostUp(a.id) && f.World.HostUp(b.id))
	broken := isCut || hasDownEnd
	f.pic.Links = append(f.pic.Links, Link{Route: *r, Style: f.idleStyle(r, broken), Weight: Idle, Broken: broken})

	// In the row layout, replies return on the same line. In other layouts, the way back may be a second line.
	if r.isInRowLayout() {
		return
	}
	back := f.plan.route(b, a)
	if isSecondLine := back.Trunk != r.Trunk; isSecondLine {
		f.pic.Links = append(f.pic.Links, Link{Route: *back, Style: Faint, Weight: Idle, Broken: broken})
	}
}

// hasIdleLink reports whether the picture already has a line without highlight for a route. Two rows may be joined
// by several vertical lines, called trunks, so there the trunk must match too.
func (f *frame) hasIdleLink(r *Route) bool {
	a, b := r.from, r.to
	servesBothWays := !f.areSeparated(a, b) // at a partition, each end has a stub of its own
	return slices.ContainsFunc(f.pic.Links, func(l Link) bool {
		hasSameEnds := (l.from == a && l.to == b) || (servesBothWays && l.from == b && l.to == a)
		return l.Weight == Idle && hasSameEnds && (!r.isInRowLayout() || l.Trunk == r.Trunk)
	})
}

// maxBrightLinks is the number of links that a busy card keeps in its colour while nothing travels on them.
const maxBrightLinks = 3

// idleStyle returns the style of a link that is not highlighted. It is faint, unless a host's colour helps the eye
// to follow it through crossings.
func (f *frame) idleStyle(r *Route, broken bool) Style {
	isDimmed := f.highlightsLastStep && !f.areChained(r.from, r.to) // a replication chain always stays visible
	switch {
	case broken || isDimmed:
		return Faint
	case r.isInRowLayout():
		return f.trunkStyle(r, Faint)
	case f.plan.shape == columnShape && f.isPermanent(r.from, r.to) && !f.hasLeaders(): // with leaders, colours mean terms
		return f.columnLinkStyle(r.from, r.to)
	}
	return Faint
}

// columnLinkStyle returns the style of a link between two columns. It has the colour of the end that makes
// requests, such as a proposer, while it carries a message or, in a small cluster, while that end is at work.
func (f *frame) columnLinkStyle(a, b *host) Style {
	requester, server := a, b
	if isHub(a.group, b.group) {
		requester, server = b, a
	}

	hasMessage := slices.ContainsFunc(f.traffic, func(m message) bool { return (m.from == a && m.to == b) || (m.from == b && m.to == a) })
	isSmall := len(server.group.hosts) <= maxBrightLinks
	if hasMessage || (isSmall && f.contents[requester.index].hasActiveRound) {
		return cmp.Or(f.hues[requester.nodes[0]], Faint)
	}
	return Faint
}

// lightLink highlights path, which is a route or a part of it. A link across a partition is highlighted only if it
// is selected.
func (f *frame) lightLink(r *Route, path Path, style Style, weight Weight) {
	if f.areSeparated(r.from, r.to) && weight != Selected {
		return
	}

	// Links between rows share lines, so they have their requester's colour unless they show a success or a selection.
	if r.isInRowLayout() && style != Good && style != Select {
		style = f.trunkStyle(r, style)
	}

	isReceiverDown := !f.isLocalView() && !f.World.HostUp(r.To)
	isCutBetweenRows := r.isInRowLayout() && f.cuts.has(r.from, r.to)
	isDrawnBroken := r.Square && (isReceiverDown || isCutBetweenRows) // a highlighted curve is always solid

	part := *r
	part.Path = path
	f.pic.Links = append(f.pic.Links, Link{Route: part, Style: style, Weight: weight, Broken: isDrawnBroken})
}

// compareLinks orders links as they are drawn: by weight, and whole ones over broken ones.
func compareLinks(a, b Link) int {
	switch {
	case a.Weight != b.Weight || a.Broken == b.Broken:
		return int(a.Weight) - int(b.Weight)
	case a.Broken:
		return -1
	}
	return 1
}
