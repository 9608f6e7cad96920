package modelcheck_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/modelcheck"
)

// If the shortest run to a goal repairs an existing fault, Reach also searches without repairs. A
// run that repairs its own fault does not trigger that.
func TestReachAlsoSearchesWithoutRepairs(t *testing.T) {
	unknown := func(w *engine.World) (bool, error) {
		of := func(op *engine.Op) bool { return op.Client == "c1" && op.Outcome == engine.Unknown }
		return w.Up("c1") && slices.ContainsFunc(w.History().Ops(), of), nil
	}
	granted := func(w *engine.World) (bool, error) { return w.Facts().Count("granted") > 0, nil }
	for name, x := range map[string]struct {
		before string
		goal   func(*engine.World) (bool, error)
		asked  bool
	}{
		"nothing is down":                  {"", unknown, false},
		"the keeper is":                    {"crash K", granted, true},
		"it is, and is not needed":         {"call c1 lock\ndeliver c1>K\ncrash K", granted, false},
		"the link is cut, and in the way":  {"cut c1 K\ncut c2 K", granted, true},
		"a link is cut that nobody misses": {"cut c2 K", granted, false},
	} {
		w := enginetest.Setup{Before: x.before, Menu: engine.Menu{Crashes: 1}, Calls: "c1 lock, c2 lock"}.World(t, enginetest.Lock())
		r, unrepaired, err := modelcheck.Reach(context.Background(), w, explore.Options{Goal: x.goal})
		if err != nil || !r.Found || (unrepaired != nil) != x.asked || (x.asked && (unrepaired.Found || !unrepaired.Exhausted)) {
			t.Errorf("%s: got found = %v, unrepaired = %+v, error %v; want found, with a second search: %v",
				name, r.Found, unrepaired, err, x.asked)
		}
	}
}

// A search continues the run, so calls that were made are not repeated.
func TestFromRemovesCallsAlreadyMade(t *testing.T) {
	w := enginetest.Setup{Before: "call c2 lock", Calls: "c1 lock, c2 lock, c2 lock"}.World(t, enginetest.Lock())
	from, err := modelcheck.From(w, w.System().Config().Menu, engine.SentSet)
	if err != nil {
		t.Fatal(err)
	}
	got := ""
	for _, c := range from.System().Config().Menu.Calls {
		got += c.Line() + "; "
	}
	if got != "call c1 lock; call c2 lock; " || from.System().Config().Network != engine.SentSet {
		t.Errorf("got calls %q on network %s, want one call per client on the sent-set", got, from.System().Config().Network)
	}
	if n := len(w.System().Config().Menu.Calls); n != 3 {
		t.Errorf("the original fault model has %d calls, want 3", n)
	}
}

// By default a search allows one crash instead of any number, no losses, and the protocol's own
// limits. A check section replaces all that.
func TestDefaultFaultModel(t *testing.T) {
	p := enginetest.Lock()
	p.Limits = []engine.Limit{{Name: "asks", Default: 2}, {Name: "grants"}, {Name: "waits", Default: 4}}
	h := script.Head{}
	h.Config.Menu = engine.Menu{Crashes: engine.Any, Drops: 3, Dups: 1, Cuts: 2, Ticks: 5, Bounds: []engine.Bound{{Limit: "waits", N: 1}}}
	m := modelcheck.Menu(h, p)
	if m.Crashes != 1 || m.Drops+m.Dups+m.Cuts != 0 || m.Ticks != 5 || len(m.Bounds) != 2 ||
		m.Bounds[0].N != 1 || m.Bounds[1] != (engine.Bound{Limit: "asks", N: 2}) {
		t.Errorf("got %+v, want 1 crash, 5 ticks, no network faults, waits=1 and asks=2", m)
	}
	if len(h.Config.Menu.Bounds) != 1 {
		t.Error("Menu modified the header's bounds")
	}
	h.Check = &engine.Menu{Cuts: 1}
	if m := modelcheck.Menu(h, p); m.Cuts != 1 || m.Crashes != 0 || m.Bounds != nil {
		t.Errorf("with a check section, got %+v, want only 1 cut", m)
	}
}

// If a goal compares with a value that never occurs, the answer lists the values that do.
// Elections keep random runs from committing the entry, but a short run does.
func TestUnmetOmitsAReachableComparison(t *testing.T) {
	w := enginetest.Setup{
		Start: "S1 term 1, S1 leads", Network: engine.SentSet, Calls: "c1 append a via S2, c1 read via S1",
		Menu: engine.Menu{Bounds: []engine.Bound{{Limit: "terms", N: 2}}},
	}.World(t, presets.Protocols().Find("raft"))
	got := modelcheck.Unmet(w, `outcome("c1.1") == "ok" and field("S1", "term") == 7`)
	if strings.Contains(got, "outcome") || !strings.Contains(got, `field("S1", "term") == 7 was never true`) {
		t.Errorf("got %q, want a note about the term only", got)
	}
}

func TestUnmetListsObservedValues(t *testing.T) {
	w := enginetest.Setup{Network: engine.SentSet, Calls: "c1 lock, c2 lock"}.World(t, enginetest.Lock())
	for goal, want := range map[string]string{
		`field("K", "holder") == "C1"`:                `field("K", "holder") == "C1" was never true in random runs. Values seen: "nobody", "c1", "c2".`,
		`field("K", "holder") == "c1" && up("K")`:     "",
		`!(field("K", "holder") == "C1") && !up("K")`: "",
		`not (field("K", "holder") != "C1")`:          `field("K", "holder") == "C1" was never true in random runs. Values seen: "nobody", "c1", "c2".`,
		`not (not (field("K", "holder") == "C1"))`:    `field("K", "holder") == "C1" was never true in random runs. Values seen: "nobody", "c1", "c2".`,
	} {
		x, err := script.Compile(goal, w.System())
		if err != nil {
			t.Fatal(err)
		}
		r, err := explore.Search(context.Background(), w, explore.Options{Goal: x.Holds, Reads: x.Reads()})
		if err != nil {
			t.Fatal(err)
		}
		more := modelcheck.Say(r, w, modelcheck.About{Goal: goal, Unmet: modelcheck.Unmet(w, goal)}).More
		if i := slices.IndexFunc(more, func(line string) bool { return strings.Contains(line, "never true") }); (i < 0 && want != "") ||
			(i >= 0 && more[i] != want) {
			t.Errorf("%s: got notes %q, want %q", goal, more, want)
		}
	}
}

// No message ever leaves a sent-set, so queries about messages in flight use a lossy bag, and the
// answer says so.
func TestInFlightQueryUsesBag(t *testing.T) {
	calls := enginetest.Setup{Calls: "c1 lock, c2 lock"}
	quiet := func(w *engine.World) engine.Verdict {
		if len(w.Flight()) == 0 && w.Facts().Count("granted") > 0 {
			return engine.Breaks("all is quiet")
		}
		return engine.Holds()
	}
	judged := calls
	judged.Judges = []engine.Property{{ID: "BUSY", OnWorld: quiet},
		{ID: "REST", OnWorld: func(*engine.World) engine.Verdict { return engine.Holds() }, AtRest: true}}
	for name, x := range map[string]struct {
		setup  enginetest.Setup
		about  modelcheck.About
		never  string
		drops  int // in the fault model
		net    engine.Network
		losses int // in the search
		length int // of the run that is found; 0: none
	}{
		"a goal": {calls, modelcheck.About{Goal: `flight() == 0 and len(facts("granted")) > 0`},
			"", 0, engine.Bag, engine.Any, 3},
		"one that can never be": {calls, modelcheck.About{Goal: `flight("grant") > 1`}, "", 0, engine.Bag, engine.Any, 0},
		"what else":             {calls, modelcheck.About{Goal: `len(facts("granted")) > 0`}, "", 0, engine.SentSet, 0, 2},
		"what is ruled out": {calls, modelcheck.About{Goal: `outcome("c1.1") == "ok"`},
			"call c2 * while flight() > 0", 2, engine.Bag, 2, 3},
		"a property of whole worlds":       {judged, modelcheck.About{Property: &judged.Judges[0]}, "", 0, engine.Bag, engine.Any, 3},
		"one that looks at nothing flying": {judged, modelcheck.About{Property: &judged.Judges[1]}, "", 0, engine.SentSet, 0, 0},
	} {
		w := x.setup.World(t, enginetest.Lock())
		m := w.System().Config().Menu
		m.Drops = x.drops
		if x.never != "" {
			b, err := script.ParseBan(x.never)
			if err != nil {
				t.Fatal(err)
			}
			m.Never = []engine.Ban{b}
		}
		from, err := x.about.Begin(w, m)
		if err != nil {
			t.Fatal(name, err)
		}
		o := explore.Options{Workers: 1}
		if x.about.Goal != "" {
			test, err := script.Compile(x.about.Goal, w.System())
			if err != nil {
				t.Fatal(err)
			}
			o.Goal, o.Reads = test.Holds, test.Reads()
		} else {
			o.Property = x.about.Property.ID
		}
		r, err := explore.Search(context.Background(), from, o)
		if err != nil {
			t.Fatal(name, err)
		}
		cfg := from.System().Config()
		if cfg.Network != x.net || cfg.Menu.Drops != x.losses || r.Length != x.length {
			t.Errorf("%s: got network %s, %d losses, length %d; want %s, %d, %d", name, cfg.Network,
				cfg.Menu.Drops, r.Length, x.net, x.losses, x.length)
		}
		more := modelcheck.Say(r, from, x.about).More
		if said := slices.ContainsFunc(more,
			func(line string) bool { return strings.Contains(line, "in flight") }); said != (x.net == engine.Bag) {
			t.Errorf("%s: got notes %q, want one on messages in flight exactly if the network is a bag", name, more)
		}
	}
}
