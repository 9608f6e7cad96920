package apptest

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/storage/playlist"
	"synod/ui/tui"
)

// giveLecture presents scenes as the command line does, with recordings.
func giveLecture(t *testing.T, scenes ...tui.Scene) *program {
	var source playlist.Source
	for _, scene := range scenes {
		source.Entries = append(source.Entries, scene.Name)
	}
	first := scenes[0]
	return start(t, 80, 24, Options{Open: first.Script, Name: first.Name, Playlist: scenes, Shown: playlist.NewShown(source), Layout: "presenter"})
}

// followNotes opens the speaker's notes, and returns a function that checks them.
func followNotes(t *testing.T, scenes ...tui.Scene) (expect func(texts ...string)) {
	notes, err := newNotesScreen(scenes)
	if err != nil {
		t.Fatal(err)
	}
	notes.Update(tea.WindowSizeMsg{Width: 80, Height: 24})

	return func(texts ...string) {
		t.Helper()
		notes.Look()
		for _, text := range texts {
			if got := notes.Canvas().String(); !strings.Contains(got, text) {
				t.Errorf("no %q in the notes:\n%s", text, got)
			}
		}
	}
}

func TestNotesAreWhereTheProjectorIs(t *testing.T) {
	useTempDataFolder(t)
	scenes := []tui.Scene{
		slideEntry(t, playlist.Slide{Title: "Sides"}), builtInEntry(t, "one-round"), builtInEntry(t, "present-quorum-4"), builtInEntry(t, "one-round"),
	}
	for i, note := range []string{"Alpha.", "Bravo.", "Charlie.", "Delta."} {
		scenes[i].Note = note
	}
	giveLecture(t, scenes...).press(")", "right", "right").quit() // the rehearsal

	p, expectNotes := giveLecture(t, scenes...), followNotes(t, scenes...)
	expectNotes("a slide", "Alpha.")
	p.press("pgdown")
	expectNotes("step 0 of", "Bravo.")
	p.press("right")
	expectNotes("step 1 of")
	p.press(")")
	expectNotes("step 7 of", "Charlie.")
	p.press(")")
	expectNotes("step 0 of", "Delta.")
	p.press("(", "(", "(")
	expectNotes("a slide", "Alpha.")
}

func TestNotesOfOneScenarioStartOverAfterARehearsal(t *testing.T) {
	useTempDataFolder(t)
	scene := builtInEntry(t, "one-round")
	start(t, 80, 24, Options{Open: scene.Script, Name: scene.Name}).press("right", "right").quit()
	followNotes(t, scene)("step 0 of")
}

func TestScenesThatWereOnlyPagedThroughStayOutOfReplay(t *testing.T) {
	useTempDataFolder(t)
	late := builtInEntry(t, "one-round")
	late.Script.Head.Begin = 3 // as one-round@3 has it
	p := giveLecture(t, builtInEntry(t, "present-quorum-5-no-contrast"), late, builtInEntry(t, "present-paxos-2"))
	p.pressUntil("pgdown", "One round").press("pgdown", ")", "pgdown").runCommands("crash L1")

	p.m.app.Host.(interface{ ShowRecordings() tea.Cmd }).ShowRecordings()
	p.redraw().expect("present-paxos-2").expectNot("present-quorum", "one-round")
}

func TestPromptOnASlideDefinesTermsAndRefusesSteps(t *testing.T) {
	p := present(t, 80, 24, slideEntry(t, playlist.Slide{Title: "Sides"}), builtInEntry(t, "one-round"))
	p.runCommands("what is a quorum").expect("quorum:")
	p.press(":").submit("crash A1").expect("a slide has no cluster").press("esc").expect("Sides")
}

func TestTextAfterARefusedKeyIsNotTakenAsKeys(t *testing.T) {
	useTempDataFolder(t)
	slide := present(t, 80, 24, slideEntry(t, playlist.Slide{Title: "Sides"}), builtInEntry(t, "one-round"))
	for name, c := range map[string]struct {
		*program
		keys string
	}{
		"slide":           {slide, `/ " n m r B W E`},
		"no client":       {openPreset(t, 80, 24, "one-round").runCommands("crash P1", "crash P2"), "n"},
		"editor":          {openPreset(t, 80, 24, "one-round").press("_"), ": W D K"},
		"lesson":          {openLesson(t, 80, 24, "L1", Options{}), `: / "`},
		"lesson in panes": {openLessonInPanes(t, 80, 24, "L1", Options{}), `"`},
		"practice":        {startPractice(t, "paxos", 1), ":"},
		"start screen":    {startScreen(t, 80, 24, Options{}), ":"},
	} {
		for key := range strings.FieldsSeq(c.keys) {
			if got := c.press(key).typeText("quorum is what").screenText(); !strings.Contains(got, "ignored: quorum is what") {
				t.Fatalf("%s: the text after %s is in no prompt:\n%s", name, key, got)
			}
			c.press("enter").expectNot("ignored:")
		}
	}

	slide.press("b", ":").typeText("quorum").expect(": quorum") // any key ends a blank screen
}

func TestSlideIsCentredAndTheFirstNamesTheKey(t *testing.T) {
	slide := slideEntry(t, playlist.Slide{Title: "Sides", Paragraphs: []string{"Twenty letters wide."}})
	p := present(t, 80, 24, slide, slide).expect("page down")
	if x, y := p.locate("Sides"); x != 30 || y != 9 {
		t.Errorf("the title is at (%d, %d), want (30, 9):\n%s", x, y, p.screenText())
	}
	p.press("pgdown").expectNot("page down")
}

func TestClickerGoesOnAfterAStrayKeyOnASlide(t *testing.T) {
	p := present(t, 80, 24, slideEntry(t, playlist.Slide{Title: "Alpha"}), slideEntry(t, playlist.Slide{Title: "Bravo"}))
	for _, stray := range []string{`"`, "r", ":"} {
		p.press(stray, "pgdown").expect("Bravo").expectNot("cancel")
		p.press(stray, ".", "pgup").expect("Alpha").expectNot("cancel")
		p.press(stray, "right").expect("Bravo").press(stray, "left").expect("Alpha")
	}
	p.press(":").typeText("quorm").press("left", "u").expect(": quorum")
}
