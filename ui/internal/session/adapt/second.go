package adapt

import (
	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session"
)

// FinishRequests gives the second run of a comparison steps of its own, if it repeats a built-in scenario under other
// settings and would leave requests open that those steps finish. It returns their timeline, or else nil.
func FinishRequests(first *session.Session, second *session.SecondRun, protocols script.Registry) *timeline.Timeline {
	scenario := first.Script
	changed, _, err := scenario.Under(second.Selector, protocols)
	if err != nil || second.Points != nil || !scenario.BuiltIn {
		return nil
	}

	secondStart := second.Pairs.At(first.Timeline.Start()).Right.State()
	own := playWhole(scenario, first.Timeline.Start().State()).Cursor()
	other := playWhole(Scenario(scenario, changed, protocols), secondStart)
	mirrored := timeline.Shadow(own.Line()[0], secondStart).At(own).Right
	if countFinished(other.Cursor()) <= countFinished(mirrored) {
		return nil
	}

	second.Title = "same requests, " + second.Selector
	second.FirstRun, second.Points = own.Line(), other.Line()
	second.Moments = timeline.Moments(second.FirstRun, second.Points)
	return other
}

func playWhole(s *script.Script, start *engine.World) *timeline.Timeline {
	player := script.NewPlayer(s, start)
	for player.Upcoming() != nil {
		player.Next()
	}
	return player.Timeline()
}

func countFinished(p *timeline.Point) int {
	return p.State().History().Len() - len(p.State().History().AllPending())
}
