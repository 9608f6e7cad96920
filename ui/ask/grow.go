package ask

import (
	"context"
	"slices"

	"synod/engine"
	"synod/engine/explore"
	"synod/internal/prose"
	"synod/ui/internal/playback/workload"
	"synod/ui/show"
)

// growthProbe is the number of states after which a growing model first tries random runs of the
// largest one. They find most counterexamples in about a second.
const growthProbe = 30_000

// modelSizes has the phrases, such as "2 requests and no crash", for an answer about a model that Grow has chosen.
type modelSizes struct {
	checkedSize    string // the model that the report is about; empty if the answer need not name it
	unfinishedSize string // a larger model whose search ran out of budget; may be empty
}

// attempt is the search of one model.
type attempt struct {
	model
	world  *engine.World
	report *explore.Report
}

// Grow checks an invariant on ever larger models, up to c's own, until Options.Budget states are used up. The
// user thus gets an answer even if c's model is too large. Without a budget, Grow checks only the largest model.
// With addCalls, it adds the client calls that are needed to exercise the invariant.
//
// Grow stores the most informative model in c, and its result in c.Report. A counterexample is best, then the
// largest completed search, then an unfinished search. isFinished reports whether the answer is final: Grow has
// found a counterexample, or has completed the largest model.
func (c *Case) Grow(ctx context.Context, addCalls bool) (isFinished bool, err error) {
	models := c.modelsBySize(addCalls)
	g := grower{Case: c, largest: models[len(models)-1], statesLeft: c.Options.Budget}
	if c.Options.Budget == 0 {
		models = []model{g.largest}
	}

	var lastUseful *attempt // the latest completed search that exercised the invariant
	for i, current := range models {
		result, err := g.searchModel(ctx, current)
		switch {
		case err != nil:
			return false, err
		case result.report.Broken != nil:
			g.setCounterexample(result)
			return true, nil
		case !result.report.Exhausted:
			g.setPartialResult(current, result, lastUseful)
			return false, nil
		case i == len(models)-1:
			g.setFinalResult(ctx, result, lastUseful, addCalls)
		case g.isUseful(ctx, result):
			lastUseful = result
			g.announce(result)
		}
	}
	return true, nil
}

// setCounterexample makes a search that found a violation c's result. A counterexample refutes the invariant
// however small its model is, so the answer names no model size.
func (c *Case) setCounterexample(violation *attempt) {
	c.setResult(violation, modelSizes{})
}

// setPartialResult chooses what to report when the search of model q did not finish. It prefers the completed
// search of a smaller model, unless that would hide that the property could not be judged. smaller may be nil.
func (c *Case) setPartialResult(q model, unfinished, smaller *attempt) {
	start := c.At.World
	couldNotJudge := unfinished.report.Unjudged != ""
	if smaller == nil || couldNotJudge {
		c.setResult(unfinished, modelSizes{checkedSize: unfinished.describe(start)})
		return
	}

	c.setResult(smaller, modelSizes{
		checkedSize:    smaller.describe(start),
		unfinishedSize: c.describeLarger(q, smaller.model),
	})
}

// setFinalResult reports the completed search of the largest model, which found no violation. usefulSmaller is
// an earlier search that exercised the invariant, or nil.
func (g *grower) setFinalResult(ctx context.Context, largest, usefulSmaller *attempt, hasAddedCalls bool) {
	if !hasAddedCalls {
		g.setResult(largest, modelSizes{})
		return
	}

	// The user did not choose the client calls. The answer has to name them, and must not claim a proof if they
	// never exercised the invariant.
	if usefulSmaller == nil && !g.isUseful(ctx, largest) {
		largest.report.MarkUnjudged(phrase("too-small"))
	}
	g.setResult(largest, modelSizes{checkedSize: largest.describe(g.At.World)})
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

// setResult replaces c's model and report with those of an attempt, so that the answer and any follow-up search
// are about the model that was really searched.
func (c *Case) setResult(a *attempt, sizes modelSizes) {
	c.Report = a.report
	c.World = a.world
	c.Menu = a.menuFrom(c.At.World)
	c.About.Property = a.property
	c.About.grown = sizes
	c.Options.Budget = 0 // the budget applies only to Grow
	if a.property != nil {
		c.Options.Property = a.property.ID
	}
}

// menuFrom returns q's fault model for a search that starts in w.
//
// q lists only future client calls, but a search crosses off every listed call that w's history already has. The
// past calls are therefore added to the list. Otherwise an earlier put(x) would cancel a planned put(x).
func (q model) menuFrom(w *engine.World) engine.Menu {
	m := q.menu
	m.Calls = slices.Concat(matchingPastCalls(w, m.Calls), m.Calls)
	return m
}

// grower is the state of Grow.
type grower struct {
	*Case
	largest            model
	statesLeft         int // of the budget
	hasTriedRandomRuns bool
}

// searchModel searches q, the next in a series of ever larger models, with the rest of the series' budget of states.
//
// Once in the series, when a model proves too large for a short search, it also tries random runs of the last and
// largest model. If those find a violation, the result is about that model instead of q.
func (g *grower) searchModel(ctx context.Context, q model) (*attempt, error) {
	const unlimited = 0
	switch {
	case g.Options.Budget == unlimited:
		// Without a budget, q is the only model, so its preliminary results go straight to the caller.
		onPreliminaryResult := g.Options.Early
		return g.searchUpTo(ctx, q, unlimited, onPreliminaryResult)
	case g.hasTriedRandomRuns:
		return g.searchExhaustively(ctx, q, g.statesLeft)
	}

	// A small model is finished by a short search, so random runs would only waste time.
	probe, err := g.searchExhaustively(ctx, q, min(growthProbe, g.statesLeft))
	if err != nil {
		return nil, err
	}
	isLarge := probe.report.Broken == nil && probe.report.Stop == explore.StopStates
	if !isLarge {
		return probe, nil
	}
	return g.searchWithRandomRuns(ctx, probe)
}

// searchWithRandomRuns continues after a short search, probe, has failed to finish its model. That model may use
// up the budget, so random runs first get a chance to find a violation in the largest model. If they find none,
// the probe's model is searched with the rest of the budget.
func (g *grower) searchWithRandomRuns(ctx context.Context, probe *attempt) (*attempt, error) {
	g.hasTriedRandomRuns = true
	hasViolation, err := g.randomRunsFindViolation(ctx)
	switch {
	case err != nil:
		return nil, err
	case hasViolation:
		return g.findShortCounterexample(ctx)
	case g.statesLeft <= probe.report.States: // the rest of the budget would get no further than the probe
		return probe, nil
	}
	return g.searchExhaustively(ctx, probe.model, g.statesLeft)
}

// randomRunsFindViolation reports whether random runs of the largest model violate the invariant.
func (g *grower) randomRunsFindViolation(ctx context.Context) (bool, error) {
	// The model checker tries random runs only if it has a callback for early results. A budget of one state ends
	// its exhaustive search at once.
	const oneState = 1
	a, err := g.searchUpTo(ctx, g.largest, oneState, func(explore.Early) {})
	if err != nil {
		return false, err
	}
	return a.report.Broken != nil, nil
}

// findShortCounterexample searches the largest model, in which random runs are known to find a violation. A brief
// exhaustive search may find a shorter counterexample. If it does not, the model checker repeats the random runs.
func (g *grower) findShortCounterexample(ctx context.Context) (*attempt, error) {
	return g.searchUpTo(ctx, g.largest, growthProbe, g.notify)
}

// searchExhaustively searches at most budget states of q, without random runs.
func (g *grower) searchExhaustively(ctx context.Context, q model, budget int) (*attempt, error) {
	return g.searchUpTo(ctx, q, budget, nil)
}

// searchUpTo searches at most budget states of q, and subtracts them from the states that are left. If
// onEarly is set, the search also tries random runs, and passes it their preliminary results.
func (g *grower) searchUpTo(ctx context.Context, q model, budget int, onEarly func(explore.Early)) (*attempt, error) {
	// Every model starts in the same state and on the same network, but has its own fault model.
	faultModel := q.menuFrom(g.At.World)
	network := g.World.System().Config().Network
	start, err := From(g.At.World, faultModel, network)
	if err != nil {
		return nil, err
	}

	options := g.Options
	options.Budget = budget
	options.Early = onEarly
	if q.property != nil {
		options.Property = q.property.ID
	}
	report, err := Break(ctx, g.At, q.property, start, options) // searches for a violation
	if err != nil {
		return nil, err
	}

	statesUsed := min(report.States, budget)
	g.statesLeft = max(1, g.statesLeft-statesUsed) // a budget of 0 would mean no limit
	return &attempt{model: q, world: start, report: report}, nil
}

// isUseful reports whether a completed search is worth reporting: it has exercised the invariant, its model has
// enough client calls, and some run makes all of them.
func (g *grower) isUseful(ctx context.Context, a *attempt) bool {
	return !a.report.Vacuous() && workload.Suffices(a.world, a.menu.Calls) && g.canMakeAllCalls(ctx, a)
}

// canMakeAllCalls searches an attempt's model again, and reports whether some run makes all its client calls.
// Under low limits, a client may wait for ever and never get to its second call.
func (g *grower) canMakeAllCalls(ctx context.Context, a *attempt) bool {
	totalCalls := a.world.History().Len() + len(a.menu.Calls) // past and planned
	hasMadeAllCalls := func(w *engine.World) (bool, error) { return w.History().Len() >= totalCalls, nil }

	r, err := explore.Search(ctx, a.world, explore.Options{
		Goal:   hasMadeAllCalls,
		Reads:  &engine.Reads{History: true},      // the part of a state that the goal depends on
		Budget: max(growthProbe, a.report.States), // at least as many states as the first search
		Reduce: g.Options.Reduce,
		Rest:   g.Options.Rest,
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

// reword adapts a "no violation" answer to a model that Grow has chosen. The new verdict names the size of that
// model, as in "No: it holds in all 900 states with 2 requests and no crash." Notes are added for the details.
// Other answers are returned unchanged.
func (s modelSizes) reword(answer Answer, r *explore.Report, w *engine.World) Answer {
	isVacuous := r.Exhausted && r.Vacuous()
	isSizedByGrow := s.checkedSize != ""
	hasSpecialVerdict := r.Broken != nil || r.Unjudged != "" || isVacuous
	if !isSizedByGrow || hasSpecialVerdict {
		return answer
	}

	answer.Short = phrase("undecided-at-size", s.checkedSize, show.Count(r.States))
	if r.Exhausted {
		answer.Short = phrase("holds-at-size", formatAllStates(r.States), s.checkedSize)
	}

	notes := []string{phrase("list-of-bounds", answer.Bounds)}
	if calls := w.System().Config().Menu.Calls; len(calls) > 0 {
		notes = append(notes, phrase("list-of-calls", prose.JoinFunc(calls, ", ", formatCall)))
	}
	if s.unfinishedSize != "" {
		notes = append(notes, phrase("larger-size-unfinished", s.unfinishedSize))
	}
	answer.More = append(notes, answer.More...)
	return answer
}
