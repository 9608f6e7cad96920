package session_test

import (
	"fmt"
	"slices"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
)

func openPreset(p presets.Preset) (*session.Session, error) {
	return session.Open(p.Script, presets.Protocols())
}

// student works through a lesson: it answers each question wrongly, then correctly, and solves the
// exercise with its reference solution.
type student struct {
	*testing.T
	r     *session.Reader
	cards int
}

// advance completes the current card, or takes one step of the exercise, and reports whether the
// lesson is over.
func (s *student) advance() (over bool) {
	s.Helper()
	c := s.r.Card()
	switch {
	case c.Kind == session.QuestionCard && s.r.Run.Lesson.Answers[c.Entry] == 0:
		s.checkBlocked("a question")
		s.r.Answer(1 + slices.IndexFunc(s.r.AnswerOrder(c.Entry), func(i int) bool { return !c.Entry.Answers[i].Right }))
		s.r.Answer(1 + slices.IndexFunc(s.r.AnswerOrder(c.Entry), func(i int) bool { return c.Entry.Answers[i].Right }))
	case s.r.PendingTrial() != nil:
		s.checkBlocked("a search")
		s.r.Run.Lesson.Trials[c.Entry] = "tried"
	case c.Kind == session.ExerciseCard:
		s.checkBlocked("an exercise")
		way := s.r.Run.Script.Head.Lesson.Solution
		n := s.r.Run.Lesson.StepsTaken()
		if n == len(way) {
			s.Fatal("the exercise is not solved by its solution")
		}
		step, err := s.r.Run.Timeline.Cursor().World.Resolve(way[n])
		if err != nil {
			s.Fatal(err)
		}
		if !slices.Contains(s.r.Choices(false), step) && !slices.Contains(s.r.Choices(true), step) {
			s.Errorf("the solution's step %s is not offered", step.Line())
		}
		s.r.Take(step)
		return false
	}
	s.cards++
	_, over, err := s.r.Advance()
	if err != nil {
		s.Fatal(err)
	}
	return over
}

// checkBlocked checks that Onward does not leave the current card.
func (s *student) checkBlocked(at string) {
	s.Helper()
	was := s.r.Card()
	for range 10 {
		if msg, over, _ := s.r.Advance(); msg == "" || over || s.r.Card() != was {
			s.Fatalf("Onward skipped %s (message %q)", at, msg)
		}
	}
}

// Onward leads through every lesson, and never skips anything that the student has to do.
func TestOnwardLeadsThroughLesson(t *testing.T) {
	for _, l := range testenv.Sample(t, presets.Course(), 9) {
		t.Run(l.ID, func(t *testing.T) {
			r, err := session.NewReader(l, 0, openPreset)
			if err != nil {
				t.Fatal(err)
			}
			p := &student{T: t, r: r}
			asked := map[*script.Entry]bool{}
			for over := false; !over; over = p.advance() {
				if c := r.Card(); c.Entry != nil && c.Kind == session.QuestionCard {
					asked[c.Entry] = true
				}
				if p.cards > 200 {
					t.Fatal("the lesson has no end")
				}
			}
			if last := r.Card(); last.Kind != session.RecapCard {
				t.Errorf("last card = %+v, want the closing card", last)
			}
			for _, q := range l.Questions() {
				if !asked[q] {
					t.Errorf("question never shown: %s", q.Text)
				}
			}
		})
	}
}

func TestBackRevisitsTheSameCards(t *testing.T) {
	l, _ := presets.FindLesson("L4")
	r, err := session.NewReader(l, 0, openPreset)
	if err != nil {
		t.Fatal(err)
	}
	p := &student{T: t, r: r}
	seen := []string{}
	at := func() string {
		n, of := r.Progress()
		return fmt.Sprint(n, " of ", of, " ", r.Card().Title, r.Card().Text, r.Card().Point.ID(), r.Run.Timeline.Cursor().ID())
	}
	for r.Card().Kind != session.ExerciseCard {
		if i := r.CardIndex(); i == 0 || r.Cards()[i-1].Kind != session.TrialCard { // that paragraph belongs to the counterexample
			seen = append(seen, at())
		}
		p.advance()
	}
	for i := len(seen) - 1; i >= 0; i-- {
		if err := r.Back(); err != nil {
			t.Fatal(err)
		}
		if got := at(); got != seen[i] {
			t.Fatalf("after Back, got\n%s\nwant\n%s", got, seen[i])
		}
		if r.Card().Kind == session.TrialCard && r.PendingTrial() == nil {
			t.Error("after Back, the experiment has its verdict below the picture with the rule on")
		}
	}
}
