package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/presets/maelstrom"
	"synod/ui/internal/feature/lab/stress"
	"synod/ui/internal/feature/lab/subprocess"
	"synod/ui/internal/storage/recfile"
)

func (a *app) shrinkCommand() *cobra.Command {
	var keep string
	var to outputFile
	sf := &searchFlags{}
	oneSource := func(cmd *cobra.Command, args []string) error {
		if dash := cmd.ArgsLenAtDash(); dash > 0 {
			args, a.programCommand = args[:dash], args[dash:]
		}
		return cobra.ExactArgs(1)(cmd, args)
	}
	const usage = "shrink NAME|FILE|- [--keep EXPR] [--at WHERE] [--timeout D] [-o OUT] [-- COMMAND...]"
	cmd := newCommand(usage, oneSource, func(args []string) error {
		if sf.at == "" {
			sf.at = "end"
		}
		ss, err := a.loadSearchStart(args[0], sf)
		if err != nil {
			return err
		}
		if a.programCommand != nil {
			return a.shrinkWithPrograms(ss, keep, &to, sf)
		}
		return a.shrinkRun(ss, keep, &to, sf)
	})
	f := cmd.Flags()
	f.StringVar(&keep, "keep", "", "the expression that must stay true; by default, the run's violation")
	f.StringVar(&sf.at, "at", "", "where the run ends: a step, a mark, a point such as b7, or end, the default")
	f.DurationVar(&sf.timeout, "timeout", time.Minute, "stop after this time")
	to.addFlags(cmd)
	return cmd
}

// shrinkRun removes the steps that are not needed to make the expression keep true, and writes the
// result. An empty keep means that the run must still violate its property.
func (a *app) shrinkRun(ss *searchStart, keep string, to *outputFile, sf *searchFlags) error {
	isViolated := func(t engine.Tally) bool { return t.Broken != "" }
	if id := ss.violatedProperty(); keep == "" && slices.ContainsFunc(ss.at.Score, isViolated) {
		keep = `broken("` + id + `")`
	}
	if keep == "" {
		return usageErrorf(`the run violates no invariant, so there is nothing to keep; add for example --keep "chosen() == 'pear'"`)
	}
	condition, err := script.Compile(keep, ss.initial.System())
	if err != nil {
		return usageErrorf("--keep: %w", err)
	}

	original := ss.before // the steps of the user's run
	stepsUntilTrue, err := replayUntilTrue(ss.initial, original, condition)
	if err != nil {
		return usageErrorf("--keep: %w", err)
	}
	if stepsUntilTrue == nil {
		return usageErrorf("--keep %s is never true up to step %d, so there is nothing to keep", keep, len(original))
	}
	if err := a.checkScriptWritable(to); err != nil {
		return err
	}

	ctx, stop := interruptibleContext(sf.timeout)
	defer stop()
	shrunk := explore.Shorten(ctx, original, func(candidate []engine.Choice) []engine.Choice {
		kept, _ := replayUntilTrue(ss.initial, candidate, condition) // nil rejects the candidate
		return kept
	})
	stopped := context.Cause(ctx)

	// The new file ends by expecting keep. But a counterexample expects the opposite, so that it fails when it is
	// run. That expectation moves to the new file.
	entries := ss.script.Entries
	expect := keep
	if i := indexFinalExpectation(entries); i >= 0 && entries[i].Text == "!"+keep {
		expect = entries[i].Text
		entries = entries[:i]
	}
	s := ss.traceScript(ss.script.Head.Title, expect, nil, shrunk) // nil keeps the main property
	s.Entries = restoreEvidence(s.Entries, entries)

	a.reportShrinking(len(original), len(shrunk), stopped, droppedTextNotice(entries))
	isUsersProgram := ss.initial.System().Protocol().Outside
	if isUsersProgram {
		a.warnf("only recorded responses were tried; to remove more, add the program's command: synod shrink FILE -- COMMAND")
	}
	return cmp.Or(a.writeScript(to, s), signalError(ctx))
}

// indexFinalExpectation returns the index of the expectation that a script ends with, apart from
// comments, or -1.
func indexFinalExpectation(entries []script.Entry) int {
	i := len(entries) - 1
	for i >= 0 && (entries[i].Kind == script.Comment || entries[i].Kind == script.Blank) {
		i--
	}
	if i < 0 || entries[i].Kind != script.Expect {
		return -1
	}
	return i
}

// shrinkWithPrograms shrinks a counterexample of the user's programs by running them again.
func (a *app) shrinkWithPrograms(ss *searchStart, keep string, to *outputFile, sf *searchFlags) error {
	sys := ss.initial.System()
	property := ss.violatedProperty()
	if sys.Protocol().Name != maelstrom.Name {
		return usageErrorf("the run is of the built-in protocol %s; expected a recording of synod own, or no command", sys.Protocol().Name)
	}
	_, hasOnlySupportedFaults := stress.OptionsCovering(sys, ss.before)
	if !hasOnlySupportedFaults || keep != "" || property == "" {
		return usageErrorf("with a command, shrink takes a violation without crashes, cuts or duplicates, and no --keep; leave out the command")
	}
	if err := a.checkScriptWritable(to); err != nil {
		return err
	}

	programs, err := subprocess.New(a.programCommand, "", func(line string) { a.warnf("%s", line) })
	if err != nil {
		return usageErrorf("%w", err)
	}
	defer programs.Close()
	programs.OnLeftovers(func(string) { programs.Interrupt() })

	ctx, stop := interruptibleContext(sf.timeout)
	defer stop()

	// The programs are interrupted soon after ctx ends. The violation is known, so they get time to confirm it.
	allowTimeToConfirm := interruptAfter(ctx, programs)
	allowTimeToConfirm()

	finding, err := stress.Shrink(ctx, forkPrograms(programs), sys.Config(), ss.before, property)
	switch {
	case programs.Leftovers() != "":
		return a.refuseVerdict(programs.Leftovers())
	case finding == nil && ctx.Err() != nil:
		a.warnf("not shrunk: %v stopped the replay of the run", context.Cause(ctx))
		return cmp.Or(signalError(ctx), error(silentExit(exitUnfinished)))
	case err != nil:
		return usageErrorf("%s", trimStartContext(err.Error()))
	case finding == nil:
		return usageErrorf("this program does not violate %s in the run; expected the program that it was recorded with", property)
	}

	a.reportShrinking(len(ss.before), len(finding.Run), finding.Stopped, "")
	shrunk := findingScript(ss.script.Head.Title, finding).Hear(finding.Start) // Hear adds the programs' responses
	return cmp.Or(a.writeScript(to, shrunk), signalError(ctx))
}

// violatedProperty returns the ID of the property whose violation shrinking keeps: the file's main
// property, unless the run violates only another. It returns "" if there is neither.
func (ss *searchStart) violatedProperty() string {
	var violated []string
	for i, tally := range ss.at.Score { // one tally for each of the system's properties
		if tally.Broken != "" {
			violated = append(violated, ss.initial.System().Properties()[i].ID)
		}
	}

	mainProperty := ss.script.Head.Config.About
	if len(violated) == 0 || slices.Contains(violated, mainProperty) {
		return mainProperty
	}
	return violated[0]
}

// reportShrinking tells the user how many steps remain, and whether more time might remove others.
func (a *app) reportShrinking(before, after int, stopped error, notice string) {
	if stopped != nil {
		notice = fmt.Sprintf(", because %v stopped the shrinking%s", stopped, notice)
	}
	a.warnf("%d of %d steps remain%s", after, before, notice)
}

// describeShrinking says how far a run was shrunk. stopped is what ended that early, or nil.
func describeShrinking(before, after int, stopped error) string {
	steps := prose.Count(after, "step", "steps")
	switch {
	case stopped != nil && after < before:
		return fmt.Sprintf("shrunk only to %s: stopped by %v", steps, stopped)
	case stopped != nil:
		return fmt.Sprintf("not shrunk: stopped by %v", stopped)
	case after < before:
		return "shrunk to " + steps
	}
	return "which shrinking did not shorten"
}

// droppedTextNotice names what shrinking drops besides steps, or returns "". It all describes the longer run.
func droppedTextNotice(all []script.Entry) (notice string) {
	isOfExperiment := func(e script.Entry) bool { return e.Author == script.You || recfile.IsInput(e) }
	isText := func(e script.Entry) bool { return !e.Moves() && e.Kind != script.Evidence && !recfile.IsInput(e) }

	if slices.ContainsFunc(all, isText) {
		notice = "; narration, questions and expectations were removed"
	}
	if slices.ContainsFunc(all, isOfExperiment) {
		notice += "; the result is a script, without your delays, queued requests and what-ifs"
	}
	return notice
}

// restoreEvidence inserts each evidence line of all after its step, if that step is among left.
func restoreEvidence(left, all []script.Entry) (out []script.Entry) {
	for i, kept := 0, false; i < len(all); i++ {
		switch e := &all[i]; {
		case e.Kind == script.Evidence && kept:
			out = append(out, *e)
		case e.Kind != script.Choose:
		case len(left) > 0 && left[0].Kind == script.Choose && explore.Address(left[0].Choice) == explore.Address(e.Choice):
			out, left, kept = append(out, left[0]), left[1:], true
		default:
			kept = false
		}
	}
	return append(out, left...)
}

// replayUntilTrue takes the steps of run, skipping impossible ones, and returns those taken before
// x became true. It returns nil if x never does.
func replayUntilTrue(w *engine.World, run []engine.Choice, x *script.Expr) ([]engine.Choice, error) {
	t := timeline.New(w)
	taken := []engine.Choice{}
	for _, c := range run {
		if ok, err := x.HoldsAt(t.Cursor()); ok || err != nil {
			return taken, err
		}
		p, err := t.Take(c)
		if err != nil {
			p, err = t.Take(explore.Address(c))
		}
		if err == nil {
			taken = append(taken, p.Choice)
		}
	}
	if ok, err := x.HoldsAt(t.Cursor()); !ok {
		return nil, err
	}
	return taken, nil
}
