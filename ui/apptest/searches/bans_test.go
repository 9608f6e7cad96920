package searches_test

import (
	"fmt"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
	"synod/engine/script"
	"synod/internal/testenv"
)

// worldWithBans returns the start state of a setup with the given "never" lines, separated by
// semicolons.
func worldWithBans(t *testing.T, setup enginetest.Setup, protocolName, lines string) *engine.World {
	t.Helper()
	w := setup.World(t, findProtocol(protocolName))
	m := w.System().Config().Menu
	for line := range strings.SplitSeq(lines, "; ") {
		b, err := script.ParseBan(line)
		if err != nil {
			t.Fatal(err)
		}
		m.Never = append(m.Never, b)
	}
	m, err := script.Bans(m, w.System())
	if err != nil {
		t.Fatal(err)
	}
	if w, err = w.Under(m); err != nil {
		t.Fatal(err)
	}
	return w
}

// On every network, a search takes exactly the steps that are not banned.
func TestSearchTakesNoBannedStep(t *testing.T) {
	testenv.NeedLong(t, "it searches under every ban")
	bans := []string{
		"crash A1", "deliver P1>*", "fire * retry", "call P2", `deliver *>* accept while up("A1")`,
		`deliver *>A2 while field("A1", "promised") != "1.P1"; crash A2`, `cut * * while flight() > 3`, "restart; heal",
		`call P2 while chosen() == ""`, `crash A2 while flight() < 3; fire P1 while outcome("P1.1") == ""`,
	}
	for _, c := range smallCases {
		free := c.setup.World(t, findProtocol(c.protocol))
		if c.protocol != "paxos" || free.System().HostOf("A1") != "A1" {
			continue
		}
		for _, line := range bans {
			w := worldWithBans(t, c.setup, c.protocol, line)
			depth := min(c.depth, 8)
			worlds, steps := countStates(w, depth)
			r := exploretest.Search(t, w, explore.Options{Property: "all", Depth: depth})
			if got, want := fmt.Sprint(r.States, r.Steps), fmt.Sprint(worlds, steps); got != want {
				t.Errorf("%s, never %s: states and steps = %s, reference search has %s", c.name, line, got, want)
			}
			if all, _ := countStates(free, depth); all < worlds {
				t.Errorf("%s, never %s: got %d states, want at most the %d without the ban", c.name, line, worlds, all)
			}
		}
	}
}

// Reductions respect bans: nodes that a ban distinguishes are not symmetric, and a banned reply is
// not merged with its request.
func TestReductionsRespectBans(t *testing.T) {
	setup := enginetest.Setup{Settings: "acceptors=3", Off: "adopt-highest-vote", Network: engine.SentSet,
		Menu: engine.Menu{NoFire: true}, Calls: pearOrApple}
	for line, breaks := range map[string]bool{
		"deliver A1>P2":                             true,
		"deliver *>P2 promise":                      false,
		"deliver A1>P2; deliver A2>P2":              false,
		`deliver *>P2 promise while chosen() != ""`: true, // P2 got its promises earlier
		`deliver *>* accept while chosen() != ""`:   false,
	} {
		w := worldWithBans(t, setup, "paxos", line)
		every := explore.Reductions{Advisory: true, Sinks: true, RPC: true, Symmetry: true}
		for _, reduce := range testenv.PickRows(t, []explore.Reductions{every},
			[]explore.Reductions{{}, {Symmetry: true}, {RPC: true}, every}) {
			r := exploretest.Search(t, w, explore.Options{Property: "AGREE", Reduce: reduce})
			if (r.Broken != nil) != breaks {
				t.Errorf("never %s, %v: broken = %v, want %v", line, r.Reduced, r.Broken != nil, breaks)
			}
		}
	}
}

// S2 hears the leader, which S3 cannot reach. With pre-vote and check-quorum, the leader stays as
// long as the election timer of S2 does not fire.
func TestRaftLeaderStaysWhileAFollowerHearsIt(t *testing.T) {
	const goal = `field("S1", "role") contains "follows"`
	setup := enginetest.Setup{
		Settings: "servers=3 pre-vote=true check-quorum=true", Network: engine.SentSet,
		Start:  "S1 log -@1, S2 log -@1, S3 log -@1, S1 leads",
		Menu:   engine.Menu{NoRepair: true, Bounds: []engine.Bound{{Limit: "terms", N: 3}, {Limit: "quorum-checks", N: 0}}},
		Before: "fire S1 beat\ndeliver S1>S2 append\ndeliver S2>S1\ndeliver S1>S3 append\ndeliver S3>S1\ncut S1 S3", OnBag: true,
	}
	for line, found := range map[string]bool{
		"fire S1 election": true,
		`fire S2 election while field("S2", "role") contains "follows"`: false,
	} {
		w := worldWithBans(t, setup, "raft", line)
		x, err := script.Compile(goal, w.System())
		if err != nil {
			t.Fatal(err)
		}
		r := exploretest.Search(t, w, explore.Options{Goal: x.Holds, Reads: x.Reads()})
		if r.Found != found || (!found && !r.Exhausted) {
			t.Errorf("never %s: found = %v after %d states, want %v", line, r.Found, r.States, found)
		}
	}
}
