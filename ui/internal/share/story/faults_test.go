package story

import (
	"fmt"
	"strings"
	"testing"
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
			expectText(t, closing, want, "the restart")

			page, _ := tell(t, s, "0", Options{})
			expectText(t, formatLines(page), "Assume "+want, "the restart")
			expectText(t, fmt.Sprint(page.Cards[len(page.Cards)-1]), titleEnding, "restart")
		}
	}
}

func TestShortenedListOfFaultsKeepsALostDisk(t *testing.T) {
	_, got := animate(t, written(t, "", pearIsChosen+strings.Repeat("you crash A3\nyou restart A3\n", 4)+"you crash A1 lose=disk\n"))
	expectText(t, got, "; the loss of A1's disk; 2 more.", "the restart")
}

func TestClosingTellsTwoCrashesOfANodeApart(t *testing.T) {
	_, got := animate(t, record(t, "quorum", "", "crash dev3", "call c1 put k oak via dev3", "+3s", "restart dev3", "+20s", "crash dev3"))
	expectText(t, got, "The crash of C at step 1 is enough", "C is enough")
	expectText(t, got, "Faults: the crash of C at step 1 (restarted); the crash of C at step ", "Fault:")
}

func TestClosingNamesTheBallotThatFirstChoseTheValue(t *testing.T) {
	_, got := animate(t, written(t, "", "you "+pearIsChosen+"call P2 propose fig\nuntil flight() == 0\n"))
	expectText(t, got, "★ pear is chosen in ballot 1.P1.", "★ pear is chosen again")
}

func TestPageKeepsTheVerdictOnFaultsAfterAnAssumption(t *testing.T) {
	s := written(t, "", "you assume A3 promised 2.P2\nyou call P1 propose pear\nyou crash A1\nyou crash A2\n")
	page, _ := tell(t, s, "0", Options{})
	expectText(t, fmt.Sprint(page.Cards[len(page.Cards)-1]), "verdict", "the restart")
}

func TestClosingWithoutAVerdictTellsOfTheBlockageAndTheAssumption(t *testing.T) {
	const faults = "you assume dev1 wiped\nyou restart dev1\nyou crash dev2\nyou crash dev3\n"
	_, got := animate(t, writtenFor(t, "quorum", "", "call c1 put k oak via dev1\nuntil flight() == 0\n"+faults))
	expectText(t, got, " is up, and W = 2", "the restart")
	expectText(t, got, "disk (assumed)", "the restart")
}

func TestLastCardStatesABlockageOnce(t *testing.T) {
	page, _ := tell(t, record(t, "quorum", "", "crash dev2", "crash dev3", "call c1 get door via dev1"), "0", Options{})
	last := page.Cards[len(page.Cards)-1]
	if got := fmt.Sprint(last.Text, last.Outcomes); strings.Count(got, "Only A is up") != 1 {
		t.Errorf("got %q, want the blockage once", got)
	}
}

func TestRecoveryIsOnTheFirstCardAndInTheClosing(t *testing.T) {
	s := record(t, "quorum", "", "partition dev1", "call c1 put k oak via dev1", "+20s", "heal", "+30s")
	page, _ := tell(t, s, "0", Options{})
	expectText(t, fmt.Sprint(page.Cards[0].Text, page.Cards[0].Outcomes), " succeeded.", "goes on")

	_, got := animate(t, s)
	expectText(t, got, "(healed)", "goes on")
}
