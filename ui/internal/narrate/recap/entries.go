package recap

import (
	"maps"
	"slices"
	"strconv"

	"synod/engine"
)

// This file finds the entries that the logs have lost. It reads the logs that the nodes declare for their cards.
//
// An entry is lost once it has been committed, and no log has it. One that only some of its holders lose, as when one disk
// is wiped, is not. Neither is one that a retry of its request has stored again, at whichever index.

// entry is an entry that some log has had.
type entry struct {
	index        int
	text         string
	value        string // see engine.Entry.Value; may be empty
	wasCommitted bool
	seenAt       int // the index on the line of a state that has it
}

// is reports whether a log's entry at the same index is e. Unless both have values, the texts decide.
func (e *entry) is(other engine.Entry) bool {
	return e.text == other.Text && (e.value == other.Value || e.value == "" || other.Value == "")
}

// logReader collects the entries of a run, by their index.
type logReader map[int][]*entry

// listLost returns the committed entries that no log of w has, by index and without no-ops. requests are those of w.
func (r logReader) listLost(w *engine.World, requests Requests) (lost []*entry) {
	logs, isNoOp := listServerLogs(w), w.Protocol().IsNoOp
	survivors := map[string]bool{} // the values of the later entries; a server may propose a request again in another slot
	heldTexts := map[string]bool{}
	for _, index := range slices.Backward(slices.Sorted(maps.Keys(r))) {
		for _, e := range r[index] {
			if e.survives(w, logs) {
				survivors[e.value] = e.value != ""
				heldTexts[e.text] = true
			} else if e.wasCommitted && !survivors[e.value] && (isNoOp == nil || !isNoOp(e.value)) {
				lost = append(lost, e)
			}
		}
	}
	slices.Reverse(lost)

	// Entries with equal texts are the same write only if no other request has that text.
	isStoredAgain := func(e *entry) bool {
		hasText := func(request Request) bool { return slices.Contains(request[0].Args, e.text) }
		return heldTexts[e.text] && len(requests.Select(hasText)) == 1
	}
	return slices.DeleteFunc(lost, isStoredAgain)
}

func listServerLogs(w *engine.World) (logs []engine.Log) {
	for _, n := range w.System().Nodes() {
		if !w.System().Role(n.ID).Client {
			logs = append(logs, ListLogs(w, n.ID)...)
		}
	}
	return logs
}

// recheckedEntries is how many known entries are read again at the end of a log. Reading all of it each time
// would take quadratic time.
const recheckedEntries = 16

// read notes the new entries in w, and which of the last ones are committed.
func (r logReader) read(w *engine.World, lineIndex int) {
	for _, log := range listServerLogs(w) {
		for index, fresh := log.Last, 0; index >= log.First && log.Last-index < recheckedEntries+fresh; index-- {
			e := entryAt(log, index)
			if at := slices.IndexFunc(r[index], func(known *entry) bool { return known.is(e) }); at >= 0 {
				r[index][at].wasCommitted = r[index][at].wasCommitted || e.Committed
			} else if e.Text != "" {
				r[index] = append(r[index], &entry{index: index, text: e.Text, value: e.Value, wasCommitted: e.Committed, seenAt: lineIndex})
				fresh++
			}
		}
	}
}

// survives reports whether one of the logs of w has the entry, or may have it in a snapshot. It completes wasCommitted.
func (e *entry) survives(w *engine.World, logs []engine.Log) bool {
	var isHeld, isCompacted, hasCommittedRival bool
	for _, log := range logs {
		isHeld = isHeld || e.is(entryAt(log, e.index))
		isCompacted = isCompacted || e.index < log.First
		for chosen := range w.Facts().With(log.Chosen, strconv.Itoa(e.index)) {
			e.wasCommitted = e.wasCommitted || chosen.Value == e.value
			hasCommittedRival = hasCommittedRival || (e.value != "" && chosen.Value != e.value)
		}
	}
	return isHeld || (isCompacted && (e.wasCommitted || !hasCommittedRival))
}

// ListLogs returns the logs on a node's card, or none if the protocol's code panics.
func ListLogs(w *engine.World, id engine.NodeID) (logs []engine.Log) {
	defer func() { _ = recover() }()

	card, _ := w.Card(id)
	for _, row := range card.Rows {
		if log, ok := row.Value.(engine.Log); ok {
			logs = append(logs, log)
		}
	}
	return logs
}

// entryAt returns the entry at an index. It is zero outside the log, and if the protocol's code panics.
func entryAt(log engine.Log, index int) (e engine.Entry) {
	defer func() { _ = recover() }()

	if index < log.First || index > log.Last {
		return engine.Entry{}
	}
	return log.At(index)
}
