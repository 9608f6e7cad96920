// Package rolescreen is the screen on which the user is one node: its local view, the message at its door
// and the numbered decisions. After a decision it shows the whole cluster and plays the consequence.
package rolescreen

import (
	"context"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/feature/course/roleplay"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/screen"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
	"synod/ui/internal/widget/keymap"
)

const (
	msgDecideFirst = "Decide first: press the number of an option."
	msgSearching   = "The model checker is still searching."
)

// A step of the consequence moves for glideTime, and is shown for stepTime in all.
const (
	glideTime = 600 * time.Millisecond
	stepTime  = 1800 * time.Millisecond
)

// Host is what the screen needs of the shell.
type Host interface {
	screen.Host
	// FinishRun closes the recording of a run, and reports what could not be saved.
	FinishRun(r *runview.Run)
}

// Screen asks the decisions of a round.
type Screen struct {
	host  Host
	env   *runview.Env
	touch bool // the options are buttons, not lines of the screen
	back  keymap.Handler
	keys  keymap.Table
	round *roleplay.Round

	isOver     bool           // the closing card is shown
	sequel     string         // announces what follows the round, or is ""
	openSequel keymap.Handler // leaves the closing card

	run     *runview.Run // of the current decision
	network *network.Network
	isOpen  bool // the run has not been finished

	clock      runview.Clock
	shownFor   time.Duration // how long the step at the cursor has been on the screen
	isPlaying  bool
	isSwapped  bool // the user prefers the other picture
	stopSearch context.CancelFunc
}

var (
	_ screen.Screen    = (*Screen)(nil)
	_ screen.RunViewer = (*Screen)(nil)
	_ screen.Updater   = (*Screen)(nil)
	_ screen.Closer    = (*Screen)(nil)
	_ screen.Touchable = (*Screen)(nil)
)

// New returns the screen for a round. back returns to where the user came from.
func New(host Host, env *runview.Env, round *roleplay.Round, touch bool, back keymap.Handler) *Screen {
	s := &Screen{host: host, env: env, touch: touch, back: back, openSequel: back, round: round, stopSearch: func() {}}
	s.showDecision()
	return s
}

// DefaultKeys returns the key table for reference.
func DefaultKeys() keymap.Table { return new(Screen).bindings(3) }

// bindings returns the keys for a decision with optionCount options. Each binding has a menu group, the name of
// its action, its keys (separated by spaces), its title in the menu, and its handler.
func (s *Screen) bindings(optionCount int) keymap.Table {
	// The footer shows the lower slots first, and drops the higher ones in a narrow window.
	const (
		mainSlot    = 3
		backSlot    = 4
		pictureSlot = 5
		leaveSlot   = 9
	)
	isUndecided := func() bool { return !s.isDecided() }

	return keymap.Table{
		keymap.NewNumbered(keymap.Teach, "answer", optionCount, "Decide", s.decide).
			InFooterIf(mainSlot, isUndecided).WithFooterWord("decide"),
		keymap.New(keymap.Run, "on", "enter space right", "Skip ahead; the next decision", s.advance).Fixed().
			InFooterIf(mainSlot, s.isDecided).WithFooterText(s.describeAdvance),
		keymap.New(keymap.Run, "back", "left h", "Take the decision back", s.takeBack).
			InFooterIf(backSlot, s.canTakeBack).WithFooterWord("take back"),
		keymap.New(keymap.View, "grid", "F", "History, or the network", s.swapPicture).
			InFooterIf(pictureSlot, s.hasHistory).WithFooterText(s.describeSwap),

		keymap.New(keymap.More, "help", "? f1", "Menu", keymap.Global),
		keymap.New(keymap.More, "commands", "ctrl+p", "Search the menu…", keymap.Global),
		keymap.New(keymap.More, "suspend", "ctrl+z", "Suspend", keymap.Global),
		keymap.New(keymap.More, "leave", "q esc", "Leave", s.leave).InFooter(leaveSlot),
		keymap.New(keymap.More, "quit", "ctrl+c", "Quit at once", keymap.Global),
	}
}

// Keys returns the key table in force.
func (s *Screen) Keys() keymap.Table { return s.keys }

// Role returns the role that the user plays.
func (s *Screen) Role() *roleplay.Role { return s.round.Role }

// Run returns the run of the current decision.
func (s *Screen) Run() *runview.Run { return s.run }

func (s *Screen) isDecided() bool { return s.isOver || s.round.Current.Outcome != roleplay.Open }

// canTakeBack reports whether the student can undo their answer to the current question. That is possible from the
// moment they have decided on an answer until the whole round of questions is over.
func (s *Screen) canTakeBack() bool { return !s.isOver && s.isDecided() }

func (s *Screen) hasHistory() bool { return !s.isOver && s.round.Current.HasHistory() }

// isAtEnd reports whether the consequence has no further step.
func (s *Screen) isAtEnd() bool { return s.run.Timeline.Next() == nil }

func (s *Screen) showDecision() {
	d := s.round.Current
	s.run, s.network = runview.New(d.Run, s.round.Role.Name, s.env), network.New(d.States()...)
	s.isOpen, s.isSwapped = true, false
	s.keys = s.host.Bind(s.bindings(len(d.Options)))
	s.run.Refresh()
}

func (s *Screen) decide(number int) tea.Cmd {
	d, option := s.round.Current, number-1
	if s.isDecided() {
		return nil
	}
	record := func(session *session.Session) {
		session.Journal.Start(s.env.Program, s.run.Name, s.env.Recorder(s.run.Name))
	}
	if err := d.Decide(option, record); err != nil {
		return s.host.Notify(narrate.Clean(err.Error()))
	}
	s.isPlaying, s.shownFor = true, 0
	if d.Outcome != roleplay.Searching {
		return nil
	}
	var ctx context.Context
	ctx, s.stopSearch = context.WithCancel(context.Background())
	return screen.Background(s, d.Search(ctx, s.env.Yield))
}

// pause stops playing, with the current step at rest.
func (s *Screen) pause() {
	s.isPlaying, s.shownFor = false, stepTime
	s.clock.Stop()
}

// takeBack undoes the user's decision, so that they can choose again.
func (s *Screen) takeBack() tea.Cmd {
	if s.isOver {
		return nil
	}

	s.stopSearch()
	s.pause()
	s.round.Current.TakeBack()
	s.isSwapped = false
	return nil
}

// isUnfolding reports whether the verdict waits for the consequence to play.
func (s *Screen) isUnfolding() bool {
	d := s.round.Current
	return s.isDecided() && (!s.isAtEnd() || (s.isPlaying && d.Outcome == roleplay.Harmful))
}

// advance handles Enter. It skips to the end of a decision's consequence, and from there goes on to the next
// decision, the closing card, and what follows the round.
func (s *Screen) advance() tea.Cmd {
	switch {
	case s.isOver:
		return s.openSequel()
	case !s.isDecided():
		return s.host.Notify(msgDecideFirst)
	case s.round.Current.Outcome == roleplay.Searching: // the model checker is still looking for the consequence
		return s.host.Notify(msgSearching)
	case s.isUnfolding():
		s.pause()
		s.run.Seek(s.run.LastStep())
		return nil
	case s.round.IsLast():
		return s.showClosingCard()
	}
	if err := s.round.Next(); err != nil {
		return s.host.Notify(narrate.Clean(err.Error()))
	}
	s.finishDecision()
	s.showDecision()
	return nil
}

// describeAdvance returns the label of the Enter key, which says what comes next.
func (s *Screen) describeAdvance() string {
	switch {
	case s.isOver:
		return "continue"
	case s.isUnfolding() || s.round.Current.Outcome == roleplay.Searching:
		return "skip ahead"
	case s.round.IsLast():
		return "finish"
	case s.round.Current.OffersHarm():
		return "where it does harm"
	}
	return "next"
}

func (s *Screen) swapPicture() tea.Cmd {
	if !s.isDecided() {
		return s.host.Notify(msgDecideFirst)
	}
	s.isSwapped = !s.isSwapped && s.hasHistory()
	return nil
}

func (s *Screen) describeSwap() string {
	if s.showsHistory() {
		return "network"
	}
	return "history"
}

// Close cancels the search, and finishes the recording of the current decision.
func (s *Screen) Close() { s.finishDecision() }

// finishDecision stops the model checker and the playback of the decision on the screen, and finishes its recording.
func (s *Screen) finishDecision() {
	s.stopSearch()
	s.pause()

	if s.isOpen { // the run is finished only once
		s.isOpen = false

		// The exercise itself adds a note to the run if the student refuses a message. Marking it as saved avoids a
		// warning about unsaved edits.
		s.run.SavedEdits = s.run.Journal.Edits()
		s.host.FinishRun(s.run)
	}
}

// Update handles the model checker's result, and the clock ticks that animate the consequence of a decision.
func (s *Screen) Update(msg tea.Msg) (cmd tea.Cmd, handled bool) {
	if finding, ok := msg.(roleplay.Finding); ok {
		s.applyFinding(finding)
		return nil, true
	}

	elapsed, isTick := s.clock.Receive(msg)
	s.shownFor += elapsed
	if isTick && s.shownFor >= stepTime {
		s.playNextStep()
	}
	return nil, isTick
}

// applyFinding starts to play the consequence that the model checker has found. It ignores a result that arrives
// after the user has ended the round or taken the decision back.
func (s *Screen) applyFinding(finding roleplay.Finding) {
	if s.isOver {
		return
	}

	isCurrent := s.round.Current.Conclude(finding)
	if isCurrent {
		s.isPlaying = true
		s.host.SetStatus("")
	}
}

// playNextStep shows the next step of the consequence, or pauses at its end.
func (s *Screen) playNextStep() {
	if s.isAtEnd() {
		s.pause()
		return
	}
	s.run.Seek(s.run.Timeline.Cursor().Step + 1)
	s.shownFor = 0
}

// AfterUpdate schedules the next tick while the consequence plays.
func (s *Screen) AfterUpdate() tea.Cmd {
	switch {
	case !s.isPlaying:
		return nil
	case s.env.Motion && s.shownFor < glideTime:
		return s.clock.Schedule(runview.FrameInterval)
	}
	return s.clock.Schedule(max(stepTime-s.shownFor, runview.FrameInterval))
}
