package searchplan

import (
	"context"
	"time"

	"synod/engine/declare/checkplan"
	"synod/engine/explore"
	"synod/ui/internal/modelcheck"
)

// This file runs the searches that follow an answer without a run. After a complete search, they loosen one bound at a
// time, to learn which of them the answer depends on. After an incomplete one, they tighten one at a time, so that a search
// can finish.

// FollowUpBudget is the usual number of states for all follow-up searches together. It takes about five seconds.
const FollowUpBudget = checkplan.StateBudget / 2

// externalTimeout limits the searches of an external program, whose steps take real time.
const externalTimeout = 5 * time.Second

// FollowUp is the result of the follow-up searches. At most one of its fields is set.
type FollowUp struct {
	Looser  modelcheck.Sensitivity
	Tighter modelcheck.Smaller
}

// NeedsFollowUp reports whether follow-up searches could add to r, the report on query.
func NeedsFollowUp(query *modelcheck.Case, r *explore.Report) bool {
	if r.Broken != nil || r.Found || r.Refuted() {
		return false
	}
	if r.Exhausted {
		return true
	}

	// A smaller model adds nothing if the search was complete up to some bound, or could not judge the invariant.
	_, isCompleteWithinLimits := modelcheck.Limits(r, query.World)
	isCompleteToDepth := query.Options.Depth > 0 && r.Stop == explore.StopDepth
	return !isCompleteWithinLimits && !isCompleteToDepth && r.Unjudged == ""
}

// RunFollowUp runs the searches that follow r, the report on query, until they have visited budget states or ctx is done.
func RunFollowUp(ctx context.Context, query *modelcheck.Case, r *explore.Report, budget int) FollowUp {
	if !NeedsFollowUp(query, r) {
		return FollowUp{}
	}
	if _, hasDeadline := ctx.Deadline(); !hasDeadline && query.World.System().Protocol().Outside {
		var stop context.CancelFunc
		ctx, stop = context.WithTimeout(ctx, externalTimeout)
		defer stop()
	}

	c := *query
	c.Options.Budget = budget
	c.Report = r
	if !r.Exhausted {
		return FollowUp{Tighter: c.Smaller(ctx)}
	}

	c.Untested = r.Vacuous() // no step has exercised the invariant
	return FollowUp{Looser: c.AnalyzeSensitivity(ctx)}
}
