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

// searchPastBounds checks liveness, and lifts bounds such as the highest ballot if they hide the answer. It starts
// with a small search, and goes on to slower ones only if that has no verdict (Report.Exhausted).
func searchPastBounds(ctx context.Context, w *engine.World, o Options, fairness Fairness) (*Report, error) {
	maxStates := min(cmp.Or(o.MaxStates, defaultLivenessStates), firstStageStates)
	first, err := searchExactly(ctx, w, withLimits(o, maxStates, firstStageDepth), fairness)
	if err != nil || first.Exhausted || ctx.Err() != nil {
		return first, err
	}

	if goalAllowsAbstraction := o.Invariance != nil; goalAllowsAbstraction {
		return retryWithAbstraction(ctx, w, o, fairness, first)
	}
	return retryExactly(ctx, w, o, fairness, first)
}

// retryExactly repeats a small liveness search that had no verdict, and whose report is first. It allows more
// states, and then lifts bounds such as the highest ballot. A report is Exhausted if it has a verdict.
func retryExactly(ctx context.Context, w *engine.World, o Options, fairness Fairness, first *Report) (bounded *Report, err error) {
	maxStates := cmp.Or(o.MaxStates, defaultLivenessStates)
	wasCutShort := first.Stop != 0
	wouldHitSameLimit := first.Stop == StopStates && maxStates <= firstStageStates

	bounded = first
	if wasCutShort && !wouldHitSameLimit {
		bounded, err = searchExactly(ctx, w, withLimits(o, maxStates, wholeDepth), fairness)
		if err != nil || bounded.Exhausted {
			return bounded, err
		}
	}
	if !bounded.isBlockedByBounds() {
		return bounded, nil
	}

	limited := withLimits(o, cmp.Or(o.MaxStates, unboundedStates), unboundedDepth)
	unbounded, err := searchExactly(ctx, withoutBounds(w), limited, fairness)
	if err != nil || unbounded.Exhausted {
		return unbounded, err
	}

	// There is still no verdict, so report how far both searches got.
	bounded.Course.Unbounded = unbounded
	bounded.Course.Reachable = bounded.Course.Reachable || unbounded.Course.Reachable
	return bounded, nil
}

// retryWithAbstraction follows up a small liveness search that had no verdict, and whose report is first. It
// combines larger exact searches with an abstract search, which compares ballots only by their order and so can
// find a livelock in which they rise forever. A report is Exhausted if it has a verdict.
func retryWithAbstraction(ctx context.Context, w *engine.World, o Options, fairness Fairness, first *Report) (*Report, error) {
	unbounded := withoutBounds(w)

	// The graph of abstract states is slow to build. Without it, the abstract search only tries a few schedules.
	buildsGraphFirst := ballotsMayRiseForever(w.System(), first)
	abstract, err := searchAbstractly(ctx, unbounded, &o, first.Course.Fairness, buildsGraphFirst)
	if err != nil || abstract.Exhausted {
		return abstract, err
	}

	exact, err := retryExactly(ctx, w, o, fairness, first)
	if err != nil || exact.Exhausted {
		return exact, err
	}

	// As a last resort, build the graph after all.
	mayHaveEndlessRun := exact.isBlockedByBounds() || exact.Stop == StopDepth
	if !buildsGraphFirst && ctx.Err() == nil && mayHaveEndlessRun {
		const withGraph = true
		abstract, err = searchAbstractly(ctx, unbounded, &o, exact.Course.Fairness, withGraph)
		if err != nil || abstract.Exhausted {
			return abstract, err
		}
	}

	exact.Course.Spurious = abstract.Course.Spurious // an abstract cycle that no real run was shown to follow
	return exact, nil
}

// ballotsMayRiseForever reports whether the ballots or terms of sys may grow without end: no bound limits them, or
// the liveness search with the report r has run into a bound.
func ballotsMayRiseForever(sys *engine.System, r *Report) bool {
	hasBallots := sys.Numbering() != nil
	hasHitBound := r.Course.blocked
	return hasBallots && (hasHitBound || len(sys.Config().Menu.Bounds) == 0)
}

// isBlockedByBounds reports whether a liveness search has no verdict because a bound, such as the highest ballot,
// forbids steps that a fair run must take. Waits lists those steps.
func (r *Report) isBlockedByBounds() bool { return len(r.Course.Waits) > 0 }

// withLimits returns a copy of o that stops a search at the given number of states or depth.
func withLimits(o Options, maxStates, depth int) Options {
	o.MaxStates = maxStates
	o.Depth = depth
	return o
}

// withoutBounds returns w with the same fault model (menu), but without bounds such as the highest ballot.
func withoutBounds(w *engine.World) *engine.World {
	menu := w.System().Config().Menu
	menu.Bounds = nil
	return w.Offering(menu)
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
