package apptest

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"synod/internal/testenv"
	"synod/ui/internal/widget/keymap"
)

var selectedMenuRow = regexp.MustCompile(`│ *▸ [^│]*`)

func (p *program) menuSelection() string { return selectedMenuRow.FindString(p.screenText()) }

// selectInMenu opens the menu and finds a row with the arrow keys alone.
func (p *program) selectInMenu(title string) *program {
	p.t.Helper()
	p.press("?")
	for range 8 {
		for last := ""; ; p.press("down") {
			_, row, _ := p.m.Heard()
			if strings.Contains(row, title) {
				return p
			}
			if row == last {
				break
			}
			last = row
		}
		p.press("right")
	}
	p.t.Fatalf("no row %q in the menu:\n%s", title, p.screenText())
	return p
}

func TestMenuNeedsOnlyArrowsAndEnter(t *testing.T) {
	p := openPreset(t, 80, 24, "basic-paxos").stepTo(3)
	p.selectInMenu("Heal all").expect("no link is cut").press("esc")
	p.selectInMenu("Partition the network").expect("Split the nodes").press("enter", "enter")
	p.selectInMenu("Heal all").expectNot("no link is cut").press("esc")
	p.selectInMenu("Faster").expect("speed 1×").press("enter")
	p.selectInMenu("Faster").expect("speed 2×").press("esc")
	p.selectInMenu("History").press("enter").expectNot("ACCEPTORS")
	p.selectInMenu("Save").press("enter").expect(".synod").press("esc")
	p.selectInMenu("Export a GIF").press("enter", "enter").expect(".png")
}

func TestMenuRunsEveryAction(t *testing.T) {
	for _, c := range testenv.Sample(t, openSample(t, 80, 24).keys().Commands(), 30) {
		p := openSample(t, 80, 24).press("right", "right")
		p.m.View()
		state := p.m.app.RunScreen.MenuState()
		if slices.Contains(append(state.Hidden, "help", "commands"), c.Action) {
			continue
		}
		if slices.Contains(state.Unlisted, c.Action) {
			p.press("?", "/").paste(c.Name).expect(" " + c.Name).press("enter").expectNot("enter do it").expectValidFrame()
			continue
		}
		p.selectInMenu(c.Key + " " + c.Name).expect(c.Name).press("enter").expectNot("enter do it").expectValidFrame()
	}
}

func TestMenuRunsActionByItsKey(t *testing.T) {
	p := openSample(t, 80, 24).press("?", "right", "left").expect("Run or pause")
	p.press(">").expectNot("enter do it").expect("speed 2×", "step 0")
}

func TestMenuSearchFindsEverydayWords(t *testing.T) {
	p := openPreset(t, 80, 24, "basic-paxos")
	for query, want := range map[string]string{
		"kill": "Crash", "revive": "Crash", "crsh": "Crash", "kill a node": "Crash", "propose": "request", "write": "request", "read": "request",
		"speed": "Slower", "lose message": "Drop", "bad network": "Drop", "partition": "Partition", "save": "Save", "quit": "Quit",
		"undo": "Undo", "trim": "Trim", "note": "a note", "export": "Export",
		"cut link": "one link", "add server": "request", "why": "algorithm", "bug": "Model-check", "history": "History", "gif": "Export", "fog": "local view", "open prom lost": "promise-lost",
	} {
		if got := p.press("?", "/", "down").typeText(query).menuSelection(); !strings.Contains(got, want) {
			t.Errorf("%q selects %q, want %q", query, got, want)
		}
		p.press("esc")
	}
	p.press("ctrl+p").typeText("qqqq").expect("Nothing matches").press("enter", "esc").expect("step 0")
}

func TestMenuSearchOpensLessonsAndNamesCommands(t *testing.T) {
	p := openPreset(t, 80, 24, "basic-paxos").press("?", "/").paste("grade homework")
	p.press("enter").expect("In a shell, type synod grade.")
	p.press("?", "/").paste("L3").expect("Lesson L3: ").press("esc")
	p.press("?", "/").paste("why does Paxos livelock").press("enter")
	if got := p.m.app.CurrentRun().Name; got != "duelling-proposers" {
		t.Errorf("opened %s, want duelling-proposers", got)
	}
}

func TestMenuWorksByMouse(t *testing.T) {
	p := openSample(t, 80, 24).press("?").click("Menu").click("Faults").click("Random loss").expect("loss 5%")
	p.press("?").expect("enter do it").send(tea.MouseClickMsg{Button: tea.MouseLeft})
	p.expectNot("enter do it")
}

func TestMenuOpensScenarioFromEveryScreen(t *testing.T) {
	testenv.NeedLong(t, "it searches all scenarios from every screen")

	for name, p := range openKeyedScreens(t) {
		p.press("?").expect("Basics").press("/").typeText("open duelling-p")
		x, y := p.locate("open duelling-p")
		if at := p.m.View().Cursor; at == nil || at.X != x+len("open duelling-p") || at.Y != y {
			t.Errorf("%s: cursor = %v, want it after the query", name, at)
		}
		p.press("enter").expectNot("enter do it")
		if got := p.m.app.CurrentRun().Name; got != "duelling-proposers" {
			t.Errorf("%s: opened %s, want duelling-proposers", name, got)
		}
	}
}

func TestMenuStartsWithActionsOfCurrentMode(t *testing.T) {
	for keys, want := range map[string]string{"": "Run or pause", "ctrl+e": "Trim: start here", "B enter": "both runs", "f": "Close", "P": "Clicker"} {
		p := openPreset(t, 80, 24, "promise-lost").press(strings.Fields(keys)...).press("?")
		if got := p.menuSelection(); !strings.Contains(got, want) {
			t.Errorf("after %q the menu selects %q, want %q", keys, got, want)
		}
	}
}

func TestKeyBarEntriesKeepTheirPlaces(t *testing.T) {
	p := start(t, 80, 24, clusterOptions(t, "paxos", Options{}))
	const keys = "←→ step  x crash  d drop  c partition  n request  y why "
	want, _ := p.locate(keys)
	for _, key := range []string{"space", "right", "right", "down", "space"} {
		if got, _ := p.press(key).locate(keys); got != want {
			t.Errorf("after %s the keys start in column %d, want %d", key, got, want)
		}
	}
}

func TestEscapeReturnsFromEveryViewAndMode(t *testing.T) {
	want := openPreset(t, 80, 24, "basic-paxos").stepTo(3).press("esc").screenText()
	for _, key := range testenv.Sample(t, strings.Fields("tab F v L p z T I f P C Q"), 4) {
		p := openPreset(t, 80, 24, "basic-paxos").stepTo(2).press(key, "esc")
		if p.session().Lesson.Quizzing {
			t.Fatalf("after %s and esc, steps are still predicted", key)
		}
		if got := p.stepTo(3).press("?", "esc").screenText(); got != want {
			t.Errorf("after %s and esc got\n%s\nwant\n%s", key, got, want)
		}
	}
}

func TestDefaultClusterListsAtMost60Entries(t *testing.T) {
	for _, protocol := range []string{"paxos", "quorum", "multi-paxos", "raft"} {
		p := start(t, 80, 24, clusterOptions(t, protocol, Options{}))
		state := p.m.app.RunScreen.MenuState()
		listed := slices.DeleteFunc(p.keys().Commands(), func(c keymap.Command) bool {
			return slices.Contains(state.Hidden, c.Action) || slices.Contains(state.Unlisted, c.Action)
		})
		if len(listed) > 60 {
			t.Errorf("%s lists %d entries, want at most 60", protocol, len(listed))
		}
	}
}

func TestMenuSearchFindsUnlistedEntries(t *testing.T) {
	p := start(t, 80, 24, clusterOptions(t, "paxos", Options{}))
	p.press("?").click("Faults").expect("Cut or heal one link").expectNot("– Cut or heal")
	p.expectNot("Check").click("Run").pressUntil("down", "Model-check from here").expectNot("Check liveness")
	p.press("/").paste("liveness").expect("Check liveness")
	p.press("esc", "?").click("View").expectNot("Diagram: rotate", " more ")
	p.press("esc", "v", "?").click("View").pressUntil("down", "Diagram: rotate")
}
