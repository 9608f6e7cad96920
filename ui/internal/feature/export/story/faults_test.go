package story

import (
	"fmt"
	"strings"
	"testing"

	"synod/internal/testenv"
)

func TestAssumptionIsNamedWhereverFaultsAre(t *testing.T) {
	for lines, want := range map[string]string{
		"you assume A1 wiped\n":                 "the loss of A1's disk",
		"you assume A1 wiped\nyou restart A1\n": "the loss of A1's disk",
		"you assume A3 promised 2.P2\n":         "the state “A3 promised 2.P2”",
		"you assume A2>P1 promise\n":            "a late message from A2 to P1",
	} {
		for _, rest := range []string{"", "until flight() == 0\nyou crash P2\n"} {
			s := written(t, "", pearIsChosen+lines+rest)
			expectText(t, replayOf(t, s).Step(0).Announcement.Text, "assumed "+want, "by itself")

			_, closing := animate(t, s)
			expectText(t, closing, want, "restarted without")

			page, _ := tell(t, s, "0", Options{})
			expectText(t, formatLines(page), "Assume "+want, "restarted without")
			expectText(t, fmt.Sprint(page.Cards[len(page.Cards)-1]), titleEnding, "restart")
		}
	}
}

func TestShortenedListOfFaultsKeepsALostDisk(t *testing.T) {
	const crashes = "you crash A3\nyou restart A3\nyou crash A3\nyou restart A3\nyou partition A2\nyou heal\n"
	_, c, _ := Animate(replayOf(t, written(t, "", pearIsChosen+strings.Repeat(crashes, 4)+"you crash A1 lose=disk\n")), true)
	expectText(t, c.Lines(80, 3)[0], "Faults: A3 crashed and restarted; A1 crashed and lost its disk; 11 more.", "restarted without")
	expectText(t, c.Lines(80, 3)[1], "pear survives only on A2", "Fault")
}

func TestClosingListsTheFaultsOfTheScriptAndNamesNoCause(t *testing.T) {
	_, got := animate(t, written(t, "", "call P1 propose pear\nscripted crash A1\nyou crash A2\n"))
	expectText(t, got, "the cluster is blocked. Faults: A1 and A2 crashed.", "Cause")
}

func TestClosingTellsTwoCrashesOfANodeApart(t *testing.T) {
	_, got := animate(t, record(t, "quorum", "", "crash dev3", "call c1 put k oak via dev3", "+3s", "restart dev3", "+20s", "crash dev3"))
	expectText(t, got, "Cause: C crashed and restarted. Other fault: C crashed.", "Fault:")
}

func TestClosingNamesTheChosenValueOnce(t *testing.T) {
	_, got := animate(t, written(t, "", "you "+pearIsChosen+"call P2 propose fig\nuntil flight() == 0\n"))
	expectText(t, got, "★ pear is chosen. ballot", "★ pear is chosen again")
	expectText(t, got, "in 1.P1", "chosen in 2.P2")
}

func TestPageListsAnAssumptionAmongTheFaultsAndNamesNoCause(t *testing.T) {
	s := written(t, "", "you assume A3 promised 2.P2\nyou call P1 propose pear\nyou crash A1\nyou crash A2\n")
	page, _ := tell(t, s, "0", Options{})
	expectText(t, readCard(page.Cards[len(page.Cards)-1]), "was assumed; A1 and A2 crashed.", "Cause")
}

func TestClosingWithoutAVerdictTellsOfTheBlockageAndTheAssumption(t *testing.T) {
	const faults = "you assume dev1 wiped\nyou restart dev1\nyou crash dev2\nyou crash dev3\n"
	_, got := animate(t, writtenFor(t, "quorum", "", "call c1 put k oak via dev1\nuntil flight() == 0\n"+faults))
	expectText(t, got, " is up, and W = 2", "restarted without")
	expectText(t, got, "disk was assumed", "restarted without")
}

func TestLastCardStatesABlockageOnce(t *testing.T) {
	page, _ := tell(t, record(t, "quorum", "", "crash dev2", "crash dev3", "call c1 get door via dev1"), "0", Options{})
	last := page.Cards[len(page.Cards)-1]
	if got := fmt.Sprint(last.Text, last.Outcomes); strings.Count(got, "Only A is up") != 1 {
		t.Errorf("got %q, want the blockage once", got)
	}
}

func TestRecoveryIsOnTheFirstCardAndInTheClosing(t *testing.T) {
	testenv.NeedLong(t, "it records and replays a long run")
	s := record(t, "quorum", "", "partition dev1 | dev2 | dev3", "call c1 put k oak via dev1", "+20s", "heal", "+30s")
	page, _ := tell(t, s, "0", Options{})
	expectText(t, fmt.Sprint(page.Cards[0].Text, page.Cards[0].Outcomes), " requests succeeded.", "is blocked")

	_, got := animate(t, s)
	expectText(t, got, "the network was split several ways for a while", "is blocked")
}

func TestLostDiskIsNoCauseOfAnEarlierOverwrite(t *testing.T) {
	const overwrite = "you call c1 put k milk via dev1\nyou call c2 put k pea via dev2\nuntil flight() == 0\n"
	for _, node := range []string{"dev1", "dev2", "dev3"} {
		_, closing := animate(t, writtenFor(t, "quorum", "params: {versions: lww}\n", overwrite+"you crash "+node+" lose=disk\n"))
		expectText(t, closing, "was acknowledged, but lost to a concurrent write.", "is lost")
	}
}

func TestCrashOfAFollowerIsNoCauseOfATakeover(t *testing.T) {
	s := startClusterFor(t, "raft servers=3", 5, 0)
	disturb(t, s, "clients off; fire S1 election; 5s; crash S3; 6s; crash S1; restart S3; 25s")
	_, closing := animate(t, recordingOf(t, s))
	expectText(t, closing, "took over.", "Cause: S3")
}

func TestSecondViolationIsToldInItsOwnWords(t *testing.T) {
	s := startClusterFor(t, "paxos", 1, 0)
	disturb(t, s, "clients off; crash A3; call P1 propose kiwi; 9s; crash A2 lose=disk; restart A2; restart A3; crash A1; call P2 propose lime; 9s")
	_, closing := animate(t, recordingOf(t, s))
	expectText(t, closing, "A2 had promised 1.P1", "chosen: ‘promises only rise’")
}
