package sets_test

import (
	"fmt"
	"strconv"
	"testing"

	"synod/quorum/sets"
)

func ExampleFastApart() {
	classic, one, other, _ := sets.FastApart(sets.Majority(5), sets.Threshold(5, 3))
	fmt.Println(classic.Members(), one.Members(), other.Members())
	// Output: [0 1 2] [0 1 3] [2 3 4]
}

// The reference implementation tries all triples of sets, not only minimal quorums.
func TestFastApartMatchesBruteForce(t *testing.T) {
	for _, p := range systems {
		for _, q := range systems {
			if p.n != q.n {
				continue
			}
			classic, fast := parse(t, p.text, p.n), parse(t, q.text, q.n)
			want := false
			for _, a := range allSubsets(p.n) {
				for _, b := range allSubsets(p.n) {
					for _, c := range allSubsets(p.n) {
						want = want || (classic.Has(a) && fast.Has(b) && fast.Has(c) && a&b&c == 0)
					}
				}
			}
			a, b, c, apart := sets.FastApart(classic, fast)
			if apart != want || (apart && (a&b&c != 0 || !classic.Has(a) || !fast.Has(b) || !fast.Has(c))) {
				t.Errorf("%s and twice %s: disjoint = %v, want %v; witnesses %v, %v, %v", p.text, q.text, apart, want, a.Members(), b.Members(), c.Members())
			}
		}
	}
}

// For threshold systems, the condition is q + 2f > 2n.
func TestFastApartOnThresholds(t *testing.T) {
	for n := 1; n <= 9; n++ {
		for q := 1; q <= n; q++ {
			for f := 1; f <= n; f++ {
				if _, _, _, apart := sets.FastApart(sets.Threshold(n, q), sets.Threshold(n, f)); apart == (q+2*f > 2*n) {
					t.Errorf("n=%d q=%d f=%d: FastApart = %v, want %v", n, q, f, apart, !apart)
				}
			}
		}
	}
}

// maxChoosable returns how many of two values may have been chosen, at most, given the votes that a
// classic quorum reports. It tries every way in which the acceptors can have voted.
func maxChoosable(classic, fast sets.System) (most int) {
	n := classic.Nodes()
	for _, x := range allSubsets(n) { // the voters for one value; the rest voted for the other
		for _, q := range allSubsets(n) {
			if !classic.Has(q) {
				continue
			}
			left := 0
			for _, voters := range []sets.Set{x, sets.First(n) &^ x} {
				for _, f := range allSubsets(n) {
					if fast.Has(f) && voters&q&f == q&f {
						left++
						break
					}
				}
			}
			most = max(most, left)
		}
	}
	return most
}

// The published table: if any classic quorum and two fast quorums intersect, at most one value may
// have been chosen.
func TestFastQuorumsLeaveOneValue(t *testing.T) {
	for _, c := range []struct {
		n, fast, classic int
		one              bool
	}{{3, 3, 2, true}, {4, 3, 3, true}, {5, 4, 3, true}, {3, 2, 2, false}, {5, 3, 3, false}} {
		classic, fast := sets.Threshold(c.n, c.classic), sets.Threshold(c.n, c.fast)
		if left := maxChoosable(classic, fast); (left <= 1) != c.one {
			t.Errorf("n=%d fast=%d classic=%d: %d values may be chosen, want at most one = %v", c.n, c.fast, c.classic, left, c.one)
		}
		if _, _, _, apart := sets.FastApart(classic, fast); apart == c.one {
			t.Errorf("n=%d fast=%d classic=%d: FastApart = %v, want %v", c.n, c.fast, c.classic, apart, !c.one)
		}
	}
}

// With majorities as classic quorums, the fast quorums are 3 of 3, 3 of 4, 4 of 5, and so on.
func TestFastFor(t *testing.T) {
	for n, want := range map[int]string{1: "1", 2: "2", 3: "3", 4: "3", 5: "4", 6: "5", 7: "6", 8: "6", 9: "7"} {
		if got := sets.FastFor(sets.Majority(n)).String(); got != want {
			t.Errorf("FastFor(majority of %d) = %s, want %s", n, got, want)
		}
	}
	for _, s := range systems {
		classic := parse(t, s.text, s.n)
		k, _ := strconv.Atoi(sets.FastFor(classic).String())
		_, _, _, less := sets.FastApart(classic, sets.Threshold(s.n, max(1, k-1)))
		if _, _, _, apart := sets.FastApart(classic, sets.FastFor(classic)); apart || (k > 1 && !less) {
			t.Errorf("FastFor(%s) = %d, which is not the smallest safe size", s.text, k)
		}
	}
}
