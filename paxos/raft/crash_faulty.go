package raft

import "synod/engine"

// faultyLeaveUnflushed keeps the entries after the first keep in memory only.
func (s *server) faultyLeaveUnflushed(keep int) {
	if !s.persistLog {
		s.flushed = min(s.flushed, keep)
	}
}

// faultyFlushCommitted writes entries to the disk only once they are committed.
func (s *server) faultyFlushCommitted() {
	if !s.persistLog {
		s.flushed = max(s.flushed, s.commitIndex)
	}
}

// faultyKeepStateMachine lets the state machine survive a crash without its applied index.
func (s *server) faultyKeepStateMachine(durable server, fx *engine.Effects) server {
	if !s.applyOnce && s.state != nil && s.commitIndex > durable.commitIndex {
		fx.Why("apply-once", itoa(s.commitIndex), itoa(durable.commitIndex))
		durable.state = s.state
	}
	return durable
}

// faultyLoseState loses state that should persist, or keeps the applied index without the state
// machine.
func (s *server) faultyLoseState(durable server, fx *engine.Effects) (next server, handled bool) {
	next, handled = durable.loseUnpersisted(fx)
	if !s.replayLog && s.applyOnce && s.state != nil && s.commitIndex > next.commitIndex {
		fx.Why("replay-log", itoa(s.commitIndex))
		next.commitIndex, handled = s.commitIndex, true
	}
	return next.reloadConfig(), handled
}

// loseUnpersisted drops what a crash loses with a persist rule switched off. Entries and votes of
// the start state survive, but a vote is lost with its term.
func (s server) loseUnpersisted(fx *engine.Effects) (durable server, lost bool) {
	if !s.persistLog && s.flushed < len(s.log) {
		fx.Why("persist-log", s.log[s.flushed:].describe())
		s, lost = s.truncateLog(s.flushed), true
	}
	if !s.persistTerm && s.term > 0 {
		fx.Why("persist-term", itoa(s.term))
		s.term, s.votedFor = 0, ""
		lost = true
	}
	if !s.persistVote && s.votedFor != "" && s.startVoteTerm != s.term {
		fx.Why("persist-vote", string(s.votedFor), itoa(s.term))
		s.votedFor, lost = "", true
	}
	return s, lost
}

// faultyApplyWholeLog takes the log of a restarted server for committed.
func (s *server) faultyApplyWholeLog(fx *engine.Effects) {
	if !s.replayCommitted && s.commitIndex < len(s.log) {
		fx.Why("replay-committed", itoa(len(s.log)))
		*s = s.commitTo(len(s.log), fx)
	}
}

// faultyVoteAtOnce lets a restarted server vote while a leader may hold a read lease.
func (s *server) faultyVoteAtOnce(waits bool, fx *engine.Effects) bool {
	if !s.quietRestart && waits {
		fx.Why("vote-at-once")
		return false
	}
	return waits
}
