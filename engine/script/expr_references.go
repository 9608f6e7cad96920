package script

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"synod/engine"
	"synod/internal/usertext"
)

// An expression such as outcome("P1") != "ok" is well typed and true in every state, because no
// operation is called P1. This file rejects such expressions when they are compiled.

// referenceChecker checks the literals of an expression against what a system can contain.
type referenceChecker struct {
	sys        *engine.System
	elements   map[*ast.PointerNode]ast.Node // the list that each # ranges over
	keys       []keyReference
	operations []operationReference
	err        *Error
}

// checkReferences returns the first literal in an expression that refers to nothing in sys, as an
// error, and the client keys and operations that the expression mentions.
func checkReferences(root ast.Node, sys *engine.System) ([]keyReference, []operationReference, error) {
	c := &referenceChecker{sys: sys, elements: elementSources(root)}
	for _, call := range collectNodes[*ast.CallNode](root) {
		c.checkCall(call)
	}
	for _, n := range collectNodes[*ast.BinaryNode](root) {
		c.checkComparison(n)
	}
	return c.keys, c.operations, asError(c.err)
}

// elementSources maps each # to the list of its innermost predicate.
func elementSources(root ast.Node) map[*ast.PointerNode]ast.Node {
	sources := map[*ast.PointerNode]ast.Node{}
	for _, n := range collectNodes[*ast.BuiltinNode](root) { // inner ones come first
		if len(n.Arguments) < 2 {
			continue
		}
		for _, p := range collectNodes[*ast.PointerNode](n.Arguments[1]) {
			if sources[p] == nil {
				sources[p] = n.Arguments[0]
			}
		}
	}
	return sources
}

// literalsOf returns the string literals that n evaluates to or lists, following # into a literal
// list.
func (c *referenceChecker) literalsOf(n ast.Node) (all []*ast.StringNode) {
	switch n := n.(type) {
	case *ast.StringNode:
		return []*ast.StringNode{n}
	case *ast.PointerNode:
		return c.literalsOf(c.elements[n])
	case *ast.ArrayNode:
		for _, item := range n.Nodes {
			all = append(all, c.literalsOf(item)...)
		}
	}
	return all
}

// argument returns the literals that a call's nth argument can be.
func (c *referenceChecker) argument(call *ast.CallNode, nth int) []*ast.StringNode {
	if nth >= len(call.Arguments) {
		return nil
	}
	return c.literalsOf(call.Arguments[nth])
}

func (c *referenceChecker) failAt(n ast.Node, format string, args ...any) {
	if c.err == nil {
		c.err = &Error{Col: n.Location().From + 1, Problem: fmt.Sprintf(format, args...)}
	}
}

func calleeName(n ast.Node) string {
	if call, ok := n.(*ast.CallNode); ok {
		if id, ok := call.Callee.(*ast.IdentifierNode); ok {
			return id.Value
		}
	}
	return ""
}

func (c *referenceChecker) checkCall(call *ast.CallNode) {
	each := func(nth int, check func(*ast.StringNode)) {
		for _, s := range c.argument(call, nth) {
			check(s)
		}
	}
	name := calleeName(call)
	if f := findFunction(exprFunctions(), name); f != nil {
		for i, kind := range f.args { // checkAST has seen only the direct literals
			each(i, func(s *ast.StringNode) {
				if err := checkArgument(c.sys, kind, s.Value); err != nil {
					c.failAt(s, "%s", err)
				}
			})
		}
	}
	switch name {
	case "outcome", "result":
		each(0, c.checkOperation)
	case "learnt":
		each(0, c.checkLearner)
	case "chosen":
		each(0, func(key *ast.StringNode) { c.checkFactKey("chosen", key) })
	case "fact", "facts", "values":
		each(0, func(kind *ast.StringNode) { each(1, func(key *ast.StringNode) { c.checkFactKey(kind.Value, key) }) })
	case "inflight":
		each(3, c.checkMessageKey)
	case "field":
		each(1, func(id *ast.StringNode) { c.checkField(c.nodesOf(call), id) })
	case "armed":
		each(1, func(timer *ast.StringNode) { c.checkTimer(c.nodesOf(call), timer) })
	}
}

// nodesOf returns the nodes that a call's first argument can name.
func (c *referenceChecker) nodesOf(call *ast.CallNode) []engine.NodeSpec {
	named := c.argument(call, 0)
	return slices.DeleteFunc(slices.Clone(c.sys.Nodes()), func(n engine.NodeSpec) bool {
		return len(named) > 0 && !slices.ContainsFunc(named, func(s *ast.StringNode) bool { return c.sys.ID(s.Value) == string(n.ID) })
	})
}

// describeNodes names a node, or stands for several, as the subject of "has no".
func (c *referenceChecker) describeNodes(nodes []engine.NodeSpec) string {
	if len(nodes) == 1 {
		return c.sys.Protocol().NodeName(nodes[0].ID)
	}
	return "protocol " + c.sys.Protocol().Name
}

const operationForm engine.Form = "{op}"

func (c *referenceChecker) checkOperation(s *ast.StringNode) {
	id := resolveName(c.sys, argAny, s.Value)
	if !operationForm.Matches(c.sys, id) {
		c.failAt(s, "there is no operation '%s'; expected %s", abbreviate(s.Value), nearestOfForm(c.sys, s.Value, operationForm))
		return
	}
	c.operations = append(c.operations, operationReference{id, s.Location().From + 1})
}

func (c *referenceChecker) checkLearner(s *ast.StringNode) {
	roles, role := c.sys.Schema().Learners, c.sys.Role(engine.NodeID(c.sys.ID(s.Value)))
	if roles == nil || role == nil || slices.Contains(roles, role.ID) {
		return
	}
	learners := examplesOf(c.sys, engine.Form("{"+strings.Join(roles, "}|{")+"}"), "")
	c.failAt(s, "%s has the role %s and learns nothing; expected one of %s", s.Value, role.ID, strings.Join(learners, ", "))
}

func (c *referenceChecker) checkFactKey(kind string, key *ast.StringNode) {
	switch form := c.sys.Schema().FactKeys[kind]; {
	case form == "{key}" && usertext.IsWord(key.Value):
		c.keys = append(c.keys, keyReference{key.Value, key.Location().From + 1, nil})
	case form.Matches(c.sys, resolveName(c.sys, argAny, key.Value)):
	case form == engine.NoKey:
		c.failAt(key, "'%s' facts have no key; remove the argument %q", kind, abbreviate(key.Value))
	default:
		c.failAt(key, "no '%s' fact can have the key '%s'; expected %s", kind, abbreviate(key.Value), nearestOfForm(c.sys, key.Value, form))
	}
}

func (c *referenceChecker) checkMessageKey(key *ast.StringNode) {
	switch form := c.sys.Schema().MessageKeys; {
	case key.Value == "" || form.Matches(c.sys, resolveName(c.sys, argAny, key.Value)):
	case form == engine.NoKey:
		c.failAt(key, "the messages of protocol %s have no key; remove the argument %q", c.sys.Protocol().Name, abbreviate(key.Value))
	default:
		c.failAt(key, "no message can have the key '%s'; expected %s", abbreviate(key.Value), nearestOfForm(c.sys, key.Value, form))
	}
}

// fieldForms returns the forms of a field's text in the nodes that can have it. declared is false
// if the schema does not cover all the nodes.
func fieldForms(sys *engine.System, nodes []engine.NodeSpec, id string) (forms []engine.Form, declared bool) {
	for _, n := range nodes {
		fields, ok := sys.Schema().Fields[n.Role]
		if !ok {
			return nil, false
		}
		form, found := fields.Lookup(sys, resolveName(sys, argAny, id))
		if !found && slices.ContainsFunc(n.Node.Fields(), func(f engine.Field) bool { return f.ID == id }) {
			return nil, false // another protocol has reused the schema for nodes of its own
		}
		if found && !slices.Contains(forms, form) {
			forms = append(forms, form)
		}
	}
	return forms, true
}

func (c *referenceChecker) checkField(nodes []engine.NodeSpec, id *ast.StringNode) {
	forms, declared := fieldForms(c.sys, nodes, id.Value)
	if !declared {
		return // evalField rejects it if it is absent
	}
	var named, keyed []string
	for _, n := range nodes {
		for _, form := range slices.Sorted(maps.Keys(c.sys.Schema().Fields[n.Role])) {
			if strings.HasPrefix(string(form), "{key}") {
				keyed = append(keyed, string(form))
			} else if !slices.Contains(named, string(form)) {
				named = append(named, string(form))
			}
		}
	}
	form := engine.Form(strings.Join(named, "|"))
	shown := slices.IndexFunc(named, func(field string) bool { return c.sys.Protocol().FieldName(field) == id.Value })
	switch {
	case len(forms) == 0 && shown >= 0:
		c.failAt(id, "the field shown as '%s' is called '%s' in expressions", abbreviate(id.Value), named[shown])
	case len(forms) == 0:
		c.failAt(id, "%s has no field '%s'; expected %s", c.describeNodes(nodes),
			abbreviate(id.Value), nearestOfForm(c.sys, id.Value, form))
	case len(keyed) > 0 && !form.Matches(c.sys, resolveName(c.sys, argAny, id.Value)):
		key, _, _ := strings.Cut(id.Value, " ")
		literal := slices.DeleteFunc(named, func(s string) bool { return strings.Contains(s, "{") })
		c.keys = append(c.keys, keyReference{key, id.Location().From + 1, literal})
	}
}

// timerNames returns the timers that a node's role declares, with AnyNode filled in.
func timerNames(sys *engine.System, id engine.NodeID) (names []string) {
	for _, t := range sys.Role(id).Timers {
		prefix, perNode := strings.CutSuffix(t.Name, engine.AnyNode)
		if !perNode {
			names = append(names, t.Name)
			continue
		}
		for _, other := range sys.NodeNames() {
			names = append(names, prefix+other)
		}
	}
	return names
}

// checkTimer rejects a timer that none of the nodes declares. If the declarations may be
// incomplete, it rejects only a misspelling of a declared name.
func (c *referenceChecker) checkTimer(nodes []engine.NodeSpec, timer *ast.StringNode) {
	var names []string
	complete := true
	for _, n := range nodes {
		_, declared := c.sys.Schema().Fields[n.Role]
		complete = complete && (declared || (c.sys.Protocol().Outside && len(c.sys.Role(n.ID).Timers) > 0))
		names = slices.Concat(names, timerNames(c.sys, n.ID), n.Arm)
		role := c.sys.Role(n.ID)
		if role.Implied != nil && role.Timer(timer.Value).Name != "" {
			return // its name may end in a request or a display name
		}
	}
	slices.Sort(names)
	names = slices.Compact(names)
	switch {
	case slices.Contains(names, timer.Value), !complete && !isMisspelling(timer.Value, names):
	case len(names) == 0:
		c.failAt(timer, "%s has no timers", c.describeNodes(nodes))
	default:
		c.failAt(timer, "%s has no timer '%s'; expected %s", c.describeNodes(nodes), abbreviate(timer.Value),
			usertext.Nearest(abbreviate(timer.Value), names))
	}
}

// isMisspelling reports whether word is close to one of the names, and differs in more than its
// digits.
func isMisspelling(word string, names []string) bool {
	return slices.ContainsFunc(usertext.Closest(word, names), func(name string) bool {
		return digitRun.ReplaceAllString(name, "") != digitRun.ReplaceAllString(word, "")
	})
}

// outcomeForm lists the results of outcome(), apart from "" before the call.
const outcomeForm engine.Form = "pending|ok|failed|unknown"

// resultForm returns the form of a call's results, the result that stands for none, and the call's
// description. The form is "" if any text is possible.
func (c *referenceChecker) resultForm(n ast.Node) (form engine.Form, none, what string) {
	switch call, _ := n.(*ast.CallNode); calleeName(n) {
	case "outcome":
		return outcomeForm, "", "an outcome"
	case "leader":
		return leaderForm(c.sys), "", "leader()"
	case "field":
		var all []string
		for _, id := range c.argument(call, 1) {
			forms, declared := fieldForms(c.sys, c.nodesOf(call), id.Value)
			if !declared || slices.Contains(forms, "") {
				return "", "", ""
			}
			for _, f := range forms {
				all, what = append(all, string(f)), "field '"+abbreviate(id.Value)+"'"
			}
		}
		return engine.Form(strings.Join(all, "|")), "-", what
	}
	return "", "", ""
}

// checkComparison rejects a comparison of a call with a text that the call never returns.
func (c *referenceChecker) checkComparison(n *ast.BinaryNode) {
	switch n.Operator {
	case "==", "!=":
		c.checkResult(n.Left, n.Right)
		c.checkResult(n.Right, n.Left)
	case "<", "<=", ">", ">=":
		c.checkBound(n.Left, n.Right)
		c.checkBound(n.Right, n.Left)
	case "in":
		c.checkResult(n.Left, n.Right)
		if calleeName(n.Right) == "leaders" {
			c.checkResult(&ast.CallNode{Callee: &ast.IdentifierNode{Value: "leader"}}, n.Left)
		}
	case "contains", "startsWith", "endsWith":
		form, none, what := c.resultForm(n.Left)
		for _, s := range c.literalsOf(n.Right) {
			if form != "" && !canContain(c.sys, form+"|"+engine.Form(none), n.Operator, s.Value) {
				c.failAt(s, "%s never %s '%s'; it is %s", what, operatorPhrases[n.Operator], abbreviate(s.Value), describeForm(c.sys, form))
			}
		}
	}
}

// checkBound rejects a text that cannot be ordered among the ballots or counters that a call returns. A
// prefix can, such as a round, unless the screen shows a whole ballot like that.
func (c *referenceChecker) checkBound(call, other ast.Node) {
	form, none, what := c.resultForm(call)
	for _, s := range c.literalsOf(other) {
		if !isRankedForm(form) || s.Value == none || form.Matches(c.sys, s.Value) {
			continue
		}
		examples := examplesOf(c.sys, form, digitRun.FindString(s.Value))
		isPrefix := slices.ContainsFunc(examples, func(e string) bool { return strings.HasPrefix(e, s.Value) })
		isShown := slices.ContainsFunc(examples, func(e string) bool { return c.sys.Protocol().Named(e) == s.Value })
		if !isPrefix || isShown {
			c.failAt(s, "%s cannot be compared with '%s'; expected %s", what, abbreviate(s.Value), nearestOfForm(c.sys, s.Value, form))
		}
	}
}

var operatorPhrases = map[string]string{"contains": "contains", "startsWith": "starts with", "endsWith": "ends with"}

func (c *referenceChecker) checkResult(call, other ast.Node) {
	form, none, what := c.resultForm(call)
	for _, s := range c.literalsOf(other) {
		text := s.Value
		if calleeName(call) == "leader" {
			text = c.sys.ID(text)
		}
		switch {
		case form == "" || text == none || form.Matches(c.sys, text):
		case text == "" || text == "-" || text == "none":
			c.failAt(s, "%s is never '%s'; expected %q for no value", what, text, none)
		default:
			c.failAt(s, "%s is never '%s'; expected %s", what, abbreviate(text), nearestOfForm(c.sys, text, form))
		}
	}
}
