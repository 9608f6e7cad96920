package runscreen

import (
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/run"
)

// findMatch goes to the next (by = 1) or the previous (by = -1) step with the text that the user is looking
// for, in the background if it is far away. It also searches the part of the script that has not been played yet.
func (c *commands) findMatch(by int) tea.Cmd {
	const stepsPerCall = 25
	r := c.run
	search := &textSearch{run: r.Session, line: r.Time.Line(), from: r.Time.Cursor().Step, by: by}

	// A second player searches the rest of the script, so that the run itself moves only if there is a match.
	mayPlayAhead := !c.plan.layers.readOnly && !c.config.Follower.HasStarted() && !r.Quizzing
	scriptContinuesLine := r.Coming() != nil && r.Player.At().On(search.line)
	if mayPlayAhead && scriptContinuesLine {
		search.ahead = script.NewPlayer(r.Script, r.Time.Start().State())
	}

	return c.startTask(task{
		advance: func() (status string, done bool) {
			for i := 0; i < stepsPerCall && !done; i++ {
				status, done = search.advance()
			}
			return status, done
		},
		progress: func() string { return fmt.Sprintf(msgWalking, "Searching", search.searched, len(search.line)) },
	})
}

// textSearch goes once round a run.
type textSearch struct {
	run      *run.Session
	line     []*timeline.Point
	from, by int
	searched int // points of line

	// ahead plays the script on a timeline of its own, so that a search without a match changes nothing. It
	// is nil once there is nothing more to find there.
	ahead       *script.Player
	hasCaughtUp bool // ahead has reached the run's own place in the script
	moves       int  // how far ahead it is since then
	isFound     bool // the match is that many moves ahead
}

// advance does one unit of the search. It looks at the steps that have been played and, on passing the last
// of them, at the rest of the script. After a match there, each call plays one step towards it.
func (s *textSearch) advance() (status string, done bool) {
	hasSearchedAll := s.searched == len(s.line)
	isAboutToWrap := s.by > 0 && s.from+s.searched == len(s.line)-1

	switch {
	case s.isFound: // the match is s.moves ahead of where the script has stopped
		s.run.Jump(s.run.Player.At())
		s.run.Follow()
		s.moves--
		return "", s.moves == 0
	case (hasSearchedAll || isAboutToWrap) && s.ahead != nil:
		s.lookAhead()
		return "", false
	case hasSearchedAll:
		return msgNoMatch, true
	}

	s.searched++
	p := s.line[(s.from+s.by*s.searched+len(s.line))%len(s.line)] // wraps around in both directions
	if !showsQuery(s.run, p) {
		return "", false
	}
	s.run.Seek(p.Step)
	return "", true
}

// lookAhead searches one more entry of the script. s.ahead replays the script from its start, so entries count
// only once it has caught up with the run. From then on, it counts the moves that the run needs to reach a match.
func (s *textSearch) lookAhead() {
	next := s.ahead.Upcoming()
	s.hasCaughtUp = s.hasCaughtUp || next == s.run.Player.Upcoming()

	event, ok := s.ahead.Next()
	if !ok || s.isStudentsTurn(event) {
		s.ahead = nil
		return
	}
	if !s.hasCaughtUp {
		return
	}

	if next.Moves() {
		s.moves++
	}
	switch next.Kind {
	case script.Choose:
		s.isFound = event.Err == nil && s.run.Matches(event.Point)
	case script.Narrate, script.Ask, script.Chapter, script.Evidence, script.Mark:
		isAtUnplayedStep := s.moves > 0
		s.isFound = isAtUnplayedStep && containsQuery(s.run, next.Text)
	}
}

// isStudentsTurn reports whether a lesson waits for the student at an entry: at an unanswered question, at a
// search that the student has yet to run, or at the start of the exercise. What follows must not be given away.
func (s *textSearch) isStudentsTurn(event script.Event) bool {
	lesson := &s.run.Script.Head.Lesson
	isLesson := lesson.ID != ""
	isBehindStudent := !s.hasCaughtUp && event.Point.Step != s.run.Player.At().Step
	if !isLesson || isBehindStudent {
		return false
	}

	switch e := event.Entry; e.Kind {
	case script.Ask:
		return s.run.Answers[e] == 0
	case script.Try:
		return s.run.Trials[e] == ""
	case script.Mark:
		return e.Text == lesson.Begins
	}
	return false
}

// showsQuery reports whether the text that the user is looking for is in the description of a step, or in the
// caption of a key moment at that step. If the user took the step, the caption may be reworded to say "you",
// so that wording is searched too.
func showsQuery(r *run.Session, p *timeline.Point) bool {
	if m := r.Moments.At(p); m != nil && m.Step == p.Step {
		isOwn := !r.IsScripted(p)
		if containsQuery(r, m.Headline+" "+m.Reason) || (isOwn && containsQuery(r, m.ForInjector().Headline)) {
			return true
		}
	}
	return r.Matches(p)
}

func containsQuery(r *run.Session, text string) bool {
	return strings.Contains(strings.ToLower(text), strings.ToLower(r.Found))
}
