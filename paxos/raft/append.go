package raft

import (
	"sort"

	"synod/engine"
	"synod/internal/persistent"
)

// The receiver of AppendEntries (figure 2).

// onAppendEntries follows the five steps of figure 2.
func (s server) onAppendEntries(from engine.NodeID, m appendEntries, fx *engine.Effects) server {
	s, accepted := s.acceptLeader(from, m.term, fx) // 1. Reject a leader of an earlier term.
	if !accepted {
		return s
	}
	if next, handled := s.faultyAtSnapshot(from, m, fx); handled {
		return next
	}
	m = s.skipCompacted(m)
	if !s.decideIf("consistent", s.log.contains(m.prevLog)) { // 2. Check the previous entry.
		return s.rejectAppend(from, m, fx)
	}
	return s.acceptEntries(from, m, fx)
}

// acceptEntries stores the entries of m, whose previous entry matches.
func (s server) acceptEntries(from engine.NodeID, m appendEntries, fx *engine.Effects) server {
	match := s.describeLogMatch(m.prevLog)
	keep, added := s.findNewEntries(m) // 3. Truncate the log at a conflict.
	s.explainConflict(from, m, keep, fx)
	keep, added = s.faultyMerge(from, m, keep, added, fx)
	s = s.storeEntries(keep, added, fx) // 4. Append the new entries.
	s.explainAppend(from, m, match, fx)
	m = s.faultyOmitDuplicates(from, m, added, fx)
	return s.acknowledgeAppend(from, m, fx)
}

// acknowledgeAppend follows the leader's commit index, and reports how far m shows the logs to match.
func (s server) acknowledgeAppend(from engine.NodeID, m appendEntries, fx *engine.Effects) server {
	matched := m.prevLog.index + len(m.entries)
	s = s.followLeaderCommit(m, matched, fx) // 5. Advance the commit index.
	matched = s.faultyMatch(from, matched, fx)
	s.send(from, appendEntriesReply{term: m.term, index: matched}, fx)
	return s
}

// followLeaderCommit commits up to the leader's commit index, but only as far as the log is known to
// match the leader's. Later entries may be left over from an earlier term.
func (s server) followLeaderCommit(m appendEntries, matched int, fx *engine.Effects) server {
	index := max(s.commitIndex, min(m.leaderCommit, matched))
	if next, handled := s.faultyFollowCommit(m, matched, index, fx); handled {
		return next
	}
	s.explainCappedCommit(m.leaderCommit, matched, fx)
	return s.commitTo(index, fx)
}

// rejectAppend tells the leader that the previous entry does not match.
func (s server) rejectAppend(from engine.NodeID, m appendEntries, fx *engine.Effects) server {
	if next, handled := s.faultyAcceptMismatch(from, m, fx); handled {
		return next
	}
	s.explainMismatch(from, m, fx)
	s.send(from, appendEntriesReply{m.term, m.prevLog.index, true, s.suggestRetry(m.prevLog.index)}, fx)
	s.explainCappedCommit(m.leaderCommit, 0, fx)
	s.faultyCommitAfterRejection(m, fx)
	return s
}

// acceptLeader makes the server a follower of the sender of an AppendEntries or InstallSnapshot,
// unless the sender's term is out of date.
func (s server) acceptLeader(from engine.NodeID, term int, fx *engine.Effects) (_ server, accepted bool) {
	s = s.observeRequestTerm(from, term, fx)
	current := term >= s.term
	current = s.faultyAcceptOldLeader(current)
	if !s.decideIf("current", current) {
		fx.Why("refuse-old-term", string(from), itoa(term), itoa(s.term))
		s.faultyHeedOldLeader(from, term, fx)
		s.send(from, appendEntriesReply{term: s.term, rejected: true}, fx)
		return s, false
	}
	return s.yieldToLeader(from, term, fx).noteLeaderContact(fx).noteLeader(from), true
}

// yieldToLeader makes a candidate a follower: another server has won its term (§5.2).
func (s server) yieldToLeader(from engine.NodeID, term int, fx *engine.Effects) server {
	if next, handled := s.faultyYield(from, term, fx); handled {
		return next
	}
	if s.decideIf("stepsDown", s.role != follower) {
		return s.stepDown(fx)
	}
	return s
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
