package apptest

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
)

// tableDivider matches the line between two replicas of a store's table.
var tableDivider = regexp.MustCompile(`─{12,}┤`)

// listStoreLayouts steps through a script, and returns the layouts of its store each time that they change.
func (p *program) listStoreLayouts() (layouts []string) {
	for range 3 * len(p.session().Script.Entries) {
		switch screen := p.screenText(); {
		case strings.Contains(screen, " as coordinator"):
			layouts = append(layouts, "roles")
		case tableDivider.MatchString(screen) && !strings.Contains(screen, "History"):
			layouts = append(layouts, "table")
		}
		p.press("right")
	}
	return slices.Compact(layouts)
}

func TestQuestionDoesNotChangeTheLayoutOfAStore(t *testing.T) {
	const script = "synod: 1\nprotocol: quorum\nparams: {nodes: 5, n: 5, r: 3, w: 3}\n---\n" +
		"call c1 put hat red via dev2\n> The put is on its way.\n? Who stores red first?\n+ the coordinator\n"
	for answers, want := range map[int]string{1: "roles", 6: "table"} {
		text := script
		for i := range answers {
			text += "- " + strconv.Itoa(i) + " of the other replicas, which the client has chosen beforehand by their load\n"
		}
		file := filepath.Join(t.TempDir(), "question.synod")
		if err := os.WriteFile(file, []byte(text+"deliver c1>dev2\ndeliver dev2>dev1\n"), 0o600); err != nil {
			t.Fatal(err)
		}

		if got := openFile(t, 80, 24, file, Options{}).listStoreLayouts(); !slices.Equal(got, []string{want}) {
			t.Errorf("with %d wrong answers: got the layouts %v, want only %s", answers, got, want)
		}
	}
}

func TestBuiltInStoreKeepsOneLayout(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	var names []string
	for _, preset := range presets.Cards() {
		if preset.Script.Head.Protocol == "quorum" {
			names = append(names, preset.Name)
		}
	}

	for _, name := range append(names, "five-split-store") {
		for _, size := range [][2]int{{80, 24}, {100, 30}} {
			p := openPreset(t, size[0], size[1], name)
			if nodes := len(p.session().Timeline.Start().State().System().Hosts()); nodes < 5 {
				continue
			}
			if got := p.listStoreLayouts(); len(got) > 1 {
				t.Errorf("%s at %v: got the layouts %v, want one", name, size, got)
			}
		}
	}
}

func TestCoordinatorKeepsItsCardWhileAMessageIsPicked(t *testing.T) {
	p := openPreset(t, 80, 24, "five-split-store").pressUntil("right", "answered ok")
	p.press("d").expect("Drop which message?", "A as coordinator", "acks ●●● A B C")
}
