package apptest

import "testing"

func TestLocalViewShowsTheCheckersAnswer(t *testing.T) {
	p := openPresetWith(t, 80, 24, "chosen-but-unknown", Options{At: "11"}).press("f", "K").pressAndWait("enter")
	p.expectWrapped(p.session().Inquiry.QueryAtCursor().Answer)
}

func TestOpenQuestionGivesWayToTheCheckersAnswer(t *testing.T) {
	p := openPreset(t, 80, 24, "no-retry").press("G", "D", "ctrl+u").typeText(`up("P1")`).pressAndWait("enter")
	p.expectWrapped(p.session().Inquiry.QueryAtCursor().Answer)

	question := p.session().Lesson.Question()
	p.press("l").expectWrapped(question.Text).expectNot("· right")
}
