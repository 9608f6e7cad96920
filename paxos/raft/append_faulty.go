package raft

import (
	"slices"

	"synod/engine"
)

// faultyAcceptOldLeader takes a leader of any term for a current one.
func (s *server) faultyAcceptOldLeader(current bool) bool { return current || !s.refuseOldTerm }

// faultyHeedOldLeader restarts the election timer for a leader that is rejected.
func (s *server) faultyHeedOldLeader(from engine.NodeID, term int, fx *engine.Effects) {
	if !s.timerOnLeader && s.role != leader {
		fx.Why("timer-on-leader", string(from), itoa(term))
		s.resetElectionTimer(fx)
	}
}

// faultyYield leaves a candidate campaigning, or makes even a follower step down and lose its vote.
// It also narrates the acceptance of an old leader.
func (s *server) faultyYield(from engine.NodeID, term int, fx *engine.Effects) (next server, handled bool) {
	if term < s.term {
		fx.Why("old-term-anyway", string(from), itoa(term), itoa(s.term))
	}
	switch {
	case !s.candidateYields && s.role == candidate:
		fx.Why("candidate-yields", string(from), itoa(s.term))
	case s.keepVote:
		return next, false
	case s.decideIf("stepsDown", true):
		return s.stepDown(fx), true
	}
	return *s, true
}

// faultyAtSnapshot mishandles a previous entry that the snapshot covers.
func (s *server) faultyAtSnapshot(from engine.NodeID, m appendEntries, fx *engine.Effects) (next server, handled bool) {
	prevIndex := m.prevLog.index
	switch {
	case s.snapshot.hidesConflict && prevIndex == s.snapshot.index:
		fx.Why("conflict-after-snapshot", string(from), itoa(prevIndex))
	case !s.matchCompacted && s.snapshot.index > 0 && prevIndex <= s.snapshot.index:
		fx.Why("match-compacted", string(from), itoa(prevIndex), itoa(s.snapshot.index))
	case !s.skipCovered && len(m.entries) > 0 && prevIndex < s.snapshot.index:
		fx.Why("skip-covered", string(from), itoa(prevIndex+1), itoa(s.snapshot.index))
		return s.storeEntries(len(s.log), m.entries, fx).acknowledgeAppend(from, m, fx), true
	default:
		return next, false
	}
	s.send(from, appendEntriesReply{term: m.term, index: prevIndex, rejected: true}, fx)
	return *s, true
}

// faultyAcceptMismatch accepts a message that has failed the consistency check.
func (s *server) faultyAcceptMismatch(from engine.NodeID, m appendEntries, fx *engine.Effects) (next server, handled bool) {
	switch {
	case !s.checkHeartbeat && len(m.entries) == 0:
		fx.Why("check-heartbeat", string(from), itoa(m.prevLog.index), itoa(m.prevLog.term), s.logText(),
			s.describeEntryAt(m.prevLog.index), itoa(m.term))
		return s.acknowledgeAppend(from, m, fx), true
	case !s.checkPrevious && m.prevLog.index <= len(s.log):
		fx.Why("append-anyway", string(from), itoa(m.prevLog.index), itoa(m.prevLog.term), s.describeEntryAt(m.prevLog.index))
		return s.acceptEntries(from, m, fx), true
	}
	return next, false
}

// faultyCommitAfterRejection follows the commit index of a rejected message.
func (s *server) faultyCommitAfterRejection(m appendEntries, fx *engine.Effects) {
	*s = s.commitTo(s.uncapCommit(m.leaderCommit, 0, fx), fx)
}

// uncapCommit returns how far a follower commits: to the leader's commit index, and with cap-commit
// on no further than matched.
func (s *server) uncapCommit(leaderCommit, matched int, fx *engine.Effects) int {
	to := min(leaderCommit, len(s.log))
	if s.capCommit || to <= max(matched, s.commitIndex) {
		return min(leaderCommit, matched)
	}
	fx.Why("commit-unmatched", itoa(to), s.log[to-1].String(), s.log[to-1].describe())
	return to
}

// faultyMisresolvesConflict reports whether faultyMerge keeps entries that conflict with m.
func (s *server) faultyMisresolvesConflict(m appendEntries) bool {
	return !s.compareEntries || (!s.dropSuffix && s.endOfEntries(m) < len(s.log))
}

// endOfEntries returns the last index of m, or of the snapshot if that is higher.
func (s *server) endOfEntries(m appendEntries) int {
	return max(m.prevLog.index+len(m.entries), s.snapshot.index)
}

// faultyMerge changes the result of findNewEntries.
func (s *server) faultyMerge(from engine.NodeID, m appendEntries, keep int, added entries, fx *engine.Effects) (int, entries) {
	hasConflict := keep < len(s.log)
	switch end := s.endOfEntries(m); {
	case !s.compareEntries && hasConflict:
		fx.Why("compare-entries", string(from), s.log[keep].String(), itoa(keep+1),
			added[0].String(), s.log[keep].describe(), added[0].describe())
		keep, added = len(s.log), added[min(len(added), len(s.log)-keep):]
	case !s.dropSuffix && hasConflict && end < len(s.log):
		fx.Why("drop-suffix", itoa(keep+1), s.log[end:].String(), s.log[end:].describe())
		added = slices.Concat(added, s.log[end:])
	case hasConflict:
	case !s.skipDuplicates && len(added) < len(m.entries):
		fx.Why("skip-duplicates", string(from), m.entries[0].String(), m.entries[0].describe())
		added = m.entries
	case !s.keepEntries && end < len(s.log):
		fx.Why("keep-entries", string(from), s.log[end:].String(), itoa(end), s.log[end:].describe())
		keep = end
	}
	return s.mutateMerge(m, keep, added)
}

// mutateMerge applies the mutations of keep and skip to the result of findNewEntries. If the log is
// truncated elsewhere, the entries of m from there on are appended.
func (s *server) mutateMerge(m appendEntries, keep int, added entries) (int, entries) {
	if s.step == nil {
		return keep, added
	}
	skip := max(0, len(m.entries)-len(added))
	if other := s.decideNumber("keep", keep, s.snapshot.index, len(s.log), siteSubject{}); other != keep {
		keep, skip = other, min(max(0, other-m.prevLog.index), len(m.entries))
		added = m.entries[skip:]
	}
	if other := s.decideNumber("skip", skip, 0, maxMutatedValue, siteSubject{}); other != skip {
		added = m.entries[min(other, len(m.entries)):]
	}
	return keep, added
}

// faultyOmitDuplicates removes the entries from m if none was new, so that they are not acknowledged.
func (s *server) faultyOmitDuplicates(from engine.NodeID, m appendEntries, added entries, fx *engine.Effects) appendEntries {
	if !s.ackDuplicates && len(added) == 0 && len(m.entries) > 0 {
		fx.Why("ack-duplicates", string(from), itoa(m.prevLog.index), m.entries.describe())
		m.entries = nil
	}
	return m
}

// faultyFollowCommit ignores the leader's commit index, or follows it too far in either direction.
func (s *server) faultyFollowCommit(m appendEntries, matched, correct int, fx *engine.Effects) (next server, handled bool) {
	switch to := max(min(m.leaderCommit, matched), s.snapshot.index); {
	case !s.commitOnHeartbeat && to > s.commitIndex && len(m.entries) == 0:
		fx.Why("commit-on-heartbeat", itoa(m.leaderCommit))
		return *s, true
	case !s.commitRises && to < s.commitIndex:
		fx.Why("commit-rises", itoa(s.commitIndex), itoa(to))
		return s.restoreSnapshot().commitTo(to, fx), true
	}
	index := max(s.commitIndex, s.uncapCommit(m.leaderCommit, matched, fx))
	index = s.decideNumber("commitTo", index, s.snapshot.index, len(s.log), siteSubject{})
	switch {
	case index == correct:
		return next, false
	case index < s.commitIndex:
		return s.undoEntriesAfter(index), true
	}
	return s.commitTo(index, fx), true
}

// faultyMatch acknowledges the whole log.
func (s *server) faultyMatch(from engine.NodeID, matched int, fx *engine.Effects) int {
	if !s.ackMatched && matched < len(s.log) {
		fx.Why("ack-matched", string(from), itoa(len(s.log)), itoa(matched))
		return len(s.log)
	}
	return matched
}
