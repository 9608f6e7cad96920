package raft

import "synod/engine"

// faultyRetryWithoutPreVote skips the pre-vote of a candidate whose election has timed out.
func (s *server) faultyRetryWithoutPreVote(preVotes bool, fx *engine.Effects) bool {
	if !s.preVoteAgain && preVotes && s.role == candidate {
		fx.Why("pre-vote-again", itoa(s.term))
		return false
	}
	return preVotes
}

// faultyKeepTally keeps the replies to the previous election or pre-vote.
func (s *server) faultyKeepTally(previous *server, fx *engine.Effects) {
	isRetry := previous.role == candidate || previous.role == s.role
	replied := (previous.votes | previous.refusals) &^ s.servers.Bit(s.id)
	if !s.clearTally && isRetry && replied != 0 {
		fx.Why("clear-tally", s.servers.Names(replied))
		s.voteTally = previous.voteTally
	}
}

// faultyCandidacy undoes a new candidate's vote for itself, or stops its election timer.
func (s *server) faultyCandidacy(fx *engine.Effects) {
	if !s.selfVote {
		fx.Why("self-vote", itoa(s.term))
		s.votedFor = ""
	}
	if !s.retryElection {
		fx.Why("retry-election", itoa(s.term))
		fx.Disarm(timerElection)
	}
}

// faultyKeepPreVotes counts the pre-votes of a new candidate as votes.
func (s *server) faultyKeepPreVotes(previous *server, fx *engine.Effects) (next server, handled bool) {
	preVotes := previous.votes &^ s.servers.Bit(s.id)
	if s.preVoteTally || previous.role != preCandidate || preVotes == 0 {
		return next, false
	}
	fx.Why("pre-vote-tally", s.servers.Names(preVotes), itoa(s.term))
	next = *s
	next.votes |= preVotes
	return next, true
}

// faultyWaitsForReply reports whether the server is a majority by itself, but counts only when a
// reply arrives.
func (s *server) faultyWaitsForReply(fx *engine.Effects) bool {
	waits := !s.countAtOnce && s.hasQuorum(s.servers.Bit(s.id))
	if waits {
		fx.Why("count-at-once")
	}
	return waits
}

// faultyGrantedPreVoteTerm lets a mutation adopt the term of a granted pre-vote.
func (s *server) faultyGrantedPreVoteTerm(m requestVoteReply, fx *engine.Effects) (next server, handled bool) {
	if s.step == nil || !m.preVote || !m.granted {
		return next, false
	}
	next = *s
	next.faultyAdoptPreVoteTerm(m.term, fx)
	return next, true
}

// faultyCounting changes whether a reply belongs to the current election, and whether it is a grant.
func (s *server) faultyCounting(counts bool, m requestVoteReply) (bool, requestVoteReply) {
	if !s.preVoteEcho && m.preVote && m.granted { // m.term is the voter's
		counts = s.role == preCandidate && m.term == s.term
	}
	correct := counts && m.granted
	if counted := s.decideIf("counted", correct); counted != correct {
		counts, m.granted = counted, counted
	}
	return counts, m
}

// faultyVoteReply counts a vote of another election, or lets an old refusal hide a vote of this one.
func (s *server) faultyVoteReply(from engine.NodeID, m requestVoteReply, counts bool, fx *engine.Effects) (next server, handled bool) {
	switch {
	case !s.currentVotes && !counts && m.granted && s.role == candidate:
		fx.Why("current-votes", string(from), itoa(s.term), m.pickWording("vote", "pre-vote"), itoa(m.term))
		return s.addVote(from, fx).maybeWinElection(fx), true
	case counts && m.granted && s.refusals&s.servers.Bit(from) != 0:
		fx.Why("earlier-refusal", string(from))
		return *s, true
	}
	return next, false
}

// faultyRecordRefusal records a denied vote in a tally that outlives the election.
func (s *server) faultyRecordRefusal(from engine.NodeID) {
	if !s.clearTally && s.role == candidate {
		s.refusals |= s.servers.Bit(from)
	}
}

// faultyCountTwice counts a duplicate of a vote.
func (s *server) faultyCountTwice(from engine.NodeID, fx *engine.Effects) {
	if !s.distinctVotes && s.votes&s.servers.Bit(from) != 0 {
		fx.Why("distinct-votes", string(from))
		s.repeatedVotes++
	}
}

// faultyElectionQuorum counts duplicates as votes or learners as voters, or needs one vote too few.
func (s *server) faultyElectionQuorum(won bool, fx *engine.Effects) bool {
	if s.voteMajority && s.quorumOfVoters && s.distinctVotes {
		return won
	}
	votes, voters := (s.votes&s.config).Size()+s.repeatedVotes, s.config.Size()
	switch members := voters + s.learners.Size(); {
	case votes < quorumSize(voters, s.voteMajority):
		return false
	case !s.quorumOfVoters && votes < quorumSize(members, s.voteMajority):
		fx.Why("quorum-of-voters", itoa(votes), itoa(members))
		return false
	case 2*votes <= voters:
		fx.Why("vote-majority", itoa(votes), itoa(voters))
	}
	return true
}

// quorumSize returns a majority of n or, unless strict, one less.
func quorumSize(n int, strict bool) int {
	if strict {
		return n/2 + 1
	}
	return max(1, n/2)
}

// faultyAssumeMatch starts each follower's matchIndex at the end of the leader's log.
func (s *server) faultyAssumeMatch() {
	if !s.resetMatch {
		for i := range s.matchIndex {
			s.matchIndex[i] = len(s.log)
		}
	}
}

// faultyExplainMatchIndex narrates faultyAssumeMatch.
func (s *server) faultyExplainMatchIndex(fx *engine.Effects) {
	if !s.resetMatch {
		fx.Why("reset-match", itoa(len(s.log)))
	}
}
