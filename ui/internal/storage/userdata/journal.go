package userdata

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"
)

// Journal mirrors an append-only text in a file. After a failed write the file still holds a prefix
// of the text, and the next write catches up.
type Journal struct {
	create  func() (*os.File, error)
	file    *os.File    // nil before the first write and after an error
	opened  fs.FileInfo // identifies file, which another program may replace at path
	path    string      // empty until the file is created
	mode    fs.FileMode
	written int // the number of bytes of the text that are in the file
	// Put replaces f.Write if it is not nil. Tests use it to simulate a full disk.
	Put func(f *os.File, text []byte) (int, error)
}

// NewJournal returns a journal that calls create to make its file on the first write, and again if
// another program has modified the file.
func NewJournal(create func() (*os.File, error)) *Journal {
	return &Journal{create: create, mode: 0o600}
}

// Continue returns a journal for a world-readable file at path, and the file's current content.
// Later texts must start with that content.
func Continue(path string) (j *Journal, text []byte, err error) {
	j = &Journal{path: path, mode: 0o644, create: func() (*os.File, error) {
		return nil, refusedf("%s has been changed by another program", path)
	}}
	text, err = os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		_, err = os.Stat(filepath.Dir(path))
	}
	return j, text, withUserPath(err, path)
}

// Path returns the journal's file, or "" if it has none.
func (j *Journal) Path() string { return j.path }

// Keep appends the part of text that the file lacks. After an error, the next call resumes where
// this one stopped.
func (j *Journal) Keep(text []byte) error {
	if j.file == nil || !j.isIntact() {
		if err := j.reopen(text); err != nil {
			return err
		}
	}
	put := j.Put
	if put == nil {
		put = (*os.File).Write
	}
	n, err := put(j.file, text[j.written:])
	j.written += n
	if err != nil {
		j.closeFile()
	}
	return unwrapPathError(err)
}

// RankBehind renames the journal's recording, so that List and Last take it to be older than the recording at path.
func (j *Journal) RankBehind(path string) error {
	own, isRecording := parseRecordingName(filepath.Base(j.path))
	other, hasOther := parseRecordingName(filepath.Base(path))
	if !isRecording || !hasOther || own.Begun.Before(other.Begun) {
		return nil
	}

	older := own.Path
	for begun := other.Begun; fileExists(older); {
		begun = begun.Add(-time.Millisecond)
		older = recordingPath(begun, own.Name)
	}

	j.closeFile() // Windows cannot rename an open file
	if err := os.Rename(j.path, older); err != nil {
		return err
	}
	ReadSources().Of(j.path).Keep(older)
	j.path = older
	return nil
}

func fileExists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// isIntact reports whether the file is still at its path with the expected size. It may have been
// removed, or modified by another program.
func (j *Journal) isIntact() bool {
	atPath, err := os.Stat(j.path)
	return err == nil && atPath.Size() == int64(j.written) && os.SameFile(atPath, j.opened)
}

// reopen opens the journal's file if it holds a prefix of text, and otherwise creates a new one.
func (j *Journal) reopen(text []byte) error {
	j.closeFile()
	if j.path != "" {
		f, err := os.OpenFile(j.path, os.O_RDWR|os.O_APPEND, 0)
		if errors.Is(err, fs.ErrNotExist) {
			_ = os.MkdirAll(filepath.Dir(j.path), 0o700) // on failure, OpenFile reports the cause
			f, err = os.OpenFile(j.path, os.O_RDWR|os.O_APPEND|os.O_CREATE|os.O_EXCL, j.mode)
		}
		if err != nil {
			return unwrapPathError(err)
		}
		existing, err := io.ReadAll(f)
		if err == nil && bytes.HasPrefix(text, existing) {
			return j.adoptFile(f, len(existing))
		}
		f.Close() // another program modified it: leave it alone
	}
	f, err := j.create()
	if err != nil {
		return unwrapPathError(err)
	}
	j.path = f.Name()
	return j.adoptFile(f, 0)
}

// adoptFile makes f the journal's file. It already holds the first written bytes of the text.
func (j *Journal) adoptFile(f *os.File, written int) (err error) {
	j.file = f
	j.written = written

	j.opened, err = f.Stat()
	if err != nil {
		j.closeFile()
	}
	return unwrapPathError(err)
}

// closeFile closes the file so that the next write reopens it.
func (j *Journal) closeFile() {
	if j.file != nil {
		_ = j.file.Close() // reopen checks the content
		j.file = nil
	}
}

// Close writes the rest of text, syncs the file and closes it. If that fails with fewer than
// minSize bytes written, it removes the file as unreadable.
func (j *Journal) Close(text []byte, minSize int) error {
	err := j.Keep(text)
	if err == nil {
		err = errors.Join(unwrapPathError(j.file.Sync()), unwrapPathError(j.file.Close()))
		j.file = nil
	}
	if err != nil && j.path != "" && j.written < minSize {
		_ = os.Remove(j.path)
		j.path = ""
	}
	return err
}

// Rescue saves a text that could not be written to its proper place in the temporary directory, and
// returns the path.
func Rescue(text string) (path string, err error) {
	path = filepath.Join(os.TempDir(), "synod-"+time.Now().Format(timeLayout)+recordingExt)
	return path, (&Target{Path: path, private: true}).Write(context.Background(), Text(text))
}

// unwrapPathError strips the operation and file name from err.
func unwrapPathError(err error) error {
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		return pathErr.Err
	}
	return err
}
