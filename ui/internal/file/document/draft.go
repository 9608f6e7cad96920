package document

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/ui/internal/file/recfile"
	"synod/ui/store"
)

// Draft is a document with the edits of a run. It outlives that run: the next one starts from it, in this
// process or, if it is stored, in a later one.
type Draft struct {
	Document Document // for a run of Script
	IsSaved  bool     // the user has saved all of its edits
}

// Run is what a draft needs of a session.
type Run interface {
	Changes() recfile.Changes
	Snapshot() (*script.Script, error)
}

var (
	errDraftNeedsCopy = errors.New("the file cannot take these edits")
	errDraftOutdated  = errors.New("the file has changed since these edits")
)

// Draft returns a copy of the document with the user's unsaved edits, so that they survive the end of the run r.
// opened and start are the script and the initial state of r.
func (d *Document) Draft(r Run, opened *script.Script, start *engine.World) (*Draft, error) {
	// The edits are merged into the user's own text if possible, and else into a printout of the opened script. A
	// merge plays that text from the initial state, to find the lines of each step.
	next := *d
	canSaveInPlace := d.Origin == UserFile && d.checkInPlace() == nil
	if !canSaveInPlace {
		next.start = start
		next.mergeBase = []byte(opened.Print())
		next.mergedChanges = recfile.Changes{Head: opened.Head} // none; edits of the header are found by comparing with Head
	}

	merged, err := next.withChanges(r.Changes())
	if err == nil && !merged.omitsEdits {
		next.mergeBase = merged.text // Draft.Script resets mergedChanges before this text is merged into again
		return &Draft{Document: next}, nil
	}

	// The merge has failed or has left an edit out, such as a note on a crash that the user added to a hand-written
	// script. A recording of the run has everything, but it must not overwrite the user's file.
	snapshot, err := r.Snapshot()
	if err != nil {
		return nil, err
	}
	next.mergeBase = []byte(snapshot.Print())
	next.inPlaceErr = cmp.Or(next.checkInPlace(), errDraftNeedsCopy)
	return &Draft{Document: next}, nil
}

// Script parses the draft's text, which has the user's edits, so that a new run can start from it. It also resets the
// document's list of merged changes, because that list belongs to the previous run.
func (dr *Draft) Script() (*script.Script, error) {
	d := &dr.Document
	edited, err := parseScript(d.Path, d.mergeBase)
	if err != nil {
		return edited, err
	}

	// The next save finds edits of the header by comparing the run's header with this one.
	d.mergedChanges = recfile.Changes{Head: edited.Head}
	return edited, nil
}

// A stored draft is the edited script after one comment. That has the digest of the content that it may
// replace, or copyOnly.
const (
	draftComment = "# unsaved edits of "
	copyOnly     = "a copy"
)

func digest(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }

// draftPath returns where the draft of a user's file is stored. Its name is a digest of the file's real path, so
// the draft is also found if the file is opened from another directory or through a link.
func (d *Document) draftPath() string {
	absolute, _ := filepath.Abs(d.Path)            // fails only without a working directory
	resolved, _ := filepath.EvalSymlinks(absolute) // "" if the file has been deleted
	name := digest([]byte(cmp.Or(resolved, absolute))) + Extension

	recordingsFolder := store.Folder()
	return filepath.Join(filepath.Dir(recordingsFolder), "drafts", name)
}

// Store writes the draft to disk, where FindDraft finds it when the user opens the file again. It replaces any
// earlier draft of that file.
func (dr *Draft) Store() error {
	d := &dr.Document
	if err := os.MkdirAll(filepath.Dir(d.draftPath()), 0o700); err != nil {
		return err
	}

	// The first line is the digest of the user's file, so that FindDraft notices if the file changes. A draft that
	// must never overwrite the file has copyOnly there instead.
	replaces := digest(d.onDisk)
	if d.checkInPlace() != nil {
		replaces = copyOnly
	}
	return store.Replace(d.draftPath(), store.Text(draftComment+replaces+"\n"+string(d.mergeBase)))
}

// FindDraft returns the unsaved edits that an earlier run has stored for a user's file, or nil if there are none.
// The first line of a stored draft determines whether it may still be saved over that file.
func (d *Document) FindDraft() *Draft {
	if d.Origin != UserFile {
		return nil
	}

	stored, err := os.ReadFile(d.draftPath())
	comment, text, _ := bytes.Cut(stored, []byte("\n"))
	if err != nil || bytes.Equal(text, d.onDisk) {
		return nil
	}

	draft := *d
	draft.mergeBase = text
	switch strings.TrimPrefix(string(comment), draftComment) {
	case digest(d.onDisk):
		// The file has not changed since the draft was stored.
	case copyOnly: // Store writes this in place of the digest if the edits can only be saved to another file
		draft.inPlaceErr = errDraftNeedsCopy
	default: // the digest of an older version of the file
		draft.inPlaceErr = errDraftOutdated
	}
	return &Draft{Document: draft}
}

// DiscardDraft deletes the stored draft, if there is one.
func (d *Document) DiscardDraft() error {
	if err := os.Remove(d.draftPath()); !os.IsNotExist(err) {
		return err
	}
	return nil
}
