package e2e

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	lang "synod/engine/script"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/session"
)

// lessonPage drives the HTML page of a lesson or a lecture.
type lessonPage struct{ *appPage }

// waitForValue polls until a JavaScript expression evaluates to want.
func (lp *lessonPage) waitForValue(expression, want string) {
	lp.t.Helper()
	for end := time.Now().Add(waitTimeout); lp.eval(expression) != want; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			lp.t.Fatalf("%s = %q, want %q\n%s", expression, lp.eval(expression), want, strings.Join(lp.console, "\n"))
		}
	}
}

// tapText taps the button or link with the given text.
func (lp *lessonPage) tapText(text string) {
	lp.t.Helper()
	lp.waitForValue("document.readyState", "complete") // so that the style sheet applies
	lp.tapElement(fmt.Sprintf(`[...document.querySelectorAll("button, a, summary")].find(e => (e.querySelector("b") ?? e).textContent.replace(/^[✓✗] |^\d\. /, "") === %q)`, text))
}

// tapElement waits for the element that a JavaScript expression selects, and taps its center. It
// fails if the element stays too small for a finger. The target of a part of the picture is larger
// than its shape; see TestPlayWorksByTouch.
func (lp *lessonPage) tapElement(element string) {
	lp.t.Helper()
	lp.tapAt(lp.locateElement(element))
}

// locateElement is tapElement without the tap. It returns the element's center.
func (lp *lessonPage) locateElement(element string) (x, y float64) {
	lp.t.Helper()
	at := fmt.Sprintf(`(() => { const e = %s; if (!e) return ""; e.scrollIntoView({ block: "nearest" }); const b = e.getBoundingClientRect(); return [b.x + b.width / 2, b.y + b.height / 2, e instanceof SVGElement ? 44 : b.height] })()`, element)
	var high float64
	for end := time.Now().Add(waitTimeout); ; time.Sleep(10 * time.Millisecond) {
		if n, _ := fmt.Sscanf(lp.eval(at), "%f,%f,%f", &x, &y, &high); n == 3 && high >= 44 {
			return x, y
		}
		if time.Now().After(end) {
			lp.t.Fatalf("%s is %v pixels high, want at least 44; page:\n%s", element, high, lp.eval("document.body.innerText"))
		}
	}
}

func (lp *lessonPage) tapAt(x, y float64) {
	lp.t.Helper()
	lp.call("Input.dispatchTouchEvent", map[string]any{"type": "touchStart", "touchPoints": []map[string]any{{"x": x, "y": y}}})
	lp.call("Input.dispatchTouchEvent", map[string]any{"type": "touchEnd", "touchPoints": []any{}})
}

// clickElement clicks on an element with the mouse, a number of times in one series.
func (lp *lessonPage) clickElement(element string, clicks int) {
	lp.t.Helper()
	x, y := lp.locateElement(element)
	for n := 1; n <= clicks; n++ {
		for _, eventType := range []string{"mousePressed", "mouseReleased"} {
			lp.call("Input.dispatchMouseEvent", map[string]any{"type": eventType, "x": x, "y": y, "button": "left", "clickCount": n})
		}
	}
}

// reloadPage reloads the page, and waits for the new one.
func (lp *lessonPage) reloadPage() {
	lp.t.Helper()
	lp.eval("globalThis.isOld = true")
	lp.call("Page.reload", nil)
	lp.waitForValue("globalThis.isOld + document.readyState", "undefinedcomplete")
}

func (lp *lessonPage) cardText() string { return lp.eval(`document.querySelector("#card").innerText`) }

func (lp *lessonPage) waitForCardText(text string) {
	lp.t.Helper()
	lp.waitForValue(fmt.Sprintf(`document.querySelector("#card")?.innerText.includes(%q)`, text), "true")
}

// newPhone returns a browser that emulates a phone with a touch screen.
func newPhone(t *testing.T) *lessonPage {
	r := &lessonPage{newAppPage(t)}
	r.call("Emulation.setDeviceMetricsOverride", map[string]any{"width": 390, "height": 844, "deviceScaleFactor": 2, "mobile": true})
	r.call("Emulation.setTouchEmulationEnabled", map[string]any{"enabled": true})

	// A test taps faster than a finger, so none of its taps counts as the second of a double tap.
	r.call("Page.addScriptToEvaluateOnNewDocument", map[string]any{"source": `
		addEventListener("click", e => e.isTrusted && e.pointerType === "touch" && Object.defineProperty(e, "detail", { value: 1 }), true)`})
	return r
}

// answerWrongThenRight gives one wrong answer and then a right one. It checks that each shows its
// reason, and that the question is saved as missed.
func (lp *lessonPage) answerWrongThenRight(q *lang.Entry) {
	lp.t.Helper()
	lp.tapText("Choose an answer")
	defer func() {
		if missed := lp.eval(`localStorage.getItem("synod:/this browser/synod/course.json").includes(String.fromCharCode(...new TextEncoder().encode(` + strconv.Quote(q.Text) + `)))`); missed != "true" {
			lp.t.Errorf("the question was not saved as missed: %s", q.Text)
		}
	}()
	for _, right := range []bool{false, true} {
		for _, a := range q.Answers {
			if a.Right != right {
				continue
			}
			lp.tapText(a.Text)
			if !strings.Contains(lp.cardText(), a.Because) || !strings.Contains(lp.eval(`document.querySelector("#said").textContent`), a.Because) {
				lp.t.Errorf("the reason for %q is not shown and announced:\n%s", a.Text, lp.cardText())
			}
			break
		}
	}
}

// solveExercise plays the solution in p's file, tapping messages in the picture and buttons in
// turn.
func (lp *lessonPage) solveExercise(p presets.Preset) {
	lp.t.Helper()
	l, _ := presets.FindLesson(p.Script.Head.Lesson.ID)
	at := slices.IndexFunc(l.Scenes, func(o presets.Preset) bool { return o.Name == p.Name })
	here, err := session.NewReader(l, at, func(p presets.Preset) (*session.Session, error) { return session.Open(p.Script, presets.Protocols()) })
	if err != nil {
		lp.t.Fatal(err)
	}
	here.GoTo(session.AtEnd)
	for i := 0; here.Card().Kind == session.ExerciseCard; i++ {
		lp.checkChoiceIsInReach()
		w := here.Run.Timeline.Cursor().World
		c, _ := w.Resolve(p.Script.Head.Lesson.Solution[here.Run.Lesson.StepsTaken()])
		all := diagram.SortByRow(w, here.Choices(false))
		n := slices.Index(all, c)
		if n < 0 {
			n = len(all) + slices.Index(here.Choices(true), c)
			lp.eval(`document.querySelector("#card details").open = true`)
		}
		if button := fmt.Sprintf(`document.querySelectorAll("#card .choice")[%d]`, n); i%2 == 0 {
			lp.tapElement(fmt.Sprintf(`[...document.querySelectorAll("#picture [data-n], #picture [data-choice]")].find(e => e.dataset.n == %d || e.dataset.choice === %q) ?? %s`, n+1, c.Line(), button))
		} else {
			lp.tapElement(button)
		}
		here.Take(c)
		if here.Card().Kind == session.ExerciseCard {
			lp.waitForCardText(narrate.FormatSteps(here.Run.Lesson.StepsTaken()) + " so far")
		}
	}
	lp.waitForCardText(here.Run.Lesson.DescribeResult())
}

// Taps alone lead through a whole lesson without skipping a question, search or exercise, and a
// later visit resumes at the same card.
func TestLessonPageWorksByTouch(t *testing.T) {
	r := newPhone(t)
	r.reduceMotion() // so that messages are where they will stay
	r.open("")
	r.tapText("Learn")
	for _, id := range []string{"L1", "L2", "L4", "L22"} {
		r.waitForValue(`document.querySelectorAll("#lessons a[data-lesson]").length`, strconv.Itoa(len(presets.CourseCards())))
		l, _ := presets.FindLesson(id)
		r.tapText(id + " · " + l.Title())
		r.waitForValue("location.pathname + location.hash", "/lesson/"+id+".html#1")
		questions, turns := l.Questions(), 0
		last := r.eval(`document.querySelector("#progress").max`)
		for n := 1; fmt.Sprint(n) != last; n++ {
			r.waitForValue("location.hash", fmt.Sprintf("#%d", n))
			r.checkFits()
			switch text, next := r.cardText(), r.eval(`document.querySelector("#next").textContent`); {
			case strings.HasPrefix(next, "Crash "):
				r.tapElement(fmt.Sprintf(`document.querySelector('[data-host=%q]')`, strings.TrimPrefix(next, "Crash ")))
				continue
			case len(questions) > 0 && strings.Contains(text, narrate.Clean(questions[0].Text)):
				r.answerWrongThenRight(questions[0])
				questions = questions[1:]
			case next == "Try it":
				r.tapText("Try it")
			case next == "Choose what happens" || next == "Your turn, in a moment":
				r.waitForCardText("no step yet")
				r.pressKeys("Enter", "Enter")
				for _, p := range l.Scenes {
					if p.Script.Head.Lesson.Goal == "" {
						continue
					}
					r.solveExercise(p)
					turns++
				}
				r.waitForValue("location.hash", fmt.Sprintf("#%d", n+1))
				continue
			}
			r.tapText("Next")
		}
		if len(questions) > 0 || turns == 0 {
			t.Errorf("%s: got %d unasked questions and %d exercises, want 0 and at least 1", id, len(questions), turns)
		}
		at := r.eval("location.hash")
		r.call("Page.navigate", map[string]any{"url": r.server + "lesson/" + id + ".html"})
		r.waitForValue("location.hash", at)
		r.tapText("All lessons")
	}
	r.checkClean()
}

// Routine steps play by themselves up to the next card, and Back passes over them.
func TestLessonPagePlaysRoutineSteps(t *testing.T) {
	r := newPhone(t)
	r.open("lesson/L24.html#5")
	r.waitForCardText("S1 applies it and replies")
	r.eval(`(window.labels = [], new MutationObserver(() => labels.push(document.querySelector("#next").textContent)).observe(document.querySelector("#next"), { childList: true }), true)`)
	r.tapText("Next")
	r.waitForCardText("beat timer has expired")
	r.waitForValue(`location.hash + " " + labels.join()`, "#6 Skip,Skip,Next")
	r.tapText("Back")
	r.waitForCardText("S1 applies it and replies")
	r.checkClean()
}

// The lesson page, the full program and the site's index share the saved position.
func TestLessonPositionIsShared(t *testing.T) {
	r := newPhone(t)
	r.open("lesson/L4.html")
	r.tapText("Next")
	r.waitForValue("location.hash", "#2")
	r.tapText("Terminal view")
	r.waitForText("Core 4 of 8 · L4", "2 of ")
	r.tapText("Next")
	r.waitForText("3 of ")
	r.eval("history.back()")
	r.waitForValue("location.pathname + location.hash", "/lesson/L4.html#3")
	r.tapText("All lessons")
	r.waitForValue(`document.querySelector("#lessons .last span")?.textContent.split(" of ")[0]`, "Go on · 3")
	r.checkClean()
}

// An exercise shows the download's progress while the program loads, and an interrupted download
// resumes.
func TestInterruptedDownloadResumes(t *testing.T) {
	r := newPhone(t)
	dir, _ := buildSite()
	files, goOn, ranges := http.FileServer(http.Dir(dir)), make(chan struct{}), make(chan string, 10)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		if part := q.Header.Get("Range"); part != "" {
			ranges <- part
			<-goOn
		} else if strings.HasSuffix(q.URL.Path, ".bin") {
			f, err := os.Open(filepath.Join(dir, q.URL.Path))
			if err == nil {
				_, _ = io.CopyN(w, f, 2<<20)
				f.Close()
			}
			panic(http.ErrAbortHandler)
		}
		files.ServeHTTP(w, q)
	}))
	t.Cleanup(server.Close)
	r.call("Page.navigate", map[string]any{"url": server.URL + "/lesson/L2.html"})
	r.waitForValue("location.hash", "#1")
	r.eval(`cardView.readData().then(lesson => location.hash = 1 + lesson.cards.filter(c => !c.routine).findIndex(c => c.kind === "turn"))`)
	r.waitForCardText("MB. The connection is gone. It goes on as soon as that is back.")
	if part := <-ranges; part == "bytes=0-" {
		t.Errorf("the download restarted with range %s", part)
	}
	close(goOn)
	r.waitForCardText("no step yet")
}

// Keys never skip an unanswered question, and the URL tracks the current card.
func TestLessonPageWorksByKeyboard(t *testing.T) {
	r := &lessonPage{newAppPage(t)}
	r.call("Page.navigate", map[string]any{"url": r.server + "lesson/L2.html"})
	r.waitForValue("document.readyState + location.hash", "complete#1")
	l, _ := presets.FindLesson("L2")
	first := l.Questions()[0]
	r.pressKeys("Enter", "Enter", "ArrowRight", "Enter", " ")
	r.waitForValue("location.hash + document.querySelectorAll('.because').length", "#10")
	seed := r.eval(`JSON.parse(localStorage.getItem("synod:/this browser/synod/course.json").split(" ").slice(2).join(" ")).seed`)
	for place, n := range narrate.ShuffleAnswers(seed, first) { // the same order as in the full program
		if first.Answers[n].Right {
			r.pressKeys(fmt.Sprint(place + 1))
		}
	}
	r.waitForValue("document.querySelector('.because')?.textContent", first.Reason())
	r.pressKeys("ArrowRight", "ArrowRight")
	r.waitForValue("location.hash", "#3")
	r.pressKeys("ArrowLeft")
	r.waitForValue("location.hash", "#2")
	r.checkClean()
}
