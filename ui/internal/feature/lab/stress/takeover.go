package stress

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"synod/engine"
)

// A takeover is an episode in which one node replaces another that believes it still serves. Random
// turns seldom line up like this, because a timer or a request tells the old node too early.

// cast makes a turn's group depend on which node has served, since no schedule can know who leads.
type cast uint8

const (
	withoutServer cast = iota + 1 // all but the node that last served a request
	onlyDeposed                   // the node that was left out, alone
)

// takeoverFires lets a node hear of a later term, win an election, and repair a follower's log.
const takeoverFires = 4

// drawTakeover returns a turn in which the cluster serves, and one of two takeovers.
func (h habits) drawTakeover(rng *rand.Rand, order []engine.NodeID) []turn {
	lead := func(t turn, group ...engine.NodeID) turn {
		t.seed, t.group, t.fires = rng.Uint64(), group, takeoverFires
		t.helpersFire = rng.IntN(4) == 0 || h.stickyLeaders
		return t
	}
	turns := []turn{lead(turn{updates: true, reads: 1}, order...)}
	if rng.IntN(2) == 0 { // isolate the node that served, write elsewhere, and read there
		return append(turns, lead(turn{cast: withoutServer, updates: true}, order...),
			turn{seed: rng.Uint64(), group: order, cast: onlyDeposed, reads: 2})
	}
	// Each of two rivals is left with an update that nobody else has. Then each takes over without a new
	// request, so that it has to settle the old ones.
	helpers := order[2:min(len(order), 2+len(order)/2)]
	for i, t := range []turn{{stranded: true}, {stranded: true}, {}, {reads: 3}} {
		turns = append(turns, lead(t, append([]engine.NodeID{order[i%2]}, helpers...)...))
	}
	return turns
}

// castGroup returns the nodes that are connected in a turn.
func (p *player) castGroup(t turn) []engine.NodeID {
	switch t.cast {
	case withoutServer:
		p.deposed = t.group[0]
		for op := range p.w.History().Recent() {
			if op.Outcome == engine.OK {
				p.deposed = p.serverOf(op.Client)
				break
			}
		}
		return slices.DeleteFunc(slices.Clone(t.group), func(id engine.NodeID) bool { return id == p.deposed })
	case onlyDeposed:
		return []engine.NodeID{cmp.Or(p.deposed, t.group[0])}
	}
	return t.group
}
