package cards

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/adrg/xdg"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/storage/userdata"
)

// takeChoice takes the choice that contains text, runs the coach, and returns the new card.
func takeChoice(t *testing.T, x *Exercise, text string) Card {
	t.Helper()
	all := x.Card().Choices
	n := slices.IndexFunc(all, func(c Choice) bool { return strings.Contains(c.Text, text) })
	if n < 0 {
		t.Fatalf("there is no %q among %v", text, all)
	}
	x.Let(n + 1)
	skipRoutineSteps(x)
	if search := x.Coach(); search != nil {
		x.Learned(search())
	}
	return x.Card()
}

func skipRoutineSteps(x *Exercise) {
	for x.Card().Routine {
		x.Let(0)
	}
}

// An exercise explains an unreachable goal, undoes the mistake, can be solved, and resumes where it
// was left.
func TestExerciseLifecycle(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_DATA_HOME", t.TempDir())
	xdg.Reload()
	const file = "L04-highest-vote-exercise"
	begin := func() *Exercise {
		x, err := Begin("L4", file, "synod", nil)
		if err != nil {
			t.Fatal(err)
		}
		return x
	}
	x := begin()
	if c := x.Card(); c.Kind != YourGo || c.Begun || len(c.Parts) != 3 || !strings.Contains(c.Pace, "no step yet") {
		t.Errorf("first card has %+v, want an exercise with three parts and no steps", c.Turn)
	}
	c := takeChoice(t, x, "P2 to A1: accept 1.P2 apple")
	if !strings.Contains(c.Lost, "because A1 has voted for apple too") || !strings.Contains(c.Lost, "“Take back” returns") || len(c.Choices) > 0 {
		t.Errorf("got %+v, want the reason why the goal is unreachable and no choices", c.Turn)
	}
	x.Back()
	c = x.Card()
	if c.Lost != "" || c.Begun || len(c.Choices) == 0 {
		t.Errorf("after Back, got %+v, want the start of the exercise", c.Turn)
	}
	x.Help()
	c = x.Card()
	if !strings.Contains(c.Hint, "Which acceptor has not voted for apple?") {
		t.Errorf("hint = %q, want the one about the acceptor that has not voted", c.Hint)
	}
	steps := []string{"Let P3 call propose(plum)", "P3 to A1: prepare", "P3 to A2: prepare", "P3 to A1: accept", "P3 to A2: accept"}
	for i, text := range steps {
		if i == 2 {
			x = begin() // as after reloading the page
			c = x.Card()
			if !strings.HasPrefix(c.Pace, "3 steps so far") {
				t.Errorf("after reopening, got %+v, want 3 steps", c.Turn)
			}
		}
		c = takeChoice(t, x, text)
	}
	if want := "★ Solved in 7 steps. No solution is shorter. You took 1 hint. Can you do it without?"; c.Kind != Solved || c.Title != want {
		t.Errorf("got card %s %q, want %s %q", c.Kind, c.Title, Solved, want)
	}
	c = begin().Card()
	if c.Kind != Solved {
		t.Errorf("after reopening, got %+v, want it solved", c)
	}
}

// rawNotation matches a version vector or a link as a message's text has them, but not a set of servers.
var rawNotation = regexp.MustCompile(`\{\}|\{\S+:|▸`)

// Each exercise offers every step of its solution, and all choices have distinct, readable texts.
func TestSolutionStepsAreOffered(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_DATA_HOME", t.TempDir())
	xdg.Reload()
	for _, l := range testenv.Sample(t, presets.Course(), 3) { // the build for lesson pages has no long form
		for _, p := range l.Scenes {
			head := &p.Script.Head.Lesson
			if head.Goal == "" {
				continue
			}
			x, err := Begin(l.ID, p.Name, "synod", nil)
			if err != nil {
				t.Fatal(err)
			}
			for x.r.Run.Lesson.StepsTaken() < len(head.Solution) {
				step := head.Solution[x.r.Run.Lesson.StepsTaken()]
				seen := map[string]bool{}
				for _, c := range x.Card().Choices {
					if seen[c.Text] || rawNotation.MatchString(c.Text) {
						t.Errorf("%s: choice %q is a duplicate or contains raw notation", p.Name, c.Text)
					}
					seen[c.Text] = true
				}
				c, _ := x.r.Run.Timeline.Cursor().World.Resolve(step)
				n := slices.Index(x.choices, c)
				if n < 0 {
					t.Fatalf("%s: the solution's step %s is not offered", p.Name, step.Line())
				}
				x.Let(n + 1)
				skipRoutineSteps(x)
			}
			if c := x.Card(); c.Kind != Solved {
				t.Errorf("%s is not solved: %+v", p.Name, c)
			}
			checkReopensAsSolved(t, x)
		}
	}
}

// checkReopensAsSolved checks that a solved exercise has the same card after the student has gone on, and reloaded the page.
func checkReopensAsSolved(t *testing.T, x *Exercise) {
	t.Helper()
	want, place := x.Card(), x.r.Place()
	place.Card = len(x.r.Cards()) + 1
	if err := userdata.ChangeProgress(func(p *userdata.Progress) { p.Places[x.r.Lesson.ID] = place }); err != nil {
		t.Fatal(err)
	}

	reopened, err := Begin(x.r.Lesson.ID, place.Scene, "synod", nil)
	if err != nil {
		t.Fatal(err)
	}
	got := reopened.Card()
	if got.Title != want.Title || got.Text != want.Text || !reflect.DeepEqual(got.Picture, want.Picture) {
		t.Errorf("%s: got %q, %q, want %q, %q and its picture", place.Scene, got.Title, got.Text, want.Title, want.Text)
	}
}
