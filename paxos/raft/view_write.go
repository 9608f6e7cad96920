package raft

import (
	"fmt"
	"iter"
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/paxos/internal/card"
)

// traceWrite implements [declare.Display.TraceWrite]. A write is the entry that a leader has appended for its request,
// because several requests may write the same value. A commit is final only under the protocol's safety proof.
func (c *cluster) traceWrite(w *engine.World, op *engine.Op, steps iter.Seq[*engine.Step]) progress.Write {
	value := writtenValue(op)
	if value == "" || w.System().Lacks(guaranteeOneLog) || card.HasLeftModel(w) {
		return progress.Write{}
	}

	// A duplicate of the request may reach a second leader, so there can be several entries.
	write := progress.NewWrite(progress.Undecided, value, "on no server")
	for step := range steps {
		if !isRequestOf(step.Taken, op) || step.Choice.Verb != engine.DeliverMsg {
			continue
		}
		if !slices.ContainsFunc(step.Facts, func(f engine.Fact) bool { return f.Kind == factStored }) {
			continue
		}

		appender := step.After(step.Taken.To).(server)
		write = c.traceEntry(w, value, appender.id, appender.log.lastEntryID())
		if write.Status == progress.Kept {
			write.Deliveries = countRepeatedDeliveries(w, value)
			return write
		}
	}

	canArriveAgain := slices.ContainsFunc(w.Flight(), func(e engine.Envelope) bool { return isRequestOf(e.Message, op) })
	switch {
	case canArriveAgain && write.Position == 0:
		return progress.NewWrite(progress.Undecided, value, "only in flight")
	case canArriveAgain && write.Status == progress.Lost:
		return progress.NewWrite(progress.Undecided, value, "still possible")
	}
	return write
}

// countRepeatedDeliveries returns how often consumers have received a message, if that is more often than it may have been
// published. Otherwise it returns 0.
func countRepeatedDeliveries(w *engine.World, message string) int {
	deliveries := len(slices.Collect(w.Facts().With(factDelivered, message)))
	if deliveries < 2 {
		return 0
	}

	published := 0
	for op := range w.History().Recent() {
		if op.Name == opPublish && op.Outcome != engine.Failed && writtenValue(op) == message {
			published++
		}
	}
	if deliveries <= published {
		return 0
	}
	return deliveries
}

// writtenValue returns the value that op writes unconditionally, or "".
func writtenValue(op *engine.Op) string {
	args, _ := engine.SplitVia(op.Args)
	switch {
	case (op.Name == opAppend || op.Name == opPublish) && len(args) == 1:
		return args[0]
	case op.Name == opPut && len(args) == 2:
		return args[1]
	}
	return ""
}

// isRequestOf reports whether m, which may be nil, is the client's request for op.
func isRequestOf(m *engine.Message, op *engine.Op) bool {
	if m == nil {
		return false
	}
	request, isRequest := m.Body.(clientRequest)
	return isRequest && request.id == op.ID
}

// traceEntry returns the fate of the entry that the leader appender has created for value.
func (c *cluster) traceEntry(w *engine.World, value string, appender engine.NodeID, id entryID) (write progress.Write) {
	// If the committed log is shorter, its last entry decides: no entry can follow one of a later term.
	index := min(id.index, w.Node(appender).(server).clusterCommitIndex(w))
	var firstCommit engine.Fact
	for f := range w.Facts().With(factCommitted, itoa(index)) { // newest first
		firstCommit = f
	}
	committedTerm := parseEntry(firstCommit.Value).term
	isStored := slices.ContainsFunc(c.servers, func(other engine.NodeID) bool { return w.Node(other).(server).log.contains(id) })

	switch {
	case index == id.index && committedTerm == id.term:
		write = progress.NewDecidedWrite(value, "committed")
		if firstCommit.Node != appender {
			write.Why = fmt.Sprintf("The new leader %s had %s in its log, and committed it.", card.Name(w, firstCommit.Node), value)
		}
	case index == id.index || committedTerm > id.term:
		write = progress.NewWrite(progress.Lost, value, "lost")
		write.Why = fmt.Sprintf("The new leader %s did not have %s, and committed another entry at index %d.",
			card.Name(w, firstCommit.Node), value, index)
	case isStored:
		write = progress.NewWrite(progress.Undecided, value, "still possible")
	default: // a message in flight may still carry it
		write = progress.NewWrite(progress.Undecided, value, "on no server")
	}

	write.Position = id.index
	return write
}
