package apptest

import (
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/internal/testenv"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
	"synod/ui/tui"
)

// experiment calls test with a running cluster at 80×24, on a fake clock.
func experiment(t *testing.T, config string, simulation tui.Simulation, test func(p *program)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) { test(start(t, 80, 24, clusterOptions(t, config, Options{Play: &simulation}))) })
}

func TestOwnProposalBeatsTheAutomaticClients(t *testing.T) {
	for _, seed := range testenv.Sample(t, []uint64{1, 4, 5}, 3) {
		experiment(t, "paxos", tui.Simulation{Seed: seed, Clients: true}, func(p *program) {
			p.press("n").expect("Which proposer?").press("1").submit("mine").expect("Automatic clients are now off")
			p.waitFor("mine chosen")
		})
	}
}

func TestLateProposalCanStartOver(t *testing.T) {
	for wait, reason := range map[time.Duration]string{3500 * time.Millisecond: "will be chosen", 20 * time.Second: "is already chosen"} {
		experiment(t, "paxos", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
			p.wait(wait).press("n", "1").submit("mine").expect("Too late for mine", reason)
			p.press("R").waitFor("mine chosen")
		})
	}
}

func TestQueuedRequestIsCheckedShownAndUndone(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("n", "1").submit("tea").press("n", "1").submit("ice cream").expect("Did you mean ‘P1 propose ice-cream’?")
		p.press("ctrl+u").submit("ice").expect("then: propose ice")
		p.press("backspace").expectNot("then: propose ice").expectTaken("call P1 propose tea")
	})
}

func TestRequestPromptKeepsItsServer(t *testing.T) {
	experiment(t, "quorum", tui.Simulation{Seed: 2}, func(p *program) {
		p.press("n").expect("Which client?").press("1").submit("cart milk").press("n", "3").submit("cart eggs")
		p.wait(8 * time.Second).expectTaken("call c1 put cart milk via").expectTaken("call c2 put cart eggs via")
		p.press("F").expect("milk", "eggs").expectNot("*")
		p.press("n", "2").submit("cart via B").expectTaken("call c1 get cart via dev2")
	})
}

func TestSetupTakesDigitsAndStartsAnIdleCluster(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		p.press("e", "down", "0").expect("acceptors cannot be 0").press("5").click("[ idle cluster ]")
		p.wait(10*time.Second).expect("A5", "n propose")
		if p.step() != 0 {
			t.Errorf("the idle cluster is at step %d, want 0", p.step())
		}
	})
}

func TestCompareAndUndoAFault(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.runCommands("call P1 propose mine", "crash A1", "crash A2")
		p.press("B").expect("without your faults", "With your 2 faults", "2  the crash of A2").expectWrapped("the cluster is blocked. Nothing is chosen.")
		p.press("g", "right").expect("step 1 of").press("B").expect("beside").press("esc")
		p.press("backspace").expect("Undone: the crash of A2").expectNot("the same requests")
		p.press("B").expect("did not change the outcome").press("space").expectNot("the same requests").waitFor("mine chosen")
	})
}

func TestExportLeavesOutAnUndoneFault(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		p.wait(3 * time.Second).runCommands("crash A1").wait(time.Second).press("backspace").wait(time.Second)
		snapshot, _, err := p.session().Journal.SnapshotOfLine()
		if err != nil {
			t.Fatal(err)
		}
		schedule := pace.NewSchedule(rundoc.Open(snapshot, p.session().Timeline.Start().World).Tour(rundoc.View{}))
		if got, want := len(schedule.Steps()), p.step()+1; got != want {
			t.Errorf("steps in the export = %d, want %d", got, want)
		}
	})
}

func TestComparisonWithASettingReachesAnOutcome(t *testing.T) {
	experiment(t, "quorum r=1 w=1", tui.Simulation{Seed: 1}, func(p *program) {
		p.runCommands("crash C", "call c1 put k v via A").wait(5 * time.Second)
		p.runCommands("restart C", "call c2 get k via C").wait(5 * time.Second)
		p.press("B").compareWith("r=2 w=2").expectWrapped("Only in this run, c2's get(k) returned nothing: a stale read.").expect("→ v")
	})
}

// BenchmarkCompareAfterAnHour measures from the key B to its frame, after an hour of simulated time. The
// fault is recent, or as old as the run. The target is one second.
func BenchmarkCompareAfterAnHour(b *testing.B) {
	for config, node := range map[string]engine.NodeID{"quorum": "dev2", "raft": "S2", "multi-paxos": "S2"} {
		for name, age := range map[string]time.Duration{"recent": 5 * time.Second, "old": time.Hour} {
			b.Run(config+"/"+name, func(b *testing.B) {
				m, err := New(clusterOptions(b, config, Options{}))
				if err != nil {
					b.Fatal(err)
				}
				m.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
				s := m.app.CurrentRun().Session
				elapse(b, s, time.Hour+10*time.Second-age)
				s.ToggleCrash(node)
				elapse(b, s, age)
				m.Update(keyMsg("space"))
				m.View()
				for b.Loop() {
					m.Update(keyMsg("B"))
					m.View()
					m.Update(keyMsg("esc"))
				}
			})
		}
	}
}

// BenchmarkFaultAfterAnHour measures from the first fault of a run to the frame after the next step, and
// then B after six faults. The targets are 100 ms and one second.
func BenchmarkFaultAfterAnHour(b *testing.B) {
	for config, nodes := range map[string][]engine.NodeID{"quorum": {"dev1", "dev2"}, "raft": {"S1", "S2", "S3"}, "multi-paxos": {"S1", "S2"}} {
		m, err := New(clusterOptions(b, config, Options{}))
		if err != nil {
			b.Fatal(err)
		}
		m.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
		s := m.app.CurrentRun().Session
		elapse(b, s, time.Hour)
		m.Update(keyMsg("space"))
		m.View()

		b.Run(config+"/fault", func(b *testing.B) {
			at := s.Timeline.Cursor()
			for b.Loop() {
				s.Sim.Seed++ // or the table of draws would be reused
				s.ToggleCrash(nodes[0])
				m.Update(keyMsg("right"))
				m.View()
				s.Jump(at)
			}
		})

		for range 6 - len(nodes) {
			for len(s.Timeline.Cursor().World.Flight()) == 0 {
				s.Step()
			}
			s.Take(s.Timeline.Cursor().World.Flight()[0].Choice(engine.DupMsg))
			elapse(b, s, time.Second)
		}
		for _, node := range nodes {
			s.ToggleCrash(node)
		}
		b.Run(config+"/six faults", func(b *testing.B) {
			for b.Loop() {
				m.Update(keyMsg("B"))
				m.View()
				m.Update(keyMsg("esc"))
			}
		})
	}
}

func elapse(b *testing.B, s *session.Session, d time.Duration) {
	if result, on := s.Elapse(d); !on {
		b.Fatal(result.Text)
	}
}

func TestValueTypedAtTheListIsProposedWhole(t *testing.T) {
	for _, value := range testenv.Sample(t, []string{"kiwi", "jam", "quince", "42", "0", "茶"}, 3) {
		experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
			p.press("space", "n", "right").typeText(value).expect("enter P2 propose " + value)
			p.press("enter").expectTaken("call P2 propose " + value)
		})
	}

	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("space", "n").submit("quit").expect("is no request").submit("P3").expect("'P3' is no request")
		p.send(tea.KeyPressMsg{Code: 'ч', BaseCode: 'x', Text: "ч"})
		p.paste("ай").press("enter").expectTaken("call P1 propose чай")
	})
}

func TestErrorInArgumentsIsAboutTheTypedText(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("space", "n", "1").submit("hello!").expect("column 1:")
		p.press("ctrl+u").submit("propose  hé!").expect("column 10:")
		p.press("ctrl+u").submit("tea #2").expect("one word").expectNot("tea-#2")
	})
}

func TestStatusNamesTheViolationOfTheTopLine(t *testing.T) {
	p := openPreset(t, 80, 24, "promise-lost")
	p.runCommands("status").expectNot("violated")
	p.pressUntil("right", "✗ agreement violated").runCommands("status").expectWrapped(": agreement violated.")
}
