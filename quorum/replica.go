package quorum

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/quorum/version"
)

// onPut stores a version and acknowledges it.
func (r replica) onPut(from engine.NodeID, m put, now int64, fx *engine.Effects) replica {
	incoming := entry{key: m.key, seat: m.seat, since: now, object: m.object}

	// A coordinator has already narrated the version that it created. Its put to itself needs no second
	// caption, as long as the merge keeps that version.
	narration := storeNarration{coordinator: from, requestID: m.id}
	if from == r.id && fx.Explaining() {
		narration.isSilent = r.wouldKeep(incoming)
	}

	r = r.storeVersion(incoming, narration, fx)
	return r.acknowledgePut(from, m, fx)
}

// wouldKeep reports whether every value of an incoming entry would survive a merge with the stored object.
func (r replica) wouldKeep(incoming entry) bool {
	held := r.store.lookup(incoming.key, incoming.seat)
	merged := r.reconcile(held, incoming.object)
	return merged.Has(incoming.object)
}

func (r replica) acknowledgePut(from engine.NodeID, m put, fx *engine.Effects) replica {
	if r.persistBeforeAck {
		fx.Send(from, putAck{id: m.id, seat: m.seat})
		return r
	}
	return r.ackBeforeFlush(from, m, fx)
}

// onRepairPut merges a read repair into the store, records it as a fact, and narrates it. Only blocking read repair
// needs an ack, because the coordinator then waits for the repair before it answers the client.
func (r replica) onRepairPut(coordinator engine.NodeID, m repairPut, now int64, fx *engine.Effects) replica {
	fx.Fact("repaired", m.key, m.id+" "+m.object.String())

	repair := entry{key: m.key, seat: m.seat, since: now, object: m.object}
	before := r.store.lookup(m.key, m.seat)
	r = r.storeVersion(repair, storeNarration{isSilent: false}, fx)
	after := r.store.lookup(m.key, m.seat)

	// storeVersion has narrated the merge. Add that it was a read repair.
	narrateRepair(m.key, coordinator, before, after, fx)

	if r.repair == RepairBefore {
		fx.Send(coordinator, repairAck{id: m.id, seat: m.seat})
	}
	return r
}

// narrateRepair adds the caption "That is a read repair." if a repair has changed the stored object of key.
func narrateRepair(key string, coordinator engine.NodeID, before, after version.Object, fx *engine.Effects) {
	if !fx.Explaining() || after.Equal(before) {
		return
	}

	raisedCounters := spaceList(writersAhead(after.Clock, before.Clock))
	fx.Why("repaired", key, string(coordinator),
		before.String(), after.String(), // with their version vectors
		valueList(before), valueList(after), // only the values
		raisedCounters)
}

// onGet sends the coordinator of a read the object that this node stores for the key.
func (r replica) onGet(coordinator engine.NodeID, m get, fx *engine.Effects) replica {
	held := r.readObject(m.key, m.seat)

	if fx.Explaining() && coordinator != r.id {
		reader := parseRequest(m.id).client
		remark := r.fallbackRemark(seatOwner(m.seat))
		fx.Why("replica-answers", m.key, held.String(), string(coordinator), string(reader), remark)
	}

	fx.Send(coordinator, getReply{id: m.id, object: held, seat: m.seat})
	return r
}

// readObject returns the object to serve for a seat. A node that lost the key in a ring change
// serves its hinted copies, because the coordinator may still use the old ring.
func (r replica) readObject(key, seat string) version.Object {
	held := r.store.lookup(key, seat)
	if seat != "" || !held.Empty() || r.isReplica(r.id, key, r.view) {
		return held
	}
	for _, e := range r.store.ofKey(key) {
		held = r.Merge(held, e.object)
	}
	return held
}

// onGetDigest sends the coordinator of a read a hash of the stored object, which is enough to compare replicas.
func (r replica) onGetDigest(from engine.NodeID, m getDigest, fx *engine.Effects) replica {
	held := r.readObject(m.key, m.seat)
	if fx.Explaining() {
		fx.Why("replica-digest", m.key, held.Digest(), string(from), string(parseRequest(m.id).client))
	}
	fx.Send(from, digestReply{m.id, held.Digest(), m.seat})
	return r
}

// storeVersion merges an incoming entry into the store. Merging is idempotent and commutative, so late and
// duplicate messages are harmless.
func (r replica) storeVersion(incoming entry, narration storeNarration, fx *engine.Effects) replica {
	held := r.store.lookup(incoming.key, incoming.seat)
	merged := r.reconcile(held, incoming.object)

	// Invariants such as convergence need to know which versions a replica has received, even if it drops them.
	if incoming.isOwnCopy() {
		fx.Fact("took", incoming.key, incoming.object.String())
	}
	if fx.Explaining() {
		r.narrateMerge(incoming, held, merged, narration, fx)
	}

	if merged.Equal(held) {
		return r
	}
	incoming.object = merged
	return r.writeEntry(incoming, fx)
}

// writeEntry replaces the stored object with that of e.
func (r replica) writeEntry(e entry, fx *engine.Effects) replica {
	next := e.object
	if len(next.Siblings) > 1 {
		fx.Fact("siblings", e.key, next.Values())
	}
	e.owner = seatOwner(e.seat)
	if e.owner == "" && r.reap != ReapAfterTime {
		e.since = 0 // unused, and would distinguish equivalent states
	}
	r.store = r.store.with(e)
	r.armReap(fx)
	if !r.persistBeforeAck {
		fx.Arm(flushTimer)
	}
	if e.owner != "" {
		fx.Why("kept-for", e.key, string(e.owner), valueList(next))
		fx.Fact("hinted", e.key, string(e.owner)+" "+next.Values())
		r.armHandoff(fx)
	}
	return r
}

// reconcile merges o into held (rule compare-versions). With the rule off, the last arrival wins.
func (r replica) reconcile(held, o version.Object) version.Object {
	if !r.compareVersions {
		return o
	}
	return r.Merge(held, o)
}

// narrateMerge adds the captions for merging a received entry into the store. The objects held and kept are the
// replica's copy before and after the merge.
func (r replica) narrateMerge(arrived entry, held, kept version.Object, narration storeNarration, fx *engine.Effects) {
	// A caller asks for silence if another caption already describes the outcome.
	if !narration.isSilent {
		basis := r.mergeBasis(held, arrived.object) // what decided the merge, such as vectors or timestamps
		m := merge{key: arrived.key, held: held, arrived: arrived.object, kept: kept, basis: basis}
		entryName := arrived.fieldID()
		r.narrateMergeOutcome(m, entryName, r.ackRemark(narration), fx)
	}

	// A tie between a tombstone and a value always needs its own caption, whether the merge is silent or not.
	// A replica that does not compare versions has no ties: it keeps the last version to arrive.
	if r.compareVersions {
		r.narrateTombstoneTie(held, arrived.object, fx)
	}
}

// nothingNewCaption is the ID of the caption for a merge that leaves the stored object unchanged, because the
// received version is a duplicate or an ancestor.
const nothingNewCaption = "replica-has-it"

// narrateMergeOutcome adds a main caption that says which versions a merge has kept, and then any captions with
// details. entryName is the name of the stored entry on the screen, and remark is an optional closing sentence.
func (r replica) narrateMergeOutcome(m merge, entryName, remark string, fx *engine.Effects) {
	mainCaption := r.chooseMergeCaption(m.held, m.arrived, m.kept)
	args := r.mergeCaptionArgs(m, entryName, remark)

	// Why adds the caption. Because attaches the compared versions to it, for the history chart.
	fx.Why(mainCaption, args...)
	fx.Because(m)

	r.narrateSharedVector(m.key, m.held, m.kept, fx)

	isOlder := len(writersAhead(m.held.Clock, m.arrived.Clock)) > 0
	isDuplicate := m.held.Has(m.arrived)
	switch {
	case mainCaption == nothingNewCaption && isOlder && !isDuplicate:
		// "Nothing new" is reason enough for a duplicate. Here, add "It ignores tea, which is older."
		fx.Why("replica-older", args...)

	case m.basis == byCoordinator:
		// The timestamps were equal, so the names of the two coordinators broke the tie.
		winningCoordinator := m.kept.Siblings[0].Dot.Node
		fx.Why("name-wins-tie", formatTimestamp(m.arrived), string(winningCoordinator), m.kept.String())
	}
}

// mergeCaptionArgs returns the values for the numbered placeholders that all captions of a merge share in
// rules.txt. Each caption uses a few, as in "{node} replaces its version of {7}, {3}, with {2}."
func (r replica) mergeCaptionArgs(m merge, entryName, remark string) []string {
	arrivedAhead := writersAhead(m.arrived.Clock, m.held.Clock)
	heldAhead := writersAhead(m.held.Clock, m.arrived.Clock)
	differingCounters := spaceList(slices.Concat(arrivedAhead, heldAhead))

	// A caption cites the counters in which each version is ahead, unless timestamps have decided the merge.
	arrivedEvidence := formatCounters(arrivedAhead)
	heldEvidence := formatCounters(heldAhead)
	if r.Scheme == version.LastWriter || r.decidedByTime(m.held, m.arrived) {
		arrivedEvidence = formatTimestamp(m.arrived)
		heldEvidence = formatTimestamp(m.held)
	}

	return []string{
		entryName,            // {1}
		m.arrived.String(),   // {2}
		m.held.String(),      // {3}
		m.kept.String(),      // {4}
		arrivedEvidence,      // {5}
		heldEvidence,         // {6}
		m.key,                // {7}
		shortValue(m.held),   // {8}
		shortValue(m.kept),   // {9}
		valueList(m.arrived), // {10}
		valueList(m.kept),    // {11}
		differingCounters,    // {12}
		remark,               // {13}
	}
}

// narrateTombstoneTie adds a caption if a and b are a tombstone and a value, in either order, with the same
// timestamp. Under last-writer-wins, the tombstone wins such a tie.
func (s *settings) narrateTombstoneTie(a, b version.Object, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}
	tombstoneWinsTie := s.Scheme == version.LastWriter && s.timestampBasis(a, b) == byTombstone
	if !tombstoneWinsTie {
		return
	}

	loser := a
	if a.Tombstone() {
		loser = b
	}
	timestamp := strconv.Itoa(loser.Stamp())
	fx.Why("tombstone-wins-tie", timestamp, loser.Values())
}

// narrateTombstoneTies adds a caption for each reply to a read whose value loses to a tombstone with the same
// timestamp.
func (s *settings) narrateTombstoneTies(replies responses, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	winner := replies.merged(s.Scheme)
	for _, reply := range replies {
		s.narrateTombstoneTie(winner, reply.object, fx)
	}
}

// decidedByTime reports whether neither version strictly descends from the other, so that the
// timestamp picks the winner.
func (s *settings) decidedByTime(a, b version.Object) bool {
	return s.Scheme == version.Latest && !a.Empty() && !b.Empty() && !slices.Equal(a.Siblings, b.Siblings) &&
		a.Clock.Descends(b.Clock) == b.Clock.Descends(a.Clock)
}

func formatTimestamp(o version.Object) string {
	if o.Empty() {
		return "none"
	}
	return strconv.Itoa(o.Stamp())
}

// chooseMergeCaption returns the ID of the caption in rules.txt for a replica that has merged an incoming object with
// the object that it held.
func (r replica) chooseMergeCaption(held, incoming, merged version.Object) string {
	switch {
	case !r.compareVersions:
		return "keep-last"
	case r.Scheme == version.LastWriter:
		return r.lastWriterMergeRule(held, incoming, merged)
	case r.decidedByTime(held, incoming):
		// The vectors do not order the versions, and this store keeps only the sibling with the later timestamp.
		heldWon := slices.Equal(merged.Siblings, held.Siblings)
		if heldWon {
			return "sibling-earlier"
		}
		return "sibling-later"
	}
	return vectorMergeRule(held, incoming, merged)
}

// lastWriterMergeRule returns the ID of the caption for a merge under last-writer-wins. The winner is either held
// or incoming. "Earlier" and "later" in an ID describe the incoming version.
func (s *settings) lastWriterMergeRule(held, incoming, winner version.Object) string {
	incomingWon := !winner.Equal(held)
	isTie := s.timestampBasis(held, incoming) != byTimestamp

	switch {
	case held.Equal(incoming):
		return nothingNewCaption
	case held.Empty():
		return "replica-first"
	case incomingWon:
		return "replica-later"
	case isTie:
		return "replica-tie"
	}
	return "replica-earlier"
}

// vectorMergeRule returns the ID of the caption for a merge that version vectors have decided.
func vectorMergeRule(held, incoming, merged version.Object) string {
	heldWon := merged.Equal(held)
	incomingWon := merged.Equal(incoming)
	areVectorsOrdered := held.Clock.Descends(incoming.Clock) || incoming.Clock.Descends(held.Clock)

	switch {
	case heldWon:
		return nothingNewCaption
	case held.Empty():
		return "replica-first"
	case incomingWon && addsSibling(held, incoming):
		return "replica-adds-sibling"
	case incomingWon:
		return "replica-newer"
	case areVectorsOrdered: // one side should have won, so a counter was used twice or truncated
		return "replica-name-twice"
	}
	return "replica-siblings"
}

// addsSibling reports whether incoming has a new value beside a value of held, as when a replica holds tea and
// receives the siblings tea and soup.
func addsSibling(held, incoming version.Object) bool {
	isHeld := func(x version.Sibling) bool { return slices.Contains(held.Siblings, x) }
	hasOldValue := slices.ContainsFunc(incoming.Siblings, isHeld)
	hasNewValue := !held.Has(incoming)
	return hasOldValue && hasNewValue
}

// flushTimer makes a replica write its in-memory data to disk.
const flushTimer = "flush"

// ackBeforeFlush acknowledges a put that is only in memory. It runs when the rule
// persist-before-ack is off. The ack is marked as not durable, so that it does not count toward DW.
func (r replica) ackBeforeFlush(from engine.NodeID, m put, fx *engine.Effects) replica {
	fx.Why("ack-first", m.key)
	fx.Send(from, putAck{m.id, m.seat, true})
	owed := putAck{id: string(from) + " " + m.id, seat: m.seat}
	if !slices.Contains(r.pendingAcks, owed) {
		r.pendingAcks = append(slices.Clone(r.pendingAcks), owed)
		slices.SortFunc(r.pendingAcks, func(a, b putAck) int { return slices.Compare([]string{a.id, a.seat}, []string{b.id, b.seat}) })
	}
	return r
}

// flush writes the store to disk and sends the durable acks.
func (r replica) flush(fx *engine.Effects) replica {
	fx.Why("flush")
	r.disk = r.store
	for _, m := range r.pendingAcks {
		from, id, _ := strings.Cut(m.id, " ")
		fx.Send(engine.NodeID(from), putAck{id: id, seat: m.seat})
	}
	r.pendingAcks = nil
	return r
}

// isOnDisk reports whether e would survive a crash unchanged.
func (r replica) isOnDisk(e entry) bool {
	return r.persistBeforeAck || r.disk.lookup(e.key, e.seat).Equal(e.object)
}
