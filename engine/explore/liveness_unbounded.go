package explore

import (
	"cmp"
	"context"
	"slices"

	"synod/engine"
)

// The menu's bounds only keep a liveness search finite; they are not part of the question. If they
// leave it undecided, the question is asked again without them.

// Limits of the stages of searchPastBounds. Options.MaxStates overrides the counts of states. The depths end a
// search in which numbers rise along a single, ever longer run.
const (
	firstStageStates, firstStageDepth = 1 << 15, 100
	unboundedStates, unboundedDepth   = 1 << 17, 400
	wholeDepth                        = 2_000
	abstractStates                    = 10_000
)

// searchPastBounds checks liveness where bounds, such as a highest ballot, may hide the answer. It tries five
// searches in turn, and returns the first report that is Exhausted, which means that it has a verdict.
// An exact search visits real states. An abstract one compares numbers such as ballots only by their order,
// so it can find a cycle in which they rise forever, but its graph is slow to build.
func searchPastBounds(ctx context.Context, w *engine.World, o Options, fairness Fairness) (*Report, error) {
	exact := func(w *engine.World, maxStates, depth int) (*Report, error) {
		limited := o
		limited.MaxStates = maxStates
		limited.Depth = depth
		return searchExactly(ctx, w, limited, fairness)
	}

	// 1. A short exact search within the bounds.
	wholeStates := cmp.Or(o.MaxStates, defaultLivenessStates)
	r, err := exact(w, min(wholeStates, firstStageStates), firstStageDepth)
	if err != nil || r.Exhausted || ctx.Err() != nil {
		return r, err
	}

	menu := w.System().Config().Menu
	mayRiseForever := w.System().Numbering() != nil && (r.Course.blocked || len(menu.Bounds) == 0)
	menu.Bounds = nil
	unbounded := w.Offering(menu)

	// 2. The abstract search. Unless numbers may rise forever, it skips the graph and only tries periodic schedules.
	abstract := &Report{Course: &Course{}}
	if o.Invariance != nil {
		abstract, err = searchAbstractly(ctx, unbounded, &o, r.Course.Fairness, mayRiseForever)
		if err != nil || abstract.Exhausted {
			return abstract, err
		}
	}

	// 3. The whole exact search, unless it would only repeat the first stage.
	hasUsedAllStates := r.Stop == StopStates && wholeStates <= firstStageStates
	wasCutShort := r.Stop != 0
	if wasCutShort && !hasUsedAllStates {
		r, err = exact(w, wholeStates, wholeDepth)
		if err != nil || r.Exhausted {
			return r, err
		}
	}

	// 4. The exact search without the bounds.
	boundsBlockedSteps := len(r.Course.Waits) > 0
	if boundsBlockedSteps {
		past, err := exact(unbounded, cmp.Or(o.MaxStates, unboundedStates), unboundedDepth)
		if err != nil || past.Exhausted {
			return past, err
		}
		r.Course.Unbounded = past
		r.Course.Reachable = r.Course.Reachable || past.Course.Reachable
	}

	// 5. The abstract graph, as the last resort.
	hasSkippedGraph := o.Invariance != nil && !mayRiseForever
	if hasSkippedGraph && ctx.Err() == nil && (boundsBlockedSteps || r.Stop == StopDepth) {
		abstract, err = searchAbstractly(ctx, unbounded, &o, r.Course.Fairness, true)
		if err != nil || abstract.Exhausted {
			return abstract, err
		}
	}

	r.Course.Spurious = abstract.Course.Spurious
	return r, nil
}

// searchAbstractly checks liveness on abstract states, from a state without bounds. The report is
// Exhausted if that decides the question. Without withGraph it only tries periodic schedules, which
// is much quicker.
func searchAbstractly(ctx context.Context, w *engine.World, o *Options, fairness Fairness, withGraph bool) (r *Report, err error) {
	defer recoverPanic(&err)
	r = &Report{States: 1, Largest: 1, Workers: 1, Network: w.System().Config().Network, Course: &Course{Fairness: fairness}}
	a := newAbstraction(w, o, r.Course)
	found, err := a.searchPeriodic(ctx, w, o)
	if err != nil || (found == nil && !withGraph) {
		return r, err
	}
	if found != nil && (fairness.Hasty || !withGraph) { // with hasty timers, the graph is too wide to offer a shorter one
		r.States, r.Steps, r.Depth = a.scheduled, a.scheduled, found.length()
		return a.conclude(r, found, true), nil
	}
	s, complete, err := a.searchAbstract(ctx, w, o, abstractStateLimit(o.MaxStates))
	if err != nil {
		return nil, err
	}
	s.countInto(r)
	r.Largest = s.largestLevel()
	if scc := s.findFairComponent(); scc != nil {
		short, err := a.concretize(w, s.lassoThrough(scc))
		if short != nil && (found == nil || short.length() <= found.length()) {
			return a.conclude(r, short, false), err
		}
		r.Course.Spurious = found == nil
		if found == nil || err != nil {
			return r, err
		}
	}
	switch {
	case found == nil && s.starved:
		if r, err := searchEndlessExchange(ctx, w, o, fairness); r != nil || err != nil {
			return r, err
		}
		return searchAbstractly(ctx, w, o, Fairness{Ends: fairness.Ends, Hasty: true}, true)
	case found == nil && !complete:
		return r, nil
	}
	return a.conclude(r, found, found != nil), nil
}

// searchEndlessExchange is for a system whose messages can circulate for ever. It looks for a fair
// run in which they do, with heartbeats in between but no early timeout, and returns nil if it finds
// none. Such a run shows the cause better than one with timeouts at any time.
func searchEndlessExchange(ctx context.Context, w *engine.World, o *Options, fairness Fairness) (r *Report, err error) {
	defer recoverPanic(&err)
	menu := w.System().Config().Menu
	menu.Bounds = nil
	w = w.Offering(menu)
	r = &Report{Largest: 1, Workers: 1, Network: w.System().Config().Network, Course: &Course{Fairness: fairness}}
	a := newAbstraction(w, o, r.Course)
	a.eagerPeriodic = true
	found, err := a.searchPeriodic(ctx, w, o)
	if found == nil {
		return nil, err
	}
	r.States, r.Steps, r.Depth = a.scheduled, a.scheduled, found.length()
	return a.conclude(r, found, true), nil
}

// abstractStateLimit returns the limit of the abstract search for Options.MaxStates. An abstract
// state takes about fifty times as long as a real one.
func abstractStateLimit(maxStates int) int {
	return max(min(cmp.Or(maxStates, abstractStates), abstractStates), maxStates/50)
}

// conclude completes r with a counterexample or, if there is none, with the verdict that the
// property holds. longer says that a shorter counterexample may exist.
func (a *abstraction) conclude(r *Report, found *lasso, longer bool) *Report {
	r.Exhausted, r.Course.Holds, r.Longer = true, found == nil, longer
	if nb := a.sys.Numbering(); nb != nil && (found == nil || found.rises) {
		r.Course.Renumbered = nb.Name
	}
	if found != nil {
		r.Trace, r.Length, r.Course.Loop = slices.Concat(found.stem, found.cycle), found.length(), len(found.cycle)
	}
	return r
}
