package apptest

import (
	"testing"
	"time"

	"synod/internal/testenv"
	"synod/ui/tui"
)

func (p *program) expectAutomaticClients(want bool) *program {
	p.t.Helper()
	if got := p.session().Sim.Clients; got != want {
		p.t.Fatalf("automatic clients = %v, want %v\n%s", got, want, p.screenText())
	}
	return p
}

func TestUndoneRequestLetsTheOpeningGoOn(t *testing.T) {
	for _, wait := range testenv.Sample(t, []time.Duration{0, 3 * time.Second, 14 * time.Second}, 3) {
		experiment(t, openingStore, tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
			p.wait(wait).press("n", "enter", "enter").expectWrapped("Automatic clients are now off")
			p.wait(time.Second).press("backspace").expectWrapped("Automatic clients are on again.").waitFor("siblings")
		})
	}
}

func TestOnlyUndoOfTheFirstRequestRestoresTheClients(t *testing.T) {
	experiment(t, "quorum", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		p.wait(2*time.Second).runCommands("c1 put a 1", "c1 put b 2", "crash C") // the second request is queued
		p.wait(20 * time.Second)
		p.runCommands("undo").expectAutomaticClients(false)
		p.runCommands("undo").expectAutomaticClients(false)
		p.runCommands("undo").expectAutomaticClients(true)
		p.runCommands("put c 3").expectWrapped("Automatic clients are now off")
	})
}

func TestUndoKeepsClientsThatTheUserHasSwitchedOff(t *testing.T) {
	experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
		p.runCommands("put a 1").press("backspace").expectAutomaticClients(false)
	})
	experiment(t, "quorum", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		p.runCommands("put a 1").press("@", "@", "backspace").expectAutomaticClients(false)
	})
}

func TestUndoneProposalOfARestartRestoresTheClients(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		p.wait(20*time.Second).press("n", "1").submit("mine").press("R", "backspace").waitFor(" chosen ·").expectNot("mine chosen")
	})
}
