package apptest

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/testenv"
	"synod/ui/tui"
)

const openingPaxos = "paxos opening=round"

// watchPaxosOpening steps through an untouched opening at 80×24, and calls visit after each step.
func watchPaxosOpening(t *testing.T, visit func(*program, tourStop)) {
	experiment(t, openingPaxos, tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		for p.press("space", "g"); !p.session().IsIdle(); {
			visit(p.press("right"), tourStop{path: fmt.Sprintf("%s; step %d", tour{openingPaxos, 1}, p.step())})
		}
	})
}

// expectPaxosOpening lets time pass, and checks that the screen explains one round and then the adoption within 70 s.
func (p *program) expectPaxosOpening() *program {
	p.t.Helper()
	untold := []string{
		"already accepted", "nobody has voted yet", "may propose its own value", "That alone makes it chosen", "but a quorum is enough",
		"P2 does not know", "votes to report", "pear stays chosen", "because quorums overlap",
	}
	start := time.Now()
	for time.Since(start) < 70*time.Second && len(untold) > 0 {
		p.wait(time.Second).expectNot("try this", "opening", "times out")
		if len(untold) > 5 { // nothing is chosen yet
			p.expectNot("1.P2")
		}
		if strings.Contains(joinWords(p.screenText()), untold[0]) {
			untold = untold[1:]
		}
	}
	if len(untold) > 0 {
		p.t.Fatalf("seed %d: no caption has %q within 70 s", p.session().Sim.Seed, untold[0])
	}

	return p.expect("in both quorums").wait(70*time.Second - time.Since(start))
}

func TestPaxosFromTheStartScreenExplainsOneRoundAndRestartRepeatsIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startWithHolds(t, 80, 24, Options{First: true, Layout: "network", NoRecord: true}).press("enter")
		p.expectPaxosOpening().expect("Can you change that?")
		p.press("x", "1", "R").expectPaxosOpening()
	})
}

func TestFiveAcceptorsHaveTheSameOpening(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		startWithHolds(t, 80, 24, clusterOptions(t, openingPaxos+" acceptors=5", Options{})).expectPaxosOpening()
	})
}

func TestSetupFormTurnsThePaxosOpeningIntoADuel(t *testing.T) {
	withCluster(t, openingPaxos, Options{}, func(p *program) {
		p.press("e").click("off ▸  slow Accepts").press("enter").waitFor("3.P2").expectNot("★")
	})
}

func TestSearchAnswersAlikeWithAndWithoutThePaxosOpening(t *testing.T) {
	testenv.NeedLong(t, "it runs searches")
	for _, rule := range []string{"", "-adopt-highest-vote", "-persist-vote", "-retry", "quorum1=1"} {
		var frames [2][]string
		for i, config := range []string{"paxos", openingPaxos} {
			p := start(t, 80, 24, clusterOptions(t, config+" "+rule, Options{})).press("space").pressAndWait("w")
			frames[i] = append(frames[i], p.screenText())
			if rule == "" || rule == "-retry" { // there is no counterexample to walk through
				continue
			}
			p.press("enter")
			for range 6 {
				frames[i] = append(frames[i], p.press("right").screenText())
			}
		}
		for i, want := range frames[0] {
			if got := frames[1][i]; got != want {
				t.Fatalf("%s: with the opening, got\n%s\nwant\n%s", rule, got, want)
			}
		}
	}
}
