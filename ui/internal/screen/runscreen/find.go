package runscreen

import (
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
)

// findMatch goes to the next (direction = 1) or the previous (direction = -1) step that contains the text that
// the user is searching for. A long search continues in the background.
func (c *commands) findMatch(direction int) tea.Cmd {
	const stepsPerCall = 25
	search := c.newTextSearch(direction)

	return c.shared.startTask(task{
		advance: func() (status string, done bool) {
			for i := 0; i < stepsPerCall && !done; i++ {
				status, done = search.advance()
			}
			return status, done
		},
		progress: func() string { return fmt.Sprintf(msgWalking, "Searching", search.checked, len(search.played)) },
	})
}

// newTextSearch returns a search that starts at the cursor. It includes the unplayed rest of the script, except on
// a branch of the user's own, and where the user must not skip ahead: in the editor, in the audience of a live lecture,
// and in a quiz.
func (c *commands) newTextSearch(direction int) *textSearch {
	r := c.shared.run
	search := &textSearch{run: r.Session, played: r.Timeline.Line(), startStep: r.Timeline.Cursor().Step, direction: direction}

	isEditing := c.shared.plan.layers.readOnly
	maySkipAhead := !isEditing && !c.shared.config.Follower.HasStarted() && !r.Lesson.Quizzing
	if tour := r.History.Tour(r.History.View); maySkipAhead && r.NextUnrevealedMove() != nil && !r.History.IsLineOpen() {
		search.unplayed = &scriptSearch{run: r.Session, tour: tour, next: max(0, r.History.FindCursor(tour))}
	}
	return search
}

// textSearch looks for text in the steps of a run. It starts at the cursor and wraps around.
type textSearch struct {
	run       *session.Session
	played    []*timeline.Point // the steps of the current branch
	startStep int
	direction int // 1 or -1
	checked   int // how many of the played steps have been searched

	unplayed *scriptSearch // nil if the rest of the script is not to be searched, or has no match
}

// scriptSearch looks for text in the stops of a tour that have not been revealed.
type scriptSearch struct {
	run  *session.Session
	tour *rundoc.Tour
	next int // the index of the stop to check
}

// advance does a small part of the search, and reports whether the search is over.
func (s *textSearch) advance() (status string, done bool) {
	if s.isUnplayedPartNext() {
		isAtMatch := s.advanceInUnplayedPart()
		return "", isAtMatch
	}
	if s.checked == len(s.played) {
		return msgNoMatch, true
	}

	isAtMatch := s.checkNextPlayedStep()
	return "", isAtMatch
}

// isUnplayedPartNext reports whether it is time to search the unplayed rest of the script. A forward search does
// that before it wraps around to step 0. A backward search does it after all played steps.
func (s *textSearch) isUnplayedPartNext() bool {
	if s.unplayed == nil {
		return false
	}

	lastPlayedStep := len(s.played) - 1
	isAboutToWrap := s.direction > 0 && s.startStep+s.checked == lastPlayedStep
	hasCheckedAll := s.checked == len(s.played)
	return isAboutToWrap || hasCheckedAll
}

// checkNextPlayedStep reports whether the next step in the direction of the search matches. If so, it moves the
// cursor there.
func (s *textSearch) checkNextPlayedStep() bool {
	s.checked++
	step := s.startStep + s.direction*s.checked
	point := s.played[(step+len(s.played))%len(s.played)] // wraps around at both ends
	if !showsQuery(s.run, point) {
		return false
	}

	s.run.Seek(point.Step)
	return true
}

// advanceInUnplayedPart searches one more stop of the script. If that matches, it moves the cursor there, and reports true.
func (s *textSearch) advanceInUnplayedPart() (hasArrived bool) {
	search := s.unplayed
	if search.next == len(search.tour.Stops) {
		s.unplayed = nil
		return false
	}

	stop := search.tour.Stops[search.next]
	isMatch, mustStop := search.check(stop)
	if isMatch {
		s.run.GoToStop(search.tour, search.next)
	} else if mustStop {
		s.unplayed = nil
	}
	search.next++
	return isMatch
}

// check reports whether a stop that has not been revealed contains the search text, and whether a lesson waits for the student
// there. A search must go no further, or it would give the solution away.
func (s *scriptSearch) check(stop rundoc.Stop) (isMatch, mustStop bool) {
	isNew := !s.run.History.IsRevealed(stop.Visit)
	if isNew && stop.IsStep && s.run.Inquiry.MatchesText(stop.At) {
		return true, false
	}

	for _, ev := range stop.After {
		e := ev.Entry
		if s.isStudentsTurn(e) && (isNew || stop.At == s.run.LastRevealedPoint()) {
			return false, true
		}
		isShown := recfile.IsText(*e) || e.Kind == script.Evidence || e.Kind == script.Mark
		if isNew && isShown && containsQuery(s.run, e.Text) {
			return true, false
		}
	}
	return false, false
}

// isStudentsTurn reports whether a lesson waits for the student at an entry.
func (s *scriptSearch) isStudentsTurn(e *script.Entry) bool {
	lesson := &s.run.Script.Head.Lesson
	switch {
	case lesson.ID == "":
		return false
	case e.Kind == script.Ask: // a question, until it is answered
		return s.run.Lesson.Answers[e] == 0
	case e.Kind == script.Try: // a task for the model checker, until it has a result
		return s.run.Lesson.Trials[e] == ""
	}
	return e.Kind == script.Mark && e.Text == lesson.Begins
}

// showsQuery reports whether the text that the user is looking for is in the description of a step, or in the
// caption of a key moment at that step. If the user took the step, the caption may be reworded to say "you",
// so that wording is searched too.
func showsQuery(r *session.Session, p *timeline.Point) bool {
	if m := r.Moments.At(p); m != nil && m.Step == p.Step {
		isOwn := !r.IsScripted(p)
		if containsQuery(r, m.Headline+" "+m.Reason) || (isOwn && containsQuery(r, m.AsOwnFault().Headline)) {
			return true
		}
	}
	return r.Inquiry.MatchesText(p)
}

// containsQuery reports whether text contains the user's search query, r.Found, ignoring case.
func containsQuery(r *session.Session, text string) bool {
	return strings.Contains(strings.ToLower(text), strings.ToLower(r.Inquiry.SearchText))
}
