package apptest

import (
	"strings"
	"testing"
	"testing/synctest"

	"synod/internal/testenv"
	"synod/ui/tui"
)

func TestLeaderCrashSaysThatChosenSlotsStay(t *testing.T) {
	const oneChosenOneOpen = "step 6; call c1 put x pear via S3; step 14; call c2 put y fig via S3; deliver c2>S3; "
	for _, c := range []captionCase{
		{"multi-paxos", 433, oneChosenOneOpen + "crash S3", "can elect a leader. Slot 1 stays chosen. The command in slot 2 survives only if Phase 1 finds a vote.", ""},
		{"multi-paxos", 433, oneChosenOneOpen + "crash S1; crash S3", "S3 crashes. New requests are blocked.", ""},
	} {
		c.check(t, false)
	}
}

// A running cluster has time for only a part of the caption.
func TestRunningTakeoverKeepsTheReportedVote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := Options{Play: &tui.Simulation{Seed: 433}, Motion: true}
		p := startWithHolds(t, 80, 24, clusterOptions(t, "multi-paxos", o)).press("space", "g")
		p.runCommands("step 6", "call c1 put x pear via S3", "deliver c1>S3", "deliver S3>A1 accept", "crash S3")

		p.press("space").waitFor("leads with 2.")
		p.expect("must propose the highest vote in slot 1: 'put x pear'", "proposes the highest vote: x=pear")
	})
}

func TestAlgorithmMarksTheLineThatDecidesATakeover(t *testing.T) {
	p := openPreset(t, 80, 24, "paxos-old-entry").press("G", "y")
	p.expect("▶10·  if votes were reported: v ← the highest vote  slot 1: put x b (4.S1)")
}

func TestQuestionAboutATakeoverKeepsItsAnswerOffTheCard(t *testing.T) {
	p := openPreset(t, 80, 30, "paxos-old-entry").stepTo(16)
	p.expect("b: the vote with the highest ballot counts", "reported x=c 3.S2, S3 x=b 4.S1").expectNot("so far")
}

func TestLongNoteLeavesThePresenterItsPicture(t *testing.T) {
	p := openPresetWith(t, 80, 24, "gap-and-no-op", Options{Layout: "presenter"})
	for p.step() < 4 {
		p.press("pgdown")
	}
	p.expect("S2 and S3 have promised", "a command that does nothing.", "highest: #135 pear 1.S1, #140 water 1.S1", "no vote reported, so #136 no-op, #137 no-op")
}

func TestTakeoverCountsTheVotesBeyondItsWindow(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	const unlearned = "call c1 put x fig via S1; deliver c1>S1; deliver all accept; deliver all accepted; deliver S1>c1; drop all decide; "
	steps := "fire S1 lead; deliver all prepare; deliver all promise; " + strings.Repeat(unlearned, 5) +
		"crash S1; fire S2 lead; deliver S2>A3 prepare; deliver A3>S2 promise"
	captionCase{"multi-paxos", 1, steps, "must propose the highest votes in 5 slots.", ""}.check(t, false)
}

func TestFailedCompareAndSetHasLargeLetters(t *testing.T) {
	p := openPresetWith(t, 80, 24, "lock-in-log", Options{Layout: "presenter"}).stepTo(32)
	p.expect("failed (kept Ann)", "one owner", "▀█▀▀  ▀▀▀▄ █ █ ▄▀▀▀▄ ▄▀▀▀█") // a row of "failed"
}
