package script

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/expr-lang/expr/ast"

	"synod/engine"
	"synod/internal/prose/natural"
)

// Fields, facts and results are texts. Where an expression compares one with a number, or
// calculates with it, operandRewriter converts it. A text without a number becomes NaN, so it is
// neither equal to, less than nor greater than any number.

// The names of the conversions. They contain a space, so users cannot write them.
const (
	firstNumberName   = "first number"
	numberOrNaNName   = "as number"
	numberOrErrorName = "as ordered number"
	compareRanksName  = "compare ranks"
)

// bindConversions adds the functions that treat strings as numbers to the environment of an expression. The user
// does not call them: operandRewriter inserts the calls, for example where a string is compared with 3.
func bindConversions(env map[string]any) {
	env[firstNumberName] = firstNumber
	env[numberOrNaNName] = asNumber
	env[numberOrErrorName] = asOrderedNumber
	env[compareRanksName] = compareRanks
}

// compareRanks orders texts such as ballots: "-" < "9.P2" < "10.P1" < "10.P2". It ignores the words that
// only one of them has, so that a vote compares with a ballot by its own ballot.
func compareRanks(a, b string) int {
	if a != "" && b != "" {
		x, y := strings.Split(a, " "), strings.Split(b, " ")
		n := min(len(x), len(y))
		a, b = strings.Join(x[:n], " "), strings.Join(y[:n], " ")
	}
	switch {
	case a == b:
		return 0
	case a != "-" && (b == "-" || natural.Greater(a, b)):
		return 1
	}
	return -1
}

// firstNumber returns the value of a numeric field, such as 2 for "2 of 3".
func firstNumber(text string) float64 { return asNumber(digitRun.FindString(text)) }

func asNumber(text string) float64 {
	n, err := strconv.ParseFloat(text, 64)
	if err != nil || strings.Trim(text, "0123456789.+-") != "" {
		return math.NaN()
	}
	return n
}

// asOrderedNumber is like asNumber, but fails for a value that is present and not a number.
func asOrderedNumber(text string) (float64, error) {
	n := asNumber(text)
	if math.IsNaN(n) && text != "" && text != "-" {
		return n, fmt.Errorf("'%s' is not a number; compare it with a text in quotes", abbreviate(text))
	}
	return n, nil
}

// operandRewriter adapts the operands of a type-checked expression: it converts texts that meet
// numbers, and replaces display names that are compared with a leader by IDs.
type operandRewriter struct {
	sys *engine.System
	err *Error
}

// Visit rewrites one node of an expression's syntax tree, after its children, so that its operands have the form that
// the function or operator needs. Functions such as chosen and field take strings, and many return strings.
func (r *operandRewriter) Visit(node *ast.Node) {
	switch n := (*node).(type) {
	case *ast.CallNode:
		quoteNumberArguments(n) // chosen(1) becomes chosen("1")

	case *ast.BinaryNode:
		// leader() returns an ID, so a display name on the other side must become an ID too.
		r.resolveLeader(n.Left, n.Right)
		r.resolveLeader(n.Right, n.Left)

		switch n.Operator {
		case "==", "!=", "in":
			r.convertOperands(n, numberOrNaNName) // a value such as "fig" is simply unequal to 3
		case "<", ">", "<=", ">=", "+", "-", "*", "/":
			if r.ordersRanks(n) { // a rank is ordered but is no number, like the ballots "9.P2" < "10.P1"
				rewriteRankComparison(n)
			} else {
				r.convertOperands(n, numberOrErrorName) // it is a mistake to ask whether "fig" is less than 3
			}
		}
	}
}

// convertOperands wraps each operand of n that is used as a number in a call of the named conversion. An expression
// reads every field as a string, even a numeric one such as a Raft term. Without the conversion, a term could not be
// compared with 3, and "10" would be less than "9".
func (r *operandRewriter) convertOperands(n *ast.BinaryNode, conversion string) {
	worksOnStrings := n.Operator == "==" || n.Operator == "!=" || n.Operator == "+"
	bothNeedNumbers := r.hasTwoNumericFields(n) && !worksOnStrings // field < field

	// An operand also needs to be a number if the opposite operand is a number, or a list of numbers.
	leftNeedsNumber := bothNeedNumbers || isNumber(n.Right) // field == 3, or field in [1, 2]
	if leftNeedsNumber {
		r.convert(&n.Left, conversion)
	}

	if n.Operator == "in" { // 3 in list: the list itself cannot become a number
		convertListElements(n)
		return
	}
	rightNeedsNumber := bothNeedNumbers || isNumber(n.Left) // 3 == field
	if rightNeedsNumber {
		r.convert(&n.Right, conversion)
	}
}

// hasTwoNumericFields reports whether both operands of n are fields that the protocol declares to hold numbers.
func (r *operandRewriter) hasTwoNumericFields(n *ast.BinaryNode) bool {
	return r.isNumericField(n.Left) && r.isNumericField(n.Right)
}

// rewriteRankComparison rewrites a < b as compareRanks(a, b) < 0, and likewise for >, <= and >=. A rank, such as
// the ballot "10.P1", is no number, and as a string it would wrongly come before "9.P1".
func rewriteRankComparison(n *ast.BinaryNode) {
	n.Left = &ast.CallNode{Callee: &ast.IdentifierNode{Value: compareRanksName}, Arguments: []ast.Node{n.Left, n.Right}}
	n.Right = &ast.IntegerNode{Value: 0}
}

// ordersRanks reports whether n compares two strings with <, >, <= or >=, and at least one of them is a rank: a
// field that is ordered by a number within it, such as the ballot "10.P1".
func (r *operandRewriter) ordersRanks(n *ast.BinaryNode) bool {
	if r.hasTwoNumericFields(n) {
		return false // they are compared as plain numbers
	}

	hasRank := isRankedForm(r.declaredForm(n.Left)) || isRankedForm(r.declaredForm(n.Right))
	isOrdering := strings.ContainsAny(n.Operator, "<>")
	return hasRank && isOrdering && isText(n.Left) && isText(n.Right)
}

// convertListElements rewrites "3 in list" as "3 in map(list, asNumber(#))" if the list holds strings, which would
// never equal a number.
func convertListElements(in *ast.BinaryNode) {
	if isNumber(in.Left) && in.Right.Type() == reflect.TypeFor[[]string]() {
		convertElement := &ast.PredicateNode{Node: callOf(numberOrNaNName, &ast.PointerNode{})}
		in.Right = &ast.BuiltinNode{Name: "map", Arguments: []ast.Node{in.Right, convertElement}}
	}
}

// quoteNumberArguments turns chosen(1) into chosen("1").
func quoteNumberArguments(call *ast.CallNode) {
	for i, a := range call.Arguments {
		if n, ok := a.(*ast.IntegerNode); ok {
			ast.Patch(&call.Arguments[i], &ast.StringNode{Value: strconv.Itoa(n.Value)})
		}
	}
}

func callOf(name string, argument ast.Node) ast.Node {
	call := &ast.CallNode{Callee: &ast.IdentifierNode{Value: name}, Arguments: []ast.Node{argument}}
	call.SetLocation(argument.Location())
	call.SetType(reflect.TypeFor[float64]())
	return call
}

// isText reports whether n is a text. A call with a number as its argument has no type yet.
func isText(n ast.Node) bool {
	f := findFunction(exprFunctions(), calleeName(n))
	return n.Type().Kind() == reflect.String || (f != nil && f.zero == "")
}

// isNumber reports whether n is a number or a list of numbers.
func isNumber(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.ArrayNode:
		return len(n.Nodes) > 0 && !slices.ContainsFunc(n.Nodes, func(item ast.Node) bool { return !isNumber(item) })
	case *ast.BinaryNode:
		if slices.Contains([]string{"+", "-", "*", "/"}, n.Operator) {
			return isNumber(n.Left) && isNumber(n.Right) // its own type may be out of date
		}
	}
	kind := n.Type().Kind()
	return kind == reflect.Int || kind == reflect.Float64
}

// declaredForm returns the form of the field that n reads, or "" if n is anything else.
func (r *operandRewriter) declaredForm(n ast.Node) engine.Form {
	if calleeName(n) != "field" {
		return ""
	}
	form, _, _ := (&referenceChecker{sys: r.sys}).resultForm(n)
	return form
}

func (r *operandRewriter) isNumericField(n ast.Node) bool { return isNumericForm(r.declaredForm(n)) }

// convert wraps a computed text in a conversion. Other operands are left to the type checker.
func (r *operandRewriter) convert(operand *ast.Node, conversion string) {
	n := *operand
	if _, literal := n.(*ast.StringNode); literal || !isText(n) || slices.Contains([]string{"outcome", "leader"}, calleeName(n)) {
		return
	}
	switch form := r.declaredForm(n); {
	case isNumericForm(form):
		conversion = firstNumberName
	case r.err != nil || form == "":
	case slices.Contains(form.Alternatives(), engine.AnyText):
		r.err = &Error{Col: n.Location().From + 1, Problem: fmt.Sprintf("%s is not a number; compare it with a text in quotes", n)}
	case !form.Matches(r.sys, "1"):
		r.err = &Error{
			Col:     n.Location().From + 1,
			Problem: fmt.Sprintf("%s is not a number; compare it with a text in quotes: it is %s", n, describeForm(r.sys, form)),
		}
	}
	*operand = callOf(conversion, n)
}

func (r *operandRewriter) resolveLeader(call, other ast.Node) {
	if name := calleeName(call); name != "leader" && name != "leaders" {
		return
	}
	items := []ast.Node{other}
	if list, ok := other.(*ast.ArrayNode); ok {
		items = list.Nodes
	}
	for _, item := range items {
		if s, ok := item.(*ast.StringNode); ok {
			s.Value = r.sys.ID(s.Value)
		}
	}
}
