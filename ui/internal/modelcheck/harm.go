package modelcheck

import (
	"context"
	"errors"
	"slices"

	"synod/engine"
	"synod/engine/declare/checkplan"
	"synod/engine/explore"
	"synod/engine/timeline"
)

// A search of all invariants finds the shortest counterexample, which often just restates a rule that is switched
// off: an acceptor that keeps no promise on disk loses it in three steps. The user wants to see the two chosen values
// that follow. So after such a lesser violation, the search goes on with the invariants that guard against harm; see
// package checkplan.

// harmInvariants returns the IDs of the promised invariants whose violation is harm. If among is not nil, it
// returns only those that among lists.
func harmInvariants(sys *engine.System, among []string) (ids []string) {
	for _, p := range sys.Properties() {
		if !p.Sometimes && checkplan.IsHarm(sys, &p) && (among == nil || slices.Contains(among, p.ID)) {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// isLesserViolation reports whether a search of all invariants has found a violation that is no harm. Whatever an
// external program does wrong is worth reporting at once.
func isLesserViolation(sys *engine.System, r *explore.Report) bool {
	return r.Broken != nil && !sys.Protocol().Outside && !checkplan.IsHarm(sys, r.Broken)
}

// findWorstViolation implements Break for all invariants.
func findWorstViolation(ctx context.Context, from *timeline.Point, w *engine.World, o explore.Options) (*explore.Report, error) {
	sys := w.System()
	harms := harmInvariants(sys, o.Invariants)
	if harms == nil {
		return findViolation(ctx, from, nil, w, o)
	}

	// A lesser violation is no verdict yet, so the caller is not told of it, and its shortest run is not sought.
	untilLesser, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	all := o
	if o.Early != nil {
		all.Early = func(e explore.Early) {
			if isLesserViolation(sys, e.Report) {
				stop(errors.New("the search for harm"))
				return
			}
			o.Early(e)
		}
	}
	first, err := findViolation(untilLesser, from, nil, w, all)
	if err != nil || !isLesserViolation(sys, first) {
		return first, err
	}

	harm, err := findViolation(ctx, from, nil, w, optionsForHarm(ctx, o, harms))
	if err != nil || harm.Broken != nil {
		return harm, err
	}
	return first, nil
}

// optionsForHarm returns o for a search of the given invariants, after a lesser violation. The verdict is certain
// by then, so the search is limited even if the user has set no limit, and it announces only a counterexample.
func optionsForHarm(ctx context.Context, o explore.Options, harms []string) explore.Options {
	o.Property, o.Invariants = "all", harms

	_, hasTimeout := ctx.Deadline()
	switch {
	case o.Budget != 0 || o.MaxStates != 0: // the caller's limit applies
	case o.Hurried && !needsExactSteps(o):
		o.Budget = checkplan.StateBudget / optionalShare
	case o.Hurried || !hasTimeout:
		o.MaxStates = checkplan.StateBudget
	}

	if announce := o.Early; announce != nil {
		o.Early = func(e explore.Early) {
			if e.Found() {
				announce(e)
			}
		}
	}
	return o
}

// isLesserViolation reports whether r has a violation that Grow sets aside to search for harm.
func (g *grower) isLesserViolation(r *explore.Report) bool {
	isAboutAll := g.largest.property == nil
	return isAboutAll && isLesserViolation(g.World.System(), r)
}

// searchForHarm searches the remaining models for harm, with what is left of the budget. It returns the search that
// has found some, or else lesser.
func (g *grower) searchForHarm(ctx context.Context, lesser *attempt, models []model) (*attempt, error) {
	asked := g.Options.Invariants
	harms := harmInvariants(g.World.System(), asked)
	if harms == nil {
		return lesser, nil
	}

	g.Options.Invariants = harms
	defer func() { g.Options.Invariants = asked }()
	g.hasTriedRandomRuns = false // they stopped at the first violation of any invariant

	isStopped := false
	for _, m := range models {
		if isStopped && !m.isExtra {
			continue
		}
		result, err := g.searchModel(ctx, m)
		if err != nil || result.report.Broken != nil {
			return result, err
		}
		isStopped = isStopped || result.hasUsedUpBudget()
	}
	return lesser, nil
}

// harmNotes returns a note if the violation in r is reported only because no harm was found.
func (a About) harmNotes(r *explore.Report, w *engine.World) []string {
	isAboutAll := a.Property == nil || a.wasAboutAll
	if !isAboutAll || !isLesserViolation(w.System(), r) {
		return nil
	}
	return []string{phrase("no-harm-found")}
}

// plainName returns the name of an invariant or, if that is only a label such as "P1a", the name of its violation.
func plainName(p *engine.Property) string {
	if p.Name == p.ID && p.Breach != "" {
		return p.Breach
	}
	return p.Name
}
