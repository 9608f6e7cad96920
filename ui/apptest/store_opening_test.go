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

const openingStore = "quorum opening=conflict"

// watchOpening steps through the opening of an untouched store at 80×24, and calls visit after each step.
func watchOpening(t *testing.T, seed uint64, visit func(*program, tourStop)) {
	experiment(t, openingStore, tui.Simulation{Seed: seed, Clients: true}, func(p *program) {
		for p.press("space", "g"); p.session().Sim.IsOpening(); {
			visit(p.press("right"), tourStop{path: fmt.Sprintf("%s; step %d", tour{openingStore, seed}, p.step())})
		}
	})
}

func TestStoreFromTheStartScreenExplainsVersionVectors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startWithHolds(t, 80, 24, Options{First: true, Layout: "network", NoRecord: true}).press("right", "enter")
		untold := []string{
			"so this quorum", "The context says", "and replaces it", "neither write has seen", "neither replaces", "cannot choose",
			"is ahead of both",
		}
		for now := time.Duration(0); now < 80*time.Second && len(untold) > 0; now += time.Second {
			p.wait(time.Second).expectNot("try this", "opening", " behind ╮", " behind ┓")
			if strings.Contains(joinWords(p.screenText()), untold[0]) {
				untold = untold[1:]
			}
		}
		if len(untold) > 0 {
			t.Fatalf("seed %d: no caption has %q within 80 s", p.session().Sim.Seed, untold[0])
		}
		p.waitFor("Can you make two writes conflict?")
	})
}

func TestSearchAnswersAlikeWithAndWithoutTheOpening(t *testing.T) {
	for _, rule := range testenv.PickRows(t, []string{"r=1 w=1"}, []string{"-count-replicas", "-persist-before-ack", "-transfer-first", "r=1 w=1"}) {
		var frames [2][]string
		for i, config := range []string{"quorum", openingStore} {
			p := start(t, 80, 24, clusterOptions(t, config+" "+rule, Options{})).press("space").pressAndWait("w")
			frames[i] = append(frames[i], p.screenText(), p.press("enter").screenText())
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

func TestOpeningDoesNotCallThreeSiblingsBoth(t *testing.T) {
	experiment(t, openingStore+" clients=3", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("space")
		for _, request := range []string{
			"c1 put hat fig via A", "c1 get hat via A", "c1 put hat dal via A", "c1 get hat via A", "c2 put hat yam via B", "c3 put hat rye via C",
		} {
			p.runCommands("call "+request, untilQuiet)
		}
		p.runCommands("call c1 get hat via A").pressUntil("right", "returns dal, rye and yam").expectNot("both siblings")
	})
}
