package apptest

import (
	"strings"
	"testing"
	"time"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
	"synod/ui/tui"
)

// emphasisOf returns how the first occurrence of a text is drawn: "solid", "tinted", "shaded" or "plain".
func (p *program) emphasisOf(text string) string {
	p.t.Helper()
	switch style := p.styleOfText(text); {
	case style.IsReverse() && style.IsShaded():
		return "tinted"
	case style.IsReverse():
		return "solid"
	case style.IsShaded():
		return "shaded"
	}
	return "plain"
}

func (p *program) styleOfText(text string) canvas.Style {
	p.t.Helper()
	_, style := p.m.Canvas().Cell(p.locate(text))
	return style
}

func (p *program) expectEmphasis(want map[string]string) *program {
	p.t.Helper()
	for text, level := range want {
		if got := p.emphasisOf(text); got != level {
			p.t.Errorf("%q is %s, want %s:\n%s", text, got, level, p.screenText())
		}
	}
	return p
}

// openAfterFirstPromise returns a paused cluster in which A1 has just sent a Promise, while a Prepare is still in flight.
func openAfterFirstPromise(t *testing.T, o Options) *program {
	o.Play = &tui.Simulation{Seed: 1}
	return start(t, 80, 24, clusterOptions(t, "paxos", o)).playFromStart("call P1 propose oak; deliver P1>A1")
}

func TestOnlyTheLastStepsMessageIsSolid(t *testing.T) {
	p := openAfterFirstPromise(t, Options{})
	p.expectEmphasis(map[string]string{"Promise 1.P1": "solid", "Prepare 1.P1 ▶": "tinted", "Prepare 1.P1 ▸": "plain", "paused": "shaded"})

	p.press("x").expectEmphasis(map[string]string{"Promise 1.P1": "tinted", "1  A1": "tinted", "A1 ━": "solid"})
}

func TestProjectorHasNoTintsAndNoPanel(t *testing.T) {
	for name, o := range map[string]Options{
		"presenter": {Layout: "presenter"}, "contrast": {Theme: "contrast"}, "contrast-light": {Theme: "contrast-light"},
	} {
		t.Run(name, func(t *testing.T) {
			p := openAfterFirstPromise(t, o)
			p.expectEmphasis(map[string]string{"Prepare 1.P1 ▶": "solid", "Prepare 1.P1 ▸": "plain",
				"A1 promises": "plain", "step 2": "plain"})
		})
	}
}

func TestProjectorFillsOnlyTheMessageThatEnterWouldPick(t *testing.T) {
	p := openAfterFirstPromise(t, Options{Theme: "contrast"}).press("d")
	var filled []string
	for _, label := range []string{"Promise 1.P1", "Prepare 1.P1"} {
		for y := range 18 {
			if x := strings.Index(p.row(y), label); x >= 0 {
				if _, style := p.m.Canvas().Cell(textwidth.Cells(p.row(y)[:x]), y); style.IsReverse() {
					filled = append(filled, label)
				}
			}
		}
	}
	if len(filled) != 1 {
		t.Errorf("the filled labels are %q, want one:\n%s", filled, p.screenText())
	}
}

func TestPartitionGivesWayInABarThatIsTooShort(t *testing.T) {
	openAfterFirstPromise(t, Options{ASCII: true}).expect("n request", "y why")
	openAfterFirstPromise(t, Options{}).resize(70, 24).expect("n request", "y why")
}

func TestPanelLiesBehindTheTimelineAndTheText(t *testing.T) {
	p := openAfterFirstPromise(t, Options{})
	const timelineRow, keyBarRow = 18, 23
	for y := 1; y < p.height(); y++ {
		want := timelineRow <= y && y < keyBarRow
		for _, x := range []int{0, p.width() - 1} {
			if _, style := p.m.Canvas().Cell(x, y); style.IsShaded() != want {
				t.Errorf("cell %d of row %d is shaded = %v, want %v", x, y, style.IsShaded(), want)
			}
		}
	}
}

func TestSuggestedKeysStandOutFromPermanentOnes(t *testing.T) {
	p := openAfterFirstPromise(t, Options{}).runCommands("crash A2", "crash A3")
	for text, want := range map[string]canvas.Style{"x restart A": canvas.Select, "d drop": canvas.Plain, "drop  c": canvas.Muted} {
		if got := p.styleOfText(text).Role(); got != want {
			t.Errorf("%q has the colour role %d, want %d", text, got, want)
		}
	}
	p.expectNot("x crash")
}

func TestNextViewGivesWayToThePartition(t *testing.T) {
	p := start(t, 80, 24, clusterOptions(t, "paxos", Options{})).wait(time.Second).expect("c partition").expectNot("tab history")
	p.press("space").expect("c partition")
	if got := strings.TrimSpace(p.row(22)); !strings.HasPrefix(got, "next:") || !strings.HasSuffix(got, "tab history") {
		t.Errorf("the hint line is %q, want the next step, and tab at its end", got)
	}
}

func TestPausedRecordingWithAPartitionOffersToHeal(t *testing.T) {
	const recording = "../../presets/testdata/recordings/2027-01-02/multi-paxos-five-split-note-saved.synod"
	for _, isReplay := range []bool{false, true} {
		p := openFile(t, 80, 24, recording, Options{NoRecord: true, Replay: isReplay, At: "130"})
		p.expect("step 130", "& heal")
	}
}

func TestSlowMotionIsLabelledBesideAFullStatusLine(t *testing.T) {
	withHoldingCluster(t, "paxos", Options{}, func(p *program) {
		p.resize(80, 24).waitFor("is chosen in ballot").waitFor("^ slow motion").expect("▶ running", "is chosen in ballot", "step ")
		p.click("^ slow motion").wait(3 * time.Second).expect("▶ running").expectNot("^ slow motion")
	})
	withHoldingCluster(t, "paxos", Options{Layout: "presenter"}, func(p *program) {
		p.resize(80, 24).waitFor("^ slow motion").expect("step ")
	})
}

func TestNoKeyOfTheRunIsOfferedUnderTheSetup(t *testing.T) {
	withCluster(t, "quorum", Options{}, func(p *program) {
		p.resize(80, 24).press("space").expect("tab history").press("e").expectNot("tab history")
	})
}

func TestTimelineMarksRequestsUpToTheEndOfALongRun(t *testing.T) {
	withCluster(t, "quorum", Options{Play: &tui.Simulation{Seed: 5, Clients: true}}, func(p *program) {
		p.resize(80, 24)
		for p.step() < 150 {
			p.wait(time.Second)
		}

		const longestBlank = 14
		past, _, _ := strings.Cut(p.timelineRow(), "█")
		if strings.Contains(past, strings.Repeat("━", longestBlank+1)) {
			t.Errorf("the timeline is %q, want no more than %d cells without a label", past, longestBlank)
		}
	})
}

func TestKeyBarWithoutARowAboveKeepsItsKeys(t *testing.T) {
	const recording = "../../presets/testdata/recordings/2027-01-02/store-five-crash-saved.synod"
	p := openFile(t, 80, 24, recording, Options{NoRecord: true, Replay: true}).pressAndWait("G").expect("The recording ends here.")
	for _, want := range []string{"n request", "_ edit", "r save"} {
		if got := p.keyBar(); !strings.Contains(got, want) {
			t.Errorf("the key bar is %q, want %q in it", got, want)
		}
	}
}

func TestProjectorDoesNotFillAnOldMessageToACrashedNode(t *testing.T) {
	openPresetWith(t, 80, 24, "raft-old-entry",
		Options{Layout: "presenter", At: "9"}).expectEmphasis(map[string]string{"vote? term 4": "plain"})
}

func TestMessageThatAQuestionAsksAboutIsSolid(t *testing.T) {
	openPresetWith(t, 80, 24, "paused-leader",
		Options{At: "20"}).expect("✂ R1–auth cut").expectEmphasis(map[string]string{"c2's read ▶": "solid"})
}

func TestPresenterSetsTheStepApartFromItsHeadline(t *testing.T) {
	p := openPresetWith(t, 80, 24, "raft-old-entry", Options{Layout: "presenter", At: "9"})
	if p.styleOfText("9  S3 rejects").IsBold() || !p.styleOfText("rejects S1's").IsBold() {
		t.Errorf("want only the headline in bold:\n%s", p.screenText())
	}
}

func TestShortVerdictTakesOneRow(t *testing.T) {
	withIdleCluster(t, "paxos", "call P1 propose oak; crash A1", func(p *program) {
		p.pressAndWait("B").expect("Either way, oak is chosen. Your crash did not change the outcome.")
		if !p.styleOfText("Either way").IsBold() || p.styleOfText("Your crash").IsBold() {
			t.Errorf("want only the first sentence in bold:\n%s", p.screenText())
		}
	})
}

func TestClientsTimerStaysOnItsLine(t *testing.T) {
	for _, c := range []struct{ config, client, request string }{
		{"multi-paxos", "c2", "get(x)"},
		{"multi-paxos resend=open announce=false", "c1", "put(x, rice)"},
	} {
		p := start(t, 80, 24, clusterOptions(t, c.config, Options{Play: &tui.Simulation{Seed: 411, Clients: true}}))
		p.press("space", "g").repeat(40, "right").runCommands("crash S2").repeat(7, "right")
		p.expect("next: " + c.client + "'s retry timer fires")
		if _, y := p.locate("▶▶"); !strings.Contains(p.row(y), c.client+"  "+c.request) {
			t.Errorf("%s: want the timer beside %s's request:\n%s", c.config, c.client, p.screenText())
		}
	}
}

func TestClosingKeepsTheMessagesInFlight(t *testing.T) {
	const recording = "../../presets/testdata/recordings/2027-01-02/multi-paxos-leader-crash-saved.synod"
	openFile(t, 80, 24, recording, Options{NoRecord: true, Replay: true}).pressAndWait("G").expect("The recording ends here.",
		"◀ Accepted slot 9")
}

func TestNarrowestKeyBarOffersToHeal(t *testing.T) {
	withCluster(t, "paxos", Options{ASCII: true}, func(p *program) {
		p.resize(60, 24).press("space").runCommands("isolate A1", "isolate A2").press("right").expect("& heal")
	})
}
