package network

import "slices"

// maxMeshedPeers is the size up to which a ring shows all of its links. A larger one shows those
// between neighbours, and the others while they are in use.
const maxMeshedPeers = 5

// maxIdleLinks is the number of links between two columns up to which they are shown at rest.
const maxIdleLinks = 30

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
	f.pic.Marks = append(f.pic.Marks, m)
	return true
}

// addLinks adds the links that are shown at rest.
func (f *frame) addLinks() {
	f.cuts = f.cutsOf(f.World)
	if f.Eyes != nil {
		f.cuts = f.newCutMatrix()
	}
	for i, a := range f.hosts {
		for _, b := range f.hosts[:i] {
			if f.isPermanent(a, b) && !(f.cuts.has(a, b) && f.cuts.has(b, a)) {
				f.addIdleLink(b, a)
			}
		}
	}
}

// isPermanent reports whether the link between two hosts is shown even if nothing travels on it.
func (f *frame) isPermanent(a, b *host) bool {
	ga, gb := a.group, b.group
	if f.ring != nil {
		apart := abs(slices.Index(ga.hosts, a) - slices.Index(ga.hosts, b))
		return ga == f.ring && gb == f.ring && (len(ga.hosts) <= maxMeshedPeers || apart == 1 || apart == len(ga.hosts)-1)
	}
	if !f.plan.columns || abs(slices.Index(f.groups, ga)-slices.Index(f.groups, gb)) != 1 {
		return false
	}
	return (len(ga.hosts)*len(gb.hosts) <= maxIdleLinks || f.plan.isSquare(a, b)) &&
		(ga.role.Hub || gb.role.Hub || len(f.talks) == 0 || f.talks[[2]*group{ga, gb}])
}

// addIdleLink adds the link between two hosts, unless the picture has it.
func (f *frame) addIdleLink(a, b *host) {
	if slices.ContainsFunc(f.pic.Links, func(l Link) bool {
		return l.Weight == Idle && (l.From == a.id && l.To == b.id || l.From == b.id && l.To == a.id)
	}) {
		return
	}
	broken := f.cuts.has(a, b) && f.cuts.has(b, a) || f.Eyes == nil && !(f.World.HostUp(a.id) && f.World.HostUp(b.id))
	f.pic.Links = append(f.pic.Links, Link{*f.plan.route(a, b), Faint, Idle, broken})
}

// lightLink draws the points of a route from first to last in a colour.
func (f *frame) lightLink(r *Route, first, last int, style Style, weight Weight) {
	part := *r
	part.Path = r.Path[max(0, first) : min(last, len(r.Path)-1)+1]
	f.pic.Links = append(f.pic.Links, Link{Route: part, Style: style, Weight: weight})
}
