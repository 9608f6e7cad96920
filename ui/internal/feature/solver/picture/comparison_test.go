package picture_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/solver/picture"
	"synod/ui/internal/feature/solver/textbook/vectors"
	"synod/ui/internal/session"
)

// The claims of these questions are true by definition, so the solver of version vectors checks them.
func TestRightAnswersOnPairsOfVectorsAgreeWithSolver(t *testing.T) {
	l, _ := presets.FindLesson("L14")
	story, err := session.StoryOf(l.Scenes[0].Script)
	if err != nil {
		t.Fatal(err)
	}
	var orders []vectors.Order
	for _, c := range story.Cards {
		if !strings.HasPrefix(c.Diagram, "compare ") || c.Kind != session.QuestionCard || !strings.Contains(c.Entry.Text, "Which one is newer?") {
			continue
		}
		lines := picture.OfCard(c.Card).Text()
		columns := strings.Fields(lines[0])[1:]
		var names [2]string
		var counts [2][]int
		for row, line := range lines[1:] {
			cells := strings.Split(line, "[") // as in "rice [ 1 ][ 1 ][ 0 ]"
			names[row] = strings.TrimSpace(cells[0])
			for _, cell := range cells[1:] {
				count, _ := strconv.Atoi(strings.Trim(cell, " ]"))
				counts[row] = append(counts[row], count)
			}
			if vector := (vectors.Set{Components: columns}).Format(counts[row]); !strings.Contains(strings.ToLower(c.Entry.Text), strings.ToLower(names[row]+" has "+vector)) {
				t.Errorf("got the question %q, want %s with the picture's %s", c.Entry.Text, names[row], vector)
			}
		}
		order := vectors.Compare(counts[0], counts[1]).Order()
		want := map[vectors.Order]string{vectors.After: names[0] + " is newer", vectors.Before: names[1] + " is newer", vectors.Concurrent: "concurrent"}[order]
		right := c.Entry.Answers[slices.IndexFunc(c.Entry.Answers, func(a script.Answer) bool { return a.Right })]
		if !strings.Contains(strings.ToLower(right.Text), want) {
			t.Errorf("%s: got the right answer %q, want %q", c.Entry.Text, right.Text, want)
		}
		orders = append(orders, order)
	}
	if want := []vectors.Order{vectors.Before, vectors.Concurrent, vectors.After}; !slices.Equal(orders, want) {
		t.Errorf("got pairs that are %v, want %v", orders, want)
	}
}
