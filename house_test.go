package main_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"
)

// These tests enforce the project's structure: which packages and libraries each package may
// import, what pure packages must not do, and how long a function may be.

const module = "synod"

// packages lists what each package may import from this module (inside) and from other modules
// (outside). The longest prefix of a package's path applies.
var packages = map[string]struct{ inside, outside []string }{
	".":                          {[]string{"ui", "ui/"}, []string{"github.com/spf13/cobra"}},
	"docs":                       {},
	"internal/sim":               {inside: []string{"engine", "engine/timeline"}},
	"internal/testenv":           {outside: []string{"pgregory.net/rapid"}},
	"internal/persistent":        {},
	"internal/tracks":            {},
	"internal/formula":           {[]string{"engine"}, []string{"github.com/expr-lang/expr/"}},
	"internal/foundations":       {inside: []string{"engine", "engine/history", "internal/textbook/consistency", "internal/textbook/verdict"}},
	"internal/textbook":          {inside: []string{"quorum/sets", "internal/textbook/sat", "internal/textbook/verdict"}},
	"internal/textbook/notation": {inside: []string{"engine", "engine/text", "internal/textbook/"}},
	"internal/textbook/witness":  {inside: []string{"engine", "engine/script", "paxos", "paxos/raft", "quorum/sets", "internal/textbook/"}},
	"engine":                     {inside: []string{"internal/persistent"}, outside: []string{"golang.org/x/text/unicode/norm"}},
	"engine/enginetest":          {[]string{"engine", "engine/script"}, []string{"github.com/cockroachdb/datadriven"}},
	"engine/text":                {outside: []string{"golang.org/x/text/unicode/norm"}},
	"engine/pairs":               {[]string{"engine/text"}, []string{"github.com/goccy/go-yaml"}},
	"engine/timeline":            {inside: []string{"engine"}},
	"engine/script":              {[]string{"engine", "engine/pairs", "engine/text", "engine/timeline"}, []string{"github.com/goccy/go-yaml", "github.com/expr-lang/expr"}},
	"engine/explore":             {inside: []string{"engine"}},
	// Separate from enginetest, which engine/explore's own tests import: that would be a cycle.
	"engine/explore/exploretest":     {inside: []string{"engine", "engine/explore", "engine/enginetest"}},
	"engine/history":                 {[]string{"engine", "internal/persistent"}, []string{"github.com/anishathalye/porcupine"}},
	"engine/maelstrom":               {inside: []string{"engine", "engine/history", "internal/persistent"}},
	"engine/maelstrom/maelstromtest": {inside: []string{"engine/maelstrom"}},
	"paxos":                          {inside: []string{"engine", "quorum/sets", "quorum/arithmetic", "paxos/", "internal/persistent", "internal/formula"}},
	"quorum":                         {inside: []string{"engine", "quorum/", "internal/persistent"}},
	"quorum/ring":                    {inside: []string{"engine"}, outside: []string{"github.com/cespare/xxhash"}},
	"quorum/merkle":                  {inside: []string{"quorum/version"}},
	"quorum/sets":                    {},
	"quorum/version":                 {inside: []string{"engine"}},
	"quorum/arithmetic":              {[]string{"engine", "quorum/sets"}, []string{"gonum.org/v1/gonum/"}},
	"quorum/staleness":               {[]string{"engine", "engine/text"}, []string{"gonum.org/v1/gonum/"}},
	"presets":                        {inside: []string{"engine", "engine/", "internal/foundations/", "paxos", "paxos/", "quorum", "quorum/"}},
	"ui/cli":                         {[]string{"docs", "engine", "engine/", "internal/sim", "internal/textbook/", "internal/tracks", "presets", "ui", "ui/"}, []string{"github.com/spf13/cobra", "github.com/spf13/pflag", "golang.org/x/term", "github.com/aymanbagabas/go-udiff"}},
	"ui/cards":                       {inside: []string{"engine", "engine/", "presets", "ui/internal/network", "ui/internal/network/svg", "ui/internal/problem/picture", "ui/run", "ui/scene", "ui/scene/vector", "ui/show", "ui/store"}},
	"ui/config":                      {[]string{"engine", "engine/pairs", "engine/text"}, []string{"github.com/goccy/go-yaml", "github.com/adrg/xdg"}},
	"ui/glyph":                       {},
	"ui/licenses":                    {},
	"ui/link":                        {inside: []string{"engine/script"}},
	"ui/live":                        {},
	"ui/live/server":                 {[]string{"ui/live"}, []string{"golang.org/x/net/netutil"}},
	"ui/manual":                      {[]string{"docs", "presets", "ui/licenses"}, []string{"github.com/yuin/goldmark"}},
	"ui/site":                        {[]string{"engine/script", "internal/tracks", "presets", "ui", "ui/cards", "ui/licenses", "ui/link", "ui/made", "ui/manual", "ui/run", "ui/show", "ui/web/rest"}, []string{"github.com/go-fonts/dejavu/"}},
	"ui/web":                         {[]string{"engine/script", "presets", "ui", "ui/canvas", "ui/web/rest"}, []string{"charm.land/"}},
	"ui/run":                         {inside: []string{"engine", "engine/", "internal/sim", "presets", "ui/ask", "ui/show", "ui/store"}},
	"ui/talk":                        {inside: []string{"engine", "engine/script", "engine/timeline", "internal/sim", "internal/tracks", "presets", "ui/canvas", "ui/internal/network", "ui/internal/problem/picture", "ui/run", "ui/show", "ui/store"}},
	"ui/notes":                       {[]string{"engine", "engine/script", "ui/canvas", "ui/run", "ui/show", "ui/store"}, []string{"charm.land/"}},
	"ui/scene":                       {inside: []string{"engine", "engine/timeline", "ui/show"}},
	"ui/scene/cells":                 {inside: []string{"ui/canvas", "ui/scene"}},
	"ui/scene/vector":                {inside: []string{"ui/scene"}},
	"ui/own":                         {inside: []string{"engine/maelstrom"}},
	"ui/internal/stress":             {inside: []string{"engine", "engine/maelstrom"}},
	"ui/raster":                      {[]string{"ui/canvas", "ui/glyph"}, []string{"golang.org/x/image/", "github.com/go-fonts/dejavu/"}},
	"ui/internal":                    {forScreens, []string{"charm.land/"}},
	"ui/internal/broadcast":          {forScreens, []string{"charm.land/", "rsc.io/qr"}},
	"ui/internal/runscreen":          {append([]string{"ui/internal/broadcast", "ui/internal/compare", "ui/internal/rulecard"}, forScreens...), []string{"charm.land/"}},
	"ui/internal/network":            {[]string{"engine", "engine/timeline", "internal/sim", "ui/scene"}, []string{"github.com/charmbracelet/x/ansi"}},
	"ui/internal/network/svg":        {inside: []string{"engine", "ui/internal/network", "ui/scene/vector"}},
	"ui/internal/network/terminal":   {inside: []string{"ui/canvas", "ui/internal/network"}},
	"ui/internal/practicescreen":     {append([]string{"internal/textbook/notation", "ui/internal/problem/"}, forScreens...), []string{"charm.land/"}},
	"ui/internal/problem":            {inside: []string{"engine/script", "internal/textbook/", "quorum/sets", "ui/canvas", "ui/internal/problem/"}},
	"ui/internal/problem/picture":    {[]string{"engine", "engine/timeline", "internal/textbook/", "ui/run", "ui/scene/vector"}, []string{"golang.org/x/text/width"}},
	"ui/internal/widget":             {forScreens, []string{"charm.land/", "github.com/charmbracelet/x/ansi"}},
	"ui/internal/textsearch":         {outside: []string{"github.com/kljensen/snowball/english"}},
	"ui": {[]string{"engine", "engine/", "internal/persistent", "internal/sim", "presets", "ui/"}, []string{
		"charm.land/", "github.com/charmbracelet/", "github.com/spf13/cobra", "github.com/adrg/xdg", "golang.org/x/term",
	}},
}

// forScreens is what the packages under ui/internal may import. It has neither the shell nor any screen.
var forScreens = []string{
	"engine", "engine/", "internal/sim", "internal/tracks", "presets",
	"ui/canvas", "ui/cards", "ui/line", "ui/live", "ui/pane", "ui/run", "ui/scene", "ui/scene/", "ui/show", "ui/store",
	"ui/internal/catalog", "ui/internal/follower", "ui/internal/form", "ui/internal/keymap", "ui/internal/layout", "ui/internal/overlay",
	"ui/internal/network", "ui/internal/network/terminal",
	"ui/internal/problem/picture", "ui/internal/prompt", "ui/internal/runview", "ui/internal/screen", "ui/internal/textsearch", "ui/internal/widget",
}

// forTests lists the packages that only tests, or other such packages, may import.
var forTests = []string{"internal/testenv", "engine/enginetest", "engine/explore/exploretest", "engine/maelstrom/maelstromtest"}

// pure lists the pure package trees, nondeterministic the exceptions that use random sources or
// goroutines, and impureImports what pure packages may not import.
var (
	pure = []string{"engine", "paxos", "quorum", "presets", "internal/formula", "internal/foundations/clocks", "internal/foundations/replicas",
		"internal/textbook/sat", "internal/textbook/raftlog", "internal/textbook/acceptors", "internal/textbook/consistency", "internal/textbook/clocks"}
	nondeterministic = []string{"engine/explore", "quorum/staleness", "engine/maelstrom/maelstromtest"}
	impureImports    = []string{
		"time", "math/rand", "math/rand/v2", "crypto/rand", "os", "os/exec", "os/signal", "os/user", "sync", "sync/atomic",
		"net", "net/http", "syscall", "unsafe", "runtime", "runtime/debug", "context", "log", "log/slog", "flag", "plugin",
	}
)

const maxFunction = 60

// source is one file that is not a test.
type source struct {
	name, pkg string // the file's path; its package's path in the module, "." for the root
	file      *ast.File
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
		f, err := parser.ParseFile(fset, name, text, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, source{name, path.Dir(name), f})
	})
	parsedSources = out
	return out
}

// walk calls visit for every file of the module.
func walk(t *testing.T, visit func(name string, text []byte)) {
	t.Helper()
	err := filepath.WalkDir(".", func(name string, d fs.DirEntry, err error) error {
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
		text, err := os.ReadFile(name)
		if err == nil {
			visit(filepath.ToSlash(name), text)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// isModule reports whether dir is the root of a module.
func isModule(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "go.mod"))
	return err == nil
}

// within reports whether p is one of the paths or below one of them.
func within(p string, paths []string) bool {
	return slices.ContainsFunc(paths, func(q string) bool { return p == q || strings.HasPrefix(p, q+"/") })
}

func isPure(pkg string) bool { return within(pkg, pure) && !within(pkg, nondeterministic) }

// ruleKey returns the key in packages that applies to pkg.
func ruleKey(pkg string) string {
	for p := pkg; p != "."; p = path.Dir(p) {
		if _, ok := packages[p]; ok {
			return p
		}
	}
	return "."
}

// allowed reports whether the list permits import path p. An entry that ends in a slash permits
// everything below it.
func allowed(p string, list []string) bool {
	return slices.ContainsFunc(list, func(a string) bool {
		return p == a || strings.HasPrefix(p, strings.TrimSuffix(a, "/")+"/") && (strings.HasSuffix(a, "/") || strings.Contains(a, "."))
	})
}

func TestPackagesImportOnlyWhatTheyMay(t *testing.T) {
	for _, s := range sources(t) {
		r := packages[ruleKey(s.pkg)]
		for _, imp := range s.file.Imports {
			p, _ := strconv.Unquote(imp.Path.Value)
			first, _, _ := strings.Cut(p, "/")
			switch {
			case first == module:
				if own := strings.TrimPrefix(p, module+"/"); !allowed(own, r.inside) || slices.Contains(forTests, own) && !slices.Contains(forTests, s.pkg) {
					t.Errorf("%s: %s may not import %s", s.name, s.pkg, p)
				}
			case strings.Contains(first, "."):
				if !allowed(p, r.outside) {
					t.Errorf("%s: library %s is not allowed in %s", s.name, p, s.pkg)
				}
			case s.name == "engine/panics.go" && p == "runtime": // locates a panic; no state depends on it
			case s.name == "engine/enginetest/garbage.go" && p == "runtime/debug": // tunes the garbage collector for tests
			case isPure(s.pkg) && slices.Contains(impureImports, p):
				t.Errorf("%s: %s in a package that is pure", s.name, p)
			}
		}
	}
}

func TestOnlyMainAndUIOpenFiles(t *testing.T) {
	for _, s := range sources(t) {
		for _, imp := range s.file.Imports {
			if imp.Path.Value == `"os"` && s.pkg != "." && !within(s.pkg, []string{"ui"}) && !slices.Contains(forTests, s.pkg) {
				t.Errorf("%s imports os", s.name)
			}
		}
	}
}

func TestFunctionsAreShort(t *testing.T) {
	for _, s := range sources(t) {
		for _, d := range s.file.Decls {
			f, ok := d.(*ast.FuncDecl)
			if !ok || isTable(f) {
				continue
			}
			from, to := fset.Position(f.Pos()), fset.Position(f.End())
			if n := to.Line - from.Line + 1; n > maxFunction {
				t.Errorf("%s: %s has %d lines, want at most %d", from, f.Name.Name, n, maxFunction)
			}
		}
	}
}

// isTable reports whether f only returns a composite literal.
func isTable(f *ast.FuncDecl) bool {
	if f.Body == nil || len(f.Body.List) != 1 {
		return false
	}
	r, ok := f.Body.List[0].(*ast.ReturnStmt)
	if !ok || len(r.Results) != 1 {
		return false
	}
	_, ok = r.Results[0].(*ast.CompositeLit)
	return ok
}

// selfExplanatory lists the methods that need no doc comment.
var selfExplanatory = []string{"String", "Error", "Unwrap", "Kind", "Key", "Text", "AppendTo", "Fields", "Step"}

func TestExportedNamesAreDocumented(t *testing.T) {
	documented := map[string]bool{}
	for _, s := range sources(t) {
		documented[s.pkg] = documented[s.pkg] || s.file.Doc.Text() != ""
		group, end := "", 0 // one comment may cover adjacent one-line functions
		for _, d := range s.file.Decls {
			f, ok := d.(*ast.FuncDecl)
			if from := fset.Position(d.Pos()).Line; !ok || f.Doc != nil || from != end+1 {
				group = ""
			}
			end = fset.Position(d.End()).Line
			if ok && f.Doc != nil {
				group = f.Doc.Text()
			}
			for _, name := range undocumented(d) {
				if !strings.Contains(group, name) {
					t.Errorf("%s: %s has no comment", fset.Position(d.Pos()), name)
				}
			}
		}
	}
	for pkg, ok := range documented {
		if !ok {
			t.Errorf("package %s has no comment", pkg)
		}
	}
}

func undocumented(d ast.Decl) (names []string) {
	switch d := d.(type) {
	case *ast.FuncDecl:
		if d.Doc == nil && d.Name.IsExported() && !(d.Recv != nil && (slices.Contains(selfExplanatory, d.Name.Name) || !exportedReceiver(d.Recv))) {
			names = append(names, d.Name.Name)
		}
	case *ast.GenDecl:
		for _, spec := range d.Specs {
			switch spec := spec.(type) {
			case *ast.TypeSpec:
				if spec.Name.IsExported() && d.Doc == nil && spec.Doc == nil && spec.Comment == nil {
					names = append(names, spec.Name.Name)
				}
			case *ast.ValueSpec:
				for _, n := range spec.Names {
					if n.IsExported() && d.Doc == nil && spec.Doc == nil && spec.Comment == nil {
						names = append(names, n.Name)
					}
				}
			}
		}
	}
	return names
}

func exportedReceiver(r *ast.FieldList) bool {
	name := ""
	ast.Inspect(r.List[0].Type, func(n ast.Node) bool {
		if id, ok := n.(*ast.Ident); ok && name == "" {
			name = id.Name
		}
		return name == ""
	})
	return ast.IsExported(name)
}

func TestPropertyTestsAreSeeded(t *testing.T) {
	unseeded := regexp.MustCompile(`\b(rapid\.(Make)?Check|quick\.Check(Equal)?)\(`)
	walk(t, func(name string, text []byte) {
		if call := unseeded.Find(text); call != nil && strings.HasSuffix(name, "_test.go") {
			t.Errorf("%s calls %s…), which draws a new seed in every run; use testenv.CheckProperty", name, call)
		}
	})
}

// machinePath matches paths that exist on one machine only.
var machinePath = regexp.MustCompile(`(^|[\s"'(=])/(home|root|Users|mnt|work)/\w`)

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
			if strings.Contains(line, "/") && machinePath.MatchString(line) || strings.Contains(line, here) {
				t.Errorf("%s:%d names a path of one machine: %s", name, i+1, strings.TrimSpace(line))
			}
		}
	})
}
