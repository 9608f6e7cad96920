package session_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/session"
)

// openExercise returns a reader at the exercise of a lesson.
func openExercise(t *testing.T, id string) *session.Reader {
	t.Helper()
	l, _ := presets.FindLesson(id)
	scene := slices.IndexFunc(l.Scenes, func(p presets.Preset) bool { return p.Script.Head.Lesson.Goal != "" })
	r, err := session.NewReader(l, scene, openPreset)
	if err != nil {
		t.Fatal(err)
	}
	r.GoTo(session.AtEnd)
	return r
}

// takeLine takes a step of an exercise, and finds out whether the goal is still reachable.
func takeLine(t *testing.T, r *session.Reader, line string) {
	t.Helper()
	c, err := engine.ParseChoice(line)
	if err != nil {
		t.Fatal(err)
	}
	r.Take(c)
	if search := r.Run.Lesson.NewGoalSearch(); search != nil {
		r.Run.Lesson.StoreGoalSearch(search())
	}
}

var fileSyntax = regexp.MustCompile(`^[a-z]|[▸>{=]|dev\d|c\d\.\d`)

// The steps that play by themselves are those of the solution, so they never cost the student par.
func TestDecisionsOfSolutionReachGoalInPar(t *testing.T) {
	wantDecisions := map[string]int{"L1": 4, "L3": 6, "L12": 3, "L14": 2, "L15": 2}
	for _, l := range testenv.Sample(t, presets.Course(), 4) {
		r, head, decisions := openExercise(t, l.ID), l.Exercise().Head.Lesson, 0
		for ; r.Card().Kind == session.ExerciseCard && r.Run.Lesson.StepsTaken() < head.Par; decisions++ {
			w := r.Run.Timeline.Cursor().World
			c, err := w.Resolve(head.Solution[r.Run.Lesson.StepsTaken()])
			if err != nil {
				t.Errorf("%s after %d steps: %v", l.ID, r.Run.Lesson.StepsTaken(), err)
				break
			}
			if hint := explain.FormatInstruction(w, c); fileSyntax.MatchString(hint) {
				t.Errorf("%s: got the hint %q, want a sentence", l.ID, hint)
			}
			r.Take(c)
		}
		if r.Card().Kind != session.SolvedCard || r.Run.Lesson.StepsTaken() != head.Par {
			t.Errorf("%s: got %q, want it solved in %d steps", l.ID, r.Run.Lesson.DescribeGoal(), head.Par)
		}
		if want := wantDecisions[l.ID]; want > 0 && decisions != want {
			t.Errorf("%s: got %d decisions, want %d", l.ID, decisions, want)
		}
	}
}

func TestBackUndoesDecisionWithItsRoutineSteps(t *testing.T) {
	r := openExercise(t, "L15")
	takeLine(t, r, "call c1 put tea sage via dev4")
	if took, played := r.Run.Lesson.StepsTaken(), len(r.RoutineSteps()); took != 5 || played != 4 {
		t.Errorf("got %d steps and %d cards before the last, want 5 and 4", took, played)
	}
	takeLine(t, r, "call c1 get tea via dev4")
	if got := r.ExplainLostGoal(); !strings.Contains(got, "c1 read through D") || !strings.Contains(got, "returns to step 5") {
		t.Errorf("got %q, want the read through D as the reason, and a way back to step 5", got)
	}
	for _, want := range []int{5, 0} {
		if err := r.Back(); err != nil || r.Run.Lesson.StepsTaken() != want {
			t.Errorf("after Back got %d steps and error %v, want %d", r.Run.Lesson.StepsTaken(), err, want)
		}
	}
}

// A1's Promise, which arrives by itself, spoils the goal, and not the Prepare that the student delivered.
func TestDeadEndInRoutineStepGoesBackToDecision(t *testing.T) {
	r := openExercise(t, "L3")
	takeLine(t, r, "call P2 propose apple")
	takeLine(t, r, "deliver P2>A1 prepare")
	if got := r.ExplainLostGoal(); !strings.Contains(got, "since step 2") || !strings.Contains(got, "returns to step 1") {
		t.Errorf("got %q, want step 2 as the mistake", got)
	}
	if err := r.Back(); err != nil || r.Run.Lesson.StepsTaken() != 1 {
		t.Errorf("after Back got %d steps and error %v, want 1", r.Run.Lesson.StepsTaken(), err)
	}
}

// The goal of this exercise names epoch 2, so a solution in a later epoch would be refused.
func TestOfferedStepsOfLesson18StayInItsTwoEpochs(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range testenv.Pick(5, 100) {
		r := openExercise(t, "L18")
		for r.Card().Kind == session.ExerciseCard && r.Run.Lesson.StepsTaken() < 15 {
			offered := append(r.Choices(false), r.Choices(true)...)
			if len(offered) == 0 {
				break
			}
			r.Take(offered[random.IntN(len(offered))])
		}

		at := r.Run.Timeline.Cursor()
		withinLimit, err := script.Compile(`field("controller", "config") < "3"`, at.World.System())
		if err != nil {
			t.Fatal(err)
		}
		if holds, err := withinLimit.HoldsAt(at); err != nil || !holds {
			t.Fatalf("got a third epoch after %d steps (error %v), want at most two", r.Run.Lesson.StepsTaken(), err)
		}
	}
}
