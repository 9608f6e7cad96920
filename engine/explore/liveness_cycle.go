package explore

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"synod/engine"
)

// An infinite run eventually stays within one strongly connected component (SCC), and Tarjan's
// algorithm finds these. A fair run can stay in a whole component if the component's edges
// discharge its obligations. If an obligation arises in only some of its states and no edge
// discharges it, a fair run may still stay among the other states, so the algorithm recurses on
// those.

// sccFinder finds the components in which a fair run can stay forever.
type sccFinder struct {
	g            *stateGraph
	within       []uint32 // by state: equals stamp if the state is in the current subgraph
	stamp        uint32
	index        []uint32 // by state: Tarjan's visit order; 0 if unvisited
	lowLink      []uint32
	onStack      []bool
	stack        []uint32
	dfsStack     []dfsFrame
	needNonGoal  bool // a component counts only if it has a non-goal state
	ignoreTimers bool // a timer is an obligation only where it can fire, and then a strong one
	scratch      []uint32
	owedIn       []uint32 // by label: how many states of the component have this obligation
	discharged   []bool   // by label: an edge inside the component discharges it
}

type dfsFrame struct{ state, nextEdge uint32 }

// findFairComponent returns the states of the fair component nearest to the start, or nil if the
// expanded states contain none. In that case it also updates starved.
func (g *stateGraph) findFairComponent() []uint32 {
	finder := g.newSCCFinder()
	var all []uint32
	for n := range uint32(g.numExpanded()) {
		if g.flags[n]&flagGoal == 0 || g.fairness.Ends {
			all = append(all, n)
		}
	}
	if best := finder.nearestFair(all); best != nil || g.fairness.Hasty {
		return best
	}
	busy := slices.DeleteFunc(all, func(n uint32) bool { return g.flags[n]&flagBusy == 0 })
	finder.ignoreTimers, finder.needNonGoal = true, false
	g.starved = finder.nearestFair(busy) != nil
	return nil
}

func (g *stateGraph) newSCCFinder() *sccFinder {
	n := g.numExpanded()
	return &sccFinder{
		g: g, within: make([]uint32, len(g.flags)), index: make([]uint32, n), lowLink: make([]uint32, n), onStack: make([]bool, n),
		needNonGoal: g.fairness.Ends, owedIn: make([]uint32, len(g.labels)), discharged: make([]bool, len(g.labels)),
	}
}

// nearestFair returns the fair component among states that contains the lowest ID, or nil.
func (f *sccFinder) nearestFair(states []uint32) (best []uint32) {
	for _, scc := range f.findComponents(states) {
		if best != nil && best[0] < scc[0] {
			continue
		}
		scc = f.fairSubset(scc)
		if scc != nil && (best == nil || scc[0] < best[0]) {
			best = scc
		}
	}
	return best
}

// findComponents returns the SCCs of the subgraph on states, each sorted. A single state without a
// self-loop counts only if it has no obligation.
func (f *sccFinder) findComponents(states []uint32) (all [][]uint32) {
	f.stamp++
	stamp := f.stamp
	for _, n := range states {
		f.within[n], f.index[n] = stamp, 0
	}
	count := uint32(0)
	for _, root := range states {
		if f.index[root] != 0 {
			continue
		}
		f.dfsStack = append(f.dfsStack[:0], dfsFrame{state: root})
		for len(f.dfsStack) > 0 {
			if n := f.advanceDFS(&count); n != noState {
				if scc := f.popComponent(n); scc != nil {
					all = append(all, scc)
				}
			}
		}
	}
	return all
}

const noState = ^uint32(0)

// advanceDFS takes one step of the depth-first search. It returns the root of the component that
// this completes, or noState.
func (f *sccFinder) advanceDFS(count *uint32) uint32 {
	frame := &f.dfsStack[len(f.dfsStack)-1]
	n := frame.state
	if f.index[n] == 0 {
		*count++
		f.index[n], f.lowLink[n], f.onStack[n] = *count, *count, true
		f.stack = append(f.stack, n)
	}
	to, _ := f.g.edgesFrom(n)
	for int(frame.nextEdge) < len(to) {
		m := to[frame.nextEdge]
		frame.nextEdge++
		switch {
		case f.within[m] != f.stamp:
		case f.index[m] == 0:
			f.dfsStack = append(f.dfsStack, dfsFrame{state: m})
			return noState
		case f.onStack[m]:
			f.lowLink[n] = min(f.lowLink[n], f.index[m])
		}
	}
	f.dfsStack = f.dfsStack[:len(f.dfsStack)-1]
	if len(f.dfsStack) > 0 {
		up := f.dfsStack[len(f.dfsStack)-1].state
		f.lowLink[up] = min(f.lowLink[up], f.lowLink[n])
	}
	if f.lowLink[n] == f.index[n] {
		return n
	}
	return noState
}

// popComponent pops the component with the given root off the stack. It returns nil if the
// component cannot contain a counterexample.
func (f *sccFinder) popComponent(root uint32) []uint32 {
	i := len(f.stack) - 1
	for f.stack[i] != root {
		i--
	}
	scc := f.stack[i:]
	f.stack = f.stack[:i]
	for _, n := range scc {
		f.onStack[n] = false
	}
	if len(scc) == 1 {
		to, _ := f.g.edgesFrom(root)
		if !slices.Contains(to, root) && len(f.obligationsOf(root)) > 0 {
			return nil
		}
	}
	if f.needNonGoal && !slices.ContainsFunc(scc, func(n uint32) bool { return f.g.flags[n]&flagGoal == 0 }) {
		return nil
	}
	scc = slices.Clone(scc)
	slices.Sort(scc)
	return scc
}

// obligationsOf returns the obligations of state n. The result is valid until the next call.
func (f *sccFinder) obligationsOf(n uint32) []uint32 {
	f.scratch = f.g.appendObligations(n, f.scratch[:0])
	if f.ignoreTimers {
		_, edgeLabels := f.g.edgesFrom(n)
		f.scratch = slices.DeleteFunc(f.scratch, func(t uint32) bool {
			return !f.g.labels[t].strong && !slices.ContainsFunc(edgeLabels, func(l uint32) bool { return f.g.labels[l].obligation == t })
		})
	}
	return f.scratch
}

// fairSubset returns the states of a component in which a fair run can stay forever, or nil.
func (f *sccFinder) fairSubset(scc []uint32) []uint32 {
	f.stamp++
	for _, n := range scc {
		f.within[n] = f.stamp
	}
	var labels []uint32
	for _, n := range scc {
		for _, t := range f.obligationsOf(n) {
			f.owedIn[t]++
			if f.owedIn[t] == 1 {
				labels = append(labels, t)
			}
		}
		to, edgeLabels := f.g.edgesFrom(n)
		for i, m := range to {
			if f.within[m] == f.stamp {
				f.discharged[f.g.labels[edgeLabels[i]].obligation] = true
			}
		}
	}
	undischarged, mustLeave := []uint32{}, false
	for _, t := range labels {
		switch {
		case f.discharged[t]:
		case f.g.labels[t].strong || f.ignoreTimers:
			undischarged = append(undischarged, t)
		case int(f.owedIn[t]) == len(scc):
			mustLeave = true
		}
		f.owedIn[t] = 0
	}
	clear(f.discharged)
	switch {
	case mustLeave:
		return nil
	case len(undischarged) == 0:
		return scc
	}
	left := slices.DeleteFunc(slices.Clone(scc), func(n uint32) bool {
		return slices.ContainsFunc(f.obligationsOf(n), func(t uint32) bool { return slices.Contains(undischarged, t) })
	})
	return f.nearestFair(left)
}

// lassoThrough returns a short run that leads to the component and cycles in it.
func (g *stateGraph) lassoThrough(scc []uint32) (l lasso) {
	begin, steps := g.shortestLasso(scc)
	for n := begin; n != 0; n = g.parent[n] {
		l.stem = append(l.stem, g.labels[g.parentLabel[n]].choice)
	}
	slices.Reverse(l.stem)
	for _, t := range steps {
		l.cycle = append(l.cycle, g.labels[t].choice)
	}
	return l
}

// buildLasso stores in the report a run that leads to the component and cycles in it, and verifies
// the run by replaying it.
func (ls *livenessSearch) buildLasso(scc []uint32) error {
	r, l := ls.report, ls.lassoThrough(scc)
	at, err := ls.appendToTrace(ls.faultlessStart(), l.stem)
	if err != nil {
		return err
	}
	before := len(r.Trace)
	end, err := ls.appendToTrace(at, l.cycle)
	r.Length, r.Course.Loop = len(r.Trace), len(r.Trace)-before
	if err == nil && end.Fingerprint() != at.Fingerprint() {
		err = errors.New("the model checker found a cycle that does not close when replayed; a node is not deterministic, or its AppendTo omits part of the state")
	}
	return err
}

// faultlessStart returns the start state under a menu without fault budgets. Faults are then not
// counted, so a cycle returns to the same fingerprint.
func (ls *livenessSearch) faultlessStart() *engine.World {
	m := ls.pool.menu
	m.Crashes, m.Drops, m.Dups, m.Cuts, m.Ticks = 0, 0, 0, 0, 0
	return ls.start.Offering(m)
}

// appendToTrace takes choices from w and appends them to the report's trace, with the drops of
// messages that were sent again.
func (ls *livenessSearch) appendToTrace(w *engine.World, choices []engine.Choice) (*engine.World, error) {
	for _, c := range choices {
		next, taken, err := ls.rules.take(w, c)
		if err != nil {
			return nil, fmt.Errorf("the counterexample cannot be replayed: %w", err)
		}
		if yes, err := ls.opts.Goal(next); err != nil || (yes && !ls.fairness.Ends) {
			return nil, cmp.Or(err, errors.New("the model checker found a run that avoids the goal, but its replay reaches it"))
		}
		w, ls.report.Trace = next, append(ls.report.Trace, taken...)
	}
	return w, nil
}

// maxCycleStarts is how many states of a component are tried as the start of the cycle, to keep the
// lasso short.
const maxCycleStarts = 50

// cycleBuilder constructs a cycle within a component that discharges every obligation on it.
type cycleBuilder struct {
	graph      *stateGraph
	inside     map[uint32]bool
	at         uint32
	states     []uint32        // visited so far
	discharged map[uint32]bool // obligations discharged so far
	steps      []uint32
}

// shortestLasso returns the start and the labels of the cycle that gives the shortest lasso among
// those tried. There are no labels if the run terminates at that state.
func (g *stateGraph) shortestLasso(scc []uint32) (begin uint32, steps []uint32) {
	cb := &cycleBuilder{graph: g, inside: map[uint32]bool{}}
	for _, n := range scc {
		cb.inside[n] = true
	}
	bestLen := 0
	for i, n := range scc[:min(len(scc), maxCycleStarts)] {
		depth := g.depthOf(n)
		if i > 0 && depth >= bestLen {
			break // later states are no nearer
		}
		cb.buildCycle(n)
		if i == 0 || depth+len(cb.steps) < bestLen {
			begin, steps, bestLen = n, cb.steps, depth+len(cb.steps)
		}
	}
	return begin, steps
}

// buildCycle builds a fair cycle from begin back to begin.
func (cb *cycleBuilder) buildCycle(begin uint32) {
	cb.at, cb.states, cb.discharged, cb.steps = begin, []uint32{begin}, map[uint32]bool{0: true}, nil
	for {
		open, hasNonGoal := cb.openObligations()
		switch {
		case len(open) > 0 || !hasNonGoal:
			if !cb.extendPath(func(n, label uint32) bool {
				if !hasNonGoal {
					return cb.graph.flags[n]&flagGoal == 0
				}
				owed := cb.graph.appendObligations(n, nil)
				return slices.ContainsFunc(open, func(t uint32) bool {
					return cb.graph.labels[label].obligation == t || (!cb.graph.labels[t].strong && !slices.Contains(owed, t))
				})
			}) {
				return
			}
		case cb.at != begin:
			cb.extendPath(func(n, _ uint32) bool { return n == begin })
		default:
			return
		}
	}
}

// openObligations returns the obligations that the path so far has not discharged, and whether it
// visits a non-goal state.
func (cb *cycleBuilder) openObligations() (labels []uint32, hasNonGoal bool) {
	due := map[uint32]int{}
	for _, n := range cb.states {
		owed := cb.graph.appendObligations(n, nil)
		slices.Sort(owed)
		for _, t := range slices.Compact(owed) {
			due[t]++
		}
		hasNonGoal = hasNonGoal || cb.graph.flags[n]&flagGoal == 0
	}
	for t, n := range due {
		if !cb.discharged[t] && (cb.graph.labels[t].strong || n == len(cb.states)) {
			labels = append(labels, t)
		}
	}
	return labels, hasNonGoal
}

// extendPath extends the path by the shortest route within the component whose last edge satisfies
// wanted, which receives the edge's target and label. It reports whether there is such a route.
func (cb *cycleBuilder) extendPath(wanted func(state, label uint32) bool) (found bool) {
	type hop struct{ state, label, back uint32 }
	hops, visited := []hop{{state: cb.at}}, map[uint32]bool{}
	for i := 0; i < len(hops); i++ {
		to, labels := cb.graph.edgesFrom(hops[i].state)
		for j, n := range to {
			hit := cb.inside[n] && wanted(n, labels[j])
			if !cb.inside[n] || (visited[n] && !hit) {
				continue
			}
			visited[n] = true
			hops = append(hops, hop{n, labels[j], uint32(i)})
			if !hit {
				continue
			}
			var path []hop
			for at := uint32(len(hops) - 1); at > 0; at = hops[at].back {
				path = append(path, hops[at])
			}
			for _, h := range slices.Backward(path) {
				cb.states, cb.steps = append(cb.states, h.state), append(cb.steps, h.label)
				cb.discharged[cb.graph.labels[h.label].obligation] = true
			}
			cb.at = n
			return true
		}
	}
	return false
}
