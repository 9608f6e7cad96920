package apptest

import "testing"

func TestLeaderCrashSaysThatChosenSlotsStay(t *testing.T) {
	const oneChosenOneOpen = "step 6; call c1 put x pear via S3; step 14; call c2 put y fig via S3; deliver c2>S3; "
	for _, c := range []captionCase{
		{"multi-paxos", 433, oneChosenOneOpen + "crash S3", "can elect a leader. Slot 1 stays chosen. Slot 2 is not chosen yet.", ""},
		{"multi-paxos", 433, oneChosenOneOpen + "crash S1; crash S3", "S3 crashes. The cluster is blocked.", ""},
	} {
		c.check(t, false)
	}
}
