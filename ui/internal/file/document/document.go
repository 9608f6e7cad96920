// Package document saves a run back to the file that it was opened from, and keeps the list of the files
// that the user has saved. Edits change only the lines that they are about, so a hand-written scenario
// keeps its comments, claims and layout.
package document

import (
	"bytes"
	"errors"
	"os"
	"slices"

	"synod/engine/script"
	"synod/ui/internal/file/recfile"
	"synod/ui/store"
)

// Document is a file of the user's, as it was last read or written.
type Document struct {
	Path string

	text   []byte
	opened *script.Script // what the run was started with; nil once the file has been written
}

// Open returns the document that a script was read from, or nil if there is no such file. The run of a
// lesson or an exercise is the student's, and does not belong in its file.
func Open(s *script.Script) *Document {
	info, err := os.Stat(s.File)
	if err != nil || !info.Mode().IsRegular() || info.Size() > script.MaxFileSize || s.Head.Lesson.ID != "" || s.Head.Lesson.Goal != "" {
		return nil
	}
	text, err := os.ReadFile(s.File)
	if err != nil {
		return nil
	}
	return &Document{Path: s.File, text: text, opened: s}
}

// Created returns the document for a file that has just been written.
func Created(path, text string) *Document { return &Document{Path: path, text: []byte(text)} }

// IsAt reports whether path names the document's file.
func (d *Document) IsAt(path string) bool {
	own, err := os.Stat(d.Path)
	other, otherErr := os.Stat(path)
	return path == d.Path || err == nil && otherErr == nil && os.SameFile(own, other)
}

// Script returns the script in the file, with its edits applied.
func (d *Document) Script() (*script.Script, error) {
	s, _, err := recfile.Parse(d.Path, d.text)
	if err != nil {
		return nil, err
	}
	return recfile.Resolve(s)
}

// Update is the next content of a document.
type Update struct {
	// NeedsCopy means that the run has steps which the file does not take, because it is hand-written.
	NeedsCopy bool

	text []byte
}

// ErrOtherRun is the error of Prepare for a run that is not the file's, such as one with other rules.
var ErrOtherRun = errors.New("the run is not the one in the file")

// Prepare returns the content that saves a snapshot of the run. A recording takes everything. A
// hand-written file takes the title, the speed, the pauses, the trim, the marks, the notes and the chapters.
func (d *Document) Prepare(snapshot *script.Script) (*Update, error) {
	raw, truncated, err := recfile.Parse(d.Path, d.text)
	if err != nil {
		return nil, ErrOtherRun
	}
	isLog := truncated || raw.Head.Continues != "" || raw.Head.Encoding > 0 && slices.ContainsFunc(raw.Entries, recfile.IsEdit)
	file, err := recfile.Resolve(raw)
	if err != nil || d.opened != nil && !isSameScript(file, d.opened) {
		return nil, ErrOtherRun
	}
	if isLog {
		return &Update{text: []byte(snapshot.Print())}, nil
	}
	text, hasNewSteps, err := editLines(d.Path, d.text, snapshot)
	if (hasNewSteps || err != nil) && !isHandWritten(file) {
		return &Update{text: []byte(snapshot.Print())}, nil
	}
	return &Update{NeedsCopy: hasNewSteps, text: text}, err
}

// isSameScript reports whether two scripts differ at most in where they begin and end.
func isSameScript(a, b *script.Script) bool {
	withoutBacks := func(s *script.Script) []script.Entry {
		return slices.DeleteFunc(slices.Clone(s.Entries), func(e script.Entry) bool { return e.Kind == script.Back })
	}
	isSame := func(x, y script.Entry) bool { return x.Kind == y.Kind && x.Choice == y.Choice && x.Text == y.Text }
	return a.Head.Title == b.Head.Title && slices.EqualFunc(withoutBacks(a), withoutBacks(b), isSame)
}

// isHandWritten reports whether a script has anything that a recording of it would lack.
func isHandWritten(s *script.Script) bool {
	unrecorded := []script.EntryKind{script.Show, script.Highlight, script.Hide, script.All, script.Until}
	return s.Head.Encoding == 0 || s.Head.Figure != "" || s.Head.Guided || slices.ContainsFunc(s.Entries, func(e script.Entry) bool {
		return e.Comment != "" && !recfile.IsMoveToTrim(&e) || slices.Contains(unrecorded, e.Kind)
	})
}

// Changes reports whether an update differs from the document.
func (d *Document) Changes(u *Update) bool { return !bytes.Equal(d.text, u.text) }

// HasChangedOnDisk reports whether another program has changed the file. One that is gone has nothing to lose.
func (d *Document) HasChangedOnDisk() bool {
	text, err := os.ReadFile(d.Path)
	return err == nil && !bytes.Equal(text, d.text)
}

// Write replaces the file atomically.
func (d *Document) Write(u *Update) error {
	if err := store.Replace(d.Path, store.Text(string(u.text))); err != nil {
		return err
	}
	d.text, d.opened = u.text, nil
	return nil
}
