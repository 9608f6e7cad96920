package presets_test

import (
	"context"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/internal/testenv"
)

// Two proposers choose a value if their timeout exceeds a round trip, and never if it is shorter.
func TestTimersMustOutlastARoundTrip(t *testing.T) {
	w := enginetest.Setup{Calls: pearOrApple}.World(t, findProtocol("paxos"))
	runs := testenv.Pick(10, 50)
	for _, c := range []struct {
		timer     [2]int
		minChosen int
		maxChosen int
	}{{[2]int{60, 120}, runs, runs}, {[2]int{1, 3}, 0, 0}} {
		times := explore.Usual
		times.Timer = c.timer
		r, err := explore.Walk(context.Background(), w, explore.WalkOptions{Property: "AGREE", Runs: runs, Steps: 300, Timed: true, Times: times})
		if err != nil {
			t.Fatal(err)
		}
		chosen := 0
		for _, m := range r.Meters {
			if m.Property.ID == "SOME-CHOSEN" {
				chosen = len(m.Ticks)
			}
		}
		if r.Broken != nil || chosen < c.minChosen || chosen > c.maxChosen {
			t.Errorf("timers of %v ticks: chosen in %d of %d runs; expected %d to %d; broken %v", c.timer, chosen, r.Runs, c.minChosen, c.maxChosen, r.Broken)
		}
	}
}

// Proposers that all pause for the length of a ballot may pre-empt each other forever. A random or
// growing pause always ends the duel within 600 steps. A pause shorter than a ballot almost never
// does.
func TestBackingOffEndsTheDuel(t *testing.T) {
	cases := []struct {
		settings               string
		calls                  string
		minDecided, maxDecided int // of 100 runs
		ballots                int // most ballots without a decision: an upper bound if every run decides, otherwise a lower bound
	}{
		{"backoff=fixed", "P1 propose pear", 100, 100, 30},
		{"backoff=fixed", pearOrApple, 60, 99, 30},
		{"backoff=fixed pause=10", pearOrApple, 0, 10, 30},
		{"backoff=random", pearOrApple, 100, 100, 20},
		{"backoff=aimd", pearOrApple, 100, 100, 20},
	}
	for _, c := range testenv.PickNamed(t, cases, "backoff=random") {
		w := enginetest.Setup{Settings: c.settings, Calls: c.calls}.World(t, findProtocol("paxos"))
		r, err := explore.Walk(context.Background(), w, explore.WalkOptions{Property: "AGREE", Runs: 100, Steps: 600, Timed: true})
		if err != nil || r.Broken != nil {
			t.Fatal(err, r)
		}
		chosen, ballots := 0, r.Gauges[0].Most()
		for _, m := range r.Meters {
			if m.Property.ID == "SOME-CHOSEN" {
				chosen = len(m.Ticks)
			}
		}
		t.Logf("%s, %s: %d of %d, %d ballots", c.settings, c.calls, chosen, r.Runs, ballots)
		if chosen < c.minDecided || chosen > c.maxDecided || (ballots > c.ballots) != (c.maxDecided < 100) {
			t.Errorf("%s, %s: decided in %d runs, want %d to %d; %d ballots without a decision", c.settings, c.calls, chosen, c.minDecided, c.maxDecided, ballots)
		}
	}
}

// Heartbeats restart the election timers, so a run without faults keeps its first leader.
func TestTimedWalkKeepsAHealthyLeader(t *testing.T) {
	w := enginetest.Setup{Start: "S1 log -@1, S2 log -@1, S3 log -@1, S1 leads"}.World(t, findProtocol("raft"))
	deposed := func(w *engine.World) (bool, error) { return !w.System().Role("S1").Leads(w.Node("S1")), nil }
	r, err := explore.Walk(context.Background(), w, explore.WalkOptions{Goal: deposed, Runs: 10, Timed: true})
	if err != nil || r.Met {
		t.Errorf("Walk = %v, %v; want no run that deposes S1", r, err)
	}
}
