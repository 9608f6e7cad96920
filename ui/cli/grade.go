package cli

import (
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
)

// gradeResult is the result for one submission in `synod grade --json`.
type gradeResult struct {
	Synod   int    `json:"synod,omitempty"`
	Run     string `json:"run,omitempty"`
	Solved  bool   `json:"solved"`
	Steps   int    `json:"steps"`
	Par     int    `json:"par,omitempty"`
	Beyond  string `json:"not_allowed,omitempty"`
	Problem string `json:"problem,omitempty"`
	Breaks  string `json:"breaks,omitempty"` // for a program, the trial that it failed and why
	Equal   int    `json:"equal,omitempty"`  // the number of its group of identical runs

	Tried     *gradeEffort `json:"tried,omitempty"`     // for a program
	Undecided bool         `json:"undecided,omitempty"` // a program has neither passed nor failed; see Problem
}

func (a *app) gradeCommand() *cobra.Command {
	var asJSON, asCSV bool
	programs := &programGradeFlags{trace: outputFile{option: "--trace"}}
	trace := &programs.trace
	var cmd *cobra.Command
	const usage = "grade [EXERCISE RUN|FOLDER... | WORKLOAD FOLDER... -- COMMAND...] [--csv | --json] [--trace FILE] [--nodes N] [--isolation LEVEL] [--seed N] [--runs N] [--timeout TIME]"
	cmd = newCommand(usage, noArgsOrAtLeast(2), func(args []string) error {
		dash := cmd.ArgsLenAtDash()
		switch {
		case asCSV && asJSON:
			return usageErrorf("--csv and --json cannot be combined")
		case dash >= 0 && (dash < 2 || dash == len(args)):
			return usageErrorf("to grade programs, write synod grade WORKLOAD FOLDER -- COMMAND, such as synod grade broadcast handed-in -- ./run")
		case dash >= 0:
			return a.gradePrograms(args[0], args[1:dash], args[dash:], programs, asJSON, asCSV)
		case slices.ContainsFunc(programOnlyFlags, cmd.Flags().Changed):
			return usageErrorf("--nodes, --isolation, --seed, --runs and --timeout apply only to programs; write their command after --")
		case asCSV && len(args) == 0:
			return usageErrorf("--csv applies only to runs of an exercise; write synod grade EXERCISE FOLDER --csv")
		case len(args) == 0:
			return a.gradeUserProtocol(asJSON, trace)
		case cmd.Flags().Changed("trace"):
			return usageErrorf("--trace applies only when grading your own protocol (no arguments) or programs (after --)")
		}
		exercise, err := a.loadExercise(args[0])
		if err != nil {
			return ungradable(err)
		}
		if len(args) > 2 || asCSV || isFolder(args[1]) {
			return a.gradeClass(exercise, args[1:], asJSON, asCSV)
		}
		run, _, err := a.loadScript(args[1])
		if err != nil {
			return ungradable(err)
		}
		g, err := presets.GradeRun(exercise, run)
		if asJSON {
			return a.printGradeJSON(g, err)
		}
		if err != nil {
			return ungradable(err)
		}
		fmt.Fprintln(a.out, a.sanitize(describeGrade(g)))
		return gradeExitStatus(g)
	})
	cmd.Flags().BoolVar(&asJSON, "json", false, "print the result as JSON")
	cmd.Flags().BoolVar(&asCSV, "csv", false, "print the table as CSV")
	cmd.Flags().StringVar(&trace.path, "trace", "", "write the counterexample for the first failure to this file")
	trace.addForceFlag(cmd)
	programs.add(cmd)
	return cmd
}

// noArgsOrAtLeast accepts either no arguments or at least n.
func noArgsOrAtLeast(n int) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		return cobra.MinimumNArgs(n)(cmd, args)
	}
}

// ungradable marks err as a usage error, to distinguish it from an unsolved exercise.
func ungradable(err error) error { return usageError{err} }

func gradeExitStatus(g script.Grade) error {
	if g.Solved {
		return nil
	}
	return silentExit(exitFailure)
}

func describeGrade(g script.Grade) string {
	par := ""
	if g.Par > 0 {
		par = fmt.Sprintf("; par is %d", g.Par)
	}
	switch {
	case g.Solved:
		return fmt.Sprintf("solved in %s%s", narrate.FormatSteps(g.Steps), par)
	case g.Beyond != "":
		return "not solved: " + describeForbiddenStep(g)
	}
	return fmt.Sprintf("not solved in %s%s", narrate.FormatSteps(g.Steps), par)
}

// describeForbiddenStep names the step that the exercise does not allow, or returns "".
func describeForbiddenStep(g script.Grade) string {
	if g.Beyond == "" {
		return ""
	}
	return "the exercise does not allow the step " + g.Beyond
}

func (a *app) newGradeResult(g script.Grade, err error) gradeResult {
	d := gradeResult{Solved: g.Solved, Steps: g.Steps, Par: g.Par, Beyond: g.Beyond}
	if err != nil {
		d.Problem = a.sanitize(err.Error())
	}
	return d
}

func (a *app) printGradeJSON(g script.Grade, err error) error {
	d := a.newGradeResult(g, err)
	d.Synod = transcript.FormatVersion
	if printErr := a.printJSON(d); printErr != nil {
		return printErr
	}
	if err != nil {
		return silentExit(exitUsage)
	}
	return gradeExitStatus(g)
}
