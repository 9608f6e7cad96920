package ui

import (
	"errors"
	"os"
	"os/signal"
	"runtime"
	"sync/atomic"
	"syscall"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"
	"golang.org/x/term"
)

// ErrInterrupted is the error of Run after Ctrl+C or SIGINT.
var ErrInterrupted error = Ended{syscall.SIGINT}

// Run shows the program in the terminal until the user quits. It restores the terminal even after
// a panic or a signal. The error is the script's, the terminal's, an Ended or a *Left.
func Run(o Options) error {
	m, err := New(o)
	if err != nil {
		return err
	}
	options := []tea.ProgramOption{tea.WithFPS(30)}
	if o.NoColor {
		options = append(options, tea.WithColorProfile(colorprofile.ASCII))
	}
	err = runInTerminal(m, options...)
	m.app.exports.stop()
	m.app.CloseScreens()
	m.app.lecture.Close()
	for i := 0; o.Warn != nil && i < len(m.app.unsavedEdits); i++ {
		o.Warn(m.app.unsavedEdits[i])
	}
	if o.Recorded != nil && m.app.lastRecording != "" {
		o.Recorded(m.app.lastRecording)
	}
	return wrapUnsaved(m.app.unsaved, err)
}

// runInTerminal runs a model until it quits, a signal arrives, or the terminal is gone. The error
// is an Ended or the terminal's.
func runInTerminal(m tea.Model, options ...tea.ProgramOption) error {
	var p *tea.Program
	var ended atomic.Pointer[Ended]
	ending := make(chan struct{})
	end := func(by Ended) {
		if ended.CompareAndSwap(nil, &by) {
			close(ending)
		}
		go p.Quit() // Quit waits for the program, which may be waiting for the input that calls this
	}

	options = append(options, tea.WithoutSignalHandler())
	if runtime.GOOS != "windows" && term.IsTerminal(int(os.Stdin.Fd())) {
		options = append(options, tea.WithInput(watchedInput{os.Stdin, func() { end(Ended{sighup}) }}))
	}

	p = tea.NewProgram(m, options...)
	defer OnSignal(end)()
	defer saveWindowTitle()()

	err := runSuspendable(p, ending)
	switch by := ended.Load(); {
	case by != nil:
		return *by
	case errors.Is(err, tea.ErrInterrupted):
		return ErrInterrupted
	}
	return err
}

// saveWindowTitle makes the terminal remember its title, and returns the function that restores it.
func saveWindowTitle() (restore func()) {
	if !term.IsTerminal(int(os.Stdout.Fd())) {
		return func() {}
	}
	const push, pop = "\x1b[22;0t", "\x1b[23;0t" // XTWINOPS; a terminal without them ignores both
	os.Stdout.WriteString(push)
	return func() { os.Stdout.WriteString(pop) }
}

// watchedInput is a terminal's input that reports when it fails or ends. Under nohup or in a
// container, no signal does.
type watchedInput struct {
	*os.File
	onEnd func()
}

func (in watchedInput) Read(p []byte) (int, error) {
	n, err := in.File.Read(p)
	if err != nil {
		in.onEnd()
	}
	return n, err
}

// Ended is the error for a program that was stopped by a signal, or by the key that stands for one.
type Ended struct{ Signal syscall.Signal }

const sighup = syscall.Signal(1) // package syscall does not name it on every system

// Error describes the signal, in words that can follow "stopped by".
func (e Ended) Error() string {
	switch e.Signal {
	case syscall.SIGINT:
		return "an interrupt"
	case syscall.SIGTERM:
		return "a termination request"
	case sighup:
		return "a terminal hangup"
	}
	return "the signal " + e.Signal.String()
}

// Status returns the conventional exit status for the signal: 128 plus its number.
func (e Ended) Status() int { return 128 + int(e.Signal) }

// OnSignal calls do, once, instead of letting SIGINT, SIGTERM, SIGHUP or SIGQUIT end the program.
// Ignored signals stay ignored, as under nohup. Calling stop removes the handler.
func OnSignal(do func(Ended)) (stop func()) {
	signals := make(chan os.Signal, 1)
	for _, s := range []os.Signal{os.Interrupt, syscall.SIGTERM, sighup, syscall.SIGQUIT} {
		if !signal.Ignored(s) {
			signal.Notify(signals, s)
		}
	}
	go func() {
		if s, ok := <-signals; ok {
			do(Ended{s.(syscall.Signal)})
		}
	}()
	return func() {
		signal.Stop(signals)
		close(signals)
	}
}
