package run

import (
	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/playback/sim"
)

// RepeatInputs gives this cluster, which has not run yet, the inputs that another one got in
// simulated time on the way to its cursor: the requests, the faults, and the steps that the user has
// forced. Each comes at its original time, as do the steps that both runs share. It stops early at a
// violation. It returns how many inputs were repeated, and how many were impossible.
func (s *Session) RepeatInputs(from *Session) (repeated, impossible int) {
	s.RunOn()
	start, after := s.Time.Cursor(), from.Sim.Fork(from.Time.Start())
	replay := s.startReplay()
	isOn := func() bool { return s.Time.Cursor() == start || s.Broke(s.Time.Cursor()) == "" }
	for _, p := range from.Time.Cursor().Line()[1:] {
		before := after
		after.MoveTo(p)
		if !p.Timing.Timed() {
			continue
		}
		for isOn() && replay.CatchUp(&before, &after) && s.takeReplayed(replay.Point) {
			replay = s.startReplay()
		}
		if !isOn() {
			break
		}
		at, isPossible := s.Time.Cursor(), false
		if p.Choice.Verb == engine.CallOp { // the replay would make it wait for other clients
			s.Sim.Pass(s.Sim.Until(timeline.Timing{Delay: (after.Now() - replay.Now()).Milliseconds()}))
			_, err := s.Request(p.Choice)
			isPossible = err == nil
		} else {
			isPossible = replay.Repeat(&before, &after) && s.takeReplayed(replay.Point)
		}
		if own := s.Time.Cursor(); own != at {
			s.forced[own], s.interventions[own] = from.forced[p], from.interventions[p]
		}
		replay = s.startReplay()
		if from.isInput(p) && isPossible {
			repeated++
		} else if from.isInput(p) {
			impossible++
		}
	}
	return repeated, impossible
}

// startReplay issues the queued requests that are due, and returns a replay from there.
func (s *Session) startReplay() *sim.Replay {
	if s.Broke(s.Time.Cursor()) == "" {
		s.issueQueued()
	}
	return sim.NewReplay(s.Sim.Fork(s.Time.Cursor()))
}

// takeReplayed takes the steps from the cursor to a point of a replay, and reports whether it could.
func (s *Session) takeReplayed(p *timeline.Point) bool {
	if p.Parent != s.Time.Cursor() {
		s.takeReplayed(p.Parent)
	}
	_, ok := s.takeStep(p.Choice, p.Timing)
	return ok
}

// isInput reports whether the step to p came from outside the cluster.
func (s *Session) isInput(p *timeline.Point) bool {
	switch p.Choice.Verb {
	case engine.Wait:
		return false
	case engine.DeliverMsg, engine.DropMsg, engine.FireTimer:
		return s.forced[p]
	}
	return true
}
