package sim

import (
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/relay"
	"synod/ui/internal/narrate/delay"
)

// schedule is a state with the due times of its messages, timers and requests. It is immutable once
// it is built. Times count from the last untimed step, and are whole milliseconds.
type schedule struct {
	world         *engine.World
	timing        timeline.Timing // of the step that led here
	now           time.Duration   // when that step was taken
	clockAt       time.Duration   // the time up to which the hosts' clocks have been advanced
	messages      []transit       // in send order
	losses        []loss          // those of the last lossDisplay
	timers        []countdown
	requests      []request
	hasOwnCalls   bool                         // the user or a script has made a request
	lastOps       map[engine.NodeID]*engine.Op // each client's latest returned operation
	random        rand.PCG
	tablePosition tablePosition
	err           error

	step           int           // the number of the step that led here
	earlier        *schedule     // the latest checkpoint, or the start of simulated time, where it is nil
	cachedPosition tablePosition // a cache, for the runs whose draws become keyed with the next step
}

// startSchedule returns the schedule at the untimed point p: all messages have just been sent, and
// all timers have just been armed.
func startSchedule(p *timeline.Point, timing timeline.Timing) (sc *schedule) {
	sc = &schedule{world: p.State(), timing: timing, step: p.Step}
	sc.hasOwnCalls = sc.world.History().Len() > 0
	defer sc.recoverPanic()
	sc.random.Seed(timing.Seed, ^uint64(p.Step))
	for _, e := range undelivered(p) {
		sc.scheduleMessage(e)
	}
	sc.scheduleTimers(nil, nil)
	sc.noteReturns(nil)
	sc.scheduleRequests(nil)
	return sc
}

// afterStep returns the schedule that follows from sc by the step to p. It keeps the due times of the messages, timers
// and requests that are still pending, and draws times for the new ones. step is a buffer that it overwrites.
func (sc *schedule) afterStep(p *timeline.Point, step *engine.Step) (next *schedule) {
	next = &schedule{
		world:   p.State(),
		timing:  p.Timing,
		now:     sc.now + delayOf(p.Timing),
		clockAt: sc.clockAt, // the time on the hosts' clocks
		lastOps: sc.lastOps, // each client's last finished operation
		step:    p.Step,
		earlier: sc.earlier,
	}
	if sc.earlier == nil || sc.step%checkpointInterval == 0 {
		next.earlier = sc
	}
	defer next.recoverPanic() // a panic in the protocol's code becomes next.err

	// A point has only the resulting state. Repeating its choice fills step with the messages sent and timers armed.
	next.err = sc.world.Try(p.Choice, step)
	if next.err != nil {
		return next
	}
	next.updateHostClocks(p.Choice)

	// The step's number seeds the random durations, so that a replay draws the same ones. A fault shifts all later
	// step numbers, so after the user's first fault the durations come from a table of the run without faults.
	next.random.Seed(p.Timing.Seed, uint64(p.Step))
	next.tablePosition = sc.tablePositionFor(p)

	next.hasOwnCalls = sc.hasOwnCalls || sc.isOwnCall(p.Choice, next.now)
	delayedByUser := delay.Set(p.Timing.Delayed)
	next.updateMessages(sc.withDelays(delayedByUser), step)
	next.scheduleTimers(sc.timers, step)

	// A client whose operation has returned in this step gets its next request.
	lastReturnedBefore := sc.world.History().Last()
	next.noteReturns(lastReturnedBefore)
	next.scheduleRequests(sc.requests)
	return next
}

// withLabelsOf returns the schedule for w, which differs from sc.world at most in its labels. The user may
// have switched those since sc was cached.
func (sc *schedule) withLabelsOf(w *engine.World) *schedule {
	if sc.world.System() == w.System() {
		return sc
	}

	relabelled := *sc
	relabelled.world = w
	return &relabelled
}

// updateHostClocks records how far the step c has advanced the hosts' clocks. Those clocks (sc.clockAt) lag behind
// simulated time (sc.now), because only a Wait step moves them. They may catch up with it, but not overtake it.
func (sc *schedule) updateHostClocks(c engine.Choice) {
	if c.Verb == engine.Wait {
		waited := time.Duration(c.N) * sc.clockTick()
		sc.clockAt = min(sc.now, sc.clockAt+waited)
	}
}

// recoverPanic turns a panic in a protocol's declarations into sc.err. It must be deferred directly.
func (sc *schedule) recoverPanic() {
	if p := recover(); p != nil {
		sc.err = errors.New("the protocol cannot run in simulated time: its Workload or Suspends ends in " + relay.Panicked(p))
	}
}

// drawBetween returns a random duration from low to high, in whole milliseconds.
func (sc *schedule) drawBetween(low, high time.Duration) time.Duration {
	span := uint64((high - low).Milliseconds()) + 1
	return low.Truncate(time.Millisecond) + time.Duration(sc.random.Uint64()%span)*time.Millisecond
}

// drawTicks returns a random duration within a declared range of ticks.
func (sc *schedule) drawTicks(ticks [2]int) time.Duration {
	return sc.drawBetween(time.Duration(ticks[0])*Tick, time.Duration(ticks[1])*Tick)
}

// nextEvent returns the earliest event and its time, which is not before now. Ties go to messages,
// then timers, then requests, each in the order of their list.
func (sc *schedule) nextEvent(s Settings, now time.Duration,
	isSkipped func(engine.Choice) bool) (earliest engine.Choice, at time.Duration, found bool) {
	now = now.Truncate(time.Millisecond) // due times are whole milliseconds
	keepIfEarliest := func(c engine.Choice, due time.Duration) {
		if (!found || due < at) && !isSkipped(c) {
			earliest = c
			at = due
			found = true
		}
	}

	sc.offerMessages(s.Loss, now, keepIfEarliest)
	for _, t := range sc.timers {
		keepIfEarliest(engine.Choice{Verb: engine.FireTimer, From: t.node, Kind: t.fires}, t.due)
	}

	hasAutomaticClients := s.Clients
	for _, r := range sc.requests {
		if hasAutomaticClients && r.ready {
			keepIfEarliest(r.choice, r.due)
		}
	}

	// An opening must never stall the run. A slow network, for example, may wait for the very request that it holds back.
	for _, r := range sc.requests {
		if hasAutomaticClients && r.isHeld && !found {
			keepIfEarliest(r.choice, r.due)
		}
	}
	return earliest, max(at, now), found
}

func (sc *schedule) clockTick() time.Duration {
	return time.Duration(sc.world.System().ClockTick()) * Tick
}

// maxWait is the most ticks that one wait may advance the clocks.
const maxWait = 1_000_000

// clockWait returns the wait that brings the clocks up to the time at, if c acts on a host that reads
// its clock. Clocks are advanced only then, which keeps most runs free of waits.
func (sc *schedule) clockWait(c engine.Choice, at time.Duration) (wait engine.Choice, needed bool) {
	sys := sc.world.System()
	ticks, host := int((at-sc.clockAt)/sc.clockTick()), sys.ActsOn(c)
	if ticks < 1 || host < 0 || !sys.Clocks() {
		return wait, false
	}
	readsClock := func(id engine.NodeID) bool { return sys.Role(id).Clock }
	return engine.Choice{Verb: engine.Wait, N: min(ticks, maxWait)}, slices.ContainsFunc(sys.NodesOn(sys.Hosts()[host]), readsClock)
}
