package apptest

import "testing"

// The caption catalogue has this level only if a tour happens to draw it.
func TestCaptionsOfAWriteAtEachQuorum(t *testing.T) {
	const leaveOneInCentre2 = "crash D; crash E; call A suspect D; call A suspect E"
	withIdleCluster(t, "cassandra nodes=6 centres=2", leaveOneInCentre2, func(p *program) {
		p.runCommands("call c1 put lunch taco via A at EACH_QUORUM")
		p.expectWrapped("c1 asks A to set the key lunch to taco, at level EACH_QUORUM.")

		p.runCommands("deliver c1>A")
		p.expectWrapped("The request needs EACH_QUORUM in centre 2 = 2, and A can count on 1.")

		p.runCommands("deliver A>c1", "restart D")
		p.expectWrapped("New requests can reach a quorum via A, B, C, D or F. This assumes writes at EACH_QUORUM.")
	})
}
