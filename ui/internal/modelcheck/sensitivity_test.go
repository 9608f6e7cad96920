package modelcheck_test

import (
	"context"
	"fmt"

	"strings"
	"testing"

	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/modelcheck"
)

// caseOf returns the default query of a scenario, with changed settings, bounds and rules.
func caseOf(tb testing.TB, name, with string) *modelcheck.Case {
	tb.Helper()
	p, ok := presets.Find(name)
	if !ok {
		tb.Fatalf("no scenario %q", name)
	}
	s, bounds, err := p.Script.Under(with, presets.Protocols())
	if err != nil {
		tb.Fatal(err)
	}
	start, err := s.World(presets.Protocols())
	if err != nil {
		tb.Fatal(err)
	}
	m, err := script.Bounded(modelcheck.Menu(s.Head, start.System().Protocol()), start.System().Config().Menu.Calls, bounds)
	if err != nil {
		tb.Fatal(err)
	}
	w, err := modelcheck.From(start, m, modelcheck.Network(start))
	if err != nil {
		tb.Fatal(err)
	}
	return &modelcheck.Case{
		About: modelcheck.About{Property: modelcheck.Property(w.System(), "")}, At: timeline.New(start).Start(), Menu: m, World: w,
		Options: explore.Options{Reduce: explore.Reductions{Advisory: true, Sinks: true}},
	}
}

// HangsOn finds the relaxation that turns each clean result into a violation.
//
//synod:release
func TestHangsOnFindsDecisiveChange(t *testing.T) {
	for _, row := range []struct {
		name, with string
		want       string
		long       bool
	}{
		{"lease-reads", "lease=1 ticks=0 leap=0", "a tick of one clock 15", true},
		{"gfs-slow-clock", "ticks=0", "a clock that jumps 2 ticks 9", true},
		{"lease-reads", "ticks=0 leap=0", "a clock that jumps 10 ticks 15", true},
		{"leader-change", "-adopt-highest-vote candidates=1", "ballots up to 2 10", false},
		{"quorum-read-write", "", "a crash that loses the disk 14", true},
		{"cut-at-epoch-end", "", "a crash that loses the disk 8", true},
		{"reaped-by-all", "", "once more 11", true},
		{"basic-paxos", "-fresh-promises ballots=1 crashes=0", "ballots up to 2 ", true},
		{"raft-basic", "-refuse-old-term", "terms up to 2 ", true},
		{"promise-lost", "crashes=0", "a crash ", true},
	} {
		if row.long && !testenv.Long() {
			continue
		}
		c := caseOf(t, row.name, row.with)
		if r, err := explore.Search(context.Background(), c.World, c.Options); err != nil || !r.Exhausted || r.Broken != nil {
			t.Errorf("%s: got report %v and error %v, want an exhaustive search without a violation", row.name, r, err)
			continue
		}
		if !row.long {
			c.Options.MaxStates = 2_000
		}
		h := c.AnalyzeSensitivity(context.Background())
		var got []string
		for _, o := range h.On {
			got = append(got, fmt.Sprint(o.What, " ", o.Steps()))
			if at := o.Start; at != nil {
				for _, step := range o.Run {
					next, _, err := at.Take(step)
					if err != nil {
						t.Errorf("%s: the run cannot be taken: %v", row.name, err)
						break
					}
					at = next
				}
			}
		}
		if !strings.Contains(strings.Join(got, "; "), row.want) {
			t.Errorf("%s %s: %q, want %s; %s", row.name, row.with, got, row.want, h.Describe(c.About))
		}
	}
}
