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
			if f.addMark(Mark{Text: Text{x, y, line}}) {
				return true
			}
		}
	}
	return false
}

// hasLinkToAvoid reports whether a note at the left of the cards must stay out of screen row y, because a link runs
// horizontally into a card there. avoid selects which links count.
func (f *frame) hasLinkToAvoid(y int, avoid clearance) bool {
	if avoid == avoidAllLinks {
		return slices.ContainsFunc(f.pic.Links, func(l Link) bool { return l.isInRowLayout() && l.endsInRow(y) })
	}

	// Otherwise only the busiest links count: those from the clients and from the first server that sends requests.
	// Their rows stay free even while they are not drawn, so the rows are computed from the cards.
	for _, card := range f.boxes {
		isBesideCard := card.W > 0 && card.Y <= y && y < card.Y+card.H
		if !isBesideCard {
			continue
		}

		serverLinkY := f.plan.laneRow(card, firstTrunk)
		clientLinkY := f.plan.laneRow(card, clientTrunk)
		if y == serverLinkY || y == clientLinkY {
			return true
		}
	}
	return false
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
	isSecondLine := back.Trunk != r.Trunk
	if isSecondLine {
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

// columnLinkStyle returns the style of the link between a requester, such as a proposer, and a server, such as an
// acceptor. a and b may be in either order. A link in use has its requester's colour, and any other is faint.
func (f *frame) columnLinkStyle(a, b *host) Style {
	requester, server := a, b
	if isHub(a.group, b.group) {
		requester, server = b, a
	}

	isOnLink := func(m message) bool { return (m.from == a && m.to == b) || (m.from == b && m.to == a) }
	carriesMessage := slices.ContainsFunc(f.traffic, isOnLink)

	// A requester's links stay coloured for its whole round, unless there are so many that they would distract.
	hasFewLinks := len(server.group.hosts) <= maxBrightLinks
	staysColoured := hasFewLinks && f.contents[requester.index].hasActiveRound

	if carriesMessage || staysColoured {
		return cmp.Or(f.hues[requester.nodes[0]], Faint)
	}
	return Faint
}

// lightLink highlights path, which is the route r or a part of it. The highlight with the greater weight is drawn on
// top. A link across a partition is highlighted only with the weight Selected.
func (f *frame) lightLink(r *Route, path Path, colour Style, weight Weight) {
	if f.areSeparated(r.from, r.to) && weight != Selected {
		return
	}

	// In the row layout, all links of one requester share a vertical line, so they take that line's colour.
	showsSuccessOrSelection := colour == Good || colour == Select
	if r.isInRowLayout() && !showsSuccessOrSelection {
		colour = f.trunkStyle(r, colour)
	}

	part := *r
	part.Path = path
	f.pic.Links = append(f.pic.Links, Link{Route: part, Style: colour, Weight: weight, Broken: f.isHighlightBroken(r)})
}

// isHighlightBroken reports whether a highlighted link is drawn as a broken line, to show that messages cannot arrive.
// Only right-angled links have that style. A highlighted curve is always solid.
func (f *frame) isHighlightBroken(r *Route) bool {
	if !r.Square {
		return false
	}

	seesCrashes := !f.isLocalView() // one node cannot tell whether another has crashed
	if seesCrashes && !f.World.HostUp(r.to.id) {
		return true
	}

	// The row layout highlights a cut link for its whole length. In other layouts, a message's trail ends at the cut.
	return r.isInRowLayout() && f.cuts.has(r.from, r.to)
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
