package primarybackup

import (
	"fmt"
	"slices"
	"strconv"

	"synod/engine"
	"synod/internal/consistency/conflict"
	"synod/internal/prose"
	"synod/internal/usertext"
)

// client is a user of the log. It caches the last configuration that it received and sends requests
// to that leader. All of its state is volatile.
type client struct {
	*settings
	id         engine.NodeID
	conf       config
	pending    pendingCall
	lastResult string  // the last response, for display
	unacked    entries // in a steady group, the records whose appends have an unknown outcome, oldest first

	// consumed is the position that Kafka stores for a consumer, so it outlives a crash. Only a steady client's
	// steps depend on it, so it is no part of another's encoded state.
	consumed fetchPosition
}

// pendingCall is the operation that a client is waiting for. The zero value means none.
type pendingCall struct {
	id, name, value string // value is the record of an append, or the position of a consume
	via             engine.NodeID
}

const timeoutTimer = "timeout"

// The client operations.
const (
	opAppend  = "append"
	opRead    = "read"
	opConsume = "consume" // a read that continues from an offset
	opLocate  = "locate"
)

// Step implements [engine.Node]. A client has one call pending at a time, and forgets everything in a crash.
func (c client) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return c.onCall(in.Op, fx)
	case engine.Fire:
		return c.onTimeout(fx)
	case engine.Crash:
		return client{settings: c.settings, id: c.id, conf: c.initialConfig(), consumed: c.consumed}
	}

	if !isResponse(in.Body) {
		return c
	}
	if in.Body.Key() != c.pending.id { // it answers an earlier call
		fx.Why("client-late", in.Body.Key())
		return c
	}
	return c.onResponse(in.From, in.Body, fx)
}

// onResponse finishes the pending call with an outcome, a return value, and a detail for the client history.
func (c client) onResponse(from engine.NodeID, response engine.Body, fx *engine.Effects) client {
	switch b := response.(type) {
	case appended:
		return c.onAppended(strconv.Itoa(b.offset), fx)
	case incomplete: // some members keep the record, so a later read may or may not see it
		fx.Why("append-incomplete", c.pending.value, strconv.Itoa(b.offset), string(b.failed))
		return c.finishCall(engine.Unknown, "", "error: "+string(b.failed)+" did not take it", fx)
	case readOK:
		if c.pending.name == opConsume {
			return c.finishConsume(from, b, fx)
		}
		fx.Why("read-done", b.text, string(from))
		return c.finishCall(engine.OK, lastValue(b.log), b.text, fx)
	case located:
		fx.Why("locate-done", b.config.number(), b.config.describe(c.settings), leaderName(b.config.leader),
			c.formatInOrder(b.config.leader, b.config.inSync))
		c.conf = b.config
		return c.finishCall(engine.OK, leaderName(b.config.leader), b.config.describe(c.settings), fx)
	case refused:
		return c.onRefused(from, b, fx)
	}
	return c
}

// onAppended finishes an append that the leader has acknowledged at an offset.
func (c client) onAppended(offset string, fx *engine.Effects) client {
	fx.Why("append-done", c.pending.value, offset)
	detail := offset
	if i := c.indexOfResent(); i >= 0 {
		c.unacked = slices.Concat(c.unacked[:i], c.unacked[i+1:])
		detail = conflict.Resent
	}
	return c.finishCall(engine.OK, "at "+offset, detail, fx)
}

// indexOfResent returns the index of the unacknowledged record that the pending append repeats, or -1.
func (c client) indexOfResent() int {
	return slices.IndexFunc(c.unacked, func(r record) bool { return r.value == c.pending.value })
}

// sendAppend sends the pending append. A record that is resent keeps its origin.
func (c client) sendAppend(fx *engine.Effects) {
	req := clientAppend{id: c.pending.id, value: c.pending.value}
	if i := c.indexOfResent(); i >= 0 {
		req.repeats = c.unacked[i].origin
		effect := "It repeats the sequence number, so that the log does not get"
		if c.inPlace {
			effect = "The leader does not look for repetitions, so the log may get"
		}
		fx.Why("client-resend", req.value, string(c.pending.via), effect)
	} else {
		fx.Why("client-append", req.value, string(c.pending.via))
	}
	fx.Send(c.pending.via, req)
}

// lastValue returns the value of the last record, which is the result of reading the log as a
// register.
func lastValue(log entries) string {
	if len(log) == 0 {
		return "nothing"
	}
	return log[len(log)-1].value
}

func (c client) onCall(op engine.Op, fx *engine.Effects) client {
	value, via, _ := c.parseCall(op.Name, op.Args)
	c.pending = pendingCall{op.ID, op.Name, value, via}
	fx.Arm(timeoutTimer)
	switch op.Name {
	case opAppend:
		c.sendAppend(fx)
	case opRead:
		fx.Why("client-read", string(via), strconv.Itoa(c.conf.epoch))
		fx.Send(via, clientRead{id: op.ID, epoch: c.conf.epoch})
	case opConsume:
		from, _ := parsePosition(value)
		if c.isSteady && from == (fetchPosition{offset: c.consumed.offset}) {
			from = c.consumed
		}
		fx.Why("client-consume", string(via), strconv.Itoa(from.offset))
		fx.Send(via, clientRead{id: op.ID, epoch: c.conf.epoch, hasOffset: true, fetchPosition: from})
	default:
		fx.Why("client-locate", c.conf.number())
		fx.Send(c.authority, locate{op.ID})
	}
	return c
}

// onRefused ends a call that certainly had no effect, and caches the sender's configuration if it
// is newer.
func (c client) onRefused(from engine.NodeID, b refused, fx *engine.Effects) client {
	advice := ""
	if b.why == reasonLeaseOver {
		advice = ". " + string(c.id) + " can ask for a new lease with the request locate"
	}
	fx.Why("client-refused", string(from), b.why, c.pending.name, advice)

	if b.config.isNewerThan(c.conf) {
		c.conf = b.config
	}
	return c.finishCall(engine.Failed, "", b.why, fx)
}

// onTimeout gives up on the call. A read has failed. The outcome of an append is unknown, because
// it may have been applied or still be.
func (c client) onTimeout(fx *engine.Effects) client {
	outcome, rule := engine.Failed, "read-failed"
	if c.pending.name == opAppend {
		outcome, rule = engine.Unknown, "append-unknown"
		if c.isSteady && !c.inPlace {
			rule = "append-kept"
		}
	}
	fx.Why(rule, c.pending.name, c.pending.value, string(c.pending.via), "") // see Revise
	return c.finishCall(outcome, "", "no answer", fx)
}

func (c client) finishCall(outcome engine.Outcome, value, detail string, fx *engine.Effects) client {
	fx.Return(c.pending.id, outcome, value, detail)
	c.lastResult = c.pending.name + ": " + outcome.String()
	if value != "" {
		c.lastResult = c.pending.name + ": " + value
	}
	if c.isSteady && outcome == engine.Unknown && c.indexOfResent() < 0 {
		c.unacked = append(slices.Clip(c.unacked), record{value: c.pending.value, origin: c.pending.id})
	}
	c.pending = pendingCall{}
	fx.Disarm(timeoutTimer)
	return c
}

// parseCall parses the arguments of append VALUE, read or consume OFFSET, each with an optional via NODE, or those
// of locate. The problem is empty if the call is valid.
func (c client) parseCall(name string, args []string) (value string, via engine.NodeID, problem string) {
	via = c.conf.leader
	if name == opAppend || name == opConsume {
		value, args = args[0], args[1:]
	}
	rest, named := engine.SplitVia(args)
	_, isPosition := parsePosition(value)
	switch {
	case name == opConsume && !isPosition:
		return "", "", "'" + value + "' is not an offset; expected a number such as 0"
	case value == "nothing":
		return "", "", "'nothing' is reserved for a read of an empty log; append another value"
	case name == opLocate:
		return "", c.authority, ""
	case len(args) == 0 && via == "":
		return "", "", "the client knows no leader; write via and a member, or call locate first"
	case len(args) == 0:
		return value, via, ""
	case len(rest) > 0 && rest[0] != "via":
		return "", "", "'" + rest[0] + "' is not valid here; expected 'via' and a member"
	case !slices.Contains(c.members, named):
		return "", "", "via must name a member; expected " + usertext.Nearest(string(named), prose.Strings(c.members))
	}
	return value, named, ""
}

// callValidator returns the Refuse hook for the call with the given name.
func callValidator(name string) func(engine.Node, []string) string {
	return func(n engine.Node, args []string) string {
		_, _, problem := n.(client).parseCall(name, args)
		return problem
	}
}

func clientCalls() []engine.CallSpec {
	via := []engine.ArgSpec{{Name: "via", Optional: true}, {Name: "node", Optional: true}}
	members := func(n engine.Node) []engine.NodeID { return n.(client).members }
	return []engine.CallSpec{
		{Name: opAppend, Args: append([]engine.ArgSpec{{Name: "value"}}, via...), Refuse: callValidator(opAppend), Via: members,
			Help: "append a record at the leader that the client knows; via NODE picks another member"},
		{Name: opRead, Args: via, Refuse: callValidator(opRead), Via: members,
			Help: "read the committed records; via NODE picks another member"},
		{Name: opConsume, Args: append([]engine.ArgSpec{{Name: "offset"}}, via...), Refuse: callValidator(opConsume), Via: members,
			Help: "read the next few committed records from an offset, as a Kafka consumer does; 5:1 adds the epoch last read"},
		{Name: opLocate, Help: "ask the authority for the leader and the members in sync"},
	}
}

func (c client) AppendTo(b []byte) []byte {
	b = engine.AppendString(engine.AppendString(c.conf.appendTo(b), c.pending.id), c.pending.name)
	b = engine.AppendString(engine.AppendString(b, c.pending.value), string(c.pending.via))
	if c.isSteady || len(c.unacked) > 0 {
		b = c.unacked.appendTo(b)
	}
	if c.isSteady && c.consumed.offset > 0 {
		b = engine.AppendString(b, c.consumed.String())
	}
	return engine.AppendString(b, c.lastResult)
}

func (c client) Fields() []engine.Field {
	waits, last := "-", "-"
	if c.pending.id != "" {
		waits = fmt.Sprintf("%s at %s", c.pending.name, c.pending.via)
		if c.pending.value != "" {
			waits = fmt.Sprintf("%s %s at %s", c.pending.name, c.pending.value, c.pending.via)
		}
	}
	if c.lastResult != "" {
		last = c.lastResult
	}
	return []engine.Field{
		{ID: "waits", Text: waits},
		{ID: "told", Text: last},
		{ID: "knows", Text: leaderName(c.conf.leader) + " leads " + c.conf.number()},
	}
}
