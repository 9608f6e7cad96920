package script

import (
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/engine/vocabulary"
	"synod/internal/usertext"
)

// view is the read-only context in which an expression is evaluated.
type view struct {
	w        *engine.World
	point    *timeline.Point // nil for a state outside a run
	moment   *Moment         // nil except for a Condition
	trusted  bool            // skip the validation of arguments, as for the protocols' own conditions
	budget   int             // remaining work; see spend
	compared []comparedText  // see checkSpelling
}

// evalBudget is the most facts, messages and operations that one evaluation may examine.
const evalBudget = 1_000_000

var errBudget = errors.New("the expression takes too many steps to evaluate")

// spend charges the budget for examining n items, and returns errBudget once it is used up.
func (v *view) spend(n int) error {
	v.budget -= n + 1
	if v.budget < 0 {
		return errBudget
	}
	return nil
}

// argKind says what an argument of a function must name.
type argKind uint8

const (
	argAny argKind = iota
	argNode
	argHost
	argFact
	argMessage
	argProperty
)

// function is a function of the expression language. All arguments are strings.
type function struct {
	name    string
	usage   string
	args    []argKind // the first minArgs are required
	minArgs int
	fact    string // a kind of fact that it always reads
	zero    any    // the zero value of its result type
	run     func(v *view, args []string) (any, error)
}

// exprFunctions returns the functions of expressions, in the order of the help page.
func exprFunctions() []function {
	return []function{
		{"chosen", "chosen([key])", []argKind{argAny}, 0, "chosen", "", evalChosen},
		{"learnt", "learnt([node])", []argKind{argNode}, 0, "learnt", "", evalLearnt},
		{"fact", "fact(kind, [key])", []argKind{argFact, argAny}, 1, "", "", evalFact},
		{"facts", "facts(kind, [key])", []argKind{argFact, argAny}, 1, "", []string(nil), evalFacts},
		{"values", "values(kind, [key])", []argKind{argFact, argAny}, 1, "", []string(nil), evalValues},
		{"field", "field(node, name)", []argKind{argNode, argAny}, 2, "", "", evalField},
		{"leader", "leader()", nil, 0, "", "", evalLeader},
		{"leaders", "leaders()", nil, 0, "", []string(nil), evalLeaders},
		{"armed", "armed(node, timer)", []argKind{argNode, argAny}, 2, "", false, evalArmed},
		{"up", "up(host)", []argKind{argHost}, 1, "", false, evalUp},
		{"crashed", "crashed(host)", []argKind{argHost}, 1, "", false, evalCrashed},
		{"cut", "cut(from, to)", []argKind{argHost, argHost}, 2, "", false, evalCut},
		{"clock", "clock(host)", []argKind{argHost}, 1, "", 0, evalClock},
		{"flight", "flight([kind])", []argKind{argMessage}, 0, "", 0, evalFlight},
		{"inflight", "inflight(from, to, [kind], [key])", []argKind{argNode, argNode, argMessage, argAny}, 2, "", false, evalInflight},
		{"says", "says(from, to, [kind])", []argKind{argNode, argNode, argMessage}, 2, "", "", evalSays},
		{"outcome", "outcome(operation)", []argKind{argAny}, 1, "", "", evalOutcome},
		{"result", "result(operation)", []argKind{argAny}, 1, "", "", evalResult},
		{"steps", "steps()", nil, 0, "", 0, evalSteps},
		{"held", "held(property)", []argKind{argProperty}, 1, "", false, evalHeld},
		{"broken", "broken(property)", []argKind{argProperty}, 1, "", false, evalBroken},
	}
}

// Functions returns the usage line of each function of the expression language.
func Functions() []string {
	var usages []string
	for _, f := range exprFunctions() {
		usages = append(usages, f.usage)
	}
	return usages
}

// newEnv returns an environment for the expr library with the functions bound to v.
func newEnv(v *view, all []function) map[string]any {
	m := map[string]any{}
	bindAll(m, v, all, "")
	bindConversions(m)
	return m
}

// bindAll adds the functions, bound to v, to an environment, appending suffix to their names.
func bindAll(m map[string]any, v *view, all []function, suffix string) {
	for _, f := range all {
		switch name := f.name + suffix; f.zero.(type) {
		case string:
			m[name] = bindFunction[string](v, f)
		case bool:
			m[name] = bindFunction[bool](v, f)
		case int:
			m[name] = bindFunction[int](v, f)
		default:
			m[name] = bindFunction[[]string](v, f)
		}
	}
}

// bindFunction returns f bound to v, with the static result type that the expr library checks.
func bindFunction[T any](v *view, f function) func(args ...string) (T, error) {
	return func(args ...string) (T, error) {
		var none T
		sys := v.w.System()
		if !v.trusted {
			if err := f.checkArgs(sys, args); err != nil {
				return none, err
			}
			for i := range args {
				args[i] = resolveName(sys, f.args[i], args[i])
			}
		}
		if err := v.spend(0); err != nil {
			return none, err
		}
		out, err := f.run(v, args)
		if err != nil {
			return none, err
		}
		return out.(T), v.checkSpelling(f.name, args, out)
	}
}

// checkArgs validates arguments against the system. It skips those that equal dynamicArg.
func (f *function) checkArgs(sys *engine.System, args []string) error {
	if len(args) < f.minArgs || len(args) > len(f.args) {
		return fmt.Errorf("the arguments of %s are wrong; expected %s", f.name, f.usage)
	}
	if f.fact != "" {
		if err := checkArgument(sys, argFact, f.fact); err != nil {
			return err
		}
	}
	for i, a := range args {
		if a != dynamicArg {
			if err := checkArgument(sys, f.args[i], a); err != nil {
				return err
			}
		}
	}
	return nil
}

// dynamicArg is the placeholder for an argument whose value is not known until evaluation. No word
// of the language can equal it.
const dynamicArg = "\x00"

// resolveName replaces a display name in an argument of an expression's function with the ID. If the client c1 is
// displayed as phone, then "phone" becomes "c1", and its second operation "phone.2" becomes "c1.2".
func resolveName(sys *engine.System, kind argKind, word string) string {
	if kind == argNode || kind == argHost {
		return sys.ID(word)
	}

	// Any other argument can contain a name only if it refers to an operation, as in "phone.2".
	client, number, mayBeOperation := strings.Cut(word, ".")
	if !mayBeOperation {
		return word
	}

	// The word could still be a user's value, so look up only the names in the file's header. sys.ID would also
	// replace the protocol's built-in names, which a value may match by accident.
	namesInHeader := sys.Config().Names
	return vocabulary.ID(namesInHeader, client) + "." + number
}

// checkArgument returns an error if word names nothing of the given kind in sys.
func checkArgument(sys *engine.System, kind argKind, word string) error {
	word = resolveName(sys, kind, word)
	format, names := validNames(sys, kind)
	if format == "" || slices.Contains(names, word) {
		return nil
	}
	near := usertext.Nearest
	if kind == argNode || kind == argHost {
		near = sys.Nearest
	}
	return fmt.Errorf(format+"; expected %s", abbreviate(word), near(abbreviate(word), names))
}

// validNames returns the names that an argument of a kind may have, and the format of the error for
// any other. The format is "" if any word is valid.
func validNames(sys *engine.System, kind argKind) (format string, names []string) {
	switch kind {
	case argNode:
		return "there is no node '%s'", sys.NodeNames()
	case argHost:
		return "there is no host '%s'", sys.HostNames()
	case argFact:
		return "protocol " + sys.Protocol().Name + " has no facts of kind '%s'", factNames(sys)
	case argMessage:
		return "protocol " + sys.Protocol().Name + " has no messages of kind '%s'", sys.Protocol().KindNames()
	case argProperty:
		return "protocol " + sys.Protocol().Name + " has no property '%s'", propertyNames(sys)
	}
	return "", nil
}

// ArgumentNames returns the valid values of a function's nth argument (0-based) in sys. It returns
// nil if any word is valid or there is no such argument.
func ArgumentNames(sys *engine.System, function string, nth int) []string {
	for _, f := range exprFunctions() {
		if f.name == function && nth < len(f.args) {
			_, names := validNames(sys, f.args[nth])
			return names
		}
	}
	return nil
}

func factNames(sys *engine.System) (names []string) {
	for _, k := range sys.Protocol().Facts {
		names = append(names, k.ID)
	}
	return names
}

// propertyNames returns the promised properties, followed by the protocol's other ones.
func propertyNames(sys *engine.System) (names []string) {
	for _, p := range sys.Properties() {
		names = append(names, p.ID)
	}
	for _, p := range sys.AllProperties() {
		if !slices.Contains(names, p.ID) {
			names = append(names, p.ID)
		}
	}
	return names
}

// factValues returns the values of the facts that keep accepts, oldest first. A nil keep accepts
// all.
func (v *view) factValues(all iter.Seq[engine.Fact], keep func(engine.Fact) bool) ([]string, error) {
	values := []string{}
	for f := range all {
		if err := v.spend(1); err != nil {
			return nil, err
		}
		if keep == nil || keep(f) {
			values = append(values, f.Value)
		}
	}
	slices.Reverse(values)
	return values, nil
}

func evalFacts(v *view, args []string) (any, error) {
	if len(args) > 1 {
		return v.factValues(v.w.Facts().With(args[0], args[1]), nil)
	}
	return v.factValues(v.w.Facts().Of(args[0]), nil)
}

func evalFact(v *view, args []string) (any, error) {
	all, err := evalFacts(v, args)
	return firstValue(all, err)
}

func firstValue(all any, err error) (any, error) {
	if list, _ := all.([]string); err == nil && len(list) > 0 {
		return list[0], nil
	}
	return "", err
}

func evalValues(v *view, args []string) (any, error) {
	all, err := evalFacts(v, args)
	if err != nil {
		return nil, err
	}
	distinct := []string{}
	for _, s := range all.([]string) {
		if err := v.spend(len(distinct)); err != nil {
			return nil, err
		}
		if !slices.Contains(distinct, s) {
			distinct = append(distinct, s)
		}
	}
	return distinct, nil
}

func evalChosen(v *view, args []string) (any, error) {
	return evalFact(v, append([]string{"chosen"}, args...))
}

func evalLearnt(v *view, args []string) (any, error) {
	keep := func(f engine.Fact) bool { return len(args) == 0 || string(f.Node) == args[0] }
	return firstValue(v.factValues(v.w.Facts().Of("learnt"), keep))
}

func evalField(v *view, args []string) (any, error) {
	var names []string
	for _, f := range v.w.Node(engine.NodeID(args[0])).Fields() {
		if f.ID == args[1] {
			return f.Text, nil
		}
		names = append(names, f.ID)
	}
	sys := v.w.System()
	if _, known := sys.Protocol().Term("field", args[1]); known {
		return "-", nil // a known field that is absent now
	}
	if _, declared := sys.Schema().Fields[sys.Role(engine.NodeID(args[0])).ID].Lookup(sys, args[1]); declared {
		return "-", nil
	}
	for _, t := range v.w.System().Protocol().Terms {
		if t.Of == "field" && !slices.Contains(names, t.ID) {
			names = append(names, t.ID)
		}
	}
	return nil, fmt.Errorf("%s has no field '%s'; expected %s", args[0], abbreviate(args[1]), usertext.Nearest(abbreviate(args[1]), names))
}

func evalArmed(v *view, args []string) (any, error) {
	named := func(t engine.Timer) bool { return t.Name == args[1] }
	return slices.ContainsFunc(v.w.Timers(engine.NodeID(args[0])), named), nil
}

func evalUp(v *view, args []string) (any, error) { return v.w.HostUp(engine.HostID(args[0])), nil }

func evalCrashed(v *view, args []string) (any, error) {
	return !v.w.HostUp(engine.HostID(args[0])), nil
}

func evalCut(v *view, args []string) (any, error) {
	return v.w.Cut(engine.HostID(args[0]), engine.HostID(args[1])), nil
}

func evalClock(v *view, args []string) (any, error) {
	return int(v.w.Clock(engine.HostID(args[0]))), nil
}

func evalFlight(v *view, args []string) (any, error) {
	all := v.w.Flight()
	n := 0
	for _, e := range all {
		if len(args) == 0 || e.Kind == args[0] {
			n++
		}
	}
	return n, v.spend(len(all))
}

func evalInflight(v *view, args []string) (any, error) {
	all := v.w.Flight()
	fits := func(e engine.Envelope) bool {
		has := []string{string(e.From), string(e.To), e.Kind, e.Key}
		return slices.Equal(has[:len(args)], args)
	}
	return slices.ContainsFunc(all, fits), v.spend(len(all))
}

func evalSays(v *view, args []string) (any, error) {
	all := v.w.Flight()
	for _, e := range all {
		if has := []string{string(e.From), string(e.To), e.Kind}; slices.Equal(has[:len(args)], args) {
			return e.Text, v.spend(len(all))
		}
	}
	return "", v.spend(len(all))
}

// findOperation returns the client operation with an ID such as c1.2, or nil.
func (v *view) findOperation(id string) (*engine.Op, error) {
	visited := 0
	for op := range v.w.History().Recent() {
		visited++
		if op.ID == id {
			return op, v.spend(visited)
		}
	}
	return nil, v.spend(visited)
}

func evalOutcome(v *view, args []string) (any, error) {
	op, err := v.findOperation(args[0])
	if op == nil {
		return "", err
	}
	return op.Outcome.String(), err
}

func evalResult(v *view, args []string) (any, error) {
	op, err := v.findOperation(args[0])
	if op == nil {
		return "", err
	}
	return op.Value, err
}

func evalSteps(v *view, _ []string) (any, error) { return v.w.Steps(), nil }

func evalHeld(v *view, args []string) (any, error) { return v.propertyIs(args[0], engine.Held) }

func evalBroken(v *view, args []string) (any, error) { return v.propertyIs(args[0], engine.Broken) }

// propertyIs reports whether a property has the given state at the view's point of the run.
func (v *view) propertyIs(property string, state engine.State) (any, error) {
	if v.point == nil {
		return nil, fmt.Errorf("held() and broken() need a whole run, and cannot be evaluated in a single state")
	}
	t := tallyAt(v.point, property)
	if t.State() == engine.Unjudged { // false would make !broken(…) pass
		return nil, fmt.Errorf("%s is not judged since step %d: %s", property, t.Since, t.Unjudged)
	}
	return t.State() == state, nil
}
