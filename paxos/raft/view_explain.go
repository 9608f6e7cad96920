package raft

import "synod/engine"

// The methods of this file choose the rules of rules.txt that narrate a step. They change no state.

// explainLaterTerm is called before the server adopts the term.
func (s *server) explainLaterTerm(term int, fx *engine.Effects) {
	fx.Why("later-term", itoa(term), itoa(s.term))
	if s.role == leader {
		fx.Why("deposed", itoa(term), itoa(s.term))
	}
}

func (s *server) explainCandidacy(transfer, hasWonPreVote bool, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	args := []string{itoa(s.term), s.lastLogID().describeLogEnd(), itoa(s.config.Size()/2 + 1), itoa(s.config.Size())}
	switch {
	case transfer:
		fx.Why("told-to-stand", args...)
	case hasWonPreVote:
		fx.Why("stand", append(args, "win", "the pre-vote")...)
	default:
		fx.Why("stand", append(args, "time", "out")...)
	}
}

// explainVote is called before the vote is recorded.
func (s *server) explainVote(from engine.NodeID, m requestVote, fx *engine.Effects) {
	if !fx.Explaining() || s.faultyExplainsOldVote(from, m, fx) {
		return
	}

	rule := "grant"
	if s.votedFor == from {
		rule = "grant-again"
	}
	own := s.lastLogID()
	fx.Why(rule, string(from), itoa(m.term), compareLogEnds(from, m.lastLog, s.id, own), m.lastLog.formatComparison(own))
}

func (s *server) explainVoteTaken(from engine.NodeID, fx *engine.Effects) {
	choice := string(s.votedFor)
	if s.votedFor == s.id {
		choice = "itself"
	}
	fx.Why("one-vote", string(from), itoa(s.term), string(s.votedFor), choice)
}

func (s *server) explainCandidateBehind(from engine.NodeID, last entryID, fx *engine.Effects) {
	if fx.Explaining() {
		own := s.lastLogID()
		fx.Why("up-to-date", string(from), last.describeLogEnd(), own.describeLogEnd(),
			compareLogEnds(from, last, s.id, own), last.formatComparison(own))
	}
}

// formatComparison returns what decides between two ends of logs, such as "term 1 < 2" or "index 3 ≥ 3".
func (e entryID) formatComparison(o entryID) string {
	operator := " < "
	if e.isUpToDate(o) {
		operator = " ≥ "
	}
	if e.term != o.term {
		return "term " + itoa(e.term) + operator + itoa(o.term)
	}
	return "index " + itoa(e.index) + operator + itoa(o.index)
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
	return "has a more up-to-date log, which " + s.lastLogID().describeLogEnd() + "; the candidate's " + m.lastLog.describeLogEnd()
}

// leaderEvidence explains why the server believes that there is a leader.
func (s server) leaderEvidence() string {
	if s.role == leader {
		return "leads term " + itoa(s.term)
	}
	return "has recently heard from a leader"
}

// pickWording returns the first text for a vote and the second for a pre-vote.
func (m requestVoteReply) pickWording(forVote, forPreVote string) string {
	if m.preVote {
		return forPreVote
	}
	return forVote
}

func (s *server) explainMismatch(from engine.NodeID, m appendEntries, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}
	previous := m.prevLog
	short := "no entry " + itoa(previous.index)
	if previous.index <= len(s.log) {
		short = "log term " + itoa(s.log.termAt(previous.index)) + " ≠ " + itoa(previous.term)
	}
	fx.Why("check-previous", string(from), itoa(previous.index), itoa(previous.term),
		s.logText(), s.describeEntryAt(previous.index), short, itoa(m.term))
}

// describeEntryAt completes a sentence that begins with the server's name, on its log at index.
func (s *server) describeEntryAt(index int) string {
	if index > len(s.log) {
		return "has no entry there"
	}
	return "has one of term " + itoa(s.log.termAt(index)) + " there"
}

// explainConflict is called before the log is truncated to keep entries.
func (s *server) explainConflict(from engine.NodeID, m appendEntries, keep int, fx *engine.Effects) {
	if !fx.Explaining() || keep >= len(s.log) || s.faultyMisresolvesConflict(m) {
		return
	}
	_, added := s.findNewEntries(m)
	old, leaders := s.log[keep], added[0]
	fx.Why("remove", s.log[keep:].String(), itoa(keep+1), s.log[keep:].describe(), string(from),
		commandLabel(old.value), commandLabel(leaders.value), old.describe(), leaders.describe())
}

// explainAppend narrates a heartbeat or the entries that a follower has just stored. match is the phrase that
// explains why the consistency check passed.
func (s *server) explainAppend(from engine.NodeID, m appendEntries, match string, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}
	term, leaderCommit := itoa(m.term), itoa(m.leaderCommit)
	prevIndex, prevTerm := itoa(m.prevLog.index), itoa(m.prevLog.term)
	isHeartbeat := len(m.entries) == 0
	if isHeartbeat {
		fx.Why("hear-leader", string(from), term, prevIndex, leaderCommit, prevTerm)
		return
	}

	lastIndex := m.prevLog.index + len(m.entries)
	fx.Why("append", string(from), m.entries.String(), match, s.logText(), m.entries.describe(),
		itoa(lastIndex), prevIndex, leaderCommit, term, prevTerm)
}

// describeLogMatch explains the result of the consistency check on the previous entry.
func (s server) describeLogMatch(previous entryID) string {
	switch {
	case previous.index == 0:
		return "The message starts at index 1"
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
	reason := "is no longer waiting for this reply"
	switch {
	case s.role != leader:
		reason = "is not the leader"
	case term != s.term:
		reason = "asked in an earlier term"
	}
	fx.Why("late-ack", string(from), itoa(term), reason)
}

// describeSnapshotMismatch completes a sentence that begins "its log", on why none of it is kept after
// a snapshot that ends at last.
func (s *server) describeSnapshotMismatch(last entryID) string {
	if len(s.log) <= last.index {
		return "does not go beyond the snapshot"
	}
	return "conflicts with the snapshot at index " + itoa(last.index)
}

// describePendingConfig completes a sentence that begins with the leader's name, on why another change
// may be in progress.
func (s *server) describePendingConfig() string {
	if s.lastConfigIndex(len(s.log)) > s.commitIndex {
		return "has an uncommitted change in its log"
	}
	return "has not yet committed an entry of its own term, so an earlier leader's change may be in progress"
}

// describeTimeoutNowObstacle completes a sentence that begins with the server's name, on why it ignores
// a TimeoutNow of the given term.
func (s *server) describeTimeoutNowObstacle(term int) string {
	switch {
	case term < s.term:
		return "is already in term " + itoa(s.term)
	case s.role == leader:
		return "is already the leader"
	case s.role != follower:
		return "is already campaigning"
	}
	return "may not become the leader"
}

// explainAcknowledgement narrates a follower's ack for the log up to index.
func (s *server) explainAcknowledgement(from engine.NodeID, index int, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	outcome := "Committing an entry takes a majority"
	if index <= s.commitIndex {
		outcome = "That much is committed already, so late or repeated acks for it commit nothing new"
	}
	voters := s.config
	acked := s.replicasOf(index) & voters
	fx.Why("count-ack", string(from), itoa(index), itoa(acked.Size()), itoa(voters.Size()), outcome)

	if !s.isLearner(from) {
		return
	}
	if s.countVoters {
		fx.Why("learner-ack", string(from))
	} else {
		// Citing a rule that is switched off narrates its breach: the learner is counted as a voter.
		fx.Why("count-voters", string(from))
	}
}

// explainCommit narrates the commit of the entry at index, with the servers that make up its majority.
func (s *server) explainCommit(index int, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	committed := s.log[index-1]
	description := describeCommand(committed.value)
	purpose := effectRemark(committed.value)

	voters := s.config
	replicaNames := s.countedReplicaNames(index)
	replicaCount := itoa((s.replicasOf(index) & voters).Size())
	voterCount := itoa(voters.Size())

	fx.Why("commit", itoa(index), committed.String(), replicaNames, description, itoa(s.term), replicaCount, voterCount, purpose)
}

// explainOldEntry narrates an entry of an earlier term that a majority stores.
func (s *server) explainOldEntry(index int, fx *engine.Effects) {
	if fx.Explaining() {
		e := s.log[index-1]
		fx.Why("commit-own-term", itoa(index), e.String(), itoa(s.term), describeCommand(e.value), itoa(e.term))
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

func (s *server) explainRestart(fx *engine.Effects) {
	if fx.Explaining() {
		fx.Why("back", itoa(s.term), s.logText(), s.log.lastEntryID().describeLogEnd())
	}
}

// explainRejection narrates a follower's rejection at index, which has lowered its nextIndex if hasMoved is set.
func (s server) explainRejection(from engine.NodeID, index int, hasMoved bool, fx *engine.Effects) {
	i := s.servers.Index(from)
	switch {
	case hasMoved:
		fx.Why("go-back", string(from), itoa(index), itoa(s.nextIndex[i]))
	case index <= s.matchIndex[i]:
		fx.Why("rejects-acknowledged", string(from), itoa(index))
	default:
		fx.Why("repeated-rejection", string(from), itoa(index), itoa(s.nextIndex[i]))
	}
}

// explainVictory narrates that a candidate has won its election.
func (s server) explainVictory(fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	outlook := "the followers copy its log"
	if len(s.followers()) == 0 {
		outlook = "it commits entries by itself"
	}
	fx.Why("won", itoa(s.term), s.memberNames(s.votes), itoa((s.votes & s.config).Size()), itoa(s.config.Size()), outlook)
}

// explainProposal narrates that a leader has appended an entry of its own.
func (s server) explainProposal(value string, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	outlook := "has its followers copy the entry, and commits it once a majority stores it"
	if len(s.followers()) == 0 {
		outlook = "commits the entry by itself, since it has no followers"
	}
	fx.Why("take", describeCommand(value), itoa(len(s.log)), itoa(s.term), effectRemark(value), outlook)
}

// explainHeartbeat narrates what a leader sends when its heartbeat timer fires.
func (s server) explainHeartbeat(fx *engine.Effects) {
	sent := "each follower a heartbeat, with any entries that it may lack"
	if fx.Explaining() && len(s.followers()) == 0 {
		sent = "no heartbeat, because it has no followers"
	}
	fx.Why("beat", itoa(s.term), sent)
}
