package apptest

import (
	"strings"
	"testing"
	"time"

	"synod/internal/testenv"
	"synod/ui/tui"
)

func TestOrdinaryWordCostsAStoreNoPane(t *testing.T) {
	for size, panes := range map[[2]int][]string{
		{100, 33}: {"History of operations", "as coordinator"},
		{160, 40}: {"History of operations", "as coordinator", "Sequence", "> Network"},
	} {
		experiment(t, "quorum nodes=4", tui.Simulation{Seed: 6}, func(p *program) {
			p.resize(size[0], size[1]).playFromStart("call c1 put lunch tea; " + untilQuiet).expect(panes...)
			p.runCommands("call c1 put lunch pancake", untilQuiet).expect(panes...)
		})
	}
}

func TestThirdClientCostsAStoreNoPane(t *testing.T) {
	for _, c := range []struct {
		config string
		w, h   int
	}{
		{"quorum nodes=4 clients=3", 100, 33},
		{"quorum nodes=5 clients=3", 110, 34},
		{"quorum n=5 r=3 w=3 clients=3", 132, 43},
		{"quorum nodes=5 clients=4", 120, 35},
	} {
		experiment(t, c.config, tui.Simulation{Seed: 6}, func(p *program) {
			p.resize(c.w, c.h).playFromStart("call c3 put lunch tea; "+untilQuiet).expect("History of operations", "→ ok")
		})
	}

	experiment(t, "quorum nodes=5 clients=3", tui.Simulation{Seed: 6}, func(p *program) {
		p.resize(80, 34).playFromStart("call c3 put lunch tea; " + untilQuiet).expect("put(lunch, tea) → ok  context")
	})
}

func TestTallQuestionCostsAStoreNoPane(t *testing.T) {
	p := openPreset(t, 120, 35, "writes-that-miss").stepTo(3).expect("History of operations", "as coordinator")
	p.stepTo(15).press("right").expect("What will C hold?", "History of operations", "as coordinator")
}

func TestAlgorithmLeavesFourReplicasOnTheScreen(t *testing.T) {
	withIdleCluster(t, "quorum nodes=4", "call c1 put lunch tea", func(p *program) {
		p.resize(120, 35).press("y").expect("Algorithm", "z zooms", "HASH RING")
	})
}

func TestLocalViewOfFiveNodesShowsBothHalvesOfAnExchange(t *testing.T) {
	openPreset(t, 80, 24, "five-split-store").stepTo(9).press("f").expect("said ack").expectNot("more field")

	withIdleCluster(t, "quorum n=5 r=3 w=3", "call c1 put bird plover via A; "+untilQuiet, func(p *program) {
		p.press("left", "f").expect("said ack", "was sent put plo").expectNot("more field")
	})
}

func TestNodeThatAnswersForTwoReplicasIsNamedTwice(t *testing.T) {
	experiment(t, "quorum nodes=5 stand-in=fallback ring=riak partitions=8", tui.Simulation{Seed: 1}, func(p *program) {
		p.resize(120, 35).playFromStart("crash A; crash C; crash D; crash E").press("space").wait(30 * time.Second).press("space")
		p.runCommands("call c1 put lunch red via B", untilQuiet).expect("acks ●● B×2")
	})
}

func TestTallyOfOneCentreNamesOnlyItsNodes(t *testing.T) {
	openPreset(t, 120, 35, "two-centres").stepTo(21).expect("centre 2 ●○ D ").stepTo(23).expect("acks ●●●● A C D F")
}

func TestCoordinatorNamesTheClientThatItHasNotHeardFrom(t *testing.T) {
	withIdleCluster(t, "quorum n=4 r=2 w=2", "crash B; call c1 put lunch udon via B", func(p *program) {
		p.expect("B as coordinator", "nothing from c1").press("right").expect("lost", "B as coordinator")
	})
}

func TestLocalViewKeepsTheDirectionOfAClientsExchange(t *testing.T) {
	openPreset(t, 80, 24, "five-split-store").stepTo(26).press("f").expect("said get", "was sent 2 values")
}

func TestServerAboveAWallKeepsItsTimer(t *testing.T) {
	experiment(t, "raft servers=5", tui.Simulation{Seed: 4}, func(p *program) {
		p.wait(20*time.Second).press("space").runCommands("partition S1 S2 S3 c1 | S4 S5", "fire S3 election")
		if got := strings.Count(p.expect("S3  candidate").screenText(), "election in"); got != 4 {
			t.Errorf("got %d timers, want one on each server but the leader:\n%s", got, p.screenText())
		}
		p.expectNot("━ election in")
	})
}

func TestRoleOfANodeThatIsNoReplicaOutranksItsSuspicions(t *testing.T) {
	experiment(t, "quorum nodes=5 stand-in=hint", tui.Simulation{Seed: 1}, func(p *program) {
		p.resize(120, 35).playFromStart("call c1 put lunch pear; " + untilQuiet + "; call c1 put dinner fig; " + untilQuiet + "; partition C")
		p.press("space").wait(30*time.Second).press("space").expect("suspects C", "B not a replica of dinner")
	})
}

func TestQueuedRequestIsNotShortenedToItsLevel(t *testing.T) {
	for request, want := range map[string]string{
		"delete lunch at ONE":     "then: delete lunch",
		"put dinner ramen at ONE": "then: ramen",
		"put dinner ramen blind":  "then: ramen",
		"put at minestrone":       "then: minestrone",
	} {
		withIdleCluster(t, "quorum n=5", "call c1 put lunch dumplings at ALL via B; call c1 "+request, func(p *program) { p.expect(want) })
	}
}

func TestHandoffPointsIntoARowOfTheTable(t *testing.T) {
	p := openPreset(t, 80, 24, "hints").stepTo(17)
	p.expect("HINT_REQ sage t=2 ▶▶│")
}

func TestMarkOfAMissedWriteStaysOnACrowdedCard(t *testing.T) {
	p := openPreset(t, 80, 24, "sloppy-quorum").pressUntil("right", "no node has both")
	if got := strings.Count(p.screenText(), " differs") + strings.Count(p.screenText(), " lacks v2"); got < 2 {
		t.Errorf("got %d marks, want those of B and C:\n%s", got, p.screenText())
	}
}

func TestNoMessageOrTimerIsOnAWall(t *testing.T) {
	testenv.NeedLong(t, "it simulates several minutes")

	experiment(t, "multi-paxos servers=5", tui.Simulation{Seed: 8, Clients: true}, func(p *program) {
		p.wait(time.Minute).press("space", "home").repeat(50, "right").runCommands("partition S1 S2 | S3 S4 S5")
		for range 60 {
			for row := range strings.Lines(p.press("right").screenText()) {
				left, right, isWall := strings.Cut(row, " partition ━━━━━━")
				if isWall && (strings.Contains(left, "▶") || strings.Contains(right, "lead in")) {
					t.Fatalf("a message or a timer is on the wall:\n%s", p.screenText())
				}
			}
		}
	})
}

func TestNoRoleIsNamedInTheColumnOfSides(t *testing.T) {
	openPresetWith(t, 80, 24, "sloppy-quorum", Options{At: "9", NoRecord: true}).expect("✂ side 2").expectNot("CLIENT")
}

func TestDotStaysInTheTableBesideALongSibling(t *testing.T) {
	p := openOwnScript(t, `protocol: quorum
params:
  clients: 3
---
call c1 put cart milk+eggs+ham+tea via dev1
call c2 put cart jam via dev1
call c3 put cart fig via dev1
deliver c1>dev1
deliver c2>dev1
deliver c3>dev1
`)
	p.stepTo(6).expect("jam [0 0 0]+dev1:2", "fig [0 0 0]+dev1:3", "milk+eggs+ham+tea [   1    0    0]")
}
