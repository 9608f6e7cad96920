package raft

import "synod/engine"

// onCrash keeps only the durable state. With "change-counts: committed" that includes the commit
// index and the state machine, as in etcd; otherwise they fall back to the snapshot.
func (s server) onCrash(fx *engine.Effects) server {
	durable := server{cluster: s.cluster, id: s.id, step: s.step, term: s.term, votedFor: s.votedFor, log: s.log, cache: s.cache, lastRequests: s.lastRequests, flushed: s.flushed, startVoteTerm: s.startVoteTerm, snapshot: s.snapshot}.restoreSnapshot()
	if s.configEffective == configOnCommit {
		durable.commitIndex, durable.state = s.commitIndex, s.state
	} else if !s.applyOnce && s.state != nil && s.commitIndex > durable.commitIndex {
		fx.Why("apply-once", itoa(s.commitIndex), itoa(durable.commitIndex))
		durable.state = s.state
	}
	durable, lost := durable.loseUnpersisted(fx)
	if !s.replayLog && s.applyOnce && s.state != nil && s.commitIndex > durable.commitIndex {
		fx.Why("replay-log", itoa(s.commitIndex))
		durable.commitIndex, lost = s.commitIndex, true
	}
	switch {
	case lost:
	case s.configEffective == configOnCommit:
		fx.Why("down-with-index", itoa(s.term), s.logText(), itoa(s.commitIndex))
	default:
		fx.Why("down", itoa(s.term), s.logText())
	}
	return durable.reloadConfig()
}

// loseUnpersisted drops what a crash loses with a persist rule switched off. Entries and votes of
// the start state survive, but a vote is lost with its term.
func (s server) loseUnpersisted(fx *engine.Effects) (durable server, lost bool) {
	if !s.persistLog && s.flushed < len(s.log) {
		fx.Why("persist-log", entries(s.log[s.flushed:]).String())
		s, lost = s.truncateLog(s.flushed), true
	}
	if !s.persistTerm && s.term > 0 {
		fx.Why("persist-term", itoa(s.term))
		s.term, s.votedFor, lost = 0, "", true
	}
	if !s.persistVote && s.votedFor != "" && s.startVoteTerm != s.term {
		fx.Why("persist-vote", string(s.votedFor), itoa(s.term))
		s.votedFor, lost = "", true
	}
	return s, lost
}

// onRestart restarts a crashed server. It has forgotten which leader it confirmed, so with lease
// reads it does not vote for an election timeout.
func (s server) onRestart(fx *engine.Effects) server {
	fx.Why("back", itoa(s.term), s.logText())
	if !s.replayCommitted && s.commitIndex < len(s.log) {
		fx.Why("replay-committed", itoa(len(s.log)))
		s = s.commitTo(len(s.log), fx)
	}
	s = s.recoverConfig(fx)
	s.scheduleCompaction(fx)
	switch {
	case !s.leaseReads:
	case s.quietRestart:
		fx.Why("quiet-restart", itoa(int(s.now+s.electionTimeout)))
		return s.noteLeaderContact(fx)
	default:
		fx.Why("vote-at-once")
	}
	fx.Arm(timerElection)
	return s
}
