package explore

import (
	"slices"
	"sort"

	"synod/engine"
)

// blockingBounds returns the menu's bounds that exclude a step of some host value that the search
// has met.
func (s *search) blockingBounds() (blocking []engine.Bound) {
	for _, b := range s.pool.menu.Bounds {
		if s.blocksDelivery(b) || s.blocksChoice(b) {
			blocking = append(blocking, b)
		}
	}
	return blocking
}

func (s *search) blocksDelivery(b engine.Bound) bool {
	p, only := s.pool, engine.Menu{Bounds: []engine.Bound{b}}
	for _, wk := range s.workers {
		for _, pair := range wk.blockedDeliveries {
			if h := p.hosts.at(pair[0]); !wk.lab.Within(h.host, h.value, p.packets.at(pair[1]).queue[0], &only) {
				return true
			}
		}
	}
	return false
}

// blocksChoice reports whether b excludes a timer or a call that no unconditional ban excludes too.
func (s *search) blocksChoice(b engine.Bound) bool {
	p, lab := s.pool, s.workers[0].lab
	without := p.menu
	without.Bounds = slices.DeleteFunc(slices.Clone(without.Bounds), func(o engine.Bound) bool { return o == b })
	for _, h := range *p.hosts.vals.Load() {
		for _, c := range lab.Choices(h.host, h.value, &without) {
			if !slices.Contains(h.choices, c) && !isAlwaysBanned(&p.menu, c) {
				return true
			}
		}
	}
	return false
}

// maxRaise is the most by which Unblocking raises a bound.
const maxRaise = 1 << 16

// Unblocking returns the lowest value above the bound b that allows all the timers and calls which b
// excluded from the search. It can be far above b: a proposer that has seen a high ballot skips the
// rounds below it.
func (r *Report) Unblocking(b engine.Bound) int {
	lowest := b.N + 1
	if r.covered.hosts == nil {
		return lowest
	}
	lab, menu := r.start.Checker(), r.start.System().Config().Menu
	for _, h := range r.covered.hosts {
		allowed := func(n int) int {
			menu.Bounds = []engine.Bound{{Limit: b.Limit, N: n}}
			return len(lab.Choices(h.host, h.value, &menu))
		}
		if all := allowed(b.N + maxRaise); allowed(lowest) < all {
			lowest = b.N + sort.Search(maxRaise, func(raise int) bool { return allowed(b.N+raise) == all })
		}
	}
	return lowest
}

// isAlwaysBanned reports whether a ban without a condition matches c.
func isAlwaysBanned(m *engine.Menu, c engine.Choice) bool {
	return slices.ContainsFunc(m.Fits(c), func(i int) bool { return m.Never[i].Holds == nil })
}
