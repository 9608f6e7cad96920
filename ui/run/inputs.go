package run

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/playback/whatif"
)

// This file keeps the account of inputs and the recording in step. An input is a line of the language, whether the user
// has just made it or a file has: both pass through setInputs, so a reopened run behaves as it did.

// IsScripted reports whether the script has taken the step to p.
func (s *Session) IsScripted(p *timeline.Point) bool { return s.Inputs.IsScripted(p) }

// inputsAtCursor returns the inputs that a new step at the cursor builds on. After a rewind, these are the inputs of
// the next step on the line.
func (s *Session) inputsAtCursor() []script.Entry {
	next := s.Time.Next()
	if next == nil {
		return s.Inputs.PendingAt(s.Time.Cursor()).Lines
	}

	before := s.Inputs.PendingBefore(next)
	if before.Delays == nil { // a what-if then belongs to the step itself
		return recfile.WithoutKind(before.Lines, script.WhatIf)
	}
	return before.Lines
}

// addInputs adds inputs of the user at the cursor, and ends the line there: any later steps were taken without them.
func (s *Session) addInputs(leavesScript bool, added ...script.Entry) {
	at, lines := s.Time.Cursor(), s.inputsAtCursor()
	leavesScript = leavesScript || s.Inputs.PendingAt(at).LeavesScript
	s.Time.EndAtCursor()
	s.Record.ensureFile()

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
		s.Record.setInputs(p, old) // the recording may have left p, and can cancel only what it has just said
	}
	if len(lines) > 0 || len(old) > 0 {
		s.Record.setInputs(p, lines)
	}
}

// abandonInputsAfter is called when the user acts at p. It gives up the inputs at later points that no step has
// followed, or they would take effect if the new course reached their point. Only the script's next step keeps its own.
func (s *Session) abandonInputsAfter(p *timeline.Point) {
	if !slices.Contains(s.Inputs.DiscardPendingAfter(p), s.Player.At()) {
		return
	}

	if s.Player.Left() == 0 {
		s.playedInputs = nil
	}
	if s.playedInputs != nil {
		s.Inputs.SetInputs(s.Sim, s.Player.At(), s.playedInputs, false)
	}
}

// withLatencyKey returns a delay or a request of the user with the key that is pending at the cursor. A fault that was
// undone there has selected the table of random latencies, and a copy may leave that fault out.
func (s *Session) withLatencyKey(input script.Entry) script.Entry {
	at := s.Time.Cursor()
	if input.Author != script.You || at.Timing.Keyed != "" {
		return input
	}
	return recfile.WithLatencyKey(input, s.Inputs.InstructionsAt(at).LatencyKey)
}

// scriptInputsAt returns the inputs that the script has made at p for a step that it has yet to take.
func (s *Session) scriptInputsAt(p *timeline.Point) []script.Entry {
	if p != s.Player.At() {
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

// recordStep notes who has caused the step to p, which has just been taken, and writes it to the recording.
func (s *Session) recordStep(p *timeline.Point, author whatif.Author) {
	if author == whatif.User {
		s.Record.ensureFile()
	} else {
		s.Record.ensureFileForProgress()
	}
	oldQueue := s.Inputs.QueuedBefore(p)

	// In the sandbox the user picks every step, so a step there ends a what-if.
	inputs := s.Inputs.Note(p, author, !s.Free)

	changesQueue := !slices.Equal(oldQueue, s.Inputs.QueuedBefore(p))
	s.addStep(recfile.Change{At: p, Inputs: inputs, IsNewInput: changesQueue || s.Inputs.AuthorOf(p) == whatif.User})
}

// addStep records the step to the cursor, which the account has noted.
func (s *Session) addStep(step recfile.Change) {
	if s.Inputs.AuthorOf(step.At) == whatif.User {
		s.abandonInputsAfter(step.At.Parent)
	}
	s.Record.addStep(step)

	// If the step was taken before, the line goes on as it did then. That course may have been undone, or may have had
	// other requests waiting.
	if next := s.Time.Next(); next != nil && (s.branches().IsHidden(next) || s.Inputs.HasStaleQueue(next)) {
		s.Time.EndAtCursor()
	}
}

// advancePlayer plays the script's next entry, and leaves the cursor at the script's new position. It notes the
// authors, the inputs and the undos that the script states. ok is false at the end of the script.
func (s *Session) advancePlayer() (event script.Event, ok bool) {
	e := s.Player.Upcoming()
	if e == nil {
		return event, false
	}

	// The user may have moved the cursor away from the script.
	before := s.Player.At()
	s.Time.Jump(before)
	s.adoptSettingsOf(e)
	author := s.authorOf(e, s.isScriptARecording())

	event, ok = s.Player.Next()
	switch {
	case e.Kind == script.Choose && event.Point != before:
		s.playedInputs = nil
		s.addStep(recfile.Change{At: event.Point, Inputs: s.Inputs.NotePlayed(event.Point, author, e.Author != 0)})
	case event.Err != nil || event.Skipped:
	case e.Kind == script.Back:
		s.playedInputs = nil
		s.notePlayedJump(e, before)
	case recfile.IsInput(*e):
		s.playedInputs = recfile.AddInput(s.playedInputs, *e)
		s.setInputs(before, s.playedInputs, false)
		s.Time.EndAtCursor() // any later steps were taken without this input
	}
	return event, ok
}

// notePlayedJump follows the script's jump e, which has led from a point to the cursor.
func (s *Session) notePlayedJump(e *script.Entry, from *timeline.Point) {
	at := s.Time.Cursor()
	if e.Hides != 0 {
		s.Record.hide(from, at, *e)
	}
	if e.Hides == script.Undone {
		s.abandonInputsAfter(at)
		s.Inputs.SetLatencyKey(at, from.Up(from.Step-at.Step-1).Timing.Keyed)
	}
	s.endLineAfterJump(s.isScriptARecording() && e.Text == "")
}

// endLineAfterJump ends the line at the target of a file's jump, if the run did not go on with the next step. That step
// was undone, lacks an input that is pending here, or is an action that the user has left. isRewind is set for a
// recording's "back 3", with which the user has only looked at an earlier step of the line.
func (s *Session) endLineAfterJump(isRewind bool) {
	at, next := s.Time.Cursor(), s.Time.Next()
	leadsToHidden := s.branches().IsHidden(next) && !s.branches().IsHidden(at)
	leadsToLeftAction := !isRewind && s.Inputs.InvolvesUser(next)
	if leadsToHidden || leadsToLeftAction || s.Inputs.IsInterruptedAt(at) {
		s.Time.EndAtCursor()
	}
}

// adoptSettingsOf gives the scheduler the settings with which the entry e at the cursor was recorded, so that the run
// goes on as it would have. The first fault also states whether clients were automatic, and the rate of loss.
func (s *Session) adoptSettingsOf(e *script.Entry) {
	if e.Kind != script.Choose && !recfile.IsInput(*e) {
		return
	}

	at := s.Time.Cursor()
	timing := e.Timing(&timeline.Point{Timing: at.Timing}) // without a state, which only the delays need
	if timing.Timed() {
		s.Sim.Adopt(timing)
	}
	if timing.Keyed != at.Timing.Keyed && timing.Keyed != "" {
		conditions := sim.ParseConditions(timing.Keyed, at.World.System())
		s.Sim.Clients, s.Sim.Loss = conditions.Clients, conditions.Loss
	}
}

// authorOf returns who has caused the step e, which is about to be taken at the cursor. The language defines that for a
// line that does not say it: a hand-written step is the script's, and a recorded one is the scheduler's unless the
// scheduler could not have taken it.
func (s *Session) authorOf(e *script.Entry, isInRecording bool) whatif.Author {
	switch {
	case e.Author == script.You:
		return whatif.User
	case e.Author == script.Scripted, !e.Printed && !isInRecording:
		return whatif.Script
	case e.Kind != script.Choose || whatif.Noun(e.Choice) == "":
		return whatif.Scheduler
	}

	at := s.Time.Cursor()
	c, err := at.World.Resolve(e.Choice)
	if err == nil && s.Sim.IsInjected(sim.Event{Choice: c, Timing: e.Timing(at)}) {
		return whatif.User
	}
	return whatif.Scheduler
}

// isFromFile reports whether an input was played from the open script. One that the user has made has no line number.
func isFromFile(e script.Entry) bool { return e.Line > 0 }

// isUsersDelay reports whether e is a delay by the user, in this session or in a recorded one.
func isUsersDelay(e script.Entry) bool { return e.Kind == script.Delay && e.Author == script.You }

// withoutFileInputs returns the inputs that the user has made in this session.
func withoutFileInputs(lines []script.Entry) []script.Entry {
	return slices.DeleteFunc(slices.Clone(lines), isFromFile)
}
