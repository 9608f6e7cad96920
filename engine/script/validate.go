package script

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"synod/engine"
	"synod/engine/variant"
	"synod/engine/vocabulary"
	"synod/internal/usertext"
)

// Check returns every error in a file: the syntax errors of Parse and, as far as the file could be
// parsed, the errors that only the protocol can detect. The error is an *Error, or nil.
func Check(file string, src []byte, protocols Registry) error {
	p := newParser(file)
	headerEnd := p.parseFile(src)
	if p.s.Head.Protocol == "" {
		return asError(p.errorList.sortedChain(p.s))
	}
	parsedCleanly, badHeader := len(p.errors) == 0, slices.ContainsFunc(p.errors, func(e *Error) bool { return e.Line <= headerEnd })
	w := p.s.buildWorld(protocols, &p.errorList)
	if w != nil && !badHeader { // a broken header would cause spurious errors in the body
		p.s.checkExpectations(w.System(), &p.errorList)
		p.s.checkClaims(w, protocols, &p.errorList)
		p.s.checkSteps(w.System(), 0, &p.errorList)
		if parsedCleanly {
			p.add(p.s.checkGoal(w.System()))
			p.s.checkCoaching(w.System(), &p.errorList)
		}
	}
	var sys *engine.System
	if w != nil {
		sys = w.System()
	}
	if p.s.Head.Encoding > 0 {
		return asError(p.errorList.sortedChain(p.s)) // never suggest corrections to a recording
	}
	p.suggestFixes(sys, headerEnd, func(no int) string {
		if no < 1 || no > len(p.lines) {
			return ""
		}
		return p.lines[no-1]
	})
	return asError(p.errorList.sortedChain(p.s))
}

// World builds the initial state that the header describes, and validates everything that can be
// checked without playing the script: parameters, menus, expectations and claims. The error is an
// *Error, with further errors chained by Next.
func (s *Script) World(protocols Registry) (*engine.World, error) {
	if s.Head.Continues != "" {
		return nil, s.errorAtKey("continues",
			fmt.Errorf("the earlier steps are in '%s'; open this file from the folder that has both", s.Head.Continues))
	}
	if s.Head.End > 0 && s.Head.End <= s.Head.Begin {
		return nil, s.errorAtKey("end",
			fmt.Errorf("the end is step %d; expected a step after begin, which is %d", s.Head.End, s.Head.Begin))
	}
	var errs errorList
	w := s.buildWorld(protocols, &errs)
	if w != nil {
		if s.overrides == "" { // under overrides, they are checked only when they are played
			s.checkExpectations(w.System(), &errs)
			s.checkClaims(w, protocols, &errs)
		}
		errs.add(s.checkGoal(w.System()))
		s.checkCoaching(w.System(), &errs)
		errs.add(s.checkCompare(w.System()))
	}
	if len(errs.errors) == 0 {
		return w, nil
	}
	if w != nil {
		s.checkSteps(w.System(), 0, &errs)
		errs.suggestFixes(w.System(), 0, s.entryTextAt)
	}
	return nil, errs.sortedChain(s)
}

// entryTextAt returns the canonical text of the entry that starts at a line, or "" if there is none
// or it is a question.
func (s *Script) entryTextAt(no int) string {
	for i := range s.Entries {
		if e := &s.Entries[i]; e.Line == no && no > 0 && e.Kind != Ask {
			return e.String()
		}
	}
	return ""
}

// buildWorld builds the header's initial state. It removes what the protocol rejects, so that the
// rest is checked too, and returns nil if that does not yield a state.
func (s *Script) buildWorld(protocols Registry, errs *errorList) *engine.World {
	p := protocols.Find(s.Head.Protocol)
	if name, rest, _ := strings.Cut(s.Head.Protocol, " "); p == nil && protocols.Find(strings.TrimRight(name, ",")) != nil {
		errs.add(s.errorAtKey("protocol",
			fmt.Errorf("unexpected '%s' after the protocol's name; parameters go in a line 'params:', and a comment starts with '#'",
				abbreviate(rest))))
		return nil
	}
	if p == nil {
		errs.add(s.errorAtKey("protocol",
			fmt.Errorf("unknown protocol '%s'; expected %s", abbreviate(s.Head.Protocol),
				usertext.Nearest(abbreviate(s.Head.Protocol), protocols.Names()))))
		near := usertext.Closest(s.Head.Protocol, protocols.Names())
		if len(near) != 1 {
			return nil
		}
		p = protocols.Find(near[0]) // so that the rest is checked too
	}
	s.Head.Protocol = p.Name // it may be written in upper case
	s.pinStartLines(p)
	cfg := s.Head.Config
	cfg.Menu = s.fullyUnlockedMenu()
	w, err := engine.New(p, cfg)
	for removed := true; err != nil; w, err = engine.New(p, cfg) {
		for _, e := range splitJoined(err) {
			key := s.blamedKey(e)
			if _, given := s.positions[key]; given || !strings.HasPrefix(key, "params.") || len(errs.errors) == 0 {
				// otherwise it follows from another error
				errs.add(s.errorAtKey(key, e))
			}
		}
		cfg, removed = withoutOffendingItem(cfg, p, err)
		if !removed {
			return nil
		}
	}
	if settings := w.System().Config().Settings; len(errs.errors) == 0 && !slices.EqualFunc(settings, cfg.Settings, equalSettings) {
		s.Head.Config.Settings = settings // in their canonical spelling
	}
	s.checkBans(w, errs)
	if s.Head.Check == nil {
		return w
	}
	check := engine.Config{Menu: *s.Head.Check}
	_, err = w.Under(check.Menu)
	for removed := true; err != nil && removed; _, err = w.Under(check.Menu) {
		errs.add(s.errorAtKey("check"+strings.TrimPrefix(s.blamedKey(err), "menu"), err))
		check, removed = withoutOffendingItem(check, p, err)
	}
	return w
}

func equalSettings(a, b engine.Setting) bool {
	return a.Name == b.Name && slices.Equal(a.Values, b.Values)
}

// splitJoined returns the errors that err was joined from, or just err.
func splitJoined(err error) []error {
	if all, joined := err.(interface{ Unwrap() []error }); joined {
		return all.Unwrap()
	}
	return []error{err}
}

// blamedKey returns the header key that an error of the engine refers to. An error without a key is
// blamed on start if the file has it, then on params, then on protocol.
func (s *Script) blamedKey(err error) string {
	var e *engine.ConfigError
	if errors.As(err, &e) && e.Item == "" {
		return e.Key
	}
	if e != nil {
		i := slices.IndexFunc(s.Head.Config.Settings, func(s engine.Setting) bool { return strings.EqualFold(s.Name, e.Item) })
		if _, exact := s.positions[e.Key+"."+e.Item]; !exact && e.Key == "params" && i >= 0 {
			return "params." + s.Head.Config.Settings[i].Name // as the file spells it
		}
		return e.Key + "." + e.Item
	}
	for _, key := range []string{"start", "params"} {
		if _, given := s.positions[key]; given {
			return key
		}
	}
	return "protocol"
}

// errorAtKey returns err as an *Error at the position of a header key.
func (s *Script) errorAtKey(key string, err error) error {
	at := s.positions[key]
	return &Error{File: s.File, Line: at.line, Col: at.col, Problem: err.Error()}
}

// checkExpression validates a boolean expression in the file.
func (s *Script) checkExpression(expression string, sys *engine.System, words func() []string) error {
	x, err := s.compileOwn(expression, sys)
	if err != nil {
		return err
	}
	return x.checkKeys(words)
}

// checkGoal validates an exercise's goal and starting mark.
func (s *Script) checkGoal(sys *engine.System) error {
	l := &s.Head.Lesson
	if l.Goal == "" {
		return nil
	}
	if err := s.checkExpression(l.Goal, sys, s.usedWords()); err != nil {
		return s.exprErrorAtKey("goal", err)
	}
	begins := func(e Entry) bool { return e.Kind == Mark && e.Text == l.Begins }
	recorded := s.Head.Encoding > 0 // a recording may end before the mark
	if !recorded && !slices.ContainsFunc(s.Entries, begins) {
		return s.errorAtKey("begins", s.missingMarkError())
	}
	return nil
}

func (s *Script) checkCompare(sys *engine.System) error {
	if s.Head.Compare == "" || s.overrides != "" {
		return nil
	}
	question, answer := s.Head.Comparison()
	if question == "" {
		return s.errorAtKey("compare",
			errors.New("compare has no question; expected a question and an expression, such as Who leads? fact(\"leads\", \"5\")"))
	}
	if _, err := compileExpr(answer, sys, s.Head.Encoding == 0); err != nil {
		return s.exprErrorAtKey("compare", err)
	}
	return nil
}

func (s *Script) missingMarkError() error {
	return fmt.Errorf("the exercise begins at mark %s, but the file has no such mark", s.Head.Lesson.Begins)
}

// exprErrorAtKey positions an expression's error in the header key that holds the expression.
func (s *Script) exprErrorAtKey(key string, err error) error {
	out := *err.(*Error)
	at := s.positions[key]
	out.File, out.Line, out.Col = s.File, at.line, at.col+max(0, out.Col-1)
	return &out
}

func (s *Script) checkExpectations(sys *engine.System, errs *errorList) {
	words := s.usedWords()
	for i := range s.Entries {
		e := &s.Entries[i]
		if rule, _ := e.Rule(); e.Kind == Try && rule != "" {
			if r := sys.Protocol().Rule(rule); r == nil || !r.Switch {
				errs.add(&Error{File: s.File, Line: e.Line,
					Problem: "protocol " + sys.Protocol().Name + " has no rule '" + abbreviate(rule) + "' that can be switched; expected " +
						usertext.Nearest(rule, sys.Protocol().Switches())})
			}
		}
		if e.Kind != Expect && e.Kind != Until {
			continue
		}
		if err := s.checkExpression(e.Text, sys, words); err != nil {
			errs.add(s.exprErrorAtEntry(e, err))
		}
	}
}

// checkSteps reports the choices, from entry index from on, that are invalid in every state of sys.
// It skips recordings and lenient scripts, whose steps are checked by playing them.
func (s *Script) checkSteps(sys *engine.System, from int, errs *errorList) {
	if s.Head.Encoding > 0 || s.GoOn {
		return
	}
	for i := from; i < len(s.Entries) && !errs.isFull(); i++ {
		var err error
		switch e := &s.Entries[i]; e.Kind {
		case Choose:
			err = checkStep(e.Choice, sys)
		case Delay, Queue:
			if e.Hides == 0 {
				err = checkStep(e.Choice, sys)
			}
			if err != nil && e.Kind == Delay {
				err = asDelayError(err)
			}
		case All:
			_, err = sys.KnowsAll(e.Choice)
		case Highlight:
			err = checkHighlight(e.Text, sys)
		case Hide:
			err = checkHide(e.Text, sys)
		case Show:
			err = checkShow(e.Text, sys)
		}
		if err != nil {
			errs.add(&Error{File: s.File, Line: s.Entries[i].Line, Problem: err.Error()})
		}
	}
}

// checkStep returns an error if c is invalid in every state of sys.
func checkStep(c engine.Choice, sys *engine.System) error {
	if err := sys.Knows(c); err != nil {
		return err
	}
	if err := checkFiredTimer(c, sys); err != nil {
		return errors.New("cannot " + sys.Protocol().Named(c.Line()) + ": " + err.Problem)
	}
	return nil
}

// checkFiredTimer returns an error if a step or a pattern fires a timer that does not exist.
func checkFiredTimer(c engine.Choice, sys *engine.System) *Error {
	if c.Verb != engine.FireTimer || c.Kind == "" {
		return nil
	}
	nodes := slices.DeleteFunc(slices.Clone(sys.Nodes()), func(n engine.NodeSpec) bool {
		return c.From != "" && !strings.EqualFold(string(n.ID), sys.ID(string(c.From)))
	})
	if len(nodes) == 0 {
		return nil
	}
	timers := &referenceChecker{sys: sys}
	timers.checkTimer(nodes, &ast.StringNode{Value: c.Kind})
	return timers.err
}

// exprErrorAtEntry positions an expression's error in the entry that holds the expression.
func (s *Script) exprErrorAtEntry(e *Entry, err error) error {
	out := *err.(*Error)
	out.File, out.Line = s.File, e.Line
	if out.Col > 0 {
		out.Col += cmp.Or(e.col, len("expect ")+1) - 1
	}
	return &out
}

// fullyUnlockedMenu returns the header's menu with everything that the script unlocks. A state
// counts only the faults for which its menu has a budget, so it needs all budgets from the start.
func (s *Script) fullyUnlockedMenu() engine.Menu {
	m := s.Head.Config.Menu
	for i := range s.Entries {
		if e := &s.Entries[i]; e.Kind == Unlock {
			applyUnlock(&m, e, true)
		}
	}
	return m
}

// ApplyUnlock adds the fault of an Unlock entry to a menu.
func ApplyUnlock(m *engine.Menu, e *Entry) { applyUnlock(m, e, false) }

// applyUnlock adds an Unlock entry to the menu. With keepCounting, a finite budget stays finite
// even if "any" is unlocked, so that states go on counting the fault.
func applyUnlock(m *engine.Menu, e *Entry, keepCounting bool) {
	bound := [...]*int{&m.Crashes, &m.Drops, &m.Dups, &m.Cuts, &m.Ticks}[slices.Index(faultWords, e.Text)]
	switch {
	case *bound == engine.Any, e.N == engine.Any && keepCounting && *bound > 0:
	case e.N == engine.Any:
		*bound = engine.Any
	default:
		*bound = min(maxBound, *bound+e.N)
	}
}

// withoutOffendingItem returns cfg without the item that err complains about, and false if there is
// no such item to remove.
func withoutOffendingItem(cfg engine.Config, p *engine.Protocol, err error) (engine.Config, bool) {
	var e *engine.ConfigError
	if !errors.As(err, &e) {
		return cfg, false
	}
	matches, removed := func(item string) bool { return item == e.Item }, false
	switch m := &cfg.Menu; e.Key {
	case "params":
		cfg.Settings, removed = withoutParam(cfg.Settings, e.Item, p)
	case "off":
		cfg.Off, removed = removeMatching(cfg.Off, matches)
	case "mutate":
		cfg.Mutations, removed = removeMatching(cfg.Mutations, func(m variant.Mutation) bool { return e.Item == "" || matches(m.Name) })
	case "names":
		cfg.Names, removed = removeMatching(cfg.Names, func(n vocabulary.Name) bool { return matches(n.ID) })
	case "properties":
		cfg.Promised, removed = removeMatching(cfg.Promised, matches)
		if matches(cfg.About) {
			cfg.About = ""
		}
	case "about":
		cfg.About, removed = "", cfg.About != ""
	case "labels":
		cfg.Labels, removed = "", cfg.Labels != ""
	case "start":
		cfg.Start, removed = removeMatching(cfg.Start, matches)
	case "menu.calls":
		m.Calls, removed = removeMatching(m.Calls, func(c engine.Choice) bool { return matches(c.Line()) })
	case "menu.losses":
		m.Losses, removed = removeMatching(m.Losses, matches)
	case "menu.limits":
		m.Bounds, removed = removeMatching(m.Bounds, func(b engine.Bound) bool { return matches(b.Limit) })
	}
	return cfg, removed
}

// removeMatching returns a copy of list without the matching items, and whether there were any.
func removeMatching[T any](list []T, matches func(T) bool) ([]T, bool) {
	rest := slices.DeleteFunc(slices.Clone(list), matches)
	return rest, len(rest) < len(list)
}

// withoutParam removes a parameter. If its name is a near miss for a real one, it is renamed
// instead, to avoid follow-on errors.
func withoutParam(settings []engine.Setting, name string, p *engine.Protocol) ([]engine.Setting, bool) {
	i := slices.IndexFunc(settings, func(s engine.Setting) bool { return strings.EqualFold(s.Name, name) })
	if i < 0 {
		return settings, false
	}
	var names []string
	for _, param := range p.Params {
		names = append(names, param.Name)
	}
	near, one := strings.CutSuffix(usertext.Nearest(name, names), "?")
	near = strings.Trim(near, "'")
	given := func(s engine.Setting) bool { return s.Name == near }
	settings = slices.Clone(settings)
	if one && !strings.EqualFold(near, name) && !slices.ContainsFunc(settings, given) {
		settings[i].Name = near
		return settings, true
	}
	return slices.Delete(settings, i, i+1), true
}

// Bans returns m with the conditions of its bans compiled for sys. The error is an *Error with the
// column in the ban's line.
func Bans(m engine.Menu, sys *engine.System) (engine.Menu, error) {
	m.Never = slices.Clone(m.Never)
	for i := range m.Never {
		b := &m.Never[i]
		if err := checkFiredTimer(b.Choice, sys); err != nil {
			return m, err
		}
		if b.While == "" || b.Holds != nil {
			continue
		}
		from := len([]rune(b.Line())) - len([]rune(b.While))
		x, err := Test(b.While, sys)
		if err != nil {
			e := *err.(*Error)
			e.Col = from + max(1, e.Col)
			return m, &e
		}
		b.Holds, b.Reads = x.Holds, x.Reads()
	}
	return m, nil
}

// checkBans validates the header's bans against the system.
func (s *Script) checkBans(w *engine.World, errs *errorList) {
	for _, b := range s.Head.Never {
		if s.Head.Encoding > 0 {
			break // a recording must replay; a search from it validates the bans
		}
		m, err := Bans(engine.Menu{Never: []engine.Ban{b}}, w.System())
		if err != nil {
			out := *err.(*Error)
			at := s.positions["never."+b.Line()]
			out.File, out.Line, out.Col = s.File, at.line, at.col+out.Col-1
			errs.add(&out)
			continue
		}
		if _, err = w.Under(m); err != nil {
			errs.add(s.errorAtKey("never."+b.Line(), err))
		}
	}
}
