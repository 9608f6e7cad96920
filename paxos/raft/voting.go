package raft

import "synod/engine"

// The receiver of RequestVote and PreVote.

// onRequestVote grants at most one vote per term, and only to a candidate whose log is at least as
// up-to-date as this server's.
func (s server) onRequestVote(from engine.NodeID, m requestVote, fx *engine.Effects) server {
	if !s.answersCandidates(from, fx) {
		return s
	}
	s.explainLostLastTerm(fx)
	if m.preVote {
		return s.onPreVote(from, m, fx)
	}
	if s.decideIf("leaderActive", s.checkQuorum && !(m.transfer && s.transferVote) && m.term > s.term && s.isLoyalToLeader(from, fx)) {
		rule := "leader-heard"
		if m.transfer {
			rule = "transfer-vote"
		}
		fx.Why(rule, string(from), itoa(m.term), s.leaderEvidence())
		return s
	}
	s = s.observeRequestTerm(from, m.term, fx)
	isStale := m.term < s.term
	mayVote := (!isStale || !s.refuseOldCandidate) && s.mayVoteFor(from, fx)
	granted := s.decideIf("granted", mayVote && s.decideIf("upToDate", s.isCandidateUpToDate(from, m.lastLog, fx)))
	switch {
	case granted && isStale:
		fx.Why("refuse-old-candidate", string(from), itoa(m.term), itoa(s.term))
		s.votedFor = from
	case granted && s.votedFor == from:
		fx.Why("grant-again", string(from), itoa(m.term))
	case granted:
		fx.Why("grant", string(from), itoa(m.term), m.lastLog.describeLogEnd(), s.lastLogID().describeLogEnd())
		s.votedFor = from
	case isStale:
		fx.Why("old-candidate", string(from), itoa(m.term), itoa(s.term))
	}
	if !granted {
		s.postponeElection(from, fx)
		s.send(from, requestVoteReply{term: m.term, voterTerm: s.term}, fx)
		return s
	}
	s.resetElectionTimer(fx)
	s.send(from, requestVoteReply{term: m.term, voterTerm: m.term, granted: true}, fx)
	return s
}

// postponeElection restarts the election timer without a vote, if timer-on-grant is switched off.
func (s server) postponeElection(candidate engine.NodeID, fx *engine.Effects) {
	if !s.timerOnGrant && s.role != leader {
		fx.Why("timer-on-grant", string(candidate))
		s.resetElectionTimer(fx)
	}
}

// answersCandidates reports whether the server takes part in elections. A learner does if it is
// asked, because it may have been promoted without knowing. Likewise, a candidate may have been
// added by an entry that this server lacks.
func (s server) answersCandidates(candidate engine.NodeID, fx *engine.Effects) bool {
	switch {
	case !s.answerNonMembers && !s.isVoter(candidate):
		fx.Why("answer-non-members", string(candidate))
		return false
	case !s.isLearner(s.id):
	case s.learnerVotes:
		fx.Why("learner-votes", string(candidate))
	default:
		fx.Why("learner-abstains", string(candidate))
		return false
	}
	return true
}

// isLoyalToLeader reports whether the server turns a candidate down because it believes that there
// is a leader (§4.2.3 of the thesis). Read leases rely on this.
func (s server) isLoyalToLeader(candidate engine.NodeID, fx *engine.Effects) bool {
	if !s.heardLeader && s.role != leader {
		return false
	}
	if !s.leaderHeard {
		fx.Why("vote-despite-leader", string(candidate), s.leaderEvidence())
	}
	return s.leaderHeard
}

// mayVoteFor reports whether the one-vote-per-term rule allows a vote for the candidate.
func (s server) mayVoteFor(from engine.NodeID, fx *engine.Effects) bool {
	switch {
	case s.votedFor == from && !s.repeatVote:
		fx.Why("repeat-vote", string(from), itoa(s.term))
		return false
	case s.votedFor == "" || s.votedFor == from:
		return true
	case !s.oneVote:
		fx.Why("vote-again", string(from), itoa(s.term), string(s.votedFor))
		return true
	}
	fx.Why("one-vote", string(from), itoa(s.term), string(s.votedFor))
	return false
}

// isCandidateUpToDate applies the election restriction (§5.4.1) to a candidate's last log entry.
func (s server) isCandidateUpToDate(from engine.NodeID, last entryID, fx *engine.Effects) bool {
	switch {
	case !s.compareTerms && s.upToDate:
		fx.Why("compare-terms", string(from), itoa(last.index), itoa(len(s.log)))
		return s.acceptsLog(last)
	case s.acceptsLog(last):
		return true
	case last.isUpToDate(s.lastLogID()) && s.upToDate:
		fx.Why("accept-shorter-log", string(from), last.describeLogEnd(), s.lastLogID().describeLogEnd())
		return false
	case !s.upToDate:
		fx.Why("worse-log", string(from), last.describeLogEnd(), s.lastLogID().describeLogEnd())
		return true
	}
	fx.Why("up-to-date", string(from), last.describeLogEnd(), s.lastLogID().describeLogEnd())
	return false
}

// acceptsLog reports whether the server finds a log that ends at last as up-to-date as its own.
func (s server) acceptsLog(last entryID) bool {
	if !s.compareTerms {
		return last.index >= len(s.log)
	}
	return last.isUpToDate(s.lastLogID()) && (s.acceptShorterLog || last.index >= len(s.log))
}

// onPreVote tells a pre-candidate whether it would get this server's vote. It promises nothing and
// does not change the term.
func (s server) onPreVote(from engine.NodeID, m requestVote, fx *engine.Effects) server {
	granted := m.term > s.term && s.decideIf("upToDate", s.acceptsLog(m.lastLog) || !s.preVoteLog) && !s.decideIf("leaderActive", s.isLoyalToLeader(from, fx))
	granted = s.decideIf("granted", granted)
	s = s.observePreVoteTerm(m.term, fx)
	switch {
	case granted && !s.preVoteFree && s.votedFor != "" && s.votedFor != from:
		fx.Why("pre-vote-free", string(from), itoa(m.term), string(s.votedFor), itoa(s.term))
		granted = false
	case granted && !s.acceptsLog(m.lastLog):
		fx.Why("pre-vote-log", string(from), itoa(m.term), m.lastLog.describeLogEnd(), s.lastLogID().describeLogEnd())
	case granted:
		fx.Why("would-vote", string(from), itoa(m.term))
	default:
		fx.Why("would-not-vote", string(from), itoa(m.term), s.preVoteRefusal(m))
	}
	reply := requestVoteReply{term: m.term, voterTerm: s.term, granted: granted, preVote: true}
	if !granted && !s.preVoteTerm {
		fx.Why("refuse-without-term", string(from), itoa(s.term))
		reply.voterTerm, reply.omitsTerm = 0, true
	}
	if granted && !s.preVoteEcho {
		fx.Why("pre-vote-echo", string(from), itoa(s.term), itoa(m.term))
		reply.term = s.term
	}
	s.postponeElection(from, fx)
	s.send(from, reply, fx)
	return s
}

// preVoteRefusal explains why a pre-vote is refused.
func (s server) preVoteRefusal(m requestVote) string {
	switch {
	case m.term <= s.term:
		return "is already in term " + itoa(s.term)
	case s.leaderHeard && (s.heardLeader || s.role == leader):
		return s.leaderEvidence()
	case !s.compareTerms || m.lastLog.isUpToDate(s.lastLogID()):
		return "has a longer log"
	}
	return "has a more up-to-date log: the candidate's " + m.lastLog.describeLogEnd() + ", and its own " + s.lastLogID().describeLogEnd()
}

// leaderEvidence explains why the server believes that there is a leader.
func (s server) leaderEvidence() string {
	if s.role == leader {
		return "leads term " + itoa(s.term)
	}
	return "has recently heard from a leader"
}
