package paxos

import (
	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/votes"
)

// What the model checker may leave out of a state: fields that are kept only for display, and old
// promises, whose combinations would multiply the states by a hundred.

var _ engine.Pruner = learner{}

// Prune implements [engine.Pruner]. A learner that has learnt a value counts no more votes.
func (l learner) Prune() engine.Node {
	if l.learnt != "" {
		l.tallies = nil
	}
	return l
}

var _ engine.Pruner = proposer{}

// Prune implements [engine.Pruner]. A proposer that knows the chosen value ignores all replies, and
// its next call starts afresh.
func (p proposer) Prune() engine.Node {
	if p.phase == done {
		p.replies, p.repeats = 0, 0
	}
	return p
}

// isBinding reports whether a promise is what bars its acceptor from lower ballots: it has made no
// higher one, and no vote has taken its place.
func (c *cluster) isBinding(facts engine.Facts, promise engine.Fact) bool {
	if top, _ := facts.Top(factPromise, promise.Node); top != promise {
		return false
	}
	vote, voted := facts.Top(factVote, promise.Node)
	return !voted || !c.acceptance.RaiseOnAccept || votes.ByBallot(vote, promise)
}

// isNeededForP1a is Property.Needs for P1a.
func (c *cluster) isNeededForP1a(facts engine.Facts, f engine.Fact) bool {
	return f.Kind != factPromise || c.isBinding(facts, f)
}

// checkVotesAscend is P1a for facts in which a vote may have taken the place of a promise.
func (c *cluster) checkVotesAscend(before engine.Facts, fresh engine.Fact) engine.Verdict {
	if top, voted := before.Top(factVote, fresh.Node); c.acceptance.RaiseOnAccept && voted && votes.ByBallot(fresh, top) {
		return engine.Breaks("an acceptor votes below an earlier vote")
	}
	return votes.P1a(before, fresh)
}

// isNeededForSafeVotes is Property.Needs for VOTES-SAFE. Besides the binding promises, the check
// needs some fact about each ballot in which a quorum can still vote.
func (c *cluster) isNeededForSafeVotes(facts engine.Facts, f engine.Fact) bool {
	if c.isNeededForP1a(facts, f) {
		return true
	}
	if hasFact(facts, factVote, f.Key) {
		return false
	}
	for other := range facts.With(factPromise, f.Key) {
		if c.isBinding(facts, other) {
			return false
		}
	}
	return c.quorum2.Has(c.mayStillVote(facts, ballot.Parse(f.Key)))
}

// isNeededForIntersection is Property.Needs for Q-INTERSECT. A missing promise can only make that
// check fail, so this need not be exact. A promise can be the common member of two quorums only if
// its acceptor has voted in a lower ballot, and the two are compared when the later one is complete.
func (c *cluster) isNeededForIntersection(facts engine.Facts, f engine.Fact) bool {
	if f.Kind != factPromise {
		return true
	}
	isProposed := hasFact(facts, factFree, f.Key) || hasFact(facts, factBound, f.Key)
	if !isProposed && isAbandoned(facts, ballot.Parse(f.Key)) {
		return false
	}
	for vote := range facts.Of(factVote) {
		if vote.Node == f.Node && votes.ByBallot(vote, f) && (!isProposed || c.mayYetBeChosen(facts, vote.Key)) {
			return true
		}
	}
	return false
}

func hasFact(facts engine.Facts, kind, key string) bool {
	for range facts.With(kind, key) {
		return true
	}
	return false
}

// isAbandoned reports whether the facts show that the owner of b has started a later ballot.
func isAbandoned(facts engine.Facts, b Ballot) bool {
	for _, kind := range [...]string{factPromise, factFree, factBound} {
		for f := range facts.Of(kind) {
			if later := ballot.Parse(f.Key); b.By != "" && later.By == b.By && b.Less(later) {
				return true
			}
		}
	}
	return false
}

// mayYetBeChosen reports whether nothing is chosen in a ballot, but its votes can still form a quorum.
func (c *cluster) mayYetBeChosen(facts engine.Facts, key string) bool {
	b := ballot.Parse(key)
	return !hasFact(facts, factChosen, key) && c.quorum2.Has(c.mayStillVote(facts, b)|c.acceptorsWithFact(facts, factVote, b))
}
