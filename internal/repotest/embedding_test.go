package repotest

import (
	"go/ast"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// maxPromotedMethods is how many methods a struct may gain by embedding.
const maxPromotedMethods = 50

// largeEmbeddings are the structs that may gain more, by their reason.
var largeEmbeddings = map[string][]string{
	"each layer of a frame is the one below it, with more to draw on": {
		"ui/internal/picture/network.surface", "ui/internal/picture/network.frame",
		"ui/internal/picture/network.cardLayer", "ui/internal/picture/network.messageLayer",
	},
	"it is the type that it embeds, with more state": {
		"ui/internal/screen/part/runview.Run", "ui/internal/screen/runscreen.Screen", "ui/internal/session/whatif.side",
		"quorum.replica", "quorum/internal/view.Replica", "quorum/internal/check.Checker",
	},
	"a node reads its configuration as constants, as in its paper": {
		"paxos/raft.server", "paxos/raft.client",
		"quorum/related/primarybackup.member", "quorum/related/primarybackup.authority", "quorum/related/primarybackup.client",
	},
}

func TestNoHelperEmbedsALargeType(t *testing.T) {
	declared := collectTypes(sources(t))
	excused := slices.Concat(slices.Collect(maps.Values(largeEmbeddings))...)

	for _, name := range slices.Sorted(maps.Keys(declared)) {
		n := len(declared.listMethods(name, map[string]bool{})) - len(declared[name].methods)
		if n > maxPromotedMethods && !slices.Contains(excused, name) {
			t.Errorf("%s gains %d methods by embedding, want at most %d; give the field a name", name, n, maxPromotedMethods)
		}
		if n <= maxPromotedMethods && slices.Contains(excused, name) {
			t.Errorf("%s gains only %d methods, want it removed from largeEmbeddings", name, n)
		}
	}
	for _, name := range excused {
		if declared[name] == nil {
			t.Errorf("largeEmbeddings has %s, want only types that exist", name)
		}
	}
}

// declaredType has the methods of a type, and the types that it embeds or is an alias of.
type declaredType struct {
	methods  []string
	embedded []string
}

// declaredTypes has the module's types by names such as "engine.World".
type declaredTypes map[string]*declaredType

func (d declaredTypes) get(name string) *declaredType {
	if d[name] == nil {
		d[name] = &declaredType{}
	}
	return d[name]
}

// listMethods returns the methods of a type, with the promoted ones. It skips those of other modules' types.
func (d declaredTypes) listMethods(name string, visited map[string]bool) []string {
	if d[name] == nil || visited[name] {
		return nil
	}

	visited[name] = true
	methods := slices.Clone(d[name].methods)
	for _, embedded := range d[name].embedded {
		methods = append(methods, d.listMethods(embedded, visited)...)
	}
	slices.Sort(methods)
	return slices.Compact(methods)
}

func collectTypes(files []source) declaredTypes {
	declared := declaredTypes{}
	aliases := map[string]string{}
	for _, s := range files {
		ast.Inspect(s.file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl:
				if n.Recv != nil {
					owner := declared.get(qualifyType(s, n.Recv.List[0].Type))
					owner.methods = append(owner.methods, n.Name.Name)
				}
			case *ast.TypeSpec:
				name := s.pkg + "." + n.Name.Name
				if n.Assign.IsValid() {
					aliases[name] = qualifyType(s, n.Type)
				} else if fields, isStruct := n.Type.(*ast.StructType); isStruct {
					declared.get(name).embedded = listEmbedded(s, fields)
				}
			}
			return true
		})
	}

	for _, typ := range declared {
		for i, name := range typ.embedded {
			if original, isAlias := aliases[name]; isAlias {
				typ.embedded[i] = original
			}
		}
	}
	return declared
}

func listEmbedded(s source, typ *ast.StructType) (names []string) {
	for _, field := range typ.Fields.List {
		if field.Names == nil {
			names = append(names, qualifyType(s, field.Type))
		}
	}
	return names
}

// qualifyType returns the name of a type that a file mentions, with the path of its package in the module.
func qualifyType(s source, typ ast.Expr) string {
	pkg := s.pkg
	ast.Inspect(typ, func(n ast.Node) bool {
		selector, isSelector := n.(*ast.SelectorExpr)
		if !isSelector || selector.Sel != typeName(typ) {
			return true
		}

		for _, spec := range s.file.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value)
			local := path.Base(imported)
			if spec.Name != nil {
				local = spec.Name.Name
			}
			if local == selector.X.(*ast.Ident).Name {
				pkg = strings.TrimPrefix(imported, module+"/")
			}
		}
		return false
	})
	return pkg + "." + typeName(typ).Name
}
