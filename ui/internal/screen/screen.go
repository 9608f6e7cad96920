package screen

import (
	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/layout"
	"synod/ui/internal/widget/overlay"
	"synod/ui/internal/widget/prompt"
)

// ErrPanic is the error of a program that has panicked, and has printed the stack.
var ErrPanic = tea.ErrProgramPanic

// Screen fills the window and receives the keys.
type Screen interface {
	// Keys returns the key table in force. It is called for every key and frame, so it should
	// return a table that the screen has bound once with Host.Bind.
	Keys() keymap.Table
	// Draw draws the whole window, which is at least MinSize.
	Draw(c *canvas.Canvas)
	// MinSize returns the smallest window that the screen can draw in.
	MinSize() (w, h int)
	// ScreenReaderText returns the content of the screen, and its selection, as plain text.
	ScreenReaderText() (text []string, selected string)
}

// RunViewer is a Screen that shows a run. The shell titles the window after that run, shares it
// with a lecture, links to it and reports problems with its recording.
type RunViewer interface {
	Run() *runview.Run
}

// Preparer is a Screen that decides what it shows before it draws.
type Preparer interface {
	// PrepareFrame is called before each Draw.
	PrepareFrame()
	// PrepareInput is called before a key or a click that arrives while the last frame is out of date.
	PrepareInput()
}

// Updater is a Screen that starts commands or has work to do after each event.
type Updater interface {
	// Update handles a message that the shell does not know, such as a tick or a search result.
	Update(msg tea.Msg) (cmd tea.Cmd, handled bool)
	// AfterUpdate is called after every event that was handled, before the next frame. It may
	// return the command for the screen's next tick.
	AfterUpdate() tea.Cmd
}

// Delivery is the result of background work, addressed to the screen that started it. The shell
// keeps it until that screen is in front.
type Delivery struct {
	To     Updater
	Result tea.Msg
}

// Background returns the command that runs work and delivers its result to s.
func Background[T any](s Updater, work func() T) tea.Cmd {
	return func() tea.Msg { return Delivery{s, work()} }
}

// Clicker is a Screen that handles mouse clicks. The shell handles those on a keymap.Button.
type Clicker interface {
	Click(at tea.Mouse, target canvas.Target) tea.Cmd
}

// Touchable is a Screen that offers its actions as buttons where there is no keyboard. It fits into
// few columns, so that its letters are large on a phone.
type Touchable interface {
	Buttons() []Button
}

// Button is an action for a touch screen. It mirrors screen.Button.
type Button struct {
	Key  string
	Text string
	Line bool
}

// Scroller is a Screen that handles the mouse wheel; by is -1 for up and 1 for down.
type Scroller interface {
	Scroll(at tea.Mouse, by int)
}

// Pauser is a Screen that advances by itself. The shell pauses it before it shows a notification.
type Pauser interface {
	Pause()
}

// Closer is a Screen that has something to finish, such as a recording, when it is left or the
// program ends. Close may be called more than once.
type Closer interface {
	Close()
}

// Explainer is a Screen that explains itself when "?" is pressed in the menu.
type Explainer interface {
	Explain() tea.Cmd
}

// Summarizer is a Screen whose menu has sections, or marks the actions that are not possible now.
type Summarizer interface {
	MenuState() overlay.MenuState
}

// UnboundKeyHandler is a Screen that responds in its own way to keys that are not in its table.
type UnboundKeyHandler interface {
	HandleUnboundKey() tea.Cmd
}

// Host is what the shell offers every screen. A screen that needs more declares an interface of
// its own that embeds Host. Methods that return a tea.Cmd do so that a key handler can end with them.
type Host interface {
	// Size returns the size of the window in cells.
	Size() (w, h int)
	// Canvas returns the last frame, with its click targets.
	Canvas() *canvas.Canvas

	// Bind applies the user's settings to a default key table and resolves its global actions.
	Bind(table keymap.Table) keymap.Table
	// KeyFor returns the label of an action's key, or "" if there is no such action.
	KeyFor(action string) string
	// Expand replaces each {action} in text with its key.
	Expand(text string) string

	// Status returns the message in the status bar. Each bound key clears it.
	Status() string
	// SetStatus sets that message, which may contain {action} placeholders.
	SetStatus(text string)
	// Notify is SetStatus that also pauses the screen.
	Notify(text string) tea.Cmd
	// DrawStatusBar draws the prompt or the message, and the keys. A screen calls it last in Draw.
	DrawStatusBar(c *canvas.Canvas, bar layout.Bar)
	// DrawPanel is emphasis.DrawPanel, unless the terminal cannot paint one.
	DrawPanel(c *canvas.Canvas)

	OpenOverlay(o overlay.Overlay) tea.Cmd
	OpenPrompt(p prompt.Prompt) tea.Cmd

	// CloseScreens finishes the open lesson and the screen in front. Another must be shown next.
	CloseScreens()
	// ShowList closes the screens and shows the scenario list with the named item selected.
	ShowList(name string) tea.Cmd
	// Leave returns to the list or the start screen, whichever the user came from, or else quits.
	Leave(name string) tea.Cmd
	// GoBack is like Leave, but never ends the program or a live lecture. It reports whether it has left the screen.
	GoBack(name string) (cmd tea.Cmd, ok bool)
}
