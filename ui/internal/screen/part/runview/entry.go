package runview

import (
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session/pace"
)

// This file has what a clicker needs to know of a run that is an entry of a lecture.

// EndsOnHistory reports whether the history sums the run up: it has one, its author has not chosen a view,
// and it does not end with an exercise.
func (r *Run) EndsOnHistory() bool {
	return r.Histories() != nil && r.ScriptedAlgorithm() == "" && pace.ClosesOnHistory(r.Session)
}

// ShowsSummary reports whether a summary slide replaces the step at the cursor. That happens by itself at the end
// of a demonstration. In other scripts the presenter opens the summary, which sets SummaryAt.
func (r *Run) ShowsSummary() bool {
	if r.Concluded() != nil {
		return true
	}

	isPausedAtSummary := r.SummaryAt == r.Timeline.Cursor() && !r.Running
	if !isPausedAtSummary {
		return false
	}

	// Delaying a message does not move the cursor, but it makes the summary out of date.
	hasDelayedHere := r.Inputs.PendingAt(r.SummaryAt).LeavesScript
	return !hasDelayedHere
}

// IsAtScriptedStep reports whether the cursor is at one of the script's steps, and not at a step added by the user.
func (r *Run) IsAtScriptedStep() bool { return r.Timeline.Cursor() == r.LastScriptedUpToCursor() }

// IsAtScriptsEnd reports whether the cursor is at the last stop of the script.
func (r *Run) IsAtScriptsEnd() bool {
	return r.History.IsAtEnding() && !r.HasNextStop() && r.NextUnrevealedMove() == nil
}

// nextMove returns the script's line for the next move, if that has not been revealed or is a jump. Otherwise it returns nil.
func (r *Run) nextMove() *script.Entry {
	switch next, ok := r.History.Next(); {
	case !r.IsScriptNext():
		return nil
	case !ok:
		return r.NextUnrevealedMove()
	case next.IsJump():
		return &script.Entry{Kind: script.Back, Text: next.At.ID()}
	default:
		return next.Move.Entry
	}
}

// IsLineScripted reports whether the user has added no step to the current line, and has not begun a what-if.
func (r *Run) IsLineScripted() bool {
	return !r.History.IsLineOpen() && !r.IsInWhatIf() && !r.IsTimed()
}

// ReopenQuestions forgets the answers to the script's questions.
func (r *Run) ReopenQuestions() {
	for _, q := range r.Lesson.Questions() {
		delete(r.Lesson.Answers, q)
		delete(r.Lesson.WrongAnswers, q)
		delete(r.Lesson.Skipped, q)
	}
	r.ViewVersion++
}

// DeviatesFromScriptAt reports whether the run differs from its script at p. Either the step to p is not the
// script's, or the user has delayed a message at p. A delay is a pending input, and adds no step.
func (r *Run) DeviatesFromScriptAt(p *timeline.Point) bool {
	return !r.IsScripted(p) || r.Inputs.PendingAt(p).LeavesScript
}

// IsOnScriptedCourse reports whether the cursor is at a step of the script, and the user has neither left it there nor
// undone a later step.
func (r *Run) IsOnScriptedCourse() bool {
	return !r.CanGoHome() && !r.DeviatesFromScriptAt(r.Timeline.Cursor()) && r.History.FollowsFile()
}

// announcement is a text that precedes the author's at a stop: the introduction of a recording, or the news of a jump.
type announcement struct {
	visit int
	from  *timeline.Point // nil for an introduction
	text  *script.Entry
}

// Introduce shows the introduction of a player's first step, if it has one, until the cursor moves.
func (r *Run) Introduce(player *pace.Player) {
	if text := player.Step().Announcement; player.Position().Step == 0 && player.IsAtCursor() && text != r.announced.text {
		r.announced, r.View.Page = announcement{visit: r.History.Cursor().ID, text: text}, 0
		r.ViewVersion++
	}
}

// DismissAnnouncement uncovers the text that an announcement may hide.
func (r *Run) DismissAnnouncement() { r.updateAnnouncement().text = nil }

// IsAnnouncing reports whether the text at the cursor begins with an announcement.
func (r *Run) IsAnnouncing() bool {
	return r.updateAnnouncement().text != nil && !r.DeviatesFromScriptAt(r.Timeline.Cursor())
}

func (r *Run) updateAnnouncement() *announcement {
	if stop := r.History.Cursor(); r.announced.visit != stop.ID || r.announced.from != stop.From {
		later := r.History.Line()[stop.At.Step+1:]
		r.announced = announcement{stop.ID, stop.From, pace.AnnounceJump(r.History.Doc(), stop, later)}
		if r.announced.text != nil {
			r.View.Page = 0
		}
	}
	return &r.announced
}

// textAtCursor returns the script's text at the cursor, after any announcement.
func (r *Run) textAtCursor() []*script.Entry {
	if !r.IsAnnouncing() {
		return r.Lesson.VisibleEntries()
	}
	return append([]*script.Entry{r.announced.text}, r.Lesson.VisibleEntries()...)
}
