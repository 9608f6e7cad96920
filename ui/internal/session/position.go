package session

import (
	"slices"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/storage/userdata"
)

// Progress returns the number of the current card in the lesson, from 1, and the number of its cards.
// Routine steps do not count. The exercise is one card, and a counterexample belongs to the card
// that asked for it.
func (r *Reader) Progress() (at, of int) {
	if r.parent != nil {
		at, of = r.parent.Progress()
		if r.Card().Verdict != "" && r.parent.paragraphAfterTrial().Text != "" {
			at++
		}
		return at, of
	}
	for i := range r.scenes {
		scene := &r.scenes[i]
		if scene.length == 0 {
			scene.length = countCards(r.Lesson.Scenes[i].Script)
		}
		if i < r.Scene {
			at += scene.length
		}
		of += scene.length
	}
	first := r.scenes[r.Scene].first
	at += 1 + countStops(r.Cards()[first:max(first, r.CardIndex())])
	return at, of + 1 // the closing card
}

// countCards returns the number of cards that a student stops at in a scene.
func countCards(scene *script.Script) int {
	s, err := Open(scene, presets.Protocols())
	if err != nil {
		return 0
	}
	s.Begin()
	s.PlayFrom("")
	first := firstCard(s)
	s.PlayTo(AtEnd)
	if x := s.Lesson.exercise.set; x != nil {
		s.Jump(x.Start())
		for _, c := range scene.Head.Lesson.Solution {
			s.Take(c)
		}
		s.Lesson.IsJustSolved()
	}
	return countStops(s.Lesson.Cards()[first:])
}

func countStops(cards []Card) (n int) {
	for _, c := range cards {
		if !c.Routine {
			n++
		}
	}
	return n
}

// routineStart returns the index of the first of the routine cards that directly precede the current
// one, or else its own.
func (r *Reader) routineStart() int {
	row, from := r.Cards(), r.CardIndex()
	for from > r.firstIndex() && row[from-1].Routine {
		from--
	}
	return from
}

// firstIndex returns the index of the first card of the scene or counterexample.
func (r *Reader) firstIndex() int {
	if r.parent != nil {
		return r.foundFirst
	}
	return r.scenes[r.Scene].first
}

// previousStop returns the index of the last card before the current one that is not routine, or -1.
func (r *Reader) previousStop() int {
	if at := r.routineStart() - 1; at >= r.firstIndex() {
		return at
	}
	return -1
}

// isOfThisWording reports whether a place in the current scene has the numbers that the lesson gives
// its card today. The reader must be at the start of the scene.
func (r *Reader) isOfThisWording(to userdata.Place) bool {
	number, of := r.Progress()
	cards := r.Story().Cards
	if to.Card >= len(cards) {
		return to.Of == of && to.Seen >= number
	}
	for _, c := range cards[min(r.CardIndex(), to.Card):to.Card] {
		if !c.Routine {
			number++
		}
	}
	return to.Of == of && to.Seen == number
}

// nearestCard returns the index of the card of the current scene for a place that was saved in
// another wording of the lesson: the nearest one at the same step, or else simply the nearest.
func (r *Reader) nearestCard(to userdata.Place) int {
	cards := r.Story().Cards
	hasExercise := r.Run.Script.Head.Lesson.Goal != ""
	if to.Of == 0 || (hasExercise && to.Card >= len(cards)) { // in the exercise, or after it
		return max(to.Card, len(cards))
	}
	best := min(to.Card, len(cards)-1)
	isAtStep := func(i int) bool { return cards[i].Point.ID() == to.At }
	distance := func(i int) int { return max(i-to.Card, to.Card-i) }
	for i := range cards {
		if isAtStep(i) && (!isAtStep(best) || distance(i) < distance(best)) {
			best = i
		}
	}
	best = max(best, r.firstIndex())
	return best + max(0, slices.IndexFunc(cards[best:], func(c StoryCard) bool { return !c.Routine }))
}
