// Package pace moves a session from key moment to key moment: by itself, holding at each for long
// enough to read its caption, or on request. A hold stops the clock, so it changes neither simulated
// time nor the recording. A run that is already known is played by a Schedule instead.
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
	session *run.Session
	label   LabelFunc

	seen *timeline.Point // the last point that has been considered for a hold
	held *moments.Moment // what the picture holds for at seen, or nil
	left time.Duration   // of that hold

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
		p.left -= elapsed
		return action.Result{}, true
	}
	if speed == 1 && p.hasOnlyRoutineMessages() {
		simulated *= hurry
	}
	return p.session.ElapseUntil(simulated, p.holdIfDue)
}

// holdIfDue starts a hold if the cursor has come to a stop, and reports whether the picture holds.
func (p *Pacer) holdIfDue() bool {
	if p.session.Time.Cursor() != p.seen {
		p.Release()
		p.held = p.stopAtCursor()
		if p.held != nil {
			p.left = p.held.Hold()
		}
	}
	return p.left > 0
}

// Release ends any hold. There will be none at the cursor, where the user has had time to read.
func (p *Pacer) Release() {
	p.seen = p.session.Time.Cursor()
	p.held, p.left = nil, 0
}

// Holding returns the moment that the picture holds for and the part of the hold that is left, from 1
// to 0. The moment is nil if there is no hold.
func (p *Pacer) Holding() (m *moments.Moment, left float64) {
	if p.left <= 0 || p.seen != p.session.Time.Cursor() {
		return nil, 0
	}
	return p.held, float64(p.left) / float64(p.held.Hold())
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

// briefStep is how long a script's step is shown before an acknowledgement or a heartbeat. The
// animation of a step takes no longer.
const briefStep = 700 * time.Millisecond

// StepInterval returns how long the step at the cursor is shown while a script without timing plays.
func (p *Pacer) StepInterval(speed float64) time.Duration {
	interval := time.Duration(float64(time.Second) / speed)
	if speed > 1 {
		return interval
	}
	m := p.stopAtCursor()
	switch {
	case m != nil && p.session.Time.Cursor() != p.seen:
		return max(interval, m.Hold())
	case speed == 1 && p.isAcknowledgementNext():
		return briefStep
	}
	return interval
}

func (p *Pacer) isAcknowledgementNext() bool {
	next, ok := p.session.Upcoming()
	if !ok || next.Verb != engine.DeliverMsg {
		return false
	}
	w := p.session.Time.Cursor().World
	kind := w.System().Protocol().Kind(next.Kind)
	return (kind != nil && kind.Reply) || p.hasOnlyRoutineMessages()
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
