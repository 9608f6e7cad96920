package cli

import (
	"cmp"
	"io"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
	"synod/ui"
	"synod/ui/internal/playback/playbook"
	"synod/ui/internal/playback/sim"
	"synod/ui/run"
)

// defaultProtocol is what synod play runs without an argument.
const defaultProtocol = "paxos"

// playFlags holds the options of a cluster that runs by itself.
type playFlags struct {
	seed      uint64 // 0 picks one at random
	latency   time.Duration
	loss      float64 // in percent
	noClients bool
}

func (a *app) playCommand() *cobra.Command {
	var flags playFlags
	cmd := newCommand("play [PROTOCOL|NAME|FILE@STEP] [--with WHAT] [--seed N] [--speed X] [--latency D] [--loss PERCENT] [--no-clients] [--plain]", cobra.MaximumNArgs(1), func(args []string) error {
		if err := cmp.Or(checkSpeed(a.screen.speed), flags.validate()); err != nil {
			return err
		}
		a.applyParameterFlags()
		return a.playCluster(append(args, defaultProtocol)[0], flags)
	})
	f := cmd.Flags()
	f.Uint64Var(&flags.seed, "seed", 0, "random seed for latencies, timeouts and requests; by default a new one")
	f.Float64Var(&a.screen.speed, "speed", 1, "simulated seconds per second")
	f.DurationVar(&flags.latency, "latency", sim.DefaultLatency, "message latency, in simulated time")
	f.Float64Var(&flags.loss, "loss", 0, "the percentage of messages that are lost")
	f.BoolVar(&flags.noClients, "no-clients", false, "clients send only the requests that you make")
	a.addPlainFlag(cmd)
	a.addWithFlag(cmd)
	a.addLabelsFlag(cmd)
	a.addScreenFlags(cmd)
	return cmd
}

// applyParameterFlags adds the protocol's parameters that were given as flags to --with.
func (a *app) applyParameterFlags() {
	for _, p := range a.parameters {
		if p.given {
			a.with = append(a.with, p.Name+"="+p.text)
		}
	}
}

func (f playFlags) validate() error {
	if f.latency < sim.MinLatency || f.latency > sim.MaxLatency {
		return usageErrorf("--latency %s is out of range; expected %s to %s", f.latency, sim.MinLatency, sim.MaxLatency)
	}
	if !(f.loss >= 0 && f.loss <= 100) {
		return usageErrorf("--loss %g is out of range; expected a percentage from 0 to 100", f.loss)
	}
	return nil
}

// playableProtocols returns the names of the protocols that need no external program, and of the real systems.
func playableProtocols() (names []string) {
	for _, p := range presets.Protocols() {
		if !p.Outside {
			names = append(names, p.Name)
		}
	}
	for _, system := range playbook.Systems() {
		names = append(names, system.Name)
	}
	return names
}

// clusterProtocol returns the protocol that arg names, itself or through a real system such as etcd, or nil. A
// scenario or a file has priority over a system.
func clusterProtocol(arg string) *engine.Protocol {
	if p := presets.Protocols().Find(arg); p != nil {
		return p
	}
	if system := playbook.FindSystem(arg); system != nil && !namesScript(arg) && !isRegularFile(arg+scriptExt) {
		return presets.Protocols().Find(system.Protocol)
	}
	return nil
}

// namesOnlyProtocol reports whether arg is the name of a protocol, and of no scenario or file.
func namesOnlyProtocol(arg string) bool {
	return presets.Protocols().Find(arg) != nil && !namesScript(arg)
}

// namesScript reports whether arg is a scenario or a regular file.
func namesScript(arg string) bool {
	_, isPreset := presets.Find(arg)
	info, err := os.Stat(arg)
	return isPreset || isLink(arg) || (err == nil && !info.IsDir())
}

// playCluster runs a protocol's cluster, or lets a scenario or a recording run on. Without a screen
// it reads commands line by line.
func (a *app) playCluster(arg string, flags playFlags) error {
	s, name, err := a.loadCluster(arg)
	if err != nil {
		return err
	}
	if flags.loss > 0 && s.Head.Config.Network == engine.Fifo {
		return usageErrorf("--loss does not apply here, because FIFO links do not lose individual messages; remove it")
	}
	a.screen.play = &ui.Simulation{Seed: cmp.Or(flags.seed, ui.RandomSeed()), Latency: flags.latency, Loss: flags.loss / 100, Clients: !flags.noClients}
	if flags.seed == 0 {
		a.screen.play.AvoidSplitVote(s, presets.Protocols())
	}
	a.screen.plain = a.screen.plain || !a.hasScreen()
	if a.screen.plain && clusterProtocol(arg) != nil {
		s.Head.Config.Names = nil // programs know the nodes by their IDs; a terminal gets the names from usePlayNames
	}
	if !a.screen.plain || isTerminal(a.in) || clusterProtocol(arg) == nil {
		return a.presentScript(s, name)
	}

	input := &watchedReader{Reader: a.in}
	a.in = input
	err = a.presentScript(s, name)
	if err == nil && !input.hasData.Load() {
		a.warnf("there were no commands on standard input; %s", suggestSampleRun(arg))
	}
	return err
}

// suggestSampleRun returns the advice for a user who has started a cluster without a terminal.
func suggestSampleRun(protocol string) string {
	return "to print a complete run without a terminal, write synod run " + protocol
}

// warningWriter is the standard output of plain mode, with a way to warn on standard error.
type warningWriter struct {
	io.Writer
	a *app
}

// Warn prints a message to standard error.
func (w warningWriter) Warn(message string) { w.a.warnf("%s", message) }

// watchedReader notes whether any input has arrived.
type watchedReader struct {
	io.Reader
	hasData atomic.Bool
}

func (r *watchedReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if n > 0 {
		r.hasData.Store(true)
	}
	return n, err
}

// loadCluster returns the script that a cluster starts from. A protocol's name has priority over a
// scenario's.
func (a *app) loadCluster(arg string) (*script.Script, string, error) {
	p := clusterProtocol(arg)
	if p == nil {
		source := a.splitStartPoint(arg)
		if !namesScript(source) {
			return nil, "", usageErrorf("there is no protocol, scenario or file '%s'; expected %s", source, engine.Nearest(source, playableProtocols()))
		}
		s, name, err := a.loadLabelled(source)
		if err == nil {
			s, _, err = a.applyWith(s)
		}
		return s, name, err
	}
	if p.Outside {
		return nil, "", usageErrorf("%s runs your own programs; start them with synod own -- PROGRAM", p.Name)
	}
	words := strings.Join(a.with, " ")
	session, err := run.Play(arg, words, 0, presets.Protocols())
	if err != nil {
		return nil, "", usageErrorf("--with '%s': %w", words, err)
	}
	return session.Script, arg, a.applyLabels(session.Script)
}
