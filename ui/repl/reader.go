package repl

import (
	"cmp"
	"os"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/course/tracks"
	"synod/ui/internal/feature/solver/picture"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/session"
	"synod/ui/internal/session/command"
	"synod/ui/internal/storage/userdata"
)

// tryOpenLesson replaces the current run with the built-in lesson that script s belongs to. It prints the lesson's
// introduction and the card at the student's saved place. It returns false if s is part of no lesson, or if the
// lesson cannot be opened.
func (r *repl) tryOpenLesson(s *script.Script, name, at string) bool {
	lesson, scene, ok := session.SceneOf(s, name)
	if !ok {
		return false
	}

	var savedPlace userdata.Place
	var savedRun *script.Script
	if !r.opts.NoRecord {
		savedPlace, savedRun = session.LoadSavedPlace(lesson.ID)
	}
	reader, msg, err := session.OpenScene(lesson, scene, at, savedPlace, savedRun, r.openRecorded)
	if err != nil {
		return false
	}

	r.closeRun()
	r.reader = reader
	r.session = reader.Run
	if !r.opts.NoRecord {
		// The student's own seed shuffles the answers to questions. Without it, they have the default order.
		reader.Seed, _ = userdata.Seed()
	}

	r.printf("Lesson %s: %s %s.", lesson.ID, endSentence(lesson.Title()), tracks.Place(lesson.ID))
	if len(r.printed) == 0 {
		r.printf("%s", msgHowLesson)
		r.printed[nil] = true // a dummy entry, so that the instructions are printed only once
	}
	if aim := lesson.Aim(); reader.CardIndex() == 0 && aim != "" {
		r.printf("Aim: %s", aim)
	}
	r.printMessage(msg)
	r.printCard()
	return true
}

// openRecorded opens a session for a scene and starts recording it.
func (r *repl) openRecorded(p presets.Preset) (*session.Session, error) {
	s, err := session.Open(p.Script, presets.Protocols())
	if err != nil {
		return nil, err
	}
	r.startRecording(s, p.Name)
	return s, nil
}

// startRecording records a session, and keeps the recording and the progress on disk unless that is off.
func (r *repl) startRecording(s *session.Session, name string) {
	var create func() (*os.File, error)
	if !r.opts.NoRecord {
		create = func() (*os.File, error) { return userdata.Create(name) }
		s.Lesson.EnableProgressSaving()
	}
	s.Journal.Start(r.opts.Program, name, create)
}

// printCard prints the current card: the step since the previous one, its paragraph and its task.
func (r *repl) printCard() {
	r.session = r.reader.Run
	r.reader.SavePlace() // saves the student's place
	c := r.reader.Card()
	r.printStepsTo(c)

	if showsNewHistory(c, r.last) {
		r.printSentences(history.View{At: c.Point, Name: c.History, Narrated: true})
	}
	r.last = c

	if c.Title != "" {
		r.printf("Chapter: %s.", c.Title)
	}
	if c.Text != "" && c.Text != session.SummarizeStep(c.Point) { // the step itself is printed above
		r.printf("%s", stripBraces(c.Text))
	}
	if c.Verdict != "" {
		r.printf("%s", c.Verdict)
		r.printf("%s", stripBraces(c.Explanation))
	}
	r.printTask(c)
}

// showsNewHistory reports whether a card has a history chart that is worth describing. That is true on a card with
// narration or a solved exercise, unless the previous card had the same chart.
func showsNewHistory(c, previous session.Card) bool {
	hasChart := c.Grid // a card shows either the history chart ("grid") or the network
	hasNarration := c.Kind == session.TextCard
	isSolvedExercise := c.Kind == session.SolvedCard
	if !hasChart || (!hasNarration && !isSolvedExercise) {
		return false
	}

	previousHadSameChart := previous.Grid && c.Point == previous.Point && c.History == previous.History
	return !previousHadSameChart && history.Exists(c.Point.World.System())
}

// printStepsTo prints the steps between the previous card of a lesson and c. If c shows a textbook diagram, it
// describes that diagram instead. c must be the current card, because the steps are read up to the session's cursor.
func (r *repl) printStepsTo(c session.Card) {
	previous := r.last
	isUnchanged := c.Point == previous.Point && c.Diagram == previous.Diagram
	isAtStart := c.Point.Parent == nil
	isRecap := c.Kind == session.RecapCard

	// A Trying card invites the student to run the model checker. After an exercise, the card rewinds the run to the
	// exercise's start, so there are no new steps to print. Only in that case does a Trying card have a text.
	isRewound := c.Kind == session.TrialCard && c.Text != ""
	if isUnchanged || isAtStart || isRecap || isRewound {
		return
	}

	switch {
	case c.Diagram != "":
		for _, line := range picture.DescribeCard(c) {
			r.printf("%s", line)
		}
	case previous.Point != nil:
		r.printRoutineSteps(previous.Point.Step) // the steps between the two cards
		r.printStep()                            // c's own step
	}
}

// printRoutineSteps prints a description of each routine step, which the lesson plays without stopping on its way to
// the current card. In an exercise, the list begins with the student's own step, which was printed when it was taken.
// lastPrintedStep keeps such steps from appearing twice.
func (r *repl) printRoutineSteps(lastPrintedStep int) {
	for _, routine := range r.reader.RoutineSteps() {
		isAlreadyPrinted := routine.Kind == session.ExerciseCard && routine.Point.Step <= lastPrintedStep
		if !isAlreadyPrinted {
			r.printf("%s", cmp.Or(routine.Text, session.SummarizeStep(routine.Point)))
		}
	}
}

// printTask prints what a card asks the user to do, or how that has turned out.
func (r *repl) printTask(c session.Card) {
	switch c.Kind {
	case session.QuestionCard:
		r.printQuestion(c.Entry)

	case session.TrialCard: // an invitation to run the model checker, until there is a result
		if result := r.session.Lesson.Trials[c.Entry]; result != "" {
			r.printf("%s", result)
			return
		}
		r.printf("%s", r.describeTrial(c.Entry))

	case session.ExerciseCard: // an exercise in progress
		if whyUnreachable := r.reader.ExplainLostGoal(); whyUnreachable != "" {
			r.printf("%s", stripBraces(whyUnreachable))
			return
		}
		r.printf("%s", stripBraces(r.session.Lesson.DescribeGoal()))

	case session.SolvedCard: // a solved exercise
		r.printWords(r.session.Lesson.DescribeGoal())

	case session.RecapCard:
		r.printLessonEnd(c.Text)
	}
}

// printLessonEnd prints the last card of a lesson: its recap, its sources, and what the student can do next.
func (r *repl) printLessonEnd(recap string) {
	r.printf("To keep: %s", recap)
	if sources := r.reader.Lesson.Exercise().Head.Lesson.Sources; len(sources) > 0 {
		r.printf("Sources: %s", strings.Join(sources, "; "))
	}

	if role := tracks.RoleAfter(r.reader.Lesson.ID); role != "" {
		r.printf("For a Decide exercise on it, type: be %s", role)
	}
	if next, ok := r.nextLesson(); ok {
		r.printf(noteNext, endSentence(next.Title()))
	}
}

func (r *repl) printQuestion(q *script.Entry) {
	r.printf("Question: %s", q.Text)
	for place, n := range r.reader.AnswerOrder(q) {
		r.printf("answer %d: %s", place+1, q.Answers[n].Text)
	}
	if r.session.Lesson.Answers[q] == 0 {
		r.printf("Answer with a number.")
	}
}

// execLessonCommand executes a command that has a special meaning in a lesson, and reports whether it had.
func (r *repl) execLessonCommand(c command.ParsedLine) bool {
	switch c.Command {
	case "answer":
		r.onLessonNumber(command.ParseCount(c.Argument))
	case "forward", "script":
		r.nextCard()
	case "?":
		r.listExerciseChoices()
	case "try":
		r.runLessonTrial()
	case "back":
		r.navigate(r.reader.Back)
	case "again":
		r.navigate(r.reader.Restart)
	default:
		return false
	}
	return true
}

// execLessonStep handles a step that is typed outside a lesson's exercise, and reports whether line is one.
func (r *repl) execLessonStep(line string) bool {
	c, err := engine.ParseChoice(line)
	switch card := r.reader.Card(); {
	case err != nil || card.Kind == session.ExerciseCard:
		return false
	case c.Verb == engine.CrashHost && engine.HostID(c.From) == card.Crash:
		r.nextCard()
	default:
		r.refuse("it is not your turn yet. Enter goes on.")
	}
	return true
}

// navigate calls do, which moves to another card, and prints that card.
func (r *repl) navigate(do func() error) {
	if err := do(); err != nil {
		r.refuse("%s", err)
	}
	r.last.Point = nil // no step was taken
	r.printCard()
}

// updateExercise checks the exercise after a typed step and prints its card.
func (r *repl) updateExercise() {
	if r.reader.Card().Kind == session.ExerciseCard {
		r.reader.ShowCardIfSolved()
		r.runCoach()
		r.printCard()
	}
}

// exerciseChoices returns the steps that the exercise offers, followed by the faults.
func (r *repl) exerciseChoices() []engine.Choice {
	return append(r.reader.Choices(false), r.reader.Choices(true)...)
}

// nextCard goes to the next card, or says what the current one waits for.
func (r *repl) nextCard() {
	if r.reader.PendingTrial() != nil {
		r.runLessonTrial()
		return
	}
	msg, over, err := r.reader.Advance()
	switch {
	case err != nil:
		r.refuse("%s", err)
	case over:
		r.openNextScene()
	case r.reader.DescribeRequiredAction() != "" && msg != "":
		r.printf("%s", msg)
	default:
		if msg != "" {
			r.printf("%s", msg)
		}
		r.printCard()
	}
}

// onLessonNumber answers the open question or takes the exercise's nth choice.
func (r *repl) onLessonNumber(n int) {
	c := r.reader.Card()
	if c.Kind != session.QuestionCard {
		all := r.exerciseChoices()
		if n < 1 || n > len(all) {
			r.rejectNumber(n, len(all))
			return
		}
		msg := r.reader.Take(all[n-1])
		r.runCoach()
		r.printCard()
		r.printMessage(msg)
		return
	}
	if r.session.Lesson.Answers[c.Entry] > 0 || n < 1 || n > len(c.Entry.Answers) {
		r.refuse("no open question has an answer '%d'.", n)
		return
	}
	a := c.Entry.Answers[r.reader.AnswerOrder(c.Entry)[n-1]]
	r.reader.Answer(n)
	if why := a.Because; why != "" {
		r.printf("%s", why)
	} else if r.session.Lesson.Answers[c.Entry] > 0 {
		r.printf("%s", c.Entry.Reason())
	}
	if r.session.Lesson.Answers[c.Entry] == 0 {
		r.printf("Try another answer.")
	}
}

// runLessonTrial runs the search that the card asks for, and opens the counterexample if there is
// one.
func (r *repl) runLessonTrial() {
	found, ok := r.searchAndPrint(r.reader.PendingTrial())
	if !ok || found.Counterexample == nil {
		return
	}
	err := r.reader.EnterCounterexample(found, func(s *script.Script) (*session.Session, error) {
		return session.Open(s, presets.Protocols())
	})
	if err != nil {
		r.refuse("%s", err)
		return
	}
	r.printCard()
}

// runCoach checks whether the exercise's goal is still reachable.
func (r *repl) runCoach() {
	if search := r.session.Lesson.NewGoalSearch(); search != nil {
		r.session.Lesson.StoreGoalSearch(search())
	}
}

// nextLesson returns the lesson that follows the current one in its track.
func (r *repl) nextLesson() (presets.Lesson, bool) {
	return presets.FindLesson(tracks.After(r.reader.Lesson.ID))
}

// listExerciseChoices prints the exercise's choices, numbered.
func (r *repl) listExerciseChoices() {
	all := r.exerciseChoices()
	for i, c := range all {
		r.printf("%d: %s", i+1, r.formatChoice(c))
	}
	if len(all) == 0 {
		r.printf("%s", stripBraces(narrate.Capitalize(r.reader.DescribeRequiredAction())))
	}
}

// endSentence adds a full stop to a title, unless the title is a question.
func endSentence(title string) string {
	if strings.HasSuffix(title, "?") {
		return title
	}
	return title + "."
}
