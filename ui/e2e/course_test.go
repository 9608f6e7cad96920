package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	lang "synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/course/tracks"
	"synod/ui/internal/narrate"
)

const mainButton = `document.querySelector("#next")`

// openCard opens a lesson at its first card for which a JavaScript condition on card holds.
func (lp *lessonPage) openCard(lesson, condition string) {
	lp.t.Helper()
	lp.open("lesson/" + lesson + ".html")
	lp.eval(`cardView.readData().then(lesson => location.hash = globalThis.wanted = 1 + lesson.cards.filter(card => !card.routine).findIndex(card => ` + condition + `))`)
	lp.waitForValue(`document.querySelector("#progress").value === globalThis.wanted`, "true")
}

// solveFirstExercise opens a lesson at its first exercise, and plays the solution.
func (lp *lessonPage) solveFirstExercise(lesson string) {
	lp.t.Helper()
	l, _ := presets.FindLesson(lesson)
	for _, p := range l.Scenes {
		if p.Script.Head.Lesson.Goal != "" {
			lp.openCard(lesson, `card.kind === "turn"`)
			lp.waitForCardText("no step yet")
			lp.solveExercise(p)
			return
		}
	}
}

// answer gives a right or a wrong answer to the question on the card.
func (lp *lessonPage) answer(right bool) {
	lp.t.Helper()
	l, _ := presets.FindLesson(lp.eval(`location.pathname.match(/L\d+/)`))
	for _, q := range l.Questions() {
		if strings.Contains(lp.cardText(), narrate.Clean(q.Text)) {
			lp.tapText(q.Answers[slices.IndexFunc(q.Answers, func(a lang.Answer) bool { return a.Right == right })].Text)
			lp.waitForValue(`!!document.querySelector(".because")`, "true")
			return
		}
	}
	lp.t.Fatalf("the card has no question:\n%s", lp.cardText())
}

// finishLesson goes on to the last card, and gives the right answers on the way.
func (lp *lessonPage) finishLesson() {
	lp.t.Helper()
	for n := 0; !strings.Contains(lp.cardText(), "To keep"); n++ {
		if n > 100 {
			lp.t.Fatalf("the lesson does not end:\n%s", lp.cardText())
		}
		if lp.eval(mainButton+".textContent") == "Choose an answer" {
			lp.answer(true)
		}
		lp.eval(mainButton + ".click()")
	}
}

// checkChoiceIsInReach checks that a choice of the exercise is wholly visible, or that the main button looks enabled
// and brings one into view.
func (lp *lessonPage) checkChoiceIsInReach() {
	lp.t.Helper()
	const showsChoice = `[...document.querySelectorAll("#card > .choice, #card summary")].some(e => {
		const choice = e.getBoundingClientRect(), card = e.closest("#card").getBoundingClientRect()
		return choice.top >= card.top - 1 && choice.bottom <= card.bottom + 1
	})`
	if lp.eval(showsChoice) == "true" {
		return
	}

	if lp.eval(mainButton+`.getAttribute("aria-disabled")`) == "true" {
		lp.t.Fatalf("%s shows no choice, and its main button looks disabled:\n%s", lp.eval("location.href"), lp.cardText())
	}
	lp.tapElement(mainButton)
	lp.waitForValue(showsChoice, "true")
}

// The check is part of solveExercise.
func TestCoreExercisesShowTheirChoicesOnAPhone(t *testing.T) {
	r := newPhone(t)
	r.reduceMotion()
	for _, id := range tracks.Core().Lessons {
		r.solveFirstExercise(id)
	}
	r.checkClean()
}

func TestDeadEndAsksForNoChoice(t *testing.T) {
	r := newPhone(t)
	r.reduceMotion()
	r.openCard("L2", `card.kind === "turn"`)
	r.waitForCardText("no step yet")
	for _, progress := range []string{"1 step so far", "Out of reach"} {
		r.tapElement(`[...document.querySelectorAll("#card .choice")].find(choice => choice.textContent.includes("pear"))`)
		r.waitForCardText(progress)
	}
	r.waitForValue(mainButton+".textContent", "Take back, or start again")
	r.checkClean()
}

func TestFinishedLessonGivesWayToTheNext(t *testing.T) {
	r := newPhone(t)
	r.reduceMotion()
	r.openCard("L1", `card.kind === "ask"`)
	r.answer(true)
	r.solveFirstExercise("L1")
	r.finishLesson()

	r.tapText("All lessons")
	r.waitForValue(`[...document.querySelectorAll("[data-lesson] span")].slice(0, 2).map(e => e.textContent)`, "✓,Go on")
	r.tapText("synod")
	r.waitForValue(`document.querySelector("#learn span")?.textContent`, "Go on with L2")
	r.tapText("Learn")
	r.waitForValue("location.pathname", "/lesson/L2.html")

	// A look at the finished lesson changes nothing, but it can be taken again.
	finished := r.eval(storedProgress)
	r.open("lesson/L1.html")
	r.tapText("Back")
	r.waitForCardText("Why more than half?")
	r.tapText("Next")
	r.waitForCardText("To keep")
	r.waitForValue(storedProgress, finished)

	r.tapText("Take the lesson again")
	r.waitForValue("location.hash", "#1")
	r.openCard("L1", `card.kind === "ask"`)
	r.waitForValue(mainButton+".textContent", "Choose an answer")
	r.openCard("L1", `card.kind === "turn"`)
	r.waitForCardText("no step yet")
	r.checkClean()
}

func TestDecideLeadsToTheNextLesson(t *testing.T) {
	r := newPhone(t)
	r.openCard("L14", `card.kind === "end"`)
	r.waitForValue(mainButton+".textContent", "Exercise: decide as the replica")
	r.tapElement(mainButton)
	r.waitForText("You see only")
	r.tapText("Leave")
	r.waitForValue("location.pathname", "/lesson/"+tracks.After("L14")+".html")
	r.checkClean()
}

func TestSmallScreenOffersDecideBesideTheNextLesson(t *testing.T) {
	r := newPhone(t)
	r.withholdProgram()
	for _, size := range [][2]int{{320, 568}, {844, 390}} {
		r.call("Emulation.setDeviceMetricsOverride", map[string]any{"width": size[0], "height": size[1], "deviceScaleFactor": 2, "mobile": true})
		r.openCard("L3", `card.kind === "end"`)
		r.waitForCardText("Exercise: decide as the acceptor")
		r.tapElement(mainButton)
		r.waitForValue("location.pathname", fmt.Sprintf("/lesson/%s.html", tracks.After("L3")))
	}
}

func TestTerminalViewAndLectureLeadHome(t *testing.T) {
	r := newPhone(t)
	r.navigate("all.html").waitForText("> Play")
	r.tapText("Front page")
	r.waitForValue("location.pathname", "/")

	r.call("Page.navigate", map[string]any{"url": r.server + "follow.html"})
	r.tapText("synod")
	r.waitForValue("location.pathname", "/")
}

// The exercise's program draws a card whenever it has loaded, which may be just after the address has changed.
func TestChangedAddressSurvivesACardThatIsDrawnMeanwhile(t *testing.T) {
	r := newPhone(t)
	r.reduceMotion()
	r.open("lesson/L1.html")
	r.eval(`(location.hash = 5, ` + mainButton + `.click())`)
	r.waitForValue(`document.querySelector("#progress").value`, "5")
}
