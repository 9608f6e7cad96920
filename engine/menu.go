package engine

import (
	"cmp"
	"math/bits"
	"slices"

	"synod/internal/usertext"
)

// Any is an unlimited budget in a [Menu].
const Any = -1

// Menu is the fault model: the budgets and client calls that determine what [World.Enabled] offers.
// Each budget is a count or [Any]. The zero value has no faults: messages are delivered, timers
// fire, and hosts that are down may restart.
type Menu struct {
	Crashes int
	Drops   int
	Dups    int
	Cuts    int
	Ticks   int  // clock advances; timers set with ArmAt need them
	Leap    int  // ticks per clock advance; 0 means 1
	NoFire  bool // timers never fire
	// NoRepair disables restarts and heals.
	NoRepair bool
	// NoIdle omits deliveries whose only effect is to consume the message, so they do not count as
	// steps. On a SentSet, a search never counts them.
	NoIdle bool
	// AnyVia lets a call that names no node with 'via' go to any node that could take it, instead
	// of the one that its client would pick. See CallSpec.Via.
	AnyVia bool
	// InOrder makes the calls one after another, in the order of Calls: each waits until no operation
	// is pending and the previous one has succeeded.
	InOrder bool
	Losses  []string // what crashes may lose; nil means Volatile
	Calls   []Choice // the operations that clients may call, each once
	Bounds  []Bound
	Never   []Ban // choices to exclude
}

// Bound sets the value of one of the protocol's limits. See [Limit].
type Bound struct {
	Limit string
	N     int
	// Default marks a bound that the user did not set; see World.DefaultBound.
	Default bool
}

// faultKind indexes the fault counters of a state.
type faultKind int

const (
	faultCrash faultKind = iota
	faultDrop
	faultDup
	faultCut
	faultTick
	numFaultKinds
)

func (m *Menu) budgetFor(f faultKind) int {
	return [...]int{m.Crashes, m.Drops, m.Dups, m.Cuts, m.Ticks}[f]
}

// budgetUse counts the faults and calls that a run has used. A count affects state equality only up
// to the budget in the fault model; beyond that, or if the budget is unlimited, it is for display.
type budgetUse struct {
	faults [numFaultKinds]uint16
	calls  uint64 // one bit per entry of Menu.Calls
}

// cappedCount returns the number of faults of kind f, capped at m's budget, or 0 if the budget is
// unlimited.
func (u budgetUse) cappedCount(m *Menu, f faultKind) int {
	return max(0, min(int(u.faults[f]), m.budgetFor(f)))
}

func (u budgetUse) hash(m *Menu) uint64 {
	var sum uint64
	for f := range numFaultKinds {
		if n := u.cappedCount(m, f); n > 0 {
			sum += hashInts(domainUsed, uint64(f), uint64(n))
		}
	}
	if u.calls != 0 {
		sum += hashInts(domainUsed, uint64(numFaultKinds), u.calls)
	}
	return sum
}

// withFault returns u with one more fault of kind f. The counter saturates.
func (u budgetUse) withFault(f faultKind) budgetUse {
	if u.faults[f] < 1<<16-1 {
		u.faults[f]++
	}
	return u
}

// withCall returns u with the first unused entry of m.Calls that offers c marked as used. An entry
// that equals c takes precedence over one that leaves the node open.
func (u budgetUse) withCall(m *Menu, c Choice) budgetUse {
	for i, offered := range m.Calls {
		bit := uint64(1) << i
		if u.calls&bit != 0 {
			continue
		}
		if offered == c {
			u.calls |= bit
			return u
		}
		if m.InOrder {
			break // only the next entry may match
		}
	}
	if open, via := c.SplitVia(); m.AnyVia && via != "" {
		return u.withCall(m, open)
	}
	return u
}

// InTurn reports whether Menu.InOrder allows c after the history h. It is exported for the model
// checker.
func (r Rest) InTurn(m *Menu, h History, c Choice) bool {
	if !m.InOrder || c.Verb != CallOp {
		return true
	}
	next := bits.TrailingZeros64(^r.used.calls)
	open, _ := c.SplitVia()
	if next >= len(m.Calls) || (m.Calls[next] != c && m.Calls[next] != open) || len(h.pending) > 0 {
		return false
	}
	return next == 0 || h.Last().Outcome == OK
}

// FaultsLeft returns the remaining budgets for crashes, drops, duplicates and cuts. [Any] means
// unlimited.
func (w *World) FaultsLeft() (crash, drop, dup, cut int) {
	return w.budgetLeft(faultCrash), w.budgetLeft(faultDrop), w.budgetLeft(faultDup), w.budgetLeft(faultCut)
}

func (w *World) budgetLeft(f faultKind) int {
	bound := w.sys.cfg.Menu.budgetFor(f)
	if bound <= 0 {
		return bound
	}
	return max(0, bound-int(w.used.faults[f]))
}

// Under returns the same state under the fault model m, with all budgets unused. It returns an
// error if m refers to something that the protocol does not have.
func (w *World) Under(m Menu) (*World, error) {
	next := w.Offering(m)
	if err := next.sys.checkMenu(); err != nil {
		return nil, err
	}
	next.fp -= next.used.hash(&m)
	next.used = budgetUse{}
	return next, nil
}

// Offering returns the same state under the fault model m, keeping the counts of used faults. m is
// not validated, and must have the same Calls as the current fault model.
func (w *World) Offering(m Menu) *World {
	sys := *w.sys
	sys.cfg.Menu = m
	next := *w
	next.sys = &sys
	next.fp += w.used.hash(&m) - w.used.hash(&w.sys.cfg.Menu)
	return &next
}

// checkMenu validates the fault model against the nodes and the protocol's limits. It also replaces
// the display names in the arguments of its calls, so that they equal the choices that are taken.
func (sys *System) checkMenu() error {
	m := &sys.cfg.Menu
	if len(m.Calls) > 64 {
		return configErrorf("menu", "calls", "there are %d calls; expected at most 64", len(m.Calls))
	}
	if len(sys.cfg.Names) > 0 {
		m.Calls = slices.Clone(m.Calls)
		for i, c := range m.Calls {
			m.Calls[i] = sys.normalizeIDs(c)
		}
	}
	for _, c := range m.Calls {
		role := sys.Role(c.From)
		switch {
		case c.Verb != CallOp:
			return configErrorf("menu.calls", c.Line(), "'calls' contains '%s'; expected a call", c.Line())
		case role == nil:
			return configErrorf("menu.calls", c.Line(), "'calls' refers to %s, which does not exist; expected %s",
				c.From, usertext.Nearest(string(c.From), sys.callableNodes()))
		case role.findCall(c.Kind) == nil:
			return configErrorf("menu.calls", c.Line(),
				"'calls' refers to the operation '%s' of %s, which has no such operation", c.Kind, c.From)
		}
	}
	for _, loss := range m.Losses {
		if known := sys.allLosses(); loss != "" && !slices.Contains(known, loss) {
			return configErrorf("menu.losses", loss, "'losses' contains the unknown loss '%s'; expected %s",
				loss, usertext.Nearest(loss, known))
		}
	}
	return cmp.Or(sys.checkBounds(), sys.checkBans())
}

func (sys *System) checkBounds() error {
	var known []string
	for _, l := range sys.protocol.Limits {
		known = append(known, l.Name)
	}
	for _, b := range sys.cfg.Menu.Bounds {
		if !slices.Contains(known, b.Limit) {
			return configErrorf("menu.limits", b.Limit, "protocol %s has no limit '%s'; expected %s",
				sys.protocol.Name, b.Limit, usertext.Nearest(b.Limit, known))
		}
	}
	return nil
}

func (sys *System) allLosses() []string {
	known := []string{Volatile}
	for h := range sys.hosts {
		for _, l := range sys.hostLosses(h) {
			if !slices.Contains(known, l) {
				known = append(known, l)
			}
		}
	}
	return known
}
