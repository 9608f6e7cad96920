package quorum

import (
	"strings"

	"synod/engine"
	"synod/internal/persistent"
	"synod/quorum/version"
)

// client is a user of the store. For each key it remembers the version vector of the last response
// and sends it with its next put as the causal context. All of its state is volatile.
type client struct {
	*settings
	id         engine.NodeID
	pending    pendingCall
	contexts   persistent.Map[string, version.Vector] // by key
	counts     version.Vector                         // with client-side vectors: its number of writes per key
	lastResult string                                 // the last response, for display
}

// pendingCall is the operation that a client is waiting for. The zero value means none.
type pendingCall struct {
	id, key  string
	name     string // put, get or delete
	via      engine.NodeID
	replaces version.Vector // for a delete: the context that it replaces
}

func (p pendingCall) isWrite() bool { return p.name != "get" }

// keyContext is a client's causal context for one key.
type keyContext struct {
	key   string
	clock version.Vector
}

func (c client) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return c.onCall(in.Op, fx)
	case engine.Fire:
		return c.onTimeout(fx)
	case engine.Crash:
		return client{settings: c.settings, id: c.id}
	}
	switch m := in.Body.(type) {
	case putOK:
		return c.onPutOK(in.From, m, fx)
	case getOK:
		return c.onGetOK(in.From, m, fx)
	case noQuorum:
		return c.onNoQuorum(in.From, m, fx)
	case refused:
		return c.onRefused(in.From, m, fx)
	}
	return c
}

// onCall sends a get, a put or a delete to its coordinator, and starts the timeout. The call "forget" erases the
// client's state, as a restart would.
func (c client) onCall(op engine.Op, fx *engine.Effects) client {
	if op.Name == "forget" {
		fx.Why("client-forgets")
		fx.Return(op.ID, engine.OK, "", "")
		return client{settings: c.settings, id: c.id}
	}

	call, _ := c.parseCall(op.Name, op.Args) // the engine has already refused invalid calls
	c.pending = pendingCall{id: op.ID, key: call.key, name: op.Name, via: call.via}
	fx.Arm(timeoutTimer)
	if c.pending.isWrite() {
		return c.sendWrite(call, fx)
	}

	if fx.Explaining() {
		fx.Why("client-get", call.key, string(call.via), levelClause(call.level))
	}
	fx.Send(call.via, clientGet{id: op.ID, key: call.key, level: call.level})
	return c
}

// sendWrite sends the pending put or delete to its coordinator. The message carries the client's causal context,
// which tells the store which versions the write replaces.
func (c client) sendWrite(call callOptions, fx *engine.Effects) client {
	m := clientPut{id: c.pending.id, key: call.key, value: call.value, level: call.level}
	switch {
	case c.Scheme == version.LastWriter: // timestamps decide, so the message has no context at all
		m.blind = true
	case call.blind: // the user has asked for an empty context
		m.context = nil
	default:
		m.context = c.contexts.Get(call.key)
	}

	// With client-side version vectors, the client numbers its own writes.
	if c.Scheme == version.Clients {
		c.counts, m.count = incrementWriteCount(c.counts, call.key)
	}

	// When a delete returns, the history records which versions it has removed.
	if c.pending.name == "delete" {
		c.pending.replaces = m.context
	}

	c.whyPut(m, call.via, fx)
	fx.Send(call.via, m)
	return c
}

// incrementWriteCount adds 1 to a client's number of writes of key, and returns the updated counts and that number.
// The vector serves as an immutable map of counters here, with keys in place of node IDs.
func incrementWriteCount(counts version.Vector, key string) (updated version.Vector, count int) {
	updated = counts.Bump(engine.NodeID(key))
	return updated, updated.At(engine.NodeID(key))
}

func (c client) onPutOK(from engine.NodeID, m putOK, fx *engine.Effects) client {
	if m.id != c.pending.id {
		fx.Why("client-late", m.id)
		return c
	}
	if c.pending.name == "delete" {
		return c.finishDelete(from, m, fx)
	}

	writer := from
	if c.Scheme == version.Clients {
		writer = c.id
	}
	fx.Return(m.id, engine.OK, m.object.Live(), c.Written(m.object, writer).String())
	return c.completeCall(from, m.object, "put-done", fx)
}

// finishDelete completes a delete. For the properties, the history records what was replaced: a
// timestamp, the client's context or, without tombstones, the whole vector.
func (c client) finishDelete(from engine.NodeID, m putOK, fx *engine.Effects) client {
	detail := c.pending.replaces.String()
	switch {
	case c.Scheme == version.LastWriter:
		detail = m.object.Siblings[0].Dot.String()
	case !c.tombstones:
		detail = m.object.Clock.String()
	}
	fx.Return(m.id, engine.OK, version.Nothing, detail)
	return c.completeCall(from, m.object, "delete-done", fx)
}

func (c client) onGetOK(from engine.NodeID, m getOK, fx *engine.Effects) client {
	if m.id != c.pending.id {
		fx.Why("client-late", m.id)
		return c
	}
	fx.Return(m.id, engine.OK, m.object.Live(), m.object.String())
	return c.completeCall(from, m.object, "get-done", fx)
}

// completeCall ends the client's pending call with the result from the coordinator. It saves the result for display,
// and its version vector as the causal context of the next write. captionID narrates the success, as "get-done" does.
func (c client) completeCall(coordinator engine.NodeID, result version.Object, captionID string, fx *engine.Effects) client {
	key := c.pending.key
	values := result.Live() // without tombstones, such as "soup tea"
	c.lastResult = c.pending.name + " " + key + ": " + values

	// Last-writer-wins orders writes by timestamp alone, so it needs no causal context.
	needsContext := c.Scheme != version.LastWriter
	if needsContext {
		c.contexts = c.contexts.Set(key, result.Clock)
	}

	if fx.Explaining() {
		c.narrateSuccess(captionID, coordinator, result, fx)
		c.narrateSiblingsOrTombstone(result, fx)
		if needsContext {
			fx.Why("keep-context", key, result.Clock.String())
		}
	}
	return c.clearPending(fx)
}

// onNoQuorum ends a call that the coordinator gave up on.
func (c client) onNoQuorum(from engine.NodeID, m noQuorum, fx *engine.Effects) client {
	if m.id != c.pending.id {
		fx.Why("client-late", m.id)
		return c
	}
	return c.giveUp(string(from)+" has no quorum", fx)
}

func (c client) onTimeout(fx *engine.Effects) client {
	if c.pending.id == "" {
		return c
	}
	return c.giveUp("no answer from "+string(c.pending.via), fx)
}

// onRefused ends a call that the coordinator never started.
func (c client) onRefused(from engine.NodeID, m refused, fx *engine.Effects) client {
	if m.id != c.pending.id {
		fx.Why("client-late", m.id)
		return c
	}
	rule := "get-failed"
	if c.pending.isWrite() {
		rule = "put-refused"
	}
	return c.fail(rule, engine.Failed, string(from)+" refuses it", fx)
}

// giveUp ends a call that got no result. A read has failed and changed nothing. The outcome of a
// write is unknown, because it may have reached some replicas or still reach them (rule
// unknown-is-not-failed).
func (c client) giveUp(why string, fx *engine.Effects) client {
	switch {
	case !c.pending.isWrite():
		return c.fail("get-failed", engine.Failed, why, fx)
	case !c.reportUnknown:
		return c.fail("put-called-failed", engine.Failed, why, fx)
	}
	return c.fail("put-unknown", engine.Unknown, why, fx)
}

// fail ends the pending call with a failed or unknown outcome.
func (c client) fail(rule string, outcome engine.Outcome, why string, fx *engine.Effects) client {
	fx.Why(rule, c.pending.key, why, c.pending.name, string(c.pending.via))
	fx.Return(c.pending.id, outcome, "", why)
	c.lastResult = c.pending.name + " " + c.pending.key + ": " + outcome.String()
	return c.clearPending(fx)
}

func (c client) clearPending(fx *engine.Effects) client {
	c.pending = pendingCall{}
	fx.Disarm(timeoutTimer)
	return c
}

// listContexts returns the client's contexts, sorted by key.
func (c client) listContexts() (all []keyContext) {
	for key, clock := range c.contexts.All() {
		all = append(all, keyContext{key, clock})
	}
	return all
}

// Entries implements [engine.Growing].
func (c client) Entries() int { return c.contexts.Len() }

func (c client) AppendTo(b []byte) []byte {
	b = engine.AppendString(engine.AppendString(b, c.pending.id), c.pending.key)
	b = engine.AppendString(engine.AppendString(b, c.pending.name), string(c.pending.via))
	b = engine.AppendInt(b, int64(c.contexts.Len()))
	for key, clock := range c.contexts.All() {
		b = clock.AppendTo(engine.AppendString(b, key))
	}
	b = c.pending.replaces.AppendTo(b)
	return engine.AppendString(c.counts.AppendTo(b), c.lastResult)
}

func (c client) Fields() []engine.Field {
	waits, told, contexts := "-", "-", "-"
	if c.pending.id != "" {
		waits = c.pending.name + " " + c.pending.key + " via " + string(c.pending.via)
	}
	if c.lastResult != "" {
		told = c.lastResult
	}
	var known []string
	for _, k := range c.listContexts() {
		known = append(known, k.key+" "+k.clock.String())
	}
	if len(known) > 0 {
		contexts = strings.Join(known, ", ")
	}
	fields := []engine.Field{{ID: "waits", Text: waits}, {ID: "told", Text: told}}
	if c.Scheme != version.LastWriter {
		fields = append(fields, engine.Field{ID: "context", Text: contexts})
	}
	if c.Scheme == version.Clients {
		fields = append(fields, engine.Field{ID: "counts", Text: c.counts.String()})
	}
	return fields
}
