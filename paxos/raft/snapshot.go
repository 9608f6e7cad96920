package raft

import (
	"hash/crc32"
	"slices"

	"synod/engine"
	"synod/internal/persistent"
)

// Log compaction (§7 of the extended paper). Each server replaces a committed prefix of its log with
// a snapshot. A leader that no longer has the entries that a follower needs sends its snapshot
// instead.
//
// The invariants compare whole logs, so server.log keeps the compacted entries as a history
// variable. They stand for the snapshot's contents: no rule sends or truncates them individually.

// snapshot is the state machine after the entries up to index. The zero value is no snapshot.
type snapshot struct {
	index    int
	state    stateMachine // nil with "machine: last"
	checksum uint32       // of the entries; identifies the contents in a message's text

	// hidesConflict is set only with discard-log or reset-log switched off: the server's old log has
	// an entry of another term at index, or ends before it.
	hidesConflict bool
	// skewed is set only with mutations: state is not the result of the entries.
	skewed bool
}

// scheduleCompaction arms the compaction timer while the log has enough applied entries.
func (s server) scheduleCompaction(fx *engine.Effects) {
	switch {
	case s.compactEvery == 0:
	case s.compactableIndex()-s.snapshot.index >= s.compactEvery:
		fx.Arm(timerCompact)
	default:
		fx.Disarm(timerCompact)
	}
}

// compactableIndex returns the index up to which the server would compact its log now.
func (s server) compactableIndex() int { return len(s.committedLog()) - s.compactKeep }

// onCompact replaces the applied entries with a snapshot, apart from the last compactKeep.
func (s server) onCompact(fx *engine.Effects) server {
	s = s.takeSnapshot(s.decideNumber("index", s.compactableIndex(), 0, len(s.log), siteSubject{}))
	s.faultySnapshotState()
	fx.Why("compact", itoa(s.snapshot.index))
	return s
}

// takeSnapshot extends the snapshot to cover the log up to index.
func (s server) takeSnapshot(index int) server {
	if s.snapshot.index == 0 {
		s.snapshot.state = s.initialState
	}
	for next := &s.snapshot; next.index < index; next.index++ {
		next.hidesConflict = false
		next.checksum = s.log[next.index : next.index+1].extendChecksum(next.checksum)
		if next.state != nil {
			next.state, _ = next.state.apply(next.index+1, s.log[next.index].value)
		}
	}
	return s
}

// extendChecksum returns the checksum of a log that consists of entries with the given checksum,
// followed by es.
func (es entries) extendChecksum(checksum uint32) uint32 {
	for _, e := range es {
		checksum = crc32.Update(checksum, crc32.IEEETable, []byte(e.String()+" "))
	}
	return checksum
}

// restoreSnapshot resets the state machine and the commit index to the snapshot.
func (s server) restoreSnapshot() server {
	s.commitIndex, s.state = s.snapshot.index, s.snapshot.state
	if s.snapshot.index == 0 {
		s.state = s.initialState
	}
	return s
}

// sendSnapshot sends the snapshot to a follower that needs a compacted entry.
func (s server) sendSnapshot(to engine.NodeID, fx *engine.Effects) server {
	if next, handled := s.faultyWithholdSnapshot(to, fx); handled {
		return next
	}
	s.faultyPauseReplication(to)
	fx.Why("send-snapshot", string(to), itoa(s.snapshot.index), itoa(s.nextIndex[s.servers.Index(to)]))
	sent := s.snapshot
	sent.hidesConflict = false
	s.send(to, installSnapshot{s.term, sent, s.log[:sent.index]}, fx)
	return s
}

// onInstallSnapshot follows figure 13, for a snapshot in a single chunk.
func (s server) onInstallSnapshot(from engine.NodeID, m installSnapshot, fx *engine.Effects) server {
	s, accepted := s.acceptLeader(from, m.term, fx) // 1. Reject a leader of an earlier term.
	if !accepted {
		return s
	}
	s.faultyStopElectionTimer(from, fx)
	s = s.applySnapshot(from, m, fx)
	s.scheduleCompaction(fx)
	if s.faultyOmitsSnapshotReply(from, fx) {
		return s
	}
	s.send(from, appendEntriesReply{term: m.term, index: len(m.covers)}, fx)
	return s
}

// applySnapshot installs the leader's snapshot, unless the server's own is as new.
func (s server) applySnapshot(from engine.NodeID, m installSnapshot, fx *engine.Effects) server {
	if next, handled := s.faultyInstall(from, m, fx); handled {
		return next
	}
	last := m.covers.lastEntryID()
	switch {
	case last.index <= s.snapshot.index: // 5. Keep the newer snapshot.
		fx.Why("old-snapshot", string(from), itoa(last.index), itoa(s.snapshot.index))
		return s
	case s.log.continuesAfter(last): // 6. Retain the later entries: the server may have acknowledged them.
		fx.Why("keep-tail", string(from), itoa(last.index), s.log[last.index:].String(), s.log[last.index:].describe())
		return s.commitTo(last.index, fx).takeSnapshot(last.index)
	}
	fx.Why("install-snapshot", string(from), itoa(last.index), s.describeSnapshotMismatch(last))
	return s.replaceLog(m, nil, fx) // 7. Discard the log. 8. Reset the state machine.
}

// continuesAfter reports whether the log has the given entry and at least one more.
func (es entries) continuesAfter(id entryID) bool { return id.index < len(es) && es.contains(id) }

// replaceLog discards the log and the state machine in favour of the snapshot, followed by tail. It
// applies the covered entries first, so that the invariants see them.
func (s server) replaceLog(m installSnapshot, tail entries, fx *engine.Effects) server {
	oldConfig, oldState := s.currentConfig(), s.state
	known := persistent.CommonPrefix(s.log, m.covers)
	s.commitIndex = min(s.commitIndex, known)
	s = s.storeEntries(known, slices.Concat(m.covers[known:], tail), fx).commitTo(m.snapshot.index, fx)
	s.snapshot = m.snapshot
	s.faultyKeepConfig(oldConfig, fx)
	s = s.restoreSnapshot()
	s.faultyKeepState(oldState, fx)
	return s
}

// lastLogID returns the term and index that elections compare. If the whole log is compacted, they
// come from the snapshot.
func (s server) lastLogID() entryID {
	last := s.log.lastEntryID()
	last = s.faultyLoseLastTerm(last)
	return last
}

// skipCompacted removes from m the entries that the snapshot covers. They are committed, so they
// need no consistency check.
func (s server) skipCompacted(m appendEntries) appendEntries {
	if m.prevLog.index >= s.snapshot.index {
		return m
	}
	skipped := min(s.snapshot.index-m.prevLog.index, len(m.entries))
	index := m.prevLog.index + skipped
	m.prevLog, m.entries = entryID{s.log.termAt(index), index}, m.entries[skipped:]
	return m
}
