// Package followup runs the searches that follow a model checker's answer without a run, for the screen and the
// command line alike. After a complete search, they loosen one bound at a time, to learn which of them the answer
// depends on. After an incomplete one, they tighten one at a time, so that a search can finish.
package followup

import (
	"context"
	"time"

	"synod/engine/explore"
	"synod/ui/ask"
	"synod/ui/internal/playback/workload"
)

// StateBudget is the usual number of states for all follow-up searches together. It takes about five seconds.
const StateBudget = workload.StateBudget / 2

// externalTimeout limits the searches of an external program, whose steps take real time.
const externalTimeout = 5 * time.Second

// Result is the result of the follow-up searches. At most one of its fields is set.
type Result struct {
	Looser  ask.Hanging
	Tighter ask.Smaller
}

// IsUseful reports whether follow-up searches could add to r, the report on query.
func IsUseful(query *ask.Case, r *explore.Report) bool {
	if r.Broken != nil || r.Found || r.Refuted() {
		return false
	}
	if r.Exhausted {
		return true
	}

	// A smaller model adds nothing if the search was complete up to some bound, or could not judge the invariant.
	_, isCompleteWithinLimits := ask.Limits(r, query.World)
	isCompleteToDepth := query.Options.Depth > 0 && r.Stop == explore.StopDepth
	return !isCompleteWithinLimits && !isCompleteToDepth && r.Unjudged == ""
}

// Run runs the searches that follow r, the report on query, until they have visited budget states or ctx is done.
func Run(ctx context.Context, query *ask.Case, r *explore.Report, budget int) Result {
	if !IsUseful(query, r) {
		return Result{}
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
		return Result{Tighter: c.Smaller(ctx)}
	}

	c.Untested = r.Vacuous() // no step has exercised the invariant
	return Result{Looser: c.HangsOn(ctx)}
}
