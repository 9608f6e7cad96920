package history_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"synod/engine"
	"synod/engine/history"
	"synod/internal/testenv"
)

// counter is an object whose put adds its first argument and returns the sum. Its get returns the
// sum.
var counter = history.Object{First: "0", Apply: func(state string, op *engine.Op) (string, string) {
	if op.Name == "get" {
		return state, state
	}
	a, _ := strconv.Atoi(state)
	b, _ := strconv.Atoi(op.Args[0])
	sum := strconv.Itoa(a + b)
	return sum, sum
}}

func TestObjectLinearizability(t *testing.T) {
	for _, c := range []struct {
		name, want string
		lines      []string
	}{
		{"one after the other", "held", []string{"c1 put 1 1", "c1 ok", "c1 put 2 3", "c1 ok", "c2 get x 3", "c2 ok"}},
		{"both at once, either order", "held", []string{"c1 put 1 3", "c2 put 2 2", "c1 ok", "c2 ok"}},
		{"an addition is lost", "c2.1 put 2 2 → 2 cannot be ordered consistently with c1.1 put 1 1 → 1", []string{"c1 put 1 1", "c1 ok", "c2 put 2 2", "c2 ok"}},
		{"what failed did not happen", "c2.1 get x 1 → 1 cannot be ordered; c1.1 put 1 1 was reported as failed, so it must have no effect", []string{"c1 put 1 1", "c1 no", "c2 get x 1", "c2 ok"}},
		{"what is unknown may have", "held", []string{"c1 put 1 1", "c1 lost", "c2 get x 1", "c2 ok"}},
		{"or may not", "held", []string{"c1 put 1 1", "c1 lost", "c2 get x 0", "c2 ok"}},
		{"or may not yet", "held", []string{"c1 put 1 1", "c2 get x 0", "c2 ok", "c3 get x 1", "c3 ok"}},
		{"but not be undone", "c3.1 get x 0 → 0 cannot be ordered consistently with c2.1 get x 1 → 1, c1.1 put 1 1 (pending)",
			[]string{"c1 put 1 1", "c2 get x 1", "c2 ok", "c3 get x 0", "c3 ok"}},
	} {
		if got, _ := playHistory(t, counter.LIN(), c.lines...); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestViolationNamesOnlyItsOwnKey(t *testing.T) {
	keyed := register
	keyed.Key = func(op *engine.Op) string { return op.Args[0] }
	got, _ := playHistory(t, keyed.LIN(), "c1 put x 1", "c1 ok", "c3 put y 2", "c3 ok", "c3 put z 3", "c2 get x 2", "c2 ok")
	if want := "c2.1 get x 2 → 2 cannot be ordered consistently with c1.1 put x 1 → 1"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// The reference tries every order, with and without the operations that got no response.
func TestObjectMatchesBruteForce(t *testing.T) {
	testenv.CheckProperty(t, func(t *rapid.T) {
		var lines []string
		busy := map[string]bool{}
		for range rapid.IntRange(1, 9).Draw(t, "lines") {
			c := rapid.SampledFrom([]string{"c1", "c2", "c3"}).Draw(t, "client")
			if busy[c] {
				lines = append(lines, c+" "+rapid.SampledFrom([]string{"ok", "ok", "lost", "no"}).Draw(t, "end"))
				busy[c] = false
				continue
			}
			busy[c] = true
			lines = append(lines, c+" "+rapid.SampledFrom([]string{"put 1", "put 2", "get x"}).Draw(t, "what")+" "+rapid.SampledFrom([]string{"0", "1", "2", "3"}).Draw(t, "told"))
		}
		for n := range lines {
			got, w := playHistory(t, counter.LIN(), lines[:n+1]...)
			if broken := strings.Contains(got, "cannot be ordered"); broken != !hasCounterOrder(w.History()) {
				t.Fatalf("%v: got %s, but brute force disagrees", lines[:n+1], got)
			}
			if strings.Contains(got, "cannot be ordered") {
				return
			}
		}
	})
}

// hasCounterOrder reports whether some order explains the counter's history.
func hasCounterOrder(h engine.History) bool {
	var ops []*engine.Op
	for _, op := range h.Ops() {
		if op.Outcome != engine.Failed {
			ops = append(ops, op)
		}
	}
	var place func(state string, left []*engine.Op) bool
	place = func(state string, left []*engine.Op) bool {
		if !slices.ContainsFunc(left, func(o *engine.Op) bool { return o.Outcome == engine.OK }) {
			return true
		}
		for i, o := range left {
			if slices.ContainsFunc(left, func(p *engine.Op) bool { return p.HappensBefore(o) && p.Outcome == engine.OK }) {
				continue
			}
			next, answer := counter.Apply(state, o)
			if o.Outcome != engine.OK || answer == o.Value {
				if place(next, slices.Delete(slices.Clone(left), i, i+1)) {
					return true
				}
			}
		}
		return false
	}
	return place(counter.First, ops)
}
