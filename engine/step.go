package engine

import (
	"fmt"
	"slices"
	"strings"
)

// Step is the effect of one choice on a state, computed by [World.Try] without building the next
// state. [Step.World] builds it. A Step can be reused for many calls of Try to avoid allocations.
type Step struct {
	// Explain, if set before Try, makes it record Whys and Quorums.
	Explain bool

	From   *World
	Choice Choice     // in its complete form
	Taken  *Message   // the message that was delivered, dropped or duplicated
	Sent   []*Message // messages that went into flight
	Local  []*Message // messages within one host, delivered in this step
	Facts  []Fact     // new facts; a derived fact follows its premise
	Whys   []Why      // the rules applied, in order
	// Quorums are the quorums that formed in this step. They are recorded only with Explain.
	Quorums []Quorum

	fp           uint64 // the fingerprint without the deferred hashes
	longFacts    *longFact
	known        Facts // the facts of From and, once recordFact has extended it, of the step
	changed      []slotChange
	removesTaken bool // Taken leaves the network
	assumed      bool
	purgedHost   int  // the host whose FIFO links lose their messages, or -1
	hostsChanged bool // newHosts is valid
	newHosts     []hostState
	cutsChanged  bool // newCuts is valid
	newCuts      []cut
	history      History
	returned     bool
	used         budgetUse
	envelopes    []Envelope
	calledNode   int           // the node that a client called, or -1
	selfCalls    int           // number of operations that nodes called on themselves
	results      []clientEvent // responses, self-calls, and operations ended by a crash
	recorded     []Fact        // facts that nodes recorded, including known ones
	fx           Effects
	localQueue   []*Message
	scratch      []byte
}

type slotChange struct {
	node int
	slot slot
}

// maxLocalInputs limits both the messages within a host and the self-calls in one step.
const maxLocalInputs = 1000

// Try computes the effect of c into s, without building the next state or changing w. It returns a
// *Refusal if c is illegal, or if the protocol violates its declaration or panics.
func (w *World) Try(c Choice, s *Step) (err error) {
	s.reset(w, c)
	defer s.recoverPanic(&err)

	if err := s.applyChoice(c); err != nil {
		return err
	}
	s.finishStep()
	return nil
}

// reset prepares s for computing c in w, keeping its buffers.
func (s *Step) reset(w *World, c Choice) {
	*s = Step{
		Explain: s.Explain, From: w, Choice: c, fp: w.fp, purgedHost: -1, calledNode: -1,
		history: w.history, used: w.used, longFacts: w.longFacts, known: w.facts,
		Sent: s.Sent[:0], Local: s.Local[:0], Facts: s.Facts[:0], Whys: s.Whys[:0], Quorums: s.Quorums[:0],
		results: s.results[:0], recorded: s.recorded[:0], changed: s.changed[:0], newHosts: s.newHosts[:0], newCuts: s.newCuts[:0],
		fx: s.fx, localQueue: s.localQueue[:0], scratch: s.scratch, envelopes: s.envelopes,
	}
	s.fx.explain, s.fx.mutated = s.Explain, false
	s.fx.whys = s.fx.whys[:0]
	s.fx.quorums = s.fx.quorums[:0]
	s.fx.rearms = s.fx.rearms[:0]
}

// stepNodeAndDrain passes an input to node n, then delivers messages within its host until none is
// left.
func (s *Step) stepNodeAndDrain(n int, in Input) error {
	if err := s.stepNode(n, in); err != nil {
		return err
	}
	return s.drainLocalQueue()
}

// drainLocalQueue delivers the messages that nodes sent within their own host, including those sent
// meanwhile.
func (s *Step) drainLocalQueue() error {
	for i := 0; i < len(s.localQueue); i++ {
		// A new leader may send itself a message for every slot so far.
		if limit := max(maxLocalInputs, s.From.facts.n); i == limit {
			return refusalf(s.Choice, "its host sends itself more than %d messages", limit)
		}
		m := s.localQueue[i]
		s.Local = append(s.Local, m)
		if err := s.stepNode(m.to, Input{Kind: Deliver, From: m.From, Body: m.Body}); err != nil {
			return err
		}
	}
	s.localQueue = s.localQueue[:0]
	return nil
}

// stepNode calls Step on node n, and validates and records its effects.
func (s *Step) stepNode(n int, in Input) error {
	sys := s.From.sys
	spec := &sys.nodes[n]
	in.Self, in.Now = spec.ID, s.nodeClock(n)
	s.fx.reset(spec.ID)
	sl := s.currentSlot(n)
	sl.node = sl.node.Step(in, &s.fx)
	if s.fx.refused != "" {
		return refusalf(s.Choice, "%s", s.fx.refused)
	}
	if problem := s.describeInvalidEffects(sl.node); problem != "" {
		return refusalf(s.Choice, "%s %s", spec.ID, problem)
	}
	for _, t := range s.fx.timers {
		if !t.off && t.at != anyTime && !sys.roles[n].Clock {
			return refusalf(s.Choice, "%s arms '%s' with a deadline, but its role does not declare that it reads the clock", spec.ID, t.name)
		}
		sl.timers = setTimer(sl.timers, t)
	}
	s.setSlot(n, sl)
	s.results = append(s.results, s.fx.results...)
	s.recorded = append(s.recorded, s.fx.facts...)
	if len(s.fx.calls) == 0 {
		return s.routeMessages(n)
	}
	calls := slices.Clone(s.fx.calls)
	if err := s.routeMessages(n); err != nil {
		return err
	}
	return s.applySelfCalls(n, calls)
}

// nodeClock returns the clock of node n's host, or 0 if its role does not read the clock.
func (s *Step) nodeClock(n int) int64 {
	sys := s.From.sys
	if !sys.roles[n].Clock {
		return 0
	}
	return s.currentHost(sys.hostOf[n]).clock
}

// routeMessages puts the messages that a node sent into flight or, within a host, into the local
// queue.
func (s *Step) routeMessages(from int) error {
	sys := s.From.sys
	for _, out := range s.fx.sends {
		to, ok := sys.byNode[out.to]
		if !ok {
			return refusalf(s.Choice, "%s sends to %s, which does not exist", sys.nodes[from].ID, out.to)
		}
		var m *Message
		m, s.scratch = sys.newMessage(from, to, out.body, s.scratch)
		if !sys.isValidMessage(m) {
			return refusalf(s.Choice, "%s sends %s", sys.nodes[from].ID, sys.describeInvalidMessage(m))
		}
		switch {
		case sys.hostOf[from] == sys.hostOf[to]:
			s.localQueue = append(s.localQueue, m)
		case sys.cfg.Network == SentSet && s.isInFlight(m):
		default:
			s.Sent = append(s.Sent, m)
		}
	}
	return nil
}

func (s *Step) isInFlight(m *Message) bool {
	return s.From.flight.contains(m) || slices.ContainsFunc(s.Sent, m.equal)
}

// recordResult applies a client event to the step's history and fingerprint.
func (s *Step) recordResult(r clientEvent) {
	history, delta, returned := s.history.applyEvent(r)
	s.history, s.fp, s.returned = history, s.fp+delta, s.returned || returned
}

// recordFact adds f and the facts derived from it, unless f is already known.
func (s *Step) recordFact(f Fact) {
	s.known.extend(s.From.facts.n, s.Facts)
	if s.known.Has(f) {
		return
	}
	s.Facts = append(s.Facts, f)
	if len(f.Value) > maxEagerFactBytes {
		s.longFacts = &longFact{fact: f, prev: s.longFacts}
	} else {
		var t uint64
		t, s.scratch = f.hash(s.scratch)
		s.fp += t
	}
	if derive := s.From.sys.setup.Derive; derive != nil {
		derive(s.known, f, s.recordFact)
	}
}

// currentSlot returns the slot of node n, including the changes of the step so far.
func (s *Step) currentSlot(n int) slot {
	for i := range s.changed {
		if s.changed[i].node == n {
			return s.changed[i].slot
		}
	}
	return s.From.slots[n]
}

func (s *Step) setSlot(n int, sl slot) {
	for i := range s.changed {
		if s.changed[i].node == n {
			s.changed[i].slot = sl
			return
		}
	}
	s.changed = append(s.changed, slotChange{n, sl})
}

// currentHost returns the state of host h, including the changes of the step so far.
func (s *Step) currentHost(h int) hostState {
	if s.hostsChanged {
		return s.newHosts[h]
	}
	return s.From.hosts[h]
}

func (s *Step) setHost(h int, next hostState) {
	if !s.hostsChanged {
		s.newHosts, s.hostsChanged = append(s.newHosts[:0], s.From.hosts...), true
	}
	sys := s.From.sys
	s.fp += sys.hashHostState(h, next) - sys.hashHostState(h, s.newHosts[h])
	s.newHosts[h] = next
}

// finishStep applies what the nodes recorded to the history and the facts, and computes the new
// fingerprint.
func (s *Step) finishStep() {
	for _, r := range s.results {
		s.recordResult(r)
	}
	for _, f := range s.recorded {
		s.recordFact(f)
	}

	s.updateFingerprint()
	s.Whys = append(s.Whys, s.fx.whys...)
	s.collectQuorums()
}

// updateFingerprint accounts for the nodes, the network and the fault budget. A fingerprint is the sum of the
// hashes of a state's parts, so only the parts that the step has changed need to be hashed.
func (s *Step) updateFingerprint() {
	w := s.From
	for i := range s.changed {
		c := &s.changed[i]
		s.scratch = c.slot.rehash(c.node, s.scratch)
		s.fp += c.slot.hash - w.slots[c.node].hash
	}

	if w.sys.cfg.Network == Fifo {
		s.fp += s.fifoHashDelta()
	} else {
		for _, m := range s.Sent {
			s.fp += m.hash
		}
		if s.removesTaken {
			s.fp -= s.Taken.hash
		}
	}

	if s.cutsChanged {
		for _, c := range w.cuts {
			s.fp -= hashCut(c)
		}
		for _, c := range s.newCuts {
			s.fp += hashCut(c)
		}
	}

	menu := &w.sys.cfg.Menu
	s.fp += s.used.hash(menu) - w.used.hash(menu)
}

// Fingerprint returns the fingerprint of the state that the step leads to.
func (s *Step) Fingerprint() uint64 {
	fp := s.fp + s.longFacts.hashSum()
	for n := range s.From.slots {
		sl := s.currentSlot(n)
		fp += sl.deferredHash(n)
	}
	return fp
}

// Returned reports whether a client operation ended in the step.
func (s *Step) Returned() bool { return s.returned }

// Rearmed reports whether a timer that is armed both before and after the step starts again: it
// fired, or the node disarmed it or called [Effects.Rearm].
func (s *Step) Rearmed(id NodeID, timer string) bool {
	c := &s.Choice
	return (c.Verb == FireTimer && c.From == id && c.Kind == timer) || slices.Contains(s.fx.rearms, nodeTimer{id, timer})
}

// Changed returns the nodes that got an input or were replaced in the step. Their state may be
// unchanged.
func (s *Step) Changed() []NodeID {
	ids := make([]NodeID, len(s.changed))
	for i, c := range s.changed {
		ids[i] = s.From.sys.nodes[c.node].ID
	}
	return ids
}

// After returns a node's state after the step, or nil if there is no such node.
func (s *Step) After(id NodeID) Node {
	if n, ok := s.From.sys.byNode[id]; ok {
		return s.currentSlot(n).node
	}
	return nil
}

// Idle reports whether the step changes nothing except that it may consume a message.
func (s *Step) Idle() bool {
	if len(s.Sent) > 0 || len(s.Facts) > 0 || s.returned || s.history.Len() != s.From.history.Len() ||
		s.hostsChanged || s.cutsChanged || s.calledNode >= 0 {
		return false
	}
	for _, c := range s.changed {
		if c.slot.fullHash(c.node) != s.From.slots[c.node].fullHash(c.node) {
			return false
		}
	}
	return true
}

// Inert reports whether the step is Idle and also records no fact or response, not even a redundant
// one. Menu.NoIdle omits such deliveries.
func (s *Step) Inert() bool {
	return s.Idle() && len(s.recorded) == 0 && len(s.results) == 0
}

func (s *Step) String() string { return fmt.Sprintf("%s #%016x", s.Choice.Line(), s.Fingerprint()) }

// setTimer returns the sorted timers with the change applied. It does not modify its argument.
func setTimer(timers []Timer, c timerChange) []Timer {
	i, found := slices.BinarySearchFunc(timers, c.name, func(t Timer, n string) int { return strings.Compare(t.Name, n) })
	switch {
	case c.off && !found, found && !c.off && timers[i].At == c.at:
		return timers
	case c.off:
		return slices.Delete(slices.Clone(timers), i, i+1)
	case found:
		timers = slices.Clone(timers)
		timers[i].At = c.at
		return timers
	}
	return slices.Insert(slices.Clone(timers), i, Timer{c.name, c.at})
}

// World builds the state that the step leads to. It shares everything that did not change with
// s.From.
func (s *Step) World() *World {
	old := s.From
	w := &World{
		sys: old.sys, slots: old.slots, hosts: old.hosts, flight: old.flight, cuts: old.cuts,
		facts: old.facts, history: s.history, used: s.used, steps: old.steps + 1, fp: s.fp,
		longFacts: s.longFacts, assumed: old.assumed, sent: old.sent,
		isOutsideModel: old.isOutsideModel || s.Choice.isOutsideModel(),
	}
	if len(s.changed) > 0 {
		w.slots = slices.Clone(old.slots)
		for _, c := range s.changed {
			w.slots[c.node] = c.slot
		}
	}
	if s.hostsChanged {
		w.hosts = slices.Clone(s.newHosts)
	}
	if s.cutsChanged {
		w.cuts = slices.Clone(s.newCuts)
	}
	if len(s.Sent) > 0 || s.removesTaken || s.purgedHost >= 0 {
		w.flight = s.nextFlight()
	}
	if s.assumed {
		w.assumed = &assumedStep{w.steps, old.assumed}
	}
	if len(s.Sent) > 0 && !s.sendsCopy() {
		w.sent = &sentLog{slices.Clone(s.Sent), old.sent}
	}
	for _, f := range s.Facts {
		w.facts = w.facts.withFact(f)
	}
	return w
}

// nextFlight returns the messages in flight after the step.
func (s *Step) nextFlight() messageQueue {
	old := s.From
	s.envelopes = s.envelopes[:0]
	copied := s.sendsCopy()
	for _, m := range s.Sent {
		s.envelopes = append(s.envelopes, Envelope{m, int32(old.steps + 1), copied})
	}
	switch {
	case s.purgedHost >= 0:
		isLost := func(e Envelope) bool { return s.isLostInCrash(e.Message) }
		return newMessageQueue(old.sys.cfg.Network, append(slices.DeleteFunc(slices.Clone(old.Flight()), isLost), s.envelopes...))
	case s.removesTaken:
		return old.flight.removeAndAppend(s.Taken, s.envelopes)
	}
	return old.flight.removeAndAppend(nil, s.envelopes)
}

// sendsCopy reports whether the step sends a copy of an earlier message.
func (s *Step) sendsCopy() bool { return s.Choice.Verb == DupMsg || s.Choice.Late() }

// isLostInCrash reports whether a FIFO link loses m because one of its ends goes down in this step.
func (s *Step) isLostInCrash(m *Message) bool {
	if s.purgedHost < 0 {
		return false
	}
	host := s.From.sys.hostOf
	return host[m.from] == s.purgedHost || host[m.to] == s.purgedHost
}

// fifoHashDelta returns the change in the fingerprint from the FIFO links that the step touches.
func (s *Step) fifoHashDelta() uint64 {
	var delta uint64
	var done []uint32
	touch := func(m *Message) {
		link := m.Link()
		if slices.Contains(done, link) {
			return
		}
		done = append(done, link)
		delta -= hashLink(link, s.From.flight.queueHash(link, 0))
		if s.isLostInCrash(m) {
			return
		}
		skip := 0
		if s.removesTaken && s.Taken.Link() == link {
			skip = 1
		}
		folded := s.From.flight.queueHash(link, skip)
		for _, m := range s.Sent {
			if m.Link() == link {
				folded = m.chainHash(folded)
			}
		}
		delta += hashLink(link, folded)
	}
	if s.removesTaken {
		touch(s.Taken)
	}
	if s.purgedHost >= 0 {
		for _, e := range s.From.Flight() {
			if s.isLostInCrash(e.Message) {
				touch(e.Message)
			}
		}
	}
	for _, m := range s.Sent {
		touch(m)
	}
	return delta
}

// Take applies a choice and returns the next state and the step. It is [World.Try] followed by
// [Step.World].
func (w *World) Take(c Choice) (*World, *Step, error) {
	var s Step
	if err := w.Try(c, &s); err != nil {
		return nil, nil, err
	}
	return s.World(), &s, nil
}
