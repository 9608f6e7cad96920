// Package formula compiles the typed expressions with which a scenario replaces a value that a
// protocol computes. The syntax is that of the scenario language's expressions.
//
// A formula runs inside a node's step, millions of times in a search. It is therefore compiled to
// closures over integers, and cannot fail once it has compiled.
package formula

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/conf"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/parser"

	"synod/internal/usertext"
)

// Kind is the type of a value, worded for an error message. Any other Kind than those below is an
// enumeration, whose values can only be tested for equality.
type Kind string

// The kinds that have operators.
const (
	Bool   Kind = "a condition" // 0 or 1
	Number Kind = "a number"
	Term   Kind = "a term"           // a number that a liveness check may renumber
	Set    Kind = "a set of servers" // one bit each; a single server is a set of one
)

// Limits on a formula.
const (
	maxNodes   = 200
	maxLiteral = 9999
)

// Variable is a name that a formula may read from an environment of type E. It may contain a dot.
type Variable[E any] struct {
	Name string
	Kind Kind
	Read func(E) int
}

// Function is a function of one number that a formula may call.
type Function[E any] struct {
	Name   string
	Result Kind
	Call   func(E, int) int
}

// Scope lists the names that a formula may use, apart from min, max, len and intersect.
type Scope[E any] struct {
	Variables []Variable[E]
	Functions []Function[E]
	// Hint, if set, returns advice on an unknown name, or "" to have similar names listed.
	Hint func(name string) string
}

// Formula is a compiled expression.
type Formula[E any] struct {
	Eval func(E) int
	// MixesTerms is set if it does more with terms than copy them, and compare them with each other
	// or with 0. That rules out an [engine.Numbering], whose one increment the protocol itself uses.
	MixesTerms bool
}

// Compile compiles an expression whose result must be of the kind want.
func Compile[E any](text string, want Kind, scope Scope[E]) (Formula[E], error) {
	if strings.Contains(text, "//") || strings.Contains(text, "/*") { // the parser would skip the rest
		return Formula[E]{}, errors.New("'//' and '/*' are not supported here; expected / to divide whole numbers, or # before a comment")
	}
	config := conf.CreateNew()
	config.MaxNodes = maxNodes
	tree, err := parser.ParseWithConfig(text, config)
	if err != nil {
		return Formula[E]{}, describeSyntaxError(err)
	}
	c := &compiler[E]{scope: scope}
	result := c.convert(c.compile(tree.Node), want, "the expression")
	if c.err != nil {
		return Formula[E]{}, c.err
	}
	return Formula[E]{result.eval, c.mixesTerms}, nil
}

func describeSyntaxError(err error) error {
	e := &file.Error{Message: err.Error()}
	errors.As(err, &e)
	switch _, token, quoted := strings.Cut(e.Message, `("`); {
	case strings.Contains(e.Message, "maximum allowed nodes"):
		return fmt.Errorf("the expression is too complex; expected at most %d operators and operands", maxNodes)
	case strings.Contains(e.Message, "EOF"):
		return errors.New("the expression ends too early; expected an operand, a closing bracket, or the ': B' of 'CONDITION ? A : B'")
	case token == `=")`:
		return errors.New("'=' is not a comparison; expected ==")
	case quoted:
		return fmt.Errorf("unexpected '%s'; expected %s", strings.TrimSuffix(token, `")`), syntaxHint)
	}
	return fmt.Errorf("the expression cannot be read from its character %d on; expected %s", e.From+1, syntaxHint)
}

const syntaxHint = "names and whole numbers, joined by + - * / % == != < <= > >= in, not, and, or, and CONDITION ? A : B"

// operand is a compiled subexpression.
type operand[E any] struct {
	kind      Kind
	eval      func(E) int
	isLiteral bool
	literal   int
}

func (o operand[E]) is(literal int) bool { return o.isLiteral && o.literal == literal }

// compiler compiles one formula. It keeps the first error and carries on.
type compiler[E any] struct {
	scope      Scope[E]
	mixesTerms bool
	err        error
}

func (c *compiler[E]) errorf(format string, args ...any) operand[E] {
	if c.err == nil {
		c.err = fmt.Errorf(format, args...)
	}
	return operand[E]{}
}

func (c *compiler[E]) compile(node ast.Node) operand[E] {
	switch n := node.(type) {
	case *ast.IntegerNode:
		if n.Value > maxLiteral {
			return c.errorf("%d is too large; expected at most %d", n.Value, maxLiteral)
		}
		return operand[E]{kind: Number, eval: func(E) int { return n.Value }, isLiteral: true, literal: n.Value}
	case *ast.NilNode:
		return c.errorf("'nil' is not supported here; expected none")
	case *ast.BoolNode:
		return operand[E]{kind: Bool, eval: func(E) int { return FromBool(n.Value) }}
	case *ast.IdentifierNode, *ast.MemberNode:
		return c.compileVariable(n.String())
	case *ast.UnaryNode:
		return c.compileUnary(n.Operator, c.compile(n.Node))
	case *ast.BinaryNode:
		return c.compileBinary(n.Operator, c.compile(n.Left), c.compile(n.Right))
	case *ast.ConditionalNode:
		return c.compileConditional(n)
	case *ast.BuiltinNode:
		return c.compileCall(n.Name, n.Arguments)
	case *ast.CallNode:
		return c.compileCall(n.Callee.String(), n.Arguments)
	}
	return c.errorf("'%s' is not supported here; expected %s", node, syntaxHint)
}

func (c *compiler[E]) compileVariable(name string) operand[E] {
	var names []string
	for _, v := range c.scope.Variables {
		if v.Name == name {
			return operand[E]{kind: v.Kind, eval: v.Read}
		}
		names = append(names, v.Name)
	}
	if hint := c.scope.Hint; hint != nil && hint(name) != "" {
		return c.errorf("'%s' has no value here; %s", name, hint(name))
	}
	// A field is looked for among those of its owner, and a plain name among the plain names.
	owner := name[:strings.Index(name, ".")+1]
	siblings := slices.DeleteFunc(slices.Clone(names), func(n string) bool { return n[:strings.Index(n, ".")+1] != owner })
	if len(siblings) > 0 {
		names = siblings
	}
	return c.errorf("'%s' has no value here; expected %s", name, usertext.Nearest(name, names))
}

// convert returns o as the kind want. Terms and numbers convert to each other. what names o in an
// error.
func (c *compiler[E]) convert(o operand[E], want Kind, what string) operand[E] {
	switch {
	case o.kind == want, want == Term && o.is(0):
	case isNumeric(o.kind) && isNumeric(want):
		c.mixesTerms = true
	default:
		return c.errorf("%s is %s; expected %s", what, o.kind, want)
	}
	o.kind = want
	return o
}

// unify converts a and b to one kind.
func (c *compiler[E]) unify(a, b operand[E], what string) (_, _ operand[E]) {
	if a.kind == Number && b.kind == Term {
		return c.convert(a, Term, what), b
	}
	return a, c.convert(b, a.kind, what)
}

func isNumeric(k Kind) bool { return k == Number || k == Term }

// FromBool returns the value of kind Bool for b.
func FromBool(b bool) int {
	if b {
		return 1
	}
	return 0
}
