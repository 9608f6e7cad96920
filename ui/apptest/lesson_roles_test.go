package apptest

import (
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/internal/testenv"
	"synod/ui/internal/feature/course/roleplay"
	"synod/ui/internal/session"
)

// skipToLowerAccept answers until an Accept arrives after a restart, which is below the promise.
func (p *program) skipToLowerAccept() *program {
	for !strings.Contains(p.screenText(), "crashed and restarted") {
		p.expectValidFrame()
		p.click("Refuse it")
		p.wait(time.Minute).press("enter").expectNot("not saved")
	}
	return p
}

func TestUnsafeAcceptPlaysToTwoChosenValues(t *testing.T) {
	useTempDataFolder(t)
	synctest.Test(t, func(t *testing.T) {
		p := startScreen(t, 80, 24, Options{}).click("Decide").expect("Be a replica").press("1").expect("decision 1 of 9")
		p.skipToLowerAccept().expect("You see only what reaches you", "Accept it", "1-2 decide").expectNot("chosen")
		p.click("Accept it").waitFor("Watch what the network makes of it").waitFor("Your decision leads to two chosen values")
		p.expect("You (A", "Right answer:", "Harm: ", "◀ you")
		path := p.session().Journal.Path()
		expectRecordingReplays(t, p.session())
		p.press("left").click("Refuse it").expect("✓ Right.")
		p.press("q").expect("it still binds you after a restart").press("esc").expect("> Play")
		recording, err := session.ReadRecording(path)
		if err != nil || !strings.Contains(recording.Print(), "deviate=accept") {
			t.Errorf("the recording %s lacks the decision: %v", filepath.Base(path), err)
		}
	})
}

func TestRoleFromTheMenuOfARunReturnsToIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for protocol, title := range map[string]string{"paxos": "Be a proposer", "quorum": "Be a replica"} {
			p := start(t, 80, 24, clusterOptions(t, protocol, Options{})).wait(3 * time.Second)
			before := p.session()
			p.press("!").click(title).expect("You are ", " decide  q leave")
			for _, size := range [][2]int{{60, 20}, {200, 60}, {80, 24}} {
				p.resize(size[0], size[1]).expectValidFrame()
				p.press("1", "F").wait(time.Minute).expectValidFrame()
				p.press("enter")
			}
			if strings.Contains(p.press("esc").screenText(), "what to remember") { // the answers are right only by chance
				p.press("esc")
			}
			if p.session() != before {
				t.Errorf("%s: esc does not return to the run:\n%s", protocol, p.screenText())
			}
		}
	})
}

func TestRoleFromTheListOfLessonsReturnsToIt(t *testing.T) {
	p := start(t, 80, 24, Options{NoRecord: true}).press("shift+tab").pressUntil("down", "> "+roleplay.Find("be-replica").Title)
	p.press("enter").expect("You hold ").press("q").expect("> " + roleplay.Find("be-replica").Title)
}

func TestAddressOpensRound(t *testing.T) {
	p := start(t, 80, 24, Options{NoRecord: true})
	if err := p.m.Visit("be-proposer"); err != nil {
		t.Fatal(err)
	}
	p.expect("You are P")
	if got := p.m.Address(); got != "be-proposer" {
		t.Errorf("address = %q, want be-proposer", got)
	}
}

// Keys arrive during searches and animations, in windows of any size.
func TestRandomEventsInRoundKeepFrameValid(t *testing.T) {
	keys := []string{"1", "2", "3", "4", "enter", "enter", "right", "left", "F", "?", "x"}
	for i, role := range roleplay.Roles {
		synctest.Test(t, func(t *testing.T) {
			rng := rand.New(rand.NewPCG(uint64(i), 3))
			p := start(t, 80, 24, Options{NoRecord: true, Motion: true})
			for range testenv.Pick(10, 150) {
				if p.m.Address() != role.Address() { // the round has not begun, or is over
					_ = p.m.Visit(role.Address())
				}
				switch rng.IntN(8) {
				case 0:
					p.m.Update(tea.WindowSizeMsg{Width: 30 + rng.IntN(170), Height: 15 + rng.IntN(50)})
				case 1:
					p.wait(time.Duration(rng.IntN(3000)) * time.Millisecond)
				default:
					p.press(keys[rng.IntN(len(keys))])
				}
				p.expectValidFrame()
			}
			p.m.app.CloseScreens()
		})
	}
}
