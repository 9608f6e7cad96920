package pmmc

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/quorum/sets"
)

// commander runs Phase 2 for a leader: in each slot, it waits until a majority of the acceptors has
// accepted the pvalue. All its state is volatile.
type commander struct {
	c    *cluster
	open []pvalue
}

// pvalue is the state of one of the paper's commanders: ⟨b, s, c⟩ and the acceptors that have
// accepted it.
type pvalue struct {
	b    ballot.Ballot
	slot int
	Command
	acceptedBy sets.Set
}

func (cm commander) AppendTo(b []byte) []byte {
	b = engine.AppendInt(b, int64(len(cm.open)))
	for _, p := range cm.open {
		b = engine.AppendInt(p.b.AppendTo(b), int64(p.slot))
		b = engine.AppendInt(engine.AppendString(b, p.Command.String()), int64(p.acceptedBy))
	}
	return b
}

func (cm commander) Fields() []engine.Field {
	var parts []string
	for _, p := range cm.open {
		parts = append(parts, ballot.At(p.b, p.slot)+" "+p.Command.String()+" "+cm.c.formatCount(p.acceptedBy))
	}
	if parts == nil {
		parts = []string{"-"}
	}
	return []engine.Field{{ID: "commander", Text: strings.Join(parts, ", ")}}
}

func (cm commander) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Crash:
		return commander{c: cm.c}
	case engine.Fire:
		return cm.onResendTimer(fx)
	case engine.Deliver:
		switch m := in.Body.(type) {
		case spawnCommander:
			return cm.onSpawn(m, fx)
		case p2b:
			return cm.onP2b(in, m, fx)
		}
	}
	return cm
}

// onSpawn asks all acceptors to accept a pvalue, unless it is still open.
func (cm commander) onSpawn(m spawnCommander, fx *engine.Effects) commander {
	isOpen := func(p pvalue) bool { return p.b == m.b && p.slot == m.slot && p.Command == m.Command }
	if slices.ContainsFunc(cm.open, isOpen) && cm.c.asksForDecisions {
		return cm
	}

	p := pvalue{b: m.b, slot: m.slot, Command: m.Command}
	cm.open = append(slices.Clone(cm.open), p)
	slices.SortStableFunc(cm.open, func(a, b pvalue) int { return a.slot - b.slot })
	fx.Fact(factCommand, ballot.At(m.b, m.slot), m.Command.String())
	fx.Why("command-asks", ballot.At(m.b, m.slot), m.Command.String(), m.Op, m.b.String(), strconv.Itoa(m.slot))
	fx.Arm(resendTimer)
	fx.Broadcast(cm.c.acceptors, p2a(m))
	return cm
}

// onResendTimer resends each open pvalue to the acceptors that have not accepted it.
func (cm commander) onResendTimer(fx *engine.Effects) commander {
	fx.Arm(resendTimer)
	for _, p := range cm.open {
		fx.Why("command-again", ballot.At(p.b, p.slot), p.Command.String(), p.Op, strconv.Itoa(p.slot))
		fx.Broadcast(cm.c.acceptors.List(cm.c.acceptors.All()&^p.acceptedBy), p2a{p.b, p.slot, p.Command})
	}
	return cm
}

// onP2b counts acceptances, and announces the decision once it has a majority. A reply with a
// higher ballot pre-empts the pvalue. A reply with a lower one is from an acceptor that the scout
// has not reached; it is ignored, although the paper's commander would give up.
func (cm commander) onP2b(in engine.Input, m p2b, fx *engine.Effects) commander {
	i := slices.IndexFunc(cm.open, func(p pvalue) bool { return p.b == m.asked && p.slot == m.slot })
	switch {
	case i < 0:
		fx.Why("p2b-late", string(in.From), ballot.At(m.asked, m.slot), strconv.Itoa(m.slot))
		return cm
	case m.adopted.Less(m.asked) && cm.c.sameBallot:
		fx.Why("p2b-behind", string(in.From), ballot.At(m.asked, m.slot), m.adopted.String(), strconv.Itoa(m.slot))
		return cm
	case m.adopted != m.asked && cm.c.sameBallot:
		return cm.reportPreempted(i, m.adopted, leaderOf(in.Self), fx)
	case m.adopted != m.asked:
		fx.Why("count-same-ballot", string(in.From), ballot.At(m.asked, m.slot), m.adopted.String(), strconv.Itoa(m.slot))
	}
	cm.open = slices.Clone(cm.open)
	p := &cm.open[i]
	p.acceptedBy |= cm.c.acceptors.Bit(in.From)
	if !cm.c.quorum.Has(p.acceptedBy) {
		fx.Why("p2b", string(in.From), ballot.At(p.b, p.slot), cm.c.formatCount(p.acceptedBy), strconv.Itoa(p.slot))
		return cm
	}
	fx.Why("p2b-majority", string(in.From), ballot.At(p.b, p.slot), cm.c.acceptors.Names(p.acceptedBy),
		p.Command.String(), strconv.Itoa(p.slot), p.Op)
	fx.Quorum(cm.c.acceptors.List(p.acceptedBy)...)
	fx.Broadcast(cm.c.replicas, decision{p.slot, p.Command})
	return cm.closePvalue(i, fx)
}

// reportPreempted abandons the i-th open pvalue and notifies the leader of the higher ballot.
func (cm commander) reportPreempted(i int, by ballot.Ballot, leader engine.NodeID, fx *engine.Effects) commander {
	p := cm.open[i]
	fx.Why("p2b-preempted", ballot.At(p.b, p.slot), by.String(), p.b.String(), strconv.Itoa(p.slot))
	fx.Send(leader, preempted{by})
	return cm.closePvalue(i, fx)
}

// closePvalue removes the i-th open pvalue, which corresponds to the exit of the paper's commander.
func (cm commander) closePvalue(i int, fx *engine.Effects) commander {
	cm.open = slices.Delete(slices.Clone(cm.open), i, i+1)
	if len(cm.open) == 0 {
		cm.open = nil
		fx.Disarm(resendTimer)
	}
	return cm
}

var _ engine.Renamer = commander{}

// Rename implements [engine.Renamer].
func (cm commander) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	open := make([]pvalue, len(cm.open))
	for i, p := range cm.open {
		p.acceptedBy = cm.c.acceptors.Rename(p.acceptedBy, to)
		open[i] = p
	}
	cm.open = open
	return cm
}
