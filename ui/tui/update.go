package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"synod/ui/internal/screen"
	"synod/ui/internal/screen/part/animation"
	"synod/ui/internal/screen/part/broadcast"
	"synod/ui/internal/session"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
	"synod/ui/internal/widget/prompt"
)

const (
	msgPasteOnRun   = "What you pasted was ignored. To run it as commands, press {say it} first."
	msgPasteOnList  = "What you pasted was ignored. To search for it, press {filter} first."
	msgSwitchLayout = "Your keyboard layout is %s. Switch to a Latin one for the shortcuts."
	msgPressAgain   = "Your keyboard layout is %s. Press the key again to use its shortcut."
	msgNotShared    = "Others cannot follow for now: %s. synod tries again with the next step."
)

// update handles one message and, if it may have changed anything, animates and publishes the result.
func (a *app) update(msg tea.Msg) tea.Cmd {
	switch msg := msg.(type) {
	case animation.TickMsg:
		return a.animator.Advance(msg)
	case broadcast.AudienceMsg:
		if msg.Problem != "" {
			a.lecture.SetProblem(msg.Problem)
			a.status = msg.Problem
		}
		a.upToDate = false
		if r := a.CurrentRun(); r != nil {
			r.View.Cache.Invalidate()
		}
		return a.lecture.WatchAudience()
	case tea.KeyPressMsg, tea.MouseClickMsg, tea.MouseWheelMsg, tea.PasteMsg:
		if a.runScreen.FinishStride() {
			a.Invalidate()
		}
		if s, ok := a.front.(screen.Preparer); ok && !a.upToDate {
			s.PrepareInput()
		}
		defer a.noteAction(a.readRunState())
	}
	var before animation.Snapshot
	if r := a.runScreen.Run(); r != nil && a.options.Motion {
		before = animation.TakeSnapshot(r)
	}
	cmd, handled := a.dispatchMessage(msg)
	if !handled {
		return nil
	}
	a.Invalidate()
	cmd = tea.Batch(cmd, a.afterUpdate())
	a.status = cmp.Or(a.takeStorageNews(), a.status)
	a.publishRun()
	a.noteCurrentRun()
	cmd = tea.Batch(cmd, a.checkGoalReachable())
	if a.HasDialog() {
		return cmd
	}
	return tea.Batch(cmd, a.animator.Start(before, a.runScreen.Run(), a.runScreen.ShowsNetwork() || a.runScreen.ShowsHistory()))
}

// afterUpdate gives the screen in front the results that wait for it, and lets it react to a change.
// It returns the screen's commands, such as its next tick.
func (a *app) afterUpdate() tea.Cmd {
	s, ok := a.front.(screen.Updater)
	if !ok {
		return nil
	}
	var cmds []tea.Cmd
	waiting := a.undelivered
	a.undelivered = nil
	for _, d := range waiting {
		if d.To != s {
			a.undelivered = append(a.undelivered, d)
			continue
		}
		cmd, _ := s.Update(d.Result)
		cmds = append(cmds, cmd)
	}
	return tea.Batch(append(cmds, s.AfterUpdate())...)
}

// dispatchMessage passes a message to its handler. It reports false if nothing needs to be redrawn.
func (a *app) dispatchMessage(msg tea.Msg) (cmd tea.Cmd, handled bool) {
	switch msg := msg.(type) {
	// What the terminal reports about itself.
	case tea.WindowSizeMsg:
		a.window, a.margin = tea.Position{X: msg.Width, Y: msg.Height}, tea.Position{}
		a.canvas.Resize(msg.Width, msg.Height)
		cmd = a.openFirstItem()
	case tea.BackgroundColorMsg:
		a.darkBackground, a.assumesLight = msg.IsDark(), false
		a.applyTheme()
	case tea.ColorProfileMsg:
		a.sixteenColors = msg.Profile == colorprofile.ANSI
		a.applyTheme()
	case tea.KeyboardEnhancementsMsg:
		a.offersBaseKeys = msg.SupportsKeyDisambiguation()

	// The user's input.
	case tea.KeyPressMsg:
		if isModifierKey(msg.Code) {
			return nil, false
		}
		cmd = a.handleKey(msg)
	case tea.PasteMsg:
		cmd = a.handlePaste(msg.Content)
	case tea.MouseMsg:
		return a.dispatchMouse(msg)

	// Work that was started earlier.
	case prompt.ContinueMsg:
		cmd = a.prompts.Continue(msg)
	case screen.Delivery:
		a.undelivered = append(a.undelivered, msg)
	case reachabilityMsg:
		msg.run.Lesson.StoreGoalSearch(msg.found)
	case Followed:
		if msg.Question != 0 {
			a.follower.ConfirmVote(msg.Question, msg.Counted)
		} else {
			a.follower.Receive(msg.Lines, msg.Lost)
		}
	case exportTick, exportIsLarge, exportDone:
		cmd = a.updateExport(msg)

	default:
		if s, ok := a.front.(screen.Updater); ok {
			return s.Update(msg)
		}
		return nil, false
	}
	return cmd, true
}

// dispatchMouse is dispatchMessage for the mouse, whose motion matters only during a drag.
func (a *app) dispatchMouse(msg tea.MouseMsg) (cmd tea.Cmd, handled bool) {
	at := msg.Mouse()
	at.X, at.Y = at.X-a.margin.X, at.Y-a.margin.Y
	switch msg.(type) {
	case tea.MouseClickMsg:
		return a.handleClick(at), true
	case tea.MouseWheelMsg:
		a.handleWheel(at)
		return nil, true
	case tea.MouseMotionMsg:
		if a.onDrag != nil {
			a.onDrag(at)
			return nil, true
		}
	case tea.MouseReleaseMsg:
		a.onDrag = nil
	}
	return nil, false
}

// isModifierKey reports whether a key only modifies others, as Shift does. Some terminals report such keys too.
func isModifierKey(code rune) bool {
	return (tea.KeyLeftShift <= code && code <= tea.KeyIsoLevel5Shift) || code == tea.KeyCapsLock
}

// handleKey passes a key to the prompt, the overlay or the screen, in that order of precedence.
func (a *app) handleKey(msg tea.KeyPressMsg) tea.Cmd {
	if r := a.CurrentRun(); r != nil {
		r.Journal.Retry() // any write that failed earlier
	}
	if a.isTooSmall() {
		a.overlay = nil // it is not visible
	}

	// An enter that was typed before the terminal became raw arrives as a line feed.
	if msg.String() == "ctrl+j" && a.overlay == nil && a.Keys().Lookup("ctrl+j") == nil {
		msg = tea.KeyPressMsg{Code: tea.KeyEnter}
	}

	if a.prompts.YieldsTo(msg.String()) {
		a.prompts.Close()
	}

	_, overlayTakesText := overlay.AsPaster(a.overlay)
	isTyping := overlayTakesText || a.prompts.IsOpen()
	if !isTyping {
		msg = a.Keys().Shortcut(msg)
	}

	switch key := msg.String(); {
	case a.swallowEnter(key):
		return nil
	case key == "ctrl+c":
		return tea.Interrupt
	case key == "ctrl+l" && a.Keys().Lookup(key) == nil: // unless the user has bound it
		return tea.ClearScreen
	case !a.HasDialog():
		return a.runKey(key)
	case key == "ctrl+z" && canSuspend:
		return tea.Suspend
	case a.prompts.IsOpen():
		return a.prompts.HandleKey(msg)
	}

	picker := a.overlay
	cmd := picker.HandleKey(a, msg)
	if slices.Contains(keymap.Digits, msg.String()) && a.overlay != picker && !a.prompts.IsOpen() {
		a.IgnoreEnter(keymap.ConfirmTime)
	}

	// Any key closes a page, but the text that follows this one must still go to a prompt.
	if key := msg.String(); !a.HasDialog() && a.findUsualAction(key) == "say it" {
		return tea.Batch(cmd, a.runKey(key))
	}
	return cmd
}

func (a *app) IgnoreEnter(d time.Duration) { a.ignoresEnterUntil = time.Now().Add(d) }

// swallowEnter reports whether a key is an enter to ignore. A held enter stays ignored until it is released.
func (a *app) swallowEnter(key string) bool {
	const maxRepeatInterval = 200 * time.Millisecond
	left := time.Until(a.ignoresEnterUntil)
	if key != "enter" || left <= 0 {
		a.ignoresEnterUntil = time.Time{}
		return false
	}
	a.IgnoreEnter(max(left, maxRepeatInterval))
	a.prompts.NoteIgnoredEnter()
	return true
}

// findUsualAction returns the action that a key has in a run, or "".
func (a *app) findUsualAction(key string) string {
	if b := a.defaultKeys[0].Lookup(key); b != nil {
		return b.Action
	}
	return ""
}

// usuallyTakesText reports whether the user is likely to type a line after a key. Outside the run screen, a letter is
// more likely a slip.
func (a *app) usuallyTakesText(key string) bool {
	switch a.findUsualAction(key) {
	case "say it", "find", "note":
		return true
	case "client", "mark", "record", "beside", "find world", "every run", "know", "words":
		return a.front == a.runScreen
	}
	return false
}

// runKey performs the action that a key has on the screen in front.
func (a *app) runKey(key string) tea.Cmd {
	if b := a.front.Keys().Lookup(key); b != nil && a.runScreen.IgnoresKey(b.Action) {
		return nil
	}

	hasDismissed := a.dismissClosing()
	b := a.front.Keys().Lookup(key)
	isClose := b != nil && b.Action == "close"

	a.isDismissingReply = isClose && a.showsStatus() && a.replying == a.front
	defer func() { a.isDismissingReply = false }()
	a.replying = a.front
	if isClose { // what it announces must not delay the next one
		a.replying = nil
	}

	if b != nil {
		a.status = ""
		if hasDismissed && (isClose || b.Action == "back") {
			return nil
		}
		return b.Run(key)
	}

	if script := keymap.NonLatinScript(key); script != "" {
		a.status = fmt.Sprintf(msgSwitchLayout, script)

		// Some terminals can report the Latin letter on the same key. Once that is requested, the key will work.
		if a.offersBaseKeys && !a.wantsBaseKeys {
			a.status = fmt.Sprintf(msgPressAgain, script)
			a.wantsBaseKeys = true
		}
		return nil
	}

	if a.usuallyTakesText(key) {
		return a.OpenPrompt(prompt.Refuse("The key " + key + " does nothing here."))
	}
	if s, ok := a.front.(screen.UnboundKeyHandler); ok {
		return s.HandleUnboundKey()
	}
	a.status = "The key " + key + " does nothing here; {help} opens the menu."
	return nil
}

// dismissClosing removes the closing of a replay, and reports whether there was one. It redraws the last step, on whose
// panes the keys depend.
func (a *app) dismissClosing() bool {
	if !a.runScreen.DismissClosing() {
		return false
	}
	a.Invalidate()
	a.Redraw()
	return true
}

// handlePaste passes pasted text to the prompt or the overlay. It is never treated as key presses.
func (a *app) handlePaste(content string) tea.Cmd {
	switch lines := prompt.SplitPaste(content); {
	case !a.HasDialog() && a.CurrentRun() == nil:
		a.status = msgPasteOnList
	case !a.HasDialog():
		a.status = msgPasteOnRun
	case len(lines) == 0:
	case a.prompts.IsOpen():
		return a.prompts.Paste(lines)
	default:
		if o, ok := overlay.AsPaster(a.overlay); ok {
			o.Paste("")
			if a.prompts.IsOpen() { // a form has handed over to its prompt
				return a.prompts.Paste(lines)
			}
			a.status = prompt.DescribeOverflow(o.Paste(strings.Join(lines, " ")))
		}
	}
	return nil
}

// handleClick passes a click to the prompt, the overlay or the screen, or presses the key that was clicked.
func (a *app) handleClick(at tea.Mouse) tea.Cmd {
	if a.animator.IsActive() { // finish it, so that the click targets are those of the current step
		a.Invalidate()
		a.Redraw()
	}
	a.onDrag = nil
	target := a.canvas.TargetAt(at.X, at.Y)
	button, _ := target.(keymap.Button)
	switch left := at.Button == tea.MouseLeft; {
	case !left && (a.HasDialog() || at.Button != tea.MouseRight), a.swallowEnter(string(button)):
		return nil
	case a.prompts.IsOpen():
		return a.prompts.Click(at.Y, target)
	case a.overlay != nil:
		return a.overlay.Click(a, target)
	case left && button != "":
		return a.runKey(string(button))
	case a.dismissClosing():
		return nil
	}
	if s, ok := a.front.(screen.Clicker); ok {
		return s.Click(at, target)
	}
	return nil
}

func (a *app) handleWheel(at tea.Mouse) {
	by := 0
	switch at.Button {
	case tea.MouseWheelUp:
		by = -1
	case tea.MouseWheelDown:
		by = 1
	}
	switch s, scrolls := a.front.(screen.Scroller); {
	case by == 0 || a.prompts.IsOpen():
	case a.overlay != nil:
		a.overlay.Scroll(by)
	case scrolls:
		s.Scroll(at, by)
	}
}

// publishRun sends the current run to the audience, if there is one.
func (a *app) publishRun() {
	if a.lecture != nil {
		defer a.ignoreTerminal()()
	}
	if err := a.lecture.Publish(a.CurrentRun(), a.runScreen); err != nil {
		a.status = fmt.Sprintf(msgNotShared, err)
	}
}

// reachabilityMsg is the result of the search that checkGoalReachable started for a run.
type reachabilityMsg struct {
	run   *session.Session
	found session.GoalSearchResult
}

// checkGoalReachable returns the background search for whether an exercise can still be solved, or nil.
func (a *app) checkGoalReachable() tea.Cmd {
	r := a.CurrentRun()
	if r == nil {
		return nil
	}
	search := r.Lesson.NewGoalSearch()
	if search == nil {
		return nil
	}
	return func() tea.Msg { return reachabilityMsg{r.Session, search()} }
}
