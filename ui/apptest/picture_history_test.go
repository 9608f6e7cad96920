package apptest

import "testing"

func TestHistoryComesFirstInTheCycleOfPanels(t *testing.T) {
	p := openNetwork(t, 80, 24, "concurrent-siblings").press("G").expect("╭")
	p.press("p").expect("versions of lunch")
	p.press("p").expect("write quorum", "read quorum").expectNot("versions of lunch")
	p.press("p").expect("Merkle trees").press("esc").expect("╭")
	p.press("F").expect("versions of lunch").press("p").expect("write quorum").press("F").expect("╭")
}

func TestHistoryStandsBesideTheNetworkInALargeWindow(t *testing.T) {
	p := openNetwork(t, 120, 36, "half-accepted").press("G").expectNot("Can a later quorum")
	for _, size := range [][2]int{{120, 40}, {200, 60}} {
		p.resize(size[0], size[1]).press("G").expect("ACCEPTORS", "accepted 1.P2 pear", "Can a later quorum miss pear?")
		p.press("left", "left").expectNot("Can a later quorum", "★ chosen")
	}
}

func TestClickOnAVoteGoesToItsStep(t *testing.T) {
	p := openNetwork(t, 80, 24, "promise-lost").press("G", "F").expect("agreement violated", "A2 crashed and forgot its promise")
	p.click("accepted pear")
	if got, want := p.m.app.CurrentRun().View.Point.Choice.Line(), "deliver P1>A1 accept 1.P1 (pear)"; got != want {
		t.Errorf("the click led to %q, want %q", got, want)
	}
}

func TestLocalViewHidesTheOthersInTheHistory(t *testing.T) {
	openNetwork(t, 120, 40, "half-accepted").press("G", "F", "f").expect("Only what ", "accepted pear").expectNot("chosen", "promise quorum")
}

func TestComparisonIsOnePictureAndThenTwoHistories(t *testing.T) {
	p := openNetwork(t, 80, 24, "promise-lost").press("B", "enter").repeat(3, "right").expect("no difference so far", "ballot 1.P1")
	p.press("G").expect("✓ Only apple is chosen", "✗ refused", "forgot its promise", "Two values are chosen.").expectNot(" more · z")
}

func TestComparisonOfAnotherProtocolShowsWhatDiffers(t *testing.T) {
	openNetwork(t, 80, 24, "abd-no-write-back").compareWith("+write-back").press("G").expect("this run", "other run", "⇒").expectNot("╭")
}

func TestPlayDoesNotStopAtALemma(t *testing.T) {
	p := openNetwork(t, 80, 24, "votes-ignored").stepTo(12).expectNot("P2b", "✗ violation", "violated")
	p.press("G").expect("agreement violated")
}

func TestNetworkMarksBothQuorumsOfAViolation(t *testing.T) {
	p := openNetwork(t, 80, 24, "promise-lost").press("G").expect("✗ chose pear ", "✗ chose pear and apple", "✗ chose apple")
	p.press("left").expectNot("✗ chose")
	openNetwork(t, 80, 24, "stale-read").stepTo(11).expect("✗ stale read", "✗ write quorum", "✗ read quorum")
}
