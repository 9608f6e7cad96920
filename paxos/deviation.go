package paxos

import (
	"strings"

	"synod/engine"
	"synod/internal/usertext"
)

// A deviation replaces one function of [Own] for a single delivery, as in "deliver P1>A2 deviate=accept".
const (
	deviatePromise  = "promise"   // store and send a promise that is not higher than the last
	deviateOmitVote = "omit-vote" // promise without reporting the vote
	deviateAccept   = "accept"    // vote although the rules forbid it
	deviatePropose  = "propose:"  // followed by the value to propose
)

// withDeviation returns the cluster as a node sees it during a deviation.
func (c *cluster) withDeviation(own Own) *cluster {
	once := *c
	once.own, once.isDeviation = own, true
	return &once
}

var _ engine.Deviator = acceptor{}

// RefuseDeviation implements [engine.Deviator].
func (a acceptor) RefuseDeviation(in engine.Input) string {
	switch m := in.Body.(type) {
	case Prepare:
		mayPromise := a.c.acceptance.MayPromise(a.promised, m.N)
		switch {
		case in.Deviation != deviatePromise && in.Deviation != deviateOmitVote:
			return "a Prepare has no such deviation; expected " + deviatePromise + " or " + deviateOmitVote
		case in.Deviation == deviatePromise && mayPromise:
			return string(in.Self) + " promises it anyway; leave the deviation out"
		case in.Deviation == deviateOmitVote && !(mayPromise && a.voted.Cast()):
			return string(in.Self) + " would not report a vote; leave the deviation out"
		}
	case Accept:
		switch {
		case in.Deviation != deviateAccept:
			return "an Accept has no such deviation; expected " + deviateAccept
		case a.c.acceptance.MayVote(a.promised, m.N):
			return string(in.Self) + " accepts it anyway; leave the deviation out"
		}
	}
	return ""
}

// deviate handles a request as in.Deviation says.
func (a acceptor) deviate(in engine.Input, fx *engine.Effects) acceptor {
	c := a.c
	switch m := in.Body.(type) {
	case Prepare:
		reply := Promise{m.N, a.voted}
		if in.Deviation == deviateOmitVote {
			reply.Voted = Vote{}
			fx.Why("deviate-omit-vote", m.N.String(), a.voted.Value, a.voted.Ballot.String())
		} else {
			fx.Why("deviate-promise", m.N.String(), a.promised.String())
		}
		a.c = c.withDeviation(Own{Promise: func(has Acceptor, m Prepare) (Acceptor, *Promise) {
			return Acceptor{m.N, has.Voted}, &reply
		}})
		a = a.onPrepare(in.From, m, fx)
	case Accept:
		fx.Why("deviate-accept", m.N.String(), m.Value, a.promised.String())
		a.c = c.withDeviation(Own{Vote: func(has Acceptor, m Accept) (Acceptor, *Accepted) {
			vote := c.acceptance.Keep(has.Voted, Vote{Ballot: m.N, Value: m.Value})
			return Acceptor{c.acceptance.Raise(has.Promised, m.N), vote}, &Accepted{m.N, m.Value}
		}})
		a = a.onAccept(in.From, m, fx)
	}
	a.c = c
	return a
}

var _ engine.Deviator = proposer{}

// RefuseDeviation implements [engine.Deviator].
func (p proposer) RefuseDeviation(in engine.Input) string {
	value, isProposal := strings.CutPrefix(in.Deviation, deviatePropose)
	if !isProposal || !usertext.IsWord(value) {
		return "a proposer has no such deviation; expected " + deviatePropose + "VALUE"
	}
	in.Deviation = ""
	next := p.Step(in, new(engine.Effects)).(proposer)
	switch {
	case p.phase != preparing || next.phase != accepting:
		return string(in.Self) + " picks a value only when a Promise completes its quorum"
	case next.value == value:
		return string(in.Self) + " proposes " + value + " anyway; leave the deviation out"
	}
	return ""
}

// deviate handles the Promise that completes the quorum, and proposes the value of in.Deviation.
func (p proposer) deviate(in engine.Input, fx *engine.Effects) proposer {
	c, value := p.c, strings.TrimPrefix(in.Deviation, deviatePropose)
	in.Deviation = ""
	correct := p.Step(in, new(engine.Effects)).(proposer)
	fx.Why("deviate-propose", p.tried.String(), value, correct.value)
	p.c = c.withDeviation(Own{Value: func(string, Vote) string { return value }})
	p = p.onPromise(in.From, in.Body.(Promise), fx)
	p.c = c
	return p
}
