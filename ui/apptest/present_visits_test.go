package apptest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/recfile"
)

// retoldEndings has a note at every visit. Each word that belongs to one ending alone starts with its letter: A, B or C.
// The second and the third ending share their first step.
const retoldEndings = `call P1 propose pear
> Trunk1.
deliver P1>A1
== Atitle
> Anote2.
deliver P1>A2
> Anote3.
crash A2
> Anote4.
back 2
== Btitle
> Bnote2.
deliver P1>A3
> Bnote3.
crash A3
> Bnote4.
back 2
== Ctitle
> Cnote2.
deliver P1>A3
> Cnote3.
crash A1
> Cnote4.
`

var (
	notesOfEndings = strings.Fields("Trunk1 Anote2 Anote3 Anote4 Bnote2 Bnote3 Bnote4 Cnote2 Cnote3 Cnote4")
	noteOfEnding   = regexp.MustCompile(`Trunk1|[ABC]note\d`)
	wordOfEnding   = regexp.MustCompile(`([ABC])(note|title)`)
)

// filesWithThreeEndings returns retoldEndings as each kind of file that is opened in its own way.
func filesWithThreeEndings() map[string]string {
	const header, end = "synod: 1\nprotocol: paxos\n", "# the end of the recording\n"
	recorded := regexp.MustCompile(`(?m)^(call|crash)`).ReplaceAllString(retoldEndings, "you $1")
	return map[string]string{
		"written":  header + "---\n" + retoldEndings,
		"recorded": header + "encoding: 10\n---\n" + recorded + end,
		"scenario": header + "encoding: 10\nfrom: one-round 0\n---\n" + retoldEndings + end,
		"trimmed":  header + "encoding: 10\nbegin: 1\n---\n" + recorded + end,
		"undone":   header + "encoding: 10\n---\nyou crash A1\nundo 1\n" + recorded + end,
	}
}

// openEndings writes a file in a new folder, and opens it.
func openEndings(t *testing.T, text, layout string) *program {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("endings.synod", []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := session.ReadRecording("endings.synod")
	if err != nil {
		t.Fatal(err)
	}
	return start(t, 80, 24, Options{Open: s, Name: "endings", Layout: layout, NoRecord: true})
}

// expectOneEnding fails if the screen has words of two endings.
func (p *program) expectOneEnding(context string) {
	p.t.Helper()
	words := wordOfEnding.FindAllStringSubmatch(p.screenText(), -1)
	if slices.ContainsFunc(words, func(word []string) bool { return word[1] != words[0][1] }) {
		p.t.Fatalf("%s: got the text of two endings:\n%s", context, p.screenText())
	}
}

// readOn steps to the last note, and returns the notes on the way, from the one on the screen.
func (p *program) readOn() (notes []string) {
	p.t.Helper()
	for range 2 * len(notesOfEndings) {
		p.expectOneEnding("stepping")
		notes = slices.Compact(append(notes, noteOfEnding.FindAllString(p.screenText(), 1)...))
		if slices.Contains(notes, "Cnote4") {
			break
		}
		p.press("right")
	}
	return notes
}

func TestSteppingShowsEveryEndingAfterAnEdit(t *testing.T) {
	for kind, text := range filesWithThreeEndings() {
		for _, layout := range []string{"", "presenter"} {
			for _, keys := range []string{"", `" esc`, "_ esc", `" esc _ esc`, "_ right left esc", `" esc x 3 backspace`} {
				p := openEndings(t, text, layout).pressUntil("right", "Trunk1").press(strings.Fields(keys)...)
				if got := p.readOn(); !slices.Equal(got, notesOfEndings) {
					t.Errorf("%s, layout %q, after %q: got %v, want %v", kind, layout, keys, got, notesOfEndings)
				}
			}
		}
	}
}

func TestNoteBeforeTheForkLeavesTheEndOfTheFileAlone(t *testing.T) {
	for kind, text := range filesWithThreeEndings() {
		for _, layout := range []string{"", "presenter"} {
			p := openEndings(t, text, layout).pressUntil("right", "Trunk1").press(`"`).submit(" More.")
			copied, err := p.session().Journal.Snapshot()
			if err != nil || !strings.HasSuffix(copied.Print(), "> Cnote4.\n# the end of the recording\n") {
				t.Errorf("%s, layout %q: got the copy\n%s\nand %v, want it to stop after the last ending", kind, layout, copied.Print(), err)
			}

			p.press("r", "enter").expect("Saved endings.synod")
			saved, _ := os.ReadFile("endings.synod")
			if want := strings.Replace(text, "Trunk1.", "Trunk1. More.", 1); string(saved) != want {
				t.Errorf("%s, layout %q: got\n%s\nwant only the note changed", kind, layout, saved)
			}
		}
	}
}

// expectSaved fails unless a copy of the run and the file that r saves both have the given notes and titles.
func (p *program) expectSaved(context string, want []string) {
	p.t.Helper()
	copied, err := p.session().Journal.Snapshot()
	if err != nil {
		p.t.Fatal(err)
	}
	p.press("r", "enter")
	saved, _ := os.ReadFile("endings.synod")

	for _, text := range []string{copied.Print(), string(saved)} {
		if got := listTextLines(text); !slices.Equal(got, want) {
			p.t.Errorf("%s: got %q, want %q", context, got, want)
		}
	}
}

func listTextLines(file string) []string {
	return regexp.MustCompile(`(?m)^(> |== ).*$`).FindAllString(file, -1)
}

func TestEditChangesOnlyTheNoteOnTheScreen(t *testing.T) {
	for _, kind := range []string{"written", "undone"} {
		text := filesWithThreeEndings()[kind]
		for _, note := range notesOfEndings {
			p := openEndings(t, text, "").pressUntil("right", note).press(`"`).submit(" More.").expect(note + ". More.")
			p.expectSaved(kind+" at "+note, listTextLines(strings.Replace(text, note+".", note+". More.", 1)))

			p = openEndings(t, text, "").pressUntil("right", note).runCommands("> Mine.")
			p.expectSaved(kind+" after "+note, listTextLines(strings.Replace(text, note+".", note+".\n> Mine.", 1)))
		}
	}
}

func TestNewTitleGoesToTheEndingOnTheScreen(t *testing.T) {
	text := strings.NewReplacer("== Atitle\n", "", "== Btitle\n", "", "== Ctitle\n", "").Replace(filesWithThreeEndings()["recorded"])
	for _, note := range []string{"Anote2", "Bnote2", "Cnote2"} {
		p := openEndings(t, text, "").pressUntil("right", note).press("_", "c").submit("Mine").press("esc")
		p.expectSaved(note, listTextLines(strings.Replace(text, "> "+note, "== Mine\n> "+note, 1)))
	}
}

func TestRandomKeysKeepTheEndingsApart(t *testing.T) {
	for kind, text := range filesWithThreeEndings() {
		for seed := range testenv.Pick(4, 200) {
			random := rand.New(rand.NewPCG(uint64(seed), 0))
			layout := []string{"presenter", ""}[seed%2]
			p, pressed := openEndings(t, text, layout), " "+layout
			for range random.IntN(30) {
				keys := []string{"pgdown", "pgdown", "pgdown", "right", "right", "pgup", "pgup", "left", `" esc`, "g"}
				key := keys[random.IntN(len(keys))]
				if key == "pgdown" && strings.Contains(p.screenText(), "Cnote4") { // a summary would follow
					key = "pgup"
				}
				pressed += " " + key
				p.press(strings.Fields(key)...).expectOneEnding(kind + ":" + pressed)
			}

			// Stepping back keeps to an ending, so from the trunk any of them may come first.
			got := slices.DeleteFunc(p.readOn(), func(note string) bool { return note == "Trunk1" })
			if !strings.HasSuffix(fmt.Sprint(notesOfEndings), fmt.Sprint(got)[1:]) || len(got) == 0 {
				t.Errorf("%s:%s: stepping on got %v, want all later notes in order", kind, pressed, got)
			}
		}
	}
}

func TestRestoredNoteReturnsToItsOwnEnding(t *testing.T) {
	text := filesWithThreeEndings()["recorded"]
	for _, note := range []string{"Bnote3", "Cnote3"} {
		p := openEndings(t, text, "").pressUntil("right", note).press("_", "n", "ctrl+u", "enter").expectNot("note3")
		p.press("]", "u", "esc").expect(note).expectSaved(note, listTextLines(text))
	}
}

func TestNotesLeaveOutWhatTheProjectorSkips(t *testing.T) {
	const text = "synod: 1\nprotocol: paxos\nencoding: 10\n---\nyou call P1 propose pear\n> Alpha.\nyou crash A3\nundo 1\n" +
		"deliver P1>A1\ndeliver P1>A2\n> Bravo.\nback 2\nyou crash A1\n> Charlie.\nback b3\n# the end of the recording\n"
	useTempDataFolder(t)
	p, expectNotes := giveLecture(t, entryOf(t, "undone", text)), followNotes(t, entryOf(t, "undone", text))
	p.pressUntil("pgdown", "Alpha.").expect("step 1 of 3")
	expectNotes("step 1 of 3", "Next: A1 promises")
	p.pressUntil("pgdown", "Charlie.")
	expectNotes("> Charlie.", "The script ends here.")
}

func TestEndingWithoutATitleBorrowsNone(t *testing.T) {
	text := strings.Replace(filesWithThreeEndings()["written"], "== Ctitle\n> Cnote2.\ndeliver P1>A3\n> Cnote3.\n", "", 1)
	p := openEndings(t, text, "").pressUntil("right", "Cnote4").expectNot("title")
	p.press("left").expectNot("title")
}

func TestEditorStaysOnTheEndingThatComesNext(t *testing.T) {
	for kind, text := range filesWithThreeEndings() {
		p := openEndings(t, text, "").pressUntil("right", "Trunk1").press("_", "right").expect("Anote2")
		p.press("s", "esc").press("r", "enter")
		saved, _ := os.ReadFile("endings.synod")
		header, body, _ := strings.Cut(string(saved), "---\n")
		if !strings.Contains(header, "begin: 2\n") || !strings.HasSuffix(text, body) {
			t.Errorf("%s: got\n%s\nwant only a new start", kind, saved)
		}
		p.press("_", "right").expect("Anote3")
	}
}

func TestLectureClosesOnItsConclusion(t *testing.T) {
	text := notedEndings + "back 1\n> Echo.\n"
	useTempDataFolder(t)
	p, expectNotes := giveLecture(t, entryOf(t, "endings", text)), followNotes(t, entryOf(t, "endings", text))
	p.pressUntil("pgdown", "Echo.")
	expectNotes("> Echo.", "The script ends here.")
	p.press("pgdown").expectNot("On to step")
}

func TestFaultAtAForkKeepsTheTextOfItsEnding(t *testing.T) {
	for _, text := range filesWithThreeEndings() {
		p := openEndings(t, text, "").pressUntil("right", "Cnote4").press("left", "left").expect("Cnote2")
		p.runCommands("crash A3").press("left").expect("Cnote2").press(`"`).expect("note Cnote2.")
	}
}

func TestSearchFindsTheNoteOfTheCurrentEnding(t *testing.T) {
	p := openEndings(t, filesWithThreeEndings()["written"], "").press("right", `"`, "esc").pressUntil("right", "Bnote2")
	p.press("/").submit("bnote3").expect("Bnote3.")
}

func TestNoteKeepsADelayThatIsPending(t *testing.T) {
	text := strings.Replace(filesWithThreeEndings()["recorded"], "== Btitle\n", "== Btitle\nwhat-if\nyou delay P1>A2\n", 1)
	p := openEndings(t, text, "").pressUntil("right", "Anote2").runCommands("delay P1>A3").press(`"`).submit(" More.")
	p.expect("You delayed P1's Prepare to A3").press("backspace").expect("Anote2. More.")
}

func TestSteppingStopsAtAConclusion(t *testing.T) {
	for jump, step := range map[string]int{"back 1": 1, "back 2": 0, "back a2": 2} {
		for _, layout := range []string{"", "presenter"} {
			p := openEndings(t, notedEndings+jump+"\n> Echo.\n", layout).pressUntil("right", "Echo.")
			for range 3 {
				p.press("right").expectAtStep(step).expectNot("Charlie.")
			}
			p.press("g").expectNot("Echo.").pressUntil("right", "Delta.").pressUntil("right", "Echo.")
			if layout != "" {
				p.pressUntil("pgup", "Alpha.").press("right").expect("Bravo.").pressUntil("right", "Delta.")
			}
		}
	}
}

// playOneStep presses keys that start playing, and lets time pass on a fake clock until the cursor has moved.
func (p *program) playOneStep(keys ...string) *program {
	synctest.Test(p.t, func(*testing.T) {
		from := p.step()
		p.press(keys...)
		for n := 0; n < 40 && p.step() == from; n++ {
			p.wait(500 * time.Millisecond)
		}
	})
	return p
}

func TestPlayingOnWhileRereadingKeepsToTheEnding(t *testing.T) {
	for _, readUpTo := range []string{"Bnote2", "Cnote4"} {
		p := openEndings(t, filesWithThreeEndings()["written"], "").pressUntil("right", readUpTo).press("g", "right", "right")
		p.playOneStep("space").expect("Anote3")
	}
}

func TestNoteAddsNoEndingToARecordingWithAWhatIf(t *testing.T) {
	text, err := os.ReadFile("../../presets/testdata/recordings/2026-12-31c/20261231-230934.575-one-round.synod")
	if err != nil {
		t.Fatal(err)
	}

	p := openEndings(t, string(text), "").press("right", "right", `"`).submit("Mine.").hold("right")
	p.expectAtStep(6).press("r", "enter")
	if saved, _ := os.ReadFile("endings.synod"); strings.Count(string(saved), "\nback ") != 1 {
		t.Errorf("got\n%s\nwant only the jump between the endings", saved)
	}
}

func TestSpeakerNoteGoesToTheEndingOnTheScreen(t *testing.T) {
	p := openEndings(t, filesWithThreeEndings()["written"], "").pressUntil("right", "Bnote2").press(`"`, "esc")
	p.runCommands("! Mine.").press("r", "enter")
	if saved, _ := os.ReadFile("endings.synod"); !strings.Contains(string(saved), "Bnote2.\n! Mine.") {
		t.Errorf("got\n%s\nwant the speaker's note in the second ending", saved)
	}
}

func TestPlayingFromAForkKeepsToTheEndingOnTheScreen(t *testing.T) {
	for _, kind := range []string{"written", "undone"} {
		for _, keys := range []string{`" esc space`, "_ space"} {
			p := openEndings(t, filesWithThreeEndings()[kind], "").pressUntil("right", "Bnote3").press("left")
			p.playOneStep(strings.Fields(keys)...).expect("Bnote3")
		}
	}
}

func TestRecordingReopensOnTheEndingThatWasEdited(t *testing.T) {
	p := openEndings(t, filesWithThreeEndings()["written"], "").pressUntil("right", "Anote2").press(`"`).submit(" More.")
	p.session().Finish()
	recording, _, err := recfile.Load("recording", []byte(p.session().Journal.CompleteText()))
	if err != nil {
		t.Fatal(err)
	}
	start(t, 80, 24, Options{Open: recording, Name: "endings", At: session.AtEnd, NoRecord: true}).expect("Anote2. More.")
}

func TestEditSkipsAFalseStart(t *testing.T) {
	a := newAuthor(t, "paxos").stepTo(1)
	a.Seek(0)
	a.toggle("A3")
	a.stepTo(6).annotate(script.Narrate, "Real.")
	view(t, a.text(), Options{}).press(`"`, "esc").pressUntil("right", "Real.")
}

func TestEditOfAMissingVisitHasNoEffect(t *testing.T) {
	for _, edit := range []string{`edit a2 note -3 "x"`, `edit a1 note -1 "x"`, `edti a2 note -1 "x"`} {
		text := strings.Replace(filesWithThreeEndings()["recorded"], "# the end", "# "+edit+"\n# the end", 1)
		s, warnings, err := recfile.Load("endings.synod", []byte(text))
		if err != nil || len(warnings) != 1 || !slices.Equal(listTextLines(s.Print()), listTextLines(text)) {
			t.Errorf("%s: got the warnings %q and the error %v, want one warning and the same notes", edit, warnings, err)
		}
	}
}

func TestFollowerSeesThePresentersEnding(t *testing.T) {
	scene := entryOf(t, "endings", filesWithThreeEndings()["written"])
	p := startLecture(t, Options{Open: scene.Script, Name: scene.Name, Layout: "presenter"})
	p.press("esc").pressUntil("pgdown", "Cnote4").pressUntil("pgup", "Anote2")
	p.join("ann").expect("Anote2")
}

func TestContinuedScenarioHasAnEditedNoteOnce(t *testing.T) {
	p := openPresetWith(t, 80, 24, "first-steps", Options{At: "2", NoRecord: true})
	p.runCommands("crash A3").press("left", `"`).submit(" More.")
	want := p.session().Journal.Annotation(script.Narrate)
	p.session().Finish()

	recording, _, err := recfile.Load("recording", []byte(p.session().Journal.CompleteText()))
	if err != nil {
		t.Fatal(err)
	}
	source := session.SourceOf(recording, nil, "first-steps", presets.Protocols())
	p = start(t, 80, 24, Options{Open: recording, Source: source, Name: "first-steps", At: session.AtEnd, NoRecord: true})
	if got := p.session().Journal.Annotation(script.Narrate); source == nil || got != want {
		t.Errorf("got the note %q, want %q", got, want)
	}
}

func TestPresenterStartsAgainWithTheFirstEnding(t *testing.T) {
	const text = "synod: 1\nprotocol: paxos\n---\n> Alpha.\ncrash A1\ncrash A2\n> Bravo.\n" +
		"back 2\n> Charlie.\ncrash A1\n> Delta.\ncrash A3\n> Echo.\n"
	for _, readUpTo := range []string{"Charlie.", "Delta.", "Echo."} {
		for _, key := range []string{"pgdown", "right"} {
			p := openEndings(t, text, "presenter").pressUntil("pgdown", readUpTo).press("g").expect("Alpha.")
			p.pressUntil(key, "Bravo.").pressUntil(key, "Charlie.").pressUntil(key, "Echo.")
		}
	}
}

func TestPresenterStartsATrimmedLectureAgainWithTheFirstEnding(t *testing.T) {
	text := strings.Replace(filesWithThreeEndings()["trimmed"], "begin: 1", "begin: 2", 1)
	for _, key := range []string{"pgdown", "right"} {
		p := openEndings(t, text, "presenter").pressUntil("pgdown", "Cnote4").press("g").expectAtStep(2)
		p.pressUntil(key, "Anote3").pressUntil(key, "Bnote4").pressUntil(key, "Cnote4")
	}
}
