package quorum

import (
	"slices"

	"synod/engine"
	"synod/internal/chart"
	"synod/quorum/version"
)

// storeHistory is the observer that remembers each node's part in the latest requests. No node can read it.
// Its methods modify a copy; see After.
type storeHistory struct {
	*settings
	checks     *observer
	start      *engine.World
	requests   []*requestRecord // in the order of their calls; an element is copied before it is modified
	dropped    bool             // earlier requests were dropped
	key        string           // the key that the latest step was about
	current    string           // the ID of the request that it was about
	compared   *comparison      // the last one that a replica made, or nil
	deviated   *comparison      // the latest one in which a replica broke its rules, or nil
	deviations int
	step       int // the number of the last step
}

// requestRecord is a put, a delete or a get.
type requestRecord struct {
	op          *engine.Op // as of the last step
	coordinator engine.NodeID
	writtenAt   int            // the step that created its version; 0 for a get
	object      version.Object // what a put has written, or what a get has found
	quorum      []engine.NodeID
	parts       []part // by node
	missed      string // for a stale get, the ID of the finished put that it has missed
}

func (r *requestRecord) key() string { return r.op.Args[0] }

// part is what a node did for a request.
type part struct {
	stage     stage
	step      int
	object    version.Object // what it held after a put, or what it replied to a get
	standsFor engine.NodeID  // the replica for which it is a fallback or keeps a hint, or ""
	later     string         // what happened to its copy afterwards, such as "forgotten"; may be empty
}

// stage is how far a request to a node has come.
type stage uint8

const (
	notAsked stage = iota
	asked
	requestLost
	nodeWasDown
	served
)

// What can happen to a node's copy after its part in a request.
const (
	forgottenLater = "forgotten"
	repairedLater  = "repaired"
	handedOffLater = "handed off"
)

// comparison is a replica's decision between a version that it held and one that arrived.
type comparison struct {
	by            engine.NodeID
	held, arrived *writtenVersion
	keepsHeld     bool
	keepsArrived  bool
}

// maxRequests is the number of requests that a history keeps.
const maxRequests = 32

// The names of the charts.
const (
	operationsChart = "operations"
	versionsChart   = "versions"
)

type chartObserver = chart.Observer[*engine.Step, *engine.World]

// ChartNames implements [chart.Source].
func (replica) ChartNames() []string { return []string{versionsChart, operationsChart} }

// Observe implements [chart.Source].
func (r replica) Observe(start *engine.World) chartObserver {
	h := &storeHistory{settings: r.settings, checks: newObserver(r.settings), start: start}
	if keys := r.storedKeys(start); len(keys) > 0 {
		h.key = keys[0]
	}
	return h
}

// After implements [chart.Observer].
func (h *storeHistory) After(s *engine.Step, next *engine.World) chartObserver {
	after := *h
	after.requests, after.step = slices.Clone(h.requests), next.Steps()
	after.recordCalls(s, next)
	for _, m := range slices.Concat(s.Local, s.Sent) {
		after.recordSend(m)
	}
	switch s.Choice.Verb {
	case engine.DeliverMsg:
		after.recordDelivery(s.Taken, s.From, next)
		after.recordDeviation(s, h.compared)
	case engine.DropMsg:
		after.recordDrop(s.Taken, s.From)
	case engine.CrashHost, engine.Assume:
		after.recordLosses(s, next)
	}
	for _, m := range s.Local {
		after.recordDelivery(m, s.From, next)
	}
	after.recordFacts(s, next)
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
		case !isWriteOp(op) && op.Name != "get", known != nil && known.op.Outcome == op.Outcome:
		case known != nil:
			h.edit(op.ID).op = op
		case op.Outcome == engine.Pending && s.Choice.Verb == engine.CallOp && s.Choice.From == op.Client:
			h.requests = append(h.requests, &requestRecord{op: op, parts: make([]part, len(h.shape.Nodes))})
			h.key, h.current = op.Args[0], op.ID
		}
	}
	if extra := len(h.requests) - maxRequests; extra > 0 {
		h.requests, h.dropped = h.requests[extra:], true
	}
	if !s.Returned() {
		return
	}
	if read, missed := h.checks.findStaleRead(next.History()); missed != nil && h.find(read.ID) != nil {
		h.edit(read.ID).missed = missed.ID
	}
}

// findStaleRead returns the get that has just returned, and the finished put that it has missed, if any.
func (o *observer) findStaleRead(h engine.History) (read *engine.Op, missed *ackedPut) {
	if o.checkNoStaleRead(h).State != engine.Broken {
		return nil, nil
	}
	read, k := o.lastGet(h)
	return read, o.firstMissedPut(h, k, version.ParseObject(o.Scheme, read.Detail))
}

// isReplicaRequest reports whether m asks a replica to take part in a request.
func isReplicaRequest(m *engine.Message) bool {
	switch m.Body.(type) {
	case put, remove, get, getDigest:
		return true
	}
	return false
}

func (h *storeHistory) recordSend(m *engine.Message) {
	r := h.find(m.Key)
	if r == nil {
		return
	}
	switch body := m.Body.(type) {
	case clientPut, clientGet:
		h.edit(m.Key).coordinator = m.To
	case put:
		h.edit(m.Key).object = body.object
	case getOK:
		h.edit(m.Key).object = body.object
	}
	if isReplicaRequest(m) {
		h.advance(m.Key, m.To, part{stage: asked})
	}
}

func (h *storeHistory) recordDrop(m *engine.Message, before *engine.World) {
	if !isReplicaRequest(m) {
		return
	}
	loss := part{stage: requestLost, step: h.step}
	if !before.Up(m.To) {
		loss.stage = nodeWasDown
	}
	h.advance(m.Key, m.To, loss)
}

// recordDelivery adds a replica's reaction to a message.
func (h *storeHistory) recordDelivery(m *engine.Message, before, after *engine.World) {
	r, isReplica := after.Node(m.To).(replica)
	if !isReplica {
		return
	}
	serve := func(o version.Object, seat string) {
		h.advance(m.Key, m.To, part{stage: served, step: h.step, object: o, standsFor: seatOwner(seat)})
	}
	asBefore := before.Node(m.To).(replica)
	switch body := m.Body.(type) {
	case put:
		serve(r.store.lookup(body.key, body.seat), body.seat)
		h.recordComparison(after, asBefore, entry{key: body.key, seat: body.seat, object: body.object})
	case remove:
		serve(version.Object{}, body.seat)
	case get:
		serve(asBefore.readObject(body.key, body.seat), body.seat)
	case getDigest:
		serve(asBefore.readObject(body.key, body.seat), body.seat)
	case repairPut:
		h.setLater(body.id, m.To, repairedLater)
		h.recordComparison(after, asBefore, entry{key: body.key, seat: body.seat, object: body.object})
	case handoff:
		h.recordHandoff(m, body, after)
		h.recordComparison(after, asBefore, entry{key: body.key, object: body.object})
	case swap:
		h.recordComparison(after, asBefore, entry{key: body.key, object: body.object})
	}
}

// recordHandoff marks the puts that reach a replica through a handoff.
func (h *storeHistory) recordHandoff(m *engine.Message, body handoff, after *engine.World) {
	for _, r := range h.requests {
		if r.writtenAt > 0 && r.key() == body.key && r.parts[h.index(m.From)].standsFor == m.To && h.includes(after, body.object, r) {
			h.setLater(r.op.ID, m.From, handedOffLater)
			h.advance(r.op.ID, m.To, part{stage: served, step: h.step, object: body.object, later: "by handoff"})
		}
	}
}

// recordComparison notes how a replica, in its state before the step, has merged an entry into its store.
// Of several siblings it picks a concurrent pair.
func (h *storeHistory) recordComparison(after *engine.World, r replica, e entry) {
	l := h.lineageOf(after, e.key)
	held := versionsIn(l, r.store.lookup(e.key, e.seat))
	arrived := slices.DeleteFunc(versionsIn(l, e.object), func(v *writtenVersion) bool { return slices.Contains(held, v) })
	if len(held) == 0 || len(arrived) == 0 {
		return
	}
	c := &comparison{by: r.id, held: held[len(held)-1], arrived: arrived[len(arrived)-1]}
	for _, v := range held {
		if areConcurrent(v, c.arrived) {
			c.held = v
		}
	}
	kept := versionsIn(l, after.Node(r.id).(replica).store.lookup(e.key, e.seat))
	c.keepsHeld, c.keepsArrived = slices.Contains(kept, c.held), slices.Contains(kept, c.arrived)
	h.compared, h.key = c, e.key
}

// versionsIn returns the versions that an object holds, oldest first.
func versionsIn(l lineage, o version.Object) (versions []*writtenVersion) {
	for _, x := range o.Siblings {
		if v := l.find(o, x); v != nil {
			versions = append(versions, v)
		}
	}
	slices.SortFunc(versions, func(a, b *writtenVersion) int { return a.index - b.index })
	return versions
}

func areConcurrent(a, b *writtenVersion) bool {
	return a != b && !a.descendsFrom(b) && !b.descendsFrom(a)
}

// recordLosses marks the puts that a node had stored, and has lost in a crash.
func (h *storeHistory) recordLosses(s *engine.Step, after *engine.World) {
	for _, id := range h.shape.Nodes {
		for _, r := range h.requests {
			p := r.parts[h.index(id)]
			if r.writtenAt > 0 && p.stage == served && h.stores(s.From, id, r) && !h.stores(after, id, r) {
				h.setLater(r.op.ID, id, forgottenLater)
			}
		}
	}
}

// stores reports whether a node has the version of a put, or one that replaces it.
func (h *storeHistory) stores(w *engine.World, id engine.NodeID, r *requestRecord) bool {
	return slices.ContainsFunc(w.Node(id).(replica).store.ofKey(r.key()), func(e entry) bool { return h.includes(w, e.object, r) })
}

// includes reports whether o has the version of a put, or one that replaces it in the store's own order.
func (h *storeHistory) includes(w *engine.World, o version.Object, r *requestRecord) bool {
	for f := range recentWrites(w, r.key()) {
		if write := parseWrite(f); write.op == r.op.ID {
			return !o.Empty() && h.covers(o, version.Sibling{Value: write.value, Dot: write.dot})
		}
	}
	return false
}

// recordFacts adds the versions that a step creates, its hints and its quorums.
func (h *storeHistory) recordFacts(s *engine.Step, next *engine.World) {
	for _, f := range s.Facts {
		if f.Kind == "put" && h.find(parseWrite(f).op) != nil {
			r := h.edit(parseWrite(f).op)
			r.writtenAt, r.coordinator = h.step, f.Node
		}
	}
	for _, f := range s.Facts {
		if f.Kind == "hinted" {
			h.recordHints(next, f.Node, f.Key)
		}
	}
	for _, q := range s.Quorums {
		for _, r := range slices.Backward(h.requests) {
			if h.isCountedBy(s, r, q) {
				h.edit(r.op.ID).quorum = q.Nodes
				break
			}
		}
	}
}

// recordHints adds the hints that a coordinator has stored for a key.
func (h *storeHistory) recordHints(w *engine.World, id engine.NodeID, key string) {
	for _, e := range w.Node(id).(replica).store.ofKey(key) {
		for _, r := range h.requests {
			if e.owner != "" && r.coordinator == id && r.key() == key && r.writtenAt > 0 && r.quorumIsOpen(h.step) && h.includes(w, e.object, r) {
				h.advance(r.op.ID, id, part{stage: served, step: h.step, object: e.object, standsFor: e.owner})
			}
		}
	}
}

func (r *requestRecord) quorumIsOpen(step int) bool { return r.quorum == nil || r.writtenAt == step }

// isCountedBy reports whether a quorum of a step is that of request r.
func (h *storeHistory) isCountedBy(s *engine.Step, r *requestRecord, q engine.Quorum) bool {
	if r.op.Client != q.Tint.By || r.key() != q.Key || q.Reads == isWriteOp(r.op) {
		return false
	}
	if s.Taken != nil {
		return s.Taken.Key == r.op.ID
	}
	return r.quorum == nil && s.From.Node(q.By).(replica).findOp(r.op.ID) >= 0 // a timeout has completed it with hints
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

func (h *storeHistory) index(node engine.NodeID) int { return slices.Index(h.shape.Nodes, node) }

// find returns the request with an ID, or nil.
func (h *storeHistory) find(id string) *requestRecord {
	for _, r := range slices.Backward(h.requests) {
		if r.op.ID == id {
			return r
		}
	}
	return nil
}

// edit returns a copy of a known request that replaces it, and makes it the current one.
func (h *storeHistory) edit(id string) *requestRecord {
	old := h.find(id)
	r := *old
	r.parts = slices.Clone(r.parts)
	h.requests[slices.Index(h.requests, old)] = &r
	h.key, h.current = r.key(), id
	return &r
}
