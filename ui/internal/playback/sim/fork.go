package sim

import (
	"time"

	"synod/engine"
	"synod/engine/timeline"
)

// Fork is a position in a run that goes on outside the timeline: its new points know their parents, but
// are in no branch. A copy of a Fork is independent of the original.
type Fork struct {
	Settings
	Instructions // for the next step
	Point        *timeline.Point

	slow     *engine.Menu
	schedule *schedule
}

// Fork returns a fork at p with the scheduler's settings. p may be the start of another timeline.
func (s *Sim) Fork(p *timeline.Point) Fork {
	f := Fork{Settings: s.Settings, Instructions: InstructionsAfter(p), Point: p, slow: s.Delays}
	if p.Timing.Timed() {
		f.schedule = s.scheduleAt(p)
	} else {
		f.schedule = startSchedule(p, s.timingAfter(0))
	}
	return f
}

// SetConditions sets the conditions for the following steps.
func (f *Fork) SetConditions(c Conditions) {
	f.Clients = c.Clients
	f.Loss = c.Loss
	f.slow = c.Slow
}

// World returns the state at the fork's point.
func (f *Fork) World() *engine.World { return f.schedule.world }

// Now returns the time of the last step.
func (f *Fork) Now() time.Duration { return f.schedule.now }

// present returns the schedule with the messages that are delayed by now.
func (f *Fork) present() *schedule { return f.schedule.delaying(f.Delayed) }

// IsQuiet reports whether no message is moving.
func (f *Fork) IsQuiet() bool {
	isQuiet := true
	f.present().offerMessages(0, f.Now(), func(engine.Choice, time.Duration) { isQuiet = false })
	return isQuiet
}

// MoveTo moves the fork to a successor of its point.
func (f *Fork) MoveTo(p *timeline.Point) {
	current := f.schedule.timing
	drawsDiffer := current.Seed != p.Timing.Seed || current.Latency != p.Timing.Latency

	switch {
	case !p.Timing.Timed(): // simulated time starts again after such a step
		f.schedule = startSchedule(p, f.timingAfter(0))
	case !f.Point.Timing.Timed() && drawsDiffer:
		// The first timed step decides the draws for what is already pending.
		f.schedule = startSchedule(f.Point, p.Timing).after(p, &engine.Step{})
	default:
		f.schedule = f.schedule.after(p, &engine.Step{})
	}

	f.Point = p
	f.Instructions = InstructionsAfter(p)
}

// Step takes the step that Sim.Next would propose, and reports whether there was one.
func (f *Fork) Step() bool { return f.StepExcept(func(engine.Choice) bool { return false }) }

// StepExcept is like Step, but leaves some choices out.
func (f *Fork) StepExcept(isExcluded func(engine.Choice) bool) bool {
	c, at, ok := f.nextEvent(isExcluded)
	if !ok {
		return false
	}
	return f.advanceClocks(c, at) || f.takeAt(c, at) // if the clocks have to advance, c is left for the next call
}

// nextEvent returns the earliest event that is neither excluded nor put off by the fork's slowdown.
func (f *Fork) nextEvent(isExcluded func(engine.Choice) bool) (c engine.Choice, at time.Duration, ok bool) {
	return f.present().nextEvent(f.Settings, f.Now(), func(c engine.Choice) bool {
		return isExcluded(c) || (f.slow != nil && f.World().Bars(f.slow, c))
	})
}

// DeliverOldest delivers the oldest message that can arrive and is not excluded, outside simulated time.
// It reports whether there was one. No draw decides that order, so a fault cannot reshuffle it.
func (f *Fork) DeliverOldest(isExcluded func(engine.Choice) bool) bool {
	for _, m := range f.present().messages {
		c := m.Choice(engine.DeliverMsg)
		if !m.isKeptBack && !isExcluded(c) && f.take(c, timeline.Timing{}) {
			return true
		}
	}
	return false
}

// IsOver reports whether nothing is left to happen by itself, not even a step that is put off.
func (f *Fork) IsOver() bool {
	_, _, ok := f.present().nextEvent(f.Settings, f.Now(), func(engine.Choice) bool { return false })
	return !ok
}

// advanceClocks takes a Wait step that brings the hosts' clocks up to a time, if c needs that. It reports
// whether it did.
func (f *Fork) advanceClocks(c engine.Choice, at time.Duration) bool {
	wait, needed := f.schedule.clockWait(c, at)
	return needed && f.take(wait, f.timingAfter(at-f.Now()))
}

// takeAt takes a choice at a time, or now if that has passed. It reports whether it could.
func (f *Fork) takeAt(c engine.Choice, at time.Duration) bool {
	return f.take(c, f.timingAfter(max(0, at-f.Now())))
}

// Inject takes a choice as the user would: at a time or, if isTimed is false, outside simulated time. It
// reports whether that was possible.
func (f *Fork) Inject(c engine.Choice, at time.Duration, isTimed bool) bool {
	if f.World().Legal(c) != nil {
		return false
	}
	if isTimed {
		f.advanceClocks(c, max(at, f.Now()))
	}

	f.Delayed = f.Delayed.Without(c) // taking a delayed message releases it
	if isTimed {
		return f.takeAt(c, at)
	}
	return f.take(c, timeline.Timing{})
}

// take takes a step under the fork's instructions, and reports whether it could.
func (f *Fork) take(c engine.Choice, timing timeline.Timing) bool {
	return f.Take(Event{c, f.Apply(timing)})
}

// Take takes a step exactly as it is given, and reports whether it could.
func (f *Fork) Take(e Event) bool {
	c, err := f.World().Resolve(e.Choice)
	if err != nil {
		return false
	}
	p, err := f.Point.Preview(c)
	if err != nil {
		return false
	}

	p.Timing = e.Timing
	f.MoveTo(p)
	return true
}
