package engine

import "slices"

// Enabled appends to out the choices that the fault model m allows in this state. The order is
// fixed: deliveries, timers, calls and restarts come before faults. Every choice is legal and
// appears once.
//
// m should be the fault model of the configuration, possibly with other budgets. To search under a
// different one, use [World.Under].
func (w *World) Enabled(m *Menu, out []Choice) []Choice {
	start := len(out)
	out = w.appendDeliveries(out)
	if m.NoIdle {
		out = append(out[:start], w.removeInert(out[start:])...)
	}
	if !m.NoFire {
		out = w.appendFires(out)
		out = w.appendImpliedFires(out)
	}
	out = w.appendCalls(m, out)
	if !m.NoRepair {
		out = w.appendRestarts(out)
	}
	out = w.appendCrashes(m, out)
	out = w.appendDropsAndDups(m, out)
	out = w.appendLinkChoices(m, out)
	out = w.appendClockAdvances(m, out)
	return append(out[:start], w.removeBanned(m, w.removeOverLimit(m, out[start:]))...)
}

// hasBudget reports whether m allows another fault of kind f.
func (w *World) hasBudget(m *Menu, f faultKind) bool {
	bound := m.budgetFor(f)
	return bound == Any || bound > int(w.used.faults[f])
}

func (w *World) appendDeliveries(out []Choice) []Choice {
	flight, dupes := w.Flight(), duplicateFinder{}
	unique := w.sys.cfg.Network == SentSet // a SentSet holds no duplicates
	out = slices.Grow(out, len(flight))
	for i, e := range flight {
		if (unique || !dupes.isDuplicate(flight, i)) && w.Blocked(e.Message) == "" {
			out = append(out, e.Choice(DeliverMsg))
		}
	}
	return out
}

// removeInert removes the deliveries that would have no effect.
func (w *World) removeInert(out []Choice) []Choice {
	var s Step
	return slices.DeleteFunc(out, func(c Choice) bool { return w.Try(c, &s) == nil && s.Inert() })
}

func (w *World) appendFires(out []Choice) []Choice {
	for n, s := range w.slots {
		host := w.hosts[w.sys.hostOf[n]]
		for _, t := range s.timers {
			if !host.down && t.At <= host.clock {
				out = append(out, Choice{Verb: FireTimer, From: w.sys.nodes[n].ID, Kind: t.Name})
			}
		}
	}
	return out
}

func (w *World) appendCalls(m *Menu, out []Choice) []Choice {
	for i, c := range m.Calls {
		isMade := w.used.calls>>i&1 != 0
		if isMade || w.history.Pending(c.From) != nil { // most calls wait for their client, and a refusal is costly to word
			continue
		}
		for _, c := range w.sys.OfferedAs(m, c) {
			if w.rest().InTurn(m, w.history, c) && w.Legal(c) == nil {
				out = appendUnique(out, c)
			}
		}
	}
	return out
}

func appendUnique(out []Choice, c Choice) []Choice {
	if slices.Contains(out, c) {
		return out
	}
	return append(out, c)
}

func (w *World) appendRestarts(out []Choice) []Choice {
	for h, state := range w.hosts {
		if state.down {
			out = append(out, Choice{Verb: RestartHost, From: NodeID(w.sys.hosts[h])})
		}
	}
	return out
}

func (w *World) appendCrashes(m *Menu, out []Choice) []Choice {
	if !w.hasBudget(m, faultCrash) {
		return out
	}
	losses := m.Losses
	if losses == nil {
		losses = []string{""}
	}
	for h, state := range w.hosts {
		if state.down || w.sys.isClientHost(h) {
			continue
		}
		first := len(out)
		for _, loss := range losses {
			c := Choice{Verb: CrashHost, From: NodeID(w.sys.hosts[h]), Kind: loss}
			if loss == Volatile {
				c.Kind = ""
			}
			isLegal := c.Kind == "" || w.checkCrashOrRestart(c) == nil
			if isLegal && !slices.Contains(out[first:], c) {
				out = append(out, c)
			}
		}
	}
	return out
}

// isClientHost reports whether all nodes on host h are clients.
func (sys *System) isClientHost(h int) bool {
	for _, n := range sys.nodesOn[h] {
		if !sys.roles[n].Client {
			return false
		}
	}
	return true
}

func (w *World) appendDropsAndDups(m *Menu, out []Choice) []Choice {
	if w.sys.cfg.Network != Bag {
		return out
	}
	flight := w.Flight()
	for _, verb := range [...]Verb{DropMsg, DupMsg} {
		if (verb == DropMsg && !w.hasBudget(m, faultDrop)) || (verb == DupMsg && !w.hasBudget(m, faultDup)) {
			continue
		}
		dupes := duplicateFinder{}
		for i, e := range flight {
			if !dupes.isDuplicate(flight, i) {
				out = append(out, e.Choice(verb))
			}
		}
	}
	return out
}

func (w *World) appendLinkChoices(m *Menu, out []Choice) []Choice {
	if w.hasBudget(m, faultCut) {
		for a := range w.sys.hosts {
			for b := range a {
				if !w.isCut(a, b) || !w.isCut(b, a) {
					out = append(out, Choice{Verb: CutLink, From: NodeID(w.sys.hosts[b]), To: NodeID(w.sys.hosts[a])})
				}
			}
		}
	}
	if len(w.cuts) > 0 && !m.NoRepair {
		out = append(out, Choice{Verb: HealLink})
	}
	return out
}

func (w *World) appendClockAdvances(m *Menu, out []Choice) []Choice {
	if !w.hasBudget(m, faultTick) {
		return out
	}
	for h, name := range w.sys.hosts {
		if w.sys.readsClock[h] {
			out = append(out, Choice{Verb: AdvanceClock, From: NodeID(name), N: max(1, m.Leap)})
		}
	}
	return out
}

// removeOverLimit removes the choices that exceed one of m.Bounds.
func (w *World) removeOverLimit(m *Menu, out []Choice) []Choice {
	if len(m.Bounds) == 0 {
		return out
	}
	kept := out[:0]
	for _, c := range out {
		if !w.exceedsLimit(m, c, nil) {
			kept = append(kept, c)
		}
	}
	return kept
}

// exceedsLimit reports whether c exceeds one of m.Bounds. msg is the message that c delivers; if it
// is nil, it is looked up on demand.
func (w *World) exceedsLimit(m *Menu, c Choice, msg *Message) bool {
	host := w.sys.ActsOn(c)
	if host < 0 {
		return false
	}
	for _, b := range m.Bounds {
		for _, l := range w.sys.protocol.Limits {
			if l.Name == b.Limit && l.Over(HostView{w, host, c, msg}, c, b.N) {
				return true
			}
		}
	}
	return false
}

// ActsOn returns the index of the host that c acts on, or -1 if c acts on a message, a link or all
// clocks.
func (sys *System) ActsOn(c Choice) int {
	switch c.Verb {
	case DeliverMsg, FireTimer, CallOp, CrashHost, RestartHost, AdvanceClock:
		return sys.HostIndex(c.Actor())
	}
	return -1
}

// HostView is the part of a state that a [Limit] may inspect: the host that a choice acts on. The
// model checker evaluates a limit only once per host state, so it must not depend on anything else.
type HostView struct {
	w      *World
	host   int
	choice Choice
	msg    *Message
}

// Body returns the body of the message that the choice delivers, or nil if it is not a delivery.
func (v HostView) Body() Body {
	if v.msg != nil {
		return v.msg.Body
	}
	if v.choice.Verb == DeliverMsg {
		if e, found := v.w.findExact(v.choice); found {
			return e.Body
		}
	}
	return nil
}

// Node returns the state of a node, or nil if the node does not run on this host.
func (v HostView) Node(id NodeID) Node {
	if n, ok := v.w.sys.byNode[id]; ok && v.w.sys.hostOf[n] == v.host {
		return v.w.slots[n].node
	}
	return nil
}

// Now returns the host's clock, or 0 if no role on the host reads it.
func (v HostView) Now() int64 { return v.w.sys.hashedClock(v.host, v.w.hosts[v.host]) }

// Onward returns the default next choice, which advances a run without message loss, crashes or
// cuts: the first deliverable message, else a timer, a call from the fault model, a repair, and
// finally a wait until the next deadline. It returns false if nothing can happen.
func (w *World) Onward(m Menu) (Choice, bool) {
	m.Drops, m.Dups, m.Crashes, m.Cuts = 0, 0, 0, 0
	if all := w.Enabled(&m, nil); len(all) > 0 {
		return all[0], true
	}
	ticks, waits := w.Deadline()
	return Choice{Verb: Wait, N: ticks}, waits
}
