package explore

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"synod/engine"
)

// WalkOptions configures the random runs of Walk.
type WalkOptions struct {
	Property string // the invariant to check; "" or "all" for every promised one
	// Goal, if set, makes the walk look for a state in which it returns true, instead of for a
	// violation.
	Goal      func(w *engine.World) (bool, error)
	Exercised []string // as in Options
	Runs      int      // number of runs; 0 means 1,000
	Steps     int      // maximum length of a run; 0 means 200
	Seed      uint64   // equal seeds give equal runs
	Timed     bool     // simulate time: the earliest event happens first
	Times     Times    // delays of a timed walk; zero means Usual
	// Progress, if set, is called periodically between steps.
	Progress func(WalkProgress)
	Rest     func() // as in Options

	invariants []string // see Options.Invariants
	skipScore  bool     // do not compute WalkReport.Score
}

// WalkProgress is a snapshot of a running Walk.
type WalkProgress struct {
	Runs, Steps int
	Elapsed     time.Duration
}

// Rate returns the steps taken per second.
func (p WalkProgress) Rate() int { return int(float64(p.Steps) / max(p.Elapsed.Seconds(), 1e-3)) }

// WalkReport is the result of Walk.
type WalkReport struct {
	Runs, Steps int // the last run may have been cut short
	Seed        uint64
	Score       engine.Score // verdicts of the promised properties over all runs
	Stopped     string       // why the walk ended early, or ""
	Unjudged    string       // as in Report

	Broken  *engine.Property
	Why     string
	Met     bool            // the goal was reached
	Run     int             // 1-based number of the run with the violation or the goal
	Found   []engine.Choice // that run as it was drawn
	Trace   []engine.Choice // that run after shrinking
	Reached []string        // reachability properties that were reached
	Never   []string        // awaited ones that were not
	Meters  []Meter         // timed walks only: when properties were first reached
	Gauges  []Reading       // timed walks only: gauge values at the ends of runs
}

// verbWeights holds the relative probability of drawing a choice, by its verb.
var verbWeights = [...]int{
	engine.DeliverMsg: 24, engine.FireTimer: 4, engine.CallOp: 8, engine.RestartHost: 6, engine.HealLink: 4,
	engine.DropMsg: 1, engine.DupMsg: 1, engine.CrashHost: 1, engine.CutLink: 1, engine.PartitionHosts: 1,
	engine.AdvanceClock: 4, engine.Wait: 4,
}

// Walk takes random runs from w under the menu of its configuration. It stops at the first run that
// violates the property or reaches the goal, and shrinks that run.
func Walk(ctx context.Context, w *engine.World, o WalkOptions) (*WalkReport, error) {
	hasGoal := o.Goal != nil
	checked, err := selectProperties(w.System(), o.Property, o.invariants, hasGoal)
	if err != nil {
		return nil, err
	}

	rw := newRandomWalker(w, o, checked)
	rw.takeRuns(ctx)
	if rw.err != nil {
		return nil, rw.err
	}
	return rw.finishReport(ctx), nil
}

// newRandomWalker prepares random runs from w that check the given properties. Options that are zero get their
// defaults.
func newRandomWalker(w *engine.World, o WalkOptions, checked checkedProperties) *randomWalker {
	const defaultRuns, defaultSteps = 1000, 200
	o.Runs = cmp.Or(o.Runs, defaultRuns)
	o.Steps = cmp.Or(o.Steps, defaultSteps)
	o.Times = cmp.Or(o.Times, Usual) // the ranges of message delays and timeouts

	// Runs in simulated time also measure how long it takes to reach each milestone, such as "a value is chosen".
	props := checked.props
	if o.Timed {
		props = appendReachabilityProperties(w, props)
	}

	// The score has a verdict for each property that the system promises, even if the user asks about only one.
	score := make(engine.Score, len(w.System().Properties()))

	const secondSeed = 0x73796e6f64 // "synod" in ASCII
	return &randomWalker{
		opts:        o,
		start:       w,
		props:       props,
		numChecked:  len(checked.props), // the rest of props are only measured
		stopOnBreak: checked.stopOnBreak,
		rng:         rand.New(rand.NewPCG(o.Seed, secondSeed)),
		began:       time.Now(),
		report:      &WalkReport{Seed: o.Seed, Score: score},
	}
}

// randomWalker is the state of one call of Walk.
type randomWalker struct {
	opts         WalkOptions
	start        *engine.World
	props        []*engine.Property
	stopOnBreak  uint64
	numChecked   int // props[:numChecked] get a verdict; the rest are only timed
	rng          *rand.Rand
	report       *WalkReport
	reached      uint64
	step         engine.Step
	choices      []engine.Choice
	run          []engine.Choice
	began        time.Time
	lastProgress time.Time
	err          error // from the goal or the protocol
}

func (rw *randomWalker) takeRuns(ctx context.Context) {
	for rw.report.Runs < rw.opts.Runs && rw.keepGoing(ctx) {
		rw.report.Runs++
		if rw.takeRun(ctx) {
			return
		}
	}
}

// keepGoing reports progress and returns false once ctx has ended.
func (rw *randomWalker) keepGoing(ctx context.Context) bool {
	if rw.opts.Rest != nil {
		rw.opts.Rest()
	}
	if ctx.Err() != nil {
		rw.report.Stopped = context.Cause(ctx).Error()
		return false
	}
	if now := time.Now(); rw.opts.Progress != nil && now.Sub(rw.lastProgress) >= 5*pollInterval {
		rw.lastProgress = now
		rw.opts.Progress(WalkProgress{rw.report.Runs, rw.report.Steps, now.Sub(rw.began)})
	}
	return true
}

// takeRun takes one random run and reports whether it ends the walk, by a violation, the goal or an
// error.
func (rw *randomWalker) takeRun(ctx context.Context) bool {
	w := rw.start
	defer func() { rw.readGauges(w) }()
	menu := w.System().Config().Menu
	rw.run = rw.run[:0]
	t := &timedRun{reached: make([]bool, len(rw.props))}
	for n := range rw.opts.Steps {
		c, more := rw.nextChoice(t, w, &menu)
		if !more || (n%checkEvery == checkEvery-1 && !rw.keepGoing(ctx)) {
			return false
		}
		rw.err = w.Try(c, &rw.step)
		if rw.err != nil { // a bug in the protocol, since Enabled lists only legal choices
			return true
		}
		next := rw.step.World()
		rw.report.Steps++
		rw.run = append(rw.run, c)
		if !rw.opts.skipScore {
			rw.report.Score = rw.step.Judge(rw.report.Score, next)
		}
		if rw.checkProperties(t, next) || (rw.opts.Goal != nil && rw.checkGoal(next)) {
			return true
		}
		w = next
	}
	return false
}

// checkGoal evaluates the goal in w and reports whether it holds or failed with an error.
func (rw *randomWalker) checkGoal(w *engine.World) bool {
	rw.report.Met, rw.err = rw.opts.Goal(w)
	if rw.report.Met {
		rw.report.Run, rw.report.Found = rw.report.Runs, slices.Clone(rw.run)
	}
	return rw.report.Met || rw.err != nil
}

// nextChoice draws the next choice. It returns false if none is enabled.
func (rw *randomWalker) nextChoice(t *timedRun, w *engine.World, menu *engine.Menu) (engine.Choice, bool) {
	if rw.opts.Timed {
		return rw.nextTimedChoice(t, w)
	}
	all := *menu
	all.NoIdle = false // cheaper to test only the choice that is drawn
	rw.choices = w.Enabled(&all, rw.choices[:0])
	for len(rw.choices) > 0 {
		c := rw.drawWeighted()
		if !menu.NoIdle || c.Verb != engine.DeliverMsg || w.Try(c, &rw.step) != nil || !rw.step.Inert() {
			return c, true
		}
		i := slices.Index(rw.choices, c)
		rw.choices = slices.Delete(rw.choices, i, i+1)
	}
	return engine.Choice{}, false
}

// checkProperties evaluates the properties on the last step and reports whether it violated an
// invariant being checked.
func (rw *randomWalker) checkProperties(t *timedRun, next *engine.World) bool {
	var reached uint64
	defer func() { rw.reached |= reached; rw.updateMeters(t, reached) }()
	for i, p := range rw.props {
		switch v := rw.step.Verdict(p, next); {
		case v.State == engine.Held:
			reached |= 1 << i
		case v.State == engine.Unjudged && rw.stopOnBreak>>i&1 != 0:
			rw.report.Unjudged = cmp.Or(rw.report.Unjudged, p.ID+" could not be judged: "+v.Why)
		case v.State == engine.Broken && rw.stopOnBreak>>i&1 != 0:
			rw.report.Broken, rw.report.Why, rw.report.Run = p, v.Why, rw.report.Runs
			rw.report.Found = slices.Clone(rw.run)
			return true
		}
	}
	return false
}

// drawWeighted draws one of the enabled choices according to verbWeights.
func (rw *randomWalker) drawWeighted() engine.Choice {
	total := 0
	for _, c := range rw.choices {
		total += verbWeights[c.Verb]
	}
	n := rw.rng.IntN(total)
	for _, c := range rw.choices {
		n -= verbWeights[c.Verb]
		if n < 0 {
			return c
		}
	}
	return rw.choices[0]
}

// finishReport completes the report after the last random run. It sorts the measurements, lists which reachability
// properties were reached, and shrinks the run that has violated an invariant or met the goal.
func (rw *randomWalker) finishReport(ctx context.Context) *WalkReport {
	r := rw.report
	for i := range r.Meters {
		slices.Sort(r.Meters[i].Ticks)
	}
	for i := range r.Gauges {
		slices.Sort(r.Gauges[i].Values)
	}

	for i, p := range rw.props[:rw.numChecked] {
		if !p.Sometimes {
			continue
		}
		reachedInRuns := rw.reached>>i&1 != 0
		reachedBeforeStart := slices.Contains(rw.opts.Exercised, p.ID)
		switch {
		case reachedInRuns || reachedBeforeStart:
			r.Reached = append(r.Reached, p.ID)
		case rw.start.System().Awaits(p.ID): // the configuration expects it to be reached
			r.Never = append(r.Never, p.ID)
		}
	}

	foundRun := r.Found
	if r.Broken != nil {
		r.Trace = Shrink(ctx, rw.start, foundRun, r.Broken)
	}
	if r.Met {
		cutAtGoal := func(run []engine.Choice) []engine.Choice { return prefixToGoal(rw.start, run, rw.opts.Goal) }
		r.Trace = Shorten(ctx, foundRun, cutAtGoal)
	}
	return r
}

// A timed walk is a discrete-event simulation: the earliest event happens first. Message delays,
// timeouts and downtimes are drawn at random. A timer that is armed for a clock reading fires at
// that reading, and clocks advance with the simulated time. It injects no faults. It is for
// behavior that only makes sense in time: back-off, leases, and the time until a decision. Timers
// follow the protocol's declarations, as in free play. Unlike free play, it keeps to the menu: its
// calls, limits and restarts, and no message is lost.

// Times holds the inclusive ranges, in ticks, from which a timed walk draws its delays.
type Times struct {
	Message [2]int // until a message is delivered
	Timer   [2]int // until a timer without a deadline fires; in Usual, TimerSpec.Ticks takes precedence
	Down    [2]int // until a crashed host restarts
	Client  [2]int // until a call of the menu is made
}

// Usual is the default Times. A round trip takes well under a timeout.
var Usual = Times{Message: [2]int{5, 15}, Timer: [2]int{60, 120}, Down: [2]int{50, 100}, Client: [2]int{0, 20}}

// Meter holds the times at which timed runs first reached a reachability property.
type Meter struct {
	Property *engine.Property
	Ticks    []int // one for each run that reached it, ascending
}

// Median returns the median time, or false if no run reached the property.
func (m *Meter) Median() (int, bool) {
	if len(m.Ticks) == 0 {
		return 0, false
	}
	return m.Ticks[len(m.Ticks)/2], true
}

// Reading holds the values of a gauge at the ends of timed runs.
type Reading struct {
	Gauge  *engine.Gauge
	Values []int // one for each run, ascending
}

// Median returns the median value.
func (r *Reading) Median() int { return r.Values[len(r.Values)/2] }

// Most returns the maximum value.
func (r *Reading) Most() int { return r.Values[len(r.Values)-1] }

// event is a choice with the time at which it is due.
type event struct {
	choice engine.Choice
	due    int
}

// timedRun is the simulated time and event queue of one run.
type timedRun struct {
	now     int
	events  []event
	reached []bool // by property: already reached in this run
}

// scheduleEvents drops the events that are no longer enabled in w, and draws a due time for each
// new one.
func (rw *randomWalker) scheduleEvents(t *timedRun, w *engine.World) {
	menu := w.System().Config().Menu
	quiet := engine.Menu{Calls: menu.Calls, NoFire: menu.NoFire, NoRepair: menu.NoRepair, Bounds: menu.Bounds}
	rw.choices = slices.DeleteFunc(w.Enabled(&quiet, rw.choices[:0]), func(c engine.Choice) bool { return isSuspended(w, c) })
	t.events = slices.DeleteFunc(t.events, func(e event) bool {
		c := e.choice
		return !slices.Contains(rw.choices, c) || (c.Verb == engine.FireTimer && rw.step.Rearmed(c.From, c.Kind))
	})
	for _, c := range rw.choices {
		if c.Verb == engine.HealLink || slices.ContainsFunc(t.events, func(e event) bool { return e.choice == c }) {
			continue
		}
		t.events = append(t.events, event{c, t.now + rw.drawDelay(w, c)})
	}
	slices.SortStableFunc(t.events, func(a, b event) int { return a.due - b.due })
}

// drawDelay returns a random delay for c, or 0 for a timer whose deadline has passed.
func (rw *randomWalker) drawDelay(w *engine.World, c engine.Choice) int {
	if c.Verb == engine.FireTimer && hasDeadline(w, c) {
		return 0
	}
	times := rw.opts.Times
	span := times.Message
	switch c.Verb {
	case engine.FireTimer:
		span = times.Timer
		if declared := w.System().Role(c.From).Timer(c.Kind).Ticks; times == Usual && declared != [2]int{} {
			span = declared
		}
	case engine.RestartHost:
		span = times.Down
	case engine.CallOp:
		span = times.Client
	}
	return span[0] + rw.rng.IntN(max(1, span[1]-span[0]+1))
}

// isSuspended reports whether c fires a timer that its role suspends in w.
func isSuspended(w *engine.World, c engine.Choice) bool {
	role := w.System().Role(c.From)
	return c.Verb == engine.FireTimer && role.Suspends != nil && role.Suspends(w, c.From, c.Kind)
}

// hasDeadline reports whether the timer that the choice fires is armed for a clock reading.
func hasDeadline(w *engine.World, fire engine.Choice) bool {
	return slices.ContainsFunc(w.Timers(fire.From), func(t engine.Timer) bool { return t.Name == fire.Kind && t.At >= 0 })
}

// nextTimedChoice returns the earliest event, or a wait if clocks have to advance first. It returns
// false if nothing can happen.
func (rw *randomWalker) nextTimedChoice(t *timedRun, w *engine.World) (engine.Choice, bool) {
	rw.scheduleEvents(t, w)
	next := -1
	if len(t.events) > 0 {
		next = t.events[0].due
	}
	if at, armed := w.Deadline(); armed && (next < 0 || t.now+at < next) {
		t.now += at
		return engine.Choice{Verb: engine.Wait, N: at}, true
	}
	if next < 0 {
		return engine.Choice{}, false
	}
	if gone := next - t.now; gone > 0 && usesClocks(w) {
		t.now = next
		return engine.Choice{Verb: engine.Wait, N: gone}, true
	}
	t.now = max(t.now, next)
	c := t.events[0].choice
	t.events = t.events[1:]
	return c, true
}

func usesClocks(w *engine.World) bool {
	for _, r := range w.System().Protocol().Roles {
		if r.Clock {
			return true
		}
	}
	return false
}

// updateMeters records the time for each property that the run has just reached for the first time.
func (rw *randomWalker) updateMeters(t *timedRun, reached uint64) {
	for i, p := range rw.props {
		if !p.Sometimes || reached>>i&1 == 0 || t.reached[i] {
			continue
		}
		t.reached[i] = true
		j := slices.IndexFunc(rw.report.Meters, func(m Meter) bool { return m.Property == p })
		if j < 0 {
			j = len(rw.report.Meters)
			rw.report.Meters = append(rw.report.Meters, Meter{Property: p})
		}
		rw.report.Meters[j].Ticks = append(rw.report.Meters[j].Ticks, t.now)
	}
}

// appendReachabilityProperties appends the protocol's reachability properties, such as "a value is chosen", unless
// props has them already. The total is limited, because a set of properties is stored in the bits of one integer.
func appendReachabilityProperties(w *engine.World, props []*engine.Property) []*engine.Property {
	all := w.System().AllProperties()
	for i := range all {
		p := &all[i]
		isReachability := p.Sometimes
		isListed := slices.ContainsFunc(props, func(q *engine.Property) bool { return q.ID == p.ID })
		if isReachability && !isListed && len(props) < maxCheckedProperties {
			props = append(props, p)
		}
	}
	return props
}

// readGauges records all gauges at the end of a timed run.
func (rw *randomWalker) readGauges(end *engine.World) {
	gauges := end.System().Gauges()
	if !rw.opts.Timed {
		return
	}
	for i := range gauges {
		if i == len(rw.report.Gauges) {
			rw.report.Gauges = append(rw.report.Gauges, Reading{Gauge: &gauges[i]})
		}
		rw.report.Gauges[i].Values = append(rw.report.Gauges[i].Values, gauges[i].Read(end))
	}
}
