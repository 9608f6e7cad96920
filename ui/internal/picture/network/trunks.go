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

// requesterOf returns the host whose exchange m is drawn as part of. That is normally the sender of a request, or the
// receiver of a reply. Between a client and a server, it is always the client.
func (f *frame) requesterOf(m *engine.Message) *host {
	from, to := f.byID[m.From], f.byID[m.To]
	if f.isClientGroup(from.group) {
		return from
	}

	if f.isClientGroup(to.group) || f.lookOf(m).isReply {
		return to
	}

	// The receiver may have just reacted to m by sending a request back. Then m is drawn as part of that new exchange,
	// so that the two messages share one line instead of forming a loop.
	if f.isAnsweredByRequest(m) {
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
	isRequestToSender := func(sent *engine.Message) bool { return sent.To == m.From && !f.lookOf(sent).isReply }
	return slices.ContainsFunc(f.lastStep().Sent, isRequestToSender)
}

// assignTrunks numbers the trunks, the vertical lines that carry each server's requests to the other rows. A server
// normally keeps its number from the previous frame, so that moving labels do not jump.
func (f *frame) assignTrunks(contents []*content) {
	owners, busy := f.listTrunkOwners(contents)
	f.trunks = keepTrunks(f.plan.trunks, owners, busy)

	for _, h := range owners {
		hasMovingMessage := slices.Contains(busy, h)
		if f.needsNewTrunk(h, hasMovingMessage) {
			f.trunks[h] = f.lowestFreeTrunk(h)
		}
	}
	f.plan.trunks = f.trunks // for the next frame
}

// needsNewTrunk reports whether a server should take the lowest free trunk. Trunks are the numbered vertical lines
// that carry the servers' requests. Each side of a partition numbers its trunks separately.
func (f *frame) needsNewTrunk(h *host, hasMovingMessage bool) bool {
	current, hasTrunk := f.trunks[h]
	if !hasTrunk {
		return true
	}
	if f.isTrunkTakenOnSideOf(h, current) { // two servers can have the same number after a partition heals
		return true
	}
	if hasMovingMessage { // the message's label would jump
		return false
	}

	// The wall that shows a partition may hide the links of all trunks but the first, so that one is preferred.
	isPartitioned := f.sides != nil
	return isPartitioned && !f.isTrunkTakenOnSideOf(h, firstTrunk)
}

// keepTrunks returns the hosts that keep their vertical line (trunk) from the previous frame, each with the line's
// number. needed lists the hosts that still need a line, and busy those with a message moving on it.
func keepTrunks(previous map[*host]int, needed, busy []*host) map[*host]int {
	kept := map[*host]int{}
	for h, number := range previous {
		if slices.Contains(needed, h) {
			kept[h] = number
		}
	}

	// The numbers should run from 0 without gaps. From {A: 0, C: 2}, drop C, so that the caller can give it 1.
	// A busy host stays, because its message would jump.
	count := len(kept)
	maps.DeleteFunc(kept, func(h *host, number int) bool { return number >= count && !slices.Contains(busy, h) })
	return kept
}

// listTrunkOwners returns the servers that need a trunk, the vertical line for their requests and the replies. It
// may list a server several times. busy lists those of them that have a moving message.
func (f *frame) listTrunkOwners(contents []*content) (owners, busy []*host) {
	// Clients share one fixed line, and so do the links of a replication chain, so neither needs a trunk.
	addRequesterOf := func(m *engine.Message, isMoving bool) {
		if f.areChained(f.byID[m.From], f.byID[m.To]) {
			return
		}
		if requester := f.requesterOf(m); !f.isClientGroup(requester.group) {
			owners = append(owners, requester)
			if isMoving {
				busy = append(busy, requester)
			}
		}
	}

	// A leader or a coordinator has its links drawn even without messages.
	for _, c := range contents {
		if isCoordinating(c) && !f.hasChain && !f.isClientGroup(c.host.group) {
			owners = append(owners, c.host)
		}
	}

	for _, inFlight := range f.traffic {
		addRequesterOf(inFlight.Message, inFlight.isMoving())
	}

	for _, step := range f.recent {
		if f.stillShowsMessageOf(step) {
			addRequesterOf(step.Taken, false)
		}
	}
	return owners, busy
}

// stillShowsMessageOf reports whether the message that a recent step delivered or dropped may still be drawn. It may
// while the step is fresh, or while the note on the receiver's card shows a decision from that step.
func (f *frame) stillShowsMessageOf(s recentStep) bool {
	if s.Taken == nil { // the step took no message out of the network
		return false
	}

	receiver := f.byID[s.Taken.To]
	note := &f.notes[receiver.index]
	return s.fresh || note.step == s.Step
}

// isCoordinating reports whether a card shows its host as a live leader, or as running a round: an election, a ballot
// or a request. A card shows a round by its colour, so a round whose owner has no colour does not count.
func isCoordinating(c *content) bool {
	showsRound := c.hasActiveRound && c.hue != Plain
	return !c.down && (c.leads || showsRound)
}

// ensureTrunk returns the number of a host's trunk, the vertical line that carries its requests. It assigns a number
// if the host has none yet. All clients share one trunk.
func (f *frame) ensureTrunk(h *host) int {
	if f.isClientGroup(h.group) {
		return clientTrunk
	}

	trunk, hasTrunk := f.trunks[h]
	if !hasTrunk {
		trunk = f.lowestFreeTrunk(h)
		f.trunks[h] = trunk
	}
	return trunk
}

// lowestFreeTrunk returns the lowest number that a server's vertical line (trunk) can have without overlapping another.
func (f *frame) lowestFreeTrunk(h *host) int {
	trunk := firstTrunk
	for f.isTrunkTakenOnSideOf(h, trunk) {
		trunk++
	}
	return trunk
}

// isTrunkTakenOnSideOf reports whether a host other than h uses the vertical line (trunk) with this number. Hosts on
// different sides of a partition's wall can share a number, because their lines do not meet.
func (f *frame) isTrunkTakenOnSideOf(h *host, trunk int) bool {
	if f.hasChain && trunk == firstTrunk { // reserved for the links of a replication chain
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

// newTrunkLink describes the link for a message between two cards in the row layout. requester is the end that started
// the exchange. A request and its reply share one line, from the link's owner to its peer, with the labels beside the
// peer. A reply travels that line in reverse.
func (f *frame) newTrunkLink(from, to, requester *host) trunkLink {
	link := trunkLink{chained: f.areChained(from, to), severed: f.areSeparated(from, to)}

	var isReply bool
	if link.chained { // a replication chain has one vertical line (trunk), on which requests go down and replies go up
		link.trunk = firstTrunk
		isReply = f.boxes[from.index].Y > f.boxes[to.index].Y
	} else { // each requester has its own trunk
		link.trunk = f.ensureTrunk(requester)
		isReply = from != requester
	}

	// A reply has its label beside its sender. A message that a partition blocks gets no further than its sender, so
	// it is drawn like a reply.
	link.isReversed = isReply || link.severed
	if link.isReversed {
		link.owner, link.peer = to, from
	} else {
		link.owner, link.peer = from, to
	}
	return link
}

// laneRow returns the y at which a link enters a card from a trunk, one of the numbered vertical lines at its left.
// Each trunk gets a different row of the card, so that labels do not collide. The rows wrap around on a short card.
// Trunk -1 belongs to the clients.
//
//	ordinary card    in a table         in a replication chain
//	-1 ──╭────╮          0 ── A soup    -1 ──╭────╮
//	 0 ──│ S2 │      -1, 1 ──   salad    0 ──│ S2 │
//	 1 ──╰────╯          2 ──           exit ╰────╯
func (p *plan) laneRow(card Rect, trunk int) int {
	isInTable := p.hasTable && card.Y > p.heading.Y // the clients are above the table's heading
	if isInTable {
		return card.Y + abs(trunk)%card.H
	}

	middleRow := (card.H - 1) / 2
	row := middleRow + trunk
	if p.hasChain && trunk > firstTrunk { // skip the chain's exit to the next card
		row++
	}
	return card.Y + (row+card.H)%card.H
}

// mainRow returns the y at which a single link meets a card: the card's middle line or, in a table, its top line.
func (p *plan) mainRow(card Rect) int { return p.laneRow(card, firstTrunk) }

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
	path := straightPath(Point{float64(2*f.firstLaneColumn() + 1), y}, Point{float64(2*box.X - 1), y})
	if r.leftwards {
		slices.Reverse(path)
	}
	return path
}

// newTrunkRoute returns the route for a link in the row layout, with its lanes: the rows in which its labels can go.
// The main lane is on the link itself. The spare lanes are used if the main one is taken.
//
//	      ╭─────────────── owner
//	trunk │  spare lane   ╭──────╮
//	      ╰─ main lane ───│ peer │
//	         spare lane   ╰──────╯
func (p *plan) newTrunkRoute(link trunkLink) *Route {
	peer := p.boxes[link.peer.index]
	mainLaneY := p.laneRow(peer, link.trunk)
	entry := cell{peer.X, mainLaneY}
	r := p.newBracketRoute(link, entry)

	trunkX := p.trunkColumn(link.trunk)
	leftLimit := p.gutter.X
	overhang := trunkX - leftLimit // a long label may extend this far to the left of the trunk
	laneYs := append([]int{mainLaneY}, otherRows(peer, mainLaneY)...)
	r.setLanes(trunkX, entry.x, overhang, laneYs...)

	if link.isReversed {
		return r.reversed()
	}
	return r
}

// newBracketRoute returns a route from the card of the link's owner to the cell entry, by way of a numbered vertical
// line (the trunk). The route's Port is drawn heavy, to show who owns the trunk.
//
//	┍━━ owner    (━━ is the Port)
//	│
//	╰── entry
func (p *plan) newBracketRoute(link trunkLink, entry cell) *Route {
	// Routes in the row layout are recognized by having a Port. To hide one, it is reduced to a single point.
	invisible := func(port Path) Path { return port[:1] }

	trunkName := itoa(link.trunk) // routes with the same name are drawn joined, and others cross
	trunkX := p.trunkColumn(link.trunk)
	entryCorner := cell{trunkX, entry.y}
	if link.severed { // a partition leaves only the last stretch
		r := newSquareRoute(trunkName, entryCorner, entry)
		r.Port = invisible(r.Path)
		return r
	}

	exit := p.exitCell(link)
	exitCorner := cell{trunkX, exit.y}
	r := newSquareRoute(trunkName, exit, exitCorner, entryCorner, entry)
	r.Port = straightPath(exitCorner.centre(), exit.centre())

	// All clients share one trunk, and so do all links of a replication chain. Such a trunk has no owner to show.
	isSharedTrunk := link.trunk == clientTrunk || link.chained
	if isSharedTrunk {
		r.Port = invisible(r.Port)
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
		return cell{card.X, p.mainRow(card)}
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

// misleadingPlaces returns where the label of a route in the row layout must not be. Each link runs down a vertical
// line (trunk), and then along a horizontal line (lane) into a card. Left of minX, the label would cover the trunks.
// In otherLaneYs, it would seem to belong to another link. Other routes have no such restrictions.
func (f *frame) misleadingPlaces(r *Route, labelWidth int) (minX int, otherLaneYs []int) {
	if !r.isInRowLayout() || !r.hasLane() {
		return 0, nil
	}
	ownLane := r.lanes[0]

	// A request and its reply both have their labels beside the card of the host that answers.
	card := f.boxes[r.to.index]
	if r.leftwards {
		card = f.boxes[r.from.index]
	}

	// Any trunk's owner may send to that host, so each trunk has a lane reserved there.
	for _, trunk := range f.trunks {
		if y := f.plan.laneRow(card, trunk); y != ownLane.y {
			otherLaneYs = append(otherLaneYs, y)
		}
	}

	afterTrunks := f.firstLaneColumn()
	rightAligned := ownLane.right - labelWidth
	minX = min(afterTrunks, rightAligned) // a label may cover trunks if it cannot fit otherwise
	return minX, otherLaneYs
}

// addTrunks draws the links of the row layout that are visible even while no message travels on them.
func (f *frame) addTrunks(contents []*content) {
	links := f.listRestingLinks(contents)
	if f.highlightsLastStep {
		links = f.omitDistractingLinks(links)
	}

	for _, link := range links {
		from, to := link[0], link[1]
		requester := from
		f.addIdleLink(f.trunkRoute(from, to, requester))
	}
}

// omitDistractingLinks returns the idle links that are still worth drawing while the picture highlights its last
// step. Each link is a sender and a receiver. If the links would cross each other, it keeps only those that a network
// fault has cut, because the picture must still show that fault.
func (f *frame) omitDistractingLinks(links [][2]*host) (kept [][2]*host) {
	// Each sender has its own vertical line (trunk), which the other senders' links must cross. The links of a
	// replication chain only join neighbours, and cross nothing.
	wouldCross := len(f.trunks) > 1 && !f.hasChain

	for _, link := range links {
		from, to := link[0], link[1]
		if f.areSeparated(from, to) { // the partition's wall already shows this cut
			continue
		}

		if wouldCross {
			isCut := f.cuts.has(from, to) || f.cuts.has(to, from)
			isShownByReverseLink := slices.Contains(kept, [2]*host{to, from})
			if !isCut || isShownByReverseLink {
				continue
			}
		}
		kept = append(kept, link)
	}
	return kept
}

// listRestingLinks returns the sender and the receiver of each link that is drawn even without a message. Unless the
// protocol declares its links, they lead from each leader, candidate or coordinator to the members of its quorums.
func (f *frame) listRestingLinks(contents []*content) (links [][2]*host) {
	if f.subject.Links != nil {
		return f.links // the declared links, resolved to visible hosts
	}

	for _, c := range contents {
		if !isCoordinating(c) || f.isClientGroup(c.host.group) || f.hidden.has(string(c.host.id)) {
			continue
		}
		for _, peer := range f.hosts {
			if peer != c.host && f.isQuorumMember(peer, c.host) && !f.hidden.has(string(peer.id)) {
				links = append(links, [2]*host{c.host, peer})
			}
		}
	}
	return links
}

// isQuorumMember reports whether h is one of the hosts from which a coordinator collects its quorums. In a key-value
// store, only the replicas of the current key are.
func (f *frame) isQuorumMember(h, coordinator *host) bool {
	isAcceptorOrReplica := h.group.role.Hub
	arePeers := h.group == f.peers && coordinator.group == f.peers // such as two Raft servers
	return (isAcceptorOrReplica || arePeers) && f.storesCurrentKey(h)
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

	// Requests are drawn moving right, and replies left. A message that a partition blocks points left in either case.
	requester := r.from
	isReply := r.leftwards && !f.areSeparated(r.from, r.to)
	if isReply {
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

// markCutLinks marks each cut link in the row layout, unless a partition already separates its ends. It uses words if
// there is room. Otherwise it draws scissors near the card of the host that receives the link's requests.
func (f *frame) markCutLinks() {
	const scissorsInset = 5 // the distance from that card, in points of the path

	for _, l := range f.pic.Links {
		if l.Weight != Idle { // it is drawn over an idle link, which gets the mark
			continue
		}

		isCut := l.isInRowLayout() && (f.cuts.has(l.from, l.to) || f.cuts.has(l.to, l.from))
		if !isCut || f.areSeparated(l.from, l.to) {
			continue
		}
		if f.labelCutLink(&l.Route) {
			continue
		}

		// A request's path ends at that card, and a reply's path starts there.
		point := len(l.Path) - 1 - scissorsInset
		if l.leftwards {
			point = scissorsInset
		}
		f.addCutMark(&l.Route, max(0, min(point, len(l.Path)-1)))
	}
}

// labelCutLink writes a text such as "✂ S1–S2 cut" on a link that is cut in both directions, and reports whether it
// did. It does so only in a paused picture that highlights its last step.
func (f *frame) labelCutLink(r *Route) bool {
	a, b := r.from, r.to
	isCutBothWays := f.cuts.has(a, b) && f.cuts.has(b, a)
	if !f.highlightsLastStep || !isCutBothWays {
		return false
	}

	// The text goes where a message would rest. It must be on the link itself: a row above or below, it could be
	// taken for another link's.
	line := Line{{Text: " " + cutMark + " " + a.name + "–" + b.name + " cut ", Style: Danger | Bold}}
	at, found := f.findFixedPlace(r, line.Width(), restingPlace)
	if !found || r.isBesideLane(at) {
		return false
	}
	return f.addMark(Mark{Text: Text{at.x, at.y, line}, Target: Target{Host: a.id, Peer: b.id}})
}
