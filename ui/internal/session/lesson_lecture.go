package session

import (
	"errors"

	"synod/engine/script"
)

// MoveToPresenter moves a student's session to the presenter's position in a live lecture. The session's script is the feed of that
// lecture. visit is the number of its moves up to the presenter's cursor, and end names the last point of their line. MoveToPresenter
// fails if the feed cannot be played that far.
func (l *Lesson) MoveToPresenter(visit int, end string) error {
	s := l.session
	s.InSandbox = false // leave the sandbox
	visits := s.History.Opened().Visits()
	s.History.Reveal(len(visits) - 1)
	if problem := s.Journal.takeProblem(); visit >= len(visits) || visits[visit].Move.Err != nil {
		s.refresh()
		return errors.New(problem)
	}

	s.returnToScriptAt(s.Timeline.Cursor())
	s.goToVisit(visit)
	if last := s.Timeline.Find(end); last != nil && s.Timeline.Cursor().LeadsTo(last) {
		s.History.SelectLineThrough(last)
	}
	s.refresh()
	return nil
}

// IsAtPresenter reports whether the cursor is at the point that the script has after so many moves.
func (l *Lesson) IsAtPresenter(visit int) bool {
	visits := l.session.History.Opened().Visits()
	return visit < len(visits) && visits[visit].At == l.session.Timeline.Cursor()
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
