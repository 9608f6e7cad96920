package searches_test

import (
	"maps"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
	"synod/internal/testenv"
)

// canonicalFingerprint is the reference for symmetry reduction: the minimum fingerprint of w over
// all renamings of symmetric nodes.
func canonicalFingerprint(w *engine.World) uint64 {
	sys, parts := w.System(), w.Checker().Apart()
	menu := sys.Config().Menu
	var best uint64
	for i, r := range w.Checker().Renamings() {
		sum := w.Checker().HistoryTerm(parts.History) + w.Checker().RestTermUnder(r, parts.Rest, &menu)
		for _, kind := range sys.Protocol().Facts {
			for f := range parts.Facts.Of(kind.ID) {
				sum += w.Checker().FactTermUnder(r, f)
			}
		}
		for h := range sys.Hosts() {
			sum += w.Checker().HostTermUnder(r, h, parts.Hosts[h])
		}
		for _, m := range parts.Flight {
			sum += w.Checker().MessageTermUnder(r, m)
		}
		if i == 0 && sum != w.Fingerprint() {
			panic("the identity renaming changes the fingerprint")
		}
		if i == 0 || sum < best {
			best = sum
		}
	}
	return best
}

// With symmetry reduction, the search visits exactly one state of each equivalence class.
func TestSymmetryVisitsEachClassOnce(t *testing.T) {
	for _, c := range []struct {
		settings string
		menu     engine.Menu
		depth    int
		rpc      bool
	}{
		{"acceptors=3 learners=1", engine.Menu{NoFire: true}, 7, false},
		{"acceptors=2 learners=2", engine.Menu{NoFire: true, Crashes: 1}, 6, false},
		{"acceptors=3 nacks=true", engine.Menu{NoFire: true, Cuts: 1}, 4, false},
		{"acceptors=2 learners=2", engine.Menu{NoFire: true, Crashes: 1}, 5, true},
	} {
		w := enginetest.Setup{Settings: c.settings, Network: engine.SentSet, Menu: c.menu,
			Calls: pearOrApple}.World(t, findProtocol("paxos"))
		classes, take := map[uint64]bool{}, takeStep
		if c.rpc {
			take = takeRPCStep // a crash and its restart are two steps of one host
		}
		worlds, _ := reachableStates(w, c.depth, take)
		for _, w := range worlds {
			classes[canonicalFingerprint(w)] = true
		}
		r := exploretest.Search(t, w,
			explore.Options{Property: "AGREE", Depth: c.depth, Reduce: explore.Reductions{Symmetry: true, RPC: c.rpc}})
		if r.States != len(classes) {
			t.Errorf("%s: %d worlds under symmetry; there are %d classes", c.settings, r.States, len(classes))
		}
	}
}

// With symmetry reduction, the search finds a counterexample of the same length as without.
func TestSymmetryKeepsCounterexampleLength(t *testing.T) {
	for _, off := range []string{"adopt-highest-vote", "check-promise"} {
		w := enginetest.Setup{Off: off, Network: engine.SentSet, Menu: noTimers, Calls: pearOrApple}.World(t, findProtocol("paxos"))
		r := exploretest.Search(t, w, explore.Options{Property: "AGREE", Reduce: explore.Reductions{Symmetry: true}})
		if r.Broken == nil || len(r.Trace) != 14 || r.Why == "" {
			t.Errorf("%s: %d choices, %q; expected the 14 that a full search needs", off, len(r.Trace), r.Why)
		}
	}
}

// Nodes declared symmetric must be so: states that differ only by a renaming must have the same
// successors up to renaming. This checks the first states of each scenario.
func TestSymmetricNodesBehaveAlike(t *testing.T) {
	tried := 0
	for _, p := range testenv.Sample(t, allPresets(), 24) {
		w := searchStart(t, p)
		if w.Checker().Renamings() == nil {
			continue
		}
		tried++
		if w, other := findAsymmetry(w, 50); w != nil {
			t.Errorf("%s: two states differ only by a renaming but have different successors:\n%s\n%s",
				p.Name, w.AppendTo(nil), other.AppendTo(nil))
		}
	}
	if want := testenv.Pick(1, 20); tried < want {
		t.Errorf("got %d scenarios with symmetric nodes, want at least %d", tried, want)
	}
}

// findAsymmetry searches the first states from w for two that are equivalent under symmetry but
// have different successors. It returns nil, nil if there are none.
func findAsymmetry(w *engine.World, maxStates int) (a, b *engine.World) {
	type class struct {
		first      *engine.World
		successors map[uint64]bool
	}
	menu := w.System().Config().Menu
	visited, classes := map[uint64]bool{w.Fingerprint(): true}, map[uint64]class{}
	for queue := []*engine.World{w}; len(queue) > 0 && len(visited) < maxStates; queue = queue[1:] {
		w, successors := queue[0], map[uint64]bool{}
		for _, c := range w.Enabled(&menu, nil) {
			next := takeStep(w, c)
			successors[canonicalFingerprint(next)] = true
			if !visited[next.Fingerprint()] {
				visited[next.Fingerprint()] = true
				queue = append(queue, next)
			}
		}
		if c, known := classes[canonicalFingerprint(w)]; !known {
			classes[canonicalFingerprint(w)] = class{w, successors}
		} else if !maps.Equal(c.successors, successors) {
			return c.first, w
		}
	}
	return nil, nil
}
