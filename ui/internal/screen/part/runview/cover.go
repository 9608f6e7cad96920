package runview

import "synod/ui/internal/picture/pane"

// Cover returns what each new step hides at first, so that a class can be asked before it sees.
func (r *Run) Cover() pane.Cover { return r.cover }

// SetCover sets what each step hides from now on, including the current one.
func (r *Run) SetCover(parts pane.Cover) {
	r.cover, r.revealed, r.Lesson.MutesViolations = parts, 0, parts != 0
	r.updateCover()
}

// IsCovered reports whether part of the current step is still hidden.
func (r *Run) IsCovered() bool { return r.cover != 0 && r.View.Covered != 0 }

// RevealNext shows the next hidden part of the step and reports whether there was one. While the user selects a step,
// its preview replaces the caption, so it shows all parts.
func (r *Run) RevealNext() bool {
	next := r.View.Covered.Topmost()
	if next == 0 || (next == pane.CoverPreview && r.Lesson.Quizzing) {
		return false
	}
	r.revealed |= next
	if r.Browsing {
		r.revealed = pane.CoverAll
	}
	r.updateCover()
	return true
}

// updateCover computes what View hides: all of the cover at a new step, and the preview for as
// long as steps are to be predicted.
func (r *Run) updateCover() {
	at := r.Timeline.Cursor()
	if r.coveredAt != at {
		r.coveredAt, r.revealed = at, 0
	}
	v := &r.View
	v.Covered, v.Quiz = r.cover&^r.revealed, r.Lesson.Quizzing
	if at.Parent == nil {
		v.Covered &^= pane.CoverSentence // at the start that is the title
	}
	if r.Lesson.Quizzing {
		v.Covered |= pane.CoverPreview
	}
}
