package apptest

import (
	"testing"
	"testing/synctest"

	"synod/ui"
)

func TestLeaderCrashSaysThatChosenSlotsStay(t *testing.T) {
	const oneChosenOneOpen = "step 6; call c1 put x pear via S3; step 14; call c2 put y fig via S3; deliver c2>S3; "
	for _, c := range []captionCase{
		{"multi-paxos", 433, oneChosenOneOpen + "crash S3", "can elect a leader. Slot 1 stays chosen. The command in slot 2 survives only if Phase 1 finds a vote.", ""},
		{"multi-paxos", 433, oneChosenOneOpen + "crash S1; crash S3", "S3 crashes. The cluster is blocked.", ""},
	} {
		c.check(t, false)
	}
}

// A running cluster has time for only a part of the caption.
func TestRunningTakeoverKeepsTheReportedVote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := Options{Play: &ui.Simulation{Seed: 433}, Motion: true}
		p := startWithHolds(t, 80, 24, clusterOptions(t, "multi-paxos", o)).press("space", "g")
		p.runCommands("step 6", "call c1 put x pear via S3", "deliver c1>S3", "deliver S3>A1 accept", "crash S3")

		p.press("space").waitFor("becomes the leader with ballot 2.")
		p.expect("A promise reports 'put x pear' in slot 1")
	})
}
