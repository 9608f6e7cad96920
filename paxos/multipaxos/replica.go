package multipaxos

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/paxos/ballot"
)

// This file has the learner and replica roles of a server.

// knowsSlot reports whether the slot is in the server's log or snapshot.
func (s server) knowsSlot(slot int) bool {
	_, known := s.log.valueAt(slot)
	return known || slot <= s.snapshotSlot
}

// onDecide learns a chosen value from another node.
func (s server) onDecide(from engine.NodeID, m decide, fx *engine.Effects) server {
	if s.knowsSlot(m.Slot) {
		fx.Why("told-again", string(from), strconv.Itoa(m.Slot))
		return s
	}
	if s.c.acceptors.Index(from) < 0 { // its own acceptor has explained the commit index
		fx.Why("told", string(from), strconv.Itoa(m.Slot), stripRequestID(m.Value))
	}

	// Acceptors take the commit index to mean that this ballot's proposals below it are chosen.
	isContradicted := func(p proposal) bool { return p.slot == m.Slot && p.value != m.Value }
	if s.c.commitIndex && slices.ContainsFunc(s.proposals, isContradicted) && s.c.corrections.Has("proposal-lost") {
		fx.Why("proposal-lost", strconv.Itoa(m.Slot), stripRequestID(m.Value), s.tried.String())
		s = s.stepDown(fx)
	}

	s = s.learn(m.Slot, m.Value, fx)
	if s.phase == leading {
		return s.propose(fx)
	}
	return s
}

// learn writes a chosen value to the log and executes whatever that makes ready.
func (s server) learn(slot int, value string, fx *engine.Effects) server {
	s.log = s.log.withEntry(slot, value)
	s.knownPrefix = s.firstUnknown() - 1
	s.proposals = slices.DeleteFunc(slices.Clone(s.proposals), func(p proposal) bool { return p.slot == slot })
	fx.Fact(factLearnt, strconv.Itoa(slot), value)
	return s.executeReady(slot, fx)
}

// executeReady executes the log in order up to the first gap, since a command may depend on all
// earlier ones. The slot is the one just learnt.
func (s server) executeReady(slot int, fx *engine.Effects) server {
	if !s.c.executeInOrder {
		return s.executeOutOfOrder(slot, fx)
	}
	if slot > s.applied+1 {
		fx.Why("execute-in-order", strconv.Itoa(slot), strconv.Itoa(s.applied+1))
	}
	for {
		value, known := s.log.valueAt(s.applied + 1)
		if !known {
			return s
		}
		s.applied++
		s = s.applyEntry(s.applied, value, fx)
	}
}

// executeOutOfOrder executes the slot regardless of gaps below it, as happens with execute-in-order
// switched off.
func (s server) executeOutOfOrder(slot int, fx *engine.Effects) server {
	value, known := s.log.valueAt(slot)
	if !known {
		return s // the slot is covered by a snapshot
	}
	fx.Why("execute-past-gap", strconv.Itoa(slot), strconv.Itoa(s.firstUnknown()))
	s.applied = max(s.applied, slot)
	return s.applyEntry(slot, value, fx)
}

// applyEntry passes a command to the state machine. The leader sends the result to the client.
func (s server) applyEntry(slot int, value string, fx *engine.Effects) server {
	cmd := parseCommand(value)
	state, result, executed := s.state.applyOnce(s.c, slot, cmd)
	s.state = state
	fx.Fact(factApplied, strconv.Itoa(slot), value)
	switch {
	case !executed:
		fx.Why("exactly-once", strconv.Itoa(slot), cmd.id, result)
	case cmd.words[0] == opConfig:
		s.whyConfig(slot, fx)
	case value == noOp && s.c.executeInOrder && s.phase == leading && s.knowsSlot(slot+1):
		fx.Why("close-gap", strconv.Itoa(slot), strconv.Itoa(slot+1))
	default:
		fx.Why("execute", strconv.Itoa(slot), stripRequestID(value), result)
	}
	if executed && cmd.id != "" {
		fx.Fact(factEffect, cmd.id, strconv.Itoa(slot))
	}
	if s.phase == leading {
		s.sendReply(cmd, result, fx)
	}
	return s
}

// whyConfig narrates when the reconfiguration in the slot takes effect.
func (s server) whyConfig(slot int, fx *engine.Effects) {
	g := s.state.configs[len(s.state.configs)-1]
	rule := "config-waits"
	if !s.c.configWaits {
		rule = "config-at-once"
	}
	fx.Why(rule, strconv.Itoa(slot), strconv.Itoa(g.from), s.c.acceptors.Names(g.members))
}

// sendReply sends the result to the command's client, if that is a node of the cluster.
func (s server) sendReply(cmd command, result string, fx *engine.Effects) {
	if slices.Contains(s.c.clients, cmd.clientID()) {
		fx.Send(cmd.clientID(), clientReply{ID: cmd.id, Result: result, shown: describeResult(cmd, result)})
	}
}

// onHeartbeat follows the sender unless its ballot is stale, and asks for any chosen slots that
// this server lacks.
func (s server) onHeartbeat(from engine.NodeID, m heartbeat, now int64, fx *engine.Effects) server {
	if m.N.Less(ballot.Higher(s.tried, s.seen)) {
		fx.Why("stale-heartbeat", string(from), m.N.String(), ballot.Higher(s.tried, s.seen).String())
		s.maybeNackHeartbeat(from, m.N, fx)
		return s
	}
	s.seen = m.N
	if s.phase != following {
		s.whyOvertaken(m.N, fx)
		s = s.stepDown(fx)
	}
	s.resetElectionTimer(now, fx)
	if s.firstUnknown() < m.First {
		fx.Why("lag", string(from), strconv.Itoa(m.First), strconv.Itoa(s.firstUnknown()))
		fx.Send(from, catchUp{s.firstUnknown()})
		return s
	}
	fx.Why("hear-leader", string(from), m.N.String())
	return s
}

// maybeNackHeartbeat tells the leader of ballot n that it has been replaced, if nacks are enabled. An idle leader sends
// nothing that an acceptor could reject. A ballot that this server has merely tried replaces no leader.
func (s server) maybeNackHeartbeat(from engine.NodeID, n ballot.Ballot, fx *engine.Effects) {
	successor := s.seen
	if s.phase == leading {
		successor = s.tried
	}

	if s.c.nacks && n.Less(successor) && s.c.corrections.Has("nack-heartbeat") {
		fx.Why("nack-heartbeat", string(from), successor.String())
		fx.Send(from, nack{n, successor})
	}
}

// onCatchUp sends the chosen values from the requested slot onwards, preceded by the snapshot if
// that covers some of them.
func (s server) onCatchUp(from engine.NodeID, m catchUp, fx *engine.Effects) server {
	if m.From <= s.snapshotSlot {
		fx.Why("send-snapshot", string(from), strconv.Itoa(m.From), strconv.Itoa(s.snapshotSlot))
		fx.Send(from, snapshot{s.snapshotSlot, s.snapshot})
	} else {
		fx.Why("help-up", string(from), strconv.Itoa(m.From))
	}
	for slot, value := range s.log.From(m.From) {
		fx.Send(from, decide{slot, value})
	}
	return s
}
