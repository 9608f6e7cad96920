package raft

import "synod/engine"

// faultyPreVoteLog takes any pre-candidate's log for up-to-date.
func (s *server) faultyPreVoteLog(upToDate bool) bool { return upToDate || !s.preVoteLog }

// faultyAdoptPreVoteTerm lets a mutation adopt the term of a pre-vote, which no server has reached.
func (s *server) faultyAdoptPreVoteTerm(term int, fx *engine.Effects) {
	if s.decideIf("adoptsTerm", false) {
		*s = s.enterTerm(term, fx)
	}
}

// isBoundByVote reports whether a vote in the current term keeps the server from granting a pre-vote.
func (s *server) isBoundByVote(from engine.NodeID) bool {
	return !s.preVoteFree && s.votedFor != "" && s.votedFor != from
}

// faultyExplainsPreVote reports whether it has narrated a wrong answer to a pre-vote.
func (s *server) faultyExplainsPreVote(from engine.NodeID, m requestVote, granted bool, fx *engine.Effects) bool {
	switch {
	case granted && s.isBoundByVote(from):
		fx.Why("pre-vote-free", string(from), itoa(m.term), string(s.votedFor), itoa(s.term))
	case granted && !s.acceptsLog(m.lastLog):
		fx.Why("pre-vote-log", string(from), itoa(m.term), m.lastLog.describeLogEnd(),
			s.lastLogID().describeLogEnd(), compareLogEnds(from, m.lastLog, s.id, s.lastLogID()))
	default:
		return false
	}
	return true
}

// faultyPreVoteReply turns a grant into a denial, or sends the wrong term.
func (s *server) faultyPreVoteReply(from engine.NodeID, reply requestVoteReply, fx *engine.Effects) requestVoteReply {
	if s.isBoundByVote(from) {
		reply.granted = false
	}
	if !s.preVoteTerm && !reply.granted {
		fx.Why("refuse-without-term", string(from), itoa(s.term))
		reply.voterTerm, reply.omitsTerm = 0, true
	}
	if !s.preVoteEcho && reply.granted {
		fx.Why("pre-vote-echo", string(from), itoa(s.term), itoa(reply.term))
		reply.term = s.term
	}
	return reply
}

// faultyIgnoresTransferee treats the target of a leadership transfer like any other candidate.
func (s *server) faultyIgnoresTransferee(from engine.NodeID, m requestVote, fx *engine.Effects) (ignores, handled bool) {
	if s.transferVote || !m.transfer {
		return false, false
	}
	ignores = s.decideIf("leaderActive", s.checkQuorum && m.term > s.term && s.isLoyalToLeader(from, fx))
	if ignores {
		fx.Why("transfer-vote", string(from), itoa(m.term), s.leaderEvidence())
	}
	return ignores, true
}

// faultyDisregardLeader considers a candidate although there is a leader.
func (s *server) faultyDisregardLeader(hasLeader bool, from engine.NodeID, fx *engine.Effects) bool {
	if !s.leaderHeard && hasLeader {
		fx.Why("vote-despite-leader", string(from), s.leaderEvidence())
		return false
	}
	return hasLeader
}
