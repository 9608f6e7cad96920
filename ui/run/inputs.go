package run

import (
	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/playback/whatif"
)

// RepeatInputs gives this cluster, which has not run yet, the inputs that another one got in
// simulated time on the way to its cursor: the requests, the faults, and the steps that the user has
// forced. Each comes at its original time, as do the steps that both runs share. It stops early at a
// violation. It returns how many inputs were repeated, and how many were impossible.
func (s *Session) RepeatInputs(from *Session) (repeated, impossible int) {
	s.RunOn()
	start := s.Time.Cursor()
	after := from.Sim.Fork(from.Time.Start())
	replay := s.startReplay()
	hasViolation := func() bool { return s.Time.Cursor() != start && s.Broke(s.Time.Cursor()) != "" }
	reservesNothing := func(engine.Choice) bool { return false }

	for _, p := range from.Time.Cursor().Line()[1:] {
		// before and after are the positions of the other run around its step to p.
		before := after
		after.MoveTo(p)
		if !p.Timing.Timed() {
			continue
		}

		// The steps that only this cluster has, and that are due earlier, come first.
		for !hasViolation() && replay.CatchUp(&before, &after, reservesNothing) {
			if !s.takeReplayed(replay.Point, whatif.Scheduler) {
				break
			}
			replay = s.startReplay()
		}
		if hasViolation() {
			break
		}

		isPossible := s.repeatStep(replay, &before, &after, from.Inputs.AuthorOf(p))
		replay = s.startReplay()

		if from.isInput(p) && isPossible {
			repeated++
		} else if from.isInput(p) {
			impossible++
		}
	}
	return repeated, impossible
}

// repeatStep takes the counterpart of the step that leads another run from before to after, at the same simulated
// time, and reports whether it could. replay must be at the cursor, and cannot be used again.
func (s *Session) repeatStep(replay *sim.Replay, before, after *sim.Fork, author whatif.Author) bool {
	step := after.Point
	s.repeatDelays(step)
	replay.Instructions = s.Sim.Instructions()

	// A client's call bypasses the replay, which would make it wait for other clients.
	if step.Choice.Verb == engine.CallOp {
		gap := after.Now() - replay.Now()
		s.Sim.Pass(s.Sim.Until(timeline.Timing{Delay: gap.Milliseconds()}))
		_, err := s.request(step.Choice, author)
		return err == nil
	}

	// The replay tries the step outside the timeline, and the session then takes it.
	return replay.Repeat(before, after) && s.takeReplayed(replay.Point, author)
}

// startReplay issues the queued requests that are due, and returns a replay from there.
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

// takeReplayed takes the steps from the cursor to a point of a replay, and reports whether it could.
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
