package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"synod/engine"
	"synod/engine/panel"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/text/textwidth"
	"synod/ui/tui"
)

// toolCommands returns a command for each calculator that a protocol declares.
func (a *app) toolCommands() []*cobra.Command {
	var all []*cobra.Command
	for _, t := range presets.Protocols().Tools() {
		all = append(all, a.toolCommand(t))
	}
	return all
}

func (a *app) toolCommand(t *engine.Tool) *cobra.Command {
	asJSON, flags := false, []*toolFlag{}
	short, long, examples := t.Topic()
	cmd := &cobra.Command{
		Use: t.Name + " [flags] [NAME=VALUE...]", Short: short, Long: long, Example: examples, Args: withUsageHint(setFlagsFromArgs),
		DisableFlagsInUseLine: true,
		RunE:                  func(*cobra.Command, []string) error { return a.runTool(t, flags, asJSON) },
	}
	cmd.Flags().SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		if t.Param(name) == nil {
			name = strings.ToLower(name) // --N is --n
		}
		return pflag.NormalizedName(name)
	})
	for i := range t.Params {
		flags = append(flags, addToolFlag(cmd, &t.Params[i]))
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print the result as JSON")
	cmd.Flags().SortFlags = false
	return cmd
}

// setFlagsFromArgs takes arguments such as N=5 for flags, and fails for any other argument.
func setFlagsFromArgs(cmd *cobra.Command, args []string) error {
	for _, arg := range args {
		words := []string{arg}
		if assignments.MatchString(arg) {
			words = strings.FieldsFunc(arg, func(r rune) bool { return r == ' ' || r == ',' })
		}
		for _, word := range words {
			name, value, found := strings.Cut(word, "=")
			if !found {
				return errors.New("not an assignment")
			}
			if err := cmd.Flags().Set(name, value); err != nil {
				return err
			}
		}
	}
	return nil
}

// toolFlag adapts a calculator's parameter to pflag.Value.
type toolFlag struct {
	*engine.Param
	text  string
	given bool
}

func addToolFlag(cmd *cobra.Command, p *engine.Param) *toolFlag {
	f := &toolFlag{Param: p, text: p.Default}
	short := ""
	if len(p.Name) == 1 {
		short = p.Name
	}
	help := p.Help
	if len(p.Choices) > 0 {
		help += "; names: " + strings.Join(p.Choices, ", ")
	}
	flag := cmd.Flags().VarPF(f, p.Name, short, wrapWords(help, textColumn))
	if p.Kind == engine.Bool {
		flag.NoOptDefVal = "true"
		flag.DefValue = "false"
	}
	completeWords(cmd, p.Name, p.Choices)
	return f
}

// wrapWords normalizes the whitespace in text and wraps it to w cells.
func wrapWords(text string, w int) string {
	return strings.Join(textwidth.Wrap(strings.Join(strings.Fields(text), " "), w), "\n")
}

func (f *toolFlag) String() string {
	if f.Param == nil {
		return ""
	}
	return f.text
}

// Set stores the value; the tool validates it later.
func (f *toolFlag) Set(text string) error {
	f.text, f.given = text, true
	return nil
}

var kindPlaceholders = map[engine.ParamKind]string{
	engine.Int: "N", engine.Float: "X", engine.Word: "WORD", engine.Words: "LIST", engine.File: "NAME|FILE", engine.Bool: "bool",
}

// Type returns the placeholder for the value in the help text.
func (f *toolFlag) Type() string { return kindPlaceholders[f.Kind] }

// toolSetting converts a flag to a setting. Lists are split at commas and spaces.
func (a *app) toolSetting(f *toolFlag) (engine.Setting, error) {
	s := engine.Setting{Name: f.Name, Values: []string{f.text}}
	switch f.Kind {
	case engine.Words:
		s.Values = strings.FieldsFunc(f.text, func(r rune) bool { return r == ',' || r == ' ' })
		if len(s.Values) == 0 {
			return s, usageErrorf("--%s is empty", f.Name)
		}
	case engine.File:
		return a.appendFileContent(f, s)
	}
	return s, nil
}

// maxToolInputSize is the size limit of a file that a calculator reads.
const maxToolInputSize = 64 << 20

// appendFileContent appends the content of the file that f names to s.Values. It leaves s unchanged
// for a built-in choice or a missing file.
func (a *app) appendFileContent(f *toolFlag, s engine.Setting) (engine.Setting, error) {
	if slices.Contains(f.Choices, f.text) {
		return s, nil
	}
	in := a.in
	if f.text != "-" {
		file, err := os.Open(f.text)
		if errors.Is(err, os.ErrNotExist) {
			return s, nil // the tool may accept the text itself
		}
		if err != nil {
			return s, readError(f.text, err)
		}
		defer file.Close()
		in = file
	}
	text, err := io.ReadAll(io.LimitReader(in, maxToolInputSize))
	if err != nil {
		return s, readError(f.text, err)
	}
	if len(text) == maxToolInputSize {
		return s, usageErrorf("--%s: %s has 64 MB or more; expected a smaller file", f.Name, f.text)
	}
	s.Values = append(s.Values, string(text))
	return s, nil
}

// toolJSON is the output of a calculator command, such as synod quorum, with --json.
type toolJSON struct {
	Synod   int    `json:"synod"`
	Tool    string `json:"tool"`
	Stopped bool   `json:"stopped"`
	Result  any    `json:"result"`
}

// runTool runs a calculator, such as synod quorum, with the flags that the user has given, and prints its answer.
func (a *app) runTool(t *engine.Tool, flags []*toolFlag, asJSON bool) error {
	settings, err := a.givenToolSettings(flags)
	if err != nil {
		return err
	}

	ctx, stop := interruptibleContext(0)
	defer stop()
	answer, err := t.Ask(settings, a.progressCallback(ctx, t.Name))
	a.progress.clear()
	if err != nil {
		return blameToolFlag(err)
	}

	// If the calculator has the name of a protocol, the user may have wanted a running cluster, and gets a hint.
	// Without any flag that is likely, so the answer is cut to one screen, which keeps the hint in sight.
	mayWantCluster := presets.Protocols().Find(t.Name) != nil && !asJSON && isTerminal(a.out)
	if mayWantCluster && len(settings) == 0 && !answer.Stopped {
		return a.printToolSummary(t, answer.Doc)
	}

	if err := a.printTool(t, answer, asJSON); err != nil {
		return err
	}
	if mayWantCluster {
		fmt.Fprintln(a.errs, "\n"+calculatorHint(t.Name))
	}
	if answer.Stopped {
		return cmp.Or(signalError(ctx), tui.ErrInterrupted)
	}
	return nil
}

// givenToolSettings returns a calculator's settings for those of its flags that are on the command line.
func (a *app) givenToolSettings(flags []*toolFlag) (settings []engine.Setting, err error) {
	for _, f := range flags {
		if !f.given {
			continue
		}

		setting, err := a.toolSetting(f)
		if err != nil {
			return nil, err
		}
		settings = append(settings, setting)
	}
	return settings, nil
}

// blameToolFlag turns a calculator's error about a setting into a usage error about the flag of the same name.
// It returns other errors unchanged.
func blameToolFlag(err error) error {
	if badSetting, ok := errors.AsType[*engine.ConfigError](err); ok {
		return usageErrorf("--%s: %w", badSetting.Item, badSetting.Err)
	}
	return err
}

// printToolSummary prints as much of a calculator's answer as fits on one screen. It starts with the command
// that runs the protocol of the same name, which the user may have meant.
func (a *app) printToolSummary(t *engine.Tool, doc panel.Doc) error {
	const maxLines = 18 // of 24, with the two hints and the shell's prompts
	for len(doc) > 1 && strings.Count(pane.Print(doc, a.textWidth(), a.ascii), "\n") > maxLines {
		doc = doc[:len(doc)-1]
	}

	lines := []string{"For a running cluster, write synod play " + t.Name + ". This is the calculator.", ""}
	lines = append(lines, strings.Split(pane.Print(doc, a.textWidth(), a.ascii), "\n")...)
	return a.printLines(append(lines, "Any setting gives the full report; see synod "+t.Name+" --help.")...)
}

// calculatorHint points from a calculator to the protocol of the same name.
func calculatorHint(name string) string {
	return "synod " + name + " is the calculator; for a running cluster, write synod play " + name
}

func (a *app) printTool(t *engine.Tool, answer engine.ToolAnswer, asJSON bool) error {
	if asJSON {
		return a.printJSON(toolJSON{transcript.FormatVersion, t.Name, answer.Stopped, answer.Data})
	}
	return a.printLines(strings.Split(strings.TrimSuffix(pane.Print(answer.Doc, a.textWidth(), a.ascii), "\n"), "\n")...)
}
