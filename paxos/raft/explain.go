package raft

import "synod/engine"

// The methods of this file choose the rules of rules.txt that narrate a step. They change no state.

func (s *server) explainLaterTerm(term int, fx *engine.Effects) {
	fx.Why("later-term", itoa(term), itoa(s.term))
}

func (s *server) explainCandidacy(transfer bool, fx *engine.Effects) {
	rule := "stand"
	if transfer {
		rule = "told-to-stand"
	}
	fx.Why(rule, itoa(s.term), s.lastLogID().describeLogEnd())
}

// explainVote is called before the vote is recorded.
func (s *server) explainVote(from engine.NodeID, m requestVote, fx *engine.Effects) {
	switch {
	case !fx.Explaining(), s.faultyExplainsOldVote(from, m, fx):
	case s.votedFor == from:
		fx.Why("grant-again", string(from), itoa(m.term))
	default:
		fx.Why("grant", string(from), itoa(m.term), m.lastLog.describeLogEnd(), s.lastLogID().describeLogEnd())
	}
}

func (s *server) explainVoteTaken(from engine.NodeID, fx *engine.Effects) {
	fx.Why("one-vote", string(from), itoa(s.term), string(s.votedFor))
}

func (s *server) explainCandidateBehind(from engine.NodeID, last entryID, fx *engine.Effects) {
	if fx.Explaining() {
		fx.Why("up-to-date", string(from), last.describeLogEnd(), s.lastLogID().describeLogEnd())
	}
}

func (s *server) explainPreVote(from engine.NodeID, m requestVote, granted bool, fx *engine.Effects) {
	switch {
	case !fx.Explaining(), s.faultyExplainsPreVote(from, m, granted, fx):
	case granted:
		fx.Why("would-vote", string(from), itoa(m.term))
	default:
		fx.Why("would-not-vote", string(from), itoa(m.term), s.preVoteRefusal(m))
	}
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

// pick returns the first text for a vote and the second for a pre-vote.
func (m requestVoteReply) pick(forVote, forPreVote string) string {
	if m.preVote {
		return forPreVote
	}
	return forVote
}

func (s *server) explainMismatch(from engine.NodeID, previous entryID, fx *engine.Effects) {
	fx.Why("check-previous", string(from), itoa(previous.index), itoa(previous.term), s.logText())
}

// explainConflict is called before the log is truncated to keep entries.
func (s *server) explainConflict(from engine.NodeID, m appendEntries, keep int, fx *engine.Effects) {
	if fx.Explaining() && keep < len(s.log) && !s.faultyMisresolvesConflict(m) {
		fx.Why("remove", s.log[keep:].String(), itoa(keep+1))
	}
}

// explainAppend is called after the entries of m are stored. match is from describeLogMatch.
func (s *server) explainAppend(from engine.NodeID, m appendEntries, match string, fx *engine.Effects) {
	switch {
	case !fx.Explaining():
	case len(m.entries) == 0:
		fx.Why("hear-leader", string(from), itoa(m.term))
	default:
		fx.Why("append", string(from), m.entries.String(), match, s.logText())
	}
}

// describeLogMatch explains the result of the consistency check on the previous entry.
func (s server) describeLogMatch(previous entryID) string {
	switch {
	case previous.index == 0:
		return "The entries start at the beginning of the leader's log"
	case s.log.termAt(previous.index) == previous.term:
		return "The previous entry, at index " + itoa(previous.index) + ", matches"
	}
	return "The previous entry, at index " + itoa(previous.index) + ", differs"
}

// explainCappedCommit narrates a commit index that stays below the leader's, although the log is
// longer than matched.
func (s *server) explainCappedCommit(leaderCommit, matched int, fx *engine.Effects) {
	if to := min(leaderCommit, len(s.log)); s.capCommit && to > max(matched, s.commitIndex) {
		fx.Why("cap-commit", itoa(leaderCommit), itoa(to))
	}
}

func (s *server) explainLateReply(from engine.NodeID, term int, fx *engine.Effects) {
	fx.Why("late-ack", string(from), itoa(term))
}

func (s *server) explainAcknowledgement(from engine.NodeID, index int, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}
	fx.Why("count-ack", string(from), itoa(index), itoa((s.replicasOf(index) & s.config).Size()), itoa(s.config.Size()))
	switch {
	case !s.isLearner(from):
	case s.countVoters:
		fx.Why("learner-ack", string(from))
	default:
		fx.Why("count-voters", string(from))
	}
}

func (s *server) explainCommit(index int, fx *engine.Effects) {
	if fx.Explaining() {
		fx.Why("commit", itoa(index), s.log[index-1].String(), s.countedReplicaNames(index))
	}
}

// countedReplicaNames lists the servers that the leader counts as replicas of the entry at index.
func (s *server) countedReplicaNames(index int) string {
	counted := s.replicasOf(index)
	if s.countVoters {
		counted &^= s.learners
	}
	return s.servers.Names(counted)
}

func (s *server) explainCrash(fx *engine.Effects) {
	if s.configEffective == configOnCommit {
		fx.Why("down-with-index", itoa(s.term), s.logText(), itoa(s.commitIndex))
	} else {
		fx.Why("down", itoa(s.term), s.logText())
	}
}
