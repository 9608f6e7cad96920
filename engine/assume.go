package engine

import (
	"slices"
	"strconv"
	"strings"

	"synod/internal/prose"
)

// startLineSeparator separates the start lines of one assumption.
const startLineSeparator = "; "

// Late reports whether c is an Assume choice that injects a late copy of a message, as opposed to
// one that replaces a node's state.
func (c Choice) Late() bool { return c.Verb == Assume && c.To != "" }

// assumedStep is a linked list of the Assume steps of a run, newest first. It is for display only
// and does not affect state equality.
type assumedStep struct {
	step int
	prev *assumedStep
}

// Assumed returns the numbers of the Assume steps that led to this state, in order.
func (w *World) Assumed() (steps []int) {
	for a := w.assumed; a != nil; a = a.prev {
		steps = append(steps, a.step)
	}
	slices.Reverse(steps)
	return steps
}

// Resting describes the assumptions that a verdict about this state depends on, such as "the
// assumption in step 3". It returns "" if there are none.
func (w *World) Resting() string {
	steps := w.Assumed()
	switch len(steps) {
	case 0:
		return ""
	case 1:
		return "the assumption in step " + strconv.Itoa(steps[0])
	}
	return "the assumptions in steps " + prose.JoinFunc(steps, ", ", strconv.Itoa)
}

// sentLog is a linked list of the messages that each step sent, newest first. An Assume choice may
// inject a late copy of any of them.
type sentLog struct {
	messages []*Message
	prev     *sentLog
}

// findSentMessage returns the message that c names among all messages sent in this run, whether or
// not it is still in flight. c may omit what is unambiguous.
func (w *World) findSentMessage(c Choice) (*Message, error) {
	if w.sys.cfg.Network == SentSet {
		return nil, refusalf(c, "on this network a sent message can be delivered at any time; write deliver")
	}
	var sent []Envelope
	for p := w.sent; p != nil; p = p.prev {
		for _, m := range p.messages {
			sent = append(sent, Envelope{Message: m})
		}
	}
	slices.Reverse(sent)
	past := *w
	past.flight = newMessageQueue(Bag, sent)
	return past.findMessage(c)
}

// resolveAssume returns the complete form of an Assume choice, or an error if it is invalid.
func (w *World) resolveAssume(c Choice) (Choice, error) {
	if c.Late() {
		m, err := w.findSentMessage(c)
		if err != nil {
			return c, err
		}
		return m.Choice(Assume), nil
	}
	_, err := w.sys.buildAssumedSetup(c, w)
	return c, err
}

// checkAssume returns an error if an Assume choice refers to something that the system does not
// have.
func (sys *System) checkAssume(c Choice) error {
	if c.Late() {
		return sys.checkMessage(c)
	}
	_, err := sys.buildAssumedSetup(c, nil)
	return err
}

// buildAssumedSetup builds the protocol again with the assumption's start lines. w may be nil.
func (sys *System) buildAssumedSetup(c Choice, w *World) (setup Setup, err error) {
	cfg := sys.cfg
	cfg.Start, cfg.AssumedIn = nil, w
	if c.Key != Wiped {
		for line := range strings.SplitSeq(c.Key, strings.TrimSpace(startLineSeparator)) {
			cfg.Start = append(cfg.Start, string(c.From)+" "+strings.TrimSpace(line))
		}
		if err := sys.checkNode(c, c.From); err != nil {
			return setup, err
		}
	} else if _, err := sys.lookupHost(c, HostID(c.From)); err != nil {
		return setup, err
	}
	if setup, err = sys.declared.Build(cfg); err != nil {
		return setup, refusalf(c, "%s", err)
	}
	return setup, nil
}

// applyAssume injects a late copy of a message, wipes a host or replaces a node's state.
func (s *Step) applyAssume(c Choice) error {
	s.assumed = true
	if c.Late() {
		m, err := s.From.findSentMessage(c)
		if err == nil {
			s.Taken, s.Sent = m, append(s.Sent, m)
		}
		return err
	}
	setup, err := s.From.sys.buildAssumedSetup(c, s.From)
	if err != nil {
		return err
	}
	s.advanceClocksPast(max(setup.Stamped, s.From.sys.setup.Stamped))
	if c.Key == Wiped {
		s.wipeHost(&setup, s.From.sys.HostIndex(c.From))
	} else {
		s.replaceNode(&setup, s.From.sys.byNode[c.From])
		s.recorded = append(s.recorded, setup.Facts...)
		s.history = s.history.withAssumedValues(&setup)
	}
	s.adaptNodes(&setup)
	return nil
}

// adaptNodes applies [Setup.Adapt] to every node.
func (s *Step) adaptNodes(setup *Setup) {
	if setup.Adapt == nil {
		return
	}
	for n, spec := range s.From.sys.nodes {
		s.fx.reset(spec.ID)
		sl := s.currentSlot(n)
		if adapted := setup.Adapt(s.From.slots[n].node, sl.node, &s.fx); adapted != nil {
			sl.node = adapted
			s.setSlot(n, sl)
		}
	}
}

// advanceClocksPast advances all clocks by the same amount until each reads more than stamped,
// because a node with an assumed state may not remember having issued that timestamp.
func (s *Step) advanceClocksPast(stamped int64) {
	var ticks int64
	for _, h := range s.From.hosts {
		ticks = max(ticks, stamped+1-h.clock)
	}
	if stamped == 0 || ticks == 0 {
		return
	}
	for h := range s.From.hosts {
		next := s.currentHost(h)
		next.clock += ticks
		s.setHost(h, next)
	}
}

// wipeHost takes a host down and resets its nodes to their initial state.
func (s *Step) wipeHost(setup *Setup, host int) {
	w := s.From
	s.setHost(host, hostState{down: true, loss: Wiped, clock: s.currentHost(host).clock})
	for _, n := range w.sys.nodesOn[host] {
		s.replaceNode(setup, n)
	}
	if w.sys.cfg.Network == Fifo {
		s.purgedHost = host
	}
}

// replaceNode gives node n the state that it has in setup, or what a crash leaves of that state if
// its host is down. A pending operation of the node ends as Unknown.
func (s *Step) replaceNode(setup *Setup, n int) {
	w, id := s.From, s.From.sys.nodes[n].ID
	spec := setup.Nodes[slices.IndexFunc(setup.Nodes, func(o NodeSpec) bool { return o.ID == id })]
	next := slot{node: spec.Node, calls: w.slots[n].calls}
	if s.currentHost(w.sys.hostOf[n]).down {
		next.node = next.node.Step(Input{Kind: Crash, Self: id, Loss: Volatile, Now: s.nodeClock(n)}, &Effects{})
	} else {
		for _, name := range spec.Arm {
			next.timers = setTimer(next.timers, timerChange{name: name, at: anyTime})
		}
	}
	s.setSlot(n, next)
	if op := w.history.Pending(id); op != nil {
		s.results = append(s.results, clientEvent{op: op.ID, outcome: Unknown})
	}
}

// withAssumedValues returns a history in which clients may also observe the register values and
// open operations of an assumed state.
func (h History) withAssumedValues(setup *Setup) History {
	start := &Setup{First: slices.Clone(h.First()), Open: slices.Concat(h.Open(), setup.Open), Facts: setup.Facts}
	if h.start != nil { // the facts are only for display; see World.isUserWord
		start.Facts = slices.Concat(h.start.Facts, setup.Facts)
	}
	for _, f := range setup.First {
		if !slices.ContainsFunc(start.First, func(g First) bool { return g.Key == f.Key && g.Value == f.Value }) {
			start.First = append(start.First, First{Key: f.Key, Value: f.Value, Assumed: true})
		}
	}
	h.start = start
	return h
}
