package raft

import "synod/engine"

// faultyStayLeader adopts a higher term without stepping down.
func (s *server) faultyStayLeader(term int, fx *engine.Effects) (next server, handled bool) {
	if s.leaderYields || s.role != leader {
		return next, false
	}
	fx.Why("leader-yields", itoa(term), itoa(s.term))
	next = *s
	next.term, next.votedFor = term, ""
	return next, true
}

// faultyIgnoresRequestTerm reports whether the server overlooks the higher term of a request.
func (s *server) faultyIgnoresRequestTerm(from engine.NodeID, term int, fx *engine.Effects) bool {
	if s.requestTerm || term <= s.term {
		return false
	}
	fx.Why("request-term", string(from), itoa(term), itoa(s.term))
	return true
}

// faultyIgnoresReplyTerm reports whether the server overlooks the higher term of a reply.
func (s *server) faultyIgnoresReplyTerm(from engine.NodeID, term int, fx *engine.Effects) bool {
	if s.replyTerm || term <= s.term {
		return false
	}
	fx.Why("reply-term", string(from), itoa(term), itoa(s.term))
	return true
}

// faultyKeepVote carries the vote of the previous term into the new one.
func (s *server) faultyKeepVote(oldVote engine.NodeID, fx *engine.Effects) {
	if !s.resetVote && oldVote != "" {
		fx.Why("reset-vote", string(oldVote), itoa(s.term))
		s.votedFor = oldVote
	}
}

// faultyForgetVote clears the vote within a term.
func (s *server) faultyForgetVote(fx *engine.Effects) {
	if !s.keepVote && s.votedFor != "" {
		fx.Why("keep-vote", string(s.votedFor), itoa(s.term))
		s.votedFor = ""
	}
}

// faultyDropUncommitted truncates a deposed leader's log at its commit index.
func (s *server) faultyDropUncommitted(wasLeader bool, fx *engine.Effects) {
	if !s.keepUncommitted && wasLeader && s.commitIndex < len(s.log) {
		fx.Why("keep-uncommitted", s.log[s.commitIndex:].describe())
		*s = s.storeEntries(s.commitIndex, nil, fx)
	}
}

// faultyOmitsElectionTimer reports whether a new follower leaves its election timer as it is.
func (s *server) faultyOmitsElectionTimer(wasLeader bool, fx *engine.Effects) bool {
	if !s.restartTimer && wasLeader {
		fx.Why("restart-timer")
	}
	return !s.restartTimer
}
