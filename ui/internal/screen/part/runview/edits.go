package runview

import "synod/ui/internal/session/document"

// HasUnsavedEdits reports whether the run was edited since it was last saved, or was opened from an unsaved draft.
func (r *Run) HasUnsavedEdits() bool { return r.IsDraft || r.Journal.Edits() != r.SavedEdits }

// MarkSaved records that all edits so far have been saved.
func (r *Run) MarkSaved() {
	r.SavedEdits = r.Journal.Edits()
	r.IsDraft = false
}

// ToSave returns what the run's document needs in order to save it.
func (r *Run) ToSave() document.RunState {
	return document.RunState{History: r.History, Position: r.Journal.SavedPosition(), Snapshot: r.Journal.Snapshot}
}

// Draft returns the run's document with its edits.
func (r *Run) Draft() (*document.Draft, error) {
	draft, err := r.Document.Draft(r.ToSave(), r.Script)
	if err == nil {
		draft.IsSaved = !r.HasUnsavedEdits()
	}
	return draft, err
}

// IsVariant reports whether the run replays another run's steps under different settings.
func (r *Run) IsVariant() bool {
	original := r.Inquiry.OriginalScript()
	return r.Script != original
}
