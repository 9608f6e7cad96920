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

// onRepairPut stores a read repair. Only blocking read repair needs an ack, because the coordinator then waits
// for the repair before it answers the client.
func (r replica) onRepairPut(from engine.NodeID, m repairPut, now int64, fx *engine.Effects) replica {
	fx.Fact("repaired", m.key, m.id+" "+m.object.String())

	before := r.store.lookup(m.key, m.seat)
	r = r.storeVersion(entry{key: m.key, seat: m.seat, since: now, object: m.object}, storeNarration{}, fx)
	after := r.store.lookup(m.key, m.seat)
	narrateRepair(m.key, from, before, after, fx)

	if isBlocking := r.repair == RepairBefore; isBlocking {
		fx.Send(from, repairAck{m.id, m.seat})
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
func (r replica) onGet(from engine.NodeID, m get, fx *engine.Effects) replica {
	held := r.readObject(m.key, m.seat)
	if fx.Explaining() && from != r.id {
		reader := parseRequest(m.id).client
		fx.Why("replica-answers", m.key, held.String(), string(from), string(reader), r.fallbackRemark(m.seat))
	}
	fx.Send(from, getReply{m.id, held, m.seat})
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

// narrateMerge adds the captions for a replica that had the object held, received incoming, and now has merged.
func (r replica) narrateMerge(incoming entry, held, merged version.Object, narration storeNarration, fx *engine.Effects) {
	if !narration.isSilent {
		basis := r.mergeBasis(held, incoming.object)
		m := merge{key: incoming.key, held: held, arrived: incoming.object, kept: merged, basis: basis}
		r.narrateMergeOutcome(m, incoming.fieldID(), r.ackRemark(narration), fx)
	}

	// A silent merge is covered by the caller's caption, but that caption never explains a tie of timestamps.
	// Ties matter only if the replica compares versions, instead of keeping the last to arrive.
	if r.compareVersions {
		r.whyTie(held, incoming.object, fx)
	}
}

// narrateMergeOutcome explains which versions a merge has kept, and why. entryName is the name of the stored entry
// on the screen, and remark is an optional closing sentence.
func (r replica) narrateMergeOutcome(m merge, entryName, remark string, fx *engine.Effects) {
	rule := r.storeRule(m.held, m.arrived, m.kept)
	args := r.mergeCaptionArgs(m, entryName, remark)
	fx.Why(rule, args...)
	fx.Because(m) // lets the history chart show the comparison

	// Some outcomes need a further sentence: siblings that share one vector, a version that adds nothing
	// because it is older (not a duplicate), and a tie that the coordinators' names have broken.
	r.whySharedVector(m.key, m.held, m.kept, fx)

	addsNothing := rule == "replica-has-it"
	isOlder := len(writersAhead(m.held.Clock, m.arrived.Clock)) > 0
	isDuplicate := m.held.Has(m.arrived)
	switch {
	case addsNothing && isOlder && !isDuplicate:
		fx.Why("replica-older", args...)
	case m.basis == byCoordinator:
		winner := m.kept.Siblings[0].Dot.Node
		fx.Why("name-wins-tie", formatTimestamp(m.arrived), string(winner), m.kept.String())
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

// whyTie explains the merge of a tombstone and a value that have the same timestamp.
func (s *settings) whyTie(a, b version.Object, fx *engine.Effects) {
	if !fx.Explaining() || s.Scheme != version.LastWriter || s.timestampBasis(a, b) != byTombstone {
		return
	}
	if a.Tombstone() {
		a = b
	}
	fx.Why("tombstone-wins-tie", strconv.Itoa(a.Stamp()), a.Values())
}

// whyTies is whyTie for the replies to a read.
func (s *settings) whyTies(rs responses, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}
	winner := rs.merged(s.Scheme)
	for _, x := range rs {
		s.whyTie(winner, x.object, fx)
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

// storeRule returns the ID of the caption in rules.txt that explains how held and incoming became merged.
func (r replica) storeRule(held, incoming, merged version.Object) string {
	switch {
	case !r.compareVersions:
		return "keep-last"
	case r.Scheme == version.LastWriter:
		return r.lastWriterMergeRule(held, incoming, merged)
	case r.decidedByTime(held, incoming):
		// The vectors do not order the versions, and this store keeps only the sibling with the later timestamp.
		if heldWon := slices.Equal(merged.Siblings, held.Siblings); heldWon {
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
		return "replica-has-it"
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
		return "replica-has-it"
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
