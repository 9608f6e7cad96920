package runview

import (
	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/session/action"
	"synod/ui/internal/session/whatif"
)

// This file lets one press of a step key cover the bookkeeping of simulated time; see moments.Index.IsBookkeeping.

// SkipForward continues a step forward, whose result is given, past any bookkeeping. It returns the last result.
func (r *Run) SkipForward(result action.Result) action.Result {
	for result.Kind == action.Done && result.Text == "" {
		at := r.Timeline.Cursor()
		next, hasNext := r.NextAction()
		if !hasNext || !r.Moments.IsBookkeeping(at, next) {
			break
		}
		if reason := r.Moments.DescribePause(at); reason != "" {
			return action.Report(reason)
		}

		result = r.Step()
		if r.Timeline.Cursor() == at {
			break
		}
	}
	return result
}

// SkipBack continues a step back past any bookkeeping, to where the press of the forward key began.
func (r *Run) SkipBack() {
	at := r.Timeline.Cursor()
	next, _ := r.NextAction()
	for r.Moments.IsBookkeeping(at, next) && r.Moments.DescribePause(at) == "" && !r.IsDeliveredByHand(at) {
		if at.Choice.Verb != engine.Wait {
			next = at.Choice
		}
		at = at.Parent
	}
	if at != r.Timeline.Cursor() {
		r.Seek(at.Step)
	}
}

// NextAction is like Upcoming, but looks past time that merely passes, if it can.
func (r *Run) NextAction() (engine.Choice, bool) {
	next, ok := r.NextChoice()
	if !ok || next.Verb != engine.Wait || !r.IsTimed() {
		return next, ok
	}

	after, found := r.peekPastWait(next)
	if !found || r.Timeline.Cursor().World.Legal(after) != nil { // a deadline needs the wait
		return next, true
	}
	return after, true
}

// peekPastWait returns the choice after the upcoming wait, which comes from the scheduler or the current line.
func (r *Run) peekPastWait(wait engine.Choice) (engine.Choice, bool) {
	if !r.HasStepsToReplay() {
		return r.Sim.NextAction()
	}
	if ahead := r.History.Line()[r.Timeline.Cursor().Step+1:]; len(ahead) >= 2 && ahead[0].At.Choice == wait {
		return ahead[1].At.Choice, true
	}
	return engine.Choice{}, false
}

// IsDeliveredByHand reports whether the step to p is a delivery that the user has picked.
func (r *Run) IsDeliveredByHand(p *timeline.Point) bool {
	return p.Choice.Verb == engine.DeliverMsg && r.Inputs.AuthorOf(p) == whatif.User
}
