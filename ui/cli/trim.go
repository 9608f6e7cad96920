package cli

import (
	"strings"

	"github.com/spf13/cobra"

	"synod/ui/internal/feature/export"
	"synod/ui/internal/session/rundoc"
)

// trimCommand returns synod trim, which extracts a range of a run. Earlier steps remain, since
// later ones depend on them, but the screen opens after them.
func (a *app) trimCommand() *cobra.Command {
	var steps string
	var to outputFile
	var last bool
	cmd := newCommand("trim NAME|FILE|-|--last --steps A..B [-o OUT]", oneSourceOr(&last), func(args []string) error {
		if steps == "" {
			return usageErrorf("missing range; add for example --steps 5..14")
		}
		args, err := a.withLastRecording(args, last)
		if err != nil {
			return err
		}
		r, err := a.loadAndPlay(args[0])
		if err != nil {
			return err
		}
		x, err := export.Find(r, steps)
		switch {
		case err != nil:
			return usageErrorf("--steps %s: %w", steps, err)
		case x.Away != "":
			return usageErrorf("--steps %s: '%s' is not on the branch that leads to the run's end", steps, x.Away)
		case x.To < max(1, x.From):
			return usageErrorf("--steps %s: the range contains no step; the run has steps 1 to %d", steps, r.End.Step)
		}

		end := x.To
		if strings.HasSuffix(steps, "..") {
			end = 0
		}
		trimmed := r.Doc.SetTrim(rundoc.NewTrim(max(0, x.From-1), end, r.End))
		if err := a.writeScript(&to, trimmed.Tour(rundoc.View{}).Script(rundoc.ScriptOptions{Private: true, End: r.End})); err != nil {
			return err
		}

		if warning := trimmed.DescribeTrimmedEndings(); warning != "" {
			a.warnf("%s", warning)
		}
		if x.From > 1 {
			a.warnf("the steps before %d are kept, because later ones depend on them; they have no narration, and the file opens after them", x.From)
		}
		return nil
	})
	cmd.Flags().StringVar(&steps, "steps", "", "the steps to keep, such as 3..12, ..chosen, or a chapter title")
	to.addFlags(cmd)
	addLastFlag(cmd, &last)
	return cmd
}
