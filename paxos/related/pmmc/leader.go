package pmmc

import (
	"strconv"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/members"
)

// scoutTimer makes a leader spawn a scout. It may fire at any time, since safety does not depend on
// having a single active leader.
const scoutTimer = "scout"

// leader proposes commands for slots under its ballot, once a majority of the acceptors has adopted
// it. The ballot is durable, so that none is reused.
type leader struct {
	c         *cluster
	ballot    ballot.Ballot // ballot_num; zero before the first scout
	seen      ballot.Ballot // the highest ballot that pre-empted it
	active    bool
	proposals slotMap
}

func (l leader) AppendTo(b []byte) []byte {
	return l.proposals.appendTo(engine.AppendBool(l.seen.AppendTo(l.ballot.AppendTo(b)), l.active))
}

func (l leader) Fields() []engine.Field {
	return []engine.Field{
		{ID: "ballot_num", Text: l.ballot.String(), Durable: true},
		{ID: "active", Text: strconv.FormatBool(l.active)},
		{ID: "proposals", Text: l.proposals.String()},
	}
}

var _ engine.Growing = leader{}

// Entries implements [engine.Growing].
func (l leader) Entries() int { return l.proposals.Len() }

func (l leader) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Fire:
		return l.startScout(in.Self, fx)
	case engine.Crash:
		return l.onCrash(fx)
	case engine.Restart:
		fx.Why("leader-back", members.Said(l.ballot))
		fx.Arm(scoutTimer)
	case engine.Deliver:
		switch m := in.Body.(type) {
		case propose:
			return l.onPropose(in.Self, m, fx)
		case adopted:
			return l.onAdopted(in.Self, m, fx)
		case preempted:
			return l.onPreempted(in.Self, m, fx)
		}
	}
	return l
}

// startScout spawns a scout with a ballot above all that the leader has used or seen.
func (l leader) startScout(self engine.NodeID, fx *engine.Effects) leader {
	l.ballot = ballot.Ballot{Round: l.nextRound(ballot.Ballot{}), By: self}
	l.active = false
	fx.Why("scout", members.Said(l.ballot))
	fx.Arm(scoutTimer)
	fx.Send(scoutOf(self), spawnScout{l.ballot})
	return l
}

// nextRound returns a round above heard and above all that the leader has used or seen.
func (l leader) nextRound(heard ballot.Ballot) int {
	return max(l.ballot.Round, l.seen.Round, heard.Round) + 1
}

// onPropose takes a command for a slot that has none, and spawns its commander if the leader is
// active. §2.3 forbids two commands for one slot in one ballot.
func (l leader) onPropose(self engine.NodeID, m propose, fx *engine.Effects) leader {
	if existing := l.proposals.commandAt(m.slot); existing != (Command{}) && (l.c.oneCommand || existing == m.Command) {
		l.onTakenSlot(self, m, existing, fx)
		return l
	} else if existing != (Command{}) {
		fx.Why("one-command-a-slot", m.Command.String(), strconv.Itoa(m.slot), existing.String(), m.Op, existing.Op)
	}
	l.proposals = l.proposals.withCommand(m.slot, m.Command)
	if !l.active {
		fx.Why("keep-proposal", m.Command.String(), strconv.Itoa(m.slot), members.Said(l.ballot), m.Op)
		return l
	}
	fx.Why("command", m.Command.String(), strconv.Itoa(m.slot), members.Said(l.ballot), m.Op)
	fx.Send(commanderOf(self), spawnCommander{l.ballot, m.slot, m.Command})
	return l
}

// onTakenSlot ignores a proposal for a slot that has a command. A replica that repeats it may have missed the decision,
// which the paper's reliable links rule out. An active leader then has its own command decided once more.
func (l leader) onTakenSlot(self engine.NodeID, m propose, existing Command, fx *engine.Effects) {
	if !m.isRepeat || !l.active {
		fx.Why("slot-taken", m.Command.String(), strconv.Itoa(m.slot), existing.String(), m.Op, existing.Op)
		return
	}
	fx.Why("decide-again", strconv.Itoa(m.slot), existing.Op)
	fx.Send(commanderOf(self), spawnCommander{l.ballot, m.slot, existing})
}

// onAdopted makes the leader active and spawns a commander for each proposal. The message cannot be
// for an older ballot, because a new scout replaces the previous one.
func (l leader) onAdopted(self engine.NodeID, m adopted, fx *engine.Effects) leader {
	l.active = true
	fx.Fact(factActive, m.b.String(), "")
	l = l.adoptPmax(m, fx)
	for slot, c := range l.proposals.All() {
		fx.Send(commanderOf(self), spawnCommander{l.ballot, slot, c})
	}
	return l
}

// adoptPmax overrides the leader's proposals, slot by slot, with the highest accepted pvalues (⊲
// and pmax, §2.3).
func (l leader) adoptPmax(m adopted, fx *engine.Effects) leader {
	switch {
	case len(m.pvals) == 0:
		fx.Why("adopted-free", m.b.String(), members.Said(l.proposals))
		return l
	case !l.c.adoptPmax:
		return l.fillEmptySlots(m, fx)
	}
	for _, v := range m.pvals {
		l.proposals = l.proposals.withCommand(v.Slot, parseCommand(v.Value))
	}
	fx.Why("adopt-pmax", m.b.String(), m.pvals.String(), members.Said(l.proposals), describePvalues(m.pvals))
	return l
}

// fillEmptySlots uses the accepted pvalues only in slots without a proposal, as happens with
// adopt-pmax switched off.
func (l leader) fillEmptySlots(m adopted, fx *engine.Effects) leader {
	for _, v := range m.pvals {
		if l.proposals.commandAt(v.Slot) == (Command{}) {
			l.proposals = l.proposals.withCommand(v.Slot, parseCommand(v.Value))
		}
	}
	fx.Why("keep-own", m.b.String(), m.pvals.String(), members.Said(l.proposals), describePvalues(m.pvals))
	return l
}

// onPreempted makes the leader passive if the reported ballot is higher than its own.
func (l leader) onPreempted(self engine.NodeID, m preempted, fx *engine.Effects) leader {
	if !l.ballot.Less(m.b) {
		fx.Why("preempted-late", m.b.String(), members.Said(l.ballot))
		return l
	}
	l.seen, l.active = ballot.Higher(l.seen, m.b), false
	fx.Why("preempted", members.Said(l.ballot), m.b.String())
	fx.Fact(factPreempted, l.ballot.String(), m.b.String())
	if l.c.scoutAtOnce {
		return l.startScout(self, fx)
	}
	return l
}

// onCrash keeps only the ballot. Replicas resend their proposals, and acceptors report the accepted
// ones.
func (l leader) onCrash(fx *engine.Effects) leader {
	fx.Why("leader-down", members.Said(l.ballot))
	return leader{c: l.c, ballot: l.ballot, seen: l.ballot}
}
