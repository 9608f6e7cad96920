package session

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/recfile"
)

// This file keeps the log of inputs and the recording in step. An input is a line of the language, whether the user
// has just made it or a file has: both pass through setInputs, so a reopened run behaves as it did.

// IsScripted reports whether the script has taken the step to p.
func (s *Session) IsScripted(p *timeline.Point) bool { return s.Inputs.IsScripted(p) }

// inputsAtCursor returns the inputs that a new step at the cursor builds on. After a rewind, these are the inputs of
// the next step on the line.
func (s *Session) inputsAtCursor() []script.Entry {
	next := s.Timeline.Next()
	if next == nil {
		return s.Inputs.PendingAt(s.Timeline.Cursor()).Lines
	}

	before := s.Inputs.PendingBefore(next)
	if before.Delays == nil { // a what-if then belongs to the step itself
		return recfile.WithoutKind(before.Lines, script.WhatIf)
	}
	return before.Lines
}

// openInputs ends the line at the cursor, since any later steps were taken without the inputs that the user is about to add.
// It returns those that they build on.
func (s *Session) openInputs() []script.Entry {
	s.revealRecording()
	lines := s.inputsAtCursor()
	s.History.TruncateLine()
	s.Journal.ensureFile()
	return lines
}

// addInputs adds inputs of the user at the cursor.
func (s *Session) addInputs(leavesScript bool, added ...script.Entry) {
	at, lines := s.Timeline.Cursor(), s.openInputs()
	leavesScript = leavesScript || s.Inputs.PendingAt(at).LeavesScript

	for _, e := range added {
		if e.Hides != 0 {
			s.setInputs(at, lines, leavesScript) // the line that it cancels must precede it
		}
		lines = recfile.AddInput(lines, e)
	}
	s.setInputs(at, lines, leavesScript)
}

// setInputs replaces the inputs at p that no step has followed. They are recorded at once, because the user may quit
// before there is a step.
func (s *Session) setInputs(p *timeline.Point, lines []script.Entry, leavesScript bool) {
	s.abandonInputsAfter(p)
	old := s.Inputs.PendingAt(p).Lines
	lines = s.Inputs.SetInputs(s.Sim, p, lines, leavesScript)

	if len(lines) == 0 && len(old) > 0 {
		s.History.LogPosition(rundoc.Position{At: p, Pending: old}) // the recording may have left p, and can cancel only what it has just said
	}
	if len(lines) > 0 || len(old) > 0 {
		s.History.LogPosition(rundoc.Position{At: p, Pending: lines})
	}
}

// abandonInputsAfter is called when the user acts at p. It gives up the inputs at later points that no step has
// followed, or they would take effect if the new course reached their point. Only the script's next step keeps its own.
func (s *Session) abandonInputsAfter(p *timeline.Point) {
	if !slices.Contains(s.Inputs.DiscardPendingAfter(p), s.LastRevealedPoint()) {
		return
	}

	if next := s.NextUnrevealedMove(); next == nil || next.Kind != script.Choose {
		s.playedInputs = nil
	}
	if s.playedInputs != nil {
		s.Inputs.SetInputs(s.Sim, s.LastRevealedPoint(), s.playedInputs, false)
	}
}

// withLatencyKey returns a delay or a request of the user with the key that is pending at the cursor. A fault that was
// undone there has selected the table of random latencies, and a copy may leave that fault out.
func (s *Session) withLatencyKey(input script.Entry) script.Entry {
	at := s.Timeline.Cursor()
	if input.Author != script.You || at.Timing.Keyed != "" {
		return input
	}
	return recfile.WithLatencyKey(input, s.Inputs.InstructionsAt(at).LatencyKey)
}

// scriptInputsAt returns the inputs that the script has made at p for a step that it has yet to take.
func (s *Session) scriptInputsAt(p *timeline.Point) []script.Entry {
	if p != s.LastRevealedPoint() {
		return nil
	}
	return s.playedInputs
}

// returnToScriptAt drops the inputs with which the user has left the script at p.
func (s *Session) returnToScriptAt(p *timeline.Point) {
	if s.IsScripted(p) && s.Inputs.PendingAt(p).LeavesScript {
		s.setInputs(p, s.scriptInputsAt(p), false)
		s.Inputs.SetLatencyKey(p, "")
	}
}

// recordStep notes who has caused the step to p, which has just been taken, and adds it to the history.
func (s *Session) recordStep(p *timeline.Point, author whatif.Author) {
	if author == whatif.User {
		s.Journal.ensureFile()
	} else {
		s.Journal.ensureFileForProgress()
	}

	// A step that the run keeps is written again if it changes what waits after it.
	leftItsKey := func(child *timeline.Point) bool {
		return s.History.Doc().IsCut(child) && child.Timing.Keyed != p.Timing.Keyed
	}
	givesUpKey := author == whatif.User && slices.ContainsFunc(p.Children(), leftItsKey)
	isWrittenAgain := s.History.Doc().Keeps(p) && !p.IsConcealed() && (givesUpKey || s.Inputs.HasStaleQueue(p))

	if author == whatif.Scheduler && s.History.Doc().IsCut(p) { // such as a loss that the user had forestalled with a drop
		s.Inputs.ForgetAuthor(p)
	}

	// In the sandbox the user picks every step, so a step there ends a what-if.
	inputs := s.Inputs.RecordStep(p, author, !s.InSandbox)
	if s.Inputs.AuthorOf(p) == whatif.User {
		s.abandonInputsAfter(p.Parent)
	}
	if isWrittenAgain {
		s.History.Append(p, s.Inputs.StatedAuthor(p), inputs)
	}
	s.History.Take(p, s.Inputs.StatedAuthor(p), inputs)
}

// isFromFile reports whether an input was played from the open script. One that the user has made has no line number.
func isFromFile(e script.Entry) bool { return e.Line > 0 }

// isUsersDelay reports whether e is a delay by the user, in this session or in a recorded one.
func isUsersDelay(e script.Entry) bool { return e.Kind == script.Delay && e.Author == script.You }

// withoutFileInputs returns the inputs that the user has made in this session.
func withoutFileInputs(lines []script.Entry) []script.Entry {
	return slices.DeleteFunc(slices.Clone(lines), isFromFile)
}
