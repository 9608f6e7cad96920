package caspaxos

import (
	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/members"
)

// acceptor is a Paxos acceptor whose votes are states of the register. It persists its promise and
// last vote before it replies.
type acceptor struct {
	c        *cluster
	promised Ballot
	voted    Vote
}

func (a acceptor) AppendTo(b []byte) []byte { return a.voted.AppendTo(a.promised.AppendTo(b)) }

func (a acceptor) Fields() []engine.Field {
	return []engine.Field{
		{ID: "promised", Text: a.promised.String(), Durable: true},
		{ID: "voted", Text: a.voted.String(), Durable: true},
	}
}

func (a acceptor) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Crash:
		fx.Why("crash-acceptor", members.Said(a.promised), members.Said(a.voted))
	case engine.Restart:
		fx.Why("recover-acceptor", members.Said(a.promised), members.Said(a.voted))
	case engine.Deliver:
		switch m := in.Body.(type) {
		case prepare:
			return a.onPrepare(in.From, m, fx)
		case accept:
			return a.onAccept(in.From, m, fx)
		case collect:
			return a.onCollect(in.From, m, fx)
		}
	}
	return a
}

// onPrepare promises a ballot above the current promise and reports the last vote. It replies to
// any other with a Conflict.
func (a acceptor) onPrepare(from engine.NodeID, m prepare, fx *engine.Effects) acceptor {
	if !a.promised.Less(m.N) {
		fx.Why("ignore-prepare", m.N.String(), string(from), a.promised.String())
		fx.Send(from, conflict{m.N, a.promised})
		return a
	}
	if a.voted.Cast() {
		fx.Why("promise-state", m.N.String(), string(from), a.voted.Value, a.voted.Ballot.String())
	} else {
		fx.Why("promise", m.N.String(), string(from))
	}
	a.promised = m.N
	fx.Fact(factPromise, m.N.String(), "")
	fx.Send(from, promise{m.N, a.voted})
	return a
}

// onAccept votes for a state unless a higher ballot was promised (P1a). It also promises m.Next, if
// that is set.
func (a acceptor) onAccept(from engine.NodeID, m accept, fx *engine.Effects) acceptor {
	switch {
	case m.N.Less(a.promised) && a.c.checkPromise:
		fx.Why("check-promise", m.N.String(), string(from), m.Value, a.promised.String())
		fx.Send(from, conflict{m.N, a.promised})
		return a
	case m.N.Less(a.promised):
		fx.Why("vote-unchecked", m.Value, m.N.String(), a.promised.String())
	case m.Next != Ballot{}:
		fx.Why("vote-and-promise", m.Value, m.N.String(), m.Next.String(), string(from))
	default:
		fx.Why("vote", m.Value, m.N.String())
	}
	a.voted = Vote{Ballot: m.N, Value: m.Value}
	a.promised = ballot.Higher(a.promised, ballot.Higher(m.N, m.Next))
	fx.Fact(factVote, m.N.String(), m.Value)
	if a.promised == m.Next {
		fx.Fact(factPromise, m.Next.String(), "")
	}
	fx.Send(from, accepted{m.N})
	return a
}

// onCollect removes the register if it was deleted in ballot m.N and has not changed since.
func (a acceptor) onCollect(from engine.NodeID, m collect, fx *engine.Effects) acceptor {
	switch {
	case a.voted.Ballot.Less(m.N) && a.voted.Cast():
		fx.Why("no-tombstone", m.N.String(), a.voted.Value, a.voted.Ballot.String())
		return a
	case a.voted.Ballot != m.N:
		fx.Why("removed-already", m.N.String(), string(from))
	default:
		a = a.removeRegister(m.N, fx)
	}
	fx.Send(from, collected(m))
	return a
}

// removeRegister drops the tombstone. The promise stays, as a fence against delayed messages.
func (a acceptor) removeRegister(n Ballot, fx *engine.Effects) acceptor {
	fx.Fact(factCollected, n.String(), "")
	a.voted = Vote{}
	if !a.c.fence {
		fx.Why("remove-all", n.String())
		return acceptor{c: a.c}
	}
	fx.Why("fence", n.String(), a.promised.String())
	return a
}
