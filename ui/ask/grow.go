package ask

import (
	"context"

	"synod/engine"
	"synod/engine/explore"
	"synod/internal/prose"
	"synod/ui/internal/playback/workload"
	"synod/ui/show"
)

// growthProbe is the number of states after which a growing model first tries random runs of the
// largest one. They find most counterexamples in about a second.
const growthProbe = 30_000

// growth is what Grow adds to the wording of an answer.
type growth struct {
	covered string // the size of the model that the report is about
	tried   string // that of a larger one that did not finish; may be empty
}

// attempt is the search of one model.
type attempt struct {
	model
	world  *engine.World
	report *explore.Report
}

// Grow checks an invariant on ever larger models, up to c's own, until Options.Budget states are used up.
// Without a budget, it checks only the largest. With addCalls, it adds the client calls that are needed to
// exercise the invariant.
//
// Afterwards, c describes one of these models, and c.Report is its result. That is the model with a
// counterexample, or else the largest whose search was completed, or else the one whose search was cut short.
// isLargest reports whether nothing is left to search.
func (c *Case) Grow(ctx context.Context, addCalls bool) (isLargest bool, err error) {
	models := c.modelsBySize(addCalls)
	g := grower{Case: c, largest: models[len(models)-1], statesLeft: c.Options.Budget}
	if c.Options.Budget == 0 {
		models = models[len(models)-1:]
	}

	var best *attempt // the largest useful model that was completed
	for i, q := range models {
		a, err := g.searchModel(ctx, q)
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
			c.adopt(best, growth{covered: best.describe(c.At.World), tried: c.describeLarger(q, best.model)})
			return false, nil
		case i == len(models)-1:
			// The largest model is reported in any case, but it proves nothing if no model was useful.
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
	if addCalls { // the user did not choose the calls, so the answer has to name them
		c.About.growth.covered = best.describe(c.At.World)
	}
	return true, nil
}

// describeLarger returns a phrase that tells a larger model from a smaller one. Usually its size does, as in
// "2 requests and 1 crash". If both sizes read the same, it names what the size leaves out: the larger model
// checks all invariants instead of one, or else it has the default bounds instead of lowered ones.
func (c *Case) describeLarger(larger, smaller model) string {
	size := larger.describe(c.At.World)
	switch {
	case size != smaller.describe(c.At.World):
		return size
	case larger.property != smaller.property:
		return phrase("all-invariants")
	}
	return phrase("default-bounds")
}

// adopt replaces c's model and result with those of an attempt, so that the answer and any follow-up search
// are about the model that was really searched. words is how the answer describes its size.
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

// menuFrom returns the fault model for a search from w. From removes the calls that the run to w has already
// made, so these are added first. All of the model's own calls then remain.
func (q model) menuFrom(w *engine.World) engine.Menu {
	m := q.menu
	m.Calls = WithCalls(w, nil, m.Calls)
	return m
}

// grower is the state of Grow.
type grower struct {
	*Case
	largest            model
	statesLeft         int // of the budget
	hasTriedRandomRuns bool
}

// searchModel searches q with the rest of the budget.
//
// The first model that is too large for a short probe may use up the budget. Before it does, random runs of the
// largest model get one chance to find a deep counterexample. If they do, the result is about the largest model
// instead of q.
func (g *grower) searchModel(ctx context.Context, q model) (*attempt, error) {
	if isUnlimited := g.Options.Budget == 0; isUnlimited {
		return g.searchUpTo(ctx, q, 0, g.Options.Early)
	}
	if g.hasTriedRandomRuns {
		return g.searchUpTo(ctx, q, g.statesLeft, nil)
	}

	probe, err := g.searchUpTo(ctx, q, min(growthProbe, g.statesLeft), nil)
	if err != nil {
		return nil, err
	}
	isTooLarge := probe.report.Broken == nil && probe.report.Stop == explore.StopStates
	if !isTooLarge {
		return probe, nil
	}

	random, err := g.tryRandomRuns(ctx)
	switch {
	case err != nil:
		return nil, err
	case random.report.Broken != nil:
		// A short exhaustive search may find a shorter counterexample. If not, it falls back on random runs again,
		// because it has a callback.
		return g.searchUpTo(ctx, g.largest, growthProbe, g.notify)
	case g.statesLeft <= probe.report.States: // the rest of the budget would get no further than the probe
		return probe, nil
	}
	return g.searchUpTo(ctx, q, g.statesLeft, nil)
}

// tryRandomRuns looks for a counterexample in the largest model with random runs alone.
func (g *grower) tryRandomRuns(ctx context.Context) (*attempt, error) {
	g.hasTriedRandomRuns = true

	// A callback switches the random runs on, and a budget of one state ends the exhaustive search at once.
	const oneState = 1
	return g.searchUpTo(ctx, g.largest, oneState, func(explore.Early) {})
}

// searchUpTo searches at most budget states of q, and subtracts them from the states that are left. If
// onEarly is set, the search also tries random runs, and passes it their preliminary results.
func (g *grower) searchUpTo(ctx context.Context, q model, budget int, onEarly func(explore.Early)) (*attempt, error) {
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

	g.statesLeft = max(1, g.statesLeft-min(r.States, budget)) // a budget of 0 would mean no limit
	return &attempt{q, w, r}, nil
}

// isUseful reports whether a completed search is worth reporting: it has exercised the invariant, and some run
// makes all the calls. Under low limits, a client may wait for ever and never get to its second call.
func (g *grower) isUseful(ctx context.Context, a *attempt) bool {
	if a.report.Vacuous() || !workload.Suffices(a.world, a.menu.Calls) {
		return false
	}

	// A second search looks for a state in which every call has been made.
	operations := a.world.History().Len() + len(a.menu.Calls)
	r, err := explore.Search(ctx, a.world, explore.Options{
		Goal:   func(w *engine.World) (bool, error) { return w.History().Len() >= operations, nil },
		Reads:  &engine.Reads{History: true},
		Reduce: g.Options.Reduce, Budget: max(growthProbe, a.report.States), Rest: g.Options.Rest,
	})
	return err == nil && r.Found
}

// announce reports a completed model as an interim result.
func (g *grower) announce(a *attempt) { g.notify(explore.Early{Report: a.report, Menu: a.menu}) }

func (g *grower) notify(e explore.Early) {
	if g.Options.Early != nil {
		g.Options.Early(e)
	}
}

// reword adapts an answer whose model was chosen by Grow. The verdict then names the size of that model, such
// as "2 requests and no crash", and the exact bounds move to a note. Other answers are returned unchanged.
func (g growth) reword(answer Answer, r *explore.Report, w *engine.World) Answer {
	isVacuous := r.Exhausted && r.Vacuous()
	isSizedByGrow := g.covered != ""
	if !isSizedByGrow || r.Broken != nil || r.Unjudged != "" || isVacuous {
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
