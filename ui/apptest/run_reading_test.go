package apptest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/prose"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/narrate"
)

// squeezeText removes what wrapping adds to a text.
var squeezeText = strings.NewReplacer(" ", "", "\n", "", "│", "", "┃", "").Replace

// readToEnd presses → until the screen says that the scenario has ended, and returns the text below each picture.
func (p *program) readToEnd() (texts []string) {
	p.t.Helper()
	for range 1000 {
		screen := p.screenText()
		_, below, _ := strings.Cut(screen, "█")
		rows := strings.Split(strings.TrimSuffix(below, "\n"), "\n")
		if len(rows) < 3 {
			p.t.Fatalf("got no timeline on the screen:\n%s", screen)
		}

		texts = append(texts, squeezeText(strings.Join(rows[1:len(rows)-2], "")))
		if strings.Contains(screen, "The end.") {
			return texts
		}
		if strings.Contains(screen, "goes to the start.") {
			p.t.Fatalf("got a message before the end:\n%s", screen)
		}
		p.pressForwardAsAnnounced()
	}
	p.t.Fatalf("got no end:\n%s", p.screenText())
	return nil
}

// pressForwardAsAnnounced presses →. While the script has steps left, a press that takes none must turn an announced page,
// ask an announced question, or deal with the open one.
func (p *program) pressForwardAsAnnounced() {
	p.t.Helper()
	s := p.session()
	before, at := p.screenText(), s.Timeline.Cursor()
	hasStepsLeft, isAsking := s.NextUnrevealedMove() != nil, s.Lesson.HasOpenQuestion()
	isAnnounced := strings.Contains(before, "→ read on (") || strings.Contains(before, "→ a question about this step")

	after := p.press("right").screenText()
	hasReason := p.session().Timeline.Cursor() != at || isAnnounced || isAsking
	if hasStepsLeft && (after == before || !hasReason) {
		p.t.Errorf("got a press without a step or a reason, from\n%s\nto\n%s", before, after)
	}
}

// expectAllText checks that texts has each sentence of the script's notes, questions and explanations, in order.
func (p *program) expectAllText(texts []string) {
	p.t.Helper()
	rest := strings.Join(texts, "")
	for _, e := range p.session().Script.Entries {
		if e.Kind != script.Narrate && e.Kind != script.Ask {
			continue
		}

		for paragraph := range strings.SplitSeq(e.Text+"\n"+e.Reason(), "\n") {
			for sentence, others := "", narrate.Clean(paragraph); others != ""; {
				sentence, others = prose.CutSentence(others)
				_, after, isShown := strings.Cut(rest, squeezeText(sentence))
				if !isShown {
					p.t.Fatalf("line %d: %q is not shown in its turn", e.Line, sentence)
				}
				rest = after
			}
		}
	}
}

func TestForwardAloneShowsEveryTextOfAScenarioTwice(t *testing.T) {
	for _, name := range testenv.PickRows(t, []string{"half-accepted", "naive-paxos"}, presetNames()) {
		t.Run(name, func(t *testing.T) {
			p := openPreset(t, 80, 24, name)
			p.expectAllText(p.readToEnd())
			p.expectAllText(p.press("g").readToEnd())
			p.press("l").expect("ends here.")
		})
	}
}

func TestScenarioKeepsItsOrderAfterItIsPlayedAhead(t *testing.T) {
	for _, keys := range [][]string{{"G", "G", "g"}, {"_", "esc"}, {`"`, "esc"}, append(slices.Repeat([]string{"l"}, 19), "g")} {
		p := openPreset(t, 80, 24, "half-accepted").press(keys...)
		p.expectAllText(p.readToEnd())
	}
}

func TestEndKeyPassesOverEarlierEndings(t *testing.T) {
	openPreset(t, 80, 24, "half-accepted").press("G", "G", "g", "G").expect("The end.", "Pear is chosen")
}

func TestAnswerBeginsOnItsFirstPage(t *testing.T) {
	p := openPresetWith(t, 80, 24, "naive-paxos", Options{At: "9"}).pressUntil("l", "show the answer")
	p.answerQuestion(false).expect("Not quite.", "· right")
}

func TestEnterLeavesTheLastPagesInSight(t *testing.T) {
	openPresetWith(t, 80, 24, "naive-paxos", Options{At: "9"}).press("enter").expect("read on").expectNot("ends here")
}

func TestQuestionGetsItsOwnPageRatherThanThePicturesRows(t *testing.T) {
	p := openPresetWith(t, 80, 24, "quiz-late-accept", Options{At: "20"})
	p.expect("╭ A5 ", "read on").expectNot("How many servers")
	p.pressUntil("l", "How many servers").expect("╭ A5 ")
	openPresetWith(t, 120, 35, "quiz-late-accept", Options{At: "20"}).expect("╭ A5 ", "How many servers")
}

func TestPlayingLeavesTheLastPagesInSight(t *testing.T) {
	openPresetWith(t, 80, 24, "naive-paxos", Options{At: "9"}).playUntilPaused().expect("read on").expectNot("ends here")
}

func TestStatusOmitsOnlyTheMarksOfABuiltInScenario(t *testing.T) {
	p := openPresetWith(t, 80, 24, "first-steps", Options{At: "1"}).expectNot("· asked")
	if status := p.press(nextPage, "right").runCommands("mark mine").row(0); !strings.Contains(status, "mine") {
		t.Errorf("got the status %q, want the user's mark", status)
	}
}

func TestNextChapterFollowsTheCaption(t *testing.T) {
	s, err := script.Parse("", []byte("synod: 1\nprotocol: paxos\n---\ncrash A1\n== Recovery\nrestart A1\n"))
	if err != nil {
		t.Fatal(err)
	}

	read := start(t, 80, 24, Options{Open: s, At: "1", NoRecord: true}).readPages()
	if _, after, _ := strings.Cut(read, "A1 crashes"); !strings.Contains(after, "Next chapter: Recovery") {
		t.Errorf("got\n%s\nwant the chapter after the caption", read)
	}
}

func TestWrappedAnswerHasItsNumberOnce(t *testing.T) {
	p := openPresetWith(t, 80, 24, "votes-added-up", Options{At: "14"}).pressUntil("l", "Every quorum includes")
	p.expect("hears about pear ·", " right").expectNot(") right")
}

func TestComparisonDoesNotDenyTheScriptsOwnViolation(t *testing.T) {
	guided, _ := catalog.FindScene("present-paxos-3", presets.Protocols())
	p := start(t, 80, 24, Options{Open: guided.Script, At: "8", NoRecord: true}).press("d", "enter").pressAndWait("B")
	p.expect("agreement is violated").expectNot("did not change")
}

func TestKnowledgePromptSuggestsAnExpressionInTheStore(t *testing.T) {
	openPresetWith(t, 80, 24, "stale-read", Options{At: "3"}).press("K").expect(`cannot know outcome("c1.1")`)
}

func TestNumberTurnsToAnUnseenQuestionInsteadOfAnsweringIt(t *testing.T) {
	p := openPresetWith(t, 80, 24, "quiz-late-accept", Options{At: "20"}).expect("read on")
	p.send(keyMsg("1"))
	p.expect("How many servers").expectNot("· right", "· wrong")
	p.press("1").expect("· right")
}

func TestWhatIfSaysThatItEndsAlthoughMessagesRemain(t *testing.T) {
	guided, _ := catalog.FindScene("present-paxos-2", presets.Protocols())
	p := start(t, 80, 24, Options{Open: guided.Script, At: "6", NoRecord: true}).press("d", "1").pressAndWait("G")
	p.expect("The what-if ends here").press("left").expectNot("ends here")
}

func TestNumberSkipsNoPageBeforeAQuestion(t *testing.T) {
	preset, _ := presets.Find("quiz-late-accept")
	source := strings.Replace(string(preset.Source), "\n? ", "\n> Read this twice, or even three times, before you go on to the question.\n? ", 1)
	file := filepath.Join(t.TempDir(), "long.synod")
	if err := os.WriteFile(file, []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}

	p := openFile(t, 80, 24, file, Options{}).expect("read on (1 of 3)").expectNot("1-9 answer")
	p.send(keyMsg("1"))
	p.expect("read on (2 of 3)").send(keyMsg("1"))
	p.expect("1-9 answer").expectWrapped("accept a different value Y?").expectNot("· right", "· wrong")
}

func TestQuestionOnPrimariesComesBeforeTheRefusal(t *testing.T) {
	preset, _ := presets.Find("sloppy-quorum")
	entries := preset.Script.Entries
	i := slices.IndexFunc(entries, func(e script.Entry) bool { return strings.HasPrefix(e.Text, "E believes that all three") })
	if next := entries[i+1].Choice.Line(); !strings.HasPrefix(next, "deliver c2>dev5") {
		t.Errorf("got %q after the question, want the put's arrival, which answers it", next)
	}
}

func TestWhatIfEndsOnceAndOffersTheComparison(t *testing.T) {
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{At: "6", NoRecord: true}).press("x", "1")
	p.pressUntil("right", "The what-if ends here.").expect("B compare")
	end := p.m.app.CurrentRun().Timeline.Cursor().Step
	p.repeat(8, "right").expect("The what-if ends here. B compares", fmt.Sprint("step ", end))
}

func TestJumpToTheEndOfAWhatIfSaysThatItEnds(t *testing.T) {
	p := openPresetWith(t, 80, 24, "etcd-wait-is-over", Options{At: "4", NoRecord: true}).press("d", "enter").pressAndWait("G")
	p.expect("Skipped from the script", "The what-if ends here.")
}

func TestPromptForASecondRunSaysWhatItIsFor(t *testing.T) {
	openPresetWith(t, 80, 24, "basic-paxos", Options{NoRecord: true}).press("B").expect("Compare this run with", "network=set")
}
