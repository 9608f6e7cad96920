// Package probe lets the tests in ui/apptest reach the private parts of package tui, which sets its variables.
// Nothing else may use it.
package probe

import (
	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/screen"
	"synod/ui/internal/screen/lesson"
	"synod/ui/internal/screen/part/animation"
	"synod/ui/internal/screen/part/broadcast"
	"synod/ui/internal/screen/part/follower"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/screen/runscreen"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
	"synod/ui/internal/widget/prompt"
)

// The parameters and results of type any have types of package tui, which imports this package.
var (
	ShellOf        func(model any) Shell
	NewModel       func(options any, protocols script.Registry) (model any, err error)
	NewNotesScreen func(scenes any) (screen any, err error)
	CanSuspend     *bool
)

// Shell is the shell behind a tui.Model. Its pointers point to the shell's own fields.
type Shell struct {
	Host

	RunScreen *runscreen.Screen
	Animator  *animation.Animator
	Lecture   *broadcast.Lecture
	Follower  *follower.Follower

	Front   func() screen.Screen
	Lesson  func() *lesson.Screen
	Overlay func() overlay.Overlay

	UpToDate, Motion *bool
	UnsavedEdits     *[]string
	Unsaved          func() any

	IsLessonInFront    func() bool
	AfterUpdate        func() tea.Cmd
	CheckGoalReachable func() tea.Cmd
	CopyPicture        func() string
	StartExport        func(file, subject string) prompt.Result
	StopExports        func()
}

// Host has the methods that the shell also offers to its screens.
type Host interface {
	Size() (w, h int)
	Canvas() *canvas.Canvas
	Status() string
	HasDialog() bool
	CurrentRun() *runview.Run
	Keys() keymap.Table
	Expand(text string) string
	Invalidate()
	Redraw()
	ShowStart() tea.Cmd
	ShowList(name string) tea.Cmd
	ShowRecordings() tea.Cmd
	CloseScreens()
}
