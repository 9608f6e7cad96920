package apptest

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/ui/tui"
)

func TestPredictionUsesTheWordsOfThePicture(t *testing.T) {
	openPresetWith(t, 80, 24, "one-put-one-get", Options{At: "3"}).press("Q", "right").expect("Next: B's ack reaches A. What will A do?")
	withIdleCluster(t, "paxos", "propose tea", func(p *program) {
		p.press("Q", "right").expect("Next: P1's Prepare 1.P1 reaches").expectCursorAt(1).press(p.answerKey()).expectCursorAt(2)
	})
}

func TestLocalViewDoesNotClaimThatAMessageArrived(t *testing.T) {
	withIdleCluster(t, "paxos", "propose tea; drop P1>A1", func(p *program) {
		p.press("f").pressUntil("down", "Only what P1 knows").expect("was sent").expectNot("was told")
		p.press("?", "?").expect("may have been lost").expectNot("You see every node")
	})
}

func TestComparisonGoesOnAfterACrash(t *testing.T) {
	p := openPreset(t, 80, 24, "stale-read").compareWith("r=2 w=2").press("right", "right", "x", "2")
	for range 12 {
		p.press("right").expectNot("did not change the outcome", "is pending", "still waiting")
	}
	p.expect("→ soup", "→ pasta")
}

func TestComparisonSaysWhichRequestWaits(t *testing.T) {
	withIdleCluster(t, "quorum w=1", "c1 put x tea via A; crash B; crash C; deliver c1>A; deliver A>c1", func(p *program) {
		p.press("B").compareWith("w=2").press("z").expect("Nothing yet: c1's put(x, tea)")
	})
}

func TestHiddenStepIsNotGivenAwayByTheNextOne(t *testing.T) {
	p := openPresetWith(t, 80, 24, "half-accepted", Options{At: "11"})
	p.press("C", "right").expect("What just happened").expectNot("next:", "if taken").press("b").expect("next: P2's Accept 1.P2 apple")
}

func TestSequenceDiagramScrollsAsItOpens(t *testing.T) {
	experiment(t, "quorum", tui.Simulation{Seed: 4, Clients: true}, func(p *program) {
		p.session().Elapse(25 * time.Second)
		atCursor := p.press("space", "v").screenText()
		isScrolled := func() bool { return p.screenText() != atCursor && p.m.app.CurrentRun().View.Scroll < 0 }

		p.press("pgup")
		if !isScrolled() {
			p.t.Errorf("page up does not scroll:\n%s", p.screenText())
		}
		p.press("pgdown")
		if isScrolled() {
			p.t.Errorf("page down does not scroll back:\n%s", p.screenText())
		}
		p.send(tea.MouseWheelMsg{X: 20, Y: 6, Button: tea.MouseWheelUp})
		if !isScrolled() {
			p.t.Errorf("the wheel does not scroll:\n%s", p.screenText())
		}
		p.press("down")
		if isScrolled() || !p.m.app.CurrentRun().Browsing {
			p.t.Errorf("down does not select a step:\n%s", p.screenText())
		}
	})
}

func TestDetailsGiveAVersionOneVector(t *testing.T) {
	withIdleCluster(t, "quorum", "c1 put x tea via A; deliver c1>A", func(p *program) {
		p.resize(120, 40).press("shift+tab", "z").expect("A creates a version of x: tea").expectNot("x: c1.1")
	})
}

func TestCheckerQuestionsLeadOn(t *testing.T) {
	withIdleCluster(t, "paxos", "propose tea", func(p *program) {
		p.press("K").expect("That check needs a scenario that lists its requests")
	})
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{At: "6"})
	p.press("W").pressAndWait("enter").expect(`chosen() != ""`, "YES")
}

func TestStatusLineNamesUnequalQuorums(t *testing.T) {
	for config, want := range map[string]string{
		"paxos acceptors=5 quorum1=4 quorum2=2": "promises 4, votes 2 of 5",
		"fast-paxos acceptors=5":                "fast 4, classic 3 of 5",
	} {
		withSmallCluster(t, config, manualClients(), func(p *program) { p.expectStatus(want) })
	}
}

func TestLegendExplainsOnlyThePicture(t *testing.T) {
	withIdleCluster(t, "paxos", "propose tea; deliver P1>A1; deliver P1>A2; deliver A1>P1", func(p *program) {
		p.press("?", "?").expect("◂ a message that has just arrived", "◀ a message in flight").expectNot("the same,", "← where")
		p.press("esc", "T", "?", "?").expect("Each row is a branch").expectNot("sequence diagram")
	})
}

func TestWhyIsAboutProgressOnlyInABlockedCluster(t *testing.T) {
	const race = "P1 propose fig; P2 propose pear; deliver P2>A1; deliver P2>A2; why"
	withIdleCluster(t, "paxos", race, func(p *program) { p.expect("switch a line off").expectNot("What blocks progress") })
	withIdleCluster(t, "multi-paxos", "fire S1 lead; crash S2; crash S3; put x tea; why", func(p *program) {
		p.expect("S1 needs 2 of S1, S2, S3")
	})
}

func TestPromptActsOnTheMenusWords(t *testing.T) {
	t.Chdir(t.TempDir())
	withIdleCluster(t, "paxos", "propose tea; save as foo.synod", func(p *program) {
		p.expect("synod replay foo.synod").runCommands("kill").expect("‘Crash or restart a node…’").press("esc")
		p.runCommands("set backoff=exponential").expect("aimd").expectNot("not a command").press("esc")
		p.runCommands("save").expect("save as ").press("esc")
		p.runCommands("help drop").expect("Drop a message").expectNot("Run or pause").press("esc")
		p.runCommands("start over").expect("Started over")
	})
}

func TestClusterRunsOnAtOnceAfterAJumpToAReplaysEnd(t *testing.T) {
	recording := recordCluster(t, "quorum", 8*time.Second)
	synctest.Test(t, func(t *testing.T) {
		p := start(t, 80, 24, Options{Open: recording, Replay: true, NoRecord: true}).pressAndWait("G").expect("The recording ends here")
		p.press("space").wait(4 * time.Second).expect("space pause").expectNot("The recording ends here")
	})
}

func TestNameOfAReplayDoesNotBlink(t *testing.T) {
	t.Chdir(t.TempDir())
	withIdleCluster(t, "quorum", "put x tea; step 7; save as short-store.synod", func(*program) {})
	p := openFile(t, 80, 24, "short-store.synod", Options{Replay: true, At: "0"})

	p.expectStatus("short-store").pressUntil("right", "replicas differ").expectStatus("Quorum store").expectNot("short-store")
	p.press("g").expectNot("replicas differ", "short-store")
}

func TestPredictionIsVisibleInALocalViewAndUnderTheCover(t *testing.T) {
	for _, key := range []string{"f", "C"} {
		withIdleCluster(t, "paxos", "propose tea", func(p *program) {
			p.press(key, "Q").pressUntil("right", "What will happen?").expect("Next: P1's Prepare 1.P1 reaches", "2) ")
		})
	}
}

func TestPredictionIsVisibleInAPresentersLocalView(t *testing.T) {
	p := openPresetWith(t, 80, 24, "two-of-three", Options{At: "3", Layout: "presenter"})
	p.press("f", "Q").pressUntil("pgdown", "What will happen?").expect("Next: ", "2) ")
}

func TestLostMessageIsNoWrongPrediction(t *testing.T) {
	withIdleCluster(t, "paxos", "crash A1; propose tea", func(p *program) {
		p.press("Q")
		for range 20 {
			p.send(keyMsg("right"))
			if q := p.session().Lesson.Question(); q != nil && strings.Contains(fmt.Sprint(q.Answers), "is lost") {
				t.Fatalf("got the options %v, want only what a node may do", q.Answers)
			}
		}
	})
}
