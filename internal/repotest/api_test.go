package repotest

import (
	"flag"
	"go/ast"
	"os"
	"slices"
	"strings"
	"testing"
)

var updateAPI = flag.Bool("update", false, "regenerate testdata/api.txt")

const apiFile = "internal/repotest/testdata/api.txt"

// An exported name can never be removed, so adding one has to show up in a review.
func TestExportedNamesArePinned(t *testing.T) {
	var got []string
	for _, s := range sources(t) {
		if s.file.Name.Name == "main" || slices.Contains(strings.Split(s.pkg, "/"), "internal") {
			continue
		}
		for _, d := range s.file.Decls {
			for _, name := range exportedNames(d) {
				got = append(got, s.pkg+" "+name)
			}
		}
	}
	slices.Sort(got)
	got = slices.Compact(got)
	if *updateAPI {
		if err := os.WriteFile(apiFile, []byte(strings.Join(got, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	text, err := os.ReadFile(apiFile)
	if err != nil {
		t.Fatal(err)
	}
	want := strings.Split(strings.TrimSpace(string(text)), "\n")
	slices.Sort(want)
	for _, name := range got {
		if _, found := slices.BinarySearch(want, name); !found {
			t.Errorf("new exported name %q: move it under internal/, or run go test ./internal/repotest -update", name)
		}
	}
	for _, name := range want {
		if _, found := slices.BinarySearch(got, name); !found {
			t.Errorf("exported name %q is gone: keep it and mark it Deprecated", name)
		}
	}
}

// exportedNames returns the exported names of a declaration, with fields and methods as Type.Name.
func exportedNames(d ast.Decl) (names []string) {
	add := func(prefix string, idents ...*ast.Ident) {
		for _, id := range idents {
			if id.IsExported() {
				names = append(names, prefix+id.Name)
			}
		}
	}
	switch d := d.(type) {
	case *ast.FuncDecl:
		if d.Recv == nil {
			add("", d.Name)
		} else if recv := typeName(d.Recv.List[0].Type); recv.IsExported() {
			add(recv.Name+".", d.Name)
		}
	case *ast.GenDecl:
		for _, spec := range d.Specs {
			switch spec := spec.(type) {
			case *ast.ValueSpec:
				add("", spec.Names...)
			case *ast.TypeSpec:
				add("", spec.Name)
				if spec.Name.IsExported() {
					add(spec.Name.Name+".", members(spec.Type)...)
				}
			}
		}
	}
	return names
}

// members returns the fields of a struct or the methods of an interface.
func members(typ ast.Expr) (idents []*ast.Ident) {
	var fields []*ast.Field
	switch typ := typ.(type) {
	case *ast.StructType:
		fields = typ.Fields.List
	case *ast.InterfaceType:
		fields = typ.Methods.List
	}
	for _, f := range fields {
		if f.Names == nil {
			idents = append(idents, typeName(f.Type))
		}
		idents = append(idents, f.Names...)
	}
	return idents
}

// typeName returns the name of a receiver's or an embedded field's type.
func typeName(typ ast.Expr) *ast.Ident {
	switch typ := typ.(type) {
	case *ast.Ident:
		return typ
	case *ast.StarExpr:
		return typeName(typ.X)
	case *ast.SelectorExpr:
		return typ.Sel
	case *ast.IndexExpr:
		return typeName(typ.X)
	case *ast.IndexListExpr:
		return typeName(typ.X)
	}
	return ast.NewIdent("_")
}
