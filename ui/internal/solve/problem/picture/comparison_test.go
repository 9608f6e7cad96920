package picture

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/solve/textbook/vectors"
	"synod/ui/run"
)

// The claims of these questions are true by definition, so the solver of version vectors checks them.
func TestRightAnswersOnPairsOfVectorsAgreeWithSolver(t *testing.T) {
	l, _ := presets.FindLesson("L14")
	story, err := run.StoryOf(l.Scenes[0].Script)
	if err != nil {
		t.Fatal(err)
	}
	var orders []vectors.Order
	for _, c := range story.Cards {
		g, ok := comparisonOf(c.Card)
		if !ok || c.Kind != run.Asking || !strings.Contains(c.Entry.Text, "Which one is newer?") {
			continue
		}
		var counts [2][]int
		for row, cells := range g.cells {
			for _, cell := range cells {
				count, _ := strconv.Atoi(strings.TrimSpace(cell.Text))
				counts[row] = append(counts[row], count)
			}
			if vector := (vectors.Set{Components: g.columns}).Format(counts[row]); !strings.Contains(strings.ToLower(c.Entry.Text), strings.ToLower(g.names[row]+" has "+vector)) {
				t.Errorf("got the question %q, want %s with the picture's %s", c.Entry.Text, g.names[row], vector)
			}
		}
		order := vectors.Compare(counts[0], counts[1]).Order()
		want := map[vectors.Order]string{vectors.After: g.names[0] + " is newer", vectors.Before: g.names[1] + " is newer", vectors.Concurrent: "concurrent"}[order]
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
