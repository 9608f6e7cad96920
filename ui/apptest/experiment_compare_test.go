package apptest

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session"
	"synod/ui/tui"
)

// Typing or pasting replaces the suggestion; an editing key keeps it.
func TestComparePromptSuggestsTheTwin(t *testing.T) {
	p := openPreset(t, 120, 40, "basic-paxos").stepTo(3).press("B").expect("beside raft-basic")
	p.press("enter").expect("other run · Raft: an election and an entry").press("B")
	p.press("B").submit("log-basic").expect("other run · A log with a stable leader")
	p = openPreset(t, 120, 40, "basic-paxos").press("B", "backspace", "x").expect("beside raft-basix").press("esc", "B")
	p.m.Update(tea.PasteMsg{Content: "promise-lost"})
	p.expect("beside promise-lost").expectNot("raft-basic")
}

func TestCompareRuleOnAndOff(t *testing.T) {
	for _, size := range testenv.Sample(t, [][2]int{{80, 24}, {120, 40}, {200, 60}}, 3) {
		p := openPresetWith(t, size[0], size[1], "promise-lost", Options{}).stepTo(11).press("B")
		p.expect("beside +persist-promise").press("enter")
		p.expect("no difference so far · other run · same steps, +persist-promise").expectNot("≠", "this run · ")
		p.press("F", "right").expect("Is an invariant violated?", "A2 had", "All invariants")
		if size[0] != 120 {
			p.expect("≠ promised –", "≠ promised 2.P2")
		} else { // the cards have one line, so their labels are in the heading
			p.expect("promised accepted", "≠ –      –", "≠ 2.P2   –")
		}
		p.expect("A2 crashes and forgets", "Its disk keeps its promise").press("left").expect("no difference so far")
		p.press("right", "right", "right", "right", "right").expect("agreement: pear is", "All invariants", "★ chosen: apple")
		p.press("z").expect("step 12, crash A2. This run: A2 crashes and forgets", "✗ violated in this run only: agreement")
		p.press("z", "B").expect("ACCEPTORS").expectNot("Is an invariant violated?")
	}
}

func TestCompareMarksStepWithoutCounterpart(t *testing.T) {
	p := openPreset(t, 120, 40, "promise-lost").compareWith("acceptors=5")
	p.expect("A4", "A5").press("B")
	p.compareWith("+persist-promise").stepTo(16).press(":").submit("deliver A2>P1 accepted 1.P1")
	p.expect("other run · same steps, +persist-promise · waiting").press("z").expect("This step does not happen here.")
}

func TestCompareSkipsLogLayout(t *testing.T) {
	p := openPreset(t, 120, 40, "promise-lost").press("B", "enter", "P").expect("Presenter layout, for a clicker. P: back.")
	p.press("P").expect("P: presenter layout.", "other run · same steps").press("P", "P", "B", "P", "P").expect("Log layout.")
}

func TestCompareProtocolsOmitsFieldDifferences(t *testing.T) {
	p := openPreset(t, 120, 40, "raft-old-entry").compareWith("paxos-old-entry")
	p.expect("The protocols differ: Raft and Multi-Paxos.").expectNot("≠ –")
}

func TestCompareBranchesShowsWhereTheyDiverge(t *testing.T) {
	p := openPreset(t, 120, 40, "duelling-proposers").stepTo(3).press("left", "left", "down", "enter", "enter", "enter", "enter")
	p.expect("branch b").press("B").expect("beside pmmc-ping-pong").submit("a")
	p.expect("other run · branch a").press("z").expect("step 2: this run takes ", "; the other run, ")
	p.expect("The run has ended.").press("z") // a has only three steps
	for range 4 {
		p.press("left")
	}
	p.expect("no difference so far").press("left", "left")
}

// Two protocols that meet the same faults move from one fault to the next, whichever leads.
func TestCompareProtocolsStepsBySharedMoments(t *testing.T) {
	for _, names := range [][2]string{{"raft-old-entry", "paxos-old-entry"}, {"paxos-old-entry", "raft-old-entry"}} {
		for _, size := range testenv.Sample(t, [][2]int{{80, 24}, {100, 30}, {120, 40}, {160, 45}}, 4) {
			p := openPresetWith(t, size[0], size[1], names[0], Options{Layout: "presenter"}).compareWith(names[1])
			if size[0] > 100 {
				p.pressUntil("+", "ready for: crash S1")
			}
			p.pressUntil("right", "moment 2 of 3").expect("Is b decided?").press("+").expectNot("moment 3")
			p.pressUntil("right", "With what?").expect("moment 3 of 3", "b is chosen").press("left").expect("moment 2 of 3")
		}
	}
	p := openPresetWith(t, 120, 40, "isr-one-slow", Options{Layout: "presenter"}).compareWith("majority-one-slow").pressUntil("right", "moment 2 of")
	p.expect("Has the request for tea been answered?", "ISR S1 S2 S3", "c1 learns that tea is committed")
}

func TestCompareRejectsBadInput(t *testing.T) {
	for words, said := range map[string]string{
		"nonsense":          "'nonsense' is not a branch, a scenario or a change",
		"-nonsense":         "has no rule 'nonsense' that can be switched off",
		"network=wet":       "unknown network 'wet'; expected",
		"protocol=nonsense": "unknown protocol 'nonsense'; expected",
		"acceptors=lots":    "parameter 'acceptors'",
		"":                  "'' is not a branch",
		"-persist-promise":  "persist-promise is already off",
	} {
		openPreset(t, 200, 60, "promise-lost").compareWith(words).expect(said).press("esc").expect("ACCEPTORS")
	}
}

func TestCompareZoomListsAllDifferences(t *testing.T) {
	p := openPreset(t, 80, 24, "promise-lost").stepTo(16).press("B", "enter").expect("z lists the differences")
	p.press("z").expect("in flight in this", "A2▸P1 accepted 1.P1 pear, A2▸L1 accepted").press("z", "B").expect("ACCEPTORS")
}

func TestCompareFromOptions(t *testing.T) {
	other, _ := presets.Find("naive-paxos-right")
	one, _ := presets.Find("naive-paxos")
	p := start(t, 120, 40, Options{Open: one.Script, Name: "naive-paxos", NoRecord: true, Beside: &tui.Beside{Words: "naive-paxos-right", Open: other.Script}})
	p.expect("this run · "+one.Script.Head.Title, "other run · "+other.Script.Head.Title)
	if _, err := New(Options{Open: one.Script, NoRecord: true, Beside: &tui.Beside{Words: "-x"}}); err == nil || !strings.Contains(err.Error(), "'x'") {
		t.Errorf("comparing with an unknown rule: got error %v, want one that names 'x'", err)
	}
}

func TestScenarioDoesNotDifferFromItself(t *testing.T) {
	for _, preset := range samplePresets(t, 40) {
		w, err := preset.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		player := script.NewPlayer(preset.Script, w)
		for _, more := player.Next(); more; _, more = player.Next() {
		}
		ps := timeline.Shadow(player.Timeline().Start(), w)
		for _, b := range player.Timeline().Branches() {
			if beat := ps.At(b.Tip()); beat.First != nil || beat.Missed != nil || beat.Right.World.Fingerprint() != b.Tip().World.Fingerprint() {
				t.Errorf("%s, branch %s: the same steps in the same cluster give another run", preset.Name, b.Name)
			}
		}
	}
}

func TestEveryTwinCanBeCompared(t *testing.T) {
	for _, p := range samplePresets(t, 48) {
		twin := p.Script.Head.Twin
		if twin == "" {
			continue
		}
		s, err := session.Open(p.Script, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		if got := s.Inquiry.SuggestSecond(""); got != twin {
			t.Errorf("%s: suggested %s, want %s", p.Name, got, twin)
		}
		second, err := s.Inquiry.OpenNamed(twin, presets.Protocols())
		if err != nil {
			t.Fatalf("%s: %s: %v", p.Name, twin, err)
		}
		screen := openPresetWith(t, 80, 24, p.Name, Options{Layout: "presenter"}).compareWith(twin)
		screen.clickThrough()
		screen.expect("this run · ", "other run · ").expectValidFrame()
		if got := screen.m.app.RunScreen.Pairing().Right.Step; second.Points != nil && got != len(second.Points)-1 {
			t.Errorf("%s: the clicker left %s at step %d, want its last, %d", p.Name, twin, got, len(second.Points)-1)
		}
		screen.resize(48, 14).expectValidFrame()
	}
}

func TestCompareRejectsProtocolWithOtherNodes(t *testing.T) {
	openPreset(t, 200, 60, "basic-paxos").stepTo(2).compareWith("protocol=raft").expect("raft has c1 S1 S2 S3", "none of P1 P2 A1 A2 A3 L1", "can be compared with this one: raft-basic")
}

func TestCompareFromPlaylist(t *testing.T) {
	a, _ := presets.Find("raft-old-entry")
	b, _ := presets.Find("paxos-old-entry")
	two := tui.Scene{Name: a.Name, Script: a.Script, Beside: &tui.Beside{Words: b.Name, Open: b.Script}}
	p := start(t, 120, 40, Options{Open: a.Script, Name: a.Name, NoRecord: true, Playlist: []tui.Scene{two, {Name: b.Name, Script: b.Script}, two}})
	p.expect("other run · ").press(")").expectNot("other run · ").press(")").expect("other run · ")
}

func TestCompareIgnoresClicksOnNodesOfSecondRunOnly(t *testing.T) {
	for _, button := range []tea.MouseButton{tea.MouseLeft, tea.MouseRight} {
		p := openPreset(t, 120, 40, "basic-paxos").compareWith("raft-basic")
		x, y := p.locateNode("S1")
		p.m.Update(tea.MouseClickMsg{X: x, Y: y, Button: button})
		p.press("esc", "esc").expect("ACCEPTORS").expectNot("S1")
	}
}

// clickThrough presses page down until the screen stops changing, and returns the text of each screen
// with its spacing and bars removed.
func (p *program) clickThrough() (screens []string) {
	for range 200 {
		text := strings.Join(strings.Fields(strings.ReplaceAll(p.screenText(), "│", " ")), " ")
		if len(screens) > 0 && text == screens[len(screens)-1] {
			break
		}
		screens = append(screens, text)
		p.press("pgdown")
	}
	return screens
}

func TestClickerNarratesEveryStepOfBothRuns(t *testing.T) {
	for _, pair := range [][2]string{{"promise-lost", "+persist-promise"}, {"raft-old-entry", "paxos-old-entry"}, {"paxos-old-entry", "raft-old-entry"}} {
		p := openPresetWith(t, 80, 24, pair[0], Options{Layout: "presenter"}).compareWith(pair[1])
		screens := p.clickThrough()
		for _, name := range pair {
			preset, ok := presets.Find(name)
			if !ok {
				continue
			}
			story, _ := session.StoryOf(preset.Script)
			var want []string
			for _, at := range story.Line[1:] {
				want = append(want, fmt.Sprint(at.Step, " ", strings.Fields(narrate.Tell(at).Did)[0]))
			}
			for _, e := range preset.Script.Entries {
				if e.Kind == script.Narrate || e.Kind == script.Ask {
					want = append(want, strings.Join(strings.Fields(e.Text)[:6], " "))
				}
			}
			for _, text := range want {
				if !slices.ContainsFunc(screens, func(s string) bool { return strings.Contains(s, text) }) {
					t.Errorf("%s beside %s: no screen has %q", pair[0], pair[1], text)
				}
			}
		}
	}
}

func TestComparisonLabelsEachAnswerAboveItsNetwork(t *testing.T) {
	p := openPresetWith(t, 80, 24, "raft-old-entry", Options{Layout: "presenter"}).compareWith("paxos-old-entry")
	p.expect("There are five servers.", "Five servers, with an acceptor each.")
	screens := p.clickThrough()
	want := regexp.MustCompile(`With what\?.* Raft .*answer: c .*♛S2 [^♛]*x=c t3.* Paxos .*answer: b .*♛S2 [^♛]*x=b 5\.S2`)
	if last := screens[len(screens)-1]; !want.MatchString(last) {
		t.Errorf("got the last screen\n%s\nwant it to match %s", p.screenText(), want)
	}
	if name := regexp.MustCompile(`\bA\d\b`).FindString(strings.Join(screens, " ")); name != "" {
		t.Errorf("the text names %s, want only the servers of the picture", name)
	}
}

func TestClickerGoesBackThroughTheStepsOfBothRuns(t *testing.T) {
	p := openPresetWith(t, 80, 24, "paxos-old-entry", Options{Layout: "presenter"}).compareWith("raft-old-entry")
	p.clickThrough()
	steps := func() [2]int {
		return [2]int{p.m.app.CurrentRun().Timeline.Cursor().Step, p.m.app.RunScreen.Pairing().Right.Step}
	}
	for from := steps(); from != [2]int{}; from = steps() {
		p.press("pgup")
		if to := steps(); to == from || from[0]-to[0] > 1 || from[1]-to[1] > 1 {
			t.Fatalf("page up went from the steps %v to %v, want one step back", from, to)
		}
	}
}

func TestCoverHidesTheStepOfBothRuns(t *testing.T) {
	p := openPresetWith(t, 80, 24, "promise-lost", Options{Layout: "presenter"}).stepTo(11).compareWith("+persist-promise")
	p.press("C", "right").expectNot("A2 crashes").expectNot("forgot its promise").press("b", "b").expect("A2 crashes and forgets", "Its disk keeps", "forgot its promise")
}

func TestScenarioTextUsesTheNamesOfThePicture(t *testing.T) {
	testenv.NeedLong(t, "it reads every scenario")

	for _, p := range allPresets() {
		w, err := p.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range p.Script.Entries {
			if e.Kind != script.Narrate && e.Kind != script.Ask && e.Kind != script.Chapter {
				continue
			}
			text := e.Text + " " + e.Because
			for _, a := range e.Answers {
				text += " " + a.Text + " " + a.Because
			}
			if want := narrate.WithDisplayNames(w.System(), text); want != w.System().Protocol().Named(text) {
				t.Errorf("%s:%d: got %q, want %q", p.Name, e.Line, text, want)
			}
		}
	}
}

func TestAddressOfOfferedComparisonOpensBothRuns(t *testing.T) {
	lost, _ := presets.Find("promise-lost")
	p := start(t, 120, 40, Options{NoRecord: true, Offer: []tui.Scene{{Name: lost.Name, Script: lost.Script, Beside: &tui.Beside{Words: "+persist-promise"}}}})
	if err := p.m.Visit("promise-lost@12"); err != nil {
		t.Fatal(err)
	}
	p.resize(120, 40).expect("other run · same steps, +persist-promise", "step 12 of 16")
}
