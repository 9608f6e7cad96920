package runview

import (
	"math"
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
)

// This file has what a clicker needs to know of a run that is an entry of a lecture.

// Extent returns the first and the last step that are presented. The last is math.MaxInt until it is known.
func (r *Run) Extent() (first, last int) {
	first, last = r.Trim()
	switch {
	case last > 0:
	case r.Coming() == nil:
		last = r.Player.At().Step
	default:
		last = math.MaxInt
	}
	return first, last
}

// EndsOnHistory reports whether the history sums the run up: it has one, its author has not chosen a view,
// and it does not end with an exercise.
func (r *Run) EndsOnHistory() bool {
	choosesView := func(e script.Entry) bool { return e.Kind == script.Show && e.Text == "network" }
	hasOwnView := r.ShowsGrid() || slices.ContainsFunc(r.Script.Entries, choosesView)
	return r.Histories() != nil && !hasOwnView && r.Script.Head.Lesson.Goal == "" && r.Time.Cursor().Step > 0
}

// ShowsSummary reports whether a summary slide replaces the step at the cursor. That happens by itself at the end
// of a demonstration. In other scripts the presenter opens the summary, which sets SummaryAt.
func (r *Run) ShowsSummary() bool {
	if r.Concluded() != nil {
		return true
	}

	isPausedAtSummary := r.SummaryAt == r.Time.Cursor() && !r.Running
	if !isPausedAtSummary {
		return false
	}

	// Delaying a message does not move the cursor, but it makes the summary out of date.
	hasDelayedHere := r.Inputs.PendingAt(r.SummaryAt).LeavesScript
	return !hasDelayedHere
}

// IsAtScriptedStep reports whether the cursor is at one of the script's steps, and not at a step added by the user.
func (r *Run) IsAtScriptedStep() bool { return r.Time.Cursor() == r.LastScriptedUpToCursor() }

// HasNoteOrQuestion reports whether the author has written something about the step at the cursor. A chapter
// heading after the step does not count, because it introduces the next step.
func (r *Run) HasNoteOrQuestion() bool {
	isAboutStep := func(e *script.Entry) bool { return e.Kind != script.Chapter }
	return slices.ContainsFunc(r.VisibleEntries(), isAboutStep) || r.HasDeferredQuestion()
}

// BeginsChapter reports whether the step at the cursor is the first of a chapter, and so shows its title.
func (r *Run) BeginsChapter() bool { return len(r.Titles()) > 0 }

// HasMoreScript reports whether the script has a next entry to play.
func (r *Run) HasMoreScript() bool { return r.Coming() != nil }

// DeviatesFromScriptAt reports whether the run differs from its script at p. Either the step to p is not the
// script's, or the user has delayed a message at p. A delay is a pending input, and adds no step.
func (r *Run) DeviatesFromScriptAt(p *timeline.Point) bool {
	return !r.IsScripted(p) || r.Inputs.PendingAt(p).LeavesScript
}
