package apptest

import (
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
)

func TestSetupStartsAnotherCluster(t *testing.T) {
	withCluster(t, "quorum", Options{}, func(p *program) {
		p.wait(3*time.Second).press("space").press("e").expect("◂   3 ▸  N", "R + W = 4 > N = 3", "enter new cluster")
		p.press("down", "down", "right", "right").expect("◂   5 ▸  nodes", "◂   5 ▸  N", "R + W = 6 > N = 5")
		p.press("enter").expect("New cluster: nodes is now 5", "‖ paused")
		if n := len(p.world().System().Hosts()); n != 7 || p.step() != 0 {
			t.Errorf("got %d hosts at step %d, want 7 at step 0", n, p.step())
		}
		p.press("e").submit("r=9").expect("change r=9")
	})
}

func TestSetupKeepsQuorumsPossible(t *testing.T) {
	p := startScreen(t, 80, 24, Options{NoRecord: true}).press("right", "e", "tab", "tab", "tab", "right", "right")
	p.expect("◂   4 ▸  nodes", "◂   4 ▸  N", "◂   4 ▸  R")
	p.press("up", "up", "up").repeat(9, "left").expect("◂   1 ▸  nodes", "◂   1 ▸  N", "◂   1 ▸  R", "◂   1 ▸  W")
	p.click("1 ▸  nodes").click("[ new cluster ]").expect("▶ running")
	if n := p.world().System().Config().Int("nodes"); n != 2 {
		t.Errorf("nodes = %d, want 2", n)
	}
}

func TestSloppyQuorumByHand(t *testing.T) {
	withCluster(t, "quorum", manualClients(), func(p *program) {
		p.press("e").click("off ▸  sloppy quorum").expect("◂   5 ▸  nodes", "need not overlap").press("enter")
		p.press("x", "3").wait(10*time.Second).press("n", "1", "enter").wait(20 * time.Second)
		if p.world().Facts().Count("hinted") == 0 {
			t.Fatalf("no node stores a hint:\n%s", p.screenText())
		}
		p.press("x", "3").wait(30 * time.Second)
		if p.world().Facts().Count("handed") == 0 {
			t.Errorf("the hint is not handed off:\n%s", p.screenText())
		}
	})
}

func TestSetupReplaysAStaleReadWithLargerQuorums(t *testing.T) {
	withCluster(t, "quorum", Options{}, func(p *program) {
		p.press("!", "4").followBanner()
		p.press("e", "down", "down", "down", "right", "down", "right").click("replay these steps")
		p.expect("r is now 2, not 1; w is now 2, not 1. The same requests now lead to step 18.").press("space").wait(10 * time.Second)
		if last := p.world().History().Last(); last.Name != "get" || last.Value != "soup" {
			t.Errorf("the last operation is %v, want a read of soup", last)
		}
	})
}

func TestReplayedClusterKeepsItsExperimentAndStaysACluster(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir()) // for the old run's unsaved mark
	withCluster(t, "quorum", manualClients(), func(p *program) {
		p.press("n", "1", "enter").wait(20 * time.Second).press("space").runCommands("mark written")
		written := p.step()
		p.press("x", "3").runCommands("back 1")

		p.press("e", "down", "down", "down", "down", "right").click("replay these steps").expect("W=3")
		if at := p.session().Timeline.Cursor(); at.Step != written || at.Name != "written" || p.m.app.CurrentRun().Running {
			t.Errorf("got step %d with the mark %q, want a pause at the mark of step %d", at.Step, at.Name, written)
		}
		p.press("G").expectTaken("crash dev3").press("backspace").expect("Undone: the crash of C.").expectNot("script")

		p.runCommands("back 2")
		p.press("x", "2", "space").wait(time.Minute).expectNot("what-if").press("g").expectNot("The same steps")
		p.press("R")
		if w := p.world(); w.History().Len() > 0 || w.System().Config().Int("w") != 3 {
			t.Errorf("starting over gives:\n%s\nwant an empty cluster with W = 3", p.screenText())
		}
	})
}

func TestReplayPausesAtAViolationAndKeepsTheLaterFaults(t *testing.T) {
	withCluster(t, "quorum", manualClients(), func(p *program) {
		p.press("x", "3", "n", "1", "enter").wait(20*time.Second).press("x", "3", "n", "4").submit("lunch via C").wait(20 * time.Second)
		p.press("x", "1", "e", "down", "down", "down", "left", "down", "left").click("replay these steps")

		p.wait(10*time.Second).expect("paused", "Stale read")
		if !p.world().Up("dev1") {
			t.Error("A is down, want the cursor at the stale read before its crash")
		}
		p.press("G").expectTaken("crash dev1")
	})
}

func TestLongClusterIsReplayedOnlyAfterARewind(t *testing.T) {
	testenv.NeedLong(t, "it simulates several minutes")

	withCluster(t, "raft", Options{}, func(p *program) {
		for p.press("space"); p.step() <= 2000; {
			p.session().Step()
		}
		p.press("e", "3").click("replay these steps").expect("at most 2000 are replayed").press("esc")

		p.session().Seek(20)
		p.press("e", "3").click("replay these steps").expect("servers is now 3")
		if end := p.session().LastStep(); end != p.step() {
			t.Errorf("got %d steps, want only the %d up to the cursor", end, p.step())
		}
	})
}

func TestSetupSwitchesARuleInAScenario(t *testing.T) {
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{Layout: "network"}).stepTo(3)
	p.press("e").expect("enter replay these steps").click("on ▸  rule: no vote below the promise").press("enter")
	p.expect("check-promise is now off")
	if p.step() != 3 {
		t.Errorf("step = %d, want still 3", p.step())
	}
}

// Every field of every form can be changed, and then yields a cluster or says why not.
func TestEverySetupFieldWorks(t *testing.T) {
	for _, protocol := range testenv.Sample(t, presets.Protocols(), 6) {
		if protocol.Outside {
			continue
		}
		p := start(t, 80, 24, clusterOptions(t, protocol.Name, Options{})).press("e")
		for range 14 {
			p.press("right", "left", "down").expectValidFrame()
		}
		p.expect("setup · ")
	}
}

func TestDuelByHand(t *testing.T) {
	for acceptors, keyOfP1 := range map[string]string{"3": "4", "5": "6"} {
		withCluster(t, "paxos acceptors="+acceptors, Options{}, func(p *program) {
			p.press("e").click("off ▸  slow Accepts").press("enter").session().Elapse(2 * time.Minute)
			if facts := p.world().Facts(); facts.Count("chosen") > 0 || facts.Count("free") < 12 {
				t.Fatalf("got %d choices in %d ballots, want none in at least 12", facts.Count("chosen"), facts.Count("free"))
			}
			p.wait(time.Second).expect("slow Accepts").press("x", keyOfP1).waitFor("fig chosen")
		})
	}
}

func TestQuorumDemonstrationsByHand(t *testing.T) {
	missWrite := func(p *program) *program {
		return p.press("x", "3", "n", "1", "enter").wait(20*time.Second).press("x", "3", "n", "2")
	}
	withCluster(t, "quorum", manualClients(), func(p *program) {
		if missWrite(p).press("enter").wait(20*time.Second).world().Facts().Count("repaired") == 0 {
			t.Errorf("the read repairs nothing:\n%s", p.screenText())
		}
	})
	withCluster(t, "quorum r=1 w=1", manualClients(), func(p *program) {
		missWrite(p).submit("lunch via C").waitFor("Stale read")
	})
}

func TestDeposedLeaderByHand(t *testing.T) {
	withCluster(t, "raft", Options{}, func(p *program) {
		p.session().Elapse(20 * time.Second)
		old := p.leader()
		logOf := func(id engine.NodeID) string {
			fields := p.world().Node(id).Fields()
			return fields[slices.IndexFunc(fields, func(f engine.Field) bool { return f.ID == "log" })].Text
		}
		p.wait(time.Second).press("c", string(old[1:]), "6", "enter").session().Elapse(30 * time.Second)
		before := logOf(old)
		p.wait(time.Second).press("c", "enter").session().Elapse(20 * time.Second)
		if after := logOf(old); strings.HasPrefix(after, before) {
			t.Errorf("the log of %s went from %s to %s, want its end overwritten", old, before, after)
		}
	})
}
