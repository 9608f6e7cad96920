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
		{160, 40}: {"History of operations", "as coordinator", "Sequence"},
	} {
		experiment(t, "quorum nodes=4", ui.Simulation{Seed: 6}, func(p *program) {
			p.resize(size[0], size[1]).playFromStart("call c1 put lunch tea; " + untilQuiet).expect(panes...)
			p.runCommands("call c1 put lunch pancake", untilQuiet).expect(panes...)
		})
	}
}

func TestLocalViewOfFiveNodesShowsBothHalvesOfAnExchange(t *testing.T) {
	openPreset(t, 80, 24, "five-split-store").stepTo(9).press("f").expect("said ack").expectNot("more field")
}

func TestNodeThatAnswersForTwoReplicasIsNamedTwice(t *testing.T) {
	experiment(t, "quorum nodes=5 stand-in=fallback ring=riak partitions=8", ui.Simulation{Seed: 1}, func(p *program) {
		p.resize(120, 35).playFromStart("crash A; crash C; crash D; crash E").press("space").wait(30 * time.Second).press("space")
		p.runCommands("call c1 put lunch red via B", untilQuiet).expect("acks ●● B B")
	})
}

func TestHandoffPointsIntoARowOfTheTable(t *testing.T) {
	p := openPreset(t, 80, 24, "hints").stepTo(17)
	p.expect("HINT_REQ sage t=2 ▶▶│")
}

func TestMarkOfAMissedWriteStaysOnACrowdedCard(t *testing.T) {
	p := openPreset(t, 80, 24, "sloppy-quorum").pressUntil("right", "no node has both")
	if got := strings.Count(p.screenText(), "lacks"); got < 2 {
		t.Errorf("got %d marks, want those of B and C:\n%s", got, p.screenText())
	}
}

func TestNoMessageIsLabelledOnAWall(t *testing.T) {
	experiment(t, "multi-paxos servers=5", ui.Simulation{Seed: 8, Clients: true}, func(p *program) {
		p.wait(time.Minute).press("space", "home").repeat(50, "right").runCommands("partition S1 S2 | S3 S4 S5")
		for range 60 {
			for row := range strings.Lines(p.press("right").screenText()) {
				if wall, _, isWall := strings.Cut(row, " partition ━━━━━━"); isWall && strings.Contains(wall, "▶") {
					t.Fatalf("a message is on the wall:\n%s", p.screenText())
				}
			}
		}
	})
}
