package e2e

import (
	"fmt"
	"testing"
)

// noteInList is an expression for what the list of lessons says about a lesson or a round.
func noteInList(stop string) string {
	return fmt.Sprintf(`document.querySelector('[data-lesson="%s"] span, [data-round="%[1]s"] span')?.textContent`, stop)
}

func TestHalfReadLessonHasNoTick(t *testing.T) {
	r := newPhone(t)
	r.reduceMotion()
	r.solveFirstExercise("L5")
	r.open("lesson/L6.html")
	r.tapText("Next")
	r.tapText("All lessons")
	r.waitForValue(`/^\d+ of \d+$/.test(`+noteInList("L5")+`)`, "true")
	r.checkClean()
}

func TestSkippedExerciseIsPointedOut(t *testing.T) {
	r := newPhone(t)
	r.reduceMotion()
	r.openCard("L1", `card.kind === "solved"`)
	r.finishLesson()
	r.waitForCardText("Do the exercise")

	r.tapText("All lessons")
	r.waitForValue(noteInList("L1"), "Go on · exercise open")
	r.tapElement(`document.querySelector(".last")`)
	r.waitForCardText("no step yet")

	r.solveFirstExercise("L1")
	r.tapText("All lessons")
	r.waitForValue(noteInList("L1"), "✓")
	r.checkClean()
}

func TestCourseLeadsThroughARoundAndTicksIt(t *testing.T) {
	r := newPhone(t)
	r.reduceMotion()
	r.solveFirstExercise("L3")
	r.finishLesson()
	r.tapText("All lessons")
	r.waitForValue(noteInList("be-acceptor"), "Go on")

	// Each option is tried in turn, so some answers are wrong.
	r.tapElement(`document.querySelector(".last")`)
	r.waitForText("You see only")
	r.waitForValue(`(globalThis.turn ??= 0, [String(1 + turn++ % 3), "Enter"].forEach(key => synod.key(key, "", false, false, false, false)),
		storage.hasReachedEnd("be-acceptor"))`, "true")
	r.open("lessons.html")
	r.waitForValue(noteInList("be-acceptor")+` + " " + `+noteInList("L4"), "✓ Go on")
	r.checkClean()
}

func TestAnswerFromALinkKeepsThePlace(t *testing.T) {
	r := newPhone(t)
	r.withholdProgram()
	r.open("lesson/L14.html")
	r.tapText("Next")
	r.openCard("L14", `card.kind === "ask" && card.text.startsWith("What would have saved")`)
	r.answer(true)
	r.open("lesson/L14.html")
	r.waitForValue("location.hash", "#2")
}

func TestReloadKeepsAReviewOpen(t *testing.T) {
	r := newPhone(t)
	r.withholdProgram()
	r.openCard("L1", `card.kind === "ask"`)
	r.answer(false)
	r.answer(true)
	r.tapText("All lessons")
	r.tapText("Review 1 missed question")
	r.waitForValue(mainButton+"?.textContent", "Choose an answer")
	r.reloadPage()
	r.waitForValue(mainButton+"?.textContent + document.querySelectorAll('.right, .wrong').length", "Choose an answer0")
}

func TestTickIsSavedOnceThereIsRoom(t *testing.T) {
	r := newPhone(t)
	r.reduceMotion()
	r.open("lesson/L1.html")
	r.storeOldRecording(1 << 24)
	r.solveFirstExercise("L1")
	r.waitForValue(`!!progress.course.read().lessons.L1`, "false")

	r.eval(fmt.Sprintf("localStorage.removeItem(%q)", oldRecording))
	r.tapText("Next")
	r.waitForValue(`!!progress.course.read().lessons.L1`, "true")
}

func TestSearchPrefersTheNamedTitleOrLesson(t *testing.T) {
	r := newPhone(t)
	r.open("lessons.html")
	for query, want := range map[string]string{"stale read": "A stale read", "lesson 4": "L4", "lesson 1": "L1"} {
		r.search(query, "")
		r.waitForValue(`document.querySelector("#results b").textContent.split(" · ")[0]`, want)
	}
}

func TestManualsPlayerComesIntoViewWithBothRuns(t *testing.T) {
	r := &lessonPage{newAppPage(t)}
	r.resize(1366, 768)
	r.call("Page.navigate", map[string]any{"url": r.server + "manual/play.html"})
	r.waitForValue("location.pathname + document.readyState", "/manual/play.htmlcomplete")
	r.eval(`(summary => { summary.scrollIntoView(false); summary.focus(); summary.click() })(document.querySelector("summary"))`)
	r.eval(`globalThis.player = document.querySelector("iframe")`)

	r.waitForValue("document.activeElement === player && player.getBoundingClientRect().bottom <= innerHeight + 1", "true")
	r.waitForValue(`/with .*persist-promise|\+persist-promise/.test(player.contentDocument.body.innerText)`, "true")
	r.waitForValue(`[...player.contentDocument.querySelectorAll("main, #said")].some(part => /\{\w+\}|tab history/.test(part.textContent))`, "false")
	r.checkClean()
}

func TestManualsPagesFitAPhoneAndObeyTheirPolicy(t *testing.T) {
	r := newPhone(t)
	for _, page := range []string{"recipes.html", "code.html"} {
		r.call("Page.navigate", map[string]any{"url": r.server + "manual/" + page})
		r.waitForValue("location.pathname + document.readyState", "/manual/"+page+"complete")
		r.waitForValue("document.documentElement.scrollWidth <= 390", "true")
		r.waitForValue(`document.querySelector(document.links[0].hash).tagName`, "MAIN")
	}
	r.checkClean()
}
