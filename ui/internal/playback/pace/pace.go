// Package pace moves a session from key moment to key moment: by itself, holding the caption of each for
// long enough to read it, or on request. A hold only slows the clock down, so it changes neither the steps
// nor their simulated time. A script, whose steps are known, is played by a Schedule instead.
package pace

import (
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

	seen *timeline.Point // the last point that has been considered for a hold
	held *moments.Moment // whose caption is being held, or nil
	hold hold
	left time.Duration // of the hold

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

// elapseSlowly lets some real time of a hold pass. The cluster moves on under the caption.
func (p *Pacer) elapseSlowly(elapsed time.Duration, speed float64) (result action.Result, on bool) {
	before := p.hold.length() - p.left
	p.left -= elapsed
	advance := p.hold.advanceAt(before+elapsed) - p.hold.advanceAt(before)
	if advance == 0 {
		return action.Result{}, true
	}

	return p.session.ElapseUntil(time.Duration(float64(advance)*speed), func() bool {
		if p.stopAtCursor() != nil { // timeUntilStop cannot foresee a note or a request
			return p.holdIfDue()
		}
		p.seen = p.session.Time.Cursor()
		return false
	})
}

// timeUntilStop returns the simulated time that can pass before the stop after the held one, or the limit if that is
// less. A note is shown only at its own step, so no time can pass under it.
func (p *Pacer) timeUntilStop(limit time.Duration) time.Duration {
	const maxSteps = 100
	s, at := p.session, p.session.Time.Cursor()
	if p.held.Note != nil || !at.Timing.Timed() {
		return 0
	}

	continuation := p.scheduledAfter
	if s.Inputs.IsWhatIf(at) && s.IsReplaying() {
		continuation = s.Inputs.StepsAfter
	}

	// The clock stops just short of a step, which would otherwise be taken.
	until, steps := -s.Sim.Frame().Elapsed-time.Millisecond, 0
	for st := range p.stepsAhead(continuation) {
		until += delayOf(st.Point)
		steps++

		m := st.newMoment()
		if until >= limit || steps == maxSteps || st.Text != nil || (m != nil && m.IsStop()) {
			return max(0, min(until, limit))
		}
	}
	return limit
}

// holdIfDue starts a hold if the cursor has come to a stop. It reports whether a hold is in force.
func (p *Pacer) holdIfDue() bool {
	if p.session.Time.Cursor() != p.seen {
		p.startHold(p.stopAtCursor())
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
	p.hold = newHold(p.left, p.timeUntilStop(maxAdvance(p.left)))
}

// Release ends any hold. There will be none at the cursor, where the user has had time to read.
func (p *Pacer) Release() {
	p.seen = p.session.Time.Cursor()
	p.held, p.left = nil, 0
}

// Holding returns the moment whose caption is held and the part of the hold that is left, from 1
// to 0. The moment is nil if there is no hold.
func (p *Pacer) Holding() (m *moments.Moment, left float64) {
	if p.left <= 0 || p.seen != p.session.Time.Cursor() {
		return nil, 0
	}
	return p.held, float64(p.left) / float64(p.hold.length())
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

// routineStride is the number of steps after which a routine moment will do for a stop.
const routineStride = 60

// PlayToNext takes the steps of autoplay up to the next key moment. A routine one ends it only if no
// stop follows soon, so that a steady cluster moves on in small strides. found is false if it ended
// for another reason, which the result then may give.
func (p *Pacer) PlayToNext() (result action.Result, found bool) {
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
