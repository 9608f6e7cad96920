package modelcheck

import (
	"context"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/checkplan"
	"synod/engine/explore"
	"synod/ui/internal/narrate"
)

// growthProbe is the number of states after which a growing model first tries random runs of the
// largest one. They find most counterexamples in about a second.
const growthProbe = 30_000

// optionalShare is the inverse of the share of the budget that an optional model may use.
const optionalShare = 12

// modelSizes has the phrases, such as "2 requests and no crash", for an answer about a model that Grow has chosen.
type modelSizes struct {
	reportedSize   string // the model that the report is about; empty if the answer need not name it
	unfinishedSize string // a larger model whose search ran out of budget; may be empty
	extraNotes     string // sentences about the extra models; may be empty
}

// attempt is the search of one model.
type attempt struct {
	model
	world  *engine.World
	report *explore.Report
}

// Grow checks an invariant on ever larger models, up to c's own, until Options.Budget states are used up. The
// user thus gets an answer even if c's model is too large. Without a budget, Grow searches all of c's model.
// With addCalls, it adds the client calls that the protocol declares as its test cases.
//
// Grow stores the most informative model in c, and its result in c.Report. A counterexample that does harm is best,
// then any other, then the largest completed search, then an unfinished search. isFinished reports whether the answer
// is final: Grow has found a counterexample, or has completed the largest model.
func (c *Case) Grow(ctx context.Context, addCalls bool) (isFinished bool, err error) {
	if c.Options.Budget == 0 {
		return c.searchWhole(ctx, addCalls)
	}

	g := grower{Case: c, largest: c.largestModel(addCalls), statesLeft: c.Options.Budget}
	found, err := g.searchModels(ctx, c.modelsBySize(addCalls))
	switch {
	case err != nil:
		return false, err
	case found.violation != nil:
		c.setCounterexample(found.violation)
		return true, nil
	case found.isStopped:
		c.setPartialResult(found.last, found.best)
		c.addExtraResults(found.extras)
		return false, nil
	}

	// Even the largest model has no violation. That is no proof if Grow's own choice of calls has not exercised
	// the invariant in any model.
	if addCalls && found.best == nil && !g.isUseful(ctx, found.last) {
		found.last.report.MarkUnjudged(phrase("too-small"))
	}
	c.setFinalResult(found.last, addCalls)
	c.addExtraResults(found.extras)
	return true, nil
}

// findings are the results of searching a list of models.
type findings struct {
	violation *attempt
	extras    []*attempt
	last      *attempt // the last search of a model that is not extra
	best      *attempt // the most informative completed search of a smaller model
	isStopped bool     // last did not finish, so no larger model was tried
}

// searchModels searches the models in turn, up to the first violation.
func (g *grower) searchModels(ctx context.Context, models []model) (found findings, err error) {
	for i, current := range models {
		if found.isStopped && !current.isExtra {
			continue
		}

		if found.best != nil {
			g.statesLeft = min(g.statesLeft, g.statesAfterVerdict(found.best.model, current))
		}

		result, err := g.searchModel(ctx, current) // reduces g.statesLeft
		if err == nil && g.isLesserViolation(result.report) {
			result, err = g.searchForHarm(ctx, result, models[i:])
		}
		if err != nil || result.report.Broken != nil {
			found.violation = result
			return found, err
		}
		if current.isExtra {
			found.extras = append(found.extras, result)
			continue
		}

		found.last = result
		found.isStopped = result.hasUsedUpBudget()
		if i+1 < len(models) && g.improvesOn(ctx, result, found.best) {
			if found.best != nil && found.best.isSpecial() { // the new verdict may not cover that model's runs
				found.extras = append(found.extras, found.best)
			}
			found.best = result
			g.announce(result)
		}
	}
	return found, nil
}

// statesAfterVerdict returns the most states that are worth spending on next, once best has given a verdict.
func (g *grower) statesAfterVerdict(best, next model) int {
	switch {
	case best.isSpecial() && !next.isSpecial(): // it is far larger, and gets only a brief try
		return growthProbe
	case g.IsBuiltIn:
		return max(1, checkplan.BriefBudget-g.statesUsed)
	}
	return g.statesLeft
}

// isSpecial reports whether m was made because even the smallest of the usual models is too large.
func (m model) isSpecial() bool { return m.majorities != "" || m.isSmallCase }

// hasUsedUpBudget reports whether a search that could use all remaining states has not finished.
func (a *attempt) hasUsedUpBudget() bool { return a.share == 0 && !a.report.Exhausted }

// addExtraResults adds the searches of extra models, none of which found a violation, to c's result.
func (c *Case) addExtraResults(extras []*attempt) {
	var notes []string
	for _, extra := range extras {
		size := extra.describe(c.At.World)
		if !extra.report.Exhausted {
			notes = append(notes, phrase("extra-unfinished", size))
			continue
		}
		notes = append(notes, phrase("extra-holds", size))

		if extra.property == c.About.Property && !c.Report.Vacuous() {
			wasExercised := func(id string) bool { return !slices.Contains(extra.report.Idle, id) }
			c.Report.Idle = slices.DeleteFunc(c.Report.Idle, wasExercised)
		}
	}
	if c.Options.Full && notes != nil {
		notes = append(notes, phrase("extra-reduced"))
	}
	c.About.modelSizes.extraNotes = strings.Join(notes, " ")
}

// setCounterexample makes a search that found a violation c's result. A counterexample refutes the invariant
// however small its model is, so the answer names no model size. The question becomes one about that invariant.
func (c *Case) setCounterexample(violation *attempt) {
	c.About.wasAboutAll = c.About.Property == nil
	violation.property = violation.report.Broken
	c.setResult(violation, modelSizes{})
}

// setPartialResult chooses what to report when a search did not finish. It prefers the completed
// search of a smaller model, unless that would hide that the property could not be judged. smaller may be nil.
func (c *Case) setPartialResult(unfinished, smaller *attempt) {
	start := c.At.World
	couldNotJudge := unfinished.report.Unjudged != ""
	if smaller == nil || couldNotJudge {
		c.setResult(unfinished, modelSizes{reportedSize: unfinished.describe(start)})
		return
	}

	c.setResult(smaller, modelSizes{
		reportedSize:   smaller.describe(start),
		unfinishedSize: c.describeLarger(unfinished.model, smaller.model),
	})
}

// setFinalResult makes the completed search of the largest model c's result. If Grow has added client calls, the
// model is not the one that the user asked about, so the answer names its size, such as "2 requests and no crash".
func (c *Case) setFinalResult(largest *attempt, hasAddedCalls bool) {
	var sizesToName modelSizes
	if hasAddedCalls {
		sizesToName.reportedSize = largest.describe(c.At.World)
	}
	c.setResult(largest, sizesToName)
}

// describeLarger returns a phrase that tells a larger model from a smaller one. Usually its size does, as in
// "2 requests and 1 crash". If both sizes read the same, it names what the size leaves out: the larger model
// checks all invariants instead of one, lets a request go to any node, or has the default bounds instead of lowered ones.
func (c *Case) describeLarger(larger, smaller model) string {
	size := larger.describe(c.At.World)
	switch {
	case size != smaller.describe(c.At.World):
		return size
	case larger.property == nil && smaller.property != nil:
		return phrase("all-invariants")
	case smaller.isSmallCase:
		return phrase("any-route")
	}
	return phrase("default-bounds")
}

// setResult replaces c's model and report with those of an attempt, so that the answer and any follow-up search
// are about the model that was really searched. sizes has the phrases with which the answer describes that model.
func (c *Case) setResult(a *attempt, sizes modelSizes) {
	// The answer is worded from these fields.
	c.Report = a.report
	c.About.Property = a.property
	c.About.modelSizes = sizes

	// A follow-up search gets the attempt's start state, fault model and property.
	usersState := c.At.World
	c.World = a.world
	c.Menu = a.faultModelWithPastCalls(usersState)
	c.Options.Property = a.propertyID()
	c.Options.Budget = 0 // no limit: the budget applies only to Grow
}

// faultModelWithPastCalls returns m's fault model for a search that starts in w.
//
// m lists only future client calls, but a search crosses off every listed call that w's history already has. The
// past calls are therefore added to the list. Otherwise an earlier put(x) would cancel a planned put(x).
func (m model) faultModelWithPastCalls(w *engine.World) engine.Menu {
	result := m.faultModel
	result.Calls = slices.Concat(matchingPastCalls(w, result.Calls), result.Calls)
	return result
}

// grower is the state of Grow.
type grower struct {
	*Case
	largest            model
	statesLeft         int // of the budget
	statesUsed         int // by all searches, also those that the budget does not cover
	hasTriedRandomRuns bool
}

// statesFor returns the number of states that a search of m may use. An extra model gets its share even if the others
// have used up the budget, because it may have the only counterexample.
func (g *grower) statesFor(m model) int {
	share := max(1, g.Options.Budget/max(1, m.share))
	if m.isExtra {
		return share
	}
	return min(g.statesLeft, share)
}

// searchModel searches model m for a violation, within the states that are left of Grow's budget.
//
// A large model may use up that budget. So the first time that a short search cannot finish m, searchModel also
// tries random runs of Grow's largest model. If they find a violation, it returns that model's result instead.
func (g *grower) searchModel(ctx context.Context, m model) (*attempt, error) {
	isBrief := g.Options.Budget < growthProbe // random runs would take longer than the whole budget
	if g.hasTriedRandomRuns || isBrief || needsExactSteps(g.Options) {
		return g.searchWithoutRandomRuns(ctx, m, g.statesFor(m))
	}

	// A small model is finished by a short search, so random runs would only waste time.
	probe, err := g.searchWithoutRandomRuns(ctx, m, min(growthProbe, g.statesFor(m)))
	if err != nil {
		return nil, err
	}
	hasViolation := probe.report.Broken != nil
	hasHitStateLimit := probe.report.Stop == explore.StopStates
	if hasViolation || !hasHitStateLimit {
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
	case g.statesFor(probe.model) <= probe.report.States: // the rest of the budget would get no further than the probe
		return probe, nil
	}
	return g.searchWithoutRandomRuns(ctx, probe.model, g.statesFor(probe.model))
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

// searchWithoutRandomRuns searches at most budget states of m, without random runs.
func (g *grower) searchWithoutRandomRuns(ctx context.Context, m model, budget int) (*attempt, error) {
	return g.searchUpTo(ctx, m, budget, nil)
}

// searchUpTo searches at most budget states of model m for a violation, and subtracts them from the states that
// are left. If onEarly is set, the search also tries random runs, and passes their preliminary results to onEarly.
func (g *grower) searchUpTo(ctx context.Context, m model, budget int, onEarly func(explore.Early)) (*attempt, error) {
	// The search starts from the state of the user's run, with m's fault model. The network is the one that the
	// caller of Grow has chosen for checking, which may differ from that of the run.
	usersState := g.At.World
	checkedNetwork := g.World.System().Config().Network
	if m.isLossy {
		checkedNetwork = engine.SentSet
	}
	start, err := From(usersState, m.faultModelWithPastCalls(usersState), checkedNetwork)
	if err != nil {
		return nil, err
	}

	options := g.Options
	options.Budget = budget
	options.Early = onEarly
	options.Property = m.propertyID()

	// Each looks for a violation, first in the user's run up to g.At and then in the states reachable from start.
	var report *explore.Report
	switch {
	case budget == 0: // there is no other model, in which Grow could search for harm
		report, err = Break(ctx, g.At, m.property, start, options)
	case needsExactSteps(options):
		report, err = g.findExactViolation(ctx, m.property, start, options)
	default:
		report, err = findViolation(ctx, g.At, m.property, start, options)
	}
	if err != nil {
		return nil, err
	}

	statesUsed := min(report.States, budget)
	g.statesUsed += statesUsed
	if m.isExtra && m.majorities != "" { // it must not cost a later model its counterexample
		statesUsed = 0
	}
	g.statesLeft = max(1, g.statesLeft-statesUsed) // a budget of 0 would mean no limit
	return &attempt{model: m, world: start, report: report}, nil
}

// improvesOn reports whether the search a makes a better verdict than best, that of a smaller model, which may be
// nil. A verdict on all invariants is preferred to one on the main invariant, provided that it has exercised that one.
func (g *grower) improvesOn(ctx context.Context, a, best *attempt) bool {
	coversLess := best != nil && best.property == nil && a.property != nil
	main := mainInvariant(a.world.System())
	hasMissedMain := main != nil && slices.Contains(a.report.Idle, main.ID)
	return a.report.Exhausted && !coversLess && !hasMissedMain && g.isUseful(ctx, a)
}

// isUseful reports whether a completed search is worth reporting: it has exercised the invariant, its model has
// enough client calls, and some run makes all of them.
func (g *grower) isUseful(ctx context.Context, a *attempt) bool {
	hasHandover := a.majorities == sharedMajority || a.isSmallCase // which can lose a single call
	hasEnoughCalls := hasHandover || checkplan.HasEnoughCalls(a.world, a.faultModel.Calls)
	return !a.report.Vacuous() && hasEnoughCalls && g.canMakeAllCalls(ctx, a)
}

// canMakeAllCalls searches an attempt's model again, and reports whether some run makes all its client calls.
// Under low limits, a client may wait for ever and never get to its second call.
func (g *grower) canMakeAllCalls(ctx context.Context, a *attempt) bool {
	totalCalls := a.world.History().Len() + len(a.faultModel.Calls) // past and planned
	hasMadeAllCalls := func(w *engine.World) (bool, error) { return w.History().Len() >= totalCalls, nil }

	r, err := explore.Search(ctx, a.world, explore.Options{
		Goal:   hasMadeAllCalls,
		Reads:  &engine.Reads{History: true},      // the part of a state that the goal depends on
		Budget: max(growthProbe, a.report.States), // at least as many states as the first search
		Reduce: g.Options.Reduce,
		Rest:   g.Options.Rest,
		Tally:  g.Options.Tally,
	})
	if err != nil {
		return false
	}
	g.statesUsed += r.States
	return r.Found
}

// announce reports a completed model as an interim result.
func (g *grower) announce(a *attempt) { g.notify(explore.Early{Report: a.report, Menu: a.faultModel}) }

func (g *grower) notify(e explore.Early) {
	if g.Options.Early != nil && !g.isLesserViolation(e.Report) {
		g.Options.Early(e)
	}
}

// addToAnswer returns answer with the size of the model that Grow has chosen, as in "No: it holds in all 900 states
// with 2 requests and no crash." If the search of that model did not finish, the verdict is "undecided" with the
// size. A note has the exact bounds.
func (s modelSizes) addToAnswer(answer Answer, r *explore.Report, isAboutAll bool) Answer {
	if s.reportedSize == "" {
		return answer
	}

	// These outcomes have verdicts of their own, which must not be replaced.
	hasViolation := r.Broken != nil
	couldNotEvaluate := r.Unjudged != ""
	neverExercisedInvariant := r.Exhausted && r.Vacuous()
	if hasViolation || couldNotEvaluate || neverExercisedInvariant {
		return answer
	}

	switch {
	case !r.Exhausted:
		answer.Short = phrase("undecided-at-size", s.reportedSize, narrate.FormatCount(r.States))
	case isAboutAll:
		answer.Short = phrase("all-hold-at-size", formatAllStates(r.States), s.reportedSize)
	default:
		answer.Short = phrase("holds-at-size", formatAllStates(r.States), s.reportedSize)
	}

	answer.More = slices.Insert(answer.More, 0, phrase("list-of-bounds", answer.Bounds))
	return answer
}
