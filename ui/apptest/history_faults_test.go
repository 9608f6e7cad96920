package apptest

import (
	"os"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/ui/internal/session/rundoc"
)

// These tests repeat faults that TestHistoryLaws cannot draw.

// A recording's author may have stepped back before quitting.
func TestLectureOfATrimmedLogGoesOnToTheEndOfItsTrim(t *testing.T) {
	o := optionsToOpen(t, "../../presets/testdata/recordings/2026-12-27/edited-log.synod")
	o.Layout, o.NoRecord = "presenter", true
	start(t, 80, 24, o).expectAtStep(3).press(slices.Repeat([]string{"pgdown"}, 20)...).expectAtStep(26)
}

func TestCopyHasEachEndingOnceAfterAnUndoWhileRereading(t *testing.T) {
	p := openEndings(t, filesWithThreeEndings()["recorded"], "")
	p.press("pgdown").runCommands("crash L1").repeat(5, "left").press("home").pressUntil("right", "Cnote4")
	p.press("backspace").expect("Undone: the crash of A1").press("r", "ctrl+u").submit("copy")

	text, err := os.ReadFile("copy.synod")
	if got := noteOfEnding.FindAllString(string(text), -1); err != nil || !slices.Equal(got, notesOfEndings) {
		t.Errorf("the copy has the notes %v (%v), want %v", got, err, notesOfEndings)
	}
}

func TestArrowAndPageDownSkipTheSameFalseStart(t *testing.T) {
	a := newAuthor(t, "paxos")
	a.stepTo(5).Seek(1)
	text := view(t, a.text(), Options{}).runCommands("goto 1", "delay P2>A1", "step 3").session().Journal.Text()

	for _, key := range []string{"right", "pgdown"} {
		p := view(t, text, Options{})
		replay := p.session().History.Tour(rundoc.Replay)
		if len(replay.Endings) != 1 || len(p.session().History.Tour(rundoc.View{}).Endings) != 2 {
			t.Fatalf("want a false start and one ending in\n%s", text)
		}
		for presses := 0; presses < 20 && !strings.Contains(p.screenText(), "The recording ends here"); presses++ {
			if at := p.press(key).session().Timeline.Cursor(); !replay.Has(at) {
				t.Fatalf("%s shows %s of the false start", key, at.ID())
			}
		}
	}
}

func TestUndoingARepeatedDelayKeepsTheSavedEnding(t *testing.T) {
	t.Chdir(t.TempDir())
	a := newAuthor(t, "paxos")
	a.stepTo(3).annotate(script.Narrate, "Without a fault.")
	text := view(t, a.text(), Options{}).runCommands("goto 1", "delay P2>A2", "step 4", "crash A3").session().Journal.Text()

	p := view(t, text, Options{}).press("right").runCommands("delay P2>A2").press("right", "backspace").expect("Undone: the delay")
	p.press("r", "ctrl+u").submit("copy")
	openSavedFile(t, "copy.synod").pressUntil("pgdown", "A3 crashes")
}
