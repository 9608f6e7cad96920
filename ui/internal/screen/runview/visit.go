package runview

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/control/pace"
)

// visit is one of the times that a script comes to a point. The session keeps only the text of the latest one that it
// has played, but a player can return to an earlier one.
type visit struct {
	at       *timeline.Point
	schedule *pace.Schedule // nil if only an edit has settled the visit
	index    int            // of the visit's step in the schedule
	edits    int            // how many the user had made on arrival
	isRetold bool           // a later visit has replaced the text
}

// NoteVisit remembers on which visit a player has come to the cursor, until the cursor moves.
func (r *Run) NoteVisit(player *pace.Player) {
	switch step, index := player.Step(), player.Position().Step; {
	case !player.IsAtCursor():
		r.visit = visit{}
	case player.Schedule != r.visit.schedule || index != r.visit.index:
		r.visit = visit{at: r.Time.Cursor(), schedule: player.Schedule, index: index, edits: r.Edits()}

		// Comparing the texts first avoids planning the rest of a long schedule.
		isOfOtherVisit := func(e *script.Entry) bool {
			return e.Kind == script.Narrate && !slices.ContainsFunc(step.Text, func(own *script.Entry) bool { return own.Text == e.Text })
		}
		r.visit.isRetold = slices.ContainsFunc(r.Says(), isOfOtherVisit) && player.IsRetold()
	}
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

// textOfVisit returns the script's text for the current visit to the cursor. An earlier visit asks no question again.
func (r *Run) textOfVisit() []*script.Entry {
	if !r.KnowsVisit() {
		r.visit = visit{}
	}

	v := r.visit
	if !v.isRetold || v.edits != r.Edits() || r.Asks() || r.DeviatesFromScriptAt(v.at) {
		return r.Says()
	}

	step := v.schedule.Step(v.index)
	return slices.DeleteFunc(slices.Clone(step.Text), func(e *script.Entry) bool { return e == step.Announcement || e.Kind == script.Ask })
}
