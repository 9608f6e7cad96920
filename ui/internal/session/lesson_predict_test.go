package session

import (
	"bytes"

	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/modelcheck/searchplan"
	"synod/ui/internal/narrate"
)

// beginSession opens and begins a script.
func beginSession(t *testing.T, of *script.Script) *Session {
	t.Helper()
	s, err := Open(of, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Begin()
	return s
}

// The correct answer of a prediction describes the step that follows, and some wrong answers come
// from a toggled rule.
func TestPredictionMatchesStep(t *testing.T) {
	asked, rules := 0, 0
	for i, preset := range allPresets() {
		if i%testenv.Pick(32, 8) != 0 && preset.Name != "snapshot" {
			continue
		}
		s := beginSession(t, preset.Script)
		s.Lesson.SetQuizzing(true)
		for range 25 {
			s.Autoplay()
			if s.Lesson.predicted.entry == nil || s.Lesson.predicted.at != s.Timeline.Cursor() {
				continue
			}
			q := s.Lesson.predicted
			asked++
			if len(q.entry.Answers) < 2 {
				t.Errorf("%s: fewer than two answers to %s", preset.Name, q.entry.Text)
			}
			for _, o := range s.Lesson.stepsWithRuleToggled(q.choice) {
				if step, _ := q.at.World.Explain(q.choice); searchplan.Outline(o) != searchplan.Outline(step) {
					rules++
					break
				}
			}
			s.Forward()
			if s.Timeline.Cursor() == q.at {
				t.Fatalf("%s: Forward did not skip the prediction", preset.Name)
			}
			right := q.entry.Answers[slices.IndexFunc(q.entry.Answers, func(a script.Answer) bool { return a.Right })].Text
			step := s.Timeline.Cursor().Explain()
			if m := globalMilestone(step); right != narrate.Step(step).Did && (m == nil || right != m.String()) && (right != noteNothingNew || len(step.Facts) > 0) {
				t.Errorf("%s: the correct answer is %q, but the step is %q", preset.Name, right, narrate.Step(step).Did)
			}
		}
	}
	if minAsked, minRules := testenv.Pick(12, 50), testenv.Pick(3, 10); asked < minAsked || rules < minRules {
		t.Errorf("got %d questions, %d of them affected by a rule; want at least %d and %d", asked, rules, minAsked, minRules)
	}
}

// Checks predictions against the actual steps, along the scenarios and lessons and random walks
// from their ends.
func TestNoTrueAnswerIsMarkedWrong(t *testing.T) {
	testenv.NeedLong(t, "it sweeps over all scenarios")
	files := slices.Clone(allPresets())
	for _, l := range presets.Course() {
		files = append(files, l.Scenes...)
	}
	asked := 0
	for i, f := range files {
		s := beginSession(t, f.Script)
		playAndWander(t, s, enginetest.Dice(uint64(i)))
		line := slices.Clone(s.Timeline.Line())
		var known []string
		for k, p := range line[1:] {
			step := p.Explain()
			s.History.Seek(k)
			if e := s.Lesson.makePrediction(p.Choice); e != nil {
				asked++
				checkAnswers(t, f.Name, s, step, e, known)
			}
			for _, m := range narrate.Milestones(step) {
				known = append(known, m.String())
			}
		}
	}
	if want := 200; asked < want {
		t.Errorf("got %d questions, want at least %d", asked, want)
	}
}

func TestToggledRunsAreTheSameAfterAnyJump(t *testing.T) {
	s := beginSession(t, allPresets()[1].Script)
	playAndWander(t, s, enginetest.Dice(1))
	line := slices.Clone(s.Timeline.Line())
	var followed toggledRuns
	for _, step := range []int{3, 9, 9, 4, len(line) - 1, 0, 7} {
		var fresh toggledRuns
		got, want := followed.statesAt(line[step]), fresh.statesAt(line[step])
		isSame := func(a, b *engine.World) bool { return bytes.Equal(a.AppendTo(nil), b.AppendTo(nil)) }
		if len(want) == 0 || !slices.EqualFunc(got, want, isSame) {
			t.Errorf("step %d: the %d states differ from those of %d new replays", step, len(got), len(want))
		}
	}
}

// playAndWander plays the script of a session to its end and then takes some random steps.
func playAndWander(t *testing.T, s *Session, rng func(int) int) {
	t.Helper()
	take := func(c engine.Choice) {
		p, err := s.Timeline.Take(c)
		if err != nil {
			t.Fatal(err)
		}
		s.History.Take(p, script.You, nil)
	}

	p := script.NewPlayer(s.Script, s.Timeline.Start().World)
	for _, more := p.Next(); more; _, more = p.Next() {
	}
	for _, q := range p.At().Line()[1:] {
		take(q.Choice)
	}
	menu := engine.Menu{Crashes: engine.Any, Drops: engine.Any, Dups: engine.Any, Calls: s.Script.Head.Config.Menu.Calls}
	for range 12 {
		choices := s.Timeline.Cursor().World.Enabled(&menu, nil)
		if len(choices) == 0 {
			return
		}
		take(enginetest.Draw(rng, choices, 3))
	}
}

// checkAnswers checks the answers of prediction e against its step and the milestones known before
// it.
func checkAnswers(t *testing.T, file string, s *Session, step *engine.Step, e *script.Entry, known []string) {
	t.Helper()
	after := step.World()
	truth := append(slices.Clip(known), narrate.Step(step).Did)
	for _, m := range narrate.Milestones(step) {
		truth = append(truth, m.String())
	}
	from, to := step.From.AppendTo(nil), after.AppendTo(nil)
	for _, o := range s.Lesson.stepsWithRuleToggled(step.Choice) { // a step between the same states describes this one too
		did := narrate.Step(o).Did
		if !slices.Contains(truth, did) && bytes.Equal(o.From.AppendTo(nil), from) && bytes.Equal(o.World().AppendTo(nil), to) {
			truth = append(truth, did)
		}
	}
	for _, a := range e.Answers {
		switch {
		case a.Right && a.Text == noteNothingNew && len(step.Facts) > 0:
			t.Errorf("%s, %s: 'nothing new' is marked correct, but the step records %v", file, step.Choice.Line(), step.Facts)
		case !a.Right && slices.Contains(truth, a.Text):
			t.Errorf("%s, %s: a true answer is marked wrong: %s", file, step.Choice.Line(), a.Text)
		case !a.Right && strings.Contains(a.Text, "does nothing") && len(step.Sent) == 0 && hasNoEffect(step):
			t.Errorf("%s, %s: 'does nothing' is marked wrong, but the step has no effect", file, step.Choice.Line())
		}
	}
}

func TestWrongAnswersConcernTheSameKindOfMessage(t *testing.T) {
	preset, _ := presets.Find("log-basic")
	s := beginSession(t, preset.Script)
	s.PlayTo(AtEnd)
	line := slices.Clone(s.Timeline.Line())

	kindOf := map[string]string{} // by a step's description
	for _, p := range line[1:] {
		kindOf[narrate.Clean(narrate.Step(p.Explain()).Did)] = p.Choice.Kind
	}
	answers := 0
	defer func() {
		if answers < 10 {
			t.Errorf("got %d answers to check, want at least 10", answers)
		}
	}()
	for i, p := range line[1:] {
		s.Timeline.Seek(i)
		q := s.Lesson.makePrediction(p.Choice)
		for j := 0; q != nil && j < len(q.Answers); j++ {
			answers++
			if kind, isStep := kindOf[q.Answers[j].Text]; isStep && kind != p.Choice.Kind {
				t.Errorf("%s: got the answer %q, want none about a %s", q.Text, q.Answers[j].Text, kind)
			}
		}
	}
}
