package run

import (
	"cmp"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/playback/action"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/playback/whatif"
)

const msgWhatIfOver = "The what-if ends here. {script} returns to the script."

// isWhatIf reports whether the cursor is in or after a what-if. The sandbox (s.Free) has no what-ifs.
func (s *Session) isWhatIf() bool { return !s.Free && s.Inputs.IsWhatIf(s.Time.Cursor()) }

// isOwnWhatIf reports whether the cursor is in a what-if that the user has begun in this session, as opposed
// to one that is replayed from the open file.
func (s *Session) isOwnWhatIf() bool {
	if !s.isWhatIf() {
		return false
	}

	// All steps of the open file count as the script, even those of a recorded what-if.
	isReplayedFromFile := s.endsOnScript(s.Time.Cursor())
	return !isReplayedFromFile
}

// hasWhatIfStep reports whether the current line ends at the cursor, and a what-if goes on from there.
func (s *Session) hasWhatIfStep() bool {
	if !s.isWhatIf() || s.Time.Next() != nil {
		return false
	}
	_, ok := s.Inputs.Upcoming(s.Time.Cursor())
	return ok
}

// peekWhatIfChoice returns the step that continueWhatIf would take: a queued request that is due, or else the next
// step of the what-if, which must have one.
func (s *Session) peekWhatIfChoice() engine.Choice {
	if call, isDue := s.dueRequest(); isDue {
		return call
	}

	next, _ := s.Inputs.Upcoming(s.Time.Cursor())
	return next.Choice
}

// continueWhatIf takes a queued request that is due, or else the next step of the what-if.
func (s *Session) continueWhatIf() action.Result {
	if _, isDue := s.dueRequest(); isDue {
		return action.Report(s.issueQueued())
	}
	return s.takeWhatIfStep()
}

// takeWhatIfStep takes the next step of the what-if. The result reports the first of these that applies: a
// violation or an error, inputs of the script that had to be skipped, and the end of the what-if.
func (s *Session) takeWhatIfStep() action.Result {
	e, _ := s.Inputs.Upcoming(s.Time.Cursor())
	msg, _ := s.takeStep(e.Choice, e.Timing, whatif.Script)

	msg = cmp.Or(msg, s.Inputs.DescribeSkipped(s.Time.Cursor(), true))
	if msg == "" && !s.hasWhatIfStep() {
		return resultOf(action.WhatIfOver)
	}
	return action.Report(msg)
}

// newWhatIf returns the what-if for a fault at the cursor.
// It returns nil if what-ifs are disabled, the user has left the script, or the user has a task to solve.
func (s *Session) newWhatIf() *whatif.Run {
	at := s.Time.Cursor()
	isOnScript := s.IsScripted(at) && !s.Free && !s.leavesScriptAt(at)
	hasTask := s.isLessonOrExercise() || s.isInChallenge()
	if !s.Inputs.ContinuesScripts || !isOnScript || hasTask {
		return nil
	}

	steps := s.scriptAfter(at)
	isScriptEmpty := len(steps) == 0 && at.Parent == nil         // there is nothing to compare with
	isRecordingOver := len(steps) == 0 && s.isScriptARecording() // the fault continues the recorded experiment
	if isScriptEmpty || isRecordingOver {
		return nil
	}
	return whatif.NewRun(s.Sim.Fork(at), steps)
}

// prepareWhatIf is called just before a fault is taken. If the fault departs from a script, it arranges for the
// rest of that script to play on afterwards, as a what-if.
func (s *Session) prepareWhatIf() {
	if start := s.newWhatIf(); start != nil {
		pending := s.Inputs.PendingAt(s.Time.Cursor())
		pending.NewWhatIf = start
		s.Inputs.SetPending(s.Time.Cursor(), pending)
	}
}

// scriptAfter returns the steps that the script takes after p on one branch, that is, until it ends or has a "back"
// line. If replays are trimmed to stop earlier, so is the result.
func (s *Session) scriptAfter(p *timeline.Point) (steps []sim.Event) {
	lastPlayed := s.Player.At()
	pathToLastPlayed := lastPlayed.Line() // helps nextScripted to pick a branch where the script has several

	// The user may have rewound to p, so first collect the steps that have been played already.
	branchEnd := p
	for next := s.nextScripted(p, pathToLastPlayed); next != nil; next = s.nextScripted(next, pathToLastPlayed) {
		steps = append(steps, sim.Event{Choice: next.Choice, Timing: next.Timing})
		branchEnd = next
	}

	// The unplayed steps continue from lastPlayed. A branch that ends elsewhere is one that the script has finished.
	if branchEnd == lastPlayed {
		steps = append(steps, s.unplayedSteps()...)
	}
	return s.cutAtTrimEnd(p, steps)
}

// cutAtTrimEnd shortens the steps that follow p, so that they stop where replays are trimmed to end. It keeps all
// of them if no such end is set, or if p is already past it.
func (s *Session) cutAtTrimEnd(p *timeline.Point, steps []sim.Event) []sim.Event {
	hasEnd := s.trim.end > 0
	stepsToEnd := s.trim.end - p.Step
	if !hasEnd || stepsToEnd < 0 {
		return steps
	}
	return steps[:min(stepsToEnd, len(steps))]
}

// nextScripted returns the child of p through which the script continues, or nil if that step has not been played or
// does not exist. pathToPlayer leads from the root to the point at which playing the script has paused.
func (s *Session) nextScripted(p *timeline.Point, pathToPlayer []*timeline.Point) *timeline.Point {
	onScreen := s.scriptedSuccessor(s.Time.Line(), p)
	if p != s.Player.At() {
		// The script may have several branches from p. Prefer the one that the user sees.
		towardPlayer := s.scriptedSuccessor(pathToPlayer, p)
		anyChild := s.scriptedChild(p)
		return cmp.Or(onScreen, towardPlayer, anyChild)
	}

	// If p has a scripted child even though the script is paused at p, a "back" line has returned from that child.
	if unplayedSteps := s.Player.Left(); unplayedSteps > 0 {
		return nil // the script continues with those steps instead
	}
	return onScreen // the "back" was only a rewind, as when the user rewound a recording before quitting
}

// scriptedSuccessor returns the point after p on a path if the script has taken that step, and otherwise nil.
func (s *Session) scriptedSuccessor(path []*timeline.Point, p *timeline.Point) *timeline.Point {
	if next := successorOn(path, p); next != nil && s.IsScripted(next) {
		return next
	}
	return nil
}

// unplayedSteps returns the steps that the script has yet to take before it jumps back or ends.
func (s *Session) unplayedSteps() (steps []sim.Event) {
	entries := s.unplayedEntries()
	stepsLeft := s.Player.Left()
	timing := s.Player.At().Timing

	for i := 0; i < len(entries) && len(steps) < stepsLeft; i++ {
		if e := &entries[i]; e.Kind == script.Choose {
			// A step inherits parts of its timing, such as the seed, from the previous point. That point may not
			// exist yet, so a placeholder carries its timing.
			previous := timeline.Point{Timing: timing}
			timing = e.Timing(&previous)
			steps = append(steps, sim.Event{Choice: e.Choice, Timing: timing})
		}
	}
	return steps
}

// unplayedEntries returns the script's next entry and all later ones, or nil if there is no next entry.
func (s *Session) unplayedEntries() []script.Entry {
	entries := s.Player.Script().Entries
	next := s.Coming() // points into entries

	for i := range entries {
		if &entries[i] == next {
			return entries[i:]
		}
	}
	return nil
}

// latencyKeyFor returns the key to store with a fault at the cursor, or "" if the fault needs none.
//
// The runs with and without a fault are comparable only if their messages get the same random latencies. The key is
// the scheduler's settings at the first fault, such as "clients=true&loss=0.1". With those settings and the seed, the
// scheduler can simulate the fault-free run and reuse its latencies.
func (s *Session) latencyKeyFor(fault engine.Choice) string {
	if keyOfEarlierFault := s.Sim.Instructions().LatencyKey; keyOfEarlierFault != "" {
		return keyOfEarlierFault
	}

	isPartOfScenario := s.isSuggestedByChallenge(fault)           // only the user's own experiments are compared
	isExternalProgram := s.Time.Cursor().World.Protocol().Outside // it is never run a second time
	if isPartOfScenario || isExternalProgram {
		return ""
	}

	currentSettings := s.Sim.Conditions()
	return currentSettings.String()
}

// isSuggestedByChallenge reports whether a guided challenge is asking the user for this kind of fault, such as a crash.
func (s *Session) isSuggestedByChallenge(fault engine.Choice) bool {
	challenge := s.Challenge()
	return challenge.HasMove && challenge.Guided && challenge.Move.Verb == fault.Verb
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

// playAhead extends the current branch with the script's steps until it is past a given step number. The cursor ends
// up where it was. It does nothing unless the script goes on from the end of that branch.
func (s *Session) playAhead(step int) {
	end := s.lineEnd()
	scriptGoesOn := end == s.Player.At() && !s.leavesScriptAt(end)
	if !scriptGoesOn {
		return
	}

	cursor := s.Time.Cursor()
	hasStepsLeft := func() bool { return s.Player.Left() > 0 }
	for hasStepsLeft() && s.Player.At().Step <= step {
		s.playEntry()
	}

	// In a recording, a comment after the last step may mark that step as the user's, so play those entries too.
	s.playNonStepEntries()

	s.Seek(cursor.Step) // playing has moved the cursor along
}
