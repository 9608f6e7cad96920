package persistent_test

import (
	"maps"
	"math/rand"
	"slices"
	"strconv"
	"sync"
	"testing"

	"synod/internal/persistent"
)

func TestEveryVersionOfAMapMatchesABuiltInMap(t *testing.T) {
	rng := rand.New(rand.NewSource(1))
	versions, models := []persistent.Map[int, int]{{}}, []map[int]int{{}}
	for step := range 1500 {
		from := max(0, len(versions)-1-rng.Intn(2))
		m, model, key := versions[from], maps.Clone(models[from]), rng.Intn(400)
		if rng.Intn(1500) < step {
			m = m.Delete(key)
			delete(model, key)
		} else {
			m, model[key] = m.Set(key, step), step
		}
		versions, models = append(versions, m), append(models, model)
	}
	for i, m := range versions {
		keys, first := slices.Sorted(maps.Keys(models[i])), rng.Intn(400)
		if got := maps.Collect(m.All()); !maps.Equal(got, models[i]) || m.Len() != len(keys) {
			t.Fatalf("version %d: got %v with Len %d, want %v", i, got, m.Len(), models[i])
		}
		if (len(keys) > 0 && m.Last() != keys[len(keys)-1]) || m.Get(first) != models[i][first] {
			t.Fatalf("version %d: got Last %d and Get(%d) %d, want those of %v", i, m.Last(), first, m.Get(first), models[i])
		}
		var got []int
		for key := range persistent.Below(m, first) {
			got = slices.Insert(got, 0, key)
		}
		split := len(got)
		for key := range m.From(first) {
			got = append(got, key)
		}
		if want, _ := slices.BinarySearch(keys, first); !slices.Equal(got, keys) || split != want {
			t.Fatalf("version %d: got %v below %d and %v from it, want %v", i, got[:split], first, got[split:], keys)
		}
	}
}

func TestLastSharedIsJustBeforeTheFirstChange(t *testing.T) {
	rng := rand.New(rand.NewSource(1))
	var m persistent.Map[int, int]
	const size, leafSize = 1000, 12
	distant := 0
	for last := 1; last <= size; last++ {
		longer := m.Set(last, 0)
		key := 1 + rng.Intn(last)
		for changed, other := range map[int]persistent.Map[int, int]{key: longer.Set(key, 1), last: m} {
			got := persistent.LastShared(longer, other)
			if got >= changed || got != persistent.LastShared(other, longer) {
				t.Fatalf("%d keys: got %d and %d, want one key below %d", last, got, persistent.LastShared(other, longer), changed)
			}
			if got < changed-2*leafSize {
				distant++
			}
		}
		m = longer
	}
	if distant > size/10 {
		t.Errorf("got %d keys far from the change, want at most %d", distant, size/10)
	}
}

// Several goroutines extend and truncate the same list and text, as the workers of a search do.
func TestAppendingChangesNoEarlierVersion(t *testing.T) {
	type version struct {
		list, wantList []int
		text           persistent.Text
		wantText       string
	}
	extend := func(v version, item int) version {
		word := " " + strconv.Itoa(item)
		return version{persistent.Append(v.list, item), append(slices.Clone(v.wantList), item), v.text.Append(word), v.wantText + word}
	}
	var start version
	for range 200 {
		start = extend(start, 1)
	}
	var workers sync.WaitGroup
	for seed := range int64(4) {
		workers.Go(func() {
			rng, versions := rand.New(rand.NewSource(seed)), []version{start}
			for range 300 {
				v := versions[max(0, len(versions)-1-rng.Intn(3))]
				if n := len(v.list) - 1; rng.Intn(8) == 0 {
					v = version{v.list[:n], v.wantList[:n], v.text.Prefix(2 * n), v.wantText[:2*n]}
				}
				versions = append(versions, extend(v, 1+rng.Intn(2)))
			}
			for _, v := range versions {
				if !slices.Equal(v.list, v.wantList) || v.text.String() != v.wantText {
					t.Errorf("got %v and %q, want %v", v.list, v.text, v.wantList)
					return
				}
			}
		})
	}
	workers.Wait()
}

func TestAppendingTheSameItemAgainCopiesNothing(t *testing.T) {
	var list []int
	var text persistent.Text
	for range 1000 {
		list, text = persistent.Append(list, 1), text.Append("x")
	}
	if got := testing.AllocsPerRun(10, func() { persistent.Append(list, 2); text.Append("y") }); got > 0 {
		t.Errorf("allocations = %v, want 0", got)
	}
}

func TestIncrementChangesNoEarlierCounts(t *testing.T) {
	var none persistent.Counts
	once, _ := none.Increment(7)
	twice, _ := once.Increment(7)

	for want, counts := range []persistent.Counts{none, once, twice} {
		if _, got := counts.Increment(7); got != uint32(want+1) {
			t.Errorf("got %d, want %d", got, want+1)
		}
		if _, got := counts.Increment(8); got != 1 {
			t.Errorf("got %d for another key, want 1", got)
		}
	}
}
