package pace

import (
	"slices"

	"synod/engine/script"
	"synod/ui/internal/session/action"
	"synod/ui/internal/storage/recfile"
)

// This file moves the viewer of a recording between its markers: the author's faults, repairs and texts, and the steps
// before and after a rewind.

// NameMarkers returns what a key bar calls the next marker of a recording.
func NameMarkers(s *script.Script) string {
	actions, _ := listAuthorInputs(s.Entries, ToEnd)
	hasText := slices.ContainsFunc(s.Entries, recfile.IsText)
	switch {
	case actions != nil && hasText:
		return "fault or note"
	case actions != nil:
		return "next fault"
	case hasText:
		return "next note"
	case len(recfile.OfKind(s.Entries, script.Back)) > 0:
		return "next ending"
	}
	return "outcome"
}

// IsAtEdge reports whether no step comes after (by = 1) or before (by = -1) the current one.
func (p *Player) IsAtEdge(by int) bool { return !p.Schedule.hasStep(p.at.Step + by) }

// SeekMarker moves towards the next (by = 1) or the previous (by = -1) marker, or else to that edge, and reports whether it
// has come to a marker. A distant one takes several calls, so that the caller can show progress. It also stops at a problem
// in the script, which it returns.
func (p *Player) SeekMarker(by int) (problem action.Result, isFound bool) {
	const maxNewSteps = 50
	to, limit := p.at.Step, len(p.Schedule.steps)+maxNewSteps
	for !isFound && to < limit && p.Schedule.hasStep(to+by) {
		to += by
		isFound = p.Schedule.isMarker(to)
	}

	result := p.GoTo(to)
	isViolation := result.Text == p.session.DescribeViolation(p.session.Timeline.Cursor()) // the status line keeps it in view
	if result.Kind == action.Notice && !isViolation {
		return result, false
	}
	return action.Result{}, isFound
}

func (s *Schedule) hasStep(i int) bool { return i >= 0 && s.Step(i) != nil }

func (s *Schedule) isMarker(i int) bool {
	st := s.Step(i)
	isEnding := s.hasStep(i+1) && s.Step(i+1).isJump
	return st.hasAction || st.hasHeading || st.Text != nil || st.isJump || isEnding
}
