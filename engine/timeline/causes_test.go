package timeline_test

import (
	"fmt"
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/timeline"
)

func causesOf(tl *timeline.Timeline) *timeline.Causes {
	c := &timeline.Causes{}
	c.Follow(tl.Line())
	return c
}

// Two clients ask for the lock. The keeper handles the second after the first, concurrently with
// the first client receiving its grant.
func TestCausesComputesClocksConesAndChains(t *testing.T) {
	tl := newTimeline(t)
	takeAll(t, tl, "call c1 lock", "call c2 lock", "deliver c1>K", "deliver K>c1", "deliver c2>K", "crash c2")
	c := causesOf(tl)
	clocks := ""
	for i := range tl.Line()[1:] {
		clocks += fmt.Sprint(c.Event(i+1).Clock, " ")
	}
	checkEqual(t, "clocks of c1, c2 and K", clocks, "[1 0 0] [0 1 0] [1 0 1] [2 0 1] [1 1 2] [0 2 0] ")
	// One letter per step, from the start: P happened before step 3, and F after it.
	names := [...]string{timeline.Concurrent: "-", timeline.Past: "P", timeline.Same: "=", timeline.Future: "F"}
	cone := ""
	for _, r := range c.Cone(3) {
		cone += names[r]
	}
	checkEqual(t, "cone of step 3", cone, "PP-=FF-")
	checkEqual(t, "chain from 1 to 5", fmt.Sprint(c.Chain(1, 5)), "[1 3 5]")
	checkEqual(t, "chain from 4 to 5", fmt.Sprint(c.Chain(4, 5)), "[]")
}

// A drop depends on the send and causes nothing. Delivering a duplicate depends on the duplication.
// A cut belongs to no host.
func TestEventsBetweenHosts(t *testing.T) {
	tl := newTimeline(t)
	takeAll(t, tl, "call c1 lock", "dup c1>K", "drop c1>K", "cut c2 K", "deliver c1>K")
	c := causesOf(tl)
	for step, want := range map[int][2]int{2: {-1, 1}, 3: {-1, 1}, 4: {-1, 0}, 5: {2, 2}} {
		if e := c.Event(step); e.Host != want[0] || e.Sent != want[1] {
			t.Errorf("step %d: got host %d and send step %d, want %v", step, e.Host, e.Sent, want)
		}
	}
	checkEqual(t, "cone of the duplicate's delivery", fmt.Sprint(c.Cone(5)), "[1 1 1 0 0 2]")
}

// happensBefore is the reference implementation: out[b][a] reports whether step a happened before
// step b.
func happensBefore(line []*timeline.Point) [][]bool {
	out := make([][]bool, len(line))
	at := func(i int) string { // the host of a step
		switch c := line[i].Choice; c.Verb {
		case engine.DeliverMsg:
			return string(c.To)
		case engine.FireTimer, engine.CallOp, engine.CrashHost, engine.RestartHost:
			return string(c.From)
		}
		return ""
	}
	for b := range line {
		out[b] = make([]bool, len(line))
		for a := range b {
			out[b][a] = a == 0 || (at(a) == at(b) && at(b) != "")
			if s := line[b].Explain(); s != nil && s.Taken != nil {
				i := slices.IndexFunc(s.From.Flight(), func(e engine.Envelope) bool { return e.Message == s.Taken })
				out[b][a] = out[b][a] || int(s.From.Flight()[i].Sent) == a
			}
		}
	}
	for range line {
		for b := range line {
			for m := range line {
				for a := range line {
					out[b][a] = out[b][a] || (out[b][m] && out[m][a])
				}
			}
		}
	}
	return out
}

// A Causes that is reused across branches agrees with a fresh one, with its vector clocks and with
// the definition.
func TestCausesMatchTheDefinition(t *testing.T) {
	concurrent, chained := 0, 0
	for seed := range int64(40) {
		tl := randomTree(t, newLock(t, engine.Config{Network: engine.Network(seed % 3)}), seed)
		c := &timeline.Causes{}
		for _, b := range tl.Branches() {
			tl.Jump(b.Tip())
			line := tl.Line()
			c.Follow(line)
			slow := happensBefore(line)
			for a := range line {
				cone, fresh := c.Cone(a), causesOf(tl).Cone(a)
				if !slices.Equal(cone, fresh) {
					t.Fatalf("seed %d, %s: the cone of a reused Causes differs from a fresh one", seed, line[a].ID())
				}
				for b := range line {
					want := slow[b][a]
					if got := cone[b] == timeline.Future; got != want {
						t.Fatalf("seed %d: %s before %s: %v, want %v", seed, line[a].ID(), line[b].ID(), got, want)
					}
					if path := c.Chain(a, b); a > 0 && (len(path) > 0) != want {
						t.Fatalf("seed %d: Chain(%d, %d) = %v, want non-empty: %v", seed, a, b, path, want)
					} else if len(path) > 2 {
						chained++
					}
					ea, eb := c.Event(a), c.Event(b)
					if ea.Host >= 0 && eb.Host >= 0 && a != b {
						if knows := eb.Clock[ea.Host] >= ea.Clock[ea.Host]; knows != want {
							t.Fatalf("seed %d: the clocks of %d %v and %d %v say %v", seed, a, ea.Clock, b, eb.Clock, knows)
						}
						if !want && !slow[a][b] {
							concurrent++
						}
					}
				}
			}
		}
	}
	if concurrent == 0 || chained == 0 {
		t.Error("the random runs had no concurrent events or no transitive chains")
	}
}
