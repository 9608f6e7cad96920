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
	isReversed  bool
	chained     bool // it is a link of a chain
	severed     bool // a partition is in the way, so it is only the lane in front of its sender
}

// routeOf returns the way that a message takes.
func (f *frame) routeOf(m *engine.Message) *Route {
	from, to := f.byID[m.From], f.byID[m.To]
	if f.plan.shape != rowShape {
		return f.plan.route(from, to)
	}
	return f.trunkRoute(from, to, f.requesterOf(m))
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

// requesterOf returns the host that started the exchange to which m belongs: the sender of a request, or the receiver
// of a reply. Between a client and a server, that is always the client.
func (f *frame) requesterOf(m *engine.Message) *host {
	from, to := f.byID[m.From], f.byID[m.To]
	if f.isClientGroup(from.group) {
		return from
	}

	countsAsReply := f.isClientGroup(to.group) || f.lookOf(m).isReply || f.isAnsweredByRequest(m)
	if countsAsReply {
		return to
	}
	return from
}

// isAnsweredByRequest reports whether the last step delivered m, and the receiver reacted with a request of its
// own to m's sender. A picture that highlights that step draws both on one line, instead of as a loop.
func (f *frame) isAnsweredByRequest(m *engine.Message) bool {
	if !f.highlightsLastStep || f.lastStep().Taken != m {
		return false
	}
	return slices.ContainsFunc(f.lastStep().Sent, func(sent *engine.Message) bool { return sent.To == m.From && !f.lookOf(sent).isReply })
}

// assignTrunks numbers the trunks, the vertical lines that carry each server's requests to the other rows. A server
// normally keeps its number from the previous frame, so that moving labels do not jump.
func (f *frame) assignTrunks(contents []*content) {
	owners, busy := f.listTrunkOwners(contents)
	f.trunks = keepTrunks(f.plan.trunks, owners, busy)

	isPartitioned := f.sides != nil
	for _, h := range owners {
		// A partition's wall may hide the links of all trunks but the first, so one server on each side moves there.
		movesToFirst := isPartitioned && !slices.Contains(busy, h) && !f.isTrunkTaken(firstTrunk, h)

		// When the partition heals, those servers collide.
		collides := f.isTrunkTaken(f.trunks[h], h)

		if movesToFirst || collides {
			delete(f.trunks, h)
		}
		f.trunkOf(h) // assigns the lowest free number if h has none
	}
	f.plan.trunks = f.trunks // for the next frame
}

// keepTrunks returns the entries of previous, a numbering of the hosts' vertical lines, that carry over to the next
// frame. Only owners still need a line. To close gaps in the numbering, hosts with high numbers are dropped too, for
// the caller to renumber, unless they are busy with a moving message.
func keepTrunks(previous map[*host]int, owners, busy []*host) map[*host]int {
	kept := map[*host]int{}
	for h, number := range previous {
		if slices.Contains(owners, h) {
			kept[h] = number
		}
	}

	count := len(kept)
	maps.DeleteFunc(kept, func(h *host, number int) bool { return number >= count && !slices.Contains(busy, h) })
	return kept
}

// listTrunkOwners returns the servers that need a trunk, the vertical line for their requests and the replies. It
// may list one several times. busy has those on whose trunk a message is moving.
func (f *frame) listTrunkOwners(contents []*content) (owners, busy []*host) {
	// The links of a replication chain have a line of their own, so they never need a trunk.
	for _, c := range contents {
		if isCoordinating(c) && !f.hasChain {
			owners = append(owners, c.host)
		}
	}

	for _, m := range f.traffic {
		if f.areChained(m.from, m.to) {
			continue
		}
		owners = append(owners, f.requesterOf(m.Message))
		if m.isMoving() {
			busy = append(busy, f.requesterOf(m.Message))
		}
	}

	// A message that has arrived is drawn while it is new, or while its receiver's card shows what it caused.
	for _, s := range f.recent {
		if s.Taken == nil || f.areChained(f.byID[s.Taken.From], f.byID[s.Taken.To]) {
			continue
		}
		receiver := f.byID[s.Taken.To]
		if s.fresh || f.notes[receiver.index].step == s.Step {
			owners = append(owners, f.requesterOf(s.Taken))
		}
	}
	return slices.DeleteFunc(owners, func(h *host) bool { return f.isClientGroup(h.group) }), busy
}

// isCoordinating reports whether a live host leads, or is running an election or a request. In the latter case, its
// card has the colour of that round.
func isCoordinating(c *content) bool {
	return !c.down && (c.leads || (c.hue != Plain && c.hasActiveRound))
}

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

// trunkRoute returns the route between two cards in the row layout. It runs along the vertical line (trunk) of the
// requester, which is either from or to. Routes are cached in the plan.
func (f *frame) trunkRoute(from, to, requester *host) *Route {
	link := f.newTrunkLink(from, to, requester)
	if f.isClientGroup(link.peer.group) { // trunks lead only to servers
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

// newTrunkLink describes the link between two cards in the row layout. A request and its reply share one line, which
// runs from owner to peer and has its labels beside peer. For a reply, the link is marked as reversed.
func (f *frame) newTrunkLink(from, to, requester *host) trunkLink {
	link := trunkLink{owner: from, peer: to, chained: f.areChained(from, to), severed: f.areSeparated(from, to)}

	isReply := from != requester
	if link.chained { // in a replication chain, requests go down and replies go up
		isReply = f.boxes[from.index].Y > f.boxes[to.index].Y
	} else {
		link.trunk = f.trunkOf(requester)
	}

	// A message that a partition blocks is reversed too, so that its label stays beside its sender.
	if isReply || link.severed {
		link.owner, link.peer = to, from
		link.isReversed = true
	}
	return link
}

// laneRow returns the y at which a link enters a card from one of the numbered vertical lines (trunks) at its left.
// Different trunks get different lines of the card, so that their labels do not collide, and wrap around if the card
// is too low. Servers' trunks count from 0, and the clients' trunk is -1.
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

// newTrunkRoute returns the route for a link in the row layout, with the places for its labels. They go on the
// horizontal stretch that enters the peer's card or, if that is taken, on a line above or below it.
func (p *plan) newTrunkRoute(link trunkLink) *Route {
	peer := p.boxes[link.peer.index]
	entry := cell{peer.X, p.laneRow(peer, link.trunk)}
	r := p.newBracketRoute(link, entry)

	trunkX := p.trunkColumn(link.trunk)
	overhang := trunkX - p.gutter.X // a long label may extend past the link's vertical line
	labelRows := append([]int{entry.y}, otherRows(peer, entry.y)...)
	r.setLanes(trunkX, entry.x, overhang, labelRows...)

	if link.isReversed {
		return r.reversed()
	}
	return r
}

// newBracketRoute returns a route from the card of the link's owner to the cell entry, by way of a vertical line (the
// trunk). Its Port is the part that is drawn heavy, to show who owns the trunk. A Port of one point draws nothing.
//
//	┍━━ owner
//	│
//	╰── entry
func (p *plan) newBracketRoute(link trunkLink, entry cell) *Route {
	trunkName := itoa(link.trunk)
	trunkX := p.trunkColumn(link.trunk)
	entryCorner := cell{trunkX, entry.y}
	if link.severed { // a partition leaves only the last stretch
		r := newSquareRoute(trunkName, entryCorner, entry)
		r.Port = r.Path[:1]
		return r
	}

	exit := p.exitCell(link)
	exitCorner := cell{trunkX, exit.y}
	r := newSquareRoute(trunkName, exit, exitCorner, entryCorner, entry)
	r.Port = straight(exitCorner.centre(), exit.centre())
	if isSharedTrunk := link.trunk == clientTrunk || link.chained; isSharedTrunk {
		r.Port = r.Port[:1]
	}
	return r
}

// exitCell returns where a link leaves the left edge of its owner's card.
func (p *plan) exitCell(link trunkLink) cell {
	card := p.boxes[link.owner.index]
	switch {
	case link.chained: // a replication chain enters a card in the middle, and leaves by its last line
		return cell{card.X, card.Y + card.H - 1}
	case link.trunk == clientTrunk: // a client has only this link, so it uses the card's main line
		return cell{card.X, p.laneRow(card, firstTrunk)}
	}
	return cell{card.X, p.laneRow(card, link.trunk)}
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
	if !r.isInRowLayout() || !r.hasLane() {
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

// addTrunks draws the links of the row layout that are visible even while no message travels on them.
func (f *frame) addTrunks(contents []*content) {
	// The links of several senders would cross and distract from the last step, so then only cut links are drawn.
	hasSeveralSenders := len(f.trunks) > 1 && !f.hasChain
	showsOnlyCuts := f.highlightsLastStep && hasSeveralSenders

	var drawn [][2]*host
	for _, link := range f.listRestingLinks(contents) {
		from, to := link[0], link[1]
		if f.highlightsLastStep && f.areSeparated(from, to) { // the partition's wall already shows this cut
			continue
		}

		isCut := f.cuts.has(from, to) || f.cuts.has(to, from)
		isUndrawnCut := isCut && !slices.Contains(drawn, [2]*host{to, from})
		if !showsOnlyCuts || isUndrawnCut {
			requester := from
			f.addIdleLink(f.trunkRoute(from, to, requester))
			drawn = append(drawn, link)
		}
	}
}

// listRestingLinks returns the sender and the receiver of each link that is drawn even without a message. Unless the
// protocol declares its links, they lead from each leader, candidate or coordinator to the members of its quorums.
func (f *frame) listRestingLinks(contents []*content) (links [][2]*host) {
	if f.subject.Links != nil {
		return f.links
	}

	for _, c := range contents {
		if !isCoordinating(c) || f.isClientGroup(c.host.group) || f.hidden.has(string(c.host.id)) {
			continue
		}
		for _, peer := range f.hosts {
			isQuorumMember := peer.group.role.Hub || (peer.group == c.host.group && peer.group == f.peers)
			if peer != c.host && isQuorumMember && f.storesCurrentKey(peer) && !f.hidden.has(string(peer.id)) {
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

// senderPrefixes returns the prefixes that save the user from tracing a label's link, longest first: "S1→S2:", and then
// only the end that is far from the label, as in "S1:" or "to S2:".
func (f *frame) senderPrefixes(r *Route) []string {
	both := r.from.name + "→" + r.to.name + ":"
	farEnd := r.from.name + ":"
	if r.leftwards { // the label is beside its sender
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
	const scissorsInset = 5 // the distance from the card, in points of the path

	for _, l := range f.pic.Links {
		isCut := l.isInRowLayout() && (f.cuts.has(l.from, l.to) || f.cuts.has(l.to, l.from))
		if l.Weight != Idle || !isCut || f.areSeparated(l.from, l.to) {
			continue
		}
		if isNamed := f.nameCutLane(&l.Route); isNamed {
			continue
		}

		point := len(l.Path) - 1 - scissorsInset
		if l.leftwards { // a reply's path starts at that card
			point = scissorsInset
		}
		f.addCutMark(&l.Route, max(0, min(point, len(l.Path)-1)))
	}
}

// nameCutLane writes a text such as "✂ S1–S2 cut" on a link that is cut in both directions, and reports whether it
// did. It does so only in a paused picture that highlights its last step.
func (f *frame) nameCutLane(r *Route) bool {
	if !f.highlightsLastStep || !f.cuts.has(r.from, r.to) || !f.cuts.has(r.to, r.from) {
		return false
	}

	line := Line{{Text: " " + cutMark + " " + r.from.name + "–" + r.to.name + " cut ", Style: Danger | Bold}}
	t, i := f.findPlace(r, line.Width(), restingPlace)
	if t == nil || isBesideLane(r, t) {
		return false
	}
	return f.addMark(Mark{Text: Text{t[i].x, t[i].y, line}, Target: Target{Host: r.From, Peer: r.To}})
}
