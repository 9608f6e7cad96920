package repotest

import (
	"go/ast"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// forbidders are the test helpers whose arguments must not be on the screen.
var forbidders = []string{"expectNot", "wantNoText", "waitUntilGone"}

// textFiles are the extensions of the files, other than Go, from which the program takes text.
var textFiles = []string{".txt", ".yaml", ".synod", ".js", ".html"}

// phrase matches words in a row. Names, numbers and symbols end it, because the program fills those in.
var phrase = regexp.MustCompile(`\b[A-Za-z][a-z]+( [a-z]+\b)+`)

// Rewording a message silently disables the tests that forbid its old wording. So a forbidden phrase must
// also occur in the program's text, or in a test that types or expects it.
func TestForbiddenTextCanAppear(t *testing.T) {
	var known strings.Builder
	var forbidden []*ast.BasicLit
	walk(t, func(name string, text []byte) {
		switch ext := path.Ext(name); {
		case ext == ".go":
			file := parseFile(t, name, text)
			forbidden = append(forbidden, splitLiterals(file, &known)...)
		case slices.Contains(textFiles, ext) && !strings.Contains(name, "testdata/"):
			known.Write(text)
		}
	})
	if len(forbidden) == 0 {
		t.Fatalf("found no call of %v", forbidders)
	}

	possible := strings.ToLower(known.String())
	for _, literal := range forbidden {
		for _, words := range phrase.FindAllString(literal.Value, -1) {
			if !strings.Contains(possible, strings.ToLower(words)) {
				t.Errorf("%s: %q is forbidden but occurs nowhere else; use the current wording, or expect it where it appears", fset.Position(literal.Pos()), words)
			}
		}
	}
}

// splitLiterals returns the strings that a file forbids, and writes its other strings to others.
func splitLiterals(file *ast.File, others *strings.Builder) (forbidden []*ast.BasicLit) {
	isForbidden := map[ast.Expr]bool{}
	for node := range ast.Preorder(file) {
		if call, ok := node.(*ast.CallExpr); ok {
			for _, text := range findForbiddenTexts(call) {
				isForbidden[text] = true
			}
		}

		literal, ok := node.(*ast.BasicLit)
		switch {
		case !ok || literal.Kind != token.STRING:
		case isForbidden[literal]:
			forbidden = append(forbidden, literal)
		default:
			others.WriteString(literal.Value)
		}
	}
	return forbidden
}

// findForbiddenTexts returns the arguments of a forbidder, or the last column of a table that is passed to
// checkExamples in package claims.
func findForbiddenTexts(call *ast.CallExpr) (texts []ast.Expr) {
	name := calleeName(call)
	if slices.Contains(forbidders, name) {
		return call.Args
	}
	if name != "checkExamples" {
		return nil
	}

	for node := range ast.Preorder(call) {
		if row, ok := node.(*ast.CompositeLit); ok && row.Type == nil && len(row.Elts) > 0 {
			texts = append(texts, row.Elts[len(row.Elts)-1])
		}
	}
	return texts
}

func calleeName(call *ast.CallExpr) string {
	switch callee := call.Fun.(type) {
	case *ast.Ident:
		return callee.Name
	case *ast.SelectorExpr:
		return callee.Sel.Name
	}
	return ""
}
