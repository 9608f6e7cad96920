package network

import (
	"math"
	"slices"
)

// minPathLength is the number of points below which a link rather goes round the side of its cards.
const minPathLength = 4

// route returns the way from one card to another.
func (p *plan) route(from, to *host) *Route {
	if r := p.routes[[2]*host{from, to}]; r != nil {
		return r
	}
	r := &Route{From: from.id, To: to.id}
	if a, b := p.boxes[from.index], p.boxes[to.index]; a.X > b.X || a.X == b.X && a.Y > b.Y {
		back := p.route(to, from)
		r.Path, r.Square = slices.Clone(back.Path), back.Square
		slices.Reverse(r.Path)
	} else {
		r.Path, r.Square = p.findPath(from, to)
	}
	p.routes[[2]*host{from, to}] = r
	return r
}

// findPath returns a path from left to right that passes as few other cards as possible.
func (p *plan) findPath(left, right *host) (best Path, square bool) {
	a, b := p.boxes[left.index], p.boxes[right.index]
	least := math.Inf(1)
	try := func(path Path, cost float64, isSquare bool) {
		path = slices.DeleteFunc(path, func(at Point) bool { return a.contains(at.Cell()) || b.contains(at.Cell()) })
		if len(path) < minPathLength {
			cost += 20
		}
		cost += p.obstruction(path, left, right)
		if cost < least && len(path) > 1 {
			best, square, least = path, isSquare, cost
		}
	}
	if p.columns && a.X+a.W < b.X {
		try(p.columnPath(left, right), 0, p.isSquare(left, right))
	}
	from, to := a.centre(), b.centre()
	dx, dy := to.X-from.X, to.Y-from.Y
	length := max(1, math.Hypot(dx, dy))
	for _, bend := range []float64{0, 12, -12, 24, -24, 36, -36, 52, -52, 72, -72} {
		if cost := math.Abs(bend) / 6; cost < least {
			nx, ny := -dy/length*bend, dx/length*bend
			try(curve(from, Point{from.X + dx/3 + nx, from.Y + dy/3 + ny}, Point{from.X + dx*2/3 + nx, from.Y + dy*2/3 + ny}, to), cost, false)
		}
	}
	if best == nil { // the cards touch
		best = Path{from, to}
	}
	return best, square
}

// obstruction returns the cost of the points of a path that are outside the picture or under a third
// card.
func (p *plan) obstruction(path Path, left, right *host) (cost float64) {
	for _, at := range path {
		x, y := at.Cell()
		if x < 0 || y < 0 || x >= p.w || y >= p.h {
			cost += 3
		}
		for i, s := range p.slots {
			if !p.columns { // keep a cell's distance; between columns, links must pass closely
				s.X, s.W = s.X-1, s.W+2
			}
			if i != left.index && i != right.index && s.contains(x, y) {
				cost += 2
			}
		}
	}
	return cost
}

// docksAt reports whether the messages between two columns rest beside a, not b. They rest at the
// larger column, where each link has a row of its own.
func docksAt(a, b *host) bool {
	na, nb := len(a.group.hosts), len(b.group.hosts)
	return na > nb || na == nb && a.group.role.Hub
}

// columnPath returns the link between two columns. It runs level where its chips rest.
func (p *plan) columnPath(left, right *host) Path {
	a, b := p.boxes[left.index], p.boxes[right.index]
	from, to := Point{float64((a.X + a.W) * 2), p.portOf(left, right)}, Point{float64(b.X*2) - 1, p.portOf(right, left)}
	if p.isSquare(left, right) {
		return p.elbowPath(from, to, left, right)
	}
	level := max(0, min((to.X-from.X)*0.5, to.X-from.X-20))
	bend := func(a, b Point) Path {
		return curve(a, Point{a.X + (b.X-a.X)*0.4, a.Y}, Point{b.X - (b.X-a.X)*0.5, b.Y}, b)
	}
	level = math.Floor(level)
	if docksAt(left, right) {
		return append(straight(from, Point{from.X + level, from.Y}), bend(Point{from.X + level + 1, from.Y}, to)...)
	}
	return append(bend(from, Point{to.X - level - 1, to.Y}), straight(Point{to.X - level, to.Y}, to)...)
}

// portOf returns the height at which the link to another host leaves a card.
func (p *plan) portOf(h, other *host) float64 {
	box, i, links := p.boxes[h.index], slices.Index(other.group.hosts, other), len(other.group.hosts)
	rows := box.H
	if p.slots[h.index].framed && rows-2 >= links {
		rows -= 2
	}
	if links > rows && !p.isSquare(h, other) {
		return float64(box.Y*4) + 2 + float64(i*(box.H*4-4))/float64(links-1)
	}
	return float64((box.Y+(box.H-rows)/2+(2*i+1)*rows/(2*links))*4) + 1.5
}

// elbowPath returns a link of right angles. Each card of the smaller column has its own trunk, as far
// as the gap allows.
func (p *plan) elbowPath(from, to Point, left, right *host) Path {
	owner, gap := left, int(to.X-from.X+1)/2
	if docksAt(left, right) {
		owner = right
	}
	step := 1
	if gap >= 16+2*len(owner.group.hosts) {
		step = 2
	}
	offset := float64(2 * min(step+step*slices.Index(owner.group.hosts, owner), gap/2))
	middle := float64((p.boxes[owner.index].Y+p.boxes[owner.index].H/2)*4) + 1.5
	x := from.X + offset + 1
	if owner == left {
		from.Y = middle
	} else {
		x, to.Y = to.X-offset, middle
	}
	return slices.Compact(slices.Concat(straight(from, Point{x, from.Y}), straight(Point{x, from.Y}, Point{x, to.Y}), straight(Point{x, to.Y}, to)))
}

// straight returns the points of a horizontal or vertical line.
func straight(from, to Point) (path Path) {
	steps := math.Round(max(math.Abs(to.X-from.X), math.Abs(to.Y-from.Y)))
	for i := range int(steps) {
		path = append(path, Point{from.X + (to.X-from.X)*float64(i)/steps, from.Y + (to.Y-from.Y)*float64(i)/steps})
	}
	return append(path, to)
}

// curve returns a cubic Bézier curve as a line that is one dot thick.
func curve(a, b, c, d Point) (path Path) {
	dotDistance := func(p, q Point) float64 {
		return max(math.Abs(math.Floor(p.X)-math.Floor(q.X)), math.Abs(math.Floor(p.Y)-math.Floor(q.Y)))
	}
	steps := 4 + 3*int(math.Abs(d.X-a.X)+math.Abs(d.Y-a.Y)+math.Abs(b.X-a.X)+math.Abs(b.Y-a.Y))
	for i := range steps + 1 {
		t := float64(i) / float64(steps)
		u := 1 - t
		wa, wb, wc, wd := u*u*u, 3*u*u*t, 3*u*t*t, t*t*t
		at := Point{wa*a.X + wb*b.X + wc*c.X + wd*d.X, wa*a.Y + wb*b.Y + wc*c.Y + wd*d.Y}
		switch n := len(path); {
		case n > 0 && dotDistance(at, path[n-1]) == 0:
		case n > 1 && dotDistance(at, path[n-2]) <= 1:
			path[n-1] = at // cuts the corner
		default:
			path = append(path, at)
		}
	}
	return path
}
