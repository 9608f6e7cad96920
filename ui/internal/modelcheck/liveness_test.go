package modelcheck_test

import (
	"context"
	"testing"

	"synod/engine/explore"
	"synod/ui/internal/modelcheck"
)

// livenessCase returns a liveness query for a scenario.
func livenessCase(tb testing.TB, name, with, goal string) *modelcheck.Case {
	tb.Helper()
	c := caseOf(tb, name, with)
	c.About, c.Menu, c.Options = modelcheck.About{Goal: goal, Fair: &explore.Fairness{}}, modelcheck.Fairly(c.Menu), explore.Options{}
	var err error
	if c.World, err = c.About.Begin(c.At.World, c.Menu); err != nil {
		tb.Fatal(err)
	}
	return c
}

// A liveness result can depend on timers that wait for messages, or on the fault budget.
func TestHangsOnForLiveness(t *testing.T) {
	for _, row := range []struct{ name, with, goal, want string }{
		{"first-steps", "crashes=0", `chosen() != ""`, "Without that assumption it is NO: if timers fire at any time, there is a counterexample in 18 steps. The verdict depends on the bounds. With a crash: NO, in 9 steps."},
		{"two-phase-commit", "", `field("D1", "state") in ["committed", "aborted"]`, "It also holds if timers fire at any time. Still yes with any one of these: 2 crashes, a cut link, a lost message."},
	} {
		c := livenessCase(t, row.name, row.with, row.goal)
		r, err := modelcheck.Ever(context.Background(), c.World, row.goal, c.Options, *c.About.Fair)
		if err != nil || !r.Course.Holds {
			t.Fatalf("%s: got report %+v and error %v, want liveness to hold", row.name, r, err)
		}
		if h := c.AnalyzeSensitivity(context.Background()); h.Describe(c.About) != row.want {
			t.Errorf("%s: got %q, want %q", row.name, h.Describe(c.About), row.want)
		}
	}
}

// A liveness counterexample found with fewer faults or lower limits is still valid. One found by
// banning a call is not, because a fair run would make the call.
func TestSmallerForLiveness(t *testing.T) {
	c := livenessCase(t, "two-phase-commit", "crashes=2", `field("D1", "state") == "committed"`)
	c.Options.MaxStates = 200
	s := c.Smaller(context.Background())
	if s.Run == nil || !s.Run.Refuted() || !s.Into(&explore.Report{}).Refuted() {
		t.Errorf("got %+v, want a counterexample with fewer crashes", s)
	}
	c = livenessCase(t, "raft-basic", "crashes=0", `outcome("c1.1") == "ok"`)
	c.Options.MaxStates = 500
	if s := c.Smaller(context.Background()); s.Run != nil {
		t.Errorf("got counterexample %+v, want none from a search that bans a call", s.Run)
	}
}
