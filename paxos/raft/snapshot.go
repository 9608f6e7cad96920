package raft

import (
	"fmt"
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

// describeSkew identifies the state of a skewed snapshot, and returns "" for any other.
func (sn snapshot) describeSkew() string {
	if !sn.skewed {
		return ""
	}
	return fmt.Sprintf(", state %08x", crc32.ChecksumIEEE(sn.state.appendTo(nil)))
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
	s = s.takeSnapshot(s.decideNumber("index", s.compactableIndex(), 0, len(s.log), subject{}))
	if s.step != nil && s.state != nil {
		s = s.mutateSnapshotState()
	}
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
	switch {
	case !s.snapshotFallback:
		fx.Why("snapshot-fallback", string(to), itoa(s.snapshot.index))
		return s
	case s.paused&s.servers.Bit(to) != 0:
		fx.Why("resend-snapshot", string(to))
		s.sendEmptyAppend(to, fx)
		return s
	case !s.resendSnapshot:
		s.paused |= s.servers.Bit(to)
	}
	fx.Why("send-snapshot", string(to), itoa(s.snapshot.index), itoa(s.nextIndex[s.servers.Index(to)]))
	sent := s.snapshot
	sent.hidesConflict = false
	s.send(to, installSnapshot{s.term, sent, s.log[:sent.index]}, fx)
	return s
}

// onInstallSnapshot installs the leader's snapshot (figure 13). If the log contains the snapshot's
// last entry, the entries after it stay: the server may have acknowledged them.
func (s server) onInstallSnapshot(from engine.NodeID, m installSnapshot, fx *engine.Effects) server {
	s, accepted := s.acceptLeader(from, m.term, fx)
	if !accepted {
		return s
	}
	if !s.timerAfterSnapshot {
		fx.Why("timer-after-snapshot", string(from), itoa(s.term))
		fx.Disarm(timerElection)
		s.untimedTerm = s.term
	}
	last := m.covers.lastEntryID()
	hasTail := s.log.termAt(last.index) == last.term && last.index < len(s.log)
	keepsTail := s.decideIf("keepsTail", hasTail && s.keepTail)
	switch {
	case last.index < len(s.committedLog()) && !s.newerSnapshot:
		fx.Why("newer-snapshot", string(from), itoa(last.index), itoa(s.commitIndex))
		s.snapshot = m.snapshot
		s = s.restoreSnapshot().reloadConfig()
	case last.index < len(s.committedLog()) && !s.keepApplied && s.state != nil:
		fx.Why("keep-applied", string(from), itoa(last.index), itoa(s.commitIndex))
		s.state = m.snapshot.state
	case !s.decideIf("installed", last.index > s.snapshot.index):
		fx.Why("old-snapshot", string(from), itoa(last.index), itoa(s.snapshot.index))
	case keepsTail != (hasTail && s.keepTail), last.index <= s.snapshot.index: // with a mutation
		s = s.replaceLog(m, s.tailAfter(last.index, keepsTail), fx)
	case keepsTail:
		fx.Why("keep-tail", string(from), itoa(last.index), s.log[last.index:].String())
		s = s.commitTo(last.index, fx).takeSnapshot(last.index)
	case hasTail:
		fx.Why("drop-tail", string(from), itoa(last.index), s.log[last.index:].String())
		s = s.replaceLog(m, nil, fx)
	case !s.discardLog && last.index <= len(s.log) && s.log.termAt(last.index) != last.term:
		fx.Why("discard-log", string(from), itoa(last.index), s.log[last.index-1:].String())
		s = s.replaceLog(m, s.log[last.index:], fx)
		s.snapshot.hidesConflict = true
	case !s.resetLog && last.index > len(s.log):
		fx.Why("reset-log", string(from), itoa(last.index), itoa(len(s.log)))
		s = s.replaceLog(m, nil, fx)
		s.snapshot.hidesConflict = true
	default:
		fx.Why("install-snapshot", string(from), itoa(last.index))
		s = s.replaceLog(m, nil, fx)
	}
	s.scheduleCompaction(fx)
	if !s.ackSnapshot {
		fx.Why("ack-snapshot", string(from))
		return s
	}
	s.send(from, appendEntriesReply{term: m.term, index: last.index}, fx)
	return s
}

// tailAfter returns the entries after index if they are kept, and otherwise none.
func (s server) tailAfter(index int, kept bool) entries {
	if !kept {
		return nil
	}
	return s.log[min(index, len(s.log)):]
}

// replaceLog discards the log and the state machine in favour of the snapshot, followed by tail. It
// applies the covered entries first, so that the invariants see them.
func (s server) replaceLog(m installSnapshot, tail entries, fx *engine.Effects) server {
	known, before, oldState := persistent.CommonPrefix(s.log, m.covers), s.currentConfig(), s.state
	s.commitIndex = min(s.commitIndex, known)
	s = s.storeEntries(known, slices.Concat(m.covers[known:], tail), fx).commitTo(m.snapshot.index, fx)
	s.snapshot = m.snapshot
	if !s.snapshotConfig && s.currentConfig() != before {
		fx.Why("snapshot-config", s.servers.Names(before.voters))
		s = s.overrideConfig(before)
	}
	if s = s.restoreSnapshot(); !s.loadSnapshot && oldState != nil {
		fx.Why("load-snapshot", itoa(m.snapshot.index))
		s.state = oldState
	}
	return s
}

// lastLogID returns the term and index that elections compare. If the whole log is compacted, they
// come from the snapshot.
func (s server) lastLogID() entryID {
	if s.lacksLastTerm() {
		return entryID{0, len(s.log)}
	}
	return s.log.lastEntryID()
}

func (s server) lacksLastTerm() bool {
	return !s.snapshotTerm && s.snapshot.index > 0 && s.snapshot.index == len(s.log)
}

func (s server) explainLostLastTerm(fx *engine.Effects) {
	if s.lacksLastTerm() {
		fx.Why("snapshot-term", itoa(s.snapshot.index))
	}
}

// rejectsAtSnapshot reports whether the snapshot fails the consistency check at prevIndex, which
// happens only with a rule switched off.
func (s server) rejectsAtSnapshot(from engine.NodeID, prevIndex int, fx *engine.Effects) bool {
	switch {
	case s.snapshot.hidesConflict && prevIndex == s.snapshot.index:
		fx.Why("conflict-after-snapshot", string(from), itoa(prevIndex))
	case !s.matchCompacted && s.snapshot.index > 0 && prevIndex <= s.snapshot.index:
		fx.Why("match-compacted", string(from), itoa(prevIndex), itoa(s.snapshot.index))
	default:
		return false
	}
	return true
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
