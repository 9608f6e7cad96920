package script

import (
	"fmt"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"synod/engine"
)

// The screen shows some values in another notation than expressions have: the siblings "a b" as "a, b",
// or a node under its display name. A comparison with that spelling would be false where the user sees
// that it is true, so the evaluation fails in such a state.

// comparedText is a literal that an expression compares with the result of a call.
type comparedText struct {
	function string
	args     []string // dynamicArg matches any
	operator string
	text     string
}

// textOperators are the operators that test for a part of a text.
var textOperators = map[string]func(text, part string) bool{
	"contains": strings.Contains, "startsWith": strings.HasPrefix, "endsWith": strings.HasSuffix,
}

// findComparedTexts returns the comparisons that the schema cannot check.
func findComparedTexts(root ast.Node, sys *engine.System) (found []comparedText) {
	c := &referenceChecker{sys: sys, elements: elementSources(root)}
	for _, n := range collectNodes[*ast.BinaryNode](root) {
		switch n.Operator {
		case "==", "!=", "in":
			found = slices.Concat(found, c.comparedTexts(n.Left, "==", n.Right), c.comparedTexts(n.Right, "==", n.Left))
		case "contains", "startsWith", "endsWith":
			found = append(found, c.comparedTexts(n.Left, n.Operator, n.Right)...)
		}
	}
	return found
}

// comparedTexts collects the string literals of the comparison "operand operator other". They are checked later
// for the screen's notation, such as "a, b" where an expression has "a b". It returns nil unless operand is a call
// whose possible results no schema lists.
func (c *referenceChecker) comparedTexts(operand ast.Node, operator string, other ast.Node) (found []comparedText) {
	// In any(list, # == "x"), the call of interest is the one that makes the list.
	if element, ok := operand.(*ast.PointerNode); ok {
		operand = c.elements[element]
	}

	function := findFunction(exprFunctions(), calleeName(operand))
	form, _, _ := c.resultForm(operand)
	isCheckedBySchema := form != "" && !strings.Contains(string(form), string(engine.AnyText))
	if function == nil || isCheckedBySchema {
		return nil
	}

	var args []string
	for i, argument := range operand.(*ast.CallNode).Arguments {
		name := dynamicArg // a computed argument may have any value
		if literal, ok := argument.(*ast.StringNode); ok {
			name = resolveName(c.sys, function.args[i], literal.Value)
		}
		args = append(args, name)
	}

	for _, literal := range c.literalsOf(other) {
		// A search for plain words, as with "contains", may be for a user's values, which have no notation.
		if operator == "==" || hasNotation(literal.Value) {
			found = append(found, comparedText{function: function.name, args: args, operator: operator, text: literal.Value})
		}
	}
	return found
}

// hasNotation reports whether s has punctuation, as in "a, b" or "A:1". A text without any may consist of nothing
// but a user's values.
func hasNotation(s string) bool {
	return slices.ContainsFunc(strings.Fields(s), func(word string) bool {
		return !engine.IsWord(word) || strings.Contains(word, ":")
	})
}

func (c comparedText) matches(value string) bool {
	if test := textOperators[c.operator]; test != nil {
		return test(value, c.text)
	}
	return value == c.text
}

// checkSpelling returns an error if the result of a call is compared with a text that only its displayed
// form matches.
func (v *view) checkSpelling(function string, args []string, result any) error {
	for _, c := range v.compared {
		if c.function != function || !slices.EqualFunc(c.args, args, func(a, b string) bool { return a == b || a == dynamicArg }) {
			continue
		}
		values, _ := result.([]string)
		if text, ok := result.(string); ok {
			values = []string{text}
		}
		for _, value := range values {
			if !c.matches(value) && slices.ContainsFunc(v.displayedForms(function, args, value), c.matches) {
				return fmt.Errorf("%q is the screen's spelling; in expressions, %s() has that value as %q", c.text, function, value)
			}
		}
	}
	return nil
}

// displayedForms returns the ways in which the screen shows a value that a call has returned.
func (v *view) displayedForms(function string, args []string, value string) []string {
	p, forms := v.w.Protocol(), []string{value}
	switch function {
	case "field":
		forms = append(forms, p.Format("field", args[1], value))
		if value == "-" {
			forms = append(forms, "–")
		}
	case "result":
		if op, _ := v.findOperation(args[0]); op != nil && op.Outcome == engine.OK {
			card, _ := v.w.Card(op.Client)
			forms = append(forms, card.Request().Response(op))
		}
	case "says":
		for _, e := range v.w.Flight() {
			if e.Text == value {
				forms = append(forms, p.Format("message "+e.Kind, e.Key, value))
			}
		}
	case "chosen", "learnt":
		forms = append(forms, formatFactValue(p, function, "", value))
	case "fact", "facts", "values":
		forms = append(forms, formatFactValue(p, args[0], strings.Join(args[1:], ""), value))
	default:
		return nil
	}
	for _, form := range forms {
		forms = append(forms, p.Named(form))
	}
	return forms
}

func formatFactValue(p *engine.Protocol, kind, key, value string) string {
	value = p.Format("fact "+kind, key, value)
	if k := p.Fact(kind); k != nil && k.FormatValue != nil && value != "" {
		return k.FormatValue(value)
	}
	return value
}
