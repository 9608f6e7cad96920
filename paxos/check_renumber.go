package paxos

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/paxos/ballot"
)

// numbering declares where rounds are kept. It returns nil if the configuration computes with them:
// to pick a quorum or a pause, to give each proposer its own range, or in the user's own code.
func (c *cluster) numbering() *engine.Numbering {
	own := c.own.Promise != nil || c.own.Vote != nil || c.own.Keep != nil || c.own.Value != nil || c.own.Learn != nil
	if c.onlyQuorum || c.backoff == randomBackoff || !c.roundFirst || own {
		return nil
	}
	return &engine.Numbering{
		Name: "ballots", Node: renumberNode, Body: renumberBody, InCall: roundInCall, Premises: []string{factVote},
		Fact: func(f engine.Fact, to func(int) int) engine.Fact {
			f.Key = ballot.RenumberKey(f.Key, to)
			return f
		},
	}
}

func renumberNode(n engine.Node, to func(int) int) engine.Node {
	switch n := n.(type) {
	case proposer:
		n.tried, n.seen, n.reports = n.tried.Renumber(to), n.seen.Renumber(to), slices.Clone(n.reports)
		for i, v := range n.reports {
			n.reports[i] = v.Renumber(to)
		}
		return n
	case acceptor:
		n.promised, n.voted = n.promised.Renumber(to), n.voted.Renumber(to)
		return n
	case learner:
		n.tallies = slices.Clone(n.tallies)
		for i, t := range n.tallies {
			n.tallies[i].vote = t.vote.Renumber(to)
		}
		return n
	}
	return n
}

func renumberBody(b engine.Body, to func(int) int) engine.Body {
	switch m := b.(type) {
	case Prepare:
		return Prepare{m.N.Renumber(to)}
	case Promise:
		return Promise{m.N.Renumber(to), m.Voted.Renumber(to)}
	case Accept:
		return Accept{m.N.Renumber(to), m.Value}
	case Accepted:
		return Accepted{m.N.Renumber(to), m.Value}
	case Nack:
		return Nack{m.N.Renumber(to), m.Promised.Renumber(to)}
	}
	return b
}

// roundInCall returns the round of 'propose VALUE ROUND', or 0.
func roundInCall(c engine.Choice) (round int) {
	if args := c.Args(); len(args) > 1 {
		round, _ = strconv.Atoi(args[1])
	}
	return round
}
