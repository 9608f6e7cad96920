package run

import (
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/playback/whatif"
)

// RepeatInputs reruns an experiment on this cluster, which has not run yet. It repeats the timed steps of source,
// up to its cursor, at their original times, and stops early at a violation. It returns how many inputs (requests,
// faults and steps forced by the user) were repeated, and how many were impossible here.
func (s *Session) RepeatInputs(source *Session) (repeated, impossible int) {
	s.RunOn() // switch to simulated time
	r := newRepeater(s, source)

	sourceSteps := source.Time.Cursor().Line()[1:]
	for _, step := range sourceSteps {
		r.selectSourceStep(step)
		if !step.Timing.Timed() {
			continue
		}

		r.takeExtraSteps() // such as deliveries to a node that source lacks
		if r.hasViolation() {
			break
		}
		isRepeated := r.repeatStep(source.Inputs.AuthorOf(step))
		r.prepareNextStep()

		if !source.isInput(step) {
			continue
		}
		if isRepeated {
			repeated++
		} else {
			impossible++
		}
	}
	return repeated, impossible
}

// repeater repeats the steps of one session, the source, in another, the target.
type repeater struct {
	target  *Session
	start   *timeline.Point // of the target
	scratch *sim.Replay     // a copy of the target at its cursor, on which the next step is tried

	sourceBefore, sourceAfter sim.Fork // the source's scheduler around the step to repeat
}

// newRepeater returns a repeater that copies the steps of source to target. It reads source from its start, and
// adds the steps at target's cursor.
func newRepeater(target, source *Session) *repeater {
	r := &repeater{target: target, start: target.Time.Cursor()}

	// These are the source's states around the step to repeat. They are equal until the first step is selected.
	r.sourceBefore = source.Sim.Fork(source.Time.Start())
	r.sourceAfter = r.sourceBefore

	r.prepareNextStep()
	return r
}

// selectSourceStep moves on to the source run's next step, which leads to p.
func (r *repeater) selectSourceStep(p *timeline.Point) {
	r.sourceBefore = r.sourceAfter
	r.sourceAfter.MoveTo(p)
}

// hasViolation reports whether the repeater has taken any step, and the latest has violated an invariant.
func (r *repeater) hasViolation() bool {
	at := r.target.Time.Cursor()
	return at != r.start && r.target.Broke(at) != ""
}

// takeExtraSteps takes the steps that only the target cluster has, such as deliveries to an added node, until the
// source's step is due or an invariant is violated.
func (r *repeater) takeExtraSteps() {
	excludeNothing := func(engine.Choice) bool { return false }
	for !r.hasViolation() {
		// CatchUp finds one such step by taking it on a scratch copy of the target. The real run then repeats it.
		hasExtraStep := r.scratch.CatchUp(&r.sourceBefore, &r.sourceAfter, excludeNothing)
		if !hasExtraStep {
			return
		}

		extraStep := r.scratch.Point
		isTaken := r.target.takeReplayed(extraStep, whatif.Scheduler)
		if !isTaken {
			return
		}
		r.prepareNextStep()
	}
}

// repeatStep takes the source run's current step in the target run, at the same simulated time, and reports whether
// it could. The step is first tried on a scratch copy of the target.
func (r *repeater) repeatStep(author whatif.Author) bool {
	step := r.sourceAfter.Point
	r.target.repeatDelays(step)
	r.scratch.Instructions = r.target.Sim.Instructions() // they now include those delays

	// A client's call bypasses the scratch copy, which would make it wait for other clients.
	if step.Choice.Verb == engine.CallOp {
		r.advanceClockTo(r.sourceAfter.Now())
		_, err := r.target.request(step.Choice, author)
		return err == nil
	}

	isPossible := r.scratch.Repeat(&r.sourceBefore, &r.sourceAfter)
	return isPossible && r.target.takeReplayed(r.scratch.Point, author)
}

// advanceClockTo lets simulated time pass in the target run until the time t, without taking a step.
func (r *repeater) advanceClockTo(t time.Duration) {
	// The scheduler counts from the last step. Until subtracts any time that has already passed since that step.
	lastStepTime := r.scratch.Now()
	afterLastStep := timeline.Timing{Delay: (t - lastStepTime).Milliseconds()}
	remaining := r.target.Sim.Until(afterLastStep)
	r.target.Sim.Pass(remaining)
}

// prepareNextStep issues the target run's queued requests, since the last step may have made their clients idle.
// It then makes a new scratch copy of that run, on which the next step can be tried without recording it.
func (r *repeater) prepareNextStep() {
	s := r.target
	if violation := s.Broke(s.Time.Cursor()); violation == "" { // the run must stop at a violation
		s.issueQueued()
	}

	r.scratch = sim.NewReplay(s.Sim.Fork(s.Time.Cursor()))
	r.scratch.Instructions = s.Sim.Instructions()
}

// repeatDelays delays the counterparts of the messages that another run has delayed before its step to p.
func (s *Session) repeatDelays(p *timeline.Point) {
	for _, delivery := range delay.Before(p) {
		ownState := s.Time.Cursor().World
		otherState := p.Parent.State()
		if counterpart, err := ownState.Match(otherState, delivery); err == nil {
			_ = s.Delay(counterpart) // it fails only if the message is delayed already
		}
	}
}

// takeReplayed takes and records the steps from the cursor to p, which have been tried on a scratch copy of the
// run. It reports whether the last of them was taken.
func (s *Session) takeReplayed(p *timeline.Point, author whatif.Author) bool {
	if p.Parent != s.Time.Cursor() {
		s.takeReplayed(p.Parent, author)
	}
	_, ok := s.takeStep(p.Choice, p.Timing, author)
	return ok
}

// isInput reports whether the step to p came from outside the cluster.
func (s *Session) isInput(p *timeline.Point) bool {
	switch p.Choice.Verb {
	case engine.Wait:
		return false
	case engine.DeliverMsg, engine.DropMsg, engine.FireTimer:
		return s.Inputs.AuthorOf(p) == whatif.User
	}
	return true
}
