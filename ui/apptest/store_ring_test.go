package apptest

import (
	"testing"
	"time"

	"synod/internal/testenv"
)

// These tests are the demonstrations of a store with more nodes than N. Every request is the one that the prompt suggests.

// The entries of the list of requests.
const c1Put, c1Get, c2Put = "1", "2", "3"

// sendSuggested sends a suggested request, after checking its text.
func (p *program) sendSuggested(entry, want string) *program {
	p.t.Helper()
	return p.press("n", entry).expect(want).press("enter")
}

func TestSloppyQuorumSurvivesTheLossOfAllReplicas(t *testing.T) {
	withSmallCluster(t, "quorum nodes=5 stand-in=fallback", manualClients(), func(p *program) {
		p.press("x", "2", "x", "3", "x", "4").expect("New requests for lunch can reach a quorum via A or E.")
		p.sendSuggested(c1Put, "c1 put lunch pear via A")
		p.waitFor("The put(lunch, pear) succeeds: the write quorum is A (for C) and E (for B).").waitFor("○ idle")
		p.sendSuggested(c1Get, "c1 get lunch via A").waitFor("The get of lunch finds pear").waitFor("○ idle")

		p.runCommands("restart B", "restart C").waitFor("B receives pear from E by handoff.").wait(10 * time.Second)
		p.expectNot("✗ violation", "violated", "blocked")
	})
}

func TestPutsOnBothSidesOfAPartitionBecomeSiblings(t *testing.T) {
	withSmallCluster(t, "quorum nodes=6 stand-in=fallback", manualClients(), func(p *program) {
		p.runCommands("partition A B C c1").waitFor("Both sides can accept writes of lunch")
		p.sendSuggested(c1Put, "c1 put lunch pear via A").waitFor("The put(lunch, pear) succeeds").waitFor("○ idle")
		p.sendSuggested(c2Put, "c2 put lunch fig via E").waitFor("The puts of pear and fig both succeeded, but no node has both.")
		p.expectWrapped("siblings may follow").expectNot("violat").waitFor("○ idle")

		p.runCommands("heal").waitFor("the vectors are concurrent").waitFor("○ idle")
		p.sendSuggested(c1Get, "c1 get lunch via D").waitFor("The get of lunch finds fig and pear").waitFor("○ idle")
		p.sendSuggested(c1Put, "c1 put lunch rice via").waitFor("rice replaces the siblings: fig and pear.").waitFor("○ idle")
		p.expectNot("violat", "replicas differ")
	})
}

func TestTwoCrashesStopOneKeyButNotAnother(t *testing.T) {
	withSmallCluster(t, "quorum nodes=5", manualClients(), func(p *program) {
		p.press("x", "2", "x", "3").waitFor("lunch has no quorum.").expectStatus("no quorum for lunch").expectNot("blocked")
		p.sendSuggested(c1Put, "c1 put lunch pear via D").waitFor("D gives up on the put(lunch, pear)").wait(10 * time.Second)
		p.sendSuggested(c1Get, "c1 get lunch via").waitFor("gives up on c1's get of lunch").wait(10 * time.Second)

		// After two failures, the client moves on.
		p.sendSuggested(c1Put, "c1 put dinner tea via D").waitFor("The put(dinner, tea) succeeds")
		p.expectStatus("no quorum for lunch").expectNot("blocked")
	})
}

func TestCassandrasClientsKeepUsingTheKeyThatWorks(t *testing.T) {
	testenv.NeedLong(t, "it simulates several minutes")

	withSmallCluster(t, "cassandra", Options{}, func(p *program) {
		p.wait(30 * time.Second).expectStatus("QUORUM")
		p.runCommands("crash C", "crash D").waitFor("dinner").expectWrapped("no quorum, but lunch has one.")
		for range 3 {
			p.wait(time.Minute).waitFor("The put(lunch, ").expectNot("blocked")
		}
	})
}
