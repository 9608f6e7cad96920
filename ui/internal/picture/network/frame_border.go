package network

import (
	"math"
	"slices"
)

// border divides the picture between the sides of a partition.
type border struct {
	w, h    int
	corners []byte // the side of each corner of a cell, row by row
	walls   []Wall
}

// maxBorders bounds the cache of borders.
const maxBorders = 16

// borderOf returns the border between the sides, or nil if there is only one or no line can part them.
func (f *frame) borderOf(sides []byte) *border {
	p := f.plan
	if slices.Max(sides) < 2 || f.areInterleaved(sides) {
		return nil
	}
	if b := p.borders[string(sides)]; b != nil {
		return b
	}
	if len(p.borders) == maxBorders {
		clear(p.borders)
	}
	sideAt := f.chooseDivision(sides)
	b := &border{w: p.area.W, h: p.area.H, corners: make([]byte, (p.area.W+1)*(p.area.H+1))}
	for i := range b.corners {
		b.corners[i] = sideAt(float64(i%(b.w+1)), float64(i/(b.w+1)))
	}
	for y := range b.h {
		for x := range b.w {
			if arms := b.armsAt(x, y); arms != 0 {
				b.walls = append(b.walls, Wall{X: x, Y: y, Arms: arms})
			}
		}
	}
	p.borders[string(sides)] = b
	return b
}

// armsAt returns the edges of a cell whose corners are on different sides.
func (b *border) armsAt(x, y int) (arms Arms) {
	if x < 0 || y < 0 || x >= b.w || y >= b.h {
		return 0
	}
	i := y*(b.w+1) + x
	topLeft, topRight, bottomLeft, bottomRight := b.corners[i], b.corners[i+1], b.corners[i+b.w+1], b.corners[i+b.w+2]
	for bit, differs := range [...]bool{topLeft != bottomLeft, topRight != bottomRight, topLeft != topRight, bottomLeft != bottomRight} {
		if differs {
			arms |= 1 << bit
		}
	}
	return arms
}

// encloses reports whether a line of text lies on one side.
func (b *border) encloses(text Rect, side byte) bool {
	for _, y := range [2]int{text.Y, text.Y + 1} {
		if slices.ContainsFunc(b.corners[y*(b.w+1)+text.X:][:text.W+1], func(s byte) bool { return s != side }) {
			return false
		}
	}
	return true
}

// division returns the side on which a point lies. Its coordinates are in cells.
type division func(x, y float64) byte

// chooseDivision returns the simplest division that crosses the fewest links within a side.
func (f *frame) chooseDivision(sides []byte) (best division) {
	var cards []sidedCard
	for i, s := range f.plan.slots {
		if sides[i] > 0 {
			cards = append(cards, sidedCard{s.Rect, sides[i]})
		}
	}
	var candidates []division
	for _, across := range []float64{0.5, 0.2, 0.8} {
		for _, down := range []float64{0.5, 0.2, 0.8} {
			candidates = append(candidates, divideSquarely(cards, [2]float64{across, down}))
		}
	}
	slanting := len(candidates)
	if f.plan.shape == columnShape {
		slanting = -1
		candidates = append(candidates, f.divideColumns(sides, true), f.divideColumns(sides, false))
	} else {
		candidates = append(candidates, divideSlanting(cards), divideByNearest(cards))
	}
	least := math.MaxInt
	for i, d := range candidates {
		if d == nil {
			continue
		}
		crossings := f.countCrossings(d, sides)
		switch {
		case f.plan.shape == columnShape && i < len(candidates)-2:
			crossings *= len(f.hosts) * len(f.hosts) // it may part a lane from both of its ends
		case f.plan.shape != columnShape && i > slanting:
			crossings += 2 // a jagged wall must be worth it
		}
		if crossings < least {
			best, least = d, crossings
		}
	}
	return best
}

// countCrossings returns how many of the links within a side leave its territory. In a large cluster
// only the permanent ones count.
func (f *frame) countCrossings(sideAt division, sides []byte) (count int) {
	const smallCluster = 8
	matters := func(a, b *host) bool {
		return f.isPermanent(a, b) || (len(f.hosts) <= smallCluster && (a.group == f.peers || b.group == f.peers))
	}
	for i, a := range f.hosts {
		for _, b := range f.hosts[:i] {
			if side := sides[i]; side == sides[b.index] && matters(a, b) &&
				slices.ContainsFunc(f.plan.route(a, b).Path, func(at Point) bool { return sideAt(at.X/2, at.Y/4) != side }) {
				count++
			}
		}
	}
	return count
}

type sidedCard struct {
	Rect
	side byte
}

// span returns the start and the end of a card on the x axis (0) or the y axis (1).
func (c sidedCard) span(axis int) (start, end int) {
	if axis == 0 {
		return c.X, c.X + c.W
	}
	return c.Y, c.Y + c.H
}

func countSides(cards []sidedCard) (count int) {
	var seen [256]bool
	for _, c := range cards {
		if !seen[c.side] {
			seen[c.side], count = true, count+1
		}
	}
	return count
}

// divideSquarely splits the cards by a vertical or horizontal line, and then each half in turn. A line
// lies at the fraction position[axis] of the gap between the cards. It returns nil if that is not
// possible.
func divideSquarely(cards []sidedCard, position [2]float64) division {
	if countSides(cards) == 1 {
		return func(float64, float64) byte { return cards[0].side }
	}
	var halves [2][]sidedCard
	bestAxis, line, least := 0, 0.0, math.Inf(1)
	for axis := range 2 {
		sorted := slices.SortedStableFunc(slices.Values(cards), func(a, b sidedCard) int { return [2]int{a.X - b.X, a.Y - b.Y}[axis] })
		reached := 0
		for i := range len(sorted) - 1 {
			_, end := sorted[i].span(axis)
			next, _ := sorted[i+1].span(axis)
			reached = max(reached, end)
			if next <= reached {
				continue
			}
			gap := float64(next - reached)
			if cost := float64(countSides(sorted[:i+1])+countSides(sorted[i+1:])) - gap*float64(1+3*axis)/1000; cost < least {
				halves, least = [2][]sidedCard{sorted[:i+1], sorted[i+1:]}, cost
				bestAxis, line = axis, float64(reached)+math.Floor(gap*position[axis])+0.5
			}
		}
	}
	if halves[0] == nil {
		return nil
	}
	before, after := divideSquarely(halves[0], position), divideSquarely(halves[1], position)
	if before == nil || after == nil {
		return nil
	}
	return func(x, y float64) byte {
		if [2]float64{x, y}[bestAxis] < line {
			return before(x, y)
		}
		return after(x, y)
	}
}

// divideColumns gives each point the side of the nearest card in its column, so that a lane is on the side
// of the card in front of which it lies. The trunks belong to the column of their cards if withTrunks is
// set, and else to that of the lanes.
func (f *frame) divideColumns(sides []byte, withTrunks bool) division {
	var limits []float64 // of each column but the last
	for i, right := range f.groups[1:] {
		left := f.groups[i]
		a, b := f.plan.slots[left.hosts[0].index], f.plan.slots[right.hosts[0].index]
		owners, start, direction := len(left.hosts), a.X+a.W-1, 1
		if isHub(left, right) {
			owners, start, direction = len(right.hosts), b.X, -1
		}
		gap, offset := b.X-a.X-a.W, 1
		if withTrunks {
			offset = min(gap, trunkOffset(owners-1, owners, gap)+1)
		}
		limits = append(limits, float64(start+direction*offset)+0.5)
	}
	return func(x, y float64) (side byte) {
		column, _ := slices.BinarySearch(limits, x)
		g, above := f.groups[column], math.Inf(-1)
		for _, h := range g.hosts {
			s := f.plan.slots[h.index]
			top := float64(s.Y)
			if column > 0 && f.plan.isOverhead(g, f.groups[column-1]) {
				top = above
			}
			if sides[h.index] > 0 && (side == 0 || y >= (above+top)/2) {
				side = sides[h.index]
			}
			above = float64(s.Y + s.H)
		}
		return max(side, 1)
	}
}

// divideSlanting separates two sides by one straight line, or returns nil.
func divideSlanting(cards []sidedCard) (sideAt division) {
	if slices.ContainsFunc(cards, func(c sidedCard) bool { return c.side > 2 }) {
		return nil
	}
	widest := 0.0
	for degrees := 0; degrees < 360; degrees += 5 {
		sin, cos := math.Sincos(float64(degrees) * math.Pi / 180)
		nx, ny := cos, 2*sin
		first, second := math.Inf(-1), math.Inf(1) // the end of side 1 and the start of side 2
		for _, c := range cards {
			for _, corner := range [][2]int{{c.X, c.Y}, {c.X + c.W, c.Y}, {c.X, c.Y + c.H}, {c.X + c.W, c.Y + c.H}} {
				if d := nx*float64(corner[0]) + ny*float64(corner[1]); c.side == 1 {
					first = max(first, d)
				} else {
					second = min(second, d)
				}
			}
		}
		if second-first > widest {
			widest, sideAt = second-first, func(x, y float64) byte {
				if nx*x+ny*y < (first+second)/2 {
					return 1
				}
				return 2
			}
		}
	}
	return sideAt
}

// divideByNearest gives each point the side of the nearest card.
func divideByNearest(cards []sidedCard) division {
	return func(x, y float64) (side byte) {
		least := math.Inf(1)
		for _, c := range cards {
			dx, dy := max(float64(c.X)-x, x-float64(c.X+c.W), 0), 2*max(float64(c.Y)-y, y-float64(c.Y+c.H), 0)
			if d := dx*dx + dy*dy; d < least {
				least, side = d, c.side
			}
		}
		return side
	}
}

// reach returns the fraction of a cut link that a message can travel: up to the wall, or else halfway.
func (b *border) reach(path Path) float64 {
	if b != nil {
		for i, at := range path {
			if b.armsAt(at.Cell()) != 0 {
				return float64(i) / float64(len(path))
			}
		}
	}
	return 0.5
}
