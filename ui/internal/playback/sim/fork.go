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
	Point *timeline.Point

	delays   *engine.Menu
	schedule *schedule
}

// Fork returns a fork at p with the scheduler's settings. p may be the start of another timeline.
func (s *Sim) Fork(p *timeline.Point) Fork {
	f := Fork{Settings: s.Settings, Point: p, delays: s.Delays}
	if p.Timing.Timed() {
		f.schedule = s.scheduleAt(p)
	} else {
		f.schedule = startSchedule(p, s.timingAfter(0))
	}
	return f
}

// World returns the state at the fork's point.
func (f *Fork) World() *engine.World { return f.schedule.world }

// Now returns the time of the last step.
func (f *Fork) Now() time.Duration { return f.schedule.now }

// IsQuiet reports whether no message is on its way.
func (f *Fork) IsQuiet() bool { return len(f.schedule.messages) == 0 }

// MoveTo moves the fork to a successor of its point.
func (f *Fork) MoveTo(p *timeline.Point) {
	f.Point = p
	if p.Timing.Timed() {
		f.schedule = f.schedule.after(p, &engine.Step{})
	} else {
		f.schedule = startSchedule(p, f.timingAfter(0))
	}
}

// Step takes the scheduler's next event, and reports whether there was one.
func (f *Fork) Step() bool {
	c, at, ok := f.schedule.nextEvent(f.Settings, f.Now(), f.isDelayed)
	return ok && f.takeAt(c, at)
}

// IsOver reports whether nothing is left to happen, not even a step that is put off.
func (f *Fork) IsOver() bool {
	_, _, ok := f.schedule.nextEvent(f.Settings, f.Now(), func(engine.Choice) bool { return false })
	return !ok
}

func (f *Fork) isDelayed(c engine.Choice) bool { return f.delays != nil && f.World().Bars(f.delays, c) }

// takeAt takes a choice at a time, or now if that has passed. It reports whether it could.
func (f *Fork) takeAt(c engine.Choice, at time.Duration) bool {
	at = max(at, f.Now())
	if wait, needed := f.schedule.clockWait(c, at); needed {
		f.take(wait, f.timingAfter(at-f.Now()))
	}
	return f.take(c, f.timingAfter(at-f.Now()))
}

func (f *Fork) take(c engine.Choice, timing timeline.Timing) bool {
	p, err := f.Point.Preview(c)
	if err != nil {
		return false
	}
	p.Timing = timing
	f.MoveTo(p)
	return true
}
