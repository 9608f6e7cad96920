package tui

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

	"synod/ui/internal/text/termenv"
	"synod/ui/internal/widget/terminal"
)

// ErrInterrupted is the error of Run after Ctrl+C or SIGINT.
var ErrInterrupted error = Ended{syscall.SIGINT}

// Run shows the program in the terminal until the user quits. It restores the terminal even after
// a panic or a signal. The error is the script's, the terminal's, an Ended or a *Left.
func Run(o Options) error {
	m, err := New(o)
	if o.Opened != nil {
		o.Opened()
	}
	if err != nil {
		return err
	}
	m.app.assumesLight, m.app.omitsPanels = termenv.HasLightBackground(), termenv.IsGNUScreen()
	m.app.applyTheme()
	adapter := newAdapter(m, &o)
	adapter.OnASCII = func() { m.app.setASCIILayout(true) }

	options := []tea.ProgramOption{tea.WithFPS(30)}
	if o.NoColor {
		options = append(options, tea.WithColorProfile(colorprofile.ASCII))
	} else if termenv.MayReduceColours() {
		options = append(options, tea.WithColorProfile(colorprofile.ANSI))
	}
	err = runInTerminal(adapter, options...)
	m.app.exports.stop()
	m.app.CloseScreens()
	m.app.lecture.Close()
	for i := 0; o.Warn != nil && i < len(m.app.unsavedEdits); i++ {
		o.Warn(m.app.unsavedEdits[i])
	}
	if o.Recorded != nil && m.app.lastRecording != "" {
		o.Recorded(m.app.lastRecording)
	}
	for _, line := range m.app.handOuts.closeLectures() {
		if o.Warn != nil {
			o.Warn(line)
		}
	}
	return wrapUnsaved(m.app.unsaved, err)
}

// newAdapter returns the model that adapts a screen to the terminal, as far as the options leave that open.
func newAdapter(s terminal.Screen, o *Options) *terminal.Adapter {
	adapter := &terminal.Adapter{Screen: s}
	if !term.IsTerminal(int(os.Stdout.Fd())) {
		return adapter
	}

	adapter.PaintsUnknownBackground = o.followsBackground() && !termenv.KeepsOwnBackground()
	if o.ChoosesSymbols {
		adapter.Symbols = terminal.SymbolsFromEnvironment()
	}
	if o.ChoosesSymbols && adapter.Symbols == terminal.Unicode {
		adapter.Terminal = os.Stdout
	}
	return adapter
}

// setASCIILayout makes the screens use only symbols that remain readable in ASCII, or all symbols again.
func (a *app) setASCIILayout(on bool) {
	a.env.ASCII, a.keyConfig.ASCII = on, on
	a.canvas.SetASCIIOperators(on)
	a.upToDate = false
	if r := a.CurrentRun(); r != nil {
		r.View.Cache.Invalidate()
	}
}

// ignoreTerminal makes the screens draw as they would in any terminal, until restore is called. Whatever leaves the
// screen, such as an export, is drawn that way.
func (a *app) ignoreTerminal() (restore func()) {
	if a.env.ASCII == a.options.ASCII {
		return func() {}
	}
	a.setASCIILayout(false)
	return func() { a.setASCIILayout(true) }
}

// runInTerminal runs a model until it quits, a signal arrives, or the terminal is gone. After a signal it returns
// an Ended error that names the signal. A lost terminal counts as SIGHUP.
func runInTerminal(m tea.Model, options ...tea.ProgramOption) error {
	stop := &shutdown{requested: make(chan struct{})}
	onHangUp := func() { stop.requestQuit(Ended{Signal: sighup}) }

	options = append(options, tea.WithoutSignalHandler()) // OnSignal replaces it
	if runtime.GOOS != "windows" && term.IsTerminal(int(os.Stdin.Fd())) {
		options = append(options, tea.WithInput(&watchedInput{File: os.Stdin, onEnd: onHangUp}))
	}
	program := tea.NewProgram(m, options...)
	stop.program = program

	removeHandler := OnSignal(stop.requestQuit)
	defer removeHandler()
	restoreTitle := saveWindowTitle()
	defer restoreTitle()
	var tabs terminal.Tabs
	tabs.Expand()
	defer tabs.Restore()

	err := runSuspendable(program, &tabs, stop.requested)
	switch cause := stop.cause.Load(); {
	case cause != nil:
		return *cause
	case errors.Is(err, tea.ErrInterrupted):
		return ErrInterrupted
	}
	return err
}

// shutdown ends a program from another goroutine, and remembers why.
type shutdown struct {
	program   *tea.Program
	cause     atomic.Pointer[Ended] // of the first request; nil until then
	requested chan struct{}         // closed at the first request
}

// requestQuit asks the program to quit. It may be called several times, and keeps the first cause.
func (s *shutdown) requestQuit(cause Ended) {
	isFirst := s.cause.CompareAndSwap(nil, &cause)
	if isFirst {
		close(s.requested)
	}

	// The caller may be the program's input reader. Quit waits for the program, which may be waiting for that
	// reader, so a direct call could deadlock.
	go s.program.Quit()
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
	onEnd  func()
	pastes pasteGuard
}

func (in *watchedInput) Read(p []byte) (int, error) {
	n, err := in.pastes.read(in.File, p)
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
