package run

import (
	"slices"
	"strings"

	"synod/engine/timeline"
	"synod/ui/internal/playback/explain"
)

// Back moves the cursor one step back. The step is kept, so Forward returns to it.
func (s *Session) Back() string {
	if !s.Time.Back() {
		return msgAtStart
	}
	s.refresh()
	return ""
}

// Jump moves the cursor to any point of the tree.
func (s *Session) Jump(p *timeline.Point) {
	changesLine := !p.On(s.Time.Line())
	s.Time.Jump(p)
	if changesLine {
		s.selectKeptLine()
	}

	s.Inputs.Follows = s.IsScripted(p)

	s.cancelOverriddenRunOn()
	s.refresh()
}

// cancelOverriddenRunOn cancels RunOn's switch to simulated time if the user has since selected a branch with an
// untimed step at that point, such as a counterexample. Otherwise the scheduler would replace that step.
func (s *Session) cancelOverriddenRunOn() {
	switchPoint := s.Inputs.RunsOnFrom
	if switchPoint == nil {
		return
	}

	if next := successorOn(s.Time.Line(), switchPoint); next != nil && !next.Timing.Timed() {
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

// Seek moves the cursor to a step of the current line.
func (s *Session) Seek(step int) {
	s.Time.Seek(step)
	s.refresh()
}

// Branch moves to the branch that is by places after the current one, wrapping around.
func (s *Session) Branch(by int) string {
	all := s.Time.Branches()
	n := len(all)
	if n == 1 && all[0].Tip().On(s.Time.Line()) { // after an undo, even a single branch has steps to return to
		return msgOneBranch
	}

	offset := (slices.Index(all, s.Time.CurrentBranch()) + by) % n // may be negative
	to := all[(offset+n)%n]
	s.Visit(to)
	return s.describeBranch(to)
}

// Visit makes the run to the tip of branch b the current one. The cursor goes to where it last was in
// that run, or else to the tip.
func (s *Session) Visit(b *timeline.Branch) {
	if b.Tip().On(s.Time.Line()) {
		return
	}
	s.lastVisited[s.Time.CurrentBranch()] = s.Time.Cursor()
	s.Jump(b.Tip())
	s.Inputs.Follows = false // the script may be about to leave this branch
	if last := s.lastVisited[b]; last != nil {
		s.Seek(last.Step)
	}
}

// Keeps returns the reason why branch b must not be pruned, or "" if it may be.
func (s *Session) Keeps(b *timeline.Branch) string {
	if b.Fork == nil {
		return "Branch " + b.Name + " cannot be removed: all others start from it."
	}
	for _, g := range s.Time.With(b) {
		if slices.ContainsFunc(g.Points, func(p *timeline.Point) bool { return s.IsScripted(p) }) {
			return "Branch " + g.Name + " cannot be removed: it belongs to the script."
		}
	}
	return ""
}

// Prune removes branch b and its descendants from the tree. The recording has them as removed.
func (s *Session) Prune(b *timeline.Branch) string {
	s.Forget()
	gone := s.Time.With(b)
	if err := s.Time.Prune(b); err != nil {
		return err.Error()
	}
	s.recordRemoval(b)
	s.selectKeptLine()

	if q := s.Asked; q != nil && (slices.Contains(gone, q.at.Branch) || slices.Contains(gone, q.from.Branch)) {
		s.Asked = nil
	}
	for _, g := range gone {
		delete(s.lastVisited, g)
	}
	s.Inputs.Follows = s.IsScripted(s.Time.Cursor())
	s.refresh()
	return "Branch " + b.Name + " is removed. Replays and exports leave it out."
}

// findRun returns the run to the tip of the named branch or to the named point, or nil if there is
// neither.
func (s *Session) findRun(name string) []*timeline.Point {
	for _, b := range s.Time.Branches() {
		if b.Name == name {
			return b.Tip().Line()
		}
	}
	if p := s.Time.Find(name); p != nil {
		return p.Line()
	}
	return nil
}

// Matches reports whether the user's search text, s.Found, occurs in the narration, caption, description, choice
// or name of p.
func (s *Session) Matches(p *timeline.Point) bool {
	for _, e := range s.notes[p] {
		if s.containsQuery(e.Text) {
			return true
		}
	}

	moment, _ := explain.MomentAt(p)
	story := moment.Story(p)
	if story.Step == nil {
		return false
	}

	texts := []string{story.Caption(), story.Did, story.Why, story.Details, moment.Headline, moment.Mark, p.Choice.Line(), p.Name}
	for _, e := range story.Events {
		texts = append(texts, e.String())
	}
	return slices.ContainsFunc(texts, s.containsQuery)
}

func (s *Session) containsQuery(text string) bool {
	return strings.Contains(strings.ToLower(text), strings.ToLower(s.Found))
}
