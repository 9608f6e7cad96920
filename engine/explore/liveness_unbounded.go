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
	secondStageDepth                  = 2_000
	abstractStates                    = 10_000
)

// searchPastBounds checks liveness, and lifts bounds such as the highest ballot if they hide the answer. It starts
// with a small search, and goes on to slower ones only if that has no verdict.
func searchPastBounds(ctx context.Context, w *engine.World, o Options, fairness Fairness) (*Report, error) {
	maxStates := min(cmp.Or(o.MaxStates, defaultLivenessStates), firstStageStates)
	first, err := searchExactly(ctx, w, withLimits(o, maxStates, firstStageDepth), fairness)
	if err != nil || first.hasLivenessVerdict() || ctx.Err() != nil {
		return first, err
	}

	if o.Invariance != nil {
		return retryWithAbstraction(ctx, w, o, fairness, first)
	}
	return retryExactly(ctx, w, o, fairness, first)
}

// hasLivenessVerdict reports whether a liveness search has either proved the property or found a counterexample.
func (r *Report) hasLivenessVerdict() bool { return r.Exhausted }

// retryExactly repeats a liveness search whose small first stage has ended without a verdict. It raises the limits on
// the search's size, and then lifts the model's bounds. It explores only real states, and no abstractions of them.
func retryExactly(ctx context.Context, w *engine.World, o Options, fairness Fairness, firstStage *Report) (*Report, error) {
	maxStates := cmp.Or(o.MaxStates, defaultLivenessStates)
	allowsMoreStates := maxStates > firstStageStates
	wasCutShort := firstStage.Stop != notStopped
	wouldStopAgain := firstStage.Stop == StopStates && !allowsMoreStates

	// The second stage allows more states and longer runs.
	latest := firstStage
	if wasCutShort && !wouldStopAgain {
		secondStage, err := searchExactly(ctx, w, withLimits(o, maxStates, secondStageDepth), fairness)
		if err != nil || secondStage.hasLivenessVerdict() {
			return secondStage, err
		}
		latest = secondStage
	}

	// No larger search helps if the obstacle is a bound of the model, such as "no ballot above 3".
	if latest.isBlockedByBounds() {
		return retryWithoutBounds(ctx, w, o, fairness, latest)
	}
	return latest, nil
}

// retryWithoutBounds repeats a liveness search without the model's bounds, such as the highest ballot, and returns
// the new report if it has a verdict. Otherwise it updates and returns bounded, the report of the earlier search.
func retryWithoutBounds(ctx context.Context, w *engine.World, o Options, fairness Fairness, bounded *Report) (*Report, error) {
	// The state space may now be infinite, so the search must give up at some point.
	o.MaxStates = cmp.Or(o.MaxStates, unboundedStates)
	o.Depth = unboundedDepth

	unbounded, err := searchExactly(ctx, withoutBounds(w), o, fairness)
	if err != nil || unbounded.hasLivenessVerdict() {
		return unbounded, err
	}

	// Course is the liveness part of a report. Add how far the new search got, and whether it has seen the goal.
	bounded.Course.Unbounded = unbounded
	if unbounded.Course.Reachable {
		bounded.Course.Reachable = true
	}
	return bounded, nil
}

// retryWithAbstraction repeats a liveness search whose small first stage has ended without a verdict. It makes up to
// three attempts, and stops at a verdict. An abstract search compares ballots only by their order, so it can find a
// livelock in which they rise forever.
func retryWithAbstraction(ctx context.Context, w *engine.World, o Options, fairness Fairness, firstStage *Report) (*Report, error) {
	unbounded := withoutBounds(w)
	searchAbstractlyAfter := func(previous *Report, withGraph bool) (*Report, error) {
		// Course, the liveness part of a report, has the fairness that the search ended with. That is weaker than
		// requested if timers could otherwise never fire.
		return searchAbstractly(ctx, unbounded, &o, previous.Course.Fairness, withGraph) // only reads o
	}

	// 1. An abstract search. Its full state graph is slow to build, so it only tries a few schedules unless
	// rising ballots are likely.
	withGraph := ballotsMayRiseForever(w.System(), firstStage)
	abstract, err := searchAbstractlyAfter(firstStage, withGraph)
	if err != nil || abstract.hasLivenessVerdict() {
		return abstract, err
	}

	// 2. Larger searches of the real states.
	exact, err := retryExactly(ctx, w, o, fairness, firstStage)
	if err != nil || exact.hasLivenessVerdict() {
		return exact, err
	}

	// 3. The full abstract graph, if attempt 1 has skipped it.
	mayHaveEndlessRun := exact.isBlockedByBounds() || exact.Stop == StopDepth
	if !withGraph && ctx.Err() == nil && mayHaveEndlessRun {
		withGraph = true
		abstract, err = searchAbstractlyAfter(exact, withGraph)
		if err != nil || abstract.hasLivenessVerdict() {
			return abstract, err
		}
	}

	// There is no verdict. Mention any abstract cycle that no real run was shown to follow.
	exact.Course.Spurious = abstract.Course.Spurious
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
	defer func(own *Report) { o.Tally.add(own.States) }(r)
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
