package diagram_test

import (
	"testing"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/diagram"
)

// Swapping two compared runs gives the same question and swaps the answers.
func TestCompareIsSymmetric(t *testing.T) {
	play := func(s *script.Script) []*timeline.Point {
		w, err := s.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		p := script.NewPlayer(s, w)
		for {
			if _, more := p.Next(); !more {
				return p.At().Line()
			}
		}
	}
	asked := 0
	for _, p := range allPresets() {
		twin, is := presets.Find(p.Script.Head.Twin)
		if !is {
			continue
		}
		one, two := play(p.Script), play(twin.Script)
		calls := [2]func(string) string{diagram.Measure(one).ShortName, diagram.Measure(two).ShortName}
		for _, m := range timeline.Moments(one, two) {
			left, right := narrate.Side{Line: one[:m.At[0]+1], NameValue: calls[0]}, narrate.Side{Line: two[:m.At[1]+1], NameValue: calls[1]}
			a, b := narrate.Compare([2]narrate.Side{left, right}), narrate.Compare([2]narrate.Side{right, left})
			if a.Question != b.Question || a.Answers[0].Word != b.Answers[1].Word || a.Answers[1].Word != b.Answers[0].Word {
				t.Errorf("%s beside %s at %v: %q, and the other way round %q", p.Name, twin.Name, m.At, a.Question, b.Question)
			}
			if a.Question != "" {
				asked++
				if a.Answers[0].Why == "" || a.Answers[1].Why == "" {
					t.Errorf("%s beside %s at %v: %q is answered without a reason", p.Name, twin.Name, m.At, a.Question)
				}
			}
		}
	}
	if asked < 30 {
		t.Errorf("got %d comparisons with a question, want at least 30", asked)
	}
}
