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

// ownerOf returns the host on whose trunk a message travels.
func (f *frame) ownerOf(m *engine.Message) *host {
	from, to := f.byID[m.From], f.byID[m.To]
	if !f.isClientGroup(from.group) && (f.isClientGroup(to.group) || f.lookOf(m).reply || f.isAnsweredByRequest(m)) {
		return to
	}
	return from
}

// isAnsweredByRequest reports whether the last step took a message, and sent its sender a request in turn.
// The two then share a trunk, instead of forming a loop.
func (f *frame) isAnsweredByRequest(m *engine.Message) bool {
	if !f.hasFocus || f.recent[0].Taken != m {
		return false
	}
	return slices.ContainsFunc(f.recent[0].Sent, func(sent *engine.Message) bool { return sent.To == m.From && !f.lookOf(sent).reply })
}

// assignTrunks gives a trunk to each host that needs one. A host keeps the trunk that it had in the last
// frame, so that no label jumps. One that is further out than it need be moves in when nothing moves on it.
func (f *frame) assignTrunks(contents []*content) {
	owners, busy := f.listTrunkOwners(contents)

	f.trunks = map[*host]int{}
	maps.Copy(f.trunks, f.plan.trunks)
	maps.DeleteFunc(f.trunks, func(h *host, _ int) bool { return !slices.Contains(owners, h) })
	kept := len(f.trunks)
	maps.DeleteFunc(f.trunks, func(h *host, trunk int) bool { return trunk >= kept && !slices.Contains(busy, h) })

	for _, h := range owners {
		// In a partition, a wall may hide all lanes but the first. After it, two hosts may have the same trunk.
		canMoveIn := f.sides != nil && !slices.Contains(busy, h) && !f.isTrunkTaken(0, h)
		if canMoveIn || f.isTrunkTaken(f.trunks[h], h) {
			delete(f.trunks, h)
		}
		f.trunkOf(h)
	}
	f.plan.trunks = f.trunks
}

// listTrunkOwners returns the servers that need a trunk, with repeats, and those on whose trunk a message moves.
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
		if m.progress >= 0 {
			busy = append(busy, f.ownerOf(m.Message))
		}
	}

	// A message that has arrived is drawn while it is new, or while its receiver's card shows what it caused.
	for _, s := range f.recent {
		if s.Taken == nil || f.areChained(f.byID[s.Taken.From], f.byID[s.Taken.To]) {
			continue
		}
		if s.fresh || f.notes[f.byID[s.Taken.To].index].step == s.Step {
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

// isTrunkTaken reports whether another host has a trunk. Hosts with a wall between them can have the same.
func (f *frame) isTrunkTaken(trunk int, h *host) bool {
	if f.hasChain && trunk == 0 {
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

// trunkRoute returns the route between two hosts on the trunk of one of them.
func (f *frame) trunkRoute(from, to, owner *host) *Route {
	link := trunkLink{owner: from, peer: to, chained: f.areChained(from, to), severed: f.areSeparated(from, to)}
	if link.chained {
		link.back = f.boxes[from.index].Y > f.boxes[to.index].Y
	} else {
		link.trunk = f.trunkOf(owner)
		link.back = from != owner
	}

	// A message that cannot cross a partition stays in front of its sender, as a reply does.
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

// laneRow returns the row in which a trunk meets a card. The first trunk has the middle row, and the
// clients have the one above. In a table, the first has the row of the name, and the clients the one below.
func (p *plan) laneRow(box Rect, trunk int) int {
	if p.hasTable && box.Y > p.heading.Y {
		return box.Y + abs(trunk)%box.H
	}
	if p.hasChain && trunk > 0 { // the chain leaves by the bottom row
		trunk++
	}
	return box.Y + ((box.H-1)/2+trunk+box.H)%box.H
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

// newTrunkRoute returns the way from the owner's card out to its trunk, along that, and in to the peer's card.
func (p *plan) newTrunkRoute(link trunkLink) *Route {
	source, target := p.boxes[link.owner.index], p.boxes[link.peer.index]
	x := p.trunkColumn(link.trunk)
	port := p.laneRow(source, max(0, link.trunk)) // the row in which it leaves the owner
	y := p.laneRow(target, link.trunk)
	if link.chained {
		port = source.Y + source.H - 1
	}

	r := newSquareRoute(itoa(link.trunk), cell{source.X, port}, cell{x, port}, cell{x, y}, cell{target.X, y})
	r.Port = straight(cell{x, port}.centre(), cell{source.X, port}.centre())
	if link.severed {
		r = newSquareRoute(r.Trunk, cell{x, y}, cell{target.X, y})
		r.Port = r.Path
	}
	if link.trunk == clientTrunk || link.severed || link.chained { // no single host owns these, so none is drawn heavy
		r.Port = r.Port[:1]
	}

	r.setLanes(x, target.X, x-p.gutter.X, append([]int{y}, otherRows(target, y)...)...)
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

// misleadingPlaces returns where a label between rows must not be. Left of the column it would cover a trunk
// although it need not, and in the rows it would seem to be on the lane of another trunk.
func (f *frame) misleadingPlaces(r *Route, width int) (column int, rows []int) {
	if r.Port == nil || r.lanes == nil {
		return 0, nil
	}

	box := f.boxes[r.to.index]
	if r.leftwards {
		box = f.boxes[r.from.index]
	}
	for _, trunk := range f.trunks {
		if y := f.plan.laneRow(box, trunk); y != r.lanes[0].y {
			rows = append(rows, y)
		}
	}
	return min(f.firstLaneColumn(), r.lanes[0].right-width), rows
}

// addTrunks draws the declared links, or else the lanes from each host that broadcasts to those that it addresses.
func (f *frame) addTrunks(contents []*content) {
	// A second trunk would cross the first, so then only the links in use are drawn.
	if f.hasFocus && !f.hasChain && len(f.trunks) > 1 && !slices.Contains(f.cuts.cut, true) {
		return
	}

	if f.subject.Links != nil {
		for _, link := range f.links {
			f.addIdleLink(f.trunkRoute(link[0], link[1], link[0]))
		}
		return
	}

	for _, c := range contents {
		if !isBroadcasting(c) || f.isClientGroup(c.host.group) || f.hidden.has(string(c.host.id)) {
			continue
		}
		for _, peer := range f.hosts {
			isAddressed := peer.group.role.Hub || (peer.group == c.host.group && peer.group == f.peers)
			if peer != c.host && isAddressed && f.isInvolved(peer) && !f.hidden.has(string(peer.id)) {
				f.addIdleLink(f.trunkRoute(c.host, peer, c.host))
			}
		}
	}
}

// trunkStyle returns the style of a link between rows: the colour of the trunk's owner, by which the eye
// follows it, or else the given one. A denial does not turn a whole trunk red.
func (f *frame) trunkStyle(r *Route, other Style) Style {
	if f.areChained(r.from, r.to) {
		return Hue0
	}
	if other == Danger {
		other = Muted
	}
	owner := r.from
	if r.leftwards && !f.areSeparated(r.from, r.to) {
		owner = r.to
	}
	return cmp.Or(f.contents[owner.index].hue, other)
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

// addCutLanes marks each link between rows that is cut within a side: in words if its lane is free, and else
// with scissors in front of the card.
func (f *frame) addCutLanes() {
	const scissorsInset = 5 // in dots

	for _, l := range f.pic.Links {
		isCut := l.Port != nil && (f.cuts.has(l.from, l.to) || f.cuts.has(l.to, l.from))
		if l.Weight != Idle || !isCut || f.areSeparated(l.from, l.to) || f.nameCutLane(&l.Route) {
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
