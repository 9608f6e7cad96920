package raft

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

// A file that has a sibling X_faulty.go holds correct Raft only, and so does server.go.
func TestMainPathReadsNoSwitch(t *testing.T) {
	files, _ := filepath.Glob("*_faulty.go")
	if len(files) < 5 {
		t.Fatalf("files of faulty variants = %v, want at least 5", files)
	}
	positions := token.NewFileSet()
	for _, name := range append(files, "server.go") {
		file, err := parser.ParseFile(positions, strings.Replace(name, "_faulty", "", 1), nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			if selector, ok := n.(*ast.SelectorExpr); ok {
				if _, isSwitch := reflect.TypeFor[switches]().FieldByName(selector.Sel.Name); isSwitch {
					t.Errorf("%s reads the switch %s; want that in a faulty… method", positions.Position(n.Pos()), selector.Sel.Name)
				}
			}
			return true
		})
	}
}
