package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
	"synod/presets/maelstrom"
	"synod/ui/internal/feature/lab/subprocess"
	"synod/ui/internal/text/shellword"
	"synod/ui/tui"
)

// ownFlags holds the flags of synod own.
type ownFlags struct {
	nodes, clients                         int
	workload, topology, service, isolation string
	clientTimeouts, overlay                bool
}

func (o *ownFlags) addTo(cmd *cobra.Command) {
	f := cmd.PersistentFlags()
	f.IntVar(&o.nodes, "nodes", 3, "the number of nodes; each is a process of the program")
	f.IntVar(&o.clients, "clients", 2, "the number of clients; c1 sends to n0, c2 to n1")
	f.StringVar(&o.workload, "workload", "broadcast",
		"the clients' requests and the properties to check: "+strings.Join(maelstrom.Workloads(), ", "))
	f.StringVar(&o.topology, "topology", "total", "the topology that is sent to broadcast nodes: "+strings.Join(ownChoices("topology"), ", "))
	f.StringVar(&o.service, "service", "", "the Maelstrom service to provide: "+strings.Join(ownChoices("service"), ", ")+
		";\nby default, seq-kv for counters, and all for kafka and txn-rw-register")
	f.StringVar(&o.isolation, "isolation", "read-committed", isolationHelp)
	f.BoolVar(&o.clientTimeouts, "client-timeouts", false, "let requests time out, with a step such as 'fire c1 timeout'")
	completeWords(cmd, "workload", maelstrom.Workloads())
}

const isolationHelp = "the isolation level that txn-rw-register checks: read-committed or read-uncommitted"

// ownChoices returns the values of a parameter of the protocol of synod own.
func ownChoices(param string) []string {
	params := maelstrom.Protocol(nil).Params
	return params[slices.IndexFunc(params, func(p engine.Param) bool { return p.Name == param })].Choices
}

func newSetting(name string, value any) engine.Setting {
	return engine.Setting{Name: name, Values: []string{fmt.Sprint(value)}}
}

// settings returns the parameters that the flags set: only those of the given flags if changedOnly is
// true, and otherwise also those that describe every cluster.
func (o *ownFlags) settings(cmd *cobra.Command, changedOnly bool) (all []engine.Setting) {
	defaultService := map[string]string{"g-counter": "seq-kv", "pn-counter": "seq-kv", "kafka": "all", "txn-rw-register": "all"}[o.workload]
	for _, row := range []struct {
		flag, param string
		value       any
		always      bool
	}{
		{"nodes", "nodes", o.nodes, true}, {"clients", "clients", o.clients, true}, {"workload", "workload", o.workload, true},
		{"topology", "topology", o.topology, true}, {"service", "service", cmp.Or(o.service, defaultService, "none"), true},
		{"isolation", "isolation", o.isolation, false}, {"client-timeouts", "timeouts", o.clientTimeouts, false},
	} {
		if cmd.Flags().Changed(row.flag) || (row.always && !changedOnly) {
			all = append(all, newSetting(row.param, row.value))
		}
	}
	if !changedOnly {
		all = append(all, newSetting("revision", ownRevision))
	}
	return all
}

// ownRevision is the revision of the model that new runs use.
const ownRevision = 2

// ownPrograms are the user's programs with the command of synod own that started them.
type ownPrograms struct {
	*subprocess.Programs
	cmd   *cobra.Command
	flags *ownFlags
	ctx   context.Context // ends with the time limit of a search, or a signal
	seen  func()          // tells the time limit that a violation has to be confirmed
}

// ownCommand returns synod own, which runs a user's programs as nodes. It starts only the command
// after --.
func (a *app) ownCommand() *cobra.Command {
	o := &ownFlags{}
	cmd := a.openCommand()
	t := findHelpTopic("own")
	cmd.Use, cmd.Short, cmd.Long, cmd.Example = "own [open|run|check|walk] [FILE] [flags] -- COMMAND...", t.short, t.long, t.example
	o.addTo(cmd)
	cmd.Flags().BoolVar(&o.overlay, "go-overlay", false,
		"print the build overlay that gives a Go program synod's virtual clock:\ngo build -overlay $(synod own --go-overlay)")
	for _, sub := range []*cobra.Command{a.openCommand(), a.runCommand(), a.checkCommand(), a.walkCommand()} {
		name, _, _ := strings.Cut(sub.Use, " ")
		sub.Use = name + " [FILE] [flags] -- COMMAND..."
		sub.Example = ""
		sub.Short = map[string]string{
			"open": "step through the program interactively", "run": "replay a recording against the current program",
			"check": "model-check the program and print a shortest counterexample", "walk": "search for a counterexample in long random runs",
		}[name]
		if name == "walk" {
			describeDeepWalkFlags(sub)
		}
		a.wrapWithPrograms(sub, o)
		cmd.AddCommand(sub)
	}
	a.wrapWithPrograms(cmd, o)
	return cmd
}

// wrapWithPrograms makes cmd start the programs after -- and use them as its nodes.
func (a *app) wrapWithPrograms(cmd *cobra.Command, o *ownFlags) {
	run := cmd.RunE
	cmd.Args = cobra.ArbitraryArgs
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if o.overlay {
			return a.printOverlay()
		}
		dash := cmd.ArgsLenAtDash()
		if dash < 0 {
			return usageErrorf("no program given; add its command at the end, such as %s -- ./run", cmd.CommandPath())
		}
		args, a.programCommand = args[:dash], args[dash:]
		programs, err := subprocess.New(a.programCommand, "", func(line string) { a.warnf("%s", line) })
		if err != nil {
			return usageErrorf("%w", err)
		}
		a.programs = &ownPrograms{Programs: programs, cmd: cmd, flags: o, ctx: context.Background()}
		defer programs.Close()
		switch {
		case cmd.Name() == "check" || cmd.Name() == "walk":
			defer a.programs.startTimeLimit()()
			defer a.programs.stopAtLeftovers()()
		case !a.hasScreen():
			defer tui.OnSignal(func(by tui.Ended) {
				programs.Close()
				os.Exit(by.Status())
			})()
		}
		if cmd.Name() == "run" {
			programs.OnLeftovers(func(string) {}) // they are reported after the last step
		}
		presets.Ask(programs.With)
		if args, err = a.prepareOwnScenario(cmd, o, args); err != nil {
			return err
		}

		err = run(cmd, args)
		givesVerdict := slices.Contains([]string{"run", "check", "walk"}, cmd.Name())
		if leftovers := programs.Leftovers(); leftovers != "" && givesVerdict {
			return a.refuseVerdict(leftovers)
		}
		return a.explainInterruption(stripGeneratedPosition(err))
	}
}

// stripGeneratedPosition removes the file position from errors in the generated scenario, which the
// user never sees.
func stripGeneratedPosition(err error) error {
	var e *script.Error
	if errors.As(err, &e) && e.File == generatedScenarioName {
		for ; e != nil; e = e.Next {
			e.File, e.Line, e.Col = "", 0, 0
			e.Problem = trimStartContext(e.Problem)
		}
	}
	return err
}

// trimStartContext removes the name of the protocol from the reason why a program did not start.
func trimStartContext(problem string) string {
	return strings.TrimPrefix(problem, "the protocol '"+maelstrom.Name+"': at the start, ")
}

func (a *app) printOverlay() error {
	file, err := subprocess.Overlay()
	if err != nil {
		return err
	}
	return a.printLines(file)
}

// generatedScenarioName names the scenario that synod own builds from its flags.
const generatedScenarioName = "my-program"

// prepareOwnScenario applies the flags of synod own, and returns the arguments for the wrapped
// command. The flags override the settings of a named file, or else define a generated scenario.
func (a *app) prepareOwnScenario(cmd *cobra.Command, o *ownFlags, args []string) ([]string, error) {
	if last := cmd.Flags().Lookup("last"); last != nil && last.Changed {
		return args, nil
	}
	if len(args) > 0 {
		isLegacy, err := a.inspectProgramScenario(args[0])
		if err != nil {
			return nil, err
		}
		settings := o.settings(cmd, true)
		if isLegacy && cmd.Name() == "check" { // the model checker cannot tell the requests of legacy clients apart
			settings = append(settings, newSetting("revision", ownRevision))
		}
		for _, s := range settings {
			a.with = append(a.with, s.Name+"="+s.Values[0])
		}
		a.goOn = a.goOn || !cmd.Flags().Changed("go-on") // the program may have changed since the recording
		return args, nil
	}
	s := &script.Script{Head: script.Head{
		Version: script.LanguageVersion, Title: "My program: " + a.sanitize(strings.Join(a.programCommand, " ")), Protocol: maelstrom.Name,
		Summary: "Your own programs, with the workload " + o.workload + ".",
	}}
	s.Head.Config.Settings = o.settings(cmd, false)
	menu := engine.Menu{Crashes: engine.Any, Drops: engine.Any, Dups: engine.Any, Cuts: engine.Any}
	calls := func(lines []string) (all []engine.Choice, err error) {
		for _, line := range lines {
			c, err := engine.ParseChoice("call " + line)
			if err != nil {
				return nil, err
			}
			if n, err := strconv.Atoi(string(c.From[1:])); err == nil && n <= o.clients {
				all = append(all, c)
			}
		}
		return all, nil
	}
	checkCalls, menuCalls := maelstrom.Calls(o.workload)
	if cmd.Flags().Changed("call") {
		checkCalls = nil // --call replaces the default calls
	}
	var err error
	if menu.Calls, err = calls(menuCalls); err != nil {
		return nil, err
	}
	s.Head.Config.Menu, s.Head.Check = menu, &engine.Menu{}
	if s.Head.Check.Calls, err = calls(checkCalls); err != nil {
		return nil, err
	}
	if slices.Contains([]string{"broadcast", "g-set", "g-counter", "pn-counter"}, o.workload) {
		s.Head.Check.Drops = 2
	}
	a.generated = &source{name: generatedScenarioName, text: []byte(s.Print())}
	return []string{generatedScenarioName}, nil
}

// checkReproducible replays a counterexample three times with fresh replies from the user's
// programs, and describes how often it violated p again. It returns "" if there are no programs or
// no counterexample.
func (a *app) checkReproducible(from *engine.World, run []engine.Choice, p *engine.Property) string {
	if a.programs == nil || p == nil || len(run) == 0 {
		return ""
	}
	const times = 3
	broke := 0
	for range times {
		a.programs.Anew(func() {
			if violatesOnReplay(from, run, p) {
				broke++
			}
		})
	}
	switch {
	case broke == times:
		return fmt.Sprintf("The violation recurred in all %d replays with fresh processes.", times)
	case a.programs.ctx.Err() != nil:
		return "The search was stopped before replays with fresh processes had confirmed the violation."
	}
	return fmt.Sprintf("The violation recurred in %d of %d replays with fresh processes, so the program is not deterministic. "+
		"synod does not control /dev/urandom, process IDs, files or races between threads.", broke, times)
}

// violatesOnReplay reports whether taking run from w violates p.
func violatesOnReplay(w *engine.World, run []engine.Choice, p *engine.Property) bool {
	for _, c := range run {
		next, step, err := w.Take(c)
		if err != nil {
			return false
		}
		w = next
		if step.Verdict(p, w).State == engine.Broken {
			return true
		}
	}
	return false
}

// inspectProgramScenario reports whether arg names a script from before the current revision. It
// returns a usage error if its nodes are not programs. It skips standard input, which can be read only
// once.
func (a *app) inspectProgramScenario(arg string) (isLegacy bool, err error) {
	if arg == "-" {
		return false, nil
	}
	src, err := a.readSource(arg)
	if err != nil {
		return false, err
	}
	s, err := script.Parse(src.name, src.text)
	switch {
	case err != nil:
		return false, nil // it is reported later
	case s.Head.Protocol == maelstrom.Name:
		return s.Head.Config.Int("revision") < ownRevision, nil
	}
	return false, usageErrorf("%s uses the built-in protocol %s; expected a recording of synod own, or no file", src.name, s.Head.Protocol)
}

// programCommandSuffix returns " -- COMMAND" for the user's programs, or "" if there are none.
func (a *app) programCommandSuffix() string {
	if len(a.programCommand) == 0 {
		return ""
	}
	words := []string{" --"}
	for _, w := range a.programCommand {
		words = append(words, shellword.Quote(w))
	}
	return strings.Join(words, " ")
}
