package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"synod/engine"
	"synod/internal/prose"
	"synod/internal/usertext"
	"synod/presets/maelstrom"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/feature/lab/stress"
	"synod/ui/internal/feature/lab/subprocess"
	"synod/ui/internal/storage/userdata"
	"synod/ui/internal/text/table"
)

// gradePrograms runs command in each student's folder and grades it on a workload. A program
// that does not start, or reaches the time limit, does not stop the others.
func (a *app) gradePrograms(workload string, folders, command []string, f *programGradeFlags, asJSON, asCSV bool) error {
	if f.timeout <= 0 || (f.cmd.Flags().Changed("runs") && f.runs < 1) {
		return usageErrorf("--runs and --timeout must be positive, as in --runs 200 --timeout 2m")
	}
	if !slices.Contains(maelstrom.Workloads(), workload) {
		return usageErrorf("there is no workload '%s'; expected %s", workload, usertext.Nearest(workload, maelstrom.Workloads()))
	}
	if _, err := engine.New(maelstrom.Protocol(nil), engine.Config{Settings: f.settings()}); err != nil {
		return usageErrorf("%w", err)
	}
	folders, err := studentFolders(folders, command)
	if err != nil {
		return err
	}
	ctx, stop := interruptibleContext(0)
	defer stop()
	all, status := classReport{Synod: transcript.FormatVersion, programs: true}, exitOK
	for i, folder := range folders {
		if ctx.Err() != nil {
			break // the rows so far are still printed
		}
		progress := func(done float64) { a.progress.set((float64(i)+done)/float64(len(folders)), a.sanitize(folder)) }
		progress(0)
		d, err := a.gradeProgram(ctx, workload, folder, command, f, progress)
		d.Run = a.sanitize(folder)
		switch {
		case err != nil:
			d.Problem, status = a.sanitize(trimStartContext(err.Error())), exitUsage
		case d.Undecided:
			status = cmp.Or(status, exitUnfinished)
		case !d.Solved && status != exitUsage:
			status = exitFailure
		}
		all.Runs = append(all.Runs, d)
	}
	a.progress.clear()
	switch {
	case asJSON:
		err = a.printJSON(all)
	case asCSV:
		err = a.printCSV(&all)
	default:
		err = a.printLines(formatProgramGrades(all.Runs, a.textWidth())...)
	}
	if err = cmp.Or(err, signalError(ctx)); err != nil || status == exitOK {
		return err
	}
	return silentExit(status)
}

// formatProgramGrades returns the results as a table that is at most width cells wide.
func formatProgramGrades(results []gradeResult, width int) []string {
	var rows [][]string
	for _, d := range results {
		switch {
		case d.Undecided:
			rows = append(rows, []string{d.Run, "not decided", d.Problem})
		case d.Problem != "":
			rows = append(rows, []string{d.Run, "not graded", d.Problem})
		case d.Solved:
			rows = append(rows, []string{d.Run, "solved", "passed " + d.Tried.String()})
		default:
			rows = append(rows, []string{d.Run, "not solved", d.Breaks + " (" + prose.Count(d.Steps, "step", "steps") + ")"})
		}
	}
	return table.Lines(width, []string{"program", "result", "details"}, rows)
}

// studentFolders expands each argument to its subfolders. An argument counts as one student's
// folder if it has no subfolders or contains a file that command names.
func studentFolders(args, command []string) (folders []string, err error) {
	for _, arg := range args {
		if slices.ContainsFunc(command, func(word string) bool {
			info, err := os.Stat(filepath.Join(arg, word))
			return err == nil && !info.IsDir() && !filepath.IsAbs(word)
		}) {
			folders = append(folders, arg)
			continue
		}
		entries, err := os.ReadDir(arg)
		if err != nil {
			return nil, usageErrorf("cannot read the folder '%s'; expected a submission, or a folder of submissions", arg)
		}
		before := len(folders)
		for _, e := range entries {
			if path := filepath.Join(arg, e.Name()); !strings.HasPrefix(e.Name(), ".") &&
				!strings.HasPrefix(e.Name(), "__") && isFolder(path) {
				folders = append(folders, path)
			}
		}
		if len(folders) == before {
			folders = append(folders, arg)
		}
	}
	return folders, nil
}

// gradeProgram grades the program in one folder. With --trace, it saves the failing run there.
func (a *app) gradeProgram(ctx context.Context, workload, folder string, command []string, f *programGradeFlags,
	progress func(done float64)) (d gradeResult, err error) {
	programs, err := subprocess.New(command, folder, func(line string) { a.warnf("%s: %s", folder, line) })
	if err != nil {
		return d, err
	}
	defer programs.Close()
	programs.OnLeftovers(func(string) { programs.Interrupt() })

	ctx, cancel := context.WithTimeoutCause(ctx, f.timeout, fmt.Errorf("the time limit of %s", f.timeout))
	defer cancel()
	o := stress.Options{Seed: f.seed, Runs: f.runs, Seen: interruptAfter(ctx, programs)}
	o.Progress = func(runs, of, _ int) { progress(float64(runs) / float64(of)) }
	g, err := stress.Grade(ctx, forkPrograms(programs), workload, f.settings(), o)
	d.Tried = &gradeEffort{g.Trials, g.Runs, g.Steps, f.seed}
	switch undecided := maelstrom.Undecided(""); {
	case programs.Leftovers() != "":
		d.Undecided, d.Problem = true, a.sanitize(describeNoVerdict(programs.Leftovers()))
		return d, nil
	case errors.As(err, &undecided) && ctx.Err() == nil:
		d.Undecided, d.Problem = true, a.sanitize(err.Error())
		return d, nil
	case g.Failure == nil && ctx.Err() != nil:
		d.Undecided, d.Problem = true, fmt.Sprintf("stopped by %v after %s", context.Cause(ctx), d.Tried)
		return d, nil
	case g.Failure == nil:
		d.Solved = err == nil
		return d, err
	}
	d.Steps, d.Breaks = len(g.Failure.Run), a.sanitize(g.Trial+": "+g.Failure.Why)
	if g.Failure.Stopped != nil {
		a.warnf("%s: the counterexample is %s", folder, describeShrinking(len(g.Failure.Found), d.Steps, g.Failure.Stopped))
	}
	if !f.trace.isFile() {
		return d, nil
	}
	to := f.trace
	to.path = filepath.Join(folder, f.trace.path)
	return d, a.writeOutput(context.Background(), &to, generated.Trace("grade"),
		userdata.Text(findingScript(g.Trial, g.Failure).Hear(g.Failure.Start).Print()))
}

// gradeEffort is how much was tried on a program.
type gradeEffort struct {
	Trials int    `json:"trials"`
	Runs   int    `json:"runs"`
	Steps  int    `json:"steps"`
	Seed   uint64 `json:"seed"`
}

func (e *gradeEffort) String() string {
	return fmt.Sprintf("%s and %s with %s, seed %d", prose.Count(e.Trials, "trial", "trials"),
		prose.Count(e.Runs, "random run", "random runs"), prose.Count(e.Steps, "step", "steps"), e.Seed)
}

// programGradeFlags holds the options of synod grade for programs.
type programGradeFlags struct {
	cmd     *cobra.Command
	seed    uint64
	runs    int
	timeout time.Duration
	trace   outputFile
}

// programOnlyFlags are the flags that add registers.
var programOnlyFlags = []string{"nodes", "isolation", "seed", "runs", "timeout"}

func (f *programGradeFlags) add(cmd *cobra.Command) {
	f.cmd = cmd
	cmd.Flags().Int("nodes", 0, "for programs: the number of nodes; the default depends on the trial")
	cmd.Flags().String("isolation", "read-committed", "for programs: "+isolationHelp)
	cmd.Flags().Uint64Var(&f.seed, "seed", 1, "for programs: the seed of the random runs")
	cmd.Flags().IntVar(&f.runs, "runs", 0, "for programs: the number of random runs, for more effort; the default depends on the workload")
	cmd.Flags().DurationVar(&f.timeout, "timeout", 10*time.Minute, "for programs: the time for each; one that reaches it is not decided")
}

// settings returns the parameters that the flags give.
func (f *programGradeFlags) settings() (settings []engine.Setting) {
	for _, name := range []string{"nodes", "isolation"} {
		if flag := f.cmd.Flags().Lookup(name); flag.Changed {
			settings = append(settings, newSetting(name, flag.Value))
		}
	}
	return settings
}
