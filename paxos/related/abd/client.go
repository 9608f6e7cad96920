package abd

import (
	"slices"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// phase is the stage of a client's current operation.
type phase uint8

const (
	idle     phase = iota
	querying       // waiting for the servers' values
	updating       // waiting for acknowledgements of an update
)

// giveUpTimer makes a client stop waiting.
const giveUpTimer = "give-up"

// client is a writer or a reader, and runs one operation at a time. Only its last timestamp is
// durable, so that it never reuses one.
type client struct {
	c            *cluster
	lastStamp    Stamp // durable: a writer's last timestamp
	op           string
	isWrite      bool
	value        string // the value to write
	phase        phase
	replies      set     // nodes that have replied in this phase
	best         Stamped // querying: the newest value reported; updating: the value being written
	lastResponse string  // the last response, for display only
}

func (cl client) AppendTo(b []byte) []byte {
	b = engine.AppendString(engine.AppendString(cl.lastStamp.AppendTo(b), cl.op), cl.value)
	b = engine.AppendInt(append(engine.AppendBool(b, cl.isWrite), byte(cl.phase)), int64(cl.replies))
	return engine.AppendString(cl.best.AppendTo(b), cl.lastResponse)
}

func (cl client) Fields() []engine.Field {
	var f []engine.Field
	switch {
	case cl.phase == idle:
		f = []engine.Field{{ID: "phase", Text: "idle"}}
	case cl.phase == querying:
		f = []engine.Field{{ID: "asking", Text: "to " + cl.opName()}, members.CountField("replies", cl.replies, cl.phaseQuorum()),
			{ID: "newest", Text: cl.best.String()}}
	case cl.isWrite:
		f = []engine.Field{{ID: "writing", Text: cl.best.String()}, members.CountField("acks", cl.replies, cl.phaseQuorum())}
	default:
		f = []engine.Field{{ID: "back", Text: cl.best.String()}, members.CountField("acks", cl.replies, cl.phaseQuorum())}
	}
	if cl.lastResponse != "" {
		f = append(f, engine.Field{ID: "told", Text: cl.lastResponse})
	}
	if cl.lastStamp != (Stamp{}) {
		f = append(f, engine.Field{ID: "made", Text: cl.lastStamp.String(), Durable: true})
	}
	return f
}

// formatReplies formats the progress towards this phase's quorum, such as "1 of 2".
func (cl client) formatReplies() string { return members.Count(cl.replies, cl.phaseQuorum()) }

// opName returns "write" or "read".
func (cl client) opName() string {
	if cl.isWrite {
		return "write"
	}
	return "read"
}

func (cl client) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return cl.onCall(in, fx)
	case engine.Fire:
		return cl.onGiveUpTimer(fx)
	case engine.Crash:
		cl.whyLastStamp("crash-client", fx)
		return client{c: cl.c, lastStamp: cl.lastStamp}
	case engine.Restart:
		cl.whyLastStamp("recover-client", fx)
	case engine.Deliver:
		switch m := in.Body.(type) {
		case queryReply:
			return cl.onQueryReply(in, m, fx)
		case ack:
			return cl.onAck(in.Self, in.From, m, fx)
		}
	}
	return cl
}

// whyLastStamp narrates a crash or restart with a writer's last timestamp. Readers have no durable
// state.
func (cl client) whyLastStamp(rule string, fx *engine.Effects) {
	if cl.lastStamp != (Stamp{}) {
		fx.Why(rule, cl.lastStamp.String())
	}
}

// onCall starts an operation. A single writer skips the query phase, because it made the newest
// timestamp itself.
func (cl client) onCall(in engine.Input, fx *engine.Effects) client {
	cl.op, cl.isWrite, cl.value, cl.best = in.Op.ID, in.Op.Name == "write", "", Stamped{}
	if cl.isWrite {
		cl.value = in.Op.Args[0]
	}
	fx.Arm(giveUpTimer)
	switch {
	case cl.isWrite && len(cl.c.writers) == 1:
		return cl.stampAndUpdate(in.Self, "stamp-alone", fx)
	case cl.isWrite && !cl.c.queryFirst:
		return cl.stampAndUpdate(in.Self, "query-first", fx)
	}
	fx.Why("query-" + cl.opName())
	cl.phase, cl.replies = querying, 0
	fx.Broadcast(cl.c.servers, query{cl.op})
	return cl
}

// onQueryReply collects values until it has a read quorum. That includes the last write completed
// before the operation began, or a newer one. A writer then picks its timestamp, and a reader
// writes the newest value back.
func (cl client) onQueryReply(in engine.Input, m queryReply, fx *engine.Effects) client {
	if !cl.shouldCountReply(querying, in.From, m.Op, fx) {
		return cl
	}
	cl.replies |= cl.c.servers.Bit(in.From)
	cl.best = ballot.Highest(cl.best, m.Held)
	if !cl.c.readQuorum.Has(cl.replies) {
		fx.Why("count-report", members.Count(cl.replies, cl.c.readQuorum), formatStamped(m.Held), string(in.From))
		return cl
	}
	cl.markQuorum(in.Self, fx)
	switch {
	case cl.isWrite:
		return cl.stampAndUpdate(in.Self, "stamp", fx)
	case !cl.best.Cast():
		fx.Why("read-nothing", cl.c.servers.Names(cl.replies))
		return cl.respond(Nothing, fx)
	case !cl.c.writeBack:
		fx.Why("read-at-once", cl.best.Value, cl.best.Ballot.String(), cl.c.servers.Names(cl.replies))
		return cl.respond(cl.best.Value, fx)
	}
	fx.Why("write-back", cl.best.Value, cl.best.Ballot.String(), cl.c.servers.Names(cl.replies))
	return cl.sendUpdate(fx)
}

// shouldCountReply reports whether a reply belongs to the current operation and phase and is the
// server's first. If not, it narrates why.
func (cl client) shouldCountReply(p phase, from engine.NodeID, op string, fx *engine.Effects) bool {
	switch {
	case cl.op != op || cl.phase != p:
		fx.Why("late-reply", string(from), op)
		return false
	case cl.replies&cl.c.servers.Bit(from) != 0:
		fx.Why("repeated-reply", string(from), op)
		return false
	}
	return true
}

// stampAndUpdate persists a timestamp above all that the writer knows, and sends the value with it.
func (cl client) stampAndUpdate(self engine.NodeID, rule string, fx *engine.Effects) client {
	cl.lastStamp = Stamp{Round: max(cl.lastStamp.Round, cl.best.Ballot.Round) + 1, By: self}
	fx.Why(rule, cl.value, cl.lastStamp.String(), formatStamped(cl.best), formatStamp(cl.best))
	fx.Fact(factWrites, cl.lastStamp.String(), cl.value)
	cl.best = Stamped{Ballot: cl.lastStamp, Value: cl.value}
	return cl.sendUpdate(fx)
}

// sendUpdate starts the update phase with the value in best.
func (cl client) sendUpdate(fx *engine.Effects) client {
	cl.phase, cl.replies = updating, 0
	fx.Broadcast(cl.c.servers, update{cl.op, cl.best})
	return cl
}

// onAck completes the operation once a write quorum has acknowledged. Every later read quorum
// intersects it.
func (cl client) onAck(self, from engine.NodeID, m ack, fx *engine.Effects) client {
	if !cl.shouldCountReply(updating, from, m.Op, fx) {
		return cl
	}
	cl.replies |= cl.c.servers.Bit(from)
	if !cl.c.writeQuorum.Has(cl.replies) {
		fx.Why("count-ack", members.Count(cl.replies, cl.c.writeQuorum), cl.best.Value, string(from))
		return cl
	}
	cl.markQuorum(self, fx)
	fx.Why(cl.opName()+"-done", cl.best.Value, cl.best.Ballot.String(), cl.c.servers.Names(cl.replies))
	return cl.respond(cl.best.Value, fx)
}

// markQuorum shows the servers that have replied as a read or a write quorum. A read is compared with
// the write that it found, or whose quorum it missed altogether; with any other it was concurrent.
func (cl client) markQuorum(self engine.NodeID, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}
	q := engine.Quorum{Name: "write", Value: cl.best.Value, Tint: engine.Tint{By: cl.best.Ballot.By}}
	for _, id := range cl.c.servers {
		if cl.replies&cl.c.servers.Bit(id) != 0 {
			q.Nodes = append(q.Nodes, id)
		}
	}
	if cl.phase == querying {
		q.Name, q.Reads, q.Tint = "read", true, engine.Tint{By: self}
		q.Follows = func(write engine.Quorum) bool {
			meets := slices.ContainsFunc(write.Nodes, func(id engine.NodeID) bool { return cl.replies&cl.c.servers.Bit(id) != 0 })
			return !meets || write.Value == cl.best.Value
		}
	}
	fx.Formed(q)
}

// respond completes the operation successfully with the given value.
func (cl client) respond(text string, fx *engine.Effects) client {
	if !cl.isWrite {
		fx.Fact(factRead, cl.best.Ballot.String(), text)
	}
	fx.Return(cl.op, engine.OK, text, cl.best.Ballot.String())
	cl.lastResponse = cl.opName() + " " + text
	return cl.becomeIdle(fx)
}

// onGiveUpTimer abandons the operation. A read, or a write that has not sent its value, has failed;
// the outcome of a write that has sent it is unknown.
func (cl client) onGiveUpTimer(fx *engine.Effects) client {
	rule, outcome := "give-up", engine.Failed
	if cl.isWrite && cl.phase == updating {
		rule, outcome = "give-up-unknown", engine.Unknown
	}
	fx.Why(rule, cl.opName())
	fx.Return(cl.op, outcome, "", "")
	cl.lastResponse = cl.opName() + " " + outcome.String()
	return cl.becomeIdle(fx)
}

// becomeIdle clears the operation and its timer.
func (cl client) becomeIdle(fx *engine.Effects) client {
	cl.op, cl.value, cl.phase, cl.replies, cl.best = "", "", idle, 0, Stamped{}
	fx.Disarm(giveUpTimer)
	return cl
}

// phaseQuorum returns the quorum system of the current phase.
func (cl client) phaseQuorum() sets.System {
	if cl.phase == querying {
		return cl.c.readQuorum
	}
	return cl.c.writeQuorum
}

var _ engine.Renamer = client{}

// Rename implements [engine.Renamer].
func (cl client) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	cl.replies = cl.c.servers.Rename(cl.replies, to)
	return cl
}
