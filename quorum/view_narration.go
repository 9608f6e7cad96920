package quorum

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/merkle"
	"synod/quorum/ring"
	"synod/quorum/version"
)

// This file chooses the rules of rules.txt that explain a coordinator's writes and reads.

func (r replica) whyForward(key string, seats []ring.Seat, fx *engine.Effects) {
	if fx.Explaining() {
		fx.Why("forward", key, string(seats[0].Node), prose.List(nodesOf(seats)))
	}
}

func whyDuplicate(id string, fx *engine.Effects) {
	fx.Why("once", id, string(parseRequest(id).client))
}

// explainLateResponse narrates that a coordinator no longer needs a response to request id. kind is "ack" or
// "reply".
func explainLateResponse(from engine.NodeID, id, kind string, fx *engine.Effects) {
	if fx.Explaining() {
		fx.Why("late-answer", string(from), id, string(parseRequest(id).client), kind)
	}
}

// storeNarration says how to narrate a version that is merged into the store.
type storeNarration struct {
	isSilent    bool          // another rule tells it
	coordinator engine.NodeID // set if the version comes with a client's write
	requestID   string
}

// ackRemark returns a sentence to append to a caption: " B acks c1's write to its coordinator, A." It returns ""
// unless another node coordinates the write.
func (r replica) ackRemark(n storeNarration) string {
	if n.coordinator == "" || n.coordinator == r.id {
		return ""
	}
	return " " + string(r.id) + " acks " + string(parseRequest(n.requestID).client) + "'s write to its coordinator, " + string(n.coordinator) + "."
}

// whyCreated narrates that a coordinator has applied the put m to its stored entry, and sends the created object to
// the given replicas.
func (r replica) whyCreated(m clientPut, stored entry, created version.Object, replicas []ring.Seat, now int64, fx *engine.Effects) {
	onlyErases := m.value == version.Deleted && !r.tombstones // such a delete stores no new version
	if !fx.Explaining() || onlyErases {
		return
	}

	// If the new vector is shown with a star, as in [2* 0], explain that first.
	r.whyDotted(m, created, fx)

	previous := stored.object
	rule := r.writeRule(m, previous, created)
	fx.Why(rule, r.writeCaptionArgs(m, stored, created, replicas, now)...)
	fx.Because(r.ownMerge(m, previous, created)) // lets the history chart compare the two versions

	// Add a sentence if the put has created siblings that share one vector, or has resolved siblings.
	r.whySharedVector(m.key, previous, created, fx)
	clientSawAll := m.context.Descends(previous.Clock)
	resolvesSiblings := clientSawAll && len(previous.Siblings) > 1 && len(created.Siblings) == 1
	if resolvesSiblings {
		fx.Why("siblings-merged", m.key, created.Values(), valueList(previous), created.String())
	}
}

// writeCaptionArgs returns the values for the numbered placeholders that all captions of a new version share in
// rules.txt. Each caption uses a few, as in "{node} adds {2} as a sibling. Its version of {8} is now {3}{9}."
func (r replica) writeCaptionArgs(m clientPut, stored entry, created version.Object, replicas []ring.Seat, now int64) []string {
	previous := stored.object
	unseenByClient := writersAhead(r.untruncatedClock(previous), m.context)

	return []string{
		stored.fieldID(),               // {1}
		m.value,                        // {2}
		created.String(),               // {3}
		previous.String(),              // {4}
		m.context.String(),             // {5}
		strconv.FormatInt(now, 10),     // {6}
		formatCounters(unseenByClient), // {7}, such as "A's counter"
		m.key,                          // {8}
		r.sendingClause(replicas),      // {9}, such as ", and sends it to B and C"
		shortValue(previous),           // {10}
		valueList(created),             // {11}
		shortValue(created),            // {12}
		r.describeCounters(),           // {13}, such as "a counter each for A and B"
		r.raisedTimestampRemark(now),   // {14}
	}
}

// untruncatedClock returns the vector of o, with the truncated counters that the dots of its siblings still have.
func (r replica) untruncatedClock(o version.Object) version.Vector {
	clock := o.Clock
	if r.Scheme == version.Dotted {
		for _, x := range o.Siblings {
			clock = clock.Merge(version.Vector{x.Dot})
		}
	}
	return clock
}

// whyDotted explains the new sibling of o if no plain vector describes it.
func (r replica) whyDotted(m clientPut, o version.Object, fx *engine.Effects) {
	count := o.Clock.At(r.id)
	if r.Scheme == version.Dotted && r.tellsSiblingsApart() && len(o.Siblings) > 1 && m.context.At(r.id) < count-1 {
		fx.Why("dotted-sibling", m.key, m.value, string(r.id), strconv.Itoa(count), o.String())
	}
}

// whySharedVector explains, when next has the first siblings, that they have no vectors of their own.
func (r replica) whySharedVector(key string, held, next version.Object, fx *engine.Effects) {
	if !r.tellsSiblingsApart() && len(held.Siblings) == 1 && len(next.Siblings) > 1 {
		fx.Why("shared-vector", key, next.Clock.String(), valueList(next))
	}
}

// writeRule returns the rule that narrates the creation of a version.
func (r replica) writeRule(m clientPut, held, object version.Object) string {
	switch {
	case r.Scheme == version.Latest && object.Values() != m.value:
		return "new-earlier"
	case m.value == version.Deleted && !object.Tombstone():
		return "new-tombstone-sibling"
	case m.value == version.Deleted:
		return "new-tombstone"
	case r.Scheme == version.LastWriter:
		return "new-timestamp"
	case r.Scheme == version.Clients:
		return "new-of-client"
	case r.Scheme == version.Latest && !m.context.Descends(held.Clock):
		return "new-later"
	case held.Empty():
		return "new-version"
	case len(object.Siblings) > 1:
		return "new-sibling"
	case !object.Clock.Descends(held.Clock):
		return "new-truncated"
	}
	return "new-version-over"
}

// whySiblingLimit explains a rule about an object with more siblings than a limit.
func whySiblingLimit(rule, key string, o version.Object, limit int, fx *engine.Effects) {
	fx.Why(rule, key, strconv.Itoa(len(o.Siblings)), strconv.Itoa(limit))
}

// whyAsked narrates which replicas a read asks, and for what: "A coordinates c1's get, and asks B and C for lunch."
func (r replica) whyAsked(op *operation, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	replicas := op.seats[:op.asked]
	rule := "ask-replicas"
	switch {
	case r.digests && len(replicas) > 1:
		rule = "ask-digests"
	case r.askEnough: // only as many replicas as the quorum needs
		rule = "ask-enough"
	}

	// In a digest read, the first replica sends the value, and the others send only its hash.
	allAsked := r.seatList(replicas)
	askedForValue := r.seatList(replicas[:1])
	askedForDigest := r.seatList(replicas[1:])

	quorum := r.firstUnmet(op) // such as R = 2
	quorumSize := strconv.Itoa(quorum.count)
	allRequirements := r.listRequirements(op) // such as "R = 2 and PR = 1"

	// The three captions take the same arguments, and each uses those that it needs.
	fx.Why(rule, op.key, allAsked, quorumSize, quorum.name, askedForValue, askedForDigest, allRequirements, string(op.client()))
}

// whyWaits explains a response that does not complete a quorum.
func (r replica) whyWaits(op *operation, x response, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}
	rule := "reply-counted"
	switch need := r.firstUnmet(op); {
	case !op.write && x.isNotFound() && !r.countsNotFound(op):
		rule = "empty-reply"
	case !r.responseCounts(op, need, x) || (need.class != ofNodes && !r.seatCounts(need, op.seatOf(x))):
		rule = "not-counted"
	case op.write:
		rule = "ack-counted"
	}
	r.whyProgress(rule, op, x.from, fx)
}

// whyKeyDiffers explains why anti-entropy sends a key to a peer, which has the given keys.
func (r replica) whyKeyDiffers(key string, peer engine.NodeID, theirs []merkle.Key, fx *engine.Effects) {
	own, reason := r.ownObject(key), "The two hashes of this key differ"
	switch {
	case own.Empty():
		reason = "Only " + string(peer) + " holds this key"
	case !slices.ContainsFunc(theirs, func(k merkle.Key) bool { return k.Name == key }):
		reason = "Only " + string(r.id) + " holds this key"
	}
	fx.Why("key-differs", key, string(peer), own.String(), reason)
}

func whyDigestsDiffer(key string, asked []ring.Seat, o version.Object, fx *engine.Effects) {
	if fx.Explaining() {
		fx.Why("digests-differ", key, prose.List(nodesOf(asked)), o.Digest())
	}
}

func whySpeculates(op *operation, next ring.Seat, fx *engine.Effects) {
	if fx.Explaining() {
		fx.Why("speculate", op.key, string(next.Node), formatSilent(op))
	}
}

// whyRepairs explains a read repair. The coordinator sends nothing to its own copy.
func (r replica) whyRepairs(rule string, op *operation, stale []ring.Seat, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}
	verb, targets := "sends", r.seatList(r.otherSeats(stale))
	switch {
	case targets == "":
		verb, targets = "applies", "its own copy"
	case ring.Seated(stale, r.id):
		targets += ", and to itself"
	}
	x := r.firstUnmet(op)
	behind := op.responses.filter(func(a response) bool { return !a.object.Equal(op.object) })
	example := behind[0].object
	alike := behind.filter(func(a response) bool { return a.object.Equal(example) })
	fx.Why(rule, op.key, op.object.String(), targets, strconv.Itoa(x.count), x.name,
		valueList(op.object), alike.sentenceList(), spaceList(nodesOf(stale)), verb, r.laterReadsRemark(op), example.String())
}
