package explore

import (
	"context"
	"errors"
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/internal/testenv"
)

// newTwoPhaseSearch returns a single-worker search whose internals a test can manipulate. Several
// tests here disable a mechanism on purpose, to show that the pinned results depend on it.

func newTwoPhaseSearch(t *testing.T, o Options) *search {
	t.Helper()
	w, err := engine.New(enginetest.TwoPhase(3), engine.Config{Network: engine.SentSet})
	if err != nil {
		t.Fatal(err)
	}
	o.Workers = 1
	s, err := newSearch(w, o)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestVisitedSetRemovesDuplicates(t *testing.T) {
	s := newTwoPhaseSearch(t, Options{Property: "CONSISTENT", Depth: 5})
	rows := 0
	s.visited.addRoot(s.workers[0].rowKey(s.pool.packState(s.start, s.workers[0].lab)))
	level := []rowBlock{rowBlock(s.pool.packState(s.start, s.workers[0].lab))}
	for depth := 1; depth <= 5; depth++ {
		wk := s.workers[0]
		wk.tag, wk.nextLevel = levelTag(depth), nil
		for _, b := range level {
			for r := range b.rows(s.pool.rowWidth()) {
				wk.visited = newVisitedSet(1) // forget all states before each row
				wk.expandRow(r)
				wk.flushSuccessors()
			}
		}
		level = wk.nextLevel
		for _, b := range level {
			for range b.rows(s.pool.rowWidth()) {
				rows++
			}
		}
	}
	right := newTwoPhaseSearch(t, Options{Property: "CONSISTENT", Depth: 5})
	if err := right.run(context.Background()); err != nil {
		t.Fatal(err)
	}
	if rows+1 <= right.visited.len() {
		t.Errorf("got %d rows without the visited set, want more than the %d with it", rows+1, right.visited.len())
	}
}

// totalPathLength returns the sum, over all visited states, of the length of the parent chain to
// the start. A cycle fails the test.
func (s *search) totalPathLength(t *testing.T) (sum int) {
	t.Helper()
	for e := range s.visited.allEntries {
		fp, steps := e.fp, 0
		for at := fp; at != 0; steps++ {
			if steps > s.visited.len() {
				t.Fatalf("the parent chain of %016x has a cycle", fp)
			}
			at, _ = s.visited.parentOf(at)
		}
		sum += steps
	}
	return sum
}

func TestExpandLevelWaitsForAllWorkers(t *testing.T) {
	s := newTwoPhaseSearch(t, Options{Property: "CONSISTENT", Depth: 6})
	if err := s.run(context.Background()); err != nil {
		t.Fatal(err)
	}
	worlds := 0
	for _, b := range s.level {
		for range b.rows(s.pool.rowWidth()) {
			worlds++
		}
	}
	s.expandLevel(7, worlds)
	done := 0
	for _, wk := range s.workers {
		done += int(wk.done.Load())
	}
	if worlds < 10 || done != worlds {
		t.Errorf("expanded %d states, want all %d (at least 10)", done, worlds)
	}
}

func TestPairMapKeepsKeysDistinct(t *testing.T) {
	var m pairMap[uint64]
	want := map[[2]uint32]uint64{}
	for _, a := range []uint32{0, 1, 2, 77, 1<<16 + 1, 1<<32 - 2} {
		for _, b := range []uint32{0, 1, 2, 78, 1<<24 + 1, 1<<32 - 2} {
			if _, known := m.get(a, b); known {
				t.Errorf("get(%d, %d) found a value before put", a, b)
			}
			want[[2]uint32{a, b}] = uint64(a)*31 + uint64(b)
			m.put(a, b, uint64(a)*31+uint64(b))
		}
	}
	for i := range uint32(2000) {
		m.put(5, i+10, uint64(i))
		want[[2]uint32{5, i + 10}] = uint64(i)
	}
	for key, v := range want {
		got, ok := m.get(key[0], key[1])
		if !ok {
			t.Fatalf("get(%v) found nothing, want %d", key, v)
		}
		if *got != v {
			t.Fatalf("get(%v) = %d, want %d", key, *got, v)
		}
	}
}

// Cutting and healing a link is a cycle, so many states have both short and long paths.
func TestLevelOrderGivesShorterPathsThanDepthFirst(t *testing.T) {
	w, err := engine.New(enginetest.Lock(), engine.Config{Network: engine.SentSet, Menu: engine.Menu{
		Cuts: engine.Any, Calls: []engine.Choice{{Verb: engine.CallOp, From: "c1", Kind: "lock"}, {Verb: engine.CallOp, From: "c2", Kind: "lock"}},
	}})
	if err != nil {
		t.Fatal(err)
	}
	right, err := newSearch(w, Options{Property: "MUTEX", Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	if err := right.run(context.Background()); err != nil {
		t.Fatal(err)
	}
	s, err := newSearch(w, Options{Property: "MUTEX", Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	wk := s.workers[0]
	wk.tag, wk.commute = levelTag(0), false // commuting needs siblings in the same level
	root := s.pool.packState(s.start, wk.lab)
	s.visited.addRoot(wk.rowKey(root))
	for stack := []row{root}; len(stack) > 0; { // depth first
		r := stack[len(stack)-1]
		stack, wk.nextLevel = stack[:len(stack)-1], nil
		s.visited.beginLevel(0) // each state is a level of its own
		wk.expandRow(r)
		wk.flushSuccessors()
		for _, b := range wk.nextLevel {
			for r := range b.rows(s.pool.rowWidth()) {
				stack = append(stack, slices.Clone(r))
			}
		}
	}
	if s.visited.len() != right.visited.len() {
		t.Fatalf("got %d states depth first, want %d as breadth first", s.visited.len(), right.visited.len())
	}
	if deep, level := s.totalPathLength(t), right.totalPathLength(t); deep <= level {
		t.Errorf("total path length = %d depth first, want more than %d breadth first", deep, level)
	}
}

func TestOnlySelectedInvariantsEndTheSearch(t *testing.T) {
	w, err := engine.New(enginetest.Lock(), engine.Config{Network: engine.SentSet, Off: []string{"one-holder"}, Menu: engine.Menu{
		Calls: []engine.Choice{{Verb: engine.CallOp, From: "c1", Kind: "lock"}, {Verb: engine.CallOp, From: "c2", Kind: "lock"}},
	}})
	if err != nil {
		t.Fatal(err)
	}
	for _, disabled := range []bool{false, true} {
		s, err := newSearch(w, Options{Property: "MUTEX", Workers: 1})
		if err != nil {
			t.Fatal(err)
		}
		if disabled {
			s.pool.stopOnBreak = 0
		}
		if err := s.run(context.Background()); err != nil {
			t.Fatal(err)
		}
		if found := s.report.hit != nil; found == disabled {
			t.Errorf("invariant deselected = %v: found = %v, want %v", disabled, found, !disabled)
		}
	}
}

// The parent must not depend on which worker comes first. The least one is kept, but only among
// those of the level in which the state is new.
func TestVisitedSetKeepsLeastParent(t *testing.T) {
	s := newVisitedSet(1)
	fresh := 0
	add := func(fp, parent uint64, tag uint8) bool {
		s.beginBatch()
		isNew := s.add(fp<<tagBits, parent<<tagBits, tag)
		if isNew {
			fresh++
			s.endBatch(1)
		} else {
			s.endBatch(0)
		}
		return isNew
	}
	for _, parent := range []uint64{10, 20, 50, 90} {
		add(parent, 0, 2)
	}
	if !add(7, 50, 3) || add(7, 20, 3) || add(7, 90, 3) || add(7, 10, 4) {
		t.Error("add(7) must report a new entry the first time only")
	}
	if parent, ok := s.parentOf(7 << tagBits); !ok || parent != 20<<tagBits {
		t.Errorf("parent = %d, want 20", parent>>tagBits)
	}
	for i := uint64(100); i < 5000; i++ {
		add(i<<40|i, i, 5)
	}
	if parent, ok := s.parentOf(7 << tagBits); !ok || parent != 20<<tagBits || s.len() != fresh || fresh != 4905 {
		t.Errorf("after growing: parent = %d, len = %d; want 20, 4905", parent>>tagBits, s.len())
	}
}

// A set of several chunks keeps all entries when it grows, including those whose probe wrapped
// around from the last slot to the first.
func TestVisitedSetSurvivesGrowthAcrossChunks(t *testing.T) {
	testenv.NeedLong(t, "it fills a set with millions of entries")
	s := newVisitedSet(2)
	var all []uint64
	for i := range uint64(9) {
		all = append(all, ^uint64(0)-i) // all hash to the last slot
	}
	for i := range uint64(13 * chunkSize / 4) {
		all = append(all, (i*0x9e3779b97f4a7c15)|1<<tagBits)
	}
	for _, fp := range all {
		s.beginBatch()
		s.add(fp, fp, 1)
		s.endBatch(1)
	}
	for _, fp := range all {
		if _, met := s.parentOf(fp); !met {
			t.Fatalf("%016x is missing after growth", fp)
		}
	}
}

// A goal can be slow, so a canceled search must stop within the level and not finish it.
func TestCancellationInterruptsALevel(t *testing.T) {
	const cancelAt = 5000
	ctx, cancel := context.WithCancelCause(context.Background())
	defer cancel(nil)
	var s *search
	evaluated := 0
	goal := func(*engine.World) (bool, error) {
		evaluated++
		if evaluated == cancelAt {
			cancel(errors.New("canceled by the test"))
			s.checkLimits(ctx) // as the monitor will, so that the test does not depend on when it runs
		}
		return false, nil
	}
	w := enginetest.Setup{Network: engine.SentSet}.World(t, enginetest.TwoPhase(8))
	s, err := newSearch(w, Options{Workers: 1, Goal: goal})
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.runWithRestarts(ctx)
	if err != nil || r.Stopped != "canceled by the test" || r.Exhausted {
		t.Fatalf("got %+v, %v; want a search stopped by the context", r, err)
	}
	// The worker may expand checkEvery more states, which have a few new successors each.
	if extra, limit := evaluated-cancelAt, 10*checkEvery; extra > limit {
		t.Errorf("goal evaluations after cancellation = %d, want at most %d", extra, limit)
	}
}
