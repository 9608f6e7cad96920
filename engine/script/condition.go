package script

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/ast"

	"synod/engine"
	"synod/internal/usertext"
)

// Condition is the compiled "holds:" expression of a rule, which must be true wherever the rule's
// narration appears. It is evaluated in the state after the step. Beyond an ordinary expression, it
// can use the narration's placeholders {node}, {1}, {2} and so on, the previous state, as in
// before(field({node}, "promised")), and functions about the run so far.
type Condition struct {
	program program
	env     map[string]any
	after   *view
	before  *view
	numArgs int // the highest placeholder number used
}

// Moment is a step of a run, linked to the steps before it, for evaluating a Condition.
type Moment struct {
	Last  *Moment      // nil for the first step
	Step  *engine.Step // includes the rules applied; see World.Explain
	World *engine.World
}

// Next takes c in w and returns the moment that follows m. m may be nil.
func (m *Moment) Next(w *engine.World, c engine.Choice) (*Moment, error) {
	s, err := w.Explain(c)
	if err != nil {
		return nil, err
	}
	return &Moment{m, s, s.World()}, nil
}

// maxPlaceholders is the highest placeholder number in a rule's narration.
const maxPlaceholders = 9

var placeholderPattern = regexp.MustCompile(`\{(node|[1-9])\}`)

// placeholderNames holds the variables that replace the placeholders in a condition.
var placeholderNames = [1 + maxPlaceholders]string{"node", "arg1", "arg2", "arg3", "arg4", "arg5", "arg6", "arg7", "arg8", "arg9"}

// beforeSuffix ends the names of the functions that read the previous state. It contains a space,
// so users cannot write those names.
const beforeSuffix = " before"

// CompileCondition compiles a condition for states of sys.
func CompileCondition(text string, sys *engine.System) (*Condition, error) {
	c := &Condition{after: &view{}, before: &view{}}
	all := append(exprFunctions(), conditionFunctions()...)
	c.env = newEnv(c.after, all)
	bindAll(c.env, c.before, all, beforeSuffix)
	c.setPlaceholders(engine.Why{Args: make([]string, maxPlaceholders)})
	text = placeholderPattern.ReplaceAllStringFunc(text, func(s string) string {
		nth, _ := strconv.Atoi(s[1 : len(s)-1]) // 0 for {node}
		c.numArgs = max(c.numArgs, nth)
		return placeholderNames[nth]
	})
	compiled, tree, err := compileProgram(text, sys, all, c.env, expr.AsBool(), expr.Patch(beforeRewriter{}))
	if err != nil {
		return c, err
	}
	c.program = newProgram(compiled)
	return c, checkConditionNames(tree, sys)
}

// checkConditionNames rejects misspelled roles, rules, parameters, message kinds and fields in the
// functions that only conditions have. Protocols share rules, so a name that is merely absent is
// valid.
func checkConditionNames(root ast.Node, sys *engine.System) error {
	p, names := sys.Protocol(), map[string][]string{}
	for _, r := range p.Roles {
		names["role"] = append(names["role"], r.ID)
		for _, id := range slices.Sorted(maps.Keys(sys.Schema().Fields[r.ID])) {
			names["field"] = append(names["field"], string(id))
		}
	}
	for _, x := range p.Params {
		names["parameter"] = append(names["parameter"], x.Name)
	}
	names["rule"], names["message kind"] = p.Switches(), p.KindNames()
	c := &referenceChecker{sys: sys}
	for _, call := range collectNodes[*ast.CallNode](root) {
		arg, ok := conditionNames[calleeName(call)]
		for _, s := range c.argument(call, arg.nth) {
			if all := names[arg.what]; ok && s.Value != "" && !slices.Contains(all, s.Value) && isMisspelling(s.Value, all) {
				c.failAt(s, "there is no %s '%s'; expected %s", arg.what, abbreviate(s.Value), usertext.Nearest(s.Value, all))
			}
		}
	}
	return asError(c.err)
}

// conditionNames says which argument of a condition's function names what.
var conditionNames = map[string]struct {
	nth  int
	what string
}{
	"nodes": {0, "role"}, "off": {0, "rule"}, "setting": {0, "parameter"}, "shown": {1, "field"},
	"heard": {2, "message kind"}, "sent": {2, "message kind"}, "texts": {2, "message kind"},
}

// setPlaceholders sets the placeholder variables from a rule's application.
func (c *Condition) setPlaceholders(y engine.Why) {
	c.env["node"] = string(y.Node)
	for i, name := range placeholderNames[1:] {
		c.env[name] = ""
		if i < len(y.Args) {
			c.env[name] = y.Args[i]
		}
	}
}

// Holds reports whether the condition is true at the moment now, for the rule application y at the
// moment said. If the two moments are the same, before() reads the state before that step;
// otherwise it reads the state after said.
func (c *Condition) Holds(said, now *Moment, y engine.Why) (bool, error) {
	if len(y.Args) < c.numArgs {
		return false, &Error{Problem: fmt.Sprintf("the condition uses {%d}, but the rule was applied with %d arguments",
			c.numArgs, len(y.Args))}
	}
	c.setPlaceholders(y)
	*c.before = view{w: said.World, moment: said, budget: evalBudget, trusted: true}
	if said == now {
		*c.before = view{w: said.Step.From, moment: said.Last, budget: evalBudget, trusted: true}
	}
	*c.after = view{w: now.World, moment: now, budget: evalBudget, trusted: true}
	out, err := c.program(c.env)
	if err != nil {
		return false, err
	}
	return out.(bool), nil
}

// beforeRewriter replaces before(x) with a version of x that reads the previous state.
type beforeRewriter struct{}

// Visit is called for each node after its children.
func (beforeRewriter) Visit(node *ast.Node) {
	call, ok := (*node).(*ast.CallNode)
	if !ok || call.Callee.(*ast.IdentifierNode).Value != "before" {
		return
	}
	for _, inner := range collectNodes[*ast.CallNode](call.Arguments[0]) {
		inner.Callee.(*ast.IdentifierNode).Value += beforeSuffix
	}
	ast.Patch(node, call.Arguments[0])
}
