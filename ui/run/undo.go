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

// LastIntervention returns the user's last fault or request on the way to the cursor. Its Fault is a
// restart or a heal only if the user has broken nothing.
func (s *Session) LastIntervention() whatif.Intervention { return s.Inputs.Last(s.Time) }

// Undo takes back the LastIntervention. The cursor returns to the step before it, from where the
// script or the scheduler goes on. The undone steps stay in the tree and in the recording.
func (s *Session) Undo() string {
	last, at := s.LastIntervention(), s.Time.Cursor()
	if last.Noun == "" {
		return msgNothingToUndo
	}
	defer s.refresh()

	var what string
	var undone *timeline.Point // the first step that is taken back, if any
	switch {
	case last.IsDelay():
		what = whatif.DescribeDelay(last.Fault.State(), last.Delay)
		undone = last.Carrier // the first step after the delay, or nil
	case last.Point != nil:
		what = whatif.Describe(last.Point.Parent.State(), last.Point.Choice)
		undone = s.includeClockWait(last.Point)
	default: // a request that is still queued
		request := s.Inputs.Queued[len(s.Inputs.Queued)-1].Choice
		s.Inputs.Queued = s.Inputs.Queued[:len(s.Inputs.Queued)-1]
		return fmt.Sprintf(msgUndone, show.Clean(whatif.Describe(at.World, request)))
	}

	// Other delays at the same point stay in force.
	pending := s.Inputs.PendingAt(at)
	if undone != nil {
		pending = s.Inputs.PendingBefore(undone)
		s.leaveUndoneSteps(undone)
	}
	if last.IsDelay() {
		pending.Delays = pending.Delays[:len(pending.Delays)-1]
	}

	if s.resumeBaseline(pending, undone) {
		return fmt.Sprintf(msgUndoneScript, show.Clean(what))
	}
	return fmt.Sprintf(msgUndone, show.Clean(what))
}

// includeClockWait returns the step before p if that only brought the clocks up to date for it, and else p.
func (s *Session) includeClockWait(p *timeline.Point) *timeline.Point {
	wait := p.Parent
	if wait.Choice.Verb == engine.Wait && wait.Timing.Timed() && s.Inputs.AuthorOf(wait) == whatif.User {
		return wait
	}
	return p
}

// leaveUndoneSteps ends the current line before a step, and records the rest of it as undone.
func (s *Session) leaveUndoneSteps(first *timeline.Point) {
	s.Record.createFile()
	s.Record.Move(s.lineEnd()) // an undo applies to the branch that the recording comes back from
	s.Time.Jump(first.Parent)
	s.recordUndo()
}

// resumeBaseline decides how the run goes on from the cursor after an undo, and reports whether it follows the
// script. pending has the delays that remain. undone is the first step taken back, or nil if there was only a delay.
func (s *Session) resumeBaseline(pending whatif.Pending, undone *timeline.Point) bool {
	at := s.Time.Cursor()
	pending.LeavesScript = len(pending.Delays) > 0
	if !pending.LeavesScript {
		// Only the random latencies are kept, so that the run is the one that a comparison has shown.
		pending = whatif.Pending{Keyed: pending.Keyed}
	}
	s.setPending(at, pending)

	if !pending.LeavesScript && s.rejoinScript(undone) {
		return true
	}
	if undone == nil || (s.hasWhatIfStep() && !s.AtScript()) {
		return false // the run goes on as before, or with the what-if of an earlier fault
	}

	// The scheduler takes over in two cases: if the script would only repeat the undone fault, and if the undo has
	// removed the first step in simulated time, which would stop a running cluster.
	hasLeftSimulatedTime := undone.Timing.Timed() && !s.Timed()
	if s.IsScripted(undone) || hasLeftSimulatedTime {
		s.RunOn()
	}
	return false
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

// scriptedLineEnd returns the last point that the script has reached on its line through p.
func (s *Session) scriptedLineEnd(p *timeline.Point) *timeline.Point {
	if p.On(s.Player.At().Line()) {
		return s.Player.At()
	}

	// p is on a branch from which the script has gone back.
	for {
		i := slices.IndexFunc(p.Children(), s.IsScripted)
		if i < 0 {
			return p
		}
		p = p.Children()[i]
	}
}
