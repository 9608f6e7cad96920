package apptest

import (
	"os"
	"testing"
	"time"

	"synod/ui/tui"
)

// confirm presses enter after the time that it takes to read the screen. The test must be on a fake clock.
func (p *program) confirm() *program {
	time.Sleep(time.Second)
	return p.press("enter")
}

// expectCursorAt checks the number of the current step.
func (p *program) expectCursorAt(want int) *program {
	p.t.Helper()
	if got := p.step(); got != want {
		p.t.Fatalf("got step %d, want %d:\n%s", got, want, p.screenText())
	}
	return p
}

// holdEnter sends the repeats of an enter that has just been pressed.
func (p *program) holdEnter(delay time.Duration) *program {
	time.Sleep(delay)
	for range 20 {
		p.press("enter")
		time.Sleep(90 * time.Millisecond)
	}
	return p
}

func TestEnterTakesTheOffer(t *testing.T) {
	for line, want := range map[string][2]string{
		"bring A2 back":     {"‘restart A2’", "A2 up"},
		"kill A1 and A3":    {"‘crash A1’, then ‘crash A3’", "step 3"},
		"p2 proposes apple": {"‘p2 propose apple’", "Prepare 1.P2"},
		"speed up":          {"‘Faster’", "speed 2×"},
		"stop the clients":  {"‘clients off’", "Now: clients off"},
		"start again":       {"‘Start over’", "step 0"},
		"slow down":         {"‘Slower’", "speed 0.5×"},
		"continue":          {"‘run’", "space pause"},
		"split the network": {"‘Partition the network…’", "1 A1"},
	} {
		withIdleCluster(t, "paxos", "crash A2; "+line, func(p *program) {
			p.expect("Did you mean " + want[0]).expectCursorAt(1).confirm().expect(want[1]).expectNot("Did you mean")
		})
	}
}

func TestOfferNeedsASecondPress(t *testing.T) {
	withIdleCluster(t, "paxos", "shut down A1", func(p *program) {
		p.press("ctrl+j").click("enter ok").holdEnter(660 * time.Millisecond).expectCursorAt(0).expect("‘crash A1’")
		p.press("down", "enter").expectCursorAt(0)
		p.press("backspace").expectNot("Did you mean").typeText("2").confirm().expectCursorAt(0).confirm().expectTaken("crash A2")

		p.runCommands("shut down A1").paste("# a comment\nshut down A3\nstep").expect("cannot be run").confirm().confirm()
		p.expectCursorAt(1).press("esc")

		// Nor does the key that takes an offer answer the question that follows.
		p.runCommands("remove a node").confirm().holdEnter(250 * time.Millisecond).expect("which node?").expectCursorAt(1)
	})
}

func TestOfferKeepsTheNameOfTheFile(t *testing.T) {
	t.Chdir(t.TempDir())
	withIdleCluster(t, "paxos", "crash A1; save it as New", func(p *program) {
		p.expect("‘save as New.synod’").confirm().expect("synod replay New.synod")
		p.runCommands("crash A2", "save New.synod").confirm().expect("Saved New.synod.")
	})
	if _, err := os.Stat("New.synod"); err != nil {
		t.Error(err)
	}
}

func TestNoOfferLosesAWordOrPicksAmongRemedies(t *testing.T) {
	withIdleCluster(t, "quorum", "put x 1", func(p *program) {
		for _, line := range []string{
			"lose 30% of packets", "export run.gif", "save as gif", "save my first duel", "run 5", "speed 50%",
			"kill a replica", "write quorum 3", "write quorum 9", "traffic off", "unplug C", "remove A", "never save",
		} {
			p.press(":").paste(line).press("enter").expectNot("Did you mean", "Now:").press("esc")
		}
	})
}

func TestTypedControlsActAtOnce(t *testing.T) {
	withIdleCluster(t, "paxos", "propose tea; step; speed 2", func(p *program) {
		p.expect("speed 2×").runCommands("why").expect("switch a line off").runCommands("why").expect("switch a line off")
		p.runCommands("show ballots").expectNot("cannot draw", "switch a line off")
		p.runCommands("play", "play").expect("space pause")
	})
}

func TestPromptDoesNotPromiseAListFromHelp(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.runCommands("latncy zzz").expectWrapped("tab completes a command").press("ctrl+u").typeText("lat").press("tab").expect(": latency")
	})
}
