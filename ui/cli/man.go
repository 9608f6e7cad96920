package cli

import (
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// manCommand returns synod man, which prints manual pages so that none need to be installed.
func (a *app) manCommand(root *cobra.Command) *cobra.Command {
	return newCommand("man [COMMAND]", cobra.MaximumNArgs(1), func(args []string) error {
		about, _, err := root.Find(args)
		if err != nil || (len(args) > 0 && about == root) {
			return unknownCommandError(root, args)
		}
		_, err = io.WriteString(a.out, renderManPage(about))
		return err
	})
}

// manPage builds a manual page in roff.
type manPage struct{ strings.Builder }

// renderManPage returns the manual page of cmd and its subcommands. The page of the root command
// is complete by itself, because it is the only one that is installed.
func renderManPage(cmd *cobra.Command) string {
	var p manPage
	name := strings.ReplaceAll(cmd.CommandPath(), " ", "-")
	fmt.Fprintf(&p, ".TH \"%s\" \"1\" \"%s\" \"synod %s\" \"synod\"\n.nh\n.ad l\n",
		strings.ToUpper(name), buildTime().UTC().Format(time.DateOnly), escapeRoff(versionString()))
	fmt.Fprintf(&p, ".SH NAME\n%s \\- %s\n.SH SYNOPSIS\n", name, escapeRoff(cmd.Short))
	p.writeSynopsis(cmd)
	p.writeCommand(cmd, func(title string) string { return ".SH " + strings.ToUpper(title) })
	if cmd.HasAvailableSubCommands() {
		p.WriteString(".SH COMMANDS\n")
		p.writeSubcommands(cmd)
	}
	if cmd.HasParent() {
		p.WriteString(".SH SEE ALSO\n.BR synod (1)\n")
		return p.String()
	}
	p.writeEntries("EXIT STATUS", exitStatusEntries)
	p.writeEntries("ENVIRONMENT", environmentEntries())
	p.writeEntries("FILES", fileEntries)
	return p.String()
}

func (p *manPage) writeSynopsis(cmd *cobra.Command) {
	_, arguments, _ := strings.Cut(cmd.Use, " ")
	if !cmd.HasParent() {
		arguments = "[COMMAND] [flags]"
	}
	path := cmd.CommandPath()
	if cmd.IsAdditionalHelpTopicCommand() {
		path = "synod help " + cmd.Name()
	}
	fmt.Fprintf(p, "%s\n", strings.TrimSpace(`\fB`+escapeRoff(path)+`\fP `+escapeRoff(arguments)))
}

// writeCommand writes a command's description, options and examples. heading returns the request
// that introduces each part.
func (p *manPage) writeCommand(cmd *cobra.Command, heading func(title string) string) {
	if cmd.Long != "" {
		p.WriteString(heading("Description") + "\n")
		p.writeText(cmd.Long)
	}
	cmd.InitDefaultVersionFlag()
	if !cmd.HasParent() {
		cmd.InitDefaultHelpFlag()
	}
	if flags := cmd.LocalFlags(); flags.HasAvailableFlags() {
		p.WriteString(heading("Options") + "\n")
		flags.VisitAll(p.writeFlag)
	}
	if cmd.Example != "" {
		p.WriteString(heading("Examples") + "\n")
		p.WriteString(".nf\n")
		for line := range strings.Lines(cmd.Example) {
			p.WriteString(escapeRoff(strings.TrimSpace(line)) + "\n")
		}
		p.WriteString(".fi\n")
	}
}

func (p *manPage) writeSubcommands(cmd *cobra.Command) {
	for _, sub := range visibleCommands(cmd) {
		fmt.Fprintf(p, ".SS %s\n", escapeRoff(sub.CommandPath()))
		p.writeSynopsis(sub)
		fmt.Fprintf(p, ".br\n%s\n", escapeRoff(sub.Short))
		if !sub.IsAdditionalHelpTopicCommand() { // a topic has a page of its own
			p.writeCommand(sub, func(title string) string { return ".PP\n.I " + title + ":\n.br" })
		}
		p.writeSubcommands(sub)
	}
}

func (p *manPage) writeFlag(f *pflag.Flag) {
	if f.Hidden {
		return
	}
	tag := `\fB` + escapeRoff("--"+f.Name) + `\fP`
	if f.Shorthand != "" {
		tag = `\fB\-` + f.Shorthand + `\fP, ` + tag
	}
	value, usage := pflag.UnquoteUsage(f)
	if value != "" {
		tag += ` \fI` + escapeRoff(value) + `\fP`
	}
	if d := f.DefValue; d != "" && d != "false" && d != "0" && d != "0s" && d != "[]" {
		usage += " (default " + d + ")"
	}
	fmt.Fprintf(p, ".TP\n%s\n%s\n", tag, escapeRoff(strings.Join(strings.Fields(usage), " ")))
}

// writeText writes help text. A paragraph with indentation or columns keeps its lines.
func (p *manPage) writeText(text string) {
	for i, paragraph := range strings.Split(strings.Trim(strings.ReplaceAll(text, "\t", "    "), "\n"), "\n\n") {
		if i > 0 {
			p.WriteString(".PP\n")
		}
		var lines []string
		for line := range strings.SplitSeq(strings.Trim(paragraph, "\n"), "\n") {
			lines = append(lines, escapeRoff(strings.TrimRight(line, " ")))
		}
		if strings.Contains(paragraph, "  ") {
			lines = append(append([]string{".nf"}, lines...), ".fi")
		}
		p.WriteString(strings.Join(lines, "\n") + "\n")
	}
}

func (p *manPage) writeEntries(title string, entries [][2]string) {
	fmt.Fprintf(p, ".SH %s\n", title)
	for _, e := range entries {
		fmt.Fprintf(p, ".TP\n\\fB%s\\fP\n%s\n", escapeRoff(e[0]), escapeRoff(e[1]))
	}
}

var exitStatusEntries = [][2]string{
	{fmt.Sprint(exitOK), "Success."},
	{fmt.Sprint(exitFailure), "A failure: an error in a file, an expectation that does not hold, or a counterexample."},
	{fmt.Sprint(exitUsage), "An error in the command line or in the settings."},
	{fmt.Sprint(exitUnfinished), "A search stopped without a verdict."},
	{"128+N", "Signal N ended the program; an interrupt gives 130."},
}

var fileEntries = [][2]string{
	{"$XDG_CONFIG_HOME/synod/config.yaml", "Settings, key bindings and themes. synod config prints the path."},
	{"$XDG_DATA_HOME/synod/recordings/", "The recordings of recent runs."},
	{"$XDG_DATA_HOME/synod/course.json", "Progress in the course."},
	{"$XDG_DATA_HOME/synod/playlist", "The playlist to which synod open --last returns."},
	{"$XDG_DATA_HOME/synod/sources", "The file that each recording is a run of, for synod open FILE --last."},
	{"$XDG_CACHE_HOME/synod/web/", "The web app, if synod has had to compile it. It can be deleted."},
}

func environmentEntries() (entries [][2]string) {
	for _, s := range settingDefinitions(nil, false) {
		text := "Overrides the setting " + s.Name + " of the configuration file"
		if len(s.Words) > 0 {
			text += ": " + joinCommas(s.Words)
		}
		entries = append(entries, [2]string{s.Variable(), text + "."})
	}
	return append(entries, [][2]string{
		{
			"COLORFGBG",
			"The terminal's colours, for the theme auto if the terminal does not report them. Without either, synod paints a dark background.",
		},
		{"LC_ALL, LC_CTYPE, LANG", "A character set other than UTF-8 makes --ascii the default on the screen."},
		{"RUNEWIDTH_EASTASIAN", "1 says that characters of ambiguous width are wide, and makes the screen draw its symbols in ASCII."},
		{"NO_COLOR", "Turns colours off."},
		{"TERM", "The type of the terminal."},
		{"XDG_CONFIG_HOME", "The folder for settings; on Linux, ~/.config by default."},
		{"XDG_CONFIG_DIRS", "Folders with shared settings, used if the user has no configuration file."},
		{"XDG_DATA_HOME", "The folder for recordings and progress; on Linux, ~/.local/share by default."},
	}...)
}

// escapeRoff escapes a line of text so that roff prints it literally.
func escapeRoff(line string) string {
	var b strings.Builder
	if strings.HasPrefix(line, ".") {
		b.WriteString(`\&`)
	}
	for _, r := range line {
		switch {
		case r > '~':
			fmt.Fprintf(&b, `\[u%04X]`, r)
		case roffEscapes[r] != "":
			b.WriteString(roffEscapes[r])
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}

// roffEscapes holds the characters that roff would interpret or replace by typographic ones.
var roffEscapes = map[rune]string{'\\': `\e`, '-': `\-`, '\'': `\(aq`, '"': `\(dq`, '`': `\(ga`, '~': `\(ti`, '^': `\(ha`}

// buildTime returns the time of the commit that the program was built from, which keeps a release
// reproducible, or else the time at which it was built.
func buildTime() time.Time {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			if at, err := time.Parse(time.RFC3339, s.Value); s.Key == "vcs.time" && err == nil {
				return at
			}
		}
	}
	if path, err := os.Executable(); err == nil {
		if info, err := os.Stat(path); err == nil {
			return info.ModTime()
		}
	}
	return time.Now()
}
