package fast

import (
	"synod/engine"
	"synod/paxos/members"
)

// acceptor persists its promise and last vote before it replies. The open ballot is volatile:
// forgetting it costs a vote but does not affect safety.
type acceptor struct {
	c        *cluster
	promised Ballot
	voted    Vote
	opened   Ballot // the fast ballot that an Any message opened
}

func (a acceptor) AppendTo(b []byte) []byte {
	return a.opened.AppendTo(a.voted.AppendTo(a.promised.AppendTo(b)))
}

func (a acceptor) Fields() []engine.Field {
	return []engine.Field{
		{ID: "promised", Text: a.promised.String(), Durable: true},
		{ID: "voted", Text: a.voted.String(), Durable: true},
		{ID: "open", Text: a.opened.String()},
	}
}

func (a acceptor) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Crash:
		return a.onCrash(fx)
	case engine.Restart:
		fx.Why("recover-acceptor", members.Said(a.promised), members.Said(a.voted))
	case engine.Deliver:
		switch m := in.Body.(type) {
		case prepare:
			return a.onPrepare(in.From, m, fx)
		case acceptAny:
			return a.onAny(m, fx)
		case propose:
			return a.onPropose(in.From, m, fx)
		case accept:
			return a.onAccept(in.From, m, fx)
		}
	}
	return a
}

// onPrepare is Phase 1(b), as in Paxos: promise only a ballot above the current promise, and report
// the last vote.
func (a acceptor) onPrepare(from engine.NodeID, m prepare, fx *engine.Effects) acceptor {
	if !a.promised.Less(m.N) {
		fx.Why("ignore-prepare", m.N.String(), string(from), a.promised.String())
		return a
	}
	if a.voted.Cast() {
		fx.Why("promise-vote", m.N.String(), string(from), a.voted.Value, a.voted.Ballot.String())
	} else {
		fx.Why("promise", m.N.String(), string(from))
	}
	a.promised = m.N
	fx.Fact(factPromise, m.N.String(), "")
	fx.Send(from, promise{m.N, a.voted})
	return a
}

// onAny opens a fast ballot: the acceptor will vote for the first proposal that arrives.
func (a acceptor) onAny(m acceptAny, fx *engine.Effects) acceptor {
	switch {
	case m.N.Less(a.promised):
		fx.Why("stale-any", m.N.String(), a.promised.String())
		return a
	case a.opened == m.N || a.voted.Ballot == m.N:
		fx.Why("repeated-any", m.N.String())
		return a
	}
	fx.Why("open", m.N.String())
	a.promised, a.opened = m.N, m.N
	return a
}

// whyHasVoted narrates that a proposal gets the acceptor's earlier vote as its answer.
func (a acceptor) whyHasVoted(from engine.NodeID, m propose, fx *engine.Effects) {
	if m.Value == a.voted.Value {
		fx.Why("repeat-vote", m.Value, string(from), a.voted.Ballot.String())
		return
	}
	fx.Why("vote-once", m.Value, string(from), a.voted.Value, a.voted.Ballot.String())
}

// onPropose is Phase 2(b) of a fast ballot: vote for the first proposal. Later proposers are told
// about that vote.
func (a acceptor) onPropose(from engine.NodeID, m propose, fx *engine.Effects) acceptor {
	switch {
	case !a.mayAnswerProposal():
		fx.Why("not-open", m.Value, string(from), members.Said(a.promised))
		return a
	case a.hasVoted(m):
		a.whyHasVoted(from, m, fx)
		fx.Send(from, accepted{a.voted.Ballot, a.voted.Value})
		return a
	case a.voted.Ballot == a.opened:
		fx.Why("vote-twice", m.Value, a.opened.String(), a.voted.Value)
	case a.opened.Less(a.promised):
		fx.Why("vote-unchecked", m.Value, a.opened.String(), a.promised.String())
	default:
		fx.Why("vote-first", m.Value, a.opened.String(), string(from))
	}
	return a.castVote(from, Vote{Ballot: a.opened, Value: m.Value}, fx)
}

// mayAnswerProposal reports whether a proposal can get a vote or a reply: the promised ballot must
// be open or already voted in. With check-promise switched off, any open ballot will do.
func (a acceptor) mayAnswerProposal() bool {
	if !a.c.checkPromise {
		return a.opened != Ballot{}
	}
	return a.promised != Ballot{} && (a.opened == a.promised || a.voted.Ballot == a.promised)
}

// hasVoted reports whether the acceptor has used its vote in the open ballot. With vote-once
// switched off, a vote there for another value does not count.
func (a acceptor) hasVoted(m propose) bool {
	if !a.c.voteOnce {
		return a.voted.Value == m.Value || a.opened.Less(a.voted.Ballot)
	}
	return a.voted.Cast() && !a.voted.Ballot.Less(a.opened)
}

// onAccept is Phase 2(b) for a coordinator's value, as in Paxos: vote unless a higher ballot was
// promised (P1a).
func (a acceptor) onAccept(from engine.NodeID, m accept, fx *engine.Effects) acceptor {
	switch {
	case m.N.Less(a.promised) && a.c.checkPromise:
		fx.Why("check-promise", m.N.String(), string(from), m.Value, a.promised.String())
		return a
	case m.N.Less(a.promised):
		fx.Why("vote-unchecked", m.Value, m.N.String(), a.promised.String())
	default:
		fx.Why("vote", m.Value, m.N.String(), string(from))
	}
	return a.castVote(from, Vote{Ballot: m.N, Value: m.Value}, fx)
}

// castVote persists the vote and sends it to the requester and the learners.
func (a acceptor) castVote(from engine.NodeID, v Vote, fx *engine.Effects) acceptor {
	a.voted = v
	if a.promised.Less(v.Ballot) {
		a.promised = v.Ballot
	}
	fx.Fact(factVote, v.Ballot.String(), v.Value)
	fx.Send(from, accepted{v.Ballot, v.Value})
	fx.Broadcast(a.c.learners, accepted{v.Ballot, v.Value})
	return a
}

// onCrash forgets which ballot is open.
func (a acceptor) onCrash(fx *engine.Effects) acceptor {
	fx.Why("crash-acceptor", members.Said(a.promised), members.Said(a.voted))
	a.opened = Ballot{}
	return a
}
