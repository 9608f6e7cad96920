package apptest

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/tui"
)

// The tests in this file press the keys of the guide's numbered walkthroughs, and expect what the guide promises.

// onEachSeed follows a walkthrough in clusters with twenty seeds, as synod play starts them.
func onEachSeed(t *testing.T, protocol, with string, clients bool, walk func(p *program)) {
	for seed := range uint64(testenv.Pick(1, 20)) {
		t.Run(fmt.Sprint("seed ", seed+1), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, err := session.OpenFreePlay(protocol, with, 0, presets.Protocols())
				if err != nil {
					t.Fatal(err)
				}
				walk(startWithHolds(t, 80, 24, Options{Open: s.Script, Name: protocol, NoRecord: true, Play: &tui.Simulation{Seed: seed + 1, Clients: clients}}))
			})
		})
	}
}

// docs/guide/first-steps.md, "Your first experiment"
func TestGuideOwnValueSurvivesADropAndWaitsForAMajority(t *testing.T) {
	onEachSeed(t, "paxos", "", false, func(p *program) {
		p.press("space", "n", "1").submit("tea").expect("wants tea", "Prepare 1.P1")
		p.press("d", "1").expect("P1 can still get its quorum")
		p.press("B").expect("did not change the outcome", "tea is chosen")
		p.press("esc", "backspace").expectNot("lost")
		p.press("1", "1").expectLastStep("deliver A1>P1 promise")
		p.press("x", "2", "x", "3", "space").wait(20 * time.Second).expect("no quorum").expectNot("★")
		p.press("x", "3").waitFor("tea★")
	})
}

// docs/guide/play.md, "Play a race by hand"
func TestGuideFigOvertakesPear(t *testing.T) {
	page, err := os.ReadFile("../../docs/guide/play.md")
	if err != nil {
		t.Fatal(err)
	}
	_, picture, _ := strings.Cut(string(page), "```text\n")
	picture, _, _ = strings.Cut(picture, "\n```")

	synctest.Test(t, func(t *testing.T) {
		p := startScreen(t, 80, 24, Options{NoRecord: true}).press("n", "n", "1", "enter", "1", "2", "1", "2", "1")
		p.press("n", "2", "enter", "2")
		withoutTimers := strings.NewReplacer("━", "─").Replace // their lengths depend on the seed
		for row := range strings.SplitSeq(picture, "\n") {
			if !strings.Contains(withoutTimers(p.screenText()), withoutTimers(row)) {
				t.Fatalf("the guide's picture has the row %q, but the screen is:\n%s", row, p.screenText())
			}
		}
		p.press("3", "2", "3", "2", "3").expect("fig is chosen")
		p.press("0", "2").expect("A2 refuses")
	})
}

// docs/guide/play.md, "Cause a stale read" and "Change the cluster"
func TestGuideStaleReadIsCuredByLargerQuorums(t *testing.T) {
	onEachSeed(t, "quorum", "r=1 w=1", false, func(p *program) {
		p.press("x", "3", "n", "1", "enter").waitFor("→ ok").wait(5 * time.Second)
		p.press("x", "3", "n", "4").submit("lunch via C").waitFor("a stale read")
		p.press("e").pressUntil("down", "> ◂   1 ▸  R").press("right", "down", "right").expect("R + W = 4 > N = 3")
		p.pressUntil("down", "> [ replay these steps").press("enter", "space").waitFor("get(lunch) → pear")
		p.waitFor("no stale read ✓") // so the read has waited for the slower write, and does not overlap it
	})
}

// docs/guide/lecture.md, "Your first lecture"
func TestGuideFirstLectureGoesOnAfterACrash(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startScreen(t, 80, 24, Options{NoRecord: true}).press("pgdown", "pgdown")
		p.press("x", "2", "space").waitFor("╳ A2").wait(5 * time.Second)
		p.press("home").expectNot("╳ A2").pressUntil("pgdown", "stale")
	})
}

// docs/guide/lecture.md, the "what if" of "Your first lecture", in a written scenario
func TestGuideLecturerReturnsFromAWhatIf(t *testing.T) {
	testenv.NeedLong(t, "it gives a lecture")
	synctest.Test(t, func(t *testing.T) {
		p := openPresetWith(t, 80, 24, allPresets()[0].Name, Options{Layout: "presenter"}).press("pgdown", "pgdown")
		p.press("x", "2", "space").waitFor("✗ down").waitFor("★ chosen")
		p.press("home").expectNot("✗ down").expect("Back at the script")
	})
}

// docs/guide/sharing.md, "Share a replay" and "Trim it and add notes"
func TestGuideEditorJumpsToTheFaults(t *testing.T) {
	onEachSeed(t, "paxos", "", true, func(p *program) {
		p.waitFor("Prepare").press("d", "1", "x", "2").wait(10 * time.Second)
		p.press("_").pressUntil(";", "A2 crashes").press(";").expect("You dropped")
		p.press("s").expectNot("not trimmed")
		p.press("n").submit("Two acceptors are still a majority.").expect("still a majority")
		p.press("t").submit("A minority fails").press("x", "h").expect("a-minority-fails.html")
	})
}
