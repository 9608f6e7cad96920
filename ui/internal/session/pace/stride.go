package pace

import (
	"slices"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session"
	"synod/ui/internal/session/action"
)

const (
	// maxStride is how long a stride takes at most. A shorter one plays at normal speed.
	maxStride = 2 * time.Second
	// maxStrideIdle is how much a stride shows of a stretch without messages.
	maxStrideIdle = 300 * time.Millisecond
	// minStrideCaption is the least time for which a stride tells a request: a second, and a few frames.
	minStrideCaption = 1100 * time.Millisecond
	// strideGlide is the normal time between two steps without timing.
	strideGlide = 700 * time.Millisecond
)

// Stride is the motion from the cursor to the next stop of a clicker. It takes the steps on the way one at a time, so
// that their messages can be seen to travel.
type Stride struct {
	session *session.Session
	origin  *moments.Moment // of the stop that it leaves, or nil
	request *moments.Moment // see TellsRequest
	// takeStep moves the session on by one step. If goesOn is false, the stride ends there.
	takeStep func() (result action.Result, goesOn bool)

	legs    []leg         // those that are left
	elapsed time.Duration // of the first of them
	result  action.Result // the latest that had something to report
}

// leg is the part of a stride that ends with one step.
type leg struct {
	to     *timeline.Point // may be outside the timeline
	length time.Duration
}

// newStride returns the stride along a path of consecutive steps that begins after the cursor.
func newStride(session *session.Session, path []*Step, takeStep func() (action.Result, bool)) *Stride {
	s := &Stride{session: session, takeStep: takeStep, legs: make([]leg, len(path))}

	var total time.Duration
	for i, st := range path {
		to := st.Point
		s.legs[i].to = to
		if to.Timing.Timed() {
			s.legs[i].length = shownDelay(to, maxStrideIdle)
		} else if i > 0 { // the messages of the step before it glide
			s.legs[i].length = strideGlide
		}
		total += s.legs[i].length
	}

	for i := range s.legs {
		s.legs[i].length = rescale(s.legs[i].length, total, min(total, maxStride))
	}
	s.request = s.findRequest(path)

	// Only a picture in simulated time keeps to its caption. Any other shows each step that the stride takes.
	at := session.Timeline.Cursor()
	if m := session.Moments.AtPause(at); m != nil && m.Step == at.Step && at.Timing.Timed() {
		s.origin = m
	}
	return s
}

// findRequest returns the headline of the last request on a stride's path that leaves time to see it, or nil.
func (s *Stride) findRequest(path []*Step) *moments.Moment {
	var left time.Duration
	for i, st := range slices.Backward(path) {
		if st.Point.Choice.Verb == engine.CallOp && st.Moment != nil && left >= minStrideCaption {
			return shorten(st.Moment, 0)
		}
		left += s.legs[i].length
	}
	return nil
}

// Elapse moves on for some real time. on is false once the stride has ended, and result is then what it has to report.
func (s *Stride) Elapse(d time.Duration) (result action.Result, on bool) {
	s.elapsed += d
	for len(s.legs) > 0 && s.elapsed >= s.legs[0].length {
		s.elapsed -= s.legs[0].length
		s.finishLeg()
	}
	if len(s.legs) == 0 {
		return s.result, false
	}

	// The time since the last step may already be further on, if the cluster was paused between two steps.
	if next := s.legs[0]; next.to.Timing.Timed() {
		passTimeUpTo(s.session, rescale(s.elapsed, next.length, delayOf(next.to)))
	}
	return action.Result{}, true
}

// Finish takes the remaining steps at once.
func (s *Stride) Finish() action.Result {
	for len(s.legs) > 0 {
		s.finishLeg()
	}
	return s.result
}

func (s *Stride) finishLeg() {
	result, goesOn := s.takeStep()
	if result.Kind != action.Done {
		s.result = result
	}

	// A forecast does not know of the requests that the user has queued. The stride ends at such a step.
	isAsPlanned := s.session.Timeline.Cursor().Choice == s.legs[0].to.Choice
	s.legs = s.legs[1:]
	if !goesOn || !isAsPlanned {
		s.legs = nil
	}
}

// TellsRequest reports whether the stride has passed a request that replaces the text of the previous stop. A stride is
// too short for any other text, and that of the next stop may answer a question.
func (s *Stride) TellsRequest() bool {
	return s.request != nil && s.session.Timeline.Cursor().Step >= s.request.Step
}

// Caption returns the moment that the text tells: the request that the stride has passed, or else the moment of the
// previous stop. It returns nil if that stop has none.
func (s *Stride) Caption() *moments.Moment {
	if s.TellsRequest() {
		return s.request
	}
	return s.origin
}

// RemainingMotion is like Schedule.RemainingMotion, for the step that the stride has taken last.
func (s *Stride) RemainingMotion() float64 {
	if len(s.legs) == 0 || s.legs[0].to.Timing.Timed() {
		return 0
	}
	return 1 - float64(s.elapsed)/float64(max(1, s.legs[0].length))
}

// delayOf returns the simulated time between p and the step before it.
func delayOf(p *timeline.Point) time.Duration {
	return time.Duration(p.Timing.Delay) * time.Millisecond
}

// shownDelay is like delayOf, but returns at most idleLimit if no message is in flight during that time.
func shownDelay(p *timeline.Point, idleLimit time.Duration) time.Duration {
	if p.Parent.State().InFlight() == 0 {
		return min(delayOf(p), idleLimit)
	}
	return delayOf(p)
}

// passTimeUpTo lets simulated time pass without a step, until so much has passed since the last one.
func passTimeUpTo(s *session.Session, sinceStep time.Duration) {
	s.Sim.Pass(s.Sim.Until(timeline.Timing{Delay: sinceStep.Milliseconds()}))
}
