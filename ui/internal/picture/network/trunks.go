package network

import (
	"cmp"
	"maps"
	"slices"

	"synod/engine"
)

// This file routes the links between rows. A host has a trunk in the gutter while it leads or has
// requests in flight. Its requests ride on a lane in front of their receiver, and the replies ride back
// on the same lane. The clients share the leftmost trunk.

const (
	// clientTrunk is the number of the clients' trunk.
	clientTrunk = -1
	// firstTrunk is the lowest number of a server's trunk.
	firstTrunk = 0
	// spacedTrunks is the number of trunks that have a free column between them.
	spacedTrunks = 4
	// minTravel is the least number of columns by which a label is narrower than the gutter.
	minTravel = 3
)

// trunkLink is a link between rows: from the owner of a trunk to a peer, or back.
type trunkLink struct {
	owner, peer *host
	trunk       int
	back        bool
	chained     bool // it is a link of a chain
	severed     bool // a partition is in the way, so it is only the lane in front of its sender
}

// routeOf returns the way that a message takes.
func (f *frame) routeOf(m *engine.Message) *Route {
	from, to := f.byID[m.From], f.byID[m.To]
	if f.plan.shape != rowShape {
		return f.plan.route(from, to)
	}
	return f.trunkRoute(from, to, f.ownerOf(m))
}

// route returns the way between two hosts for what is not a message. Between rows it prefers a trunk that
// the picture already has.
func (f *frame) route(from, to *host) *Route {
	if f.plan.shape != rowShape {
		return f.plan.route(from, to)
	}
	_, fromHasTrunk := f.trunks[from]
	_, toHasTrunk := f.trunks[to]
	if !f.isClientGroup(from.group) && (f.isClientGroup(to.group) || (toHasTrunk && !fromHasTrunk)) {
		return f.trunkRoute(from, to, to)
	}
	return f.trunkRoute(from, to, from)
}

// ownerOf returns the host that made the request which a message is, or which it answers. Both travel on that
// host's trunk, its vertical line. A client is always the one that makes the request.
func (f *frame) ownerOf(m *engine.Message) *host {
	from, to := f.byID[m.From], f.byID[m.To]
	if f.isClientGroup(from.group) {
		return from
	}

	countsAsReply := f.isClientGroup(to.group) || f.lookOf(m).reply || f.isAnsweredByRequest(m)
	if countsAsReply {
		return to
	}
	return from
}

// isAnsweredByRequest reports whether the last step delivered m, and the receiver reacted with a request of its
// own to m's sender. A picture that highlights that step draws both on one line, instead of as a loop.
func (f *frame) isAnsweredByRequest(m *engine.Message) bool {
	if !f.hasFocus || f.recent[0].Taken != m {
		return false
	}
	return slices.ContainsFunc(f.recent[0].Sent, func(sent *engine.Message) bool { return sent.To == m.From && !f.lookOf(sent).reply })
}

// assignTrunks numbers the trunks, the vertical lines on which a server's requests travel to the other rows. Low
// numbers are preferred, but a server keeps its number from the last frame while a label moves on its trunk.
func (f *frame) assignTrunks(contents []*content) {
	owners, busy := f.listTrunkOwners(contents)
	isIdle := func(h *host) bool { return !slices.Contains(busy, h) }

	// Start from the last frame's trunks that are still needed.
	f.trunks = map[*host]int{}
	maps.Copy(f.trunks, f.plan.trunks)
	maps.DeleteFunc(f.trunks, func(h *host, _ int) bool { return !slices.Contains(owners, h) })

	// If that leaves gaps in the numbers, idle trunks with high numbers are released to fill them.
	count := len(f.trunks)
	maps.DeleteFunc(f.trunks, func(h *host, trunk int) bool { return trunk >= count && isIdle(h) })

	isPartitioned := f.sides != nil
	for _, h := range owners {
		// A partition's wall may hide the links of all trunks but the first, so a host on each side moves to that one.
		// Once the partition has healed, those hosts have the same number, and all but one must give it up.
		canTakeFirst := isPartitioned && isIdle(h) && !f.isTrunkTaken(firstTrunk, h)
		needsNewNumber := canTakeFirst || f.isTrunkTaken(f.trunks[h], h)
		if needsNewNumber {
			delete(f.trunks, h)
		}
		f.trunkOf(h) // assigns the lowest free number if h has none
	}
	f.plan.trunks = f.trunks
}

// listTrunkOwners returns the servers that need a trunk, the vertical line for their requests and the replies. It
// may list one several times. busy has those on whose trunk a message is moving.
func (f *frame) listTrunkOwners(contents []*content) (owners, busy []*host) {
	for _, c := range contents {
		if isBroadcasting(c) && !f.hasChain {
			owners = append(owners, c.host)
		}
	}

	for _, m := range f.traffic {
		if f.areChained(m.from, m.to) {
			continue
		}
		owners = append(owners, f.ownerOf(m.Message))
		if m.isMoving() {
			busy = append(busy, f.ownerOf(m.Message))
		}
	}

	// A message that has arrived is drawn while it is new, or while its receiver's card shows what it caused.
	for _, s := range f.recent {
		if s.Taken == nil || f.areChained(f.byID[s.Taken.From], f.byID[s.Taken.To]) {
			continue
		}
		receiver := f.byID[s.Taken.To]
		if s.fresh || f.notes[receiver.index].step == s.Step {
			owners = append(owners, f.ownerOf(s.Taken))
		}
	}
	return slices.DeleteFunc(owners, func(h *host) bool { return f.isClientGroup(h.group) }), busy
}

// isBroadcasting reports whether a host leads, campaigns or coordinates.
func isBroadcasting(c *content) bool { return !c.down && (c.leads || (c.hue != Plain && c.campaigns)) }

// trunkOf returns the number of a host's trunk. If it has none, it gets the first that is free.
func (f *frame) trunkOf(h *host) int {
	if f.isClientGroup(h.group) {
		return clientTrunk
	}
	trunk, known := f.trunks[h]
	if !known {
		for f.isTrunkTaken(trunk, h) {
			trunk++
		}
		f.trunks[h] = trunk
	}
	return trunk
}

// isTrunkTaken reports whether a host other than h uses the trunk with this number. Hosts on different sides of a
// partition's wall can share a number, because their lines do not meet.
func (f *frame) isTrunkTaken(trunk int, h *host) bool {
	if f.hasChain && trunk == firstTrunk { // the links of the chain run there
		return true
	}
	for other, taken := range f.trunks {
		isBehindWall := f.areSeparated(h, other) && f.rowSides.wallRows != nil
		if other != h && taken == trunk && !isBehindWall {
			return true
		}
	}
	return false
}

// trunkRoute returns the route between two rows along the trunk, the vertical line, of owner, which is one of them.
// Routes are cached in the plan.
func (f *frame) trunkRoute(from, to, owner *host) *Route {
	link := trunkLink{owner: from, peer: to, chained: f.areChained(from, to), severed: f.areSeparated(from, to)}
	if link.chained {
		link.back = f.boxes[from.index].Y > f.boxes[to.index].Y
	} else {
		link.trunk = f.trunkOf(owner)
		link.back = from != owner
	}

	// A reply takes the request's route backwards, so its label is in front of its sender. A message that cannot
	// cross a partition is drawn in the same way.
	if link.back || link.severed {
		link.owner, link.peer = to, from
		link.back = true
	}
	if f.isClientGroup(link.peer.group) {
		return f.plan.route(from, to)
	}

	r := f.plan.trunkRoutes[link]
	if r == nil {
		r = f.plan.newTrunkRoute(link)
		r.setEnds(from, to)
		f.plan.trunkRoutes[link] = r
	}
	return r
}

// laneRow returns the y at which the link from a trunk meets a card. Each trunk gets another line of the card,
// and they wrap around if there are more trunks than lines. The clients' trunk has the number -1.
func (p *plan) laneRow(box Rect, trunk int) int {
	// In a table, trunk 0 meets the replica's name in the first line, and all others come below it.
	if isInTable := p.hasTable && box.Y > p.heading.Y; isInTable {
		return box.Y + abs(trunk)%box.H
	}

	// Elsewhere, trunk 0 meets the middle line, with the clients above it and the others below.
	middle := (box.H - 1) / 2
	line := middle + trunk
	if p.hasChain && trunk > firstTrunk { // skip the line by which the chain leaves the card
		line++
	}
	return box.Y + (line+box.H)%box.H
}

// trunkColumn returns the column of a trunk. The later ones run between the first.
func (p *plan) trunkColumn(trunk int) int {
	if trunk == clientTrunk {
		return p.gutter.X
	}
	return p.gutter.X + 2 + trunk%spacedTrunks*2 + trunk/spacedTrunks%2
}

// firstLaneColumn returns the column after the rightmost trunk.
func (f *frame) firstLaneColumn() int {
	x := f.plan.trunkColumn(0)
	for _, trunk := range f.trunks {
		x = max(x, f.plan.trunkColumn(trunk))
	}
	return x + 1
}

// lanePath returns the part of a route between rows that lies in front of a card, clear of the trunks.
func (f *frame) lanePath(r *Route) Path {
	box, y := f.boxes[r.to.index], r.Path[len(r.Path)-1].Y
	if r.leftwards {
		box, y = f.boxes[r.from.index], r.Path[0].Y
	}
	path := straight(Point{float64(2*f.firstLaneColumn() + 1), y}, Point{float64(2*box.X - 1), y})
	if r.leftwards {
		slices.Reverse(path)
	}
	return path
}

// newTrunkRoute returns a route in the shape of a "[": from the owner's card left to its trunk, along that vertical
// line, and right to the peer's card.
func (p *plan) newTrunkRoute(link trunkLink) *Route {
	owner := p.boxes[link.owner.index]
	peer := p.boxes[link.peer.index]
	trunkX := p.trunkColumn(link.trunk)
	peerY := p.laneRow(peer, link.trunk)
	ownerY := p.laneRow(owner, max(firstTrunk, link.trunk))
	if link.chained { // a chain leaves a card by its last line
		ownerY = owner.Y + owner.H - 1
	}

	r := newSquareRoute(itoa(link.trunk), cell{owner.X, ownerY}, cell{trunkX, ownerY}, cell{trunkX, peerY}, cell{peer.X, peerY})
	r.Port = straight(cell{trunkX, ownerY}.centre(), cell{owner.X, ownerY}.centre())
	if link.severed { // a partition leaves only the last stretch
		r = newSquareRoute(r.Trunk, cell{trunkX, peerY}, cell{peer.X, peerY})
		r.Port = r.Path
	}

	// Port is drawn heavy, to show who owns the trunk. If no single host does, it shrinks to a point.
	if link.trunk == clientTrunk || link.severed || link.chained {
		r.Port = r.Port[:1]
	}

	// Labels go on the last stretch, or else in front of another line of the peer's card.
	labelRows := append([]int{peerY}, otherRows(peer, peerY)...)
	r.setLanes(trunkX, peer.X, trunkX-p.gutter.X, labelRows...)
	if link.back {
		return r.reversed()
	}
	return r
}

// otherRows returns the rows of a card but one, those nearest to it first.
func otherRows(box Rect, y int) (rows []int) {
	for distance := 1; distance < framedHeight; distance++ {
		for _, row := range [2]int{y + distance, y - distance} {
			if box.contains(box.X, row) {
				rows = append(rows, row)
			}
		}
	}
	return rows
}

// misleadingPlaces returns where the label of a link between rows must not be: left of minX, where it would cover
// the vertical lines of links, and in otherLanes, where it would seem to belong to another link.
func (f *frame) misleadingPlaces(r *Route, width int) (minX int, otherLanes []int) {
	if !r.isBetweenRows() || !r.hasLane() {
		return 0, nil
	}
	ownLane := r.lanes[0]

	// The label is in front of the receiver's card, or of the sender's if it travels to the left.
	card := f.boxes[r.to.index]
	if r.leftwards {
		card = f.boxes[r.from.index]
	}
	for _, trunk := range f.trunks {
		if y := f.plan.laneRow(card, trunk); y != ownLane.y {
			otherLanes = append(otherLanes, y)
		}
	}

	minX = min(f.firstLaneColumn(), ownLane.right-width) // a long label may start as far left as it has to
	return minX, otherLanes
}

// addTrunks draws the links that the rows show even if nothing travels on them. Those of two senders would
// cross and distract from the last step, so a picture with a focus then keeps only the links that are cut.
func (f *frame) addTrunks(contents []*content) {
	showsOnlyCuts := f.hasFocus && len(f.trunks) > 1 && !f.hasChain

	var drawn [][2]*host
	for _, link := range f.listRestingLinks(contents) {
		from, to := link[0], link[1]
		isCut := f.cuts.has(from, to) || f.cuts.has(to, from)
		isRepeat := slices.Contains(drawn, [2]*host{to, from})
		isShownByWall := f.hasFocus && f.areSeparated(from, to)
		if isShownByWall || (showsOnlyCuts && (!isCut || isRepeat)) {
			continue
		}

		f.addIdleLink(f.trunkRoute(from, to, from))
		drawn = append(drawn, link)
	}
}

// listRestingLinks returns the declared links, or else those from each host that broadcasts to the hosts
// that it addresses.
func (f *frame) listRestingLinks(contents []*content) (links [][2]*host) {
	if f.subject.Links != nil {
		return f.links
	}

	for _, c := range contents {
		if !isBroadcasting(c) || f.isClientGroup(c.host.group) || f.hidden.has(string(c.host.id)) {
			continue
		}
		for _, peer := range f.hosts {
			isAddressed := peer.group.role.Hub || (peer.group == c.host.group && peer.group == f.peers)
			if peer != c.host && isAddressed && f.isInvolved(peer) && !f.hidden.has(string(peer.id)) {
				links = append(links, [2]*host{c.host, peer})
			}
		}
	}
	return links
}

// trunkStyle returns the style of a link between rows. That is the colour of the host whose requests it carries,
// or fallback if that host has none. All links of a chain have one colour.
func (f *frame) trunkStyle(r *Route, fallback Style) Style {
	if f.areChained(r.from, r.to) {
		return Hue0
	}
	if fallback == Danger { // one refusal must not turn a line red that other links share
		fallback = Muted
	}

	requester := r.from
	if isReply := r.leftwards && !f.areSeparated(r.from, r.to); isReply {
		requester = r.to
	}
	return cmp.Or(f.contents[requester.index].hue, fallback)
}

// senderPrefixes returns what a label between rows may start with, the fullest first. With both ends named,
// the reader need not trace the link.
func (f *frame) senderPrefixes(r *Route) []string {
	both := r.from.name + "→" + r.to.name + ":"
	farEnd := r.from.name + ":"
	if r.leftwards { // it lies in front of its sender
		farEnd = "to " + r.to.name + ":"
	}

	if Width(farEnd) >= Width(both) {
		return []string{both}
	}
	return []string{both, farEnd}
}

// addCutLanes marks each cut link between rows, unless a partition already separates its ends. It uses words if
// there is room, and else scissors in front of the card.
func (f *frame) addCutLanes() {
	const scissorsInset = 5 // in dots

	for _, l := range f.pic.Links {
		isCut := l.isBetweenRows() && (f.cuts.has(l.from, l.to) || f.cuts.has(l.to, l.from))
		if l.Weight != Idle || !isCut || f.areSeparated(l.from, l.to) {
			continue
		}
		if isNamed := f.nameCutLane(&l.Route); isNamed {
			continue
		}

		point := len(l.Path) - 1 - scissorsInset
		if l.leftwards {
			point = scissorsInset
		}
		f.addCutMark(&l.Route, max(0, min(point, len(l.Path)-1)))
	}
}

// nameCutLane writes on its lane that a link is cut in both directions, and reports whether it did.
func (f *frame) nameCutLane(r *Route) bool {
	if !f.hasFocus || !f.cuts.has(r.from, r.to) || !f.cuts.has(r.to, r.from) {
		return false
	}

	line := Line{{Text: " " + cutMark + " " + r.from.name + "–" + r.to.name + " cut ", Style: Danger | Bold}}
	t, i := f.findPlace(r, line.Width(), restingPlace)
	if t == nil || isBesideLane(r, t) {
		return false
	}
	return f.addMark(Mark{Text: Text{t[i].x, t[i].y, line}, Target: Target{Host: r.From, Peer: r.To}})
}
