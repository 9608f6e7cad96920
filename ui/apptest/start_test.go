package apptest

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/widget/layout"
)

func startScreen(t *testing.T, w, h int, o Options) *program {
	t.Helper()
	o.First, o.Layout = true, "network"
	return start(t, w, h, o)
}

func TestStartScreenLeadsEverywhere(t *testing.T) {
	useTempDataFolder(t)
	for _, size := range testenv.Sample(t, [][2]int{{layout.MinPresenterW, layout.MinPresenterH}, {80, 24}, {120, 40}, {200, 60}}, 4) {
		p := startScreen(t, size[0], size[1], Options{}).expect("> Play", "[Paxos]", "quorum store", "Raft", "Multi-Paxos", "more…", "Learn", "Browse", "Replay", "Present")
		if size[0] >= 80 {
			p.expect("promised", "Prepare 1.P1")
		}
		p.click("Browse").expect("synod first-steps").press("esc").expect("> Play")
		p.click("Replay").expect("No run is recorded yet").press("esc").expect("> Play")
	}
	p := startScreen(t, 80, 24, Options{}).press("down", "enter").expect("Core 1 of 8 · L1 · One voter is not enough")
	p.press("enter", "enter", "q").expect("> Continue  L1 · card 3 of ", "Core 1 of 8 · L1 · One voter", "0 of 8 core lessons done").press("enter").expect("3 of ")
}

func TestAcceptorIsKilledInFourKeys(t *testing.T) {
	useTempDataFolder(t)
	startScreen(t, 80, 24, Options{}).press("enter", "x", "2").expect("▶ running", "✗ down").expectTaken("crash A2").quit()
	startScreen(t, 80, 24, Options{}).press("down", "enter", "enter", "q") // a student now
	startScreen(t, 80, 24, Options{}).expect("> Continue").press("down", "enter", "x", "2").expect("▶ running").expectTaken("crash A2").quit()
}

func TestEveryProtocolCanBePlayedFromStartScreen(t *testing.T) {
	testenv.NeedLong(t, "it starts every protocol")

	p := startScreen(t, 120, 40, Options{NoRecord: true})
	played := map[string]bool{}
	play := func(keys ...string) {
		p.press(keys...).expect("▶ running")
		played[p.session().Script.Head.Title] = true
		p.press("q")
	}
	const featured = 4
	for range featured {
		play("enter")
		p.press("right")
	}
	p.press("enter").expect("wrong on purpose", "ZooKeeper's ordered broadcast").press("esc")
	playable := len(playbook.Systems()) + len(presets.Protocols()) - 1 // all but that of external programs
	playable -= len([]string{"write-all", "clocks", "replicas"})       // they have only their commands
	for i := range playable - featured {
		play(slices.Concat([]string{"enter"}, slices.Repeat([]string{"down"}, i), []string{"enter"})...)
	}
	if len(played) != playable {
		t.Errorf("played %d protocols, want %d", len(played), playable)
	}
}

func TestStartScreenRestsWithoutInput(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startScreen(t, 80, 24, Options{NoRecord: true, Motion: true})
		if before := p.screenText(); p.expectTicking(true).screenText() == before {
			t.Error("the cluster does not move")
		}
		p.wait(time.Minute).expectTicking(false).press("down").expectTicking(true)
		startScreen(t, 80, 24, Options{NoRecord: true}).expectTicking(false)
	})
}

func TestRecordedClusterIsReplayedFromStartScreen(t *testing.T) {
	useTempDataFolder(t)
	synctest.Test(t, func(t *testing.T) {
		p := startScreen(t, 120, 40, Options{}).press("enter").wait(2*time.Second).press("x", "3").wait(time.Second)
		p.press("i").expect("> Play", "esc back to the run").press("esc").expect("‖ paused", "✗ down")
		p.press("q").click("Replay").expect("> paxos").press("enter").expect("step 0 of", "▶ replaying").expectNot("✗ down")
		p.waitFor("✗ down").press("q").expect("> paxos").press("esc").expect("> Play")
	})
}

func TestStartScreenHasOneArrangement(t *testing.T) {
	useTempDataFolder(t)
	startScreen(t, 80, 24, Options{}).press("down", "enter", "enter", "q") // the longest menu begins with Continue
	for _, size := range [][2]int{{48, 14}, {48, 50}, {60, 24}, {72, 40}, {80, 24}, {100, 18}, {120, 35}, {200, 60}} {
		p := startScreen(t, size[0], size[1], Options{}).expect("Paxos, Raft and quorum", "more…")
		menuX, menuY := p.locate("> Continue")
		_, lastY := p.locate("Present")
		_, protocolsY := p.locate("[Paxos]")
		hasName := strings.ContainsAny(strings.Join(strings.Fields(p.row(menuY))[:1], ""), "s▄█▀")
		if menuY == 0 || menuX == 0 || !hasName || protocolsY <= lastY {
			t.Errorf("%v: want a margin, the name beside the menu, and the protocols below both, got:\n%s", size, p.screenText())
		}
	}
}

func TestPlayStartsTheWholeClusterAndThePreviewStaysSmall(t *testing.T) {
	p := startScreen(t, 80, 24, Options{NoRecord: true}).expect("n idle cluster", "e setup").expectNot("P2")
	p.press("e", "esc").expect("> Play").expectNot("P2")
	p.press("enter").expect("P2", "L1")
}

func TestEscRemovesARefusalBeforeItLeavesTheRun(t *testing.T) {
	for _, refused := range []string{"d", "backspace", "f9"} {
		p := startScreen(t, 80, 24, Options{NoRecord: true}).press("n", refused)
		refusal := p.m.app.Status()
		if refusal == "" {
			t.Fatalf("%s is not refused:\n%s", refused, p.screenText())
		}
		p.press("esc").expect("‖ paused").expectNot(refusal[:12])
		p.press("esc").expect("> Play")
	}
	startScreen(t, 80, 24, Options{NoRecord: true}).press("n", "tab", "esc", "esc").expect("> Play")
}
