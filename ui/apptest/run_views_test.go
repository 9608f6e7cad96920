package apptest

import (
	"slices"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
)

func TestViewKeysToggle(t *testing.T) {
	p := openSample(t, 80, 24).press("right", "right")
	p.press("v").expect("> Sequence").press("v").expect("ACCEPTORS")
	p.press("L").expect("> Log", "A1 promises 1.P1").press("L").expect("ACCEPTORS")
	p.press("p").expect("ballot 1.P1").press("p").expect("Rounds without a decision").press("p").expect("Quorum arithmetic").press("esc").expect("ACCEPTORS")
	p.press("?", "right").expect("Run or pause", " more ─").press(slices.Repeat([]string{"down"}, 60)...).expect("Type a command").expectNot(" more ─").press("esc").expect("ACCEPTORS")
}

// A letter within a word is not a mark.
func TestProtocolMarksAreExplained(t *testing.T) {
	p := openPreset(t, 120, 40, "abd-register").stepTo(12).press("L", "z", "?", "?")
	p.expect("◆ a quorum has stored … (…) or a newer value")
	openPreset(t, 120, 40, "sloppy-quorum").stepTo(2).press("L", "z", "?", "?").expect("The marks here").expectNot("h … holds")
	openPreset(t, 120, 40, "sloppy-quorum").stepTo(4).press("L", "z", "?", "?").expect("h … holds a hint of … for …")
}

func TestFogShowsOnlyWhatNodeKnows(t *testing.T) {
	for _, size := range testenv.Sample(t, [][2]int{{80, 24}, {120, 40}, {200, 60}}, 3) {
		p := openPreset(t, size[0], size[1], "chosen-but-unknown").stepTo(11)
		p.expect("★ pear").press("f")
		p.expect("Only what A2 knows", "said ", "2.P2")
		p.expectNot("★", "✗ down", "agreement", "P1 starts ballot", "next:", "happen next")
		p.press("left").expect("Only what A2 knows", "A2 is not involved in this step and cannot know about it.").expectNot("2.P2")
		p.press("up").expect("Only what A1 knows", "said ", "pear").press("f").expect("★ pear")
	}
}

func TestFogBlocksHiddenChoices(t *testing.T) {
	p := openPreset(t, 120, 40, "chosen-but-unknown").stepTo(5).press("f", "enter")
	p.expect("The local view hides the choices", "step 5 of").press("d", "u", "c").expect("step 5 of").press("right").expect("step 6 of").press("esc").expect("ACCEPTORS")
}

func TestFogForgetsMessagesAfterCrash(t *testing.T) {
	p := openPreset(t, 120, 40, "promise-lost").stepTo(12)
	p.press("f").expect("Only what A2 knows", "✗ down").expectNot(" said ")
	p.press("left").expect(" said ")
	p.press("right", "tab", "tab", "z").expect("It has forgotten")
}

func TestFogWorksForEveryProtocol(t *testing.T) {
	seen := map[string]bool{}
	for _, set := range samplePresets(t, 40) {
		if seen[set.Script.Head.Protocol] {
			continue
		}
		seen[set.Script.Head.Protocol] = true
		p := start(t, 120, 40, Options{Open: set.Script, Name: set.Name, NoRecord: true, At: session.AtEnd}).press("f")
		for range p.session().Timeline.Cursor().World.System().Nodes() {
			p.press("down").expect("Only what ").expectNot("★")
		}
	}
}

func TestFogComparesIndistinguishableStates(t *testing.T) {
	for _, size := range testenv.Sample(t, [][2]int{{80, 24}, {120, 40}}, 2) {
		p := openPreset(t, size[0], size[1], "chosen-but-unknown").stepTo(7)
		p.clickNode("P2").press("K").pressAndWait("enter").expect("both states side by side")
		p.press("f").expect("this state", "a state that P2 cannot distinguish", "to P2", "the two are indistinguishable", "they differ: f leaves the local view").expectNot("★", "≠")
		p.press("f").expect("pear★").press("B").expect("ACCEPTORS")
		p.press("f").expect("this state").press("right").expect("ACCEPTORS", "step 8 of")
	}
}

func TestDiagramShowsCausesAndVectorClocks(t *testing.T) {
	p := openSample(t, 120, 40).press("right", "right", "right", "right", "2", nextPage, "right", "right", "right")
	p.expect("chosen: pear").press("v", "a").expect("> Sequence · time runs down · causes")
	p.expect("step 7: → 5 before it · ← 0 after it · 1 concurrent with it", "↑ ↓ select another step")
	p.press("up").expect("6 at A1 and 7 at A2 are concurrent: 6 is event 2 at A1, but 7 knows").expectWrapped("7 is event 2 at A2, but 6 knows of only 1 there.")
	p.press("up", "up").expect("4 at P1, then 5 at P1, whose message arrives in 7 at A2, so the first", "could have led to the last.")
	p.press("V").expect("vector clocks", "[2 0 1 0 0 0 0]", "[3 0 1 2 0 0 0]").expectNot("promise 1.P1")
	p.press("enter").expect("step 4 of 9").press("V").expect("(n) = the step that sent it").expectNot("[2 0 1 0 0 0 0]")
	p.press("a").expect("step 4: → 2 before it").press("v").expect("ACCEPTORS").press("v").expect("· causes")
}

func TestDiagramDrawsOperationAsBar(t *testing.T) {
	preset, _ := presets.Find("basic-paxos")
	p := start(t, 120, 40, Options{Open: preset.Script, NoRecord: true}).press("v", "right").expect("1  ┏● propose pear")
	p.press("right").expect("2  ┃├(1)─ Prepare 1.P1")
	p.stepTo(12).expect("12  ┗●◂", "⇒ P1's propose(pear) returns pear").press("right").expect("13   ●◂")
}

func TestDiagramRotatesAndZooms(t *testing.T) {
	p := openSample(t, 120, 40).press("right", "right", "right", "right", "2", nextPage, "right", "right", "right")
	p.press("v", "o").expect("time runs right · (n) = the step that sent it", "◉ >")
	p.press("-").expect("> Sequence · time runs right · 1 step a mark", "● step  ◉ here").expectNot("◉ >")
	p.press("o").expect("time runs down · 1 step a mark").press("-", "-", "-").expect("100 steps a mark")
	p.press("=", "=", "+").expect("time runs down · (n) = the step").press("-", "up", "up", "enter").expect("step 5 of 9")
	p.press("v").expect("ACCEPTORS").press("v").expect("1 step a mark")
}

func TestDiagramOptionsSurviveChange(t *testing.T) {
	openSample(t, 120, 40).press("right", "right", "v", "o", "-", "e", "ctrl+u").submit("acceptors=5").expect("time runs right · 1 step a mark")
}

func TestHistoryListsOperationsAndResponses(t *testing.T) {
	for _, o := range []Options{{}, {Layout: "presenter"}} {
		p := openPresetWith(t, 120, 40, "stale-read", o).press("I").expect("No client has sent a request yet.")
		p.stepTo(1).expect("1– ", "c1's put(lunch, soup) is pending").stepTo(11)
		p.expect("1–3 ", "c1's put(lunch, soup) returns ok", "6–8 ", "9–11 ", "c2's get(lunch) via C returns soup")
		p.press("left").expect("c2's get(lunch) via C is pending").press("I").expect(" B ").expectNot("c1's put(lunch, soup) returns ok")
	}
}

func TestClientOperationsExplainThemselves(t *testing.T) {
	openPreset(t, 80, 24, "stale-read").press("I").stepTo(3).press("?", "?").expect("Each line is a client operation").press("esc", "esc").expectNot("was told")
}

func TestEveryViewHasItsOwnPresenterFormAndAnExplanation(t *testing.T) {
	keyOfFrame := map[string]string{}
	for _, key := range testenv.Sample(t, []string{"esc", "v", "L", "p", "T"}, 2) {
		p := openPreset(t, 120, 40, "chosen-but-unknown").stepTo(7).press(key)
		p.rightClick(5, 12).press("?").expect("help: ", "The marks here").press("esc")
		frame := p.press("P").screenText()
		if other, seen := keyOfFrame[frame]; seen {
			t.Errorf("keys %s and %s give the same presenter frame:\n%s", key, other, frame)
		}
		keyOfFrame[frame] = key
	}
}
