package raft

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/variant"
	"synod/internal/usertext"
	"synod/paxos/internal/formula"
)

// Mutations. A line "SITE.VALUE: EXPRESSION" under the header key mutate replaces one value that a
// server computes, so that the faulty line of a real implementation can be copied into the model.
// This file compiles the lines, mutation_sites.go and mutation_variables.go declare the names, and
// mutation_step.go applies them.

// Limits on the mutations of a file.
const (
	maxMutations = 16
	maxExtras    = 4
)

// mutationSet is the compiled mutations of a cluster, in the order of the file.
type mutationSet struct {
	all    []mutation
	extras []extraVariable
}

// mutation is one compiled line.
type mutation struct {
	variant.Mutation
	formula.Formula[*frame]
	site, value string
	kind        formula.Kind
	variable    *stateVariable // the variable that it assigns, or nil
	extra       int            // the position of the extra variable that it assigns, or -1
}

func (m *mutation) String() string { return m.Name + ": " + m.Expression }

// extraVariable is a volatile variable that the mutations add to every server, such as $cachedTerm.
type extraVariable struct {
	name string
	kind formula.Kind
}

var extraName = regexp.MustCompile(`^\$[A-Za-z][A-Za-z0-9]*$`)

// compileMutations returns nil if there are no lines.
func (c *cluster) compileMutations(lines []variant.Mutation) (*mutationSet, error) {
	if len(lines) == 0 {
		return nil, nil
	}
	if len(lines) > maxMutations {
		return nil, &engine.ConfigError{Key: "mutate",
			Err: fmt.Errorf("there are %d mutations; expected at most %d", len(lines), maxMutations)}
	}
	set := &mutationSet{}
	if err := set.declareExtras(c, lines); err != nil {
		return nil, err
	}
	for _, line := range lines {
		m, err := set.compile(c, line)
		if err != nil {
			return nil, mutationError(line, err)
		}
		set.all = append(set.all, m)
	}
	return set, nil
}

func mutationError(line variant.Mutation, err error) error {
	return &engine.ConfigError{Key: "mutate", Item: line.Name, Err: fmt.Errorf("%s: %w", line.Name, err)}
}

// declareExtras infers the kind of each extra variable from the first line that assigns it. A line
// may read the extra variables of the lines above it.
func (set *mutationSet) declareExtras(c *cluster, lines []variant.Mutation) error {
	for _, line := range lines {
		_, name, _ := strings.Cut(line.Name, ".")
		if !extraName.MatchString(name) || set.findExtra(name) >= 0 {
			continue
		}
		if len(set.extras) == maxExtras {
			return mutationError(line, fmt.Errorf("%s is one extra variable too many; expected at most %d", name, maxExtras))
		}
		set.extras = append(set.extras, extraVariable{name: name})
		set.inferKind(c, line)
	}
	return nil
}

// inferKind gives the last extra variable a kind with which the line compiles, if possible without
// mixing terms and numbers.
func (set *mutationSet) inferKind(c *cluster, line variant.Mutation) {
	kind := &set.extras[len(set.extras)-1].kind
	for _, *kind = range []formula.Kind{formula.Bool, formula.Set, kindRole, formula.Number, formula.Term} {
		if m, err := set.compile(c, line); err == nil && !m.MixesTerms {
			return
		}
	}
	*kind = formula.Number
}

func (set *mutationSet) findExtra(name string) int {
	return slices.IndexFunc(set.extras, func(v extraVariable) bool { return v.name == name })
}

func (set *mutationSet) compile(c *cluster, line variant.Mutation) (m mutation, err error) {
	m = mutation{Mutation: line, extra: -1}
	m.site, m.value, _ = strings.Cut(line.Name, ".")
	at := findSite(m.site)
	if at == nil {
		return m, fmt.Errorf("there is no site '%s'; expected %s (synod protocol raft lists them)",
			m.site, usertext.Nearest(m.site, siteNames()))
	}
	if err := set.resolveValue(&m, at); err != nil {
		return m, err
	}
	m.Formula, err = formula.Compile(line.Expression, m.kind, set.scope(c, at, m))
	return m, err
}

// resolveValue looks up what m replaces: a value of the site, a state variable or an extra variable.
func (set *mutationSet) resolveValue(m *mutation, at *site) error {
	var names []string
	for _, v := range at.allValues() {
		if v.name == m.value {
			m.kind = v.kind
			return nil
		}
		names = append(names, v.name)
	}
	for _, v := range stateVariables() {
		switch {
		case v.assign == nil:
		case v.name == m.value && at.assigns >= v.needs:
			m.kind, m.variable = v.kind, &v
			return nil
		case v.name == m.value:
			return fmt.Errorf("%s cannot be set in the middle of a step; expected step.%s, or a handler such as onAppendEntries.%s",
				v.name, v.name, v.name)
		case at.assigns >= v.needs:
			names = append(names, v.name)
		}
	}
	m.extra = set.findExtra(m.value)
	if m.extra >= 0 && at.assigns >= assignsExtras {
		m.kind = set.extras[m.extra].kind
		return nil
	}
	if strings.HasPrefix(m.value, "$") && !extraName.MatchString(m.value) {
		return fmt.Errorf("'%s' is not a valid name for a variable; expected $, a letter, and then letters and digits", m.value)
	}
	return fmt.Errorf("%s has no value '%s'; expected %s", at.name, m.value, usertext.Nearest(m.value, names))
}

// scope returns the names that the expression of m may use at its site.
func (set *mutationSet) scope(c *cluster, at *site, m mutation) formula.Scope[*frame] {
	variables := slices.Concat(
		[]variable{{Name: "correct", Kind: m.kind, Read: func(f *frame) int { return f.correct }}},
		localVariables(at), readableState(), set.readableExtras(), readableFields(at), c.constants())
	if at.did != "" && m.value == valuePanics.name { // it would silently compare the state with itself
		variables = slices.DeleteFunc(variables, func(v variable) bool { return strings.HasPrefix(v.Name, "old.") })
	}
	return formula.Scope[*frame]{Variables: variables, Functions: mutationFunctions(), Hint: m.adviseOnName}
}

// adviseOnName explains why a plausible name is unknown in m, or returns "".
func (m *mutation) adviseOnName(name string) string {
	switch {
	case strings.HasPrefix(name, "old.") && m.value == valuePanics.name && findSite(m.site).did != "":
		return "a handler's panics is tested before the handler runs, so use step.panics with event == " + m.site
	case strings.Contains(name, "$"):
		return "expected a variable that is set in this line or in an earlier one, such as step." + name[strings.Index(name, "$"):]
	case name == "lastApplied":
		return "entries are applied as soon as commitIndex rises; for a delay, write onBackground.$applied: commitIndex"
	}
	return ""
}

// usesBackground reports whether servers have the timer background.
func (set *mutationSet) usesBackground() bool {
	return set != nil && slices.ContainsFunc(set.all, func(m mutation) bool { return m.site == "onBackground" })
}

func (set *mutationSet) readableExtras() (all []variable) {
	for i, v := range set.extras {
		all = append(all,
			variable{Name: v.name, Kind: v.kind, Read: func(f *frame) int { return f.s.step.extras[i] }},
			variable{Name: "old." + v.name, Kind: v.kind, Read: func(f *frame) int { return f.s.step.old.mutantState().extras[i] }})
	}
	return all
}

// mixesTerms reports whether a mutation rules out the renumbering of terms in a liveness check.
func (set *mutationSet) mixesTerms() bool {
	return set != nil && slices.ContainsFunc(set.all, func(m mutation) bool { return m.MixesTerms })
}

// lineThatSetsRole returns the last mutation of the role, as it is written.
func (set *mutationSet) lineThatSetsRole() (line string) {
	for _, m := range set.all {
		if m.value == "role" {
			line = m.String()
		}
	}
	return line
}

// mutant is the state that a server has only in a cluster with mutations. A crash resets it.
type mutant struct {
	extras [maxExtras]int
	panic  string // why the server has halted; empty if it runs
}

func (s server) mutantState() mutant {
	if s.mutant == nil {
		return mutant{}
	}
	return *s.mutant
}

func (s server) isHalted() bool { return s.mutant != nil && s.mutant.panic != "" }

// appendMutantState encodes the state that can differ only with mutations.
func (s server) appendMutantState(b []byte) []byte {
	state := s.mutantState()
	for i := range s.mutations.extras {
		b = engine.AppendInt(b, int64(state.extras[i]))
	}
	return engine.AppendString(engine.AppendString(b, s.snapshot.describeSkew()), state.panic)
}

// mutantFields returns a leader's nextIndex, and the fields extra and panic if they are in use.
func (s server) mutantFields() (fields []engine.Field) {
	if s.role == leader {
		fields = append(fields, engine.Field{ID: "next", Text: s.formatIndexes(s.nextIndex)})
	}
	state := s.mutantState()
	var words []string
	for i, v := range s.mutations.extras {
		words = append(words, v.name+"="+s.formatValue(v.kind, state.extras[i]))
	}
	if len(words) > 0 {
		fields = append(fields, engine.Field{ID: "extra", Text: strings.Join(words, " ")})
	}
	if state.panic != "" {
		fields = append(fields, engine.Field{ID: "panic", Text: state.panic})
	}
	return fields
}

// renumberExtras renumbers the extra variables that hold terms.
func (s server) renumberExtras(to func(int) int) server {
	state := s.mutantState()
	for i, v := range s.mutations.extras {
		if v.kind == formula.Term {
			state.extras[i] = to(state.extras[i])
		}
	}
	s.mutant = &state
	return s
}

// propertyNoPanic is moot without mutations. It is declared all the same, so that the control run of
// a counterexample can refer to it.
const propertyNoPanic = "NO-PANIC"

func (c *cluster) mootProperties() []string {
	if c.mutations != nil {
		return nil
	}
	return []string{propertyNoPanic}
}

func noPanicProperty() engine.Property {
	return engine.Property{ID: propertyNoPanic, Name: "no server panics", Short: "no panic",
		Breach: "a server panics", Source: "the mutations in the file's header",
		Statement: "No mutation makes a server panic, or gives it an index or a term that is out of range.",
		OnNode: func(id engine.NodeID, before, after engine.Node) engine.Verdict {
			if now, ok := after.(server); ok && now.isHalted() && !before.(server).isHalted() {
				return engine.Breaks("on " + string(id) + ", " + now.mutant.panic)
			}
			return engine.Holds()
		}}
}
