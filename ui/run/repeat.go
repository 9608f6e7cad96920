package run

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
)

// A user may cause the very fault with which another ending of the open recording begins. That only leads to the ending,
// and an undo only leads back. Neither changes the recording.

// findRepeatedStep returns the step of the recording that taking c would repeat, or nil. Only a visible step that its
// author has caused counts, and only if it is not the next one anyway.
func (s *Session) findRepeatedStep(c engine.Choice, timing timeline.Timing) *timeline.Point {
	hasTask := s.isLessonOrExercise() || s.challenge.isActive()
	if !s.isScriptARecording() || hasTask || len(s.Queued()) > 0 {
		return nil
	}

	for _, p := range s.Time.Cursor().Children() {
		isSaved := s.IsScripted(p) && s.Inputs.InvolvesUser(p) && !s.branches().IsHidden(p)
		if isSaved && p.Choice == c && p.Timing == timing && p != s.Time.Next() {
			return p
		}
	}
	return nil
}

// goToRepeatedStep moves to p, and remembers the ending that the user has come from. p has the user's delays already.
func (s *Session) goToRepeatedStep(p *timeline.Point) {
	if len(withoutFileInputs(s.Inputs.PendingAt(p.Parent).Lines)) > 0 {
		s.setInputs(p.Parent, nil, false)
	}
	s.repeated[p] = s.lastEnding
	s.Jump(p)
}

// undoRepetition is takeBack for a repeated step. Its ending stays, and only what the user has added to it is undone.
func (s *Session) undoRepetition(first *timeline.Point, remaining []script.Entry) (isBackOnScript bool) {
	s.lastEnding = s.repeated[first]
	delete(s.repeated, first)

	line := s.Time.Line()
	if added := slices.IndexFunc(line, func(p *timeline.Point) bool { return !s.IsScripted(p) }); added >= 0 {
		s.rewindBefore(line[added])
	}
	s.endLineBefore(first)

	if !slices.ContainsFunc(remaining, isUsersDelay) { // the what-if belongs to the other ending
		remaining = recfile.WithoutKind(remaining, script.WhatIf)
	}
	remaining = slices.Clone(remaining)
	for i := range remaining {
		remaining[i].Line = 0 // the user has made these inputs again
	}
	return s.resumeAfterUndo(remaining, first, false)
}
