package ask

import (
	"context"

	"synod/engine"
	"synod/engine/explore"
	"synod/internal/prose"
	"synod/ui/internal/playback/workload"
	"synod/ui/show"
)

// growthProbe is the number of states after which a growing question first tries random runs of the
// whole one. They find most counterexamples in about a second.
const growthProbe = 30_000

// growth is what Grow adds to the wording of an answer.
type growth struct {
	covered string // the size of the question that the report is about
	tried   string // that of a larger one that did not finish; may be empty
}

// attempt is the search of one rung.
type attempt struct {
	rung
	world  *engine.World
	report *explore.Report
}

// Grow checks an invariant within Options.Budget states. It asks the smallest useful question first,
// and then larger ones up to c's own. With addCalls, it adds the calls that a useful question needs.
// Without a budget, it asks only the largest.
//
// It sets c.Report to a counterexample, or else to the result of the largest question that it completed,
// or else to that of the first, unfinished one. c then describes that question. isLargest reports whether
// nothing is left to search.
func (c *Case) Grow(ctx context.Context, addCalls bool) (isLargest bool, err error) {
	rungs := c.ladder(addCalls)
	g := grower{Case: c, whole: rungs[len(rungs)-1], left: c.Options.Budget}
	if c.Options.Budget == 0 {
		rungs = rungs[len(rungs)-1:]
	}

	var best *attempt // the largest useful question that was completed
	for i, q := range rungs {
		a, err := g.searchRung(ctx, q)
		switch {
		case err != nil:
			return false, err
		case a.report.Broken != nil:
			c.adopt(a, growth{})
			return true, nil
		case !a.report.Exhausted && (best == nil || a.report.Unjudged != ""):
			// There is no smaller result, or it would hide that the property could not be judged.
			c.adopt(a, growth{covered: a.describe(c.At.World)})
			return false, nil
		case !a.report.Exhausted: // the budget is spent
			c.adopt(best, growth{covered: best.describe(c.At.World), tried: c.describeLarger(q, best.rung)})
			return false, nil
		case i == len(rungs)-1:
			if addCalls && best == nil && !g.isUseful(ctx, a) {
				a.report.MarkUnjudged(phrase("too-small"))
			}
			best = a
		case g.isUseful(ctx, a):
			best = a
			g.announce(a)
		}
	}

	c.adopt(best, growth{})
	if addCalls { // the user has not seen these calls
		c.About.growth.covered = best.describe(c.At.World)
	}
	return true, nil
}

// describeLarger says in what a question exceeds a smaller one.
func (c *Case) describeLarger(q, smaller rung) string {
	switch words := q.describe(c.At.World); {
	case words != smaller.describe(c.At.World):
		return words
	case q.property != smaller.property:
		return phrase("all-invariants")
	}
	return phrase("default-bounds")
}

// adopt makes c the question of an attempt.
func (c *Case) adopt(a *attempt, words growth) {
	c.Report = a.report
	c.World = a.world
	c.Menu = a.menuFrom(c.At.World)
	c.About.Property = a.property
	c.About.growth = words
	c.Options.Budget = 0
	if a.property != nil {
		c.Options.Property = a.property.ID
	}
}

// menuFrom returns the rung's fault model in the form that From expects.
func (q rung) menuFrom(w *engine.World) engine.Menu {
	m := q.menu
	m.Calls = WithCalls(w, nil, m.Calls)
	return m
}

// grower is the state of Grow.
type grower struct {
	*Case
	whole     rung
	left      int // of the budget
	hasWalked bool
}

// searchRung searches q with the rest of the budget. It may return a counterexample to the whole
// question instead.
func (g *grower) searchRung(ctx context.Context, q rung) (*attempt, error) {
	if g.Options.Budget == 0 {
		return g.searchUpTo(ctx, q, 0, g.Options.Early)
	}

	// The first question that outgrows a short probe may use up the budget. Before that, random runs of the
	// whole question get one chance to find a counterexample that is too deep for the search.
	if !g.hasWalked {
		a, err := g.searchUpTo(ctx, q, min(growthProbe, g.left), nil)
		if err != nil || a.report.Broken != nil || a.report.Stop != explore.StopStates {
			return a, err
		}

		g.hasWalked = true
		walked, err := g.searchUpTo(ctx, g.whole, 1, func(explore.Early) {}) // with one state, only random runs remain
		switch {
		case err != nil:
			return nil, err
		case walked.report.Broken != nil: // look for a shorter run
			return g.searchUpTo(ctx, g.whole, growthProbe, g.notify)
		case g.left <= a.report.States: // the rest of the budget would get no further than the probe
			return a, nil
		}
	}
	return g.searchUpTo(ctx, q, g.left, nil)
}

// searchUpTo searches q, and charges the budget. With onEarly, the search includes random runs.
func (g *grower) searchUpTo(ctx context.Context, q rung, budget int, onEarly func(explore.Early)) (*attempt, error) {
	w, err := From(g.At.World, q.menuFrom(g.At.World), g.World.System().Config().Network)
	if err != nil {
		return nil, err
	}

	o := g.Options
	o.Budget = budget
	o.Early = onEarly
	if q.property != nil {
		o.Property = q.property.ID
	}
	r, err := Break(ctx, g.At, q.property, w, o)
	if err != nil {
		return nil, err
	}

	g.left = max(1, g.left-min(r.States, budget)) // a budget of 0 would mean no limit
	return &attempt{q, w, r}, nil
}

// isUseful reports whether a completed search has exercised the invariant, and all its calls can be made.
// Low limits may leave a client waiting for ever, and its next value would then compete with nothing.
func (g *grower) isUseful(ctx context.Context, a *attempt) bool {
	if a.report.Vacuous() || !workload.Suffices(a.world, a.menu.Calls) {
		return false
	}

	operations := a.world.History().Len() + len(a.menu.Calls)
	r, err := explore.Search(ctx, a.world, explore.Options{
		Goal:   func(w *engine.World) (bool, error) { return w.History().Len() >= operations, nil },
		Reads:  &engine.Reads{History: true},
		Reduce: g.Options.Reduce, Budget: max(growthProbe, a.report.States), Rest: g.Options.Rest,
	})
	return err == nil && r.Found
}

// announce reports a completed question as an interim result.
func (g *grower) announce(a *attempt) { g.notify(explore.Early{Report: a.report, Menu: a.menu}) }

func (g *grower) notify(e explore.Early) {
	if g.Options.Early != nil {
		g.Options.Early(e)
	}
}

// reword puts the size of a grown question into its verdict, and moves the exact bounds to a note.
func (g growth) reword(answer Answer, r *explore.Report, w *engine.World) Answer {
	isVacuous := r.Exhausted && r.Vacuous()
	if g.covered == "" || r.Broken != nil || r.Unjudged != "" || isVacuous {
		return answer
	}

	answer.Short = phrase("grown-stopped", g.covered, show.Count(r.States))
	if r.Exhausted {
		answer.Short = phrase("grown-holds", formatAllStates(r.States), g.covered)
	}

	notes := []string{phrase("grown-bounds", answer.Bounds)}
	if calls := w.System().Config().Menu.Calls; len(calls) > 0 {
		notes = append(notes, phrase("grown-calls", prose.JoinFunc(calls, ", ", formatCall)))
	}
	if g.tried != "" {
		notes = append(notes, phrase("grown-tried", g.tried))
	}
	answer.More = append(notes, answer.More...)
	return answer
}
