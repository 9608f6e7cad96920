package searches_test

import (
	"context"
	"math/rand/v2"
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/modelcheck"
)

// withAnyVia returns w with requests that may go to any node, and whether that offers more calls.
func withAnyVia(w *engine.World) (*engine.World, bool) {
	m := w.System().Config().Menu
	m.AnyVia = true
	return w.Offering(m), slices.ContainsFunc(m.Calls, func(c engine.Choice) bool { return w.System().Routes(c) != nil })
}

// Every operation that accepts 'via' must say which nodes it can go to, or a search would send it to
// one node only.
func TestEveryCallWithViaDeclaresItsNodes(t *testing.T) {
	for _, p := range presets.Protocols() {
		for _, role := range p.Roles {
			for _, call := range role.Calls {
				takesVia := slices.ContainsFunc(call.Args, func(a engine.ArgSpec) bool { return a.Name == "via" })
				goesToResource := p.Name == "zab" && call.Name == "store"
				if (call.Via != nil) != takesVia && !goesToResource {
					t.Errorf("%s, %s: got Via declared = %v, want %v", p.Name, call.Name, call.Via != nil, takesVia)
				}
			}
		}
	}
}

// With requests that may go to any node, the search still agrees with the reference search.
func TestAnyViaMatchesReferenceSearch(t *testing.T) {
	for _, name := range testenv.Sample(t,
		[]string{"stale-read", "log-basic", "raft-basic", "in-sync-all", "lock-in-line", "order-lost"}, 3) {
		p, _ := presets.Find(name)
		w, routed := withAnyVia(searchStart(t, p))
		if !routed {
			t.Errorf("%s has no call without via", name)
		}
		compareWithReference(t, name, w, 500)
	}
}

// No scenario's start lines violate an invariant that it promises, so none is reported by mistake.
func TestStartLinesViolateNothing(t *testing.T) {
	for _, p := range testenv.Sample(t, allScenarioFiles(), 6) {
		if len(p.Script.Head.Config.Start) == 0 {
			continue
		}
		w, err := p.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		for i, tally := range w.StartViolations() {
			if tally.Broken != "" {
				t.Errorf("%s: got a violation of %s in the start state, want none: %s", p.Name, w.System().Properties()[i].ID, tally.Broken)
			}
		}
	}
}

// A default limit counts from the ballot, term or epoch that the start state has reached.
func TestDefaultLimitsCountFromTheStartState(t *testing.T) {
	for _, c := range []struct {
		protocol, start, before, calls, limit string
		want                                  int
	}{
		{"raft", "", "", "", "terms", 2},
		{"raft", "S1 log a@1, S2 term 50", "", "", "terms", 52},
		{"raft", "S1 term 3, S1 leads", "crash S1", "", "terms", 5},
		{"raft", "S1 term 3", "", "", "keep-alives", 1},
		{"paxos", "A1 promised 22.P2", "", "", "ballots", 24},
		{"paxos", "", "call P1 propose pear 10", "", "ballots", 12},
		{"paxos", "", "", "P1 propose pear 10", "ballots", 11},
		{"caspaxos", "", "", "P1 add 1", "ballots", 3},
		{"caspaxos", "A1 voted 40.P2 5", "", "P1 add 1", "ballots", 43},
		{"multi-paxos", "", "fire S1 lead\nfire S1 lead", "", "ballots", 3},
		{"write-all", "", "", "", "epochs", 2},
		{"write-all", "", "fire auth lost-R1", "", "epochs", 3},
	} {
		p := findProtocol(c.protocol)
		w := enginetest.Setup{Start: c.start, Before: c.before, Calls: c.calls}.World(t, p)
		l := &p.Limits[slices.IndexFunc(p.Limits, func(l engine.Limit) bool { return l.Name == c.limit })]
		if got := w.DefaultBound(l, w.System().Config().Menu.Calls); got.N != c.want || !got.Default {
			t.Errorf("%+v: got %+v, want the default %d", c, got, c.want)
		}
	}
}

// A step must commute with a renumbering. Otherwise a protocol's Numbering misses a field, or a node
// computes with a number, and liveness verdicts would be unsound.
func TestStepsCommuteWithRenumbering(t *testing.T) {
	testenv.NeedLong(t, "it sweeps over all scenarios")
	rng, checked := rand.New(rand.NewPCG(1, 2)), map[string]int{}
	for _, p := range allPresets() {
		start, err := p.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		sys, w := start.System(), start
		if sys.Numbering() == nil {
			continue
		}
		menu := sys.Config().Menu
		menu.NoFire, menu.Bounds, menu.Ticks = false, nil, 0
		for range 300 {
			choices := w.Enabled(&menu, nil)
			if len(choices) == 0 {
				break
			}
			c := enginetest.Draw(rng.IntN, choices, 2)
			// Without earlier facts, the numbers leave gaps that can be stretched.
			if stretchAndCompare(t, p.Name, w.Checker().Build(w.Checker().Apart().Only(nil)), c) {
				checked[sys.Protocol().Name]++
			}
			w = takeStep(w, c)
		}
	}
	for _, name := range []string{"paxos", "raft", "multi-paxos"} {
		if checked[name] == 0 {
			t.Errorf("checked steps = %v, want some of %s", checked, name)
		}
	}
}

// stretchAndCompare widens the lowest gap between the numbers of w, and checks that c has the same
// effect before and after. It returns false if there is no gap below a number.
func stretchAndCompare(t *testing.T, name string, w *engine.World, c engine.Choice) bool {
	t.Helper()
	gap := w.Checker().HighestGiven() + 1
	numbers := w.Checker().Numbers(w.Checker().Apart())
	for slices.Contains(numbers, gap) {
		gap++
	}
	if len(numbers) == 0 || slices.Max(numbers) < gap {
		return false
	}
	stretch := func(w *engine.World) engine.Parts {
		return w.Checker().Renumber(w.Checker().Apart(), func(n int) int { return n + 100*min(1, max(0, n-gap)) })
	}
	stretched, other := stretch(w), c
	if i := slices.IndexFunc(w.Checker().Apart().Flight, func(m *engine.Message) bool { return m.Choice(c.Verb) == c }); i >= 0 {
		other = stretched.Flight[i].Choice(c.Verb)
	}
	want := w.Checker().Build(stretch(takeStep(w, c)))
	got := w.Checker().Build(w.Checker().Renumber(takeStep(w.Checker().Build(stretched), other).Checker().Apart(),
		func(n int) int { return n }))
	if got.Fingerprint()-w.Checker().HistoryTerm(got.History()) != want.Fingerprint()-w.Checker().HistoryTerm(want.History()) {
		t.Errorf("%s: %s has another effect once the numbers %v above %d are raised", name, c.Line(), numbers, gap)
	}
	return true
}

// checkLivenessOf checks a scenario's liveness as synod check does.
func checkLivenessOf(t *testing.T, name, goal string, fairness explore.Fairness) (*engine.World, *explore.Report) {
	t.Helper()
	p, _ := presets.Find(name)
	w, err := p.Script.World(presets.Protocols())
	if err == nil {
		w, err = modelcheck.About{Fair: &fairness}.Begin(w, modelcheck.MenuAt(p.Script.Head, w))
	}
	if err != nil {
		t.Fatal(err)
	}
	r, err := modelcheck.Ever(context.Background(), w, goal, explore.Options{MaxStates: 2_000}, fairness)
	if err != nil {
		t.Fatal(err)
	}
	return w, r
}

// A livelock's cycle must play for many rounds by the addresses of its messages alone, without
// reaching the goal and without messages piling up.
func TestLivelocksPlayForManyRounds(t *testing.T) {
	for _, c := range []struct{ preset, goal string }{
		{"duelling-proposers", `chosen() != ""`},
		{"fixed-pause", `chosen() != ""`},
		{"raft-basic", `leader() != ""`},
		{"pmmc-ping-pong", `len(facts("chosen")) > 0`},
	} {
		w, r := checkLivenessOf(t, c.preset, c.goal, explore.Fairness{Hasty: true})
		if !r.Refuted() || r.Course.Loop == 0 || r.Course.Renumbered == "" {
			t.Fatalf("%s: got %+v, want a cycle with rising numbers", c.preset, r.Course)
		}
		goal, _ := script.Test(c.goal, w.System())
		stem := len(r.Trace) - r.Course.Loop
		var ranks []int // for each step of the cycle: the position of its message among those with its address
		for i, step := range r.Trace {
			if i >= stem {
				ranks = append(ranks, slices.Index(sameAddress(w, step), step))
			}
			w = takeStep(w, step)
		}
		inFlight, highest := w.InFlight(), slices.Max(w.Checker().Numbers(w.Checker().Apart()))
		const rounds = 20
		for i := range rounds * r.Course.Loop {
			step := r.Trace[stem+i%r.Course.Loop]
			if step.Verb.OfMessage() {
				step = sameAddress(w, step)[ranks[i%r.Course.Loop]]
			}
			w = takeStep(w, step)
			if isTrue(goal, w) {
				t.Fatalf("%s: the goal holds in round %d", c.preset, 2+i/r.Course.Loop)
			}
		}
		if now := slices.Max(w.Checker().Numbers(w.Checker().Apart())); w.InFlight() != inFlight || now < highest+rounds {
			t.Errorf("%s: got %d messages and number %d after %d rounds, want %d and at least %d",
				c.preset, w.InFlight(), now, rounds, inFlight, highest+rounds)
		}
	}
}

func isTrue(x *script.Expr, w *engine.World) bool {
	yes, err := x.Holds(w)
	return yes && err == nil
}

// sameAddress returns c's verb for each message in flight with c's address, in send order.
func sameAddress(w *engine.World, c engine.Choice) (all []engine.Choice) {
	for _, m := range w.Flight() {
		if other := m.Choice(c.Verb); explore.Address(other) == explore.Address(c) {
			all = append(all, other)
		}
	}
	return all
}

// An invariant that cannot be judged on some step must not be reported to hold.
func TestUnjudgedInvariantIsNotDecided(t *testing.T) {
	p := enginetest.Lock()
	build := p.Build
	p.Build = func(cfg engine.Config) (engine.Setup, error) {
		s, err := build(cfg)
		s.Properties = []engine.Property{{ID: "HARD", Name: "hard", OnHistory: func(h engine.History) engine.Verdict {
			if h.Len() > 1 {
				return engine.CannotJudge("too many operations")
			}
			return engine.Holds()
		}}}
		return s, err
	}
	w := enginetest.Setup{Calls: "c1 lock, c2 lock"}.World(t, p)
	r := exploretest.Search(t, w, explore.Options{})
	if want := "HARD could not be judged: too many operations"; r.Passed() || r.Exhausted || r.Unjudged != want {
		t.Errorf("got passed = %v, unjudged %q; want false, %q", r.Passed(), r.Unjudged, want)
	}
}
