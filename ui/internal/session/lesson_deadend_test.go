package session

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
)

// openExercise opens a lesson at its exercise.
func openExercise(t *testing.T, l presets.Lesson) *Reader {
	t.Helper()
	scene := slices.IndexFunc(l.Scenes, func(p presets.Preset) bool { return p.Script.Head.Lesson.Goal != "" })
	r, err := NewReader(l, scene, func(p presets.Preset) (*Session, error) { return Open(p.Script, presets.Protocols()) })
	if err != nil {
		t.Fatal(err)
	}
	r.GoTo(AtEnd)
	return r
}

// After random play, an exercise is solved, can be solved, or says why not and leads back to a state
// that offers choices.
func TestRandomPlayMeetsNoDeadEnd(t *testing.T) {
	const steps = 12
	for _, l := range testenv.Sample(t, allLessons(), 26) {
		t.Run(l.ID, func(t *testing.T) {
			r, rng := openExercise(t, l), rand.New(rand.NewPCG(5, 5))
			for range steps {
				if all := append(r.Choices(false), r.Choices(true)...); len(all) > 0 {
					r.Take(all[rng.IntN(len(all))])
				}
			}
			if r.Card().Kind != ExerciseCard {
				return
			}
			path := r.Run.runCoach(t)
			if path == nil {
				t.Fatalf("got no verdict after %v", choicesTo(r.Run.Timeline.Cursor()))
			}
			if path.unreachable {
				if got := r.Run.Lesson.ExplainLostGoal(); !strings.Contains(got, ", because ") || !strings.Contains(got, "{back} returns") {
					t.Errorf("got %q, want a reason and the way back", got)
				}
				if err := r.Back(); err != nil {
					t.Fatal(err)
				}
			}
			if len(r.Choices(false))+len(r.Choices(true)) == 0 {
				t.Errorf("got no choice at %s, want at least one", r.Run.Timeline.Cursor().ID())
			}
		})
	}
}

// Heartbeats make the states of this exercise infinite, yet the mistake gets a verdict.
func TestRefusedMembershipChangeIsExplained(t *testing.T) {
	l, _ := presets.FindLesson("L26")
	r := openExercise(t, l)
	for _, line := range []string{"call c2 remove-member S3 via S1", "call c1 add-member S4 via S1", "deliver c2>S1", "deliver c1>S1"} {
		c, err := engine.ParseChoice(line)
		if err != nil {
			t.Fatal(err)
		}
		r.Take(c)
	}
	if got := r.Card().Text; !strings.Contains(got, "S1 refuses") || !strings.Contains(got, "S1 has an uncommitted change in its log") {
		t.Errorf("got %q, want the refusal and its reason", got)
	}
	r.Run.runCoach(t)
	if got := r.Run.Lesson.ExplainLostGoal(); !strings.Contains(got, "because S1 refused a change") || !strings.Contains(got, "{back} returns") {
		t.Errorf("got %q, want the reason and the way back", got)
	}
}

// The controller's timers and the heartbeats make the states of this exercise infinite too.
func TestLostInSyncExerciseIsExplained(t *testing.T) {
	testenv.NeedLong(t, "it runs several searches")
	l, _ := presets.FindLesson("L18")
	for mistake, want := range map[string]string{
		"fire c1 timeout":         "because c1 has stopped waiting",
		"crash R3 lose=disk":      "because you have only one crash",
		"crash R1 lose=disk":      "because R1 crashed before",
		"fire controller lost-R1": "because the controller gave up",
	} {
		r := openExercise(t, l)
		for _, line := range []string{"call c1 append tea", mistake} {
			c, err := engine.ParseChoice(line)
			if err != nil {
				t.Fatal(err)
			}
			r.Take(c)
			r.Run.runCoach(t)
		}
		if got := r.Run.Lesson.ExplainLostGoal(); !strings.Contains(got, want) || !strings.Contains(got, "{back} returns") {
			t.Errorf("after %s: got %q, want %q and the way back", mistake, got, want)
		}
	}
}
