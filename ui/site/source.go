package site

import (
	"archive/zip"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// Carried is synod's own source, embedded by package main or by a release, or nil. It lets users build their
// own protocols without a checkout.
var Carried fs.FS

// sourceParts lists the files and directories that another module needs to build against synod.
var sourceParts = []string{
	"go.mod", "go.sum", "LICENSE", "main.go", "main_js.go", "source.go",
	"source_gen.go", "docs", "engine", "internal", "paxos", "presets", "quorum", "ui",
}

// testFolders hold only tests and their helpers.
var testFolders = []string{"ui/apptest", "ui/e2e"}

// sourceExtensions lists the kinds of files in those directories. A checkout may also hold binaries and profiles.
var sourceExtensions = []string{".c", ".css", ".gif", ".go", ".html", ".js", ".md", ".svg", ".synod", ".txt", ".vim", ".yaml", ".zip"}

// SourceIn returns synod's source in dir. If dir is empty, it returns the embedded source, or else
// the checkout that this program was built from.
func SourceIn(dir string) (fs.FS, error) {
	switch {
	case dir != "" && !IsSource(dir):
		return nil, ErrNone
	case dir != "":
		return os.DirFS(dir), nil
	case Carried != nil:
		return Carried, nil
	}
	dir, err := Source()
	if err != nil {
		return nil, err
	}
	return os.DirFS(dir), nil
}

// CopySource copies source, without tests, hidden files and build products, to dir, which must not exist.
func CopySource(dir string, source fs.FS) error {
	if _, err := os.Lstat(dir); !errors.Is(err, fs.ErrNotExist) {
		return &fs.PathError{Op: "write", Path: dir, Err: fs.ErrExist}
	}
	return walkSource(source, func(name string, text []byte) error {
		to := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
			return err
		}
		return os.WriteFile(to, text, 0o644)
	})
}

// archiveSource writes the files that CopySource copies as a zip archive.
func archiveSource(out io.Writer, source fs.FS) error {
	archive := zip.NewWriter(out)
	err := walkSource(source, func(name string, text []byte) error {
		file, err := archive.Create(name)
		if err == nil {
			_, err = file.Write(text)
		}
		return err
	})
	return errors.Join(err, archive.Close())
}

// walkSource calls visit for each file that another module needs.
func walkSource(source fs.FS, visit func(name string, text []byte) error) error {
	for _, part := range sourceParts {
		err := fs.WalkDir(source, part, func(name string, d fs.DirEntry, err error) error {
			switch {
			case errors.Is(err, fs.ErrNotExist) && (name == "source.go" || name == "source_gen.go" || name == "internal"):
				return nil // not every release has them
			case err != nil:
				return err
			case d.IsDir() && (isIgnoredByGo(d.Name()) || slices.Contains(testFolders, name)):
				return fs.SkipDir
			case d.IsDir() || !isSourceFile(name):
				return nil
			}

			text, err := fs.ReadFile(source, name)
			if err != nil {
				return err
			}
			return visit(name, text)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// isIgnoredByGo reports whether the go command skips a file or directory with this base name.
func isIgnoredByGo(base string) bool {
	return base == "testdata" || strings.HasPrefix(base, ".") || strings.HasPrefix(base, "_")
}

func isSourceFile(name string) bool {
	if isIgnoredByGo(path.Base(name)) || strings.HasSuffix(name, "_test.go") {
		return false
	}
	return slices.Contains(sourceParts, name) || slices.Contains(sourceExtensions, path.Ext(name))
}
