package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"synod/engine"
)

// Liveness cannot be decided from single states, because a run may go on forever without reaching
// the goal. So the search keeps the edges too, and looks for a set of states in which a fair run
// can stay. In a fair run:
//
//  - Every message in flight is eventually delivered, unless its receiver stays down or its link
//    stays cut.
//  - Crashed hosts restart, cut links heal, and the menu's calls are made, unless the menu
//    disables that.
//  - A timer that stays armed fires, and time advances to the next deadline.
//  - Faults may happen but need not.
//  - A request that may go to any node goes to one that accepts it, if there is one.
//
// A step that fairness requires is called an obligation. The menu's bounds do not lift obligations:
// a step that a bound blocks is still owed, so no run counts as terminated or as cycling because of
// a bound. If a bound blocked any step, the search cannot conclude that all runs reach the goal.

// Fairness selects the liveness property that Eventually checks and the runs that count.
type Fairness struct {
	// Ends requires the goal to hold from some point on ("eventually always"). Otherwise a run has
	// to reach the goal once.
	Ends bool
	// Hasty lets timers fire at any time. Otherwise they fire only when no message can be
	// delivered, unless messages can circulate forever, and not if they would be early; see
	// engine.Role.Early and engine.TimerSpec.Periodic.
	Hasty bool
}

// Course is the result of a liveness check. A counterexample is a lasso in the report's Trace: a
// prefix, then Loop choices that repeat forever.
type Course struct {
	Fairness
	Holds bool   // every fair run satisfies the property
	Loop  int    // length of the cycle at the end of the trace; 0 if the run terminates
	Waits []Wait // if the result is unknown because of bounds: what they blocked, most frequent first

	// These report which assumptions excluded some run.
	HeldTimers bool // a timer had to wait, because Hasty is false
	Steered    bool // a request was kept from a node that would have turned it away
	Merged     bool // a message that was sent again replaced the copy in flight

	// Renumbered names the numbers up to whose order states were compared, such as "terms". For a
	// counterexample it is set only if they are higher each time round the cycle.
	Renumbered string
	blocked    bool // a bound blocked some obligation
	Reachable  bool // the goal holds in some state that was visited

	calls []engine.Choice // the calls that were possible in a state that was not packed into a row

	// These are set with Options.PastBounds if the result is unknown.
	Unbounded *Report // the search without bounds, which did not finish; may be nil
	Spurious  bool    // the abstract graph has a fair cycle, but no real run was shown to repeat it
}

// Refuted reports whether Eventually found a counterexample.
func (r *Report) Refuted() bool { return r.Course != nil && r.Exhausted && !r.Course.Holds }

// Wait is a step that fairness requires but a bound of the menu blocks.
type Wait struct {
	Choice engine.Choice
	Worlds int          // number of states in which it is blocked
	Bound  engine.Bound // the bound that blocks it
	Next   int          // smallest value of the bound found to allow it
}

// defaultLivenessStates is the default of Options.MaxStates for Eventually.
const defaultLivenessStates = 2_000_000

// Eventually checks liveness: whether every fair run from w reaches o.Goal. It uses w's own
// network, which must not be a sent-set, where old messages can be redelivered forever. It applies
// no reduction. A counterexample can be replayed from w.
func Eventually(ctx context.Context, w *engine.World, o Options, fairness Fairness) (*Report, error) {
	if o.Goal == nil {
		return nil, errors.New("a liveness check needs a goal")
	}
	if w.System().Config().Network == engine.SentSet {
		return nil, fmt.Errorf("liveness cannot be checked on network %s, which redelivers old messages forever; expected %s or %s",
			engine.SentSet, engine.Bag, engine.Fifo)
	}
	if err := checkClockReads(w.System(), &o); err != nil {
		return nil, err
	}
	o.Reduce, o.Workers, o.Early, o.Sight = Reductions{}, 1, nil, nil
	if o.PastBounds && o.Depth == 0 {
		return searchPastBounds(ctx, w, o, fairness)
	}
	o.MaxStates = cmp.Or(o.MaxStates, defaultLivenessStates)
	return searchExactly(ctx, w, o, fairness)
}

// checkClockReads returns an error if the question reads a clock that no node does. Time advances it
// in a fair run, but it is no part of a state.
func checkClockReads(sys *engine.System, o *Options) error {
	menu := sys.Config().Menu
	for _, h := range declaredReads(&menu, o).Clocks {
		if !slices.ContainsFunc(sys.NodesOn(h), func(id engine.NodeID) bool { return sys.Role(id).Clock }) {
			return fmt.Errorf("a liveness check does not follow the clock of %s, "+
				"because no node there reads it; expected a host that uses its clock", sys.Protocol().NodeName(engine.NodeID(h)))
		}
	}
	return nil
}

// searchExactly checks liveness on the graph of real states within the menu's bounds.
func searchExactly(ctx context.Context, w *engine.World, o Options, fairness Fairness) (*Report, error) {
	ls := newLivenessSearch(w, o, fairness)
	r, err := ls.checkLiveness(ctx)
	if err != nil || r.Exhausted || !ls.starved || r.Stop != 0 {
		return r, err
	}
	if o.PastBounds && o.Invariance != nil {
		if r, err := searchEndlessExchange(ctx, w, &o, fairness); r != nil || err != nil {
			return r, err
		}
	}
	fairness.Hasty = true // timers never fired while messages circulated
	return newLivenessSearch(w, o, fairness).checkLiveness(ctx)
}

// livenessSearch looks for a fair run that never satisfies the goal.
type livenessSearch struct {
	*search
	stateGraph
	rules          fairRules
	withheld       map[string]withheld // see withheldIn
	worker         *worker
	queue          rowQueue
	edges          []pendingEdge // edges out of the row being expanded
	unboundedMenu  engine.Menu
	blocked        map[uint32][]blockedChoice // by local state: the choices that bounds block
	waits          map[uint32]*Wait           // by label
	hasClocks      bool                       // some role reads its clock
	depth          int
	levelEnd       uint32 // ID of the first state of the next level
	nextCycleCheck int    // number of states at which to look for cycles next
}

// newLivenessSearch prepares a search for a fair run from w that never satisfies o.Goal. It wraps an ordinary search
// without properties, and records each step of that search as an edge of the state graph.
func newLivenessSearch(w *engine.World, o Options, fairness Fairness) *livenessSearch {
	base := newSearchFor(w, o, checkedProperties{})
	livenessResult := &Course{Fairness: fairness}
	base.report.Course = livenessResult

	// On an unordered network, a resent message replaces its copy in flight, so that retries can form a cycle.
	base.pool.dedupe = base.pool.net == engine.Bag

	// A copy of the fault model without bounds, such as the highest ballot, reveals which steps the bounds block.
	faultModel := base.pool.menu
	unbounded := faultModel
	unbounded.Bounds = nil

	ls := &livenessSearch{
		search:         base,
		worker:         base.workers[0],                          // a liveness search has only one
		queue:          rowQueue{width: base.pool.rowWidth()},    // the states to expand, each packed into a row of integers
		stateGraph:     newStateGraph(fairness, exactObligation), // an obligation is a step that a fair run must take
		rules:          fairRules{menu: faultModel, course: livenessResult},
		unboundedMenu:  unbounded,
		hasClocks:      usesClocks(w),
		nextCycleCheck: firstCycleCheck,

		// The search fills these with the steps that fairness rules out, and the steps that bounds block.
		withheld: map[string]withheld{},
		blocked:  map[uint32][]blockedChoice{},
		waits:    map[uint32]*Wait{},
	}
	ls.worker.onStep = ls.collectEdge
	return ls
}

// firstCycleCheck is the number of states at which the partial graph is first checked for cycles.
// The check is repeated whenever the number doubles. A fair cycle in a partial graph is a valid
// counterexample.
const firstCycleCheck = 1 << 16

// checkLiveness builds the state graph until it has a verdict or reaches a limit.
func (ls *livenessSearch) checkLiveness(ctx context.Context) (r *Report, err error) {
	defer recoverPanic(&err)
	r = ls.report
	defer func() { ls.opts.Tally.add(ls.report.States) }()
	defer func() { ls.report.covered = ls.pool.coverage() }()
	ls.control.began = time.Now()
	defer ls.startMonitor(ctx)()
	ls.checkLimits(ctx) // honor a canceled context, however small the search
	ls.enqueueStart()
	var best []uint32
	for at := ls.queue.popRow(); at != nil && best == nil; at = ls.queue.popRow() {
		r.stopFor(ls.stopReason(at))
		if r.Stop != 0 {
			break
		}
		if err := ls.expandState(at); err != nil {
			return nil, err
		}
		r.stopFor(ls.control.stopReason())
		if r.Stop != 0 {
			break
		}
		if len(ls.flags) < ls.nextCycleCheck {
			continue
		}
		ls.nextCycleCheck *= 2
		best = ls.findFairComponent()
		if best == nil && ls.nextCycleCheck == 2*randomRunThreshold {
			if run := ls.randomCounterexample(ctx); run != nil {
				return ls.reportTerminatingRun(run)
			}
		}
	}
	if err := ls.worker.verifyEncodings(); err != nil {
		return nil, err
	}
	if best == nil {
		best = ls.findFairComponent()
	}
	ls.countInto(r)
	r.Course.Merged, r.Course.blocked = r.Course.Merged || ls.worker.merged, len(ls.waits) > 0
	switch {
	case best != nil:
		r.Exhausted = true
		r.stopFor(stopReason{})
		return r, ls.buildLasso(best)
	case r.Stop == 0 && !ls.starved:
		r.Course.Waits = ls.sortedWaits()
		r.Course.Holds = len(r.Course.Waits) == 0
		r.Exhausted = r.Course.Holds
	}
	return r, nil
}

// reportTerminatingRun reports a run that terminates without the goal as the counterexample.
func (ls *livenessSearch) reportTerminatingRun(run []engine.Choice) (*Report, error) {
	r := ls.report
	ls.countInto(r)
	r.Exhausted, r.Longer = true, true
	_, err := ls.appendToTrace(ls.faultlessStart(), run)
	r.Length = len(r.Trace)
	return r, err
}

// stopReason updates the progress counters before r is expanded, and returns the limit that has
// been reached, or the zero value.
func (ls *livenessSearch) stopReason(r row) stopReason {
	if n := r[rowStateID]; n >= ls.levelEnd {
		ls.depth++
		ls.control.depth.Store(int64(ls.depth))
		ls.control.levelSize.Store(int64(uint32(len(ls.flags)) - n))
		ls.report.Largest = max(ls.report.Largest, len(ls.flags)-int(n))
		ls.worker.done.Store(0)
		ls.levelEnd = uint32(len(ls.flags))
	}
	ls.visited.n.Store(int64(len(ls.flags)))
	ls.worker.done.Add(1)
	if ls.numExpanded()%checkEvery == 0 && !ls.withinLimits(ls.worker, 0) {
		return ls.control.stopReason()
	}
	switch {
	case ls.opts.Depth > 0 && ls.depth > ls.opts.Depth:
		return depthLimit(ls.opts.Depth)
	case len(ls.flags)-ls.numGoals >= ls.opts.MaxStates:
		return stateLimit(ls.opts.MaxStates)
	}
	return stopReason{}
}
