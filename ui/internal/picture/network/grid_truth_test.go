package network_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/picture/network"
)

// refusedProposal leaves S2 as the leader of 1.S2, although its own acceptor has promised 1.S3. Only S1 has voted in 1.S2.
var refusedProposal = []string{
	"fire S1 lead", "deliver S1>A2 prepare", "deliver A2>S1 promise", "call c1 put k oak via S1", "deliver c1>S1",
	"fire S2 lead", "deliver S2>A1 prepare", "fire S3 lead", "deliver S3>A2 prepare", "deliver A1>S2 promise", "deliver S2>A1 accept",
}

func TestRefusedProposalIsNoCell(t *testing.T) {
	r := play(t, multiPaxosHeader, refusedProposal...)
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "S1"), "▏k=oak", "▏1.S2")
	wantNoText(t, linesOf(pic, "S2"), "▏")
}

var ballotCell = regexp.MustCompile(`▏\d+\.S\d`)

// countMajorities returns the number of columns in which most servers show the same ballot, and how many of those
// lack a value in the row of what is chosen. The cells must have two lines.
func countMajorities(screen string, servers int) (majorities, unmarked int) {
	type vote struct {
		x      int
		ballot string
	}

	var chosen []rune
	votes := map[vote]int{}
	for line := range strings.Lines(screen) {
		if strings.Contains(line, "★") && chosen == nil {
			chosen = []rune(line)
		}
		for _, at := range ballotCell.FindAllStringIndex(line, -1) {
			votes[vote{network.Width(line[:at[0]]), line[at[0]:at[1]]}]++
		}
	}

	for v, count := range votes {
		if 2*count <= servers {
			continue
		}
		majorities++
		if len(chosen) <= v.x+1 || chosen[v.x+1] == ' ' {
			unmarked++
		}
	}
	return majorities, unmarked
}

// pickDuelStep returns a step of a duel in which messages arrive in any order, and the older ones rarely.
func pickDuelStep(t *testing.T, w *engine.World, servers int, random *rand.Rand) engine.Choice {
	const recent = 5
	server, flight := "S"+strconv.Itoa(1+random.IntN(servers)), w.Flight()
	switch n := random.IntN(10); {
	case n == 0 || len(flight) == 0 || w.Steps() < 2:
		return parseChoice(t, "fire "+server+" lead")
	case n == 1 && w.History().Pending("c1") == nil:
		return parseChoice(t, "call c1 put x fig via "+server)
	}

	flight = slices.SortedFunc(slices.Values(flight), func(a, b engine.Envelope) int { return int(b.Sent) - int(a.Sent) })
	return flight[random.IntN(min(recent, len(flight)))].Choice(engine.DeliverMsg)
}

func TestMajorityOfCellsInOneBallotIsMarkedAsChosen(t *testing.T) {
	seen := 0
	for seed := range testenv.Pick[uint64](30, 500) {
		servers, random := 3+2*int(seed%3/2), rand.New(rand.NewPCG(seed, 0))
		header := "protocol: multi-paxos\nparams: {servers: " + strconv.Itoa(servers) + ", candidates: " + strconv.Itoa(servers) + "}"
		r := play(t, header+"\nstart: [A1 voted 1 1.S1 c9.1 put x pear, S1 tried 1.S1]")
		line := timeline.New(r.last.World)
		for range 20 {
			step := pickDuelStep(t, line.Cursor().World, servers, random)
			if _, err := line.Take(step); err != nil {
				t.Fatal(err)
			}
			if step.Kind != "accept" {
				continue
			}

			screen := paint(r.net.Layout(&network.View{At: line.Cursor()}, 100, 40), false).String()
			majorities, unmarked := countMajorities(screen, servers)
			if unmarked > 0 {
				t.Fatalf("seed %d, step %d: got\n%s\nwant every majority marked as chosen", seed, line.Cursor().Step, screen)
			}
			seen += majorities
		}
	}
	if seen == 0 {
		t.Error("no frame has a majority of votes")
	}
}

func TestOvertakenLeaderShowsItsOwnBallot(t *testing.T) {
	r := play(t, multiPaxosHeader, refusedProposal...)
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "S2"), "♛ 1.S2 overtaken", "promised 1.S3")
	wantText(t, linesOf(r.net.Layout(r.viewAt(5), 80, 17), "S1"), "♛ leader")
}

// chooseCommands returns the steps in which S1 and S2 choose a number of commands.
func chooseCommands(count int) (steps []string) {
	for i := range count {
		steps = append(steps, "call c1 put x v"+strconv.Itoa(i+1)+" via S1", "deliver c1>S1", "deliver S1>A2 accept", "drop S1>A3 accept",
			"deliver A2>S1 accepted", "deliver S1>c1", "deliver S1>S2 decide", "drop S1>S3 decide")
	}
	return steps
}

var firstLeader = []string{"fire S1 lead", "deliver S1>A2 prepare", "deliver A2>S1 promise", "drop S1>A3 prepare"}

func TestFollowerThatIsFarBehindSaysWhatItLacks(t *testing.T) {
	r := play(t, multiPaxosHeader, slices.Concat(firstLeader, chooseCommands(30), []string{
		"call c1 put x fig via S1", "deliver c1>S1", "deliver S1>A3 accept",
		"fire S1 heartbeat", "deliver S1>S3 heartbeat", "deliver S3>S1", "deliver S1>S3 decide 2",
	})...)
	wantText(t, linesOf(r.net.Layout(r.viewAt(r.last.Step-4), 80, 17), "S3"), "lacks 1–30")

	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "S3"), "29 gaps", "▏x=v2")
	wantText(t, linesOf(pic, "S2"), "▏x=v2")
	wantNoText(t, linesOf(pic, "S2"), "lacks", "gaps")
}

func TestFollowerLacksASlotThatItHasOnlyVotedIn(t *testing.T) {
	steps := slices.Concat(firstLeader, chooseCommands(9), []string{"call c1 put x fig via S1", "deliver c1>S1", "deliver S1>A3 accept"})
	steps[slices.Index(steps, "drop S1>A3 accept")] = "deliver S1>A3 accept"
	r := play(t, multiPaxosHeader, steps...)
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "S3"), "lacks 1–9")
}

func TestSlotsOfALeaderThatIsFarBehindHaveTheirEntries(t *testing.T) {
	r := play(t, multiPaxosHeader, slices.Concat(firstLeader, chooseCommands(30), []string{
		"crash S1", "fire S3 lead", "deliver S3>A2 prepare", "deliver A2>S3 promise",
	})...)
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, paint(pic, false).String(), "chosen x=v1 ★")
	wantText(t, linesOf(pic, "S2"), "▏x=v1", "▏1.S1 ✓")
	wantText(t, linesOf(pic, "S3"), "▏x=v1", "▏1.S3")
	wantText(t, strings.Join(listFilled(pic), " | "), "▏x=v1  ▏x=v2")
}

// rivalKeys is losingVote with two commands that differ only in their keys, and with S1 told of the winner.
func rivalKeys() (steps []string) {
	keys := strings.NewReplacer("put x pear", "put alice 100", "put x fig", "put carol 100")
	for _, step := range losingVote {
		steps = append(steps, keys.Replace(step))
	}
	return append(steps, "deliver S2>S1 decide")
}

func TestCellKeepsItsKeyIfNoColumnGoesForIt(t *testing.T) {
	r := play(t, multiPaxosHeader, rivalKeys()...)
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "S1"), "▏alice=100", "it knows that carol=100 is chosen")
	wantText(t, paint(pic, false).String(), "chosen carol=100")

	long := slices.Concat(firstLeader, chooseCommands(9), []string{"call c1 put alice 100 via S1", "deliver c1>S1"})
	r = play(t, multiPaxosHeader, long...)
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "S1"), "▏x=v5", "▏100")
	wantText(t, linesOf(r.net.Layout(r.view(), 200, 50), "S1"), "▏x=v1", "▏100")
}

func TestDifferentCommandsNeverLookAlikeInAColumn(t *testing.T) {
	r := play(t, multiPaxosHeader, slices.Concat(firstLeader, chooseCommands(9), rivalKeys()[3:])...)
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "S1"), "▏alic")
	wantText(t, linesOf(pic, "S2"), "▏caro")
}

func TestLongBallotIsShortenedBeforeTheValue(t *testing.T) {
	header := strings.Replace(multiPaxosHeader, "servers: 3", "servers: 5", 1) + "\nnames: {S1: paxos-eu-central-1a-01}"
	r := play(t, header+"\nstart: [A2 voted 1 4.S1 c9.1 put x b]")
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 13), "S2"), "▏x=b 4.paxos", "…")
}

func TestRemarkOnOverwrittenEntriesIsBelowThemOrNamesThem(t *testing.T) {
	const kept = " log a@1 b@1 c@1 "
	r := play(t, raftHeader+"\nstart: [S1"+kept+"tea@1 rice@1 soup@1 milk@1, S2"+kept+"x@2, S3"+kept+"x@2, S1 term 2, S2 term 2, S3 term 2, S2 leads]",
		"fire S2 beat", "deliver S2>S1 append", "deliver S1>S2 appended", "deliver S2>S1 append")

	named := 0
	for width := 70; width <= 130; width++ {
		screen := paint(r.net.Layout(r.view(), width, 17), false).String()
		columnOf := func(text string) int {
			before, _, _ := strings.Cut(screen, text)
			return network.Width(before[strings.LastIndex(before, "\n")+1:])
		}
		if strings.Contains(screen, "#4–7 was tea") {
			named++
		} else if columnOf(" was tea") != columnOf("▏x") {
			t.Fatalf("got\n%s\nwant the remark below index 4, or with its indexes", screen)
		}
	}
	if named == 0 {
		t.Error("the remark never had to leave its cell")
	}
}

func TestClientKeepsItsRequestBesideItsTimerOrItsQueue(t *testing.T) {
	r := play(t, multiPaxosHeader, append(slices.Clip(firstLeader), "call c1 put k elm via S1")...)
	lineOf := func(v *network.View) string { return textOf(cardOf(r.net.Layout(v, 80, 17), "c1")) }
	wantText(t, lineOf(r.view()), "waiting", "put(k, elm)")

	v := r.view()
	v.Next = parseChoice(t, "fire c1 retry")
	wantText(t, lineOf(v), "put(k, elm)", "retry")

	v = r.view()
	v.Queued = []engine.Choice{parseChoice(t, "call c1 put door red")}
	wantText(t, lineOf(v), "put(k, elm)", "then: red")
}

func TestQuestionKeepsTheMessagesThatLedToIt(t *testing.T) {
	r := play(t, multiPaxosHeader, append(slices.Clip(firstLeader), "call c1 put x soup via S1", "deliver c1>S1",
		"call c2 put x fig via S1", "deliver c2>S1", "deliver S1>A2 accept 1.S1/2")...)
	v := r.view()
	v.HasOpenQuestion = true
	wantText(t, linesOf(r.net.Layout(v, 80, 15), "S2"), "slot 1: x=soup")
}
