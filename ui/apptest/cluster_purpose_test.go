package apptest

import (
	"testing"
	"time"

	"synod/internal/testenv"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
	"synod/ui/tui"
)

func TestEveryListedClusterSaysWhatItIsForAndOpensAScenario(t *testing.T) {
	var names []string
	purposes := map[string]string{}
	for _, s := range playbook.Systems() {
		names, purposes[s.Name] = append(names, s.Name), s.About
		if s.Sequel.Title != "" {
			purposes[s.Name] = s.Sequel.Title
		}
	}
	for _, l := range playbook.Listings() {
		if l.Name == "" && !l.Unlisted {
			names, purposes[l.Protocol] = append(names, l.Protocol), l.About+l.Warning
		}
	}

	for _, name := range testenv.PickRows(t, []string{"etcd", "fast-paxos"}, names) {
		t.Run(name, func(t *testing.T) {
			experiment(t, name, tui.Simulation{Seed: 2, Clients: true}, func(p *program) {
				p.waitFor(narrate.Capitalize(purposes[name])).expectOffer(narrate.Capitalize(purposes[name]), "! ")
				protocol := p.world().Protocol().Name

				p.press("!").repeat(20, "down").press("enter").expect("step 0 of")
				head := p.session().Script.Head
				if head.Protocol != protocol || (playbook.FindSystem(name) != nil && head.Config.Labels != name) {
					t.Errorf("got a scenario of %s with the labels %q, want one of %s", head.Protocol, head.Config.Labels, name)
				}
			})
		})
	}
}

func TestClusterWaitsBehindItsScenario(t *testing.T) {
	experiment(t, "zookeeper", tui.Simulation{Seed: 2, Clients: true}, func(p *program) {
		cluster := p.runCommands("step 5", "crash p2").session()
		p.press("!", "1").expect("step 0 of", "esc returns to it").press(nextPage, "right", "right", "esc").expect("down")
		if p.session() != cluster {
			t.Fatalf("got another run, want the cluster:\n%s", p.screenText())
		}

		before := p.step()
		if after := p.press("space").wait(10 * time.Second).step(); after <= before {
			t.Errorf("got step %d after playing, want the cluster to go on from step %d", after, before)
		}
	})
}

func TestPurposeGivesWayToAFaultButItsScenariosStay(t *testing.T) {
	experiment(t, "fast-paxos", tui.Simulation{Seed: 2, Clients: true}, func(p *program) {
		p.waitFor("start over").expectOffer("One message delay fewer", "! see how", "R start over")
		p.runCommands("crash A1").expectNot("One message delay fewer")
		p.press("?", "/").typeText("things to try").press("enter").expect("A collision in a fast ballot")
	})
}

func TestPurposeOfASystemNeedsItsOwnClients(t *testing.T) {
	experiment(t, "zookeeper clients=2", tui.Simulation{Seed: 2, Clients: true}, func(p *program) {
		p.waitFor("see how").expectOffer("ZooKeeper's ordered broadcast.")
	})
}

func TestUnlistedClustersKeepTheirCommands(t *testing.T) {
	useTempDataFolder(t)
	list := startScreen(t, 80, 30, Options{}).press("left", "enter").expect("more protocols", "The article's store")
	list.expectNot("Primary-backup", "Logical clocks", "Replicated registers")

	for _, name := range []string{"write-all", "clocks", "replicas"} {
		experiment(t, name, tui.Simulation{Seed: 2, Clients: true}, func(p *program) { p.expect("running").expectNot("see how") })
	}
}

func TestRequestIsOfferedIfItsArgumentIsANodeOrANumber(t *testing.T) {
	experiment(t, "clocks", tui.Simulation{Seed: 2}, func(p *program) {
		p.press("n").expect("2 B local", "4 A send").press("4").submit("C").expectTaken("call A send C")
	})
	experiment(t, "caspaxos", tui.Simulation{Seed: 2}, func(p *program) { p.press("n").expect("3 P1 cas", "P1 add") })
}

func TestRegisterSaysThatItWaitsForALostMessage(t *testing.T) {
	const waits = "P1 waits for a lost message"
	const twoWrites = "call P2 write x oat; deliver P2>S; call P1 write x tea; deliver P1>S; deliver S>P1 update P1.1"
	for _, c := range []struct{ commands, fault string }{
		{"call P1 read x", "drop P1>S"},
		{"call P1 read x; deliver P1>S", "drop S>P1"},
		{"call P1 write x tea; deliver P1>S", "drop S>P1"},
		{twoWrites, "drop S>P1"},
	} {
		withIdleCluster(t, "replicas", c.commands, func(p *program) {
			p.expectNot(waits).runCommands(c.fault).expect(waits)
		})
	}
}

func TestRunningPictureOnlyCountsWhatPilesUpForACrashedServer(t *testing.T) {
	const trunkOfController = "╌╭ controller"
	experiment(t, "kafka steady=true", tui.Simulation{Seed: 2, Clients: true}, func(p *program) {
		p.runCommands("crash R1", "step 80").press("space").expect("running", "5 older messages in flight").expectNot(trunkOfController)
		p.expect("╌╌ c1  waiting") // a client's messages stay
		p.press("d").expect("LeaderAndIsr leader R2", trunkOfController).press("esc")
	})

	// A message that is lost at a crashed server piles up nowhere.
	experiment(t, "raft", tui.Simulation{Seed: 2, Clients: true}, func(p *program) {
		p.runCommands("crash S1", "step 60")
		for range 10 {
			p.runCommands("step").press("space").expect("running").expectNot("in flight")
		}
	})
}
