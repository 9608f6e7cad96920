package apptest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/tui"
)

const tallNoteParagraphs = 14

// openTallNote opens a run whose first step has a note that is taller than a small window.
func openTallNote(t *testing.T, w, h int, o Options) *program {
	text := "synod: 1\ntitle: Tall\nprotocol: paxos\n---\ncall P1 propose pear\n"
	for i := range tallNoteParagraphs {
		text += fmt.Sprintf("> Paragraph %d has enough words in it to fill most of a line. It ends with END%d.\n>\n", i+1, i+1)
	}
	s, err := script.Parse("tall.synod", []byte(text+"deliver P1>A1\n> The note of step 2.\n"))
	if err != nil {
		t.Fatal(err)
	}
	o.Open, o.Name, o.Layout, o.NoRecord = s, "tall.synod", "presenter", true
	return start(t, w, h, o)
}

func expectWholeTallNote(t *testing.T, frames []string) {
	t.Helper()
	for i := range tallNoteParagraphs {
		sentence := fmt.Sprintf("It ends with END%d.", i+1)
		if !slices.ContainsFunc(frames, func(frame string) bool { return strings.Contains(unwrapNotes(frame), sentence) }) {
			t.Errorf("no page has %q", sentence)
		}
	}
}

func TestClickerPagesThroughATallNoteAndBack(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {48, 14}} {
		p := openTallNote(t, size[0], size[1], Options{At: "1"}).expect("page 1/")
		var pages []string
		for p.step() == 1 && len(pages) < 30 {
			p.expectAllHosts()
			pages = append(pages, p.screenText())
			p.press("pgdown")
		}
		p.expect("The note of step 2.").expectNot("page")
		expectWholeTallNote(t, pages)

		for i, page := range slices.Backward(pages) {
			if got := p.press("pgup").screenText(); got != page {
				t.Fatalf("back on page %d: got\n%s\nwant\n%s", i+1, got, page)
			}
		}
	}
}

func TestReplayTurnsThePagesOfATallNote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openTallNote(t, 80, 24, Options{Replay: true})
		var frames []string
		for p.step() < 2 && len(frames) < 400 {
			frames = append(frames, p.wait(500*time.Millisecond).screenText())
		}
		expectWholeTallNote(t, frames)
	})
}

func (p *program) expectAllHosts() {
	p.t.Helper()
	if got, want := p.drawnHosts(), p.world().System().Hosts(); !slices.Equal(got, want) {
		p.t.Errorf("got the nodes %v, want %v:\n%s", got, want, p.screenText())
	}
}

func TestNoNoteHidesANodeInTheSmallestWindow(t *testing.T) {
	for _, scenario := range testenv.Sample(t, allPresets(), 100) {
		t.Run(scenario.Name, func(t *testing.T) {
			p := openPreset(t, 48, 14, scenario.Name)
			for last := ""; last != p.screenText() && !t.Failed(); p.press("right") {
				last = p.screenText()
				if p.m.app.RunScreen.ShowsNetwork() && !p.session().Lesson.HasOpenQuestion() { // its options need the rows
					p.expectAllHosts()
				}
			}
		})
	}
}

// listCards returns the servers whose cards have a frame. A client's card may be a single line.
func listCards(sys *engine.System, frame string) (servers []string) {
	for _, node := range sys.Nodes() {
		name := sys.Protocol().NodeName(engine.NodeID(node.Host))
		if !sys.Role(node.ID).Client && (strings.Contains(frame, "╭ "+name+" ") || strings.Contains(frame, "┏ "+name+" ")) {
			servers = append(servers, name)
		}
	}
	return servers
}

func TestLastNoteLeavesThePictureItsCards(t *testing.T) {
	for _, scenario := range testenv.Sample(t, allPresets(), 50) {
		reader := openPresetWith(t, 80, 24, scenario.Name, Options{At: tui.AtEnd}) // its text has three rows
		if reader.session().Lesson.Question() != nil {
			continue
		}
		sys := reader.world().System()
		want := listCards(sys, reader.screenText())

		presenter := openPresetWith(t, 80, 24, scenario.Name, Options{Layout: "presenter", At: tui.AtEnd})
		for kind, frame := range map[string]string{"presenter": presenter.screenText(), "export": exportLastFrame(t, reader)} {
			if got := listCards(sys, frame); len(got) < len(want) {
				t.Errorf("%s, %s: got cards for %v, want %v:\n%s", scenario.Name, kind, got, want, frame)
			}
		}
	}
}

func exportLastFrame(t *testing.T, p *program) (text string) {
	played, err := transcript.Play(p.session().Script, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}

	last := export.Whole(played).Last
	film, err := tui.Film(tui.Options{Open: played.Script}, 80, 24, export.Stretch{First: last, Last: last})
	if err != nil {
		t.Fatal(err)
	}
	for frame := range film.Frames {
		text = frameText(frame)
	}
	return text
}

func TestOwnLectureShowsHeadlinesAndKeepsProofsForTheAlgorithm(t *testing.T) {
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{Layout: "presenter", At: "20"}).press("O")
	text, _, _ := strings.Cut(p.screenText(), "━━━")
	if rows := strings.Count(text, "\n"); rows > 5 || !strings.Contains(text, "P2 must propose pear, not apple") {
		t.Errorf("got %d rows, want the headline and at most 5:\n%s", rows, text)
	}
	p.press("y").expectNot("P2 must propose pear, not apple")
}

func TestTwoRunsKeepTheirConditionsInALargeWindow(t *testing.T) {
	for _, size := range [][2]int{{200, 55}, {150, 40}} {
		p := openPresetWith(t, size[0], size[1], "raft-figure-8", Options{Layout: "presenter"}).compareWith("log-basic")
		p.press("pgdown", "pgdown").expect("rule off")
		if w, _ := p.m.Canvas().Size(); w != size[0] {
			t.Errorf("got %d columns, want all %d", w, size[0])
		}
	}
}
