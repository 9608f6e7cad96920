package session

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
)

// Lesson is what a session tells and asks: the script's text and questions, predictions, the exercise and challenges. Every
// session has one, even if its script is no part of the course.
type Lesson struct {
	session *Session

	Answers      map[*script.Entry]int    // the answer to each question, from 1; absent: it is open
	WrongAnswers map[*script.Entry]int    // the last wrong answer to each open question
	Skipped      map[*script.Entry]bool   // open questions that no longer hide their step's outcome
	Trials       map[*script.Entry]string // the result of each search that the lesson asked for

	Quizzing        bool // quiz mode: each step is predicted first
	DefersQuestions bool // defer questions until the step's outcome has been seen
	MutesViolations bool // an audience is predicting, so violations are not announced
	Score           Score
	Progress        Progress

	questions        []*script.Entry // those that the script has reached
	deferral         deferral
	skipped          *script.Entry // the last question that the user has skipped
	openedQuestion   *script.Entry // the last deferred question that was opened
	followsPresenter bool          // a presenter decides when questions are asked
	guest            guestQuestion
	predicted        prediction  // the latest prediction
	toggled          toggledRuns // for the wrong answers of predictions

	exercise  exercise
	challenge *challenge // nil if there is none

	revealedAfter map[string]*script.Entry // revealed panes, with the question that was open before each
	stager        stager
	cardTexts     map[labelledPoint]string // see describeForCard
}

// newLesson returns the lesson of a script that a player has played. The epilogue waits until the exercise is solved.
func newLesson(s *Session, player *script.Player, epilogue []script.Event) *Lesson {
	l := &Lesson{
		session:       s,
		Answers:       map[*script.Entry]int{},
		WrongAnswers:  map[*script.Entry]int{},
		Skipped:       map[*script.Entry]bool{},
		Trials:        map[*script.Entry]string{},
		revealedAfter: map[string]*script.Entry{},
		exercise: exercise{
			head:        &s.Script.Head,
			time:        s.Timeline,
			expressions: s.expressions,
			held:        epilogue,
			paths:       map[*timeline.Point]*goalPath{},
			cancel:      func() {}, // no search is running yet
		},
	}
	l.exercise.planned, l.exercise.err = player.Exercise()
	return l
}

// VisibleEntries returns the text to show at the cursor: the script's narration and questions, followed by any question that
// asks the user to predict the next step.
func (l *Lesson) VisibleEntries() []*script.Entry {
	s := l.session
	if otherRunsQuestion := l.GuestQuestion(); otherRunsQuestion != nil { // from the run shown beside this one
		return []*script.Entry{otherRunsQuestion}
	}

	// Delaying a message starts a what-if without taking a step. The cursor is then still on a step of the script,
	// but the script's text there no longer describes the run.
	at := s.Timeline.Cursor()
	hasJustLeftScript := s.isOwnWhatIf() && s.IsScripted(at)
	if hasJustLeftScript {
		return nil
	}

	notes := l.notesBeforeDeferredQuestion()
	if prediction := &l.predicted; prediction.at == at && prediction.entry != nil {
		return append(slices.Clip(notes), prediction.entry)
	}
	return notes
}

// notesBeforeDeferredQuestion returns the narration and questions at the cursor. If one of those questions is to be
// asked later, the result stops before it.
func (l *Lesson) notesBeforeDeferredQuestion() []*script.Entry {
	notes := l.notesAtCursor()
	if deferred := l.DeferredQuestion(); deferred != nil { // Later picks it from notes
		return notes[:slices.Index(notes, deferred)]
	}
	return notes
}

// notesAtCursor returns the narration and questions of the visit at the cursor.
func (l *Lesson) notesAtCursor() []*script.Entry {
	return l.session.History.TextAt(l.session.Timeline.Cursor())
}

// HasRevealedPane reports whether the script has revealed a pane of the screen. If the script does so just after asking a
// question, the pane stays hidden while that question is open. The algorithm is shown only until the script selects
// another picture.
func (l *Lesson) HasRevealedPane(pane string) bool {
	precedingQuestion, isRevealed := l.revealedAfter[pane]
	if isAlgorithm(pane) {
		isRevealed = l.scriptedStaging().picture == pane
	}

	awaitsAnswer := precedingQuestion != nil && (precedingQuestion == l.Question() || precedingQuestion == l.DeferredQuestion())
	return isRevealed && !awaitsAnswer
}

// PlayThrough plays the script through the entry target and the narration that follows, for example to review one question of
// a lesson. Earlier questions and searches are marked as done, so that only target is left for the user. The script
// must not be past target. GoTo returns the first problem.
func (l *Lesson) PlayThrough(target *script.Entry) (problem string) {
	s := l.session
	textAtCursor := l.VisibleEntries()
	if slices.Contains(textAtCursor, target) {
		return "" // it has been played already
	}
	defer s.refresh()
	for _, v := range s.History.Doc().Visits()[s.furthest.ID:] {
		for _, ev := range v.After {
			if ev.Entry == target {
				s.goToVisit(v.ID)
				return s.Journal.takeProblem()
			}
			l.markDone(ev.Entry)
		}
	}
	return ""
}

// markDone marks a question as answered correctly, or a search that a lesson asks for as already run.
func (l *Lesson) markDone(e *script.Entry) {
	switch e.Kind {
	case script.Ask:
		l.Answers[e] = firstCorrectAnswer(e)
	case script.Try:
		l.Trials[e] = noteTriedBefore
	}
}

// Titles returns the titles of the chapters that begin with the step at the cursor. Shown any
// earlier, a title would give away what comes next. It omits the headings of a run in simulated time.
func (l *Lesson) Titles() []string {
	return l.session.History.Doc().TitlesAt(l.session.History.Cursor().ID)
}

// atChapterStart reports whether a chapter entry is attached to the cursor.
func (l *Lesson) atChapterStart() bool {
	return slices.ContainsFunc(l.VisibleEntries(), func(e *script.Entry) bool { return e.Kind == script.Chapter })
}

// playEpilogue adds the entries that were held back by the exercise to the cursor.
func (l *Lesson) playEpilogue() {
	s := l.session
	x := &l.exercise
	for i, ev := range x.held {
		x.held[i].Point = s.Timeline.Cursor()
		l.stage(s.furthest, ev.Entry)

		switch e := ev.Entry; e.Kind {
		case script.Ask:
			l.questions = append(l.questions, e)
			fallthrough
		case script.Narrate, script.Chapter, script.Try:
			s.History.AddEntry(e)
		}
	}

	if len(x.held) > 0 && x.held[0].Entry.Kind == script.Narrate {
		x.epilogue = x.held[0].Entry.Text
	}
}

// AskGuestQuestion shows a question from another run, which is displayed beside this one, in place of the script's text at
// the cursor. It is answered like any other question, but not recorded. A nil question withdraws it.
func (l *Lesson) AskGuestQuestion(q *script.Entry) {
	if q == nil && l.guest.entry == nil {
		return // there is nothing to withdraw
	}

	l.guest = guestQuestion{entry: q, at: l.session.Timeline.Cursor()}
	l.session.markViewChanged()
}

// GuestQuestion returns the question of the second run that is asked at the cursor, or nil.
func (l *Lesson) GuestQuestion() *script.Entry {
	if l.guest.at != l.session.Timeline.Cursor() {
		return nil
	}
	return l.guest.entry
}
