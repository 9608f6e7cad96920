package runscreen

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/internal/file/document"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
	"synod/ui/internal/widget/prompt"
	"synod/ui/show"
	"synod/ui/store"
)

const (
	hintSaveInPlace = "enter updates this file. Another name saves a copy."
	hintSaveSteps   = "New steps go to a copy, because %s is hand-written. Edits go to both."
	hintSaveCopy    = "This saves a copy, because %s."
	msgSaved        = "Saved. To watch it: synod replay %s · {edit} trims and exports"
	msgSavedInPlace = "Saved %s."
	msgSavedEdits   = "Saved the edits in %s, but not the new steps: {record} saves them in a copy."
	msgDownloaded   = "%s is in your downloads. Drop it on this page to continue the run."
)

// save is one use of the key that saves: the run as it is then, and what its file would become.
type save struct {
	*shared
	snapshot *script.Script
	update   *document.Update // nil if the run can only be copied
}

// promptSave asks where to save the run. It suggests the file that was opened, if that can take it all.
func (s *shared) promptSave() tea.Cmd {
	r := s.run
	snapshot, err := r.Snapshot()
	if err != nil {
		return s.Notify(show.Capital(show.Clean(err.Error())) + ".")
	}
	sv := &save{shared: s, snapshot: snapshot}
	if r.Document == nil {
		return sv.promptFile(sv.copyName(), r.Recorded())
	}
	update, err := r.Document.Prepare(snapshot)
	switch {
	case errors.Is(err, document.ErrOtherRun):
		return sv.promptFile(sv.copyName(), r.Recorded())
	case err != nil:
		return sv.promptFile(sv.copyName(), fmt.Sprintf(hintSaveCopy, err))
	}
	sv.update = update
	if update.NeedsCopy {
		return sv.promptFile(sv.copyName(), fmt.Sprintf(hintSaveSteps, filepath.Base(r.Document.Path)))
	}
	return sv.promptFile(r.Document.Path, hintSaveInPlace)
}

func (s *save) copyName() string {
	return store.Free(strings.TrimSuffix(cmp.Or(s.run.Name, "run"), document.Extension) + "-run" + document.Extension)
}

func (s *save) promptFile(suggestion, hint string) tea.Cmd {
	isOwn := func(file string) bool { return s.update != nil && s.run.Document.IsAt(store.Typed(file)) }
	if s.run.Record.Wrong != nil {
		hint = s.run.Recorded()
	}
	return s.host.OpenPrompt(prompt.Prompt{Label: "save as ", Value: suggestion, Suggested: isOwn(suggestion), Hint: hint, Submit: func(file string) prompt.Result {
		switch {
		case file == "":
			return prompt.Result{Problem: "a file needs a name"}
		case !isOwn(file):
			return s.writeCopy(file)
		case s.run.Document.HasChangedOnDisk():
			return prompt.Result{Cmd: s.askAboutChange()}
		}
		return s.writeInPlace()
	}})
}

// askAboutChange asks what to do with a file that another program has changed since it was opened.
func (s *save) askAboutChange() tea.Cmd {
	w, h := s.host.Size()
	title := show.Clean(filepath.Base(s.run.Document.Path)) + " has changed on disk"
	return s.host.OpenOverlay(&overlay.Menu{Title: title, X: max(0, w/2-25), Y: h/2 - 3, Items: []keymap.Command{
		{Key: "c", Name: "keep that file, and save a copy", Run: func() tea.Cmd { return s.promptFile(s.copyName(), "") }},
		{Key: "o", Name: "overwrite it, and lose what was changed there", Run: func() tea.Cmd {
			result := s.writeInPlace()
			return s.Notify(cmp.Or(result.Problem, result.Status))
		}},
	}})
}

func (s *save) writeInPlace() prompt.Result {
	d := s.run.Document
	if err := d.Write(s.update); err != nil {
		return prompt.Reject(err)
	}
	s.noteSaved()
	if s.update.NeedsCopy {
		return prompt.Result{Status: fmt.Sprintf(msgSavedEdits, show.Clean(d.Path))}
	}
	return prompt.Result{Status: fmt.Sprintf(msgSavedInPlace, show.Clean(d.Path))}
}

// writeCopy writes a new file, which becomes the run's own. If the copy is for new steps, the edits also
// go to the hand-written file.
func (s *save) writeCopy(file string) prompt.Result {
	text := s.snapshot.Print()
	if err := s.host.SaveFile(file, text); err != nil {
		return prompt.Reject(err)
	}
	status := fmt.Sprintf(msgSaved, file)
	if d := s.run.Document; s.update != nil && s.update.NeedsCopy && d.Changes(s.update) {
		outcome := " has your edits too."
		if d.HasChangedOnDisk() {
			outcome = " has changed on disk, so only the copy has your edits."
		} else if result := s.writeInPlace(); result.Problem != "" {
			outcome = " lacks your edits: " + result.Problem + "."
		}
		status = "Saved " + file + ". " + show.Clean(d.Path) + outcome
	}
	if s.config.Browser {
		s.run.SavedEdits = s.run.Edits()
		return prompt.Result{Status: fmt.Sprintf(msgDownloaded, file)}
	}
	s.run.Document = document.Created(store.Typed(file), text)
	s.noteSaved()
	return prompt.Result{Status: status}
}

// noteSaved notes that the run's document has all its edits, and lists it under Replay.
func (s *save) noteSaved() {
	s.run.SavedEdits = s.run.Edits()
	if !s.config.Env.NoRecord {
		_ = document.Remember(s.run.Document.Path) // the file is saved, even if the list lacks it
	}
}

// savedScript returns the script that the run was opened with, as the user has last saved it.
func (s *shared) savedScript() *script.Script {
	first, d := s.run.First(), s.run.Document
	if d != nil && d.Path == first.File && s.run.SavedEdits > 0 {
		if saved, err := d.Script(); err == nil {
			return saved
		}
	}
	return first
}
