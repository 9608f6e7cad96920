package multipaxos

import (
	"slices"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/votes"
)

// What the model checker may leave out of a state: reports that a leader has used, and old promises.

var _ engine.Pruner = server{}

// Prune implements [engine.Pruner]. A vote that was reported for a slot no longer matters once the
// server knows the slot or has proposed in it.
func (s server) Prune() engine.Node {
	isUsed := func(e ballot.Entry) bool { return s.knowsSlot(e.Slot) || s.isProposing(e.Slot) }
	s.reports = slices.DeleteFunc(slices.Clone(s.reports), isUsed)
	return s
}

// isNeededForP1a is Property.Needs for P1a. It keeps a promise until its acceptor makes a higher one,
// or votes in that ballot or a higher one.
func isNeededForP1a(facts engine.Facts, f engine.Fact) bool {
	if f.Kind != factPromise {
		return true
	}
	top, _ := facts.Top(factPromise, f.Node)
	vote, voted := facts.Top(factVote, f.Node)
	return top == f && (!voted || isInLowerBallot(vote, f))
}

// checkVotesAscend is P1a for facts in which a vote may have taken the place of a promise.
func checkVotesAscend(before engine.Facts, fresh engine.Fact) engine.Verdict {
	if top, voted := before.Top(factVote, fresh.Node); voted && isInLowerBallot(fresh, top) {
		return engine.Breaks("an acceptor votes below an earlier vote")
	}
	return votes.P1a(before, fresh)
}

// isInLowerBallot orders promises and votes by ballot, whatever their slot.
func isInLowerBallot(a, b engine.Fact) bool {
	first, _ := ballot.ParseAt(a.Key)
	second, _ := ballot.ParseAt(b.Key)
	return first.Less(second)
}
