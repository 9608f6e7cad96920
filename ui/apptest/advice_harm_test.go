package apptest

import (
	"fmt"
	"testing"

	"synod/internal/testenv"
	"synod/ui/tui"
)

func TestLesserViolationStillLeadsToTheHarm(t *testing.T) {
	testenv.NeedLong(t, "it runs searches")
	experiment(t, "paxos opening=round", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		p.press("space").advanceUntil("idle cluster", p.session().IsIdle)
		p.press("y").pressUntil("up", "Without check-promise").press("enter")
		p.advanceUntil("idle cluster", p.session().IsIdle).expectStatus("✗").expectOffer("two values are chosen", "w check")
		p.pressAndWait("w").expectWrapped("violates 'agreement'")
	})
}

func TestCheckNamesTheStepOfTheUsersOwnHarm(t *testing.T) {
	experiment(t, "paxos -persist-vote", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("call P1 propose oak").advanceUntil("idle cluster", p.session().IsIdle)
		p.runCommands("crash A1", "restart A1", "crash A2", "restart A2", "crash A3", "call P2 propose elm")
		p.advanceUntil("second value", func() bool { return p.world().Facts().Count("chosen") == 2 })

		want := fmt.Sprintf("Your run already shows it. Step %d violates 'agreement'", p.step())
		p.press("right", "right").pressAndWait("w").expectWrapped(want)
		p.press("enter").expectWrapped("The missing rule first shows in step")
	})
}

func TestCheckOpensAtNoUnrelatedRequest(t *testing.T) {
	testenv.NeedLong(t, "it runs searches")
	experiment(t, "quorum -tombstones", tui.Simulation{Seed: 683}, func(p *program) {
		p.playFromStart("call c1 put hat red via A").advanceUntil("idle cluster", p.session().IsIdle)
		for _, line := range []string{
			"call c1 delete hat via A", "call c1 put cap blue via A", "call c2 get cap via A",
			"crash C", "call c1 delete cap via A", "restart C", "call c2 get cap via C",
		} {
			p.runCommands(line).advanceUntil("idle cluster", p.session().IsIdle)
		}
		p.expectStatus("✗").pressAndWait("w").expectWrapped("A run of").press("enter").expectNot("delete hat")
	})
}
