package document

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/vocabulary"
	"synod/presets"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/userdata"
)

// This file keeps the list of the files that the user has saved, wherever they are.

// Extension is that of a script's file.
const Extension = ".synod"

// maxNameLength is the number of characters after which a suggested name takes no further word.
const maxNameLength = 30

// SuggestName returns an unused file name with the first words of a title. A script does not get the name of anything
// built in, which it would hide.
func SuggestName(title, extension string) string {
	name := ""
	isSeparator := func(r rune) bool { return !unicode.In(r, unicode.Letter, unicode.Number, unicode.Mark) }
	for word := range strings.FieldsFuncSeq(strings.ToLower(title), isSeparator) {
		if utf8.RuneCountInString(name) < maxNameLength {
			name += fmt.Sprintf("-%.*s", maxNameLength, word)
		}
	}

	name = cmp.Or(strings.TrimPrefix(name, "-"), "run")
	if extension == Extension && isBuiltInName(name) {
		name = "my-" + name
	}
	return userdata.Free(name + extension)
}

// isBuiltInName reports whether a name is that of a scenario, a playlist, a protocol or a real system.
func isBuiltInName(name string) bool {
	_, isScenario := presets.Find(name)
	_, isPlaylist := presets.FindPlaylist(name)
	return isScenario || isPlaylist || slices.ContainsFunc(presets.Protocols(), func(p *engine.Protocol) bool {
		isSystem := slices.ContainsFunc(p.Labels, func(set vocabulary.LabelSet) bool { return set.Name == name })
		return p.Name == name || isSystem
	})
}

// IsAutomatic reports whether a path is in the folder of automatic recordings.
func IsAutomatic(path string) bool {
	target, _ := filepath.EvalSymlinks(path) // a new file has none
	return userdata.IsSameFile(filepath.Dir(cmp.Or(target, path)), userdata.Folder())
}

func listFile() string { return filepath.Join(filepath.Dir(userdata.Folder()), "files") }

func readList() []string {
	text, _ := os.ReadFile(listFile()) // without the file, nothing has been saved
	return splitText(string(text))
}

// ListSaved returns the paths of the saved files that still exist, the latest first.
func ListSaved() []string {
	return slices.DeleteFunc(readList(), func(path string) bool {
		info, err := os.Stat(path)
		return err != nil || !info.Mode().IsRegular()
	})
}

// AddToSaved puts a file at the top of the list.
func AddToSaved(path string) error {
	path, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(listFile()), 0o700); err != nil {
		return err
	}
	others := slices.DeleteFunc(readList(), func(other string) bool { return other == path || userdata.IsSameFile(other, path) })
	return userdata.Replace(listFile(), userdata.Text(strings.Join(append([]string{path}, others...), "\n")+"\n"))
}

// Rename gives a saved file another name in its folder, and makes a recording a saved file. It returns
// the new path, and never replaces a file.
func Rename(path, name string) (string, error) {
	name = strings.TrimSuffix(name, Extension)
	if strings.Trim(name, ". ") == "" || strings.ContainsAny(name, `/\`) {
		return "", errors.New("expected a name without a folder, such as leader-fails")
	}
	folder := filepath.Dir(path)
	if IsAutomatic(path) {
		if isPartOfLongRecording(path) {
			return "", errors.New("a recording in several files cannot be renamed")
		}
		folder = filepath.Join(filepath.Dir(userdata.Folder()), "saved")
	}
	renamed := filepath.Join(folder, name+Extension)
	isItself := strings.EqualFold(renamed, path) && userdata.IsSameFile(renamed, path) // also on a disk that ignores case
	if _, err := os.Lstat(renamed); err == nil && !isItself {
		return "", fmt.Errorf("%s already exists; choose another name", name+Extension)
	}
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return "", err
	}
	if err := os.Rename(path, renamed); err != nil {
		return "", fmt.Errorf("cannot rename it: %w", errors.Unwrap(err))
	}
	if s, _, err := recfile.Read(renamed); err == nil && IsAutomatic(path) {
		_ = userdata.Replace(renamed, userdata.Text(s.Print())) // with its edits applied; on failure the log is intact
	}
	return renamed, errors.Join(AddToSaved(renamed), playlist.NoteRenamed(path, renamed))
}

// Delete deletes a saved file or a recording. A lecture that has shown it is handed out without its what-ifs.
func Delete(path string) error {
	if err := os.Remove(path); err != nil {
		return err
	}
	return playlist.NoteRenamed(path, "")
}

// isPartOfLongRecording reports whether a recording continues another, or is full enough to be continued.
func isPartOfLongRecording(path string) bool {
	text, _ := os.ReadFile(path) // renaming reports the problem
	return len(text) > script.MaxFileSize*7/8 || bytes.Contains(text, []byte("\ncontinues: "))
}
