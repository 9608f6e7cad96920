package explore

import (
	"slices"

	"synod/engine"
)

// lasso is a run of a prefix and a cycle. Without a cycle, the run terminates.
type lasso struct {
	stem, cycle []engine.Choice
	rises       bool // some ballot or term is higher each time round the cycle
}

func (l *lasso) length() int { return len(l.stem) + len(l.cycle) }

// position is a real state on a run, and the step out of it.
type position struct {
	world    *engine.World
	view     view
	abstract abstractState
	isGoal   bool
	enabled  []engine.Choice
	owed     []engine.Choice // the steps that a fair run cannot put off for ever
	taken    []engine.Choice // the step, followed by the drops of merged messages
}

// nextStep returns the step that the run takes from p. The rest of p.taken only drops duplicate messages.
func (p *position) nextStep() engine.Choice { return p.taken[0] }

func (a *abstraction) positionAt(w *engine.World) (*position, error) {
	p := &position{world: w, view: a.viewOf(w)}
	p.abstract = a.represent(&p.view, p.view.gaps())
	p.enabled, p.owed = a.moves(w)
	var err error
	p.isGoal, err = a.goal(w)
	return p, err
}

// advance takes c at p, records it there, and returns the next position.
func (a *abstraction) advance(p *position, c engine.Choice) (*position, error) {
	next, taken, err := a.take(p.world, c)
	if err != nil {
		return nil, err
	}
	p.taken = taken
	return a.positionAt(next)
}

// abstractChoice returns the choice in p's abstract state that corresponds to c.
func (p *position) abstractChoice(c engine.Choice) engine.Choice {
	if i := slices.IndexFunc(p.view.parts.Flight, func(m *engine.Message) bool { return m.Choice(c.Verb) == c }); i >= 0 {
		return p.abstract.flight[i].Choice(c.Verb)
	}
	return c
}

// follow takes the real counterparts of abstract choices from p. It returns the positions passed
// and the final one, which is nil if a choice has no counterpart or the run meets the goal.
func (a *abstraction) follow(p *position, choices []engine.Choice) (passed []*position, end *position, err error) {
	for _, want := range choices {
		i := slices.IndexFunc(p.enabled, func(c engine.Choice) bool { return p.abstractChoice(c) == want })
		if i < 0 {
			return nil, nil, nil
		}
		passed = append(passed, p)
		if p, err = a.advance(p, p.enabled[i]); err != nil || (p.isGoal && !a.course.Ends) {
			return nil, nil, err
		}
	}
	return passed, p, nil
}

// maxRounds is how often a cycle is replayed at most, for the numbers to settle into a steady rise.
const maxRounds = 6

// concretize returns a real lasso from start for one of abstract choices, or nil if it cannot show
// that a fair run repeats the cycle forever without satisfying the property.
func (a *abstraction) concretize(start *engine.World, abstract lasso) (*lasso, error) {
	at, err := a.positionAt(start)
	if err != nil {
		return nil, err
	}
	stem, at, err := a.follow(at, abstract.stem)
	if at == nil {
		return nil, err
	}
	if len(abstract.cycle) == 0 {
		if len(at.owed) > 0 || at.isGoal {
			return nil, nil
		}
		return &lasso{stem: choicesTaken(stem)}, nil
	}
	var rounds [][]*position
	for len(rounds) < maxRounds {
		var round []*position
		if round, at, err = a.follow(at, abstract.cycle); at == nil {
			return nil, err
		}
		rounds = append(rounds, round)
		n := len(rounds) - 3
		if n >= 0 && repeatsForever(rounds[n:]) && isFair(rounds[n]) && missesGoal(rounds[n]) && !leavesMessage(rounds[n:]) {
			rises := !slices.Equal(rounds[n][0].view.numbers, at.view.numbers)
			return &lasso{choicesTaken(slices.Concat(stem, slices.Concat(rounds[:n]...))), choicesTaken(rounds[n]), rises}, nil
		}
	}
	return nil, nil
}

func choicesTaken(run []*position) (choices []engine.Choice) {
	for _, p := range run {
		choices = append(choices, p.taken...)
	}
	return choices
}

// repeatsForever reports whether three successive rounds prove that any number of them can follow.
// At each position, the abstract state must be the same, each number must rise by the same amount
// from round to round, and no gap may shrink. Each number is an earlier one plus a constant, so it
// then keeps rising at that rate, and every comparison keeps its outcome.
func repeatsForever(rounds [][]*position) bool {
	for i, first := range rounds[0] {
		second, third := rounds[1][i], rounds[2][i]
		if first.abstract.key != second.abstract.key || first.abstract.key != third.abstract.key {
			return false
		}
		below := 0
		for j, n := range first.view.numbers {
			rise := second.view.numbers[j] - n
			if rise < below || third.view.numbers[j]-second.view.numbers[j] != rise {
				return false
			}
			below = rise
		}
	}
	return true
}

// isFair reports whether a run that repeats the round discharges its obligations.
func isFair(round []*position) bool {
	owedIn, done := map[engine.Choice]int{}, map[engine.Choice]bool{}
	for _, p := range round {
		done[addressObligation(p.taken[0])] = true
		for _, c := range p.owed {
			owedIn[addressObligation(c)]++
		}
	}
	for c, n := range owedIn {
		if !done[c] && (isStronglyFair(c) || n == len(round)) {
			return false
		}
	}
	return true
}

func missesGoal(round []*position) bool {
	return slices.ContainsFunc(round, func(p *position) bool { return !p.isGoal })
}

// leavesMessage reports whether repeating a cycle leaves a deliverable message in flight forever. Such a run is
// unfair, so it is no counterexample to liveness. Each round lists the states of one pass through the cycle.
func leavesMessage(rounds [][]*position) bool {
	laterStates := slices.Concat(rounds[1:]...)
	for _, state := range rounds[0] {
		for _, step := range state.owed { // the steps that fairness requires
			if staysInFlight(step, laterStates) {
				return true
			}
		}
	}
	return false
}

// staysInFlight reports whether the message that delivery refers to is in flight in every state of a run, and is
// never delivered.
func staysInFlight(delivery engine.Choice, run []*position) bool {
	isMessage := func(m *engine.Message) bool { return m.Choice(delivery.Verb) == delivery }
	for _, state := range run {
		inFlight := state.view.parts.Flight
		if state.nextStep() == delivery || !slices.ContainsFunc(inFlight, isMessage) {
			return false
		}
	}
	return true
}
