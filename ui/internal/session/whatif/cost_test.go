package whatif_test

import (
	"strings"
	"testing"

	"synod/ui/internal/narrate/recap"
)

func TestCostlyFaultIsNotCalledHarmless(t *testing.T) {
	for _, c := range []struct {
		config   string
		seed     uint64
		commands string
		verdict  recap.Kind
		want     []string
	}{
		{"zookeeper", 1, "23s; crash c3; 40s", recap.Handover, []string{"Also, c1's lock(door) took 8 s longer.", "until c3's session expires"}},
		{"zookeeper", 9023, "28s; crash c1; 11s; restart c1; 20s", recap.Duration, []string{"no answer, but c3's lock(door) took 6 s longer."}},
		{"etcd", 3447, "14.1s; crash c2; 10.7s", recap.Handover, []string{"until c2's lease expires. c1's lock(door) took 15 s longer."}},
		{"multi-paxos resend=open announce=false", 1, "23s; crash S1; 40s", recap.Takeover, []string{"no answer, but S2 took over. Also, c1's get(x) took 10 s longer."}},
		{"kafka", 1, "23s; crash R1; 40s", recap.Retried, []string{"Also, R2 took over, and", "is on only 2 of its 3 replicas."}},
		{"raft", 1, "23s; crash S1; 40s", noFinding, []string{"Your crash changed no answer."}}, // a follower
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
	wantVerdict(t, s, recap.Takeover, "Your crash affected no request yet, but R2 took over.")
}

func TestWaitIsNotComparedWithALineThatLacksTheCrashedClient(t *testing.T) {
	s := play(t, "zookeeper", 9010)
	do(t, s, "19s; crash c2; 21s") // c2 has just unlocked; without its crash, c3 would wait even longer
	if got := s.Inquiry.CompareWithoutFaults().Headline; strings.Contains(got, "longer") || !strings.Contains(got, "c2's unlock() got no result") {
		t.Errorf("got %q, want only that c2's unlock gets no result", got)
	}
}
