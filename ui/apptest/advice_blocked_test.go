package apptest

import (
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/ui/tui"
)

func TestBlockedClusterKeepsShowingItsCure(t *testing.T) {
	cases := []struct{ config, faults, cure, keys string }{
		{"paxos", "crash A1; crash A2", "x restart A1 or A2", "x 2"},
		{"paxos", "partition A1 A2 A3 | P1 P2", "& heal the network", "&"},
		{"paxos acceptors=4", "crash A1; crash A2; crash A4", "x restart A1 and A2", "x 1 x 2"},
		{"quorum", "crash A; partition B", "& heal the network", "&"},
		{"quorum", "crash B; crash C", "x restart B or C", "x 3"},
		{"quorum", "partition A | B | C; crash A; crash B", "& heal, and  x restart A", "& x 1"},
		{"multi-paxos", "crash S1; crash S3", "x restart S1 or S3", "x 3"},
		{"multi-paxos", "partition S1 | S2 | S3", "& heal the network", "&"},
		{"raft", "crash S1; crash S2; crash S3", "x restart S1, S2 or S3", "x 2"},
		{"raft", "partition S1 S2 | S3 S4 | S5", "& heal the network", "&"},
	}
	for _, c := range cases {
		experiment(t, c.config, tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
			p.playFromStart(c.faults).press("space")
			for range testenv.Pick(2, 6) {
				p.wait(10*time.Second).expectOffer(c.cure, " ! ").expectNot("skip the wait")
			}
			if n := strings.Count(p.screenText(), "& heal"); n > 1 {
				t.Errorf("%s: got the key to heal %d times, want it once", c.faults, n)
			}

			p.press(strings.Fields(c.keys)...).expectNot(c.cure, "■ blocked")
			p.advanceUntil("successful request", p.hasSuccessfulRequest)
		})
	}
}

func TestHintedKeyAndEnterEndABlockage(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	for _, c := range []struct{ config, faults string }{
		{"paxos", "call P1 propose tea; crash A2; crash A3"},
		{"paxos", "crash A3; partition A1 P1; call P1 propose tea"},
		{"paxos acceptors=5", "call P1 propose tea; crash A2; crash A3; crash A4; crash A5"},
		{"quorum", "crash B; crash C"},
		{"quorum", "partition A | B | C; crash B; crash C"},
		{"quorum", "crash A; crash B; crash C"},
		{"quorum", "crash c1; partition c2; crash B; crash C"},
		{"multi-paxos", "crash S2; crash S3"},
		{"multi-paxos", "crash S3; partition S1"},
	} {
		experiment(t, c.config, tui.Simulation{Seed: 1, Clients: !strings.Contains(c.faults, "call")}, func(p *program) {
			p.playFromStart(c.faults).press("space").wait(5 * time.Second)
			for range 3 {
				switch text := p.screenText(); {
				case strings.Contains(text, "& heal the network"), strings.Contains(text, "& heal, and"):
					p.press("&")
				case strings.Contains(text, "x restart"):
					p.press("x").expect("enter restart").press("enter")
				}
				p.wait(time.Second)
			}

			p.expectNot("x restart", "■ blocked").advanceUntil("successful request", p.hasSuccessfulRequest)
		})
	}
}

func (p *program) hasSuccessfulRequest() bool {
	for _, op := range p.world().History().Ops() {
		if op.Outcome == engine.OK {
			return true
		}
	}
	return false
}

func TestRestartThatLeavesARequestStuckIsNotOffered(t *testing.T) {
	withIdleCluster(t, "paxos", "crash A3; call P1 propose tea; partition A1 P1", func(p *program) {
		p.resize(160, 45).expectWrapped("Heal the network.").expectOffer("& heal the network").expectNot("restart A3")
	})
}

func TestSteppingABlockedClusterShowsTheNextStep(t *testing.T) {
	for config, lines := range map[string]string{
		"paxos":                "call P1 propose tea; crash A2; crash A3",
		"paxos -check-promise": "call P1 propose tea; crash A2; crash A3",
		"quorum":               "call c1 put tea puer via A; crash B; crash C",
	} {
		experiment(t, config, tui.Simulation{Seed: 1}, func(p *program) {
			p.playFromStart(lines).expectOffer("x restart")
			for range 2 {
				p.press("right").expect("next: ")
			}
		})
	}
}

func TestPartitionOfAllProposersSaysSo(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("partition A1 A2 A3 | P1 P2").expectWrapped("No proposer reaches a quorum.")
	})
}

func TestClientInTheQueueForALockIsNotBlocked(t *testing.T) {
	experiment(t, "zookeeper", tui.Simulation{Seed: 1}, func(p *program) {
		for _, line := range []string{"call c1 lock door", "call c2 lock door", "crash p2"} {
			p.runCommands(line).advanceUntil("idle cluster", p.session().IsIdle)
		}
		p.expectStatus("○ idle").expectNot("lost message")
	})
}

func TestLockClientOnlyTriesACrashedServer(t *testing.T) {
	withIdleCluster(t, "zookeeper", "call c1 lock door via p1", func(p *program) {
		p.advanceUntil("idle cluster", p.session().IsIdle)
		p.runCommands("crash p1", "crash p2", "call c1 unlock", "fire c1 timeout")
		p.expectWrapped("c1 gives up on p1, and tries p2 with the same session.").expectNot("reconnects")
	})
}

func TestDropStartsOnAMessageThatCanArrive(t *testing.T) {
	experiment(t, "paxos acceptors=5", tui.Simulation{Seed: 7, Clients: true}, func(p *program) {
		p.press("space", "g").repeat(13, "right").press("x", "2", "right", "right", "d")
		p.expect("6  P1's Accept 1.P1 pear to A1")
	})
}
