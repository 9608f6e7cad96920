package tui

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"synod/ui/internal/narrate"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
	"synod/ui/internal/session/document"
	"synod/ui/internal/storage/userdata"
)

// Unkept is the error for a run or for progress that could not be saved in its usual place.
type Unkept = session.SaveError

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
	return slices.ContainsFunc(l.Runs, func(u *Unkept) bool { return !u.IsComplete })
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
	path, unsaved := r.Journal.Path(), r.Finish()
	a.ReportUnsaved(unsaved)
	if unsaved == nil {
		a.lastRecording = cmp.Or(path, a.lastRecording)
	}
	a.runScreen.KeepSceneRun(r)
	a.handOuts.noteFinished(r, a.runScreen.Playlist(), path, unsaved == nil)
}

// noteUnsavedEdits preserves the unsaved edits of a run that is being closed, and tells the user where they are.
func (a *app) noteUnsavedEdits(r *runview.Run) {
	a.unsavedEdits = slices.DeleteFunc(a.unsavedEdits, func(news string) bool { // a later visit may have saved or discarded them
		file, isDraft := a.draftedFiles[news]
		return isDraft && file.FindDrafts() == nil
	})

	hasRecordingFailed := r.Journal.WriteErr != nil // Finish reports that
	if !r.HasUnsavedEdits() || a.options.inBrowser() || hasRecordingFailed {
		return
	}

	news := narrate.Clean(a.preserveEdits(r))

	// A class need not read about edits that are in the lecture's recordings.
	isInLecture := a.runScreen.IsPresenting() && a.runScreen.CurrentScene() != nil
	if !isInLecture || r.Journal.LatestPath() == "" {
		a.editNews = news
	}

	// The message is repeated on exit, unless it only names the recording, whose path is printed then anyway.
	namesOnlyRecording := r.Document.Origin != document.UserFile && r.Journal.LatestPath() != ""
	if !namesOnlyRecording && !slices.Contains(a.unsavedEdits, news) {
		a.unsavedEdits = append(a.unsavedEdits, news)
	}
	r.MarkSaved()
}

// preserveEdits makes sure that a run's unsaved edits are on disk, and returns a message that says where. The best
// place is a draft of the user's file, then the run's recording, and last a temporary file.
func (a *app) preserveEdits(r *runview.Run) string {
	message := "Your edits are not saved"
	if r.Document.Origin == document.UserFile {
		message += " in " + r.Document.Path
		if r.Journal.LatestPath() != "" && storeDraft(r) == nil {
			news := narrate.Clean(message + ". Open it again to restore them.")
			a.draftedFiles[news] = r.Document
			return news
		}
	}

	switch {
	case r.Journal.LatestPath() != "" && r.Document.Origin != document.UserFile:
		return "Your edits are kept in the recording " + r.Journal.LatestPath()
	case r.Journal.LatestPath() != "":
		return message + ". They are in " + r.Journal.LatestPath()
	}

	path, err := rescueEdits(r)
	if err != nil {
		return message + ", and could not be kept elsewhere."
	}
	return message + ". They are in " + path
}

func storeDraft(r *runview.Run) error {
	draft, err := r.Draft()
	if err != nil {
		return err
	}
	return draft.Store(r.Journal.LatestPath())
}

// rescueEdits writes a run with its unsaved edits to a file in the temporary folder, and returns the file's path.
func rescueEdits(r *runview.Run) (path string, err error) {
	snapshot, err := r.Journal.Snapshot()
	if err != nil {
		// The recording is second best: unlike a snapshot, it lacks the part of the script that is not yet played.
		return userdata.Rescue(r.Journal.CompleteText())
	}
	return userdata.Rescue(snapshot.Print())
}

// takeStorageNews returns the next unreported message that saving has failed or works again, or "".
func (a *app) takeStorageNews() string {
	if a.unsavedReported < len(a.unsaved) {
		a.unsavedReported++
		return narrate.Capitalize(a.unsaved[a.unsavedReported-1].Error()) + "."
	}
	if news := a.editNews; news != "" {
		a.editNews = ""
		return strings.TrimSpace(a.Status() + " " + news) // the status may name the change that has ended the run
	}
	if r := a.CurrentRun(); r != nil {
		news := r.Journal.TakeSaveNotice()
		if news != "" && r.Journal.WriteErr != nil {
			news += " {record} saves a copy elsewhere."
		}
		return cmp.Or(news, r.Lesson.Progress.TakeSaveNotice())
	}
	return ""
}
