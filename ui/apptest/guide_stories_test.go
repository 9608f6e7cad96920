package apptest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/tui"
)

// Each test in this file is a whole session, from the first key to the last.
func TestStoryFirstFiveMinutes(t *testing.T) {
	p := start(t, 80, 24, Options{NoRecord: true, First: true}).expect("> Play").press("down", "down", "down", "enter").expect("synod first-steps")
	p.press("enter").expect("First steps", "step 0 of 11", "→ read on")
	for p.session().NextUnrevealedMove() != nil {
		if q := p.session().Lesson.Question(); q != nil {
			p.press(p.answerKey()).expect("· right")
		}
		p.press("enter")
	}
	p.pressUntil("l", "The end.").press("l").expect("agreement ✓", "The run ends here. space lets the cluster run on")
	p.press("left", "left", "left").press("s").expect("Free play").press("d", "d").expect("You dropped")
	p.press("x", "3").expect("A3 crashes").press("home").expect("Back at the script")
	p.press("q").expect("synod first-steps")
}

func TestStoryBackoffEndsLivelock(t *testing.T) {
	p := openPreset(t, 120, 40, "duelling-proposers").stepTo(12).expect("Nobody tells P1")
	p.press("home")
	for p.session().Timeline.Cursor().Name != "duel" {
		p.press("right")
	}
	p.expect("promised 2.P2").expectNot("★ chosen")
	p.press("e").submit("backoff=aimd").expect("backoff is now aimd, not none. This new run follows the old steps", "Left out, since it is not possible here:")
	p.press("G").expect("★ apple").press("shift+tab").expectNot("P1's retry timer").expect("time passes")
	p.runCommands(`until learnt("L1") != ""`).expect(`learnt("L1") != "" holds here`, "★ apple")
}

func TestStoryLostPromiseBreaksAgreement(t *testing.T) {
	p := openPreset(t, 80, 24, "promise-lost").expect("rule off: persist-promise")
	for p.session().Timeline.Cursor().Step < 12 { // playing pauses at each chapter
		p.playUntilPaused()
	}
	p.expect("✗ ‘promises only rise’ violated", "A2 crashes and forgets that it promised 2.P2.")
	p.runCommands(`until broken("PROMISE-MONO")`).expect("It is already true here").runCommands(`until broken("AGREE")`)
	p.expect("Ask P2 what it promised", "A question is open").press("2").expect("· right").runCommands(`until broken("AGREE")`).expect("A2 accepts pear in 1.P1")
	p.runCommands(`until broken("AGREE")`).expect(`Stopped: broken("AGREE") holds here`, "✗ agreement violated")
	for p.session().Timeline.Next() != nil || p.session().IsScriptNext() {
		p.press("right")
	}
	p.press("y").expect("Agreement violated: pear is chosen in 1.P1 (A1, A2), and apple in").press("y")
	for range 4 {
		p.press("left")
	}
	p.expect("A2 crashes").press("y", "down").expect(" 8>", "Without persist-promise", "changes this step")
	p.press("enter").expect("persist-promise is now on").repeat(8, "right").expect("agreement ✓").expectNot("violat")
}

func TestStoryNameAndCompareBranches(t *testing.T) {
	p := openPreset(t, 80, 24, "promise-lost").stepTo(16)
	p.press("m").submit("two-chosen").repeat(5, "left")
	p.press("s").runCommands("deliver P1>A3 prepare").press("m").submit("no-crash")
	p.press("T").expect("named two-chosen", "named no-crash", "✗ agreement violated at step 16")
	p.press("up", "enter").expect("branch a").compareWith("no-crash")
	p.expect("other run · branch b", "✗ Agreement violated").press("z").expect("step 12: this run takes crash A2", "✗ violated in this run only: agreement")
	p.repeat(5, "left").expect("step 11 of", "No difference so far", "the two states are the same")
	p.press("B").runCommands("back no-crash").expect("branch b")
}

func TestStoryPartitionCreatesSiblings(t *testing.T) {
	p := openPreset(t, 120, 40, "concurrent-siblings").press("s")
	p.runCommands("partition A c1 | B C c2").expect("partitioned into A c1 | B C c2")
	p.runCommands("call c1 put lunch soup", "call c2 put lunch pasta via B")
	p.takeChoice("deliver c1>A").takeChoice("deliver c2>B").takeChoice("deliver B>C put").takeChoice("deliver C>B").takeChoice("deliver B>c2").expect("c2's put(lunch, pasta) via B returns ok")
	p.repeat(2, "pgdown").expect("blocked: the link B>A is cut")
	p.runCommands("heal").expectNot("blocked").takeChoice("deliver A>C put").expect("siblings", "pasta", "soup")
	p.runCommands("call c2 get lunch via C").takeChoice("deliver c2>C").takeChoice("deliver C>A get").takeChoice("deliver A>C").takeChoice("deliver C>c2")
	p.expect("c2's get of lunch returns pasta and soup").runCommands("call c2 put lunch stew via C").takeChoice("deliver c2>C").expect("stew")
	p.takeChoice("deliver C>A put c2.3").takeChoice("deliver C>B put c2.3").takeChoice("deliver A>B put").takeChoice("deliver B>A put")
	for _, n := range []engine.NodeID{"dev1", "dev2", "dev3"} {
		if got := p.session().Timeline.Cursor().World.Node(n).Fields()[0].Text; !strings.HasPrefix(got, "stew") {
			t.Errorf("%s holds %s, want stew", n, got)
		}
	}
	p.press("shift+tab", "z").expect("✓ no stale read", "✓ siblings occur")
}

func TestStoryPredictFiveReplies(t *testing.T) {
	p := openPresetWith(t, 80, 24, "chosen-but-unknown", Options{}).stepTo(10).press("Q").expect("Predict each step")
	p.press("down", "up").expect("if taken: → asks what will happen.").expectNot("if taken: A2 promises")
	p.press("right").expect("What will A2 do?", "A2 promises 2.P2 to P2, and reports its vote: pear in 1.P1.", "step 10 of")
	p.press(p.answerKey()).expect("A2 promises 2.P2 to P2", "✓ Right; predicted 1 of 1", "2.P2 is higher than its last promise")
	for range 3 {
		p.press("right").press(p.answerKey())
	}
	p.expect("predicted 4 of 4").press("right")
	wrong := "1"
	if p.answerKey() == wrong {
		wrong = "2"
	}
	p.press(wrong).expect("✗ You said: ", "predicted 4 of 5")
	p.press("R").expectNot("predicted").press("Q").expect("Prediction is off")
}

// After one choice is made impossible, the replay says where and why.
func TestStorySaveAndEditRecording(t *testing.T) {
	t.Chdir(t.TempDir())
	p := openPreset(t, 80, 24, "duelling-proposers").stepTo(8).press("s", "x", "2").expect("A2 crashes")
	p.repeat(5, "left").expect("step 4 of 9").press("down", "down", "enter").expect("branch b")
	p.press("r", "ctrl+u").submit("mine.synod").expect("Saved. To watch it: synod replay mine.synod")
	src, err := os.ReadFile("mine.synod")
	if err != nil {
		t.Fatal(err)
	}
	expectRecordingReplays(t, p.session())
	lines := strings.Split(string(src), "\n")
	at := 0
	for i, l := range lines {
		if strings.HasPrefix(l, "deliver P1>A1") {
			at, lines[i] = i+1, "deliver P1>A1 accept 1.P1"
			break
		}
	}
	path := filepath.Join(t.TempDir(), "edited.synod")
	edited, err := script.Parse(path, []byte(strings.Join(lines, "\n")))
	if err != nil {
		t.Fatal(err)
	}
	w, err := edited.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	for player := script.NewPlayer(edited, w); ; {
		e, more := player.Next()
		if !more {
			t.Fatal("the impossible choice was played without an error")
		}
		if e.Err != nil {
			if e.Entry.Line != at || !strings.Contains(e.Err.Error(), "no accept 1.P1 from P1 to A1 is in flight") {
				t.Errorf("line %d, want %d: %v", e.Entry.Line, at, e.Err)
			}
			return
		}
	}
}

func TestStoryLectureWithClicker(t *testing.T) {
	var list []tui.Scene
	for _, name := range []string{"chosen-but-unknown", "stale-read"} {
		set, _ := presets.Find(name)
		list = append(list, tui.Scene{Name: name, Script: set.Script})
	}
	p := start(t, 64, 20, Options{Open: list[0].Script, Name: list[0].Name, NoRecord: true, Playlist: list, Layout: "presenter"})
	p.press("C").expect("Covered: ask your audience first").repeat(7, "pgdown").expect("What just happened, and why?").expectNot("A2 accepts")
	p.press(".").expect("7  A2 accepts pear in 1.P1.", "★ chosen: pear in 1.P1").press(".").expect("pear★")
	p.press(".")
	if strings.TrimSpace(p.screenText()) != "" {
		t.Errorf("the screen is not empty:\n%s", p.screenText())
	}
	p.press(".").expect("pear is chosen").press("C").pressUntil("pgdown", "2 of 2 in the list").expect("2 of 2 in the list: A stale read").press("pgdown", "R").expect("Started over", " 0  A stale read")
}

func TestStoryWhatOneNodeCannotKnow(t *testing.T) {
	p := openPreset(t, 80, 24, "chosen-but-unknown").stepTo(7).expect("★ pear chosen").selectNode("P2 · proposer")
	p.press("f").expect("Only what P2 knows", "P2 is not involved").expectNot("★").press("f")
	p.press("K").pressAndWait("enter").expect("both states side by side").press("f")
	p.expect("this state", "a state that P2 cannot distinguish").expectNot("★", "≠").press("f").expect("pear★")
	p.press("B").expect("ACCEPTORS")
}

func TestStoryFindAndCompareCounterexample(t *testing.T) {
	testenv.NeedLong(t, "it runs searches")
	p := openPreset(t, 120, 40, "promise-lost").stepTo(3)
	p.pressAndWait("w").expect("YES, counterexample in 13 steps: ", "enter steps through it").press("enter").expect("steps through the run that the model checker found")
	p.repeat(13, "right").expect("✗ agreement violated").compareWith("+persist-promise")
	p.expect("same steps, +persist-promise", "✗ Agreement violated").press("z").expect("✗ violated in this run only: agreement").press("z", "B")
	p.press("Y", "ctrl+u").submit("diagram to " + filepath.Join(t.TempDir(), "notes.txt")).expect("The diagram is in")
}

// takeChoice selects the choice that starts with the text, and takes it.
func (p *program) takeChoice(row string) *program {
	p.t.Helper()
	for range p.session().ListNextSteps() {
		p.press("up")
	}
	for range p.session().ListNextSteps() {
		if _, here, _ := p.m.Heard(); strings.HasPrefix(here, row) {
			return p.press("enter")
		}
		p.press("down")
	}
	p.t.Fatalf("%s is not offered:\n%s", row, p.screenText())
	return p
}
