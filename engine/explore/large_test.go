package explore

import (
	"context"
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/presets"
)

var allReductions = Reductions{Unobserved: true, Sinks: true, Symmetry: true, Slow: true}

// storeCase is a question about the quorum store, whose calls may go to any node.
type storeCase struct {
	settings, off, calls, property string
	menu                           engine.Menu
	uses                           []string // reductions that must have an effect
}

func (c storeCase) start(t *testing.T) *engine.World {
	c.menu.AnyVia = true
	setup := enginetest.Setup{Network: engine.SentSet, Settings: c.settings, Off: c.off, Calls: c.calls, Promised: c.property, Menu: c.menu}
	return setup.World(t, presets.Protocols().Find("quorum"))
}

// The reductions of a large search keep the verdict, and the staged search still ends with a shortest run.
func TestLargeReductionsKeepVerdictAndLength(t *testing.T) {
	const stale, putGet = "NO-STALE-AFTER-ACK", "c1 put k a, c2 get k"
	all := []string{descEchoes, descSettled, descRoutes}
	quiet, crash, ordered := engine.Menu{NoFire: true}, engine.Menu{NoFire: true, Crashes: 1}, engine.Menu{NoFire: true, InOrder: true}
	for _, c := range []storeCase{
		{"", "", putGet, stale, quiet, all},
		{"r=1 w=2", "", putGet, stale, quiet, all},
		{"n=2 nodes=2 r=1", "", putGet, stale, engine.Menu{Crashes: 1}, all},
		{"n=2 nodes=2 r=1 w=1 stand-in=hint", "", putGet, stale, engine.Menu{}, all},
		{"n=2 nodes=2 r=1 stand-in=hint", "hints-are-no-replicas", putGet, stale, engine.Menu{InOrder: true}, all},
		{"n=2 nodes=2 r=1", "unknown-is-not-failed", putGet, "HONEST", engine.Menu{}, all},
		{"n=2 nodes=2 r=1", "", "c1 put k a, c2 get k, c2 get k", "LIN", quiet, nil},
		{"n=2 nodes=2 repair=before", "", "c1 put k a, c2 get k, c2 get k", "LIN", quiet, all},
		{"r=1 w=3", "count-replicas", "c1 put k a via dev3, c2 get k", stale, quiet, all},
		{"", "", "c1 put k a, c1 delete k, c2 get k", "NO-RESURRECT", ordered, all},
		{"repair=none", "tombstones", "c1 put k a, c1 delete k, c2 get k", "NO-RESURRECT", ordered, []string{descEchoes}},
		{"", "", "c1 put k a, c2 put k b", "CONVERGE", crash, []string{descRoutes}},
		{"", "", "c1 put k a, c1 put k b", "ACK-DURABLE", crash, []string{descRoutes}},
		{"versions=lww", "", "c1 put k a, c1 put k b", "ACK-DURABLE", crash, nil},
		{"w=1", "", "c1 put k a", "ACK-DURABLE", engine.Menu{Crashes: 1, Losses: []string{"disk"}}, nil},
	} {
		w := c.start(t)
		plain, _ := searchForVerdict(t, w, Options{Property: c.property})
		o := Options{Property: c.property, Reduce: allReductions}
		o.Reduce.large = true
		r, done := searchForVerdict(t, w, o)
		if !done || r.hasRun() != plain.hasRun() || (!r.hasRun() && !slices.Equal(r.Idle, plain.Idle)) {
			t.Errorf("%+v: violated = %v, idle %v; want %v, idle %v", c, r.hasRun(), r.Idle, plain.hasRun(), plain.Idle)
		}
		for _, name := range c.uses {
			if !slices.Contains(r.Reduced, name) {
				t.Errorf("%+v: the reductions are %q, want %q among them", c, r.Reduced, name)
			}
		}
		if r.Longer {
			checkShortestFollows(t, w, c.property, plain.Length)
		} else if r.Length != plain.Length {
			t.Errorf("%+v: the shortest run has %d steps, want %d", c, r.Length, plain.Length)
		}
	}
}

// checkShortestFollows checks that the last stages announce a run, and then find one of the given length.
func checkShortestFollows(t *testing.T, w *engine.World, property string, length int) {
	t.Helper()
	announced := false
	o := Options{Property: property, Reduce: allReductions, Workers: 1}
	r, err := searchLarge(context.Background(), w, o, &Report{}, nil, func(e Early) { announced = e.Found() })
	if err != nil || !announced || r.Length != length || r.Longer {
		t.Errorf("%s: got %+v, error %v, announced = %v; want a shortest run of %d steps", property, r, err, announced, length)
	}
}

// A call needs only one more node than the calls before it, unless something tells the nodes apart.
func TestOnlyMirroredRoutesAreOmitted(t *testing.T) {
	const three = "c1 put k a, c1 put k b, c2 get k"
	crashOfOne := engine.Menu{Never: []engine.Ban{{Choice: engine.Choice{Verb: engine.CrashHost, From: "dev1"}}}}
	for _, row := range []struct {
		storeCase
		want string
	}{
		{storeCase{calls: three}, "call c1 put k a via dev2\ncall c1 put k a via dev3\ncall c1 put k b via dev3"},
		{storeCase{calls: "c1 put k a via dev1, c2 get k"}, "call c2 get k via dev3"},
		{storeCase{calls: "c2 get k, c2 get k"}, "call c2 get k via dev3\ncall c2 get k via dev3"},
		{storeCase{calls: three, settings: "versions=lww"}, ""},
		{storeCase{calls: three, settings: "nodes=4"}, ""},
		{storeCase{calls: three, settings: "ask=enough"}, ""},
		{storeCase{calls: three, menu: crashOfOne}, ""},
	} {
		o := Options{Reduce: allReductions}
		o.Reduce.large = true
		s, err := newSearch(row.start(t), o)
		if err != nil {
			t.Fatal(err)
		}
		if got := s.pool.mirrored; !slices.Equal(got, enginetest.Choices(t, row.want)) {
			t.Errorf("%+v: omitted\n%s\nwant\n%s", row.storeCase, enginetest.Lines(got), row.want)
		}
	}
}

// In consensus protocols, a large search also omits the history and the learners, and sends heartbeats at once.
func TestLargeReductionsKeepVerdictsOfConsensus(t *testing.T) {
	const duel, puts = "P1 propose a, P2 propose b", "c1 put x 1 via S1, c2 put x 2 via S2"
	const twoServers = "servers=2 window=1"
	oneBallot := engine.Menu{Bounds: []engine.Bound{{Limit: "ballots", N: 1}, {Limit: "retries", N: 0}}}
	crash := engine.Menu{NoFire: true, Crashes: 1}
	for _, c := range []struct {
		protocol string
		storeCase
		omits []string // reductions that must have no effect
	}{
		{"paxos", storeCase{"acceptors=2", "", duel, "AGREE", crash, []string{descHistory, descNoSinks}}, nil},
		{"paxos", storeCase{"acceptors=2 quorum1=1", "persist-vote", duel, "AGREE", crash, []string{descHistory, descNoSinks}}, nil},
		{"paxos", storeCase{"acceptors=2 proposers=1", "quorum-of-votes", "P1 propose a", "LEARN", crash, []string{descHistory}}, []string{descNoSinks}},
		{"paxos", storeCase{"acceptors=2 proposers=1", "persist-tried", "P1 propose a, P1 propose b", "AGREE", crash, nil}, []string{descHistory}},
		{"paxos", storeCase{"acceptors=2", "adopt-highest-vote", duel, "AGREE", engine.Menu{NoFire: true, InOrder: true}, nil}, []string{descHistory}},
		{"multi-paxos", storeCase{twoServers, "", puts, "P1a", oneBallot, []string{descEchoes, descHistory}}, nil},
		{"multi-paxos", storeCase{twoServers, "check-promise", puts, "P1a", oneBallot, nil}, nil},
		{"multi-paxos", storeCase{twoServers, "adopt-highest-vote", puts, "AGREE", oneBallot, []string{descEchoes}}, nil},
		{"multi-paxos", storeCase{twoServers + " commit=heartbeat", "", "c1 put x 1 via S1, c2 get x via S2", "LIN", oneBallot, []string{descEchoes}}, []string{descHistory}},
	} {
		setup := enginetest.Setup{Network: engine.SentSet, Settings: c.settings, Off: c.off, Calls: c.calls, Promised: c.property, Menu: c.menu}
		w := setup.World(t, presets.Protocols().Find(c.protocol))
		plain, plainDone := searchForVerdict(t, w, Options{Property: c.property})
		o := Options{Property: c.property, Reduce: allReductions}
		o.Reduce.large = true
		r, done := searchForVerdict(t, w, o)
		if !done || !plainDone || r.hasRun() != plain.hasRun() || r.hasRun() != (c.off != "") {
			t.Errorf("%+v: violated = %v, and without reductions %v (finished: %v, %v)", c, r.hasRun(), plain.hasRun(), done, plainDone)
		}
		for _, name := range slices.Concat(c.uses, c.omits) {
			if got, want := slices.Contains(r.Reduced, name), slices.Contains(c.uses, name); got != want {
				t.Errorf("%+v: %q had an effect = %v, want %v", c, name, got, want)
			}
		}
	}
}

func TestUndecidedSearchKeepsResultBelowDefaultLimit(t *testing.T) {
	menu := engine.Menu{Bounds: []engine.Bound{{Limit: "ballots", N: 1, Default: true}, {Limit: "retries", N: 1, Default: true}}}
	setup := enginetest.Setup{Network: engine.SentSet, Settings: "servers=2", Calls: "c1 put x 1", Menu: menu}
	o := Options{Reduce: allReductions, MaxStates: 300, Early: func(Early) {}, limits: stageLimits{direct: 10, randomOnly: 10, perStage: 10, perRound: 1_000}}
	r, err := Search(context.Background(), setup.World(t, presets.Protocols().Find("multi-paxos")), o)
	if err != nil {
		t.Fatal(err)
	}
	last := r.Early[len(r.Early)-1]
	if want := (engine.Bound{Limit: "retries"}); r.Exhausted || !last.Report.Exhausted || !slices.Contains(last.Report.Blocking, want) {
		t.Errorf("exhausted = %v, and in the last stage %v within %v; want false, and true within %v", r.Exhausted, last.Report.Exhausted, last.Menu.Bounds, want)
	}
}

func TestLowestBoundsAreSearchedFirst(t *testing.T) {
	var menu engine.Menu
	for _, limit := range []string{"ballots", "retries", "heartbeats"} {
		menu.Bounds = append(menu.Bounds, engine.Bound{Limit: limit, N: 1, Default: true})
	}
	setup := enginetest.Setup{Network: engine.SentSet, Settings: "servers=2", Calls: "c1 put x 1", Menu: menu}
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	o := Options{Reduce: allReductions, Early: func(Early) { stop() }, limits: stageLimits{direct: 10, randomOnly: 10, perStage: 4_000}}
	r, err := Search(ctx, setup.World(t, presets.Protocols().Find("multi-paxos")), o)
	if err != nil {
		t.Fatal(err)
	}
	want := []engine.Bound{menu.Bounds[0], {Limit: "retries"}, {Limit: "heartbeats"}}
	if first := r.Early[0]; r.Exhausted || !first.Report.Exhausted || !slices.Equal(first.Menu.Bounds, want) {
		t.Errorf("exhausted = %v, and in the first stage %v within %v; want false, and true within %v", r.Exhausted, first.Report.Exhausted, first.Menu.Bounds, want)
	}
}
