package tui

import (
	"synod/engine/script"
	"synod/ui/internal/screen"
	"synod/ui/internal/screen/lesson"
	"synod/ui/internal/screen/probe"
	"synod/ui/internal/widget/overlay"
)

func init() {
	probe.ShellOf = func(m any) probe.Shell { return m.(*Model).app.probe() }
	probe.NewModel = func(o any, protocols script.Registry) (any, error) { return newModel(o.(Options), protocols) }
	probe.NewNotesScreen = func(scenes any) (any, error) { return newNotesScreen(scenes.([]Scene), Options{}) }
	probe.CanSuspend = &canSuspend
}

// probe returns the parts of the shell that the tests in ui/apptest use.
func (a *app) probe() probe.Shell {
	return probe.Shell{
		Host: a, RunScreen: a.runScreen, Animator: a.animator, Lecture: a.lecture, Follower: a.follower,

		Front:   func() screen.Screen { return a.front },
		Lesson:  func() *lesson.Screen { return a.lesson },
		Overlay: func() overlay.Overlay { return a.overlay },

		UpToDate: &a.upToDate, Motion: &a.options.Motion, UnsavedEdits: &a.unsavedEdits,
		Unsaved: func() any { return a.unsaved },

		IsLessonInFront:    a.isLessonInFront,
		AfterUpdate:        a.afterUpdate,
		CheckGoalReachable: a.checkGoalReachable,
		CopyPicture:        func() string { return a.renderForCopy(copyRequest{subject: "picture"}) },
		StartExport:        a.startExport,
		StopExports:        a.exports.stop,
	}
}
