package raft

import (
	"slices"
	"sort"

	"synod/engine"
	"synod/internal/persistent"
)

// The receiver of AppendEntries.

// acceptLeader makes the server a follower of the sender of an AppendEntries or InstallSnapshot,
// unless the sender's term is out of date.
func (s server) acceptLeader(from engine.NodeID, term int, fx *engine.Effects) (_ server, accepted bool) {
	s = s.observeRequestTerm(from, term, fx)
	if !s.decideIf("current", term >= s.term || !s.refuseOldTerm) {
		fx.Why("refuse-old-term", string(from), itoa(term), itoa(s.term))
		if !s.timerOnLeader && s.role != leader {
			fx.Why("timer-on-leader", string(from), itoa(term))
			s.resetElectionTimer(fx)
		}
		s.send(from, appendEntriesReply{term: s.term, rejected: true}, fx)
		return s, false
	}
	if term < s.term {
		fx.Why("old-term-anyway", string(from), itoa(term), itoa(s.term))
	}
	switch {
	case s.role == candidate && !s.candidateYields:
		fx.Why("candidate-yields", string(from), itoa(s.term))
	case s.decideIf("stepsDown", s.role != follower || !s.keepVote):
		s = s.stepDown(fx)
	}
	return s.noteLeaderContact(fx).noteLeader(from), true
}

// onAppendEntries accepts entries from the current leader if the entry before them matches, and
// truncates any conflicting suffix of the log.
func (s server) onAppendEntries(from engine.NodeID, m appendEntries, fx *engine.Effects) server {
	s, accepted := s.acceptLeader(from, m.term, fx)
	if !accepted {
		return s
	}
	if s.rejectsAtSnapshot(from, m.prevLog.index, fx) {
		s.send(from, appendEntriesReply{term: m.term, index: m.prevLog.index, rejected: true}, fx)
		return s
	}
	if len(m.entries) > 0 && m.prevLog.index < s.snapshot.index && !s.skipCovered {
		fx.Why("skip-covered", string(from), itoa(m.prevLog.index+1), itoa(s.snapshot.index))
		return s.storeEntries(len(s.log), m.entries, fx).acknowledgeAppend(from, m, fx)
	}
	m = s.skipCompacted(m)
	switch {
	case s.decideIf("consistent", s.log.termAt(m.prevLog.index) == m.prevLog.term && m.prevLog.index <= len(s.log)):
	case len(m.entries) == 0 && !s.checkHeartbeat:
		fx.Why("check-heartbeat", string(from), itoa(m.prevLog.index), itoa(m.prevLog.term), s.logText())
		return s.acknowledgeAppend(from, m, fx)
	case s.checkPrevious || m.prevLog.index > len(s.log):
		fx.Why("check-previous", string(from), itoa(m.prevLog.index), itoa(m.prevLog.term), s.logText())
		s.send(from, appendEntriesReply{m.term, m.prevLog.index, true, s.suggestRetry(m.prevLog.index)}, fx)
		return s.commitTo(s.followerCommitIndex(m.leaderCommit, 0, fx), fx)
	default:
		fx.Why("append-anyway", string(from), itoa(m.prevLog.index), itoa(m.prevLog.term), s.logText())
	}
	match := s.describeLogMatch(m.prevLog)
	keep, added := s.mergeEntries(from, m, fx)
	keep, added = s.mutateMerge(m, keep, added)
	s = s.storeEntries(keep, added, fx)
	if len(m.entries) == 0 {
		fx.Why("hear-leader", string(from), itoa(m.term))
	} else if fx.Explaining() {
		fx.Why("append", string(from), m.entries.String(), match, s.logText())
	}
	if len(added) == 0 && len(m.entries) > 0 && !s.ackDuplicates {
		fx.Why("ack-duplicates", string(from), itoa(m.prevLog.index), m.entries.String())
		m.entries = nil
	}
	return s.acknowledgeAppend(from, m, fx)
}

// mergeEntries returns how many entries of the log remain, and the entries to store after them.
func (s server) mergeEntries(from engine.NodeID, m appendEntries, fx *engine.Effects) (keep int, added entries) {
	keep, added = s.findNewEntries(m)
	hasConflict := keep < len(s.log)
	switch end := max(m.prevLog.index+len(m.entries), s.snapshot.index); {
	case hasConflict && !s.compareEntries:
		fx.Why("compare-entries", string(from), s.log[keep].String(), itoa(keep+1), added[0].String())
		return len(s.log), added[min(len(added), len(s.log)-keep):]
	case hasConflict && end < len(s.log) && !s.dropSuffix:
		fx.Why("drop-suffix", itoa(keep+1), s.log[end:].String())
		return keep, slices.Concat(added, s.log[end:])
	case hasConflict:
		fx.Why("remove", s.log[keep:].String(), itoa(keep+1))
	case len(added) < len(m.entries) && !s.skipDuplicates:
		fx.Why("skip-duplicates", string(from), m.entries[0].String())
		return keep, m.entries
	case end < len(s.log) && !s.keepEntries:
		fx.Why("keep-entries", string(from), s.log[end:].String(), itoa(end))
		return end, added
	}
	return keep, added
}

// mutateMerge applies the mutations of keep and skip to the result of mergeEntries. If the log is
// truncated elsewhere, the entries of m from there on are appended.
func (s *server) mutateMerge(m appendEntries, keep int, added entries) (int, entries) {
	if s.step == nil {
		return keep, added
	}
	skip := max(0, len(m.entries)-len(added))
	if other := s.decideNumber("keep", keep, s.snapshot.index, len(s.log), subject{}); other != keep {
		keep, skip = other, min(max(0, other-m.prevLog.index), len(m.entries))
		added = m.entries[skip:]
	}
	if other := s.decideNumber("skip", skip, 0, maxMutatedValue, subject{}); other != skip {
		added = m.entries[min(other, len(m.entries)):]
	}
	return keep, added
}

// acknowledgeAppend follows the leader's commit index, and reports how far m shows the logs to
// match.
func (s server) acknowledgeAppend(from engine.NodeID, m appendEntries, fx *engine.Effects) server {
	matched := m.prevLog.index + len(m.entries)
	switch to := max(min(m.leaderCommit, matched), s.snapshot.index); {
	case to > s.commitIndex && len(m.entries) == 0 && !s.commitOnHeartbeat:
		fx.Why("commit-on-heartbeat", itoa(m.leaderCommit))
	case to < s.commitIndex && !s.commitRises:
		fx.Why("commit-rises", itoa(s.commitIndex), itoa(to))
		s = s.restoreSnapshot().commitTo(to, fx)
	default:
		s = s.followCommit(max(s.commitIndex, s.followerCommitIndex(m.leaderCommit, matched, fx)), fx)
	}
	if matched < len(s.log) && !s.ackMatched {
		fx.Why("ack-matched", string(from), itoa(len(s.log)), itoa(matched))
		matched = len(s.log)
	}
	s.send(from, appendEntriesReply{term: m.term, index: matched}, fx)
	return s
}

// suggestRetry returns the index from which the leader should retry after a mismatch at index, or 0
// without fast-backup. It skips what the log lacks, or the uncommitted entries of the conflicting
// term (§5.3).
func (s server) suggestRetry(index int) int {
	switch {
	case !s.fastBackup:
		return 0
	case index > len(s.log):
		return len(s.log) + 1
	}
	earlier := sort.Search(index, func(i int) bool { return s.log[i].term >= s.log.termAt(index) })
	return min(index, max(earlier, s.commitIndex)+1)
}

// followCommit commits up to index after entries were accepted.
func (s server) followCommit(index int, fx *engine.Effects) server {
	if index = s.decideNumber("commitTo", index, s.snapshot.index, len(s.log), subject{}); index < s.commitIndex {
		return s.undoEntriesAfter(index)
	}
	return s.commitTo(index, fx)
}

// followerCommitIndex returns the leader's commit index, but only as far as the log is known to match
// the leader's. Later entries may be left over from an earlier term.
func (s server) followerCommitIndex(leaderCommit, matched int, fx *engine.Effects) int {
	switch to := min(leaderCommit, len(s.log)); {
	case to <= max(matched, s.commitIndex):
	case s.capCommit:
		fx.Why("cap-commit", itoa(leaderCommit), itoa(to))
	default:
		fx.Why("commit-unmatched", itoa(to), s.log[to-1].String())
		matched = to
	}
	return min(leaderCommit, matched)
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

// findNewEntries returns the entries of m that the log lacks, and how many entries of the log
// remain. The log is truncated only at a conflict, so that a delayed message removes nothing.
func (s server) findNewEntries(m appendEntries) (keep int, added entries) {
	prevIndex := min(m.prevLog.index, len(s.log)) // it is higher only with a mutation
	known := persistent.CommonPrefix(s.log[prevIndex:], m.entries)
	if known == len(m.entries) {
		return len(s.log), nil
	}
	return prevIndex + known, m.entries[known:]
}
