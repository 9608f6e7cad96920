package raft

import (
	"slices"

	"synod/engine"
)

// faultyRepeatRequest takes a duplicate of a request for a new one.
func (s *server) faultyRepeatRequest(fresh bool, m clientRequest, fx *engine.Effects) bool {
	if fresh {
		return true
	}
	if !s.requestOnce {
		fx.Why("request-once", describeRequest(m.id, fx))
	}
	if !s.freshReadID && s.role == leader && (m.op == opRead || m.op == opGet) && s.findPending(m.id) < 0 {
		fx.Why("fresh-read-id", describeRequest(m.id, fx))
		return true
	}
	return !s.requestOnce
}

// faultyServeWithoutLeading handles a request on a server that, with a mutation, does not check that
// it leads. It answers a read from its own state, and appends a write to its own log.
func (s *server) faultyServeWithoutLeading(from engine.NodeID, m clientRequest, fx *engine.Effects) (next server, handled bool) {
	if s.role == leader {
		return next, false
	}
	next = *s
	switch m.op {
	case opRead, opGet, opOwn:
		fx.Send(from, clientReply{m.id, s.readLocal(m.op, m.args), false})
	case opTransfer, opWatch, opAdd, opRemove, opAddLearner, opPromote:
		fx.Send(from, clientReply{m.id, "not the leader", true})
	default:
		next = s.storeEntries(len(s.log), entries{{s.term, s.encodeCommand(m, fx)}}, fx)
		next.pending = append(slices.Clip(s.pending), pendingRequest{id: m.id, index: len(next.log)})
	}
	return next, true
}

// faultyWriteDuringTransfer accepts a write that should be suspended.
func (s *server) faultyWriteDuringTransfer(suspended bool, m clientRequest, fx *engine.Effects) bool {
	if !s.pauseWrites && suspended && m.op != opTransfer {
		fx.Why("pause-writes", describeRequest(m.id, fx), string(s.transferee))
		return false
	}
	return suspended
}

// faultyReplyBeforeCommit answers a write with what its entry will return if the whole log commits.
// It returns the ID of the request that still awaits a reply, if any.
func (s *server) faultyReplyBeforeCommit(id, value string, fx *engine.Effects) string {
	if s.waitForCommit || id == "" {
		return id
	}
	fx.Why("answer-at-once", describeRequest(id, fx))
	if state := s.state; state != nil {
		for i := s.commitIndex; i < len(s.log); i++ {
			state, value = state.apply(i+1, s.log[i].value)
		}
	}
	s.acknowledgeWrite(len(s.log), id, value, fx)
	return ""
}

// faultyPostponesCommit reports whether the leader tries to commit only when a reply arrives.
func (s *server) faultyPostponesCommit(fx *engine.Effects) bool {
	return !s.decideIf("propose.commits", !s.faultyWaitsForReply(fx))
}

// faultyAnswerAbandoned tells the clients of a deposed leader that their writes have failed, or keeps
// the writes pending, to be answered by whichever entry commits at their index.
func (s *server) faultyAnswerAbandoned(abandoned []pendingRequest, fx *engine.Effects) {
	for _, w := range abandoned {
		switch {
		case w.isRead:
		case !s.unknownOutcome:
			fx.Why("unknown-outcome", describeRequest(w.id, fx), itoa(w.index))
			fx.Send(clientOf(w.id), clientReply{w.id, "not the leader", true})
		case !s.ownEntry:
			fx.Why("own-entry", describeRequest(w.id, fx), itoa(w.index))
			s.pending = append(s.pending, w)
		}
	}
}
