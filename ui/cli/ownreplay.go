package cli

import (
	"context"
	"errors"
	"fmt"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/prose"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/feature/lab/stress"
)

// judgeSkippedSteps decides a replay with the user's programs that left steps out, unless --go-on was
// given. Such a run may meet its expectations although the bug is still there, so it fails unless a new
// search finds no violation either.
func (a *app) judgeSkippedSteps(r *transcript.PlayedRun) {
	if a.programs == nil || r.Err != nil || a.programs.cmd.Flags().Changed("go-on") {
		return
	}
	var steps []engine.Choice
	skipped, skipsExpectation := 0, false
	for _, ev := range r.Events {
		if ev.Entry.Kind == script.Choose {
			steps = append(steps, ev.Entry.Choice)
		}
		if ev.Skipped && ev.Entry.Kind == script.Choose {
			skipped++
		}
		skipsExpectation = skipsExpectation || (ev.Skipped && ev.Entry.Kind == script.Expect)
	}
	if skipped == 0 {
		return
	}
	missing := fmt.Sprintf("%d of %s could not be taken", skipped, prose.Count(skipped+r.Steps, "step", "steps"))
	err := errors.New("search again, or allow skipped steps with --go-on")
	if o, covered := stress.OptionsCovering(r.Start.System(), steps); covered && !skipsExpectation {
		err = a.searchAgain(o, missing)
	}
	if err != nil {
		r.Err = fmt.Errorf("%s, so this run does not show that the bug is fixed; %w", missing, err)
	}
}

// searchAgain runs the deep search, and returns an error unless the programs pass it. It reports a pass
// with the reason for the search.
func (a *app) searchAgain(o stress.Options, reason string) error {
	o.Progress = func(runs, of, _ int) { a.progress.set(float64(runs)/float64(of), "searching again") }
	found, err := stress.Search(context.Background(), forkPrograms(a.programs.Programs), o)
	a.progress.clear()
	switch {
	case err != nil:
		return fmt.Errorf("a new search failed: %w", err)
	case found.Finding != nil:
		return fmt.Errorf("a new search violates %s: %s; synod own walk --trace FILE saves a counterexample",
			found.Finding.Property.ID, found.Finding.Why)
	case found.Undecided("") != "":
		return fmt.Errorf("in a new search, %s", found.Undecided(""))
	}
	a.warnf("%s, so synod searched again, and found no violation in %s", reason, prose.Count(found.Runs, "random run", "random runs"))
	return nil
}
