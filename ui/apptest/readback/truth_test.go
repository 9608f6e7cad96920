package readback

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
)

// This file knows what has really happened. A name is always that of a host on the screen: A for dev1, S2 for its acceptor.

// truth is the run up to a step.
type truth struct {
	*engine.World
	line  []*timeline.Point
	steps []*engine.Step // by step number
	facts []engine.Fact  // in order

	sent, arrived, dropped, inFlight messages // in order
}

func newTruth(r *faultyRun) *truth {
	t := &truth{World: r.cursor().World, line: r.cursor().Line(), steps: []*engine.Step{nil}}
	for _, p := range t.line[1:] {
		if r.explained[p] == nil {
			r.explained[p] = p.Explain()
		}
		t.addStep(r.explained[p], p.Step)
	}

	for _, m := range t.Flight() {
		t.inFlight = append(t.inFlight, t.newMessages(0, m.Message)...)
	}
	return t
}

func (t *truth) addStep(step *engine.Step, n int) {
	t.steps = append(t.steps, step)
	t.facts = append(t.facts, step.Facts...)

	switch step.Choice.Verb {
	case engine.DeliverMsg:
		t.arrived = append(t.arrived, t.newMessages(n, step.Taken)...)
	case engine.DropMsg:
		t.dropped = append(t.dropped, t.newMessages(n, step.Taken)...)
	}
	t.arrived = append(t.arrived, t.newMessages(n, step.Local...)...)
	t.sent = append(t.sent, t.newMessages(n, slices.Concat(step.Sent, step.Local)...)...)
}

// message is a message between named hosts, and the step in which it was sent, delivered or dropped.
type message struct {
	*engine.Message
	from, to string
	step     int
}

type messages []message

func (t *truth) newMessages(step int, list ...*engine.Message) (named messages) {
	for _, m := range list {
		named = append(named, message{m, t.nameOf(m.From), t.nameOf(m.To), step})
	}
	return named
}

func (ms messages) where(passes func(message) bool) (found messages) {
	for _, m := range ms {
		if passes(m) {
			found = append(found, m)
		}
	}
	return found
}

// of returns the messages of a ballot, term or request that have one of the kinds.
func (ms messages) of(key string, kinds ...string) messages {
	return ms.where(func(m message) bool { return m.Key == key && slices.Contains(kinds, m.Kind) })
}

func (ms messages) from(name string) messages {
	return ms.where(func(m message) bool { return m.from == name })
}

func (ms messages) to(name string) messages {
	return ms.where(func(m message) bool { return m.to == name })
}

// carry reports whether any of the messages has a text.
func (ms messages) carry(text string) bool {
	return slices.ContainsFunc(ms, func(m message) bool { return strings.Contains(m.Text, text) })
}

// senders returns each sender once, in order.
func (ms messages) senders() (names []string) {
	for _, m := range ms {
		if !slices.Contains(names, m.from) {
			names = append(names, m.from)
		}
	}
	return names
}

func idOf(name string) engine.NodeID {
	if len(name) == 1 {
		return engine.NodeID("dev" + strconv.Itoa(int(name[0]-'A')+1))
	}
	return engine.NodeID(name)
}

func (t *truth) nameOf(id engine.NodeID) string {
	host := string(t.System().Hosts()[t.System().HostIndex(id)])
	if digit, isReplica := strings.CutPrefix(host, "dev"); isReplica {
		return string(rune('A' + digit[0] - '1'))
	}
	return host
}

func isClient(name string) bool { return has(name, `^c\d$`) }

func isServerHost(host engine.HostID) bool { return !isClient(string(host)) }

// fields returns the fields of all the nodes on a host.
func (t *truth) fields(name string) (fields []engine.Field) {
	for _, node := range t.System().NodesOn(engine.HostID(idOf(name))) {
		fields = append(fields, t.Node(node).Fields()...)
	}
	return fields
}

// field returns the text of a host's field, or "".
func (t *truth) field(name, id string) string {
	for _, f := range t.fields(name) {
		if f.ID == id {
			return f.Text
		}
	}
	return ""
}

// voters returns the acceptors, replicas or servers that pass a test, or all of them if that is nil.
func (t *truth) voters(passes func(name string) bool) (names []string) {
	for _, host := range t.System().Hosts() {
		name := t.nameOf(engine.NodeID(host))
		isVoter := !strings.ContainsAny(name, "cPL") // no client, proposer or learner
		if isVoter && (passes == nil || passes(name)) {
			names = append(names, name)
		}
	}
	return names
}

func (t *truth) majority() int { return len(t.voters(nil))/2 + 1 }

func (t *truth) isUp(name string) bool { return t.Up(idOf(name)) }

func (t *truth) isCut(from, to string) bool {
	return t.Cut(engine.HostID(idOf(from)), engine.HostID(idOf(to)))
}

// reachableFrom returns the voters that are up and linked to a host.
func (t *truth) reachableFrom(from string) []string {
	return t.voters(func(name string) bool { return t.isUp(name) && t.Connected(idOf(from), idOf(name)) })
}

// countLargestGroup returns the most voters that any of them can reach.
func (t *truth) countLargestGroup() (most int) {
	for _, name := range t.voters(t.isUp) {
		most = max(most, len(t.reachableFrom(name)))
	}
	return most
}

// factsOf returns the facts of a kind. An empty key matches all.
func (t *truth) factsOf(kind, key string) (facts []engine.Fact) {
	for _, f := range t.facts {
		if f.Kind == kind && (key == "" || f.Key == key) {
			facts = append(facts, f)
		}
	}
	return facts
}

// requestOf returns the request that has a value, or one with an empty key.
func (t *truth) requestOf(value string) *engine.Op {
	for op := range t.History().Recent() {
		if slices.Contains(op.Args, value) {
			return op
		}
	}
	return &engine.Op{Args: []string{""}}
}

func (t *truth) anyRequest(passes func(op *engine.Op) bool) bool {
	return slices.ContainsFunc(t.History().Ops(), passes)
}
