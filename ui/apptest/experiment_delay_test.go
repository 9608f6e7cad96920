package apptest

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/testenv"
	"synod/ui/tui"
)

// expectNextIsWhatForwardTakes checks that a step is marked as the next only if → takes it.
func (p *program) expectNextIsWhatForwardTakes() {
	p.t.Helper()
	r, text := p.m.app.CurrentRun(), p.screenText()
	isMarked := strings.Contains(text, "\n next: ") || strings.Contains(text, "▶▶")
	if !isMarked || p.m.app.Front() != p.m.app.RunScreen || r.IsCovered() {
		return
	}
	if p.m.app.Animator.IsActive() { // the screen is still one step behind the run
		return
	}
	if next, ok := r.NextAction(); !ok || next != r.SelectedChoice() {
		p.t.Fatalf("got %q marked as next, want %q:\n%s", r.SelectedChoice().Line(), next.Line(), text)
	}
}

// toggleDelay steps until a message is in flight, and picks it with #.
func (p *program) toggleDelay(from, kind, to string) *program {
	p.t.Helper()
	isSent := func(e engine.Envelope) bool {
		return e.Kind == kind && p.world().Protocol().NodeName(e.From) == from && p.world().Protocol().NodeName(e.To) == to
	}
	for i := 0; i < 20 && !slices.ContainsFunc(p.world().Flight(), isSent); i++ {
		p.session().Step()
	}

	option := regexp.MustCompile(`(?i)` + from + `'s ` + kind + ` .*to ` + to + `\b`)
	p.press("#")
	for range 9 {
		if _, picker, _ := strings.Cut(p.screenText(), "which message?"); option.MatchString(strings.Split(picker, "If you")[0]) {
			return p.press("enter")
		}
		p.press("down")
	}
	p.t.Fatalf("the picker has no %s:\n%s", option, p.screenText())
	return p
}

func (p *program) stepUntilIdle() *program {
	for range 100 {
		p.session().Step()
	}
	p.m.app.Invalidate()
	return p
}

func TestClassicsNeedAtMostSixInputs(t *testing.T) {
	acceptAtA1Only := func(p *program) *program {
		p.runCommands("call P1 propose pear").toggleDelay("P1", "accept", "A2").toggleDelay("P1", "accept", "A3")
		return p.runCommands("crash P1").stepUntilIdle()
	}
	for seed := range uint64(testenv.Pick(1, 20)) {
		idle := func(config string, test func(p *program)) {
			experiment(t, config, tui.Simulation{Seed: seed + 1}, func(p *program) { test(p.press("space")) })
		}
		idle("paxos", func(p *program) {
			p.runCommands("call P1 propose pear").toggleDelay("P1", "accept", "A2").stepUntilIdle()
			p.runCommands("call P2 propose fig").stepUntilIdle().toggleDelay("P1", "accept", "A2").expect("A2 refuses")
		})
		idle("paxos", func(p *program) {
			acceptAtA1Only(p).runCommands("crash A3", "call P2 propose fig").stepUntilIdle().expect("pear chosen")
		})
		idle("paxos", func(p *program) {
			acceptAtA1Only(p).runCommands("crash A1", "call P2 propose fig").stepUntilIdle().expect("fig chosen")
		})
		idle("quorum r=1 w=1", func(p *program) {
			p.runCommands("call c1 put k v via A").toggleDelay("A", "put", "B").stepUntilIdle()
			p.runCommands("call c2 get k via B").stepUntilIdle().expect("✗ a stale read")
		})
	}
}

func TestDelayIsShownRewoundAndUndone(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 3}, func(p *program) {
		p.press("space").runCommands("call P1 propose pear").toggleDelay("P1", "accept", "A2")
		p.expect("You delayed P1's Accept to A2.", "1 message delayed", "pear ‖", "Accept delayed", "P1 can still get its quorum")
		p.press("left").expectNot("1 message delayed").press("right").expect("1 message delayed")
		p.stepUntilIdle().expect("Only delayed messages are left.").press("F").expect("‖ Accept delayed").press("F")

		p.runCommands("crash A2").press("#").expect("It cannot arrive now: A2 is down.").press("esc", "backspace")
		p.press("backspace").expect("Undone: the delay of P1's Accept to A2").expectNot("1 message delayed")
		p.stepUntilIdle().expectTaken("deliver P1>A2 accept")
		p.press("T").expect("undone from step").expectWrapped("after a delay")
	})
}

func TestSelectionIsNotCalledNext(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 3}, func(p *program) {
		p.press("space").expectNot("▶▶").runCommands("call P1 propose pear").expect("next: ", "▶▶", "↓ another")
		p.press("down").expect("selected: ", "enter take this step").expectNot("next: ", "▶▶")
		p.repeat(len(p.m.app.CurrentRun().View.Rows)-1, "down").expect("next: ", "▶▶")
		p.runCommands("crash A3").stepUntilIdle().expect("Nothing is pending.").expectNot("next: ", "▶▶")
	})
}

func TestMenuFindsDelayAndDiskLoss(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 3}, func(p *program) {
		for _, word := range []string{"delay", "hold", "slow", "reorder"} {
			p.press("ctrl+p").typeText(word).expect("Delay or release a message").press("esc", "esc")
		}
		p.press("ctrl+p").submit("lose disk").press("2").expectTaken("crash A2 lose=disk")
		p.rightClick(p.locateNode("A1")).expect("crash A1 and lose its disk")
	})
}
