package explore

import (
	"context"
	"math/rand/v2"
	"slices"

	"synod/engine"
)

// In a very large state space, random runs find a run that terminates without the goal sooner than
// the search does.
const (
	randomRunThreshold = 1 << 18 // below this many states, only the search is used
	livenessRuns       = 300     // number of random runs
	livenessRunSteps   = 1000    // maximum length of each
)

// randomCounterexample returns a shrunk random run that terminates without the goal, or nil if it
// finds none.
func (ls *livenessSearch) randomCounterexample(ctx context.Context) []engine.Choice {
	rng := rand.New(rand.NewPCG(1, livenessRuns))
	for i := range livenessRuns {
		w, run := ls.start, []engine.Choice(nil)
		for range livenessRunSteps {
			enabled := ls.choicesBeforeGoal(w)
			if len(enabled) == 0 || ctx.Err() != nil {
				break
			}
			if nonFaults := slices.DeleteFunc(slices.Clone(enabled), isFault); len(nonFaults) > 0 && rng.IntN(4<<(i%5)) > 0 {
				enabled = nonFaults // keep faults rare, to a degree that varies by run, or they would all come first
			}
			c := enabled[rng.IntN(len(enabled))]
			next, _, err := ls.rules.take(w, c)
			if err != nil {
				return nil
			}
			w, run = next, append(run, c)
		}
		if ls.isDeadEnd(w) {
			return Shorten(ctx, run, ls.terminatingPrefix)
		}
	}
	return nil
}

// terminatingPrefix replays run, skipping disabled choices, and returns the choices taken until it
// terminates without the goal. It returns nil if that never happens.
func (ls *livenessSearch) terminatingPrefix(run []engine.Choice) (taken []engine.Choice) {
	w := ls.start
	for _, c := range run {
		if !slices.Contains(ls.choicesBeforeGoal(w), c) {
			continue
		}
		var err error
		if w, _, err = ls.rules.take(w, c); err != nil {
			return nil
		}
		taken = append(taken, c)
		if ls.isDeadEnd(w) {
			return taken
		}
	}
	return nil
}

// choicesBeforeGoal returns the choices that a fair run can take in w. It returns none if the run
// need go no further, because it has reached the goal or the goal cannot be evaluated.
func (ls *livenessSearch) choicesBeforeGoal(w *engine.World) []engine.Choice {
	if yes, err := ls.opts.Goal(w); err != nil || (yes && !ls.fairness.Ends) {
		return nil
	}
	enabled, _ := ls.rules.moves(w)
	return enabled
}

// isDeadEnd reports whether a fair run can terminate in w without the goal: no obligation is left,
// not even one that a bound blocks.
func (ls *livenessSearch) isDeadEnd(w *engine.World) bool {
	if yes, err := ls.opts.Goal(w); err != nil || yes {
		return false
	}
	_, owed := ls.rules.moves(w)
	return len(owed) == 0
}
