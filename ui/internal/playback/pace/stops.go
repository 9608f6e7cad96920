package pace

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/ui/internal/playback/action"
	"synod/ui/internal/playback/explain"
	"synod/ui/show"
)

// This file has the stops of a schedule: the steps that a presenter's clicker moves between.

// isStop reports whether a clicker pauses at st. previous and next are its neighbours, or nil.
func (r *stepReader) isStop(previous, st, next *Step) bool {
	switch {
	case previous == nil, next == nil, st.Announcement != nil:
		return true
	case !st.isForward:
		return st.Text != nil
	case next.isJump: // an ending
		return true
	case st.isTimed():
		return st.Text != nil || st.hasTrial || (st.Moment != nil && st.Moment.IsStop())
	case !r.hasNotes:
		return true
	}

	// A chapter's title is shown with its first step, and a question is answered by the step after it.
	followsHeading := previous.has(script.Chapter) || previous.has(script.Ask)
	return followsHeading || st.has(script.Narrate) || st.has(script.Ask) || st.has(script.Evidence) || st.hasTrial || st.isDecisive()
}

func (st *Step) has(kind script.EntryKind) bool {
	return slices.ContainsFunc(st.Text, func(e *script.Entry) bool { return e.Kind == kind })
}

// isDecisive reports whether a step of a narrated script deserves a pause even without a note: it decides a
// value, violates an invariant, or begins an important key moment.
func (st *Step) isDecisive() bool {
	if show.Climax(st.Point) {
		return true
	}

	// Authors drop many messages only to arrange a run, and write a note on those that matter.
	m := st.latestMoment
	if m == nil || m.First != st.Point.Step || st.Point.Choice.Verb == engine.DropMsg {
		return false
	}
	return m.IsStop() || (m.Kind == explain.Response && !m.Routine)
}

// FindStop returns the index of the nearest step after the current one (by = 1) or before it (by = -1) that
// isStop accepts, or false if there is none.
func (p *Player) FindStop(by int, isStop func(*Step) bool) (index int, ok bool) {
	for i := p.at.Step + by; i >= 0 && p.Schedule.Step(i) != nil; i += by {
		if isStop(p.Schedule.Step(i)) {
			return i, true
		}
	}
	return 0, false
}

// GoTo moves to a step of the schedule at once, and leaves its questions open. Going forward, it ends early if the
// script has something to report, such as a violated invariant.
func (p *Player) GoTo(index int) action.Result {
	defer p.selectEnding()
	if index < p.at.Step {
		p.at = Position{Step: index}
		p.jumpTo(p.Step().Point)
	}

	for p.at.Step < index {
		p.at = Position{Step: p.at.Step + 1}
		var result action.Result
		if p.isNextInScript(p.Step()) {
			p.session.Inputs.Follows = true
			result = p.session.Step()
		}
		p.jumpTo(p.Step().Point)

		if result.Kind != action.Done && result.Kind != action.ScriptGoesBack && !result.IsEnd() {
			return result
		}
	}
	return action.Result{}
}

// selectEnding makes the session's current line the one that the schedule follows from here. A script that is still
// being played does that by itself.
func (p *Player) selectEnding() {
	s := p.session
	if s.Coming() != nil || len(s.Time.Branches()) == 1 {
		return
	}

	last := p.at.Step
	for next := p.Schedule.Step(last + 1); next != nil && !next.isJump; next = p.Schedule.Step(last + 1) {
		last++
	}
	p.jumpTo(p.Schedule.Step(last).Point)
	p.jumpTo(p.Step().Point)
}
