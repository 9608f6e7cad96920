package playlist

import (
	"bytes"
	"encoding/json"
	"errors"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"synod/ui/internal/storage/userdata"
)

// Each lecture has one file beside the recordings, which is named after the second in which it began. The file is the
// playlist to hand out. Its last line is a comment with the lecture's state, for other processes to resume or follow it.

const (
	shownSuffix = "-shown.txt"
	timeLayout  = "2006-01-02-150405"
	stateMark   = "\n# state: "
)

// Path returns the path of the lecture's file, once it has been saved.
func (s *Shown) Path() string { return s.path }

// PageName returns a name for the exported page, which is that of no other lecture.
func (s *Shown) PageName() string {
	return "lecture-" + strings.TrimSuffix(filepath.Base(s.path), shownSuffix) + ".html"
}

// Save writes the lecture's file if anything has changed. A failure must not disturb the class, so only Close reports it.
func (s *Shown) Save() {
	if s.isChanged {
		s.isChanged = false
		s.saveErr = s.write()
	}
}

// Close saves the lecture for the last time, and repeats a write that has failed. A lecture that has not begun has
// nothing to resume or hand out, so its file is deleted instead.
func (s *Shown) Close() error {
	if !s.HasBegun() {
		_ = os.Remove(s.path) // a file that stays does no harm
		return nil
	}

	s.isChanged = s.isChanged || s.saveErr != nil
	s.Save()
	return s.saveErr
}

func (s *Shown) write() error {
	state, err := json.Marshal(s.state)
	if err != nil {
		return err
	}
	text := s.listHandOut().Format() + stateMark + string(state) + "\n"
	if s.path != "" {
		return userdata.Replace(s.path, userdata.Text(text))
	}

	if err := os.MkdirAll(userdata.Folder(), 0o700); err != nil {
		return err
	}

	path := findUnusedPath()
	if err := userdata.WriteNew(path, text); err != nil {
		return err
	}
	s.path = path
	return nil
}

// findUnusedPath returns the path for a lecture that begins now.
func findUnusedPath() string {
	for begun := time.Now(); ; begun = begun.Add(time.Second) {
		path := filepath.Join(userdata.Folder(), begun.Format(timeLayout)+shownSuffix)
		if _, err := os.Lstat(path); err != nil {
			return path
		}
	}
}

// SavedLectures yields each lecture that can be read, with the time of its last change, the most recent first.
func SavedLectures() iter.Seq2[*Shown, time.Time] {
	return func(yield func(*Shown, time.Time) bool) {
		for _, file := range listFiles() {
			if s := readShown(file.path); s != nil && !yield(s, file.changed) {
				return
			}
		}
	}
}

// FindShown returns the lecture in which a recording was made, or nil.
func FindShown(recording string) *Shown {
	for s := range SavedLectures() {
		if s.IndexOf(recording) >= 0 {
			return s
		}
	}
	return nil
}

// NoteRenamed makes every lecture that names a recording or a file name its new path instead. An empty path means that the
// recording has been deleted.
func NoteRenamed(old, path string) (err error) {
	for s, changed := range SavedLectures() {
		if s.rename(old, path) {
			// The time of the file tells which lecture was given last.
			err = errors.Join(err, s.write(), os.Chtimes(s.path, time.Time{}, changed))
		}
	}
	return err
}

// rename replaces a path in the lecture, and reports whether it had that.
func (s *Shown) rename(old, path string) (isChanged bool) {
	replace := func(names []string) (renamed []string) {
		for _, name := range names {
			if name == old || filepath.Join(userdata.Folder(), name) == old {
				name, isChanged = path, true
			}
			if name != "" {
				renamed = append(renamed, name)
			}
		}
		return renamed
	}

	for _, scene := range s.state.Scenes {
		scene.Recordings, scene.WhatIfs = replace(scene.Recordings), replace(scene.WhatIfs)

		options, isOfFile := strings.CutPrefix(scene.Entry, old)
		if isOfFile && path != "" && (options == "" || options[0] == '@' || strings.HasPrefix(options, " --")) {
			scene.Entry, isChanged = path+options, true
		}
	}
	if s.state.Position.Recording == old {
		s.state.Position.Recording = ""
	}
	return isChanged
}

// StripState returns a playlist without the state of its lecture. That line repeats every entry, so it must not count
// towards a playlist's limits.
func StripState(text []byte) []byte {
	if list, state, _ := bytes.Cut(text, []byte(stateMark)); json.Valid(state) {
		return list
	}
	return text
}

// IsHandOut reports whether a playlist is the file of a lecture, or a renamed copy of one.
func IsHandOut(path string, text []byte) bool {
	return strings.HasSuffix(path, shownSuffix) || bytes.Contains(text, []byte(stateMark))
}

// readShown returns the lecture in a file, or nil if the file has no valid state.
func readShown(path string) *Shown {
	text, _ := os.ReadFile(path) // an unreadable file has none
	return ParseShown(path, text)
}

// ParseShown returns the lecture whose file has a path and a text, or nil if that has no valid state.
func ParseShown(path string, text []byte) *Shown {
	_, state, _ := bytes.Cut(text, []byte(stateMark))

	s := &Shown{path: path}
	if json.Unmarshal(state, &s.state) != nil || slices.Contains(s.state.Scenes, nil) {
		return nil
	}
	return s
}

type shownFile struct {
	path    string
	changed time.Time
}

// listFiles returns the files of all lectures, the most recently changed first.
func listFiles() (files []shownFile) {
	entries, _ := os.ReadDir(userdata.Folder()) // without the folder there are none
	for _, entry := range slices.Backward(entries) {
		if !strings.HasSuffix(entry.Name(), shownSuffix) || !entry.Type().IsRegular() {
			continue
		}
		if info, err := entry.Info(); err == nil {
			files = append(files, shownFile{filepath.Join(userdata.Folder(), entry.Name()), info.ModTime()})
		}
	}

	slices.SortStableFunc(files, func(a, b shownFile) int { return b.changed.Compare(a.changed) })
	return files
}
