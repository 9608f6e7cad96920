package paxos

import (
	"cmp"
	"fmt"
	"math/bits"

	"synod/engine"
)

// Own holds user-written replacements for parts of the protocol, for the exercise that [Lab] runs.
// A nil field keeps the paper's behaviour. Every function must be pure.
type Own struct {
	// Promise handles a Prepare. It returns the acceptor's new durable state and its reply, or nil
	// for no reply.
	Promise func(has Acceptor, m Prepare) (Acceptor, *Promise)
	// Vote handles an Accept in the same way.
	Vote func(has Acceptor, m Accept) (Acceptor, *Accepted)
	// Keep chooses between the reported vote that the proposer has kept so far and one that has
	// just arrived. At first, kept is the zero Vote.
	Keep func(kept, reported Vote) Vote
	// Value returns the value to propose once a quorum has promised; wish is the client's value.
	Value func(wish string, kept Vote) string
	// Learn returns the value that a learner considers chosen, given the votes it has received, or
	// "" if there is none yet.
	Learn func(heard []Count, acceptors int) string
}

// Acceptor is an acceptor's durable state, as the functions of [Own] see it.
type Acceptor struct {
	Promised Ballot // the highest ballot promised
	Voted    Vote   // the last vote
}

// Count is the number of acceptors known to have cast one particular vote.
type Count struct {
	Vote   Vote
	Voters int
}

const factDeviation = "otherwise" // user code deviated from the paper

const (
	// OwnPart is the ID of the rule that enables the user's code. Switching it off restores the
	// paper's behaviour.
	OwnPart = "own-part"
	// AsThePaper is the ID of the property that the user's code behaves as the paper specifies.
	AsThePaper = "AS-THE-PAPER"
)

const ownRules = `
[own-part switch]
args: phrase phrase
name: your own role
source: your own program
did: {node} deviates from the paper: {1}.
why: Your code does this. The paper specifies: {2}.
off: Your code is replaced by the paper's algorithm.`

// Lab returns single-decree Paxos with some parts replaced by the user's code. As long as that code
// follows the paper, the steps and states are identical to those of [Protocol]. Each deviation is
// recorded as a fact, which violates [AsThePaper].
func Lab(own Own) *engine.Protocol {
	p := Protocol()
	p.Name, p.Title = "lab", "Paxos with your own role"
	p.Rules = append(p.Rules, engine.MustRules(ownRules)...)
	p.Facts = append(p.Facts, engine.FactKind{ID: factDeviation, Glyph: "≠", Milestone: true, Says: "{node} deviates from the paper: {value}"})
	p.Build = func(cfg engine.Config) (engine.Setup, error) {
		active := own
		if !cfg.On(OwnPart) {
			active = Own{}
		}
		setup, err := buildSetupWith(cfg, active)
		setup.Properties = append(setup.Properties, engine.Property{
			ID: AsThePaper, Name: "matches the paper", Short: "matches paper", Source: pms, Statement: "Your code behaves as the paper specifies.",
			Reads: []string{factPromise, factVote, factFree, factBound, factLearnt, factDeviation}, Listeners: 1,
			OnFact: func(_ engine.Facts, f engine.Fact) engine.Verdict {
				if f.Kind == factDeviation {
					return engine.Breaks(string(f.Node) + " deviates from the paper: " + f.Value)
				}
				return engine.Holds()
			},
		})
		return setup, err
	}
	return p
}

// recordDeviation records that the user's code did got where the paper specifies want.
func (c *cluster) recordDeviation(got, want string, fx *engine.Effects) {
	if c.isDeviation {
		return
	}
	fx.Why(OwnPart, got, want)
	fx.Fact(factDeviation, "", got+"; the paper: "+want)
}

// describeWithReply formats an acceptor's reply, which may be nil, and its resulting state.
func (a Acceptor) describeWithReply(answer engine.Body) string {
	reply := "no reply"
	if answer != nil {
		reply = fmt.Sprintf("%s %s", answer.Kind(), answer.Key())
		if text := answer.Text(); text != "" {
			reply += " (" + text + ")"
		}
	}
	return fmt.Sprintf("%s, promised %s, accepted %s", reply, a.Promised, a.Voted)
}

// applyOwnPromise runs the user's Prepare handler. It returns false, and has no effect, if there is
// none or if it agrees with the paper.
func (a acceptor) applyOwnPromise(from engine.NodeID, m Prepare, fx *engine.Effects) (acceptor, bool) {
	if a.c.own.Promise == nil {
		return a, false
	}
	current := Acceptor{a.promised, a.voted}
	want, wantReply := current, engine.Body(nil)
	if a.c.acceptance.MayPromise(a.promised, m.N) {
		want.Promised, wantReply = m.N, Promise{m.N, a.voted}
	}
	next, reply := a.c.own.Promise(current, m)
	a, deviates := a.adoptIfDeviating(next, bodyOrNil(reply), want, wantReply, fx)
	if deviates && reply != nil {
		fx.Fact(factPromise, reply.N.String(), "")
		fx.Send(from, *reply)
	}
	return a, deviates
}

// applyOwnVote is like applyOwnPromise for an Accept.
func (a acceptor) applyOwnVote(from engine.NodeID, m Accept, fx *engine.Effects) (acceptor, bool) {
	if a.c.own.Vote == nil {
		return a, false
	}
	current := Acceptor{a.promised, a.voted}
	want, wantReply := current, engine.Body(nil)
	if a.c.acceptance.MayVote(a.promised, m.N) {
		want = Acceptor{a.c.acceptance.Raise(a.promised, m.N), a.c.acceptance.Keep(a.voted, Vote{Ballot: m.N, Value: m.Value})}
		wantReply = Accepted(m)
	}
	next, reply := a.c.own.Vote(current, m)
	a, deviates := a.adoptIfDeviating(next, bodyOrNil(reply), want, wantReply, fx)
	if deviates && reply != nil {
		fx.Fact(factVote, reply.N.String(), reply.Value)
		fx.Send(from, *reply)
		fx.Broadcast(a.c.directLearners, *reply)
	}
	return a, deviates
}

// bodyOrNil dereferences a reply, mapping a nil pointer to a nil interface.
func bodyOrNil[B engine.Body](answer *B) engine.Body {
	if answer == nil {
		return nil
	}
	return *answer
}

// adoptIfDeviating compares the user's state and reply with the paper's. If they differ, it records
// the deviation, adopts the user's state and returns true.
func (a acceptor) adoptIfDeviating(
	next Acceptor, reply engine.Body, want Acceptor, wantReply engine.Body, fx *engine.Effects,
) (acceptor, bool) {
	if next == want && reply == wantReply {
		return a, false
	}
	a.c.recordDeviation(next.describeWithReply(reply), want.describeWithReply(wantReply), fx)
	a.promised, a.voted = next.Promised, next.Voted
	return a, true
}

// applyOwnKeep returns the reports that result from the user's Keep for the newly reported vote v.
// It returns want, the paper's result, if there is no Keep or if it agrees.
func (p proposer) applyOwnKeep(v Vote, want reports, fx *engine.Effects) reports {
	if p.c.own.Keep == nil || !v.Cast() {
		return want
	}
	kept, wantVote := p.c.own.Keep(p.reports.voteToAdopt(p.c), v), want.voteToAdopt(p.c)
	if kept == wantVote {
		return want
	}
	p.c.recordDeviation("it keeps the accepted proposal "+kept.String(), "the accepted proposal "+wantVote.String(), fx)
	if !kept.Cast() {
		return nil
	}
	return reports{kept}
}

// applyOwnValue starts Phase 2 with the value that the user's code selects. It returns false, and
// has no effect, if there is no such code or if it agrees with the paper.
func (p proposer) applyOwnValue(best Vote, fx *engine.Effects) (proposer, bool) {
	want := p.clientValue
	if best.Cast() {
		want = best.Value
	}
	if p.c.own.Value == nil {
		return p, false
	}
	value := p.c.own.Value(p.clientValue, best)
	if value == want && !p.c.isDeviation { // with a rule switched off, the paper's value may be the deviation
		return p, false
	}
	p.c.recordDeviation("it proposes "+cmp.Or(value, "nothing"), want, fx)
	if value == "" {
		return p, true
	}
	return p.sendAccept(value, factFree, fx), true
}

// applyOwnLearn returns the value that the user's Learn derives from the tallies, or want, the
// paper's result, if there is no Learn. An empty value means that nothing is learnt.
func (l learner) applyOwnLearn(want string, fx *engine.Effects) string {
	if l.c.own.Learn == nil {
		return want
	}
	heard := make([]Count, len(l.tallies))
	for i, t := range l.tallies {
		heard[i] = Count{t.vote, bits.OnesCount64(uint64(l.counted(t)))}
	}
	value := l.c.own.Learn(heard, len(l.c.acceptors))
	if value != want {
		l.c.recordDeviation("it learns "+cmp.Or(value, "nothing"), cmp.Or(want, "nothing yet"), fx)
	}
	return value
}

// isUsed reports whether any part of the protocol is replaced.
func (o Own) isUsed() bool {
	return o.Promise != nil || o.Vote != nil || o.Keep != nil || o.Value != nil || o.Learn != nil
}
