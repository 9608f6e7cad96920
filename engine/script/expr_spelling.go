package script

import (
	"fmt"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"synod/engine"
	"synod/internal/usertext"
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

// comparedTexts returns the string literals that a comparison tests a function's result against. In
// result("c1.1") == "a, b", callSide is the call of result, and literalSide is "a, b".
//
// The screen punctuates some values differently than expressions do, so a literal that was copied from the screen may
// never match. The literals are collected so that evaluation can point out that mistake.
func (c *referenceChecker) comparedTexts(callSide ast.Node, operator string, literalSide ast.Node) (found []comparedText) {
	// In any(list, # == "x"), the # refers to the call that returns the list.
	if element, ok := callSide.(*ast.PointerNode); ok {
		callSide = c.elements[element]
	}

	call, isCall := callSide.(*ast.CallNode)
	if !isCall {
		return nil
	}
	if c.isCheckedBySchema(call) {
		return nil // the result has a declared format, so wrong punctuation is already a compile error
	}
	function := findFunction(exprFunctions(), calleeName(call))
	if function == nil {
		return nil
	}
	args := c.resolveArguments(call, function.args)

	_, isSubstringTest := textOperators[operator] // contains, startsWith or endsWith
	for _, literal := range c.literalsOf(literalSide) {
		if isSubstringTest && !hasPunctuation(literal.Value) {
			continue // a search such as contains "pear" has no punctuation to get wrong
		}
		found = append(found, comparedText{function: function.name, args: args, operator: operator, text: literal.Value})
	}
	return found
}

// isCheckedBySchema reports whether the protocol declares the exact format of a call's result, with no free text in
// it. A literal in another format is then already rejected when the expression is compiled.
func (c *referenceChecker) isCheckedBySchema(call ast.Node) bool {
	format, _, _ := c.resultForm(call)
	return format != "" && !strings.Contains(string(format), string(engine.AnyText))
}

// resolveArguments returns the arguments of a call, with IDs in place of display names. An argument that is not a
// string literal is unknown until the call is evaluated, and becomes the wildcard dynamicArg.
func (c *referenceChecker) resolveArguments(call *ast.CallNode, kinds []argKind) (args []string) {
	for i, argument := range call.Arguments {
		if literal, ok := argument.(*ast.StringNode); ok {
			args = append(args, resolveName(c.sys, kinds[i], literal.Value))
		} else {
			args = append(args, dynamicArg)
		}
	}
	return args
}

// hasPunctuation reports whether s contains punctuation, such as the comma in "a, b" or the colon in "A:1".
func hasPunctuation(s string) bool {
	return slices.ContainsFunc(strings.Fields(s), func(word string) bool {
		return !usertext.IsWord(word) || strings.Contains(word, ":") // IsWord allows colons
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
