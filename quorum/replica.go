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
	// A coordinator has already narrated the version that it created, so its put to itself is news only
	// if the merge discards that version.
	isOwn := from == r.id
	isOwnDiscarded := isOwn && fx.Explaining() && !r.reconcile(r.store.lookup(m.key, m.seat), m.object).Has(m.object)
	narration := storeNarration{isSilent: isOwn && !isOwnDiscarded, coordinator: from, requestID: m.id}

	r = r.storeVersion(entry{key: m.key, seat: m.seat, since: now, object: m.object}, narration, fx)
	return r.acknowledgePut(from, m, fx)
}

func (r replica) acknowledgePut(from engine.NodeID, m put, fx *engine.Effects) replica {
	if r.persistBeforeAck {
		fx.Send(from, putAck{id: m.id, seat: m.seat})
		return r
	}
	return r.ackBeforeFlush(from, m, fx)
}

// onRepairPut stores a read repair. Only blocking read repair needs an ack.
func (r replica) onRepairPut(from engine.NodeID, m repairPut, now int64, fx *engine.Effects) replica {
	fx.Fact("repaired", m.key, m.id+" "+m.object.String())
	held := r.store.lookup(m.key, m.seat)
	r = r.storeVersion(entry{key: m.key, seat: m.seat, since: now, object: m.object}, storeNarration{}, fx)
	if next := r.store.lookup(m.key, m.seat); fx.Explaining() && !next.Equal(held) {
		fx.Why("repaired", m.key, string(from), held.String(), next.String(), valueList(held), valueList(next), spaceList(writersAhead(next.Clock, held.Clock)))
	}
	if r.repair == RepairBefore {
		fx.Send(from, repairAck{m.id, m.seat})
	}
	return r
}

func (r replica) onGet(from engine.NodeID, m get, fx *engine.Effects) replica {
	held := r.readObject(m.key, m.seat)
	if fx.Explaining() && from != r.id {
		fx.Why("replica-answers", m.key, held.String(), string(from), string(parseRequest(m.id).client), r.fallbackRemark(m.seat))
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

func (r replica) onGetDigest(from engine.NodeID, m getDigest, fx *engine.Effects) replica {
	held := r.readObject(m.key, m.seat)
	if fx.Explaining() {
		fx.Why("replica-digest", m.key, held.Digest(), string(from), string(parseRequest(m.id).client))
	}
	fx.Send(from, digestReply{m.id, held.Digest(), m.seat})
	return r
}

// storeVersion merges e into the store. Merging is idempotent and commutative, so late and duplicate
// messages are harmless.
func (r replica) storeVersion(e entry, narration storeNarration, fx *engine.Effects) replica {
	held, o := r.store.lookup(e.key, e.seat), e.object
	next := r.reconcile(held, o)
	if e.seat == "" {
		fx.Fact("took", e.key, o.String())
	}
	if !narration.isSilent && fx.Explaining() {
		r.whyStored(e, held, next, r.ackRemark(narration), fx)
	}
	if r.compareVersions {
		r.whyTie(held, o, fx)
	}
	if next.Equal(held) {
		return r
	}
	e.object = next
	return r.writeEntry(e, fx)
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

// whyStored narrates a merge: the replica had held, received e, and now has next. The narration cites the vector
// counters or the timestamps that decided the outcome. remark is an optional closing sentence.
func (r replica) whyStored(e entry, held, next version.Object, remark string, fx *engine.Effects) {
	ahead := writersAhead(e.object.Clock, held.Clock)
	behind := writersAhead(held.Clock, e.object.Clock)
	incomingEvidence := formatCounters(ahead)
	heldEvidence := formatCounters(behind)
	if r.Scheme == version.LastWriter || r.decidedByTime(held, e.object) {
		incomingEvidence = formatTimestamp(e.object)
		heldEvidence = formatTimestamp(held)
	}

	// All of these rules take the same arguments. Each text in rules.txt picks those that it needs.
	rule := r.storeRule(held, e.object, next)
	args := []string{
		e.fieldID(), e.object.String(), held.String(), next.String(), incomingEvidence, heldEvidence, e.key,
		shortValue(held), shortValue(next), valueList(e.object), valueList(next), spaceList(slices.Concat(ahead, behind)), remark,
	}
	fx.Why(rule, args...)
	basis := r.mergeBasis(held, e.object)
	fx.Because(merge{e.key, held, e.object, next, basis})
	r.whySharedVector(e.key, held, next, fx)

	// Two outcomes need a further sentence: the incoming version is older rather than a duplicate, or the
	// coordinators' names have broken a tie.
	switch {
	case rule == "replica-has-it" && len(behind) > 0 && !held.Has(e.object):
		fx.Why("replica-older", args...)
	case basis == byCoordinator:
		fx.Why("name-wins-tie", incomingEvidence, string(next.Siblings[0].Dot.Node), next.String())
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

// storeRule returns the ID of the text in rules.txt that explains a merge. It infers the outcome from merged,
// which equals held if the stored version won, incoming if the new version won, and neither if both were kept.
func (r replica) storeRule(held, incoming, merged version.Object) string {
	switch {
	case !r.compareVersions:
		return "keep-last"
	case r.decidedByTime(held, incoming) && slices.Equal(merged.Siblings, held.Siblings):
		return "sibling-earlier"
	case r.decidedByTime(held, incoming):
		return "sibling-later"
	case merged.Equal(held) && !held.Equal(incoming) && r.Scheme == version.LastWriter:
		if r.timestampBasis(held, incoming) != byTimestamp {
			return "replica-tie"
		}
		return "replica-earlier"
	case merged.Equal(held):
		return "replica-has-it"
	case held.Empty():
		return "replica-first"
	case merged.Equal(incoming) && r.Scheme == version.LastWriter:
		return "replica-later"
	case merged.Equal(incoming) && len(merged.Siblings) > 1 && !held.Has(merged) && sharesSibling(held, merged):
		// The merged vector descends from the stored one, but the write that is new here does not.
		return "replica-adds-sibling"
	case merged.Equal(incoming):
		return "replica-newer"
	case held.Clock.Descends(incoming.Clock) || incoming.Clock.Descends(held.Clock):
		// One vector descends from the other, yet neither object has won: a counter was reused or truncated.
		return "replica-name-twice"
	}
	return "replica-siblings"
}

// sharesSibling reports whether some version is in both objects.
func sharesSibling(a, b version.Object) bool {
	return slices.ContainsFunc(a.Siblings, func(x version.Sibling) bool { return slices.Contains(b.Siblings, x) })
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
