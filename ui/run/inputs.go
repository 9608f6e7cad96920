package run

import (
	"time"

	"synod/engine"
	"synod/engine/timeline"
)

// RepeatInputs gives this cluster, which has not run yet, the inputs that another one got in
// simulated time on the way to its cursor: the requests, the faults, and the steps that the user has
// forced. Each comes at its original time, and the scheduler decides everything else again. It stops
// early at a violation. It returns how many inputs were repeated, and how many were impossible.
func (s *Session) RepeatInputs(from *Session) (repeated, impossible int) {
	clients := s.Sim.Clients
	s.Sim.Clients = false
	defer func() { s.Sim.Clients = clients }()
	for _, p := range from.Time.Cursor().Line() {
		if !p.Timing.Timed() {
			continue
		}
		_, on := s.Elapse(time.Duration(p.Timing.Delay) * time.Millisecond)
		switch {
		case !on:
			return repeated, impossible
		case !from.isInput(p):
		case s.repeatInput(p.Choice):
			repeated++
			if !from.interventions[p] && s.Time.Cursor().Choice == p.Choice {
				delete(s.interventions, s.Time.Cursor()) // an automatic client made this request
			}
		default:
			impossible++
		}
	}
	return repeated, impossible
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

// repeatInput takes or queues a choice, and reports whether it was possible.
func (s *Session) repeatInput(c engine.Choice) bool {
	if c.Verb == engine.CallOp {
		_, err := s.Request(c)
		return err == nil
	}
	before := s.Time.Cursor()
	s.Take(c)
	return s.Time.Cursor() != before
}
