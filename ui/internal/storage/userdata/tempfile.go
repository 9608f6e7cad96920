package userdata

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"unicode/utf8"
)

// tempFile is a hidden file that is written next to its destination and then renamed. Its writer
// holds a lock on it.
type tempFile struct{ *os.File }

const tempSuffix = ".part"

// tempPrefix returns the prefix of the temporary files for path, shortened so that their names fit
// in 255 bytes.
func tempPrefix(path string) string {
	name := filepath.Base(path)
	for len(name) > 200 {
		_, n := utf8.DecodeLastRuneInString(name)
		name = name[:len(name)-n]
	}
	return "." + name + "."
}

// createTemp creates a temporary file with the mode and owner of the file that it will replace. It
// first removes those left by killed processes.
func createTemp(at destination, private bool) (*tempFile, error) {
	mode := fs.FileMode(0o666)
	if private {
		mode = 0o600
	}
	removeStaleTemps(at.path)
	for {
		name := siblingPath(at.path, fmt.Sprint(tempPrefix(at.path), rand.Uint64(), tempSuffix))
		f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
		if errors.Is(err, fs.ErrExist) {
			continue
		}
		if err != nil {
			return nil, err
		}
		tryLock(f)
		if !isSameFile(f, name) {
			f.Close()
			continue // removed as a leftover before we locked it
		}
		if at.existing != nil {
			copyOwner(f, at.existing)
			if err := f.Chmod(at.existing.Mode().Perm()); err != nil {
				return nil, errors.Join(err, f.Close(), os.Remove(name))
			}
		}
		return &tempFile{f}, nil
	}
}

// isSameFile reports whether name still refers to the open file f.
func isSameFile(f *os.File, name string) bool {
	here, err := f.Stat()
	there, err2 := os.Stat(name)
	return err == nil && err2 == nil && os.SameFile(here, there)
}

// removeStaleTemps removes the unlocked temporary files for path.
func removeStaleTemps(path string) {
	dir, err := os.Open(folderOf(path))
	if err != nil {
		return // the write will report the problem
	}
	defer dir.Close()
	names, _ := dir.Readdirnames(-1)
	for _, name := range names {
		digits, ours := strings.CutPrefix(name, tempPrefix(path))
		digits, isTemp := strings.CutSuffix(digits, tempSuffix)
		if !ours || !isTemp || digits == "" || strings.Trim(digits, "0123456789") != "" {
			continue
		}
		name = siblingPath(path, name)
		if f, err := os.Open(name); err == nil {
			free := tryLock(f)
			f.Close()
			if free {
				_ = os.Remove(name) // retried next time
			}
		}
	}
}

// commit moves the temporary file to its destination. If the destination did not exist, a file that
// has appeared there since is not replaced.
func (f *tempFile) commit(at destination) error {
	if at.existing != nil {
		return os.Rename(f.Name(), at.path)
	}
	switch err := os.Link(f.Name(), at.path); {
	case err == nil:
		return os.Remove(f.Name())
	case errors.Is(err, fs.ErrExist):
		return err
	}
	return os.Rename(f.Name(), at.path) // the file system has no hard links
}
