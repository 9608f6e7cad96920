package script

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
)

// Grade is the result of an exercise in a student's run.
type Grade struct {
	Solved bool
	Steps  int    // the shortest solution in the run, or its longest attempt if not solved
	Par    int    // 0 if the exercise has none
	Beyond string // if not solved: the first step that the exercise does not allow, or ""
}

// Taken holds the steps that were graded, one per line. Equal values mean identical solutions.
type Taken string

// GradeRun replays every branch of a run in the exercise and checks it against the goal. It returns
// an error if the run is of another system, does not replay, or never reaches the start of the
// exercise.
func GradeRun(exercise, run *Script, protocols Registry) (Grade, error) {
	g, err := NewGrader(exercise, protocols)
	if err != nil {
		return Grade{}, err
	}
	out, _, err := g.Run(run)
	return out, err
}

// Grader grades many runs of one exercise.
type Grader struct {
	exercise  *Exercise
	par       int
	protocols Registry
}

// NewGrader plays the exercise's script and returns a Grader for it. It returns an error if the
// script defines no valid exercise.
func NewGrader(exercise *Script, protocols Registry) (*Grader, error) {
	x, err := exercise.Exercise(protocols)
	if err != nil {
		return nil, err
	}
	return &Grader{x, exercise.Head.Lesson.Par, protocols}, nil
}

// Run grades a run as GradeRun does, and also returns the steps that were graded.
func (g *Grader) Run(run *Script) (Grade, Taken, error) {
	x := g.exercise
	w, err := run.World(g.protocols)
	if err != nil {
		return Grade{}, "", err
	}
	if what := describeMismatch(x.start.World.System(), w.System()); what != "" {
		return Grade{}, "", &Error{File: run.File, Problem: what + "; expected a run of the exercise as it is"}
	}
	theirs, err := playToEnd(run, w)
	if err != nil {
		return Grade{}, "", err
	}
	from, err := run.findMatchingPoint(x.start, theirs.timeline.Start())
	if err != nil {
		return Grade{}, "", err
	}
	out, to, err := x.gradeBranches(from)
	out.Par = g.par
	var lines []string
	for _, p := range to.Line()[x.start.Step+1:] {
		lines = append(lines, p.Choice.Line())
	}
	return out, Taken(strings.Join(lines, "\n")), err
}

// Exercise plays the script and returns the exercise that it defines.
func (s *Script) Exercise(protocols Registry) (*Exercise, error) {
	if s.Head.Lesson.Goal == "" {
		return nil, &Error{File: s.File,
			Problem: `the head sets no exercise; expected lines such as goal: chosen() == "pear" and begins: begin`}
	}
	w, err := s.World(protocols)
	if err != nil {
		return nil, err
	}
	p, err := playToEnd(s, w)
	if err != nil {
		return nil, err
	}
	x, err := p.Exercise()
	if x == nil && err == nil {
		err = s.errorAtKey("begins", s.missingMarkError())
	}
	return x, err
}

// playToEnd plays a script to its end, ignoring failed expectations.
func playToEnd(s *Script, w *engine.World) (*Player, error) {
	p := NewPlayer(s, w)
	for ev, more := p.Next(); more; ev, more = p.Next() {
		if ev.Err != nil && ev.Entry.Kind != Expect {
			return nil, ev.Err
		}
	}
	return p, nil
}

// describeMismatch describes the first difference between two systems, or returns "" if they behave
// alike.
func describeMismatch(want, got *engine.System) string {
	a, b := want.Config(), got.Config()
	if n, m := want.Protocol().Name, got.Protocol().Name; n != m {
		return fmt.Sprintf("the protocol is %s and not %s", m, n)
	}
	for _, p := range want.Protocol().Params {
		if x, y := strings.Join(a.Words(p.Name), " "), strings.Join(b.Words(p.Name), " "); x != y {
			return fmt.Sprintf("the parameter %s is '%s' and not '%s'", p.Name, abbreviate(y), abbreviate(x))
		}
	}
	for _, r := range want.Protocol().Rules {
		if a.On(r.ID) != b.On(r.ID) {
			return fmt.Sprintf("the rule %s is %s and not %s", r.ID, onOff(b.On(r.ID)), onOff(a.On(r.ID)))
		}
	}
	if !slices.Equal(a.Mutations, b.Mutations) {
		return "its mutations differ"
	}
	if a.Network != b.Network {
		return fmt.Sprintf("the network is %s and not %s", b.Network, a.Network)
	}
	if !slices.Equal(a.Start, b.Start) {
		return "it starts from a different state"
	}
	return ""
}

func onOff(on bool) string {
	if on {
		return "on"
	}
	return "off"
}

// findMatchingPoint follows the choices that lead to want in another timeline, from its start.
func (s *Script) findMatchingPoint(want, start *timeline.Point) (*timeline.Point, error) {
	at := start
	for _, p := range want.Line()[1:] {
		i := slices.IndexFunc(at.Children(), func(c *timeline.Point) bool { return c.Choice == p.Choice })
		if i < 0 {
			return nil, &Error{File: s.File,
				Problem: fmt.Sprintf("the run never reaches the point where the exercise begins: after step %d the exercise takes '%s'",
					at.Step, p.Choice.Line())}
		}
		at = at.Children()[i]
	}
	return at, nil
}

// gradeBranches replays every branch below from in the exercise's own timeline and grades it. It
// also returns the end of the branch that determines the grade.
func (x *Exercise) gradeBranches(from *timeline.Point) (g Grade, to *timeline.Point, err error) {
	to = x.start
	type pair struct{ theirs, own *timeline.Point }
	for todo := []pair{{from, x.start}}; len(todo) > 0; {
		at := todo[len(todo)-1]
		todo = todo[:len(todo)-1]
		s, _, err := x.At(at.own)
		if err != nil {
			return g, to, err
		}
		if !x.Shown(at.own) && g.consider(s) {
			to = at.own
		}
		for _, c := range at.theirs.Children() {
			x.timeline.Jump(at.own)
			own, err := x.timeline.Take(c.Choice)
			if err != nil {
				return g, to, err
			}
			todo = append(todo, pair{c, own})
		}
	}
	return g, to, nil
}

// consider updates the grade with the progress at one point, and reports whether that point now
// determines it.
func (g *Grade) consider(s Standing) bool {
	switch {
	case s.Solved() && (!g.Solved || s.Steps < g.Steps):
		g.Solved, g.Steps, g.Beyond = true, s.Steps, ""
		return true
	case !g.Solved && s.Steps >= g.Steps:
		g.Steps = s.Steps
		if s.Beyond != nil {
			g.Beyond = s.Beyond.Choice.Line()
		}
		return true
	}
	return false
}
