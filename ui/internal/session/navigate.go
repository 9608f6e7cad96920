package session

import (
	"cmp"
	"slices"

	"synod/engine/timeline"
	"synod/ui/internal/session/action"
	"synod/ui/internal/session/rundoc"
)

// Back moves the cursor one step back. The step is kept, so Forward returns to it.
func (s *Session) Back() string {
	at := s.Timeline.Cursor()
	if at.Parent == nil {
		return msgAtStart
	}

	s.Seek(at.Step - 1)
	return ""
}

// Jump moves the cursor to any point of the tree. If the current line lacks it, the line through it becomes current.
func (s *Session) Jump(p *timeline.Point) { s.jumpTowards(p, p.Step) }

// jumpTowards is Jump, but stops at an earlier step.
func (s *Session) jumpTowards(p *timeline.Point, step int) {
	s.History.GoTowards(p, step)

	// The user may earlier have handed the run to the scheduler at some point of this branch. On passing that point
	// again, the scheduler would take over and replace the steps that the user has just selected.
	s.cancelConflictingSimulation()
	s.refresh()
}

// cancelConflictingSimulation cancels HandToScheduler's switch to simulated time if the user has since selected a branch with an
// untimed step at that point, such as a counterexample. Otherwise the scheduler would replace that step.
func (s *Session) cancelConflictingSimulation() {
	switchPoint := s.Inputs.RunsOnFrom
	if switchPoint == nil {
		return
	}

	if next := successorOn(s.Timeline.Line(), switchPoint); next != nil && !next.Timing.Timed() {
		s.Inputs.RunsOnFrom = nil
	}
}

// successorOn returns the point after p on a path from the root, or nil if p is not on the path or is its end.
func successorOn(path []*timeline.Point, p *timeline.Point) *timeline.Point {
	if !p.On(path[:len(path)-1]) {
		return nil
	}
	return path[p.Step+1]
}

// Seek moves the cursor to a step of the current line, as far as that has been revealed.
func (s *Session) Seek(step int) {
	s.History.Seek(min(step, len(s.Timeline.Line())-1))
	s.refresh()
}

// ReturnToVisit moves the cursor to a visit that it has been at.
func (s *Session) ReturnToVisit(v *rundoc.Visit) {
	if line := s.History.Line(); v.At.Step < len(line) && line[v.At.Step].ID == v.ID {
		s.History.Seek(v.At.Step)
	} else if s.History.Cursor().ID != v.ID {
		s.goToVisit(v.ID)
	}
	s.refresh()
}

// SeekAhead moves the cursor to a step of the current line, and reveals the script up to there.
func (s *Session) SeekAhead(step int) action.Result {
	return s.arrive(func() { s.History.Seek(step) })
}

// CycleEndings moves to the next (by = 1) or the previous (by = -1) of some endings. It returns a message that names the
// branch, or says that there is no other.
func (s *Session) CycleEndings(endings []*timeline.Point, by int) (msg string) {
	current := slices.IndexFunc(endings, func(end *timeline.Point) bool { return end.LeadsTo(s.History.LineEnd()) })
	if len(endings) == 1 && current == 0 {
		return msgOneBranch
	}
	if current < 0 { // go to the first ending or the last
		current = min(0, -by)
	}

	end := endings[(current+by+len(endings))%len(endings)]
	s.visitEnding(end)
	return s.NameBranch(end)
}

// Endings returns the last point of each kept ending: all those of a recording, and those of a scenario so far.
func (s *Session) Endings() []*timeline.Point {
	hidden := s.History.Unrevealed()
	s.revealRecording()
	if s.History.Unrevealed() != hidden { // every frame asks, and must keep the user's selection
		s.refresh()
	}
	return s.History.Endings()
}

// RevealRecording puts all steps of a recording on the timeline, with those that were undone.
func (s *Session) RevealRecording() {
	s.revealRecording()
	s.refresh()
}

// GoToBranch switches to branch b, and restores it if it was undone.
func (s *Session) GoToBranch(b *timeline.Branch) {
	if s.History.Doc().IsCut(b.Tip()) {
		s.Journal.ensureFile()
		s.History.Restore(b.Tip())
	}
	s.visitEnding(b.Tip())
}

// visitEnding selects the line to a point. The cursor returns to the step at which the user last left its branch, or else goes
// to that point.
func (s *Session) visitEnding(end *timeline.Point) {
	if end.On(s.Timeline.Line()) {
		return
	}

	last := cmp.Or(s.lastVisited[end.Branch], end)
	s.lastVisited[s.Timeline.CurrentBranch()] = s.Timeline.Cursor() // which may be the same, if an undone step continues it
	s.jumpTowards(end, min(last.Step, end.Step))
}
