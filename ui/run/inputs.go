package run

import (
	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/playback/whatif"
)

// RepeatInputs reruns an experiment on this cluster, which has not run yet. It repeats the timed steps of the
// session from, up to its cursor, at their original times, and stops early at a violation. It returns how many
// inputs (requests, faults and steps forced by the user) were repeated, and how many were impossible here.
func (s *Session) RepeatInputs(from *Session) (repeated, impossible int) {
	s.RunOn()
	start := s.Time.Cursor()
	hasViolation := func() bool { return s.Time.Cursor() != start && s.Broke(s.Time.Cursor()) != "" }

	original := originalStep{after: from.Sim.Fork(from.Time.Start())}
	replay := s.startReplay()
	for _, p := range from.Time.Cursor().Line()[1:] {
		original.advanceTo(p)
		if !p.Timing.Timed() {
			continue
		}

		replay = s.takeStepsDueBefore(&original, replay, hasViolation)
		if hasViolation() {
			break
		}
		isRepeated := s.repeatStep(&original, replay, from.Inputs.AuthorOf(p))
		replay = s.startReplay() // a replay serves for one step only

		if !from.isInput(p) {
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

// originalStep is a step of the run that RepeatInputs repeats, as the scheduler's states around it.
type originalStep struct{ before, after sim.Fork }

// advanceTo moves on to the next step of the original run, which leads to p.
func (o *originalStep) advanceTo(p *timeline.Point) {
	o.before = o.after
	o.after.MoveTo(p)
}

// takeStepsDueBefore takes the steps that only this cluster has, such as deliveries to an added node, until the
// original run's step is due or shouldStop returns true. Each step is first tried on a replay, a scratch copy of
// the run. It returns the replay to use for the next step.
func (s *Session) takeStepsDueBefore(original *originalStep, replay *sim.Replay, shouldStop func() bool) *sim.Replay {
	excludeNothing := func(engine.Choice) bool { return false }
	for !shouldStop() {
		hasStep := replay.CatchUp(&original.before, &original.after, excludeNothing)
		if !hasStep || !s.takeReplayed(replay.Point, whatif.Scheduler) {
			break
		}
		replay = s.startReplay()
	}
	return replay
}

// repeatStep takes a step of another run in this one, at the same simulated time, and reports whether it could.
// replay is a scratch copy of this run at the cursor, on which the step is tried first.
func (s *Session) repeatStep(original *originalStep, replay *sim.Replay, author whatif.Author) bool {
	step := original.after.Point
	s.repeatDelays(step)
	replay.Instructions = s.Sim.Instructions() // they now include those delays

	// A client's call bypasses the replay, which would make it wait for other clients.
	if step.Choice.Verb == engine.CallOp {
		gap := original.after.Now() - replay.Now()
		timeToCall := s.Sim.Until(timeline.Timing{Delay: gap.Milliseconds()})
		s.Sim.Pass(timeToCall)
		_, err := s.request(step.Choice, author)
		return err == nil
	}

	isPossible := replay.Repeat(&original.before, &original.after)
	return isPossible && s.takeReplayed(replay.Point, author)
}

// startReplay returns a scratch copy of the run at the cursor, on which steps can be tried without recording them.
// It first issues the queued requests that are due, unless the run has just violated an invariant.
func (s *Session) startReplay() *sim.Replay {
	if s.Broke(s.Time.Cursor()) == "" {
		s.issueQueued()
	}
	replay := sim.NewReplay(s.Sim.Fork(s.Time.Cursor()))
	replay.Instructions = s.Sim.Instructions()
	return replay
}

// repeatDelays delays the counterparts of the messages that another run has delayed before its step to p.
func (s *Session) repeatDelays(p *timeline.Point) {
	for _, delivery := range delay.Before(p) {
		if match, err := s.Time.Cursor().World.Match(p.Parent.State(), delivery); err == nil {
			_ = s.Delay(match) // it fails only if the message is delayed already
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
