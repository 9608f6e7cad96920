package ui

import (
	"cmp"
	"errors"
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

// noteUnsavedEdits keeps the unsaved edits of a run that is being closed, and tells the user where they are:
// in a draft of the user's file, in the run's recording, or else in a temporary file.
func (a *app) noteUnsavedEdits(r *runview.Run) {
	hasRecordingFailed := r.Record.Wrong != nil // Finish reports that
	if !r.HasUnsavedEdits() || a.options.inBrowser() || hasRecordingFailed {
		return
	}

	isOwnFile := r.Document.Origin == document.UserFile
	news := "Your edits are not saved"
	if isOwnFile {
		news += " in " + r.Document.Path
	}

	isDraftStored := false
	if isOwnFile && !a.options.NoRecord {
		err := storeDraft(r)
		isDraftStored = err == nil
	}

	// A recording has the script only as far as it was played, so it may lack the edits of a draft.
	isRecorded := r.Record.Path() != "" && !r.IsDraft
	switch {
	case isDraftStored:
		news += ". Open it again to restore them."
	case isRecorded:
		news += ". They are in " + r.Record.Path()
	default:
		news += rescueEdits(r)
	}
	r.MarkSaved()
	a.editNews = show.Clean(news)

	// The news is repeated on exit, unless it only names the recording, whose path is printed then anyway.
	if isOwnFile || !isRecorded {
		a.unsavedEdits = append(a.unsavedEdits, a.editNews)
	}
}

func storeDraft(r *runview.Run) error {
	draft, err := r.Draft()
	if err != nil {
		return err
	}
	return draft.Store()
}

// rescueEdits writes a run to the temporary folder, and returns the end of the message about its edits.
func rescueEdits(r *runview.Run) string {
	text := r.Record.Whole()
	if snapshot, err := r.Snapshot(); err == nil {
		text = snapshot.Print()
	}

	path, err := store.Rescue(text)
	if err != nil {
		return ", and could not be kept elsewhere."
	}
	return ". They are in " + path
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
