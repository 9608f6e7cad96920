package apptest

import "testing"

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

func TestUndoSaysThatItDiscardsTheTrim(t *testing.T) {
	const notice = "The trim is discarded."
	a := newAuthor(t, "paxos")
	a.stepTo(4).toggle("A2")
	a.stepTo(10).toggle("A2")
	a.stepTo(12).SetTrim(2, 8)

	p := view(t, a.text(), Options{}).runCommands("goto 12").press("backspace").expect("Undone: the restart of A2").expectNot(notice)
	p.press("backspace").expect("Undone: the crash of A2").expect(notice)
}
