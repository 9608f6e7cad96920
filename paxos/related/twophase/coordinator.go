package twophase

import (
	"synod/engine"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// coordinator collects the votes and decides. It persists the decision before it announces it; the
// votes are volatile.
type coordinator struct {
	c          *cluster
	op         string // ID of the pending client operation
	collecting bool
	yes        sets.Set // databases that have voted yes
	decision   outcome
}

func (co coordinator) AppendTo(b []byte) []byte {
	b = engine.AppendInt(engine.AppendBool(engine.AppendString(b, co.op), co.collecting), int64(co.yes))
	return append(b, byte(co.decision))
}

func (co coordinator) Fields() (f []engine.Field) {
	if co.collecting {
		f = append(f, members.CountField("yes", co.yes, co.c.commitQuorum))
	}
	return append(f, engine.Field{ID: "decision", Text: co.decision.String(), Durable: co.c.persistDecision})
}

// formatVotes formats the yes votes received and required, such as "1 of 2".
func (co coordinator) formatVotes() string { return members.Count(co.yes, co.c.commitQuorum) }

func (co coordinator) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return co.prepare(in.Op.ID, fx)
	case engine.Fire:
		fx.Why("presume-no", co.formatVotes())
		return co.decide(abort, fx)
	case engine.Crash:
		return co.onCrash(fx)
	case engine.Restart:
		return co.onRestart(fx)
	case engine.Deliver:
		switch m := in.Body.(type) {
		case Vote:
			return co.onVote(in.From, m, fx)
		case Ask:
			return co.onAsk(in.From, fx)
		}
	}
	return co
}

// prepare starts Phase 1.
func (co coordinator) prepare(op string, fx *engine.Effects) coordinator {
	fx.Why("prepare")
	co.op, co.collecting = op, true
	fx.Arm(timeoutTimer)
	fx.Broadcast(co.c.databases, Prepare{})
	return co
}

// onVote counts a vote. A single no aborts the transaction; committing requires a yes from every
// database.
func (co coordinator) onVote(from engine.NodeID, m Vote, fx *engine.Effects) coordinator {
	switch {
	case !co.collecting:
		fx.Why("late-vote", string(from), co.decision.String())
		return co
	case !m.Yes:
		fx.Why("one-no", string(from))
		return co.decide(abort, fx)
	}
	co.yes |= co.c.databases.Bit(from)
	if !co.c.commitQuorum.Has(co.yes) {
		fx.Why("count-yes", string(from), co.formatVotes())
		return co
	}
	fx.Why("all-vote-yes", co.c.databases.Names(co.yes))
	co.c.databases.Formed(co.yes, fx)
	return co.decide(commit, fx)
}

// decide persists the decision, responds to the client and starts Phase 2.
func (co coordinator) decide(o outcome, fx *engine.Effects) coordinator {
	fx.Fact(factDecided, "", o.String())
	fx.Disarm(timeoutTimer)
	fx.Broadcast(co.c.databases, Outcome{o})
	switch o {
	case commit:
		fx.Return(co.op, engine.OK, "committed", "")
	case abort:
		fx.Return(co.op, engine.Failed, "aborted", "")
	}
	return coordinator{c: co.c, decision: o}
}

// onCrash keeps only the decision.
func (co coordinator) onCrash(fx *engine.Effects) coordinator {
	switch {
	case co.decision == undecided:
		fx.Why("crash-undecided")
	case !co.c.persistDecision:
		fx.Why("persist-decision", co.decision.String())
		return coordinator{c: co.c}
	default:
		fx.Why("crash-decided", co.decision.String())
	}
	return coordinator{c: co.c, decision: co.decision}
}

// onRestart resends the decision. If none was persisted, no database can have been told to commit,
// so it aborts (presumed abort).
func (co coordinator) onRestart(fx *engine.Effects) coordinator {
	if co.decision == undecided {
		fx.Why("presume-abort")
		return co.decide(abort, fx)
	}
	fx.Why("tell-again", co.decision.String())
	fx.Broadcast(co.c.databases, Outcome{co.decision})
	return co
}

// onAsk sends the decision, if there is one, to a database that is in doubt.
func (co coordinator) onAsk(from engine.NodeID, fx *engine.Effects) coordinator {
	if co.decision == undecided {
		fx.Why("still-collecting", string(from))
		return co
	}
	fx.Why("tell", string(from), co.decision.String())
	fx.Send(from, Outcome{co.decision})
	return co
}

var _ engine.Renamer = coordinator{}

// Rename implements [engine.Renamer].
func (co coordinator) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	co.yes = co.c.databases.Rename(co.yes, to)
	return co
}
