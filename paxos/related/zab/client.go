package zab

import (
	"synod/engine"
	"synod/paxos/members"
)

// client reads and writes the replicated value, one operation at a time. Only its last zxid
// survives a crash. With "tree: true", lockClient takes its place.
type client struct {
	*cluster
	id         engine.NodeID
	pending    pendingOp
	lastZxid   zxid // the highest zxid it has seen; zero with refuse-behind off
	lastResult string
}

// pendingOp is the operation that a client is waiting for.
type pendingOp struct {
	id, name, value string
	via             engine.NodeID
}

const timerTimeout = "timeout"

// Operation names.
const (
	opWrite = "write"
	opRead  = "read"
	opSync  = "sync"
)

func (c client) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return c.onCall(in.Op, fx)
	case engine.Fire:
		return c.onTimeout(fx)
	case engine.Crash:
		return c.onCrash(fx)
	}
	m, ok := in.Body.(clientReply)
	switch {
	case !ok:
		return c
	case m.id != c.pending.id:
		fx.Why("client-late", m.id)
		return c
	case m.refused:
		return c.onRefused(in.From, m, fx)
	}
	c = c.observeZxid(m)
	switch c.pending.name {
	case opWrite:
		fx.Why("write-done", describeText(m.value))
		return c.complete(engine.OK, m.value, fx)
	case opSync:
		fx.Why("sync-done", string(in.From))
		return c.complete(engine.OK, "synced", fx)
	}
	fx.Why("read-done", m.value, string(in.From))
	return c.complete(engine.OK, m.value, fx)
}

// onCrash keeps only the last zxid. The client continues its session after a restart, and must not go back in time.
func (c client) onCrash(fx *engine.Effects) client {
	left := client{cluster: c.cluster, id: c.id}
	if c.lastZxid != (zxid{}) && c.corrections.Has("keep-last-zxid") {
		fx.Why("keep-last-zxid", c.lastZxid.String())
		left.lastZxid = c.lastZxid
	}
	return left
}

// onRefused fails an operation that had no effect.
func (c client) onRefused(by engine.NodeID, m clientReply, fx *engine.Effects) client {
	if m.value == refusedBehind {
		fx.Why("client-ahead", string(by), c.lastZxid.String())
	} else {
		fx.Why("client-refused", string(by))
	}
	return c.complete(engine.Failed, "", fx)
}

// observeZxid raises lastZxid to the zxid in a reply.
func (c client) observeZxid(m clientReply) client {
	if c.pending.name == opWrite {
		m.lastZxid = parseTxn(m.value).zxid
	}
	if c.refuseBehind && m.lastZxid.compare(c.lastZxid) > 0 {
		c.lastZxid = m.lastZxid
	}
	return c
}

func (c client) onCall(op engine.Op, fx *engine.Effects) client {
	value, via, _ := c.parseCall(op.Name, op.Args)
	c.pending = pendingOp{op.ID, op.Name, value, via}
	if op.Name == opWrite {
		fx.Why("client-write", value, string(via))
	} else {
		fx.Why("client-ask", op.Name, string(via))
	}
	fx.Arm(timerTimeout)
	fx.Send(via, clientRequest{op.ID, op.Name, value, c.lastZxid})
	return c
}

// onTimeout abandons the operation. The outcome of a write is unknown: it may yet commit.
func (c client) onTimeout(fx *engine.Effects) client {
	outcome, reason := engine.Failed, "A "+c.pending.name+" changes nothing, so it has simply failed"
	if c.pending.name == opWrite {
		outcome, reason = engine.Unknown, "The outcome is unknown: the write may have taken effect, or may still do so"
	}
	fx.Why("client-timeout", c.pending.name, reason)
	return c.complete(outcome, "", fx)
}

// complete returns the outcome of the pending operation to the caller and clears it.
func (c client) complete(outcome engine.Outcome, value string, fx *engine.Effects) client {
	fx.Return(c.pending.id, outcome, value, "")
	c.lastResult = c.pending.name + ": " + outcome.String()
	if value != "" {
		c.lastResult = c.pending.name + ": " + value
	}
	c.pending = pendingOp{}
	fx.Disarm(timerTimeout)
	return c
}

// parseCall parses the arguments of "write VALUE [via PEER]", "read [via PEER]" or "sync [via
// PEER]". If they are invalid, problem says why.
func (c client) parseCall(name string, args []string) (value string, via engine.NodeID, problem string) {
	if name == opWrite {
		value, args = args[0], args[1:]
	}
	if value == "nothing" {
		return "", "", "'nothing' is reserved for a read before the first delivery; write another value"
	}
	via, problem = c.peers.Via(args, "peer")
	return value, via, problem
}

// contactablePeers returns the peers that a client of either kind may send a request to.
func contactablePeers(n engine.Node) []engine.NodeID {
	if c, ok := n.(lockClient); ok {
		return c.peers
	}
	return n.(client).peers
}

// registerCallSpecs returns the client operations for "tree: false".
func registerCallSpecs() []engine.CallSpec {
	via := members.ViaArgs("peer")
	refuse := func(name string) func(engine.Node, []string) string {
		return func(n engine.Node, args []string) string {
			c, ok := n.(client)
			if !ok {
				return "with tree: true clients lock, unlock and store"
			}
			_, _, problem := c.parseCall(name, args)
			return problem
		}
	}
	return []engine.CallSpec{
		{
			Name:   opWrite,
			Args:   append([]engine.ArgSpec{{Name: "value"}}, via...),
			Refuse: refuse(opWrite),
			Via:    contactablePeers,
			Help:   "write a value; via p2 picks a peer other than p1",
		},
		{
			Name:   opRead,
			Args:   via,
			Refuse: refuse(opRead),
			Via:    contactablePeers,
			Help:   "read the last delivered value; via p2 picks a peer other than p1",
		},
		{
			Name:   opSync,
			Args:   via,
			Refuse: refuse(opSync),
			Via:    contactablePeers,
			Help:   "wait until the peer has caught up with its leader; via p2 picks a peer other than p1",
		},
	}
}

func (c client) AppendTo(b []byte) []byte {
	b = engine.AppendString(engine.AppendString(b, c.pending.id), c.pending.name)
	b = engine.AppendString(engine.AppendString(b, c.pending.value), string(c.pending.via))
	b = engine.AppendString(b, c.lastResult)
	if c.lastZxid != (zxid{}) {
		b = engine.AppendInt(engine.AppendInt(b, int64(c.lastZxid.epoch)), int64(c.lastZxid.counter))
	}
	return b
}

func (c client) Fields() []engine.Field {
	waits, told := "-", "-"
	if c.pending.id != "" {
		waits = c.pending.name
		if c.pending.value != "" {
			waits += " " + c.pending.value
		}
		waits += " at " + string(c.pending.via)
	}
	if c.lastResult != "" {
		told = c.lastResult
	}
	fields := []engine.Field{{ID: "waits", Text: waits}, {ID: "told", Text: told}}
	if c.lastZxid != (zxid{}) {
		fields = append(fields, engine.Field{ID: "seen", Text: c.lastZxid.String(), Durable: c.corrections.Has("keep-last-zxid")})
	}
	return fields
}
