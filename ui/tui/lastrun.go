package tui

import (
	"path/filepath"

	"synod/engine/timeline"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/storage/userdata"
)

// runState is what an action changes in a run. A key that only changes the view, or quits, leaves it as it is.
type runState struct {
	run      *runview.Run
	at       *timeline.Point
	logged   int
	isMoving bool
}

func (a *app) readRunState() runState {
	r := a.CurrentRun()
	if r == nil {
		return runState{}
	}
	return runState{r, r.Timeline.Cursor(), r.Journal.Len(), r.Running || a.runScreen.IsMoving()}
}

// noteAction makes the current run the last one, if it is recorded and an input has changed it.
func (a *app) noteAction(before runState) {
	r := a.CurrentRun()
	if r == nil || r.Journal.LatestPath() == "" || a.options.NoRecord || a.options.inBrowser() || a.readRunState() == before {
		return
	}

	action := userdata.Action{Recording: r.Journal.LatestPath(), Source: a.options.Origin, Layout: a.runScreen.LayoutName()}
	if r.Document.IsScriptsFile() && a.runScreen.CurrentScene() == nil { // it may have been opened from a list
		action.Source, _ = filepath.Abs(r.Document.Path) // fails only without a working directory
	}
	action.Save()
}
