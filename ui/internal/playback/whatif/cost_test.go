package whatif_test

import (
	"strings"
	"testing"

	"synod/ui/internal/playback/whatif"
)

func TestCostlyFaultIsNotCalledHarmless(t *testing.T) {
	for _, c := range []struct {
		config   string
		seed     uint64
		commands string
		verdict  whatif.Verdict
		want     []string
	}{
		{"zookeeper", 1, "23s; crash c3; 40s", whatif.Slower, []string{"every answer is the same, but c1's lock(door) waited 7 s longer.", "until c3's session expires"}},
		{"zookeeper", 9023, "28s; crash c1; 11s; restart c1; 20s", whatif.Slower, []string{"every answer is the same, but c3's lock(door) waited 7 s longer."}},
		{"etcd", 122, "19s; crash c2", whatif.Changed, []string{"c1's lock(door) waited 7 s longer."}},
		{"multi-paxos", 1, "23s; crash S1; 40s", whatif.Slower, []string{"every answer is the same. S2 took over."}},
		{"multi-paxos", 1, "23s; crash S1; 20s; restart S1; 20s", whatif.Changed, []string{"instead of pea. S2 took over."}},
		{"kafka", 1, "23s; crash R1; 40s", whatif.Changed, []string{"when retried. R2 took over."}},
		{"raft", 1, "23s; crash S1; 40s", whatif.Unchanged, []string{"did not change the outcome"}}, // a follower
	} {
		s := play(t, c.config, c.seed)
		do(t, s, c.commands)
		wantVerdict(t, s, c.verdict, c.want...)
	}
}

func TestTakeoverIsNamedAlthoughNoClientHasNoticed(t *testing.T) {
	s := play(t, "kafka", 1)
	s.Sim.Clients = false
	do(t, s, "9s; crash R1; 30s")
	wantVerdict(t, s, whatif.NotYet, "Your crash affected no request yet. R2 took over.")
}

func TestWaitIsNotComparedWithALineThatLacksTheCrashedClient(t *testing.T) {
	s := play(t, "zookeeper", 9010)
	do(t, s, "19s; crash c2; 21s") // c2 has just unlocked; without its crash, c3 would wait even longer
	if got := s.CompareWithoutFaults().Headline; strings.Contains(got, "longer") || !strings.Contains(got, "c2's unlock() gets no result") {
		t.Errorf("got %q, want only that c2's unlock gets no result", got)
	}
}
