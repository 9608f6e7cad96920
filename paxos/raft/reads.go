package raft

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/sets"
)

// Read-only requests, which are not logged: ReadIndex (§8 of the extended paper).

// startRead confirms with a majority that the server still leads, before it answers. Until it has
// committed an entry of its own term it refuses, because its commit index may be stale.
func (s server) startRead(from engine.NodeID, m clientRequest, fx *engine.Effects) server {
	s = s.commitAsSoleVoter(fx)
	ready := s.decideIf("read.ready", s.hasCommittedInTerm())
	if next, handled := s.faultyRead(from, m, ready, fx); handled {
		return next
	}
	switch {
	case !ready:
		fx.Why("read-too-early", describeRequest(m.id, fx), itoa(s.term))
		fx.Send(from, clientReply{m.id, "too early", true})
		return s
	case s.decideIf("read.local", s.holdsLease()):
		return s.readByLease(from, m, fx)
	}
	return s.confirmLeadership(m, fx)
}

// confirmLeadership queues a read, and asks the other voters whether they know of a higher term.
func (s server) confirmLeadership(m clientRequest, fx *engine.Effects) server {
	fx.Why("read-index", describeRequest(m.id, fx), itoa(s.commitIndex))
	read := pendingRequest{id: m.id, index: s.commitIndex, isRead: true, acks: s.servers.Bit(s.id), op: m.op, args: m.args, askedAt: s.now}
	s.pending = append(slices.Clip(s.pending), read)
	s.broadcast(confirmLeader{s.term, m.id}, fx)
	if s.faultyWaitsForReply(fx) {
		return s
	}
	return s.answerReads(fx)
}

// repeatConfirmations asks again for the confirmations that pending reads lack. etcd attaches that request to every
// heartbeat. Here it has a timer of its own, which runs only while a request or its answer is lost.
//
// Source: etcd-io/raft, bcastHeartbeat.
func (s server) repeatConfirmations(fx *engine.Effects) server {
	for _, read := range s.pending {
		if !s.lacksConfirmation(read) {
			continue
		}

		silent := s.servers.List(s.config &^ read.acks)
		fx.Why("confirm-again", describeRequest(read.id, fx), prose.List(silent))
		for _, id := range silent {
			s.send(id, confirmLeader{s.term, read.id}, fx)
		}
	}
	return s
}

func (s server) onConfirmLeader(from engine.NodeID, m confirmLeader, fx *engine.Effects) server {
	s = s.observeTerm(m.term, fx)
	if m.term < s.term {
		fx.Why("refuse-to-confirm", string(from), itoa(m.term), itoa(s.term))
	} else {
		fx.Why("confirm", string(from), itoa(m.term))
		s = s.grantReadLease(fx)
	}
	s.send(from, confirmLeaderReply{s.term, m.id}, fx)
	return s
}

func (s server) onConfirmLeaderReply(from engine.NodeID, m confirmLeaderReply, fx *engine.Effects) server {
	s = s.observeTerm(m.term, fx)
	i := s.findPending(m.id)
	i = s.faultyConfirmOtherRead(i, from, m, fx)
	if s.role != leader || i < 0 {
		s.explainLateReply(from, m.term, fx)
		return s
	}
	s = s.markActive(from)
	s.pending = slices.Clone(s.pending)
	s.pending[i].acks |= s.servers.Bit(from)
	fx.Why("count-confirmed", string(from), s.memberCountText(s.pending[i].acks))
	s.faultyConfirmEarlierReads(i, fx)
	return s.extendLease(s.pending[i], fx).answerReads(fx)
}

// hasReadQuorum reports whether a majority has confirmed the leader for a read.
func (s server) hasReadQuorum(acks sets.Set, fx *engine.Effects) bool {
	enough := s.hasQuorum(acks)
	enough = s.faultyReadQuorum(enough, acks, fx)
	return s.decideQuorum("quorum.read", enough, siteSubject{servers: acks})
}

// findPending returns the position of a request in s.pending, or -1.
func (s server) findPending(id string) int {
	return slices.IndexFunc(s.pending, func(w pendingRequest) bool { return w.id == id })
}

func (s server) answerReads(fx *engine.Effects) server {
	return s.answerPending(fx, func(w pendingRequest) bool { return w.awaitsConfirmation() && s.hasReadQuorum(w.acks, fx) })
}

func (w pendingRequest) awaitsConfirmation() bool { return w.isRead && w.op != opWatch }

// lacksConfirmation reports whether a pending request is a read that some other voter has yet to confirm.
func (s server) lacksConfirmation(read pendingRequest) bool {
	return read.awaitsConfirmation() && s.config&^read.acks != 0
}

// answerPending answers and removes the pending reads and watches for which ready returns true.
func (s server) answerPending(fx *engine.Effects, ready func(pendingRequest) bool) server {
	s.pending = slices.DeleteFunc(slices.Clone(s.pending), func(w pendingRequest) bool {
		ok := ready(w)
		if ok {
			s.sendResult(w.id, s.readLocal(w.op, w.args), fx)
		}
		return ok
	})
	return s
}

// readLocal returns the result of a read from this server's applied state.
func (s server) readLocal(op, args string) string {
	s.faultyReadAtOtherIndex()
	if s.state == nil {
		return s.committedLog().lastValue()
	}
	return s.state.read(op, strings.Fields(args))
}
