package e2e

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/storage/userdata"
)

// storedProgress is the student's progress as JSON: the course's file, and the answers by lesson.
const storedProgress = `(() => {
	const file = localStorage.getItem("synod:/this browser/synod/course.json")?.split(" ").slice(2).join(" ")
	const lessons = Object.keys(localStorage).filter(key => key.startsWith("synod lesson ")).sort()
	const answers = Object.fromEntries(lessons.map(key => [key.split(" ")[2], JSON.parse(localStorage.getItem(key))]))
	return JSON.stringify({ course: JSON.parse(decodeURIComponent(escape(file ?? "{}"))), answers })
})()`

// lessonProgress is what a student has done in a lesson.
type lessonProgress struct {
	Place    int                 // the Seen of the furthest card, or 0
	Steps    int                 // in the exercise
	Answers  map[string][]string // by question; empty for a skipped one
	Missed   []string
	IsSolved bool
	IsLast   bool
}

// student acts at random on the pages of some lessons, and keeps their own account of what they have done.
type student struct {
	*lessonPage // the tab in front
	otherTab    *lessonPage
	random      *rand.Rand
	stops       map[string][]cards.Card // by lesson
	done        map[string]*lessonProgress
	startStep   map[string]int // of each lesson's exercise
}

// describeStored returns the stored progress in the form of the student's account.
func (s *student) describeStored() string {
	var stored struct {
		Course  userdata.Progress
		Answers map[string]map[string][]string
	}
	if err := json.Unmarshal([]byte(s.eval(storedProgress)), &stored); err != nil {
		s.t.Fatal(err)
	}

	all := map[string]*lessonProgress{}
	for id := range s.done {
		place := stored.Course.Places[id]
		p := &lessonProgress{Place: place.Seen, Answers: map[string][]string{}, IsLast: stored.Course.Last == id}
		_, p.IsSolved = stored.Course.Lessons[id]
		maps.Copy(p.Answers, stored.Answers[id])
		if step, err := strconv.Atoi(strings.TrimLeft(place.At, "abcdefgh")); err == nil {
			p.Steps = step - s.startStep[id]
		}
		for _, missed := range stored.Course.Missed {
			if missed.Lesson == id {
				p.Missed = append(p.Missed, missed.Question)
			}
		}
		all[id] = p
	}
	return describeProgress(all)
}

func describeProgress(all map[string]*lessonProgress) string {
	text, _ := json.MarshalIndent(all, "", " ")
	return string(text)
}

// checkStored waits until the stored progress is what the student has done, and the page has handled its pending events.
func (s *student) checkStored(history []string) {
	s.t.Helper()
	want := describeProgress(s.done)
	for end := time.Now().Add(waitTimeout); s.describeStored() != want; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			s.t.Fatalf("after %s:\ngot  %s\nwant %s", strings.Join(history, ", "), s.describeStored(), want)
		}
	}
	s.eval("globalThis.isIdle = false, setTimeout(() => isIdle = true)")
	s.waitForValue("isIdle", "true")
}

// readPosition waits for a card, and returns its lesson and its number.
func (s *student) readPosition() (id string, number int) {
	s.t.Helper()
	s.waitForValue(`!globalThis.isOld && "#" + document.querySelector("#progress")?.value === location.hash && !!document.querySelector("#picture *")`, "true")
	fmt.Sscan(s.eval(`location.pathname.match(/L\d+/) + " " + location.hash.slice(1)`), &id, &number)
	return id, number
}

// reach notes that the student has acted on a card, or gone on to it.
func (s *student) reach(id string, number int) {
	p, stops := s.done[id], s.stops[id]
	reached := stops[number-1]
	if reached.Seen < p.Place || p.Place == reached.Of {
		return
	}

	for _, c := range stops[:number-1] {
		if c.Kind == cards.Ask && c.Seen >= p.Place && p.Answers[c.Text] == nil {
			p.Answers[c.Text] = []string{}
		}
	}
	if p.Steps == 0 || p.IsSolved {
		p.Place = reached.Seen
	}
	s.setLast(id)
}

func (s *student) setLast(id string) {
	for other, p := range s.done {
		p.IsLast = other == id
	}
}

// work does what the card asks for: it answers, makes a move or goes on.
func (s *student) work() string {
	id, number := s.readPosition()
	p, c := s.done[id], s.stops[id][number-1]
	switch {
	case c.Kind == cards.Ask && s.eval(mainButton+".textContent") == "Choose an answer":
		a := c.Answers[s.random.IntN(len(c.Answers))]
		s.eval(fmt.Sprintf(`[...document.querySelectorAll(".choice")].find(e => e.textContent.replace("✗ ", "") === %q).click()`, a.Text))
		if len(p.Answers[c.Text]) == 0 && !a.Right {
			p.Missed = append(p.Missed, c.Text)
		}
		p.Answers[c.Text] = append(slices.DeleteFunc(p.Answers[c.Text], func(text string) bool { return text == a.Text }), a.Text)
		if c.Seen == p.Place { // an answer to a question that a link has opened moves nothing
			s.reach(id, number)
		}
		return "answer"
	case c.Kind == cards.YourGo && !p.IsSolved && (id != "L3" || p.Steps == 0): // there, a second move is a dead end
		return s.move(id, number)
	case c.Kind == cards.YourGo || c.Kind == cards.End:
		return s.followLink()
	}
	s.eval(mainButton + ".click()")
	s.reach(id, number+1)
	return "next"
}

// move takes the first choice of the exercise.
func (s *student) move(id string, number int) string {
	// When the other tab saves, this one opens its exercise again. So each look at the card is one expression.
	const readSteps = `(globalThis.pace = document.querySelector("#card").innerText.match(/Solved in (\d+)|(\d+) steps? so far/))`
	s.waitForValue(`!!(globalThis.chosen = document.querySelector(".choice")) && !chosen.click()`, "true")
	s.waitForValue(`!chosen.isConnected && `+mainButton+`.textContent !== "Skip" && !!`+readSteps, "true") // after any routine steps

	p := s.done[id]
	s.reach(id, number)
	s.setLast(id)
	p.Place, p.IsSolved = s.stops[id][number-1].Seen, s.eval(`!!pace[1]`) == "true"
	steps, _ := strconv.Atoi(s.eval(`pace.slice(1).join("")`))
	if steps <= p.Steps {
		s.t.Fatalf("%s: got %d steps after a move, want more than the %d before", id, steps, p.Steps)
	}
	p.Steps = steps
	return "move"
}

// leaveCard evaluates an expression that leads to another card, and waits for that card.
func (s *student) leaveCard(expression string) {
	s.t.Helper()
	s.eval(`globalThis.isOld = true, ["popstate", "pageshow"].forEach(type => addEventListener(type, () => isOld = false)), ` + expression)
	s.readPosition()
}

func (s *student) followLink() string {
	ids := slices.Sorted(maps.Keys(s.done))
	id := ids[s.random.IntN(len(ids))]
	number := 1 + s.random.IntN(len(s.stops[id]))
	if s.random.IntN(3) == 0 {
		number = 1 + slices.IndexFunc(s.stops[id], func(c cards.Card) bool { return c.Kind == cards.YourGo })
	}

	address := fmt.Sprintf("%s.html#%d", id, number)
	s.leaveCard(fmt.Sprintf("location.href.endsWith(%q) ? isOld = false : location.href = %[1]q", address))
	return address
}

// usePlayer takes a few steps in the manual's player of a lesson.
func (s *student) usePlayer() string {
	address := s.eval("location.href")
	s.openPlayer("study.html", "4 of ")
	pressEnter := `void player.contentWindow.synod.key("Enter", "", false, false, false, false)` // the next card is a question, and waits
	s.waitForValue(`player.contentDocument.body.textContent.includes("5 of ") || `+pressEnter, "true")
	s.leaveCard(fmt.Sprintf("location.replace(%q)", address))
	return "player"
}

func (s *student) act() string {
	switch n := s.random.IntN(20); {
	case n < 11:
		return s.work()
	case n < 14:
		return s.followLink()
	case n < 16:
		s.lessonPage, s.otherTab = s.otherTab, s.lessonPage
		s.call("Page.bringToFront", nil)
		s.waitForValue("document.hidden", "false")
		s.otherTab.waitForValue("document.hidden", "true")
		return "other tab"
	case n < 17:
		s.reloadPage()
		return "reload"
	case n < 19 && s.eval(`navigation.entries()[navigation.currentEntry.index - 1]?.url.includes("/lesson/")`) == "true":
		s.leaveCard("history.back()")
		return "browser's Back"
	}
	s.readPosition()
	s.eval(`document.querySelector("#back.steps")?.click()`) // in an exercise, it would take a move back
	return "back"
}

func TestStoredProgressIsWhatTheStudentDid(t *testing.T) {
	const seed, actions, playerInterval = 1, 90, 60
	first := &lessonPage{newAppPage(t)}
	second := &lessonPage{&appPage{browser: first.newTab(), server: first.server}}
	s := &student{
		lessonPage: second,
		otherTab:   first,
		random:     rand.New(rand.NewPCG(seed, 0)),
		stops:      map[string][]cards.Card{},
		done:       map[string]*lessonProgress{},
		startStep:  map[string]int{},
	}
	for i, id := range []string{"L1", "L3"} {
		tab := []*lessonPage{first, second}[i]
		tab.resize(1280, 800)
		tab.reduceMotion()
		tab.open("lesson/" + id + ".html")
		tab.eval(`cardView.readData().then(lesson => globalThis.stops = lesson.cards.filter(card => !card.routine))`)
		tab.waitForValue("!!globalThis.stops", "true")

		var stops []cards.Card
		if err := json.Unmarshal([]byte(tab.eval("JSON.stringify(stops)")), &stops); err != nil {
			t.Fatal(err)
		}
		s.stops[id], s.done[id] = stops, &lessonProgress{Answers: map[string][]string{}}
		s.startStep[id] = stops[slices.IndexFunc(stops, func(c cards.Card) bool { return c.Kind == cards.YourGo })].Step
	}

	var history []string
	defer func() {
		if t.Failed() {
			t.Logf("after %q, %s shows:\n%s\n%s", history, s.eval("location.href"), s.cardText(), s.eval(storedProgress))
		}
	}()
	for n := 1; n <= actions; n++ {
		act := s.act
		if n%playerInterval == 0 { // it loads the large program
			act = s.usePlayer
		}
		history = append(history, act())
		s.checkStored(history)
	}
	for _, action := range []string{"answer", "move", "next", "back", "browser's Back", "reload", "player", "other tab"} {
		if !slices.Contains(history, action) {
			t.Errorf("got the actions %v, want %q among them", history, action)
		}
	}
	s.checkClean()
}

func TestMissedAndSkippedQuestionsAreCountedAndAskedAgain(t *testing.T) {
	r := newPhone(t)
	r.withholdProgram()
	r.openCard("L1", `card.kind === "ask"`)
	r.answer(false)
	r.openCard("L1", `card.kind === "end"`)
	r.waitForCardText("Review 3 questions: 1 missed, 2 skipped")

	r.tapText("Back") // to the last question
	r.waitForValue(mainButton+".textContent", "Choose an answer")
	r.finishLesson()
	r.tapText("All lessons")
	r.tapText("Review 2 questions: 1 missed, 1 skipped")
	for _, label := range []string{"Next question", "Done"} {
		r.waitForValue(mainButton+"?.textContent", "Choose an answer")
		r.answer(true)
		r.tapText(label)
	}
	r.waitForCardText("To keep")
	r.waitForValue(`document.querySelector(".review")`, "null")
	r.tapText("All lessons")
	r.waitForValue(`!!document.querySelector(".last") + " " + document.querySelector(".review")`, "true null")
	r.checkClean()
}

func TestLinkIntoTheTerminalViewKeepsTheMoves(t *testing.T) {
	r := newPhone(t)
	r.reduceMotion()
	r.openCard("L3", `card.kind === "turn"`)
	r.tapElement(`document.querySelector("#card .choice")`)
	r.waitForCardText("1 step so far")
	saved := r.eval(storedProgress)

	r.navigate("all.html#L3@2").waitForText("4 of ")
	r.tapText("Next")
	r.waitForText("5 of ")
	r.waitForValue(storedProgress, saved)
	r.checkClean()
}
