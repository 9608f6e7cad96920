package quorum

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/progress"
	"synod/quorum/version"
)

// TraceWrite implements [progress.WriteSource] for a put. It counts the replicas that the value has ever reached.
// Those that hold it at the end would mislead, because later puts replace it.
func (r replica) TraceWrite(w *engine.World, op *engine.Op, _ iter.Seq[*engine.Step]) progress.Write {
	if op.Name != "put" {
		return progress.Write{}
	}
	key, value := op.Args[0], op.Args[1]
	own, isReplaced := r.findWritesOf(w, op)
	hasValue := func(o version.Object) bool {
		return slices.ContainsFunc(own, func(write writeRecord) bool { return slices.ContainsFunc(o.Siblings, write.mayHaveCreated) })
	}

	var reached, kept, withSiblings int
	replicas := r.replicasOf(key, r.latestView(w))
	for _, id := range replicas {
		if !r.hasReceived(w, id, key, value, hasValue) {
			continue
		}
		reached++

		held := w.Node(id).(replica).ownObject(key)
		if hasValue(held) {
			kept++
		}
		if hasValue(held) && len(listLive(held)) > 1 {
			withSiblings++
		}
	}

	holdsValue := func(e entry) bool { return e.key == key && hasValue(e.object) }
	isStored := slices.ContainsFunc(r.shape.Nodes, func(id engine.NodeID) bool {
		return slices.ContainsFunc(w.Node(id).(replica).store.ofKey(key), holdsValue)
	})
	isInFlight := slices.ContainsFunc(w.Flight(), func(e engine.Envelope) bool {
		_, isRequest := e.Body.(clientPut)
		return (isRequest && e.Key == op.ID) || slices.ContainsFunc(entriesToStore(e.Body), holdsValue)
	})

	switch n := len(replicas); {
	case reached == 0 && isStored:
		return progress.NewWrite(progress.Undecided, value, "only in a hint")
	case reached == 0 && isInFlight:
		return progress.NewWrite(progress.Undecided, value, "only in flight")
	case reached == 0:
		return progress.NewWrite(progress.Undecided, value, "on no replica")
	case withSiblings > 0:
		write := newCountedWrite(value, "sibling on", "is a sibling on", withSiblings, n)
		write.IsSibling = true
		return write
	case isReplaced || kept == reached:
		return newCountedWrite(value, "reached", "reached", reached, n)
	case isStored:
		return newCountedWrite(value, "left on", "is left on", kept, n)
	case isInFlight:
		return progress.NewWrite(progress.Undecided, value, "only in flight")
	}
	return progress.NewWrite(progress.Lost, value, "lost")
}

// newCountedWrite returns a fate such as "reached 2 of 3".
func newCountedWrite(value, label, verb string, count, replicas int) progress.Write {
	return progress.Write{
		Status:    progress.Kept,
		Value:     value,
		Label:     fmt.Sprintf("%s %d of %d", label, count, replicas),
		Predicate: fmt.Sprintf("%s %d of %d replicas", verb, count, replicas),
	}
}

// findWritesOf returns the versions that coordinators have created for a put; a duplicated request may have several.
// isReplaced is set if a later write was meant to replace the put.
func (s *settings) findWritesOf(w *engine.World, put *engine.Op) (own []writeRecord, isReplaced bool) {
	var laterContexts version.Vector
	for f := range w.Facts().With("put", put.Args[0]) { // newest first
		if own != nil && !strings.HasPrefix(f.Value, put.ID+" ") {
			continue
		}

		if write := parseWrite(f); write.op == put.ID {
			own = append(own, write)
			isReplaced = isReplaced || laterContexts.Covers(write.dot)
		} else {
			laterContexts = laterContexts.Merge(write.context)
		}
	}
	if s.Scheme != version.LastWriter {
		return own, isReplaced
	}

	// Under last-writer-wins, a write replaces every put that had ended when it began.
	for op := range w.History().Recent() {
		if isWriteOp(op) && op.Args[0] == put.Args[0] && put.HappensBefore(op) {
			return own, true
		}
	}
	return own, false
}

// hasReceived reports whether a replica has ever received an object of key that satisfies matches. Only objects
// that mention value are tried.
func (s *settings) hasReceived(w *engine.World, id engine.NodeID, key, value string, matches func(version.Object) bool) bool {
	for f := range w.Facts().With("took", key) {
		if f.Node == id && strings.Contains(f.Value, value) && matches(version.ParseObject(s.Scheme, f.Value)) {
			return true
		}
	}
	return false
}
