package apptest

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/tui"
)

func openNetwork(t *testing.T, w, h int, name string) *program {
	t.Helper()
	return openPresetWith(t, w, h, name, Options{Layout: "network"})
}

func TestNetworkIsTheDefaultLayout(t *testing.T) {
	preset, _ := presets.Find("basic-paxos")
	m, err := New(Options{Open: preset.Script, NoRecord: true})
	if err != nil {
		t.Fatal(err)
	}
	p := (&program{t: t, m: m}).resize(80, 24).press(nextPage, "right", "right")
	p.expect("promised 1.P1", "A1 promises 1.P1 to P1", "next: P1's Prepare 1.P1 reaches A2").expectNot("timeline", "● propose pear")
	p.expect("space play   ←→ step  x crash  d drop  n request  y why  tab ", "? menu")
	p.resize(120, 40).expect("● propose pear").resize(200, 60).expect("● propose pear").press("shift+tab").expect("if taken: A2 promises").expectNot("◉ here", "(1)")
}

func TestEveryChoiceCanBePickedAndPreviewed(t *testing.T) {
	p := openNetwork(t, 80, 24, "basic-paxos").press(nextPage, "right").press("pgup")
	verbs, rows := map[engine.Verb]bool{}, p.m.app.CurrentRun().View.Rows
	for i, row := range rows {
		verbs[row.Choice.Verb] = true
		p.expect(fmt.Sprintf("%d of %d", i+1, len(rows)), ": "+string(row.Choice.From), "if taken: ").press("down")
	}
	if !verbs[engine.DeliverMsg] || !verbs[engine.FireTimer] || !verbs[engine.CallOp] {
		t.Errorf("got choices of the kinds %v, want messages, timers and requests", verbs)
	}
}

func TestEveryViewIsReachableFromTheNetwork(t *testing.T) {
	for key, want := range map[string]string{
		"F": "ballot 1.P1", "tab": "History", "v": "Sequence", "L": "> Log", "T": "Branches · 1", "p": "in flight",
		"f": "Only what ", "I": "Client operations", "y": "on Prepare(n)", "E": "ballot", "e": "3 ▸  acceptors",
	} {
		p := openNetwork(t, 80, 24, "basic-paxos").press(nextPage, "right", "right")
		before, back := p.screenText(), "esc"
		if after := p.press(key).expect(want).press(back).screenText(); after != before {
			t.Errorf("after %s and %s got\n%s\nwant\n%s", key, back, after, before)
		}
	}
	p := openNetwork(t, 120, 40, "promise-lost").press("right")
	p.press("P", "P").expect("Log layout").press("P").expect("ACCEPTORS").press("B", "enter").expect("other run · ")
}

func TestCrashNeverHitsAnUnnamedNode(t *testing.T) {
	for _, layout := range tui.Layouts {
		p := openPresetWith(t, 120, 40, "basic-paxos", Options{Layout: layout}).press("right", "down", "x")
		p.expect("Crash or restart which node?", "enter crash A1")
		if p.step() != 1 {
			t.Errorf("%s: x took a step before a node was chosen", layout)
		}
		p.press("2").expectTaken("crash A2")
	}
	openPresetWith(t, 120, 40, "basic-paxos", Options{Layout: "study"}).clickNode("A3").press("x").expectTaken("crash A3")
}

func TestStatusLineShowsViolationAndHidesCoveredOutcome(t *testing.T) {
	p := openNetwork(t, 80, 24, "promise-lost").stepTo(16)
	if status, _, _ := strings.Cut(p.screenText(), "\n"); !strings.Contains(status, "✗ agreement violated") {
		t.Errorf("got status line %q, want the violation", status)
	}
	p.press("left", "C", "right").expectNot("agreement violated", "apple★")
}

func TestStepGlidesInTheNetwork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openPresetWith(t, 110, 40, "basic-paxos", Options{Layout: "network", Motion: true})
		p.screenText()
		frames := map[string]bool{}
		for p.press("right"); p.m.app.Animator.IsActive(); p.wait(time.Second / 10) {
			frames[p.screenText()] = true
		}
		if still := openNetwork(t, 110, 40, "basic-paxos").press("right"); len(frames) < 4 || p.screenText() != still.screenText() {
			t.Errorf("got %d frames that end with\n%s\nwant at least 4 that end with\n%s", len(frames), p.screenText(), still.screenText())
		}
		p.expectTicking(false)
	})
}

func TestLinksFollowTheSettings(t *testing.T) {
	hasBraille := func(o Options) bool {
		o.Layout = "network"
		return strings.ContainsFunc(openPresetWith(t, 110, 40, "read-repair", o).screenText(), func(r rune) bool { return r > 0x2800 && r <= 0x28ff })
	}
	if plain, box := hasBraille(Options{}), hasBraille(Options{BoxLinks: true}); !plain || box {
		t.Errorf("braille by default = %v and with box links = %v, want true and false", plain, box)
	}
}

// At every step of every scenario, each host has a card, and the narration or the open question can be
// read in full.
func TestNetworkLayoutHasRoomForEveryScenario(t *testing.T) {
	for i, preset := range testenv.SampleIndexed(t, allPresets(), 200) {
		size := [][2]int{{80, 24}, {120, 40}, {80, 24}, {100, 30}}[i%4]
		p := start(t, size[0], size[1], Options{Open: preset.Script, Name: preset.Name, NoRecord: true, Layout: "network"})
		opensOnHistory := strings.Contains(preset.Script.Print(), "\nshow grid\n")
		for range 70 {
			p.m.Tell("")
			if p.m.app.Overlay() != nil || p.session().NextUnrevealedMove() == nil {
				break
			}
			for _, h := range p.world().System().Hosts() {
				if !opensOnHistory {
					p.locateNode(engine.NodeID(h))
				}
			}
			entries := p.m.app.CurrentRun().View.VisibleEntries()
			if q := p.session().Lesson.Question(); q != nil {
				entries = []*script.Entry{q}
			}
			var paragraphs []string
			for _, e := range entries {
				if p.session().Lesson.Answers[e] != 0 { // a shown answer replaces the other options, and the text that was read before
					paragraphs = []string{e.Text, e.Reason()}
				} else {
					paragraphs = append(paragraphs, runview.ScriptLines([]*script.Entry{e})...)
				}
			}
			p.expectOnPages(paragraphs)
			p.press("right")
		}
	}
}

func TestNoScenarioOpensWithCutText(t *testing.T) {
	cutText := regexp.MustCompile(`[\pL\pN\pP]…|more · z`) // an ellipsis on its own folds a log
	for _, preset := range samplePresets(t, 80) {
		p := openPresetWith(t, 80, 24, preset.Name, Options{Layout: "network"})
		if screen := p.screenText(); cutText.MatchString(screen) {
			t.Errorf("%s opens with cut text:\n%s", preset.Name, screen)
		}
		if preset.Script.Head.Protocol == "quorum" && p.m.app.RunScreen.ShowsNetwork() {
			p.expectStatus("N=", "W=", "R=")
		}
	}
}

func TestCaptionHasNeitherSourceNorRepeatedResult(t *testing.T) {
	p := openPresetWith(t, 80, 24, "stale-read", Options{Layout: "network"})
	p.pressUntil("right", "has succeeded").expectNot("⇒", "Dynamo §").press("y", "up").expect("Dynamo §")
}

func TestCompactCardWithADecisionStillNamesItsSide(t *testing.T) {
	openPresetWith(t, 80, 24, "sloppy-quorum", Options{Layout: "network"}).stepTo(3).expect("put acks ●○ 1 of 2  kept for B", "✂ side 2: B C D c1", "✂ side 2")
}

// expectOnPages turns to the last page of the text, and checks that the pages have each paragraph in full.
func (p *program) expectOnPages(paragraphs []string) {
	p.t.Helper()
	read := p.readPages()
	squeeze := strings.NewReplacer(" ", "", "\n", "", "│", "", "@", "").Replace
	for _, paragraph := range paragraphs {
		if !strings.Contains(squeeze(read), squeeze(paragraph)) {
			p.t.Fatalf("want %q, got:\n%s", paragraph, read)
		}
	}
}

// textRows returns the three rows of text below the timeline.
func (p *program) textRows() (text string) {
	h := p.height()
	top := h - 5
	if _, y := p.locateCursor(); y >= 0 { // an answer's pages are as high as its question
		top = min(top, y+1)
	}
	for y := top; y <= h-3; y++ {
		text += p.row(y)
	}
	return text
}

// selectNode zooms the details, from the network, and selects the node with a title.
func (p *program) selectNode(title string) *program {
	p.t.Helper()
	return p.press("shift+tab", "z").pressUntil("down", title)
}

// readPages turns to the last page of the text, and returns all that it has shown.
func (p *program) readPages() string {
	p.m.Tell("")
	if !strings.Contains(p.screenText(), " read on (") {
		return p.screenText()
	}
	read := p.textRows()
	for strings.Contains(p.screenText(), " read on (") {
		read += p.press("l").textRows()
	}
	return read
}

func TestCaptionRecallsAnEarlierViolation(t *testing.T) {
	p := openPresetWith(t, 80, 24, "gfs-record-append", Options{Layout: "network"})
	p.stepTo(9).expectNot("Violation at step")
	p.stepTo(10).expect("CS2 writes r1", "Violation at step 9: CS1 has r1 twice")
}

func TestViolationIsNotRecalledInALaterChapter(t *testing.T) {
	p := openPresetWith(t, 80, 24, "naive-quorum-crossed", Options{Layout: "network"})
	p.stepTo(11).expect("Violation at step 10")
	p.stepTo(14).expect("✗").expectNot("Violation at step")
}

func TestQuorumStaysBesideAComingCrash(t *testing.T) {
	p := openPresetWith(t, 80, 24, "two-of-three", Options{Layout: "network", At: "6"})
	p.expect("▶▶ crash ─── write quorum ╯", "write quorum: soup")
}

func TestConfigurationNamesTheCards(t *testing.T) {
	openPresetWith(t, 80, 24, "config-at-once", Options{Layout: "network"}).press("G").expect("▏config S2").expectNot("config A2")
}

func TestComingChapterIsNotMistakenForTheCaption(t *testing.T) {
	openPresetWith(t, 80, 24, "rmq-delivery-limit", Options{Layout: "network"}).pressUntil("right", "Next chapter: ")
}

func TestCaptionSaysHowARunDepartsFromTheRealSystem(t *testing.T) {
	openPresetWith(t, 200, 60, "gfs-master-does-not-wait", Options{Layout: "network"}).pressUntil("right", "With a rule off: Chunkservers accept")
}
