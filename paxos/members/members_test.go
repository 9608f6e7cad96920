package members_test

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/paxos/members"
	"synod/quorum/sets"
)

func TestGroupConvertsBetweenSetsAndNames(t *testing.T) {
	g := members.Named("A", 4)
	s := g.Bit("A1") | g.Bit("A3")
	if g.Names(s) != "A1, A3" || s != sets.Of(0, 2) || g.Bit("P1") != 0 {
		t.Errorf("got set %b named %q and Bit(P1) = %b, want 101, \"A1, A3\" and 0", s, g.Names(s), g.Bit("P1"))
	}
	if !slices.Equal(g.List(g.All()), g) {
		t.Errorf("List(All()) = %v, want %v", g.List(g.All()), g)
	}
	next := func(id engine.NodeID) engine.NodeID { return g[(slices.Index(g, id)+1)%len(g)] }
	if got := g.Names(g.Rename(s, next)); got != "A2, A4" {
		t.Errorf("Rename = %s, want A2, A4", got)
	}
}

func TestCountAndMissingDescribeQuorums(t *testing.T) {
	g := members.Named("A", 4)
	rows, err := sets.Parse([]string{"rows", "2x2"}, 4, "A")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		q              sets.System
		s              sets.Set
		count, missing string
	}{
		{sets.Majority(4), sets.Of(0, 1), "2 of 3", "P1 needs 3 of A1, A2, A3, A4 up and reachable for Phase 1; A3, A4 are down or unreachable"},
		{sets.Majority(4), sets.Of(0, 1, 3), "3 of 3", ""},
		{rows, sets.Of(0, 1), "2 (quorum)", ""},
		{rows, sets.Of(0, 2), "2 (no quorum)", "P1 needs a quorum (rows 2x2) up and reachable for Phase 1; A2, A4 are down or unreachable"},
	} {
		if members.Count(c.s, c.q) != c.count {
			t.Errorf("Count(%v, %s) = %q, want %q", c.s.Members(), c.q, members.Count(c.s, c.q), c.count)
		}
		if got := strings.Join(g.Missing("P1", c.s, c.q, "for Phase 1"), ""); got != c.missing {
			t.Errorf("Missing(%v, %s) = %q, want %q", c.s.Members(), c.q, got, c.missing)
		}
	}
}
