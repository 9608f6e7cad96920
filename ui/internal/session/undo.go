package session

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/recfile"
)

const (
	msgNothingToUndo = "Nothing to undo: no fault or request of yours leads to this step."
	msgUndone        = "Undone: %s."
	msgUndoneScript  = "Undone: %s. You are back on the script."
	suffixTrimGone   = " The trim is discarded."
)

// LastIntervention returns the user's last fault, repair or request on the way to the cursor. After a crash and a
// restart, for example, it returns the restart.
func (s *Session) LastIntervention() whatif.Intervention {
	return s.Inputs.LastIntervention(s.Timeline)
}

// Undo takes back the user's last intervention, and returns a message that describes it. There are three kinds: a
// delayed message, a step such as a crash or a request, and a request that is still queued. The cursor returns to the
// point before the intervention, from where the script or the scheduler goes on. The undone steps stay in the tree and
// in the recording.
func (s *Session) Undo() string {
	last := s.LastIntervention()
	if kind := last.Noun; kind == "" { // otherwise a word such as "drop" or "request"
		return msgNothingToUndo
	}

	// The rest of a recording may replace the inputs at the cursor, so they are read together with the intervention.
	pending := s.Inputs.PendingAt(s.Timeline.Cursor()).Lines
	s.revealRecording()
	next, _ := s.History.Next()
	if last.IsDelay() && last.StepAfterDelay == nil && next.Visit != nil && slices.ContainsFunc(next.Inputs, isUsersDelay) {
		s.playAhead(s.Timeline.Cursor().Step + 1)
	}
	if revealed := s.LastIntervention(); !last.IsDelay() || revealed.Delay == last.Delay { // the next step may have that delay
		last, pending = revealed, s.Inputs.PendingAt(s.Timeline.Cursor()).Lines
	}

	hadTrim := s.History.Doc().Trim().Through != nil
	var description string
	var isBackOnScript bool
	switch {
	case last.IsDelay():
		// A delay takes no step of its own. It happens at one point, and is stored in the next step, if any.
		delayedAt := last.Fault
		description = whatif.DescribeDelay(delayedAt.State(), last.Delay)
		isBackOnScript = s.undoDelay(pending, last.StepAfterDelay)
	case last.Point != nil: // a fault or a request that has taken a step
		description = whatif.Describe(last.Point.Parent.State(), last.Point.Choice)
		isBackOnScript = s.undoStep(last.Point)
	default: // a request that still waits for its busy client
		queued := s.Queued()
		description = whatif.Describe(s.Timeline.Cursor().World, queued[len(queued)-1])
		s.undoQueuedRequest()
	}

	s.refresh()

	format := msgUndone
	if isBackOnScript {
		format = msgUndoneScript
	}
	if hadTrim && s.History.Doc().Trim().Through == nil {
		format += suffixTrimGone
	}
	return fmt.Sprintf(format, narrate.Clean(description))
}

// undoQueuedRequest takes back the last request that waits at the cursor, and the user's later steps, which were taken with it.
func (s *Session) undoQueuedRequest() {
	if next := s.Timeline.Next(); next != nil && !s.IsScripted(next) {
		lines := s.inputsAtCursor()
		s.rewindBefore(next)
		s.setInputs(next.Parent, lines, false)
	}
	s.addInputs(false, recfile.Cancel(script.Queue))
}

// undoDelay takes back the user's latest delay of a message, which must exist, and all steps since. stepAfter is the
// first of those steps. If it is nil, the delay is among the lines. It reports whether the run follows the script again.
func (s *Session) undoDelay(lines []script.Entry, stepAfter *timeline.Point) bool {
	// A delay is not a step. It is stored at the cursor until the next step is taken, and from then on with that step.
	if stepAfter != nil {
		lines = s.Inputs.PendingBefore(stepAfter).Lines
		if s.rewindBefore(stepAfter) {
			return s.resumeAfterUndo(nil, stepAfter, false)
		}
	}

	latest := len(lines) - 1
	for !isUsersDelay(lines[latest]) {
		latest--
	}

	s.Journal.ensureFile()
	remaining := slices.Delete(slices.Clone(lines), latest, latest+1) // earlier delays at the same point stay in force
	return s.resumeAfterUndo(remaining, stepAfter, isFromFile(lines[latest]))
}

// undoStep takes back the user's step to p, and all steps since. It reports whether the run follows the script again.
func (s *Session) undoStep(p *timeline.Point) bool {
	// In simulated time, the user's action may begin with a wait that brings the clocks up to date.
	first := p
	previous := p.Parent
	isUsersWait := previous.Choice.Verb == engine.Wait && previous.Timing.Timed() && s.Inputs.AuthorOf(previous) == whatif.User
	if isUsersWait {
		first = previous
	}

	// Messages that were delayed before the step stay delayed, and requests stay queued, except the one that it made.
	remaining := s.Inputs.PendingBefore(first).Lines
	for _, e := range dequeue(s.Inputs.QueuedBefore(first), p.Choice) {
		remaining = recfile.AddInput(remaining, e)
	}

	if s.rewindBefore(first) {
		return s.resumeAfterUndo(withoutFileInputs(remaining), first, false)
	}
	return s.resumeAfterUndo(remaining, first, s.IsScripted(first))
}

// dequeue returns the inputs that remove a call from a queue, if it is there.
func dequeue(queue []whatif.Request, call engine.Choice) (inputs []script.Entry) {
	i := slices.IndexFunc(queue, func(r whatif.Request) bool { return r.Choice == call })
	if i < 0 {
		return nil
	}

	for range queue[i:] {
		inputs = append(inputs, recfile.Cancel(script.Queue))
	}
	for _, later := range queue[i+1:] {
		inputs = append(inputs, queueLine(later.Choice))
	}
	return inputs
}

// rewindBefore undoes the step to first, and moves the cursor to its parent. It reports whether the user had only repeated a
// step that the run keeps.
func (s *Session) rewindBefore(first *timeline.Point) (wasRepeated bool) {
	s.Journal.ensureFile() // the file is created at the user's first action, which in a reopened run may be this undo
	wasRepeated = s.History.Undo(first)
	s.Inputs.SetLatencyKey(first.Parent, first.Timing.Keyed) // the undo must not change the random latencies
	return wasRepeated
}

// resumeAfterUndo prepares the run to go on from the cursor. It rejoins the script if possible, and reports whether
// it did. remaining has the inputs at the cursor that were not undone, such as the delay of another message. undone
// is the first step taken back, or nil if the undo took back only a delay. wasInFile is set if the open file has what
// was undone, as a reopened recording does.
func (s *Session) resumeAfterUndo(remaining []script.Entry, undone *timeline.Point, wasInFile bool) (isBackOnScript bool) {
	at := s.Timeline.Cursor()
	remaining = slices.Clone(remaining)
	if s.Inputs.HasFaultInWhatIf(at) { // it makes its script's delays again, with the step that they precede
		remaining = slices.DeleteFunc(remaining, func(e script.Entry) bool { return !recfile.IsByUser(e) })
	}
	for i, e := range remaining {
		remaining[i] = s.withLatencyKey(e)
	}
	own := withoutFileInputs(remaining)

	// A what-if from the file has the script that its session followed. That script goes on, and not the file.
	hasRecordedScript := slices.ContainsFunc(recfile.OfKind(remaining, script.WhatIf), isFromFile)
	canRejoin := !wasInFile && !hasRecordedScript && !slices.ContainsFunc(own, isUsersDelay)
	if canRejoin && s.rejoinScript() {
		s.setInputs(at, slices.Concat(s.scriptInputsAt(at), recfile.OfKind(own, script.Queue)), false)
		return true
	}

	hasDelays := slices.ContainsFunc(remaining, isUsersDelay)
	if !hasDelays && !hasRecordedScript {
		remaining = recfile.WithoutKind(remaining, script.WhatIf)
	}
	s.setInputs(at, remaining, hasDelays || hasRecordedScript || (wasInFile && undone == nil))

	if undone != nil && !hasRecordedScript && s.needsSchedulerAfterUndo(undone) {
		s.HandToScheduler() // hand the run to the scheduler
	}
	return hasRecordedScript && !hasDelays && s.hasWhatIfStep()
}

// needsSchedulerAfterUndo reports whether the scheduler must choose the next step, now that the cursor is back before
// an undone step.
func (s *Session) needsSchedulerAfterUndo(undone *timeline.Point) bool {
	// After an earlier fault, the remaining steps of the script play on as a what-if, which needs no scheduler.
	if s.hasWhatIfStep() {
		return false
	}

	scriptWouldRepeatStep := s.IsScripted(undone) && !s.isWhatIf() // as in a reopened recording, which contains the user's faults

	// If the undone step was the first in simulated time, the running cluster would now stop.
	wasSimulating := undone.Timing.Timed()
	isSimulating := s.IsTimed()
	return scriptWouldRepeatStep || (wasSimulating && !isSimulating)
}

func (s *Session) lineEnd() *timeline.Point {
	line := s.Timeline.Line()
	return line[len(line)-1]
}

// rejoinScript makes the run follow the script again after an undo, and reports whether it could. It cannot if the
// script ends at the cursor, or if the user has left it here for simulated time.
func (s *Session) rejoinScript() bool {
	if s.simulationStartsAtCursor() || !s.History.RejoinFileLine() || !s.HasNextStop() {
		return false
	}
	s.InSandbox = false
	return true
}
