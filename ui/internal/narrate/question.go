package narrate

import (
	"cmp"
	"hash/fnv"
	"slices"

	"synod/engine/script"
)

// FindOpenQuestion returns the first question in entries that has no answer in given, or nil.
func FindOpenQuestion(entries []*script.Entry, given map[*script.Entry]int) *script.Entry {
	for _, e := range entries {
		if e.Kind == script.Ask && given[e] == 0 {
			return e
		}
	}
	return nil
}

// ShuffleAnswers returns the display order of a question's answers, as indexes into question.Answers. It is
// a fixed shuffle per seed, so that students cannot memorise positions. Recordings and vote counts
// use the order in the file.
func ShuffleAnswers(seed string, question *script.Entry) []int {
	places := make([]uint64, len(question.Answers))
	order := make([]int, len(places))
	for i, a := range question.Answers {
		h := fnv.New64a()
		_, _ = h.Write([]byte(seed + "\x00" + question.Text + "\x00" + a.Text)) // never fails
		places[i], order[i] = h.Sum64(), i
	}
	slices.SortFunc(order, func(a, b int) int { return cmp.Compare(places[a], places[b]) })
	return order
}
