package formula

import (
	"math/bits"

	"github.com/expr-lang/expr/ast"

	"synod/internal/usertext"
)

// The binary operators, by the kind of their operands.
var (
	logical = map[string]func(a, b int) int{
		"and": func(a, b int) int { return a & b }, "&&": func(a, b int) int { return a & b },
		"or": func(a, b int) int { return a | b }, "||": func(a, b int) int { return a | b },
	}
	equalities = map[string]func(a, b int) int{
		"==": func(a, b int) int { return FromBool(a == b) }, "!=": func(a, b int) int { return FromBool(a != b) },
	}
	orders = map[string]func(a, b int) int{
		"<": func(a, b int) int { return FromBool(a < b) }, "<=": func(a, b int) int { return FromBool(a <= b) },
		">": func(a, b int) int { return FromBool(a > b) }, ">=": func(a, b int) int { return FromBool(a >= b) },
	}
	arithmetic = map[string]func(a, b int) int{
		"+": func(a, b int) int { return a + b }, "-": func(a, b int) int { return a - b },
		"*": func(a, b int) int { return a * b }, "/": func(a, b int) int { return a / b }, "%": func(a, b int) int { return a % b },
	}
	setOperators = map[string]func(a, b int) int{
		"+": func(a, b int) int { return a | b }, "-": func(a, b int) int { return a &^ b },
	}
	extremes = map[string]func(a, b int) int{
		"min": func(a, b int) int { return min(a, b) }, "max": func(a, b int) int { return max(a, b) },
	}
)

func combine[E any](kind Kind, op func(a, b int) int, a, b operand[E]) operand[E] {
	left, right := a.eval, b.eval
	return operand[E]{kind: kind, eval: func(e E) int { return op(left(e), right(e)) }}
}

func (c *compiler[E]) compileUnary(op string, a operand[E]) operand[E] {
	switch what := "the operand of '" + op + "'"; op {
	case "not", "!":
		eval := c.convert(a, Bool, what).eval
		return operand[E]{kind: Bool, eval: func(e E) int { return 1 - eval(e) }}
	case "-":
		eval := c.convert(a, Number, what).eval
		return operand[E]{kind: Number, eval: func(e E) int { return -eval(e) }}
	}
	return c.errorf("'%s' lacks its left operand; expected %s", op, syntaxHint)
}

func (c *compiler[E]) compileBinary(op string, a, b operand[E]) operand[E] {
	left, right := "the left operand of '"+op+"'", "the right operand of '"+op+"'"
	switch {
	case logical[op] != nil:
		return combine(Bool, logical[op], c.convert(a, Bool, left), c.convert(b, Bool, right))
	case equalities[op] != nil:
		a, b = c.unify(a, b, right)
		return combine(Bool, equalities[op], a, b)
	case orders[op] != nil:
		a, b = c.unify(c.requireNumeric(a, left), b, right)
		return combine(Bool, orders[op], a, b)
	case op == "in":
		return combine(Bool, func(a, b int) int { return FromBool(a != 0 && a&^b == 0) }, c.convert(a, Set, left), c.convert(b, Set, right))
	case setOperators[op] != nil && a.kind == Set:
		return combine(Set, setOperators[op], a, c.convert(b, Set, right))
	case (op == "/" || op == "%") && (!b.isLiteral || b.is(0)):
		return c.errorf("%s may be 0; expected a positive number, such as 2", right)
	case arithmetic[op] != nil:
		return combine(Number, arithmetic[op], c.convert(a, Number, left), c.convert(b, Number, right))
	}
	return c.errorf("'%s' is not supported here; expected %s", op, syntaxHint)
}

func (c *compiler[E]) requireNumeric(a operand[E], what string) operand[E] {
	if isNumeric(a.kind) {
		return a
	}
	return c.convert(a, Number, what)
}

func (c *compiler[E]) compileConditional(n *ast.ConditionalNode) operand[E] {
	condition := c.convert(c.compile(n.Cond), Bool, "what precedes '?'").eval
	a, b := c.unify(c.compile(n.Exp1), c.compile(n.Exp2), "what follows ':'")
	return operand[E]{kind: a.kind, eval: func(e E) int {
		if condition(e) != 0 {
			return a.eval(e)
		}
		return b.eval(e)
	}}
}

func (c *compiler[E]) compileCall(name string, nodes []ast.Node) operand[E] {
	what := "an argument of " + name
	switch {
	case extremes[name] != nil:
		args := c.compileArguments(name, nodes, 2)
		a, b := c.unify(c.requireNumeric(args[0], what), args[1], what)
		return combine(a.kind, extremes[name], a, b)
	case name == "intersect":
		args := c.compileArguments(name, nodes, 2)
		return combine(Set, func(a, b int) int { return a & b }, c.convert(args[0], Set, what), c.convert(args[1], Set, what))
	case name == "len":
		eval := c.convert(c.compileArguments(name, nodes, 1)[0], Set, what).eval
		return operand[E]{kind: Number, eval: func(e E) int { return bits.OnesCount(uint(eval(e))) }}
	}
	names := []string{"min", "max", "len", "intersect"}
	for _, f := range c.scope.Functions {
		if f.Name == name {
			eval := c.convert(c.compileArguments(name, nodes, 1)[0], Number, what).eval
			return operand[E]{kind: f.Result, eval: func(e E) int { return f.Call(e, eval(e)) }}
		}
		names = append(names, f.Name)
	}
	return c.errorf("there is no function '%s'; expected %s", name, usertext.Nearest(name, names))
}

// compileArguments returns exactly want operands.
func (c *compiler[E]) compileArguments(name string, nodes []ast.Node, want int) []operand[E] {
	args := make([]operand[E], want)
	if len(nodes) != want {
		c.errorf("the number of arguments of %s is %d; expected %d", name, len(nodes), want)
		return args
	}
	for i, n := range nodes {
		args[i] = c.compile(n)
	}
	return args
}
