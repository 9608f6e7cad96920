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

// addFootnote adds a line about the whole network, near the middle of its bottom edge. Of several forms,
// it takes the first that is below the links of columns or outside a triangle's channel, or else the last.
func (f *frame) addFootnote(forms ...Line) {
	if f.plan.shape == rowShape {
		f.addGutterNote(forms, false)
		return
	}

	bottom := 0
	for _, s := range f.plan.slots {
		bottom = max(bottom, s.Y+s.H)
	}

	for i, line := range forms {
		isShortest := i == len(forms)-1
		accept := func(r Rect) bool {
			return f.plan.area.encloses(r) && (isShortest || r.Y >= f.plan.channel.Y+f.plan.channel.H)
		}
		isBelowLinks := func(r Rect) bool { return r.Y >= bottom-1 && accept(r) }

		at, found := f.room.findNear(f.plan.area.W/2, bottom, line.Width(), isBelowLinks)
		if !found && (isShortest || f.plan.shape != columnShape) {
			at, found = f.room.findNear(f.plan.area.W/2, bottom, line.Width(), accept)
		}
		if found {
			f.addMark(Mark{Text: Text{at.x, at.y, line}})
			return
		}
	}
}

// addGutterNote adds a line about the whole network below the rows, or else in the gutter, on the lowest
// row that has none of the first lanes or, with avoidsLinks, no link at all. It reports whether there was room.
func (f *frame) addGutterNote(forms []Line, avoidsLinks bool) bool {
	gutter := f.plan.gutter
	left := gutter.X
	if avoidsLinks {
		left = f.firstLaneColumn()
	}

	for y := gutter.H - 1; y >= 0; y-- {
		isLane := slices.ContainsFunc(f.boxes, func(box Rect) bool {
			return box.contains(box.X, y) && (y == f.plan.laneRow(box, 0) || y == f.plan.laneRow(box, clientTrunk))
		})
		if avoidsLinks {
			isLane = slices.ContainsFunc(f.pic.Links, func(l Link) bool { return l.Port != nil && l.endsInRow(y) })
		}

		for _, line := range forms {
			x := gutter.X + gutter.W - 1 - line.Width()
			if !isLane && x >= left && f.addMark(Mark{Text: Text{x, y, line}}) {
				return true
			}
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

// addLinks adds the links that are shown at rest.
func (f *frame) addLinks() {
	for i, a := range f.hosts {
		for _, b := range f.hosts[:i] {
			isCut := f.cuts.has(a, b) && f.cuts.has(b, a)
			if f.isPermanent(a, b) && !isCut && !f.isUnusedTrunk(a) && !f.isUnusedTrunk(b) {
				f.addIdleLink(f.route(b, a))
			}
		}
	}
}

// isUnusedTrunk reports whether a host in columns has no work, so that its links would only cross those in focus.
func (f *frame) isUnusedTrunk(h *host) bool {
	hasTrunk := f.plan.shape == columnShape && !h.group.role.Hub && len(h.group.hosts) > 1
	return f.hasFocus && hasTrunk && !f.contents[h.index].campaigns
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

// addIdleLink adds a route at rest, unless the picture has it.
func (f *frame) addIdleLink(r *Route) {
	a, b := r.from, r.to
	isTrunk := r.Port != nil
	servesBothWays := !f.areSeparated(a, b) // at a partition, each end has a stub of its own
	isSame := func(l Link) bool {
		hasSameEnds := (l.from == a && l.to == b) || (servesBothWays && l.from == b && l.to == a)
		return l.Weight == Idle && hasSameEnds && (!isTrunk || l.Trunk == r.Trunk)
	}
	if slices.ContainsFunc(f.pic.Links, isSame) {
		return
	}

	isCut := f.cuts.has(a, b) && f.cuts.has(b, a)
	hasDownEnd := f.Eyes == nil && !(f.World.HostUp(a.id) && f.World.HostUp(b.id))
	broken := isCut || hasDownEnd
	f.pic.Links = append(f.pic.Links, Link{*r, f.idleStyle(r, broken), Idle, broken})
	if isTrunk {
		return
	}

	if back := f.plan.route(b, a); back.Trunk != r.Trunk { // each direction has a lane of its own
		f.pic.Links = append(f.pic.Links, Link{*back, Faint, Idle, broken})
	}
}

// maxBrightLinks is the number of links that a busy card keeps in its colour while nothing travels on them.
const maxBrightLinks = 3

// idleStyle returns the style of a link at rest. A trunk and its lanes have the colour of their card, by
// which the eye follows them through crossings.
func (f *frame) idleStyle(r *Route, broken bool) Style {
	a, b := r.from, r.to
	if f.hasFocus && !f.areChained(a, b) {
		return Faint
	}
	if r.Port != nil && !broken {
		return f.trunkStyle(r, Faint)
	}
	if broken || f.plan.shape != columnShape || !f.isPermanent(a, b) || f.hasLeaders() {
		return Faint
	}

	// Between columns, a link has the colour of the end that makes requests, such as a proposer.
	if isHub(a.group, b.group) {
		a, b = b, a
	}
	isInUse := slices.ContainsFunc(f.traffic, func(m message) bool { return (m.from == a && m.to == b) || (m.from == b && m.to == a) })
	if !isInUse && (len(b.group.hosts) > maxBrightLinks || !f.contents[a.index].campaigns) {
		return Faint
	}
	return cmp.Or(f.hues[a.nodes[0]], Faint)
}

// lightLink draws a part of a route in a colour.
func (f *frame) lightLink(r *Route, path Path, style Style, weight Weight) {
	if f.areSeparated(r.from, r.to) && weight != Selected {
		return
	}
	part := *r
	part.Path = path
	if r.Port != nil && style != Good && style != Select {
		style = f.trunkStyle(r, style)
	}
	broken := (f.Eyes == nil && !f.World.HostUp(r.To)) || (r.Port != nil && f.cuts.has(r.from, r.to))
	f.pic.Links = append(f.pic.Links, Link{part, style, weight, broken && r.Square})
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
