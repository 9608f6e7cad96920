package view

import (
	"cmp"
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/quorum/internal/calls"
	"synod/quorum/internal/check"
	"synod/quorum/internal/model"
	"synod/quorum/internal/wording"
	"synod/quorum/version"
)

// This file finds the gets that return an outdated answer. The clients' history shows which write such a get has
// missed. No state shows why, so outdated_causes.go takes that from the storeHistory.

// outdatedRead is a get that lacks a write.
type outdatedRead struct {
	kind   outdatedKind
	read   *engine.Op
	missed *engine.Op        // the write, or nil if it is from the start state or unknown
	start  *model.StartWrite // the write, if it is from the start state
	value  string            // the deleted value that is back, or the value that an earlier get has returned
	reader *engine.Op        // that earlier get, or nil
}

// outdatedKind is the way in which a get is outdated.
type outdatedKind uint8

const (
	missedPut       outdatedKind = iota // it violates NO-STALE-AFTER-ACK
	missedDelete                        // it violates NO-RESURRECT
	overruledPut                        // the store's own order ranks a put below an earlier write, so no property objects
	overruledDelete                     // likewise for a delete
	backward                            // an earlier get has returned a newer value
)

// property returns the ID of the property that is closest to what the get has done wrong, or "".
func (x outdatedRead) property() string {
	switch x.kind {
	case missedPut, overruledPut:
		return check.NoStaleReadID
	case missedDelete, overruledDelete:
		return check.NoResurrectID
	}
	return ""
}

// listMissedWrites returns how the get that has just returned contradicts the writes that had finished before it. The
// gravest way comes first. The result is nil for any other operation.
func (s *Cluster) listMissedWrites(h engine.History) (found []outdatedRead) {
	read, _ := s.Checker.LastGet(h)
	if read == nil {
		return nil
	}

	if x, isStale := s.Checker.CheckNoStaleRead(h).Evidence.(check.StaleRead); isStale {
		found = append(found, outdatedRead{kind: missedPut, read: read, missed: x.Missed, start: x.Start})
	}
	if deletion, value := s.findDeletedRead(h); deletion != nil {
		found = append(found, outdatedRead{kind: missedDelete, read: read, missed: deletion, value: value})
	}
	if found != nil {
		return found
	}
	if x, isOverruled := s.findOverruledWrite(h, read); isOverruled {
		return []outdatedRead{x}
	}
	return nil
}

// findOverruledWrite looks for a write that ran after the write of one of a get's values and before the get, and should
// have replaced that value. Timestamps and vectors without dots can fail to show that.
func (s *Cluster) findOverruledWrite(h engine.History, read *engine.Op) (x outdatedRead, isFound bool) {
	if !s.Stamps() && s.Scheme != version.Vectors {
		return x, false
	}

	result, ops := version.ParseObject(s.Scheme, read.Detail), listEarlierOps(h, read)
	for _, sibling := range result.Siblings {
		origins := slices.DeleteFunc(slices.Clone(ops), func(op *engine.Op) bool { return !s.mayHaveWritten(op, sibling) })
		for _, write := range ops {
			mayBeLater := func(origin *engine.Op) bool { return origin.Outcome != engine.OK || !origin.HappensBefore(write) }
			isBefore := calls.IsWrite(write) && write.Outcome == engine.OK && write.HappensBefore(read)
			if !isBefore || len(origins) == 0 || slices.ContainsFunc(origins, mayBeLater) || writtenValue(write) == sibling.Value {
				continue
			}

			switch {
			case isDelete(write) && s.isMeantToDelete(write, origins):
				return outdatedRead{kind: overruledDelete, read: read, missed: write, value: sibling.Value}, true
			case !isDelete(write) && s.Stamps() && s.Sees(result, version.ParseDot(write.Detail)):
				return outdatedRead{kind: overruledPut, read: read, missed: write}, true
			}
		}
	}
	return x, false
}

// mayHaveWritten reports whether op could be the origin of x.
func (s *Cluster) mayHaveWritten(op *engine.Op, x version.Sibling) bool {
	isOtherVersion := s.Scheme == version.LastWriter && op.Outcome == engine.OK && op.Detail != x.Dot.String()
	return calls.IsWrite(op) && writtenValue(op) == x.Value && !isOtherVersion
}

// isMeantToDelete reports whether a delete was meant to remove all of some puts that had finished before it.
func (s *Cluster) isMeantToDelete(deletion *engine.Op, puts []*engine.Op) bool {
	if s.Scheme == version.LastWriter {
		return true
	}
	context := version.ParseVector(deletion.Detail)
	return !slices.ContainsFunc(puts, func(put *engine.Op) bool { return !context.Covers(version.ParseDot(put.Detail)) })
}

// listEarlierOps returns the other recent reads and writes of an operation's key, newest first.
func listEarlierOps(h engine.History, op *engine.Op) []*engine.Op {
	return slices.DeleteFunc(listReadsAndWrites(h), func(other *engine.Op) bool { return other.ID == op.ID || other.Args[0] != op.Args[0] })
}

// listOutdatedReads is listMissedWrites followed by the finding that the get goes back in time, if it does.
func (s *Cluster) listOutdatedReads(w *engine.World) []outdatedRead {
	found := s.listMissedWrites(w.History())
	if x, isBackward := s.findBackwardRead(w); isBackward {
		found = append(found, x)
	}
	return found
}

// findReadSurprise returns the surprise in the get that has just returned, if there is one. That of an outdated get has
// no reason; see [storeHistory.ExplainSurprise].
func (s *Cluster) findReadSurprise(w *engine.World, read *engine.Op) progress.Surprise {
	unknownPut := findUnknownPutRead(w, read, listEarlierOps(w.History(), read))
	found := s.listOutdatedReads(w)
	if found == nil {
		return unknownPut
	}

	// Playback stops at the first stale read, because that is a violation. Later ones need another reason for a stop.
	mark := ""
	for _, x := range found {
		mark = cmp.Or(mark, x.mark())
	}
	return progress.Surprise{Mark: cmp.Or(mark, unknownPut.Mark), Headline: found[0].describe(w), Property: found[0].property()}
}

// mark returns the get's word on the timeline, or "".
func (x outdatedRead) mark() string {
	switch x.kind {
	case missedDelete, overruledDelete:
		return "undeleted"
	case backward:
		return "older read"
	}
	return ""
}

// describe returns a sentence that says what the get has returned, and what it has missed.
func (x outdatedRead) describe(w *engine.World) string {
	reader, key, result := displayName(w, x.read.Client), x.read.Args[0], wording.ListWords(x.read.Value)
	switch {
	case x.kind == backward && x.reader == nil:
		return fmt.Sprintf("The read goes back in time: %s gets %s after a later value.", reader, result)
	case x.kind == backward:
		return fmt.Sprintf("The read goes back in time: %s gets %s after %s got %s.", reader, result, displayName(w, x.reader.Client), x.value)
	case x.start != nil:
		return fmt.Sprintf("Stale read: %s reads %s, although %s was acknowledged before the start.",
			reader, result, wording.NameValue(x.start.Sibling.Value))
	}

	writer := displayName(w, x.missed.Client)
	switch x.kind {
	case missedPut:
		return fmt.Sprintf("Stale read: %s reads %s, although %s's put(%s, %s) had finished.", reader, result, writer, key, x.missed.Args[1])
	case overruledPut:
		return fmt.Sprintf("Outdated read: %s reads %s, although %s's put(%s, %s) came later.", reader, result, writer, key, x.missed.Args[1])
	}
	return fmt.Sprintf("A deleted value is back: %s reads %s after %s's delete of %s succeeded.", reader, x.value, writer, key)
}

// findBackwardRead reports whether the get that has just returned lacks a value that an earlier get saw.
func (s *Cluster) findBackwardRead(w *engine.World) (x outdatedRead, isBackward bool) {
	read, _ := s.Checker.LastGet(w.History())
	if read == nil {
		return x, false
	}
	x = outdatedRead{kind: backward, read: read}

	// First compare the versions that the gets returned. This works across clients, and names the missed value.
	earlier := listEarlierOps(w.History(), read)
	x.reader, x.value = s.findFresherRead(read, version.ParseObject(s.Scheme, read.Detail), earlier)
	if x.reader != nil {
		if puts := putsOfValue(earlier, x.value); len(puts) == 1 {
			x.missed = puts[0]
		}
		return x, true
	}

	// Versions cannot always be compared, for example after a delete. The check of monotonic reads needs only
	// the order of the operations. It judges only the last get of the history.
	const monotonicReads = "MR"
	return x, slices.ContainsFunc(w.System().AllProperties(), func(p engine.Property) bool {
		return p.ID == monotonicReads && p.OnHistory(w.History()).State == engine.Broken
	})
}

// outdatedKinds is a set of outdatedKind.
type outdatedKinds [backward + 1]bool

// noteOutdatedRead folds a history into the ways in which its gets have missed writes.
func (s *Cluster) noteOutdatedRead(kinds outdatedKinds, h engine.History) outdatedKinds {
	for _, x := range s.listMissedWrites(h) {
		kinds[x.kind] = true
	}
	return kinds
}

// warnOfOutdatedRead returns the status item that takes the place of the run's check mark once a get has missed a write
// without violating any of the run's properties.
func (s *Cluster) warnOfOutdatedRead(w *engine.World) []engine.Status {
	checked := w.System().Properties()
	if len(checked) == 0 {
		return nil
	}
	checksDeletes := slices.ContainsFunc(checked, func(p engine.Property) bool { return p.ID == check.NoResurrectID })
	ticked := cmp.Or(w.System().Config().About, checked[0].ID)

	switch kinds := s.outdatedReads.Over(w.History()); {
	case kinds[overruledDelete], kinds[missedDelete] && !checksDeletes:
		return []engine.Status{{Text: "a deleted value was read", Short: "deleted value read", Warn: true, Property: ticked}}
	case kinds[overruledPut]:
		return []engine.Status{{Text: "an outdated value was read", Short: "outdated read", Warn: true, Property: check.NoStaleReadID}}
	}
	return nil
}
