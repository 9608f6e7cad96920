package fast

import (
	"cmp"

	"synod/engine"
)

// retryTimer makes a proposer resend its proposal.
const retryTimer = "retry"

// proposer sends its client's value directly to the acceptors and counts their votes, so it is also
// a learner. All its state is volatile.
type proposer struct {
	c           *cluster
	op          string // ID of the pending client operation
	clientValue string // the value that the client asked for
	tallies     []tally
	learnt      string
}

func (p proposer) AppendTo(b []byte) []byte {
	b = engine.AppendString(engine.AppendString(engine.AppendString(b, p.op), p.clientValue), p.learnt)
	return appendTallies(b, p.tallies)
}

func (p proposer) Fields() []engine.Field {
	return []engine.Field{
		{ID: "proposes", Text: cmp.Or(p.clientValue, "-")},
		{ID: "heard", Text: p.c.formatTallies(p.tallies)},
		{ID: "knows", Text: cmp.Or(p.learnt, "-")},
	}
}

func (p proposer) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return p.onCall(in.Op, fx)
	case engine.Fire:
		fx.Why("propose-again", p.clientValue)
		return p.sendProposal(fx)
	case engine.Crash:
		fx.Why("crash-proposer")
		return proposer{c: p.c}
	case engine.Restart:
		fx.Why("recover-proposer")
	case engine.Deliver:
		return p.onAccepted(in.From, in.Body.(accepted), fx)
	}
	return p
}

// onCall proposes the client's value. Bypassing the coordinator is what saves a message delay.
func (p proposer) onCall(op engine.Op, fx *engine.Effects) proposer {
	p.op, p.clientValue = op.ID, op.Args[0]
	fx.Fact(factProposed, "", p.clientValue)
	if p.learnt != "" {
		fx.Why("known-already", p.learnt)
		fx.Return(p.op, engine.OK, p.learnt, "")
		return p
	}
	fx.Why("propose", p.clientValue, p.c.formatSize())
	return p.sendProposal(fx)
}

// sendProposal sends the client's value to all acceptors and arms the retry timer.
func (p proposer) sendProposal(fx *engine.Effects) proposer {
	fx.Broadcast(p.c.acceptors, propose{p.clientValue})
	fx.Arm(retryTimer)
	return p
}

// onAccepted counts a vote and responds to the client once a value is chosen, which may be another
// proposer's.
func (p proposer) onAccepted(from engine.NodeID, m accepted, fx *engine.Effects) proposer {
	heard, value := p.c.countVote(p.tallies, p.learnt, from, m, fx)
	p.tallies = heard
	if value == "" {
		return p
	}
	p.learnt = value
	fx.Fact(factLearnt, "", value)
	if p.op != "" {
		fx.Return(p.op, engine.OK, value, m.N.String())
	}
	fx.Disarm(retryTimer)
	return p
}

var _ engine.Renamer = proposer{}

// Rename implements [engine.Renamer].
func (p proposer) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	p.tallies = renameTallies(p.c, p.tallies, to)
	return p
}
