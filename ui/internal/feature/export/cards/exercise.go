package cards

import (
	"cmp"
	"fmt"
	"slices"

	"synod/engine"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/userdata"
)

// Exercise is an exercise that a student does on a web page.
type Exercise struct {
	painter
	choices []engine.Choice // in the order of the last Card
	hint    string
	routine []session.Card // the steps that are still to be shown before the reader's card
}

// Begin opens the exercise in the named file of a lesson, at the student's saved place. program is
// named in recordings. Searches call rest every few states, to yield to the browser.
func Begin(lesson, file, program string, rest func()) (*Exercise, error) {
	l, _ := presets.FindLesson(lesson)
	at := slices.IndexFunc(l.Scenes, func(p presets.Preset) bool { return p.Name == file })
	if at < 0 {
		return nil, fmt.Errorf("there is no %s in lesson '%s'", narrate.Clean(file), narrate.Clean(lesson))
	}
	begin := func(p presets.Preset) (*session.Session, error) {
		s, err := openPreset(p)
		if err == nil {
			s.Inquiry.Yield = rest
			s.Journal.OnDemand = true // a look at the exercise leaves no recording
			s.Journal.Start(program, p.Name, userdata.Recorder(p.Name))
			s.Lesson.EnableProgressSaving()
		}
		return s, err
	}
	was, kept := session.LoadSavedPlace(l.ID)
	if was.Scene != file {
		was, kept = userdata.Place{Scene: file}, nil
	}
	r, _, err := session.ReopenAtPlace(l, was, kept, begin)
	if err != nil {
		return nil, err
	}
	if !r.ShowSolvedCard() { // the page has the later cards itself
		r.GoTo(session.AtEnd)
	}
	return &Exercise{r: r}, nil
}

func (x *Exercise) isSolved() bool {
	return slices.ContainsFunc(x.r.Cards(), func(c session.Card) bool { return c.Kind == session.SolvedCard })
}

// Card returns the current card. A Routine one has no choices, and any call of Let goes on from it.
func (x *Exercise) Card() Card {
	c, now := x.r.Card(), x.r.Run
	isUnsaved := now.Journal.WriteErr != nil || now.Lesson.Progress.WriteErr != nil
	if len(x.routine) > 0 {
		out := Card{
			Kind:    YourGo,
			Routine: true,
			Text:    x.routine[0].Text,
			Turn:    &Turn{Pace: now.Lesson.DescribeStepsTaken(), Begun: true, Unsaved: isUnsaved},
		}
		x.illustrateCard(&out, x.routine[0], x.r.CardIndex(), nil)
		return out
	}
	x.choices = diagram.SortByRow(now.Timeline.Cursor().World, x.r.Choices(false))
	out := Card{Kind: YourGo, Text: withButtonNames(c.Text), Turn: &Turn{Hint: x.hint, Begun: x.r.CanRestart(), Unsaved: isUnsaved}}
	x.illustrate(&out, x.choices)
	if x.isSolved() {
		out.Kind, out.Title, out.Pace = Solved, "★ "+now.Lesson.DescribeResult(), now.Lesson.DescribeStepsTaken()
		return out
	}
	if c.Text == "" {
		out.Title = titleTurn
	}
	for _, p := range now.Lesson.GoalParts() {
		out.Parts = append(out.Parts, p.Mark+" "+p.Text)
	}
	out.Lost, out.Pace = withButtonNames(x.r.ExplainLostGoal()), now.Lesson.DescribeStepsTaken()
	out.Choices = x.describeChoices(x.choices, false)
	faults := x.r.Choices(true)
	out.Choices = append(out.Choices, x.describeChoices(faults, true)...)
	x.choices = append(x.choices, faults...)
	return out
}

func (x *Exercise) describeChoices(all []engine.Choice, faults bool) (out []Choice) {
	for i, text := range Choices(x.r.Run.Timeline.Cursor().World, all) {
		c := Choice{Text: text, Fault: faults, Line: all[i].Line()}
		if verb := all[i].Verb; verb == engine.CrashHost || verb == engine.RestartHost {
			c.Host = string(all[i].From)
		}
		out = append(out, c)
	}
	return out
}

// Choices describes choices in the words of a lesson: who sends what to whom, or who acts.
func Choices(w *engine.World, all []engine.Choice) []string {
	out := make([]string, len(all))
	for i, c := range all {
		if c.Verb != engine.NoVerb {
			out[i] = cmp.Or(diagram.DescribeDelivery(w, c), narrate.Clean(explain.FormatInstruction(w, c)))
		}
	}
	return out
}

// Let takes the nth choice of the last Card, counting from 1.
func (x *Exercise) Let(n int) {
	if len(x.routine) > 0 {
		x.routine = x.routine[1:]
		return
	}
	if n < 1 || n > len(x.choices) {
		return
	}
	x.r.Take(x.choices[n-1])
	x.hint, x.routine = "", x.r.RoutineSteps()
	x.r.SavePlace()
}

// Back undoes the last step, or all steps since the goal became unreachable.
func (x *Exercise) Back() {
	x.routine = nil
	if x.r.Card().Kind == session.ExerciseCard && x.r.CanRestart() {
		x.hint = ""
		_ = x.r.Back() // cannot fail: no other scene is opened
		x.r.SavePlace()
	}
}

// Again restarts the exercise.
func (x *Exercise) Again() error {
	x.hint, x.routine = "", nil
	err := x.r.Restart()
	x.r.SavePlace()
	return err
}

// Retry repeats the writes that have failed.
func (x *Exercise) Retry() { x.r.Run.Journal.Retry() }

// Help reveals one more hint.
func (x *Exercise) Help() {
	if given, _ := x.r.Run.Lesson.TakeHint(); x.r.Card().Kind == session.ExerciseCard && len(given) > 0 {
		x.hint = withButtonNames(given[len(given)-1])
		if i := slices.Index(diagram.SortByRow(x.r.Run.Timeline.Cursor().World, x.r.Choices(false)), x.r.Run.Lesson.HintedMove()); i >= 0 {
			x.hint += fmt.Sprintf(" Choose number %d.", i+1)
		} else if slices.Contains(x.r.Choices(true), x.r.Run.Lesson.HintedMove()) {
			x.hint += " You find that under “Let something fail”."
		}
		x.r.SavePlace()
	}
}

// Coach returns the search that checks whether the goal is still reachable, or nil if that is
// known.
func (x *Exercise) Coach() func() session.GoalSearchResult { return x.r.Run.Lesson.NewGoalSearch() }

// Learned stores the result of that search.
func (x *Exercise) Learned(c session.GoalSearchResult) { x.r.Run.Lesson.StoreGoalSearch(c) }
