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

	sourceSteps := source.Time.Cursor().Line()[1:] // the path begins with the initial state, which is not a step
	for _, step := range sourceSteps {
		r.selectSourceStep(step) // r tracks the source's state, which even a skipped step changes
		if !step.Timing.Timed() {
			continue
		}

		r.takeExtraSteps() // such as deliveries to a node that source lacks
		if r.hasViolation() {
			break
		}
		isRepeated := r.repeatStep(source.Inputs.AuthorOf(step))
		r.issueQueuedAndResetScratch() // r tries each step on a scratch copy of this run, which is now out of date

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

	r.issueQueuedAndResetScratch()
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

// takeExtraSteps takes the steps that only the target run has, such as deliveries to an added node. It stops when no
// more of them are due before the step that is being copied from the source run, or at a violation.
func (r *repeater) takeExtraSteps() {
	excludeNothing := func(engine.Choice) bool { return false }
	for !r.hasViolation() {
		// CatchUp takes one such step, if any is due, on a scratch copy of the target. It needs the source's states
		// around the step being copied to know the deadline, and which messages both runs have.
		isExtraStepDue := r.scratch.CatchUp(&r.sourceBefore, &r.sourceAfter, excludeNothing)
		if !isExtraStepDue {
			return
		}

		// The copy now ends with that step. Take it in the real run too.
		extraStep := r.scratch.Point
		isTaken := r.target.takeReplayed(extraStep, whatif.Scheduler)
		if !isTaken {
			return
		}
		r.issueQueuedAndResetScratch()
	}
}

// repeatStep takes the source run's current step in the target run, at the same simulated time, and reports whether it
// could. It first delays the messages that the source delayed before that step. Afterwards r.scratch, a copy of the
// target, may be out of date, and the caller must reset it.
func (r *repeater) repeatStep(author whatif.Author) bool {
	step := r.sourceAfter.Point
	r.target.repeatDelays(step)
	r.scratch.Instructions = r.target.Sim.Instructions() // gives the copy the same delayed messages

	// A client's call goes straight to the target, which can queue it while that client is busy. The copy has no queue.
	if step.Choice.Verb == engine.CallOp {
		r.advanceClockTo(r.sourceAfter.Now())
		_, err := r.target.request(step.Choice, author)
		return err == nil
	}

	// The clusters differ, so Repeat works out the equivalent step from the source's states before and after it. It
	// takes that step on the copy, where a failed attempt is not recorded.
	isPossible := r.scratch.Repeat(&r.sourceBefore, &r.sourceAfter)
	if !isPossible {
		return false
	}
	equivalentStep := r.scratch.Point
	return r.target.takeReplayed(equivalentStep, author)
}

// advanceClockTo lets simulated time pass in the target run until the time t, without taking a step.
func (r *repeater) advanceClockTo(t time.Duration) {
	// The scheduler counts from the last step. Until subtracts any time that has already passed since that step.
	lastStepTime := r.scratch.Now()
	afterLastStep := timeline.Timing{Delay: (t - lastStepTime).Milliseconds()}
	remaining := r.target.Sim.Until(afterLastStep)
	r.target.Sim.Pass(remaining)
}

// issueQueuedAndResetScratch issues the target run's queued requests, since the last step may have made their clients
// idle. It then makes a new scratch copy of that run, on which the next step can be tried without recording it.
func (r *repeater) issueQueuedAndResetScratch() {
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
