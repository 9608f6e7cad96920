package document

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"synod/engine/script"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/userdata"
)

// Draft is a document with the edits of a run. It outlives that run: the next one starts from it, in this
// process or, if it is stored, in a later one.
type Draft struct {
	Document Document    // for a run of Script
	IsSaved  bool        // the user has saved all of its edits
	Base     *rundoc.Doc // the run without the edits; nil for a draft from FindDrafts

	Stored time.Time // when a draft from FindDrafts was written
}

var (
	errDraftNeedsCopy = errors.New("the file cannot take these edits")
	errDraftOutdated  = errors.New("the file may have changed since these edits")
)

// Draft returns a copy of the document with the user's unsaved edits, so that they survive the end of a run. opened is the
// script of that run.
func (d *Document) Draft(r RunState, opened *script.Script) (*Draft, error) {
	// The edits are written into the user's own text if possible, and else into a printout of the opened script.
	next := *d
	if d.Origin != UserFile || d.checkInPlace() != nil {
		next.source = []byte(opened.Print())
	}
	if edited, err := next.withChanges(r); err == nil && !edited.omitsEdits {
		next.source = edited.text
		return &Draft{Document: next, Base: r.History.Saved()}, nil
	}

	// That has failed or has left an edit out, such as a note on a crash that the user added to a hand-written
	// script. A recording of the run has everything, but it must not overwrite the user's file.
	snapshot, err := r.Snapshot()
	if err != nil {
		return nil, err
	}
	next.source = []byte(snapshot.Print())
	next.inPlaceErr = cmp.Or(next.checkInPlace(), errDraftNeedsCopy)
	return &Draft{Document: next, Base: r.History.Saved()}, nil
}

// IsOutdated reports whether the user's file may have changed since the draft was stored. The draft lacks those changes.
func (dr *Draft) IsOutdated() bool { return errors.Is(dr.Document.inPlaceErr, errDraftOutdated) }

// Script parses the draft's text, which has the user's edits, so that a new run can start from it.
func (dr *Draft) Script() (*script.Script, error) {
	return parseScript(dr.Document.Path, dr.Document.source)
}

// A stored draft is the edited script after one comment. That has the digest of the content that it may
// replace, or copyOnly.
const (
	draftComment = "# unsaved edits of "
	copyOnly     = "a copy"
)

func digest(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }

// draftFolder returns the folder of the stored drafts.
func draftFolder() string { return filepath.Join(filepath.Dir(userdata.Folder()), "drafts") }

// draftPrefix returns how the names of a file's stored drafts begin. It is a digest of the file's real path, so
// they are also found if the file is opened from another directory or through a link.
func (d *Document) draftPrefix() string {
	absolute, _ := filepath.Abs(d.Path)            // fails only without a working directory
	resolved, _ := filepath.EvalSymlinks(absolute) // "" if the file has been deleted
	return digest([]byte(cmp.Or(resolved, absolute)))
}

// draftPath returns where the draft with the edits of a recording is stored. The name links the two, so that saving or discarding
// the edits of one settles those of the other.
func (d *Document) draftPath(recording string) string {
	return filepath.Join(draftFolder(), d.draftPrefix()+"-"+filepath.Base(recording))
}

// AdoptDraft notes that the run has the edits of a recording, so that saving them deletes its draft.
func (d *Document) AdoptDraft(recording string) {
	if d.Origin == UserFile && recording != "" {
		d.storedDraft = d.draftPath(recording)
	}
}

// MoveDraft links the draft whose edits the run has, if there is one, to the run's new recording.
func (d *Document) MoveDraft(recording string) {
	if d.storedDraft == "" || recording == "" || strings.HasSuffix(d.storedDraft, filepath.Base(recording)) {
		return
	}
	_ = os.Rename(d.storedDraft, d.draftPath(recording)) // a run that was killed has left none
	d.AdoptDraft(recording)
}

// Recording returns the path of the log that has the edits of a stored draft. It may not exist.
func (dr *Draft) Recording() string {
	d := &dr.Document
	return filepath.Join(userdata.Folder(), strings.TrimPrefix(filepath.Base(d.storedDraft), d.draftPrefix()+"-"))
}

// NoteRestored notes that the run has the edits of a stored draft, so that saving them settles those of its recording too. A
// lecture may still go on with that recording.
func (d *Document) NoteRestored(draft *Draft) { d.draftLog = draft.Recording() }

// settleDraftLog marks the edits of a restored draft's recording as saved, unless a run may still be writing it. On failure,
// resuming that recording only repeats them.
func (d *Document) settleDraftLog() {
	end := script.End()
	log, _ := os.ReadFile(d.draftLog)
	if bytes.HasSuffix(log, []byte(end.String()+"\n")) {
		settled := recfile.WithEditsSaved(string(log))
		if file, err := d.Script(); err == nil && file.Head.Encoding > 0 { // a hand-written file takes no new steps
			settled = recfile.WithStepsSaved(settled)
		}
		_ = userdata.Replace(d.draftLog, userdata.Text(settled))
	}
	d.draftLog = ""
}

// Discard deletes a stored draft, and gives up the same edits in its recording.
func (dr *Draft) Discard() error {
	if err := dr.Document.DiscardDraft(); err != nil {
		return err
	}

	recording := dr.Recording()
	log, err := os.ReadFile(recording)
	if err != nil {
		return nil // the user has deleted or renamed it
	}
	return userdata.Replace(recording, userdata.Text(recfile.WithEditsDiscarded(string(log))))
}

// Store writes the draft to disk, where FindDrafts finds it when the user opens the file again. It replaces only the
// draft that it was restored from. recording is the path of the log that has the same edits.
func (dr *Draft) Store(recording string) error {
	d := &dr.Document
	if bytes.Equal(d.source, d.onDisk) { // the edits cancel each other, but would be offered once the file changes
		return d.DiscardDraft()
	}

	if err := os.MkdirAll(draftFolder(), 0o700); err != nil {
		return err
	}

	// The first line is the digest of the user's file, so that FindDrafts notices if the file changes. A draft that
	// must never overwrite the file has copyOnly there instead.
	replaces := digest(d.onDisk)
	if d.checkInPlace() != nil {
		replaces = copyOnly
	}

	path := d.draftPath(recording)
	if err := userdata.Replace(path, userdata.Text(draftComment+replaces+"\n"+string(d.source))); err != nil {
		return err
	}
	if path != d.storedDraft {
		_ = d.DiscardDraft() // a failure is harmless: the user is offered both
	}
	return nil
}

// FindDrafts returns the unsaved edits that earlier runs have stored for a user's file, the latest first.
func (d *Document) FindDrafts() (drafts []*Draft) {
	if d.Origin != UserFile {
		return nil
	}

	prefix := d.draftPrefix()
	entries, _ := os.ReadDir(draftFolder()) // without the folder there are no drafts
	for _, entry := range entries {
		info, err := entry.Info()
		if err != nil || !strings.HasPrefix(entry.Name(), prefix) {
			continue
		}
		if draft, ok := d.readDraft(filepath.Join(draftFolder(), entry.Name())); ok {
			drafts = append(drafts, &Draft{Document: draft, Stored: info.ModTime()})
		}
	}

	slices.SortStableFunc(drafts, func(a, b *Draft) int { return b.Stored.Compare(a.Stored) })
	return drafts
}

// readDraft returns the document with the text of a stored draft, and reports whether that differs from the file.
// The draft's first line determines whether it may still be saved over the file.
func (d *Document) readDraft(path string) (draft Document, ok bool) {
	stored, err := os.ReadFile(path)
	comment, text, _ := bytes.Cut(stored, []byte("\n"))
	if err != nil || bytes.Equal(text, d.onDisk) {
		return Document{}, false
	}

	draft = *d
	draft.source = text
	draft.storedDraft = path
	if string(comment) != draftComment+digest(d.onDisk) { // copyOnly does not tell which version it was
		draft.inPlaceErr = errDraftOutdated
	}
	return draft, true
}

// DiscardDraft deletes the stored draft whose edits the run has, if there is one.
func (d *Document) DiscardDraft() error {
	if d.storedDraft == "" {
		return nil
	}
	if err := os.Remove(d.storedDraft); !os.IsNotExist(err) {
		return err
	}
	return nil
}
