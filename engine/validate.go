package engine

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/internal/usertext"
)

// This file validates a protocol's declaration, and its behaviour against the declaration. All
// problems that can be found before the first step are reported together.

// validator collects the errors in a protocol's definition.
type validator struct {
	protocolName string
	errs         []error
}

func (v *validator) errorf(format string, args ...any) {
	v.errs = append(v.errs, fmt.Errorf("the protocol '%s': %w", v.protocolName, fmt.Errorf(format, args...)))
}

// checkIDs reports IDs that are empty, invalid or duplicated.
func (v *validator) checkIDs(what string, ids []string, isValid func(string) bool, expected string) {
	for i, id := range ids {
		switch {
		case id == "":
			v.errorf("a %s without a name; expected %s", what, expected)
		case !isValid(id):
			v.errorf("'%s' cannot name a %s; expected %s", id, what, expected)
		case slices.Contains(ids[:i], id):
			v.errorf("there is a duplicate %s '%s'; expected a unique name", what, id)
		}
	}
}

const identifierSyntax = "a letter and then at most 23 letters, digits, - or _"

// Mistakes validates the declaration without building any nodes, and returns all errors joined, or
// nil. [New] performs the same checks and also validates the result of Build.
func (p *Protocol) Mistakes() error { return errors.Join(p.validateDeclaration().errs...) }

func (p *Protocol) validateDeclaration() *validator {
	v := &validator{protocolName: p.Name}
	if p.Build == nil {
		v.errs = append(v.errs, fmt.Errorf("the protocol '%s' has no Build; expected a function that creates its nodes", p.Name))
	}
	v.checkIDs("parameter", prose.FormatEach(p.Params, func(q Param) string { return q.Name }), isToken, "a word")
	v.checkIDs("role", prose.FormatEach(p.Roles, func(r Role) string { return r.ID }), isToken, "a word")
	v.checkIDs("kind of message", prose.FormatEach(p.Kinds, func(k Kind) string { return k.ID }), isToken, "a word")
	v.checkIDs("kind of fact", prose.FormatEach(p.Facts, func(k FactKind) string { return k.ID }), isToken, "a word")
	v.checkIDs("rule", prose.FormatEach(p.Rules, func(r Rule) string { return r.ID }), isToken, "a word")
	v.checkIDs("limit", prose.FormatEach(p.Limits, func(l Limit) string { return l.Name }), isToken, "a word")
	for _, q := range p.Params {
		if err := q.validateDefault(); err != nil {
			v.errorf("the default of the parameter '%s': %w", q.Name, err)
		}
	}
	for _, l := range p.Limits {
		if l.Over == nil {
			v.errorf("the limit '%s' has no Over; expected a function that reports which steps exceed it", l.Name)
		}
	}
	for _, r := range p.Roles {
		v.checkIDs("operation of the role "+r.ID, prose.FormatEach(r.Calls, func(c CallSpec) string { return c.Name }),
			isIdentifier, identifierSyntax)
		v.checkIDs("loss of the role "+r.ID, prose.FormatEach(r.Losses, func(l Loss) string { return l.ID }),
			isIdentifier, identifierSyntax)
		v.checkTiming(&r)
	}
	return v
}

// validateDefault checks that the default is a valid value. An empty default means no value, or
// zero for a number.
func (p Param) validateDefault() error {
	values := strings.Fields(p.Default)
	if len(values) == 0 && p.Kind != Int && p.Kind != Float {
		return nil
	}
	if len(values) == 0 {
		values = []string{"0"}
	}
	return p.validateValues(values)
}

// isToken reports whether s is non-empty and has no spaces or control characters.
func isToken(s string) bool {
	for i := range len(s) {
		if s[i] <= ' ' || s[i] == 0x7f {
			return false
		}
	}
	return s != ""
}

// isDeclared reports whether ids contains id. An empty list allows any ID, because such
// declarations are optional.
func isDeclared(ids []string, id string) bool { return len(ids) == 0 || slices.Contains(ids, id) }

// checkSetup validates the result of Build.
func (v *validator) checkSetup(p *Protocol, s *Setup) {
	if n := len(s.Nodes); n == 0 || n > maxNodes {
		v.errorf("Build returns %d nodes; expected 1 to %d", n, maxNodes)
	}
	roles := prose.FormatEach(p.Roles, func(r Role) string { return r.ID })
	v.checkIDs("node", prose.FormatEach(s.Nodes, func(n NodeSpec) string { return string(n.ID) }), isIdentifier, identifierSyntax)
	for _, n := range s.Nodes {
		if n.Host != "" && !isIdentifier(string(n.Host)) {
			v.errorf("'%s' cannot name the host of %s; expected %s", n.Host, n.ID, identifierSyntax)
		}
		if !slices.Contains(roles, n.Role) {
			v.errorf("%s has the role '%s', which is not declared; expected %s", n.ID, n.Role, usertext.Nearest(n.Role, roles))
		}
		if n.Node == nil {
			v.errorf("%s has no Node; expected its initial state", n.ID)
		}
		v.checkIDs("timer of "+string(n.ID), n.Arm, isToken, "a word")
	}
	for _, id := range s.Unlike {
		if !slices.Contains(roles, id) {
			v.errorf("Unlike has the role '%s', which is not declared; expected %s", id, usertext.Nearest(id, roles))
		}
	}
	facts := prose.FormatEach(p.Facts, func(k FactKind) string { return k.ID })
	for _, fact := range s.Facts {
		if !isDeclared(facts, fact.Kind) {
			v.errorf("a fact at the start is of the kind '%s', which is not declared; expected %s",
				fact.Kind, usertext.Nearest(fact.Kind, facts))
		}
	}
	v.checkProperties(s.Properties, facts)
	v.checkViews(s)
}

func (v *validator) checkProperties(all []Property, facts []string) {
	v.checkIDs("property", prose.FormatEach(all, func(p Property) string { return p.ID }), isToken, "a word such as AGREE")
	for _, p := range all {
		checks := 0
		for _, set := range []bool{p.OnFact != nil, p.OnNode != nil, p.OnWorld != nil, p.OnHistory != nil} {
			if set {
				checks++
			}
		}
		switch {
		case checks != 1:
			v.errorf("the property %s has %d checks; expected exactly one of OnFact, OnNode, OnWorld and OnHistory", p.ID, checks)
		case p.OnFact != nil && len(p.Reads) == 0:
			v.errorf("the property %s has OnFact, but Reads is empty; expected the kinds of facts that it checks", p.ID)
		}
		for _, kind := range p.Reads {
			if !isDeclared(facts, kind) {
				v.errorf("the property %s reads facts of the kind '%s', which is not declared; expected %s",
					p.ID, kind, usertext.Nearest(kind, facts))
			}
		}
	}
}

// checkViews validates the panels, needs and gauges.
func (v *validator) checkViews(s *Setup) {
	nonEmpty := func(ids []string) []string { return slices.DeleteFunc(ids, func(id string) bool { return id == "" }) }
	v.checkIDs("panel", nonEmpty(prose.FormatEach(s.Panels, func(p Panel) string { return p.ID })), isToken, "a word")
	v.checkIDs("need", nonEmpty(prose.FormatEach(s.Needs, func(n Need) string { return n.ID })), isToken, "a word")
	for _, p := range s.Panels {
		if p.Draw == nil {
			v.errorf("the panel '%s' has no Draw; expected a function that draws it", p.ID)
		}
	}
	for _, n := range s.Needs {
		if n.Missing == nil {
			v.errorf("the need '%s' has no Missing; expected a function that reports what is missing", n.ID)
		}
	}
	for _, g := range s.Gauges {
		if g.Read == nil {
			v.errorf("the gauge '%s' has no Read; expected a function that reads it", g.ID)
		}
	}
}

// buildSetup validates the declaration and cfg, calls Build and validates its result. All errors in
// the protocol are returned together, and take precedence over errors in cfg.
func (p *Protocol) buildSetup(cfg *Config) (setup Setup, err error) {
	v := p.validateDeclaration()
	cfg.Settings = canonicalSettings(cfg.Settings, p.Params)
	switch cfgErr := cfg.validate(p); {
	case p.Build == nil, cfgErr != nil && len(v.errs) > 0:
		return setup, errors.Join(v.errs...)
	case cfgErr != nil:
		return setup, cfgErr
	}
	defer v.recoverPanic(&err, "Build")
	cfg.params, cfg.rules, cfg.lookups = p.Params, p.Rules, &lookupChecker{validator: v, protocol: p}
	lines := cfg.Start
	byID := prose.FormatEach(lines, func(line string) string { return p.startLineByID(line, cfg.Names) })
	acks, rest := splitAcknowledged(byID)
	cfg.Start = rest
	setup, err = p.Build(*cfg)
	cfg.Start = lines
	cfg.lookups.done = true
	if err == nil { // from here on, cfg may be read concurrently
		v.checkSetup(p, &setup)
	}
	for i := 0; i < len(acks) && err == nil; i++ {
		err = setup.applyAcknowledged(acks[i])
	}
	if bad := (*ConfigError)(nil); errors.As(err, &bad) && bad.Key == "start" && slices.Contains(byID, bad.Item) {
		bad.Item = lines[slices.Index(byID, bad.Item)]
	}
	if len(v.errs) > 0 {
		err = errors.Join(v.errs...)
	}
	return setup.withPanicRecovery(), err
}

const errNilNode = "returns no Node; expected its next state, or itself"

// describeInvalidEffects describes how a node's step violates the protocol's declaration, or
// returns "" if it does not.
func (s *Step) describeInvalidEffects(next Node) string {
	if next == nil {
		return errNilNode
	}
	for _, t := range s.fx.timers {
		if !isToken(t.name) {
			return fmt.Sprintf("arms a timer '%s'; expected a word", t.name)
		}
	}
	p := s.From.sys.declared
	for _, f := range s.fx.facts {
		if len(p.Facts) > 0 && p.Fact(f.Kind) == nil {
			return fmt.Sprintf("records a fact of the kind '%s', which is not declared; expected %s", f.Kind,
				usertext.Nearest(f.Kind, prose.FormatEach(p.Facts, func(k FactKind) string { return k.ID })))
		}
	}
	return ""
}

// isValidMessage reports whether m has a declared kind and a key that fits in one word.
func (sys *System) isValidMessage(m *Message) bool {
	return (len(sys.declared.Kinds) == 0 || sys.declared.Kind(m.Kind) != nil) && (m.Key == "" || isToken(m.Key))
}

// describeInvalidMessage explains why isValidMessage rejects m.
func (sys *System) describeInvalidMessage(m *Message) string {
	if m.Key != "" && !isToken(m.Key) {
		return fmt.Sprintf("%s with the key '%s'; expected one word, and the rest in Text", m.Kind, m.Key)
	}
	return fmt.Sprintf("a message of the kind '%s', which is not declared; expected %s",
		m.Kind, usertext.Nearest(m.Kind, sys.declared.KindNames()))
}

// lookupChecker records errors when Build looks up an undeclared parameter or rule in its Config.
type lookupChecker struct {
	*validator
	protocol *Protocol
	done     bool // Build has returned
}

// checkParam records an error if the parameter is undeclared or, if kinds are given, of another
// kind.
func (lc *lookupChecker) checkParam(name string, kinds ...ParamKind) {
	if lc == nil || lc.done {
		return
	}
	i := slices.IndexFunc(lc.protocol.Params, func(p Param) bool { return p.Name == name })
	switch {
	case i < 0:
		lc.errorfOnce("Build asks for the parameter '%s', which is not declared; expected %s",
			name, usertext.Nearest(name, paramNames(lc.protocol.Params)))
	case len(kinds) > 0 && !slices.Contains(kinds, lc.protocol.Params[i].Kind):
		lc.errorfOnce("Build reads the parameter '%s' as a different type than it is declared with", name)
	}
}

func (lc *lookupChecker) checkRule(id string) {
	if lc != nil && !lc.done && len(lc.protocol.Rules) > 0 && lc.protocol.Rule(id) == nil {
		lc.errorfOnce("Build asks for the rule '%s', which is not declared; expected %s", id, usertext.Nearest(id, lc.protocol.Switches()))
	}
}

// errorfOnce records an error unless an identical one is already recorded.
func (lc *lookupChecker) errorfOnce(format string, args ...any) {
	lc.errorf(format, args...)
	last := lc.errs[len(lc.errs)-1].Error()
	if slices.ContainsFunc(lc.errs[:len(lc.errs)-1], func(e error) bool { return e.Error() == last }) {
		lc.errs = lc.errs[:len(lc.errs)-1]
	}
}
