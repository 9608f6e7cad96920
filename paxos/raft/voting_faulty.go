package raft

import "synod/engine"

// faultyIgnoresCandidate reports whether the server ignores a candidate because it takes either of
// them for a non-voter.
func (s *server) faultyIgnoresCandidate(from engine.NodeID, fx *engine.Effects) bool {
	switch {
	case !s.answerNonMembers && !s.isVoter(from):
		fx.Why("answer-non-members", string(from))
	case !s.learnerVotes && s.isLearner(s.id):
		fx.Why("learner-abstains", string(from))
	default:
		return false
	}
	return true
}

// faultyAcceptOldCandidate takes a candidate of any term for a current one.
func (s *server) faultyAcceptOldCandidate(current bool) bool { return current || !s.refuseOldCandidate }

// faultyExplainsOldVote reports whether it has narrated a vote for a candidate of an earlier term.
func (s *server) faultyExplainsOldVote(from engine.NodeID, m requestVote, fx *engine.Effects) bool {
	if m.term < s.term {
		fx.Why("refuse-old-candidate", string(from), itoa(m.term), itoa(s.term))
	}
	return m.term < s.term
}

// faultyOneVote denies a repeated vote, or grants one to a second candidate.
func (s *server) faultyOneVote(from engine.NodeID, fx *engine.Effects) (allowed, handled bool) {
	switch {
	case !s.repeatVote && s.votedFor == from:
		fx.Why("repeat-vote", string(from), itoa(s.term))
		return false, true
	case !s.oneVote && s.votedFor != "" && s.votedFor != from:
		fx.Why("vote-again", string(from), itoa(s.term), string(s.votedFor))
		return true, true
	}
	return false, false
}

// faultyCompareLogs compares the logs wrongly, or not at all.
func (s *server) faultyCompareLogs(from engine.NodeID, last entryID, fx *engine.Effects) (accepted, handled bool) {
	switch {
	case s.upToDate && s.compareTerms && s.acceptShorterLog:
	case s.upToDate && !s.compareTerms:
		fx.Why("compare-terms", string(from), itoa(last.index), itoa(len(s.log)))
		return s.acceptsLog(last), true
	case s.acceptsLog(last):
		return true, true
	case !s.upToDate:
		fx.Why("worse-log", string(from), last.describeLogEnd(), s.lastLogID().describeLogEnd(), compareLogEnds(from, last, s.id, s.lastLogID()))
		return true, true
	case last.isUpToDate(s.lastLogID()):
		fx.Why("accept-shorter-log", string(from), last.describeLogEnd(),
			s.lastLogID().describeLogEnd(), compareLogEnds(from, last, s.id, s.lastLogID()))
		return false, true
	}
	return false, false
}

// faultyCompareLengths requires a log that is at least as long, in addition or instead.
func (s *server) faultyCompareLengths(upToDate bool, last entryID) bool {
	if !s.compareTerms {
		return last.index >= len(s.log)
	}
	return upToDate && (s.acceptShorterLog || last.index >= len(s.log))
}

// faultyPostponeElection restarts the election timer without a vote.
func (s *server) faultyPostponeElection(from engine.NodeID, fx *engine.Effects) {
	if !s.timerOnGrant && s.role != leader {
		fx.Why("timer-on-grant", string(from))
		s.resetElectionTimer(fx)
	}
}
