package timeline_test

import (
	"testing"

	"pgregory.net/rapid"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/testenv"
)

var timed = timeline.Timing{Delay: 10, Latency: 1000}

// takeWaits takes n timed steps that each advance the clocks by ticks.
func takeWaits(t interface{ Fatal(...any) }, tl *timeline.Timeline, n, ticks int) {
	for range n {
		if _, err := tl.TakeTimed(engine.Choice{Verb: engine.Wait, N: ticks}, timed); err != nil {
			t.Fatal(err)
		}
	}
}

func TestTimingDistinguishesSteps(t *testing.T) {
	tl := newTimeline(t)
	takeWaits(t, tl, 1, 1)
	first := tl.Cursor()
	tl.Back()
	takeWaits(t, tl, 1, 1)
	if tl.Cursor() != first {
		t.Errorf("the same timed step leads to %s, want %s", tl.Cursor().ID(), first.ID())
	}
	tl.Back()
	if got := takeAll(t, tl, "wait 1").ID(); got != "b1" {
		t.Errorf("the same choice without a timing leads to %s, want b1", got)
	}
}

func TestEvictionKeepsTheWindowAndRecomputesTheRest(t *testing.T) {
	tl := newTimeline(t)
	tl.EnableEviction()
	takeWaits(t, tl, 6*timeline.Window, 1)
	fork := 2*timeline.Window + 7
	tl.Seek(fork)
	takeWaits(t, tl, 3*timeline.Window, 2)
	var points []*timeline.Point
	for _, b := range tl.Branches() {
		points = append(points, b.Points...)
	}
	testenv.CheckProperty(t, func(t *rapid.T) {
		tl.Jump(points[rapid.IntRange(0, len(points)-1).Draw(t, "cursor")])
		for _, p := range points {
			distance := max(p.Step-tl.Cursor().Step, tl.Cursor().Step-p.Step)
			if (p.World == nil && distance <= timeline.Window) || (p.World != nil && distance > 2*timeline.Window && p.Step%timeline.Window != 0) {
				t.Fatalf("with the cursor at %s, %s is resident: %v", tl.Cursor().ID(), p.ID(), p.World != nil)
			}
		}
		p := points[rapid.IntRange(0, len(points)-1).Draw(t, "point")]
		want := p.Step
		if p.Branch.Fork != nil {
			want += p.Step - fork
		}
		if got := p.State().Clock("K"); got != int64(want) {
			t.Fatalf("clock at %s = %d, want %d", p.ID(), got, want)
		}
	})
}

func TestStatesAreKeptWithoutEviction(t *testing.T) {
	tl := newTimeline(t)
	takeWaits(t, tl, 4*timeline.Window, 1)
	if tl.Line()[1].World == nil {
		t.Error("step 1 has no World, want every state kept")
	}
}
