package apptest

import (
	"testing"
	"time"
)

func TestQueuedRequestFollowsTheUsersTimeout(t *testing.T) {
	withCluster(t, "quorum", manualClients(), func(p *program) {
		p.press("space", "n", "1", "enter", "d", "1", "n", "2", "enter").expect("It sends your request next.")
		p.runCommands("fire c1 timeout").press("space").wait(20 * time.Second).expectTaken("call c1 get")
	})
}

func TestStoreGuaranteesStateTheirConditions(t *testing.T) {
	withCluster(t, "quorum versions=lww", manualClients(), func(p *program) {
		p.resize(80, 24).press("space", "shift+tab").expect("once all have received every write", "until a possibly later write wins")
	})
}

func TestFaultCaptionIsDatedOnceTheRunMovesOn(t *testing.T) {
	withPromisesInFlight(t, func(p *program) {
		p.runCommands("deliver A1>P1", "deliver A2>P1", "deliver P1>A1", "deliver P1>A2")
		p.press("x", "3").expect("L1 has not learned it").expectNot("as of step")
		p.press("space").waitFor("(as of step 9)").expect("pear stays chosen")
	})
}

func TestOneStuckProposerDoesNotBlockTheCluster(t *testing.T) {
	withCluster(t, "paxos -retry", manualClients(), func(p *program) {
		p.press("space").runCommands("call P1 propose pear", "drop P1>A1", "drop P1>A2", "drop P1>A3", "call P2 propose fig")
		p.press("space").expect("P1 waits for ever").expectNot("■ blocked").waitFor("fig★").waitFor("■ blocked")
	})
}

func TestHistoryDoesNotArgueAboutFoldedRequests(t *testing.T) {
	withCluster(t, "quorum", manualClients(), func(p *program) {
		p.runCommands("call c1 put k tea via A").wait(time.Minute).runCommands("call c2 get k via A").wait(time.Minute)
		p.expect("in both tea's").runCommands("call c1 put k marmalade via A").wait(time.Minute)
		p.runCommands("call c1 put k jam via A").wait(time.Minute)
		p.press("space").runCommands("call c2 get k via A", "drop c2>A").expect("earlier").expectNot("in both tea's")
	})
}
