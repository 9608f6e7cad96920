package quorum

import (
	"cmp"
	"fmt"
)

// guarantee is what the settings promise about the quorums of two operations on one ring. The caption,
// the status line and the history all take it from overlapOf.
type guarantee struct {
	mustOverlap bool
	reason      string // a clause, such as "2 + 2 > N = 3"
}

// overlapOf returns whether every quorum of a shares a node with every quorum of b.
func (s *settings) overlapOf(a, b *operation) guarantee {
	if !s.countReplicas {
		return guarantee{reason: "a replica may be counted twice"}
	}
	n := s.totalReplicas()
	if x, y := s.leastPrimaries(a, allCentres), s.leastPrimaries(b, allCentres); x+y > n {
		return guarantee{true, fmt.Sprintf("%d + %d > N = %d", x, y, n)}
	}
	for centre := range s.numCentres() {
		if x, y := s.leastPrimaries(a, centre), s.leastPrimaries(b, centre); x+y > s.n {
			return guarantee{true, fmt.Sprintf("%d + %d > %d in data centre %d", x, y, s.n, centre+1)}
		}
	}
	if x, y := s.quorumSize(a), s.quorumSize(b); x+y <= n {
		return guarantee{reason: fmt.Sprintf("%d + %d does not exceed N = %d", x, y, n)}
	}
	if s.standIn == FallbackStandsIn {
		return guarantee{reason: "a sloppy quorum also counts fallback nodes"}
	}
	return guarantee{reason: "a hint may count as an ack"}
}

// leastPrimaries returns how many of the key's own replicas every quorum of op has in a data centre, or
// in allCentres.
func (s *settings) leastPrimaries(op *operation, centre int) int {
	anywhere, inCentres := 0, 0
	for _, x := range s.requirements(op) {
		switch {
		case s.admitsSubstitutes(op, x):
		case x.centre == allCentres && centre == allCentres:
			anywhere = max(anywhere, x.count)
		case x.centre == centre || centre == allCentres:
			inCentres += x.count
		}
	}
	return cmp.Or(anywhere, inCentres)
}

// admitsSubstitutes reports whether a fallback node or a hint can count toward x.
func (s *settings) admitsSubstitutes(op *operation, x requirement) bool {
	if s.standIn == HintStandsIn && op.write && x.class != ofPrimary {
		return !s.hintsDontCount || x.class == ofHints || x.class == ofNodes
	}
	return s.standIn == FallbackStandsIn && x.class != ofPrimary
}

// lastCentre returns the data centre that is farthest from the first, for the worst case of two operations.
func (s *settings) lastCentre() int { return s.numCentres() - 1 }
