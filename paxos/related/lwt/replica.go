package lwt

import (
	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/members"
)

// replica stores the partition and its Paxos state, and persists both before it replies. The row is
// the most recent commit, unless an ordinary write is newer.
type replica struct {
	c            *cluster
	promised     Ballot
	writePromise Ballot // version 2: the highest promise for an update
	accepted     Vote   // in progress: accepted and not seen committed
	committed    Vote
	ordinary     Vote // the ordinary write that supersedes the commit, if any
}

func (r replica) AppendTo(b []byte) []byte {
	return r.ordinary.AppendTo(r.committed.AppendTo(r.accepted.AppendTo(r.writePromise.AppendTo(r.promised.AppendTo(b)))))
}

func (r replica) Fields() []engine.Field {
	f := []engine.Field{{ID: "promised", Text: r.promised.String(), Durable: true}}
	if r.c.version2 {
		f = append(f, engine.Field{ID: "written", Text: r.writePromise.String(), Durable: true})
	}
	f = append(f,
		engine.Field{ID: "accepted", Text: r.accepted.String(), Durable: true},
		engine.Field{ID: "committed", Text: r.committed.String(), Durable: true},
		engine.Field{ID: "row", Text: r.currentRow(), Durable: true})
	if r.ordinary.Cast() {
		f = append(f, engine.Field{ID: "ordinary", Text: r.ordinary.String(), Durable: true})
	}
	return f
}

// currentRow returns the row's value at this replica.
func (r replica) currentRow() string { return rowValue(effectiveWrite(r.committed, r.ordinary)) }

func (r replica) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Crash:
		fx.Why("crash-replica", members.Said(r.promised), members.Said(r.accepted), members.Said(r.committed))
	case engine.Restart:
		fx.Why("recover-replica", members.Said(r.promised), members.Said(r.accepted), members.Said(r.committed))
	case engine.Deliver:
		switch m := in.Body.(type) {
		case prepare:
			return r.onPrepare(in.From, m, fx)
		case read:
			fx.Why("tell-row", string(in.From), r.currentRow())
			fx.Send(in.From, readReply{m.N, r.committed, r.ordinary})
		case propose:
			return r.onPropose(in.From, m, fx)
		case commit:
			return r.onCommit(in.From, m, fx)
		case write:
			return r.onWrite(in.From, m, fx)
		}
	}
	return r
}

// onPrepare promises a ballot above the current promise, and reports the proposal in progress and
// the most recent commit. Version 2 also grants a read-only promise below a promise made for
// another read, since reads need no order among themselves.
func (r replica) onPrepare(from engine.NodeID, m prepare, fx *engine.Effects) replica {
	reply := promise{N: m.N, Accepted: r.accepted, Committed: r.committed}
	if r.c.version2 {
		reply.Written, reply.Plain = r.writePromise, r.ordinary
	}
	switch {
	case r.promised.Less(m.N):
		r.whyPromise(from, m, fx)
		r.promised = m.N
		fx.Fact(factPromise, m.N.String(), "")
		if r.c.version2 && m.Write {
			r.writePromise = m.N
		}
	case r.c.version2 && !m.Write && r.writePromise.Less(m.N) && m.N.Less(r.promised):
		fx.Why("permit-read", m.N.String(), string(from), r.promised.String())
		reply.ReadOnly = true
	default:
		fx.Why("refuse-prepare", m.N.String(), string(from), r.promised.String())
		fx.Send(from, refused{m.N, r.promised})
		return r
	}
	fx.Send(from, reply)
	return r
}

// whyPromise narrates a promise.
func (r replica) whyPromise(from engine.NodeID, m prepare, fx *engine.Effects) {
	rule := "promise"
	if r.accepted.Cast() {
		rule = "promise-in-progress"
	}
	fx.Why(rule, m.N.String(), string(from), members.Said(r.accepted), members.Said(r.committed))
}

// onPropose accepts a proposal unless a higher ballot was promised (P1a). It need not have promised
// this ballot.
func (r replica) onPropose(from engine.NodeID, m propose, fx *engine.Effects) replica {
	breaksPromise := m.N.Less(r.promised)
	if breaksPromise && r.c.checkPromise {
		fx.Why("check-promise", m.N.String(), string(from), m.Value, r.promised.String())
		fx.Send(from, refused{m.N, r.promised})
		return r
	}

	// The remaining cases differ only in their narration.
	switch {
	case breaksPromise: // the user has switched the check off
		fx.Why("accept-unchecked", m.Value, m.N.String(), r.promised.String())
	case m.Value == Empty:
		fx.Why("accept-empty", m.N.String(), members.Said(r.accepted), string(from))
	default:
		fx.Why("accept", m.Value, m.N.String(), string(from))
	}

	r.accepted = Vote{Ballot: m.N, Value: m.Value}
	r.promised = ballot.Higher(r.promised, m.N)
	fx.Fact(factVote, m.N.String(), m.Value)
	fx.Send(from, accepted{m.N})
	return r
}

// onCommit writes a decided update regardless of any promise, unless it has a later commit.
// Proposals accepted up to that ballot are no longer in progress.
func (r replica) onCommit(from engine.NodeID, m commit, fx *engine.Effects) replica {
	if !r.committed.Ballot.Less(m.N) {
		fx.Why("committed-already", m.N.String(), r.committed.String())
	} else {
		r = r.supersedeOrdinaryWrite(m, fx)
		r.committed = Vote{Ballot: m.N, Value: m.Value}
		r.promised = ballot.Higher(r.promised, m.N)
		fx.Fact(factCommit, m.N.String(), m.Value)
	}
	if !m.N.Less(r.accepted.Ballot) {
		r.accepted = Vote{}
	}
	fx.Send(from, committed{m.N, m.For})
	return r
}
