package apptest

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/testenv"
	"synod/ui/internal/session"
	"synod/ui/tui"
)

// expectCaption waits until a screen with holds shows a text.
func (p *program) expectCaption(text string, within time.Duration) *program {
	p.t.Helper()
	for end := time.Now().Add(within); time.Now().Before(end); p.wait(time.Second) {
		if strings.Contains(joinWords(p.screenText()), text) {
			return p
		}
	}
	p.t.Fatalf("seed %d: no caption has %q within %v", p.session().Sim.Seed, text, within)
	return p
}

func TestOwnRequestIsToldJustBeforeALesson(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startWithHolds(t, 80, 24, clusterOptions(t, openingStore, Options{}))
		p.expectCaption("so this quorum", 20*time.Second).wait(3 * time.Second)
		p.press("n", "enter").submit("fig")
		p.expectCaption("to set lunch to fig", 5*time.Second)
	})
}

func TestOwnPutInTheOpeningGetsItsQuorum(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startWithHolds(t, 80, 24, clusterOptions(t, openingStore, Options{}))
		p.expectCaption("so this quorum", 20*time.Second).wait(3 * time.Second)
		p.press("n", "enter").submit("fig")
		p.expectCaption("The put of fig succeeds", 20*time.Second)
	})
}

func TestLastWriteWinsFromTheSetupFormTellsTheLoss(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startWithHolds(t, 80, 24, clusterOptions(t, openingStore, Options{}))
		p.press("e").click("last write wins").press("right", "enter")
		p.expectCaption("write at the same time", 45*time.Second).expectCaption("was acknowledged, but no node holds it", 35*time.Second)
	})
}

func TestTieOfTimestampsIsToldAsATie(t *testing.T) {
	experiment(t, openingStore+" versions=lww", tui.Simulation{Seed: 2, Clients: true}, func(p *program) {
		p.press("space", "g").pressUntil("right", "at the same time").pressUntil("right", "soup (t=242), with milk")
		p.expectWrapped("whose name sorts last wins: B").expect("tie: B's write wins").expectNot("higher timestamp")
	})
}

func TestSmallQuorumsInviteToTheStaleRead(t *testing.T) {
	for _, config := range testenv.Sample(t, []string{openingStore + " r=1 w=1", "quorum n=5 r=2 w=2", "quorum clients=1 r=1 w=2"}, 3) {
		experiment(t, config, tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
			p.press("!").expect("> 4 Stale read").press("esc")
			p.expectCaption("try this", time.Minute).expect("a read can be stale")
			p.press("!", "enter").expect("A new cluster has replaced yours", "W=1 R=1")
		})
	}
}

func TestThingsToTryWarnOfAClusterOfAnotherSize(t *testing.T) {
	for config, want := range map[string]string{
		"paxos acceptors=5":  "not on disk? (new run, 3 acceptors)",
		"paxos proposers=3":  "stop one (new run, 2 proposers)",
		"quorum n=5 r=3 w=3": "R = W = 1 (new run, 3 nodes)",
		"quorum":             "crashed node (new run, 5 nodes)",
		"raft servers=7":     "A split vote (new run, ",
	} {
		experiment(t, config, tui.Simulation{Seed: 1}, func(p *program) { p.press("!").expect(want) })
	}
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) { p.press("!").expectNot("new run") })
}

func TestFifthCoreLessonLeadsToTheSixthAfterAWrongAnswer(t *testing.T) {
	testenv.NeedLong(t, "it plays a long lesson card by card")

	p, hasMissed := openLesson(t, 80, 24, "L5", Options{}).expect("Core 5 of 8 · L5 · Promised"), false
	for p.reader().Card().Kind != session.RecapCard {
		if c := p.reader().Card(); c.Kind == session.QuestionCard && !hasMissed {
			p.answerCard(false)
			hasMissed = true
		}
		p.completeCard()
	}

	p.expect("You missed 1 question").press("enter").expect("review")
	for p.reader().Card().Kind != session.RecapCard {
		p.completeCard()
	}
	p.expect("Core 5 of 8", "Next: Core 6 of 8 · L12 · N, R and W", "enter next lesson")
	p.press("enter").expect("Core 6 of 8 · L12 · N, R and W", " 1 of ").expectNot("Core 5 of 8")
}

func TestHintStaysInTheKeyBarOfAnExercise(t *testing.T) {
	testenv.NeedLong(t, "it goes through a lesson")
	p := openLesson(t, 80, 24, "L5", Options{NoRecord: true})
	for p.reader().Card().Kind != session.ExerciseCard {
		p.completeCard()
	}
	p.press("1", "1").expect("Here:", "H hint")
	p.resize(40, 24).expect("H hint")
}
