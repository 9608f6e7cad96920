package userdata

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/adrg/xdg"
)

const (
	recordingExt = ".synod"
	timeLayout   = "20060102-150405.000"
)

// ErrNone is returned when there is no recording.
var ErrNone = errors.New("there is no recording yet; every interactive run is recorded")

// Recording describes a file in the recordings directory.
type Recording struct {
	Path  string
	Name  string // the sanitized name of the scenario or file
	Begun time.Time
	Used  time.Time // Begun, or the time of the latest Action if ListByUse has put it first
}

// Folder returns the recordings directory, which may not exist.
func Folder() string { return filepath.Join(xdg.DataHome, "synod", "recordings") }

// Recorder returns a function that calls Create(name), for NewJournal.
func Recorder(name string) func() (*os.File, error) {
	return func() (*os.File, error) { return Create(name) }
}

// Create creates an empty recording for the named run. Its file name is unique
// and sorts after those of all earlier recordings.
func Create(name string) (*os.File, error) {
	if err := os.MkdirAll(Folder(), 0o700); err != nil {
		return nil, fmt.Errorf("cannot save the recording: %w", err)
	}
	now := time.Now().Truncate(time.Millisecond)
	if last, err := Last(); err == nil && !now.After(last.Used) {
		now = last.Used.Add(time.Millisecond)
	}
	for ; ; now = now.Add(time.Millisecond) {
		f, err := os.OpenFile(recordingPath(now, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL|os.O_APPEND, 0o600)
		if !errors.Is(err, fs.ErrExist) {
			return f, err
		}
	}
}

// recordingPath returns the path of a recording. Recordings are ordered by the time in their names.
func recordingPath(begun time.Time, name string) string {
	return filepath.Join(Folder(), begun.Format(timeLayout)+"-"+sanitizeName(name)+recordingExt)
}

// sanitizeName reduces a scenario or file name to at most 60 letters, digits, - and _.
func sanitizeName(name string) string {
	name = strings.TrimSuffix(filepath.Base(name), recordingExt)
	name = strings.Map(func(r rune) rune {
		switch {
		case r >= 'a' && r <= 'z', r >= 'A' && r <= 'Z', r >= '0' && r <= '9', r == '-', r == '_':
			return r
		}
		return '-'
	}, name)
	name = strings.Trim(name[:min(len(name), 60)], "-")
	return cmp.Or(name, "run")
}

// List returns the recordings, newest first. A missing directory is not an error.
func List() ([]Recording, error) {
	entries, err := os.ReadDir(Folder())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var out []Recording
	for _, e := range slices.Backward(entries) {
		if r, ok := parseRecordingName(e.Name()); ok && e.Type().IsRegular() {
			out = append(out, r)
		}
	}
	return out, nil
}

// parseRecordingName parses a file name produced by Create.
func parseRecordingName(file string) (Recording, bool) {
	if len(file) <= len(timeLayout)+1 || !strings.HasSuffix(file, recordingExt) {
		return Recording{}, false
	}
	begun, err := time.ParseInLocation(timeLayout, file[:len(timeLayout)], time.Local)
	if err != nil {
		return Recording{}, false
	}
	name := strings.TrimSuffix(file[len(timeLayout)+1:], recordingExt)
	return Recording{filepath.Join(Folder(), file), name, begun, begun}, true
}

// Last returns the recording in which the user has acted last, or ErrNone.
func Last() (Recording, error) {
	all, err := ListByUse()
	if err == nil && len(all) == 0 {
		err = ErrNone
	}
	if err != nil {
		return Recording{}, err
	}
	return all[0], nil
}

// Of reports whether r is named after a scenario or a file. Only its Source tells files of one name apart.
func (r *Recording) Of(name string) bool { return r.Name == sanitizeName(name) }
