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

// noteAuthor enters a step that has just been recorded in the account. A reader of the recording takes
// the steps that look injected for the user's, so a comment is recorded wherever that guess would be wrong.
func (s *Session) noteAuthor(p *timeline.Point, author whatif.Author, looksInjected bool) {
	s.Inputs.Note(p, author, !s.Free)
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
	isFault := !canBeLookedUp && s.isRecordedFault(e)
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
	case isRecording && recfile.IsUndo(*e), e.Kind == script.Back && s.Inputs.PendingAt(p).Delays != nil:
		s.Time.EndAtCursor() // after an undo or a delay, the old continuation no longer applies
	case isRecording || recfile.IsPending(*e):
		s.readInputComment(*e, false)
	}
	return event, ok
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

// readInputComment applies an entry at the cursor if it is about the inputs, and reports whether that has
// changed the account. isRetaken is set if it comes from a recording of the open script.
func (s *Session) readInputComment(e script.Entry, isRetaken bool) bool {
	at := s.Time.Cursor()
	if !recfile.IsOfInputs(e) {
		return false
	}

	if recfile.IsPending(e) {
		s.restorePendingDelays(e, isRetaken)
		return true
	}
	if at.Parent == nil { // the other comments are about the last step
		return false
	}

	if stepsLeft, ok := recfile.ParseWhatIf(e); ok {
		isKnown := s.Inputs.PendingBefore(at).Start != nil
		if start := s.findWhatIf(at.Parent, stepsLeft, isRetaken); start != nil {
			s.Inputs.RestoreWhatIf(at, start)
		}
		return !isKnown
	}

	guess, author := s.Inputs.AuthorOf(at), whatif.User
	if e.Text == recfile.ScriptedFault {
		author = whatif.Script
	}
	s.Inputs.SetAuthor(at, author)
	return author != guess
}

// restorePendingDelays delays the messages that a recorded comment lists at the cursor.
func (s *Session) restorePendingDelays(e script.Entry, isRetaken bool) {
	at := s.Time.Cursor()
	delayed, stepsLeft := recfile.ParsePending(e)

	pending := whatif.Pending{Delays: delay.Set(delayed).AddedAt(at)}
	if pending.Delays != nil {
		pending.Start = s.findWhatIf(at, stepsLeft, isRetaken)
		pending.LeavesScript = isRetaken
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

// findWhatIf returns the what-if that a recording has begun at p, whose script had so many steps left. It
// returns nil if that script is not at hand.
func (s *Session) findWhatIf(p *timeline.Point, stepsLeft int, isRetaken bool) *whatif.Run {
	if !s.Inputs.ContinuesScripts || stepsLeft < 0 {
		return nil
	}
	if isRetaken {
		return whatif.NewRun(s.Sim.Fork(p), s.scriptAfter(p))
	}

	if s.baselines == nil {
		s.baselines = s.playBaselines()
	}

	// The right script has the same steps up to p, and enough further ones.
	for _, twin := range s.baselines {
		for _, step := range p.Line()[1:] {
			if twin != nil {
				twin = recfile.ChildLike(twin, step)
			}
		}
		if steps, found := findContinuation(twin, stepsLeft); found {
			return whatif.NewRun(s.Sim.Fork(p), steps)
		}
	}
	return nil
}

// whatIfMark is the name of the points at which a what-if begins, in the trees of playBaselines. No mark
// can have it.
const whatIfMark = "(what-if)"

// playBaselines plays the scripts that a recording's what-ifs may have followed, and returns their starts:
// the built-in scenario that it names, and the recording itself, to which saving adds the rest of any other.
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
				event.Point.Name = whatIfMark
			}
		}
		starts = append(starts, player.Timeline().Start())
	}
	return starts
}

// findContinuation returns so many steps after p, which may be nil, that do not begin with a what-if. Of
// several such lines, it prefers one that ends there.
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
