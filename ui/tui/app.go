package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen"
	"synod/ui/internal/screen/lesson"
	"synod/ui/internal/screen/part/animation"
	"synod/ui/internal/screen/part/broadcast"
	"synod/ui/internal/screen/part/follower"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/screen/practicescreen"
	"synod/ui/internal/screen/runscreen"
	"synod/ui/internal/screen/scenariolist"
	"synod/ui/internal/session/document"
	"synod/ui/internal/storage/userdata"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/layout"
	"synod/ui/internal/widget/overlay"
	"synod/ui/internal/widget/prompt"
)

// app is the shell behind Model. It is a type of its own so that the methods that screens call,
// through their Host interfaces, are not part of this package's API. Those interfaces document them.
type app struct {
	options     Options
	env         runview.Env
	keyConfig   keymap.Config
	defaultKeys []keymap.Table // for naming a key that the screen in front lacks

	front     screen.Screen
	runScreen *runscreen.Screen
	course    *lesson.Course
	lesson    *lesson.Screen         // the open lesson, in front or behind the run screen; else nil
	practice  *practicescreen.Screen // in front, or behind a witness on the run screen; else nil

	undelivered []screen.Delivery // results that wait for their screen to come to the front

	unpark    func() // brings back the run that waits behind the start screen; nil if there is none
	listPlace scenariolist.Place
	// showOrigin shows the list or the start screen that the user last left, and selects the named scenario in a
	// list. It is nil until the user has left one.
	showOrigin func(name string) tea.Cmd

	overlay overlay.Overlay // nil if none is open
	prompts *prompt.Editor
	status  string

	replying          screen.Screen // that took the last key, so that a status on it is a reply, such as a refusal
	isDismissingReply bool          // the key at hand has removed such a reply, and so does not leave the run

	ignoresEnterUntil time.Time // see IgnoreEnter

	onDrag func(at tea.Mouse) // nil unless the mouse is dragging something

	window, margin tea.Position // the size of the terminal, and the blank cells to the left of the canvas and above it

	canvas   *canvas.Canvas
	frame    string     // the canvas encoded for a terminal
	upToDate bool       // the frame shows the current state
	bar      layout.Bar // where the last frame had its status bar
	cursor   *tea.Position
	animator *animation.Animator

	darkBackground, sixteenColors, highContrast, mouseOff bool

	omitsPanels  bool // the terminal would paint them in patches
	assumesLight bool // the environment names a light background, and the terminal has not reported its own

	panel *canvas.Canvas // where the current frame has one, or nil

	// Reporting base keys changes how a terminal sends all text, so they are requested only once the
	// user has pressed a non-Latin letter.
	offersBaseKeys, wantsBaseKeys bool

	lecture  *broadcast.Lecture // nil unless others follow this screen
	follower *follower.Follower // nil unless this screen follows a lecture

	exports  exportGroup
	handOuts handOuts

	lastRecording   string    // the path of the last recording that was finished
	editNews        string    // where the unsaved edits of the last run are, until the user is told
	unsavedEdits    []string  // such messages, to be repeated on exit
	unsaved         []*Unkept // finished runs that are not completely in their recordings
	unsavedReported int       // how many of those the user has been told of

	draftedFiles map[string]document.Document // by the message in unsavedEdits about their drafts
}

// newApp returns the shell with no screen in front.
func newApp(o Options, protocols script.Registry) *app {
	a := &app{options: o, canvas: canvas.New(0, 0, o.chooseTheme(true), o.ASCII), darkBackground: true, mouseOff: o.NoMouse}
	a.draftedFiles = map[string]document.Document{}

	var shell Shell
	if o.inBrowser() {
		shell = *o.Shell
	}
	a.env = runview.Env{Protocols: protocols, Program: o.Program, NoRecord: o.NoRecord, Yield: shell.Rest,
		Motion: o.Motion, BoxLinks: o.BoxLinks, ASCII: o.ASCII}
	a.keyConfig = keymap.Config{Overrides: o.Keys, Globals: a.globalActions(), ASCII: o.ASCII,
		Browser: o.inBrowser(), CanSuspend: canSuspend}
	a.defaultKeys = []keymap.Table{a.Bind(runscreen.DefaultKeys()), a.Bind(scenariolist.DefaultKeys())}
	a.prompts, a.animator = prompt.NewEditor(a), animation.New(a)
	if o.Lecture != nil {
		a.lecture = broadcast.New(broadcast.Config(*o.Lecture))
	}
	if o.Follows {
		a.follower = follower.New(a, shell.Answer)
	}
	a.course = lesson.NewCourse(a, &a.env, o.hasTouch())

	list := catalog.Playlist{Scenes: toCatalog(o.Playlist), Index: o.Scene}
	if o.Shown != nil {
		list.Source = o.Shown.Source()
	}
	a.runScreen = runscreen.New(a, runscreen.Config{
		Env: &a.env, Layout: layout.ParseMode(o.Layout),
		Playlist: list,
		Speed:    o.Speed, NoHold: o.NoHold, ASCII: o.ASCII,
		Browser: o.inBrowser(), Lecture: a.lecture, Follower: a.follower,
	})
	return a
}

func (a *app) Size() (w, h int)       { return a.canvas.Size() }
func (a *app) Canvas() *canvas.Canvas { return a.canvas }
func (a *app) Status() string         { return a.status }
func (a *app) SetStatus(text string)  { a.status = text }

func (a *app) Notify(text string) tea.Cmd {
	if s, ok := a.front.(screen.Pauser); ok {
		s.Pause()
	}
	a.status = text
	return nil
}

func (a *app) OpenOverlay(o overlay.Overlay) tea.Cmd {
	a.overlay = o
	return nil
}

func (a *app) CloseOverlay() tea.Cmd {
	a.overlay = nil
	return nil
}

func (a *app) OpenPrompt(p prompt.Prompt) tea.Cmd {
	a.prompts.Open(p)
	return nil
}

func (a *app) HasDialog() bool                  { return a.overlay != nil || a.prompts.IsOpen() }
func (a *app) IsOverlay(o overlay.Overlay) bool { return a.overlay == o }

func (a *app) closeDialogs() {
	a.overlay = nil
	a.prompts.Close()
}

func (a *app) StartDrag(onMove func(at tea.Mouse)) { a.onDrag = onMove }

// CurrentRun returns the run that the screen in front shows, or nil.
func (a *app) CurrentRun() *runview.Run {
	if s, ok := a.front.(screen.RunViewer); ok {
		return s.Run()
	}
	return nil
}

func (a *app) RunScreenRun() *runview.Run           { return a.runScreen.Run() }
func (a *app) ShowPairing(p *runview.Pairing)       { a.runScreen.ShowPairing(p) }
func (a *app) DiagramOptions() pane.SequenceOptions { return a.runScreen.DiagramOptions() }

func (a *app) SaveFile(name, text string) error {
	if a.options.inBrowser() {
		return a.options.Shell.Save(name, text)
	}
	return userdata.WriteNew(userdata.Typed(name), text)
}
