// Package repotest checks the repository as a whole: imports, purity, style and exported names. Its
// tests run in the root of the module.
package repotest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"log"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode/utf8"

	_ "synod/internal/testenv" // collects garbage less often
)

const module = "synod"

func TestMain(m *testing.M) {
	if err := os.Chdir("../.."); err != nil {
		log.Fatal(err)
	}
	m.Run()
}

// source is one file that is not a test.
type source struct {
	name, pkg string // the file's path; its package's path in the module, "." for the root
	file      *ast.File
	text      []byte
}

var fset = token.NewFileSet()

// parsedSources caches the result of sources.
var parsedSources []source

func sources(t *testing.T) []source {
	t.Helper()
	if parsedSources != nil {
		return parsedSources
	}
	var out []source
	walk(t, func(name string, text []byte) {
		if !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return
		}
		out = append(out, source{name, path.Dir(name), parseFile(t, name, text), text})
	})
	parsedSources = out
	return out
}

// parsedFiles caches the results of parseFile by name.
var parsedFiles = map[string]*ast.File{}

func parseFile(t *testing.T, name string, text []byte) *ast.File {
	t.Helper()
	if parsedFiles[name] == nil {
		f, err := parser.ParseFile(fset, name, text, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		parsedFiles[name] = f
	}
	return parsedFiles[name]
}

// walk calls visit for every file of the module.
func walk(t *testing.T, visit func(name string, text []byte)) {
	t.Helper()
	files, err := readModule()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		visit(f.name, f.text)
	}
}

type moduleFile struct {
	name string
	text []byte
}

// readModule returns every file of the module, read once. It opens them by their absolute paths: go test does not see
// that TestMain has changed the folder, and would keep a cached result after a file has changed.
var readModule = sync.OnceValues(func() ([]moduleFile, error) {
	root, err := os.Getwd()
	if err != nil {
		return nil, err
	}

	var files []moduleFile
	tree := os.DirFS(root)
	err = fs.WalkDir(tree, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.Name() == ".git" && d.IsDir(): // in a worktree .git is a file, and SkipDir would skip its siblings
			return fs.SkipDir
		case d.Name() == ".git":
			return nil
		case d.IsDir() && name != "." && isModule(name):
			return fs.SkipDir // a separate module has its own rules
		case !d.Type().IsRegular():
			return nil
		}
		text, err := fs.ReadFile(tree, name)
		files = append(files, moduleFile{name, text})
		return err
	})
	return files, err
})

// isModule reports whether dir is the root of a module.
func isModule(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "go.mod"))
	return err == nil
}

// within reports whether p is one of the paths or below one of them.
func within(p string, paths []string) bool {
	return slices.ContainsFunc(paths, func(q string) bool { return p == q || strings.HasPrefix(p, q+"/") })
}

// machinePath matches paths that exist on one machine only. Its second half, machineFolder, is much faster to find.
var (
	machineFolder = regexp.MustCompile(`/(home|root|Users|mnt|work)/\w`)
	machinePath   = regexp.MustCompile(`(^|[\s"'(=])` + machineFolder.String())
)

func TestNothingNamesAMachine(t *testing.T) {
	here, err := filepath.Abs(".")
	if err != nil {
		t.Fatal(err)
	}
	walk(t, func(name string, text []byte) {
		if !utf8.Valid(text) {
			return
		}
		for i, line := range strings.Split(string(text), "\n") {
			if (machineFolder.MatchString(line) && machinePath.MatchString(line)) || strings.Contains(line, here) {
				t.Errorf("%s:%d names a path of one machine: %s", name, i+1, strings.TrimSpace(line))
			}
		}
	})
}
