package apptest

import (
	"testing"

	"synod/internal/testenv"
	"synod/ui/tui"
)

func TestComparisonNamesThePresentDamage(t *testing.T) {
	for _, c := range []struct{ config, commands, damage string }{
		{"quorum", "step 20; partition A; step 6; partition B", "With your 2 faults, the cluster is blocked."},
		{"quorum nodes=6", "step 20; partition A B D c1; step 6; heal; step 10; partition E F", "With your 2 faults, lunch has no quorum."},
	} {
		experiment(t, c.config, tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
			p.playFromStart(c.commands).press("B").expectWrapped(c.damage)
		})
	}
}

func TestClientsThatAreCutOffGetAVerdict(t *testing.T) {
	for _, minority := range testenv.Sample(t, []string{"S5", "", "S1", "S1 S2", "S2 S3", "S4 S5"}, 6) {
		experiment(t, "multi-paxos servers=5", tui.Simulation{Seed: 3, Clients: true}, func(p *program) {
			p.playFromStart("step 70; partition c1 c2 " + minority).press("B")
			p.expectWrapped("still waiting").expectWrapped("are cut off from").expectNot("so far")
		})
	}
}

func TestClientSaysThatItWaitsForAnothersRetries(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	const waits = "while c1 retries"
	experiment(t, "quorum nodes=6 stand-in=hint", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		p.playFromStart("partition A D c1").expectNot(waits)
		p.runCommands("step 120").expect(waits)
		p.runCommands("heal", "step 60").expectNot(waits)
	})
	experiment(t, "cassandra", tui.Simulation{Seed: 1, Clients: true}, func(p *program) { // its clients take no turns
		p.playFromStart("partition A c1; step 120").expectNot("retries")
	})
}
