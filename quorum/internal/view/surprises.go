package view

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/prose"
	"synod/quorum/internal/calls"
	"synod/quorum/internal/check"
	"synod/quorum/internal/evidence"
	"synod/quorum/internal/model"
	"synod/quorum/internal/wording"
	"synod/quorum/version"
)

// This file finds what the store allows and its users rarely expect. None of it is a verdict: a property
// is violated only if the configuration promises it.

// maxRecalledOps bounds the operations that a step is compared with, so that steps do not get slower as a
// run grows.
const maxRecalledOps = 256

// findSurprise implements [declare.Display.FindSurprise]. It looks for an outcome of the last step that the store
// allows but a student would not expect, such as a read that returns an older value than the previous read.
func (s *Cluster) findSurprise(before, after *engine.World) progress.Surprise {
	return cmp.Or(s.findUnexpected(before, after), s.narrateOpening(before, after))
}

// findUnexpected is findSurprise without the captions of the opening.
func (s *Cluster) findUnexpected(before, after *engine.World) progress.Surprise {
	for _, id := range s.Shape.Nodes {
		if before.Up(id) && !after.Up(id) {
			return s.findLostCopy(before, after, id)
		}
	}

	if surprise := cmp.Or(s.findCentreMove(before, after), s.findSurvival(before, after)); surprise.Headline != "" {
		return surprise
	}

	// Otherwise only a request that has succeeded in this very step can surprise.
	op := after.History().Last()
	previous := before.History().Last()
	hasReturned := op != nil && (previous == nil || previous.ID != op.ID)
	if !hasReturned || op.Outcome != engine.OK {
		return progress.Surprise{}
	}

	switch op.Name {
	case "put":
		return cmp.Or(s.findLossBeforeAck(after, op), s.findDisjointWrite(after, op))
	case "delete":
		return s.findDisjointWrite(after, op)
	case "get":
		return s.findReadSurprise(after, op)
	}
	return progress.Surprise{}
}

// isLocalLevel reports whether a consistency level counts only the replicas in the coordinator's data centre.
func isLocalLevel(level string) bool { return level == "LOCAL_QUORUM" || level == "LOCAL_ONE" }

// findCentreMove returns a surprise if a client has just sent a request at a level such as LOCAL_QUORUM to another
// data centre than its previous request, which also had such a level.
func (s *Cluster) findCentreMove(before, after *engine.World) progress.Surprise {
	if s.NumCentres() == 1 {
		return progress.Surprise{}
	}

	for _, id := range s.Clients {
		op := after.History().Pending(id)
		if op == nil || before.History().Pending(id) != nil || !calls.TakesKey(op.Name) {
			continue
		}
		earlier := listReadsAndWrites(before.History())
		i := slices.IndexFunc(earlier, func(other *engine.Op) bool { return other.Client == id })
		if i < 0 {
			continue
		}

		call, _ := s.ParseCall(op.Name, op.Args)
		previous, _ := s.ParseCall(earlier[i].Name, earlier[i].Args)
		if isLocalLevel(call.Level) && isLocalLevel(previous.Level) && s.Shape.Centre(call.Via) != s.Shape.Centre(previous.Via) {
			client, coordinator := displayName(after, id), displayName(after, call.Via)
			return progress.Surprise{
				Mark: "other centre",
				Headline: fmt.Sprintf("%s moves to another data centre, and sends its %s of %s to %s.",
					client, op.Name, call.Key, coordinator),
				Reason: call.Level +
					" now counts the replicas there. By default, Cassandra's Java driver would stay in its own data centre.",
			}
		}
	}
	return progress.Surprise{}
}

// recentReadsAndWrites yields the latest reads and writes, newest first.
func recentReadsAndWrites(h engine.History) iter.Seq[*engine.Op] {
	return func(yield func(*engine.Op) bool) {
		count := 0
		for op := range h.Recent() {
			if op.Name != "get" && !calls.IsWrite(op) {
				continue
			}
			count++
			if !yield(op) || count == maxRecalledOps {
				return
			}
		}
	}
}

// listReadsAndWrites collects recentReadsAndWrites.
func listReadsAndWrites(h engine.History) []*engine.Op {
	return slices.Collect(recentReadsAndWrites(h))
}

// findFresherRead looks for an earlier get that saw a value that lastGet has missed. For example, if c1 got soup and
// lastResult has only the older tea, it returns c1's get and "soup". It returns nil if it finds no such get.
// earlierOps is ordered newest first, and only the most recent get of each client is compared.
func (s *Cluster) findFresherRead(
	lastGet *engine.Op, lastResult version.Object, earlierOps []*engine.Op,
) (fresherGet *engine.Op, missedValue string) {
	// A truncated vector or a purged tombstone no longer shows which values it has replaced.
	if s.Truncate > 0 || slices.ContainsFunc(earlierOps, isDelete) {
		return nil, ""
	}

	var comparedClients []engine.NodeID
	for _, op := range earlierOps {
		isEarlierGet := op.Name == "get" && op.Outcome == engine.OK && op.HappensBefore(lastGet)
		if !isEarlierGet || slices.Contains(comparedClients, op.Client) {
			continue
		}
		comparedClients = append(comparedClients, op.Client)

		// Merging the two results drops the obsolete values. lastGet should have returned all that remain.
		earlierResult := version.ParseObject(s.Scheme, op.Detail)
		currentValues := s.Merge(lastResult, earlierResult).Each()
		returnedValues := lastResult.Each()
		for _, value := range currentValues {
			if value != version.Nothing && !slices.Contains(returnedValues, value) {
				return op, value
			}
		}
	}
	return nil, ""
}

func isDelete(op *engine.Op) bool { return op.Name == "delete" }

func putsOfValue(ops []*engine.Op, value string) (puts []*engine.Op) {
	for _, op := range ops {
		if op.Name == "put" && op.Args[1] == value {
			puts = append(puts, op)
		}
	}
	return puts
}

// findUnknownPutRead returns a surprise if a read shows that a put took effect although its client gave up
// waiting. Only the first read that shows this counts. earlier holds the previous operations on the key, newest
// first.
func findUnknownPutRead(w *engine.World, read *engine.Op, earlier []*engine.Op) progress.Surprise {
	key := read.Args[0]
	hasKnownOutcome := func(put *engine.Op) bool { return put.Outcome != engine.Unknown }

	for value := range strings.FieldsSeq(read.Value) {
		// The read proves nothing if the value may have another source.
		puts := putsOfValue(earlier, value)
		if puts == nil || isInitialValue(w, key, value) || slices.ContainsFunc(puts, hasKnownOutcome) {
			continue
		}

		lastPut := puts[0]
		if wasReadAfter(lastPut, value, earlier) {
			continue
		}

		reader := displayName(w, read.Client)
		writer := displayName(w, lastPut.Client)
		written := "it"
		if read.Value != value { // it is one of several siblings
			written = value
		}
		return progress.Surprise{
			Mark: "unacked read",
			Headline: fmt.Sprintf("%s reads %s, although %s's put of %s was never acknowledged.",
				reader, wording.ListWords(read.Value), writer, written),
			Reason: "A put with an unknown outcome is not rolled back: the replicas that stored it keep it.",
		}
	}
	return progress.Surprise{}
}

// isInitialValue reports whether the scenario declares value as an initial value of key.
func isInitialValue(w *engine.World, key, value string) bool {
	return slices.ContainsFunc(w.History().First(), func(f engine.First) bool { return f.Key == key && f.Value == value })
}

// wasReadAfter reports whether a get among ops returned value after put had ended.
func wasReadAfter(put *engine.Op, value string, ops []*engine.Op) bool {
	return slices.ContainsFunc(ops, func(op *engine.Op) bool {
		isLaterGet := op.Name == "get" && op.ReturnIndex() > put.ReturnIndex()
		return isLaterGet && slices.Contains(strings.Fields(op.Value), value)
	})
}

// hasCountableCopies reports whether op is an acknowledged write whose copies should still exist. Those of a delete
// may rightly be gone.
func hasCountableCopies(w *engine.World, op *engine.Op) bool {
	return calls.IsWrite(op) && op.Outcome == engine.OK && !(isDelete(op) && check.WasDropped(w.Facts(), op.Args[0]))
}

// findLostCopy returns a surprise if a crash has left an acknowledged write with fewer copies than its quorum.
func (s *Cluster) findLostCopy(before, after *engine.World, crashed engine.NodeID) progress.Surprise {
	for write := range recentReadsAndWrites(after.History()) {
		if !hasCountableCopies(after, write) {
			continue
		}

		left := s.findCopies(after, write)
		if len(left) < s.copiesPromised(write) && len(left) < len(s.findCopies(before, write)) {
			return s.describeFewCopies(after, write, left, displayName(after, crashed)+" has lost its copy")
		}
	}
	return progress.Surprise{}
}

// findLossBeforeAck returns a surprise if a put has fewer than W copies at the moment its client learns of the
// success. That happens if a replica acknowledges the put and then loses its data.
func (s *Cluster) findLossBeforeAck(w *engine.World, put *engine.Op) progress.Surprise {
	left := s.findCopies(w, put)

	// Too few copies prove a loss only if each ack stood for a copy that findCopies can recognize. Repeated
	// acks, hints, truncated vectors and deletes all break that link.
	areAcksCopies := s.CountReplicas && !s.TracksFailures() && s.Truncate == 0
	if !areAcksCopies || len(left) >= s.copiesPromised(put) || slices.ContainsFunc(listReadsAndWrites(w.History()), isDelete) {
		return progress.Surprise{}
	}
	return s.describeFewCopies(w, put, left, "A replica has lost it since sending its ack")
}

// findDisjointWrite returns a surprise if no node has seen both a write that has just succeeded and the previous
// acknowledged write of its key. A run that checks WRITES-MEET reports a violation instead.
func (s *Cluster) findDisjointWrite(w *engine.World, write *engine.Op) progress.Surprise {
	if slices.Contains(w.System().Config().Promised, "WRITES-MEET") || !hasCountableCopies(w, write) {
		return progress.Surprise{}
	}

	key, value := write.Args[0], writtenValue(write)
	ops := listReadsAndWrites(w.History())
	i := slices.IndexFunc(ops, func(op *engine.Op) bool {
		return op.ID != write.ID && op.Args[0] == key && hasCountableCopies(w, op)
	})
	if i < 0 || writtenValue(ops[i]) == value {
		return progress.Surprise{}
	}

	other := ops[i]
	sawWrite, sawOther, areApart := s.compareCopies(w, write, other)
	if !areApart || len(sawWrite) == 0 || len(sawOther) == 0 {
		return progress.Surprise{}
	}

	outcome := "The two writes are concurrent, so siblings may follow."
	if s.Scheme == version.Latest || s.Scheme == version.LastWriter {
		outcome = "When the copies meet, the later timestamp wins, and the other write is lost."
	}
	earlier := writtenValue(other)
	writes := fmt.Sprintf("The puts of %s and %s", earlier, value)
	if isDelete(write) || isDelete(other) {
		writes = fmt.Sprintf("The %s and the %s", wording.NameWrite(earlier), wording.NameWrite(value))
	}
	if isDelete(other) {
		earlier = "The tombstone"
	}
	return progress.Surprise{
		Mark:     "writes apart",
		Headline: writes + " both succeeded, but no node has both.",
		Reason: fmt.Sprintf("%s is only on %s, and %s only on %s. %s",
			earlier, prose.List(displayNames(w, sawOther)), wording.NameValue(value), prose.List(displayNames(w, sawWrite)), outcome),
	}
}

// compareCopies returns the nodes that have each of two writes, and reports whether they have missed each other.
func (s *Cluster) compareCopies(w *engine.World, a, b *engine.Op) (hasA, hasB []engine.NodeID, areApart bool) {
	if s.Scheme != version.LastWriter {
		hasA, hasB = s.findCopies(w, a), s.findCopies(w, b)
		return hasA, hasB, len(without(hasA, hasB)) == len(hasA)
	}

	// A timestamp does not show which writes its node has seen, so also ask which nodes have ever received each write.
	listHolders := func(write *engine.Op) []engine.NodeID {
		isWrite := func(e model.Entry) bool {
			return !e.Object.Empty() && e.Object.Siblings[0].Dot == s.recordOf(w, write).Dot
		}
		lacksWrite := func(id engine.NodeID) bool {
			return !slices.ContainsFunc(model.ReplicaOf(w.Node(id)).Store.OfKey(write.Args[0]), isWrite)
		}
		return slices.DeleteFunc(slices.Clone(s.Shape.Nodes), lacksWrite)
	}
	hasA, hasB = listHolders(a), listHolders(b)
	isLinkedToB := func(x engine.NodeID) bool {
		return slices.ContainsFunc(hasB, func(y engine.NodeID) bool { return !w.Cut(engine.HostID(x), engine.HostID(y)) })
	}
	return hasA, hasB, !slices.ContainsFunc(hasA, isLinkedToB) && s.findReceivers(w, a)&s.findReceivers(w, b) == 0
}

// findReceivers returns the nodes that a write has ever reached, even if they have replaced it since.
func (s *Cluster) findReceivers(w *engine.World, write *engine.Op) check.NodeSet {
	receipts := s.Checker.ReceiptsOf(s.Checker.Receipts.Over(w.Facts()), write.Args[0])
	return receipts.Receivers.Get(evidence.SiblingKey(writtenValue(write), s.recordOf(w, write).Dot))
}

// copiesPromised returns the size of a write's quorum.
func (s *Cluster) copiesPromised(write *engine.Op) int {
	options, _ := s.ParseCall(write.Name, write.Args)
	return s.QuorumSize(&model.Operation{Key: write.Args[0], Write: true, Level: options.Level})
}

// findCopies returns the nodes, up or down, that hold an acknowledged write or a version that replaces it.
func (s *Cluster) findCopies(w *engine.World, write *engine.Op) (holders []engine.NodeID) {
	key := write.Args[0]
	written := s.recordOf(w, write).Sibling()
	hasWriteOrNewer := func(e model.Entry) bool { return s.Checker.Covers(e.Object, written) }

	for _, id := range s.Shape.Nodes {
		stored := model.ReplicaOf(w.Node(id)).Store.OfKey(key)
		if slices.ContainsFunc(stored, hasWriteOrNewer) {
			holders = append(holders, id)
		}
	}
	return holders
}

// describeFewCopies returns the surprise that an acknowledged write has fewer than W copies. left lists the nodes
// that still hold the write, and cause is a clause such as "B has lost its copy".
func (s *Cluster) describeFewCopies(w *engine.World, write *engine.Op, left []engine.NodeID, cause string) progress.Surprise {
	copies := "no copy left"
	if left != nil {
		copies = fmt.Sprintf("%s left (%s)", prose.Count(len(left), "copy", "copies"), prose.Join(displayNames(w, left), ", "))
	}

	return progress.Surprise{
		Mark:     "copy lost",
		Headline: fmt.Sprintf("The acknowledged %s has %s, fewer than W = %d.", nameAckedWrite(write), copies, s.copiesPromised(write)),
		Reason:   cause + ", and W counts only the acks at the time of the write.",
	}
}
