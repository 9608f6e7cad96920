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
