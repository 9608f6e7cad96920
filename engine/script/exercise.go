package script

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
)

// Exercise is the task that a header defines: from a given point, reach a state in which the goal
// holds, using only choices that the menu allows.
type Exercise struct {
	timeline  *timeline.Timeline
	start     *timeline.Point
	goal      *Expr
	menu      engine.Menu
	standings map[*timeline.Point]Standing
	shown     map[*timeline.Point]bool
}

// Standing is the progress of an exercise at one point of a run.
type Standing struct {
	Steps   int             // since the start of the exercise
	Reached *timeline.Point // the first point on the path where the goal held, or nil
	Beyond  *timeline.Point // the first point reached by a step that the menu does not allow, or nil
}

// Solved reports whether the goal was reached using only allowed steps.
func (s Standing) Solved() bool {
	return s.Reached != nil && (s.Beyond == nil || s.Beyond.Step > s.Reached.Step)
}

// Exercise returns the exercise that the header defines. It returns nil if there is none, or if the
// script has not reached its start yet.
func (p *Player) Exercise() (*Exercise, error) {
	start := p.marks[p.script.Head.Lesson.Begins]
	if start == nil || p.script.Head.Lesson.Goal == "" {
		return nil, nil
	}
	goal, err := p.script.compileOwn(p.script.Head.Lesson.Goal, start.World.System())
	if err != nil {
		return nil, p.script.exprErrorAtKey("goal", err)
	}
	return &Exercise{p.timeline, start, goal, p.menu, map[*timeline.Point]Standing{}, p.shown}, nil
}

// HandedOut returns the script as students get it: without the solution, the recap, hints that give
// away a move, notes, comments, and the narration that follows the exercise.
func (s *Script) HandedOut() *Script {
	out := *s
	l := &out.Head.Lesson
	l.Solution, l.Recap, l.NoMoves, out.Head.Comments = nil, "", true, nil
	if len(l.Hints) > 0 {
		l.Guides, l.Hints = []Guide{{When: "true", Look: l.Hints[0], Rule: l.Hints[1]}}, nil
	}
	out.Entries = nil
	begun, moved := false, false
	for _, e := range s.Entries {
		moved = moved || (begun && e.Moves())
		offers := e.Kind == Unlock || e.Kind == Show
		if e.Kind != Note && e.Kind != Comment && (!begun || (offers && !moved)) {
			out.Entries = append(out.Entries, e.WithoutComments())
		}
		begun = begun || (e.Kind == Mark && e.Text == l.Begins)
	}
	return &out
}

// descendantsOf returns the points below from in the timeline.
func descendantsOf(from *timeline.Point) map[*timeline.Point]bool {
	all := map[*timeline.Point]bool{}
	for next := slices.Clone(from.Children()); len(next) > 0; {
		p := next[len(next)-1]
		all[p] = true
		next = append(next[:len(next)-1], p.Children()...)
	}
	return all
}

// Start returns the point where the exercise starts.
func (x *Exercise) Start() *timeline.Point { return x.start }

// Goal returns the expression that has to become true.
func (x *Exercise) Goal() *Expr { return x.goal }

// Menu returns the choices that the exercise allows.
func (x *Exercise) Menu() engine.Menu { return x.menu }

// Shown reports whether only the script has reached p, in a demonstration before it went back to
// the start of the exercise. Such a point is no credit to the user.
func (x *Exercise) Shown(p *timeline.Point) bool { return x.shown[p] }

// Take records that the user reached p by a step of their own.
func (x *Exercise) Take(p *timeline.Point) { delete(x.shown, p) }

// At returns the progress at p. It returns false if the path to p does not pass through the start
// of the exercise. An error comes from evaluating the goal.
func (x *Exercise) At(p *timeline.Point) (Standing, bool, error) {
	if p == nil || p.Step < x.start.Step {
		return Standing{}, false, nil
	}
	if s, ok := x.standings[p]; ok {
		return s, true, nil
	}
	var s Standing
	if p != x.start {
		before, ok, err := x.At(p.Parent)
		if !ok || err != nil {
			return Standing{}, ok, err
		}
		s = before
		s.Steps++
		if s.Beyond == nil && !x.allowsStepTo(p) {
			s.Beyond = p
		}
	}
	if s.Reached == nil {
		holds, err := x.goal.HoldsAt(p)
		if err != nil {
			return Standing{}, true, err
		}
		if holds {
			s.Reached = p
		}
	}
	x.standings[p] = s
	return s, true, nil
}

// allowsStepTo reports whether the menu allows the choice that led to p.
func (x *Exercise) allowsStepTo(p *timeline.Point) bool {
	m := x.menu
	return slices.Contains(p.Parent.State().Enabled(&m, nil), p.Choice)
}
