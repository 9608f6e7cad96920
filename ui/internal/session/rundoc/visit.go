package rundoc

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/storage/recfile"
)

// Visit is the start of a run, a step or a jump. It is immutable.
type Visit struct {
	ID     int             // its index in the Doc, which never changes
	At     *timeline.Point // where it leads
	Inputs []script.Entry  // the delays, requests and what-if that are in force for a step
	Move   script.Event    // zero for the start
	After  []script.Event  // all entries up to the next move, as the file has them

	// Author is who has caused a step. Unlike an entry's, it is zero only for the scheduler.
	Author script.Author

	IsStep   bool // it comes from the parent of its point
	IsOwn    bool
	InWhatIf bool // the user has left a script on the way here

	// A point is numbered by the ID of its first visit, so that a tour needs no map. The start is its own parent.
	point, parent int
}

// isFirst reports whether no earlier visit leads to the same point.
func (v *Visit) isFirst() bool { return v.point == v.ID }

// hides returns what the visit's jump does to the steps that it leaves.
func (v *Visit) hides() script.Hiding {
	if v.Move.Entry == nil || v.Move.Err != nil || v.Move.Skipped {
		return 0
	}
	return v.Move.Entry.Hides
}

// HasError reports whether the visit's move or one of its entries has failed.
func (v *Visit) HasError() bool {
	return v.Move.Err != nil || slices.ContainsFunc(v.After, func(ev script.Event) bool { return ev.Err != nil })
}

// Text returns the entries that the audience reads at the visit: narration, chapters, questions, searches and evidence.
func (v *Visit) Text() (text []*script.Entry) {
	for _, ev := range v.After {
		if isText(ev.Entry) {
			text = append(text, ev.Entry)
		}
	}
	return text
}

func isText(e *script.Entry) bool {
	return recfile.IsText(*e) || e.Kind == script.Evidence || e.Kind == script.Try
}

// Has reports whether the visit has an entry of one of some kinds.
func (v *Visit) Has(kinds ...script.EntryKind) bool {
	return slices.ContainsFunc(v.After, func(ev script.Event) bool { return slices.Contains(kinds, ev.Entry.Kind) })
}

// inputsAfter returns the inputs that are in force once the visit's entries have been played.
func (v *Visit) inputsAfter() (inputs []script.Entry) {
	for _, ev := range v.After {
		if recfile.IsInput(*ev.Entry) && ev.Err == nil && !ev.Skipped {
			inputs = recfile.AddInput(inputs, *ev.Entry)
		}
	}
	return inputs
}

// involvesUser reports whether a user has taken the step, or has delayed a message or queued a request before it.
func (v *Visit) involvesUser() bool {
	return v.Author == script.You || slices.ContainsFunc(v.Inputs, recfile.IsByUser)
}
