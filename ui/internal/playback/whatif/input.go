package whatif

import (
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/playback/sim"
)

// input is something that the user has done, and that the other sides of an experiment can repeat.
type input struct {
	at            logicalTime
	choice        engine.Choice
	kind          inputKind
	before, after *sim.Fork // the user's run around it; a delay has only before, and a queued request has neither
	queuePosition int       // of a queued request, from 1
	// tiedFaults are the indexes of the fault that it injects, or of those that it repairs. A side that has
	// none of them omits the input. Every side repeats an input that is tied to no fault.
	tiedFaults []int
}

type inputKind uint8

const (
	plainInput inputKind = iota // a request, a repair, or a step that the user has picked
	faultInput
	delayInput
	queuedInput
)

// playInputDueBefore repeats the user's next input on this side of a comparison, if the input is due before the
// side's next step. It reports whether it has made progress. If not, the caller should take that step.
func (s *side) playInputDueBefore(nextStep *stepPreview) bool {
	isInputDue := len(s.inputs) > 0 && nextStep.comesAfter(s.inputs[0].at)
	if !isInputDue {
		return false
	}

	// A request may have to wait for an earlier request, but waiting helps only while there are steps to take.
	in := &s.inputs[0]
	if nextStep.exists && s.mustPostpone(in) {
		s.stepsPostponed++
		return false
	}

	// A message that only this side has in flight arrives first. The input is then left for the next call.
	if s.deliverExtraMessageBefore(in) {
		return true
	}

	s.repeatInput(s.popInput())
	return true
}

// mustPostpone reports whether the user's input is a request that has to wait on this side. For example, a read
// that followed a finished write in the user's run waits until the write has finished here too.
func (s *side) mustPostpone(in *input) bool {
	if in.choice.Verb != engine.CallOp || s.stepsPostponed >= maxWaitSteps {
		return false
	}
	if in.kind == queuedInput { // a queued request waits only for its own client
		return s.World().History().Pending(in.choice.From) != nil
	}
	return s.lagsBehind(in.before)
}

// deliverExtraMessageBefore delivers a message that is in flight on this side but not in the user's run, for
// example because the user has dropped it. It reports whether it did. It acts only where the user was stepping
// by hand, since elsewhere the script or the scheduler delivers such messages.
func (s *side) deliverExtraMessageBefore(in *input) bool {
	isUntimedStep := in.after != nil && !in.after.Point.Timing.Timed()
	isSteppedByHand := s.script == nil && isUntimedStep
	if !isSteppedByHand {
		return false
	}

	excludeNothing := func(engine.Choice) bool { return false }
	isDelivered := s.CatchUp(in.before, in.after, excludeNothing)
	if isDelivered {
		s.extendPath()
	}
	return isDelivered
}

// popInput removes and returns the user's next input. If that input was postponed, the later inputs are
// postponed by the same time, so that the intervals between them stay as in the user's run.
func (s *side) popInput() *input {
	in := &s.inputs[0]
	s.inputs = s.inputs[1:]

	wasPostponed := s.stepsPostponed > 0
	s.stepsPostponed = 0

	// All due times count from timeOrigin, so moving it postpones every input. That is not needed while
	// a script is active, because each scripted step resets timeOrigin.
	if wasPostponed && !s.isScriptActive() {
		lateness := max(0, s.Now()-s.dueTimeOf(in))
		s.timeOrigin += lateness
	}
	return in
}

// dueTimeOf returns the simulated time at which this side of a comparison should repeat an input of the user.
func (s *side) dueTimeOf(in *input) time.Duration { return s.timeOrigin + in.at.elapsed }

// repeatInput repeats an input of the user on this side of a comparison, or skips it if it is impossible here.
func (s *side) repeatInput(in *input) {
	var isTaken bool
	switch in.kind {
	case delayInput:
		s.repeatDelay(in)
		return // a delay is not a step, so there is nothing to record
	case queuedInput:
		isTaken = s.InjectAt(in.choice, s.Now())
		s.trackRequest(requestKey{queuePosition: in.queuePosition}, in.choice, isTaken)
	default:
		isTaken = s.repeatStep(in)
	}

	if isTaken {
		s.recordInput(in.choice)
		s.extendPath()
	} else if in.kind == faultInput {
		s.hasSkippedFault = true
	}
}

// repeatDelay delays the message on this side that corresponds to a message that the user has delayed.
func (s *side) repeatDelay(in *input) {
	// The identical message is tried first, because Match rejects a message whose receiver is down.
	if isInFlight := s.World().SentAt(in.choice) >= 0; isInFlight {
		s.Delayed = s.Delayed.With(in.choice)
		return
	}

	match, err := s.World().Match(in.before.World(), in.choice)
	if err != nil {
		s.hasSkippedFault = true
		return
	}
	s.Delayed = s.Delayed.With(match)
}

// repeatStep repeats a step of the user on this side of a comparison, and reports whether that was possible.
func (s *side) repeatStep(in *input) bool {
	original := in.after.Point
	s.matchRandomDraws(original.Timing)

	if in.choice.Verb != engine.CallOp {
		return s.injectCounterpart(in.choice, in)
	}

	call := s.RedirectCall(in.after) // this side may have another leader
	isMade := s.injectCounterpart(call, in)
	s.trackRequest(requestKey{userStep: original.Step}, call, isMade)
	return isMade
}

// matchRandomDraws makes this side's next step draw the same random latencies as the user's step with the given timing.
func (s *side) matchRandomDraws(original timeline.Timing) {
	// Adopt the step's seed and nominal latency, unless a script supplies its own.
	if original.Timed() && !s.isScriptActive() {
		s.Adopt(original)
	}

	// From the user's first fault on, all sides take their draws from one table, which Keyed identifies.
	if s.Keyed == "" {
		s.Keyed = original.Keyed
	}
}

// injectCounterpart translates the choice c from the user's run to this side, and takes it at the time of the
// user's input. It reports whether that was possible.
func (s *side) injectCounterpart(c engine.Choice, in *input) bool {
	counterpart, err := s.World().Match(in.before.World(), c)
	if err != nil {
		return false
	}
	if !in.after.Point.Timing.Timed() {
		return s.InjectUntimed(counterpart)
	}
	return s.InjectAt(counterpart, s.dueTimeOf(in))
}
