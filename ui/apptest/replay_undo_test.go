package apptest

import (
	"fmt"
	"slices"
	"testing"
)

func TestRecordingDoesNotEndBeforeAnUndoneEndingAfterHome(t *testing.T) {
	a := newAuthor(t, "multi-paxos")
	a.stepTo(7).toggle("S2")
	a.stepTo(12).Seek(5)
	crash := a.toggle("S3")
	a.stepTo(10)

	for _, key := range []string{"right", "pgdown"} {
		p := view(t, a.text(), Options{}).press("G", "backspace").expect("Undone: the crash of S3")
		p.press("home", "pgdown", "pgdown").expectAtStep(12).expectNot("The recording ends here")
		p.press(key, key).expectAtStep(crash).expect("S3 crashes")
	}
}

func TestScreenSaysWhichStepsAreUndone(t *testing.T) {
	a := newAuthor(t, "paxos")
	a.stepTo(4).toggle("A2")

	p := view(t, a.stepTo(9).text(), Options{}).press("G").expectNot("undone")
	p.press("backspace", "home").expectNot("undone")
	p.press("pgdown").expect("A2 crashes").expect("undone")
	p.press("G").expect("undone")
	p.press("esc", `"`).submit("Kept.").expect("Kept.").expectNot("undone")
}

func TestMarkOfUndoneStepsLeavesRoomForTheRuleThatIsOff(t *testing.T) {
	t.Chdir(t.TempDir())
	p := openPresetWith(t, 80, 24, "no-first-phase", Options{At: "1", NoRecord: true})
	p.runCommands("crash L1").press("G").pressThrough("r", "ctrl+u").submit("mine")

	p = openSavedFile(t, "mine.synod").press("G", "backspace", "home", "pgdown", "pgdown")
	p.expect("agreement violated").expect("rule off: prepare-first")
}

func TestUndoneStepsAreMarkedUntilPlayingOnBringsThemBack(t *testing.T) {
	t.Chdir(t.TempDir())
	a := newAuthor(t, "paxos")
	crash := a.stepTo(4).toggle("A2")
	text := a.stepTo(9).text()

	for presses, isUndone := range []bool{true, false} {
		p := view(t, text, Options{}).press("pgdown", "backspace", "home", "pgdown").expectAtStep(crash).expect("undone")
		for range presses {
			p.press("right").expectNot("undone")
		}

		name := fmt.Sprint("copy", presses)
		p.pressThrough("r", "ctrl+u").submit(name)
		if got := openSavedFile(t, name+".synod").press("G").step(); (got < crash) != isUndone {
			t.Errorf("after %d more steps: the copy ends at step %d, and the crash is step %d", presses, got, crash)
		}
	}
}

func TestCopyKeepsAnUndoThatWasMadeBeforeTheEndOfTheRecording(t *testing.T) {
	for _, hasSecondEnding := range []bool{false, true} {
		for _, ownSteps := range []int{0, 2} {
			t.Chdir(t.TempDir())
			a := newAuthor(t, "paxos")
			crash := a.stepTo(4).toggle("A2")
			a.stepTo(9)
			want := crash - 1 + ownSteps
			if hasSecondEnding {
				a.Seek(2)
				a.toggle("A3")
				a.stepTo(8)
			}
			if hasSecondEnding && ownSteps == 0 {
				want = 8
			}

			p := view(t, a.text(), Options{}).press("pgdown").expectAtStep(crash).press("backspace")
			p.press(slices.Repeat([]string{"right"}, ownSteps)...).pressThrough("r", "ctrl+u").submit("copy")

			p = openSavedFile(t, "copy.synod").expectNot("crashed A2")
			if hasSecondEnding {
				p.expect("crashed A3")
			}
			p.press("G").expectAtStep(want).expectNot("undone")
		}
	}
}

func TestCopyKeepsTheUndoOfADelayWhoseNextStepWasNotPlayed(t *testing.T) {
	t.Chdir(t.TempDir())
	a := newAuthor(t, "paxos")
	text := view(t, a.stepTo(1).text(), Options{}).runCommands("goto 1", "delay P2>A2", "step 4", "crash A3").session().Record.Text()

	for _, ownSteps := range []int{0, 1} {
		p := view(t, text, Options{}).press("pgdown").expectAtStep(1).press("backspace").expect("Undone: the delay")
		name := fmt.Sprint("copy", ownSteps)
		p.press(slices.Repeat([]string{"right"}, ownSteps)...).pressThrough("r", "ctrl+u").submit(name)

		p = openSavedFile(t, name+".synod").expectNot("crashed A3")
		p.press("G").expectAtStep(1 + ownSteps).expectNot("delayed")
	}
}

func TestUndoSaysThatItDiscardsTheTrim(t *testing.T) {
	const notice = "The trim is discarded."
	a := newAuthor(t, "paxos")
	a.stepTo(4).toggle("A2")
	a.stepTo(10).toggle("A2")
	a.stepTo(12).SetTrim(2, 8)

	p := view(t, a.text(), Options{}).runCommands("goto 12").press("backspace").expect("Undone: the restart of A2").expectNot(notice)
	p.press("backspace").expect("Undone: the crash of A2").expect(notice)
}

func TestIntroductionIsASentenceIfTheAuthorsOnlyDelayWasUndone(t *testing.T) {
	a := newAuthor(t, "paxos")
	p := view(t, a.stepTo(1).text(), Options{}).runCommands("goto 1", "delay P2>A2").press("backspace").expect("Undone: the delay")
	text := p.runCommands("step 3").session().Record.Text()

	view(t, text, Options{}).expect("In this recording, the cluster runs by itself.")
}
