package runscreen

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/control/pace"
	"synod/ui/internal/file/recfile"
	"synod/ui/internal/screen/compare"
	"synod/ui/internal/screen/runview"
	"synod/ui/show"
)

// An audience sees no undone steps, so the letters of a run's branches would have gaps for it. It is told about
// endings instead: the ways in which the kept steps end, numbered in the order in which they were completed. An improvised
// what-if is no ending, and changes no number.

// lastKeptPoint returns the last point of b that is neither undone nor removed, or nil.
func lastKeptPoint(r *runview.Run, b *timeline.Branch) *timeline.Point {
	for _, p := range slices.Backward(b.Points) {
		if !r.Moments.IsHidden(p) {
			return p
		}
	}
	return nil
}

// listEndings returns the last point of each ending, or nil if the run has only one.
func listEndings(r *runview.Run) (endings []*timeline.Point) {
	isInLecture := func(p *timeline.Point) bool {
		return p != nil && !r.Moments.IsHidden(p) && !r.Inputs.HasFaultInWhatIf(p)
	}
	for _, b := range r.Time.Branches() {
		if p := lastKeptPoint(r, b); isInLecture(p) && !slices.ContainsFunc(p.Children(), isInLecture) {
			endings = append(endings, p)
		}
	}
	if len(endings) < 2 {
		return nil
	}

	// A schedule numbers the script's endings as it comes to their last steps. Those that the user has added follow.
	isInScript := func(p *timeline.Point) bool { return isInLecture(p) && r.IsScripted(p) }
	rank := func(end *timeline.Point) int {
		for !r.IsScripted(end) {
			end = end.Parent
		}
		if slices.ContainsFunc(end.Children(), isInScript) {
			return math.MaxInt
		}
		return r.Moments.FindFirstPass(end).Number
	}
	slices.SortStableFunc(endings, func(a, b *timeline.Point) int { return cmp.Compare(rank(a), rank(b)) })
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
	isJump := func(e script.Entry) bool { return e.Kind == script.Back }
	if !s.namesEndings() || r.IsInWhatIf() || (len(r.Time.Branches()) == 1 && !slices.ContainsFunc(r.Script.Entries, isJump)) {
		return ""
	}

	player := s.scheduled
	if player == nil && s.plan.showsClosing() {
		player = s.findScriptPlayer()
	}
	if player == nil {
		player = s.clicker.findLecturePlayer()
	}
	if player != nil && player.IsAtCursor() {
		return player.Schedule.NameEnding(player.Schedule.Endings(), player.Step().Point)
	}
	return pace.NameEnding(listEndings(r), r.Time.Cursor())
}

// switchBranch goes to the next or the previous branch. In a lecture, it passes over those that are no endings.
func (s *Screen) switchBranch(by int) tea.Cmd {
	r := s.run
	r.PicksBranches = true
	endings := listEndings(r)
	if endings == nil || !s.namesEndings() {
		return s.Notify(r.Branch(by))
	}

	current := slices.IndexFunc(endings, func(end *timeline.Point) bool { return end.On(r.Time.Line()) })
	if current < 0 { // from a what-if, go to the first ending or the last
		current = min(0, -by)
	}
	end := endings[(current+by+len(endings))%len(endings)]

	r.Visit(end.Branch)
	r.Seek(end.Step) // the rest of that branch may be undone
	return s.Notify("")
}

// findBothEndings returns the endings of a presented recording that has exactly two, with the points of the run's own
// timeline, and the index of the one at the cursor. The index is -1 if there are none, or the cursor is at neither.
func (c *clicker) findBothEndings() (both [2]pace.Ending, own int) {
	r, player := c.run, c.findLecturePlayer()
	if player == nil || r.FollowsScenario() || r.Script.Head.Lesson.ID != "" || r.Script.Head.Lesson.Goal != "" {
		return both, -1
	}
	both, ok := player.Schedule.TwoEndings()
	if !ok {
		return both, -1
	}

	for i := range both {
		both[i].Last = recfile.PointLike(r.Time.Start(), both[i].Last)
		if both[i].Last == nil {
			return both, -1
		}
	}
	return both, slices.IndexFunc(both[:], func(e pace.Ending) bool { return e.Last == r.Time.Cursor() })
}

// showBothEndings closes a lecture with its two endings side by side. The cursor must be at one of them.
func (s *Screen) showBothEndings() tea.Cmd {
	both, own := s.clicker.findBothEndings()
	other, err := s.run.Beside(both[1-own].Last.ID(), s.config.Env.Protocols)
	if err != nil {
		return s.Notify(show.Clean(err.Error()))
	}

	var sides [2]compare.Ending
	for i, ending := range both {
		sides[i].Title = fmt.Sprintf("ending %d", i+1)
		if ending.Chapter != "" {
			sides[i].Title += ": " + ending.Chapter
		}
		sides[i].Note = show.Clean(strings.ReplaceAll(ending.Note, "\n", " "))
	}

	return s.afterWalk("Comparing", func(p *timeline.Point) { other.Pairs.At(p) }, func() {
		s.showComparison(compare.NewEndings(s, other, sides, own), other.Words)
		s.Notify("")
	})
}

// showsBothEndings reports whether the screen has the page that showBothEndings opens.
func (s *Screen) showsBothEndings() bool {
	comparison, ok := s.mode.(*compare.Comparison)
	return ok && comparison.EndingTitles() != nil
}

// suggestOtherEnding returns the branch of an ending that is not on the screen, or "" outside a lecture.
func (s *Screen) suggestOtherEnding() string {
	for _, end := range listEndings(s.run) {
		if s.namesEndings() && !end.On(s.run.Time.Line()) {
			return end.Branch.Name
		}
	}
	return ""
}
