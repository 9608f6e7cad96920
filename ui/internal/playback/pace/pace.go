// Package pace moves a session from key moment to key moment: by itself, holding the caption of each for
// long enough to read it, or on request. A hold only slows the clock down, so it changes neither the steps
// nor their simulated time. A script, whose steps are known, is played by a Schedule instead.
package pace

import (
	"cmp"
	"slices"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/playback/action"
	"synod/ui/internal/playback/explain"
	"synod/ui/internal/playback/moments"
	"synod/ui/run"
)

// hurry is how much faster time passes while only routine messages are in flight.
const hurry = 2

// Pacer paces one session.
type Pacer struct {
	ShowsAnswers bool // the outline goes on after an unanswered question, as the author needs it

	session *run.Session
	label   LabelFunc

	seen    *timeline.Point // the last point that has been considered for a hold
	held    *moments.Moment // whose caption is being held, or nil
	waiting *moments.Moment // a stop that the cluster has passed under that caption, or nil
	left    time.Duration   // of the hold
	rate    float64         // the simulated time that passes in a unit of real time, during the hold
	budget  time.Duration   // the simulated time that may still pass during it

	lookahead lookahead
}

// LabelFunc names a message as the picture does, and reports whether it is routine, like a heartbeat.
type LabelFunc func(m *engine.Message) (label string, routine bool)

// New returns the pacer of a session.
func New(session *run.Session, label LabelFunc) *Pacer {
	return &Pacer{session: session, label: label}
}

// Elapse is Session.Elapse for so much real time at a speed. Up to normal speed it holds at key moments.
func (p *Pacer) Elapse(elapsed time.Duration, speed float64) (result action.Result, on bool) {
	simulated := time.Duration(float64(elapsed) * speed)
	if speed > 1 {
		p.Release()
		return p.session.Elapse(simulated)
	}
	if p.holdIfDue() {
		return p.elapseSlowly(elapsed, speed)
	}
	if speed == 1 && p.hasOnlyRoutineMessages() {
		simulated *= hurry
	}
	return p.session.ElapseUntil(simulated, p.holdIfDue)
}

// A hold begins with a still picture of its moment. The rest is in slow motion, at a rate that is within these
// bounds unless the stops follow each other too closely.
const (
	stillTime                = 600 * time.Millisecond
	minSlowRate, maxSlowRate = 0.1, 0.5
)

// elapseSlowly lets some real time of a hold pass. The cluster moves on under the caption.
func (p *Pacer) elapseSlowly(elapsed time.Duration, speed float64) (result action.Result, on bool) {
	p.left -= elapsed
	if p.held.Hold()-p.left <= stillTime || p.budget <= 0 {
		return action.Result{}, true
	}

	simulated := min(p.budget, time.Duration(float64(elapsed)*p.rate*speed))
	p.budget -= simulated
	return p.session.ElapseUntil(simulated, func() bool {
		stop := p.stopAtCursor()
		if stop != nil && (p.waiting != nil || stop.Note != nil) { // findBudget cannot foresee a note or a request
			return p.holdIfDue()
		}
		p.seen, p.waiting = p.session.Time.Cursor(), cmp.Or(p.waiting, stop)
		return false
	})
}

// findBudget returns the simulated time that may pass under the held caption. That is the time until the next stop.
// If this would look like a standstill, the cluster passes that one stop, whose caption then has to wait. A note is
// shown only at its own step, so no time passes.
func (p *Pacer) findBudget() time.Duration {
	const maxSteps = 40
	s, at := p.session, p.session.Time.Cursor()
	if p.held.Note != nil || !at.Timing.Timed() {
		return 0
	}

	fork := s.Sim.Fork(at)
	fork.Instructions = s.Sim.Instructions()
	now, slowTime := fork.Now()+s.Sim.Frame().Elapsed, float64(p.held.Hold()-stillTime)
	least, budget := time.Duration(minSlowRate*slowTime), time.Duration(maxSlowRate*slowTime)

	forecast, last := s.Moments.NewForecast(at, nil), p.held
	for i := 0; i < maxSteps && fork.Step() && fork.Now()-now <= budget; i++ {
		m := forecast.Add(fork.Point)
		if m == nil || m.Step != fork.Point.Step || m.First == last.First || !m.IsStop() {
			continue
		}

		untilStop := fork.Now() - now - time.Millisecond
		if untilStop >= least || last != p.held {
			return max(0, untilStop)
		}
		budget, last = least, m
	}
	return budget
}

// holdIfDue starts a hold if the cursor has come to a stop, or if it is the turn of a waiting caption. It reports
// whether a hold is in force.
func (p *Pacer) holdIfDue() bool {
	switch {
	case p.session.Time.Cursor() != p.seen:
		p.startHold(p.stopAtCursor())
	case p.left <= 0 && p.waiting != nil:
		p.startHold(p.waiting)
	}
	return p.left > 0
}

// startHold replaces any hold by one for m, which may be nil.
func (p *Pacer) startHold(m *moments.Moment) {
	p.Release()
	if m == nil {
		return
	}
	p.held, p.left = m, m.Hold()
	p.budget = p.findBudget()
	p.rate = float64(p.budget) / float64(p.left-stillTime)
}

// Release ends any hold. There will be none at the cursor, where the user has had time to read.
func (p *Pacer) Release() {
	p.seen = p.session.Time.Cursor()
	p.held, p.waiting, p.left = nil, nil, 0
}

// Holding returns the moment whose caption is held and the part of the hold that is left, from 1
// to 0. The moment is nil if there is no hold.
func (p *Pacer) Holding() (m *moments.Moment, left float64) {
	if (p.left <= 0 && p.waiting == nil) || p.seen != p.session.Time.Cursor() {
		return nil, 0
	}
	return p.held, float64(max(0, p.left)) / float64(p.held.Hold())
}

func (p *Pacer) hasOnlyRoutineMessages() bool {
	flight := p.session.Time.Cursor().World.Flight()
	for _, e := range flight {
		if _, routine := p.label(e.Message); !routine {
			return false
		}
	}
	return len(flight) > 0
}

// StepInterval returns how long the step at the cursor is shown while steps without timing play off the script, as
// in a what-if.
func (p *Pacer) StepInterval(speed float64) time.Duration {
	interval := time.Duration(float64(untimedStep) / speed)
	if m := p.stopAtCursor(); m != nil && speed <= 1 && p.session.Time.Cursor() != p.seen {
		return max(interval, m.Hold())
	}
	return interval
}

// stopAtCursor returns the note or the key moment to stop for at the cursor, or nil.
func (p *Pacer) stopAtCursor() *moments.Moment {
	note := p.session.Moments.NoteAt(p.session.Time.Cursor())
	if note != nil {
		return note
	}
	m := p.momentAtCursor()
	if m == nil || !m.IsStop() {
		return nil
	}
	return m
}

// momentAtCursor returns the key moment whose Stop is the cursor, or nil. If the next step will merge
// with it, that one is the stop.
func (p *Pacer) momentAtCursor() *moments.Moment {
	at := p.session.Time.Cursor()
	m := p.session.Moments.At(at)
	if m == nil || m.Stop != at.Step {
		return nil
	}
	choice, ok := p.session.Upcoming()
	if !ok {
		return m
	}
	next, err := at.Preview(choice)
	if err != nil {
		return m
	}
	later, _ := explain.MomentAt(next)
	_, merges := explain.Merge(m.Moment, later)
	if merges {
		return nil
	}
	return m
}

// isAtRoutineStop reports whether the cursor is at a moment that would be a stop if it were not routine.
func (p *Pacer) isAtRoutineStop() bool {
	m := p.momentAtCursor()
	return m != nil && m.Kind != explain.Request && m.Kind != explain.Response
}

// PreviousStop returns the step of the last stop before the cursor, or 0.
func (p *Pacer) PreviousStop() int {
	at := p.session.Time.Cursor().Step
	for _, m := range slices.Backward(p.Outline().Moments) {
		if m.Stop < at && m.IsStop() {
			return m.Stop
		}
	}
	return 0
}

// NextStop returns the step of the first stop after the cursor, as far as the run is known.
func (p *Pacer) NextStop() (step int, known bool) {
	at := p.session.Time.Cursor().Step
	outline := p.Outline()
	for _, m := range outline.Moments {
		if m.Stop > at && m.IsStop() {
			return m.Stop, true
		}
	}
	return outline.End, false
}

// MaxSearchSteps is how far PlayToNext looks for a key moment.
const MaxSearchSteps = 300

// PlayToNext takes the steps of autoplay up to the next key moment. A routine one ends it only if no
// stop follows soon, so that a steady cluster moves on in small strides. found is false if it ended
// for another reason, which the result then may give.
func (p *Pacer) PlayToNext() (result action.Result, found bool) {
	const routineStride = 60
	s := p.session
	for steps := range MaxSearchSteps {
		before := s.Time.Cursor()
		if !s.IsReplaying() && !s.Timed() {
			return s.Step(), false // it only says that the run is over
		}
		result, on := s.Autoplay()
		switch {
		case s.Time.Cursor() == before:
			return result, false
		case !on, p.stopAtCursor() != nil, steps >= routineStride && p.isAtRoutineStop():
			return result, true
		}
	}
	return action.Result{}, false
}
