package run

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/playback/whatif"
)

// A user may cause the very fault with which another ending of the open recording begins. That only leads to the ending,
// and an undo only leads back. Neither changes the recording.

// findRepeatedStep returns the step of the recording that taking c would repeat, or nil. Only a visible step that its
// author has taken counts, and only if it is not the next one anyway. A delay has begun a what-if of its own.
func (s *Session) findRepeatedStep(c engine.Choice, timing timeline.Timing) *timeline.Point {
	hasTask := s.isLessonOrExercise() || s.challenge.isActive()
	hasInputs := len(s.Queued()) > 0 || len(s.Inputs.PendingAt(s.Time.Cursor()).Delays) > 0
	if !s.isScriptARecording() || hasTask || hasInputs {
		return nil
	}

	for _, p := range s.Time.Cursor().Children() {
		isSaved := s.IsScripted(p) && s.Inputs.AuthorOf(p) == whatif.User && !s.branches().IsHidden(p)
		if isSaved && p.Choice == c && p.Timing == timing && p != s.Time.Next() {
			return p
		}
	}
	return nil
}

// goToRepeatedStep moves to p, and remembers the ending that the user has come from. It returns the violation, if any.
func (s *Session) goToRepeatedStep(p *timeline.Point) string {
	s.repeated[p] = s.lastEnding
	s.Jump(p)
	return s.Broke(p)
}

// undoRepetition is undoStep for a repeated step. Its ending stays, and only what the user has added to it is undone.
func (s *Session) undoRepetition(first *timeline.Point) (isBackOnScript bool) {
	s.lastEnding = s.repeated[first]
	delete(s.repeated, first)

	line := s.Time.Line()
	if added := slices.IndexFunc(line, func(p *timeline.Point) bool { return !s.IsScripted(p) }); added >= 0 {
		s.rewindBefore(line[added])
	}
	s.endLineBefore(first)
	return s.resumeAfterUndo(nil, first, false)
}
