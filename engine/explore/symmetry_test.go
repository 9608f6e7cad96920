package explore

import (
	"context"
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/internal/testenv"
	"synod/presets"
)

const figure3 = "ONE-LEADER-PER-EPOCH LEADER-APPEND-ONLY LOG-MATCH LEADER-COMPLETE SMS ACK-DURABLE"

// raftStart returns a Raft cluster whose calls may go to any server.
func raftStart(t testing.TB, setup enginetest.Setup, terms int) *engine.World {
	setup.Network = engine.SentSet
	setup.Menu.AnyVia = true
	setup.Menu.Bounds = []engine.Bound{{Limit: "terms", N: terms}}
	return setup.World(t, presets.Protocols().Find("raft"))
}

func largeOptions(property string) Options {
	o := Options{Property: property, Reduce: allReductions, Workers: 1}
	o.Reduce.large = true
	return o
}

// With each rule off, every step passes the symmetry self-test, and the verdict is that of a search
// without reductions.
//
//synod:release
func TestRaftSymmetryKeepsVerdicts(t *testing.T) {
	const maxStates = 60_000
	compared, violated := 0, 0
	rules := append([]string{"", "one-vote"}, testenv.Sample(t, presets.Protocols().Find("raft").Switches(), 50)...)
	for _, off := range rules {
		for _, w := range []*engine.World{
			raftStart(t, enginetest.Setup{Off: off, Settings: "noop=false", Promised: figure3, Menu: engine.Menu{Crashes: 1}}, 1),
			raftStart(t, enginetest.Setup{Off: off, Settings: "servers=2 noop=false", Promised: figure3, Calls: "c1 append a"}, 2),
		} {
			o := largeOptions(allProperties)
			o.checker.checkAll = true
			o.MaxStates = maxStates
			r, err := Search(context.Background(), w, o)
			if err != nil || !slices.Contains(r.Reduced, descSymmetry) {
				t.Fatalf("without %q: got %+v, error %v; want a search with symmetry", off, r, err)
			}

			plain, err := Search(context.Background(), w, Options{Property: allProperties, MaxStates: maxStates, Workers: 1})
			if err != nil {
				t.Fatal(err)
			}
			if r.Stop != 0 || plain.Stop != 0 {
				continue
			}

			compared++
			if plain.hasRun() {
				violated++
			}
			if r.hasRun() != plain.hasRun() || (!r.Longer && r.Length != plain.Length) {
				t.Errorf("without %q: violated = %v in %d steps, want %v in %d", off, r.hasRun(), r.Length, plain.hasRun(), plain.Length)
			}
		}
	}

	t.Logf("%d of %d verdicts compared, of which %d are violations", compared, 2*len(rules), violated)
	if compared < len(rules) || violated == 0 {
		t.Error("want half of the verdicts compared, and a violation")
	}
}

func TestRaftSymmetryIsOffWhereServersDiffer(t *testing.T) {
	for _, c := range []struct {
		setup    enginetest.Setup
		steps    string
		property string
		want     int
	}{
		{setup: enginetest.Setup{Calls: "c1 append a"}, property: "SMS", want: 6},
		{setup: enginetest.Setup{Calls: "c1 append a"}, property: "LIN"},
		{setup: enginetest.Setup{Calls: "c1 append a via S2"}, property: "SMS"},
		{setup: enginetest.Setup{Calls: "c1 transfer S2"}, property: "SMS"},
		{setup: enginetest.Setup{Settings: "members=3"}, property: "SMS"},
		{setup: enginetest.Setup{Settings: "witnesses=1"}, property: "SMS"},
		{setup: enginetest.Setup{Settings: "machine=keys ttl=5"}, property: "SMS"},
		{setup: enginetest.Setup{Start: "S1 log a@1, S1 leads"}, property: "SMS"},
		{steps: "call c1 transfer S2", property: "SMS"},
	} {
		s, err := newSearch(enginetest.Play(t, raftStart(t, c.setup, 2), c.steps), largeOptions(c.property))
		if err != nil {
			t.Fatal(err)
		}
		if got := len(s.pool.renamings); got != c.want {
			t.Errorf("%+v: got %d renamings, want %d", c, got, c.want)
		}
	}
}

// BenchmarkRaftLastStage runs the last stage of a check of three servers, with one call and two terms.
func BenchmarkRaftLastStage(b *testing.B) {
	w := raftStart(b, enginetest.Setup{Calls: "c1 append a"}, 2)
	for _, name := range []string{"symmetry", "none"} {
		b.Run(name, func(b *testing.B) {
			o := largeOptions("SMS")
			o.Reduce.Symmetry = name == "symmetry"
			for b.Loop() {
				r, err := Search(context.Background(), w, o)
				if err != nil || !r.Exhausted {
					b.Fatalf("got %+v, error %v; want an exhaustive search", r, err)
				}
				b.ReportMetric(float64(r.States), "states")
			}
		})
	}
}
