package ui

import (
	"cmp"
	"errors"
	"os"
	"slices"

	"synod/ui/internal/file/document"
	"synod/ui/internal/screen/runview"
	"synod/ui/run"
	"synod/ui/show"
	"synod/ui/store"
)

// Unkept is the error for a run or for progress that could not be saved in its usual place.
type Unkept = run.Unkept

// Left is the error of Run and Talk when some runs could not be recorded in their usual place.
type Left struct {
	Runs []*Unkept
	By   error // what Run or Talk would have returned otherwise; may be nil
}

// Error returns one line for each run.
func (l *Left) Error() string {
	var errs []error
	for _, u := range l.Runs {
		errs = append(errs, u)
	}
	return errors.Join(errs...).Error()
}

// Unwrap returns By.
func (l *Left) Unwrap() error { return l.By }

// Lost reports whether part of a run could not be saved anywhere.
func (l *Left) Lost() bool {
	return slices.ContainsFunc(l.Runs, func(u *Unkept) bool { return !u.Whole })
}

// wrapUnsaved returns err, wrapped in a Left if there are unsaved runs.
func wrapUnsaved(runs []*Unkept, err error) error {
	if len(runs) == 0 {
		return err
	}
	return &Left{runs, err}
}

func (a *app) ReportUnsaved(runs []*Unkept) { a.unsaved = append(a.unsaved, runs...) }

func (a *app) FinishRun(r *runview.Run) {
	a.noteUnsavedEdits(r)
	path, unsaved := r.Record.Path(), r.Finish()
	a.ReportUnsaved(unsaved)
	if unsaved == nil {
		a.lastRecording = cmp.Or(path, a.lastRecording)
	}
}

// noteUnsavedEdits tells the user where the edits of a run are, unless they are saved. Those of a run
// that is not being recorded go to the temporary folder.
func (a *app) noteUnsavedEdits(r *runview.Run) {
	if r.Edits() == r.SavedEdits || a.options.inBrowser() || r.Record.Wrong != nil { // Finish reports a failed recording
		return
	}
	r.SavedEdits = r.Edits()
	lacking, path := "saved", r.Record.Path()
	if r.Document.Origin == document.UserFile {
		lacking = "saved in " + r.Document.Path
	}
	if path == "" {
		path, _ = store.Rescue(r.Record.Whole())
	}
	a.editNews = show.Clean("Your edits are not " + lacking + ". They are in " + path)
	if _, err := os.Stat(path); err != nil {
		a.editNews = show.Clean("Your edits are not " + lacking + ", and could not be kept elsewhere.")
	}
	if r.Document.Origin == document.UserFile || r.Record.Path() == "" { // otherwise the usual last line names the recording
		a.unsavedEdits = append(a.unsavedEdits, a.editNews)
	}
}

// takeStorageNews returns the next unreported message that saving has failed or works again, or "".
func (a *app) takeStorageNews() string {
	if a.unsavedReported < len(a.unsaved) {
		a.unsavedReported++
		return show.Capital(a.unsaved[a.unsavedReported-1].Error()) + "."
	}
	if news := a.editNews; news != "" {
		a.editNews = ""
		return news
	}
	if r := a.CurrentRun(); r != nil {
		news := r.Record.News()
		if news != "" && r.Record.Wrong != nil {
			news += " {record} saves a copy elsewhere."
		}
		return cmp.Or(news, r.Progress.News())
	}
	return ""
}
