package apptest

import (
	"fmt"
	"slices"
	"testing"

	"synod/engine/script"
)

func TestNoKeyOfAViewerRevivesAnUndoneEnding(t *testing.T) {
	a := newAuthor(t, "multi-paxos")
	first := a.stepTo(7).toggle("S2")
	a.stepTo(12).annotate(script.Narrate, "Without S2.")
	a.Seek(5)
	a.toggle("S3")
	a.stepTo(10)

	for _, key := range []string{"right", "pgdown", "G"} {
		p := view(t, a.text(), Options{}).press("G", "backspace").expect("Undone: the crash of S3")
		p.press("home", "home").expectAtStep(0).press("pgdown").expectAtStep(first)
		for range 8 {
			p.press(key).expectNot("S3 crashes")
		}
		p.expectAtStep(12).expect("The recording ends here")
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
				want = 8
			}

			p := view(t, a.text(), Options{}).press("pgdown").expectAtStep(crash).press("backspace")
			p.press(slices.Repeat([]string{"right"}, ownSteps)...).press("r", "ctrl+u").submit("copy")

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
	text := view(t, a.stepTo(1).text(), Options{}).runCommands("goto 1", "delay P2>A2", "step 4", "crash A3").session().Journal.Text()

	for _, ownSteps := range []int{0, 1} {
		p := view(t, text, Options{}).press("pgdown").expectAtStep(1).press("backspace").expect("Undone: the delay")
		name := fmt.Sprint("copy", ownSteps)
		p.press(slices.Repeat([]string{"right"}, ownSteps)...).press("r", "ctrl+u").submit(name)

		p = openSavedFile(t, name+".synod").expectNot("crashed A3")
		p.press("G").expectAtStep(1 + ownSteps).expectNot("delayed")
	}
}

func TestUndoSaysThatItDiscardsTheTrim(t *testing.T) {
	const notice = "The trim is discarded."
	a := newAuthor(t, "paxos")
	a.stepTo(4).toggle("A2")
	a.stepTo(10).toggle("A2")
	a.stepTo(12).Journal.SetTrim(2, 8)

	p := view(t, a.text(), Options{}).runCommands("goto 12").press("backspace").expect("Undone: the restart of A2").expectNot(notice)
	p.press("backspace").expect("Undone: the crash of A2").expect(notice)
}

func TestIntroductionIsASentenceIfTheAuthorsOnlyDelayWasUndone(t *testing.T) {
	a := newAuthor(t, "paxos")
	p := view(t, a.stepTo(1).text(), Options{}).runCommands("goto 1", "delay P2>A2").press("backspace").expect("Undone: the delay")
	text := p.runCommands("step 3").session().Journal.Text()

	view(t, text, Options{}).expect("In this recording, the cluster runs by itself.")
}
