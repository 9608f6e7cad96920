package apptest

import (
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/tui"
)

func TestLectureGoesOnAfterAWhatIfAtAnyPress(t *testing.T) {
	const maxPresses = 20
	var presses []int
	for n := 1; n <= 15; n++ {
		presses = append(presses, n)
	}

	for _, n := range testenv.Sample(t, presses, 15) {
		for _, fault := range testenv.PickNamed(t, [][]string{{"x", "2"}, {"d", "enter"}, {"#", "enter"}}, "d enter") {
			p := start(t, 80, 24, Options{First: true, NoRecord: true}).repeat(n, "pgdown")
			left := p.session().Timeline.Cursor()
			if fault[0] != "x" && len(p.world().Flight()) == 0 {
				continue
			}
			p.press(fault...)
			if p.session().LastIntervention().Fault == nil { // it is the lecture's own next step
				continue
			}

			p.expect("what-if")
			for i := 0; i < maxPresses && !strings.Contains(p.screenText(), "your run stays at step"); i++ {
				p.press("pgdown")
			}
			p.expect("your run stays at step").press("pgdown").expect("Back at the script")
			if at := p.session().Timeline.Cursor(); at != left {
				t.Fatalf("press %d, %v: back at %s, want %s", n, fault, at.ID(), left.ID())
			}
			p.press("pgdown").expectNot("what-if")
		}
	}
}

func TestComparisonHasALedgerAPictureAndOneKeyBar(t *testing.T) {
	experiment(t, "quorum r=1 w=1", tui.Simulation{Seed: 3}, func(p *program) {
		p.press("space").runCommands("call c1 put k v via A").press("right", "d", "2", "d", "3").stepUntilIdle()
		p.runCommands("call c2 get k via B").press("B")
		p.expectWrapped("Fault 1 is enough").expect("1  the drop of A's put to B", "→ v", "→ nothing", "reached 3 of 3", "share no node", "⊘ put lost")
		p.expect("backspace undo").expectNot("x crash", "Without your faults ─")
		p.resize(120, 40).expect("With your 2 faults ─", "Without your faults ─")
	})
}

func TestComparisonShowsLeadersAndLogs(t *testing.T) {
	experiment(t, "raft", tui.Simulation{Seed: 3, Clients: true}, func(p *program) {
		p.press("space").stepUntilIdle()
		leader := string(p.leader())
		p.runCommands("crash "+leader).press("B").expect(leader+"▼ down", "leader", "no-op", "★ committed")
	})
}
