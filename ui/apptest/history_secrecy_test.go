package apptest

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/feature/lecture/live"
	"synod/ui/internal/session"
	"synod/ui/internal/session/rundoc"
)

// shownSoFar is what the user has been at, or has passed on the way there.
type shownSoFar struct {
	steps map[stepPath]bool
	texts map[string]bool // all those of these steps
	notes map[string]bool // the words before any open question, and the reasons for the answers that were revealed
}

func newShownSoFar() shownSoFar {
	return shownSoFar{map[stepPath]bool{"": true}, map[string]bool{}, map[string]bool{}}
}

func (s shownSoFar) addLine(end *timeline.Point) {
	path := pathOf(end)
	for step := range end.Step + 1 {
		s.steps[path.upTo(step)] = true
	}
}

func (s shownSoFar) addAll(steps stepFates) {
	for path := range steps {
		s.steps[path] = true
	}
}

// addUncut is addAll for a key that plays only what a replay has.
func (s shownSoFar) addUncut(steps stepFates) {
	for path, fate := range steps {
		s.steps[path] = s.steps[path] || fate != cutStep
	}
}

func (s shownSoFar) addVisits(visits []*rundoc.Visit) {
	for _, v := range visits {
		s.steps[pathOf(v.At)] = true
		for _, e := range v.Text() {
			s.texts[e.Text] = true
		}
	}
}

func (s shownSoFar) addCursor(session *session.Session) {
	cursor := session.History.Cursor()
	s.addLine(cursor.At)

	for _, stop := range append(slices.Clone(session.History.Line()[:cursor.At.Step+1]), cursor) {
		for _, e := range stop.Entries {
			s.texts[e.Text] = true
		}
		for _, e := range cutAfterOpenQuestion(session, stop.Entries) {
			for _, word := range listNotesIn(e.Text) {
				s.notes[word] = true
			}
			if session.Lesson.Answers[e] > 0 {
				s.notes[keyPattern.FindString(e.String())] = true
			}
		}
	}
}

func cutAfterOpenQuestion(s *session.Session, text []*script.Entry) []*script.Entry {
	if i := slices.IndexFunc(text, func(e *script.Entry) bool { return e.Kind == script.Ask && s.Lesson.Answers[e] == 0 }); i >= 0 {
		return text[:i+1]
	}
	return text
}

// findUnshownStep describes a step that has not been shown, or returns "".
func (s shownSoFar) findUnshownStep(name string, steps []stepPath) string {
	if i := slices.IndexFunc(steps, func(p stepPath) bool { return !s.steps[p] }); i >= 0 {
		return fmt.Sprintf("%s has %s", name, steps[i])
	}
	return ""
}

// checkSecrecy is called after each key.
func (h *historyTrial) checkSecrecy() {
	s := h.session()
	h.shown.addCursor(s)

	line := s.Timeline.Line()
	h.judge(lawTimeline, h.shown.findUnshownStep("the timeline", []stepPath{pathOf(line[len(line)-1])}))
	if h.isLesson() && h.checks(lawLesson, lawTimeline) {
		h.checkLessonLog()
	}
	if h.follower != nil && h.checks(lawFollower, lawFeed) {
		h.checkFollower()
	}
}

func (h *historyTrial) checkLessonLog() {
	var tips []stepPath
	for _, b := range h.session().Timeline.Branches() {
		tips = append(tips, pathOf(b.Tip()))
	}
	h.judge(lawTimeline, h.shown.findUnshownStep("the tree", tips))

	log, err := script.Parse("log", []byte(h.session().Journal.CompleteText()))
	if err != nil {
		h.judge(lawLesson, err.Error())
		return
	}
	for _, e := range log.Entries {
		if (e.Kind == script.Narrate || e.Kind == script.Ask) && !h.shown.texts[e.Text] {
			h.judge(lawLesson, "the log has "+e.String())
		}
	}

	var steps []stepPath
	for _, v := range rundoc.Open(log, h.session().Timeline.Start().State()).Visits() {
		steps = append(steps, pathOf(v.At))
	}
	h.judge(lawLesson, h.shown.findUnshownStep("the log", steps))
}

func (h *historyTrial) checkFollower() {
	position := h.follower.feedPosition
	presenter, follower := h.session(), h.follower.receive().session()
	if follower == nil {
		h.judge(lawFollower, "the follower shows no run: "+h.follower.m.app.Status())
		return
	}

	listVisible := func(s *session.Session) []string {
		return listNotesOf(cutAfterOpenQuestion(s, s.History.Cursor().Entries))
	}
	h.judge(lawFollower, describeIfOther("the follower", []stepPath{pathOf(follower.Timeline.Cursor())}, "the presenter", []stepPath{pathOf(h.cursor())}))
	if !presenter.Lesson.Quizzing { // the projector hides the notes then
		h.judge(lawFollower, describeIfOther("the follower", listVisible(follower), "the presenter", listVisible(presenter)))
	}
	if position == h.follower.feedPosition {
		return
	}

	// A student who joins now gets this.
	sent, _, _ := h.follower.presenter.feed.From("")
	for _, word := range slices.Concat(listNotesIn(string(sent)), keyPattern.FindAllString(string(sent), -1)) {
		if !h.shown.notes[word] {
			h.judge(lawFeed, "the feed has "+word)
		}
	}

	feed, err := script.Parse("feed", []byte(live.Read(string(sent)).Text))
	if err != nil {
		h.judge(lawFeed, err.Error())
		return
	}
	content := contentOf(rundoc.Open(feed, presenter.Timeline.Start().State()))
	h.judge(lawFeed, h.model.findRevival(content))
	h.judge(lawFeed, h.shown.findUnshownStep("the feed", slices.Collect(maps.Keys(content.steps))))
}

// search looks for one of the run's last texts, which may be undone or still to come. Outside a lesson, an odd n does so in a quiz.
func (h *historyTrial) search(n int) {
	s := h.session()
	var texts []string
	limit := len(s.History.Doc().Visits()) // the ID of the first visit at which the search must stop
	for _, v := range s.History.Doc().Visits() {
		for _, e := range v.Text() {
			texts = append(texts, strings.SplitN(e.Text, "\n", 2)[0])
			if e.Kind == script.Ask && s.Lesson.Answers[e] == 0 && (!s.History.IsRevealed(v) || v.At == s.LastRevealedPoint()) {
				limit = min(limit, v.ID)
			}
		}
	}
	if texts == nil {
		return
	}

	isQuiz := n%2 == 1 && !h.isLesson()
	if isQuiz {
		h.key("Q")
		defer h.key("Q")
	}
	h.enter("/", texts[len(texts)-1-n*len(texts)/5])

	switch cursor := s.History.Cursor(); {
	case isQuiz:
		h.judge(lawSearch, h.shown.findUnshownStep("the result", []stepPath{pathOf(cursor.At)}))
	case !h.isLesson():
		h.shown.addAll(h.model.fates) // it plays the script up to its match
	case cursor.ID > limit && !cursor.IsOwn:
		h.judge(lawSearch, fmt.Sprintf("it passes the question at step %d", s.History.Doc().Visits()[limit].At.Step))
	default:
		h.judge(lawSearch, "")
		if !cursor.IsOwn { // it plays the lesson up to its match
			h.shown.addVisits(s.History.Doc().Visits()[:cursor.ID])
		}
	}
	h.observe()
}
