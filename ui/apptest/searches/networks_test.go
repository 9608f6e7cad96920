package searches_test

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/internal/testenv"
)

// Every run on a duplicating network (a set) can be replayed on an unordered one (a bag) with
// explicit duplicates, and ends with the same node states and facts.
func TestEverySetRunReplaysOnABag(t *testing.T) {
	rng := rand.New(rand.NewPCG(3, 4))
	copies, each := 0, testenv.PickCase(1, 8)
	for _, p := range testenv.Sample(t, allPresets(), 16) {
		for range each {
			start := searchStart(t, p)
			run, set := takeRandomSteps(start, rng, 40)
			bagged, err := explore.Bagged(start, run)
			if err != nil {
				t.Fatalf("%s: %v\n%v", p.Name, err, enginetest.Lines(run))
			}
			bag := start.On(engine.Bag)
			for _, c := range bagged {
				if bag, _, err = bag.Take(c); err != nil {
					t.Fatalf("%s: %v", p.Name, err)
				}
			}
			copies += len(bagged) - len(run)
			if !bytes.Equal(encodeWithoutNetwork(set), encodeWithoutNetwork(bag)) {
				t.Errorf("%s: the run ends in a different state on a bag\n%v", p.Name, enginetest.Lines(bagged))
			}
		}
	}
	if copies == 0 {
		t.Error("no run needed a duplicate, so the conversion was not tested")
	}
}

// encodeWithoutNetwork encodes a state without its messages in flight and its spent fault budget.
func encodeWithoutNetwork(w *engine.World) []byte {
	checker := w.Checker()
	parts := checker.Apart()
	var b []byte
	for i, h := range parts.Hosts {
		b = checker.AppendHost(b, i, h)
	}
	return slices.Concat(b, engine.AppendInt(nil, int64(checker.FactsTerm(parts.Facts))),
		engine.AppendInt(nil, int64(checker.HistoryTerm(parts.History))))
}
