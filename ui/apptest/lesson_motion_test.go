package apptest

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/testenv"
	"synod/ui/internal/session"
)

// listedStep matches a step of an exercise that is listed below the picture, for lack of room in it.
var listedStep = regexp.MustCompile(`(?m)^ \d [A-Za-z]\w* (to \w+:|\w+ call) .*$`)

// oneLine returns a text with single spaces in place of its line breaks.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// watchAnimation returns a frame for each stillFrame of the routine steps that are playing, then one of the card's own
// step, and last one at rest.
func (p *program) watchAnimation() (frames []string) {
	frames = append(frames, p.screenText())
	for strings.Contains(frames[len(frames)-1], "enter skip") {
		frames = append(frames, p.wait(stillFrame).screenText())
	}
	return append(frames, p.wait(time.Second).screenText())
}

// openExerciseInMotion opens a lesson at its exercise, with animation.
func openExerciseInMotion(t *testing.T, id string) *program {
	p := openLesson(t, 80, 24, id, Options{NoRecord: true, Motion: true})
	for p.reader().Card().Kind != session.ExerciseCard {
		p.completeCard()
	}
	return p
}

// A sentence stays for long enough to be read, or does not appear. No list of steps comes and goes.
func TestLessonsFlashNothing(t *testing.T) {
	testenv.NeedLong(t, "it plays every lesson with animation")
	const perLetter, maxPauses = 30 * time.Millisecond, 2

	for _, l := range allLessons() {
		t.Run(l.ID, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := openLesson(t, 80, 24, l.ID, Options{NoRecord: true, Motion: true})
				for p.reader().Card().Kind != session.RecapCard {
					p.completeCard()
					frames := p.watchAnimation()
					at, _ := p.reader().Progress()
					routine, atRest := frames[:len(frames)-2], frames[len(frames)-1]

					for _, frame := range frames {
						if row := listedStep.FindString(frame); !strings.Contains(atRest, row) {
							t.Errorf("card %d lists %q only while a message moves", at, strings.TrimSpace(row))
						}
					}

					pauses := 0
					for _, step := range p.reader().RoutineSteps() {
						text := session.SummarizeStep(step.Point)
						showing := slices.DeleteFunc(slices.Clone(routine), func(frame string) bool { return !strings.Contains(oneLine(frame), text) })
						if len(showing) == 0 {
							continue
						}
						pauses++
						if shown := time.Duration(len(showing)) * stillFrame; shown < time.Duration(len(text))*perLetter {
							t.Errorf("card %d shows %q for %v", at, text, shown)
						}
					}
					if pauses > maxPauses {
						t.Errorf("card %d follows %d pauses, want at most %d", at, pauses, maxPauses)
					}
				}
			})
		})
	}
}

func TestExercisePausesAtItsPoint(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const point = "ignores pasta (t=5)"
		p := openExerciseInMotion(t, "L14")
		p.completeCard()
		p.waitFor(point).wait(2 * time.Second).expect(point).waitFor("5 steps so far")
	})
}

// The clock stands still here, so each key after the first arrives while a message moves.
func TestSolutionCanBeTypedWithoutWaiting(t *testing.T) {
	for _, l := range testenv.Sample(t, allLessons(), 14) {
		t.Run(l.ID, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := openExerciseInMotion(t, l.ID)
				for p.reader().Card().Kind == session.ExerciseCard {
					before := p.session().Lesson.StepsTaken()
					p.completeCard()
					if p.session().Lesson.StepsTaken() == before {
						t.Fatalf("a key was lost after %d steps:\n%s", before, p.screenText())
					}
				}
			})
		})
	}
}

func TestNumberDoesNotAnswerAQuestionThatIsStillHidden(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openLesson(t, 80, 24, "L3", Options{NoRecord: true, Motion: true})
		for p.reader().Card().Kind != session.QuestionCard {
			p.completeCard()
		}
		p.expect("enter skip").press("1").expect("1-3 answer").expectNot("✓ 1", "✗ 1")
	})
}
