package apptest

import (
	"strings"
	"testing"
	"time"
)

// withPromisesInFlight runs a test on a paused Paxos cluster in which P1 waits for three Promises.
func withPromisesInFlight(t *testing.T, test func(p *program)) {
	withCluster(t, "paxos", manualClients(), func(p *program) {
		test(p.press("space").runCommands("call P1 propose pear", "deliver P1>A1", "deliver P1>A2", "deliver P1>A3"))
	})
}

func TestDroppingPromisesShowsHowManyCanBeLost(t *testing.T) {
	withPromisesInFlight(t, func(p *program) {
		p.press("d").expect("Drop which message?", "If you drop it: P1 can still get its quorum")
		p.press("3").expectTaken("drop A3>P1").expect("P1 can still get its quorum", "P1 needs 2 promises; 2 can still arrive", "Promise dropped")
		p.press("d").expect("If you drop it: P1 can no longer get its quorum")
		p.press("d").expect("‖ paused").expectWrapped("It will time out and try a higher ballot.")
	})
}

func TestLocalViewHidesWhatCanStillArrive(t *testing.T) {
	withPromisesInFlight(t, func(p *program) {
		p.press("d", "1").expect("can still").press("f").expectNot("can still", "can arrive")
	})
}

func TestEveryFaultKeyPausesPreviewsAndConfirms(t *testing.T) {
	for key, taken := range map[string]string{"x": "crash A1", "d": "drop P1>A1", "u": "dup P1>A1", "c": "partition A1 |", "|": "partition A1 |", "*": "fire P1 retry"} {
		withCluster(t, "paxos", manualClients(), func(p *program) {
			before := p.press("n", "1", "enter").step()
			p.press(key).wait(time.Minute).expect("‖ paused", "If you ").press("esc").expect("▶ running")
			if p.step() != before {
				t.Errorf("%s, then esc: got step %d, want %d", key, p.step(), before)
			}
			p.press(key, key).expectTaken(taken).expect("▶ running")
		})
	}
}

func TestPickerShowsTheNetworkAndReturnsToTheView(t *testing.T) {
	withPromisesInFlight(t, func(p *program) {
		p.resize(80, 24).press("tab").expectNot("PROPOSERS").press("d").expect("PROPOSERS").press("esc").expectNot("PROPOSERS")
	})
}

func TestFlexiblePaxosIsNotBlockedWhilePhase2CanFinish(t *testing.T) {
	withCluster(t, "paxos quorum1=3 quorum2=1", manualClients(), func(p *program) {
		p.press("space").runCommands("call P1 propose pear", "deliver P1>A1", "deliver P1>A2", "deliver P1>A3")
		p.runCommands("deliver A1>P1", "deliver A2>P1", "deliver A3>P1").press("x", "1")
		p.expectWrapped("P1 can still get its quorum").expect("no quorum for new ballots").expectNot("blocked")
	})
}

func TestRunWithoutThePartitionDoesNotSearchForALeader(t *testing.T) {
	withCluster(t, "raft servers=5", Options{NoHold: true}, func(p *program) {
		p.wait(25*time.Second).press("c", "enter").wait(40 * time.Second).press("B").expect("without your partition").expectNot("no leader")
		for line := range strings.SplitSeq(p.screenText(), "\n") {
			if without, _, isRow := strings.Cut(line, "│"); isRow && strings.Contains(without, "fails") {
				t.Errorf("a request fails without the partition:\n%s", p.screenText())
			}
		}
	})
}
