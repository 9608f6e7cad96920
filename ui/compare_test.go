package ui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/run"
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
	for _, size := range [][2]int{{80, 24}, {120, 40}, {200, 60}} {
		p := openPreset(t, size[0], size[1], "promise-lost").stepTo(11).press("B")
		p.expect("beside +persist-promise").press("enter")
		p.expect("this run · A promise lost in a crash", "other run · same steps, +persist-promise", "No difference so far")
		p.expect("≠║[apple]").expectNot("≠apple]") // only the promise bound differs
		p.press("right").expect("Is an invariant violated?", "A2 had", "All invariants").press("left").expect("No difference so far")
		p.press("right", "right", "right", "right", "right").expect("agreement: pear is", "All invariants", "★ apple")
		p.press("z").expect("step 12, crash A2. This run: A2 crashes and forgets", "✗ violated in this run only: agreement")
		p.press("z", "B").expect("cluster").expectNot("Is an invariant violated?")
	}
}

func TestCompareMarksStepWithoutCounterpart(t *testing.T) {
	p := openPreset(t, 120, 40, "promise-lost").compareWith("acceptors=5")
	p.expect("They differ from the start: in the other run only: A4 A5").press("B")
	p.compareWith("+persist-promise").stepTo(16).press(":").submit("deliver A2>P1 accepted 1.P1")
	p.expect("other run · same steps, +persist-promise · waiting").press("z").expect("Nothing: no accepted 1.P1 from A2 to P1 is in flight.")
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
	p.expect("No difference so far").press("left", "left")
}

// Two protocols that meet the same faults move from one fault to the next, whichever leads.
func TestCompareProtocolsStepsBySharedMoments(t *testing.T) {
	for _, names := range [][2]string{{"raft-old-entry", "paxos-old-entry"}, {"paxos-old-entry", "raft-old-entry"}} {
		for _, size := range testenv.Sample(t, [][2]int{{80, 24}, {100, 30}, {120, 40}, {160, 45}}, 2) {
			p := openPresetWith(t, size[0], size[1], names[0], Options{Layout: "presenter"}).compareWith(names[1])
			if size[0] > 100 {
				p.pressUntil("+", "ready for: crash S1")
			}
			p.pressUntil("right", "moment 2 of 3").expect("Is b decided?").press("+").expectNot("moment 3")
			p.pressUntil("right", "With what?").expect("moment 3 of 3", "b is chosen").press("left").expect("moment 2 of 3")
		}
	}
	p := openPresetWith(t, 120, 40, "isr-one-slow", Options{Layout: "presenter"}).compareWith("majority-one-slow").pressUntil("right", "moment 2 of")
	p.expect("Has the request for tea been answered?", "in sync: S1 S2 S3", "c1 learns that tea is committed")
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
		openPreset(t, 200, 60, "promise-lost").compareWith(words).expect(said).press("esc").expect("cluster")
	}
}

func TestCompareZoomListsAllDifferences(t *testing.T) {
	p := openPreset(t, 80, 24, "promise-lost").stepTo(16).press("B", "enter").expect("z lists the differences")
	p.press("z").expect("in flight in this", "A2▸P1 accepted 1.P1 pear, A2▸L1 accepted").press("z", "B").expect("cluster")
}

func TestCompareFromOptions(t *testing.T) {
	other, _ := presets.Find("naive-paxos-right")
	one, _ := presets.Find("naive-paxos")
	p := start(t, 120, 40, Options{Open: one.Script, Name: "naive-paxos", NoRecord: true, Beside: &Beside{Words: "naive-paxos-right", Open: other.Script}})
	p.expect("this run · "+one.Script.Head.Title, "other run · "+other.Script.Head.Title)
	if _, err := New(Options{Open: one.Script, NoRecord: true, Beside: &Beside{Words: "-x"}}); err == nil || !strings.Contains(err.Error(), "'x'") {
		t.Errorf("comparing with an unknown rule: got error %v, want one that names 'x'", err)
	}
}

func TestScenarioDoesNotDifferFromItself(t *testing.T) {
	for _, preset := range samplePresets(t, 10) {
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
	for _, p := range samplePresets(t, 8) {
		twin := p.Script.Head.Twin
		if twin == "" {
			continue
		}
		s, err := run.Open(p.Script, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		if got := s.Guess(""); got != twin {
			t.Errorf("%s: suggested %s, want %s", p.Name, got, twin)
		}
		if _, err := s.Beside(twin, presets.Protocols()); err != nil {
			t.Errorf("%s: %s: %v", p.Name, twin, err)
		}
	}
}

func TestCompareRejectsProtocolWithOtherNodes(t *testing.T) {
	openPreset(t, 200, 60, "basic-paxos").stepTo(2).compareWith("protocol=raft").expect("raft has c1 S1 S2 S3", "none of P1 P2 A1 A2 A3 L1", "can be compared with this one: raft-basic")
}

func TestComparedPicturesShareTheirAxis(t *testing.T) {
	p := openPreset(t, 120, 40, "promise-lost").compareWith("+persist-promise").repeat(14, "right")
	p.expect("│ ║≠pear≠", "│░░░░░░░░░≠█[apple]")
}

func TestCompareFromPlaylist(t *testing.T) {
	a, _ := presets.Find("raft-old-entry")
	b, _ := presets.Find("paxos-old-entry")
	two := Scene{Name: a.Name, Script: a.Script, Beside: &Beside{Words: b.Name, Open: b.Script}}
	p := start(t, 120, 40, Options{Open: a.Script, Name: a.Name, NoRecord: true, Playlist: []Scene{two, {Name: b.Name, Script: b.Script}, two}})
	p.expect("other run · ").press(")").expectNot("other run · ").press(")").expect("other run · ")
}

func TestCompareIgnoresClicksOnNodesOfSecondRunOnly(t *testing.T) {
	for _, button := range []tea.MouseButton{tea.MouseLeft, tea.MouseRight} {
		p := openPreset(t, 120, 40, "basic-paxos").compareWith("raft-basic")
		x, y := p.locateNode("S1")
		p.m.Update(tea.MouseClickMsg{X: x, Y: y, Button: button})
		p.press("esc", "esc").expect("cluster").expectNot("S1")
	}
}
