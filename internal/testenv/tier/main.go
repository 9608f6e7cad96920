// Tier prints a pattern for go test -run that selects the tests of a tier, so that CI does not
// repeat with SYNOD_LONG the tests on which it has no effect. Run it in the root of the module.
//
// A test belongs to the tier "release" if its comment has the line //synod:release. Any other test
// belongs to the tier "long" if it may read SYNOD_LONG, directly or through its package's test files.
package main

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"log"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

func main() {
	flag.Parse()
	folders := map[string][]ast.Decl{}
	err := filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments)
		if err == nil {
			folders[filepath.Dir(path)] = append(folders[filepath.Dir(path)], file.Decls...)
		}
		return err
	})
	if err != nil {
		log.Fatal(err)
	}
	var names []string
	for _, decls := range folders {
		names = append(names, sortTests(decls)[flag.Arg(0)]...)
	}
	if names == nil {
		log.Fatalf("the tier %q has no tests; expected long or release", flag.Arg(0))
	}
	slices.Sort(names)
	fmt.Printf("^(%s)$\n", strings.Join(slices.Compact(names), "|"))
}

var testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)

// sortTests returns the names of a package's tests by tier.
func sortTests(decls []ast.Decl) map[string][]string {
	readers, tiers := findReaders(decls), map[string][]string{}
	isDirective := func(c *ast.Comment) bool { return c.Text == "//synod:release" }
	for _, decl := range decls {
		switch f, ok := decl.(*ast.FuncDecl); {
		case !ok || !testName.MatchString(f.Name.Name):
		case f.Doc != nil && slices.ContainsFunc(f.Doc.List, isDirective):
			tiers["release"] = append(tiers["release"], f.Name.Name)
		case readers[f.Name.Name] || readers["TestMain"] || readers["init"]:
			tiers["long"] = append(tiers["long"], f.Name.Name)
		}
	}
	return tiers
}

// findReaders returns the names whose declarations may read SYNOD_LONG. It ignores scopes, which
// can only add names.
func findReaders(decls []ast.Decl) map[string]bool {
	readers := map[string]bool{"testenv": true, "exploretest": true, `"SYNOD_LONG"`: true}
	for count := 0; count < len(readers); {
		count = len(readers)
		for _, decl := range decls {
			ast.Inspect(decl, func(n ast.Node) bool {
				names := declaredNames(n)
				for _, name := range names {
					if name.Name != "_" && mentions(n, readers) {
						readers[name.Name] = true
					}
				}
				return names == nil
			})
		}
	}
	return readers
}

func declaredNames(n ast.Node) []*ast.Ident {
	switch n := n.(type) {
	case *ast.FuncDecl:
		return []*ast.Ident{n.Name}
	case *ast.TypeSpec:
		return []*ast.Ident{n.Name}
	case *ast.ValueSpec:
		return n.Names
	}
	return nil
}

// mentions reports whether a syntax tree contains an identifier or literal that is in words. It serves to find the
// tests that depend on SYNOD_LONG, so it skips testenv.CheckProperty, which does the same work either way.
func mentions(root ast.Node, words map[string]bool) (found bool) {
	ast.Inspect(root, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			return n.Sel.Name != "CheckProperty"
		case *ast.Ident:
			found = found || words[n.Name]
		case *ast.BasicLit:
			found = found || words[n.Value]
		}
		return !found
	})
	return found
}
