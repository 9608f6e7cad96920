package raft

import "synod/engine"

// The rules for all servers (figure 2): a higher term is adopted, and ends a leadership or candidacy.

// observeTerm adopts a higher term and becomes a follower that has not voted in it.
func (s server) observeTerm(term int, fx *engine.Effects) server {
	if !s.decideIf("adoptsTerm", term > s.term) {
		return s
	}
	if next, handled := s.faultyStayLeader(term, fx); handled {
		return next
	}
	s.explainLaterTerm(term, fx)
	return s.enterTerm(term, fx)
}

// observeRequestTerm is observeTerm for RequestVote, AppendEntries or InstallSnapshot.
func (s server) observeRequestTerm(from engine.NodeID, term int, fx *engine.Effects) server {
	if s.faultyIgnoresRequestTerm(from, term, fx) {
		return s
	}
	return s.observeTerm(term, fx)
}

// observeReplyTerm is observeTerm for a reply to RequestVote or AppendEntries.
func (s server) observeReplyTerm(from engine.NodeID, term int, fx *engine.Effects) server {
	if s.faultyIgnoresReplyTerm(from, term, fx) {
		return s
	}
	return s.observeTerm(term, fx)
}

// enterTerm makes the server a follower in another term.
func (s server) enterTerm(term int, fx *engine.Effects) server {
	oldVote := s.votedFor
	s.term = term
	s.votedFor, s.leaderID = "", ""
	s.faultyKeepVote(oldVote, fx)
	return s.becomeFollower(fx)
}

// stepDown makes the server a follower in its current term, in which its vote still counts.
func (s server) stepDown(fx *engine.Effects) server {
	s.faultyForgetVote(fx)
	return s.becomeFollower(fx)
}

// becomeFollower discards the volatile state of a candidate or leader. Pending requests get no
// reply: their outcome is unknown.
func (s server) becomeFollower(fx *engine.Effects) server {
	wasLeader, abandoned := s.role == leader, s.pending
	s.role = follower
	s.voteTally, s.leaderState = voteTally{}, leaderState{}
	s.faultyAnswerAbandoned(abandoned, fx)
	s.faultyDropUncommitted(wasLeader, fx)
	fx.Disarm(timerHeartbeat)
	fx.Disarm(timerCheckQuorum)
	fx.Disarm(timerTransfer)
	s.stopLeaseTimers(wasLeader, fx)
	s.startElectionTimer(wasLeader, fx)
	s.finishSite("becomeFollower", siteSubject{})
	return s
}

// startElectionTimer arms a follower's election timer, unless a read lease holds it.
func (s server) startElectionTimer(wasLeader bool, fx *engine.Effects) {
	if s.faultyOmitsElectionTimer(wasLeader, fx) {
		return
	}
	if !s.leaseReads || !s.heardLeader {
		fx.Arm(timerElection)
	}
}
