package story

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/session"
)

// record returns the recording of a cluster in which the user types some lines. A line such as "+5s" lets time pass.
func record(t *testing.T, protocol, settings string, lines ...string) *script.Script {
	t.Helper()
	s, err := session.OpenFreePlay(protocol, settings, 3, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", protocol, nil)

	for _, line := range lines {
		if d, err := time.ParseDuration(line); err == nil {
			s.Elapse(d)
		} else if _, problem := s.Execute(line); problem != "" {
			t.Fatalf("%s: %s", line, problem)
		}
	}

	recording, err := script.Parse("test", []byte(s.Journal.CompleteText()))
	if err != nil {
		t.Fatal(err)
	}
	return recording
}

// written returns a recording of untimed steps of Paxos.
func written(t *testing.T, header, body string) *script.Script {
	t.Helper()
	return writtenFor(t, "paxos", header, body)
}

// writtenFor is written for any protocol.
func writtenFor(t *testing.T, protocol, header, body string) *script.Script {
	t.Helper()
	header = "synod: 1\nprotocol: " + protocol + "\nmenu: {crashes: any, drops: any}\nencoding: 9\n" + header
	s, err := script.Parse("test", []byte(header+"---\n"+body))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// tell returns the page of a script from a step on, and the cards without its story.
func tell(t *testing.T, s *script.Script, from string, o Options) (page *cardpage.RunCards, plain []cards.Card) {
	t.Helper()
	scenario, err := cards.OpenScenario("", s)
	if err != nil {
		t.Fatal(err)
	}
	scenario.Excerpt(from, math.MaxInt)

	outline := scenario.Illustrated()
	plain = slices.Clone(outline.Cards)
	if page, err = Tell(s, outline, o); err != nil {
		t.Fatal(err)
	}
	return page, plain
}

func formatLines(page *cardpage.RunCards) string {
	var lines []string
	for _, l := range page.Lines {
		lines = append(lines, fmt.Sprintf("%d %s: %s", l.Step, l.Tone, l.Text))
	}
	return strings.Join(lines, "\n")
}

const twoValues = `call P1 propose pear
you drop P1>A3 prepare
until flight() == 0
call P2 propose fig
> Why <b>fig</b>?
until flight() == 0
you crash A3
`

func TestOverviewListsFaultsNotesAndOutcomes(t *testing.T) {
	page, _ := tell(t, written(t, "off: [adopt-highest-vote]\nabout: AGREE\n", twoValues), "0", Options{})
	if first := page.Cards[0]; first.Kind != cardpage.Overview || first.Text != "How it ends: ✗ fig and pear are both chosen: agreement is violated." {
		t.Errorf("the first card is %q of kind %q, want the overview", first.Text, first.Kind)
	}
	if got := page.Cards[0].Description; !strings.Contains(got, "1.P1") || !strings.Contains(got, "1.P2") {
		t.Errorf("the first picture shows %q, want the history of both ballots", got)
	}

	got, rest := formatLines(page), formatLines(page)
	for _, want := range []string{
		"0 action: Rule off: adopt-highest-vote", "2 action: Drop P1's Prepare to A3", "good: ★ pear is chosen",
		"note: Why <b>fig</b>?", "bad: Agreement violated", "action: Crash A3",
	} {
		_, after, found := strings.Cut(rest, want)
		if !found {
			t.Fatalf("got the list\n%s\nwant %q next", got, want)
		}
		rest = after
	}

	for _, l := range page.Lines {
		if c := page.Cards[l.Card]; c.Step != l.Step || (l.Tone == toneNote && c.Text != l.Text) {
			t.Errorf("%q leads to %q at step %d, want step %d", l.Text, c.Text, c.Step, l.Step)
		}
	}
}

func TestOverviewHasAClocksAmountAndBothSidesOfAPartition(t *testing.T) {
	page, _ := tell(t, record(t, "quorum", "versions=lww", "2s", "clock B +45", "5s", "partition C", "5s"), "0", Options{})
	for _, want := range []string{"Advance the clock of B +45", "Partition C from the rest"} {
		if got := formatLines(page); !strings.Contains(got, want) {
			t.Errorf("got the list\n%s\nwant %q in it", got, want)
		}
	}
}

func TestStoryKeepsTheOtherCardsAndTheirAddresses(t *testing.T) {
	page, plain := tell(t, written(t, "", twoValues), "0", Options{})
	plain[0].Text = "In this recording, the author dropped P1's Prepare to A3, and crashed A3."
	isSame := func(a, b cards.Card) bool { return a.At == b.At && a.Text == b.Text }
	if got := page.Cards[1 : len(page.Cards)-1]; !slices.EqualFunc(got, plain, isSame) {
		t.Errorf("got %d cards between the first and the last, want the %d of the run", len(got), len(plain))
	}
	for _, added := range []cards.Card{page.Cards[0], page.Cards[len(page.Cards)-1]} {
		if slices.ContainsFunc(plain, func(c cards.Card) bool { return c.At == added.At }) {
			t.Errorf("the %s card has taken the address %s of a step", added.Kind, added.At)
		}
	}
}

func TestLastCardHasTheVerdictOnTheUsersFaults(t *testing.T) {
	for name, c := range map[string]struct {
		lines        []string
		want, remark string
	}{
		"no fault": {[]string{"call c1 put lunch tea", "+10s"}, "✓ No request failed.", ""},
		"harm":     {[]string{"crash dev2", "crash dev3", "call c1 put lunch tea via dev1", "+40s"}, "The cluster is blocked.", "and 2 more have not succeeded"},
		"too soon": {[]string{"crash dev2", "crash dev3", "call c1 put lunch tea via dev1"}, "The cluster is blocked.", "c1's put(lunch, tea) is still waiting."},
	} {
		page, _ := tell(t, record(t, "quorum", "", c.lines...), "0", Options{})
		last := page.Cards[len(page.Cards)-1]
		if last.Kind != cardpage.Closing || !strings.Contains(last.Text, c.want) {
			t.Errorf("%s: the last card says %q, want %q", name, last.Text, c.want)
		}
		if got := fmt.Sprint(last.Outcomes); (c.remark == "") != (last.Outcomes == nil) || !strings.Contains(got, c.remark) {
			t.Errorf("%s: the remarks are %s, want %q", name, got, c.remark)
		}
	}
}

// An ending or a verdict of the first run would be taken for that of the second, whose picture is above it.
func TestPageWithASecondRunTellsNoStory(t *testing.T) {
	page, plain := tell(t, record(t, "quorum", "", "crash dev2", "call c1 put lunch tea via dev1", "+20s"), "0", Options{IsCompared: true})
	if len(page.Cards) != len(plain) {
		t.Errorf("got %d cards, want the %d of the comparison", len(page.Cards), len(plain))
	}
}

func TestStatusAboveAHistoryHasTheSizesAndNoOtherKey(t *testing.T) {
	const body = "you call c1 put tea green via dev1\nuntil flight() == 0\nyou call c1 put cup at via dev1\n"
	page, _ := tell(t, writtenFor(t, "quorum", "params: nodes=4\n", body), "0", Options{})
	if got := fmt.Sprint(page.Cards[0].Status); strings.Contains(got, "cup") || !strings.Contains(got, "N=3") {
		t.Errorf("got the status %s above the history of tea", got)
	}
	if got := page.Cards[0].Text; strings.Contains(got, "put(cup, at)") {
		t.Errorf("got %q, want nothing about a request that no fault holds up", got)
	}
}

func TestStatusAboveAHistoryKeepsItsWarnings(t *testing.T) {
	const body = "you call c1 put tea green via dev1\nuntil flight() == 0\nyou call c1 put cup red via dev1\nuntil flight() == 0\n" +
		"you crash dev3\n"
	page, _ := tell(t, writtenFor(t, "quorum", "params: nodes=4 w=3\noff: [tombstones]\n", body), "0", Options{})
	got := fmt.Sprint(page.Cards[0].Status)
	for _, want := range []string{"key: cup", "rule off: tombstones", "no write quorum for cup"} {
		if !strings.Contains(got, want) {
			t.Errorf("got the status %s, want %q in it", got, want)
		}
	}
}

func TestVerdictOnAPageRefersToNoFaultByItsNumber(t *testing.T) {
	testenv.NeedLong(t, "it records and replays a long run")
	page, _ := tell(t, record(t, "quorum", "", "crash dev2", "crash dev3", "call c1 put lunch tea via dev1", "+40s"), "0", Options{})
	for _, c := range []cards.Card{page.Cards[0], page.Cards[len(page.Cards)-1]} {
		expectText(t, readCard(c), "Cause: B and C crashed.", "Faults 1")
	}
}

func TestHistoryIsOfTheKeyThatTheEndingTellsOf(t *testing.T) {
	const put, other, wait = "you call c1 put tea green via dev1\n", "you call c1 put cup red via dev1\n", "until flight() == 0\n"
	const staleRead = put + "deliver c1>dev1\nyou drop dev1>dev3\n" + wait + "you call c2 get tea via dev3\n" + wait
	for name, c := range map[string]struct{ header, body, text, named string }{
		"one key":      {"", put + wait, "No request failed", ""},
		"a failure":    {"", put + "deliver c1>dev1\nyou drop dev1>dev2\nyou drop dev1>dev3\nfire c1 timeout\n" + other + wait, "put(tea, green)", "key: tea"},
		"the last key": {"", other + wait + put + wait, "No request failed", "key: tea"},
		"a violation":  {"params: r=1 w=1\n", staleRead + other + wait, "tale read", "key: tea"},
	} {
		page, _ := tell(t, writtenFor(t, "quorum", c.header, c.body), "0", Options{})
		for _, card := range []cards.Card{page.Cards[0], page.Cards[len(page.Cards)-1]} {
			if !strings.Contains(card.Text, c.text) || !strings.Contains(card.Description, "put green") {
				t.Errorf("%s: the %s card says %q below %q, want both about tea", name, card.Kind, card.Text, card.Description)
			}

			named := ""
			if i := slices.IndexFunc(card.Status, func(r cards.Remark) bool { return strings.HasPrefix(r.Text, "key") }); i >= 0 {
				named = card.Status[i].Text
			}
			if named != c.named {
				t.Errorf("%s: the status of the %s card has %q, want %q", name, card.Kind, named, c.named)
			}
		}
	}
}

func TestListHasNoRequestWithoutItsAnswer(t *testing.T) {
	page, _ := tell(t, writtenFor(t, "quorum", "", `you call c1 put tea green via dev1
deliver c1>dev1
you crash dev1
deliver dev1>dev2
deliver dev1>dev3
drop dev2>dev1
drop dev3>dev1
fire c1 timeout
you restart dev1
you call c2 get tea via dev2
until flight() == 0
you call c2 delete tea via dev2
until flight() == 0
`), "0", Options{})
	for _, want := range []string{"c2 reads green", "delete(tea) via dev2 returns ok"} {
		if got := formatLines(page); !strings.Contains(got, want) {
			t.Errorf("got the list\n%s\nwant %q in it", got, want)
		}
	}
}

func TestClipSaysWhatCameBefore(t *testing.T) {
	page, _ := tell(t, written(t, "", twoValues), "14", Options{})
	var before []string
	for _, l := range page.Lines {
		if l.IsBefore != (l.Step < 14) {
			t.Errorf("%q at step %d: IsBefore = %v", l.Text, l.Step, l.IsBefore)
		}
		if l.IsBefore {
			before = append(before, l.Text)
		}
	}
	if got := strings.Join(before, " "); !strings.Contains(got, "Drop P1's Prepare") || !strings.Contains(got, "pear is chosen") {
		t.Errorf("before the clip: %q, want the drop and the choice", got)
	}
}

func TestQuizAndScenarioGetNoOverview(t *testing.T) {
	scenario, _ := presets.Find("one-round")
	asExported := func(s *script.Script) *script.Script { // by the screen
		session, err := session.Open(s, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		snapshot, err := session.Journal.Snapshot()
		if err != nil {
			t.Fatal(err)
		}
		return snapshot
	}
	own := written(t, "", "> Look.\ncall P1 propose pear\ncrash A1\n> So.\n")
	own.Head.Encoding = 0

	for name, s := range map[string]*script.Script{
		"quiz":                            written(t, "", "you call P1 propose pear\n? What is chosen?\n+ pear\n- fig\nuntil flight() == 0\n"),
		"scenario":                        scenario.Script,
		"a user's scenario on the screen": asExported(own),
	} {
		page, plain := tell(t, s, "0", Options{})
		if page.Cards[0].Text != plain[0].Text || page.Cards[0].Kind != "" || page.Lines != nil {
			t.Errorf("%s: the page opens with %q and the list %q, want neither", name, page.Cards[0].Text, formatLines(page))
		}
	}
}

const withWhatIf = `call P1 propose pear
what-if
| deliver P1>A1 prepare
you crash A1
you crash A2
back 2
deliver P1>A1 prepare
`

func TestPageCallsTheEndingsTheScriptAndTheWhatIf(t *testing.T) {
	page, _ := tell(t, written(t, "", withWhatIf), "0", Options{})
	hasVerdict := false

	// A page counts the steps up to the next ending. Before the what-if, that count is not the script's.
	fork := slices.IndexFunc(page.Cards, func(c cards.Card) bool { return c.At == "@a2" })
	for _, c := range page.Cards[1:fork] {
		if slices.Contains(c.Status, cards.Remark{Text: "the script"}) {
			t.Errorf("the status at %s is %v, want no name of an ending before the what-if", c.At, c.Status)
		}
	}

	for _, c := range page.Cards[fork:] {
		want := "the script"
		if strings.HasPrefix(c.At, "@a") && c.Step > 1 {
			want = "the what-if"
			hasVerdict = hasVerdict || strings.Contains(readCard(c), "Cause: A1 and A2 crashed.")
		}
		if !slices.Contains(c.Status, cards.Remark{Text: want}) {
			t.Errorf("the status at %s is %v, want %q in it", c.At, c.Status, want)
		}
	}
	if !hasVerdict {
		t.Error("the what-if closes without its verdict")
	}
}

func TestNoteOnAPageRemovesNoMarker(t *testing.T) {
	const steps = "call P1 propose pear\nuntil chosen() != \"\"\n%syou crash A1\n"
	titles := func(note string) (all []string) {
		page, _ := tell(t, written(t, "", fmt.Sprintf(steps, note)), "0", Options{})
		for _, c := range page.Cards {
			if c.Title != "" {
				all = append(all, c.Title)
			}
		}
		return all
	}
	if got, want := titles("> Look.\n"), titles(""); len(want) < 3 || !slices.Equal(got, want) {
		t.Errorf("with a note, the titles are %q, want %q", got, want)
	}
}
