package lwt

import (
	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
	"synod/paxos/internal/votes"
)

// Fact kinds. Facts are visible only to the observer and are never retracted.
const (
	factPromise  = votes.Promise // node promised the ballot
	factProposal = "proposal"    // node proposes the value in the ballot
	factParent   = "parent"      // the update of the ballot in the key derives from the commit of the ballot in the value
	factAgain    = "again"       // the ballot in the key proposes the update of the ballot in the value again
	factVote     = votes.Vote    // node accepted the value in the ballot
	factChosen   = votes.Chosen  // a quorum accepted the value in the ballot
	factCommit   = "commit"      // node has written the value of the ballot
	factWrite    = "write"       // node has stored an ordinary write of the value; the key is its timestamp
	factRead     = "read"        // a client is told, in the ballot in the key, the row committed in the ballot in the value
)

// factKinds declares the facts that the protocol records for its properties and panels.
func factKinds() []engine.FactKind {
	return []engine.FactKind{
		{ID: factPromise, Says: "{node} promised {key}", Less: votes.ByBallot},
		{ID: factProposal, Done: "proposed", Milestone: true, Says: "{node} proposes {value} in {key}"},
		{ID: factParent, Says: "{key} is derived from {value}"},
		{ID: factAgain, Says: "{key} repeats the proposal of {value}"},
		{ID: factVote, Done: "accepted", Says: "{node} accepted {value} in {key}"},
		{
			ID: factChosen, Done: "chosen", Glyph: "★", Milestone: true, Decision: "decided",
			Says: "decided: {value} in {key}", Predicate: "decided",
			Quorum: votes.Choosers, DescribeQuorum: card.AcceptQuorum,
			Headline: "★ Decided in ballot {key}: {value}.",
			Reason:   "A quorum ({quorum}) has accepted that proposal. A replica's row changes only when it gets a commit.",
			Mark:     "★ {value}",
		},
		{ID: factCommit, Done: "written", Glyph: "+", Milestone: true, Says: "{node} has written {value}, decided in {key}"},
		{ID: factWrite, Glyph: "+", Milestone: true, Says: "{node} has stored {value}, written at {key}"},
		{ID: factRead, Done: "read", Glyph: "◇", Milestone: true, Says: "{node} answers in {key}, with the row of {value}"},
	}
}

// linkedBallot returns the ballot that a fact of the given kind (factParent or factAgain) links n
// to, or the zero Ballot.
func linkedBallot(facts engine.Facts, kind string, n Ballot) (to Ballot) {
	for f := range facts.With(kind, n.String()) {
		to = ballot.Parse(f.Value)
	}
	return to
}

// originalBallot returns the ballot in which the update of ballot n was first proposed.
func originalBallot(facts engine.Facts, n Ballot) Ballot {
	for {
		before := linkedBallot(facts, factAgain, n)
		if before == (Ballot{}) {
			return n
		}
		n = before
	}
}

// derivesFrom reports whether the update of ballot n is the same as that of ballot on, or derives
// from it directly or indirectly.
func derivesFrom(facts engine.Facts, n, on Ballot) bool {
	n, on = originalBallot(facts, n), originalBallot(facts, on)
	for on.Less(n) {
		from := originalBallot(facts, linkedBallot(facts, factParent, n))
		if !from.Less(n) {
			return false // derived from a later ballot; with all rules on, such a proposal is never decided
		}
		n = from
	}
	return n == on
}
