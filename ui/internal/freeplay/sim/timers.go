package sim

import (
	"cmp"
	"slices"
	"time"

	"synod/engine"
)

// countdown is a timer that is running down. Suspended timers have none.
type countdown struct {
	engine.Timer
	node       engine.NodeID
	start, due time.Duration
	bar        bool
	fires      string // the timer that fires when it is due
}

// defaultTimerTicks is the duration of a timer that declares none.
var defaultTimerTicks = [2]int{60, 120}

// firstTimerTicks is the shortest duration of a timer at the start of a run without a leader.
const firstTimerTicks = 5

// scheduleTimers gives each running timer a countdown. It keeps those in before that the step has not
// restarted. Both are nil at the start.
func (sc *schedule) scheduleTimers(before []countdown, step *engine.Step) {
	w, sys := sc.world, sc.world.System()
	sc.timers = make([]countdown, 0, len(before))
	running := make([]countdown, 0, 8) // reused for each node

	for _, n := range sys.Nodes() {
		role := sys.Role(n.ID)
		running = appendRunningTimers(running[:0], w, n.ID)
		for _, timer := range running {
			t := timer.Timer
			if !w.Up(n.ID) || (role.Suspends != nil && role.Suspends(w, n.ID, t.Name)) {
				continue
			}
			var c countdown
			isSameTimer := func(c countdown) bool { return c.node == n.ID && c.Timer == t }
			if i := slices.IndexFunc(before, isSameTimer); i >= 0 && !step.Rearmed(n.ID, t.Name) {
				c = before[i]
			} else {
				c = sc.startCountdown(n.ID, t, role.Timer(t.Name))
			}
			if t.At >= 0 { // a deadline in the past waits one tick, or a timer could fire forever in no time
				c.due = max(sc.clockAt+time.Duration(t.At-w.Clock(n.Host))*sc.clockTick(), c.start+sc.clockTick())
			}
			c.fires = timer.fires
			sc.timers = append(sc.timers, c)
		}
	}
}

// appendRunningTimers appends a countdown without times for each armed and implied timer of a node. A timer
// that has parts is replaced by them. An only part fires as the whole, which does the same.
func appendRunningTimers(timers []countdown, w *engine.World, id engine.NodeID) []countdown {
	var implied []engine.ImpliedTimer
	if role := w.System().Role(id); role.Implied != nil {
		implied = role.Implied(w.Node(id))
	}
	countParts := func(whole string) (n int) {
		for _, t := range implied {
			if t.PartOf == whole {
				n++
			}
		}
		return n
	}
	for _, t := range w.Timers(id) {
		if countParts(t.Name) == 0 {
			timers = append(timers, countdown{Timer: t, fires: t.Name})
		}
	}
	for _, t := range implied {
		if slices.ContainsFunc(timers, func(armed countdown) bool { return armed.Name == t.Name }) {
			continue
		}
		c := countdown{Name: t.Name, At: -1, fires: t.Name}
		if t.PartOf != "" && countParts(t.PartOf) == 1 {
			c.fires = t.PartOf
		}
		timers = append(timers, c)
	}
	return timers
}

// startCountdown returns the countdown of a timer that starts now, with a random duration from its declared range.
// If the timer has a fixed deadline (t.At), the caller replaces the random due time with that deadline.
func (sc *schedule) startCountdown(node engine.NodeID, t engine.Timer, spec engine.TimerSpec) countdown {
	tickRange := cmp.Or(spec.Ticks, defaultTimerTicks)
	c := countdown{Timer: t, node: node, start: sc.now, bar: spec.Bar}

	// If a run starts without a leader, its timers are backdated, so that the first election comes soon.
	hasFixedDeadline := t.At >= 0
	if !hasFixedDeadline && sc.world.Steps() == 0 && !hasLeader(sc.world) {
		minTicks := tickRange[0]
		headStart := max(0, minTicks-firstTimerTicks)
		c.start -= time.Duration(headStart) * Tick
	}

	sc.seedNext(eventSeries{verb: engine.FireTimer, from: node, kind: t.Name})
	c.due = c.start + sc.drawTicks(tickRange)
	return c
}

func hasLeader(w *engine.World) bool {
	return slices.ContainsFunc(w.System().Nodes(), func(n engine.NodeSpec) bool { return isLeader(w, n.ID) })
}

func isLeader(w *engine.World, id engine.NodeID) bool {
	if w.Node(id) == nil {
		return false
	}
	leads := w.System().Role(id).Leads
	return leads != nil && leads(w.Node(id))
}
