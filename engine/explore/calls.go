package explore

import (
	"slices"

	"synod/engine"
)

// Two reductions of the clients' calls, which a protocol declares in its engine.Setup.

// reduceCalls turns on two ways to skip client calls in a search from w, if the protocol declares them to be sound.
func (p *pool) reduceCalls(w *engine.World, o *Options) {
	nodesServeAlike, settledFunc := w.Checker().CallReductions()

	// If all nodes serve requests alike, a run that starts with "put x 1 via B" is a mirror image of a run that
	// starts with "put x 1 via A", and can be skipped. A search that renames nodes must not skip it: that search
	// already keeps only one state of each mirrored pair, and the state that it keeps may need the call via B.
	renamesNodes := p.renamings != nil
	if nodesServeAlike && o.Reduce.Symmetry && !renamesNodes {
		p.mirrored = p.mirroredRoutes()
	}

	// A verdict on the client history is settled once no further call can change it. The workers will ask
	// settledFunc about each state, and omit the successors of those that are settled.
	if readsOnlyHistory(p, o) {
		p.omit.settled = settledFunc
	}
}

// mirroredRoutes returns the routes of calls that only mirror others. If the nodes that take
// requests are alike, any run can be renamed so that the calls first use them in the order of their
// names. The k-th call that may go to any node then needs only the first k of those that no call names.
func (p *pool) mirroredRoutes() []engine.Choice {
	var named []string
	for _, c := range p.menu.Calls {
		named = append(append(named, c.Args()...), string(c.From))
	}
	var needed []engine.Choice
	open := 0
	for _, c := range p.menu.Calls {
		routes, unnamed := p.sys.OfferedAs(&p.menu, c), 0
		if len(routes) > 1 {
			open++
		}
		for _, route := range routes {
			if _, via := route.SplitVia(); len(routes) > 1 && !slices.Contains(named, string(via)) {
				unnamed++
				if unnamed > open {
					continue
				}
			}
			needed = append(needed, route)
		}
	}
	return slices.DeleteFunc(slices.Clone(p.calls), func(c engine.Choice) bool { return slices.Contains(needed, c) })
}

// readsOnlyHistory reports whether the question reads only the client history.
func readsOnlyHistory(p *pool, o *Options) bool {
	readsMore := func(prop *engine.Property) bool {
		return prop.OnFact != nil || prop.OnNode != nil || prop.OnWorld != nil
	}
	if r := o.Reads; o.Goal != nil && (r == nil || r.Facts || r.Links || r.Flight || len(r.Hosts) > 0) {
		return false
	}
	return !slices.ContainsFunc(p.props, readsMore)
}

// isSettled reports whether no run from r can change the answer to a question about the client history.
func (wk *worker) isSettled(r row) bool {
	if settled, known := wk.settled.get(r[rowHistory], r[rowEnv]); known {
		return *settled
	}
	p := wk.pool
	history, env := p.histories.at(r[rowHistory]).history, p.envs.at(r[rowEnv]).value
	var left []engine.Choice
	isNext := func(c engine.Choice) bool { return env.InTurn(&p.menu, history, c) }
	if len(history.AllPending()) > 0 || slices.ContainsFunc(p.calls, isNext) {
		anyOrder := p.menu
		anyOrder.InOrder = false
		left = slices.DeleteFunc(slices.Clone(p.calls), func(c engine.Choice) bool { return !env.Offers(&anyOrder, c) })
	}
	settled := wk.goal == nil || p.omit.settled("", history, left)
	for _, prop := range p.props {
		settled = settled && (prop.OnHistory == nil || p.omit.settled(prop.ID, history, left))
	}
	if settled {
		p.reduced.settled.Store(true)
	}
	return *wk.settled.put(r[rowHistory], r[rowEnv], settled)
}
