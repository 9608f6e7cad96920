package run

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/file/recfile"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/playback/whatif"
)

// This file keeps the account of inputs across saving. A step's author can mostly be guessed from its
// verb and its timing. Where that guess is wrong, a comment follows the step. Older files have only the guess.

// IsScripted reports whether the script has taken the step to p.
func (s *Session) IsScripted(p *timeline.Point) bool { return s.Inputs.IsScripted(p) }

// noteAuthor stores who has caused the step to p, which has just been recorded. A recording does not name the
// author of every step: when it is opened, the faults that the scheduler would not have chosen (looksInjected)
// count as the user's, and all other steps do not. A comment is recorded wherever that guess would be wrong.
func (s *Session) noteAuthor(p *timeline.Point, author whatif.Author, looksInjected bool) {
	staysInWhatIf := !s.Free // the sandbox ends a what-if
	s.Inputs.Note(p, author, staysInWhatIf)
	if s.IsScripted(p) {
		return
	}

	// Outside simulated time, the user picks every delivery, so that needs no comment.
	isOwn := s.Inputs.AuthorOf(p) == whatif.User
	needsComment := p.Choice.Verb == engine.CallOp || p.Timing.Timed()
	switch {
	case looksInjected && !isOwn:
		s.Record.addEntry(script.Entry{Kind: script.Comment, Text: recfile.ScriptedFault})
	case !looksInjected && isOwn && needsComment:
		s.Record.addEntry(script.Entry{Kind: script.Comment, Text: recfile.OwnStep})
	}

	// If the step begins a what-if, a comment says how much of the script was left.
	if start := s.Inputs.PendingBefore(p).Start; start != nil {
		s.Record.addEntry(recfile.WhatIf(start.StepsLeft()))
	}
	if s.isWhatIf() {
		s.Time.EndAtCursor() // if the step was taken before, its branch may lead to an undone fault
	}
}

// playNextEntry plays the script's next entry, and notes who has caused it. From a recording, it also
// restores the user's delays and undos.
func (s *Session) playNextEntry() (event script.Event, ok bool) {
	e, before := s.Player.Upcoming(), s.Player.At()
	if e == nil {
		return event, false
	}
	isRecording := s.Script.Head.Encoding > 0

	// In the new recording, a scenario's fault would look like the user's, so it gets a comment. An unchanged
	// built-in scenario needs none, since a reader can look its faults up.
	canBeLookedUp := !isRecording && s.Script.BuiltIn && !s.Script.Changed()

	s.Time.Jump(before)
	isFault := !canBeLookedUp && s.isRecordedFault(e) // this needs the cursor before the step

	event, ok = s.Player.Next()
	p := event.Point
	isStep := e.Kind == script.Choose && p != before

	switch {
	case isStep && !isRecording:
		s.Inputs.NoteScripted(p)
		if isFault {
			s.Record.Move(p)
			s.Record.addEntry(script.Entry{Kind: script.Comment, Text: recfile.ScriptedFault, Line: e.Line})
		}
	case isStep:
		s.Inputs.NoteRecorded(p, s.guessAuthor(p, isFault))
	default:
		s.restoreInput(e, p)
	}
	return event, ok
}

// restoreInput repeats what the user did, such as an undo or a delay, according to an entry of the open script
// that takes no step. p is the player's position after that entry.
func (s *Session) restoreInput(e *script.Entry, p *timeline.Point) {
	isRecording := s.Script.Head.Encoding > 0
	isUndo := isRecording && recfile.IsUndo(*e)
	returnsToDelay := e.Kind == script.Back && s.Inputs.PendingAt(p).Delays != nil

	switch {
	case isUndo || returnsToDelay:
		s.Time.EndAtCursor() // the old continuation no longer applies
	case isRecording || recfile.IsPending(*e): // in a hand-written script, only comments about delays count
		s.readInputComment(*e, fromOpenScript)
	}
}

// guessAuthor returns who has caused the recorded step to p, unless a later comment says otherwise.
func (s *Session) guessAuthor(p *timeline.Point, isFault bool) whatif.Author {
	switch {
	case !isFault:
		return whatif.Scheduler
	case s.isInRecordedScenario(p):
		return whatif.Script
	}
	return whatif.User
}

// commentSource is the file that a comment about the user's input comes from.
type commentSource int

const (
	fromOpenScript commentSource = iota // the script that the session plays
	fromResumedRun                      // a recording of that script, whose steps are being taken again
)

// readInputComment applies a recorded comment at the cursor. It may list delayed messages, say that the last step
// began a what-if, or name that step's author; other entries are ignored. It reports whether the comment added
// to what s.Inputs knew.
func (s *Session) readInputComment(e script.Entry, source commentSource) bool {
	at := s.Time.Cursor()
	if !recfile.IsOfInputs(e) {
		return false
	}

	if recfile.IsPending(e) {
		s.restorePendingDelays(e, source)
		return true
	}
	if at.Parent == nil { // the other comments are about the last step
		return false
	}

	if stepsLeft, ok := recfile.ParseWhatIf(e); ok {
		isKnown := s.Inputs.PendingBefore(at).Start != nil
		if start := s.findWhatIf(at.Parent, stepsLeft, source); start != nil {
			s.Inputs.RestoreWhatIf(at, start)
		}
		return !isKnown
	}

	guess := s.Inputs.AuthorOf(at)
	author := whatif.User
	if e.Text == recfile.ScriptedFault {
		author = whatif.Script
	}
	s.Inputs.SetAuthor(at, author)
	return author != guess
}

// restorePendingDelays delays the messages that a recorded comment lists at the cursor.
func (s *Session) restorePendingDelays(e script.Entry, source commentSource) {
	at := s.Time.Cursor()
	delayed, stepsLeft := recfile.ParsePending(e)

	pending := whatif.Pending{Delays: delay.Set(delayed).AddedAt(at)}
	if pending.Delays != nil {
		pending.Start = s.findWhatIf(at, stepsLeft, source)
		pending.LeavesScript = source == fromResumedRun // the open script's own delays are part of it
		s.Time.EndAtCursor()
	}

	s.Inputs.SetPending(at, pending)
	s.instructScheduler()
}

// isRecordedFault reports whether an entry of the script injects a fault at the cursor.
func (s *Session) isRecordedFault(e *script.Entry) bool {
	if e.Kind != script.Choose || whatif.Noun(e.Choice) == "" {
		return false
	}
	at := s.Time.Cursor()
	timing := e.Timing(at)
	if timing.Timed() {
		s.Sim.Adopt(timing)
	}
	c, err := at.World.Resolve(e.Choice)
	return err == nil && s.Sim.IsInjected(sim.Event{Choice: c, Timing: timing})
}

// isInRecordedScenario reports whether the built-in scenario that a recording followed leads to p.
func (s *Session) isInRecordedScenario(p *timeline.Point) bool {
	name, _, _ := strings.Cut(s.Script.Head.From, " ")
	scenario, found := presets.Find(name)
	if !found {
		return false
	}
	player := script.NewPlayer(scenario.Script, s.Time.Start().World)
	for event, ok := player.Next(); ok; event, ok = player.Next() {
		if event.Point.Choice == p.Choice && event.Point.World.Fingerprint() == p.World.Fingerprint() {
			return true
		}
	}
	return false
}

// findWhatIf rebuilds a recorded what-if: a script that goes on after the user's fault at p. A recording says only
// how many steps that script had left, so the steps must be looked up. It returns nil if they cannot be found.
func (s *Session) findWhatIf(p *timeline.Point, stepsLeft int, source commentSource) *whatif.Run {
	if !s.Inputs.ContinuesScripts || stepsLeft < 0 {
		return nil
	}
	if source == fromResumedRun { // the recording was made from the open script
		return whatif.NewRun(s.Sim.Fork(p), s.scriptAfter(p))
	}

	if s.baselines == nil {
		s.baselines = s.playBaselines()
	}

	// The right script has the same steps up to p, and enough further ones.
	for _, scriptStart := range s.baselines {
		counterpart := recfile.PointLike(scriptStart, p)
		if steps, found := findContinuation(counterpart, stepsLeft); found {
			return whatif.NewRun(s.Sim.Fork(p), steps)
		}
	}
	return nil
}

// whatIfMark is the name of the points at which a what-if begins, in the trees of playBaselines. No mark
// can have it.
const whatIfMark = "(what-if)"

// playBaselines plays each script that the what-ifs of the open recording may have followed, and returns the roots
// of their timelines. One is the built-in scenario that the header names, if any. The other is the recording
// itself, because saving a run of a user's script copies the rest of that script into it.
func (s *Session) playBaselines() (starts []*timeline.Point) {
	scripts := []*script.Script{s.Script}
	name, _, _ := strings.Cut(s.Script.Head.From, " ")
	if scenario, found := presets.Find(name); found {
		scripts = slices.Insert(scripts, 0, scenario.Script)
	}

	for _, source := range scripts {
		player := script.NewPlayer(source, s.Time.Start().World)
		player.Timeline().EnableEviction()
		for event, ok := player.Next(); ok; event, ok = player.Next() {
			if _, isWhatIf := recfile.ParseWhatIf(*event.Entry); isWhatIf {
				event.Point.Name = whatIfMark // so that findContinuation avoids this branch
			}
		}
		starts = append(starts, player.Timeline().Start())
	}
	return starts
}

// findContinuation returns a path of exactly length steps from p that enters no what-if. Of several paths, it
// prefers one that ends in a leaf, as the rest of a script does. If p is nil, there is none.
func findContinuation(p *timeline.Point, length int) (steps []sim.Event, found bool) {
	if p == nil {
		return nil, false
	}

	ends := []*timeline.Point{p} // one level of a breadth-first search
	for range length {
		var next []*timeline.Point
		for _, end := range ends {
			next = append(next, end.Children()...)
		}
		ends = slices.DeleteFunc(next, func(q *timeline.Point) bool { return q.Name == whatIfMark })
		if len(ends) == 0 {
			return nil, false
		}
	}

	leaf := slices.IndexFunc(ends, func(q *timeline.Point) bool { return len(q.Children()) == 0 })
	for _, q := range ends[max(0, leaf)].Line()[p.Step+1:] {
		steps = append(steps, sim.Event{Choice: q.Choice, Timing: q.Timing})
	}
	return steps, true
}
