package enginetest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine"
)

// checkCatalogue compares the rule IDs in a folder's source with p.Rules. Each rule must have all
// its sentences, the code must test each switch, and each rule that the code applies or tests must
// be declared. It returns the switches that the code tests but never applies, because their effect
// is explained by other rules.
func checkCatalogue(t *testing.T, p *engine.Protocol, folder string) (switches []string) {
	t.Helper()
	named, applied, asked := scanRuleIDs(t, folder)
	for _, r := range p.Rules {
		if r.Name == "" || r.Source == "" || r.Did == "" || r.Why == "" || r.Switch != (r.Off != "") {
			t.Errorf("rule %s lacks a sentence, a name or a source", r.ID)
		}
		if r.Switch && !slices.Contains(asked, r.ID) {
			t.Errorf("no code asks whether %s is on", r.ID)
		}
	}
	for _, id := range applied {
		if p.Rule(id) == nil {
			t.Errorf("rule %s is applied and is not in the catalogue", id)
		}
	}
	for _, id := range asked {
		if r := p.Rule(id); r == nil || !r.Switch {
			t.Errorf("the code asks whether %s is on, which cannot be switched off", id)
		}
		if countOf(named, id) == countOf(asked, id) {
			switches = append(switches, id)
		}
	}
	return switches
}

// Phases checks that each rule of p names its phase.
func Phases(t *testing.T, p *engine.Protocol) {
	t.Helper()
	for _, r := range p.Rules {
		if r.Phase == "" {
			t.Errorf("rule %s has no phase", r.ID)
		}
	}
}

func countOf(list []string, id string) (n int) {
	for _, x := range list {
		if x == id {
			n++
		}
	}
	return n
}

// scanRuleIDs parses the non-test source in a folder. named is every string literal. applied is
// those passed to Why or to a function whose name starts with "why", or assigned to a variable
// named rule. asked is those passed to On.
func scanRuleIDs(t *testing.T, folder string) (named, applied, asked []string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(folder, "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		f, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(f, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.BasicLit:
				named = append(named, stringLiterals(n)...)
			case *ast.AssignStmt:
				if id, ok := n.Lhs[0].(*ast.Ident); ok && len(n.Lhs) == 1 && id.Name == "rule" {
					applied = append(applied, stringLiterals(n.Rhs...)...)
				}
			case *ast.CallExpr:
				switch name := calleeName(n); {
				case name == "Why":
					applied = append(applied, stringLiterals(n.Args[0])...)
				case strings.HasPrefix(name, "why"):
					applied = append(applied, stringLiterals(n.Args...)...)
				case name == "On":
					asked = append(asked, stringLiterals(n.Args...)...)
				}
			}
			return true
		})
	}
	return named, applied, asked
}

func calleeName(call *ast.CallExpr) string {
	switch f := call.Fun.(type) {
	case *ast.SelectorExpr:
		return f.Sel.Name
	case *ast.Ident:
		return f.Name
	}
	return ""
}

// stringLiterals returns the non-empty string literals among the expressions.
func stringLiterals(list ...ast.Expr) (out []string) {
	for _, e := range list {
		if lit, ok := e.(*ast.BasicLit); ok && lit.Kind == token.STRING {
			if text, _ := strconv.Unquote(lit.Value); text != "" {
				out = append(out, text)
			}
		}
	}
	return out
}

// Said counts how often each rule was applied, by rule ID.
type Said map[string]int

// unfilledPlaceholder matches a placeholder left in a sentence. A version vector looks similar but
// contains a colon.
var unfilledPlaceholder = regexp.MustCompile(`\{(\d+|[a-z]+)\}`)

// recordRules counts the rules that a step applied, and checks that each is declared and has all
// its placeholders filled.
func (s Said) recordRules(t *testing.T, step *engine.Step) {
	t.Helper()
	for _, y := range step.Whys {
		rule := step.From.System().Protocol().Rule(y.Rule)
		if rule == nil {
			t.Fatalf("%s: rule %s is applied and is not in the catalogue", step.Choice.Line(), y.Rule)
		}
		s[rule.ID]++
		for _, text := range []string{rule.Did, rule.Why, rule.Decision, rule.Refusal, rule.Compared, rule.Headline, rule.Reason, rule.Mark} {
			text = y.Fill(text)
			if unfilledPlaceholder.MatchString(text) || strings.Contains(text, "  ") {
				t.Errorf("%s: %s: %s", step.Choice.Line(), rule.ID, text)
			}
		}
	}
}
