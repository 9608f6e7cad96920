package explore_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/internal/testenv"
)

func twoPhaseWorld(tb testing.TB, rms int) *engine.World {
	tb.Helper()
	w, err := engine.New(enginetest.TwoPhase(rms), engine.Config{Network: engine.SentSet})
	if err != nil {
		tb.Fatal(err)
	}
	return w
}

// search runs a search with a memory limit, so that a runaway search fails the test instead of
// hanging it.
func search(tb testing.TB, w *engine.World, o explore.Options) *explore.Report {
	tb.Helper()
	if o.MaxMemory == 0 && os.Getenv("SYNOD_BIG") == "" {
		o.MaxMemory = 1 << 30
	}
	r, err := explore.Search(context.Background(), w, o)
	if err != nil {
		tb.Fatal(err)
	}
	return r
}

// The state counts are those on which independent checkers of TwoPhase agree.
func TestTwoPhaseCommitHasTheKnownNumberOfStates(t *testing.T) {
	for _, c := range []struct{ rms, states, steps, depth, largest int }{
		{3, 288, 1_601, 10, 54}, {5, 8_832, 84_225, 16, 1_425}, {7, 296_448, 4_051_969, 22, 42_924}, {8, 1_745_408, 27_467_777, 25, 244_342},
	} {
		if c.rms > 5 && (testing.Short() || raceDetector || !testenv.Long()) {
			continue
		}
		for workers := 1; workers <= 3; workers++ {
			if c.rms == 8 && workers != 2 {
				continue
			}
			r := search(t, twoPhaseWorld(t, c.rms), explore.Options{Property: "CONSISTENT", Workers: workers})
			got := fmt.Sprint(r.States, r.Steps, r.Depth, r.Largest, r.Exhausted, r.Broken, r.Never)
			if want := fmt.Sprint(c.states, c.steps, c.depth, c.largest, true, (*engine.Property)(nil), []string(nil)); got != want {
				t.Errorf("%d resource managers, %d workers: %s, want %s", c.rms, workers, got, want)
			}
		}
	}
}

func TestTraceIsIndependentOfWorkerCount(t *testing.T) {
	goal := func(w *engine.World) (bool, error) { return w.Facts().Count("committed") == 2, nil }
	var first string
	for workers := 1; workers <= 4; workers++ {
		r := search(t, twoPhaseWorld(t, 4), explore.Options{Goal: goal, Workers: workers})
		run := ""
		for _, c := range r.Trace {
			run += c.Line() + "\n"
		}
		switch {
		case !r.Found || len(r.Trace) != 11: // four prepare, four votes arrive, the manager decides, two learn the decision
			t.Fatalf("%d workers: found = %v in %d steps, want true in 11", workers, r.Found, len(r.Trace))
		case first == "":
			first = run
		case run != first:
			t.Errorf("%d workers: got run\n%swant\n%s", workers, run, first)
		}
	}
}

func TestReportNamesTheLimitReached(t *testing.T) {
	w := twoPhaseWorld(t, 5)
	r := search(t, w, explore.Options{Property: "CONSISTENT", Depth: 4})
	if r.Exhausted || r.Stopped != "depth 4" || r.Depth != 4 || r.Passed() {
		t.Errorf("Depth 4: got %+v, want it stopped at depth 4", r)
	}
	full := search(t, w, explore.Options{Property: "CONSISTENT"})
	r = search(t, w, explore.Options{Property: "CONSISTENT", MaxStates: 1000})
	if r.Exhausted || r.Stopped != "1000 states" || r.States < 1000 || r.States >= full.States {
		t.Errorf("MaxStates 1000: got %+v, want it stopped soon after 1000 states", r)
	}
	again := search(t, w, explore.Options{Property: "CONSISTENT", MaxStates: 1000, Workers: 1})
	if again.States != r.States || again.Depth != r.Depth {
		t.Errorf("MaxStates stopped at %d states, but at %d with one worker; want the same level's end", r.States, again.States)
	}
	r = search(t, twoPhaseWorld(t, 7), explore.Options{Property: "CONSISTENT", MaxMemory: 1})
	if r.Exhausted || r.Stopped != "memory" {
		t.Errorf("MaxMemory 1: Exhausted = %v, Stopped = %q; want false, \"memory\"", r.Exhausted, r.Stopped)
	}
	ctx, cancel := context.WithCancelCause(context.Background())
	cancel(errors.New("the end of the lecture"))
	r, err := explore.Search(ctx, w, explore.Options{Property: "CONSISTENT"})
	if err != nil || r.Exhausted || r.Stopped != "the end of the lecture" || r.Passed() {
		t.Errorf("canceled context: got %+v, %v; want a stopped search", r, err)
	}
}

func TestUnreachedPropertyFailsTheCheck(t *testing.T) {
	w, err := twoPhaseWorld(t, 2).Under(engine.Menu{NoFire: true})
	if err != nil {
		t.Fatal(err)
	}
	r := search(t, w, explore.Options{Property: "CONSISTENT"})
	if !r.Exhausted || fmt.Sprint(r.Never) != "[COMMITS ABORTS]" || r.Passed() {
		t.Errorf("Exhausted = %v, Never = %v, Passed = %v; want true, [COMMITS ABORTS], false", r.Exhausted, r.Never, r.Passed())
	}
}

func TestSearchFindsReachabilityProperty(t *testing.T) {
	r := search(t, twoPhaseWorld(t, 2), explore.Options{Property: "COMMITS"})
	if !r.Found || r.Broken != nil || r.Length != 6 {
		t.Errorf("Found = %v in %d steps, Broken = %v; want true in 6, nil", r.Found, r.Length, r.Broken)
	}
}

func TestUnknownPropertyIsRejected(t *testing.T) {
	_, err := explore.Search(context.Background(), twoPhaseWorld(t, 2), explore.Options{Property: "CONSISTEN"})
	if err == nil || err.Error() != "no property 'CONSISTEN'; expected 'CONSISTENT'?" {
		t.Errorf("got error %v, want one that suggests CONSISTENT", err)
	}
}

// A run on a sent-set that delivers a message twice needs a duplicate on a bag.
func TestBaggedInsertsDuplicates(t *testing.T) {
	start, err := engine.New(enginetest.Lock(), engine.Config{})
	if err != nil {
		t.Fatal(err)
	}
	ask := engine.Choice{Verb: engine.DeliverMsg, From: "c1", To: "K", Kind: "ask"}
	run, err := explore.Bagged(start, []engine.Choice{{Verb: engine.CallOp, From: "c1", Kind: "lock"}, ask, ask, ask})
	if err != nil {
		t.Fatal(err)
	}
	lines := ""
	for _, c := range run {
		lines += c.Line() + "; "
	}
	if lines != "call c1 lock; dup c1>K ask; deliver c1>K ask; dup c1>K ask; deliver c1>K ask; deliver c1>K ask; " {
		t.Errorf("got run %q, want a dup before each delivery but the last", lines)
	}
}

func TestWalksAreShrunkAndRepeatable(t *testing.T) {
	w, err := engine.New(enginetest.Lock(), engine.Config{Off: []string{"one-holder"}, Menu: engine.Menu{
		Crashes: engine.Any, Drops: engine.Any, Dups: engine.Any, Cuts: engine.Any,
		Calls: []engine.Choice{{Verb: engine.CallOp, From: "c1", Kind: "lock"}, {Verb: engine.CallOp, From: "c2", Kind: "lock"}},
	}})
	if err != nil {
		t.Fatal(err)
	}
	var first string
	for range 2 {
		r, err := explore.Walk(context.Background(), w, explore.WalkOptions{Property: "MUTEX", Seed: 3})
		if err != nil || r.Broken == nil {
			t.Fatalf("got no violation (error %v), want one of MUTEX", err)
		}
		if len(r.Trace) != 4 { // two calls, two deliveries
			t.Errorf("shrunk to %d choices, want 4", len(r.Trace))
		}
		switch found := fmt.Sprint(r.Runs, r.Steps, r.Found); first {
		case "":
			first = found
		case found:
		default:
			t.Errorf("same seed: got walk %s, want %s", found, first)
		}
	}
}

// The counts for single-decree Paxos agree with the reference implementation. Without facts they
// also agree with a checker that shares no code with this one: 2,713 states, and 3,662,169 states
// with 103,231,434 steps. Recording votes as facts adds states.
//
//synod:release
func TestSingleDecreePaxosHasTheKnownNumberOfStates(t *testing.T) {
	for _, c := range []struct {
		acceptors, rounds           int
		observed                    bool
		states, steps, depth, large int
	}{
		{2, 1, true, 169, 1_326, 14, 23},
		{3, 1, false, 2_713, 36_802, 18, 366},
		{3, 1, true, 2_905, 39_922, 18, 366},
		{2, 2, true, 11_881, 195_110, 28, 1_047},
		{3, 2, false, 3_662_169, 103_231_434, 36, 366_303},
	} {
		w := ballotsWorld(t, c.acceptors, 2, c.rounds, c.observed)
		large := c.states > 100_000
		if large && (testing.Short() || raceDetector || !testenv.Long()) {
			continue
		}
		r := search(t, w, explore.Options{Property: "AGREE"})
		got := fmt.Sprint(r.States, r.Steps, r.Depth, r.Largest, r.Exhausted, r.Broken == nil, len(r.Never) == 0)
		if want := fmt.Sprint(c.states, c.steps, c.depth, c.large, true, true, c.observed); got != want {
			t.Errorf("%+v: %s, want %s", c, got, want)
		}
		if large || (c.states > 1000 && !testenv.Long()) { // the reference implementation is slow
			continue
		}
		ref := enginetest.Search{}.Run(w)
		if ref.Worlds != r.States || ref.Prints != r.States || ref.Steps != r.Steps || ref.Depth != r.Depth || ref.Broken != "" {
			t.Errorf("%+v: the reference implementation counts %v", c, ref)
		}
	}
}

func ballotsWorld(tb testing.TB, acceptors, proposers, rounds int, observed bool) *engine.World {
	tb.Helper()
	w, err := engine.New(enginetest.Ballots(acceptors, proposers, rounds, observed), engine.Config{Network: engine.SentSet})
	if err != nil {
		tb.Fatal(err)
	}
	return w
}

// stairs is a node that climbs one step at a time and can fall about as many steps as there are
// level tags.
type stairs int

func (n stairs) AppendTo(b []byte) []byte { return engine.AppendInt(b, int64(n)) }

func (n stairs) Fields() []engine.Field { return []engine.Field{{ID: "n", Text: strconv.Itoa(int(n))}} }

func (n stairs) Step(in engine.Input, fx *engine.Effects) engine.Node {
	fx.Arm(in.Timer)
	by, _ := strconv.Atoi(in.Timer)
	return min(max(0, n+stairs(by)), 600)
}

func TestTraceSurvivesLevelTagWraparound(t *testing.T) {
	p := &engine.Protocol{Name: "stairs", Roles: []engine.Role{{ID: "n"}}, Build: func(engine.Config) (engine.Setup, error) {
		arm := []string{"1", "-253", "-254", "-255", "-256", "-257"}
		return engine.Setup{Nodes: []engine.NodeSpec{{ID: "n1", Role: "n", Node: stairs(0), Arm: arm}}}, nil
	}}
	w, err := engine.New(p, engine.Config{})
	if err != nil {
		t.Fatal(err)
	}
	top := func(w *engine.World) (bool, error) { return w.Node("n1").(stairs) == 600, nil }
	r := search(t, w, explore.Options{Goal: top})
	if !r.Found || r.Length != 600 || r.States != 601 {
		t.Errorf("Found = %v in %d steps with %d states, want true in 600 with 601", r.Found, r.Length, r.States)
	}
}

// No duplicate helps a delivery to a host that is down.
func TestBaggedRejectsAnImpossibleRepeat(t *testing.T) {
	start, err := engine.New(enginetest.Lock(), engine.Config{})
	if err != nil {
		t.Fatal(err)
	}
	ask := engine.Choice{Verb: engine.DeliverMsg, From: "c1", To: "K", Kind: "ask"}
	run := []engine.Choice{{Verb: engine.CallOp, From: "c1", Kind: "lock"}, ask, {Verb: engine.CrashHost, From: "K"}, ask}
	if got, err := explore.Bagged(start, run); err == nil {
		t.Errorf("got a run of %d steps, want an error", len(got))
	}
}
