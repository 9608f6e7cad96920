package cli

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/text/shellword"
)

// Waits is a step that a limit blocked during a liveness check, in the output of `synod check
// --eventually --json`.
type Waits struct {
	Choice string `json:"choice"`
	Worlds int    `json:"worlds"` // the number of states in which it was blocked
	Limit  string `json:"limit"`  // the name of the limit
	N      int    `json:"n"`      // the value of the limit
}

// livenessConflicts maps each flag that cannot be used in a liveness check to the reason. They ask
// another question, or reduce the search in a way that could hide a cycle.
var livenessConflicts = map[string]string{
	"goal": "asks a different question", "unknown": "asks a different question",
	"node": "asks a different question", "property": "asks a different question",
	"invariant": "asks a different question", "rpc": "omits steps that a liveness check needs",
	"symmetry": "omits states that a liveness check needs",
	"workers":  "has no effect on a liveness check, which uses one worker",
}

// livenessFlag returns the name of the flag that asks for a liveness check. It rejects flags that
// conflict with it.
func livenessFlag(cmd *cobra.Command, sf *searchFlags) (name string, err error) {
	name = "eventually"
	switch always := cmd.Flags().Changed("eventually-always"); {
	case always && cmd.Flags().Changed(name):
		return "", usageErrorf("--eventually and --eventually-always cannot be combined")
	case always:
		name = "eventually-always"
	}
	if !sf.isLiveness() {
		return "", usageErrorf("--%s is empty; expected an expression", name)
	}
	cmd.LocalNonPersistentFlags().VisitAll(func(f *pflag.Flag) {
		if why := livenessConflicts[f.Name]; f.Changed && why != "" && err == nil {
			err = usageErrorf("--%s %s; it cannot be combined with --%s", f.Name, why, name)
		}
	})
	return name, cmp.Or(err, sf.validate())
}

// checkLiveness runs synod check --eventually and --eventually-always.
func (a *app) checkLiveness(cmd *cobra.Command, arg string, sf *searchFlags) error {
	flag, err := livenessFlag(cmd, sf)
	if err != nil {
		return err
	}
	sf.namesProtocol = a.namesProtocol(arg)
	ss, err := a.loadSearchStart(arg, sf)
	if err != nil {
		return err
	}
	if sf.namesProtocol {
		ss.addDefaultCalls(sf)
	}
	w, err := sf.livenessStartState(ss)
	if err != nil {
		return err
	}
	if err := a.checkWritable(&sf.trace, generated.Trace("check")); err != nil {
		return usageErrorf("%w", err)
	}

	o := explore.Options{Depth: sf.depth, MaxStates: sf.maxStates, Progress: a.searchProgress()}
	if o.MaxMemory, err = parseMemoryLimit(sf.memory); err != nil {
		return err
	}

	ctx, stop := interruptibleContext(sf.timeout)
	defer stop()
	plan := &searchPlan{world: w, at: ss.at, menu: ss.menu, options: o, query: sf.buildQuery(ss),
		skippedSteps: ss.skippedSteps, replacedCalls: ss.replacedCalls}

	// Ever checks that every fair run reaches the goal. The answer reports the time and memory that this takes.
	r, err := plan.measure(func() (*explore.Report, error) {
		return modelcheck.Ever(ctx, w, plan.query.Goal, plan.options, *plan.query.Fair)
	})
	if scriptErr := (*script.Error)(nil); errors.As(err, &scriptErr) {
		return usageErrorf("--%s: %w", flag, err)
	} else if err != nil {
		return usageErrorf("%w", err)
	}

	a.progress.clear()
	return a.concludeLiveness(ctx, r, ss, plan, sf)
}

// concludeLiveness prints the answer of a liveness check, and saves its counterexample, if any. If the search has
// stopped at a limit, it first tries smaller models. The error that it returns carries the exit status.
func (a *app) concludeLiveness(ctx context.Context, r *explore.Report, ss *searchStart, plan *searchPlan, sf *searchFlags) error {
	outcome := &searchOutcome{}
	if hasStoppedEarly := r.Stop != 0; hasStoppedEarly && signalError(ctx) == nil {
		outcome.smaller = plan.trySmallerModels(r, sf)
		r = outcome.smaller.Into(r) // takes over a counterexample from a smaller model
	}
	outcome.run = r.Trace

	// The answer is printed even if the counterexample cannot be saved.
	var writeErr error
	if r.Refuted() {
		plan.query.Unmet = modelcheck.Unmet(plan.world, plan.query.Goal) // a note on comparisons that were never true
		outcome.trace = ss.livenessTrace(modelcheck.Question(plan.query), plan.query.Goal, r)
		outcome.written, writeErr = a.writeTrace(sf, "check", outcome.trace)
	}
	if err := a.printAnswer(ctx, r, plan, outcome, sf); err != nil {
		return err
	}
	return cmp.Or(writeErr, livenessExitStatus(ctx, r))
}

// livenessStartState returns the start state for a liveness check. It rejects the duplicating
// network, on which old messages can be redelivered forever.
func (sf *searchFlags) livenessStartState(ss *searchStart) (*engine.World, error) {
	network := modelcheck.Lasting(ss.world)
	if sf.net != "" {
		var err error
		if network, err = script.ParseNetwork(sf.net); err != nil {
			return nil, usageErrorf("--net: %w", err)
		}
	}
	if network == engine.SentSet {
		return nil, usageErrorf("liveness cannot be checked on --net %s, which redelivers old messages forever; expected %s or %s",
			engine.SentSet, engine.Bag, engine.Fifo)
	}
	if err := sf.validateForNetwork(network); err != nil {
		return nil, err
	}
	w, err := modelcheck.From(ss.world, ss.menu, network)
	if err != nil {
		return nil, usageErrorf("%w", err)
	}
	return w, nil
}

// livenessTrace returns a liveness counterexample as a script. A cycle is written as a mark, its
// steps, and a jump back to the mark.
func (ss *searchStart) livenessTrace(title, goal string, r *explore.Report) *script.Script {
	s := ss.traceScript(title, "not ("+goal+")", nil, append(slices.Clone(ss.before), r.Trace...))
	if s.Head.Config.Network == engine.SentSet {
		s.Head.Config.Network = r.Network
	}
	if r.Course.Loop == 0 {
		return s
	}
	at, repeat := len(s.Entries)-1-r.Course.Loop, "From here the steps since the mark repeat forever"
	if r.Course.Ends { // the goal is false somewhere in the cycle, but not necessarily at its end
		s.Entries = s.Entries[:len(s.Entries)-1]
	}
	if r.Course.Renumbered != "" {
		repeat += ", each time with higher " + r.Course.Renumbered
	}
	s.Entries = append(slices.Insert(s.Entries, at, script.Entry{Kind: script.Mark, Text: "again"}),
		script.Entry{Kind: script.Narrate, Text: repeat + "."}, script.Entry{Kind: script.Back, Text: "again"})
	return s
}

// nextFlags returns flags that may settle an undecided liveness check, or "". If an unbounded search never saw
// the goal, they ask first whether the goal is reachable at all.
func nextFlags(r *explore.Report, goal string) string {
	liveness := r.Course
	if liveness != nil && liveness.Unbounded != nil && !liveness.Reachable {
		return "--goal " + shellword.QuoteExpression(goal)
	}
	return modelcheck.Next(r)
}

// addLiveness fills in the liveness fields and splits the trace into stem and cycle. It does
// nothing for other searches.
func (c *Checked) addLiveness(r *explore.Report) {
	if r.Course == nil {
		return
	}
	stem := len(c.Trace) - r.Course.Loop
	c.Trace, c.Loop, c.Next = c.Trace[:stem], c.Trace[stem:], nextFlags(r, c.Goal)
	c.Patient, c.Renumbered = r.Course.HeldTimers, r.Course.Renumbered
	c.Ever, c.Goal = c.Goal, ""
	if r.Course.Ends {
		c.Ever, c.EverAlways = "", c.Ever
	}
	for _, h := range r.Course.Waits {
		c.Waits = append(c.Waits, Waits{h.Choice.Line(), h.Worlds, h.Bound.Limit, h.Bound.N})
	}
}

// livenessExitStatus maps a liveness report to the command's result.
func livenessExitStatus(ctx context.Context, r *explore.Report) error {
	switch {
	case signalError(ctx) != nil:
		return signalError(ctx)
	case r.Refuted():
		return silentExit(exitFailure)
	case !r.Course.Holds:
		return silentExit(exitUnfinished)
	}
	return nil
}
