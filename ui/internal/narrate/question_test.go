package narrate_test

import (
	"slices"
	"testing"

	"synod/presets"
	"synod/ui/internal/narrate"
)

// The correct answers are spread over all positions, for any seed.
func TestOrderShufflesAnswers(t *testing.T) {
	for _, seed := range []string{"", "one", "another"} {
		places := map[int]int{}
		all := 0
		for _, l := range presets.Course() {
			for _, q := range l.Questions() {
				order := narrate.ShuffleAnswers(seed, q)
				if again := narrate.ShuffleAnswers(seed, q); !slices.Equal(order, again) {
					t.Fatalf("%s: first %v, then %v", q.Text, order, again)
				}
				all++
				places[slices.IndexFunc(order, func(i int) bool { return q.Answers[i].Right })]++
			}
		}
		for place := range 3 {
			if n := places[place]; n < all/6 || n > all/2 {
				t.Errorf("seed %q: %d of %d correct answers are at position %d, want a sixth to a half", seed, n, all, place+1)
			}
		}
	}
}
