package cli

import (
	"context"
	"fmt"
	"slices"

	"synod/engine/explore"
	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/narrate"
)

// scenarioResult is the result for one scenario of a user's protocol in `synod grade --json`.
type scenarioResult struct {
	Scenario string   `json:"scenario"`
	OK       bool     `json:"ok"`
	Worlds   int      `json:"worlds,omitempty"`
	Problem  string   `json:"problem,omitempty"`
	Trace    []string `json:"trace,omitempty"`

	unsafe bool           // it violates a safety property, rather than only deviating from the paper
	run    *script.Script // the counterexample
}

// gradeUserProtocol grades the protocols added by a Program. Each of their scenarios must play as
// written, and a search from it must find no violation. A lab's role must also behave like the
// paper's. The most serious counterexample is printed, and written to the --trace file.
func (a *app) gradeUserProtocol(asJSON bool, trace *outputFile) error {
	all := presets.Added()
	if len(all) == 0 {
		return usageErrorf("missing arguments; write synod grade EXERCISE RUN, or go run . grade in a module from synod new or synod lab")
	}
	ctx, stop := interruptibleContext(0)
	defer stop()
	var results []scenarioResult
	var rows [][]string
	for _, p := range all {
		j, err := a.gradeScenario(ctx, p)
		if err != nil {
			return err
		}
		results = append(results, j)
		row := []string{p.Name, "ok", fmt.Sprintf("%d states", j.Worlds)}
		if !j.OK {
			row[1], row[2] = "FAILED", j.Problem
		}
		rows = append(rows, row)
	}
	firstFailed, worst := slices.IndexFunc(results, func(j scenarioResult) bool { return !j.OK }), mostSerious(results)
	if worst != nil {
		if _, err := a.writeTrace(&searchFlags{trace: *trace}, "check", worst.run); err != nil {
			return err
		}
	}
	if asJSON {
		if err := a.printJSON(struct {
			Synod     int              `json:"synod"`
			OK        bool             `json:"ok"`
			Scenarios []scenarioResult `json:"scenarios"`
		}{transcript.FormatVersion, firstFailed < 0, results}); err != nil {
			return err
		}
	} else if err := a.printLines(append(a.formatTable([]string{"", "", ""}, rows), formatCounterexample(worst, trace)...)...); err != nil {
		return err
	}
	if firstFailed < 0 {
		return nil
	}
	return silentExit(exitFailure)
}

// mostSerious returns the first result with a safety violation, or else the first with any
// counterexample, or nil.
func mostSerious(results []scenarioResult) (worst *scenarioResult) {
	for i := range results {
		if j := &results[i]; j.run != nil && (worst == nil || (j.unsafe && !worst.unsafe)) {
			worst = j
		}
	}
	return worst
}

// formatCounterexample lists the steps of a failure and how to view them. It returns nil if worst
// is nil.
func formatCounterexample(worst *scenarioResult, trace *outputFile) (lines []string) {
	if worst == nil {
		return nil
	}
	lines = []string{"", worst.Scenario + ", in " + narrate.FormatSteps(len(worst.Trace)) + ": " + worst.Problem}
	for n, line := range worst.Trace {
		lines = append(lines, fmt.Sprintf("%4d  %s", n+1, line))
	}
	if trace.isFile() {
		return append(lines, "The run is saved in "+trace.path+".")
	}
	return append(lines, "To see it, run go run . grade --trace found.run, and then go run . open found.run.")
}

// maxGradedStates bounds each search, since a faulty role may have infinitely many states.
const maxGradedStates = 200_000

// gradeScenario model-checks the student's protocol on one scenario, plays the scenario's script, and compares the
// number of states. A failure of the protocol is reported in the result's Problem, not as an error.
func (a *app) gradeScenario(ctx context.Context, p presets.Preset) (scenarioResult, error) {
	result := scenarioResult{Scenario: p.Name}
	sf := &searchFlags{maxStates: maxGradedStates}
	ss, err := a.loadSearchStart(p.Name, sf)
	if err != nil {
		return result, err
	}

	// If the student has written a part of a known protocol, that part must also behave as the paper specifies.
	const mainProperty = ""
	properties := []string{mainProperty}
	hasOwnPart := ss.initial.System().Protocol().Rule(presets.OwnPart) != nil
	if hasOwnPart {
		properties = append(properties, presets.AsThePaper)
	}

	for i, property := range properties {
		sf.property = property
		plan, r, err := a.searchQuietly(ctx, ss, sf)
		isLastSearch := i == len(properties)-1
		switch {
		case err != nil:
			result.Problem = err.Error()
			return result, nil
		case ctx.Err() != nil:
			return result, signalError(ctx)
		case r.Broken != nil:
			err := result.setCounterexample(ss, plan, r)
			return result, err
		case !r.Exhausted && isLastSearch: // otherwise the next search may still find a counterexample
			result.Problem = "no counterexample, but the search stopped early: " + r.Stopped
			return result, nil
		}
		result.Worlds = r.States
	}

	if _, err := playScript(p.Script); err != nil {
		result.Problem = err.Error()
		return result, nil
	}
	result.OK = true
	err = a.compareStateCount(ctx, p.Name, &result, hasOwnPart)
	return result, err
}

// setCounterexample records the violation in report r: its reason, its steps, and a script that replays them.
func (result *scenarioResult) setCounterexample(ss *searchStart, plan *searchPlan, r *explore.Report) error {
	steps, err := modelcheck.Run(plan.from, r.Trace) // the trace, as steps that can be replayed
	if err != nil {
		return err
	}

	violated := r.Broken
	result.Problem = r.Why
	result.Trace = choiceLines(steps)
	result.unsafe = violated.ID != presets.AsThePaper // a protocol may differ from the paper and still be safe

	title := modelcheck.Say(r, plan.world, plan.query).Question
	result.run = ss.traceScript(title, plan.finalExpectation(r), violated, steps)
	return nil
}

// compareStateCount fails a lab's result if its number of states differs from that of the paper's
// implementation.
func (a *app) compareStateCount(ctx context.Context, name string, j *scenarioResult, lab bool) error {
	if !lab {
		return nil
	}
	sf := &searchFlags{off: []string{presets.OwnPart}}
	ss, err := a.loadSearchStart(name, sf)
	if err != nil {
		return err
	}
	_, r, err := a.searchQuietly(ctx, ss, sf)
	if err == nil && r.States != j.Worlds {
		j.OK, j.Problem = false, fmt.Sprintf("%d states, but the paper's algorithm has %d", j.Worlds, r.States)
	}
	return err
}

// searchQuietly plans and runs a search without printing early results.
func (a *app) searchQuietly(ctx context.Context, ss *searchStart, sf *searchFlags) (*searchPlan, *explore.Report, error) {
	plan, err := a.planSearch(ss, sf)
	if err != nil {
		return nil, nil, err
	}
	plan.options.Early = nil
	r, err := plan.search(ctx, plan.world, plan.options)
	a.progress.clear()
	return plan, r, err
}
