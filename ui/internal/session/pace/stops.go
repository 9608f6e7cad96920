package pace

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session"
	"synod/ui/internal/session/action"
)

// This file has the stops of a schedule: the steps that a presenter's clicker moves between.

// stopFinder decides which of the steps of a run are stops. It must visit them in order.
type stopFinder struct {
	hasNotes bool            // the run has narration
	last     *moments.Moment // the key moment of the last stop, or nil
}

// visit reports whether a clicker pauses at st. previous and next are its neighbours, or nil.
func (f *stopFinder) visit(previous, st, next *Step) bool {
	if !f.isStop(previous, st, next) {
		return st.hasHeading // it adds a stop, and changes no other
	}
	f.last = st.newMoment()
	return true
}

// isNews reports whether m is worth a stop, and does not repeat the caption of the last one. A moment that
// was still incomplete there is no repetition of itself.
func (f *stopFinder) isNews(m *moments.Moment) bool {
	if m == nil || !m.IsStop() {
		return false
	}
	return f.last == nil || f.last.First == m.First || !m.Repeats(f.last.Moment)
}

func (f *stopFinder) isStop(previous, st, next *Step) bool {
	switch {
	case previous == nil, next == nil, st.Announcement != nil:
		return true
	case !st.isForward:
		return st.Text != nil
	case next.isJump: // an ending
		return true
	case st.Point.Choice.Verb == engine.CallOp: // the steps after it make no sense to a class that has missed it
		return true
	case st.isTimed():
		return st.Text != nil || st.hasTrial || f.isNews(st.Moment)
	case !f.hasNotes:
		return true
	}

	// A chapter's title is shown with its first step, and a question is answered by the step after it.
	followsHeading := previous.has(script.Chapter) || previous.has(script.Ask)
	return followsHeading || st.has(script.Narrate) || st.has(script.Ask) || st.has(script.Evidence) || st.hasTrial || f.isDecisive(st)
}

func (st *Step) has(kind script.EntryKind) bool {
	return slices.ContainsFunc(st.Text, func(e *script.Entry) bool { return e.Kind == kind })
}

// isDecisive reports whether a step of a narrated script deserves a pause even without a note: it decides a
// value, violates an invariant, or begins an important key moment.
func (f *stopFinder) isDecisive(st *Step) bool {
	if narrate.IsDecisionOrViolation(st.Point) {
		return true
	}

	// Authors drop many messages only to arrange a run, and write a note on those that matter.
	m := st.latestMoment
	if m == nil || m.First != st.Point.Step || st.Point.Choice.Verb == engine.DropMsg {
		return false
	}
	return f.isNews(m) || (m.Kind == explain.Response && !m.Routine)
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

// GoTo moves to a step of the schedule at once, and leaves its questions open. It returns what the script has to report, apart
// from its own rewinds and its end.
func (p *Player) GoTo(index int) action.Result {
	p.at = Position{Step: index}
	result := p.session.GoToStop(p.Tour, p.Schedule.first+index)
	if result.Kind == action.ScriptGoesBack || result.Kind == action.RecordingOver || result.IsEnd() {
		return action.Result{}
	}
	return result
}

// StrideTo returns the stride that does what GoTo does at once, for a later step. It returns nil if the script rewinds
// on the way.
func (p *Player) StrideTo(index int) *Stride {
	var path []*Step
	for i := p.at.Step + 1; i <= index; i++ {
		st := p.Schedule.Step(i)
		if !st.isForward {
			return nil
		}
		path = append(path, st)
	}

	return newStride(p.session, path, func() (action.Result, bool) {
		result := p.GoTo(p.at.Step + 1)
		return result, result.Kind == action.Done && p.at.Step < index
	})
}

// ClosesOnHistory reports whether a lecture may sum a run up with its history, at the cursor. It may not if the author
// has chosen the network or the grid, or the run ends with an exercise.
func ClosesOnHistory(s *session.Session) bool {
	choosesView := func(e script.Entry) bool { return e.Kind == script.Show && e.Text == "network" }
	hasOwnView := s.Lesson.ShowsGrid() || slices.ContainsFunc(s.Script.Entries, choosesView)
	return !hasOwnView && s.Script.Head.Lesson.Goal == "" && s.Timeline.Cursor().Step > 0
}
