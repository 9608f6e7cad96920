package apptest

import (
	"testing"

	"synod/ui/tui"
)

func TestClosingOfALogDrawsTheTakeoverAndNamesItsStep(t *testing.T) {
	const recording = "../../presets/testdata/recordings/2027-01-02/multi-paxos-leader-crash-saved.synod"
	p := openFile(t, 80, 24, recording, Options{NoRecord: true, Replay: true}).pressAndWait("G")
	p.expect("S1 took over.", "picture: step 137 of 192", "S2 ✗ down").expectNot("x=ham ★")
	p.press("esc").expectNot("picture: step")
}

func TestOutdatedLeaderLeavesRoomForTheInvariant(t *testing.T) {
	experiment(t, "raft", tui.Simulation{Seed: 3}, func(p *program) {
		p.playFromStart("fire S1 election; until flight() == 0; call c1 append tea via S1; until flight() == 0; " +
			"fire S2 election; deliver S2>S3; deliver S2>S4; deliver S2>S5; crash S2")
		p.expect("S1 outdated", "state machine safety ✓")
	})
}

func TestPresenterExplainsTheNoOp(t *testing.T) {
	withCluster(t, "raft", Options{Layout: "presenter"}, func(p *program) {
		p.resize(80, 24).playFromStart(`until len(facts("committed")) > 0`).expect("commits no-op", "later leaders keep it", "this empty")
	})
}

func TestHistoryKeepsARecentFailure(t *testing.T) {
	experiment(t, "quorum", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		p.press("space", "g").repeat(23, "right").press("x", "1").repeat(9, "right").press("tab")
		p.expect("A crashed", "failed").expectNot("1 more")
	})
}
