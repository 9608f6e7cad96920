package fast

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/byballot"
	"synod/paxos/internal/votes"
)

const (
	pms         = "Paxos Made Simple §2.1"
	sourcePaper = "Lamport, Fast Paxos, 2006"
)

// properties returns the invariants, followed by the reachability properties.
func (c *cluster) properties() []engine.Property {
	return slices.Concat(c.safetyProperties(), c.reachabilityProperties())
}

// safetyProperties returns the invariants, which must hold in every state.
func (c *cluster) safetyProperties() []engine.Property {
	return []engine.Property{
		{ID: "AGREE", Name: "agreement", Source: pms, Statement: "No two different values are chosen.",
			Reads: []string{factChosen}, OnFact: votes.Agree(c.acceptors)},
		{ID: "VALID", Name: "validity", Source: pms, Statement: "Only a value that a client requested is chosen.",
			Reads: []string{factChosen}, OnFact: votes.Valid},
		{ID: "LEARN", Name: "learned is chosen", Source: pms, Statement: "No node learns a value that was not chosen.",
			Reads: []string{factLearnt}, Listeners: 1, OnFact: votes.Learn},
		{ID: "P1a", Name: "P1a", Breach: "a broken promise (P1a)", Source: "Paxos Made Simple §2.2",
			Statement: "No acceptor votes in a ballot after it has promised a higher one.", Reads: []string{factVote}, OnFact: votes.P1a},
		{ID: "ONE-VALUE", Name: "one value per classic ballot", Source: sourcePaper,
			Statement: "All votes in one classic ballot are for one value. In a fast ballot they need not be.",
			Reads:     []string{factVote}, OnFact: checkOneClassicValue},
		{ID: "ONE-VOTE", Name: "one vote per ballot", Source: sourcePaper,
			Statement: "No acceptor votes for two values in one ballot.", Reads: []string{factVote}, OnFact: checkOneVote},
		{ID: "P2b", Name: "P2b", Breach: "a conflicting proposal (P2b)", Source: sourcePaper,
			Statement: "Once a value is chosen, no higher ballot is opened to all proposals, " +
				"and any value proposed in one is the chosen value.",
			Reads: []string{factOpen, factFree, factBound, factChosen}, OnFact: checkP2b},
	}
}

// mootProperties returns the IDs of the properties that are unreachable in this configuration: a
// collision takes two acceptors.
func (c *cluster) mootProperties() []string {
	if len(c.acceptors) == 1 {
		return []string{"SOME-COLLIDED", "SOME-FREE"}
	}
	return nil
}

// reachabilityProperties returns the situations that some run must reach, so that the invariants do
// not hold vacuously.
func (c *cluster) reachabilityProperties() []engine.Property {
	return []engine.Property{
		{ID: "SOME-FAST", Name: "chosen in a fast ballot", Sometimes: true, Source: sourcePaper,
			Statement: "A fast quorum votes for one value.", Reads: []string{factChosen},
			OnFact: reachedIf(func(f engine.Fact) bool { return isFast(ballot.Parse(f.Key)) })},
		{ID: "SOME-CLASSIC", Name: "chosen in a classic ballot", Sometimes: true, Source: sourcePaper,
			Statement: "A classic quorum votes for one value.", Reads: []string{factChosen},
			OnFact: reachedIf(func(f engine.Fact) bool { return !isFast(ballot.Parse(f.Key)) })},
		{ID: "SOME-COLLIDED", Name: "a collision", Sometimes: true, Source: sourcePaper,
			Statement: "The votes of a fast ballot are split so that no value can be chosen in it.",
			Reads:     []string{factCollided}, OnFact: votes.Reached},
		{ID: "SOME-BOUND", Name: "a value is adopted", Sometimes: true, Source: sourcePaper,
			Statement: "A coordinator must propose a value that may have been chosen.", Reads: []string{factBound}, OnFact: votes.Reached},
		{ID: "SOME-FREE", Name: "a ballot is free after votes", Sometimes: true, Source: sourcePaper,
			Statement: "A coordinator receives earlier votes and can tell that nothing was chosen.",
			Reads:     []string{factFree}, OnFact: votes.Reached},
		{ID: "SOME-LEARNT", Name: "a value is learned", Sometimes: true, Source: "Paxos Made Simple §2.3",
			Statement: "A proposer, a coordinator or a learner learns the chosen value.",
			Reads:     []string{factLearnt}, Listeners: 1, OnFact: votes.Reached},
	}
}

// reachedIf returns a reachability check that holds when a fresh fact satisfies the predicate.
func reachedIf(match func(engine.Fact) bool) func(engine.Facts, engine.Fact) engine.Verdict {
	return func(_ engine.Facts, fresh engine.Fact) engine.Verdict {
		if match(fresh) {
			return engine.Holds()
		}
		return engine.Verdict{}
	}
}

// checkOneClassicValue checks that all votes in a classic ballot are for the same value.
func checkOneClassicValue(before engine.Facts, fresh engine.Fact) engine.Verdict {
	if isFast(ballot.Parse(fresh.Key)) {
		return engine.Verdict{}
	}
	return votes.OneValue(before, fresh)
}

// checkOneVote checks that no acceptor votes for two values in one ballot.
func checkOneVote(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factVote, fresh.Key) {
		if f.Node == fresh.Node && f.Value != fresh.Value {
			return engine.Breaks(fmt.Sprintf("%s voted for %s and then for %s", fresh.Node, f.Value, fresh.Value)).At("in " + fresh.Key)
		}
	}
	return engine.Holds()
}

// checkP2b checks that no ballot above a chosen value is opened to all proposals or proposes
// another value.
func checkP2b(before engine.Facts, fresh engine.Fact) engine.Verdict {
	return proposalChain.Check(before, fresh, checkSameValueAbove)
}

var proposalChain = byballot.NewChain(nil, factOpen, factFree, factBound)

// checkSameValueAbove checks that f, if it belongs to a higher ballot than chosen, is for the
// chosen value.
func checkSameValueAbove(chosen, f engine.Fact) engine.Verdict {
	switch {
	case chosen.Value == f.Value || !votes.ByBallot(chosen, f):
		return engine.Holds()
	case f.Kind == factOpen:
		return engine.Breaks(fmt.Sprintf("%s is chosen in %s, but %s opens %s to all proposals", chosen.Value, chosen.Key, f.Node, f.Key))
	}
	return engine.Breaks(fmt.Sprintf("%s is chosen in %s, but %s proposes %s in %s", chosen.Value, chosen.Key, f.Node, f.Value, f.Key))
}
