package document

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/ui/store"
)

// This file keeps the list of the files that the user has saved, wherever they are.

// Extension is that of a script's file.
const Extension = ".synod"

func listFile() string { return filepath.Join(filepath.Dir(store.Folder()), "files") }

// namedFolder holds the recordings that the user has given a name. Nothing is pruned there.
func namedFolder() string { return filepath.Join(filepath.Dir(store.Folder()), "saved") }

func readList() []string {
	text, _ := os.ReadFile(listFile()) // without the file, nothing has been saved
	return strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' })
}

// Saved returns the paths of the saved files that still exist, the latest first.
func Saved() []string {
	return slices.DeleteFunc(readList(), func(path string) bool {
		info, err := os.Stat(path)
		return err != nil || !info.Mode().IsRegular()
	})
}

// Remember puts a file at the top of the list, unless it is among the recordings.
func Remember(path string) error {
	path, err := filepath.Abs(path)
	if err != nil || filepath.Dir(path) == store.Folder() {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(listFile()), 0o700); err != nil {
		return err
	}
	others := slices.DeleteFunc(readList(), func(other string) bool { return other == path })
	return store.Replace(listFile(), store.Text(strings.Join(append([]string{path}, others...), "\n")+"\n"))
}

// Rename gives a saved file another name in its folder, and makes a recording a saved file. It returns
// the new path, and never replaces a file.
func Rename(path, name string) (string, error) {
	name = strings.TrimSuffix(name, Extension)
	if strings.Trim(name, ". ") == "" || strings.ContainsAny(name, `/\`) {
		return "", errors.New("expected a name without a folder, such as leader-fails")
	}
	folder := filepath.Dir(path)
	if folder == store.Folder() {
		if isPartOfLongRecording(path) {
			return "", errors.New("a recording in several files cannot be renamed")
		}
		folder = namedFolder()
	}
	renamed := filepath.Join(folder, name+Extension)
	if renamed == path {
		return path, nil
	}
	if _, err := os.Lstat(renamed); err == nil {
		return "", fmt.Errorf("%s already exists; choose another name", name+Extension)
	}
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return "", err
	}
	if err := os.Rename(path, renamed); err != nil {
		return "", fmt.Errorf("cannot rename it: %w", errors.Unwrap(err))
	}
	return renamed, Remember(renamed)
}

// isPartOfLongRecording reports whether a recording continues another, or is full enough to be continued.
func isPartOfLongRecording(path string) bool {
	text, _ := os.ReadFile(path) // renaming reports the problem
	return len(text) > script.MaxFileSize*7/8 || bytes.Contains(text, []byte("\ncontinues: "))
}
