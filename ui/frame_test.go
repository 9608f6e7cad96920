package ui

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
)

func TestTabGoesThroughTheViews(t *testing.T) {
	p := openPreset(t, 80, 24, "half-accepted").stepTo(6)
	first := p.expect("tab history").screenText()
	p.press("tab").expect("ballot 1.P1", "History. esc goes back.", "tab sequence").expectNot("ACCEPTORS")
	p.press("tab").expect("> Sequence", "tab details")
	p.press("tab").expect("> What can happen next", "A1 · acceptor", "No two different values are chosen.", "tab network").expectNot("P1a")
	p.press("z").expect("P1a").press("esc")
	if got := p.press("tab").screenText(); got != first {
		t.Errorf("after four views got\n%s\nwant\n%s", got, first)
	}
}

func TestTabMovesTheFocusInALargeWindow(t *testing.T) {
	for _, size := range [][2]int{{90, 40}, {120, 40}, {140, 26}, {140, 36}, {240, 70}} {
		p := openPreset(t, size[0], size[1], "half-accepted").stepTo(6)
		for _, title := range []string{"History", "Sequence", "What can happen next", "Network"} {
			p.press("tab").expect("╭─ > "+title, "accepted 1.P1 pear ", "ACCEPTORS")
		}
		p.press("tab", "z").expect("ballot 1.P1").expectNot("ACCEPTORS").press("esc", "esc").expect("> Network")
	}
}

func TestStudyLayoutOpensOnTheDetails(t *testing.T) {
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{Layout: "study"})
	p.expect("What can happen next", "Guarantees", "· acceptor")
	p.resize(120, 40).expect("What can happen next", "Guarantees", "· acceptor", "ACCEPTORS")
}

func TestNoteReplacesTheCaptionAndTheEndSaysWhatToDo(t *testing.T) {
	p := openPreset(t, 80, 24, "half-accepted").press("G").expect("Pear is chosen, long after", "The end.  g watch again")
	p.expectNot("A quorum (", "next:").press("y").expect("A2 accepts pear", "★ chosen: pear").press("esc")
	p.press("g").expect("next: P1 calls propose(pear)").expectNot("The end.")
}

func TestLongNoteBecomesPagesOfWholeSentences(t *testing.T) {
	p := openPreset(t, 80, 24, "first-steps").expect("→ read on (1 of 2)", "Paxos solves it.").expectNot("is a proposer")
	p.press("l").expect("│ P1 is a proposer", "step 0 of", "next: ").press("h").expect("→ read on (1 of 2)")
	p.press("l", "l").expect("step 1 of")
	for _, note := range []string{strings.Repeat("word ", 120), strings.Repeat("水", 300), strings.Repeat("one, two; ", 50)} {
		openSample(t, 80, 24).stepTo(2).press(":").paste("> " + note).press("enter").expectOnPages([]string{note})
	}
}

func TestNextLineNamesTheStepThatFollowsAfterRewinding(t *testing.T) {
	p := openPreset(t, 80, 24, "basic-paxos").stepTo(2).runCommands("crash A3").expect("backspace undo the crash", "B compare")
	p.runCommands("crash A2").runCommands("deliver A1>P1").runCommands("crash P2").press("left").expect("next: P2 crashes")
}

// Only a question may move the timeline, because its answers have to be seen together.
func TestNoStepOfAScenarioHasCutTextOrMovesTheRows(t *testing.T) {
	cutText := regexp.MustCompile(`[\pL\pN.,;:)\]]…|… \d+ (more|line)`)
	all := slices.DeleteFunc(slices.Clone(presets.All()), func(p presets.Preset) bool {
		return p.Script.Head.Protocol != "paxos" && p.Script.Head.Protocol != "quorum"
	})
	for _, preset := range testenv.Sample(t, all, 30) {
		p := openPreset(t, 80, 24, preset.Name)
		for n := 0; n < 400 && p.m.app.overlay == nil; n++ {
			p.m.Tell("")
			screen := p.screenText()
			hasQuestion := slices.ContainsFunc(p.session().Says(), func(e *script.Entry) bool { return e.Kind == script.Ask })
			if cutText.MatchString(screen) || !hasQuestion && !strings.Contains(p.timelineRow(), " step ") {
				t.Errorf("%s has cut text or a moved timeline:\n%s", preset.Name, screen)
				break
			}
			if strings.Contains(screen, " The end. ") {
				break
			}
			p.advanceScript()
		}
		if !t.Failed() {
			p.expect("The end.")
		}
	}
}

func TestKeyBarKeepsItsEntriesAt80Columns(t *testing.T) {
	const entries = "←→ step  x crash  d drop  n request  tab "
	withOwnFile(t, commentedScenario, func(p *program) {
		p.resize(80, 24).expect(entries, "_ edit  r save")
		p.press("G").expect(entries, "The end.", "_ edit  r save")
		p.press("_").expect("esc done")
	})
	p := openPreset(t, 80, 24, "basic-paxos").stepTo(2)
	p.runCommands("crash A3").expect(entries, "B compare with the run without it", "home script")
	p.press("B").expect(entries+"network", "esc back").press("tab").expect("ACCEPTORS")
}

func TestLongValueIsWholeIfItsLinkHasRoom(t *testing.T) {
	p := openPreset(t, 80, 24, "shopping-cart").press("G", "left")
	p.expect("◂ milk+flour+eggs+bacon", "Database's ok (2 siblings) reaches").expectNot("…")
	p.press("left").expect("◀ milk+flour+eggs+bacon")
}

func TestViolationBeforeAQuestionIsOnTheFirstPage(t *testing.T) {
	p := openPreset(t, 80, 24, "votes-ignored").press("G")
	p.expect("✗ agreement is violated", "→ a question about this step")
	p.press("shift+tab").expect("✗ Violated: No two different values are chosen.")
}

func TestStaleReadInAPartitionKeepsTheQuorumSizes(t *testing.T) {
	withSmallCluster(t, "quorum r=1 w=1", Options{Play: &Simulation{Seed: 1}}, func(p *program) {
		p.press("c", "1", "4", "enter", "n", "1", "enter").waitFor("→ ok")
		p.press("n", "4", "enter").waitFor("✗ stale read").expect("N=3 W=1 R=1", "━ partition ━")
	})
}

func TestMenuLeavesNoPartOfTheCaption(t *testing.T) {
	p := openPreset(t, 80, 24, "half-accepted").press("G").expect("ready for either")
	p.press("?").expectNot("ready for either", "The end.")
}
