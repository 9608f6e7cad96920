package caspaxos

import (
	"fmt"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/byballot"
	"synod/paxos/internal/votes"
)

const sourcePaper = "Rystsov, CASPaxos, 2018"

// properties returns the invariants, followed by the reachability properties.
func (c *cluster) properties() []engine.Property {
	return []engine.Property{
		{ID: "CHAIN", Name: "one chain of states", Source: sourcePaper,
			Statement: "Every state that was chosen is an ancestor of every state proposed in a higher ballot.",
			Reads:     []string{factState, factChosen}, OnFact: checkChain},
		{ID: "NO-RESURRECT", Name: "deleted stays deleted", Source: sourcePaper,
			Statement: "No state is derived from a state that was already deleted.",
			Reads:     []string{factState}, OnFact: checkNoResurrection},
		{ID: "P1a", Name: "P1a", Breach: "a broken promise (P1a)", Source: "Paxos Made Simple §2.2",
			Statement: "No acceptor accepts a proposal after it has promised a higher ballot.", Reads: []string{factVote}, OnFact: votes.P1a},
		{ID: "PROMISE-MONO", Name: "promises only rise", Source: "Paxos Made Simple §2.5",
			Statement: "An acceptor's promised ballot never decreases.", OnNode: votes.PromiseMono(promisedBallot)},
		{ID: "ONE-VALUE-PER-BALLOT", Name: "one value per ballot", Source: "Paxos Made Simple §2.2",
			Statement: "All proposals accepted in one ballot have the same state.", Reads: []string{factVote}, OnFact: votes.OneValue},
		{ID: "SOME-CHOSEN", Name: "a state is chosen", Sometimes: true, Source: sourcePaper,
			Statement: "A quorum accepts one state in one ballot.", Reads: []string{factChosen}, OnFact: votes.Reached},
		{ID: "SOME-BUILT", Name: "a state is built on another", Sometimes: true, Source: sourcePaper,
			Statement: "A change is applied to an existing state.", Reads: []string{factState}, OnFact: reachedDerivedState},
		{ID: "SOME-COLLECTED", Name: "a register is removed", Sometimes: true, Source: sourcePaper,
			Statement: "An acceptor removes the register after its deletion.", Reads: []string{factCollected}, OnFact: votes.Reached},
	}
}

// reachedDerivedState holds when a proposed state derives from an earlier one.
func reachedDerivedState(before engine.Facts, fresh engine.Fact) engine.Verdict {
	if parentBallot(before, ballot.Parse(fresh.Key)) != (Ballot{}) {
		return engine.Holds()
	}
	return engine.Verdict{}
}

// checkChain checks that every chosen state is an ancestor of all states proposed in higher
// ballots.
func checkChain(before engine.Facts, fresh engine.Fact) engine.Verdict {
	descent := func(chosen, proposed engine.Fact) engine.Verdict { return checkDescends(before, chosen, proposed) }
	return stateChain.Check(before, fresh, descent)
}

var (
	stateChain = byballot.NewChain(nil, factState)
	deletions  = byballot.New(factChosen, func(f engine.Fact) bool { return f.Value == Nothing })
)

// checkDescends checks that a state proposed in a higher ballot descends from the chosen one.
func checkDescends(facts engine.Facts, chosen, proposed engine.Fact) engine.Verdict {
	low, high := ballot.Parse(chosen.Key), ballot.Parse(proposed.Key)
	switch {
	case !low.Less(high):
		return engine.Verdict{}
	case descendsFrom(facts, high, low):
		return engine.Holds()
	}
	return engine.Breaks(fmt.Sprintf("%s is chosen in %s, and %s proposes %s in %s, which builds on %s",
		chosen.Value, chosen.Key, proposed.Node, proposed.Value, proposed.Key, formatParent(parentBallot(facts, high))))
}

// formatParent formats a parent ballot; the zero Ballot is "nothing".
func formatParent(b Ballot) string {
	if b == (Ballot{}) {
		return "nothing"
	}
	return b.String()
}

// checkNoResurrection checks that no proposed state derives from one that predates a chosen
// deletion.
func checkNoResurrection(before engine.Facts, fresh engine.Fact) engine.Verdict {
	high := ballot.Parse(fresh.Key)
	deletion, deleted := deletions.Highest(before, high)
	if !deleted {
		return engine.Verdict{}
	}
	if from := parentBallot(before, high); from != (Ballot{}) && from.Less(ballot.Parse(deletion.Key)) {
		return engine.Breaks(fmt.Sprintf("the register was deleted in %s, and %s proposes %s in %s, which builds on %s",
			deletion.Key, fresh.Node, fresh.Value, fresh.Key, from))
	}
	return engine.Holds()
}

// promisedBallot returns the ballot that n has promised, or false if n is not an acceptor.
func promisedBallot(n engine.Node) (Ballot, bool) {
	a, ok := n.(acceptor)
	return a.promised, ok
}
