package raft

import "synod/engine"

// onElectionTimeout starts an election, or a pre-vote if that is enabled.
func (s server) onElectionTimeout(fx *engine.Effects) server {
	fx.Arm(timerElection)
	if s.role != leader && (s.isMember(s.id) || s.configEffective == configOnAppend) {
		s.heardLeader, s.leaderID, s.leaderState = false, "", leaderState{}
	}
	allowed, rule := s.mayCampaign()
	if rule != "" {
		fx.Why(rule)
	}
	if !s.decideIf("campaigns", allowed) {
		return s
	}
	s.explainLostLastTerm(fx)
	preVotes := s.preVote
	if preVotes && s.role == candidate && !s.preVoteAgain {
		fx.Why("pre-vote-again", itoa(s.term))
		preVotes = false
	}
	if s.decideIf("preVotes", preVotes) {
		return s.startPreVote(fx)
	}
	return s.startElection(false, fx)
}

// startPreVote asks whether the others would vote for this server in the next term.
func (s server) startPreVote(fx *engine.Effects) server {
	fx.Why("ask-first", itoa(s.term+1), s.lastLogID().describeLogEnd())
	s.role, s.voteTally = preCandidate, s.newTally(preCandidate, fx)
	s.broadcast(requestVote{term: s.term + 1, lastLog: s.lastLogID(), preVote: true}, fx)
	return s.countOwnVote(fx)
}

// mayCampaign reports whether the server may start an election and, unless it is an ordinary voter,
// the rule that decides it. A removed or demoted server campaigns until that change is committed,
// because it may be the only one that can win.
func (s server) mayCampaign() (allowed bool, rule string) {
	switch {
	case s.isWitness(s.id):
		return false, "witness-waits"
	case s.isVoter(s.id):
		return true, ""
	case s.isLearner(s.id) && !s.onlyVotersStand:
		return true, "only-voters-stand"
	case s.isLearner(s.id) && !s.isBeingDemoted():
		return false, "learner-waits"
	case s.configEffective == configOnCommit:
		return false, "no-member"
	case s.hasCommittedConfig() && s.stopWhenRemoved:
		return false, "stop-when-removed"
	case s.hasCommittedConfig():
		return true, "campaign-after-removal"
	case s.standAsNoMember:
		return true, "stand-as-no-member"
	}
	return false, "wait-outside-config"
}

// startElection increments the term, votes for itself and requests votes. transfer is set if the
// leader asked for the election with TimeoutNow.
func (s server) startElection(transfer bool, fx *engine.Effects) server {
	preVotes := s.votes &^ s.servers.Bit(s.id)
	keepsPreVotes := !s.preVoteTally && s.role == preCandidate && preVotes != 0
	s.term++
	s.resetElectionTimer(fx)
	s.role, s.votedFor, s.voteTally = candidate, s.id, s.newTally(candidate, fx)
	rule := "stand"
	if transfer {
		rule = "told-to-stand"
	}
	fx.Why(rule, itoa(s.term), s.lastLogID().describeLogEnd())
	if !s.selfVote {
		fx.Why("self-vote", itoa(s.term))
		s.votedFor = ""
	}
	if !s.retryElection {
		fx.Why("retry-election", itoa(s.term))
		fx.Disarm(timerElection)
	}
	s.finishSite("becomeCandidate", subject{})
	s.broadcast(requestVote{term: s.term, lastLog: s.lastLogID(), transfer: transfer}, fx)
	if keepsPreVotes {
		fx.Why("pre-vote-tally", s.servers.Names(preVotes), itoa(s.term))
		s.votes |= preVotes
		return s
	}
	return s.countOwnVote(fx)
}

// newTally returns the tally with which a candidate or pre-candidate starts: its own vote.
func (s server) newTally(next role, fx *engine.Effects) voteTally {
	own, isRetry := s.servers.Bit(s.id), s.role == candidate || s.role == next
	if replied := (s.votes | s.refusals) &^ own; !s.clearTally && isRetry && replied != 0 {
		fx.Why("clear-tally", s.servers.Names(replied))
		return s.voteTally
	}
	return voteTally{votes: own}
}

// countOwnVote wins the election or pre-vote at once if the server is the only voter.
func (s server) countOwnVote(fx *engine.Effects) server {
	if s.waitsInVain(fx) {
		return s
	}
	return s.maybeWinElection(fx)
}

// pick returns the first text for a vote and the second for a pre-vote.
func (m requestVoteReply) pick(forVote, forPreVote string) string {
	if m.preVote {
		return forPreVote
	}
	return forVote
}

// onRequestVoteReply counts a vote or pre-vote.
func (s server) onRequestVoteReply(from engine.NodeID, m requestVoteReply, fx *engine.Effects) server {
	if m.preVote && m.granted && s.step != nil { // a mutation sees one term in the reply
		s = s.observePreVoteTerm(m.term, fx)
	} else {
		s = s.observeReplyTerm(from, m.voterTerm, fx)
	}
	counts := s.isCounting(m)
	if counted := s.decideIf("counted", counts && m.granted); counted != (counts && m.granted) {
		counts, m.granted = counted, counted
	}
	switch {
	case !counts && !s.currentVotes && s.role == candidate && m.granted:
		fx.Why("current-votes", string(from), itoa(s.term), m.pick("vote", "pre-vote"), itoa(m.term))
		return s.addVote(from, fx).maybeWinElection(fx)
	case !counts:
		fx.Why("late-vote", string(from), itoa(m.term))
		return s
	case !m.granted:
		fx.Why(m.pick("no-vote", "no-would"), string(from), itoa(m.term))
		return s.addRefusal(from)
	case s.refusals&s.servers.Bit(from) != 0:
		fx.Why("earlier-refusal", string(from))
		return s
	}
	s = s.addVote(from, fx)
	fx.Why(m.pick("count-vote", "count-would"), string(from), itoa(m.term), s.memberCountText(s.votes))
	return s.maybeWinElection(fx)
}

// isCounting reports whether m answers the election or pre-vote that the server is holding.
func (s server) isCounting(m requestVoteReply) bool {
	switch {
	case !m.preVote:
		return s.role == candidate && m.term == s.term
	case m.granted && !s.preVoteEcho: // m.term is the voter's
		return s.role == preCandidate && m.term == s.term
	}
	return s.role == preCandidate && m.term == s.term+1
}

// addRefusal records a candidate's refused vote, if clear-tally is switched off.
func (s server) addRefusal(from engine.NodeID) server {
	if !s.clearTally && s.role == candidate {
		s.refusals |= s.servers.Bit(from)
	}
	return s
}

// addVote records a granted vote or pre-vote.
func (s server) addVote(from engine.NodeID, fx *engine.Effects) server {
	if !s.distinctVotes && s.votes&s.servers.Bit(from) != 0 {
		fx.Why("distinct-votes", string(from))
		s.repeatedVotes++
	}
	s.votes |= s.servers.Bit(from)
	return s
}

// maybeWinElection does nothing until a quorum has voted. Then a pre-candidate starts the real
// election, and a candidate becomes leader.
func (s server) maybeWinElection(fx *engine.Effects) server {
	if !s.decideQuorum("quorum.election", s.hasEnoughVotes(fx), subject{servers: s.votes}) {
		return s
	}
	if s.role == preCandidate {
		return s.startElection(false, fx)
	}
	fx.Why("won", itoa(s.term), s.servers.Names(s.votes), s.logText())
	s.servers.Formed(s.votes&s.config, fx)
	return s.becomeLeader(fx)
}

// becomeLeader initializes the leader's state, appends a no-op and sends AppendEntries.
func (s server) becomeLeader(fx *engine.Effects) server {
	fx.Fact(factLeads, itoa(s.term), s.historyText())
	fx.Disarm(timerElection)
	fx.Arm(timerHeartbeat)
	if s.checkQuorum {
		fx.Arm(timerCheckQuorum)
	}
	heard := s.votes
	s.role, s.voteTally = leader, voteTally{}
	s.leaderState = s.cluster.newLeaderState(len(s.log))
	s = s.markActive(s.servers.List(heard)...)
	s.finishSite("becomeLeader", subject{})
	if s.decideIf("becomeLeader.noop", s.noop) {
		s = s.storeEntries(len(s.log), entries{{s.term, noopValue}}, fx)
	}
	if s = s.initMatchIndex(); !s.resetMatch {
		fx.Why("reset-match", itoa(len(s.log)))
	}
	s.armAllExpiries(fx)
	if s = s.maybeCommit(fx); s.decideIf("becomeLeader.replicates", true) {
		s = s.broadcastAppend(fx)
	}
	return s
}

// newLeaderState returns the state of a new leader, which assumes that every follower has its log.
func (c *cluster) newLeaderState(lastIndex int) leaderState {
	l := leaderState{nextIndex: make([]int, len(c.servers)), matchIndex: make([]int, len(c.servers))}
	for i := range l.nextIndex {
		l.nextIndex[i] = lastIndex + 1
	}
	return l
}

// initMatchIndex sets the new leader's own matchIndex. Those of the followers start at 0.
func (s server) initMatchIndex() server {
	for i, id := range s.servers {
		if id == s.id || !s.resetMatch {
			s.matchIndex[i] = len(s.log)
		}
	}
	return s
}

// markActive records that the leader has heard from the given servers. Only check-quorum and
// membership changes use this; otherwise it is left out of the state.
func (s server) markActive(from ...engine.NodeID) server {
	if s.checkQuorum || s.reconfigurable {
		for _, id := range from {
			s.recentlyActive |= s.servers.Bit(id)
		}
	}
	return s
}

// onCheckQuorum steps down unless a majority has been active since the last check.
func (s server) onCheckQuorum(fx *engine.Effects) server {
	heard := s.recentlyActive | s.servers.Bit(s.id)
	if !s.decideQuorum("quorum.check", s.hasQuorum(heard), subject{servers: heard}) {
		fx.Why("check-quorum", s.memberNames(heard), itoa(s.term))
		return s.stepDown(fx)
	}
	fx.Why("quorum-heard", s.memberNames(heard))
	s.recentlyActive = 0
	fx.Arm(timerCheckQuorum)
	return s
}
