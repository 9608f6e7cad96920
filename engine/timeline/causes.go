package timeline

import (
	"slices"
)

// Causes computes Lamport's happened-before relation for one run. An event happened before another
// if both occurred at one host in that order, if it sent the message that the other consumed, or by
// transitivity. The zero value is ready to use.
type Causes struct {
	line     []*Point
	events   []Event // by step
	last     []int   // by host: the step of its latest event
	coneStep int     // the step that the cached cone belongs to
	cone     []Relation
}

// Event is the causal information about one step.
type Event struct {
	Host   int   // index of the host where it occurred; -1 for a network event
	Before int   // the previous step at that host, or 0
	Sent   int   // the step that sent or duplicated its message, or 0
	Clock  []int // the vector clock: for each host, the number of its events up to and including this one in causal order
}

// Relation is the causal relation of an event to a reference event.
type Relation uint8

// The relations. Two events are Concurrent if neither happened before the other.
const (
	Concurrent Relation = iota
	Past                // it happened before the reference event
	Same
	Future // the reference event happened before it
)

// Follow makes line the run that c describes. It reuses the results for the prefix shared with the
// previous run.
func (c *Causes) Follow(line []*Point) {
	shared := min(len(c.line), len(line))
	for shared > 0 && c.line[shared-1] != line[shared-1] {
		shared--
	}
	if shared == len(line) && shared == len(c.line) {
		return
	}
	c.truncate(shared, len(line[0].State().System().Hosts()))
	c.line = append(c.line[:shared], line[shared:]...)
	for i := shared; i < len(line); i++ {
		c.events = append(c.events, c.newEvent(line[i]))
		if h := c.events[i].Host; h >= 0 {
			c.last[h] = i
		}
	}
}

// truncate drops all but the first keep events.
func (c *Causes) truncate(keep, hosts int) {
	if keep == 0 {
		c.last = make([]int, hosts)
	}
	for h := range c.last {
		for c.last[h] >= keep && c.last[h] > 0 {
			c.last[h] = c.events[c.last[h]].Before
		}
	}
	c.events = c.events[:keep]
	c.cone = c.cone[:0]
}

// newEvent returns the event for p. All earlier events must be known.
func (c *Causes) newEvent(p *Point) Event {
	e := Event{Host: -1}
	if p.Parent == nil {
		return e
	}
	if p.Choice.Verb.OfMessage() {
		e.Sent = max(0, p.Parent.State().SentAt(p.Choice))
	}
	if h := p.State().System().ActsOn(p.Choice); h >= 0 {
		e.Host, e.Before = h, c.last[h]
	}
	e.Clock = c.vectorClock(e)
	return e
}

// vectorClock merges the clocks of e's two predecessors and increments the entry of its host. A
// network event inherits the clock of the send.
func (c *Causes) vectorClock(e Event) []int {
	sent := c.events[e.Sent].Clock
	if e.Host < 0 {
		return sent
	}
	out := make([]int, len(c.last))
	copy(out, c.events[e.Before].Clock)
	for h, n := range sent {
		out[h] = max(out[h], n)
	}
	out[e.Host]++
	return out
}

// Event returns the event of a step of the run.
func (c *Causes) Event(step int) *Event { return &c.events[step] }

// Cone returns the relation of each step of the run to the given step. The result is valid until
// the next call on c, and must not be modified.
func (c *Causes) Cone(step int) []Relation {
	if len(c.cone) == len(c.events) && c.coneStep == step {
		return c.cone
	}
	c.coneStep, c.cone = step, slices.Grow(c.cone[:0], len(c.events))[:len(c.events)]
	clear(c.cone)
	c.cone[step] = Same
	for i := step; i > 0; i-- {
		if e := &c.events[i]; c.cone[i] != Concurrent {
			c.cone[e.Before] = max(c.cone[e.Before], Past)
			c.cone[e.Sent] = max(c.cone[e.Sent], Past)
		}
	}
	c.cone[0] = Past
	if step == 0 {
		c.cone[0] = Same
	}
	for i := step + 1; i < len(c.events); i++ {
		if e := &c.events[i]; step == 0 || c.cone[e.Before] >= Same || c.cone[e.Sent] >= Same {
			c.cone[i] = Future
		}
	}
	return c.cone
}

// Chain returns a causal path of steps between two steps, inclusive. Each step is at the same host
// as its predecessor or consumes its message. It returns nil if from is the start or did not happen
// before to.
func (c *Causes) Chain(from, to int) []int {
	cone := c.Cone(from)
	if from >= to || cone[to] != Future || from == 0 {
		return nil
	}
	path := []int{to}
	for at := to; at != from; {
		e := &c.events[at]
		at = e.Before
		if cone[e.Sent] >= Same {
			at = e.Sent
		}
		path = append(path, at)
	}
	slices.Reverse(path)
	return path
}
