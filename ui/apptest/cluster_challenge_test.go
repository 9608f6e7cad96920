package apptest

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/ui/internal/freeplay/playbook"
)

// followBanner presses enter whenever the banner offers a move, until there is a verdict, and returns
// the number of keys.
func (p *program) followBanner() (keys int) {
	p.t.Helper()
	time.Sleep(time.Second) // an enter right after the number of the challenge would only confirm that
	for range 300 {
		status := p.session().Lesson.Challenge()
		if status.Verdict != playbook.Open {
			return keys
		}
		p.expectWrapped(p.m.app.Expand(status.Text))
		if status.HasMove {
			p.expect("enter ").press("enter")
			keys++
		}
		p.wait(time.Second)
	}
	p.t.Fatalf("no verdict at:\n%s", p.screenText())
	return keys
}

func TestDemonstrationsTakeAtMostTenKeys(t *testing.T) {
	for _, demo := range []struct{ keys, title, summary, contrast string }{
		{"enter ! 1", "duel", "A duel is a livelock", ""},
		{"enter ! 2", "late proposal", "P2 had to propose pear", "Agreement violated"},
		{"enter ! 6", "forgets its promise", "A2 forgot its promise", "Only fig is chosen"},
		{"right enter ! 1", "version vectors", "a read returns both", "✗ Lost write"},
		{"right enter ! 2", "merges siblings", "had seen both siblings", ""},
		{"right enter ! 3", "Read repair", "sent it the newer one", ""},
		{"right enter ! 4", "R = W = 1", "The read missed a finished write", ""},
		{"right enter ! 5", "R = W = 2", "The read returned the latest write", "✗ Stale read"},
		{"right enter ! 6", "Hinted handoff", "kept the write as a hint", ""},
		{"right right enter ! 1", "split vote", "The vote is split 2 to 2", ""},
		{"right right enter ! 2", "deposed leader", "has overwritten S1's entry 3", ""},
		{"right right right enter ! 1", "One round trip", "S1 ran Phase 1 once", ""},
		{"right right right enter ! 2", "leader change", "survives a leader change", ""},
		{"right right right enter ! 3", "finds a gap", "S3 filled the gap with a no-op", ""},
		{"right right right enter ! 5", "catches up", "S3 has caught up", ""},
	} {
		t.Run(demo.title, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				keys := strings.Fields(demo.keys)
				last := len(keys) - 1
				p := startWithHolds(t, 80, 24, Options{First: true, Layout: "network", NoRecord: true})
				p.press(keys[:last]...).expect(demo.title).press(keys[last]).expect("A new cluster has replaced yours.")
				if n := len(keys) + p.followBanner(); n > 10 {
					t.Errorf("keys = %d, want at most 10", n)
				}
				p.expectWrapped(demo.summary).expect(demo.title, "‖ paused", "! more").expectNot("It cannot be done")
				if demo.contrast != "" {
					p.expect("B compare").press("B").expect("The steps are the same.", demo.contrast)
					p.press("B").expectWrapped(demo.summary)
				}
			})
		})
	}
}

func TestIdleClusterSuggestsAChallenge(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := start(t, 80, 24, clusterOptions(t, "paxos", Options{})).expectNot("try this").waitFor("is chosen. Can you change that?")
		before := p.step()
		p.press("!").expect("> 3 Can you change the chosen value?").press("enter").expect("H hint")
		if p.step() != before {
			t.Errorf("the challenge starts at step %d, want it to continue at step %d", p.step(), before)
		}
		p.press("n", "2").submit("late").waitFor("It cannot be done").expectWrapped("so every later ballot must propose")
		p.press("esc", "space").wait(10*time.Second).expectNot("It cannot be done", "Can you change that?")
		p.press("!").expect("Can you change the chosen value? (tried)")
	})
}

func TestSteadyClusterSuggestsEachChallengeInTurn(t *testing.T) {
	for protocol, tasks := range map[string][]string{
		"quorum": {"Can you make two writes conflict?", "How many crashes does it take to stop one?"},
		"raft":   {"Can you get two leaders at once?", "Can you get a leader that lacks a committed entry?"},
	} {
		synctest.Test(t, func(t *testing.T) {
			p := start(t, 80, 24, clusterOptions(t, protocol, Options{}))
			for _, task := range tasks {
				p.waitFor(task+"  ! try this").press("!", "enter", "H", "H", "H", "esc").followBanner()
				p.press("esc", "&", "space")
			}
		})
	}
}

func TestHintsOfAChallengeEndInItsMoves(t *testing.T) {
	withCluster(t, "paxos", Options{}, func(p *program) {
		p.press("!", "4").expect("P1 has no rival.").expectNot("enter crash A1")
		p.press("H").expect("How many of the three acceptors").press("H", "H").expect("the move: crash A1.").press("esc")
		p.expect("enter crash A1").followBanner()
		p.expect("✓ Done.").press("R").expect("P1 has no rival.").expectNot("✗ down", "A new cluster")
	})
}

func TestSplitVoteByHand(t *testing.T) {
	withCluster(t, "raft", manualClients(), func(p *program) {
		p.press("x", "4", "x", "5", "space").clickNode("S1").click("time out now (election)").press("*", "2", "space")
		p.wait(3 * time.Second).expectTaken("fire S1 election").expectTaken("fire S2 election").expectTaken("deliver S3>")
		if leader := p.leader(); leader != "" {
			t.Errorf("leader = %s, want none after a split vote", leader)
		}
	})
}

func TestNodeMenuSendsARequestThere(t *testing.T) {
	withCluster(t, "raft", manualClients(), func(p *program) {
		p.clickNode("S4").expect("this node's previous step", "this node's next step").click("send a request here")
		p.press("1").expect("pear via S4").press("enter").expectTaken("call c1 append pear via S4")
	})
}

func TestCommonRequestsComeFirst(t *testing.T) {
	withCluster(t, "quorum", manualClients(), func(p *program) {
		p.press("n").expect("1 c1 put   2 c1 get   3 c2 put   4 c2 get   5 more…").expectNot("delete")
		p.press("5").expect("1 c1 delete").press("esc")
		p.press("n", "1", "enter", "n", "3", "enter").wait(20 * time.Second)
		if p.world().Facts().Count("siblings") == 0 {
			t.Errorf("two overlapping puts leave no siblings:\n%s", p.screenText())
		}
	})
}

func TestEveryLayoutShowsTheChallenge(t *testing.T) {
	for _, layout := range []string{"presenter", "study"} {
		withCluster(t, "paxos", Options{Layout: layout}, func(p *program) {
			p.press("!", "2").expectWrapped("Crash one of the two voters.").expect("crash A1").confirm().expectTaken("crash A1")
			p.press("enter").waitFor("P2 had to propose pear.")
		})
	}
	withCluster(t, "paxos", Options{Layout: "presenter"}, func(p *program) {
		p.press("!", "2", "pgdown", "pgdown").expectTaken("call P2 propose fig").resize(50, 15).expect("Watch the promises,")
	})
}

func TestChallengeIsRecordedLikeAnyRun(t *testing.T) {
	withCluster(t, "raft", Options{}, func(p *program) {
		p.press("!", "1").followBanner()
		expectRecordingReplays(t, p.session())
	})
}
