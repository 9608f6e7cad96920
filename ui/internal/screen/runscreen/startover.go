package runscreen

import (
	"cmp"
	"path/filepath"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/internal/file/document"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
	"synod/ui/show"
)

// This file starts a run again. Edits belong to the document, so the new run has them.

const (
	msgRewoundWithEdits = "Back at the start, with your edits. Press the key again for a new cluster."
	msgEditsRestored    = "Your edits are back. {record} saves them."
	msgEditsDiscarded   = "The unsaved edits are discarded."
)

// restart starts the run over: a challenge from its setup, a free-running cluster as a new cluster, and a script
// from its beginning.
func (s *Screen) restart() tea.Cmd {
	s.restoreSuspended()
	switch {
	case s.run.Unscripted && s.run.HasUnsavedEdits() && s.run.Time.Cursor().Step > 0:
		s.run.Seek(0) // a new cluster would lack the steps that the edits belong to
		return s.Notify(msgRewoundWithEdits)
	case s.run.SetUpFor != nil:
		return s.challenges.setUpChallenge(s.run.SetUpFor)
	case s.run.Unscripted:
		late := s.run.LateProposal // a proposal of the user that came too late to win gets a head start
		status := s.setup.replaceCluster(s.run.Source)
		if status == "" && late != nil {
			status = proposeFirst(s.run, *late)
		}
		return s.keepPlaying(cmp.Or(status, msgRestarted))
	}
	return s.reopenOriginal("", msgRestarted)
}

// reopenOriginal finishes the recording and opens the run's script, with its original settings and the
// user's edits, at a point. It shows the status unless opening has something else to report.
func (s *Screen) reopenOriginal(at, status string) tea.Cmd {
	draft, err := s.editedOriginal()
	if err != nil {
		return s.Notify(err.Error())
	}

	if draft != nil {
		err = s.openDraft(draft, at)
	} else {
		s.host.FinishRun(s.run)
		err = s.open(s.savedScript(), s.run.Name, at)
	}
	if err != nil {
		return s.Notify(err.Error())
	}

	s.host.SetStatus(cmp.Or(s.host.Status(), status))
	return nil
}

// editedOriginal returns the script with the user's edits, so that starting over keeps them. It returns nil if
// there are none to keep, as in a lesson. For a variant, which replays a run under other settings, it
// returns the edited script of that run.
func (s *shared) editedOriginal() (*document.Draft, error) {
	r := s.run
	lesson := &r.Script.Head.Lesson
	isLesson := lesson.ID != "" || lesson.Goal != ""
	isEdited := r.Edits() > 0 || r.IsDraft

	if isEdited && !isLesson && !r.IsVariant() {
		return r.Draft()
	}
	return r.Original, nil // nil unless r is a variant
}

// openDraft replaces the run with a new one of an edited script, which starts at the named point. The new run
// keeps the old one's labels and node names.
func (s *Screen) openDraft(draft *document.Draft, at string) error {
	edited, err := draft.Script()
	if err != nil {
		return err
	}

	old := s.run
	edited.Head.Config.Labels = old.First().Head.Config.Labels
	edited.Head.Config.PlayNames = old.First().Head.Config.PlayNames
	if err := s.open(edited, old.Name, at); err != nil {
		return err
	}

	// From here on, s.run is the new run.
	s.run.Document = draft.Document
	s.run.IsDraft = !draft.IsSaved
	s.run.Replay = old.Replay
	s.run.Demonstration = cmp.Or(s.run.Demonstration, old.Demonstration)

	if !old.IsVariant() {
		old.MarkSaved() // its edits live on in the new run, so closing it must not warn about them
	}
	s.host.FinishRun(old)
	return nil
}

// offerDraft asks about the unsaved edits of the file that has just been opened, if there are any.
func (s *Screen) offerDraft(at string) {
	if s.config.Env.NoRecord {
		return
	}
	d := &s.run.Document
	draft := d.FindDraft()
	if draft == nil {
		return
	}

	report := func(err error, success string) tea.Cmd {
		if err != nil {
			return s.Notify(show.Clean(err.Error()))
		}
		return s.Notify(success)
	}
	s.host.OpenOverlay(&overlay.Menu{Title: show.Clean(filepath.Base(d.Path)) + " has unsaved edits", X: 3, Y: 2, Items: []keymap.Command{
		{Key: "r", Name: "restore them", Run: func() tea.Cmd { return report(s.openDraft(draft, at), msgEditsRestored) }},
		{Key: "D", Name: "discard them", Run: func() tea.Cmd { return report(d.DiscardDraft(), msgEditsDiscarded) }},
		{Key: "esc", Name: "ask again next time", Run: keymap.With(s.Notify, "")},
	}})
}

// savedScript returns the script that the run was opened with, as the user has last saved it.
func (s *shared) savedScript() *script.Script {
	first, d := s.run.First(), &s.run.Document
	isSavedInPlace := d.Path == first.File && d.IsRewritten()
	if isSavedInPlace {
		if saved, err := d.Script(); err == nil {
			saved.Head.Config.PlayNames = first.Head.Config.PlayNames
			return saved
		}
	}
	return first
}
