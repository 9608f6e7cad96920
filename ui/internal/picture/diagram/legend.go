package diagram

import "slices"

// Legend returns the legend of a scene: each symbol that occurs in it, with its meaning, least
// obvious first. A wall is the line in a node's row that marks a threshold, such as an acceptor's promise.
func (s *Scene) Legend() (out []string) {
	add := func(sign, meaning string, occurs bool) {
		if occurs && meaning != "" {
			out = append(out, sign+" "+meaning)
		}
	}

	var hasDecision, hasConcurrent bool
	for i := range s.Cols {
		column := &s.Cols[i]
		if column.hasDecision() {
			hasDecision = true
		}
		if i > 0 && column.IsConcurrent {
			hasConcurrent = true
		}
	}

	wallMeaning, starMeaning := s.declaredMeanings()
	add("█", wallMeaning, s.hasWall(Wall.isDurable))
	add("║", "promise in memory only", s.hasWall(Wall.isVolatile))
	add("╎", "not enforced", s.hasWall(Wall.isUnenforced))
	add("[ ]", "in flight", s.hasValue(func(h Held) bool { return h.InFlight }))
	add("( )", "in memory only", s.hasValue(func(h Held) bool { return h.Volatile && !h.InFlight && !h.Gone }))
	add("· ·", "forgotten", s.hasValue(func(h Held) bool { return h.Gone }))
	add("★", starMeaning, hasDecision)
	add("✓", "known to the node", s.hasValue(func(h Held) bool { return h.Known }))
	add("/", "concurrent", hasConcurrent)
	add("*", "new", s.hasWall(func(w Wall) bool { return w.New }) || s.hasValue(func(h Held) bool { return h.New }))
	return slices.Clip(out)
}

// hasDecision reports whether the column's footer shows a decided value. A footer may instead show a value that is
// gone from all hosts.
func (c *Column) hasDecision() bool { return len(c.Foot) > 0 && !c.Foot[0].Gone }

// isDurable reports whether a wall, such as a promise, is enforced and survives a crash. A soft wall does not survive.
func (w Wall) isDurable() bool { return !w.Volatile && !w.isUnenforced() }

// isVolatile reports whether a wall is enforced but is soft state, which a crash erases.
func (w Wall) isVolatile() bool { return w.Volatile && !w.isUnenforced() }

// isUnenforced reports whether a wall is open: the rule that enforces it is switched off.
func (w Wall) isUnenforced() bool { return w.IsRuleOff }

func (s *Scene) hasWall(matches func(Wall) bool) bool {
	return slices.ContainsFunc(s.Rows, func(r Row) bool { return slices.ContainsFunc(r.Walls, matches) })
}

func (s *Scene) hasValue(matches func(Held) bool) bool {
	return slices.ContainsFunc(s.Rows, func(r Row) bool { return slices.ContainsFunc(r.Held, matches) })
}

// declaredMeanings returns the protocol's legend texts for two symbols of the grid. In Paxos, a wall marks a
// promise and means "no new vote to its left", and a star means "chosen". Each role declares these texts in its
// Strip. Either may be empty.
func (s *Scene) declaredMeanings() (wall, star string) {
	if s.sys == nil {
		return "", ""
	}
	if strip := primaryStrip(s.sys); strip != nil {
		wall = strip.Wall
		star = strip.Settled
	}

	// If the main role has no walls, use those of another role that takes part in the agreement.
	for _, n := range s.sys.Nodes() {
		if strip := s.sys.Role(n.ID).Strip; wall == "" && strip != nil && !strip.Apart {
			wall = strip.Wall
		}
	}
	return wall, star
}
