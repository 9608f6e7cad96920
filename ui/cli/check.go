package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/ask"
	"synod/ui/made"
)

func (a *app) checkCommand() *cobra.Command {
	sf, questions, all := &searchFlags{}, false, false
	var cmd *cobra.Command
	cmd = newCommand("check PROTOCOL|NAME|FILE|- [flags]", cobra.MaximumNArgs(1), func(args []string) error {
		switch {
		case questions:
			if err := rejectNonProofFlags(cmd); err != nil {
				return err
			}
			return a.proveQuestions(args, all, sf)
		case all:
			return usageErrorf("--all requires --questions")
		case len(args) == 0:
			return usageErrorf("missing scenario; write synod check NAME (synod list shows the scenarios)")
		}
		sf.rerunCommand = func(other []ask.Flag) string { return rerunCommand(cmd, args[0], other) + a.programCommandSuffix() }
		if cmd.Flags().Changed("eventually") || cmd.Flags().Changed("eventually-always") {
			return a.checkLiveness(cmd, args[0], sf)
		}
		for _, name := range []string{"goal", "invariant", "unknown"} { // an empty one would select another question
			if f := cmd.Flags().Lookup(name); f.Changed && f.Value.String() == "" {
				return usageErrorf("--%s is empty; expected an expression", name)
			}
		}
		return a.runCheck(args[0], sf)
	})
	sf.addTo(cmd, "the scenario's main property")
	a.addWithFlag(cmd)
	a.addGoOnFlag(cmd)
	f := cmd.Flags()
	f.StringVar(&sf.goal, "goal", "", "check whether a state in which this expression is true is reachable")
	f.StringVar(&sf.invariant, "invariant", "", "check that this expression is true in every state")
	f.StringVar(&sf.eventually, "eventually", "", "liveness: check that every fair run reaches a state in which this expression is true")
	f.StringVar(&sf.eventuallyAlways, "eventually-always", "", "liveness: check that in every fair run this expression eventually stays true")
	f.StringVar(&sf.unknown, "unknown", "", "check whether --node can know this expression's value at the end of the script, or --at a point,\nby looking for a state that the node cannot distinguish but in which the value differs")
	f.StringVar(&sf.node, "node", "", "the node for --unknown")
	f.StringVar(&sf.net, "net", "", "network model: bag (unordered), set (unordered, lossy, duplicating) or fifo;\nby default the file's, with set in place of bag")
	f.IntVar(&sf.depth, "depth", 0, "check only the runs of up to this many steps")
	f.IntVar(&sf.maxStates, "max-states", 0, "stop after the search depth at which this many states are reached")
	f.StringVar(&sf.memory, "max-memory", "4GiB", "stop when the search uses this much memory")
	f.IntVar(&sf.workers, "workers", 0, "number of parallel workers; by default one per processor")
	f.BoolVar(&sf.rpc, "rpc", false, "treat a request and its reply as one step")
	f.IntVar(&sf.leap, "leap", 0, "with --ticks, how many ticks a clock advances in one step; 0: one")
	f.BoolVar(&sf.symmetry, "symmetry", false, "count states that differ only in the names of symmetric nodes as one; the default for\nan invariant of the protocol, except with --full")
	f.BoolVar(&sf.first, "first", false, "stop at the first definite verdict, even if a shorter run may exist")
	f.BoolVar(&sf.full, "full", false, "search every state, without reductions")
	f.BoolVar(&questions, "questions", false, "prove the answers to the file's questions")
	f.BoolVar(&all, "all", false, "with --questions: check all built-in scenarios and lessons")
	return cmd
}

// searchPlan is a configured search that is ready to run.
type searchPlan struct {
	world        *engine.World   // the start state, under the search's fault model and network
	at           *timeline.Point // the point of the run that the search starts from
	menu         engine.Menu     // the fault model
	options      explore.Options
	about        ask.About
	search       func(context.Context, *engine.World, explore.Options) (*explore.Report, error)
	from         *engine.World                // the state from which the resulting run replays
	before       []engine.Choice              // the steps from the script's start to from
	expect       func(*explore.Report) string // returns the expectation that ends the trace file
	script       *script.Script               // the file; nil for a liveness check
	isAtMark     bool                         // see searchStart.isAtMark
	skippedSteps int                          // see searchStart.skippedSteps
	scriptCalls  []engine.Choice              // see searchStart.scriptCalls
	isGrown      bool                         // the question grew within a budget, which follow-up searches would exceed
	hasLarger    bool                         // it did not reach its full size
}

// searchGCPercent makes collections rare, since a search keeps most of what it allocates. Garbage
// counts towards --max-memory, at which the search collects it.
const searchGCPercent = 400

// runCheck runs synod check for a property, --invariant, --goal or --unknown.
func (a *app) runCheck(arg string, sf *searchFlags) error {
	if err := sf.validate(); err != nil {
		return err
	}

	sf.checksProperty = sf.goal == "" && sf.invariant == "" && sf.unknown == ""
	sf.isCluster = a.namesCluster(arg)
	ss, err := a.loadSearchStart(arg, sf)
	if err != nil {
		return err
	}
	ss.supplyCalls(sf)
	plan, err := a.planSearch(ss, sf)
	if err != nil {
		return err
	}
	if err := a.checkWritable(&sf.trace, made.Trace("check")); err != nil {
		return usageErrorf("%w", err)
	}

	ctx, stop := interruptibleContext(sf.timeout)
	defer stop()
	ctx, sf.stopEarly = context.WithCancelCause(ctx)
	defer sf.stopEarly(nil)
	defer debug.SetGCPercent(debug.SetGCPercent(searchGCPercent))

	start := heapBytes()
	began := time.Now()
	r, err := a.runSearch(ctx, plan)
	if err != nil {
		return usageErrorf("%w", err)
	}
	end := heapBytes()
	plan.about.Took = time.Since(began)
	plan.about.Bytes = end - min(start, end)
	a.clearProgress()

	var smaller ask.Smaller
	if signalError(ctx) == nil {
		smaller = plan.trySmallerModels(r, sf)
	}
	r = smaller.Into(r)
	plan.about.Smaller = len(smaller.Tried) > 0
	run, err := ask.Run(plan.from, r.Trace)
	if err != nil {
		return err
	}

	// The answer is printed even if its run cannot be saved.
	var written bool
	var writeErr error
	if r.Broken != nil || r.Found {
		whole := append(slices.Clone(plan.before), run...)
		question := ask.Say(r, plan.world, plan.about).Question
		trace := ss.traceScript(question, plan.expect(r), cmp.Or(r.Broken, plan.about.Property), whole)
		written, writeErr = a.writeTrace(sf, "check", trace)
	}
	if err := a.printAnswer(ctx, r, plan, &searchOutcome{run, written, smaller}, sf); err != nil {
		return err
	}
	return cmp.Or(writeErr, checkExitStatus(ctx, r, plan))
}

// planSearch builds the start state and options of a search from the flags.
func (a *app) planSearch(ss *searchStart, sf *searchFlags) (*searchPlan, error) {
	plan := &searchPlan{from: ss.world, at: ss.at, before: ss.before, script: ss.script, isAtMark: ss.isAtMark, skippedSteps: ss.skippedSteps, scriptCalls: ss.scriptCalls}
	plan.expect = func(r *explore.Report) string {
		switch {
		case r.Broken != nil:
			return `!broken("` + r.Broken.ID + `")`
		case sf.invariant != "":
			return sf.invariant
		case sf.goal == "":
			return `held("` + plan.about.Property.ID + `")`
		}
		return sf.goal
	}

	plan.about = sf.query(ss)
	if sf.unknown != "" { // any run from the start may look the same to the node
		plan.from, plan.before = ss.start, nil
	}

	plan.options = explore.Options{
		Early:    func(e explore.Early) { a.onEarlyResult(e, sf) },
		Property: sf.property, Depth: sf.depth, MaxStates: sf.maxStates, Workers: sf.workers, Progress: a.searchProgress(),
		Full: sf.full,
	}
	if !sf.full {
		plan.options.Reduce = plan.about.Reductions()
	}
	plan.options.Reduce.RPC = sf.rpc
	plan.options.Reduce.Symmetry = plan.options.Reduce.Symmetry || sf.symmetry
	var err error
	if plan.options.MaxMemory, err = parseMemoryLimit(sf.memory); err != nil {
		return nil, err
	}

	// The question suggests a network and adapts the fault model to it, unless the flags decide that.
	menu, network := plan.about.Place(plan.from, ss.menu)
	if sf.net != "" || slices.Contains(sf.givenFaultFlags(), "drops") {
		menu = ss.menu
	}
	if sf.net != "" {
		if network, err = engine.ParseNetwork(sf.net); err != nil {
			return nil, usageErrorf("--net: %w", err)
		}
	}
	if err = sf.validateForNetwork(network); err != nil {
		return nil, err
	}

	plan.menu = menu
	if plan.world, err = ask.From(plan.from, menu, network); err != nil {
		return nil, usageErrorf("%w", err)
	}
	return plan, plan.selectSearch(ss, sf)
}

// shorterRunTimeout bounds the search for a shorter run once one is known, unless a flag bounds the
// search or asks for all of it. Tests change it.
var shorterRunTimeout = 5 * time.Second

// onEarlyResult prints a preliminary result. If that is the verdict, it also limits the rest of the
// search.
func (a *app) onEarlyResult(e explore.Early, sf *searchFlags) {
	switch {
	case !e.Final():
		a.printIfTerminal(ask.Sofar(e))
		return
	case sf.first:
		sf.stopEarly(errors.New("--first"))
		return
	case sf.timeout == 0 && sf.maxStates == 0 && !sf.full:
		limit := fmt.Errorf("its limit of %v", shorterRunTimeout)
		time.AfterFunc(shorterRunTimeout, func() { sf.stopEarly(limit) })
	}
	if !sf.asJSON { // print even to a pipe, whose reader is waiting too
		a.clearProgress()
		fmt.Fprintln(a.errs, a.sanitize(ask.Sofar(e)+" (--first would stop here)"))
	}
}

// query returns the question that the flags ask at ss.
func (sf *searchFlags) query(ss *searchStart) (about ask.About) {
	switch node := engine.NodeID(sf.node); {
	case sf.isLiveness():
		about = ask.About{Goal: cmp.Or(sf.eventually, sf.eventuallyAlways), Fair: &explore.Fairness{Hasty: sf.timers, Ends: sf.eventuallyAlways != ""}}
	case sf.unknown != "":
		about = ask.About{Goal: sf.unknown, Node: node, Called: ss.start.System().Protocol().NodeName(node)}
	case sf.invariant != "":
		about = ask.AboutInvariant(sf.invariant)
	case sf.goal != "":
		about.Goal, about.Exercise = sf.goal, ss.script.Head.Lesson.Goal != ""
	default:
		about.Property = ask.Property(ss.world.System(), sf.property)
	}
	if !sf.first {
		about.First = "--first"
	}
	about.At = ss.at
	if about.Node == "" {
		about.Menu = &engine.Menu{Calls: ss.menu.Calls}
	}
	return about
}

// selectSearch sets p.search to an invariant check, a goal search or a knowledge search, and
// compiles the expression that it needs.
func (p *searchPlan) selectSearch(ss *searchStart, sf *searchFlags) error {
	isInvariant := sf.checksProperty && !p.about.Reaching() && (sf.property == "" || p.about.Property != nil)
	if sf.isCluster && isInvariant && !sf.setsBounds() && !ss.hasBounds {
		p.search = p.grow
		return nil
	}
	if p.about.Goal == "" {
		p.search = func(ctx context.Context, w *engine.World, o explore.Options) (*explore.Report, error) {
			return ask.Break(ctx, ss.at, p.about.Property, w, o)
		}
		return nil
	}

	flag, compile := "goal", script.Test
	switch {
	case sf.unknown != "":
		flag, compile = "unknown", script.Compile
	case sf.invariant != "":
		x, err := script.Test(sf.invariant, p.world.System()) // for the column in the user's text
		if err == nil {
			err = x.CheckKeys(p.world)
		}
		if err != nil {
			return usageErrorf("--invariant: %w", err)
		}
	}
	x, err := compile(p.about.Goal, p.world.System())
	if err == nil && sf.unknown == "" {
		err = x.CheckKeys(p.world)
	}
	if err != nil {
		return usageErrorf("--%s: %w", flag, err)
	}

	p.options.Goal = x.Holds
	p.options.Reads = x.Reads()
	p.search = func(ctx context.Context, w *engine.World, o explore.Options) (r *explore.Report, err error) {
		if r, p.about.Unrepaired, err = p.about.Reach(ctx, w, o); err == nil && !r.Found {
			p.about.Unmet = ask.Unmet(w, p.about.Goal)
		}
		if problem := (*script.Error)(nil); errors.As(err, &problem) {
			return r, usageErrorf("cannot evaluate the expression: %s", problem.Problem)
		}
		return r, err
	}

	if sf.unknown != "" {
		p.search = func(ctx context.Context, w *engine.World, o explore.Options) (*explore.Report, error) {
			return explore.Unknown(ctx, w, ss.world, p.about.Node, x.Eval, o)
		}
		p.expect = func(r *explore.Report) string { return script.Is(sf.unknown, r.There) }
	}
	return nil
}

// checkExitStatus maps a search report to the command's result.
func checkExitStatus(ctx context.Context, r *explore.Report, plan *searchPlan) error {
	switch goal := plan.about.Reaching(); {
	case signalError(ctx) != nil:
		return signalError(ctx)
	case goal && r.Found:
		return nil
	case r.Broken != nil, r.Found:
		return silentExit(exitFailure)
	case !r.Exhausted, r.Unmatched:
		return silentExit(exitUnfinished)
	case goal, !plan.about.Passed(r, plan.world):
		return silentExit(exitFailure)
	}
	return nil
}

func heapBytes() uint64 {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}
