package paxos

import (
	"slices"

	"synod/engine"
	"synod/paxos/ballot"
)

// This file decides which acceptor the screen credits with an adopted value. Several promises may report the same vote,
// and the proposer remembers the first. An observer prefers an acceptor that is also in the quorum that has chosen the
// value, because the picture marks that one "in both quorums". Either has reported the vote, so the credit is true.

// findWitness returns the acceptor to credit with the vote that the proposer has picked, or "" if there is none.
func (p proposer) findWitness(facts engine.Facts) engine.NodeID {
	var reporters set
	for h := p.heard; h != nil; h = h.next {
		if h.vote == p.source.Vote {
			reporters |= h.from
		}
	}
	if reporters.Size() < 2 {
		return p.source.From
	}

	inBoth := reporters & p.c.findChoosersBelow(p.tried, facts)
	if inBoth == 0 || inBoth&p.c.acceptors.Bit(p.source.From) != 0 {
		return p.source.From
	}
	return p.c.acceptors.List(inBoth)[0]
}

// findChoosersBelow returns the quorum that has most recently made a value chosen in a ballot below n, or 0. Votes that
// came after the quorum was complete are not part of it.
func (c *cluster) findChoosersBelow(n Ballot, facts engine.Facts) (choosers set) {
	for chosen := range facts.Of(factChosen) {
		if !ballot.Parse(chosen.Key).Less(n) {
			continue
		}

		newestFirst := slices.Collect(facts.With(factVote, chosen.Key))
		for _, vote := range slices.Backward(newestFirst) {
			if vote.Value == chosen.Value && !c.quorum2.Has(choosers) {
				choosers |= c.acceptors.Bit(vote.Node)
			}
		}
		return choosers
	}
	return 0
}

// revise implements [declare.Role.Revise]. It names the witness in the explanation of an adoption.
func revise(s *engine.Step, why engine.Why) engine.Why {
	const reporterArg = 5 // see whyAdopt
	if why.Rule != "adopt-highest-vote" {
		return why
	}

	why.Args = slices.Clone(why.Args)
	why.Args[reporterArg] = string(s.After(why.Node).(proposer).findWitness(s.From.Facts()))
	return why
}

// observeCard returns a node's card. That of a proposer names the witness.
func observeCard(w *engine.World, id engine.NodeID) engine.Card {
	if p, isProposer := w.Node(id).(proposer); isProposer {
		p.source.From = p.findWitness(w.Facts())
		return p.Card()
	}
	return w.Node(id).(engine.CardNode).Card()
}
