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
	at         *timeline.Point
	step, next *pace.Step // next is nil at the end
	edits      int        // how many the user had made on arrival
	isRetold   bool       // a later visit has replaced the text
}

// NoteVisit remembers on which visit a player has come to the cursor, until the cursor moves.
func (r *Run) NoteVisit(player *pace.Player) {
	switch step := player.Step(); {
	case !player.IsAtCursor():
		r.visit = visit{}
	case step != r.visit.step:
		r.visit = visit{at: r.Time.Cursor(), step: step, next: player.Schedule.Step(player.Position().Step + 1), edits: r.Edits()}

		// Comparing the texts first avoids planning the rest of a long schedule.
		isOfOtherVisit := func(e *script.Entry) bool {
			return e.Kind == script.Narrate && !slices.ContainsFunc(step.Text, func(own *script.Entry) bool { return own.Text == e.Text })
		}
		r.visit.isRetold = slices.ContainsFunc(r.Says(), isOfOtherVisit) && player.IsRetold()
	}
}

// NextOfVisit returns the step that the player which has come to the cursor shows next, or nil.
func (r *Run) NextOfVisit() *pace.Step {
	if r.visit.at != r.Time.Cursor() {
		return nil
	}
	return r.visit.next
}

// textOfVisit returns the script's text for the current visit to the cursor. An earlier visit asks no question again.
func (r *Run) textOfVisit() []*script.Entry {
	if r.visit.at != r.Time.Cursor() {
		r.visit = visit{}
	}

	v := r.visit
	if !v.isRetold || v.edits != r.Edits() || r.Asks() || r.DeviatesFromScriptAt(v.at) {
		return r.Says()
	}
	return slices.DeleteFunc(slices.Clone(v.step.Text), func(e *script.Entry) bool { return e == v.step.Announcement || e.Kind == script.Ask })
}
