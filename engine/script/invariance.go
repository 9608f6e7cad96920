package script

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/expr-lang/expr/ast"
	exprparser "github.com/expr-lang/expr/parser"

	"synod/engine"
	"synod/engine/internal/symmetry"
)

// Invariance returns what a valid expression and the bans of the fault model cannot tell apart. It accepts only
// forms that are known to survive a renumbering of ballots or terms; for any other, the error names
// the part that may not.
func Invariance(expression string, sys *engine.System) (*symmetry.Invariance, error) {
	c := &invarianceChecker{elected: sys.Schema().Elected}
	sources := []string{expression}
	for _, b := range sys.Config().Menu.Never {
		if b.Choice.Verb.OfMessage() {
			c.fixNumbersIn(b.Choice.Key + " " + b.Choice.Text)
		}
		if b.While != "" {
			sources = append(sources, b.While)
		}
	}
	for _, source := range sources {
		tree, err := exprparser.Parse(source)
		if err != nil {
			return nil, exprError(err)
		}
		ast.Walk(&tree.Node, c)
		if c.offending != nil {
			return nil, fmt.Errorf("%s", c.offending)
		}
	}
	if c.readsLeader && !slices.Contains(c.Facts, c.elected) {
		c.Facts, c.Latest = append(c.Facts, c.elected), c.elected
	}
	return &c.Invariance, nil
}

// invarianceChecker collects the facts and numbers that an expression mentions.
type invarianceChecker struct {
	symmetry.Invariance
	elected     string // the kind of fact that leader() reads
	readsLeader bool
	offending   ast.Node // the first part that may depend on absolute numbers, clocks or messages
}

// numberInText matches a number that is not part of a name such as S3.
var numberInText = regexp.MustCompile(`\b\d+`)

func (c *invarianceChecker) fixNumbersIn(text string) {
	for _, digits := range numberInText.FindAllString(text, -1) {
		n, _ := strconv.Atoi(digits)
		c.Fixed = max(c.Fixed, n)
	}
}

func (c *invarianceChecker) Visit(node *ast.Node) {
	ok := true
	switch n := (*node).(type) {
	case *ast.StringNode, *ast.IntegerNode, *ast.BoolNode, *ast.IdentifierNode, *ast.ArrayNode:
	case *ast.UnaryNode:
		ok = n.Operator == "not" || n.Operator == "!"
	case *ast.BinaryNode:
		ok = c.visitOperator(n)
	case *ast.BuiltinNode: // only the length of a list; that of a text counts digits
		ok = n.Name == "len" && slices.Contains([]string{"facts", "values", "leaders"}, calleeOf(n.Arguments[0]))
	case *ast.CallNode:
		ok = c.visitCall(n)
	default:
		ok = false
	}
	if !ok && c.offending == nil {
		c.offending = *node
	}
}

// calleeOf returns the name of the function that n calls, or "".
func calleeOf(n ast.Node) string {
	if call, ok := n.(*ast.CallNode); ok {
		return call.Callee.String()
	}
	return ""
}

func (c *invarianceChecker) visitCall(n *ast.CallNode) bool {
	var args []string
	for _, a := range n.Arguments {
		text, ok := a.(*ast.StringNode)
		if !ok {
			return false
		}
		args = append(args, text.Value)
	}
	switch name := calleeOf(n); name {
	case "chosen", "learnt":
		c.Facts = append(c.Facts, name)
		c.fixNumbersIn(strings.Join(args, " "))
	case "fact", "facts", "values":
		c.Facts = append(c.Facts, args[0])
		c.fixNumbersIn(strings.Join(args[1:], " "))
	case "leader":
		c.readsLeader = true
	case "field", "leaders", "armed", "up", "crashed", "cut", "outcome", "result":
	default:
		return false
	}
	return true
}

// visitOperator accepts Boolean operators, comparisons with a constant, and comparisons of like
// with like.
func (c *invarianceChecker) visitOperator(n *ast.BinaryNode) bool {
	text, isText := n.Right.(*ast.StringNode)
	switch n.Operator {
	case "and", "or", "&&", "||":
		return true
	case "contains", "startsWith", "endsWith": // "leads 1" is also the start of "leads 12"
		return isText && !numberInText.MatchString(text.Value)
	case "==", "!=", "in":
		return c.fixConstant(n.Left) || c.fixConstant(n.Right) || areComparable(n.Left, n.Right)
	case "<", "<=", ">", ">=": // a text may be ordered by its digits: "10" < "9"
		_, left := n.Left.(*ast.IntegerNode)
		_, right := n.Right.(*ast.IntegerNode)
		return (left && c.fixConstant(n.Left)) || (right && c.fixConstant(n.Right))
	}
	return false
}

// fixConstant reports whether n is a constant or a list of constants, and keeps its numbers fixed.
func (c *invarianceChecker) fixConstant(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.StringNode:
		c.fixNumbersIn(n.Value)
	case *ast.IntegerNode:
		c.Fixed = max(c.Fixed, n.Value)
	case *ast.ArrayNode:
		return !slices.ContainsFunc(n.Nodes, func(e ast.Node) bool { return !c.fixConstant(e) })
	case *ast.BoolNode:
	default:
		return false
	}
	return true
}

// areComparable reports whether a renumbering changes both operands alike: they are the same field
// of two nodes, or neither shows a ballot or term.
func areComparable(a, b ast.Node) bool {
	if calleeOf(a) == "field" && calleeOf(b) == "field" {
		return a.(*ast.CallNode).Arguments[1].String() == b.(*ast.CallNode).Arguments[1].String()
	}
	plain := []string{"chosen", "learnt", "leader", "leaders", "outcome", "result", "armed", "up", "crashed", "cut"}
	return slices.Contains(plain, calleeOf(a)) && slices.Contains(plain, calleeOf(b))
}
