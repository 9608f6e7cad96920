package session

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
)

// This file has the routine steps of an exercise: deliveries that a Reader takes for the student. They are
// ordinary steps, and count towards par.

// routineChoiceAt returns the delivery of the first routine message that the step to p has sent, if it
// can arrive. Any others stay in flight, so a request reaches only as many nodes as its sender waits for.
func (l *Lesson) routineChoiceAt(p *timeline.Point) (c engine.Choice, ok bool) {
	if l.exercise.set == nil || p.Step <= l.exercise.set.Start().Step {
		return c, false
	}
	kinds := strings.Fields(l.stager.last.routine)
	for _, m := range p.Explain().Sent {
		c, err := p.World.Resolve(m.Choice(engine.DeliverMsg))
		if err == nil && slices.Contains(kinds, m.Kind) && p.World.Legal(c) == nil {
			return c, true
		}
	}
	return c, false
}

// takeRoutineSteps takes routine steps until the student has to decide, or the goal is reached. It
// returns the last violation that they cause, or else msg.
func (l *Lesson) takeRoutineSteps(msg string) string {
	for l.exercise.here.Reached == nil {
		c, ok := l.routineChoiceAt(l.session.Timeline.Cursor())
		if !ok {
			break
		}
		if violation := l.session.Take(c).Text; violation != "" {
			msg = violation
		}
	}
	return msg
}

// decisionBehind returns the last point on the way to p, which may be p itself, that was not reached
// by a routine step.
func (l *Lesson) decisionBehind(p *timeline.Point) *timeline.Point {
	for p.Parent != nil {
		if c, ok := l.routineChoiceAt(p.Parent); !ok || c != p.Choice {
			break
		}
		p = p.Parent
	}
	return p
}

// countRoutineSteps returns how many of the steps that count towards par were routine.
func (l *Lesson) countRoutineSteps() (n int) {
	p := l.session.Timeline.Cursor()
	for range l.StepsTaken() {
		if l.decisionBehind(p) != p {
			n++
		}
		p = p.Parent
	}
	return n
}

// RoutineSteps returns the routine cards that lead to the current one. A front end plays them on the
// way to it. In an exercise, they begin with the student's last step, and only those that are worth a pause have a
// text.
func (r *Reader) RoutineSteps() (cards []Card) {
	row, at := r.Cards(), r.CardIndex()
	if c := row[at]; c.Kind != ExerciseCard && c.Kind != SolvedCard {
		return row[r.routineStart():at]
	}
	staged, decision := row[max(0, at-1)], r.Run.Lesson.decisionBehind(row[at].Point)
	for p := row[at].Point; p != decision; {
		p = p.Parent
		cards = append(cards, Card{
			Kind:    ExerciseCard,
			Routine: true,
			Point:   p,
			Diagram: staged.Diagram,
			Grid:    staged.Grid,
			History: staged.History,
			Hidden:  staged.Hidden,
		})
	}
	slices.Reverse(cards)
	r.Run.Lesson.captionNews(cards)
	return cards
}

// captionNews gives a text to the refusals among some routine steps, and to the first other step that shows something
// new. A sentence for every step would either vanish unread or keep the student waiting.
func (l *Lesson) captionNews(steps []Card) {
	hasNews := false
	for i := range steps {
		p := steps[i].Point
		m := l.session.Moments.At(p)
		isNews := m != nil && m.IsStop() && !m.HasPrecedent()
		if (isNews && !hasNews) || narrate.Refusal(p.Explain()) != "" {
			steps[i].Text = didWithRefusal(p)
			hasNews = true
		}
	}
}
