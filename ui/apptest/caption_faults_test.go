package apptest

import (
	"strings"
	"testing"
	"time"

	"synod/ui/tui"
)

// withPearChosen runs a test on a paused Paxos cluster in which pear has just been chosen, and L1 is about to learn it.
func withPearChosen(t *testing.T, test func(p *program)) {
	withPromisesInFlight(t, func(p *program) {
		test(p.resize(80, 24).runCommands("deliver A1>P1", "deliver A2>P1", "deliver P1>A1 accept", "deliver P1>A2 accept"))
	})
}

func TestRunDoesNotRestUnderOutdatedForecast(t *testing.T) {
	for _, fault := range []string{"drop A1>L1", "delay A1>L1"} {
		withPearChosen(t, func(p *program) {
			p.runCommands(fault).expectWrapped("L1 can still learn pear")
			p.press("space").wait(time.Minute).expect("idle").expectNot("L1 has not learned it", "can still learn")
		})
	}
}

func TestDropCaptionGivesItsNewsFirst(t *testing.T) {
	withPearChosen(t, func(p *program) {
		p.runCommands("drop A1>L1").expect("You dropped A1's Accepted. L1 can still learn pear.", "pear stays chosen")
	})
}

func TestFaultCaptionHoldsStillWhileItIsDated(t *testing.T) {
	for _, fault := range []string{"crash A2", "drop P1>A1", "partition A2 P2"} {
		withCluster(t, "paxos", manualClients(), func(p *program) {
			const firstRow, rows = 19, 3
			readCaption := func() string { return strings.Join(strings.Split(p.screenText(), "\n")[firstRow:firstRow+rows], "\n") }

			p.resize(80, 24).runCommands("call P1 propose pear", fault).expectNot("as of step")
			before := readCaption()
			after := strings.Replace(p.waitFor("(as of step 2)").screenText(), "(as of step 2)", "", 1)
			for line := range strings.Lines(before) {
				if !strings.Contains(after, "\n"+strings.TrimRight(line, " \n")) {
					t.Errorf("after %s, the line %q has changed:\n%s", fault, line, after)
				}
			}
		})
	}
}

func TestFullCaptionIsDatedAfterItsHeadline(t *testing.T) {
	withCluster(t, "raft", manualClients(), func(p *program) {
		p.resize(80, 24).wait(20 * time.Second).press("space")
		p.runCommands("call c1 append fig via S3", "deliver c1>S3", "crash S3").expectWrapped("Uncommitted entry")
		p.press("space").waitFor("S3 crashes. (as of step").expectWrapped("Uncommitted entry")
	})
}

func TestDropOfUndeliverableMessageGetsCaption(t *testing.T) {
	withCluster(t, "paxos", manualClients(), func(p *program) {
		p.resize(80, 24).runCommands("crash A1", "call P1 propose pear", "drop P1>A1")
		p.expect("A1 is down, so Prepare 1.P1 from P1 is lost.").expectNot("paused")
	})
}

func TestEveryDroppedHeartbeatGetsCaption(t *testing.T) {
	withCluster(t, "raft", manualClients(), func(p *program) {
		p.resize(80, 24).wait(20 * time.Second)
		for range 5 {
			for p.world().InFlight() == 0 {
				p.wait(100 * time.Millisecond)
			}
			p.press("d", "enter").wait(time.Second).expect("You dropped").expectNot("paused")
		}
	})
}

func TestAutomaticLossOfUndeliverableMessageStaysQuiet(t *testing.T) {
	withCluster(t, "paxos", manualClients(), func(p *program) {
		p.runCommands("crash A1", "call P1 propose pear")
		for range 30 {
			p.wait(time.Second / 2).expectNot("is lost")
		}
		p.expectTaken("drop P1>A1")
	})
}

func TestPartitionOfOneNodeNamesOnlyThatNode(t *testing.T) {
	withPromisesInFlight(t, func(p *program) {
		p.runCommands("partition P1 P2 A1 A3 L1 | A2").expect("The partition isolates A2.")
	})
}

func TestNoForecastWhileRequestRacesWithFailureDetector(t *testing.T) {
	options := Options{Play: &tui.Simulation{Seed: 8, Latency: 200 * time.Millisecond}}
	withCluster(t, "riak", options, func(p *program) {
		p.press("space").runCommands("call c1 put plum c via D", "crash E").expectNot("can still")
		p.expectWrapped("Whether c1 can finish its put of plum via D depends on how soon the failure detectors react.")
	})
}
