package repotest

import (
	"go/ast"
	"go/doc/comment"
	"go/parser"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// A renaming tool changes the code and leaves the comments, and go doc prints a stale link as plain text.
func TestDocLinksNameWhatExists(t *testing.T) {
	index, files := nameIndex{}, map[string]*ast.File{}
	walk(t, func(name string, text []byte) {
		if strings.HasSuffix(name, ".go") {
			files[name] = parseFile(t, name, text)
			index.add(path.Dir(name), files[name])
		}
	})

	for name, f := range files {
		for _, group := range f.Comments {
			for _, link := range index.findStaleLinks(path.Dir(name), group) {
				t.Errorf("%s: the link [%s] names nothing", fset.Position(group.Pos()), link)
			}
		}
	}
}

func TestStaleDocLinksAreDetected(t *testing.T) {
	index := nameIndex{}
	for folder, text := range map[string]string{
		"a/base": "package base; type Base[T any] struct{ Field T }; func (*Base[T]) Method() {}; type Doer interface{ Do() }",
		"user":   `package user; import "synod/a/base"; type Outer struct{ *base.Base[int] }; type inner Outer; const Limit = 1`,
	} {
		f, err := parser.ParseFile(fset, "example.go", text, 0)
		if err != nil {
			t.Fatal(err)
		}
		index.add(folder, f)
	}

	for text, want := range map[string]int{
		"[Limit], [*Outer], [base.Base] and [synod/a/base.Doer]":          0,
		"[base.Base.Field], [base.Base.Method] and [base.Doer.Do]":        0,
		"[Outer.Base], [Outer.Field] and [inner.Method]":                  0,
		"[io.Reader], rows[Gone], [], [1 0 0] and play [SECONDS]":         0,
		"[Gone], [Base], [base.Gone] and [gone.Base]":                     4,
		"[inner.Gone], [Gone.Method], [base.Doer.Field] and [base.Field]": 4,
	} {
		group := &ast.CommentGroup{List: []*ast.Comment{{Text: "// See " + text + "."}}}
		if got := index.findStaleLinks("user", group); len(got) != want {
			t.Errorf("%s: got the stale links %q, want %d", text, got, want)
		}
	}
}

// nameIndex has what each package of the module declares, by its folder.
type nameIndex map[string]*packageNames

type packageNames struct {
	declared map[string]bool       // such as "World" and "World.Try"
	types    map[string]bool       // those of them that are types
	inherits map[string][]ast.Expr // for each type, the types that it embeds or is defined as
	imports  map[string][]string   // the paths that the package's files import under each name
}

func (index nameIndex) add(folder string, f *ast.File) {
	if index[folder] == nil {
		index[folder] = &packageNames{map[string]bool{}, map[string]bool{}, map[string][]ast.Expr{}, map[string][]string{}}
	}
	p := index[folder]

	for _, d := range f.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			name := d.Name.Name
			if d.Recv != nil {
				_, receiver := splitTypeName(d.Recv.List[0].Type)
				name = receiver + "." + name
			}
			p.declared[name] = true
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				p.addSpec(spec)
			}
		}
	}
}

func (p *packageNames) addSpec(spec ast.Spec) {
	switch spec := spec.(type) {
	case *ast.ImportSpec:
		importPath, _ := strconv.Unquote(spec.Path.Value)
		name := path.Base(importPath)
		if spec.Name != nil {
			name = spec.Name.Name
		}
		if !slices.Contains(p.imports[name], importPath) {
			p.imports[name] = append(p.imports[name], importPath)
		}
	case *ast.ValueSpec:
		for _, name := range spec.Names {
			p.declared[name.Name] = true
		}
	case *ast.TypeSpec:
		p.addType(spec.Name.Name, spec.Type)
	}
}

func (p *packageNames) addType(name string, definition ast.Expr) {
	p.declared[name], p.types[name] = true, true

	var members []*ast.Field
	switch definition := definition.(type) {
	case *ast.StructType:
		members = definition.Fields.List
	case *ast.InterfaceType:
		members = definition.Methods.List
	default:
		p.inherits[name] = append(p.inherits[name], definition)
	}

	for _, member := range members {
		for _, id := range member.Names {
			p.declared[name+"."+id.Name] = true
		}
		if member.Names == nil {
			_, embedded := splitTypeName(member.Type)
			p.declared[name+"."+embedded] = true
			p.inherits[name] = append(p.inherits[name], member.Type)
		}
	}
}

// splitTypeName returns "pkg" and "T" for a type such as *pkg.T[int], and nothing for a type without a name.
func splitTypeName(e ast.Expr) (pkg, name string) {
	switch e := e.(type) {
	case *ast.Ident:
		return "", e.Name
	case *ast.SelectorExpr:
		_, pkg = splitTypeName(e.X)
		return pkg, e.Sel.Name
	case *ast.StarExpr:
		return splitTypeName(e.X)
	case *ast.IndexExpr:
		return splitTypeName(e.X)
	case *ast.IndexListExpr:
		return splitTypeName(e.X)
	}
	return "", ""
}

// findStaleLinks returns the doc links that name nothing, in a comment of the package in a folder.
func (index nameIndex) findStaleLinks(folder string, group *ast.CommentGroup) (stale []string) {
	hasBracket := func(c *ast.Comment) bool { return strings.Contains(c.Text, "[") }
	if !slices.ContainsFunc(group.List, hasBracket) {
		return nil
	}

	// The parser makes links only of names that it finds, so let it find all.
	p := comment.Parser{
		LookupPackage: func(name string) (string, bool) { return name, true },
		LookupSym:     func(_, _ string) bool { return true },
	}
	for _, link := range listDocLinks(p.Parse(group.Text()).Content) {
		if link.Name == "" { // any word in brackets passes for a package
			continue
		}

		pkg, owner := link.ImportPath, link.Recv
		if owner == "" && index[folder].types[pkg] { // the parser takes an unexported type for a package
			pkg, owner = "", pkg
		}

		text := string(link.Text[0].(comment.Plain))
		isPlaceholder := text == strings.ToUpper(text) // as in "play [SECONDS]"
		if !isPlaceholder && !index.resolves(folder, pkg, owner, link.Name) {
			stale = append(stale, text)
		}
	}
	return stale
}

func listDocLinks(blocks []comment.Block) (links []*comment.DocLink) {
	for _, block := range blocks {
		switch block := block.(type) {
		case *comment.Paragraph:
			for _, text := range block.Text {
				if link, ok := text.(*comment.DocLink); ok {
					links = append(links, link)
				}
			}
		case *comment.List:
			for _, item := range block.Items {
				links = append(links, listDocLinks(item.Content)...)
			}
		}
	}
	return links
}

// resolves reports whether pkg.owner.name exists for the package in a folder; pkg and owner may be empty. It accepts
// any name in a package of another module.
func (index nameIndex) resolves(folder, pkg, owner, name string) bool {
	if pkg == "" {
		return index.declares(folder, owner, name)
	}
	return slices.ContainsFunc(index.findImportPaths(folder, pkg), func(importPath string) bool {
		target, isOwn := strings.CutPrefix(importPath, module+"/")
		return !isOwn || index.declares(target, owner, name)
	})
}

// findImportPaths returns the packages that a name may mean in a folder. A comment may cite one that is not imported.
func (index nameIndex) findImportPaths(folder, pkg string) (paths []string) {
	if imported := index[folder].imports[pkg]; imported != nil {
		return imported
	}

	for other := range index {
		if strings.HasSuffix("/"+module+"/"+other, "/"+pkg) {
			paths = append(paths, module+"/"+other)
		}
	}
	_, isStandard := comment.DefaultLookupPackage(pkg)
	isForeignPath := strings.Contains(pkg, "/") && !strings.HasPrefix(pkg, module+"/")
	if paths == nil && (isStandard || isForeignPath) {
		return []string{pkg}
	}
	return paths
}

// declares reports whether the package in a folder has a name, as a field or method of owner unless that is empty.
func (index nameIndex) declares(folder, owner, name string) bool {
	p := index[folder]
	switch {
	case p == nil:
		return false
	case owner == "":
		return p.declared[name]
	case p.declared[owner+"."+name]:
		return true
	}
	return slices.ContainsFunc(p.inherits[owner], func(e ast.Expr) bool {
		pkg, inherited := splitTypeName(e)
		return inherited != "" && index.resolves(folder, pkg, inherited, name)
	})
}
