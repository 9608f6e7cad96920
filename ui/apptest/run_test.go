package apptest

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/tui"
)

func TestStepsFollowTheScript(t *testing.T) {
	p := openSample(t, 120, 40)
	p.expect("a small lesson", "First, a ballot without rivals", "P1 wants pear", "step 0 of 9", "next: P1 calls propose(pear)")
	p.press("enter").expect("step 1 of 9", "next: P1's Prepare 1.P1 reaches A1")
	p.press("right", "space").expect("step 3 of 9", "Two of three have the message.")
	p.press("left").expect("step 2 of 9").expectNot("Two of three have the message.")
	p.press("right").expect("step 3 of 9", "Two of three have the message.")
}

func TestQuestionBlocksUntilAnswered(t *testing.T) {
	p := openSample(t, 120, 40).press("enter", "enter", "enter", "enter")
	p.expect("How many promises does P1 need?").expectNot("majority")
	p.press("enter").expect("step 4 of 9", "A question is open")
	p.press("3").expect("Not quite", "Two of three acceptors are a majority.")
	p.press("enter").expect("step 5 of 9")
}

func TestHomeReturnsToScriptAfterOtherChoice(t *testing.T) {
	p := openSample(t, 120, 40).press("enter", "enter")
	p.press("down", "down").expect("selected: A1's Promise 1.P1 reaches P1").press("enter")
	p.expect("step 3", "off the script")
	p.press("home").expect("step 2 of 9", "Back at the script").expectNot("off the script")
	p.press("enter").expect("Two of three have the message.", "branch b")
	p.press("[").expect("branch a", "off the script", "P1 counts promises for 1.P1, and has 1 of 2")
	p.press("]").expect("branch b").expectNot("off the script")
}

func TestOtherChoiceAfterGoingBackBranches(t *testing.T) {
	p := openSample(t, 120, 40).press("right", "right", "right", "right", showAnswer, nextPage, "right", "right", "right")
	p.expect("chosen: pear", "step 7 of 9").press("left", "left", "left", "left", "left").expect("step 2 of 9")
	p.press("j").press("j").press("enter").expect("step 3", "branch b")
	p.press("g").expect("step 0").press("G").expect("step 3")
}

func TestFaultKeysActOnSelection(t *testing.T) {
	p := openSample(t, 120, 40).press("right")
	p.press("d", "d").expect("You dropped P1's Prepare", "what-if")
	p.press("left", "x", "1").expect("✗ down").press("x", "1").expectNot("✗ down")
	p.press("left").press("pgup", "c").expect("c cut link P1–")
	p.press("c").expect("is cut", "what-if").press("home").expect("Back at the script")
}

func TestBlockedChoicesSayWhy(t *testing.T) {
	p := openSample(t, 150, 44).press("enter", "s", "x", "1").expect("✗ down")
	p.press("pgdown").expect("later: P1's Prepare", "blocked: A1 is down").press("enter").expect("Blocked: A1 is down")
}

func TestCommandPromptRunsScriptLines(t *testing.T) {
	p := openSample(t, 120, 40).press(":").submit("call P2 propose apple").expect("step 1", "P2")
	p.press(":").submit("delver").expect("there is no command 'delver'", "; write deliver P2>A1 prepare")
	p.press("esc").press(":").submit("deliver P2>A9").expect("no node A9")
	p.press("esc").press(":").submit(`expect chosen() == "apple"`).expect("✗", "does not hold here")
	p.press(":").submit("mark here").expect("This point is called here")
	p.press(":").submit("back 1").expect("step 0").press(":").submit("back here").expect("step 1")
	p.press(":").submit("> I would not have thought so.").expect("I would not have thought so.")
}

func TestClientCallAsksForArguments(t *testing.T) {
	p := openSample(t, 120, 40).press("n", "1").expect("P1 propose pear", "<value>")
	p.submit("plum").expect("step 1", "plum")
}

func TestFindGoesFromMatchToMatch(t *testing.T) {
	p := openSample(t, 120, 40).press("G").expect("step 9 of 9")
	p.press("g", "/").submit("accepts pear").expect("step 6").press("n").expect("step 7").press("N").expect("step 6")
	p.press("/").submit("no such thing").expect("No step contains that.")
	p.press("esc", "n", "2").expect("P2 propose fig")
}

func TestGuidedScriptOffersOneChoice(t *testing.T) {
	p := openFile(t, 160, 44, "testdata/guided.synod", Options{Layout: "study"})
	p.expect("next: P1 calls propose(pear)").expectNot("P2 calls")
	p.press("x", "1").expect("A1 crashes", "what-if").press("home")
	p.press("enter").expect("Now you can lose a message").expectNot("P2 calls").press("d", "d")
	p.expect("You dropped P1's Prepare", "what-if").press("home").expectNot("P2 calls")
	p.press("s").expect("Free play", "P2 calls propose(apple)").press("s").expectNot("P2 calls")
	p.press("enter").expect("step 2", "→ rewind").press("enter").expect("And again.", "step 1").expectNot("Now you can lose")
	p.press("enter").expect("The end.").expect("P2 calls propose(apple)")
}

func TestCrashTargetsSelectedNodeOrSaysWhyNot(t *testing.T) {
	p := openPreset(t, 120, 40, "chosen-but-unknown").press("right").selectNode("A2 · acceptor")
	p.press("right", "right", "x").expect("A2 down")
	if at := p.session().Timeline.Cursor(); at.Choice.Line() != "crash A2" {
		t.Errorf("x took %s, want crash A2", at.Choice.Line())
	}
	p.press("down", "x", "down", "x").expect("what-if")
	q := openLessonInPanes(t, 120, 40, "L1", Options{NoRecord: true}).press(")", "i", "i").selectNode("C1 · client")
	q.press("x").expect("C1 is a client, and clients do not crash")
}

func TestLostQuorumIsReported(t *testing.T) {
	p := openPreset(t, 80, 24, "basic-paxos").press(nextPage, "right").runCommands("crash A1").expectNot("is blocked")
	p.runCommands("crash A2").expect("The cluster is blocked. Only A3 is up, and a quorum is 2.")
	openPreset(t, 80, 24, "raft-basic").runCommands("crash S1", "crash S2").expect("The cluster is blocked. Only S3 is up")
}

func TestWaitingForATimerIsAChoice(t *testing.T) {
	p := openPresetWith(t, 200, 60, "fixed-pause", Options{Layout: "study"}).press("right").expect("time passes")
	p.stepTo(29).expect("Four ballots, and no decision")
	p.press(":").submit("wait 10").expect("All clocks advance by 10 ticks", "may fire now", "P1's retry timer fires")
}

// "No stale read is violated" would read as its opposite.
func TestViolationIsNamedPositively(t *testing.T) {
	p := openPresetWith(t, 120, 40, "stale-read", Options{}).pressUntil("right", "The end.")
	p.press("shift+tab", "z").expect("✗ a stale read since step", "✗ a stale read: ").expectNot("no stale read")
	for _, preset := range samplePresets(t, 32) {
		w, err := preset.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		for _, prop := range w.System().Properties() {
			if said := prop.Broke(); strings.HasPrefix(said, "no ") || strings.HasPrefix(said, "nothing ") {
				t.Errorf("%s: a violation of %s is called %q, want no negation", preset.Name, prop.ID, said)
			}
		}
	}
}

func TestPredictionCanBeSkipped(t *testing.T) {
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{}).press(nextPage, "right", "Q", "enter").expect("What will", "step 1 of")
	p.press("enter").expect("step 1 of").press("right").expect("step 2 of").expectNot("predicted")
	p.press("space").expect("What will happen?", "step 2 of")
}

func TestPredictionOffScriptIsAskedOnce(t *testing.T) {
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{}).press(nextPage, "right",
		"s", "down", "enter").expect("step 2 of 2", "free play")
	p.press("Q", "pgup", "enter").expect("What will", "step 2 of 2").press("enter").expect("step 3 of 3")
}

func TestPlaylistMovesBetweenScenes(t *testing.T) {
	var list []tui.Scene
	for _, name := range []string{"first-steps", "chosen-but-unknown", "stale-read"} {
		p, _ := presets.Find(name)
		list = append(list, tui.Scene{Name: name, Script: p.Script})
	}
	p := start(t, 120, 40, Options{Open: list[0].Script, Name: list[0].Name, NoRecord: true, Playlist: list})
	p.expect("1 of 3 in the list").press("(").expect("the first in the list")
	p.press(")").expect("2 of 3 in the list: Chosen, and nobody knows", "step 0").stepTo(16)
	p.press("P", "left", "pgdown").press("left", "left").expect("14 P2 must propose pear")
	p.press("pgdown").press("P").press("P").expect("step 16").press("P", "pgdown",
		"pgdown").expect("3 of 3 in the list: A stale read", " 0  A stale read")
	p.press("P", "P", ")").expect("the last in the list").press("(").expect("2 of 3", "step 0")
	openSample(t, 80, 24).press(")").expect("No lecture is open")
}

// The screen needs no code for a protocol: its fields, messages, property, panel and search all work.
func TestUnknownProtocolIsFullyDisplayed(t *testing.T) {
	s, err := script.Parse("lock.synod",
		[]byte("synod: 1\ntitle: A lock\nprotocol: lock\noff: [one-holder]\nmenu: {calls: [c1 lock, c2 lock]}\n---\n"))
	if err != nil {
		t.Fatal(err)
	}
	m, err := newModel(Options{Open: s, Name: "lock", NoRecord: true}, script.Registry{enginetest.Lock()})
	if err != nil {
		t.Fatal(err)
	}
	m.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
	p := &program{t: t, m: m}
	p.expect("A lock", "rule off: one-holder", "c1 calls lock()")
	p.press("enter").expect("c1's ask reaches K").press("enter").expect("★ granted to c1")
	p.press("p").expect("held by c1").press("esc")
	p.pressAndWait("w").expect("A run of 2 steps from here violates").press("enter", "right", "right").expect("✗ ‘one holder’ violated")
}

func TestPlayingFollowsSpeedAndStopsAtQuestion(t *testing.T) {
	inTerminal(t, io.Discard, func(t *testing.T) *program { return openSample(t, 80, 24) }, func(p *terminalProgram) {
		p.sendBytes(" ")
		p.expectStep(1, true)
		p.advanceClock(1050 * time.Millisecond)
		p.expectStep(2, true)
		p.sendBytes(">")
		p.advanceClock(550 * time.Millisecond)
		p.expectStep(3, true)
		p.sendBytes(" ")
		p.advanceClock(3 * time.Second)
		p.expectStep(3, false)
		p.sendBytes("  ")
		p.advanceClock(time.Second)
		p.sendBytes(" ")
		p.advanceClock(3 * time.Second)
		p.expectStep(4, false) // the question stops it
		p.sendBytes("2")
		p.sendBytes(" ")
		p.advanceClock(10 * time.Second)
		p.expectStep(9, false) // the script ends
	})
}

// expectStep checks the step in the header, and whether the run is playing.
func (p *terminalProgram) expectStep(step int, playing bool) {
	p.t.Helper()
	p.expect(fmt.Sprintf("step %d of", step))
	if playing {
		p.expect("playing ")
	} else {
		p.expectNot("playing ")
	}
}

func TestReplayPlaysByItself(t *testing.T) {
	inTerminal(t, io.Discard, func(t *testing.T) *program {
		return openFile(t, 80, 24, "testdata/lesson.synod", Options{Replay: true, Speed: 4})
	}, func(p *terminalProgram) {
		p.advanceClock(time.Second)
		p.expectStep(0, true) // its narration is being read
		p.advanceClock(15 * time.Second)
		p.expectStep(9, false)
	})
}

func TestPlayingStopsAtChapter(t *testing.T) {
	s, err := script.Parse("x.synod", []byte("synod: 1\nprotocol: paxos\n---\ncall P1 propose pear\n== The second half\ndeliver P1>A1\n"))
	if err != nil {
		t.Fatal(err)
	}
	p := start(t, 80, 24, Options{Open: s, NoRecord: true}).press("space").expect("A new chapter begins").expectNot("playing")
	p.press("space").expect("A1 promises 1.P1 to P1")
}

func TestUntilStopsWhereExpressionHolds(t *testing.T) {
	p := openSample(t, 120, 40)
	p.press(":").submit(`until chosen() == "pear"`).expect("A question is open").press("2")
	p.press(":").submit(`until chosen() == "pear"`).expect(`chosen() == "pear" holds here (`, "chosen: pear")
	p.press(":").submit(`until chosen() == "pear"`).expect("It is already true here")
	p.press(":").submit("until ").expect("until what?").press("esc")
	p.press(":").submit("until chosn()").expect("column 7").press("esc")
	p.press(":").submit(`until chosen() == "nobody"`).expectNot("holds here (")
}

func TestWatchedExpressionsAreShown(t *testing.T) {
	for _, size := range testenv.Sample(t, [][2]int{{80, 24}, {120, 40}, {200, 60}}, 3) {
		p := openSample(t, size[0], size[1])
		p.press(":").submit("watch flight()").expect("= flight() = 0").expectNot("= 0 *")
		p.press("right").expect("= flight() = 3 *").press("right").expect("= flight() = 3")
		p.press(":").submit(`watch field("A1", "promised")`).expect(`= field("A1", "promised") = "1.P1" *`)
		p.press("left", "left").expect("= flight() = 0").press("right", "right")
		p.press(":").submit("watch").expect("1. flight()", `2. field("A1", "promised")`)
		p.press(":").submit("unwatch 7").expect("expected one of them, or its number").press("esc")
		p.press(":").submit("unwatch 1").expectNot("= flight()").expect(`= field("A1", "promised")`)
		p.press(":").submit("unwatch").expect("Nothing is watched").expectNot("= field")
	}
}

func TestBreakpointsStopPlaying(t *testing.T) {
	p := openSample(t, 120, 40)
	p.press(":").submit("break kind 2a").expect("Playback stops when an invariant is violated", "1. kind accept")
	p.press(":").submit("break kind 2x").expect("no message kind '2x'").press("esc")
	p.press(":").submit("break node A9").expect("no node 'A9'; expected 'A1'?").press("esc")
	p.press("right", "right", "right", "right", "2")
	p.press(":").submit(`until chosen() != ""`).expect("Stopped at breakpoint 1: deliver P1>A1 accept")
	p.press(":").submit("break").expect("1. kind accept")
	p.press(":").submit("unbreak 1").expectNot("1. kind accept")
	p.press(":").submit(`break chosen() != ""`).expect(`1. when chosen() != ""`)
	p.playUntilPaused().expect("Stopped at breakpoint 1", "chosen: pear")
	p.press(":").submit("unbreak").expect("does not stop when an invariant is violated").press(":").submit("break property").expect("Playback stops when")
}

func TestSeekToStepsOfSelectedNode(t *testing.T) {
	p := openSample(t, 120, 40).selectNode("A3 · acceptor")
	p.press("}").expect("A question is open").press("2", "}").expect("A3 takes part (", "A3 · acceptor")
	at := p.session().Timeline.Cursor()
	p.press("right", "right").pressUntil("down", "A3 · acceptor").press("{")
	if p.session().Timeline.Cursor() != at {
		t.Errorf("went back to %s, want %s", p.session().Timeline.Cursor().ID(), at.ID())
	}
	p.press("{").expect("Before this step A3 did nothing.")
}

func TestWatchesAndBreakpointsAreNotRecorded(t *testing.T) {
	p := openSample(t, 120, 40).press("right")
	want := p.session().Journal.Text()
	p.runCommands("watch flight()").expect("= flight() = 3")
	p.runCommands("break node A1").expect("1. node A1")
	p.runCommands("unbreak").expect("does not stop when an invariant is violated").expectNot("1. node A1")
	if got := p.session().Journal.Text(); got != want || !strings.Contains(got, "call P1 propose pear") {
		t.Errorf("recording is\n%s\nwant the first step and nothing else:\n%s", got, want)
	}
}
