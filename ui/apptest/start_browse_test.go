package apptest

import (
	"slices"
	"strings"
	"testing"

	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/freeplay/playbook"
)

func TestBrowseStartsWithTheIntroductions(t *testing.T) {
	p := startScreen(t, 120, 60, Options{NoRecord: true}).click("Browse").expect("1 of 11")
	for _, scenario := range catalog.BrowseOrder()[:11] {
		p.expect("> Start here", "> "+scenario.Script.Head.Title).press("down")
	}
	p.expect("> Paxos")
}

func TestMoreProtocolsListsTheWrongOnesLast(t *testing.T) {
	p := startScreen(t, 120, 40, Options{NoRecord: true}).press("left", "enter")
	_, top := p.locate("more protocols")
	rows := strings.Split(p.screenText(), "\n")[top+1:]
	isWrong := func(row string) bool { return strings.Contains(row, "wrong on purpose") }
	first := slices.IndexFunc(rows, isWrong)
	wrong := slices.DeleteFunc(slices.Clone(playbook.Listings()), func(l playbook.Listing) bool { return l.Warning == "" })
	if first < 1 || !isWrong(rows[first+len(wrong)-1]) || !strings.Contains(rows[first+len(wrong)], "╰──") {
		t.Errorf("want the %d wrong protocols at the end of the menu, got:\n%s", len(wrong), p.screenText())
	}
}

func TestBrowseDefinesATermAboveTheResults(t *testing.T) {
	const definition = "ballot: A numbered attempt"
	p := startScreen(t, 80, 24, Options{NoRecord: true}).click("Browse").press("/").paste("What is a ballot?").click("enter ok")
	_, definitionRow := p.locate(definition)
	if _, resultRow := p.locate("> First steps"); definitionRow > resultRow {
		t.Errorf("got the definition below the first result:\n%s", p.screenText())
	}

	p.resize(48, 14).expect(definition, "> First steps").press("esc").expectNot(definition)
	p.press("/").paste("vector clock, ballot and quorum").expectValidFrame()
}
