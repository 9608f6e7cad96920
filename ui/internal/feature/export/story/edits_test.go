package story

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
)

// In the first of these endings pear is chosen, and in the second nothing is.
const (
	twoEndings   = "call P1 propose pear\nmark fork\nuntil flight() == 0\nback fork\nyou crash A1\nyou crash A2\n"
	threeEndings = twoEndings + "back fork\nyou crash P1\ncall P2 propose fig\nuntil flight() == 0\n"
)

func expectInOrder(t *testing.T, what, text string, parts ...string) {
	t.Helper()
	rest := text
	for _, part := range parts {
		_, after, found := strings.Cut(rest, part)
		if !found {
			t.Errorf("%s: got %q, want %q in this order", what, text, parts)
			return
		}
		rest = after
	}
}

func TestAnimationClosesOnEveryEnding(t *testing.T) {
	_, c, err := Animate(replayOf(t, written(t, "", twoEndings)), true)
	if err != nil || c == nil || len(c.Both) != 2 {
		t.Fatalf("got the closing %+v and the error %v, want two sides", c, err)
	}
	expectInOrder(t, "the first side", c.Both[0].Title+c.Both[0].Text, "ending 1", "pear is chosen")
	expectInOrder(t, "the second side", c.Both[1].Title+c.Both[1].Text, "ending 2", "Nothing is chosen", "A1 and A2 crashed")

	_, c, _ = Animate(replayOf(t, written(t, "", threeEndings)), true)
	const width, rows = 76, 4
	text := c.Headline + strings.Join(c.Lines(width, rows), " ")
	expectInOrder(t, "three endings", text, "Ending 3: fig is chosen", "Ending 1: ★ pear is chosen", "Ending 2: Nothing is chosen")
}

func TestPageNamesEachEnding(t *testing.T) {
	s := written(t, "", threeEndings)
	own, _ := tell(t, s, "0", Options{})
	for _, page := range []*cardpage.RunCards{own, tellLink(t, s)} {
		var menu []string
		for _, c := range page.Cards {
			if c.Kind == cardpage.Closing {
				menu = append(menu, c.Title)
			}
		}
		if want := []string{"Ending 1", "Ending 2", "Ending 3"}; !slices.Equal(menu, want) {
			t.Errorf("got the menu %q, want %q", menu, want)
		}

		outcomes := []string{"Ending 1: ★ pear is chosen", "Ending 2: Nothing is chosen", "Ending 3: fig is chosen"}
		expectInOrder(t, "the headline", page.Cards[0].Text, outcomes...)
		expectInOrder(t, "the reasons", fmt.Sprint(page.Cards[0].Outcomes),
			"In ending 2, ", "A1 and A2 crashed", "Only A3 is up", "In ending 3, P1 crashed")
		expectInOrder(t, "the list", formatLines(page), outcomes...)
	}
}

// recordPastOutage returns a run of a store in which requests fail while two replicas are down, and the step after which all
// succeed again.
func recordPastOutage(t *testing.T) (s *script.Script, recovered int) {
	outage := []string{"+10s", "crash dev2", "crash dev3", "+40s", "restart dev2", "restart dev3", "+40s"}
	recovered = len(replayOf(t, record(t, "quorum", "", outage...)).Steps()) - 1
	return record(t, "quorum", "", append(outage, "crash dev3", "restart dev3", "+20s")...), recovered
}

func TestTrimmedRunTellsEarlierFaultsAndCountsOnlyItsOwnSteps(t *testing.T) {
	s, begin := recordPastOutage(t)
	const outage = "was blocked"
	if _, whole := animate(t, s); !strings.Contains(whole, outage) {
		t.Fatalf("the whole run closes on %q, want %q in it", whole, outage)
	}

	s.Head.Begin = begin
	gif, closing := animate(t, s)
	if gif.Step(0).Announcement == nil {
		t.Fatal("the animation has no introduction")
	}

	page, _ := tell(t, s, gif.Step(0).Point.ID(), Options{})
	linked := tellLink(t, s)
	for what, text := range map[string]string{"animation": gif.Step(0).Announcement.Text, "page": page.Cards[1].Text, "link": linked.Cards[1].Text} {
		expectInOrder(t, what, text, "Before this: the author crashed B and C, and restarted B and C.", "From here on, the author crashed C")
	}
	for what, text := range map[string]string{"animation": closing, "page": readCard(page.Cards[0]), "link": readCard(linked.Cards[0])} {
		if strings.Contains(text, outage) || !strings.Contains(text, fmt.Sprintf("No request failed in steps %d to ", begin)) {
			t.Errorf("the %s closes on %q, want no outage and no failure", what, text)
		}
	}

	// A range of steps replaces the trim.
	if whole, _ := tell(t, s, "0", Options{}); !strings.Contains(readCard(whole.Cards[0]), outage) {
		t.Errorf("the page of all steps closes on %q, want %q in it", readCard(whole.Cards[0]), outage)
	}
}

func TestHandOutComparesAFinishedWhatIf(t *testing.T) {
	const start = `call P1 propose pear
deliver P1>A1 prepare
deliver P1>A2 prepare
deliver P1>A3 prepare
what-if
| deliver A1>P1 promise
| deliver A2>P1 promise
| deliver A3>P1 promise
| deliver P1>A1 accept
| deliver P1>A2 accept
| deliver P1>A3 accept
| deliver A1>L1 accepted
| deliver A2>L1 accepted
you crash A1
you crash A2
`
	const rest = `deliver A1>P1 promise
deliver A2>P1 promise
deliver A3>P1 promise
deliver P1>A3 accept
deliver A3>L1 accepted  #ec36fb495d8f2dda +0.832s seed=1 latency=1s
scripted drop P1>A1 accept  #64a422362d46e435 +0.055s
scripted drop P1>A2 accept  #fd9da71391f40e01 +0.32s
deliver A3>P1 accepted  #4af827c2214a7cf1 +0.032s
`
	for body, isFinished := range map[string]bool{start + rest: true, start: false} {
		page, _ := tell(t, written(t, "", body), "0", Options{IsListed: true})
		i := slices.IndexFunc(page.Cards, func(c cards.Card) bool { return c.Title == titleComparison })
		if hasComparison := i >= 0; hasComparison != isFinished {
			t.Errorf("the what-if is finished = %v, but has a comparison = %v", isFinished, hasComparison)
		} else if isFinished {
			expectInOrder(t, "the comparison", page.Cards[i].Text+page.Cards[i].Description, "With the 2 faults", "P1's propose(pear)")
		}
	}
}
