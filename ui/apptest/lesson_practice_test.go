package apptest

import (
	"testing"

	"synod/ui/internal/feature/course/tracks"
	"synod/ui/tui"
)

func startPractice(t *testing.T, kind string, count int) *program {
	return start(t, 80, 24, Options{NoRecord: true, Practice: &tui.Practice{Kind: kind, Seed: 3, Count: count}})
}

func TestPracticeExplainsAWrongAnswerAndShowsItsWitness(t *testing.T) {
	p := startPractice(t, "raft", 0).expect("Raft logs, seed 3, problem 1", "S2     [1][1][2][3][3][3]", "Which servers can win")
	p.press("enter").expect("Pick an answer first")
	p.press("2").expect("✗ 2", "✓ 3", "can, with the votes of S2", "0 of 1 right")
	p.press("w").expect("S2 wins the next election")
	p.press("q").expect("problem 1", "✗ 2")
	p.press("enter").expect("problem 2").expectNot("✗")
}

func TestPracticeTakesArrowsAndClicksAndEnds(t *testing.T) {
	p := startPractice(t, "clocks", 2)
	p.press("down", "down", "down").expect("> 3").press("enter").expect("✓ 3", "1 of 1 right")
	p.press("enter").click("   1  [").expect("of 2 right")
	p.press("enter").expect("That was the last problem")
}

func TestPracticeOpensFromTheListAndReturnsToIt(t *testing.T) {
	for _, kind := range tracks.Practices() {
		p := start(t, 80, 24, Options{NoRecord: true}).press("/").submit(kind.Name()).press("enter").expect("problem 1")
		p.press("q").expect("Topics").expectNot("problem 1")
	}

	p := start(t, 80, 24, Options{NoRecord: true}).press("/").submit("practice quorum").press("enter", "q")
	p.expect("Practice: exam problems on quorums").press("/").submit("stale-read").press("enter")
	p.expect("step 0 of").press("q").expect("Topics").expectNot("problem 1")
}

func TestPaxosPracticeUsesTheWordsOfTheCore(t *testing.T) {
	p := startPractice(t, "paxos", 0)
	for i := range 12 {
		p.expect([]string{"1-4 answer", "1-4 answer", "1-2 answer"}[i%3])
		p.press("1").expectNot("single-decree", "P2b", "P2c").press("enter")
	}
}
