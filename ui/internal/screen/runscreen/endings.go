package runscreen

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine/timeline"
	"synod/ui/internal/feature/export/story"
	"synod/ui/internal/narrate"
	"synod/ui/internal/screen/part/compare"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
)

// An audience sees no undone steps, so the letters of a run's branches would have gaps for it. It is told about
// endings instead: the ways in which the kept steps end, numbered in the order of their tour. An improvised
// what-if is no ending, and changes no number.

// listEndings returns the last point of each ending, or nil if the run has only one.
func listEndings(r *runview.Run) (endings []*timeline.Point) {
	endings = rundoc.WithoutWhatIfs(r.Endings(), r.Inputs.HasFaultInWhatIf)
	if len(endings) < 2 {
		return nil
	}
	return endings
}

// namesEndings reports whether the screen is for an audience. A built-in scenario explains its branches in its
// narration, and needs no names for them.
func (s *Screen) namesEndings() bool {
	return (s.IsPresenting() || s.plan.replayStep != nil || s.plan.showsClosing() || s.isExport) && !s.run.FollowsScenario()
}

// nameCurrentEnding returns the name of the ending at the cursor, or "" if the screen shows none.
func (s *Screen) nameCurrentEnding() string {
	r := s.run
	if !s.namesEndings() || r.IsInWhatIf() || (r.History.IsLineOpen() && len(r.Timeline.Branches()) == 1) {
		return ""
	}

	tour := r.History.Tour(r.History.View)
	if s.scheduled != nil {
		tour = s.scheduled.Tour
	}
	if tour.Has(r.Timeline.Cursor()) && !r.History.IsLineOpen() {
		return tour.NameEnding(r.Timeline.Cursor())
	}
	return rundoc.NameEnding(listEndings(r), r.Timeline.Cursor())
}

// switchBranch goes to the next or the previous ending. In a lecture, it passes over the what-ifs.
func (s *Screen) switchBranch(by int) tea.Cmd {
	r := s.run
	if endings := listEndings(r); endings != nil && s.namesEndings() {
		r.CycleEndings(endings, by)
		return s.Notify("")
	}
	return s.Notify(r.CycleEndings(r.Endings(), by))
}

// findBothEndings returns the endings of a presented recording that has exactly two,
// and the index of the one at the cursor. The index is -1 if there are none, or the cursor is at neither.
func (c *clicker) findBothEndings() (both [2]pace.Ending, own int) {
	r, player := c.shared.run, c.findLecturePlayer()
	if player == nil || r.FollowsScenario() || r.Script.Head.Lesson.ID != "" || r.Script.Head.Lesson.Goal != "" {
		return both, -1
	}
	both, ok := player.Schedule.TwoEndings()
	if !ok {
		return both, -1
	}

	return both, slices.IndexFunc(both[:], func(e pace.Ending) bool { return e.Last == r.Timeline.Cursor() })
}

// showBothEndings closes a lecture with its two endings side by side. The cursor must be at one of them.
func (s *Screen) showBothEndings() tea.Cmd {
	both, _ := s.clicker.findBothEndings()
	var sides [2]compare.Ending
	for i, ending := range both {
		sides[i] = compare.Ending{Last: ending.Last.ID(), Title: ending.Title, Note: narrate.Clean(strings.ReplaceAll(ending.Note, "\n", " "))}
		sides[i].Outcome = story.DescribeOutcome(s.run.Session, ending.Last)
	}

	other, err := s.openOtherEnding(sides)
	if err != nil {
		return s.Notify(narrate.Clean(err.Error()))
	}
	return s.afterWalk("Comparing", func(p *timeline.Point) { other.Pairs.At(p) }, func() {
		s.showComparison(compare.NewEndings(s, other, sides), other.Selector)
		s.Notify("")
	})
}

// openOtherEnding returns the one of two endings that the cursor is not at.
func (s *Screen) openOtherEnding(both [2]compare.Ending) (*session.SecondRun, error) {
	other := both[0]
	if other.Last == s.run.Timeline.Cursor().ID() {
		other = both[1]
	}
	s.run.RevealRecording()
	return s.run.Inquiry.OpenNamed(other.Last, s.config.Env.Protocols)
}

// showsBothEndings reports whether the screen has the page that showBothEndings opens.
func (s *Screen) showsBothEndings() bool {
	comparison, ok := s.mode.(*compare.SideBySide)
	return ok && comparison.EndingTitles() != nil
}

// suggestOtherEnding returns the branch of an ending that is not on the screen, or "" outside a lecture.
func (s *Screen) suggestOtherEnding() string {
	for _, end := range listEndings(s.run) {
		if s.namesEndings() && !end.LeadsTo(s.run.History.LineEnd()) {
			return end.Branch.Name
		}
	}
	return ""
}
