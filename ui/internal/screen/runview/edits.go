package runview

import "synod/ui/internal/file/document"

// HasUnsavedEdits reports whether the run has edits that no file of the user's has.
func (r *Run) HasUnsavedEdits() bool { return r.IsDraft || r.Edits() != r.SavedEdits }

// MarkSaved notes that the edits so far are taken care of.
func (r *Run) MarkSaved() {
	r.SavedEdits = r.Edits()
	r.IsDraft = false
}

// Draft returns the run's document with its edits.
func (r *Run) Draft() (*document.Draft, error) {
	draft, err := r.Document.Draft(r.Session, r.Script, r.Time.Start().State())
	if err == nil {
		draft.IsSaved = !r.HasUnsavedEdits()
	}
	return draft, err
}

// IsVariant reports whether the run repeats the steps of another under other settings.
func (r *Run) IsVariant() bool { return r.First() != r.Script }
