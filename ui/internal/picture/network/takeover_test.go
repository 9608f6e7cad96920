package network_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/ui/internal/picture/network"
)

// rivalVotes continues losingVote until S3, which has voted for fig, leads with a promise from S1, which has voted for pear.
var rivalVotes = append(slices.Clip(losingVote[:len(losingVote)-1]), "crash S2", "fire S3 lead", "deliver S3>A1 prepare", "deliver A1>S3 promise")

func TestTakeoverComparesTheReportedVotesUntilAnAcceptArrives(t *testing.T) {
	r := play(t, multiPaxosHeader, append(slices.Clip(rivalVotes), "deliver S3>A1 accept")...)
	layoutAt := func(back int) *network.Picture { return r.net.Layout(r.viewAt(r.last.Step-back), 80, 17) }

	wantText(t, linesOf(layoutAt(2), "S3"), "promises ●○", "slot 1: S3 reported x=fig 1.S2", "highest so far: x=fig")
	wantText(t, linesOf(layoutAt(1), "S3"), "▏1.S3", "S3 reported x=fig 1.S2, S1 x=pear 1.S1", "proposes the highest: x=fig (1.S2 > 1.S1)")
	wantNoText(t, linesOf(layoutAt(0), "S3"), "reported", "highest")

	for _, card := range layoutAt(1).Cards {
		if card.Style == network.Good {
			t.Errorf("%s has a quorum's frame during the takeover", card.Host)
		}
	}
	if got := findMovedCard(layoutAt(3), layoutAt(1)); got != "" {
		t.Error(got)
	}
}

func TestTakeoverAmongFiveServersKeepsTheCountAndNamesTheWinner(t *testing.T) {
	r := play(t, strings.Replace(multiPaxosHeader, "servers: 3", "servers: 5", 1)+
		"\nstart: [A1 voted 1 1.S1 c9.1 put x pear, A2 voted 1 1.S2 c9.2 put x fig, S3 tried 1.S3]",
		"fire S3 lead", "deliver S3>A1 prepare", "deliver A1>S3 promise", "deliver S3>A2 prepare", "deliver A2>S3 promise")
	wantText(t, linesOf(r.net.Layout(r.viewAt(3), 80, 17), "S3"), "promises ●●○", "slot 1: so far x=pear 1.S1 by S1")
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "S3"), "#1 highest vote x=fig 1.S2 > x=pear 1.S1")
}

func TestTakeoverSaysWhyANewCommandGetsItsSlot(t *testing.T) {
	r := play(t, multiPaxosHeader+"\nstart: [A1 voted 1 1.S1 c9.1 put x pear]",
		"fire S3 lead", "call c1 put y tea via S3", "deliver c1>S3", "deliver S3>A1 prepare", "deliver A1>S3 promise")
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "S3"), "slot 1: highest vote x=pear 1.S1 by S1", "slot 2: no vote, so free for y=tea")
}

func TestPreemptedCandidateShowsNoReports(t *testing.T) {
	r := play(t, multiPaxosHeader+"\nstart: [A1 voted 1 1.S1 c9.1 put x pear]", "fire S1 lead", "fire S3 lead", "fire S3 lead", "deliver S3>A1 prepare 2.S3")
	wantText(t, linesOf(r.net.Layout(r.viewAt(1), 80, 17), "S1"), "so far")
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "S1"), "preempted")
	wantNoText(t, linesOf(pic, "S1"), "reported", "so far")
}

func TestPromiseNamesItsVotes(t *testing.T) {
	r := play(t, multiPaxosHeader+"\nstart: [A1 voted 1 1.S1 c9.1 put x pear, A1 voted 2 1.S1 c9.2 put y tea]", "fire S3 lead", "deliver S3>A1 prepare")
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "S1"), "Promise 1.S3 x=pear, y=tea")
	wantText(t, r.screen(r.view()), "Promise 1.S3 x=pear, y=tea 1.S1")
}

func TestSlotNumberIsNotFollowedByABareCount(t *testing.T) {
	r := playScenario(t, "log-basic")
	twoNumbers := regexp.MustCompile(`slot \d+ \d`)
	for width := 50; width <= 100; width++ {
		if screen := paint(r.net.Layout(r.viewAt(7), width, 30), false).String(); twoNumbers.MatchString(screen) {
			t.Fatalf("got\n%s\nwant the leader's votes as circles or names", screen)
		}
	}
}

func TestTakeoverHidesNeitherAViolationNorARefusal(t *testing.T) {
	r := playScenario(t, "slot-used-twice")
	wantText(t, linesOf(r.net.Layout(r.viewAt(13), 80, 17), "S2"), "ignores it", "✗ violation")

	r = play(t, multiPaxosHeader+"\nstart: [A3 voted 1 1.S1 c9.1 put x pear]", "fire S2 lead", "fire S3 lead", "deliver S2>A3 prepare")
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "S3"), "so far x=pear 1.S1 by S3", "✗ refuses 1.S2")
}

func TestCandidateWritesNothingOnAWall(t *testing.T) {
	r := play(t, multiPaxosHeader+"\nstart: [A1 voted 1 1.S1 c9.1 put x pear]", "partition S1", "fire S1 lead")
	text := linesOf(r.net.Layout(r.view(), 80, 17), "S1")
	wantText(t, text, "so far x=pear", " partition "+strings.Repeat("━", 40))
}

func TestCandidateWithSeveralSlotsHasNotDecidedYet(t *testing.T) {
	r := play(t, strings.Replace(multiPaxosHeader, "servers: 3", "servers: 5", 1)+
		"\nstart: [A3 voted 1 1.S1 c9.1 put x pear, A3 voted 2 1.S1 c9.2 put y tea]", "fire S3 lead")
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "S3"), "so far: #1 x=pear 1.S1, #2 y=tea 1.S1")
}

func TestNarrowTakeoverNamesTheReporter(t *testing.T) {
	r := play(t, multiPaxosHeader+"\nstart: [A1 voted 1 1.S1 c9.1 put x pear]", "fire S3 lead", "deliver S3>A1 prepare", "deliver A1>S3 promise")
	wantText(t, linesOf(r.net.Layout(r.view(), 56, 30), "S3"), "#1 x=pear 1.S1 by S1")
}

func TestLeaderKeepsItsDecisionWhenItsOwnAcceptorRefuses(t *testing.T) {
	r := play(t, strings.Replace(multiPaxosHeader, "servers: 3", "servers: 5", 1)+"\nstart: [A1 voted 1 1.S1 c9.1 put x pear]",
		"fire S2 lead", "deliver S2>A1 prepare", "deliver A1>S2 promise", "deliver S2>A4 prepare",
		"fire S3 lead", "deliver S3>A2 prepare", "deliver A4>S2 promise")
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "S2"), "highest vote x=pear 1.S1")
}

func TestTakeoverFillsOnlyTheVotesThatItAdopts(t *testing.T) {
	// The winner in slot 1 reads like the loser in slot 2.
	r := play(t, multiPaxosHeader+"\nstart: [A3 voted 1 1.S1 c9.1 get x, A3 voted 2 1.S1 c9.2 get x, A1 voted 2 1.S2 c8.1 put y b, S3 tried 1.S3]",
		"fire S3 lead", "deliver S3>A1 prepare", "deliver A1>S3 promise")
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "S3"), "highest vote get 1.S1", "y=b 1.S2 > get 1.S1")

	filled := strings.Join(listFilled(pic), " | ")
	if strings.Count(filled, "get 1.S1") != 1 || !strings.Contains(filled, "y=b 1.S2") {
		t.Errorf("filled = %q, want the winner of each slot, once", filled)
	}
}
