package engine

import (
	"slices"
	"strings"
)

// Numbering declares where a protocol keeps its ballots or terms, so that a liveness check can
// compare states up to an order-preserving renumbering. Without it, a run in which these numbers
// rise forever never repeats a state.
//
// A configuration may declare it only if nodes do nothing with the numbers but copy them, compare
// them and add 1, and if no node, message or fact stores a clock reading. The number 0 means "none".
type Numbering struct {
	Name string // in the plural, such as "terms"
	// Node, Body and Fact return their argument with each number n replaced by to(n). Node may also
	// reset a counter that only a Limit reads.
	Node func(n Node, to func(int) int) Node
	Body func(b Body, to func(int) int) Body
	Fact func(f Fact, to func(int) int) Fact
	// InCall, if set, returns the number that a call names, or 0.
	InCall func(c Choice) int
	// Premises lists the kinds of facts that Setup.Derive reads.
	Premises []string
}

// Numbering returns the configuration's declaration, or nil.
func (sys *System) Numbering() *Numbering { return sys.setup.Numbering }

// HighestGiven returns the highest ballot or term that the initial state or a call of the fault
// model names.
func (ck *Checker) HighestGiven() (highest int) {
	nb := ck.sys.Numbering()
	if nb == nil {
		return 0
	}
	for _, spec := range ck.sys.nodes {
		nb.Node(spec.Node, func(n int) int { highest = max(highest, n); return n })
	}
	for _, c := range ck.sys.cfg.Menu.Calls {
		if nb.InCall != nil {
			highest = max(highest, nb.InCall(c))
		}
	}
	return highest
}

// Only returns the parts with only the facts of the given kinds.
func (p Parts) Only(kinds []string) Parts {
	return p.mapFacts(func(f Fact) (Fact, bool) { return f, slices.Contains(kinds, f.Kind) })
}

// OnlyLatest returns the parts without those facts of a kind whose key starts with a lower number
// than another's.
func (p Parts) OnlyLatest(kind string) Parts {
	number := func(f Fact) string { return f.Key[:len(f.Key)-len(strings.TrimLeft(f.Key, "0123456789"))] }
	highest := ""
	for f := range p.Facts.Of(kind) {
		if compareNumerically(number(f), highest) > 0 {
			highest = number(f)
		}
	}
	return p.mapFacts(func(f Fact) (Fact, bool) { return f, f.Kind != kind || number(f) == highest })
}

// mapFacts returns the parts with each fact replaced or left out, keeping the order of each kind.
func (p Parts) mapFacts(replace func(Fact) (Fact, bool)) Parts {
	old := p.Facts
	p.Facts, p.Print = Facts{protocol: old.protocol}, 0
	for _, kind := range old.protocol.Facts {
		for _, f := range slices.Backward(slices.Collect(old.Of(kind.ID))) {
			if f, keep := replace(f); keep {
				p.Facts = p.Facts.withFact(f)
			}
		}
	}
	return p
}

// Numbers returns the distinct ballots or terms in the parts, in ascending order.
func (ck *Checker) Numbers(p Parts) (all []int) {
	nb := ck.sys.Numbering()
	if nb == nil {
		return nil
	}
	collect := func(n int) int { all = append(all, n); return n }
	for _, h := range p.Hosts {
		for _, s := range h.slots {
			nb.Node(s.node, collect)
		}
	}
	for _, m := range p.Flight {
		nb.Body(m.Body, collect)
	}
	p.mapFacts(func(f Fact) (Fact, bool) { return nb.Fact(f, collect), false })
	slices.Sort(all)
	return slices.Compact(all)
}

// Renumber returns the parts with each ballot or term n replaced by to(n), and with all clocks set
// back to 0. Messages keep their order. Without a Numbering it returns p.
func (ck *Checker) Renumber(p Parts, to func(int) int) Parts {
	nb := ck.sys.Numbering()
	if nb == nil {
		return p
	}
	p = p.mapFacts(func(f Fact) (Fact, bool) { return nb.Fact(f, to), true })
	p.Hosts, p.Flight = slices.Clone(p.Hosts), slices.Clone(p.Flight)
	var scratch []byte
	for i, h := range p.Hosts {
		h.slots = slices.Clone(h.slots)
		for k := range h.slots {
			s := &h.slots[k]
			s.node, s.timers = nb.Node(s.node, to), timersFrom(s.timers, h.state.clock)
			s.hash, scratch = hashSlot(ck.sys.nodesOn[i][k], *s, scratch)
		}
		h.state.clock = 0
		p.Hosts[i] = h
	}
	for i, m := range p.Flight {
		p.Flight[i], scratch = ck.sys.newMessage(m.from, m.to, nb.Body(m.Body, to), scratch)
	}
	return p
}

// timersFrom returns the timers with their deadlines counted from now.
func timersFrom(timers []Timer, now int64) []Timer {
	timers = slices.Clone(timers)
	for i := range timers {
		if t := &timers[i]; t.At != anyTime {
			t.At = max(0, t.At-now)
		}
	}
	return timers
}
