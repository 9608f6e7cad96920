package whatif_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/session"
)

// readAtEnd returns what a read finds after one side of a comparison.
func readAtEnd(t *testing.T, s *session.Session, end *timeline.Point, read string) string {
	t.Helper()
	fork := s.Sim.Fork(end)
	fork.Clients = false
	client, rest, _ := strings.Cut(read, " ")
	name, args, _ := strings.Cut(rest, " ")
	if !fork.InjectAt(engine.Choice{Verb: engine.CallOp, From: engine.NodeID(client), Kind: name, Key: args}, fork.Now()) {
		t.Fatalf("cannot call %s", read)
	}
	for fork.World().History().Pending(engine.NodeID(client)) != nil && fork.Step() {
	}
	return fork.World().History().Last().Value
}

func TestUnchangedOutcomeHasTheSameValue(t *testing.T) {
	for _, c := range []struct{ config, first, second, read string }{
		{"multi-paxos", "c1 put x fig via LEADER", "c2 put x rice via LEADER", "c1 get x via LEADER"},
		{"raft clients=2", "c1 append fig via LEADER", "c2 append rice via LEADER", "c1 read via LEADER"},
		{"raft clients=2 machine=keys", "c1 put x fig via LEADER", "c2 put x rice via LEADER", "c1 get x via LEADER"},
		{"zab clients=2", "c1 write fig via LEADER", "c2 write rice via LEADER", "c1 read via LEADER"},
		{"write-all clients=2", "c1 append fig via LEADER", "c2 append rice via LEADER", "c1 read via LEADER"},
		{"quorum versions=lww", "c1 put x fig via dev1", "c2 put x rice via dev1", "c1 get x via dev1"},
		{"quorum", "c1 put x fig via dev1", "c2 put x rice via dev1", "c1 get x via dev1"},
	} {
		for seed := range uint64(testenv.Pick(1, 20)) {
			s, random := play(t, c.config, seed), rand.New(rand.NewPCG(seed, 3))
			s.Sim.Clients = false
			do(t, s, "20s")
			server := "dev1"
			if strings.Contains(c.first, "LEADER") {
				server = string(findLeader(t, s))
			}

			const race = "call %s; delay c1>LEADER; %dms; call %s; %dms; release c1>LEADER; 9s"
			do(t, s, strings.ReplaceAll(fmt.Sprintf(race, c.first, 300+random.IntN(600), c.second, random.IntN(2500)), "LEADER", server))
			got, read := s.Inquiry.CompareWithoutFaults(), strings.ReplaceAll(c.read, "LEADER", server)
			withoutDelay, withDelay := ends(got)
			before, after := readAtEnd(t, s, withoutDelay, read), readAtEnd(t, s, withDelay, read)

			if before != after && strings.Contains(got.Headline, "did not change") {
				t.Errorf("%s, seed %d: got %q, but a read finds %s instead of %s", c.config, seed, got.Headline, after, before)
			}
		}
	}
}

func TestLossOfALeaderCostsTime(t *testing.T) {
	s := play(t, "multi-paxos", 1)
	s.Sim.Clients = false
	do(t, s, "20s")
	leader := string(findLeader(t, s))
	do(t, s, "crash "+leader+"; call c1 put x fig via "+leader)
	wantVerdict(t, s, recap.Takeover, "Your crash changed no answer, but S2 took over. Also, c1's put(x, fig) took")
}

func TestRetriedRequestIsNoSameAnswer(t *testing.T) {
	s := play(t, "raft", 3)
	do(t, s, "20s")
	s.Sim.Clients = false
	do(t, s, "9s; partition "+string(findLeader(t, s))+"; 15s; heal; 5s")
	s.Sim.Clients = true
	do(t, s, "10s")
	wantVerdict(t, s, recap.Retried, "With your partition, c1's append(soup) needed a retry. Also, S2 took over.")
}
