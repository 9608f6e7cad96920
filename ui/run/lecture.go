package run

import (
	"cmp"
	"errors"

	"synod/engine/script"
)

// Attend follows a presenter whose recording is this session's script. It plays the rest of the
// script and moves the cursor to point at, on the line that ends at point end; both are IDs in the
// recording. alike reports whether the point has the same ID here, which the user's own branches
// can prevent. The error says why the point was not reached.
func (s *Session) Attend(at, end string) (alike bool, err error) {
	s.Free = false
	msg := ""
	for s.Player.Upcoming() != nil {
		msg = cmp.Or(msg, s.playEntry())
	}
	to, last := s.Player.Find(at), s.Player.Find(end)
	if to == nil {
		s.Home()
		return false, errors.New(msg)
	}
	if last != nil {
		s.Time.Jump(last)
		s.Time.EndAtCursor() // the presenter may have left later steps for the script
	}
	s.Jump(to)
	return to.ID() == at, nil
}

// Attends reports whether the cursor is at the recording's point at, and that point has the same ID
// here. Reaching the same state on the user's own branch does not count.
func (s *Session) Attends(at string) bool {
	p := s.Player.Find(at)
	return p == s.Time.Cursor() && p.ID() == at
}

// Questions returns the questions that the script has reached, in order.
func (s *Session) Questions() []*script.Entry { return s.questions }

// Settle closes question q, if it is still open, with the answer (from 1) that the presenter
// revealed.
func (s *Session) Settle(q *script.Entry, answer int) {
	if s.Answers[q] == 0 && answer > 0 && answer <= len(q.Answers) {
		s.Answers[q] = answer
		delete(s.Tried, q)
	}
}
