package story

import (
	"fmt"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/storage/link"
	"synod/ui/internal/storage/recfile"
)

func tellLink(t *testing.T, s *script.Script) *cardpage.RunCards {
	t.Helper()
	fragment, err := link.Of(s)
	if err != nil {
		t.Fatal(err)
	}
	opened, err := OpenLink(fragment)
	if err != nil {
		t.Fatal(err)
	}
	page, err := opened.Tell()
	if err != nil {
		t.Fatal(err)
	}
	return page
}

func TestLinkToAWhatIfHasOnlyTheUsersNotes(t *testing.T) {
	s, _, err := recfile.Read("../../../../../presets/testdata/recordings/2027-01-04/one-put-one-get-what-if-note-saved.synod")
	if err != nil {
		t.Fatal(err)
	}
	if got := formatLines(tellLink(t, s)); strings.Count(got, "note: ") != 1 || !strings.Contains(got, "note: B is down") {
		t.Errorf("got the list\n%s\nwant one note, the user's", got)
	}
}

func TestLinkToAWrittenScriptIsNoRecording(t *testing.T) {
	s := written(t, "", "call P1 propose pear\ncrash A1\n")
	s.Head.Encoding = 0

	page := tellLink(t, s)
	if page.Recordings != nil || page.Cards[0].Kind == cardpage.Overview {
		t.Errorf("got %d recordings, and a first card of kind %q, want the script's own cards", len(page.Recordings), page.Cards[0].Kind)
	}
}

func TestLinkWithoutTimingBlamesNoLossOnTheUserAndComparesNothing(t *testing.T) {
	s := record(t, "paxos", "", "crash A1", "10s", "crash A2", "crash A3", "20s")
	s.Entries = recfile.WithoutTiming(s.Entries)

	page := tellLink(t, s)
	got := fmt.Sprintln(page.Cards[0].Outcomes) + formatLines(page)
	if !strings.Contains(got, "Faults: A1") || strings.Contains(got, "Drop") || strings.Contains(got, "Cause") {
		t.Errorf("got\n%s\nwant the crashes, and neither a drop nor a cause", got)
	}
}

func TestTimelineLeadsToTheFaultsOfEachEnding(t *testing.T) {
	page, _ := tell(t, written(t, "", "call P1 propose pear\nyou crash A1\nback 1\nyou crash A2\n> Why?\n"), "0", Options{})
	var got []string
	for _, l := range page.Recordings[0].Landscape.Labels {
		got = append(got, l.Text+page.Cards[l.Card].At)
	}
	if want := "A1 down@a2, ┳ back@a1, A2 down@b2, note@b2"; !strings.HasSuffix(strings.Join(got, ", "), want) {
		t.Errorf("got the labels %q, want them to end with %s", got, want)
	}
}

func TestCursorOfAPhonesTimelineMovesWithTheSteps(t *testing.T) {
	page, _ := tell(t, record(t, "raft", "", "20s", "crash S1", "10s", "restart S1", "10s"), "0", Options{})
	columns := page.Recordings[0].Portrait.Columns
	for _, l := range page.Recordings[0].Portrait.Labels {
		if columns[l.Card] < l.X || columns[l.Card-1] >= l.X {
			t.Errorf("got the cursor in columns %v around %q, want it to reach %d there", columns[l.Card-1:l.Card+1], l.Text, l.X)
		}
	}

	cardsAt := map[int]int{}
	for _, column := range columns {
		cardsAt[column]++
		if cardsAt[column] > len(columns)/15 {
			t.Fatalf("got the columns %v, want no more than a fifteenth of the cards in one", columns)
		}
	}
}
