package raft

import (
	"slices"

	"synod/engine"
	"synod/quorum/sets"
)

// faultyRead answers a read without a confirmation, or accepts it before the leader is ready.
func (s *server) faultyRead(from engine.NodeID, m clientRequest, ready bool, fx *engine.Effects) (next server, handled bool) {
	switch {
	case !s.readIndex:
		result := s.readLocal(m.op, m.args)
		fx.Why("read-at-once", describeRequest(m.id, fx), result)
		fx.Send(from, clientReply{m.id, result, false})
		return *s, true
	case !s.commitBeforeRead && !ready:
		fx.Why("commit-before-read", describeRequest(m.id, fx), itoa(s.term), itoa(s.commitIndex))
		return s.confirmLeadership(m, fx), true
	}
	return next, false
}

// faultyConfirmOtherRead counts the confirmation of a finished read, for which i is -1, for the
// oldest pending one.
func (s *server) faultyConfirmOtherRead(i int, from engine.NodeID, m confirmLeaderReply, fx *engine.Effects) int {
	if s.readRound || i >= 0 {
		return i
	}
	i = slices.IndexFunc(s.pending, pendingRequest.awaitsConfirmation)
	if i >= 0 {
		fx.Why("read-round", string(from), m.id, s.pending[i].id)
	}
	return i
}

// faultyConfirmEarlierReads lets the confirmations of the i-th pending request count for the reads
// queued before it, as etcd does. That is safe if no ID is queued twice.
func (s *server) faultyConfirmEarlierReads(i int, fx *engine.Effects) {
	if s.freshReadID || !s.hasQuorum(s.pending[i].acks) {
		return
	}
	for j, w := range s.pending[:i] {
		if w.awaitsConfirmation() {
			fx.Why("confirm-earlier-read", w.id, s.pending[i].id)
			s.pending[j].acks |= s.pending[i].acks
		}
	}
}

// faultyReadQuorum needs one confirmation too few.
func (s *server) faultyReadQuorum(enough bool, acks sets.Set, fx *engine.Effects) bool {
	if s.readMajority || enough || (acks&s.config).Size() < quorumSize(s.config.Size(), false) {
		return enough
	}
	fx.Why("read-majority", s.memberCountText(acks))
	return true
}

// faultyReadAtOtherIndex moves the state machine of a copy of the server to the mutated read index.
func (s *server) faultyReadAtOtherIndex() {
	applied := len(s.committedLog())
	if index := s.decideNumber("read.index", applied, 0, len(s.log), siteSubject{}); index != applied {
		s.commitIndex, s.state = index, s.replayState(index)
	}
}

// faultyKeepsLease reports whether the leader goes on using its read lease after a TimeoutNow.
func (s *server) faultyKeepsLease(fx *engine.Effects) bool {
	if !s.dropLease {
		fx.Why("keep-lease", string(s.transferee))
	}
	return !s.dropLease
}

// faultyDefersLeaseHold reports whether the election timer is held only at the end of the step,
// because a mutation may decide not to restart it.
func (s *server) faultyDefersLeaseHold() bool {
	if s.step != nil {
		s.step.heardLeader = true
	}
	return s.step != nil
}
