package cli

import (
	"fmt"
	"strings"

	"github.com/aymanbagabas/go-udiff"
	"github.com/spf13/cobra"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/picture/pane"
	"synod/ui/tui"
)

func (a *app) diffCommand() *cobra.Command {
	var screen bool
	cmd := newCommand("diff A B [--screen]", cobra.ExactArgs(2), func(args []string) error {
		runs := [2]*transcript.PlayedRun{}
		for i, arg := range args {
			r, err := a.loadAndPlay(arg)
			if err != nil {
				return err
			}
			runs[i] = r
		}
		if screen {
			if !a.hasScreen() {
				return usageErrorf("--screen needs a terminal")
			}
			a.screen.beside = &tui.Beside{Words: scriptBaseName(args[1]), Open: runs[1].Script}
			return a.runScreen(runs[0].Script, scriptBaseName(args[0]))
		}
		return a.printDiff(args, runs)
	})
	cmd.Flags().BoolVar(&screen, "screen", false, "show both runs side by side in the terminal UI, synchronized")
	a.addScreenFlags(cmd)
	return cmd
}

// printDiff prints the differences in the headers, the point of divergence, the steps and the final
// states. As with diff(1), the exit status is 1 if the runs differ.
func (a *app) printDiff(names []string, runs [2]*transcript.PlayedRun) error {
	lines := [2][]*timeline.Point{runs[0].Line(), runs[1].Line()}
	heads := udiff.Unified(names[0], names[1], headerText(runs[0].Script), headerText(runs[1].Script))
	steps := udiff.Unified(names[0]+", steps", names[1]+", steps", stepsText(lines[0]), stepsText(lines[1]))
	d := timeline.Differ(runs[0].End, runs[1].End)
	end := pane.DescribeDifferences(&d, runs[0].End.World, runs[1].End.World, [2]string{names[0], names[1]})
	if heads+steps == "" && len(end) == 0 {
		fmt.Fprintln(a.out, "The two runs are the same.")
		return nil
	}
	for _, part := range []string{heads, describeDivergence(names, lines), steps} {
		for line := range strings.Lines(part) {
			fmt.Fprintln(a.out, a.sanitize(strings.TrimSuffix(line, "\n")))
		}
		if part != "" {
			fmt.Fprintln(a.out)
		}
	}
	if len(end) == 0 {
		fmt.Fprintln(a.out, "The final states are the same.")
	} else {
		fmt.Fprintln(a.out, "The final states differ:")
	}
	for _, line := range end {
		fmt.Fprintln(a.out, a.sanitize("  "+line))
	}
	return silentExit(exitFailure)
}

// headerText returns the header of s without recording metadata.
func headerText(s *script.Script) string {
	head := script.Script{Head: s.Head}
	head.Head.Encoding, head.Head.Made, head.Head.From, head.Head.Guided = 0, "", "", false
	return head.Print()
}

// stepsText returns the choices along line, one per line of text.
func stepsText(line []*timeline.Point) string {
	var b strings.Builder
	for _, p := range line[1:] {
		b.WriteString(p.Choice.Line() + "\n")
	}
	return b.String()
}

// describeDivergence describes where two runs first differ, or returns "" if they never do.
func describeDivergence(names []string, lines [2][]*timeline.Point) string {
	beat := timeline.InStep(lines[0][0], lines[1]).At(lines[0][len(lines[0])-1])
	n := min(len(lines[0]), len(lines[1])) - 1
	switch f := beat.First; {
	case f == nil && len(lines[0]) == len(lines[1]):
		return ""
	case f != nil && f.Left.Parent == nil:
		return "They differ from the start."
	case f != nil && f.Left.Step <= n:
		return fmt.Sprintf("They differ from step %d on.\n  %s: %s\n  %s: %s",
			f.Left.Step, names[0], f.Left.Choice.Line(), names[1], f.Right.Choice.Line())
	case len(lines[0]) > n+1:
		return fmt.Sprintf("After step %d only %s continues.", n, names[0])
	}
	return fmt.Sprintf("After step %d only %s continues.", n, names[1])
}
