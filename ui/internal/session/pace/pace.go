// Package pace moves a session from key moment to key moment: by itself, holding the caption of each for
// long enough to read it, or on request. A hold only slows the clock down, so it changes neither the steps
// nor their simulated time. A script, whose steps are known, is played by a Schedule instead.
package pace

import (
	"slices"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session"
	"synod/ui/internal/session/action"
)

// hurry is how much faster time passes while only routine messages are in flight.
const hurry = 2

// Pacer paces one session.
type Pacer struct {
	ShowsAnswers bool // the outline goes on after an unanswered question, as the author needs it

	session *session.Session
	label   LabelFunc

	seen       moveMark // the last that has been considered for a caption
	isReleased bool     // the caption for seen has yet to be chosen, and gets no hold
	speed      float64  // at which the run moves
	captions   captionTrack

	held *moments.Moment // whose caption is being held, or nil
	hold hold
	left time.Duration // of the hold

	lookahead lookahead
}

// LabelFunc names a message as the picture does, and reports whether it is routine, like a heartbeat.
type LabelFunc func(m *engine.Message) (label string, routine bool)

// New returns the pacer of a session.
func New(session *session.Session, label LabelFunc) *Pacer {
	return &Pacer{session: session, label: label, captions: captionTrack{holds: true}}
}

// moveMark tells the moves of a run apart. A delay is one too, although it adds no step.
type moveMark struct {
	point   *timeline.Point
	delayed delay.Set
}

func (p *Pacer) markAtCursor() moveMark {
	at := p.session.Timeline.Cursor()
	return moveMark{at, p.session.Inputs.InstructionsAt(at).Delayed}
}

// Elapse is Session.Elapse for so much real time at a speed. Up to normal speed it holds at key moments.
func (p *Pacer) Elapse(elapsed time.Duration, speed float64) (result action.Result, on bool) {
	p.speed = speed
	if speed > 1 {
		defer p.EndHold()
		return p.session.Elapse(time.Duration(float64(elapsed) * speed))
	}

	p.followUser()
	p.captions.unread -= elapsed
	advance := elapsed
	if p.left > 0 { // the cluster moves on slowly under the caption
		before := p.hold.length() - p.left
		p.left -= elapsed
		advance = p.hold.advanceAt(before+elapsed) - p.hold.advanceAt(before)
		if advance == 0 {
			return action.Result{}, true
		}
	} else if p.hurriesAt(p.session.Timeline.Cursor()) {
		advance *= hurry
	}
	return p.session.ElapseUntil(time.Duration(float64(advance)*speed), p.visitCursor)
}

// Caption returns the key moment or the note to show while Elapse moves the run at up to normal speed, or nil.
func (p *Pacer) Caption(speed float64) *moments.Moment {
	p.speed = speed
	p.followUser()
	if p.left > 0 {
		return p.held
	}
	return p.captions.shown
}

// followUser chooses a new caption if the user has moved the run, or has let it go on after a pause.
func (p *Pacer) followUser() {
	hasMoved := p.markAtCursor() != p.seen
	if !hasMoved && !p.isReleased {
		return
	}

	st := p.stepAtCursor()
	p.isReleased, p.left = false, 0
	p.captions.clear()
	p.captions.waiting = st.latestMoment
	switch {
	case hasMoved:
		p.visitCursor()
	case st.newMoment() != nil: // the user has been reading it
		p.captions.shown, p.captions.waiting = st.latestMoment, nil
	default:
		p.captions.showWaiting(st, p.timedStepsAhead)
	}
}

// visitCursor chooses the caption for the step at the cursor, and reports whether a hold begins there.
func (p *Pacer) visitCursor() bool {
	st := p.findStepToTell()
	p.seen = p.markAtCursor()
	h := p.captions.visit(st, p.timedStepsAhead)
	caption := p.captions.shown

	// The user's wording of a fault may take longer to read than the usual one.
	if m := st.newMoment(); m != nil && h.length() > 0 && p.session.LastIntervention().Fault == st.Point {
		h.still += max(0, readingTime(m.AddressedToUser().AtAGlance())-h.length())
	}

	// A note is shown only at its own step, so no time can pass under it.
	if note := p.session.Moments.NoteAt(p.session.Script, p.seen.point); note != nil {
		caption, h = note, hold{still: note.Hold()}
	}

	if caption != p.held {
		p.held, p.hold, p.left = caption, h, h.length()
	}
	return h.length() > 0
}

// findStepToTell returns the step at the cursor, unless a stop has come at the same instant. A queued request is issued
// together with the step that frees its client, which may be a failure.
func (p *Pacer) findStepToTell() *Step {
	at := p.session.Timeline.Cursor()
	if at.Choice.Verb == engine.CallOp && p.seen.point != nil && at.Parent.Parent == p.seen.point {
		if st := p.newStep(at.Parent, p.session.Moments.At(at.Parent)); p.captions.isHeld(st) {
			return st
		}
	}
	return p.stepAtCursor()
}

func (p *Pacer) stepAtCursor() *Step {
	at := p.markAtCursor()
	st := p.newStep(at.point, p.session.Moments.AfterDelays(at.point, at.delayed))

	// The user looks for the effect of a request, however soon the next stop follows.
	st.TellsRequest = p.session.Moments.IsOwnRequest(at.point)
	return st
}

// timedStepsAhead yields the steps that Elapse will take, with their intervals.
func (p *Pacer) timedStepsAhead(yield func(*Step) bool) {
	s := p.session
	continuation := p.scheduledAfter
	if s.Inputs.IsWhatIf(s.Timeline.Cursor()) && s.HasStepsToReplay() {
		continuation = s.Inputs.StepsAfter
	}

	// The forecast knows nothing of the requests that the user has queued. At one, it ends as if the run jumped.
	endsAt := func(at *timeline.Point) bool {
		_, isDue := timeline.FirstDue(s.Queued(), at.State())
		if isDue {
			yield(&Step{Point: at})
		}
		return isDue
	}
	if endsAt(s.Timeline.Cursor()) {
		return
	}

	// A hold stops the clock just short of a step, which would otherwise be taken.
	passed := s.Sim.Frame().Elapsed + time.Millisecond
	for st := range p.stepsAhead(continuation) {
		simulated := untimedStep
		if st.isTimed() {
			simulated = delayOf(st.Point)
		}
		st.unhurried = multiply(max(0, simulated-passed), 1/p.speed)
		passed = max(0, passed-simulated)

		st.interval = st.unhurried
		if p.hurriesAt(st.Point.Parent) {
			st.interval /= hurry
		}
		if !yield(st) || endsAt(st.Point) {
			return
		}
	}
}

// EndHold ends any hold. There will be none at the cursor, where the user has had time to read.
func (p *Pacer) EndHold() {
	p.seen, p.isReleased = p.markAtCursor(), true
	p.held, p.left = nil, 0
}

// Holding returns the moment whose caption is held and the part of the hold that is left, from 1
// to 0. The moment is nil if there is no hold.
func (p *Pacer) Holding() (m *moments.Moment, left float64) {
	if p.left <= 0 || p.seen.point != p.session.Timeline.Cursor() {
		return nil, 0
	}
	return p.held, float64(p.left) / float64(p.hold.length())
}

// hurriesAt reports whether time passes faster after a point, because only routine messages are in flight.
func (p *Pacer) hurriesAt(at *timeline.Point) bool {
	flight := at.State().Flight()
	for _, e := range flight {
		if _, routine := p.label(e.Message); !routine {
			return false
		}
	}
	return p.speed == 1 && len(flight) > 0
}

// StepInterval returns how long the step at the cursor is shown while steps without timing play off the script, as
// in a what-if.
func (p *Pacer) StepInterval(speed float64) time.Duration {
	interval := time.Duration(float64(untimedStep) / speed)
	if m := p.stopAtCursor(); m != nil && speed <= 1 && p.session.Timeline.Cursor() != p.seen.point {
		return max(interval, m.Hold())
	}
	return interval
}

// stopAtCursor returns the note or the key moment to stop for at the cursor, or nil.
func (p *Pacer) stopAtCursor() *moments.Moment {
	note := p.session.Moments.NoteAt(p.session.Script, p.session.Timeline.Cursor())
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
	at := p.session.Timeline.Cursor()
	m := p.session.Moments.At(at)
	if m == nil || m.Stop != at.Step {
		return nil
	}
	choice, ok := p.session.NextChoice()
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
	return m != nil && !m.IsMinor()
}

// PreviousStop returns the step of the last stop before the cursor, or 0.
func (p *Pacer) PreviousStop() int {
	at := p.session.Timeline.Cursor().Step
	for _, m := range slices.Backward(p.Outline().Moments) {
		if m.Stop < at && m.IsStop() {
			return m.Stop
		}
	}
	return 0
}

// NextStop returns the step of the first stop after the cursor, as far as the run is known.
func (p *Pacer) NextStop() (step int, known bool) {
	at := p.session.Timeline.Cursor().Step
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
		before := s.Timeline.Cursor()
		if !s.HasStepsToReplay() && !s.IsTimed() {
			return s.Step(), false // it only says that the run is over
		}
		result, on := s.Autoplay()
		switch {
		case s.Timeline.Cursor() == before:
			return result, false
		case !on, p.stopAtCursor() != nil, steps >= routineStride && p.isAtRoutineStop():
			return result, true
		}
	}
	return action.Result{}, false
}
