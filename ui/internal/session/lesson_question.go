package session

import (
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
)

// HasOpenQuestion reports whether a question is open at the cursor.
func (l *Lesson) HasOpenQuestion() bool { return l.Question() != nil }

// Question returns the open question at the cursor, or nil.
func (l *Lesson) Question() *script.Entry {
	return narrate.FindOpenQuestion(l.VisibleEntries(), l.Answers)
}

// HasDeferredQuestion reports whether DeferredQuestion returns a question.
func (l *Lesson) HasDeferredQuestion() bool { return l.DeferredQuestion() != nil }

// DeferredQuestion returns the unanswered question at the cursor if it is deferred, and otherwise nil. A deferred question
// is hidden until the user has seen the step's decision or violation.
func (l *Lesson) DeferredQuestion() *script.Entry {
	q := narrate.FindOpenQuestion(l.notesAtCursor(), l.Answers)
	if q == nil || !l.isDeferred(q) {
		return nil
	}
	return q
}

// isDeferred reports whether q, the script's question at the cursor, is held back to be asked later.
func (l *Lesson) isDeferred(q *script.Entry) bool {
	switch {
	case !l.DefersQuestions: // this front end asks every question at once
		return false
	case l.GuestQuestion() != nil: // a question from the run shown beside this one replaces q
		return false
	case l.session.isOwnWhatIf(): // the user has departed from the script, so q is never asked
		return false
	case l.followsPresenter: // in a live lecture, every question waits until the presenter opens it
		return q != l.openedQuestion
	}

	hasSeenOutcome := l.Skipped[q]
	return !hasSeenOutcome && l.showsOutcomeFirst(l.session.Timeline.Cursor(), q)
}

// showsOutcomeFirst caches narrate.OutcomeComesFirst, because every frame asks.
func (l *Lesson) showsOutcomeFirst(at *timeline.Point, q *script.Entry) bool {
	if l.deferral.question != q {
		l.deferral = deferral{question: q, deferred: narrate.OutcomeComesFirst(at, q)}
	}
	return l.deferral.deferred
}

// deferral caches whether a question comes after the outcome of its step.
type deferral struct {
	question *script.Entry
	deferred bool
}

// OpenDeferredQuestion opens the question at the cursor that was deferred until the user had seen the step's outcome. It reports
// whether there was such a question.
func (l *Lesson) OpenDeferredQuestion() bool {
	deferred := l.DeferredQuestion()
	if deferred == nil {
		return false
	}

	l.openedQuestion = deferred
	l.setOutcomeSeen(deferred, true)
	l.session.markViewChanged()
	return true
}

// setOutcomeSeen stores whether the user has seen the outcome of the step at which q is asked. Until then, the
// screen hides that outcome while q is open, because it might give the answer away.
func (l *Lesson) setOutcomeSeen(q *script.Entry, isSeen bool) { l.Skipped[q] = isSeen }

// openQuestion opens any deferred question at the cursor, and reports whether a question now awaits an answer.
func (l *Lesson) openQuestion() bool {
	hasOpenedDeferred := l.OpenDeferredQuestion()
	return hasOpenedDeferred || l.Question() != nil
}

// FollowPresenter makes a student's session follow the presenter of a live lecture. The question at the cursor is open only if
// the presenter has asked it, and then the step's outcome is visible only if the presenter has shown it.
func (l *Lesson) FollowPresenter(isAsked, isOutcomeSeen bool) {
	l.followsPresenter = true
	l.openedQuestion = nil

	unanswered := narrate.FindOpenQuestion(l.notesAtCursor(), l.Answers)
	if unanswered != nil && isAsked {
		l.openedQuestion = unanswered
		l.setOutcomeSeen(unanswered, isOutcomeSeen)
	}
	l.session.markViewChanged()
}

// HidesOutcome reports whether the step's outcome must be hidden, because it might answer the open
// question.
func (l *Lesson) HidesOutcome() bool {
	q := l.Question()
	return q != nil && q != l.predicted.entry && q != l.GuestQuestion() && !l.Skipped[q]
}

// SkipQuestion skips the open question and reveals the step's decision or violation. It returns false if no
// such outcome was being withheld.
func (l *Lesson) SkipQuestion() bool {
	if !l.HidesOutcome() || !narrate.IsDecisionOrViolation(l.session.Timeline.Cursor()) {
		return false
	}

	l.skipped = l.Question()
	l.setOutcomeSeen(l.skipped, true)
	l.session.markViewChanged()
	return true
}

// IsQuestionSkipped reports whether the open question was skipped with SkipQuestion.
func (l *Lesson) IsQuestionSkipped() bool { return l.skipped != nil && l.skipped == l.Question() }

// Answer answers the open question with its nth answer, counting from 1.
func (l *Lesson) Answer(n int) string {
	q := l.Question()
	if q == nil || n > len(q.Answers) {
		return ""
	}
	if q == l.predicted.entry {
		l.Answers[q] = n
		return l.scorePrediction(n)
	}
	if q != l.GuestQuestion() {
		l.recordAnswer(q, n)
	}
	l.applyAnswer(q, n)
	switch {
	case l.Answers[q] == 0:
		return msgAgain
	case q.Answers[n-1].Right:
		return msgRight
	}
	return msgWrong
}

// recordAnswer writes the user's answer n, counted from 1, to the recording. Only the first attempt at a question
// counts toward the course progress.
func (l *Lesson) recordAnswer(q *script.Entry, n int) {
	if lastWrongAnswer := l.WrongAnswers[q]; lastWrongAnswer == 0 {
		l.Progress.noteAnswer(q.Text, q.Answers[n-1].Right)
	}

	l.session.Journal.edit(func() { l.session.History.AddEntry(&script.Entry{Kind: script.Answered, N: n}) })
}

// applyAnswer stores answer n to q. A wrong answer that has its own explanation leaves the question
// open.
func (l *Lesson) applyAnswer(q *script.Entry, n int) {
	if q.Objects(n) {
		l.WrongAnswers[q] = n
		return
	}
	l.Answers[q] = n
	delete(l.WrongAnswers, q)
}

// RevealCorrectAnswer reveals the correct answer to the open question, without counting towards any progress. It
// returns false if no question is open or it is a prediction, which the step itself answers.
func (l *Lesson) RevealCorrectAnswer() bool {
	q := l.Question()
	if q == nil || q == l.predicted.entry {
		return false
	}
	l.Answers[q] = firstCorrectAnswer(q)
	delete(l.WrongAnswers, q)
	return true
}

// ForgetAnswers makes every question open again.
func (l *Lesson) ForgetAnswers() {
	clear(l.Answers)
	clear(l.WrongAnswers)
	clear(l.Skipped)
	l.session.markViewChanged()
}
