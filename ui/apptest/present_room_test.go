package apptest

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"synod/internal/prose"
	"synod/internal/testenv"
	"synod/ui/internal/feature/lecture/live"
	"synod/ui/internal/screen/part/broadcast"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/text/textwidth"
)

// windowRows returns the rows of the whole terminal, which may be larger than the canvas.
func (p *program) windowRows() []string { return strings.Split(ansi.Strip(p.m.View().Content), "\n") }

func TestLargeWindowKeepsThePresentationTogether(t *testing.T) {
	const advice = "enlarge the font"
	slide, scene := slideEntry(t, playlist.Slide{Title: "Sides"}), builtInEntry(t, "one-round")
	if rows := present(t, 120, 35, slide, scene).expectNot(advice).press("pgdown").windowRows(); !strings.Contains(rows[0], "One round") {
		t.Errorf("at 120×35, got the first row %q, want the title", rows[0])
	}

	p := present(t, 200, 55, slide, scene).expect(advice).press("pgdown").expectNot(advice).press("right")
	locate := func(text string) (x, y int) {
		rows := p.windowRows()
		y = slices.IndexFunc(rows, func(row string) bool { return strings.Contains(row, text) })
		before, _, _ := strings.Cut(rows[y], text)
		return textwidth.Cells(before), y
	}
	left, top := locate("P1 wants")
	right, bottom := locate("step 1 of")
	if left < 25 || bottom-top > 40 || len(p.windowRows()) != 55 {
		t.Errorf("got the caption at (%d, %d) and the timeline in row %d, want both in the middle 150×40 cells", left, top, bottom)
	}

	p.send(tea.MouseClickMsg{X: right - 10, Y: bottom, Button: tea.MouseLeft})
	if p.step() == 1 {
		t.Error("a click on the timeline has no effect")
	}
	if w, h := p.press("z").m.Canvas().Size(); w != 200 || h != 55 {
		t.Errorf("zoomed, the canvas is %d×%d, want the whole window", w, h)
	}
}

const notedEndings = `synod: 1
title: Two endings
protocol: paxos
---
call P1 propose pear
> Alpha.
deliver P1>A1
> Bravo.
back 1
> Charlie.
deliver P1>A2
> Delta.
`

func TestNotesFollowTheProjectorBackAndForth(t *testing.T) {
	for _, isPlaylist := range []bool{true, false} {
		useTempDataFolder(t)
		scene := entryOf(t, "endings", notedEndings)
		var p *program
		if isPlaylist {
			p = giveLecture(t, scene)
		} else {
			p = start(t, 80, 24, Options{Open: scene.Script, Name: scene.Name, Layout: "presenter"})
		}
		expectNotes := followNotes(t, entryOf(t, "endings", notedEndings))

		p.pressUntil("pgdown", "Delta.")
		expectNotes("> Delta.")
		for key := range strings.FieldsSeq("pgup pgup pgup pgdown pgdown pgdown") {
			if shown := regexp.MustCompile(`Alpha|Bravo|Charlie|Delta`).FindString(p.press(key).screenText()); shown != "" {
				expectNotes("> " + shown)
			}
		}

		p.press("g", "right", "x", "3")
		expectNotes("The run has left the script")
		p.press("left")
		expectNotes("step 1 of 2")
		p.quit()
	}
}

func TestNotesOfARecordedLectureNameTheSecondEndingAtItsFork(t *testing.T) {
	const recorded = "synod: 1\nprotocol: paxos\nencoding: 10\n---\nyou call P1 propose pear\ndeliver P1>A1\n> Alpha.\n" +
		"back 1\nyou crash A3\n> Bravo.\n# the end of the recording\n"
	useTempDataFolder(t)
	p, expectNotes := giveLecture(t, entryOf(t, "endings", recorded)), followNotes(t, entryOf(t, "endings", recorded))

	p.pressUntil("pgdown", "Alpha.").press("pgup")
	expectNotes("Next: A1 promises")
	p.pressUntil("pgdown", "Back to step 1")
	expectNotes("Next: A3 crashes")
}

func TestPagingBackShowsEachVisitOfAForkWithItsOwnTextAndNotes(t *testing.T) {
	written := notedEndings + "back 1\n> Echo.\ndeliver P1>A3\n> Foxtrot.\n"
	recorded := strings.Replace(written, "---\n", "encoding: 10\n---\nyou ", 1) + "# the end of the recording\n"
	stops := []struct{ text, next string }{
		{"Alpha.", "A1 promises"}, {"Bravo.", "back"}, {"Charlie.", "A2 promises"}, {"Delta.", "back"}, {"Echo.", "A3 promises"},
	}
	for _, text := range []string{written, recorded} {
		useTempDataFolder(t)
		p, expectNotes := giveLecture(t, entryOf(t, "endings", text)), followNotes(t, entryOf(t, "endings", text))
		expect := func(i int) {
			p.expect(stops[i].text)
			expectNotes("> " + stops[i].text)
			expectNotes("Next: " + stops[i].next)
		}

		p.pressUntil("pgdown", "Foxtrot.")
		for i := range slices.Backward(stops) {
			p.press("pgup")
			expect(i)
		}
		p.press("pgup")
		for i := range stops {
			p.press("pgdown")
			expect(i)
		}
		p.quit()
	}
}

func TestArrowsShowTheVisitOfAForkThatTheyLeadOnFrom(t *testing.T) {
	useTempDataFolder(t)
	p, expectNotes := giveLecture(t, entryOf(t, "endings", notedEndings)), followNotes(t, entryOf(t, "endings", notedEndings))
	p.pressUntil("pgdown", "Delta.").press("left").expect("Charlie.").press("pgdown").expect("Delta.")
	p.press("pgup", "pgup").expect("Bravo.").press("left").expect("Alpha.")
	expectNotes("> Alpha.", "Next: A1 promises")
}

func TestEndingsThatShareAStepKeepTheirOwnNotesAndTitles(t *testing.T) {
	const text = "synod: 1\nprotocol: paxos\n---\ncall P1 propose pear\n> Alpha.\ndeliver P1>A1\n> Bravo.\ncrash A2\n" +
		"back 2\n== Second\n> Charlie.\n? Ready?\n+ Yes\n- No\ndeliver P1>A1\n> Delta.\ncrash A3\n> Echo.\n"
	useTempDataFolder(t)
	p, expectNotes := giveLecture(t, entryOf(t, "shared", text)), followNotes(t, entryOf(t, "shared", text))
	p.pressUntil("pgdown", "Delta.").pressUntil("pgup", "Alpha.")
	expectNotes("> Alpha.")
	if above, _, _ := strings.Cut(p.screenText(), "Alpha."); strings.Contains(above, "Second") {
		t.Errorf("got\n%s\nwant no title of the second ending", p.screenText())
	}
}

func TestNoteAtARewindLeavesThatOfTheFirstVisitAlone(t *testing.T) {
	text := strings.Replace(notedEndings, "> Charlie.\n", "", 1)
	p := present(t, 80, 24, entryOf(t, "endings", text)).pressUntil("pgdown", "Back to step 1")
	p.press(`"`).submit("Echo.").expect("Echo.").expectNot("Alpha.")
	p.press("g").pressUntil("pgdown", "Alpha.").expectNot("Echo.").pressUntil("pgdown", "Echo.")
}

func TestNotesKeepTheirEndingAfterACancelledEdit(t *testing.T) {
	useTempDataFolder(t)
	p, expectNotes := giveLecture(t, entryOf(t, "endings", notedEndings)), followNotes(t, entryOf(t, "endings", notedEndings))
	p.pressUntil("pgdown", "Delta.").pressUntil("pgup", "Alpha.").press(`"`, "esc")
	expectNotes("Next: A1 promises")
	p.press("pgdown").expect("Bravo.")
}

func TestPageDownKeepsToItsEndingAfterAnEditAtTheFork(t *testing.T) {
	p := present(t, 80, 24, entryOf(t, "endings", notedEndings)).pressUntil("pgdown", "Charlie.")
	p.press(`"`).submit(" More.").press("pgdown").expect("Delta.")
}

func TestRightArrowLeadsFromAnEarlierEndingToTheNext(t *testing.T) {
	p := present(t, 80, 24, entryOf(t, "endings", notedEndings)).pressUntil("pgdown", "Delta.")
	p.pressUntil("pgup", "Bravo.").press("right").expect("Charlie.").press("right").expect("Delta.")
}

func TestNotesFollowARecordingWithAnUndo(t *testing.T) {
	const text = "synod: 1\nprotocol: paxos\nencoding: 10\n---\nyou crash A3\nundo 1\nyou crash A2\n" +
		"you call P1 propose pear\n> Alpha.\n# the end of the recording\n"
	for _, key := range []string{"pgdown", "right"} {
		useTempDataFolder(t)
		scene := entryOf(t, "undone", text)
		p := start(t, 80, 24, Options{Open: scene.Script, Name: scene.Name, Layout: "presenter"})
		p.press(key)
		followNotes(t, entryOf(t, "undone", text))("Next: P1 starts")
		p.quit()
	}
}

func TestNotesStayAtAStepThatGetsANote(t *testing.T) {
	useTempDataFolder(t)
	p, expectNotes := giveLecture(t, builtInEntry(t, "one-round")), followNotes(t, builtInEntry(t, "one-round"))
	p.press("right", "right", `"`).submit("Look here.")
	expectNotes("step 2 of")
}

func TestQuestionCanBeTypedDirectlyAfterANote(t *testing.T) {
	p := present(t, 80, 24, entryOf(t, "endings", notedEndings)).pressUntil("pgdown", "Alpha.")
	p.press(`"`).submit("? Is pear chosen? | Yes | +No").expect("Is pear chosen?").expectNot("+No")
	if q := p.session().Lesson.Question(); q == nil || len(q.Answers) != 2 {
		t.Errorf("got the question %v, want one with two answers", q)
	}
}

func TestAudienceReadsAStepBeforeItsNote(t *testing.T) {
	scene := entryOf(t, "noted", "synod: 1\nprotocol: paxos\n---\ncrash A1\n> Two are  left.\n>\n> That will do.\n")
	p := startLecture(t, Options{Open: scene.Script, Name: scene.Name, Layout: "presenter"})
	p.press("esc").pressUntil("pgdown", "That will do.")
	if got := p.latestCard().Says; len(got) != 3 || !strings.HasPrefix(got[0], "A1 crashes") || got[2] != "That will do." {
		t.Errorf("got the paragraphs %q, want the crash and then the note", got)
	}
}

func TestAudienceVotesOnAPrediction(t *testing.T) {
	p := startLecture(t, Options{Open: parseScriptWithNotes(t), Name: "noted", Layout: "presenter"})
	p.press("esc", "right", "Q", "right")
	allPanes := p.join("ann")

	text, _, _ := p.cards.From("")
	poll, card := live.Read(string(text)).Ask, p.latestCard()
	if err := p.room.Answer("ann", poll, 1); err != nil || card.Answers[0].Right || card.Answers[1].Right {
		t.Fatalf("got the error %v and the answers %v, want an open poll without its solution", err, card.Answers)
	}
	allPanes.expectInSync().expectNot("Pick an answer")

	p.m.Update(broadcast.AudienceMsg{})
	p.expect("1 of 1 have answered").press("pgdown")
	if got := p.latestCard().Counts; len(got) == 0 || got[0] != 1 {
		t.Errorf("got the votes %v, want one for the first answer", got)
	}
	p.press("pgdown").expect("A1 promises")
	allPanes.receive().expectInSync()
}

func TestComparisonSaysThatItEndsWithTheScript(t *testing.T) {
	p := present(t, 80, 24, builtInEntry(t, "present-class-1")).runCommands("goto 6").press("x", "3")
	p.pressUntil("pgdown", "your run stays").expect("no answer yet", "the script ends").expectNot("played on")
}

// The last page stays on the screen while a student thinks, so it has to hold more than a pointer or a command.
func TestScenariosComeToRestOnTheirConclusion(t *testing.T) {
	pointer := regexp.MustCompile(`^(Try|See|Switch|Compare|In the terminal|For more|The scenario)\b|synod (check|walk)`)
	names := []string{"flexible-quorums", "raft-removed-leader", "stale-read"}
	for _, preset := range samplePresets(t, testenv.Pick(8, 1000)) {
		names = append(names, preset.Name)
	}

	for _, name := range names {
		p := openPresetWith(t, 80, 24, name, Options{Layout: "network"}).press("G")
		for n := 0; n < 30 && !strings.Contains(p.screenText(), "The end."); n++ {
			p.press("right")
		}

		page := strings.Join(strings.Fields(strings.ReplaceAll(p.textRows(), "│", "")), " ")
		if !slices.ContainsFunc(slices.Collect(prose.Sentences(page)), func(s string) bool { return !pointer.MatchString(s) }) {
			t.Errorf("%s ends on %q, want its point", name, page)
		}
	}
}

func TestRandomKeysKeepALargeWindowFilled(t *testing.T) {
	t.Chdir(t.TempDir())
	p := present(t, 200, 55, slideEntry(t, playlist.Slide{Title: "Sides"}), builtInEntry(t, "one-round"))
	m := &monkey{p, rand.New(rand.NewPCG(1, 2))}
	for range testenv.Pick(40, 400) {
		w, h := 140+m.random.IntN(70), 35+m.random.IntN(25)
		m.resize(w, h).press(m.pick(strings.Fields("pgdown pgdown pgup z P Q x ? : esc")))
		m.rightClick(m.random.IntN(w), m.random.IntN(h)).press("esc").expectValidFrame()

		rows := m.windowRows()
		if len(rows) != h || slices.ContainsFunc(rows, func(row string) bool { return textwidth.Cells(row) > w }) {
			t.Fatalf("got the frame\n%s\nwant %d rows of at most %d cells", strings.Join(rows, "\n"), h, w)
		}
	}
}
