package apptest

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/tui"
)

func TestTabGoesThroughTheViews(t *testing.T) {
	p := openPreset(t, 80, 24, "half-accepted").stepTo(6)
	first := p.expect("tab history").screenText()
	p.press("tab").expect("ballot 1.P1", "History. esc goes back.", "tab sequence").expectNot("ACCEPTORS")
	p.press("tab").expect("> Sequence", "tab details")
	p.press("tab").expect("> What can happen next", "A1 · acceptor", "At most one value is chosen.", "tab network").expectNot("P1a")
	p.press("z").expect("P1a").press("esc")
	if got := p.press("tab").screenText(); got != first {
		t.Errorf("after four views got\n%s\nwant\n%s", got, first)
	}
}

func TestTabMovesTheFocusInALargeWindow(t *testing.T) {
	for _, size := range testenv.Sample(t, [][2]int{{90, 40}, {120, 40}, {140, 26}, {140, 36}, {240, 70}}, 3) {
		p := openPreset(t, size[0], size[1], "half-accepted").stepTo(6)
		for _, title := range []string{"History", "Sequence", "What can happen next"} {
			p.press("tab").expect("╭─ > "+title, "accepted 1.P1 pear ", "ACCEPTORS")
		}
		p.press("tab").expect("ACCEPTORS").expectNot("What can happen next")
		p.press("tab", "z").expect("ballot 1.P1").expectNot("ACCEPTORS").press("esc", "esc").expect("ACCEPTORS")
	}
}

func TestStudyLayoutOpensOnTheDetails(t *testing.T) {
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{Layout: "study"})
	p.expect("What can happen next", "Guarantees", "· acceptor")
	p.resize(120, 40).expect("What can happen next", "Guarantees", "· acceptor", "ACCEPTORS")
}

func TestNoteReplacesTheCaptionAndTheEndSaysWhatToDo(t *testing.T) {
	p := openPreset(t, 80, 24, "half-accepted").press("G").expect("Pear is chosen, long after", "The end.  g watch again")
	p.expectNot("A quorum (", "next:").press("y", "up").expect("A2 accepts pear", "★ chosen: pear").press("y")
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
	p := openPreset(t, 80, 24, "basic-paxos").stepTo(2).runCommands("crash A3").expect("backspace undo", "B compare")
	p.runCommands("crash A2").runCommands("deliver A1>P1").runCommands("crash P2").press("left").expect("next: P2 crashes")
}

// Only a question may move the timeline, because its answers have to be seen together.
func TestNoStepOfAScenarioHasCutTextOrMovesTheRows(t *testing.T) {
	cutText := regexp.MustCompile(`[\pL\pN.,;:)\]]…|… \d+ (more|line)`)
	withoutShortenedValues := strings.NewReplacer(
		"B's put jam+o… to E", "", // one-key-whole-life, to keep the message's kind
		"put key1 va…1  context", "", // naive-quorum-right, to keep the context
		"next: Client1's put milk+f…n reaches", "", // shopping-cart, to name the value at all
	)
	for _, preset := range testenv.Sample(t, paxosAndStoreScenarios(), 90) {
		p := openPreset(t, 80, 24, preset.Name)
		for n := 0; n < 400 && p.m.app.Overlay() == nil; n++ {
			p.m.Tell("")
			screen := p.screenText()
			hasQuestion := slices.ContainsFunc(p.session().Lesson.VisibleEntries(), func(e *script.Entry) bool { return e.Kind == script.Ask })
			if cutText.MatchString(withoutShortenedValues.Replace(screen)) || (!hasQuestion && !strings.Contains(p.timelineRow(), " step ")) {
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

func TestPresenterLayoutHasNoCutTextAt80Columns(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	cutText := regexp.MustCompile(`… \d+ (more|line)`)
	openPreset(t, 80, 24, "stale-read").stepTo(11).press("P").expect("a stale read: c2 reads soup").expectNot("…")
	for _, preset := range paxosAndStoreScenarios() {
		p := openPreset(t, 80, 24, preset.Name).press("P")
		for n := 0; n < 400 && p.m.app.Overlay() == nil && p.session().NextUnrevealedMove() != nil; n++ {
			p.advanceScript()
			if screen := p.screenText(); cutText.MatchString(screen) {
				t.Errorf("%s has cut text:\n%s", preset.Name, screen)
				break
			}
		}
	}
}

func paxosAndStoreScenarios() []presets.Preset {
	return slices.DeleteFunc(slices.Clone(allPresets()), func(p presets.Preset) bool {
		return p.Script.Head.Protocol != "paxos" && p.Script.Head.Protocol != "quorum"
	})
}

func TestKeyBarKeepsItsEntriesAt80Columns(t *testing.T) {
	const entries = "←→ step  x crash  d drop  n request  y why  tab "
	withOwnFile(t, commentedScenario, func(p *program) {
		p.resize(80, 24).expect(entries, "_ edit  r save")
		p.press("G").expect(entries, "The end.", "_ edit  r save")
		p.press("_").expect("esc done")
	})
	p := openPreset(t, 80, 24, "basic-paxos").stepTo(2)
	p.runCommands("crash A3").expect(entries, "B compare", "home script")
	p.press("B").expect("←→ step  backspace undo", "esc back").press("tab").expect("ACCEPTORS")
}

func TestLongValueIsWholeIfItsLinkHasRoom(t *testing.T) {
	p := openPreset(t, 80, 24, "shopping-cart").press("G", "left")
	p.expect("◂ milk+flour+eggs+bacon", "Database's ok 2 values [5] reaches").expectNot("…")
	p.press("left").expect("◀ milk+flour+eggs+bacon")
}

func TestViolationBeforeAQuestionIsOnTheFirstPage(t *testing.T) {
	p := openPreset(t, 80, 24, "votes-ignored").press("G")
	p.expect("✗ agreement is violated", "→ a question about this step")
	p.press("shift+tab").expect("✗ Violated: At most one value is chosen.")
}

func TestStaleReadInAPartitionKeepsTheQuorumSizes(t *testing.T) {
	withSmallCluster(t, "quorum r=1 w=1", Options{Play: &tui.Simulation{Seed: 1}}, func(p *program) {
		p.press("c", "1", "4", "enter", "n", "1", "enter").waitFor("→ ok")
		p.press("n", "4", "enter").waitFor("✗ stale read").expect("N=3 W=1 R=1", "━ partition ━")
	})
}

func TestMenuLeavesNoPartOfTheCaption(t *testing.T) {
	p := openPreset(t, 80, 24, "half-accepted").press("G").expect("can still take effect")
	p.press("?").expectNot("can still take effect", "The end.")
}

func TestOwnDropIsNotBlamedOnTheNetwork(t *testing.T) {
	p := openPreset(t, 80, 24, "basic-paxos").stepTo(1).runCommands("deliver P1>A3", "deliver P1>A2", "deliver P1>A1")
	p.press("d", "1").expect("You dropped A1's Promise. P1 can still get its quorum.", "Neither A1 nor P1 is told").expectNot("◀◀")
	p.press("u", "2").expect("You duplicated A2's Promise to P1.")

	withOwnFile(t, "synod: 1\nprotocol: paxos\n---\ncall P1 propose pear\ndrop P1>A1\n", func(p *program) {
		p.press("G").expect("The network loses Prepare").expectNot("You dropped")
	})
}

func TestScenarioShowsBranchesOnceTheUserMakesOne(t *testing.T) {
	p := openPreset(t, 100, 24, "half-accepted").press("G").expect("The end.").expectNot("┳", "◆", "branch b")
	p.press("left").runCommands("crash A3").expect("┳", "branch c")
}

func TestComparisonOfOutcomesKeepsTheQuorumSizes(t *testing.T) {
	openPreset(t, 80, 24, "stale-read").stepTo(2).press("d", "1", "B").expect("without your drop", "N=3 W=1 R=1")
}

func TestViolationIsToldOnceAndWholeInEachView(t *testing.T) {
	p := openPreset(t, 80, 24, "stale-read").stepTo(11)
	p.press("tab").expect("✗ a stale read", "share no node").expectNot("✗ Stale read:")
	p.press("z").expect("✗ Stale read:").press("z")
	p.press("tab").expect("nor a newer version").expectNot("…")
}

func TestSequencePaneHasLabelsOnTheirArrows(t *testing.T) {
	p := openPreset(t, 160, 37, "basic-paxos").runCommands("call P2 propose fig", "deliver P2>A1")
	p.expect("├─ Prepare 1.P2 ─")
	p.runCommands("call P1 propose pear").expect("├─ Prepare 1.P2 ─")
}

func TestShortenedPromiseKeepsItsOwnBallot(t *testing.T) {
	p := openPreset(t, 80, 24, "basic-paxos").runCommands("call P2 propose fig", "deliver P2>A1", "deliver P2>A2", "deliver A1>P2", "deliver A2>P2",
		"deliver P2>A2 accept", "fire P2 retry", "deliver P2>A2 prepare", "drop A2>P2 promise")
	p.expect("⊘ Prom. 2.P2 1.P2 fig").expectNot("Promise 1.P2 fig")
}

func TestDropNeverHealsAFIFOLink(t *testing.T) {
	withOwnFile(t, "synod: 1\nprotocol: paxos\nnetwork: fifo\n---\ncut P1 A1\ncall P1 propose pear\n", func(p *program) {
		p.press("G", "d", "1").expect("Its link is already cut.", "step 2")
	})
}

func TestNextLineNamesTheServerOfARequest(t *testing.T) {
	openPreset(t, 80, 24, "stale-read").stepTo(8).expect("next: c2 calls get(lunch) via C")
}

func TestEscapeRestoresTheNames(t *testing.T) {
	openPreset(t, 80, 24, "promise-lost").press("t").expect("PRIESTS", "esc goes back").press("t", "esc").expect("ACCEPTORS", "promised")
}

func TestGuaranteesStayPlainAtAViolation(t *testing.T) {
	p := openPreset(t, 80, 24, "promise-lost").press("G").expectNot("◆").press("shift+tab")
	p.expect("✗ Violated: At most one value is chosen.", "✓ Only a proposed value is chosen.").expectNot("P1a")
	p.press("y", "down").expect("changes step 12")
}

func TestInterleavedPartitionMarksTheCards(t *testing.T) {
	const run = "synod: 1\nprotocol: paxos\nparams: {acceptors: 5}\n---\npartition P1 A1 A3 | P2 A2 A4 A5 L1\n"
	withOwnFile(t, run, func(p *program) {
		screen := p.resize(80, 24).press("G").expectNot("┃").screenText()
		if got := strings.Count(screen, "✂ cut off"); got != 3 {
			t.Errorf("%d cards are cut off, want 3:\n%s", got, screen)
		}
	})
}

func TestFocusedHistoryShowsAsMuchAsInASmallWindow(t *testing.T) {
	openPreset(t, 120, 40, "half-accepted").press("G", "tab").expect("ACCEPTORS", "1.P1 pear", "wanted apple", "promise quorum").expectNot("Sequence")
}

func TestPickerCoversNoTargetInThePresenterLayout(t *testing.T) {
	p := openPreset(t, 80, 24, "basic-paxos").runCommands("call P2 propose fig").press("P", "d")
	p.expect("Drop which message?", "1 Prepare", "2 Prepare", "3 Prepare").press("esc").expect("starts ballot")
}

// The picture keeps an old message if the narration names its kind, as a mere "records" would.
func TestLastInSyncDrawsNoRepliesThatNeverArrive(t *testing.T) {
	openPresetWith(t, 80, 24, "last-in-sync", Options{At: "28"}).expect("older messages").expectNot("empty batch")
}

func TestNextStepNamesSiblingsIfTheLineHasRoom(t *testing.T) {
	file := filepath.Join(t.TempDir(), "cart.synod")
	steps := "call c1 put cart bananas via dev1\ndeliver c1>dev1\ncall c2 put cart milk+flour via dev1\ndeliver c2>dev1\ndeliver dev1>dev2 put c2.1\n"
	if err := os.WriteFile(file, []byte("synod: 1\nprotocol: quorum\n---\n"+steps), 0o600); err != nil {
		t.Fatal(err)
	}

	openFile(t, 80, 24, file, Options{At: "4"}).expect("next: dev1's put (bananas, milk+flour) [2 0 0] reaches dev2")
}
