package engine

import (
	"slices"
)

// Ban excludes the choices that match a pattern from a fault model, always or while a condition
// holds. It restricts a search, as in "as long as S1 does not crash".
type Ban struct {
	Choice Choice // the pattern: empty fields match anything
	While  string // the condition as an expression; "" means always
	// Holds evaluates While in the state in which the choice would be taken. Nil means always.
	Holds func(*World) (bool, error)
	Reads *Reads // what Holds reads; nil means possibly every part, but no order
}

// Line formats the ban in the syntax of script.ParseBan.
func (b Ban) Line() string {
	line := b.Choice.formatPattern()
	if b.While != "" {
		line += " while " + b.While
	}
	return line
}

// matches reports whether c matches the ban's pattern.
func (b *Ban) matches(c Choice) bool {
	p := b.Choice
	if p.Verb != c.Verb {
		return false
	}
	matchWord := func(want, got string) bool { return want == "" || want == got }
	matchEnds := func(from, to NodeID) bool {
		return matchWord(string(p.From), string(from)) && matchWord(string(p.To), string(to))
	}
	if !matchEnds(c.From, c.To) && !(c.Verb == CutLink && matchEnds(c.To, c.From)) {
		return false
	}
	if c.Verb == CallOp {
		return matchWord(p.Kind, c.Kind) && matchesCall(p, c)
	}
	return matchWord(p.Kind, c.Kind) && matchWord(p.Key, c.Key) && matchWord(p.Text, c.Text)
}

// Fits returns the indexes of the bans in m.Never whose pattern matches c, regardless of their
// conditions.
func (m *Menu) Fits(c Choice) (bans []int) {
	for i := range m.Never {
		if m.Never[i].matches(c) {
			bans = append(bans, i)
		}
	}
	return bans
}

// removeBanned removes the choices that m bans in this state.
func (w *World) removeBanned(m *Menu, out []Choice) []Choice {
	if len(m.Never) == 0 {
		return out
	}
	holds := make([]int8, len(m.Never)) // cache: 0 unknown, 1 in force, -1 not in force
	return slices.DeleteFunc(out, func(c Choice) bool {
		for _, i := range m.Fits(c) {
			if holds[i] == 0 {
				holds[i] = -1
				if m.Never[i].isInForce(w) {
					holds[i] = 1
				}
			}
			if holds[i] > 0 {
				return true
			}
		}
		return false
	})
}

// Bars reports whether m bans c in this state, or c is a call out of turn.
func (w *World) Bars(m *Menu, c Choice) bool {
	if !w.rest().InTurn(m, w.history, c) {
		return true
	}
	return slices.ContainsFunc(m.Fits(c), func(i int) bool { return m.Never[i].isInForce(w) })
}

// isInForce reports whether the ban is in force in w. A condition that fails to evaluate counts as false.
func (b *Ban) isInForce(w *World) bool {
	if b.Holds == nil {
		return true
	}
	yes, err := b.Holds(w)
	return yes && err == nil
}

// checkBans validates the patterns of the fault model and replaces display names in them with IDs.
func (sys *System) checkBans() error {
	m := &sys.cfg.Menu
	m.Never = slices.Clone(m.Never)
	for i := range m.Never {
		b := &m.Never[i]
		line := b.Line()
		var err error
		if b.Choice, err = sys.resolvePattern(b.Choice); err != nil {
			return configErrorf("never", line, "%s", err)
		}
	}
	return nil
}

// distinguishesRole reports whether a ban may treat the nodes of a role differently. Any ban with a
// condition may.
func (m *Menu) distinguishesRole(sys *System, role string) bool {
	return slices.ContainsFunc(m.Never, func(b Ban) bool {
		for _, id := range []NodeID{b.Choice.From, b.Choice.To} {
			if r := sys.Role(id); r != nil && r.ID == role {
				return true
			}
			for _, n := range sys.NodesOn(HostID(id)) {
				if sys.Role(n).ID == role {
					return true
				}
			}
		}
		return b.While != ""
	})
}

// Reads is the read set of a predicate over states. The predicate gives the same result for states
// that agree on these parts.
type Reads struct {
	Facts, History bool
	Links          bool // which links are cut
	Flight         bool
	Hosts          []HostID
	Clocks         []HostID // those of Hosts whose clock it reads
	Steps          bool     // it counts the steps to a state, which no search can know

	// A fingerprint omits the order of facts, and that of the messages on an unordered network. A
	// predicate that reads an order must declare it, so that a search tells the orders apart.

	// FactOrders each describe an order of facts that it reads. Of two equal sets with the same
	// descriptions, the predicate cannot tell which is which, even after more facts are added.
	FactOrders []func(Facts) string
	// SendOrders each select messages whose order on a link it reads.
	SendOrders []func(*Message) bool
}

// Add extends r by what another predicate reads.
func (r *Reads) Add(other *Reads) {
	r.Facts, r.History = r.Facts || other.Facts, r.History || other.History
	r.Links, r.Flight = r.Links || other.Links, r.Flight || other.Flight
	r.Steps = r.Steps || other.Steps
	for _, h := range other.Hosts {
		if !slices.Contains(r.Hosts, h) {
			r.Hosts = append(r.Hosts, h)
		}
	}
	r.Clocks = append(r.Clocks, other.Clocks...)
	r.FactOrders = append(r.FactOrders, other.FactOrders...)
	r.SendOrders = append(r.SendOrders, other.SendOrders...)
}

// AllHosts adds every host of the system.
func (r *Reads) AllHosts(sys *System) { r.Hosts = slices.Clone(sys.hosts) }

// Host adds the named host, or the host of the named node.
func (r *Reads) Host(sys *System, name NodeID) {
	if i := sys.HostIndex(name); i >= 0 && !slices.Contains(r.Hosts, sys.hosts[i]) {
		r.Hosts = append(r.Hosts, sys.hosts[i])
	}
}
