package apptest

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/testenv"
	"synod/ui/tui"
)

func TestSecondValueLeadsThroughTheLogToACrashOfItsLeader(t *testing.T) {
	for seed := range testenv.Pick[uint64](1, 10) {
		synctest.Test(t, func(t *testing.T) {
			o := clusterOptions(t, "paxos", Options{Play: &tui.Simulation{Seed: 1 + 100*seed, Clients: true}})
			p := startWithHolds(t, 80, 24, o).press("!").click("Choose a second value")

			untold := []string{
				"Each slot is one Paxos", "every slot at once", "only Phase 2: one round trip", "sends no Prepare",
				"Two slots are filled", "Press x to crash the leader",
			}
			for start := time.Now(); time.Since(start) < time.Minute && len(untold) > 0; {
				p.wait(time.Second).expectNot("overdue)", "opening")
				if strings.Contains(joinWords(p.screenText()), untold[0]) {
					untold = untold[1:]
				}
				if len(untold) > 1 {
					p.expectNot("2 values chosen")
				}
			}
			if len(untold) > 0 {
				t.Fatalf("seed %d: no frame has %q within a minute", seed, untold[0])
			}

			p.press("!", "enter").expectNot("replaced").press("H", "H", "H", "esc", "enter").waitFor("Done.").expect("x=pear", "x=fig", "down")
		})
	}
}
