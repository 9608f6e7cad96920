package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/feature/solver/answer"
	"synod/ui/internal/feature/solver/textbook/notation"
	"synod/ui/internal/feature/solver/textbook/witness"
	"synod/ui/internal/narrate"
	"synod/ui/internal/storage/userdata"
)

// solveFlags holds the options of synod solve.
type solveFlags struct {
	kind, witness string
	json, open    bool
	trace         outputFile
}

func (a *app) solveCommand() *cobra.Command {
	f := &solveFlags{trace: outputFile{option: "--trace"}}
	const usage = "solve FILE|- [--kind KIND] [--json] [--trace OUT] [--open] [--witness NAME]"
	cmd := newCommand(usage, cobra.ExactArgs(1), func(args []string) error {
		switch {
		case f.open && f.json:
			return usageErrorf("--open and --json cannot be combined")
		case f.open && a.screen.plain && args[0] == "-":
			return usageErrorf("--plain reads lines from standard input; give the problem as a file")
		case f.witness != "" && !f.open && !f.trace.isFile():
			return usageErrorf("--witness picks a run for --open or --trace; add one of them")
		}
		problem, err := a.loadProblem(args[0], f.kind)
		if err != nil {
			return err
		}
		if problem.Title == "" && problem.Paxos.IsTrace() {
			problem.Title = cmp.Or(titleOfFile(args[0]), titleOfFile(f.trace.path))
		}
		if err := a.checkWritable(&f.trace, generated.Trace("solve")); err != nil {
			return err
		}
		return a.solveProblem(problem, f)
	})
	cmd.Flags().StringVar(&f.kind, "kind", "", "read the problem as "+joinCommas(problemKindNames())+"; by default detected from the input")
	cmd.Flags().BoolVar(&f.json, "json", false, "print the answers as JSON")
	cmd.Flags().StringVar(&f.trace.path, "trace", "", "write the witness runs to this .synod file")
	cmd.Flags().BoolVar(&f.open, "open", false, "show the witness runs on the screen")
	cmd.Flags().StringVar(&f.witness, "witness", "", "only this witness run; the answer lists their names")
	f.trace.addForceFlag(cmd)
	completeWords(cmd, "kind", problemKindNames())
	completeWords(cmd, "witness",
		[]string{witness.Occurs, witness.RuleOff, witness.Overwrite, witness.Chosen, witness.Free, witness.StaleRead, witness.SplitWrites})
	a.addPlainFlag(cmd)
	a.addScreenFlags(cmd)
	return cmd
}

// titleOfFile returns "Lost promise" for "notes/lost-promise.txt", and "" for "-".
func titleOfFile(path string) string {
	name := strings.TrimSuffix(filepath.Base(path), filepath.Ext(path))
	return narrate.Capitalize(strings.Join(strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune("-_.", r) }), " "))
}

func problemKindNames() (names []string) {
	for _, kind := range notation.Kinds() {
		names = append(names, string(kind))
	}
	return names
}

// problemKindAliases maps other likely words to the kinds of problems.
var problemKindAliases = map[string]notation.Kind{
	"logs": notation.Raft, "acceptors": notation.Paxos, "histories": notation.History, "consistency": notation.History,
	"linearizability": notation.History, "clock": notation.Clocks, "diagram": notation.Clocks, "messages": notation.Clocks,
	"vector": notation.Vectors, "versions": notation.Vectors, "quorums": notation.Quorum,
}

func parseProblemKind(word string) (notation.Kind, error) {
	if kind := notation.Kind(strings.ToLower(word)); slices.Contains(notation.Kinds(), kind) {
		return kind, nil
	}
	if kind, ok := problemKindAliases[strings.ToLower(word)]; ok {
		return kind, nil
	}
	return "", usageErrorf("there is no kind of problem '%s'; expected one of %s", word, joinCommas(problemKindNames()))
}

// loadProblem reads a problem from a file, or from standard input for "-".
func (a *app) loadProblem(path, kindName string) (problem *notation.Problem, err error) {
	var kind notation.Kind
	if kindName != "" {
		if kind, err = parseProblemKind(kindName); err != nil {
			return nil, err
		}
	}
	in, name := a.in, "standard input"
	if path != "-" {
		file, err := os.Open(path)
		if errors.Is(err, fs.ErrNotExist) {
			return nil, usageErrorf("there is no file '%s'; expected a text file with a problem, or - for standard input", path)
		} else if err != nil {
			return nil, readError(path, err)
		}
		defer file.Close()
		in, name = file, path
	}
	a.protectInput(in)
	text, err := io.ReadAll(io.LimitReader(in, notation.MaxSize+1))
	if err != nil {
		return nil, readError(name, err)
	}
	problem, err = notation.Read(text, kind)
	if err != nil {
		return nil, usageError{describeUnreadProblem(name, err)}
	}
	return problem, nil
}

// describeUnreadProblem returns an error for each line of the file that was not read, followed by the advice.
func describeUnreadProblem(name string, err error) error {
	locate := func(e *notation.Error) error {
		if e.Line == 0 {
			return fmt.Errorf("%s: %s", name, e.Problem)
		}
		return fmt.Errorf("%s:%d: %s", name, e.Line, e.Problem)
	}

	if refusal, ok := errors.AsType[*notation.Refusal](err); ok {
		var lines []error
		for _, e := range refusal.Unread {
			lines = append(lines, locate(e))
		}
		for _, line := range refusal.Advice() {
			lines = append(lines, errors.New(line))
		}
		return errors.Join(lines...)
	}
	if e, ok := errors.AsType[*notation.Error](err); ok {
		return locate(e)
	}
	return err
}

// solveProblem prints the answers, and then saves or shows their witness runs.
func (a *app) solveProblem(problem *notation.Problem, f *solveFlags) error {
	report, err := answer.Solve(problem)
	if err != nil {
		return err
	}
	wantsWitness := f.open || f.trace.isFile()
	if f.json {
		err = a.printJSON(report)
	} else {
		err = a.printLines(a.formatReport(report, wantsWitness)...)
	}
	if err == nil && wantsWitness {
		err = a.presentWitness(report, f)
	}
	if err == nil && report.IsUndecided() {
		return silentExit(exitUnfinished)
	}
	return err
}

func (a *app) formatReport(report *answer.Report, wantsWitness bool) []string {
	lines := report.Lines(a.textWidth())
	if len(report.Witnesses) == 0 {
		return lines
	}
	text := "The simulator has replayed these witness runs: " + joinCommas(report.Witnesses) + "."
	if !wantsWitness {
		text += " --open shows them, --trace FILE saves them, and --witness NAME picks one."
	}
	return slices.Concat(lines, []string{""}, answer.Indent("", "", text, a.textWidth()))
}

func (a *app) presentWitness(report *answer.Report, f *solveFlags) error {
	runs, err := report.Witness(f.witness)
	switch {
	case err != nil && f.witness != "":
		return usageErrorf("%w", err)
	case err != nil: // the problem is answered all the same
		a.warnf("%v, so there is nothing to show or save", err)
		return nil
	case f.trace.isFile():
		if err := a.writeOutput(context.Background(), &f.trace, generated.Trace("solve"), userdata.Text(runs.Print())); err != nil {
			return usageErrorf("%w", err)
		}
	}
	if f.open {
		return a.presentScript(runs, "witness")
	}
	return nil
}
