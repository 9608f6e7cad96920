package session

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
	"synod/ui/internal/storage/userdata"
)

// exercise is the state of the exercise that a script sets.
type exercise struct {
	head        *script.Head
	time        *timeline.Timeline
	expressions *expressions

	planned   *script.Exercise // nil if there is none
	set       *script.Exercise // the same, once the script has reached it
	held      []script.Event   // the entries that wait until it is solved
	here      script.Standing
	inside    bool            // the cursor is in the exercise
	inDemo    bool            // the cursor is on a step that the script demonstrated
	err       error           // why the goal cannot be evaluated
	announced bool            // Solved has reported the solution
	reached   *timeline.Point // where it was solved
	hints     int             // hints currently shown
	helped    int             // total hints taken; a model checker query counts as one
	move      engine.Choice   // that a hint has given away at moveAt
	moveAt    *timeline.Point
	epilogue  string // the first narration after the solution
	guide     int    // index of the state-dependent guide that hints refers to

	paths   map[*timeline.Point]*goalPath // search results, by starting point
	coached *timeline.Point               // where the last search started
	cancel  func()                        // cancels that search
}

// update recomputes the progress of the exercise at the cursor.
func (x *exercise) update() {
	x.inside = false
	if x.set == nil || x.err != nil {
		return
	}
	x.here, x.inside, x.err = x.set.At(x.time.Cursor())
	if x.inside {
		x.inDemo = x.set.Shown(x.time.Cursor())
		if x.inDemo {
			x.here = script.Standing{}
		}
	}
}

// DescribeGoal describes the exercise's goal and the progress towards it, or returns "" outside an
// exercise.
func (l *Lesson) DescribeGoal() string {
	if !l.exercise.inside {
		return ""
	}
	return l.exercise.describeGoal()
}

func (x *exercise) describeGoal() string {
	l := &x.head.Lesson
	task := strings.TrimSuffix(narrate.Clean(cmp.Or(l.Task, l.Goal)), ".")
	switch {
	case x.err != nil:
		return narrate.Clean(x.err.Error())
	case x.here.Solved():
		return fmt.Sprintf(noteReached, narrate.FormatSteps(x.here.Reached.Step-x.set.Start().Step), FormatPar(l.Par))
	case x.here.Beyond != nil:
		return fmt.Sprintf(noteBeyond, narrate.Choice(x.here.Beyond.World.Protocol(), x.here.Beyond.Choice), x.here.Beyond.Parent.Step)
	case x.inDemo:
		return noteShown
	case x.here.Steps == 0:
		return fmt.Sprintf(noteYourTurn, task, FormatPar(l.Par))
	}
	return fmt.Sprintf(noteNotYet, narrate.FormatSteps(x.here.Steps), FormatPar(l.Par), task)
}

// FormatPar returns the suffix "; par is N", or "" if par is 0.
func FormatPar(par int) string {
	if par == 0 {
		return ""
	}
	return fmt.Sprintf("; par is %d", par)
}

// IsJustSolved reports whether the step at the cursor has just solved the exercise. It returns true only
// once, and then saves the progress and plays the rest of the script.
func (l *Lesson) IsJustSolved() bool { return l.finishExerciseIfSolved() }

// finishExerciseIfSolved plays the text after the exercise and saves the student's progress, if the step at the
// cursor has just solved the exercise. It does so only once, and reports whether it did.
func (l *Lesson) finishExerciseIfSolved() bool {
	exercise, at := &l.exercise, l.session.Timeline.Cursor()
	status := &exercise.here
	isSolvedAtCursor := exercise.inside && status.Solved() && status.Reached == at
	if !isSolvedAtCursor || exercise.announced {
		return false
	}

	exercise.announced = true
	exercise.reached = at
	l.playEpilogue()
	l.Progress.update(func(p *userdata.Progress) { p.Solved(l.Progress.Lesson, status.Steps, time.Now()) })
	return true
}

// StepsTaken returns the number of steps taken in the exercise up to the cursor.
func (l *Lesson) StepsTaken() int { return l.exercise.here.Steps }

// HintsTaken returns the total number of hints taken. A model checker query counts as one.
func (l *Lesson) HintsTaken() int { return l.exercise.helped }

// TakeHint reveals one more hint. It returns all hints revealed so far, and whether there are more. It
// returns none outside an exercise or a challenge.
func (l *Lesson) TakeHint() (given []string, more bool) {
	x, all := &l.exercise, l.session.Script.Head.Lesson.Hints
	if status := l.Challenge(); status.Verdict != playbook.Open {
		return []string{status.Text}, false
	}
	if (x.inside || l.challenge.isActive()) && len(l.currentGuides()) > 0 {
		return l.stateHints()
	}
	if !x.inside || len(all) == 0 {
		return nil, false
	}
	x.revealHint()
	for n := range x.hints {
		given = append(given, x.hintLine(n+1))
	}
	return given, x.hints < x.maxHints()
}

// revealHint counts one more hint, if there is one.
func (x *exercise) revealHint() {
	if x.hints < x.maxHints() {
		x.hints++
		x.helped++
	}
}

// hintNames are the titles of the hints, in order.
var hintNames = [...]string{"where to look", "which rule", "the move"}

// maxHints returns the number of hints available. Homework omits the last one, the move.
func (x *exercise) maxHints() int {
	if x.head.Lesson.NoMoves {
		return len(hintNames) - 1
	}
	return len(hintNames)
}

func (x *exercise) hintLine(n int) string {
	return fmt.Sprintf(noteHint, n, x.maxHints(), hintNames[n-1], narrate.Clean(x.head.Lesson.Hints[n-1]))
}

// IsInExercise reports whether the cursor is in an exercise.
func (l *Lesson) IsInExercise() bool { return l.exercise.inside }

// DescribeStepsTaken describes the number of steps taken in the exercise, and its par.
func (l *Lesson) DescribeStepsTaken() string {
	steps := "no step yet"
	if n := l.StepsTaken(); n > 0 {
		steps = narrate.FormatSteps(n) + " so far"
	}
	if n := l.countRoutineSteps(); n > 0 {
		steps += fmt.Sprintf(", %d of them routine", n)
	}
	return steps + FormatPar(l.session.Script.Head.Lesson.Par)
}

// DescribeResult describes the solution of the exercise: its steps against par, and the hints taken.
func (l *Lesson) DescribeResult() string {
	par, steps := l.session.Script.Head.Lesson.Par, l.StepsTaken()
	msg := fmt.Sprintf(noteSolved, narrate.FormatSteps(steps))
	switch {
	case par > 0 && steps <= par:
		msg += " " + noteFewest
	case par > 0:
		msg += " " + fmt.Sprintf(noteFewer, par)
	}
	switch n := l.HintsTaken(); {
	case n == 1:
		msg += " " + NoteOneHint
	case n > 1:
		msg += " " + fmt.Sprintf(NoteHelped, n)
	}
	return msg
}
