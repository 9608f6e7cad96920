package apptest

import "testing"

func TestRoutineDecisionsGiveWayToALostMessage(t *testing.T) {
	onEachSeed(t, "paxos", "", false, func(p *program) {
		p.press("space", "n", "1", "enter", "right").expect("✓ first promise")
		p.press("d", "enter").expect("lost").expectNot("✓ first promise")
	})
}
