package session

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
)

// numberKeys is how many choices have a key at a time. Further ones are on later pages.
const numberKeys = 9

// NumberChoices returns the choices at the cursor, indexed by their numbers in the menu. An unused number has the zero
// Choice. A choice keeps its number for as long as it is offered. New choices get the lowest unused numbers, in the
// given order.
func (r *Reader) NumberChoices(withFaults bool, order func(*engine.World, []engine.Choice) []engine.Choice) (menu []engine.Choice) {
	if len(r.Choices(withFaults)) == 0 {
		return nil
	}

	// No numbering is stored. It is rebuilt from every menu that the student has seen, so it survives an undo.
	for _, p := range r.Run.Lesson.decisionPoints() {
		w := p.State()
		offered := order(w, r.choicesIn(w, withFaults))
		menu = nextMenu(menu, offered, w)
	}
	return menu
}

// nextMenu returns the choices offered in state w, indexed by their numbers. Those in the previous menu keep theirs.
func nextMenu(previous, offered []engine.Choice, w *engine.World) []engine.Choice {
	// A message that is no longer offered may still be drawn. If its number were reused at once, the user might
	// take another step by mistake.
	reserved := stillInFlight(w, previous)
	withReserved := renumber(previous, append(reserved, offered...))

	// The reserved numbers become gaps, which the following menu may fill.
	return keepOffered(withReserved, offered)
}

// decisionPoints returns the points of the exercise at which the student has picked a step, oldest first, followed
// by the cursor.
func (l *Lesson) decisionPoints() []*timeline.Point {
	start := l.exercise.set.Start()
	p := l.session.Timeline.Cursor()

	points := []*timeline.Point{p}
	for p.Step > start.Step {
		lastPickedStep := l.decisionBehind(p)
		p = lastPickedStep.Parent
		points = append(points, p)
	}
	slices.Reverse(points)
	return points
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

// renumber assigns menu slots to the offered choices, given the slots of the earlier menu. A menu has pages of
// numberKeys slots, one for each digit key. A choice that is still offered keeps its key, on the first page where
// that key is free. Unused slots hold the zero Choice.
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
