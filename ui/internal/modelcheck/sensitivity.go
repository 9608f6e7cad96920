package modelcheck

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/explore"
)

// Sensitivity is the result of a sensitivity analysis: which single relaxation of the bounds changes
// the answer to a query.
type Sensitivity struct {
	On    []*Other // each of these changes the answer
	Still []Change // none of these does
	Open  []Change // these searches were cut short
	// Tested holds the changes that exercised a previously vacuous property and found no violation.
	Tested   []Change
	untested bool // the original answer was vacuous
}

// AnalyzeSensitivity repeats a query that found no run, relaxing one assumption at a time, the least obvious
// first. It raises the state limit until some change makes a difference. It stops when ctx is done, or when its
// searches have together used up Options.Budget, if that is set.
func (c *Case) AnalyzeSensitivity(ctx context.Context) Sensitivity {
	h := sensitivityCheck{searchSeries: c.newSeries(), quick: map[string]*Other{}}
	h.untested = c.Untested
	if c.Report != nil && (c.Report.Refuted() || holdsTrivially(c.Report)) {
		return h.Sensitivity
	}
	if c.About.Fair != nil {
		h.tryChanges(ctx, c.weakerFairness(), searchMode{maxStates: maxStateLimit})
		return h.Sensitivity
	}
	first, rest := c.hiddenAssumptions(), c.largerBounds()
	h.tryQuickly(ctx, slices.Concat(first, rest), quickStateLimit)
	h.tryChanges(ctx, first, searchMode{maxStates: maxStateLimit})
	h.tryChanges(ctx, rest, searchMode{maxStates: 2 * quickStateLimit})
	h.retryOpen(ctx, false)
	slices.Reverse(h.Open) // the last ones had the fewest states
	h.tryQuickly(ctx, h.Open, maxStateLimit)
	h.retryOpen(ctx, len(h.quick) == 0)
	return h.Sensitivity
}

// tryChanges searches with each change and files the results.
func (sc *sensitivityCheck) tryChanges(ctx context.Context, todo []Change, mode searchMode) {
	sc.searchEach(ctx, todo, mode, sc.addResult)
}

// retryOpen repeats the inconclusive searches with a higher state limit, unless some change has
// made a difference.
func (sc *sensitivityCheck) retryOpen(ctx context.Context, staged bool) {
	if open := sc.Open; len(sc.On) == 0 && (sc.Options.MaxStates == 0 || sc.Options.MaxStates > 2*quickStateLimit) {
		sc.Open = nil
		sc.tryChanges(ctx, open, searchMode{maxStates: maxStateLimit, staged: staged})
	}
}

// sensitivityCheck holds the working state of AnalyzeSensitivity.
type sensitivityCheck struct {
	*searchSeries
	Sensitivity
	quick map[string]*Other // runs found by tryQuickly, by Change.What; they may not be the shortest
}

// tryQuickly searches with each request and its reply merged into one step. A run that it finds is
// real, but finding none proves nothing.
func (sc *sensitivityCheck) tryQuickly(ctx context.Context, todo []Change, maxStates int) {
	if sc.Options.Depth > 0 { // merged steps would count as one
		return
	}
	if sc.About.Node != "" { // the indistinguishable state may lie between a request and its reply
		return
	}
	sc.searchEach(ctx, todo, searchMode{mergeRPC: true, maxStates: maxStates}, func(o *Other) {
		if o.Found() {
			o.Report.Longer = true
			sc.quick[o.What] = o
		}
	})
}

// addResult files the result of one change.
func (sc *sensitivityCheck) addResult(o *Other) {
	switch found := sc.quick[o.What]; {
	case o.Found():
		sc.On = append(sc.On, o)
	case o.Report.Unmatched:
		sc.Open = append(sc.Open, o.Change)
	case o.Report.Exhausted && sc.Untested && !o.Report.Vacuous():
		sc.Tested = append(sc.Tested, o.Change)
	case o.Report.Exhausted:
		sc.Still = append(sc.Still, o.Change)
	case found != nil:
		sc.On = append(sc.On, found)
	default:
		sc.Open = append(sc.Open, o.Change)
	}
}

// hiddenAssumptions returns the relaxations that few users think of: limits that cut off runs,
// moving clocks, more permissive parameters, lost disks, and reductions that omit behaviour.
func (c *Case) hiddenAssumptions() (out []Change) {
	m, sys := c.Menu, c.At.World.System()
	for i, b := range m.Bounds {
		if c.Report == nil || slices.Contains(c.Report.Blocking, b) {
			out = append(out, c.raiseLimit(i, max(b.N, reachedValue(c.At.World, b.Limit))+1))
		}
	}
	if m.Ticks == 0 && sys.Clocks() {
		out = append(out, clockChange(1, longestTimeout(sys)))
	}
	out = append(out, widestSettings(sys)...)
	if losses := diskLosses(sys); m.Crashes != 0 && sparesDisks(c.World) && len(losses) > 1 {
		out = append(out, Change{
			What:     phrase("disk-crash"),
			Flags:    []Flag{lossFlag(losses)},
			editMenu: func(m *engine.Menu) { m.Losses = losses },
		})
	}
	if c.Report != nil && c.Report.Together {
		out = append(out, Change{
			What:       phrase("late-replies"),
			Flags:      []Flag{{Name: "rpc", Gone: true}},
			editReduce: func(r *explore.Reductions) { r.RPC = false },
		})
	}
	if c.Report != nil && c.Report.Advised {
		out = append(out, Change{
			What:       phrase("advice", advisoryKinds(sys)),
			Flags:      []Flag{{Name: "full"}},
			editReduce: func(r *explore.Reductions) { r.Advisory = false },
		})
	}
	return out
}

// largerBounds returns the changes that each raise one budget, or lift one ban.
func (c *Case) largerBounds() []Change {
	m := c.Menu
	out := append(c.moreCalls(), c.moreFaults()...)
	if m.NoFire {
		out = append(out, Change{
			What:     phrase("more-timers"),
			Flags:    []Flag{{Name: "timers"}},
			editMenu: func(m *engine.Menu) { m.NoFire = false },
		})
	}
	if m.InOrder {
		flags := []Flag{{Name: "in-order", Gone: true}, {Name: "with", Value: "concurrent=true"}}
		out = append(out, Change{What: phrase("any-order"), Flags: flags, editMenu: func(m *engine.Menu) { m.InOrder = false }})
	}
	if m.NoRepair {
		out = append(out, Change{
			What:     phrase("more-repair"),
			Flags:    []Flag{{Name: "no-repair", Gone: true}, {Name: "with", Value: "repair=true"}},
			editMenu: func(m *engine.Menu) { m.NoRepair = false },
		})
	}
	for i, b := range m.Never {
		out = append(out, Change{
			What:     phrase("allowed", b.Line()),
			Flags:    []Flag{{"never", b.Line(), true}},
			editMenu: func(m *engine.Menu) { m.Never = slices.Delete(m.Never, i, i+1) },
		})
	}
	return out
}

// widestSettings returns a change for each restricting parameter that sets it to its most
// permissive value.
func widestSettings(sys *engine.System) (out []Change) {
	for _, s := range restrictingSettings(sys) {
		i := slices.IndexFunc(sys.Protocol().Params, func(p engine.Param) bool { return p.Name == s.Name })
		words := s.Name + "=" + sys.Protocol().Params[i].Most
		out = append(out, Change{What: words, Flags: []Flag{{Name: "with", Value: words}}, settings: words})
	}
	return out
}

// clockChange allows n clock advances of up to leap ticks each. If one makes no difference, two are
// tried next.
func clockChange(n, leap int) Change {
	ch := Change{
		What:     describeRaised(n, "tick"),
		Flags:    []Flag{{Name: "ticks", Value: strconv.Itoa(n)}},
		editMenu: func(m *engine.Menu) { m.Ticks, m.Leap = n, leap },
	}
	if leap > 1 {
		ch.What = phrase(map[int]string{1: "a-leap", 2: "two-leaps"}[n], strconv.Itoa(leap))
		ch.Flags = append(ch.Flags, Flag{Name: "leap", Value: strconv.Itoa(leap)})
	}
	if n == 1 {
		next := clockChange(2, leap)
		ch.next = &next
	}
	return ch
}

// longestTimeout returns the largest parameter that is measured in ticks, but at least 1.
func longestTimeout(sys *engine.System) int {
	most := 1
	for _, p := range sys.Protocol().Params {
		if p.Ticks {
			most = max(most, sys.Config().Int(p.Name))
		}
	}
	return most
}

// raiseLimit sets the limit at index i of Menu.Bounds to n. If that makes no difference, and the
// steps that the limit excluded need more, their value is tried next.
func (c *Case) raiseLimit(i, n int) Change {
	b := c.Menu.Bounds[i]
	ch := limitChange(i, b.Limit, n)
	if c.Report == nil {
		return ch
	}
	if needed := c.Report.Unblocking(b); needed > n {
		next := limitChange(i, b.Limit, needed)
		ch.next = &next
	}
	return ch
}

// limitChange sets the limit called name, at index i of Menu.Bounds, to n.
func limitChange(i int, name string, n int) Change {
	words := fmt.Sprintf("%s=%d", name, n)
	return Change{
		What:     formatLimit(name, n),
		Flags:    []Flag{{Name: "limit", Value: words}},
		editMenu: func(m *engine.Menu) { m.Bounds[i] = engine.Bound{Limit: name, N: n} },
	}
}

// diskLosses returns every kind of state that a crash can lose, volatile state first.
func diskLosses(sys *engine.System) (all []string) {
	for _, h := range sys.Hosts() {
		for _, l := range sys.Losses(h) {
			if !slices.Contains(all, l) {
				all = append(all, l)
			}
		}
	}
	return all
}

// moreCalls returns a change for each known call, from the search, the file or the run, that allows
// it once more.
func (c *Case) moreCalls() (out []Change) {
	known := slices.Concat(c.Menu.Calls, c.At.World.System().Config().Menu.Calls)
	for _, p := range c.At.Line()[1:] {
		if p.Choice.Verb == engine.CallOp {
			known = append(known, p.Choice)
		}
	}
	for i, call := range known {
		if slices.Contains(known[:i], call) {
			continue
		}
		line := formatCall(call)
		out = append(out, Change{
			What:     phrase("once-more", line),
			group:    phrase("a-call"),
			Flags:    []Flag{{Name: "call", Value: line}},
			editMenu: func(m *engine.Menu) { m.Calls = WithCalls(c.World, m.Calls, []engine.Choice{call}) },
		})
	}
	return out
}

// menuFaults lists the fault budgets of a fault model.
var menuFaults = []struct {
	word, flag string
	n          func(*engine.Menu) *int
	on         func(engine.Network) bool // whether the budget matters on a network
}{
	{"crash", "crashes", func(m *engine.Menu) *int { return &m.Crashes }, func(engine.Network) bool { return true }},
	{"cut", "cuts", func(m *engine.Menu) *int { return &m.Cuts }, func(n engine.Network) bool { return n != engine.SentSet }},
	{"loss", "drops", func(m *engine.Menu) *int { return &m.Drops }, func(n engine.Network) bool { return n == engine.Bag }},
	{"copy", "dups", func(m *engine.Menu) *int { return &m.Dups }, func(n engine.Network) bool { return n == engine.Bag }},
	{"tick", "ticks", func(m *engine.Menu) *int { return &m.Ticks }, func(engine.Network) bool { return true }},
}

// moreFaults returns a change for each relevant fault budget that raises it by one.
func (c *Case) moreFaults() (out []Change) {
	sys, network := c.At.World.System(), c.World.System().Config().Network
	for _, f := range menuFaults {
		n := *f.n(&c.Menu) + 1
		if n == engine.Any+1 || !f.on(network) || (f.word == "tick" && !(c.Menu.Ticks > 0 && sys.Clocks())) {
			continue
		}
		ch := Change{
			What:     describeRaised(n, f.word),
			Flags:    []Flag{{Name: f.flag, Value: strconv.Itoa(n)}},
			editMenu: func(m *engine.Menu) { *f.n(m) = n },
		}
		if losses := diskLosses(sys); f.word == "crash" && n == 1 && sparesDisks(c.World) && len(losses) > 1 {
			ch.next = &Change{
				What:     phrase("disk-crash"),
				Flags:    []Flag{ch.Flags[0], lossFlag(losses)},
				editMenu: func(m *engine.Menu) { m.Crashes, m.Losses = 1, losses },
			}
		}
		out = append(out, ch)
	}
	return out
}

func lossFlag(losses []string) Flag {
	return Flag{Name: "with", Value: "losses=" + strings.Join(losses, ",")}
}

// describeRaised names a budget that was raised to n: "a crash", "2 crashes".
func describeRaised(n int, word string) string {
	if n == 1 {
		return phrase("a-" + word)
	}
	return formatBudget(n, word)
}

// Describe describes which changes affect the answer. It returns "" if none were tried.
func (h *Sensitivity) Describe(about About) string {
	isHasty := func(ch Change) bool { return ch.hastyTimers }
	rest := *h
	rest.On = slices.DeleteFunc(slices.Clone(h.On), func(o *Other) bool { return o.hastyTimers })
	rest.Still, rest.Open = slices.DeleteFunc(slices.Clone(h.Still), isHasty), slices.DeleteFunc(slices.Clone(h.Open), isHasty)
	timers := ""
	switch {
	case len(rest.On) < len(h.On):
		timers = phrase("hasty-fails", formatSteps(h.On[0].Steps())) // that change is tried first
	case len(rest.Still) < len(h.Still):
		timers = phrase("hasty-holds")
	case len(rest.Open) < len(h.Open):
		timers = phrase("hasty-open")
	}
	return strings.TrimSpace(timers + " " + rest.describeBounds(about))
}

// describeBounds is Describe for the changes to the fault model.
func (h *Sensitivity) describeBounds(about About) string {
	yes, no := "YES", "no"
	if about.Node != "" || about.Fair != nil { // here a run refutes the question
		yes, no = "NO", "yes"
	}
	if h.untested {
		no = "not tested"
	}
	var parts []string
	switch {
	case len(h.On) == 1:
		return phrase("hangs-on", h.On[0].What, yes, h.On[0].formatLength())
	case len(h.On) > 1:
		for _, o := range h.On {
			parts = append(parts, phrase("one-of-several", o.What, o.formatLength()))
		}
		return phrase("hangs-on-several", yes, strings.Join(parts, ", "))
	}
	if tested := changeNames(h.Tested, nil); len(tested) > 0 {
		return phrase("tested", strings.Join(tested, ", "))
	}
	if still := changeNames(h.Still, h.Open); len(still) > 0 {
		parts = append(parts, phrase(map[bool]string{true: "still-one", false: "still"}[len(still) == 1], no, strings.Join(still, ", ")))
	}
	if open := changeNames(h.Open, h.Still); len(open) > 0 {
		parts = append(parts, phrase("open", strings.Join(open, ", ")))
	}
	return strings.Join(parts, " ")
}

// Brief describes in a short line the change under which a run was found.
func (o *Other) Brief(about About) string {
	return phrase("one-more", o.What, map[bool]string{true: "YES", false: "NO"}[about.Node == "" && about.Fair == nil], o.formatLength())
}

// changeNames returns the names of changes. It uses a group's name unless some of that group are in
// others.
func changeNames(all, others []Change) (out []string) {
	for _, ch := range all {
		word := ch.What
		if ch.group != "" && !slices.ContainsFunc(others, func(o Change) bool { return o.group == ch.group }) {
			word = ch.group
		}
		if !slices.Contains(out, word) {
			out = append(out, word)
		}
	}
	return out
}

// BeyondLimits repeats a query that found no run with each default limit that cut off runs one
// higher. It returns the first result that has a run, or nil.
func (c *Case) BeyondLimits(ctx context.Context) (found *Other) {
	var todo []Change
	for i, b := range c.Menu.Bounds {
		if b.Default && slices.Contains(c.Report.Blocking, b) {
			todo = append(todo, c.raiseLimit(i, b.N+1))
		}
	}
	c.newSeries().searchEach(ctx, todo, searchMode{maxStates: maxStateLimit, staged: true}, func(o *Other) {
		if o.Found() && found == nil {
			found = o
		}
	})
	return found
}
