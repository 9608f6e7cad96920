package presets_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/presets"
)

// Saved progress has the text of a missed question. Each line of the file is a lesson and one of its released
// questions, in order.
func TestEveryReleasedQuestionCanBeReviewed(t *testing.T) {
	text, err := os.ReadFile("testdata/questions-2027-01-03.txt")
	if err != nil {
		t.Fatal(err)
	}

	lessons := allLessons()
	previous := map[string]int{} // by lesson, the number that the last question has today
	for line := range strings.Lines(string(text)) {
		id, released, _ := strings.Cut(strings.TrimSpace(line), "\t")
		l := lessons[slices.IndexFunc(lessons, func(l presets.Lesson) bool { return l.ID == id })]
		current := l.CurrentWording(released)
		number := 1 + slices.IndexFunc(l.Questions(), func(q *script.Entry) bool { return q.Text == current })
		if number <= previous[id] {
			t.Errorf("%s: %q leads to question %d, want one after %d; see course/earlier/questions.txt", id, released, number, previous[id])
		}
		previous[id] = number
	}
}
