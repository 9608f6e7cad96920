package ui

import (
	"regexp"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"synod/internal/testenv"
	"synod/ui/internal/screen/runscreen"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
)

func TestPaletteHasEveryActionAndPreset(t *testing.T) {
	p := openSample(t, 120, 40).press("ctrl+p")
	p.expect("commands · type to search", "forward", "step forward")
	p.typeText("spacetime").expect("> v      sequence diagram").press("enter")
	p.expectNot("what do you want").expect("space-time · time runs down")
	p.press("ctrl+p").typeText("crsh").expect("> x      crash/restart", "crash or restart a node")
	p.press("backspace", "backspace", "backspace", "backspace").typeText("open prom lost").expect(">        open promise-lost").press("enter")
	p.expect("promise", "step 0")
	names := map[string]bool{}
	for _, c := range p.m.app.paletteCommands() {
		if names[c.Name] {
			t.Errorf("two commands are called %s", c.Name)
		}
		names[c.Name] = true
	}
	for _, b := range runscreen.DefaultKeys() {
		if b.Name() != "" && !names[b.Name()] {
			t.Errorf("%s is not among the commands", b.Name())
		}
		if b.Name() == "" && b.Help().Key != "1-9" {
			t.Errorf("%v has no name", b.Keys())
		}
	}
}

func TestPaletteWorksByMouse(t *testing.T) {
	p := openSample(t, 80, 24).press("ctrl+p").typeText("log")
	_, y := p.locate("L      log")
	p.m.Update(tea.MouseClickMsg{X: 20, Y: y, Button: tea.MouseLeft})
	p.expectNot("what do you want").expect("> log")
	p.press("ctrl+p").m.Update(tea.MouseClickMsg{X: 0, Y: 0, Button: tea.MouseLeft})
	p.expectNot("what do you want")
	p.press("ctrl+p").typeText("qqqq").expect("0 of").press("enter").expect("step 0")
}

func TestTypingInPaletteSelectsBestMatch(t *testing.T) {
	p := openSample(t, 80, 24).press("ctrl+p").typeText("o").press("down", "down", "down").typeText("pen duel")
	p.expect(">        open duelling-proposers")
	at := p.m.View().Cursor
	if at == nil {
		t.Fatal("there is no cursor")
	}
	line := []rune(strings.Split(p.screenText(), "\n")[at.Y])
	if before := string(line[:at.X]); !strings.HasSuffix(before, "> open duel") {
		t.Errorf("text before the cursor = %q, want it to end in the input", before)
	}
}

func TestPaletteOpensPresetFromList(t *testing.T) {
	p := start(t, 80, 24, Options{NoRecord: true}).press("ctrl+p").typeText("open duel").press("enter")
	p.expect("step 0 of")
}

func TestPaletteRanksCloserMatchesFirst(t *testing.T) {
	all := []keymap.Command{{Name: "space-time"}, {Name: "page up"}, {Name: "mark"}, {Name: "a", Help: "time and again"}, {Name: "start"}}
	for typed, want := range map[string]string{
		"time": "space-time a", "mar": "mark", "st": "start space-time", "pu": "page up", "": "space-time page up mark a start", "again time": "a",
	} {
		var got []string
		for _, c := range overlay.FilterCommands(all, typed) {
			got = append(got, c.Name)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%q matches %q, want %q", typed, got, want)
		}
	}
}

func TestEveryPaletteCommandRuns(t *testing.T) {
	p := openSample(t, 100, 30)
	for i, c := range testenv.Sample(t, p.m.app.paletteCommands(), 10) {
		switch {
		case strings.HasPrefix(c.Name, "open ") && i%9 > 0: // these all work alike
			continue
		case c.Name == "leave" || c.Name == "quit" || c.Name == "suspend" || c.Name == "check" || c.Name == "know" || c.Name == "commands":
			continue
		}
		p := openSample(t, 100, 30).press("right", "right", "ctrl+p")
		p.typeText(c.Name)
		one := regexp.MustCompile(`> .{0,8} ` + regexp.QuoteMeta(c.Name) + `( |$)`)
		for n := 0; n < 30 && !one.MatchString(p.screenText()); n++ {
			p.press("down")
		}
		p.expect(c.Name).press("enter").expectNot("commands · type to search")
		p.press("esc", "esc", "esc")
		if strings.TrimSpace(p.screenText()) == "" {
			t.Errorf("%s leaves an empty screen", c.Name)
		}
	}
}

func TestPaletteFindsCommandsBySynonym(t *testing.T) {
	for words, name := range map[string]string{"kill": "crash/restart", "undo": "take back", "lose message": "drop", "bad network": "drop", "partition": "cut/heal", "save": "record", "quit": "quit", "why": "rule", "bug": "check"} {
		if fits := overlay.FilterCommands(openPreset(t, 80, 24, "basic-paxos").m.app.paletteCommands(), words); len(fits) == 0 || fits[0].Name != name {
			t.Errorf("%q finds %v, want %s first", words, fits[:min(3, len(fits))], name)
		}
	}
	for name := range keymap.Synonyms {
		if runscreen.DefaultKeys().Find(name) == nil {
			t.Errorf("Synonyms has %q, which is not an action", name)
		}
	}
}

func TestHelpCanBeFiltered(t *testing.T) {
	p := openSample(t, 80, 24).press("?").expect("/ find a key")
	p.press("/").typeText("branch").expect("to the branch before, after").expectNot("send a client request")
	p.press("enter").expect("keys with 'branch'").press("esc").expectNot("to the branch before")
	p.press("?", "/").typeText("zzz").expect("No key matches that.").press("esc").expect("send a client request")
}

func TestGlossaryFindsTermsOfCurrentLabels(t *testing.T) {
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{NoRecord: true})
	p.press("E").expect("glossary · type to search", "> node", "Paxos")
	p.press("p", "r", "o", "m", "i", "s", "e", "d").expect("> promised", "The highest ballot that the acceptor has promised", "Paxos Made Simple")
	p.expect("Promise  ").press("esc").expectNot("type to find")
	p.press("E").press("z", "z", "z").expect(" 0 of ").press("enter").expectNot("type to find")
	p.press("t", "E").press("n", "e", "x", "t", "B", "a", "l").expect("nextBal").press("esc")
	p.press("P", "E").expect("glossary · type to search").press("esc")
	start(t, 80, 24, Options{NoRecord: true}).press("E").press("h", "i", "n", "t").expect("> hint", "that a node keeps for another node")
}

func TestGlossaryDefinesBasicTermsFirstAndOnce(t *testing.T) {
	all := Glossary()
	basicTerms := []string{
		"node", "client", "replica", "crash", "partition", "majority", "quorum", "consensus", "Paxos", "proposer", "acceptor",
		"ballot", "chosen", "quorum store", "stale read", "version vector", "sibling", "Multi-Paxos", "Raft", "invariant", "model checker",
	}
	for _, term := range basicTerms {
		var places []int
		for i, m := range all {
			if m.Word == term && (m.Kind == "" || m.Kind == "role") {
				places = append(places, i)
			}
		}
		if len(places) != 1 || places[0] > 25 {
			t.Errorf("%s is defined at %v, want once among the first 25 entries", term, places)
		}
	}
}

func TestGlossaryRanksExactMatchFirst(t *testing.T) {
	if got := MeaningsOf(Glossary(), "Quorum"); got[0].Word != "quorum" {
		t.Errorf("first match = %+v, want quorum", got[0])
	}
}
