package apptest

import (
	"strings"
	"testing"

	"synod/internal/testenv"
)

func TestOverlayLeavesThePanelWholeOrRemovesIt(t *testing.T) {
	const timelineRow, keyBarRow = 18, 23
	p := openAfterFirstPromise(t, Options{})
	for _, c := range []struct {
		key      string
		hasPanel bool
	}{{"e", false}, {"!", false}, {"x", true}, {"d", true}, {"ctrl+x", true}} {
		p.press(c.key)
		for y := timelineRow; y < keyBarRow; y++ {
			for x := range p.width() {
				if _, style := p.m.Canvas().Cell(x, y); !style.IsReverse() && style.IsShaded() != c.hasPanel {
					t.Fatalf("after %s, cell %d of row %d is shaded = %v, want %v", c.key, x, y, style.IsShaded(), c.hasPanel)
				}
			}
		}
		p.press("esc")
	}
}

func TestWideCharactersDoNotBreakThePanel(t *testing.T) {
	withCluster(t, "paxos", Options{}, func(p *program) {
		p.resize(80, 24).press("space").runCommands("call P1 propose 寿司").press("ctrl+x").expect("寿司", "export")
		if _, style := p.m.Canvas().Cell(0, 20); !style.IsShaded() {
			t.Errorf("got no panel in\n%s", p.screenText())
		}
	})
}

func TestNextViewStaysBesideEveryNextStepOfARecording(t *testing.T) {
	p := openFile(t, 80, 24, "testdata/paxos-drop.synod", Options{NoRecord: true})
	for range 29 {
		if strings.Contains(p.press("right").row(22), "next:") {
			p.expect("tab history")
		}
	}
}

func TestTallerStartScreenNeverShowsLess(t *testing.T) {
	useTempDataFolder(t)
	p := startScreen(t, 80, 24, Options{})
	for range testenv.Pick(1, 4) { // protocols
		for _, w := range []int{80, 120} {
			shorter := p.resize(w, 24).screenText()
			for h := 25; h <= 45; h++ {
				taller := p.resize(w, h).screenText()
				for _, part := range []string{"c1", "promised", "accepted", "ballot", "term", "client", "replica"} {
					if strings.Count(taller, part) < strings.Count(shorter, part) {
						t.Errorf("at %d×%d, got\n%s\nwant %q as often as in\n%s", w, h, taller, part, shorter)
					}
				}
				shorter = taller
			}
		}
		p.press("right")
	}
}

func TestClosingBringsBackNoOldMessage(t *testing.T) {
	p := openFile(t, 80, 24, "testdata/kafka-crash.synod", Options{NoRecord: true, Replay: true})
	p.pressAndWait("G").expect("The recording ends here.", "ack at offset 3", "messages in flight").expectNot("LeaderAndIsr", "to R1")
	p.resize(200, 60).expect("The recording ends here.").expectNot("LeaderAndIsr")
}
