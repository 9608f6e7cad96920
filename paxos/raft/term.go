package raft

import "synod/engine"

// The rules for all servers (figure 2): a higher term is adopted, and ends a leadership or candidacy.

// observeTerm adopts a higher term and becomes a follower that has not voted in it.
func (s server) observeTerm(term int, fx *engine.Effects) server {
	if !s.decideIf("adoptsTerm", term > s.term) {
		return s
	}
	if s.role == leader && !s.leaderYields {
		fx.Why("leader-yields", itoa(term), itoa(s.term))
		s.term, s.votedFor = term, ""
		return s
	}
	fx.Why("later-term", itoa(term), itoa(s.term))
	return s.enterTerm(term, fx)
}

// observePreVoteTerm ignores the term of a pre-vote or of its grant, which no server has reached.
func (s server) observePreVoteTerm(term int, fx *engine.Effects) server {
	if s.decideIf("adoptsTerm", false) {
		return s.enterTerm(term, fx)
	}
	return s
}

// enterTerm makes the server a follower in another term.
func (s server) enterTerm(term int, fx *engine.Effects) server {
	s.term, s.leaderID = term, ""
	if s.resetVote {
		s.votedFor = ""
	} else if s.votedFor != "" {
		fx.Why("reset-vote", string(s.votedFor), itoa(term))
	}
	return s.becomeFollower(fx)
}

// observeRequestTerm is observeTerm for RequestVote, AppendEntries or InstallSnapshot.
func (s server) observeRequestTerm(from engine.NodeID, term int, fx *engine.Effects) server {
	if term > s.term && !s.requestTerm {
		fx.Why("request-term", string(from), itoa(term), itoa(s.term))
		return s
	}
	return s.observeTerm(term, fx)
}

// observeReplyTerm is observeTerm for a reply to RequestVote or AppendEntries.
func (s server) observeReplyTerm(from engine.NodeID, term int, fx *engine.Effects) server {
	if term > s.term && !s.replyTerm {
		fx.Why("reply-term", string(from), itoa(term), itoa(s.term))
		return s
	}
	return s.observeTerm(term, fx)
}

// stepDown makes the server a follower in its current term, in which its vote still counts.
func (s server) stepDown(fx *engine.Effects) server {
	if !s.keepVote && s.votedFor != "" {
		fx.Why("keep-vote", string(s.votedFor), itoa(s.term))
		s.votedFor = ""
	}
	return s.becomeFollower(fx)
}

func (s server) becomeFollower(fx *engine.Effects) server {
	wasLeader := s.role == leader
	s.role, s.voteTally, s.leaderState = follower, voteTally{}, leaderState{pending: s.abandonRequests(fx)}
	if wasLeader && !s.keepUncommitted && s.commitIndex < len(s.log) {
		fx.Why("keep-uncommitted", s.log[s.commitIndex:].String())
		s = s.storeEntries(s.commitIndex, nil, fx)
	}
	fx.Disarm(timerHeartbeat)
	fx.Disarm(timerCheckQuorum)
	fx.Disarm(timerTransfer)
	s.stopLeaseTimers(wasLeader, fx)
	switch {
	case !s.restartTimer && wasLeader:
		fx.Why("restart-timer")
	case s.restartTimer && (!s.leaseReads || !s.heardLeader):
		fx.Arm(timerElection)
	}
	s.finishSite("becomeFollower", subject{})
	return s
}
