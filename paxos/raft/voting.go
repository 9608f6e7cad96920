package raft

import "synod/engine"

// The receiver of RequestVote (figure 2).

// onRequestVote grants at most one vote per term, and only to a candidate whose log is at least as
// up-to-date as this server's. Learners and non-members take part too, because either server may
// lack the entry that made the other a voter.
func (s server) onRequestVote(from engine.NodeID, m requestVote, fx *engine.Effects) server {
	if s.faultyIgnoresCandidate(from, fx) {
		return s
	}
	if s.isLearner(s.id) {
		fx.Why("learner-votes", string(from))
	}
	s.faultyExplainLastTerm(fx)
	if m.preVote {
		return s.onPreVote(from, m, fx)
	}
	if s.ignoresDisruption(from, m, fx) {
		return s
	}
	s = s.observeRequestTerm(from, m.term, fx)
	current := m.term >= s.term // 1. Deny a candidate of an earlier term.
	current = s.faultyAcceptOldCandidate(current)
	// 2. Grant the vote if it is free, and the candidate's log is at least as up-to-date.
	granted := current && s.mayVoteFor(from, fx) && s.decideIf("upToDate", s.isCandidateUpToDate(from, m.lastLog, fx))
	if s.decideIf("granted", granted) {
		return s.grantVote(from, m, fx)
	}
	return s.denyVote(from, m, fx)
}

// mayVoteFor reports whether the one-vote-per-term rule allows a vote for the candidate (§5.2).
func (s server) mayVoteFor(from engine.NodeID, fx *engine.Effects) bool {
	if allowed, handled := s.faultyOneVote(from, fx); handled {
		return allowed
	}
	if s.votedFor == "" || s.votedFor == from {
		return true
	}
	s.explainVoteTaken(from, fx)
	return false
}

// isCandidateUpToDate applies the election restriction (§5.4.1) to a candidate's last log entry.
func (s server) isCandidateUpToDate(from engine.NodeID, last entryID, fx *engine.Effects) bool {
	if accepted, handled := s.faultyCompareLogs(from, last, fx); handled {
		return accepted
	}
	if last.isUpToDate(s.lastLogID()) {
		return true
	}
	s.explainCandidateBehind(from, last, fx)
	return false
}

// grantVote records the vote and restarts the election timer, which gives the candidate time to win.
func (s server) grantVote(from engine.NodeID, m requestVote, fx *engine.Effects) server {
	s.explainVote(from, m, fx)
	s.votedFor = from
	s.resetElectionTimer(fx)
	s.send(from, requestVoteReply{term: m.term, candidate: from, voterTerm: m.term, granted: true}, fx)
	return s
}

// denyVote replies with the server's term. The election timer keeps running.
func (s server) denyVote(from engine.NodeID, m requestVote, fx *engine.Effects) server {
	if m.term < s.term {
		fx.Why("old-candidate", string(from), itoa(m.term), itoa(s.term))
	}
	s.faultyPostponeElection(from, fx)
	s.send(from, requestVoteReply{term: m.term, candidate: from, voterTerm: s.term}, fx)
	return s
}
