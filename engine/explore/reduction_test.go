package explore

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/paxos"
)

// A message kind is wrongly declared advisory, so the reduced search misses a run that a random
// walk finds. The report must have the run and name the reduction.
func TestFoundRunOverrulesUnsoundReduction(t *testing.T) {
	p := enginetest.Lock()
	p.Kinds[0].Advisory = true
	w := enginetest.Setup{Network: engine.SentSet, Off: "one-holder", Calls: "c1 lock, c2 lock"}.World(t, p)
	o := Options{Workers: 1, Reduce: Reductions{Advisory: true}, Early: func(Early) {}, limits: stageLimits{direct: 1, randomOnly: 1, perStage: 1}}
	r, err := Search(context.Background(), w, o)
	if err != nil || r.Broken == nil || r.Length != 4 || r.Longer || !slices.Equal(r.Misfits, []string{descAdvisory}) {
		t.Errorf("got %+v, %v; want a shortest violation of 4 steps and the advisory reduction as misfit", r, err)
	}
	o.Early, o.Reduce.Advisory = nil, false
	if r, err = Search(context.Background(), w, o); err != nil || r.Length != 4 || r.Misfits != nil {
		t.Errorf("without the reduction: got %+v, %v; want 4 steps and no misfits", r, err)
	}
}

func TestCancellationBetweenStagesIsReported(t *testing.T) {
	w := enginetest.Setup{Network: engine.SentSet, Calls: "c1 lock, c2 lock"}.World(t, enginetest.Lock())
	ctx, cancel := context.WithCancelCause(context.Background())
	defer cancel(nil)
	r, err := Search(ctx, w, Options{
		Workers: 1, Early: func(Early) {}, limits: stageLimits{direct: 1, randomOnly: 1, perStage: 1},
		Progress: func(Progress) { cancel(errors.New("the user")) }, // at the end of the first stage's only level
	})
	if err != nil || r.Stopped != "the user" {
		t.Errorf("got stopped by %q, error %v; want stopped by the user", r.Stopped, err)
	}
}

// Messages never leave a sent-set, so only the random walk, which uses a bag, finds a state with
// none in flight. The report must keep that run and name the network as the cause.
func TestFoundRunOverrulesSentSet(t *testing.T) {
	w := enginetest.Setup{Network: engine.SentSet, Calls: "c1 lock, c2 lock"}.World(t, enginetest.Lock())
	gone := func(w *engine.World) (bool, error) {
		return len(w.Flight()) == 0 && w.Facts().Count("granted") > 0, nil
	}
	r, err := Search(context.Background(), w, Options{Workers: 1, Goal: gone, Early: func(Early) {}, limits: stageLimits{direct: 1, randomOnly: 1, perStage: 1}})
	if err != nil || !r.Found || len(r.Trace) == 0 || !r.Longer || r.Exhausted || !slices.Equal(r.Misfits, []string{descSentSet}) {
		t.Errorf("got %+v, %v; want the random run and the sent-set as misfit", r, err)
	}
}

// The client refers to one server by name without declaring it, so the servers are not
// interchangeable. The search must drop symmetry reduction and find the violation, whichever server
// it is.
func TestUnsoundSymmetryIsDropped(t *testing.T) {
	for _, home := range []engine.NodeID{"S1", "S2"} {
		for _, renames := range []bool{false, true} {
			w := enginetest.Setup{Network: engine.SentSet}.World(t, enginetest.Homes(home, renames))
			r, err := Search(context.Background(), w, Options{Workers: 1, Reduce: Reductions{Symmetry: true}})
			if err != nil || r.Broken == nil || r.Length != 4 {
				t.Errorf("%s, Rename %v: got error %v and report %+v, want a violation in 4 steps", home, renames, err, r)
				continue
			}
			if named := slices.ContainsFunc(r.Misfits, func(s string) bool { return strings.Contains(s, "are renamed") }); named == renames {
				t.Errorf("%s, Rename %v: Misfits = %q, want symmetry named only without Rename", home, renames, r.Misfits)
			}
		}
	}
}

// parentMap returns each visited fingerprint with its parent's.
func (v *visitedSet) parentMap() map[uint64]uint64 {
	all := map[uint64]uint64{}
	for e := range v.allEntries {
		all[e.fp], _ = v.parentOf(e.fp)
	}
	return all
}

// Leaving steps to siblings changes nothing in the result: the states, their parents, the step
// count and the exercised properties are the same.
func TestSkippingCommutedStepsPreservesResults(t *testing.T) {
	calls := "c1 lock, c2 lock"
	faults := engine.Menu{Crashes: engine.Any, Cuts: 1, Drops: engine.Any, Dups: 1}
	for _, c := range []struct {
		name     string
		world    *engine.World
		property string
		rpc      bool
	}{
		{"two-phase commit", enginetest.Setup{Network: engine.SentSet}.World(t, enginetest.TwoPhase(4)), "CONSISTENT", false},
		{"ballots", enginetest.Setup{Network: engine.SentSet}.World(t, enginetest.Ballots(2, 2, 2, true)), "AGREE", false},
		{"a lock", enginetest.Setup{Network: engine.SentSet, Calls: calls, Menu: faults}.World(t, enginetest.Lock()), "MUTEX", false},
		{"a lock whose replies come at once", enginetest.Setup{Network: engine.SentSet, Calls: calls, Menu: faults}.World(t, enginetest.Lock()), "MUTEX", true},
		{"a lock on a network that loses", enginetest.Setup{Network: engine.Bag, Calls: calls, Menu: faults}.World(t, enginetest.Lock()), "MUTEX", false},
		{"a lock that is given twice", enginetest.Setup{Network: engine.Bag, Calls: calls, Off: "one-holder", Menu: faults}.World(t, enginetest.Lock()), "MUTEX", false},
	} {
		var first string
		var worlds map[uint64]uint64
		for _, commute := range []bool{false, true} {
			s, err := newSearch(c.world, Options{Property: c.property, Workers: 1, MaxStates: 50_000, Reduce: Reductions{RPC: c.rpc}})
			if err != nil {
				t.Fatal(err)
			}
			if !s.workers[0].commute {
				t.Fatalf("%s: commute = false, want true", c.name)
			}
			s.workers[0].commute = commute
			if err := s.run(context.Background()); err != nil {
				t.Fatal(err)
			}
			found := fmt.Sprint(s.report.States, s.report.Steps, s.report.Depth, s.report.reached, s.report.hit)
			if !commute {
				first, worlds = found, s.visited.parentMap()
				continue
			}
			if found != first || !maps.Equal(worlds, s.visited.parentMap()) {
				t.Errorf("%s: got %s, want %s as without skipping; same parents = %v", c.name, found, first, maps.Equal(worlds, s.visited.parentMap()))
			}
		}
	}
}

// Without a limit on ballots the states have no end, so the search says how far it got.
func TestSearchWithoutLimitsUsesGrowingBounds(t *testing.T) {
	setup := enginetest.Setup{Settings: "acceptors=2 learners=0", Network: engine.SentSet, Calls: "P1 propose X, P2 propose Y"}
	o := Options{Property: "AGREE", Reduce: Reductions{Unobserved: true, Symmetry: true}, Early: func(Early) {}}
	o.limits = stageLimits{direct: 1, randomOnly: 1, perStage: 1, perRound: 5_000}
	r, err := Search(context.Background(), setup.World(t, paxos.Protocol()), o)
	if err != nil {
		t.Fatal(err)
	}
	last := r.Early[len(r.Early)-1]
	if r.Exhausted || r.Stop != StopStates || !last.Report.Exhausted || len(last.Menu.Bounds) != 1 || last.Menu.Bounds[0].N < 2 {
		t.Errorf("got Exhausted = %v, stopped by %q, last bounds %v; want an undecided search that covered two ballots", r.Exhausted, r.Stopped, last.Menu.Bounds)
	}
	setup.Menu.NoFire = true // each call starts one ballot, so no bound excludes a step
	if r, err = Search(context.Background(), setup.World(t, paxos.Protocol()), o); err != nil || !r.Exhausted {
		t.Errorf("without timers: got %+v, %v; want an exhaustive search", r, err)
	}
}
