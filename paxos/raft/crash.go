package raft

import "synod/engine"

// onCrash keeps only the persistent state of figure 2, and the snapshot. With "change-counts:
// committed" the commit index and the state machine persist too, as in etcd.
func (s server) onCrash(fx *engine.Effects) server {
	durable := server{
		cluster: s.cluster, id: s.id, step: s.step,
		term: s.term, votedFor: s.votedFor, log: s.log, snapshot: s.snapshot,
		cache: s.cache, lastRequests: s.lastRequests, flushed: s.flushed, startVoteTerm: s.startVoteTerm,
	}.restoreSnapshot()
	if s.configEffective == configOnCommit {
		durable.commitIndex, durable.state = s.commitIndex, s.state
	}
	durable = s.faultyKeepStateMachine(durable, fx)
	if next, handled := s.faultyLoseState(durable, fx); handled {
		return next
	}
	s.explainCrash(fx)
	return durable.reloadConfig()
}

// onRestart restarts a crashed server. It has forgotten which leader it confirmed, so with lease
// reads it does not vote for an election timeout.
func (s server) onRestart(fx *engine.Effects) server {
	s.explainRestart(fx)
	s.faultyApplyWholeLog(fx)
	s.faultyForgetConfig(fx)
	s.scheduleCompaction(fx)
	waits := s.leaseReads
	waits = s.faultyVoteAtOnce(waits, fx)
	if waits {
		fx.Why("quiet-restart", itoa(int(s.now+s.electionTimeout)))
		return s.noteLeaderContact(fx)
	}
	fx.Arm(timerElection)
	return s
}
