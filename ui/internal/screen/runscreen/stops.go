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

// clicksByNotes reports whether a clicker jumps from one note of the script to the next, instead of taking single
// steps. It does while a narrated script is presented, unless the view or a quiz needs every step.
func (s *Screen) clicksByNotes() bool {
	isStepByStep := s.mode != nil || s.local || s.presenter.covering || s.run.Quizzing
	isNote := func(e script.Entry) bool { return e.Kind == script.Narrate }
	return !isStepByStep && s.followsEntry() && !s.run.Timed() && slices.ContainsFunc(s.run.Script.Entries, isNote)
}

// advanceToNote plays the script up to its next stop.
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

// retreatToNote goes back to the previous stop.
func (s *Screen) retreatToNote() tea.Cmd {
	r := s.run
	status := r.Back()

	for skipped := 0; skipped < pace.MaxSearchSteps && !s.isAtStop(); skipped++ {
		r.Back()

		// The step after a question shows its answer, so it is a stop too. The cursor has just passed it.
		if s.isAtQuestion() {
			return s.seekStep(r.Time.Cursor().Step + 1)
		}
	}
	return s.Notify(status)
}

// isAtQuestion reports whether the script asks something at the cursor, even if it has been answered.
func (s *Screen) isAtQuestion() bool {
	isQuestion := func(e *script.Entry) bool { return e.Kind == script.Ask }
	return s.run.AsksLater() || slices.ContainsFunc(s.run.Says(), isQuestion)
}

// isAtStop reports whether a clicker pauses at the cursor: at either end of the run, off the script, where the
// author has written something, or at a decisive step.
func (s *Screen) isAtStop() bool {
	r := s.run
	step := r.Time.Cursor().Step
	first, last := r.Extent()
	if step <= first || step >= last || !s.followsEntry() {
		return true
	}

	// A chapter's title is shown with the chapter's first step, not where it is written.
	isShownHere := func(e *script.Entry) bool { return e.Kind != script.Chapter }
	authorSpeaks := slices.ContainsFunc(r.Says(), isShownHere) || r.AsksLater() || len(r.Titles()) > 0
	return authorSpeaks || s.isAtDecisiveStep()
}

// isAtDecisiveStep reports whether the step at the cursor deserves a pause even without a note: it decides a
// value, violates an invariant, or begins an important key moment.
func (s *Screen) isAtDecisiveStep() bool {
	at := s.run.Time.Cursor()
	if decidesOrViolates := show.Climax(at); decidesOrViolates {
		return true
	}

	// Authors drop many messages only to arrange a run, and write a note on those that matter.
	m := s.run.Moments.At(at)
	beginsMoment := m != nil && m.First == at.Step
	if !beginsMoment || at.Choice.Verb == engine.DropMsg {
		return false
	}

	isNotableResponse := m.Kind == explain.Response && !m.Routine
	return m.IsStop() || isNotableResponse
}
