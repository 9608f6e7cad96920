package apptest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/session"
	"synod/ui/internal/session/document"
	"synod/ui/internal/storage/link"
	"synod/ui/internal/storage/userdata"
	"synod/ui/tui"
)

const (
	textOfClosing  = "esc the cluster"
	textOfLastStep = "→ the outcome"
)

// author records a cluster with automatic clients.
type author struct {
	t testing.TB
	*session.Session
}

func newAuthor(t testing.TB, protocol string) author {
	s, err := session.OpenFreePlay(protocol, "", 11, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("synod test", protocol, nil)
	s.Begin()
	return author{t, s}
}

func (a author) stepTo(step int) author {
	a.t.Helper()
	for at := a.Timeline.Cursor(); at.Step < step; at = a.Timeline.Cursor() {
		a.Step()
		if a.Timeline.Cursor() == at {
			a.t.Fatalf("the cluster is idle at step %d", at.Step)
		}
	}
	return a
}

// toggle crashes or restarts a node, and returns that step's number.
func (a author) toggle(node engine.NodeID) int {
	a.ToggleCrash(node)
	return a.Timeline.Cursor().Step
}

func (a author) annotate(kind script.EntryKind, text string) {
	if err := a.Journal.Annotate(kind, text); err != nil {
		a.t.Fatal(err)
	}
}

func (a author) text() string {
	s, err := a.Journal.Snapshot()
	if err != nil {
		a.t.Fatal(err)
	}
	return s.Print()
}

// sampleReplay is a recording, with the steps at which page down stops before the closing.
type sampleReplay struct {
	text        string
	first, last int
	markers     []int
}

// recordSample records a crash, a note and a restart, and then gives the run a shape.
func recordSample(t testing.TB, protocol, shape string) sampleReplay {
	node := map[string]engine.NodeID{"paxos": "A2", "quorum": "dev2", "multi-paxos": "S2"}[protocol]
	a := newAuthor(t, protocol)
	crash := a.stepTo(5).toggle(node)
	a.stepTo(9).annotate(script.Narrate, "Two are enough.")
	restart := a.stepTo(12).toggle(node)
	a.stepTo(19)

	sample := sampleReplay{last: 19, markers: []int{crash, 9, restart}}
	switch shape {
	case "trimmed":
		a.Journal.SetTrim(3, 11)
		sample = sampleReplay{first: 3, last: 11, markers: []int{crash, 9}}
	case "two endings":
		a.Seek(11)
		sample.markers = append(sample.markers, 19, 11, a.toggle(node))
		a.stepTo(18)
		sample.last = 18
	case "final question":
		a.annotate(script.Ask, "? Is the node back?\n+ yes\n- no")
		sample.markers = append(sample.markers, 19)
	}
	sample.text = a.text()
	return sample
}

// recordLookBack returns the recording of an author who has stepped back from step 19 to step 15, and then quit.
func recordLookBack(t *testing.T) string {
	a := newAuthor(t, "paxos").stepTo(5)
	a.toggle("A2")
	a.stepTo(19).Seek(15)
	a.Finish()
	return a.Journal.CompleteText()
}

func parseRecording(t testing.TB, text string) *script.Script {
	s, err := script.Parse("theirs.synod", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// view opens a recording as a file, with recording on.
func view(t *testing.T, text string, o Options) *program {
	t.Helper()
	o.Open, o.Name = parseRecording(t, text), "theirs"
	p := start(t, 80, 24, o)
	if o.Replay {
		p.press("space")
	}
	return p
}

func (p *program) expectAtStep(want int) *program {
	p.t.Helper()
	if p.step() != want {
		p.t.Fatalf("at step %d, want %d:\n%s", p.step(), want, p.screenText())
	}
	return p
}

// hold sends a key as often as a terminal does in a second or two.
func (p *program) hold(key string) *program { return p.press(slices.Repeat([]string{key}, 32)...) }

func (p *program) quitAndCountFiles() (files int) {
	p.m.app.RunScreen.Close()
	_ = filepath.WalkDir(os.Getenv("XDG_DATA_HOME"), func(_ string, d os.DirEntry, _ error) error {
		if !d.IsDir() {
			files++
		}
		return nil
	})
	return files
}

func TestViewerReachesTheClosingWithOneKeyAndLeavesNoCopy(t *testing.T) {
	useTempDataFolder(t)
	for _, protocol := range []string{"paxos", "quorum", "multi-paxos"} {
		for _, shape := range []string{"whole", "trimmed", "two endings", "final question"} {
			t.Run(protocol+", "+shape, func(t *testing.T) {
				sample := recordSample(t, protocol, shape)
				for _, isReplay := range testenv.Sample(t, []bool{false, true}, 1) {
					stepper := view(t, sample.text, Options{Replay: isReplay}).expectAtStep(sample.first)
					stepper.hold("right").expect(textOfClosing).expectAtStep(sample.last)

					pager := view(t, sample.text, Options{Replay: isReplay}).expect("pgdn fault or note")
					for _, marker := range sample.markers {
						pager.press("pgdown").expectAtStep(marker)
					}
					pager.press("pgdown", "pgdown", "pgdown").expect(textOfClosing).expectAtStep(sample.last)

					if files := stepper.quitAndCountFiles() + pager.quitAndCountFiles(); files != 0 {
						t.Errorf("looking has left %d files, want none", files)
					}
				}
			})
		}
	}
}

func TestEveryMovingKeyStopsAtTheEndsOfATrim(t *testing.T) {
	sample := recordSample(t, "quorum", "trimmed")
	for forward, back := range map[string]string{"right": "left", "'": ";", "}": "{", "pgdown": "pgup", "G": "g", "end": "home", "enter": "h"} {
		p := view(t, sample.text, Options{NoRecord: true})
		for range 2 { // the second time, the steps are known
			p.press(slices.Repeat([]string{forward}, 12)...).expect(textOfClosing).expectAtStep(11)
			p.press(slices.Repeat([]string{back}, 12)...).expect("step 3 of 11").expectAtStep(3)
		}
	}
}

func TestGotoAndSpaceReachHiddenStepsButKeysInventNone(t *testing.T) {
	sample := recordSample(t, "quorum", "trimmed")
	p := view(t, sample.text, Options{NoRecord: true}).runCommands("goto 1").expectAtStep(1)
	p.runCommands("goto 14").expect("step 14 of 19").hold("right").expect(textOfClosing).expectAtStep(19)
	p.press("pgup").expectAtStep(11)

	synctest.Test(t, func(t *testing.T) {
		if p := view(t, sample.text, Options{NoRecord: true}).press("G", "space").wait(3 * time.Second); p.step() <= 11 {
			t.Errorf("space stays at step %d, want it to go on", p.step())
		}
	})
}

func TestClosingFollowsTheLastStep(t *testing.T) {
	recording := recordSample(t, "paxos", "whole").text
	synctest.Test(t, func(t *testing.T) { // on the real clock, a busy machine may need two slices for the jump
		p := view(t, recording, Options{NoRecord: true})
		p.expect("In this recording, the author crashed A2").runCommands("goto 19").expect("The recording ends here.", textOfLastStep)
		p.press("right").expect(textOfClosing, "g watch again").press("left").expect(textOfLastStep).expectAtStep(19)
		p.press("g").expect("In this recording, the author crashed A2")
	})
}

func TestViewerStepsOnFromAnEarlierEndingToTheNext(t *testing.T) {
	p := view(t, recordSample(t, "multi-paxos", "two endings").text, Options{NoRecord: true})
	p.press("G", "pgup", "pgup", "pgup").expectAtStep(19).expect("→ rewind").press("right").expect("Back to step 11")
	p.hold("right").expect(textOfClosing).expectAtStep(18)
}

func TestViewerStepsThroughAllEndingsAlsoAfterAnUndoAndASecondTime(t *testing.T) {
	a := newAuthor(t, "paxos").stepTo(5)
	a.toggle("A3")
	a.Undo()
	a.toggle("A2")
	a.stepTo(17).Seek(8)
	a.toggle("A1")
	text := a.stepTo(12).text()

	p := view(t, text, Options{NoRecord: true})
	for _, restart := range []string{"g", "home", "g"} {
		p.pressUntil("right", "→ rewind").expectAtStep(17).hold("right").expect(textOfClosing).expectAtStep(12).press(restart)
	}
	p.press("G").expect(textOfClosing).expectAtStep(12)
}

func TestRunThatWasLeftAtAnEarlierStepDoesNotEndThere(t *testing.T) {
	text := recordLookBack(t)
	view(t, text, Options{NoRecord: true, At: tui.AtEnd}).expect("step 15 of 19", "next: ").expectNot("The end.")
}

func TestSteppingSkipsAFalseStart(t *testing.T) {
	a := newAuthor(t, "paxos").stepTo(4)
	a.Seek(2)
	crash := a.toggle("A1")
	view(t, a.stepTo(12).text(), Options{NoRecord: true}).press("right", "right", "right").expect("A1 crashes").expectAtStep(crash)
}

func TestViewerDoesNotFollowTheAuthorsLastLookBack(t *testing.T) {
	text := recordLookBack(t)
	for _, key := range []string{"right", "pgdown", "G"} {
		view(t, text, Options{NoRecord: true}).hold(key).expect(textOfClosing).expectAtStep(19)
	}
}

func TestOnlyARunOpenedAtItsEndGoesOnWithTheFirstStep(t *testing.T) {
	text := recordSample(t, "multi-paxos", "whole").text
	if p := view(t, text, Options{NoRecord: true, At: tui.AtEnd}).press("right"); p.step() <= 19 {
		t.Errorf("at step %d, want one after the recording", p.step())
	}

	p := view(t, text, Options{NoRecord: true, At: tui.AtEnd}).press("pgup").expectAtStep(13)
	p.hold("right").expect(textOfClosing).expectAtStep(19)
}

func TestViewerGoesOnFromTheEndWithAFaultOrAQueuedRequest(t *testing.T) {
	text := recordSample(t, "quorum", "whole").text
	for _, line := range []string{"crash dev1", "c1 put lunch plum"} {
		useTempDataFolder(t)
		p := view(t, text, Options{}).press("G").runCommands(line).press("right", "right", "right").expectNot(textOfClosing)
		if step, files := p.step(), p.quitAndCountFiles(); step < 22 || files == 0 {
			t.Errorf("after %q: at step %d with %d files, want a recorded run that has gone on", line, step, files)
		}
	}
}

func TestFaultAtTheEndOfATrimIsInTheAutomaticRecording(t *testing.T) {
	useTempDataFolder(t)
	s := view(t, recordSample(t, "paxos", "trimmed").text, Options{}).press("G").runCommands("crash L1").press("right").session()
	s.Finish()
	t.Chdir(t.TempDir())
	writeOwnFile(t, s.Journal.CompleteText())
	openSavedFile(t, "mine.synod").press("G").expect(textOfClosing, "L1 crashed")
}

func TestViewerStopsAtARequestThatTheAuthorLeftQueued(t *testing.T) {
	a := newAuthor(t, "quorum").stepTo(3)
	a.toggle("dev3")
	a.Execute("call c1 put lunch plum")
	a.Execute("call c1 get lunch")
	if a.Queued() == nil {
		t.Fatal("the request is not queued")
	}
	view(t, a.text(), Options{NoRecord: true}).hold("right").expect("The recording ends here.").expectAtStep(a.Timeline.Cursor().Step)
}

func TestViewerIsNotOfferedToUndoTheAuthorsFault(t *testing.T) {
	p := view(t, recordSample(t, "paxos", "whole").text, Options{NoRecord: true})
	p.press("pgdown").expect("A2 crashes", "next: ").expectNot("undo", "your")
	p.runCommands("crash A3").expect("undo").expectWrapped("Restart A2 or A3.")

	view(t, blockedRecording, Options{NoRecord: true}).press("pgdown", "pgdown").expect("The cluster is blocked.").expectNot("Restart")
	synctest.Test(t, func(t *testing.T) {
		startWithHolds(t, 80, 24, Options{Open: parseRecording(t, blockedRecording), Replay: true, NoRecord: true}).waitFor("is blocked").expectNot("Restart")
	})
}

func TestPageDownKeepsAReplayPlaying(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := view(t, recordSample(t, "paxos", "whole").text, Options{NoRecord: true}).press("space", "pgdown").expectAtStep(6)
		p.expect("space pause").waitFor(textOfClosing).expectAtStep(19)
	})
}

func TestPageKeysKeepTheirMeaningBesideTheRecordingsPicture(t *testing.T) {
	text := recordSample(t, "paxos", "whole").text
	view(t, text, Options{NoRecord: true}).press("down", "pgdown").expectAtStep(0)
	view(t, text, Options{NoRecord: true}).press("v", "pgdown").expectAtStep(0).expectNot("fault or note")
	view(t, text, Options{NoRecord: true, Layout: "presenter"}).press("pgdown").expectAtStep(1)
}

func TestReplayListHidesAnAutomaticRecordingOnlyWhileASavedFileHasItAll(t *testing.T) {
	useTempDataFolder(t)
	whole := recordSample(t, "paxos", "whole").text
	automatic, err := userdata.Create("paxos")
	if err == nil {
		_, err = automatic.WriteString(whole)
	}
	saved := filepath.Join(t.TempDir(), "mine.synod")
	if err != nil || automatic.Close() != nil || document.AddToSaved(saved) != nil {
		t.Fatal("cannot prepare the data folder", err)
	}

	const note = "> Two are enough.\n"
	lastStep := strings.LastIndex(whole, "\ndeliver ")
	for name, c := range map[string]struct {
		text     string
		isListed bool
	}{
		"the same run":   {whole, false},
		"a further note": {strings.Replace(whole, "---\n", "---\n> Watch A2.\n", 1), false},
		"two endings":    {recordSample(t, "paxos", "two endings").text, false},
		"no note":        {strings.Replace(whole, note, "", 1), true},
		"a moved note":   {strings.Replace(strings.Replace(whole, note, "", 1), "---\n", "---\n"+note, 1), true},
		"fewer steps":    {whole[:lastStep+1], true},
		"no file":        {"", true},
	} {
		_ = os.Remove(saved)
		if c.text != "" && os.WriteFile(saved, []byte(c.text), 0o600) != nil {
			t.Fatal("cannot write", saved)
		}

		p := start(t, 80, 24, Options{})
		p.m.app.ShowRecordings()
		if got := strings.Contains(p.screenText(), "Your last runs"); got != c.isListed {
			t.Errorf("%s: the automatic recording is listed = %v, want %v:\n%s", name, got, c.isListed, p.screenText())
		}
	}
}

// Whatever moving keys a viewer presses, the run gets no step, and the cursor stays within the trim.
func TestRandomMovingKeysStayInTheRecording(t *testing.T) {
	keys := strings.Fields("right right right left ' ; } { pgdown pgup g G home end enter esc tab y")
	shapes := []string{"whole", "trimmed", "two endings", "final question"}
	for seed := range uint64(testenv.Pick(4, 48)) {
		protocol := []string{"paxos", "quorum", "multi-paxos"}[seed%3]
		sample := recordSample(t, protocol, shapes[seed%4])
		m := newMonkey(t, protocol, seed)
		m.program = view(t, sample.text, Options{NoRecord: true, Replay: seed%8 > 3})

		var pressed []string
		for range testenv.Pick(40, 120) {
			key := m.pick(keys)
			if key == "enter" && (m.m.app.RunScreen.ShowsAlgorithm() || strings.Contains(m.screenText(), "─ > ")) { // it acts on a pane's selection
				continue
			}
			pressed = append(pressed, key)
			m.press(key).expectValidFrame()

			isInTrim := sample.first == 0 || (sample.first <= m.step() && m.step() <= sample.last)
			if s := m.session(); !s.IsScripted(s.Timeline.Cursor()) || !isInTrim {
				t.Fatalf("seed %d: %q have left the recording:\n%s", seed, pressed, m.screenText())
			}
		}
	}
}

// BenchmarkSkipToFault goes to a crash after 2,000 steps with page down. The baseline is G, which plans no captions.
func BenchmarkSkipToFault(b *testing.B) {
	a := newAuthor(b, "quorum").stepTo(2000)
	a.toggle("dev2")
	text := a.text()

	for _, key := range []string{"pgdown", "G"} {
		b.Run(key, func(b *testing.B) {
			for b.Loop() {
				m, err := New(Options{Open: parseRecording(b, text), NoRecord: true})
				if err != nil {
					b.Fatal(err)
				}
				m.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
				for _, cmd := m.Update(keyMsg(key)); m.app.CurrentRun().Timeline.Cursor().Step <= 2000; {
					_, cmd = m.Update(cmd())
				}
				m.View()
			}
		})
	}
}

func TestPausedViewerTurnsThePagesOfALongNote(t *testing.T) {
	useTempDataFolder(t)
	a := newAuthor(t, "paxos").stepTo(5)
	a.toggle("A2")
	a.stepTo(9).annotate(script.Narrate, strings.Repeat("Two acceptors of three are still enough here. ", 12)+"Fin.")

	p := view(t, a.stepTo(12).text(), Options{}).runCommands("goto 9").expect("→ read on (1 of", "╭ P1 ").expectNot("Fin.")
	p.press("right", "right").expect("Fin.").expectAtStep(9)
}

func TestPlayingRecordingShowsEveryPageOfALongNote(t *testing.T) {
	const recording = "synod: 1\nprotocol: paxos\nencoding: 10\n---\nyou call P1 propose fig\ndeliver P1>A1\n> %s Fin.\ndeliver P1>A2\n"
	text := fmt.Sprintf(recording, strings.Repeat("Two acceptors of three are still enough here. ", 40))
	for _, o := range []Options{{Motion: true}, {Motion: true, Replay: true}} {
		synctest.Test(t, func(t *testing.T) {
			useTempDataFolder(t)
			view(t, text, o).press("space").waitFor("Fin.").expectAtStep(2).quit()
		})
	}
}

func TestAnimationShowsEveryPageOfANoteThatIsTallerThanTheScreen(t *testing.T) {
	const recording = "synod: 1\nprotocol: paxos\nencoding: 10\n---\nyou call P1 propose fig\ndeliver P1>A1\n> Begin. %s Fin.\ndeliver P1>A2\n"
	s := entryOf(t, "tall", fmt.Sprintf(recording, strings.Repeat("Two acceptors of three are still enough here. ", 40))).Script
	film, err := tui.Film(Options{Open: s, Motion: true, Speed: 1}, 80, 24, export.Stretch{Last: s.Choices()})
	if err != nil {
		t.Fatal(err)
	}

	shownFor := map[string]time.Duration{"Begin.": 0, "Fin.": 0}
	for f := range film.Frames {
		for word := range shownFor {
			if strings.Contains(frameText(f), word) {
				shownFor[word] += f.Hold
			}
		}
	}
	for word, length := range shownFor {
		if length < 3*time.Second {
			t.Errorf("the page with %q is shown for %v, want at least 3 s", word, length)
		}
	}
}

// An animation cannot page these notes, and reserves rows for its longest text from the start.
func TestClosingNotesLeaveTheCardsTheirRowsInAnimations(t *testing.T) {
	const wantRows = 16
	for name, step := range map[string]int{"last-in-sync": 38, "overlap-is-no-order": 1} {
		s := builtInEntry(t, name).Script
		film, err := tui.Film(Options{Open: s, Motion: true, Speed: 1}, 80, 24, export.Stretch{First: step, Last: step})
		if err != nil {
			t.Fatal(err)
		}
		for f := range film.Frames {
			if above, _, _ := strings.Cut(frameText(f), "█"); strings.Count(above, "\n") < wantRows {
				t.Fatalf("%s: got\n%s\nwant %d rows above the timeline", name, frameText(f), wantRows)
			}
		}
	}
}

func TestAnimationShowsTheLongTextAfterAnAnswer(t *testing.T) {
	s := builtInEntry(t, "L04-highest-vote").Script
	film, err := tui.Film(Options{Open: s, Motion: true, Speed: 1}, 80, 24, export.Stretch{First: s.Choices() - 8, Last: len(s.Entries)})
	if err != nil {
		t.Fatal(err)
	}
	for f := range film.Frames {
		if strings.Contains(frameText(f), "induction") {
			return
		}
	}
	t.Error("no frame has the lesson's proof")
}

func TestPlayingOnKeepsTheViewersDelayAndUndo(t *testing.T) {
	a := newAuthor(t, "paxos")
	crash := a.stepTo(2).toggle("A2")
	a.stepTo(9)

	for _, isReplay := range []bool{false, true} {
		for _, key := range []string{"space", "pgdown"} {
			p := view(t, a.text(), Options{Replay: isReplay}).runCommands("goto 6").press("backspace").expect("Undone")
			if next := p.expectAtStep(crash - 1).playOneStep(key).session().Timeline.Cursor(); next.Step >= crash && p.session().IsScripted(next) {
				t.Errorf("%s after an undo: got the recorded step %s, want the cluster to run on", key, next.Choice.Line())
			}
		}

		p := view(t, a.text(), Options{Replay: isReplay}).runCommands("goto 6", fmt.Sprint("goto ", crash))
		arrival := p.session().Timeline.Next().Choice
		p.runCommands("delay " + string(arrival.From) + ">" + string(arrival.To)).playOneStep("space").expect("delayed")
		if p.session().Timeline.Cursor().Choice == arrival {
			t.Errorf("got the step %s, want that message delayed", arrival.Line())
		}
	}
}

func TestViewerGoesOnWithoutAnUndoneFault(t *testing.T) {
	for protocol, node := range map[string]engine.NodeID{"paxos": "A2", "quorum": "dev2", "multi-paxos": "S2"} {
		a := newAuthor(t, protocol)
		crash := a.stepTo(4).toggle(node)
		a.stepTo(9)

		undo := func() *program {
			return view(t, a.text(), Options{}).runCommands("goto 7").press("backspace").expect("Undone")
		}
		stepper, player := undo().press("right"), undo().press("left")
		synctest.Test(t, func(*testing.T) {
			player.press("space")
			for n := 0; n < 120 && player.step() < crash; n++ {
				player.wait(time.Second / 2)
			}
		})

		for _, p := range []*program{stepper, player, undo().press("G", "right")} {
			if s := p.session(); p.step() < crash || s.IsScripted(s.Timeline.Cursor()) {
				t.Errorf("%s: got\n%s\nwant a new step in place of the crash", protocol, p.screenText())
			}
		}
	}
}

func TestViewerIsNotRemindedOfAnUndoneFault(t *testing.T) {
	a := newAuthor(t, "paxos")
	a.stepTo(4).toggle("A2")
	p := view(t, a.stepTo(9).text(), Options{}).expect("the author crashed A2")
	p.runCommands("goto 7").press("backspace", "right", "g").expectAtStep(0).expectNot("the author crashed")
}

func TestRecordingDoesNotEndWhereTheViewerHasUndoneAFault(t *testing.T) {
	a := newAuthor(t, "multi-paxos")
	crash := a.stepTo(20).toggle("S2")
	p := view(t, a.stepTo(25).text(), Options{}).press("G", "backspace").expect("Undone")
	p.press("G").expectAtStep(crash - 1).expectNot("The recording ends here")

	if s := p.press("g", "pgdown", "pgdown").session(); s.Moments.IsHidden(s.Timeline.Cursor()) {
		t.Errorf("page down: got\n%s\nwant no undone step", p.screenText())
	}
}

func TestEndKeySkipsNoViewerIntoAnUndoneEnding(t *testing.T) {
	p := view(t, readFile(t, "testdata/four-endings.synod"), Options{})
	p.press("G", "backspace", "right", "backspace").expect("Undone: the delay")

	// Without the delay, the cluster takes the steps of the first ending.
	if s := p.press("right", "right", "right", "left", "left", "G").session(); s.Moments.IsHidden(s.Timeline.Cursor()) {
		t.Errorf("got\n%s\nwant no undone step", p.screenText())
	}
}

func TestLookingAtTheRecordingOfAScenarioLeavesNoCopy(t *testing.T) {
	useTempDataFolder(t)
	scenario := openPresetWith(t, 80, 24, "promise-lost", Options{NoRecord: true}).press("G")
	recording, err := scenario.session().Journal.Snapshot()
	if err != nil {
		t.Fatal(err)
	}

	if files := start(t, 80, 24, Options{Open: recording}).press("right", "G", "g").quitAndCountFiles(); files != 0 {
		t.Errorf("looking has left %d files, want none", files)
	}
}

func TestSteppingThroughALinkLeavesNoRecording(t *testing.T) {
	useTempDataFolder(t)
	fragment, _ := link.Of(parseRecording(t, recordSample(t, "paxos", "whole").text))
	linked, err := link.Read(fragment)
	if err != nil {
		t.Fatal(err)
	}

	p := start(t, 80, 24, Options{Open: linked}).press("right", "right").expectAtStep(2)
	if path := p.session().Journal.Path(); path != "" {
		t.Errorf("looking has made the recording %s, want none", path)
	}
	if p.press("x", "1").session().Journal.Path() == "" {
		t.Error("a crash has made no recording")
	}
}

func TestEndKeyStaysOnThePickedEnding(t *testing.T) {
	recording := recordSample(t, "paxos", "two endings").text
	p := view(t, recording, Options{NoRecord: true})
	p.press("G", "[", "G").expectAtStep(19).press("G").expectAtStep(19)

	resumed := start(t, 80, 24, Options{Open: parseRecording(t, recording), NoRecord: true, At: session.AtEnd})
	resumed.press("[", "G").expectAtStep(19).press("G").expectAtStep(19)
}

func TestLookAtTheEndOfAScenarioLeavesNoRecording(t *testing.T) {
	useTempDataFolder(t)
	preset, _ := presets.Find("stale-read")
	p := start(t, 80, 24, Options{Open: preset.Script, Name: preset.Name}).press("G").expect("step 15 of 15")
	if files := p.quitAndCountFiles(); files != 0 {
		t.Errorf("looking has left %d files, want none", files)
	}
}

func TestViewerPlaysTheKeptStepsAfterAnUndoHasDiscardedTheTrim(t *testing.T) {
	a := newAuthor(t, "multi-paxos")
	a.stepTo(3).toggle("S3")
	crash := a.stepTo(8).toggle("S2")
	a.stepTo(20).Journal.SetTrim(12, 15)

	p := view(t, a.text(), Options{}).press("G", "backspace").expect("Undone", "The trim is discarded")
	p.press("home", "home").expectAtStep(0).press("G").expectAtStep(crash - 1)
}

// A student's file that has lost its last lines must not be graded as a wrong solution.
func TestSavedCopyShowsWhenItIsTruncated(t *testing.T) {
	useTempDataFolder(t)
	t.Chdir(t.TempDir())
	openPresetWith(t, 80, 24, "basic-paxos", Options{}).press("right", "right", "r", "ctrl+u").typeText("ann").press("enter")

	whole := readFile(t, "ann.synod")
	for text, want := range map[string]bool{whole: false, whole[:strings.LastIndex(whole, "\ndeliver ")+1]: true} {
		if got := entryOf(t, "ann", text).Script.CutOff(); got != want {
			t.Errorf("CutOff = %t, want %t for\n%s", got, want, text)
		}
	}
}
