package runview

import (
	"synod/engine/timeline"
	"synod/ui/internal/control/pace"
)

// visit is the step of a schedule with which a player has come to a point.
type visit struct {
	at       *timeline.Point
	schedule *pace.Schedule
	index    int
}

// NoteVisit remembers on which visit a player has come to the cursor, until the cursor moves, and shows its text.
func (r *Run) NoteVisit(player *pace.Player) {
	r.visit = visit{}
	if player.IsAtCursor() {
		r.visit = visit{r.Time.Cursor(), player.Schedule, player.Position().Step}
		player.SelectText()
	}
}

// ForgetVisit lets the line alone decide which visits the screen shows, for a user who starts again.
func (r *Run) ForgetVisit() {
	r.visit = visit{}
	r.DismissAnnouncement()
	r.Moments.SelectPass(nil, r.Time)
}

// KnowsVisit reports whether it is settled which visit to the cursor the screen shows.
func (r *Run) KnowsVisit() bool { return r.visit.at == r.Time.Cursor() }

// CurrentVisit returns the schedule along which a player has come to the cursor, or nil, and the index of that step.
func (r *Run) CurrentVisit() (schedule *pace.Schedule, index int) {
	if !r.KnowsVisit() {
		return nil, 0
	}
	return r.visit.schedule, r.visit.index
}
