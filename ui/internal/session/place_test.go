package session_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/userdata"
)

// describeReader summarises what a student sees of a lesson.
func describeReader(r *session.Reader) string {
	c := r.Card()
	n, of := r.Progress()
	text := fmt.Sprintf("%d of %d, kind %d: %s %s, at %s; steps %d", n, of, c.Kind, c.Title, c.Text, c.Point.ID(), r.Run.Lesson.StepsTaken())
	if c.Entry != nil {
		text += fmt.Sprintf("; %s: answer %d, before it %d", c.Entry.Text, r.Run.Lesson.Answers[c.Entry], r.Run.Lesson.WrongAnswers[c.Entry])
	}
	return text + fmt.Sprint("; ", r.Run.Lesson.HintsTaken(), " hints; ", len(r.Choices(false)), " choices")
}

// Resuming a lesson restores the card, an open question with its wrong answer, and the steps of the
// exercise.
func TestReturnRestoresPlace(t *testing.T) {
	testenv.NeedLong(t, "it sweeps over the course")
	for i, l := range presets.Course() {
		t.Run(l.ID, func(t *testing.T) {
			rng := rand.New(rand.NewPCG(7, uint64(i)))
			dir := t.TempDir()
			recorded := func(p presets.Preset) (*session.Session, error) {
				s, err := openPreset(p)
				if err == nil {
					s.Journal.Start("synod", p.Name, func() (*os.File, error) { return os.CreateTemp(dir, "*.synod") })
				}
				return s, err
			}
			r, err := session.NewReader(l, 0, recorded)
			if err != nil {
				t.Fatal(err)
			}
			p := &student{T: t, r: r}
			for over := false; !over; over = p.advance() {
				if rng.IntN(4) > 0 {
					continue
				}
				if c := r.Card(); c.Kind == session.QuestionCard && r.Run.Lesson.Answers[c.Entry] == 0 {
					r.Answer(1) // right or wrong
				}
				if r.Card().Kind == session.ExerciseCard && rng.IntN(2) == 0 {
					r.Run.Lesson.TakeHint()
				}
				place := r.Place()
				var kept *script.Script
				if place.Run != "" {
					src, err := os.ReadFile(filepath.Clean(place.Run))
					if err != nil {
						t.Fatal(err)
					}
					if kept, err = script.Parse(place.Run, src); err != nil {
						t.Fatal(err)
					}
				}
				again, msg, err := session.ReopenAtPlace(l, place, kept, openPreset)
				if err != nil || msg != "" {
					t.Fatalf("Return = %q, %v, want no message and no error", msg, err)
				}
				if got, want := describeReader(again), describeReader(r); got != want {
					t.Fatalf("after resuming, got\n%s\nwant\n%s", got, want)
				}
			}
		})
	}
}

// Entering a scene at its end shows the exercise, even if other cards share its step.
func TestEnterAtEndShowsExercise(t *testing.T) {
	for _, id := range []string{"L2", "L5"} {
		l, _ := presets.FindLesson(id)
		scene := slices.IndexFunc(l.Scenes, func(p presets.Preset) bool { return p.Script == l.Exercise() })
		r, _, err := session.OpenScene(l, scene, session.AtEnd, userdata.Place{}, nil, openPreset)
		if err != nil || r.Card().Kind != session.ExerciseCard {
			t.Errorf("%s: got card %+v and error %v, want the exercise", id, r.Card(), err)
		}
	}
}

// A lesson that gains or loses a card elsewhere keeps the student's place in its exercise.
func TestPlaceInExerciseSurvivesChangeOfLength(t *testing.T) {
	l, _ := presets.FindLesson("L5")
	r, _, err := session.OpenScene(l, 0, session.AtEnd, userdata.Place{}, nil, openPreset)
	if err != nil {
		t.Fatal(err)
	}
	place := r.Place()
	place.Of -= 7

	again, _, err := session.ReopenAtPlace(l, place, nil, openPreset)
	if err != nil || again.Card().Kind != session.ExerciseCard {
		t.Errorf("got card %+v and error %v, want the exercise", again.Card(), err)
	}
}

// A question that follows an exercise is about the solved run.
func TestReviewAfterExerciseShowsSolvedRun(t *testing.T) {
	for _, l := range presets.Course() {
		scene := slices.IndexFunc(l.Scenes, func(p presets.Preset) bool { return p.Script == l.Exercise() })
		entries := l.Exercise().Entries
		begin := slices.IndexFunc(entries, func(e script.Entry) bool { return e.Kind == script.Mark && e.Text == l.Exercise().Head.Lesson.Begins })
		for i := begin; i < len(entries); i++ {
			if entries[i].Kind != script.Ask {
				continue
			}
			r, err := session.OpenForReview(l, scene, &entries[i], openPreset)
			if err != nil {
				t.Fatal(err)
			}
			if got, want := r.Run.Lesson.StepsTaken(), l.Exercise().Head.Lesson.Par; got != want || r.DescribeRequiredAction() == "" {
				t.Errorf("%s: %q is shown after %d steps, want it open after %d", l.ID, entries[i].Text, got, want)
			}
		}
	}
}

// Lesson 5 has gained a step before its exercise since these recordings were made.
func TestReleasedRecordingResumesInItsExercise(t *testing.T) {
	files, _ := filepath.Glob("../../../presets/testdata/recordings/*/L05-milestones.synod")
	if len(files) == 0 {
		t.Fatal("got no recordings of lesson 5")
	}
	for _, file := range files {
		kept, err := session.ReadRecording(file)
		if err != nil {
			t.Fatal(err)
		}
		r, msg, ok := session.ReopenFromRecording(kept, userdata.Place{}, openPreset)
		if !ok || msg != "" || r.Run.Lesson.StepsTaken() == 0 {
			t.Errorf("%s: got %v, %q, want the student's steps in the exercise", file, ok, msg)
		}
	}
}

// A recording names an answer by its number, which may belong to another answer today.
func TestRecordedAnswerSurvivesAnEditOfItsQuestion(t *testing.T) {
	const right, wrong = 0, 1        // today's indexes
	l, _ := presets.FindLesson("L2") // it opens with a question
	for name, c := range map[string]struct {
		edit                  func(recorded *script.Entry)
		given                 int
		wantAnswer, wantTried int
	}{
		"right answer moved":    {func(q *script.Entry) { slices.Reverse(q.Answers) }, 3, right + 1, 0},
		"wrong answer moved":    {func(q *script.Entry) { q.Answers[0], q.Answers[1] = q.Answers[1], q.Answers[0] }, 1, 0, wrong + 1},
		"right answer reworded": {func(q *script.Entry) { q.Answers[right].Text = "Just one" }, right + 1, right + 1, 0},
		"wrong answer reworded": {func(q *script.Entry) { q.Answers[wrong].Text = "Just two" }, wrong + 1, 0, 0},
		"question inverted":     {func(q *script.Entry) { q.Text = "How many must be up?" }, wrong + 1, 0, 0},
	} {
		recorded := *l.Questions()[0]
		recorded.Answers = slices.Clone(recorded.Answers)
		c.edit(&recorded)
		kept := *l.Scenes[0].Script
		kept.Head.From = l.Scenes[0].Name + " 0123456789abcdef"
		kept.Entries = []script.Entry{recorded, {Kind: script.Answered, N: c.given}}

		r, err := session.NewReader(l, 0, openPreset)
		if err != nil {
			t.Fatal(err)
		}
		r.Run.Journal.ReplayRecording(&kept)
		q := r.Card().Entry
		if answer, tried := r.Run.Lesson.Answers[q], r.Run.Lesson.WrongAnswers[q]; answer != c.wantAnswer || tried != c.wantTried {
			t.Errorf("%s: got answer %d after trying %d, want %d after %d", name, answer, tried, c.wantAnswer, c.wantTried)
		}
	}
}

// Lesson 18 has taken Kafka's labels since these recordings were made.
func TestReleasedRecordingWithoutLabelsRejoinsItsLesson(t *testing.T) {
	kept, err := session.ReadRecording("../../../presets/testdata/recordings/2026-12-24/L18-in-sync.synod")
	if err != nil {
		t.Fatal(err)
	}
	if _, _, ok := session.ReopenFromRecording(kept, userdata.Place{}, openPreset); !ok {
		t.Error("the recording does not open in its lesson")
	}
}
