package multipaxos

import (
	"slices"
	"strconv"

	"synod/engine"
)

// This file implements log compaction. An executed prefix of the log can be replaced by the state
// that it produced, a snapshot, which is sent to any server that lacks the truncated slots. A new
// leader must be told about truncation, because an acceptor that has discarded its votes would
// otherwise look like one that never voted.

// takeSnapshot handles the operator's call: it saves the state machine and truncates the log.
func (s server) takeSnapshot(op string, fx *engine.Effects) server {
	s.snapshotSlot, s.snapshot = s.applied, s.state
	s.log = s.log.entriesAbove(s.snapshotSlot)
	if s.snapshotSlot == 0 {
		fx.Why("snapshot-nothing")
	} else {
		fx.Why("snapshot", strconv.Itoa(s.snapshotSlot), s.snapshot.String())
	}
	fx.Send(s.localAcceptor(), forget{s.snapshotSlot})
	fx.Return(op, engine.OK, "up to "+strconv.Itoa(s.snapshotSlot), "")
	return s
}

// localAcceptor returns the acceptor that belongs to this server.
func (s server) localAcceptor() engine.NodeID {
	return s.c.acceptors[s.c.servers.Index(s.id)]
}

// onForget discards the votes that the local server's snapshot covers.
func (a acceptor) onForget(m forget, fx *engine.Effects) acceptor {
	if m.UpTo <= a.truncated {
		return a
	}
	a.votes, a.truncated = a.votes.Above(m.UpTo), m.UpTo
	fx.Why("forget", strconv.Itoa(a.truncated))
	return a
}

// reportedTruncation returns the truncation point that the acceptor reports and enforces. It is 0
// with report-truncation switched off.
func (a acceptor) reportedTruncation() int {
	if !a.c.reportTruncation {
		return 0
	}
	return a.truncated
}

// noteTruncation handles the truncation point in a promise. If it covers slots that this server
// does not know, it asks the acceptor's server for the snapshot.
func (s server) noteTruncation(from engine.NodeID, below int, fx *engine.Effects) server {
	if below < s.firstUnknown() {
		return s
	}
	s.truncatedElsewhere = max(s.truncatedElsewhere, below)
	fx.Why("report-truncation", string(from), strconv.Itoa(below))
	fx.Send(s.c.servers[s.c.acceptors.Index(from)], catchUp{s.firstUnknown()})
	return s
}

// onSnapshot installs the snapshot if it is ahead of the state machine.
func (s server) onSnapshot(from engine.NodeID, m snapshot, fx *engine.Effects) server {
	if m.UpTo <= s.applied {
		fx.Why("old-snapshot", string(from), strconv.Itoa(m.UpTo))
		return s
	}
	fx.Why("install", string(from), strconv.Itoa(m.UpTo), m.State.String())

	// A snapshot does not show which values were chosen, so it may contradict a proposal; see onDecide.
	isCovered := func(p proposal) bool { return p.slot <= m.UpTo }
	if s.c.commitIndex && slices.ContainsFunc(s.proposals, isCovered) && s.c.corrections.Has("proposal-covered") {
		fx.Why("proposal-covered", strconv.Itoa(s.proposals[0].slot), s.tried.String())
		s = s.stepDown(fx)
	}

	s.snapshotSlot, s.applied, s.snapshot, s.state = m.UpTo, m.UpTo, m.State, m.State
	s.log = s.log.entriesAbove(s.snapshotSlot)
	s.proposals = slices.DeleteFunc(slices.Clone(s.proposals), isCovered)
	fx.Fact(factApplied, strconv.Itoa(m.UpTo), snapshotValue)
	s = s.executeReady(s.snapshotSlot, fx)
	if s.phase == leading {
		return s.propose(fx)
	}
	return s
}
