package timeline_test

import (
	"fmt"
	"testing"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
)

// playScenario returns the complete run of a built-in scenario.
func playScenario(t *testing.T, name string) []*timeline.Point {
	t.Helper()
	p, _ := presets.Find(name)
	w, err := p.Script.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	player := script.NewPlayer(p.Script, w)
	for {
		if _, more := player.Next(); !more {
			return player.At().Line()
		}
	}
}

// Moments align two runs at shared external events, advance both, and are symmetric.
func TestMomentsAlignTwoRuns(t *testing.T) {
	for _, c := range [][3]string{
		{"raft-old-entry", "paxos-old-entry", "[0 0] [12 10] [22 17]"},
		{"isr-one-slow", "majority-one-slow", "[0 0] [5 10] [14 14] [17 16]"},
	} {
		got := ""
		for i, m := range timeline.Moments(playScenario(t, c[0]), playScenario(t, c[1])) {
			got += fmt.Sprint(m.At, " ")
			if i > 0 && m.At == [2]int{} {
				t.Error("a later moment is still at the start of both runs")
			}
		}
		if got != c[2]+" " {
			t.Errorf("%s beside %s: got %s, want %s", c[0], c[1], got, c[2])
		}
	}
	for _, p := range presets.All() {
		if _, ok := presets.Find(p.Script.Head.Twin); !ok {
			continue
		}
		one, two := playScenario(t, p.Name), playScenario(t, p.Script.Head.Twin)
		there, back := timeline.Moments(one, two), timeline.Moments(two, one)
		last := [2]int{-1, -1}
		for i, m := range there {
			if m.At[0] <= last[0] || m.At[1] <= last[1] {
				t.Errorf("%s beside %s: a run stands still at %v", p.Name, p.Script.Head.Twin, m.At)
			}
			last = m.At
			if i >= len(back) || back[i].At != [2]int{m.At[1], m.At[0]} {
				t.Errorf("the moments of %s and %s change when the runs are swapped", p.Name, p.Script.Head.Twin)
				break
			}
		}
	}
}
