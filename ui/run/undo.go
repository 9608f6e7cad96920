package run

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
	"synod/ui/internal/playback/whatif"
	"synod/ui/show"
)

const (
	msgNothingToUndo = "Nothing to undo: no fault or request of yours leads to this step."
	msgUndone        = "Undone: %s."
	msgUndoneScript  = "Undone: %s. You are back on the script."
)

// LastIntervention returns the user's last fault, repair or request on the way to the cursor. After a crash and a
// restart, for example, it returns the restart.
func (s *Session) LastIntervention() whatif.Intervention { return s.Inputs.Last(s.Time) }

// Undo takes back the user's last intervention, and returns a message that describes it. There are three kinds: a
// delayed message, a step such as a crash or a request, and a request that is still queued. The cursor returns to the
// point before the intervention, from where the script or the scheduler goes on. The undone steps stay in the tree and
// in the recording.
func (s *Session) Undo() string {
	last := s.LastIntervention()
	if kind := last.Noun; kind == "" { // otherwise a word such as "drop" or "request"
		return msgNothingToUndo
	}
	defer s.refresh()

	var description string
	var isBackOnScript bool
	switch {
	case last.IsDelay():
		// A delay takes no step of its own. It happens at one point, and is stored in the next step, if any.
		delayedAt := last.Fault
		description = whatif.DescribeDelay(delayedAt.State(), last.Delay)
		isBackOnScript = s.undoDelay(last.StepAfterDelay)
	case last.Point != nil: // a fault or a request that has taken a step
		description = whatif.Describe(last.Point.Parent.State(), last.Point.Choice)
		isBackOnScript = s.undoStep(last.Point)
	default: // a request that still waits for its busy client
		request := s.popQueuedRequest()
		description = whatif.Describe(s.Time.Cursor().World, request)
	}

	if isBackOnScript {
		return fmt.Sprintf(msgUndoneScript, show.Clean(description))
	}
	return fmt.Sprintf(msgUndone, show.Clean(description))
}

// undoDelay takes back the user's latest delay of a message, which must exist, and all steps since. stepAfter is the
// first of those steps, or nil if there is none. It reports whether the run follows the script again.
func (s *Session) undoDelay(stepAfter *timeline.Point) bool {
	// A delay is not a step. It is stored at the cursor until the next step is taken, and from then on with that step.
	pending := s.Inputs.PendingAt(s.Time.Cursor())
	if stepAfter != nil {
		pending = s.Inputs.PendingBefore(stepAfter)
		s.rewindBefore(stepAfter)
	}

	pending.Delays = pending.Delays[:len(pending.Delays)-1] // earlier delays at the same point stay in force
	return s.resumeAfterUndo(pending, stepAfter)
}

// popQueuedRequest removes and returns the most recent of the requests that wait for a busy client.
func (s *Session) popQueuedRequest() engine.Choice {
	last := len(s.Inputs.Queued) - 1
	request := s.Inputs.Queued[last].Choice
	s.Inputs.Queued = s.Inputs.Queued[:last]
	return request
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

	pending := s.Inputs.PendingBefore(first) // messages that were delayed before the step stay delayed
	s.rewindBefore(first)
	return s.resumeAfterUndo(pending, first)
}

// rewindBefore moves the cursor to the parent of first, and records first and all later steps as undone.
func (s *Session) rewindBefore(first *timeline.Point) {
	s.Record.ensureFile() // the file is created at the user's first action, which in a reopened run may be this undo

	// An undo is recorded as a jump back from the tip of the undone branch, followed by a comment.
	s.Record.Move(s.lineEnd())
	s.Time.Jump(first.Parent)
	s.recordUndo()
}

// resumeAfterUndo prepares the run to go on from the cursor. It rejoins the script if possible, and reports whether
// it did. remaining has the user's actions at the cursor that were not undone, such as delaying another message.
// undone is the first step taken back, or nil if the undo took back only a delay.
func (s *Session) resumeAfterUndo(remaining whatif.Pending, undone *timeline.Point) (isBackOnScript bool) {
	s.keepRemainingActions(remaining)

	hasDelayedMessages := len(remaining.Delays) > 0 // the script does not expect them
	if !hasDelayedMessages && s.rejoinScript(undone) {
		return true
	}

	if undone != nil && s.needsSchedulerAfterUndo(undone) {
		s.RunOn() // hand the run to the scheduler
	}
	return false
}

// keepRemainingActions stores the user's actions at the cursor that an undo has left in force. While a message stays
// delayed, the run stays off the script.
func (s *Session) keepRemainingActions(remaining whatif.Pending) {
	at := s.Time.Cursor()
	if len(remaining.Delays) > 0 {
		remaining.LeavesScript = true
		s.setPending(at, remaining)
		return
	}

	// No action is left. Only the key that selects the random latencies is kept, so that the undo does not change them.
	s.setPending(at, whatif.Pending{LatencyKey: remaining.LatencyKey})
}

// needsSchedulerAfterUndo reports whether the scheduler must choose the next step, now that the cursor is back before
// an undone step.
func (s *Session) needsSchedulerAfterUndo(undone *timeline.Point) bool {
	// After an earlier fault, the remaining steps of the script play on as a what-if, which needs no scheduler. The
	// what-if gets its turn only if the open script has no entry to play at the cursor.
	whatIfMovesNext := s.hasWhatIfStep() && !s.AtScript()
	if whatIfMovesNext {
		return false
	}

	scriptWouldRepeatStep := s.IsScripted(undone) // as in a reopened recording, which contains the user's faults

	// If the undone step was the first in simulated time, the running cluster would now stop.
	wasSimulating := undone.Timing.Timed()
	isSimulating := s.Timed()
	return scriptWouldRepeatStep || (wasSimulating && !isSimulating)
}

func (s *Session) lineEnd() *timeline.Point {
	line := s.Time.Line()
	return line[len(line)-1]
}

// recordUndo ends the current line at the cursor, also in the recording.
func (s *Session) recordUndo() {
	s.Time.EndAtCursor()
	s.Record.Move(s.Time.Cursor())
	s.Record.addEntry(recfile.Undo())
}

// rejoinScript makes the run follow the script again after an undo, and reports whether it could. It cannot if the
// script ends at the cursor, if it has the undone step itself, or if the user has left it here for simulated time.
func (s *Session) rejoinScript(undone *timeline.Point) bool {
	at := s.Time.Cursor()
	scriptGoesOn := s.AtScript() || slices.ContainsFunc(at.Children(), s.IsScripted)
	if !scriptGoesOn || s.IsScripted(undone) || at == s.Inputs.RunsOnFrom {
		return false
	}

	s.selectLine(s.scriptedLineEnd(at))
	s.Time.Jump(at) // selectLine has moved the cursor

	s.Free = false
	s.Inputs.Follows = true
	return true
}

// scriptedLineEnd follows the script's steps from p, and returns the last one that has been played.
func (s *Session) scriptedLineEnd(p *timeline.Point) *timeline.Point {
	if p.On(s.Player.At().Line()) {
		return s.Player.At()
	}

	// p is on a branch that the script has left.
	for next := s.scriptedChild(p); next != nil; next = s.scriptedChild(p) {
		p = next
	}
	return p
}
