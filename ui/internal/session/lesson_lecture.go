package session

import (
	"errors"

	"synod/engine/script"
	"synod/ui/internal/session/rundoc"
)

// MoveToPresenter moves a student's session to the presenter's position in a live lecture. The session's script is the feed of that
// lecture. ids are those of its visits that the presenter shows together, and end names the last point of their line. MoveToPresenter
// fails if the feed cannot be played that far.
func (l *Lesson) MoveToPresenter(ids []int, end string) error {
	s := l.session
	s.InSandbox = false // leave the sandbox
	visits := s.History.Opened().Visits()
	s.History.Reveal(len(visits) - 1)
	problem, shown := s.Journal.takeProblem(), l.findVisits(ids)
	if shown == nil {
		s.refresh()
		return errors.New(problem)
	}

	s.returnToScriptAt(s.Timeline.Cursor())
	s.goToVisit(shown[0].ID)
	if last := s.Timeline.Find(end); last != nil && s.Timeline.Cursor().LeadsTo(last) {
		s.History.SelectLineThrough(last)
		if step := s.Timeline.Cursor().Step; s.History.LineEnd() != last { // the feed goes on with a what-if that the presenter has left
			s.History.SelectLine(last)
			s.History.Seek(step)
		}
	}
	s.History.ShowTextOf(shown)
	s.refresh()
	return nil
}

// findVisits returns some visits of the script, or nil unless it has played them all.
func (l *Lesson) findVisits(ids []int) (found []*rundoc.Visit) {
	visits := l.session.History.Opened().Visits()
	for _, id := range ids {
		if id < 0 || id >= len(visits) || visits[id].Move.Err != nil {
			return nil
		}
		found = append(found, visits[id])
	}
	return found
}

// IsAtPresenter reports whether the cursor is at the point of some visits of the script.
func (l *Lesson) IsAtPresenter(ids []int) bool {
	shown := l.findVisits(ids)
	return shown != nil && shown[0].At == l.session.Timeline.Cursor()
}

// Questions returns the questions that the script has reached, in order.
func (l *Lesson) Questions() []*script.Entry { return l.questions }

// SettleQuestion closes question q, if it is still open, with the answer (from 1) that the presenter
// revealed.
func (l *Lesson) SettleQuestion(q *script.Entry, answer int) {
	if l.Answers[q] == 0 && answer > 0 && answer <= len(q.Answers) {
		l.Answers[q] = answer
		delete(l.WrongAnswers, q)
	}
}
