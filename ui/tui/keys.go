package tui

import (
	"runtime"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/feature/search"
	"synod/ui/internal/narrate"
	"synod/ui/internal/screen"
	"synod/ui/internal/screen/lesson"
	"synod/ui/internal/screen/practicescreen"
	"synod/ui/internal/screen/rolescreen"
	"synod/ui/internal/screen/runscreen"
	"synod/ui/internal/screen/scenariolist"
	"synod/ui/internal/screen/startscreen"
	"synod/ui/internal/widget/glossary"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
)

const (
	msgMouseOn  = "The mouse works in synod again."
	msgMouseOff = "The mouse now selects text in the terminal; {mouse} gives it back to synod."
	msgNotLive  = "Nobody follows this screen: synod open NAME --live lets others follow it in a browser."
)

// keySections returns the default keys of every screen, for the manual and for checking the
// settings. A mode that only redefines keys of the run screen needs no section.
func keySections() []keymap.Section {
	return []keymap.Section{
		{Title: "IN A RUN", Table: runscreen.DefaultKeys()},
		{Title: "IN THE EDITOR OF A RUN", Table: runscreen.DefaultEditorKeys(), Fixed: true},
		{Title: "IN A LESSON", Table: lesson.DefaultKeys(), Fixed: true},
		{Title: "IN THE LIST OF SCENARIOS", Table: scenariolist.DefaultKeys()},
		{Title: "IN PRACTICE", Table: practicescreen.DefaultKeys(), Fixed: true},
		{Title: "AS A NODE", Table: rolescreen.DefaultKeys(), Fixed: true},
		{Title: "ON THE START SCREEN", Table: startscreen.DefaultKeys(), Fixed: true},
		{Title: "WITH A CLICKER, IN THE PRESENTER LAYOUT", Table: runscreen.DefaultClickerKeys()},
	}
}

// globalActions returns the actions that any screen can bind with keymap.Global.
func (a *app) globalActions() map[string]keymap.Handler {
	return map[string]keymap.Handler{
		"begin":    a.returnToLessonOrStart,
		"commands": keymap.With(a.SearchMenu, ""),
		"copy":     a.promptCopy,
		"export":   a.showExportMenu,
		"help":     a.showMenu,
		"live":     a.showInvitation,
		"mouse":    a.toggleMouse,
		"quit":     func() tea.Cmd { return tea.Interrupt },
		"review":   func() tea.Cmd { return a.course.ReviewAll() },
		"suspend":  func() tea.Cmd { return tea.Suspend },
		"words":    keymap.With(a.showGlossary, ""),
	}
}

// CheckKeys returns an error if the action does not exist or one of its keys is not a key name.
func CheckKeys(k keymap.Overrides, action string) error { return k.Check(action, keySections()) }

// FindKeyConflict returns an error, and the action in k that causes it, if a key would do two things on one screen.
func FindKeyConflict(k keymap.Overrides) (action string, err error) {
	return k.Conflict(keySections())
}

// KeyTable returns the plain-text reference of all default keys and the names of their actions.
func KeyTable() string { return keymap.Reference(keySections()) }

// MarkTable returns the plain-text reference of the panes and the marks in them.
func MarkTable() string { return runscreen.MarkReference() }

// SearchTable returns what the menu of a run finds for a query. A row has what to type or press, and what that does.
func SearchTable(query string) (rows [][]string) {
	for _, r := range search.Find(runscreen.DefaultKeys().Commands(), query) {
		switch name := strings.TrimSuffix(r.Name, "…"); {
		case r.Action == "":
			rows = append(rows, []string{name, r.Help})
		case r.Key == keymap.NoKey:
			rows = append(rows, []string{"in a run, in the menu", name + ": " + r.Help})
		default:
			rows = append(rows, []string{"in a run, press " + keymap.Label(r.Key), name + ": " + r.Help})
		}
	}
	return rows
}

// canSuspend is false on systems without job control.
var canSuspend = runtime.GOOS != "windows" && runtime.GOOS != "js"

func (a *app) Bind(table keymap.Table) keymap.Table { return a.keyConfig.Apply(table) }
func (a *app) Keys() keymap.Table                   { return a.front.Keys() }
func (a *app) Legible(label string) string          { return a.keyConfig.Legible(label) }
func (a *app) Expand(text string) string            { return keymap.Expand(text, a.KeyFor) }
func (a *app) RunGlobal(action string) tea.Cmd      { return a.keyConfig.Globals[action]() }

func (a *app) KeyFor(action string) string {
	label := a.front.Keys().LabelFor(action)
	for i := 0; label == "" && i < len(a.defaultKeys); i++ {
		label = a.defaultKeys[i].LabelFor(action)
	}
	return a.Legible(label)
}

// findMenuRows returns the rows of the menu for a query.
func (a *app) findMenuRows(actions []keymap.Command, query string) (rows []keymap.Command) {
	for _, r := range search.Find(actions, query) {
		switch e := r.Entry; {
		case e != nil && e.Kind == catalog.ChallengeEntry:
			r.Name, r.Run = "Try: "+e.Title, func() tea.Cmd { return a.TryChallenge(e.Name, e.Challenge) }
		case e != nil && e.Kind == catalog.PracticeEntry:
			r.Name, r.Run = e.Title, keymap.With(a.OpenPractice, strings.TrimPrefix(e.Name, "practice "))
		case e != nil && e.Kind == catalog.LessonEntry:
			r.Name, r.Run = "Lesson "+e.Name+": "+e.Title, keymap.With(a.OpenLesson, e.Name)
		case e != nil:
			r.Name, r.Run = "Open "+e.Name, keymap.With(a.openPreset, e.Name)
		case r.Action == "":
			r.Run = keymap.With(a.Notify, "In a shell, type "+r.Name+". "+r.Help)
		}
		rows = append(rows, r.Command)
	}
	return rows
}

// newMenu returns the main menu of the screen in front.
func (a *app) newMenu() *overlay.MainMenu {
	var state overlay.MenuState
	if s, ok := a.front.(screen.Summarizer); ok {
		state = s.MenuState()
	}
	actions := a.front.Keys().Commands()
	help := slices.IndexFunc(actions, func(c keymap.Command) bool { return c.Action == "help" })
	if _, ok := a.front.(screen.Explainer); ok {
		actions[help].Name = "Explain the symbols"
	} else {
		actions = slices.Delete(actions, help, help+1)
	}

	var menu *overlay.MainMenu
	if i := slices.IndexFunc(actions, func(c keymap.Command) bool { return c.Action == "words" }); i >= 0 {
		actions[i].Run = func() tea.Cmd { return a.showGlossary(menu.DefinedTerm()) }
	}

	var protocol *engine.Protocol
	if r := a.CurrentRun(); r != nil {
		protocol = r.View.World.System().Protocol()
	}
	menu = overlay.NewMainMenu(actions, a.findMenuRows, state, protocol)
	return menu
}

func (a *app) showMenu() tea.Cmd {
	if runtime.GOOS != "js" { // a browser has one thread, so the menu itself would have to wait
		search.Prepare()
	}
	return a.OpenOverlay(a.newMenu())
}

func (a *app) SearchMenu(query string) tea.Cmd {
	menu := a.newMenu()
	menu.Paste(query)
	return a.OpenOverlay(menu)
}

// showGlossary opens the terms of the current run, or all terms if there is none, and searches them for query.
func (a *app) showGlossary(query string) tea.Cmd {
	var meanings []narrate.Meaning
	if r := a.CurrentRun(); r != nil {
		meanings = glossary.ForSystem(r.View.World.System())
	} else {
		meanings = glossary.All()
	}

	browser := glossary.NewOverlay(meanings)
	if query != "" {
		browser.Paste(query)
	}
	return a.OpenOverlay(browser)
}

func (a *app) ExplainScreen() tea.Cmd {
	if s, ok := a.front.(screen.Explainer); ok {
		return s.Explain()
	}
	return nil
}

func (a *app) showInvitation() tea.Cmd {
	invitation := a.lecture.Invitation(a.env.ASCII)
	if invitation == nil {
		return a.Notify(msgNotLive)
	}
	a.status = ""
	return a.OpenOverlay(invitation)
}

// toggleMouse leaves the mouse to the terminal, for selecting text, or takes it back.
func (a *app) toggleMouse() tea.Cmd {
	a.mouseOff, a.status = !a.mouseOff, msgMouseOn
	if a.mouseOff {
		a.status = msgMouseOff
	}
	return nil
}
