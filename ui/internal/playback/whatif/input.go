package whatif

import (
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

// playInputDueBefore works on the user's next input if that is due before the step next, and reports whether it did.
// A request that has to wait for an earlier request is postponed, and the result is false. If a message has to
// arrive first, only the message is delivered, and the input is left for the next call.
func (s *side) playInputDueBefore(next *stepPreview) bool {
	if len(s.inputs) == 0 || !next.comesAfter(s.inputs[0].at) {
		return false
	}

	in := &s.inputs[0]
	canWait := next.exists // without a further step, the earlier request would never finish
	if canWait && s.mustPostpone(in) {
		s.stepsPostponed++
		return false
	}

	if !s.deliverExtraMessageBefore(in) {
		s.repeatInput(s.popInput())
	}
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

	// Inputs are due relative to timeOrigin. An active script moves that origin by itself.
	if s.stepsPostponed > 0 && !s.isScriptActive() {
		due := s.timeOrigin + in.at.elapsed
		s.timeOrigin += max(0, s.Now()-due)
	}
	s.stepsPostponed = 0
	return in
}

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
	return s.InjectAt(counterpart, s.timeOrigin+in.at.elapsed)
}
