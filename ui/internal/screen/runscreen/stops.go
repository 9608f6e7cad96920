package runscreen

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/script"
	"synod/ui/internal/playback/action"
	"synod/ui/internal/playback/explain"
	"synod/ui/internal/playback/pace"
	"synod/ui/show"
)

// This file finds the steps of a written scenario at which a clicker stops: where the author speaks,
// where something is decided, and after a question. The arrow keys still reach every step.

// clickerSkipsToNotes reports whether a clicker jumps from one note of the script to the next, instead of taking single
// steps. It does while a narrated script is presented, unless the view or a quiz needs every step.
func (s *Screen) clickerSkipsToNotes() bool {
	isComparing := s.mode != nil
	hidesOutcomes := s.presenter.covering
	needsEveryStep := isComparing || s.local || hidesOutcomes || s.run.Quizzing
	if needsEveryStep || !s.isOnPresentedScript() {
		return false
	}
	if s.run.Timed() { // in simulated time, the clicker stops at key moments instead
		return false
	}

	isNote := func(e script.Entry) bool { return e.Kind == script.Narrate }
	return slices.ContainsFunc(s.run.Script.Entries, isNote)
}

// advanceToNote plays the script up to the next step at which a presenter's clicker stops, usually a step with a
// note. It stops early if a step has something to report.
func (s *Screen) advanceToNote() tea.Cmd {
	for range pace.MaxSearchSteps {
		result := s.run.Step()
		if result.IsEnd() {
			return s.Notify(s.describeUnfinished(result))
		}
		if result.Kind != action.Done || s.isAtStop() {
			return s.Notify(result.Text)
		}
	}
	return s.Notify("")
}

// retreatToNote steps back to the previous step at which a presenter's clicker stops, usually a step with a note.
func (s *Screen) retreatToNote() tea.Cmd {
	r := s.run
	status := r.Back()

	for skipped := 0; skipped < pace.MaxSearchSteps && !s.isAtStop(); skipped++ {
		r.Back()

		// The step after a question shows the answer, so the clicker stops there too. Going backwards, that only
		// becomes known on reaching the question, one step too late.
		if s.isAtQuestion() {
			return s.seekStep(r.Time.Cursor().Step + 1)
		}
	}
	return s.Notify(status)
}

// isAtQuestion reports whether the script asks something at the cursor, even if it has been answered.
func (s *Screen) isAtQuestion() bool {
	isQuestion := func(e *script.Entry) bool { return e.Kind == script.Ask }
	return s.run.HasDeferredQuestion() || slices.ContainsFunc(s.run.VisibleEntries(), isQuestion)
}

// isAtStop reports whether a clicker pauses at the cursor: at either end of the run, off the script, where the
// author has written something, or at a decisive step.
func (s *Screen) isAtStop() bool {
	r := s.run
	step := r.Time.Cursor().Step
	first, last := r.Extent()
	if step <= first || step >= last || !s.isOnPresentedScript() {
		return true
	}
	return r.HasNoteOrQuestion() || r.BeginsChapter() || s.isAtDecisiveStep()
}

// isAtDecisiveStep reports whether the step at the cursor deserves a pause even without a note: it decides a
// value, violates an invariant, or begins an important key moment.
func (s *Screen) isAtDecisiveStep() bool {
	at := s.run.Time.Cursor()
	if show.Climax(at) {
		return true
	}

	m := s.run.Moments.At(at)
	beginsMoment := m != nil && m.First == at.Step
	if !beginsMoment {
		return false
	}

	// Authors drop many messages only to arrange a run, and write a note on those that matter.
	if at.Choice.Verb == engine.DropMsg {
		return false
	}

	isNotableResponse := m.Kind == explain.Response && !m.Routine
	return m.IsStop() || isNotableResponse // IsStop excludes all responses to clients
}
