package session_test

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
)

func TestTwoSuggestedPutsDifferInValueAndCoordinator(t *testing.T) {
	for seed := range testenv.Pick[uint64](1, 6) {
		for steps := 0; steps < 40; steps += 3 {
			s, err := session.OpenFreePlay("quorum", "", seed+1, presets.Protocols())
			if err != nil {
				t.Fatal(err)
			}
			for range steps {
				s.Step()
			}
			var puts [2][]string
			for i, client := range []engine.NodeID{"c1", "c2"} {
				requests := s.Requests()
				put := requests[slices.IndexFunc(requests, func(r session.Request) bool { return r.Choice.From == client && r.Choice.Kind == "put" })]
				if _, err := s.Request(put.Choice); err != nil {
					t.Fatal(err)
				}
				puts[i] = put.Choice.Args()
			}
			if puts[0][1] == puts[1][1] || puts[0][3] == puts[1][3] {
				t.Errorf("seed %d, step %d: got %q and %q, want different values and coordinators", seed+1, steps, puts[0], puts[1])
			}
		}
	}
}

func TestTypedValuesAreNotTakenForNodes(t *testing.T) {
	s, err := session.OpenFreePlay("quorum", "", 1, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	if _, problem := s.Execute("call c2 put B A via C"); problem != "" {
		t.Fatal(problem)
	}
	if got := strings.Join(s.Timeline.Cursor().World.History().Pending("c2").Args, " "); got != "B A via dev3" {
		t.Errorf("got the arguments %q, want B A via dev3", got)
	}
}
