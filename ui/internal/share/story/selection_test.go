package story

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/cardpage"
)

// randomOutages returns the lines of a run of Paxos in which acceptors crash and restart, and links are cut and healed.
// undone has the step of the repair for each step whose fault is repaired.
func randomOutages(random *rand.Rand, steps int) (body string, undone map[int]int) {
	undone, since := map[int]int{}, map[string]int{}
	for step := 1; step <= steps; step++ {
		target := []string{"A1", "A2", "A3", "P1 A1", "P2 A3"}[random.IntN(5)]
		fault, repair := "crash", "restart"
		if strings.Contains(target, " ") {
			fault, repair = "cut", "heal"
		}

		if began, isOut := since[target]; isOut {
			body += "you " + repair + " " + target + "\n"
			undone[began] = step
			delete(since, target)
		} else {
			body += "you " + fault + " " + target + "\n"
			since[target] = step
		}
		if random.IntN(8) == 0 {
			body += "> Note " + strconv.Itoa(step) + ".\n"
		}
	}
	return body, undone
}

func TestListShowsNoFaultWithoutItsRepair(t *testing.T) {
	for seed := range uint64(testenv.Pick(4, 200)) {
		random := rand.New(rand.NewPCG(seed, 1))
		steps := 8 + random.IntN(20)
		body, undone := randomOutages(random, steps)
		s := written(t, "", body)
		s.Head.Config.Menu.Cuts = s.Head.Config.Menu.Crashes
		clipStart := int(seed%2) * random.IntN(steps)
		page, _ := tell(t, s, strconv.Itoa(clipStart), Options{})

		isListed := func(step int) bool {
			return slices.ContainsFunc(page.Lines, func(l cardpage.Line) bool { return l.Step == step && l.Tone == toneAction })
		}
		for fault, repair := range undone {
			isOnlyRepairInClip := fault < clipStart && repair >= clipStart && isListed(repair)
			if isListed(fault) != isListed(repair) && !isOnlyRepairInClip {
				t.Errorf("seed %d: got the list\n%s\nwant both or neither of the steps %d and %d", seed, formatLines(page), fault, repair)
			}
		}
		if len(page.Lines) > longList {
			t.Errorf("seed %d: got %d lines, want at most %d", seed, len(page.Lines), longList)
		}

		for step := 1; step <= steps; step++ {
			isAdmitted := func(l cardpage.Line) bool {
				return l.Step <= step && strings.Contains(l.Text, fmt.Sprintf("from step %d on, are not listed", l.Step))
			}
			if !isListed(step) && !slices.ContainsFunc(page.Lines, isAdmitted) {
				t.Errorf("seed %d: got the list\n%s\nwant it to have step %d, or to say that it is missing", seed, formatLines(page), step)
			}
		}
	}
}

func TestListOfTwelveEventsIsWhole(t *testing.T) {
	page, _ := tell(t, written(t, "", strings.Repeat("you crash A1\nyou restart A1\n", longList/2)), "0", Options{})
	if got := formatLines(page); len(page.Lines) != longList || strings.Contains(got, "not listed") {
		t.Errorf("got the list\n%s\nwant all %d events", got, longList)
	}
}

func TestSurpriseKeepsTheListWithinItsLength(t *testing.T) {
	body := pearIsChosen + "call P2 propose fig\nuntil flight() == 0\n" + strings.Repeat("you crash A1\nyou restart A1\n", longList/2)
	page, _ := tell(t, written(t, "", body), "0", Options{})
	got := formatLines(page)
	if len(page.Lines) > longList || !strings.Contains(got, "P2 must propose") || strings.Count(got, "Crash") != strings.Count(got, "Restart") {
		t.Errorf("got the list\n%s\nwant at most %d lines, with the adoption and a restart for each crash", got, longList)
	}
}
