package pmmc

import (
	"cmp"
	"strconv"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/slots"
	"synod/paxos/members"
)

// acceptor is the protocol's fault-tolerant memory. It persists the highest ballot that it has
// adopted, and the last pvalue accepted in each slot, before it replies.
type acceptor struct {
	c        *cluster
	ballot   ballot.Ballot // ballot_num
	accepted slots.Votes
}

func (a acceptor) AppendTo(b []byte) []byte { return a.accepted.AppendTo(a.ballot.AppendTo(b)) }

func (a acceptor) Fields() []engine.Field {
	accepted := cmp.Or(a.accepted.List().String(), "-")
	return []engine.Field{{ID: "ballot_num", Text: a.ballot.String(), Durable: true}, {ID: "accepted", Text: accepted, Durable: true}}
}

var _ engine.Growing = acceptor{}

// Entries implements [engine.Growing].
func (a acceptor) Entries() int { return a.accepted.Len() }

func (a acceptor) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Restart:
		fx.Why("acceptor-back", members.Said(a.ballot))
	case engine.Deliver:
		switch m := in.Body.(type) {
		case p1a:
			return a.onP1a(in.From, m, fx)
		case p2a:
			return a.onP2a(in.From, m, fx)
		}
	}
	return a
}

// onP1a adopts a higher ballot. It always replies with its current ballot and all accepted pvalues
// (A1, A3).
func (a acceptor) onP1a(from engine.NodeID, m p1a, fx *engine.Effects) acceptor {
	if a.ballot == m.b {
		fx.Why("adopt-again", m.b.String(), string(from))
	} else if a.c.acceptance.MayPromise(a.ballot, m.b) {
		fx.Why("adopt", m.b.String(), members.Said(a.ballot), string(from))
		a.ballot = m.b
		fx.Fact(factPromise, m.b.String(), "")
	} else {
		fx.Why("answer-higher", m.b.String(), members.Said(a.ballot), string(from))
	}
	fx.Send(from, p1b{a.ballot, a.accepted.List()})
	return a
}

// onP2a accepts a pvalue only in exactly the adopted ballot (A2), and always replies.
func (a acceptor) onP2a(from engine.NodeID, m p2a, fx *engine.Effects) acceptor {
	if !a.c.acceptance.MayVote(a.ballot, m.b) {
		fx.Why("refuse", ballot.At(m.b, m.slot), members.Said(a.ballot), string(from), m.Op, m.b.String(), strconv.Itoa(m.slot))
		fx.Send(from, p2b{m.b, m.slot, a.ballot})
		return a
	}
	if m.b == a.ballot {
		fx.Why("accept", ballot.At(m.b, m.slot), m.Command.String(), strconv.Itoa(m.slot), m.Op, m.b.String())
	} else {
		fx.Why("accept-equal-ballot", ballot.At(m.b, m.slot), m.Command.String(),
			members.Said(a.ballot), m.Op, m.b.String(), strconv.Itoa(m.slot))
	}
	a.ballot = a.c.acceptance.Raise(a.ballot, m.b)
	vote := ballot.Vote{Ballot: m.b, Value: m.Command.String()}
	a.accepted = a.accepted.With(m.slot, a.c.acceptance.Keep(a.accepted.Get(m.slot), vote))
	fx.Fact(factVote, ballot.At(m.b, m.slot), vote.Value)
	fx.Send(from, p2b{m.b, m.slot, m.b})
	return a
}
