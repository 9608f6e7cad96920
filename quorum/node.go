package quorum

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/ring"
	"synod/quorum/version"
)

// replica is a node of the ring. It stores some keys and coordinates any request that a client
// sends it.
type replica struct {
	*settings
	id              engine.NodeID
	store           entries         // durable, unless persist-before-ack is off
	disk            entries         // durable: the flushed part of store, if persist-before-ack is off
	pendingAcks     []putAck        // volatile: acks to send after the next flush, sorted; id is "SENDER REQUEST"
	droppedCounters version.Vector  // durable: this node's write counter for each key that it has dropped
	accepted        []request       // durable: the latest request accepted from each client, sorted
	issued          int             // durable: the last timestamp issued, if the scheme uses timestamps
	view            view            // durable: ring membership
	change          ringChange      // durable: this node's pending join or leave
	suspects        []engine.NodeID // volatile: the nodes it suspects, sorted
	ops             []operation     // volatile: the operations it coordinates, sorted by request ID
}

// request is a parsed request ID such as c1.2.
type request struct {
	client engine.NodeID
	number int
}

func parseRequest(id string) request {
	client, number, _ := strings.Cut(id, ".")
	n, _ := strconv.Atoi(number)
	return request{engine.NodeID(client), n}
}

func (r replica) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return r.onCall(in.Op, fx)
	case engine.Fire:
		return r.onTimer(in.Timer, in.Now, fx)
	case engine.Restart:
		return r.restart(fx)
	case engine.Crash:
		return r.crash(in.Loss, fx)
	}
	r = r.trustSender(in.From, fx)
	switch m := in.Body.(type) {
	case clientPut:
		return r.onClientPut(m, in.Now, fx)
	case clientGet:
		return r.onClientGet(m, fx)
	case put:
		if in.Deviation != "" {
			return r.deviateOnPut(in, m, fx)
		}
		return r.onPut(in.From, m, in.Now, fx)
	case putAck:
		return r.onPutAck(in.From, m, fx)
	case get:
		return r.onGet(in.From, m, fx)
	case getReply:
		return r.onGetReply(in.From, m, fx)
	case getDigest:
		return r.onGetDigest(in.From, m, fx)
	case digestReply:
		return r.onDigestReply(in.From, m, fx)
	case repairPut:
		return r.onRepairPut(in.From, m, in.Now, fx)
	case repairAck:
		return r.onRepairAck(in.From, m, fx)
	case remove:
		return r.onRemove(in.From, m, fx)
	case reap:
		return r.onReap(m, fx)
	}
	return r.onMaintenance(in, fx)
}

// onMaintenance dispatches the messages that serve no client request: anti-entropy, ring changes
// and hinted handoff.
func (r replica) onMaintenance(in engine.Input, fx *engine.Effects) replica {
	switch m := in.Body.(type) {
	case tree:
		return r.onTree(in.From, m, fx)
	case swap:
		return r.onSwap(in.From, m, in.Now, fx)
	case pull:
		return r.onPull(in.From, m, fx)
	case pulled:
		return r.onPulled(in.From, m, in.Now, fx)
	case ringUpdate:
		return r.onRingUpdate(in.From, m.view, fx)
	case handoff:
		return r.onHandoff(in.From, m, in.Now, fx)
	case handoffAck:
		return r.onHandoffAck(in.From, m, fx)
	}
	return r
}

// crash discards the volatile state and, if the disk is lost too, all stored data.
func (r replica) crash(loss string, fx *engine.Effects) replica {
	if loss == diskLoss {
		fx.Why("lose-disk")
		return replica{settings: r.settings, id: r.id, accepted: r.accepted, view: r.view}
	}
	r.suspects, r.ops, r.pendingAcks = nil, nil, nil
	rule := "replica-down"
	if !r.persistBeforeAck {
		if slices.ContainsFunc(r.store.list(), func(e entry) bool { return !r.isOnDisk(e) }) {
			rule = "lose-memory"
		}
		r.store = r.disk
	}
	fx.Why(rule)
	return r
}

// restart re-arms the timers that the stored data needs.
func (r replica) restart(fx *engine.Effects) replica {
	fx.Why("replica-back")
	r.armHandoff(fx)
	r.armReap(fx)
	return r
}

// ownObject returns the object that the node stores for key as a primary.
func (r replica) ownObject(key string) version.Object { return r.store.lookup(key, ownCopy) }

// ownSeat returns this node's first seat in a preference list.
func (r replica) ownSeat(list []ring.Seat) (ring.Seat, bool) {
	i := slices.IndexFunc(list, func(x ring.Seat) bool { return x.Node == r.id })
	if i < 0 {
		return ring.Seat{}, false
	}
	return list[i], true
}

// writeCounter returns how many writes of key this node has coordinated. It includes hints and
// dropped entries, so that no dot is issued twice.
func (r replica) writeCounter(key string) int {
	n := r.droppedCounters.At(engine.NodeID(key))
	for _, e := range r.store.ofKey(key) {
		n = max(n, e.object.Clock.At(r.id))
	}
	return n
}

// dropEntry removes an entry but remembers its write counter.
func (r replica) dropEntry(key, seat string) replica {
	if n := r.writeCounter(key); n > 0 && r.Scheme != version.LastWriter {
		r.droppedCounters = r.droppedCounters.With(version.Dot{Node: engine.NodeID(key), Count: n})
	}
	r.store = r.store.without(key, seat)
	return r
}

// isDuplicate reports whether this request, or a later one from the same client, was already
// accepted.
func (r replica) isDuplicate(id string) bool {
	req := parseRequest(id)
	return slices.ContainsFunc(r.accepted, func(t request) bool { return t.client == req.client && t.number >= req.number })
}

// markAccepted records id as the latest request of its client.
func (r replica) markAccepted(id string) replica {
	req := parseRequest(id)
	i, found := slices.BinarySearchFunc(r.accepted, req, func(a, b request) int { return cmp.Compare(a.client, b.client) })
	r.accepted = slices.Clone(r.accepted)
	if found {
		r.accepted[i] = req
	} else {
		r.accepted = slices.Insert(r.accepted, i, req)
	}
	return r
}

func (r replica) AppendTo(b []byte) []byte {
	b = r.droppedCounters.AppendTo(r.store.appendTo(b))
	b = engine.AppendInt(r.disk.appendTo(b), int64(len(r.pendingAcks)))
	for _, m := range r.pendingAcks {
		b = engine.AppendString(engine.AppendString(b, m.id), m.seat)
	}
	b = engine.AppendInt(b, int64(len(r.accepted)))
	for _, req := range r.accepted {
		b = engine.AppendInt(engine.AppendString(b, string(req.client)), int64(req.number))
	}
	b = engine.AppendInt(b, int64(r.issued))
	b = r.view.appendTo(appendIDs(b, r.suspects))
	if r.change.isPending() {
		b = engine.AppendString(r.change.next.appendTo(b), strings.Join(r.change.transfers, ","))
	}
	b = engine.AppendInt(b, int64(len(r.ops)))
	for i := range r.ops {
		b = r.ops[i].appendTo(b)
	}
	return b
}

// Fields omits the accepted requests, which only model the clients' connections.
func (r replica) Fields() []engine.Field {
	var fields []engine.Field
	for _, e := range r.store.list() {
		fields = append(fields, engine.Field{ID: e.fieldID(), Text: e.object.String(), Durable: r.isOnDisk(e)})
	}
	if len(fields) == 0 {
		fields = append(fields, engine.Field{ID: "store", Text: "-", Durable: true})
	}
	if r.Stamps() {
		fields = append(fields, engine.Field{ID: "issued", Text: strconv.Itoa(r.issued), Durable: true})
	}
	if r.tracksFailures() {
		fields = append(fields, engine.Field{ID: "down", Text: cmp.Or(spaceList(r.suspects), "-")})
	}
	if r.view.epoch > 0 || !r.view.has(r.id) {
		fields = append(fields, engine.Field{ID: "ring", Text: spaceList(r.view.members), Durable: true})
	}
	if r.change.isPending() {
		fields = append(fields, engine.Field{ID: "moving", Text: "waits for " + strings.Join(r.change.transfers, ", "), Durable: true})
	}
	for i := range r.ops {
		fields = append(fields, engine.Field{ID: r.ops[i].id, Text: r.ops[i].describe(r.settings)})
	}
	return fields
}

func appendIDs(b []byte, ids []engine.NodeID) []byte {
	b = engine.AppendInt(b, int64(len(ids)))
	for _, id := range ids {
		b = engine.AppendString(b, string(id))
	}
	return b
}

// spaceList formats node names for fields and messages.
func spaceList(ids []engine.NodeID) string { return prose.Join(ids, " ") }

// joinWords joins the non-empty parts with spaces.
func joinWords(parts ...string) string {
	kept := parts[:0]
	for _, p := range parts {
		if p != "" {
			kept = append(kept, p)
		}
	}
	return strings.Join(kept, " ")
}
