// Package sim runs a cluster in simulated time. It is a discrete-event scheduler: messages have
// latency, timers run down, and clients issue the requests of their workload. It never restarts a
// host or heals a link.
//
// The scheduler only proposes the next choice; its caller takes it on the timeline. All due times
// follow from the choices and timings on the path to the cursor, so rewinding and replaying a
// recording restore them.
//
// For example, P1 sends three Prepares at 0 s, and the scheduler draws 0.9, 1.2 and 1.0 s for them.
// [Sim.Next] proposes to deliver the first, with a delay of 0.9 s. If the user crashes A3 at 0.5 s
// instead, [Sim.Inject] gives the crash that delay. Next then proposes the same delivery after 0.4 s,
// and the loss of A3's Prepare 0.1 s later. A [Fork] plays such steps without touching the timeline.
package sim

import (
	"slices"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/playbook"
)

// Tick is the unit in which protocols declare durations. At normal speed, simulated time passes like
// real time.
const Tick = 100 * time.Millisecond

// The default and the bounds of Settings.Latency.
const (
	DefaultLatency = 10 * Tick
	MinLatency     = Tick
	MaxLatency     = 100 * Tick
)

// Settings are the parameters of a simulation. They may change at any moment, and apply to the steps
// that have not been taken yet.
type Settings struct {
	Seed    uint64
	Latency time.Duration      // a message takes 0.8 to 1.3 times as long
	Loss    float64            // the probability that a message is lost; FIFO links lose none
	Clients bool               // clients issue requests by themselves
	Slow    *playbook.Slowdown // the one that is switched on, or nil; the caller turns it into Sim.Delays
}

// Sim is the scheduler of one timeline. It schedules the steps after the cursor.
type Sim struct {
	Settings
	// Delays, if set, bans the steps that are put off for now, although they are due. The user may
	// still take them.
	Delays *engine.Menu

	timeline    *timeline.Timeline
	at          *timeline.Point // the point that current and elapsed belong to
	current     *schedule
	elapsed     time.Duration // since the step to at
	checkpoints map[*timeline.Point]*schedule
	stepBuffer  engine.Step // reused for each step that is replayed

	instructions Instructions
	instructedAt *timeline.Point
}

// checkpointInterval is the number of steps between the schedules that are kept. Any other is
// recomputed from the previous checkpoint.
const checkpointInterval = timeline.Window / 4

// New returns a scheduler for a timeline, with the default latency, no loss and no client traffic.
func New(t *timeline.Timeline) *Sim {
	return &Sim{Seed: 1, Latency: DefaultLatency, timeline: t, checkpoints: map[*timeline.Point]*schedule{}}
}

// Event is a choice that is due.
type Event struct {
	Choice engine.Choice
	Timing timeline.Timing
}

// Next returns the earliest event after the cursor, or false if nothing is scheduled. It passes over the messages
// that the user has delayed and the events that a slow network puts off. The error reports a panic in the
// protocol's declarations.
func (s *Sim) Next() (e Event, ok bool, err error) {
	atLastStep := s.scheduleWithDelays() // a snapshot; s.elapsed has passed since
	c, due, ok := atLastStep.nextEvent(s.Settings, atLastStep.now+s.elapsed, s.isPutOffBySlowNetwork)
	if !ok {
		return Event{}, false, atLastStep.err
	}

	// If the event needs the hosts' clocks to catch up, that is a step of its own, and comes first.
	if wait, needed := atLastStep.clockWait(c, due); needed {
		c = wait
	}

	// Every step records the user's instructions, such as the delayed messages, so that rewinding restores them.
	timing := s.timingAfter(due - atLastStep.now)
	timing = s.Instructions().RecordIn(timing)
	return Event{Choice: c, Timing: timing}, true, atLastStep.err
}

// NextAction returns the choice of the earliest event, without the wait that Next may put before it.
func (s *Sim) NextAction() (engine.Choice, bool) {
	sc := s.scheduleWithDelays()
	c, _, ok := sc.nextEvent(s.Settings, sc.now+s.elapsed, s.isPutOffBySlowNetwork)
	return c, ok
}

// PutsOffStep reports whether a slow network (s.Delays) is putting off a scheduled step. A run that looks stuck
// may then only be waiting for that step.
func (s *Sim) PutsOffStep() bool {
	sc := s.scheduleWithDelays()
	if s.Delays == nil || sc.err != nil {
		return false
	}

	now := sc.now + s.elapsed // the time of the last step, plus the time since

	// nextEvent skips the steps that are on time, so any step that it finds is being put off.
	isOnTime := func(c engine.Choice) bool { return !s.isPutOffBySlowNetwork(c) }
	_, _, found := sc.nextEvent(s.Settings, now, isOnTime)
	return found
}

// isPutOffBySlowNetwork reports whether the rules of a slow network (s.Delays) ban c in the state at the cursor.
func (s *Sim) isPutOffBySlowNetwork(c engine.Choice) bool {
	return s.Delays != nil && s.current.world.Bars(s.Delays, c)
}

// Inject returns the events that take the user's choice c now: c itself, preceded by a Wait step if the hosts'
// clocks have to catch up first. The caller takes the events on the timeline.
//
// The timing of each event records the user's instructions that stay in force after it, such as which messages
// are delayed. If c delivers or drops a delayed message, its event omits that message, which ends the delay.
func (s *Sim) Inject(c engine.Choice) (events []Event) {
	atLastStep := s.scheduleAtCursor()
	instructions := s.Instructions()
	sinceLastStep := s.elapsed

	if wait, needed := atLastStep.clockWait(c, atLastStep.now+sinceLastStep); needed {
		waitTiming := instructions.RecordIn(s.timingAfter(sinceLastStep))
		events = append(events, Event{Choice: wait, Timing: waitTiming})
		sinceLastStep = 0 // c follows the wait at once
	}

	instructions.Delayed = instructions.Delayed.Without(c)
	timing := instructions.RecordIn(s.timingAfter(sinceLastStep))
	return append(events, Event{Choice: c, Timing: timing})
}

// Request returns the request that a node's workload would issue now, or false if it has none.
func (s *Sim) Request(node engine.NodeID) (engine.Choice, bool) {
	for _, r := range s.scheduleAtCursor().requests {
		if r.choice.From == node {
			return r.choice, true
		}
	}
	return engine.Choice{}, false
}

// Until returns how much longer to wait for the next step, whose timing is t. The step's delay and s.elapsed both
// count from the step at the cursor: with a delay of 50 ms, of which 20 ms have elapsed, the result is 30 ms.
func (s *Sim) Until(t timeline.Timing) time.Duration {
	s.refreshSchedule()
	return max(0, delayOf(t)-s.elapsed)
}

// Pass lets time pass without an event. d must not exceed the time until the next step.
func (s *Sim) Pass(d time.Duration) {
	s.refreshSchedule()
	s.elapsed += max(0, d)
}

// NoteMove must be called when the cursor may have moved. After a move, the present is the moment of
// the cursor's step.
func (s *Sim) NoteMove() {
	if s.timeline.Cursor() != s.at {
		s.elapsed = 0
	}
}

// Adopt copies the seed and the nominal latency from a timed step, such as the next one of a recording.
func (s *Settings) Adopt(t timeline.Timing) {
	s.Seed = t.Seed
	s.Latency = latencyOf(t)
}

// initialTiming returns the timing with which simulated time starts: the current seed and latency, and no delay.
func (s *Settings) initialTiming() timeline.Timing {
	return s.timingAfter(0)
}

// timingAfter returns the timing of a step that follows the cursor after delay. The delay is rounded
// down, so a step at the present moment never overtakes an event that is still due.
func (s *Settings) timingAfter(delay time.Duration) timeline.Timing {
	latency := min(max(s.Latency, MinLatency), MaxLatency)
	return timeline.Timing{Delay: delay.Milliseconds(), Latency: latency.Milliseconds(), Seed: s.Seed}
}

func delayOf(t timeline.Timing) time.Duration { return time.Duration(t.Delay) * time.Millisecond }

func latencyOf(t timeline.Timing) time.Duration {
	return min(time.Duration(t.Latency)*time.Millisecond, MaxLatency)
}

// scheduleAtCursor returns the due times of the messages, timers and requests at the timeline's cursor.
func (s *Sim) scheduleAtCursor() *schedule {
	s.refreshSchedule()
	return s.current
}

// refreshSchedule recomputes the cached schedule (s.current, for the point s.at) if it does not match the cursor.
func (s *Sim) refreshSchedule() {
	cursor := s.timeline.Cursor()
	hasMoved := cursor != s.at
	if cursor.Timing.Timed() {
		if hasMoved {
			s.current = s.scheduleAt(cursor)
			s.at = cursor
		}
		return
	}

	// Simulated time starts at the cursor, with the current seed and latency. If a timed step already follows,
	// as after a rewind, its values apply instead, so that the due times agree with that step.
	timing := s.initialTiming()
	if next := s.timeline.Next(); next != nil && next.Timing.Timed() {
		timing.Seed = next.Timing.Seed
		timing.Latency = next.Timing.Latency
	}
	if hasMoved || s.current.timing != timing {
		s.current = startSchedule(cursor, timing)
		s.at = cursor
	}
}

// scheduleAt computes the schedule at the timed point p by replaying the steps since the nearest known schedule.
// It saves checkpoints on the way.
func (s *Sim) scheduleAt(p *timeline.Point) *schedule {
	sc, pathBack := s.nearestKnownSchedule(p)

	for _, next := range slices.Backward(pathBack) {
		// The user's first fault starts a table of random draws, which is costly to fill again. Keep the schedules
		// on both sides of it: a comparison forks before the fault, and the user's run goes on after it.
		if startsDrawTable(next) {
			s.checkpoints[next.Parent] = sc
		}

		sc = sc.afterStep(next, &s.stepBuffer)
		if next.Step%checkpointInterval == 0 || startsDrawTable(next) {
			s.checkpoints[next] = sc
		}
	}
	return sc
}

// nearestKnownSchedule walks back from the timed point p to a cached schedule, or else to the start of simulated
// time. It returns the schedule there, and the points that it has passed, latest first.
func (s *Sim) nearestKnownSchedule(p *timeline.Point) (known *schedule, pathBack []*timeline.Point) {
	for ; p.Timing.Timed(); p = p.Parent {
		if p == s.at {
			return s.current, pathBack
		}
		if checkpoint := s.checkpoints[p]; checkpoint != nil {
			return checkpoint, pathBack
		}
		pathBack = append(pathBack, p)
	}

	firstTimed := pathBack[len(pathBack)-1]
	return startSchedule(p, firstTimed.Timing), pathBack
}
