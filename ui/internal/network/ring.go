package network

import (
	"math"
	"slices"
)

// ringCandidates returns arrangements with the peers in a circle, for several card widths.
func (a *arranger) ringCandidates() (candidates []arrangement) {
	for _, gaps := range []int{44, 34, 26, 18, 12} {
		widths := a.shareWidth(a.groups, a.w-2-gaps, a.ring)
		for _, spacing := range []int{3, 2, 1, 0} {
			candidates = append(candidates, a.arrangeEllipse(widths, spacing))
		}
		for _, height := range []int{6, 5, 4, 3, 2, 1} {
			candidates = append(candidates, a.arrangePerimeter(widths, height))
		}
	}
	if len(a.hosts) > seats {
		return candidates
	}
	for peerWidth := a.ring.fullWidth; peerWidth >= minCardWidth; peerWidth -= 2 {
		for _, narrowing := range []int{-1, 0, 4, 8} {
			for _, spacing := range []int{3, 2, 1, 0} {
				candidates = append(candidates, a.arrangeSeats(peerWidth, narrowing, spacing, true))
			}
			candidates = append(candidates, a.arrangeSeats(peerWidth, narrowing, 2, false))
		}
	}
	return candidates
}

// heightOf returns the height of a group's cards if a number of levels of them must fit, with some
// rows between the levels. Reserved lines that no sample needs give way to the links.
func (a *arranger) heightOf(g *group, width, levels, spacing int) int {
	_, most, reserved := a.linesAt(g, width)
	roomy := (a.h - 4*(levels-1)) / levels
	return max(3, min(max(most+2, min(reserved+2, roomy)), (a.h-spacing*(levels-1))/levels))
}

// arrangeSides stacks the clients at the left and the other groups at the right. It returns the
// columns that remain for the ring.
func (a *arranger) arrangeSides(c *arrangement, widths map[*group]int) (left, right int) {
	const ringGap, maxSpare = 24, 64
	sides := len(a.groups) - 1
	spare := a.w - 2 - widths[a.ring] - ringGap - 10*sides
	for _, g := range a.groups {
		spare -= widths[g]
	}
	margin := 1 + max(0, spare-maxSpare)/2
	left, right = margin, a.w-margin
	gap := max(3, 10+min(spare, maxSpare)/(3+sides))
	for _, g := range a.groups {
		switch {
		case g == a.ring:
		case g.role.Client && left == margin:
			a.stack(c, g, Rect{left, 0, widths[g], a.h}, framedCards)
			left += widths[g] + gap
		default:
			a.stack(c, g, Rect{right - widths[g], 0, widths[g], a.h}, framedCards)
			right -= widths[g] + gap
		}
	}
	return left, right
}

// arrangeEllipse places the peers on an ellipse between the other groups.
func (a *arranger) arrangeEllipse(widths map[*group]int, spacing int) arrangement {
	const maxLevelGap = 13
	c := arrangement{slots: make([]slot, len(a.hosts)), penalty: 0.3}
	left, right := a.arrangeSides(&c, widths)
	count, width := len(a.ring.hosts), widths[a.ring]
	levels := (count + 1) / 2
	height := a.heightOf(a.ring, width, levels, spacing)
	span := min(a.h, levels*height+(levels-1)*maxLevelGap)
	xs := make([]float64, count)
	for i := range count {
		xs[i] = math.Sin(2 * math.Pi * (float64(i) - float64(1-count%2)/2) / float64(count))
	}
	middle, half := (left+right)/2, min(9, (right-left-2*width)/2)
	for i, h := range a.ring.hosts {
		level := min(i, count-i) // an odd ring has one card at the top, an even one two
		if count%2 == 0 {
			level = max(0, min(i-1, count-i))
		}
		x := left + int(math.Round((xs[i]/slices.Max(xs)+1)/2*float64(right-left-width)))
		if xs[i] < -0.01 { // neighbours on one level keep room for a chip between them
			x = min(x, middle-half-width)
		} else if xs[i] > 0.01 {
			x = max(x, middle+half)
		}
		c.slots[h.index] = slot{Rect: Rect{x, (a.h-span)/2 + spread(level, levels, span-height), width, height}, framed: true}
	}
	return c
}

// arrangePerimeter places the peers clockwise along the edges of a rectangle, which holds more of
// them than an ellipse.
func (a *arranger) arrangePerimeter(widths map[*group]int, height int) arrangement {
	c := arrangement{slots: make([]slot, len(a.hosts)), penalty: 2.5}
	left, right := a.arrangeSides(&c, widths)
	count, width := len(a.ring.hosts), widths[a.ring]
	_, _, reserved := a.linesAt(a.ring, width)
	framed := height >= 3
	height = min(height, reserved+2)
	across := max(1, min((right-left+2)/(width+2), (count+3)/4+1, count/2))
	top, bottom := across, across
	for ; bottom > 1 && (count-top-bottom)%2 != 0; bottom-- {
	}
	rightSide := (count - top - bottom + 1) / 2
	leftSide := count - top - bottom - rightSide
	for i, h := range a.ring.hosts {
		var x, y int
		switch room := right - left - width; {
		case i < top:
			x = spread(i, top, room)
		case i < top+rightSide:
			x, y = room, spread(i-top+1, rightSide+2, a.h-height)
		case i < top+rightSide+bottom:
			x, y = room-spread(i-top-rightSide, bottom, room), a.h-height
		default:
			y = spread(count-i, leftSide+2, a.h-height)
		}
		c.slots[h.index] = slot{Rect: Rect{left + x, y, width, height}, framed: framed}
	}
	return c
}

// seat is one of the places around the edge of a 3 by 3 grid.
type seat struct{ column, level int }

// seats is the number of those places.
const seats = 8

var (
	topLeft, topMiddle, topRight          = seat{0, 0}, seat{1, 0}, seat{2, 0}
	midLeft, midRight                     = seat{0, 1}, seat{2, 1}
	bottomLeft, bottomMiddle, bottomRight = seat{0, 2}, seat{1, 2}, seat{2, 2}

	// ringSeats are the seats of a ring of each size, clockwise.
	ringSeats = [seats + 1][]seat{
		2: {bottomLeft, bottomRight},
		3: {topMiddle, bottomRight, bottomLeft},
		4: {midLeft, midRight, bottomRight, bottomLeft},
		5: {topMiddle, midRight, bottomRight, bottomLeft, midLeft},
		6: {topMiddle, midRight, bottomRight, bottomMiddle, bottomLeft, midLeft},
		7: {topMiddle, topRight, midRight, bottomRight, bottomMiddle, bottomLeft, midLeft},
		8: {topLeft, topMiddle, topRight, midRight, bottomRight, bottomMiddle, bottomLeft, midLeft},
	}
)

// assignSeats returns the seat of each host: the ring, and the others in the corners.
func (a *arranger) assignSeats() []seat {
	taken, outsiders := ringSeats[len(a.ring.hosts)], a.outsiders()
	free := slices.DeleteFunc([]seat{topLeft, topRight, midLeft, midRight, topMiddle, bottomMiddle}, func(s seat) bool { return slices.Contains(taken, s) })
	if len(outsiders) == 1 && slices.Contains(free, topMiddle) {
		free = []seat{topMiddle}
	}
	if last := len(outsiders) - 1; last > 1 && !outsiders[last].group.role.Client { // the clients stay on one side
		outsiders = slices.Insert(outsiders[:last:last], 1, outsiders[last])
	}
	assigned := make([]seat, len(a.hosts))
	for i, h := range a.ring.hosts {
		assigned[h.index] = taken[i]
	}
	for i, h := range outsiders {
		assigned[h.index] = free[i]
	}
	return assigned
}

// arrangeSeats places all hosts around the edge, and leaves the middle to the messages. The cards
// outside the ring have their full width if narrowing is negative, and else their tight width less
// narrowing.
func (a *arranger) arrangeSeats(peerWidth, narrowing, spacing int, framed bool) arrangement {
	c := arrangement{slots: make([]slot, len(a.hosts)), penalty: 0.8}
	if count := len(a.ring.hosts); (count == 3 || count == 5) && len(a.hosts) <= count+2 && len(a.allies) == 0 {
		c.penalty = 0
	}
	assigned, levels := a.assignSeats(), 2
	if slices.ContainsFunc(assigned, func(s seat) bool { return s.level == 1 }) {
		levels = 3
	}
	span := min(a.h, 3*a.heightOf(a.ring, peerWidth, levels, spacing)+22)
	margin := max(0, (a.w-2*peerWidth-max(46, span*2))/2)
	for _, h := range a.hosts {
		g, s := h.group, assigned[h.index]
		box := Rect{X: margin, W: peerWidth}
		if g != a.ring {
			box.X, box.W = max(0, margin-16), max(minCardWidth, g.tightWidth-narrowing)
			if narrowing < 0 {
				box.W = g.fullWidth
			}
		}
		if s.level == 2 && levels == 3 && g == a.ring && !slices.Contains(assigned, bottomMiddle) && len(g.hosts) == 5 {
			box.X += max(0, min(9, (a.w-2*margin-2*box.W-22)/2)) // rounds the ring off
		}
		box.H = a.heightOf(g, box.W, levels, spacing)
		if !framed {
			_, _, reserved := a.linesAt(g, box.W)
			box.H = max(1, min(reserved, (a.h-spacing*(levels-1))/levels))
		}
		box.X = [...]int{box.X, (a.w - box.W) / 2, a.w - box.X - box.W}[s.column]
		box.Y = (a.h-span)/2 + (span-box.H)*s.level/2
		c.slots[h.index] = slot{Rect: box, framed: framed}
	}
	apex, corner := slices.Index(assigned, topMiddle), slices.Index(assigned, topLeft)
	if apex >= 0 && corner >= 0 && !slices.Contains(assigned, topRight) { // the apex may give way to the right
		top, left := &c.slots[apex], c.slots[corner]
		shift := max(0, min(left.X+left.W+1-top.X, top.W/3))
		top.X += shift
		c.penalty += 0.1 * float64(shift)
	}
	return c
}

// turnRing rotates the peers until each outsider is near those on its side of the run's partitions.
func (a *arranger) turnRing(slots []slot) {
	peers, before := a.ring.hosts, slices.Clone(slots)
	best, least := 0, math.Inf(1)
	for turn := range peers {
		distance := 0.0
		for i, peer := range peers {
			for _, o := range a.outsiders() {
				p, q := before[peers[(i+turn)%len(peers)].index].centre(), before[o.index].centre()
				distance += float64(a.allies[[2]*host{o, peer}]) * math.Hypot(p.X-q.X, 3*(p.Y-q.Y))
			}
		}
		if distance < least-1 {
			best, least = turn, distance
		}
	}
	for i, peer := range peers {
		slots[peer.index] = before[peers[(i+best)%len(peers)].index]
	}
}
