package run

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
)

// numberKeys is how many choices have a key at a time. Further ones are on later pages.
const numberKeys = 9

// Numbered returns Choices by their numbers, with a zero Choice for each number that is free. A choice keeps
// its number for as long as it is offered. New ones get the lowest free numbers, in the given order.
func (r *Reader) Numbered(faults bool, order func(*engine.World, []engine.Choice) []engine.Choice) (numbered []engine.Choice) {
	if len(r.Choices(faults)) == 0 {
		return nil
	}

	// No numbering is stored. It is derived from the student's decisions so far, so it survives an undo.
	start, at := r.Run.exercise.set.Start(), r.Run.Time.Cursor()
	decisions := []*timeline.Point{at}
	for at.Step > start.Step {
		at = r.Run.decisionBehind(at).Parent
		decisions = append(decisions, at)
	}

	for _, p := range slices.Backward(decisions) {
		w := p.State()
		offered := order(w, r.choicesIn(w, faults))

		// A message that no longer has an effect is still drawn. If its number passed straight to
		// another step, the user would take that step by mistake.
		numbered = renumber(numbered, append(stillInFlight(w, numbered), offered...))
		numbered = keepOffered(numbered, offered)
	}
	return numbered
}

// stillInFlight returns the choices whose message is in flight in w.
func stillInFlight(w *engine.World, choices []engine.Choice) (inFlight []engine.Choice) {
	for _, c := range choices {
		if !c.Verb.OfMessage() {
			continue
		}
		if _, err := w.Resolve(c); err == nil {
			inFlight = append(inFlight, c)
		}
	}
	return inFlight
}

// renumber returns the numbering of the offered choices that follows an earlier one. A choice moves to an
// earlier page if its key is free there.
func renumber(earlier, offered []engine.Choice) []engine.Choice {
	var free engine.Choice
	numbered := make([]engine.Choice, len(earlier)+len(offered))
	for i, c := range earlier {
		if !slices.Contains(offered, c) {
			continue
		}
		slot := i % numberKeys // the same key, on the first page
		for numbered[slot] != free {
			slot += numberKeys
		}
		numbered[slot] = c
	}

	// New choices fill the gaps.
	for _, c := range offered {
		if !slices.Contains(numbered, c) {
			numbered[slices.Index(numbered, free)] = c
		}
	}
	return numbered
}

// keepOffered frees the numbers of the choices that are not offered, and drops free numbers from the end.
func keepOffered(numbered, offered []engine.Choice) []engine.Choice {
	var free engine.Choice
	for i, c := range numbered {
		if !slices.Contains(offered, c) {
			numbered[i] = free
		}
	}

	for len(numbered) > 0 && numbered[len(numbered)-1] == free {
		numbered = numbered[:len(numbered)-1]
	}
	return numbered
}
