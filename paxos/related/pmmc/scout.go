package pmmc

import (
	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// scout runs Phase 1 for one ballot: it waits until a majority of the acceptors has adopted it, and
// collects their accepted pvalues. A new scout replaces the previous one. All its state is
// volatile.
type scout struct {
	c         *cluster
	b         ballot.Ballot
	adoptedBy sets.Set
	pvals     ballot.Votes
	exited    bool
}

func (s scout) AppendTo(b []byte) []byte {
	b = engine.AppendInt(s.b.AppendTo(b), int64(s.adoptedBy))
	return engine.AppendBool(s.pvals.AppendTo(b), s.exited)
}

func (s scout) Fields() []engine.Field {
	switch {
	case s.b == ballot.Ballot{}:
		return []engine.Field{{ID: "scout", Text: "-"}}
	case s.exited:
		return []engine.Field{{ID: "scout", Text: s.b.String() + " exited"}}
	}
	return []engine.Field{{ID: "scout", Text: s.b.String()}, members.CountField("adopted", s.adoptedBy, s.c.quorum)}
}

func (s scout) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Crash:
		return scout{c: s.c}
	case engine.Fire:
		return s.sendP1a("scout-again", fx)
	case engine.Deliver:
		switch m := in.Body.(type) {
		case spawnScout:
			return scout{c: s.c, b: m.b}.sendP1a("scout-asks", fx)
		case p1b:
			return s.onP1b(in, m, fx)
		}
	}
	return s
}

// sendP1a sends p1a to the acceptors that have not replied, and narrates that with the given rule.
func (s scout) sendP1a(rule string, fx *engine.Effects) scout {
	fx.Why(rule, s.b.String())
	fx.Arm(resendTimer)
	fx.Broadcast(s.c.acceptors.List(s.c.acceptors.All()&^s.adoptedBy), p1a{s.b})
	return s
}

// onP1b counts the acceptors that have adopted the ballot. The scout exits with a majority, or on
// seeing a higher ballot.
func (s scout) onP1b(in engine.Input, m p1b, fx *engine.Effects) scout {
	switch {
	case s.exited || m.b.Less(s.b):
		fx.Why("p1b-late", string(in.From), m.b.String(), s.b.String())
		return s
	case s.b.Less(m.b):
		return s.exit(preempted{m.b}, leaderOf(in.Self), fx)
	}
	s.adoptedBy |= s.c.acceptors.Bit(in.From)
	s.pvals = s.pvals.Highest(m.accepted)
	if !s.c.quorum.Has(s.adoptedBy) {
		fx.Why("p1b", string(in.From), s.b.String(), s.c.formatCount(s.adoptedBy))
		return s
	}
	fx.Why("p1b-majority", string(in.From), s.b.String(), s.c.acceptors.Names(s.adoptedBy))
	fx.Quorum(s.c.acceptors.List(s.adoptedBy)...)
	return s.exit(adopted{s.b, s.pvals}, leaderOf(in.Self), fx)
}

// exit sends the outcome to the leader and discards the replies.
func (s scout) exit(outcome engine.Body, leader engine.NodeID, fx *engine.Effects) scout {
	switch m, ok := outcome.(preempted); {
	case ok && s.b == ballot.Ballot{}:
		fx.Why("p1b-forgotten", m.b.String())
	case ok:
		fx.Why("p1b-preempted", s.b.String(), m.b.String())
	}
	fx.Disarm(resendTimer)
	fx.Send(leader, outcome)
	return scout{c: s.c, b: s.b, exited: true}
}

var _ engine.Renamer = scout{}

// Rename implements [engine.Renamer].
func (s scout) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	s.adoptedBy = s.c.acceptors.Rename(s.adoptedBy, to)
	return s
}
