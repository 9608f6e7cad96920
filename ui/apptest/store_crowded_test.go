package apptest

import (
	"strings"
	"testing"
	"time"

	"synod/ui"
)

func TestOrdinaryWordCostsAStoreNoPane(t *testing.T) {
	for size, panes := range map[[2]int][]string{
		{100, 33}: {"History of operations", "as coordinator"},
		{160, 40}: {"History of operations", "as coordinator", "Sequence", "> Network"},
	} {
		experiment(t, "quorum nodes=4", ui.Simulation{Seed: 6}, func(p *program) {
			p.resize(size[0], size[1]).playFromStart("call c1 put lunch tea; " + untilQuiet).expect(panes...)
			p.runCommands("call c1 put lunch pancake", untilQuiet).expect(panes...)
		})
	}
}

func TestLocalViewOfFiveNodesShowsBothHalvesOfAnExchange(t *testing.T) {
	openPreset(t, 80, 24, "five-split-store").stepTo(9).press("f").expect("said ack").expectNot("more field")

	withIdleCluster(t, "quorum n=5 r=3 w=3", "call c1 put bird plover via A; "+untilQuiet, func(p *program) {
		p.press("left", "f").expect("said ack", "was told put plo").expectNot("more field")
	})
}

func TestNodeThatAnswersForTwoReplicasIsNamedTwice(t *testing.T) {
	experiment(t, "quorum nodes=5 stand-in=fallback ring=riak partitions=8", ui.Simulation{Seed: 1}, func(p *program) {
		p.resize(120, 35).playFromStart("crash A; crash C; crash D; crash E").press("space").wait(30 * time.Second).press("space")
		p.runCommands("call c1 put lunch red via B", untilQuiet).expect("acks ●● B×2")
	})
}

func TestTallyOfOneCentreNamesOnlyItsNodes(t *testing.T) {
	openPreset(t, 120, 35, "two-centres").stepTo(21).expect("centre 2 ●○ D ")
}

func TestQueuedRequestIsNotShortenedToItsLevel(t *testing.T) {
	withIdleCluster(t, "quorum n=5 versions=lww", "call c1 put lunch dumplings at ALL via B; call c1 delete lunch at ONE", func(p *program) {
		p.expect("then: delete")
	})
}

func TestHandoffPointsIntoARowOfTheTable(t *testing.T) {
	p := openPreset(t, 80, 24, "hints").stepTo(17)
	p.expect("HINT_REQ sage t=2 ▶▶│")
}

func TestMarkOfAMissedWriteStaysOnACrowdedCard(t *testing.T) {
	p := openPreset(t, 80, 24, "sloppy-quorum").pressUntil("right", "no node has both")
	if got := strings.Count(p.screenText(), " differs"); got < 2 {
		t.Errorf("got %d marks, want those of B and C:\n%s", got, p.screenText())
	}
}

func TestNoMessageOrTimerIsOnAWall(t *testing.T) {
	experiment(t, "multi-paxos servers=5", ui.Simulation{Seed: 8, Clients: true}, func(p *program) {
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
