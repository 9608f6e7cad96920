package engine

import (
	"slices"
	"strconv"
	"strings"
)

// Effects collects the side effects that a node requests in Step: messages, timers, facts and
// responses. The engine performs them after Step returns. The zero value is ready to use in a unit
// test; see [Effects.Lines].
type Effects struct {
	explain bool
	self    NodeID
	sends   []send
	timers  []timerChange
	rearms  []nodeTimer
	facts   []Fact
	results []clientEvent
	calls   []string // each is an operation name followed by its arguments
	whys    []Why
	quorums []Quorum
	refused string // the reason given to Refuse, or ""
	ahead   bool   // see Ahead
	mutated bool   // see MarkMutated
}

type send struct {
	to   NodeID
	body Body
}

type timerChange struct {
	name string
	at   int64 // anyTime, or a reading of the host's clock
	off  bool
}

// nodeTimer identifies a timer in the system.
type nodeTimer struct {
	node NodeID
	name string
}

// clientEvent is a change to the client history: the response to an operation or, if callName is
// set, the start of an operation that a node calls on itself.
type clientEvent struct {
	op       string
	outcome  Outcome
	value    string // the response, or the space-separated arguments of a call
	detail   string
	callName string // the name of the operation that starts
	client   NodeID
}

// anyTime is the deadline of a timer that may fire at any time.
const anyTime = -1

// Send sends a message to one node. A message to a node on the same host is delivered within the
// same step; any other goes into flight.
func (fx *Effects) Send(to NodeID, body Body) { fx.sends = append(fx.sends, send{to, body}) }

// Broadcast sends the same message to each of the nodes, in order.
func (fx *Effects) Broadcast(to []NodeID, body Body) {
	for _, id := range to {
		fx.Send(id, body)
	}
}

// Arm sets a timer that may fire at any time. Arming a timer that is already armed only changes its
// deadline. A timer is disarmed when it fires and when its host crashes.
func (fx *Effects) Arm(name string) {
	fx.timers = append(fx.timers, timerChange{name: name, at: anyTime})
}

// ArmAt sets a timer that may fire once the host's clock reads at least t. The node's role must set
// Role.Clock.
func (fx *Effects) ArmAt(name string, t int64) {
	fx.timers = append(fx.timers, timerChange{name: name, at: t})
}

// Rearm restarts the countdown of an armed timer in simulated time, as a heartbeat does to an
// election timeout. It neither arms the timer nor changes the state, so searches ignore it.
func (fx *Effects) Rearm(name string) { fx.rearms = append(fx.rearms, nodeTimer{fx.self, name}) }

// Disarm cancels a timer, if it is armed.
func (fx *Effects) Disarm(name string) {
	fx.Rearm(name) // in case the step arms it again
	fx.timers = append(fx.timers, timerChange{name: name, off: true})
}

// Fact records an event for properties to check, such as a vote. Nodes never read facts.
func (fx *Effects) Fact(kind, key, value string) {
	fx.facts = append(fx.facts, Fact{Kind: kind, Node: fx.self, Key: key, Value: value})
}

// Return completes the client operation with ID op. Value is the response that the client sees;
// detail is visible only to properties and the UI, such as a version or a ballot. It has no effect
// if the operation is not pending.
func (fx *Effects) Return(op string, outcome Outcome, value, detail string) {
	fx.results = append(fx.results, clientEvent{op: op, outcome: outcome, value: value, detail: detail})
}

// Call starts a client operation on the node itself, within the same step: the node gets a Call
// input as if from outside. An operation that is still pending ends as Unknown. Use it for clients
// that run a fixed sequence of operations, where the model checker has no choice to make.
func (fx *Effects) Call(name string, args ...string) {
	fx.calls = append(fx.calls, strings.Join(append([]string{name}, args...), " "))
}

// Sent returns the messages that were requested, in order. It is for unit tests of a Step.
func (fx *Effects) Sent() []Message {
	var all []Message
	for _, s := range fx.sends {
		all = append(all, Message{From: fx.self, To: s.to, Body: s.body, Kind: s.body.Kind(), Key: s.body.Key(), Text: s.body.Text()})
	}
	return all
}

// Lines returns one line per requested effect, grouped by type: "send K ask", "arm retry", "disarm
// retry", "fact granted c1", "return c1.1 ok locked", "call lock". It is for unit tests of a Step.
func (fx *Effects) Lines() (lines []string) {
	add := func(words ...string) {
		lines = append(lines, strings.Join(slices.DeleteFunc(words, func(w string) bool { return w == "" }), " "))
	}
	for _, m := range fx.Sent() {
		add("send", string(m.To)+m.Choice(DeliverMsg).formatMessage())
	}
	for _, t := range fx.timers {
		switch {
		case t.off:
			add("disarm", t.name)
		case t.at != anyTime:
			add("arm", t.name, "at", strconv.FormatInt(t.at, 10))
		default:
			add("arm", t.name)
		}
	}
	for _, f := range fx.facts {
		add("fact", f.Kind, f.Key, f.Value)
	}
	for _, r := range fx.results {
		add("return", r.op, r.outcome.String(), r.value, r.detail)
	}
	for _, c := range fx.calls {
		add("call", c)
	}
	return lines
}

// Why records that the node applies a [Rule], with the values for the placeholders {1}, {2}, … in
// its sentences. It does nothing unless the step is being explained.
func (fx *Effects) Why(rule string, args ...string) {
	if fx.explain {
		// Cloning lets args stay on the caller's stack when the step is not explained.
		fx.whys = append(fx.whys, Why{Rule: rule, Node: fx.self, Args: slices.Clone(args)})
	}
}

// Because adds evidence to the rule of the preceding call of Why: what the node compared, which replies
// it counted, or what broke a tie. Views quote it rather than infer a reason from the outcome. It is not
// part of the state. Call it only if [Effects.Explaining], so that a search does not allocate the value.
func (fx *Effects) Because(evidence any) {
	if n := len(fx.whys); n > 0 {
		fx.whys[n-1].Evidence = evidence
	}
}

// Explaining reports whether calls of Why are recorded. Use it to skip building costly arguments,
// never to change what the node does.
func (fx *Effects) Explaining() bool { return fx.explain }

// reset prepares fx for the next input of a node. Rules, quorums and rearmed timers
// accumulate over the whole step.
func (fx *Effects) reset(self NodeID) {
	fx.self = self
	fx.sends = fx.sends[:0]
	fx.timers = fx.timers[:0]
	fx.facts = fx.facts[:0]
	fx.results = fx.results[:0]
	fx.calls = fx.calls[:0]
	fx.refused = ""
}

// Refuse rejects the step with a reason, for example because an external program is unavailable. No
// part of the step takes effect.
func (fx *Effects) Refuse(why string) { fx.refused = why }

// Ahead reports whether the step is only a preview; see [World.Foresee]. A node should then refuse
// work that is slow.
func (fx *Effects) Ahead() bool { return fx.ahead }
