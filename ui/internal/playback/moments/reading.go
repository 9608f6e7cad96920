package moments

import "synod/engine/timeline"

// Reading is the user's place in a script that has been played ahead of them, as it is for an edit.
type Reading struct {
	Passes   []*Pass // those of an author's script that end in a rewind, in order
	ToReread []*Pass // those that the user has yet to finish reading again

	// ResumedEnd is the end of a line that was selected only so that the endings come in their order, and FinalEnd that of
	// the line which it has replaced. Both are nil once the user has chosen a line.
	ResumedEnd, FinalEnd *timeline.Point
}

// RereadPass returns the pass that the user is reading again, or nil. Choosing another line of t leaves that pass.
func (r *Reading) RereadPass(t *timeline.Timeline) *Pass {
	if len(r.ToReread) == 0 || r.ToReread[0].End != endOfLine(t) {
		return nil
	}
	return r.ToReread[0]
}

// ReplacedEnd returns FinalEnd if t is on the resumed line, and otherwise nil.
func (r *Reading) ReplacedEnd(t *timeline.Timeline) *timeline.Point {
	if r.ResumedEnd != endOfLine(t) {
		return nil
	}
	return r.FinalEnd
}

// ForgetResumed is called when the user chooses a line.
func (r *Reading) ForgetResumed() { r.ResumedEnd, r.FinalEnd = nil, nil }
