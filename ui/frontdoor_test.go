package ui

import (
	"slices"
	"strings"
	"testing"

	"synod/ui/internal/course/catalog"
	"synod/ui/internal/playback/playbook"
)

func TestBrowseStartsWithADozenScenarios(t *testing.T) {
	p := startScreen(t, 120, 60, Options{NoRecord: true}).click("Browse").expect(catalog.StartGroup)
	scenarios := catalog.BrowseOrder()
	for _, scenario := range scenarios[:12] {
		if group := catalog.BrowseGroup(scenario); group != catalog.StartGroup {
			t.Errorf("%s is listed under %q, want %q", scenario.Name, group, catalog.StartGroup)
		}
		p.expect("> " + scenario.Name).press("down")
	}
	if next := scenarios[12]; catalog.BrowseGroup(next) == catalog.StartGroup {
		t.Errorf("%s is a thirteenth scenario under %q", next.Name, catalog.StartGroup)
	}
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
