package run

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/playback/action"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/playback/whatif"
)

const msgWhatIfOver = "The what-if ends here. {script} returns to the script."

// isWhatIf reports whether the cursor is in a script that goes on after the user's fault, or beyond its end.
func (s *Session) isWhatIf() bool { return !s.Free && s.Inputs.IsWhatIf(s.Time.Cursor()) }

// isOwnWhatIf reports whether the cursor is in a what-if that the user has begun in this session, as opposed
// to one that is replayed from the open file.
func (s *Session) isOwnWhatIf() bool {
	at := s.Time.Cursor()
	return s.isWhatIf() && !s.endsOnScript(at)
}

// hasWhatIfStep reports whether the current line ends at the cursor, and a what-if goes on from there.
func (s *Session) hasWhatIfStep() bool {
	if !s.isWhatIf() || s.Time.Next() != nil {
		return false
	}
	_, ok := s.Inputs.Upcoming(s.Time.Cursor())
	return ok
}

// continueWhatIf takes a queued request that is due, or else the next step of the what-if.
func (s *Session) continueWhatIf() action.Result {
	if _, isDue := s.dueRequest(); isDue {
		return action.Report(s.issueQueued())
	}
	return s.takeWhatIfStep()
}

// takeWhatIfStep takes the next step of the what-if. Its result is a violation or an error, or else names the
// script's inputs that had to be skipped, or else describes whether the what-if is over.
func (s *Session) takeWhatIfStep() action.Result {
	e, _ := s.Inputs.Upcoming(s.Time.Cursor())
	msg, _ := s.takeStep(e.Choice, e.Timing, whatif.Script)

	const onlyLatest = true
	msg = cmp.Or(msg, s.Inputs.DescribeSkipped(s.Time.Cursor(), onlyLatest))
	if msg == "" && !s.hasWhatIfStep() {
		return resultOf(action.WhatIfOver)
	}
	return action.Report(msg)
}

// newWhatIf returns the what-if that a fault at the cursor would begin, or nil.
func (s *Session) newWhatIf() *whatif.Run {
	at := s.Time.Cursor()
	isOnScript := s.IsScripted(at) && !s.Free && !s.leavesScriptAt(at)
	hasTask := s.isLessonOrExercise() || s.isInChallenge()
	if !s.Inputs.ContinuesScripts || !isOnScript || hasTask {
		return nil
	}

	// A fault at the end of a recording continues the recorded experiment, and begins no new one.
	steps := s.scriptAfter(at)
	isRecording := s.Script.Head.Encoding > 0
	isAtStart := at.Parent == nil // an empty script is nothing to compare with
	if len(steps) == 0 && (isRecording || isAtStart) {
		return nil
	}
	return whatif.NewRun(s.Sim.Fork(at), steps)
}

// prepareWhatIf makes the next step, which is a fault, the beginning of a what-if if it leaves a script.
func (s *Session) prepareWhatIf() {
	if start := s.newWhatIf(); start != nil {
		pending := s.Inputs.PendingAt(s.Time.Cursor())
		pending.Start = start
		s.Inputs.SetPending(s.Time.Cursor(), pending)
	}
}

// scriptAfter returns the steps that the script takes after p, until it goes back, ends or is trimmed.
func (s *Session) scriptAfter(p *timeline.Point) (steps []sim.Event) {
	stepsToTrimEnd := s.trim.end - p.Step

	// The steps that have been played are in the timeline. The others are still entries of the script.
	toPlayer := s.Player.At().Line()
	for next := s.nextScripted(p, toPlayer); next != nil; next = s.nextScripted(p, toPlayer) {
		steps = append(steps, sim.Event{Choice: next.Choice, Timing: next.Timing})
		p = next
	}
	if p == s.Player.At() {
		steps = append(steps, s.unplayedSteps()...)
	}

	if s.trim.end > 0 && stepsToTrimEnd >= 0 {
		return steps[:min(stepsToTrimEnd, len(steps))]
	}
	return steps
}

// nextScripted returns the step that the script has already taken after p, or nil. If the script branches at p, it
// prefers the current line, and then toPlayer, the line from the start to the player's position.
func (s *Session) nextScripted(p *timeline.Point, toPlayer []*timeline.Point) *timeline.Point {
	if p == s.Player.At() && s.Player.Left() > 0 { // the next step is yet to be played
		return nil
	}
	for _, line := range [][]*timeline.Point{s.Time.Line(), toPlayer} {
		goesOn := p.On(line[:len(line)-1])
		if goesOn && s.IsScripted(line[p.Step+1]) {
			return line[p.Step+1]
		}
	}

	// p is on a side branch of the script.
	i := slices.IndexFunc(p.Children(), s.IsScripted)
	if i < 0 || p == s.Player.At() {
		return nil
	}
	return p.Children()[i]
}

// unplayedSteps returns the steps that the player has yet to take before it goes back or ends.
func (s *Session) unplayedSteps() (steps []sim.Event) {
	entries := s.Player.Script().Entries
	for len(entries) > 0 && &entries[0] != s.Coming() {
		entries = entries[1:]
	}

	// An entry inherits parts of its timing from the step before it, for which a placeholder is enough.
	previous := &timeline.Point{Timing: s.Player.At().Timing}
	for i := 0; i < len(entries) && len(steps) < s.Player.Left(); i++ {
		if e := &entries[i]; e.Kind == script.Choose {
			previous.Timing = e.Timing(previous)
			steps = append(steps, sim.Event{Choice: e.Choice, Timing: previous.Timing})
		}
	}
	return steps
}

// keyDraws returns the value of Timing.Keyed for a fault at the cursor. That value names the scheduler's settings
// before the first fault. With it, messages get the same random latencies as in the run without faults, so that
// the two runs can be compared. It returns "" if no comparison will be made.
func (s *Session) keyDraws(fault engine.Choice) string {
	if keyed := s.Sim.Instructions().Keyed; keyed != "" { // an earlier fault has set them
		return keyed
	}

	// A guided scenario's own move disturbs nothing, and external programs are not run a second time.
	status := s.Challenge()
	isDemonstrated := status.HasMove && status.Guided && status.Move.Verb == fault.Verb
	if isDemonstrated || s.Time.Cursor().World.Protocol().Outside {
		return ""
	}
	return s.Sim.Conditions().String()
}

// CompareWithoutFaults compares the run with the one that has none of the user's recent faults. It returns
// nil if no fault of the user leads to the cursor.
func (s *Session) CompareWithoutFaults() *whatif.Comparison {
	last := s.LastIntervention()
	if last.Fault == nil {
		return nil
	}

	// In a reopened recording, what the user did after the fault belongs to the experiment, even if it has
	// not been replayed yet.
	s.playAhead(last.Fault.Step + whatif.MaxRequestSteps)
	return s.Inputs.Compare(s.Sim, s.Time)
}

// playAhead extends the current line with the script's steps until it is past a given step, without moving the
// cursor. It does nothing unless the script goes on from the end of that line.
func (s *Session) playAhead(step int) {
	end := s.lineEnd()
	scriptGoesOn := end == s.Player.At() && !s.leavesScriptAt(end)
	if !scriptGoesOn {
		return
	}

	cursor := s.Time.Cursor()
	for s.Player.Left() > 0 && s.Player.At().Step <= step {
		s.playEntry()
	}
	s.playUntilStep() // the comments after the last step say who has caused it
	s.Seek(cursor.Step)
}
