package explore

import (
	"context"
	"encoding/binary"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/presets"
)

// numberedKey returns a key of the given length that differs from the others only in its last bytes.
func numberedKey(length, number int) []byte {
	return binary.BigEndian.AppendUint32(make([]byte, length-4), uint32(number))
}

func TestKeySetHasExactlyWhatTheWorkersAdded(t *testing.T) {
	const keys, length = 20_000, 28
	var set keySet
	var wg sync.WaitGroup
	for range 2 {
		wg.Go(func() {
			for i := 0; i < keys; i += 2 {
				set.add(numberedKey(length, i))
			}
		})
	}
	wg.Wait()

	for i := range keys {
		if got, want := set.contains(numberedKey(length, i)), i%2 == 0; got != want {
			t.Fatalf("contains(key %d) = %v, want %v", i, got, want)
		}
	}
}

func TestKeySetForgetsKeysInsteadOfGrowing(t *testing.T) {
	const length = 4000
	const keys = keyShards * maxShardBytes / length
	var set keySet
	for i := range keys {
		key := numberedKey(length, i)
		set.add(key)
		if !set.contains(key) {
			t.Fatalf("key %d is missing right after it was added", i)
		}
	}

	for i := range set.shards {
		if got := len(set.shards[i].slots); got > maxShardBytes {
			t.Fatalf("shard %d has %d bytes, want at most %d", i, got, maxShardBytes)
		}
	}
}

// listLevel returns the fingerprints of a large level of two-phase commit, in their order. One worker has produced the
// earlier levels. For this one, the given number of workers have taken blocks in turn, as they would on a processor each.
func listLevel(t *testing.T, workers int) (fingerprints []uint64) {
	t.Helper()
	const depth = 10
	w, err := engine.New(enginetest.TwoPhase(7), engine.Config{Network: engine.SentSet})
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Property: "CONSISTENT", Workers: 1, Depth: depth - 1}
	s, err := newSearch(w, o)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.run(context.Background()); err != nil {
		t.Fatal(err)
	}

	s.workers = append(s.workers, newWorker(s, s.start, &o))
	level := s.level
	s.filled = make([][]rowBlock, len(level))
	for i := range level {
		var nextBlock atomic.Int64
		nextBlock.Store(int64(i))
		s.level = level[:i+1] // so that the worker stops after block i

		wk := s.workers[i%workers]
		wk.tag = levelTag(depth)
		s.expandBlocks(wk, &nextBlock)
	}
	s.advanceLevel(depth)

	for _, block := range s.level {
		for r := range block.rows(s.pool.rowWidth()) {
			fingerprints = append(fingerprints, r.fingerprint())
		}
	}
	return fingerprints
}

// See advanceLevel for why the order matters.
func TestTwoWorkersKeepTheOrderOfALevel(t *testing.T) {
	alone, together := listLevel(t, 1), listLevel(t, 2)
	if len(together) != len(alone) {
		t.Fatalf("got %d states from two workers, want %d", len(together), len(alone))
	}

	positions := map[uint64]int{}
	for i, fp := range alone {
		positions[fp] = i
	}
	distance := 0
	for i, fp := range together {
		distance += max(i-positions[fp], positions[fp]-i)
	}
	if got, limit := distance/len(alone), len(alone)/20; got > limit {
		t.Errorf("a state has moved by %d of %d places on average, want at most %d", got, len(alone), limit)
	}
}

// A step that records a forgotten fact again must be checked again, so the fact set must not claim to have it.
func TestFactSetClaimsNoForgottenFact(t *testing.T) {
	menu := engine.Menu{Bounds: []engine.Bound{{Limit: "ballots", N: 2}}}
	setup := enginetest.Setup{Network: engine.SentSet, Calls: "P1 propose pear, P2 propose fig", Menu: menu, Promised: "P1a"}
	o := Options{Property: "P1a", MaxStates: 3000, Reduce: allReductions}
	o.Reduce.needs = &needs{}
	w := setup.World(t, presets.Protocols().Find("paxos"))
	if _, err := Search(context.Background(), w, o); err != nil { // its restarts fill in o.Reduce.needs
		t.Fatal(err)
	}

	s, err := newSearch(w, o)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.run(context.Background()); err != nil || len(s.pool.omit.someFacts) == 0 {
		t.Fatalf("got the error %v and the forgettable kinds %q, want a search that forgets facts", err, s.pool.omit.someFacts)
	}

	for _, set := range *s.pool.facts.vals.Load() {
		for id, list := range *s.pool.recorded.vals.Load() {
			isMissing := func(f engine.Fact) bool { return !set.facts().Has(f) }
			if set.hasLists>>id&1 != 0 && slices.ContainsFunc(list, isMissing) {
				t.Fatalf("a fact set claims to have %v, but lacks one of them", list)
			}
		}
	}
}
