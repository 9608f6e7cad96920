package apptest

import "testing"

func TestJumpToTheEndOfAPresentedWhatIfSaysThatItEnds(t *testing.T) {
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{At: "2", Layout: "presenter", NoRecord: true})
	p.runCommands("crash P1").pressAndWait("G").expect("The what-if ends here. B compares")
	p.press("B").expect("With the crash") // the class has not caused it
}

func TestEndOfAWhatIfAfterASkippedStepOffersTheComparison(t *testing.T) {
	open := func() *program {
		return openPresetWith(t, 80, 24, "etcd-wait-is-over", Options{At: "4", NoRecord: true}).press("d", "enter")
	}
	open().pressAndWait("G").expectWrapped("ends here. B compares")
	open().pressUntil("right", "Skipped from the script").expectWrapped("ends here. B compares")
}

func TestStepBeyondAWhatIfOffersTheComparison(t *testing.T) {
	p := openPresetWith(t, 80, 24, "stale-read", Options{NoRecord: true}).runCommands("crash A").pressAndWait("G")
	p.press("right").expect("The what-if ends here. B compares", "home script")
}

func TestRequestAfterAWhatIfIsOfferedItsNextStep(t *testing.T) {
	p := openPresetWith(t, 80, 24, "one-put-one-get", Options{At: "2", NoRecord: true}).press("x", "2").pressAndWait("G")
	p.runCommands("call c1 put lunch fig").expect("enter take it").expectNot("ends here")
	p.press("enter").expect("enter take it").press("right").expect("space lets the cluster run on").expectNot("what-if ends")
}

func TestRequestThatIsQueuedAfterAWhatIfLetsTheRunGoOn(t *testing.T) {
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{At: "2", NoRecord: true}).runCommands("crash A1", "crash A2").pressAndWait("G")
	p.expect("The what-if ends here.").runCommands("call P2 propose fig").press("right").expectNot("ends here")
}
