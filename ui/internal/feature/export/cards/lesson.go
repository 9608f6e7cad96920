package cards

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session"
)

// kindNames maps the kinds of cards to the values of Card.Kind.
var kindNames = map[session.CardKind]string{
	session.QuestionCard: Ask,
	session.TrialCard:    Try,
	session.ExerciseCard: YourGo,
	session.SolvedCard:   Solved,
	session.RecapCard:    End,
}

// lessonExporter walks through a lesson, answering correctly and solving the exercise with its
// reference solution.
type lessonExporter struct {
	painter
	out    *Lesson
	table  shapeTable
	solved string // the scene whose exercise was solved last
	ruleOn string // the latest scene in which a search has switched a rule back on
}

func openPreset(p presets.Preset) (*session.Session, error) {
	return session.Open(p.Script, presets.Protocols())
}

// Tell returns all cards of a lesson.
func Tell(l presets.Lesson) (*Lesson, error) {
	r, err := session.NewReader(l, 0, openPreset)
	if err != nil {
		return nil, err
	}
	e := &lessonExporter{r: r, out: &Lesson{ID: l.ID, Rewordings: l.Rewordings()}}
	for over := false; !over; {
		e.addCards()
		was := r.IsInCounterexample()
		if err := e.completeCard(); err != nil {
			return nil, err
		}
		if (r.Card().Kind == session.SolvedCard && e.lastCard().Kind == YourGo) || (r.IsInCounterexample() && !was) {
			continue // already on the next card
		}
		msg := ""
		if msg, over, err = r.Advance(); err != nil || (msg != "" && !was) {
			return nil, fmt.Errorf("lesson %s does not go on: %s: %w", l.ID, msg, err)
		}
	}
	e.out.Shapes = e.table.shapes
	return e.out, nil
}

func (e *lessonExporter) lastCard() *Card { return &e.out.Cards[len(e.out.Cards)-1] }

// addCards appends the current card to the output, after the routine steps that lead to it.
func (e *lessonExporter) addCards() {
	routine := e.r.RoutineSteps()
	for i, c := range routine {
		if c.Kind != session.ExerciseCard { // the page's program plays those of an exercise
			e.addCard(c, len(routine)-i)
		}
	}
	e.addCard(e.r.Card(), 0)
}

// addCard appends card c, which is a number of cards before the current one.
func (e *lessonExporter) addCard(c session.Card, before int) {
	place := e.r.Place()
	place.Seen, place.Of = e.r.Progress()
	if !e.r.IsInCounterexample() {
		place.Card -= before
	}
	out := Card{
		Kind:  kindNames[c.Kind],
		Title: c.Title,
		Text:  withButtonNames(c.Text),
		At:    e.cardAddress(c),
		Scene: place.Scene,
		Card:  place.Card,
		Seen:  place.Seen,
		Of:    place.Of,
		Found: e.r.IsInCounterexample(),
		Crash: string(c.Crash),
	}
	out.Routine = c.Routine
	if c.Kind == session.TrialCard {
		if _, isOn := c.Entry.Rule(); isOn {
			e.ruleOn = place.Scene
		}
	}
	if warning := narrate.DescribeAlterations(c.Point.State().System()); warning != "" && e.ruleOn != place.Scene {
		out.Status = []Remark{{warning, toneBad}}
	}
	e.illustrateCard(&out, c, e.r.CardIndex()-before, nil)
	e.table.internCard(&out)
	if c.Verdict != "" {
		out.Outcomes = []Remark{{"✗ " + c.Verdict, toneBad}}
		out.Because = withButtonNames(c.Explanation)
	}
	head := &e.r.Run.Script.Head.Lesson
	switch c.Kind {
	case session.QuestionCard:
		fillQuestion(&out, c.Entry)
	case session.TrialCard:
		out.Text = strings.TrimSpace(c.Text + " " + Trial(c))
	case session.ExerciseCard:
		out.Title, out.Text = titleTurn, narrate.Clean(head.Task)
		for _, p := range e.r.Run.Lesson.GoalParts() {
			out.Parts = append(out.Parts, p.Text)
		}
	case session.SolvedCard:
		out.Title = fmt.Sprintf("It can end like this, after %s", narrate.FormatSteps(e.r.Run.Lesson.StepsTaken()))
	case session.RecapCard:
		out.Title = "To keep"
		for _, s := range e.r.Lesson.Exercise().Head.Lesson.Sources {
			out.Parts = append(out.Parts, "Source: "+narrate.Clean(s))
		}
	}
	e.out.Cards = append(e.out.Cards, out)
}

const titleTurn = "Your turn"

func fillQuestion(c *Card, q *script.Entry) {
	c.Text, c.Because = q.Text, narrate.Clean(q.Because)
	for _, a := range q.Answers {
		c.Answers = append(c.Answers, Answer{a.Text, a.Right, narrate.Clean(a.Because)})
	}
}

// buttons maps actions to the labels of the page's buttons.
var buttons = map[string]string{
	"forward": "“Next”",
	"take":    "“Next”",
	"next":    "“Next”",
	"back":    "“Take back”",
	"script":  "“Start again”",
	"hint":    "“Hint”",
}

// withButtonNames replaces each {action} in text by its button.
func withButtonNames(text string) string {
	return narrate.ExpandBraces(text, func(action string) (string, bool) {
		name, ok := buttons[action]
		return name, ok
	})
}

// cardAddress returns the address at which synod opens card c. Cards after an exercise have none of
// their own, since they exist only once it is solved.
func (e *lessonExporter) cardAddress(c session.Card) string {
	name := e.r.Lesson.Scenes[e.r.Scene].Name
	switch {
	case e.r.IsInCounterexample():
		return e.lastCard().At
	case e.solved == name:
		return name // resumes at the student's saved place
	case c.Kind == session.ExerciseCard:
		return name + "@" + session.AtEnd
	}
	return name + "@" + c.Point.ID()
}

// completeCard does what the current card asks of the student.
func (e *lessonExporter) completeCard() error {
	c := e.r.Card()
	switch c.Kind {
	case session.QuestionCard:
		e.r.Answer(1 + slices.IndexFunc(e.r.AnswerOrder(c.Entry), func(n int) bool { return c.Entry.Answers[n].Right }))
		revealed := &Card{}
		e.illustrate(revealed, nil)
		e.table.internCard(revealed)
		if !slices.Equal(revealed.Picture, e.lastCard().Picture) {
			e.lastCard().Revealed, e.lastCard().Settled = revealed, revealed.Picture
		}
	case session.TrialCard:
		return e.runTrial()
	case session.ExerciseCard:
		return e.solveExercise()
	}
	return nil
}

// runTrial runs the card's search, and opens the counterexample if there is one.
func (e *lessonExporter) runTrial() error {
	search, err := e.r.Run.Lesson.StartTrial(e.r.PendingTrial(), presets.Protocols())
	if err != nil {
		return err
	}
	found, entry := search(), e.r.Card().Entry
	if msg := e.r.Run.Lesson.StoreTrial(found); msg != "" {
		return fmt.Errorf("lesson %s finds nothing out: %s", e.r.Lesson.ID, msg)
	}
	e.lastCard().Because = narrate.Clean(e.r.Run.Lesson.Trials[entry])
	if found.Counterexample == nil {
		return nil
	}
	return e.r.EnterCounterexample(found, func(s *script.Script) (*session.Session, error) { return session.Open(s, presets.Protocols()) })
}

// solveExercise takes the steps of the lesson's reference solution.
func (e *lessonExporter) solveExercise() error {
	for _, c := range e.r.Run.Script.Head.Lesson.Solution {
		e.r.Run.Take(c)
	}
	e.r.ShowCardIfSolved()
	if e.r.Card().Kind == session.ExerciseCard {
		return fmt.Errorf("the exercise of lesson %s is not solved by its solution", e.r.Lesson.ID)
	}
	e.solved = e.r.Lesson.Scenes[e.r.Scene].Name
	return nil
}
