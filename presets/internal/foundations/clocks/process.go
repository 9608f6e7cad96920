package clocks

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
)

// vector counts the events of each process.
type vector []int

func (v vector) String() string { return strings.ReplaceAll(fmt.Sprint([]int(v)), " ", ",") }

const kindMessage = "message"

// message carries the timestamps of the event that sent it. That event is its key.
type message struct {
	event   string
	lamport int
	vector  vector
	number  int // among the messages from its sender to its receiver, from 1
}

func (message) Kind() string   { return kindMessage }
func (m message) Key() string  { return m.event }
func (m message) Text() string { return fmt.Sprint(m.lamport, " ", m.vector) }

// inbox records which messages of one sender have arrived, so that a duplicate is no event.
type inbox struct {
	upTo  int   // all messages up to this number
	later []int // the numbers of the others, ascending
}

func (in inbox) has(number int) bool { return number <= in.upTo || slices.Contains(in.later, number) }

func (in inbox) with(number int) inbox {
	in.later = append(slices.Clone(in.later), number)
	slices.Sort(in.later)
	for len(in.later) > 0 && in.later[0] == in.upTo+1 {
		in.upTo, in.later = in.upTo+1, in.later[1:]
	}
	return inbox{in.upTo, append([]int(nil), in.later...)} // nil if empty, so that equal inboxes encode alike
}

// process has both clocks on disk, so a crash takes nothing.
type process struct {
	*group  `state:"-"`
	index   int `state:"-"`
	lamport int
	vector  vector
	sent    []int   // by receiver: the number of messages
	inboxes []inbox // by sender
}

func (p process) AppendTo(b []byte) []byte { return engine.AppendState(b, p) }

func (p process) Fields() []engine.Field {
	return []engine.Field{
		{ID: "lamport", Text: strconv.Itoa(p.lamport), Durable: true},
		{ID: "vector", Text: p.vector.String(), Durable: true},
	}
}

func (p process) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return p.onCall(in.Op, fx)
	case engine.Deliver:
		return p.onMessage(slices.Index(p.ids, in.From), in.Body.(message), fx)
	case engine.Crash:
		fx.Why("crash")
	case engine.Restart:
		fx.Why("restart", strconv.Itoa(p.lamport))
	}
	return p
}

// lastEvent returns the name of the process's latest event.
func (p process) lastEvent() string { return string(p.ids[p.index]) + strconv.Itoa(p.vector[p.index]) }

// tick counts an event, and records its timestamps.
func (p process) tick(fx *engine.Effects) process {
	p.vector = slices.Clone(p.vector)
	p.vector[p.index]++
	p.lamport++
	fx.Fact(factLamport, p.lastEvent(), strconv.Itoa(p.lamport))
	fx.Fact(factVector, p.lastEvent(), p.vector.String())
	return p
}

func (p process) onCall(op engine.Op, fx *engine.Effects) process {
	p = p.tick(fx)
	if op.Name == "send" {
		fx.Why("send", p.lastEvent(), strconv.Itoa(p.lamport), op.Args[0])
		to := slices.Index(p.ids, engine.NodeID(op.Args[0]))
		p.sent = slices.Clone(p.sent)
		p.sent[to]++
		fx.Send(p.ids[to], message{p.lastEvent(), p.lamport, p.vector, p.sent[to]})
	} else {
		fx.Why("local", p.lastEvent(), strconv.Itoa(p.lamport))
	}
	fx.Return(op.ID, engine.OK, "", "")
	return p
}

// onMessage raises both clocks to those of the message, and then counts the receive.
func (p process) onMessage(from int, m message, fx *engine.Effects) process {
	if p.inboxes[from].has(m.number) {
		fx.Why("duplicate", m.event)
		return p
	}
	p.inboxes = slices.Clone(p.inboxes)
	p.inboxes[from] = p.inboxes[from].with(m.number)
	before, rule := p.lamport, "take-maximum"
	if p.takeMaximum {
		p.lamport, rule = max(p.lamport, m.lamport), "receive"
	}
	p.vector = slices.Clone(p.vector)
	for i, count := range m.vector {
		p.vector[i] = max(p.vector[i], count)
	}
	p = p.tick(fx)
	fx.Why(rule, p.lastEvent(), strconv.Itoa(p.lamport), m.event, strconv.Itoa(m.lamport), strconv.Itoa(before))
	fx.Fact(factReceived, m.event, strconv.Itoa(p.lamport))
	return p
}
