package cli

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/internal/prose"
	"synod/internal/usertext"
	"synod/presets/maelstrom"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/feature/lab/stress"
	"synod/ui/internal/feature/lab/subprocess"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/storage/userdata"
)

func forkPrograms(programs *subprocess.Programs) stress.Fork {
	return func(fast bool) (*engine.Protocol, func()) {
		fork := programs.Fork(fast)
		return maelstrom.Protocol(fork.With), fork.Close
	}
}

// findingScript returns a finding as a file that fails when it is run.
func findingScript(title string, f *stress.Finding) *script.Script {
	s := &script.Script{Head: script.Head{Version: script.LanguageVersion, Title: title,
		Protocol: maelstrom.Name, Config: f.Start.System().Config()}}
	for _, c := range f.Run {
		s.Entries = append(s.Entries, script.Entry{Kind: script.Choose, Choice: c})
	}
	expect := `held("` + f.Start.System().Properties()[0].ID + `")`
	switch {
	case f.Property != nil:
		expect = `!broken("` + f.Property.ID + `")`
	case f.Unserved != "":
		expect = `outcome("` + f.Unserved + `") == "ok"`
	}
	s.Entries = append(s.Entries, script.Entry{Kind: script.Expect, Text: expect})
	return s
}

// interruptGrace is how long a search may take to notice a timeout or a signal, before the step that a
// program is in is abandoned.
const interruptGrace = 400 * time.Millisecond

// startTimeLimit makes --timeout and signals apply to all that the programs do, including their start
// and the replays after a search. The returned function releases its resources.
func (p *ownPrograms) startTimeLimit() (stop func()) {
	timeout, _ := p.cmd.Flags().GetDuration("timeout")
	p.ctx, stop = interruptibleContext(timeout)
	p.seen = interruptAfter(p.ctx, p.Programs)
	return stop
}

// interruptAfter abandons the programs' steps soon after ctx ends. Once the returned function has been
// called, it first leaves the time to confirm and save a violation.
func interruptAfter(ctx context.Context, programs *subprocess.Programs) (seen func()) {
	var isConfirming atomic.Bool
	context.AfterFunc(ctx, func() {
		time.Sleep(interruptGrace)
		if isConfirming.Load() {
			time.Sleep(stress.ConfirmTime)
		}
		programs.Interrupt()
	})
	return func() { isConfirming.Store(true) }
}

// limitSearch returns a context that also ends with the time limit, which began before the programs
// started.
func (p *ownPrograms) limitSearch(ctx context.Context) (context.Context, func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	stop := context.AfterFunc(p.ctx, func() { cancel(context.Cause(p.ctx)) })
	return ctx, func() { stop(); cancel(nil) }
}

// explainInterruption replaces the error of a step that was abandoned with the reason for that.
func (a *app) explainInterruption(err error) error {
	ctx := a.programs.ctx
	if err == nil || ctx.Err() == nil || !strings.Contains(err.Error(), subprocess.ErrEnded.Error()) {
		return err
	}
	if signalError(ctx) != nil {
		return signalError(ctx)
	}
	a.warnf("not decided: %v was reached while the program was starting or in a step", context.Cause(ctx))
	return silentExit(exitUnfinished)
}

// describeUnexercised returns why a search of programs that never exercised a property decides nothing.
func describeUnexercised(id string) string {
	return id + " was never exercised; check that the programs serve requests"
}

// runSearch runs a planned search. If the nodes are the user's own programs, two more outcomes count as undecided:
// an error after the search was cancelled, and a complete search that never exercised the main property.
func (a *app) runSearch(ctx context.Context, plan *searchPlan) (*explore.Report, error) {
	if a.programs == nil {
		return plan.search(ctx, plan.world, plan.options)
	}

	ctx, stop := a.programs.limitSearch(ctx)
	defer stop()
	r, err := plan.search(ctx, plan.world, plan.options)
	sys := plan.world.System()
	switch {
	case a.programs.Leftovers() != "":
		return &explore.Report{Stopped: a.programs.Leftovers(), Network: sys.Config().Network}, a.programs.withholdReport()
	case err != nil && ctx.Err() != nil:
		return &explore.Report{Stopped: context.Cause(ctx).Error(), Network: sys.Config().Network}, nil
	case err != nil:
		return r, err
	}

	mainProperty := sys.AllProperties()[0].ID
	unexercised := r.Idle
	claimsSafety := plan.query.Goal == "" && r.Exhausted && r.Broken == nil
	if claimsSafety && slices.Contains(unexercised, mainProperty) {
		r.MarkUnjudged(describeUnexercised(mainProperty))
	}
	return r, nil
}

// runWalks is runSearch for random runs.
func (a *app) runWalks(ctx context.Context, ss *searchStart, w *engine.World, o explore.WalkOptions) (*explore.WalkReport, error) {
	if a.programs == nil {
		return walkFrom(ctx, ss, w, o)
	}
	ctx, stop := a.programs.limitSearch(ctx)
	defer stop()
	r, err := walkFrom(ctx, ss, w, o)
	if a.programs.Leftovers() != "" {
		return a.programs.undecidedWalks(w.System(), o.Seed)
	}

	props := w.System().Properties()
	if err != nil && ctx.Err() != nil {
		return &explore.WalkReport{Seed: o.Seed, Score: make(engine.Score, len(props)), Stopped: context.Cause(ctx).Error()}, nil
	}
	if err == nil && r.Broken == nil && o.Property == "" && r.Score[0].State() == engine.Untested {
		r.Unjudged = cmp.Or(r.Unjudged, describeUnexercised(props[0].ID))
	}
	return r, err
}

// describeDeepWalkFlags documents the defaults that differ in the deep search of synod own walk.
func describeDeepWalkFlags(cmd *cobra.Command) {
	for _, name := range []string{"runs", "steps"} {
		cmd.Flags().Lookup(name).Usage += "; in the deep search, the default depends on the workload"
	}
}

// usesDeepSearch reports whether synod own walk was given only flags that the deep search supports.
// Otherwise it draws from the file's fault model, like synod walk.
func (a *app) usesDeepSearch() bool {
	if a.programs == nil || a.generated == nil {
		return false
	}
	deep := true
	a.programs.cmd.Flags().Visit(func(f *pflag.Flag) {
		isFault := slices.Contains(boundFlags[:], f.Name) && f.Value.String() != "0"
		deep = deep && !isFault &&
			!slices.Contains([]string{"call", "timed", "never", "assume", "at", "limit", "off", "with", "no-repair"}, f.Name)
	})
	return deep
}

// deepSearchOptions returns the options that the flags of synod own walk give.
func (a *app) deepSearchOptions(ss *searchStart, sf *searchFlags) (o stress.Options, err error) {
	flags := a.programs.cmd.Flags()
	o = stress.Options{Seed: sf.seed, Reliable: flags.Changed("drops"), Seen: a.programs.seen}
	for _, s := range a.programs.flags.settings(a.programs.cmd, false) {
		if s.Name == "service" && !flags.Changed("service") {
			s = newSetting(s.Name, "all") // a counterexample keeps only the one that it uses
		}
		o.Config.Settings = append(o.Config.Settings, s)
	}
	switch {
	case flags.Changed("runs"):
		o.Runs = sf.runs
	case sf.timeout > 0:
		o.Runs = math.MaxInt
	}
	if flags.Changed("steps") {
		o.Steps = sf.steps
	}
	if sf.property != "" && sf.property != "all" {
		p := modelcheck.Property(ss.world.System(), sf.property)
		if p == nil {
			return o, usageErrorf("there is no property '%s'; expected %s", sf.property,
				usertext.Nearest(sf.property, propertyNames(ss.world.System())))
		}
		o.Property = p.ID
	}

	began := time.Now()
	o.Progress = func(runs, of, steps int) {
		done := max(float64(runs)/float64(of), float64(time.Since(began))/float64(cmp.Or(sf.timeout, math.MaxInt64)))
		a.progress.set(done, prose.Count(runs, "run", "runs")+", "+prose.Count(steps, "step", "steps"))
	}
	return o, nil
}

// runDeepSearch runs synod own walk with the schedules of package stress.
func (a *app) runDeepSearch(ss *searchStart, sf *searchFlags) error {
	o, err := a.deepSearchOptions(ss, sf)
	if err != nil {
		return err
	}
	if err := a.checkWritable(&sf.trace, generated.Trace("walk")); err != nil {
		return usageErrorf("%w", err)
	}
	ctx := a.programs.ctx
	found, err := stress.Search(ctx, forkPrograms(a.programs.Programs), o)
	a.progress.clear()
	if a.programs.Leftovers() != "" {
		r, err := a.programs.undecidedWalks(ss.world.System(), o.Seed)
		if err != nil {
			return err
		}
		return a.printWalk(ss, r, nil, nil, sf)
	}
	if err != nil {
		return usageErrorf("%w", err)
	}

	r := &explore.WalkReport{Runs: found.Runs, Steps: found.Steps, Seed: o.Seed,
		Score: make(engine.Score, len(ss.world.System().Properties()))}
	copy(r.Score, found.Score)
	var file *script.Script
	var writeErr, stopped error
	if f := found.Finding; f != nil {
		stopped = f.Stopped
		r.Broken, r.Why, r.Run, r.Found, r.Trace = f.Property, f.Why, found.Runs, f.Found, f.Run
		file = findingScript(fmt.Sprintf("A violation of %s, from random runs with seed %d", f.Property.ID, o.Seed), f)
		if recording := *file; sf.trace.isFile() {
			writeErr = a.writeOutput(context.Background(), &sf.trace, generated.Trace("walk"),
				userdata.Text(recording.Hear(f.Start).Print()))
		}
	} else {
		r.Unjudged = found.Undecided(o.Property)
		if ctx.Err() != nil {
			r.Stopped = context.Cause(ctx).Error()
		}
	}
	if err := a.printWalk(ss, r, file, stopped, sf); err != nil {
		return err
	}
	return cmp.Or(writeErr, walkExitStatus(ctx, r, ss))
}
