package raft

import (
	"fmt"
	"hash/crc32"

	"synod/engine"
)

// faultySnapshotState applies the mutations of a new snapshot's state.
func (s *server) faultySnapshotState() {
	if s.step != nil && s.state != nil {
		*s = s.mutateSnapshotState()
	}
}

// describeSkew identifies the state of a skewed snapshot, and returns "" for any other.
func (sn snapshot) describeSkew() string {
	if !sn.skewed {
		return ""
	}
	return fmt.Sprintf(", state %08x", crc32.ChecksumIEEE(sn.state.appendTo(nil)))
}

// faultyWithholdSnapshot sends no snapshot, or no second one.
func (s *server) faultyWithholdSnapshot(to engine.NodeID, fx *engine.Effects) (next server, handled bool) {
	switch {
	case !s.snapshotFallback:
		fx.Why("snapshot-fallback", string(to), itoa(s.snapshot.index))
	case s.paused&s.servers.Bit(to) != 0:
		fx.Why("resend-snapshot", string(to))
		s.sendEmptyAppend(to, fx)
	default:
		return next, false
	}
	return *s, true
}

// faultyPauseReplication waits for the reply to a snapshot, however long that takes.
func (s *server) faultyPauseReplication(to engine.NodeID) {
	if !s.resendSnapshot {
		s.paused |= s.servers.Bit(to)
	}
}

// faultyStopElectionTimer stops the election timer for the rest of the term.
func (s *server) faultyStopElectionTimer(from engine.NodeID, fx *engine.Effects) {
	if !s.timerAfterSnapshot {
		fx.Why("timer-after-snapshot", string(from), itoa(s.term))
		fx.Disarm(timerElection)
		s.untimedTerm = s.term
	}
}

// faultyIsUntimed reports whether faultyStopElectionTimer was called in this term.
func (s *server) faultyIsUntimed() bool {
	return !s.timerAfterSnapshot && s.term > 0 && s.untimedTerm == s.term
}

// faultyOmitsSnapshotReply reports whether the server leaves a snapshot unacknowledged.
func (s *server) faultyOmitsSnapshotReply(from engine.NodeID, fx *engine.Effects) bool {
	if !s.ackSnapshot {
		fx.Why("ack-snapshot", string(from))
	}
	return !s.ackSnapshot
}

// faultyInstall installs an old snapshot, or keeps the wrong part of the log.
func (s *server) faultyInstall(from engine.NodeID, m installSnapshot, fx *engine.Effects) (next server, handled bool) {
	last := m.covers.lastEntryID()
	isNew, hasTail := last.index > s.snapshot.index, s.log.continuesAfter(last)
	keepsTail := s.decideIf("keepsTail", hasTail && s.keepTail)
	next = *s
	switch {
	case !s.newerSnapshot && last.index < len(s.committedLog()):
		fx.Why("newer-snapshot", string(from), itoa(last.index), itoa(s.commitIndex))
		next.snapshot = m.snapshot
		next = next.restoreSnapshot().reloadConfig()
	case !s.keepApplied && last.index < len(s.committedLog()) && s.state != nil:
		fx.Why("keep-applied", string(from), itoa(last.index), itoa(s.commitIndex))
		next.state = m.snapshot.state
	case !s.decideIf("installed", isNew):
		return next, isNew
	case keepsTail != (hasTail && s.keepTail), !isNew: // with a mutation
		next = s.replaceLog(m, s.tailAfter(last.index, keepsTail), fx)
	case !s.keepTail && hasTail:
		fx.Why("drop-tail", string(from), itoa(last.index), s.log[last.index:].String(), s.log[last.index:].describe())
		next = s.replaceLog(m, nil, fx)
	case !s.discardLog && last.index <= len(s.log) && !s.log.contains(last):
		fx.Why("discard-log", string(from), itoa(last.index), s.log[last.index-1:].String(), s.log[last.index-1:].describe())
		next = s.replaceLog(m, s.log[last.index:], fx)
		next.snapshot.hidesConflict = true
	case !s.resetLog && last.index > len(s.log):
		fx.Why("reset-log", string(from), itoa(last.index), itoa(len(s.log)))
		next = s.replaceLog(m, nil, fx)
		next.snapshot.hidesConflict = true
	default:
		return next, false
	}
	return next, true
}

// tailAfter returns the entries after index if they are kept, and otherwise none.
func (s server) tailAfter(index int, kept bool) entries {
	if !kept {
		return nil
	}
	return s.log[min(index, len(s.log)):]
}

// faultyKeepConfig misses the membership changes in an installed snapshot.
func (s *server) faultyKeepConfig(old configuration, fx *engine.Effects) {
	if !s.snapshotConfig && s.currentConfig() != old {
		fx.Why("snapshot-config", s.servers.Names(old.voters))
		*s = s.overrideConfig(old)
	}
}

// faultyKeepState does not load an installed snapshot into the state machine.
func (s *server) faultyKeepState(old stateMachine, fx *engine.Effects) {
	if !s.loadSnapshot && old != nil {
		fx.Why("load-snapshot", itoa(s.snapshot.index))
		s.state = old
	}
}

// faultyLoseLastTerm gives a log that is compacted to its end the last term 0.
func (s *server) faultyLoseLastTerm(last entryID) entryID {
	if s.lacksLastTerm() {
		last.term = 0
	}
	return last
}

// faultyExplainLastTerm narrates faultyLoseLastTerm.
func (s *server) faultyExplainLastTerm(fx *engine.Effects) {
	if s.lacksLastTerm() {
		fx.Why("snapshot-term", itoa(s.snapshot.index))
	}
}

func (s *server) lacksLastTerm() bool {
	return !s.snapshotTerm && s.snapshot.index > 0 && s.snapshot.index == len(s.log)
}
