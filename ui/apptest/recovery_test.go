package apptest

import (
	"testing"

	"synod/ui/tui"
)

func TestStatusCallsAnOvertakenLeaderOutdated(t *testing.T) {
	experiment(t, "multi-paxos", tui.Simulation{Seed: 3}, func(p *program) {
		p.playFromStart("fire S1 lead; deliver all; deliver all").expect("leader S1").expectNot("outdated")
		p.playFromStart("fire S1 lead; deliver all; deliver all; fire S2 lead; deliver all; crash S2").expect("leader S1 is outdated")
	})
}

func TestFailoverIsNotBlocked(t *testing.T) {
	experiment(t, "hdfs", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("crash DN1").expect("the first datanode DN1 is down", "x crash").expectNot("restart DN1")
		p.press("space").expect("running").expectNot("blocked")
	})
}

func TestPreviewAdvisesNoRepair(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("crash A1").press("x", "right").expect("If you crash A2: The cluster is blocked.").expectNot("Restart A1")
		p.press("enter").expectWrapped("Restart A1 or A2.")
	})
}
