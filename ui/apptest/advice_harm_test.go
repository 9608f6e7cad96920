package apptest

import (
	"fmt"
	"testing"

	"synod/ui"
)

func TestLesserViolationStillLeadsToTheHarm(t *testing.T) {
	experiment(t, "paxos opening=round", ui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		p.press("space").advanceUntil("idle cluster", p.session().Idle)
		p.press("y").pressUntil("up", "Without check-promise").press("enter")
		p.advanceUntil("idle cluster", p.session().Idle).expectStatus("✗").expectOffer("two values are chosen", "w check")
		p.pressAndWait("w").expectWrapped("violates 'agreement'")
	})
}

func TestCheckNamesTheStepOfTheUsersOwnHarm(t *testing.T) {
	experiment(t, "paxos -persist-vote", ui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("call P1 propose oak").advanceUntil("idle cluster", p.session().Idle)
		p.runCommands("crash A1", "restart A1", "crash A2", "restart A2", "crash A3", "call P2 propose elm")
		p.advanceUntil("second value", func() bool { return p.world().Facts().Count("chosen") == 2 })

		want := fmt.Sprintf("Your run already shows it. Step %d violates 'agreement'", p.step())
		p.press("right", "right").pressAndWait("w").expectWrapped(want)
		p.press("enter").expectWrapped("The missing rule first shows in step")
	})
}
