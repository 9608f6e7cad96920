package apptest

import (
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session"
	"synod/ui/internal/text/textwidth"
)

// findPanel returns the first row of the panel, which spans the window.
func (p *program) findPanel() int {
	p.t.Helper()
	for y := range p.height() {
		if _, style := p.m.Canvas().Cell(0, y); style.IsShaded() {
			return y
		}
	}
	p.t.Fatalf("got no panel:\n%s", p.screenText())
	return 0
}

func TestLessonsPictureIsCloseAboveItsPanel(t *testing.T) {
	useTempDataFolder(t)
	for _, size := range [][2]int{{80, 24}, {120, 35}, {200, 60}} {
		p := openLesson(t, size[0], size[1], "L1", Options{NoRecord: true}).press("enter")
		panel := p.findPanel()
		for range 2 {
			const longestGap = 3
			if got := p.press("enter").findPanel(); got != panel {
				t.Errorf("%v: the panel moves from row %d to %d", size, panel, got)
			}
			above := strings.Split(p.screenText(), "\n")[panel-longestGap-1 : panel]
			if strings.TrimSpace(strings.Join(above, "")) == "" {
				t.Errorf("%v: got more than %d blank rows above the panel:\n%s", size, longestGap, p.screenText())
			}
		}
	}
}

func TestAnswerDoesNotMoveItsQuestion(t *testing.T) {
	testenv.NeedLong(t, "it goes through a lesson")
	for _, lesson := range allLessons() {
		for _, size := range [][2]int{{80, 24}, {120, 35}} {
			p := openLesson(t, size[0], size[1], lesson.ID, Options{NoRecord: true})
			for r := p.reader(); r.Card().Kind != session.ExerciseCard && r.Card().Kind != session.RecapCard &&
				p.reader() == r; p.completeCard() {
				if c := r.Card(); c.Kind == session.QuestionCard && r.Run.Lesson.Answers[c.Entry] == 0 {
					p.expectQuestionStays()
				}
			}
		}
	}
}

// expectQuestionStays gives a wrong and then the right answer.
func (p *program) expectQuestionStays() {
	p.t.Helper()
	question := textwidth.Wrap(p.reader().Card().Entry.Text, 30)[0]
	_, want := p.locate(question)
	for _, isRight := range []bool{false, true} {
		if _, got := p.answerCard(isRight).locate(question); got != want {
			p.t.Errorf("the question moves from row %d to %d:\n%s", want, got, p.screenText())
		}
		if _, y := p.locate(question); !isRight && !p.hasRedCrossBelow(y) {
			p.t.Errorf("got no red ✗ at the wrong answer:\n%s", p.screenText())
		}
	}
}

func (p *program) hasRedCrossBelow(y int) bool {
	for ; y < p.height(); y++ {
		if x := strings.Index(p.row(y), "✗"); x >= 0 {
			_, style := p.m.Canvas().Cell(x, y)
			return style.Role() == canvas.Danger
		}
	}
	return false
}
