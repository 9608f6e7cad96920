package network

import "math"

// planKey is what a plan depends on.
type planKey struct {
	w, h  int
	box   bool // links are drawn with box characters
	timed bool // cards have their full height, so that they do not flicker
}

// plan is where the cards are at one size. It does not change during a run.
type plan struct {
	planKey
	arrangement
	boxes []Rect // by host: the card at its usual height, to which links attach

	routes  map[[2]*host]*Route
	borders map[string]*border

	labelForms map[messageKey]int // the label that each moving message had in the last frame
	seenLegend legend             // the legend items so far, while time runs
}

// arrangement is one way to place the cards.
type arrangement struct {
	slots    []slot // by host
	headings []Text
	columns  bool    // the groups stand side by side
	penalty  float64 // how much worse it looks than the best kind of arrangement
}

// slot is the room that is reserved for a card.
type slot struct {
	Rect
	framed bool
}

// maxPlans bounds the cache of plans while a window is being resized.
const maxPlans = 8

// planFor returns the plan for a size.
func (n *Network) planFor(key planKey) *plan {
	if p := n.plans[key]; p != nil {
		return p
	}
	if len(n.plans) == maxPlans {
		clear(n.plans)
	}
	a := &arranger{Network: n, w: key.w, h: key.h}
	p := &plan{planKey: key, arrangement: a.chooseBest(), routes: map[[2]*host]*Route{}, borders: map[string]*border{}}
	for _, h := range n.hosts {
		s := p.slots[h.index]
		if s.framed && !key.timed {
			usual, _, _ := a.linesAt(h.group, s.W)
			s.H = min(s.H, usual+2)
		}
		p.boxes = append(p.boxes, s.Rect)
	}
	n.plans[key] = p
	return p
}

// arranger compares arrangements for one size.
type arranger struct {
	*Network
	w, h  int
	wraps wrapCache // of the groups' samples; may be nil
}

// lossKey is a group with the inner size of its cards.
type lossKey struct {
	group         *group
	width, height int
}

// chooseBest returns the arrangement that loses the least. A plain grid is always possible.
func (a *arranger) chooseBest() arrangement {
	candidates := a.columnCandidates()
	if a.ring != nil {
		candidates = a.ringCandidates()
	}
	best, least := a.cheapestOf(candidates, arrangement{}, math.Inf(1))
	if least > gridPenalty {
		grids := a.gridCandidates()
		if math.IsInf(least, 1) {
			best = grids[len(grids)-1]
		}
		best, _ = a.cheapestOf(grids, best, least)
	}
	if a.ring != nil {
		a.turnRing(best.slots)
	}
	return best
}

// cheapestOf returns the first valid candidate with the lowest cost, and that cost. If none costs less
// than least, it returns best and least.
func (a *arranger) cheapestOf(candidates []arrangement, best arrangement, least float64) (arrangement, float64) {
	for _, c := range candidates {
		if c.penalty >= least || !a.isValid(c) {
			continue
		}
		if cost := a.costOf(c, least); cost < least {
			best, least = c, cost
		}
	}
	return best, least
}

// isValid reports whether all cards are inside the picture and apart from each other.
func (a *arranger) isValid(c arrangement) bool {
	for i, s := range c.slots {
		if s.X < 0 || s.Y < 0 || s.X+s.W > a.w || s.Y+s.H > a.h || s.W < 2 || s.H < 1 || s.framed && (s.H < 3 || s.W < 8) {
			return false
		}
		for _, other := range c.slots[:i] {
			if columns, rows := s.gaps(other.Rect); columns < 1 && rows < 0 {
				return false
			}
		}
	}
	return true
}

// The costs by which arrangements are compared.
const (
	costCut       = 12.0 // some card truncates a value
	costHidden    = 2.0  // some card leaves out a row
	costHiddenAll = 10.0 // each row that is left out, on average
	costWrapped   = 1.0
	costForm      = 0.4 // each step towards the tightest form
	costBare      = 5.0
	costNoValues  = 4.0  // a log shows only terms
	costNarrow    = 0.35 // each column below the tight width, and a tenth of it below the full width
	costFrameless = 1.5
	costNoTimers  = 6.0 // the peers of a running cluster have no frames for their timers and states
	costShortName = 3.0
	gridPenalty   = 35.0
)

// costOf returns the cost of an arrangement. It adds the terms that are slow to compute last, and stops
// once the sum has reached limit.
func (a *arranger) costOf(c arrangement, limit float64) float64 {
	cost := c.penalty + a.sizeLoss(c)
	if cost < limit {
		cost += a.crowding(c)
	}
	for i := 0; i < len(a.groups) && cost < limit; i++ {
		cost += a.contentLoss(c, a.groups[i])
	}
	return cost
}

// sizeLoss returns the cost of cards that are narrow or have no frame.
func (a *arranger) sizeLoss(c arrangement) (cost float64) {
	for _, g := range a.groups {
		s := c.slots[g.hosts[0].index]
		if !s.framed {
			cost += costFrameless
			if g.unknownRun && g == a.ring {
				cost += costNoTimers
			}
		}
		cost += costNarrow * (float64(max(0, g.tightWidth-s.W)) + float64(max(0, g.fullWidth-s.W))/10)
		if g.nameWidth()+frameWidth > s.W {
			cost += costShortName
		}
	}
	return cost
}

// contentLoss returns the cost of what a group's cards cannot show.
func (a *arranger) contentLoss(c arrangement, g *group) float64 {
	inner := g.innerOf(c.slots[g.hosts[0].index])
	key := lossKey{g, inner.W, inner.H}
	if _, known := a.losses[key]; !known {
		a.losses[key] = g.lossAt(inner.W, inner.H, a.wraps)
	}
	return a.losses[key]
}

// lossAt returns the cost of fitting the group's samples into an inner size.
func (g *group) lossAt(width, height int, wraps wrapCache) (cost float64) {
	if width < minInnerWidth {
		return costCut + costHidden + 2*costHiddenAll
	}
	var cut, hidden float64
	for _, c := range g.samples {
		cards := []*content{c}
		ft := g.newFitter(cards, width, height, false, false)
		ft.wraps = wraps
		fit := ft.fitGroup(cards)[0]
		cost += float64(fit.form)*costForm + float64(fit.hidden)*costHiddenAll
		if fit.wrapped {
			cost += costWrapped
		}
		if fit.form == bareForm {
			cost += costBare
		}
		if fit.window.style == logTerms {
			cost += costNoValues
		}
		if fit.cut {
			cut = costCut
		}
		if fit.hidden > 0 {
			hidden = costHidden
		}
	}
	missingLines, missingColumns := float64(max(0, g.linesHint-height)), float64(max(0, g.widthHint*2/3-width))
	cost = cost/float64(len(g.samples)) + cut + hidden
	if g.unknownRun {
		return cost + 2*costHiddenAll*missingLines/float64(max(1, g.linesHint)) + costWrapped*missingColumns
	}
	return cost + costNarrow*missingLines
}

// crowding returns the cost of links that are too short for a label.
func (a *arranger) crowding(c arrangement) float64 {
	cost, links := 0.0, 1.0
	for i, h := range a.hosts {
		for _, other := range a.hosts[:i] {
			if h.group == other.group && h.group != a.ring {
				continue
			}
			columns, rows := c.slots[i].gaps(c.slots[other.index].Rect)
			length := math.Hypot(float64(max(0, columns))/5, float64(max(0, rows)))
			links++
			if a.ring == nil { // chips between columns are level, and need the whole gap
				length = float64(columns) / 8
			}
			weight := 1.0
			if h.group == other.group { // the links between peers carry most messages
				weight = 2
			} else if h.group.role.Sink || other.group.role.Sink {
				weight = 0.2
			}
			cost += weight * math.Pow(max(0, 3.5-length), 2)
		}
	}
	return cost / math.Sqrt(links) / 3
}

// minInnerWidth is the width below which a card shows only its name.
const minInnerWidth = 4

// nameWidth returns the width of the longest name in the group.
func (g *group) nameWidth() (width int) {
	for _, h := range g.hosts {
		width = max(width, Width(h.name))
	}
	return width
}

// innerOf returns the area for the rows of a card. Without a frame, the name is a tab at the left.
func (g *group) innerOf(s slot) Rect {
	if s.framed {
		return Rect{s.X + 2, s.Y + 1, s.W - frameWidth, s.H - 2}
	}
	tab := min(g.nameWidth()+3, s.W)
	return Rect{s.X + tab, s.Y, s.W - tab, s.H}
}

// linesAt is group.linesAt for a framed card of a width, cached.
func (a *arranger) linesAt(g *group, width int) (usual, most, reserved int) {
	key := lossKey{group: g, width: width}
	lines, known := a.lines[key]
	if !known {
		lines[0], lines[1], lines[2] = g.linesAt(max(minInnerWidth, width-frameWidth))
		a.lines[key] = lines
	}
	return lines[0], lines[1], lines[2]
}

// gridCandidates returns plain grids of equal cards, for clusters that fit in no other way. The last
// one has the smallest cards.
func (a *arranger) gridCandidates() (candidates []arrangement) {
	var hosts []*host
	widest := 0
	for _, g := range a.groups {
		hosts, widest = append(hosts, g.hosts...), max(widest, g.fullWidth)
	}
	for _, height := range []int{5, 4, 3, 2, 1} {
		for _, spacing := range []int{2, 1, 0} {
			rows := min(len(hosts), max(1, (a.h+spacing)/(height+spacing)))
			columns := (len(hosts) + rows - 1) / rows
			rows = (len(hosts) + columns - 1) / columns
			width := min(widest, max(a.w/columns-1, 0), max(a.w/columns-4, 8))
			c := arrangement{slots: make([]slot, len(hosts)), penalty: gridPenalty}
			for i, h := range hosts {
				x, y := spread(i/rows, columns, a.w-width), spread(i%rows, rows, a.h-height)
				c.slots[h.index] = slot{Rect{x, y, width, min(height, a.h)}, height >= 3}
			}
			candidates = append(candidates, c)
		}
	}
	return candidates
}

// spread returns the i-th of n evenly spaced offsets from 0 to room.
func spread(i, n, room int) int {
	if n == 1 {
		return max(0, room/2)
	}
	return max(0, i*room/(n-1))
}
