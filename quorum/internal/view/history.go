package view

import (
	"slices"

	"synod/engine"
	"synod/engine/declare/chart"
	"synod/internal/persistent"
	"synod/internal/prose/ranked"
	"synod/quorum/internal/calls"
	"synod/quorum/internal/check"
	"synod/quorum/internal/evidence"
	"synod/quorum/internal/message"
	"synod/quorum/internal/model"
	"synod/quorum/version"
)

// storeHistory is the observer that remembers each node's part in the latest requests. No node can read it.
// Its methods modify a copy; see After.
type storeHistory struct {
	cluster    *Cluster
	start      *engine.World
	requests   []*requestRecord // in the order of their calls; an element is copied before it is modified
	key        string           // the key that the latest step was about
	current    string           // the ID of the request that it was about
	compared   *comparison      // the last one that a replica made, or nil
	deviated   *comparison      // the latest one in which a replica broke its rules, or nil
	deviations int
	step       int // the number of the last step

	services []service // of each client's latest request that has reached a coordinator

	forgotten persistent.Map[string, int]          // the number of requests that are no longer kept; see forgottenIndex
	origins   persistent.Map[string, *writeOrigin] // of all writes, by request
	losses    []*dataLoss                          // the latest ones, oldest first
	unstored  []*check.AckedPut                    // the puts that have been on no node, and have not come back
	survivors []string                             // the requests of the first ones that have come back
}

// requestRecord is a put, a delete or a get at one coordinator.
type requestRecord struct {
	id          string     // that of op, unless this is a duplicate that another node coordinates; see recordID
	op          *engine.Op // as of the last step
	past        []string   // the IDs of the kept requests that its client had made or seen the version of, and their pasts
	coordinator engine.NodeID
	isAnswered  bool                     // the coordinator has sent its answer
	isOrphaned  bool                     // the coordinator crashed before that
	version     *evidence.WrittenVersion // the one that it has created, or nil
	sentClock   version.Vector           // the vector with which that was sent to the replicas, or nil
	writtenAt   int                      // the step that created it
	object      version.Object           // in the answer to the client
	quorum      *evidence.FormedQuorum   // nil until it has one
	parts       []part                   // by node
	messages    []transmission
	origin      *writeOrigin    // of its version, or nil
	replies     model.Responses // those from which the coordinator of a get has made its answer
	decidedAt   int             // the step at which it did
	outdated    *outdatedRead   // for a get that lacks a finished write; otherwise nil
	cause       string          // why it does; may be empty
	missed      *engine.Op      // for a stale get, that write
	droppedBy   *comparison     // the last one that dropped its version, unless a crash has lost a copy since
}

// members returns the nodes of the request's quorum.
func (r *requestRecord) members() []engine.NodeID {
	if r.quorum == nil {
		return nil
	}
	return model.NodesOf(r.quorum.Counted.Seats())
}

// counts reports whether a node is in the request's quorum.
func (r *requestRecord) counts(id engine.NodeID) bool {
	return r.quorum != nil && r.quorum.Counted.HasNode(id)
}

// isStaleRead reports whether the request is a get that has missed a finished write.
func (r *requestRecord) isStaleRead() bool { return r.missed != nil }

func (r *requestRecord) key() string { return r.op.Args[0] }

// part is what a node did for a request.
type part struct {
	stage     stage
	step      int
	readAt    int            // the last step at which it answered a get that was not decided yet
	object    version.Object // what it held after a put, or what it replied to a get
	seat      string         // the name of the seat that object is from; a node may also be a fallback for others
	standsFor engine.NodeID  // the replica for which it is a fallback or keeps a hint, or ""
	later     string         // what happened to its copy afterwards, such as forgottenLater; may be empty
	isHeard   bool           // a response from it has reached the coordinator
	isLate    bool           // the first one did so when the coordinator was no longer waiting
}

// stage is how far a request to a node has come.
type stage uint8

const (
	notAsked stage = iota
	asked
	served
)

// What can happen to a node's copy after its part in a request.
const (
	forgottenLater = "then forgotten"
	repairedLater  = "then repaired"
	handedOffLater = "handed off"
)

// maxRequests is the number of requests that a history keeps.
const maxRequests = 32

// The names of the charts.
const (
	operationsChart = "operations"
	versionsChart   = "versions"
)

// observe implements [declare.History.Observe].
func (s *Cluster) observe(start *engine.World) chart.Observer {
	h := &storeHistory{cluster: s, start: start}
	if keys := s.StoredKeys(start); len(keys) > 0 {
		h.key = keys[0]
	}
	return h
}

// After implements [chart.Observer].
func (h *storeHistory) After(s *engine.Step, next *engine.World) chart.Observer {
	after := *h
	after.requests, after.step = slices.Clone(h.requests), next.Steps()
	after.recordCalls(s, next)
	after.recordVersions(s, next)
	after.recordMerges(s, next)
	switch s.Choice.Verb {
	case engine.DeliverMsg:
		after.recordDelivery(s.Taken, s.From, next)
	case engine.DropMsg:
		after.recordDrop(s.Taken, s.From)
	case engine.CrashHost, engine.Assume:
		after.recordLosses(s, next)
	}
	for _, m := range s.Local {
		after.recordDelivery(m, s.From, next)
	}
	for _, m := range s.Sent {
		after.recordSend(m)
	}
	after.recordHints(s)
	after.recordQuorums(s)
	if s.Choice.Verb == engine.DeliverMsg {
		after.recordRepairs(s.Taken)
	}
	after.recordRepairs(s.Local...)
	after.recordServices(s, next)
	after.recordDataLosses(s, next)
	after.recordSurvivals(s, next)
	after.recordOutdatedRead(s, next)
	return &after
}

// recordCalls adds the requests that a step starts, and the outcomes of those that it ends.
func (h *storeHistory) recordCalls(s *engine.Step, next *engine.World) {
	returned := s.From.History().Len() - len(s.From.History().AllPending())
	for op := range next.History().Recent() {
		if op.Outcome != engine.Pending && op.ReturnIndex() <= returned {
			break
		}
		switch known := h.find(op.ID); {
		case !calls.IsWrite(op) && op.Name != "get", known != nil && known.op.Outcome == op.Outcome:
		case known != nil:
			for _, r := range h.requests {
				if r.op.ID == op.ID {
					h.edit(r.id).op = op
				}
			}
		case op.Outcome == engine.Pending && s.Choice.Verb == engine.CallOp && s.Choice.From == op.Client:
			h.requests = append(h.requests,
				&requestRecord{id: op.ID, op: op, past: h.pastOf(next, op), parts: make([]part, len(h.cluster.Shape.Nodes))})
			h.key, h.current = op.Args[0], op.ID
		}
	}
	for ; len(h.requests) > maxRequests; h.requests = h.requests[1:] {
		h.countForgotten(h.requests[0])
	}
}

// countForgotten counts a request that is no longer kept, for the observer and for each node that knew of it.
func (h *storeHistory) countForgotten(r *requestRecord) {
	for _, viewer := range append([]engine.NodeID{"", r.op.Client}, h.cluster.Shape.Nodes...) {
		if h.isKnownTo(viewer, r) {
			index := forgottenIndex(viewer, r.key())
			h.forgotten = h.forgotten.Set(index, h.forgotten.Get(index)+1)
		}
	}
}

// forgottenIndex returns the index into storeHistory.forgotten. The observer is the viewer "".
func forgottenIndex(viewer engine.NodeID, key string) string { return string(viewer) + " " + key }

// recordOutdatedRead marks a get that has just returned without a finished write, and keeps the cause.
func (h *storeHistory) recordOutdatedRead(s *engine.Step, next *engine.World) {
	if !s.Returned() {
		return
	}
	found := h.cluster.listMissedWrites(next.History())
	if found == nil || h.find(found[0].read.ID) == nil {
		return
	}

	x := found[0]
	cause := h.newMiss(next, x).findCause()
	r := h.edit(x.read.ID)
	r.outdated = &x
	r.cause, _ = ranked.New(ranked.Risk, cause).CutFirst()
	if x.kind != overruledPut { // the graph of versions shows that best
		r.missed = x.missed
	}
}

// pastOf returns the causal past of a request that is being called; see requestRecord.past.
func (h *storeHistory) pastOf(w *engine.World, op *engine.Op) (past []string) {
	known := map[string]bool{}
	for _, r := range h.requests {
		if r.op.Client != op.Client || r.key() != op.Args[0] {
			continue
		}
		known[r.op.ID] = true
		for _, v := range versionsIn(h.cluster.Checker.LineageOf(w, r.key()), r.object) {
			v = v.AsRepliedTo(w.History(), r.op)
			known[v.Op] = known[v.Op] || r.op.Outcome == engine.OK
		}
	}
	for _, r := range slices.Backward(h.requests) {
		if !known[r.op.ID] {
			continue
		}
		past = append(past, r.op.ID)
		for _, id := range r.past {
			known[id] = true
		}
	}
	return past
}

// sight is whether the writer of one version had seen another.
type sight uint8

const (
	unrecorded sight = iota // one of them is from the start state, or too old
	seen
	unseen
)

// sightOf returns whether other is in the causal past of v, according to the replies that clients received.
func (h *storeHistory) sightOf(v, other *evidence.WrittenVersion) sight {
	switch r := h.find(v.Op); {
	case r == nil || h.find(other.Op) == nil:
		return unrecorded
	case slices.Contains(r.past, other.Op):
		return seen
	}
	return unseen
}

func (h *storeHistory) recordSend(m *engine.Message) {
	if h.find(m.Key) == nil {
		return
	}
	r := h.edit(h.recordIDOf(m))
	r.track(m)
	r.isAnswered = r.isAnswered || m.To == r.op.Client
	switch body := m.Body.(type) {
	case message.ClientPut, message.ClientGet:
		if r.version == nil {
			r.coordinator = m.To
		}
	case message.PutOK:
		r.object = body.Object
	case message.GetOK:
		r.object = body.Object
		h.recordEmptyReplies(r)
	case message.Put:
		r.sentClock = body.Object.Clock
	}
	if l, _, _ := classifyMessage(m); l == askLeg {
		h.advance(h.recordIDOf(m), m.To, part{stage: asked})
	}
}

// recordEmptyReplies sets the replies of a get that is answered without a quorum, which only empty ones can bring about.
func (h *storeHistory) recordEmptyReplies(r *requestRecord) {
	if r.quorum != nil {
		return
	}

	r.replies, r.decidedAt = nil, h.step
	for i, p := range r.parts {
		if p.isHeard && !p.isLate {
			r.replies = append(r.replies, model.Response{From: h.cluster.Shape.Nodes[i]})
		}
	}
}

func (h *storeHistory) recordDrop(m *engine.Message, before *engine.World) {
	if h.find(m.Key) == nil {
		return
	}
	r := h.edit(h.recordIDOf(m))
	t := r.track(m)
	t.droppedAs = t.transitIn(before)
	if l, id, _ := classifyMessage(m); l == askLeg && r.parts[h.index(id)].stage == asked {
		r.parts[h.index(id)].step = h.step
	}
}

// recordArrival marks a message of a request as delivered.
func (h *storeHistory) recordArrival(m *engine.Message) {
	if h.find(m.Key) == nil {
		return
	}
	r := h.edit(h.recordIDOf(m))
	r.track(m).isDelivered = true
	if l, id, _ := classifyMessage(m); l == replyLeg && !r.parts[h.index(id)].isHeard {
		p := &r.parts[h.index(id)]
		p.isHeard, p.isLate = true, r.isAnswered || r.isOrphaned || r.quorum != nil
	}
}

// recordDelivery adds a replica's reaction to a message.
func (h *storeHistory) recordDelivery(m *engine.Message, before, after *engine.World) {
	h.recordArrival(m)
	r, isReplica := asReplica(after.Node(m.To))
	if !isReplica {
		return
	}
	serve := func(o version.Object, seat string) {
		h.advance(h.recordIDOf(m), m.To, part{stage: served, step: h.step, object: o, seat: seat, standsFor: model.SeatOwner(seat)})
	}
	asBefore := replicaOf(before.Node(m.To))
	switch body := m.Body.(type) {
	case message.Put:
		serve(r.Store.Lookup(body.ObjectKey, body.Seat), body.Seat)
	case message.Remove:
		serve(version.Object{}, body.Seat)
	case message.Get:
		serve(asBefore.ReadObject(body.ObjectKey, body.Seat), body.Seat)
		h.recordRead(body.ID, m.To)
	case message.GetDigest:
		serve(asBefore.ReadObject(body.ObjectKey, body.Seat), body.Seat)
		h.recordRead(body.ID, m.To)
	case message.Handoff:
		h.recordHandoff(m, body, after)
	}
}

// recordRead notes that a node has read its copy for a get. After a digest, it may do so again.
func (h *storeHistory) recordRead(id string, node engine.NodeID) {
	if r := h.find(id); r != nil && r.decidedAt == 0 {
		h.edit(id).parts[h.index(node)].readAt = h.step
	}
}

// recordHandoff marks the puts that reach a replica through a handoff.
func (h *storeHistory) recordHandoff(m *engine.Message, body message.Handoff, after *engine.World) {
	for _, r := range h.requests {
		if r.writtenAt > 0 && r.key() == body.ObjectKey && r.parts[h.index(m.From)].standsFor == m.To && h.includes(after, body.Object, r) {
			h.setLater(r.id, m.From, handedOffLater)
			h.advance(r.id, m.To, part{stage: served, step: h.step, object: body.Object, later: "by handoff"})
		}
	}
}

// recordMerges adds the decisions that replicas have reported in a step.
func (h *storeHistory) recordMerges(s *engine.Step, next *engine.World) {
	for _, why := range s.Whys {
		m, isMerge := why.Evidence.(evidence.Merge)
		if !isMerge {
			continue
		}
		x := newComparison(h.cluster.Checker.LineageOf(next, m.Key), why.Node, m)
		if x == nil {
			continue
		}
		h.compared, h.key = x, m.Key
		if v := x.victim(); v != nil && h.find(v.Op) != nil {
			h.edit(v.Op).droppedBy = x
		}
		if m.Basis == evidence.ByDeviation {
			h.deviated = x
			h.deviations++
		}
	}
}

// versionsIn returns the versions that an object holds, oldest first.
func versionsIn(l evidence.Lineage, o version.Object) (versions []*evidence.WrittenVersion) {
	for _, x := range o.Siblings {
		if v := l.Find(o, x); v != nil {
			versions = append(versions, v)
		}
	}
	slices.SortFunc(versions, func(a, b *evidence.WrittenVersion) int { return a.Index - b.Index })
	return versions
}

func areConcurrent(a, b *evidence.WrittenVersion) bool {
	return a != b && !a.DescendsFrom(b) && !b.DescendsFrom(a)
}

// recordLosses marks the puts that a node had stored, and has lost in a crash, and the requests that it
// was coordinating.
func (h *storeHistory) recordLosses(s *engine.Step, after *engine.World) {
	for _, id := range h.cluster.Shape.Nodes {
		for _, r := range h.requests {
			p := r.parts[h.index(id)]
			if r.writtenAt > 0 && p.stage == served && h.stores(s.From, id, r) && !h.stores(after, id, r) {
				h.setLater(r.id, id, forgottenLater)
				h.edit(r.id).droppedBy = nil
			}
			if !r.isAnswered && !after.Up(id) && r.id == h.recordID(r.op.ID, id) && model.ReplicaOf(s.From.Node(id)).FindOp(r.op.ID) >= 0 {
				h.edit(r.id).isOrphaned = true
			}
		}
	}
}

// stores reports whether a node has the version of a put, or one that replaces it.
func (h *storeHistory) stores(w *engine.World, id engine.NodeID, r *requestRecord) bool {
	return slices.ContainsFunc(model.ReplicaOf(w.Node(id)).Store.OfKey(r.key()), func(e model.Entry) bool {
		return h.includes(w, e.Object, r)
	})
}

// includes reports whether o has the version of a put, or one that replaces it in the store's own order.
func (h *storeHistory) includes(w *engine.World, o version.Object, r *requestRecord) bool {
	for f := range recentWrites(w, r.key()) {
		if write := evidence.ParseWrite(f); write.Op == r.op.ID {
			return !o.Empty() && h.cluster.Checker.Covers(o, version.Sibling{Value: write.Value, Dot: write.Dot})
		}
	}
	return false
}

// recordVersions adds the version that a step creates, or turns to the key of one that it assumes.
func (h *storeHistory) recordVersions(s *engine.Step, next *engine.World) {
	for _, f := range s.Facts {
		if s.Choice.Verb == engine.Assume {
			h.key = f.Key
		}
		if f.Kind != "put" || h.find(evidence.ParseWrite(f).Op) == nil {
			continue
		}
		r := h.edit(h.recordID(evidence.ParseWrite(f).Op, f.Node))
		if r.version != nil && r.coordinator != f.Node {
			r = &requestRecord{id: duplicateID(r.id, f.Node), op: r.op, past: r.past, parts: make([]part, len(r.parts))}
			h.requests = append(h.requests, r)
		}
		r.version, r.writtenAt, r.coordinator = h.cluster.Checker.LineageOf(next, f.Key).Newest, h.step, f.Node
		h.recordOrigin(r, f, next)
	}
}

// recordQuorums adds the quorums that coordinators have reported in a step, with the replies that they counted.
func (h *storeHistory) recordQuorums(s *engine.Step) {
	for _, q := range s.Quorums {
		formed, isNamed := q.Evidence.(*evidence.FormedQuorum)
		if !isNamed || h.find(formed.ID) == nil {
			continue
		}
		r := h.edit(h.recordID(formed.ID, q.By))
		r.quorum = formed
		if formed.Write {
			h.recordAcks(r)
			continue
		}

		r.replies, r.decidedAt = formed.Responses.ResolveDigests(formed.Object), h.step
		h.recordCountedReplies(r)
	}
}

// recordCountedReplies sets what each member of a read quorum has replied. If a node has several seats, a further
// reply shows only if it adds a version.
func (h *storeHistory) recordCountedReplies(r *requestRecord) {
	hasReplied := map[engine.NodeID]bool{}
	for _, x := range r.quorum.Counted.ResolveDigests(r.quorum.Object) {
		p := &r.parts[h.index(x.From)]
		if hasReplied[x.From] {
			x.Object = h.cluster.Merge(p.object, x.Object)
			if x.Object.Digest() == p.object.Digest() {
				continue
			}
		}

		hasReplied[x.From] = true
		p.object, p.seat, p.standsFor = x.Object, x.Seat, model.SeatOwner(x.Seat)
	}
}

// recordRepairs marks the replies that read repairs have replaced. A repair of another seat of the node does not count.
func (h *storeHistory) recordRepairs(delivered ...*engine.Message) {
	for _, m := range delivered {
		repair, isRepair := m.Body.(message.RepairPut)
		if r := h.find(m.Key); isRepair && r != nil && r.parts[h.index(m.To)].seat == repair.Seat {
			h.setLater(r.id, m.To, repairedLater)
		}
	}
}

// recordHints adds the hints that a coordinator has stored in a step.
func (h *storeHistory) recordHints(s *engine.Step) {
	for _, why := range s.Whys {
		stored, _ := why.Evidence.(evidence.StoredHints)
		for _, x := range stored.Hints {
			h.advance(h.recordID(x.Request, why.Node), why.Node, part{stage: served, step: h.step, object: x.Object, standsFor: x.Owner})
		}
	}
}

// advance records a node's part in a request, unless that has come further before.
func (h *storeHistory) advance(id string, node engine.NodeID, p part) {
	if r := h.find(id); r != nil && p.stage > r.parts[h.index(node)].stage {
		h.edit(id).parts[h.index(node)] = p
	}
}

func (h *storeHistory) setLater(id string, node engine.NodeID, what string) {
	if h.find(id) != nil {
		h.edit(id).parts[h.index(node)].later = what
	}
}

func (h *storeHistory) index(node engine.NodeID) int {
	return slices.Index(h.cluster.Shape.Nodes, node)
}

func duplicateID(request string, coordinator engine.NodeID) string {
	return request + " via " + string(coordinator)
}

// recordID returns the ID of the record of a request at a coordinator.
func (h *storeHistory) recordID(request string, coordinator engine.NodeID) string {
	if id := duplicateID(request, coordinator); h.find(id) != nil {
		return id
	}
	return request
}

// recordIDOf returns the ID of the record that a message belongs to.
func (h *storeHistory) recordIDOf(m *engine.Message) string {
	switch m.Body.(type) {
	case message.ClientPut:
		return m.Key
	case message.PutAck:
		return h.recordID(m.Key, m.To)
	}
	return h.recordID(m.Key, m.From)
}

// find returns the request with an ID, or nil.
func (h *storeHistory) find(id string) *requestRecord {
	for _, r := range slices.Backward(h.requests) {
		if r.id == id {
			return r
		}
	}
	return nil
}

// edit returns a copy of a known request that replaces it, and makes it the current one.
func (h *storeHistory) edit(id string) *requestRecord {
	old := h.find(id)
	r := *old
	r.parts, r.messages = slices.Clone(r.parts), slices.Clone(r.messages)
	h.requests[slices.Index(h.requests, old)] = &r
	h.key, h.current = r.key(), id
	return &r
}
