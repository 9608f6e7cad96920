package script

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/usertext"
)

// Hints is the number of plain hints that an exercise has, if it has any: where to look, which
// rule, the move.
const Hints = 3

const maxPar = 1000

// lessonKeys returns the header keys of a lesson in canonical order.
func lessonKeys() []headerKey {
	return []headerKey{
		textKey("lesson", func(h *Head) *string { return &h.Lesson.ID }),
		textKey("aim", func(h *Head) *string { return &h.Lesson.Aim }),
		{"begins", (*headerReader).readBegins, func(h *Head) string { return h.Lesson.Begins }},
		textKey("goal", func(h *Head) *string { return &h.Lesson.Goal }),
		textKey("task", func(h *Head) *string { return &h.Lesson.Task }),
		structuredListKey("needs", func(h *Head) *[]Need { return &h.Lesson.Needs }),
		structuredListKey("lost", func(h *Head) *[]Loss { return &h.Lesson.Lost }),
		hintsKey(),
		{"moves", (*headerReader).readMoves, func(h *Head) string {
			if h.Lesson.NoMoves {
				return "false"
			}
			return ""
		}},
		{"par", (*headerReader).readPar, func(h *Head) string { return numberUnlessZero(h.Lesson.Par) }},
		{"solution", (*headerReader).readSolution, printSolution},
		textKey("recap", func(h *Head) *string { return &h.Lesson.Recap }),
		{"sources", (*headerReader).readSources, func(h *Head) string { return blockList("  ", h.Lesson.Sources) }},
	}
}

func (r *headerReader) readBegins(n ast.Node) (err error) {
	if r.h.Lesson.Begins, err = r.readScalar(n, "begins"); err == nil && !timeline.IsMark(r.h.Lesson.Begins) {
		err = r.errorAt(n, "'%s' is not a valid name for a mark; expected the NAME of the line 'mark NAME' at which the exercise starts",
			abbreviate(r.h.Lesson.Begins))
	}
	return err
}

func (r *headerReader) readMoves(n ast.Node) error {
	moves, err := r.readBool(n, "moves")
	r.h.Lesson.NoMoves = !moves && err == nil
	return err
}

func (r *headerReader) readHints(n ast.Node) (err error) {
	if r.h.Lesson.Hints, _, err = r.readList(n, "a hint"); err == nil && len(r.h.Lesson.Hints) != Hints {
		err = r.errorAt(n, "the number of hints is %d; expected 3: where to look, which rule, the move", len(r.h.Lesson.Hints))
	}
	return err
}

func (r *headerReader) readSources(n ast.Node) error {
	texts, _, err := r.readList(n, "a source")
	if len(texts) > 0 {
		r.h.Lesson.Sources = texts
	}
	return err
}

func (r *headerReader) readPar(n ast.Node) (err error) {
	r.h.Lesson.Par, err = r.readInt(n, "par", 1, maxPar)
	return err
}

func (r *headerReader) readSolution(n ast.Node) error {
	texts, positions, err := r.readList(n, "a step of solution")
	for i, t := range texts {
		c, err := engine.ParseChoice(t)
		if err != nil {
			s := err.(*usertext.SyntaxError)
			r.p.add(r.p.errorf(positions[i].line, positions[i].col+max(0, s.Col-1),
				"%s; expected %s", abbreviateProblem(s.Problem), s.Expected))
			continue
		}
		r.h.Lesson.Solution = append(r.h.Lesson.Solution, c.ByID(r.h.Config.Names))
	}
	return err
}

// checkExerciseKeys rejects a key of an exercise whose companion key is missing.
func (r *headerReader) checkExerciseKeys() error {
	l, at := &r.h.Lesson, r.p.s.positions
	missing := func(key, lacks, sample string) error {
		return r.p.errorf(at[key].line, at[key].col, "%s needs %s; add a line such as %s", key, lacks, sample)
	}
	switch {
	case l.Goal != "" && l.Begins == "":
		return missing("goal", "begins", "begins: begin, the mark at which the exercise begins")
	case l.Goal != "":
		return nil
	case l.Solution != nil:
		return missing("solution", "goal", `goal: chosen() == "pear"`)
	case l.Par > 0:
		return missing("par", "goal", `goal: chosen() == "pear"`)
	case l.Begins != "":
		return missing("begins", "goal", `goal: chosen() == "pear"`)
	}
	return nil
}

// Need is a subgoal of an exercise: a description, and an expression that is true once it is met.
type Need struct{ Say, When string }

// Loss is a condition under which an exercise's goal is out of reach, with the explanation.
type Loss struct{ When, Because string }

// Guide holds the hints for the states of an exercise in which When is true: where to look, and
// which rule applies. The third hint, the move, is computed as the first step of a shortest
// solution.
type Guide struct{ When, Look, Rule string }

// itemFields lists the fields of the items of each key whose items are mappings.
var itemFields = map[string][]string{"needs": {"say", "when"}, "lost": {"when", "because"}, "hints": {"when", "look", "rule"}}

// ItemParts returns the field names of an item of needs, lost or hints, and nil for other keys.
func ItemParts(key string) []string { return slices.Clone(itemFields[key]) }

var (
	startsWithField = regexp.MustCompile(`^(\{|[a-z]+:\s)`)
	startsWithGuide = regexp.MustCompile(`^(\{\s*)?(when|look|rule):\s`)
)

// isStructuredItem reports whether a list item is written as a mapping. An item of hints may also
// be plain text.
func isStructuredItem(key, item string) bool {
	return itemFields[key] != nil && ((key != "hints" && startsWithField.MatchString(item)) || startsWithGuide.MatchString(item))
}

// fieldPointers returns the item's fields in the order of itemFields.
func (n *Need) fieldPointers() []*string  { return []*string{&n.Say, &n.When} }
func (l *Loss) fieldPointers() []*string  { return []*string{&l.When, &l.Because} }
func (g *Guide) fieldPointers() []*string { return []*string{&g.When, &g.Look, &g.Rule} }

// structuredListKey returns a key whose value is a list of mappings.
func structuredListKey[T any, P interface {
	*T
	fieldPointers() []*string
}](name string, list func(*Head) *[]T) headerKey {
	read := func(r *headerReader, n ast.Node) error {
		r.readStructuredItems(n, name, func() []*string {
			all := list(r.h)
			*all = append(*all, *new(T))
			return P(&(*all)[len(*all)-1]).fieldPointers()
		})
		return nil
	}
	print := func(h *Head) (s string) {
		for _, x := range *list(h) {
			sign := "\n  - "
			for k, part := range P(&x).fieldPointers() {
				s += sign + itemFields[name][k] + ": " + quoteYAML(*part)
				sign = "\n    "
			}
		}
		return s
	}
	return headerKey{name, read, print}
}

// readStructuredItems reads each item of a list into the fields that next returns, and records
// their positions.
func (r *headerReader) readStructuredItems(n ast.Node, key string, next func() (parts []*string)) {
	list := []ast.Node{n}
	if s, ok := n.(*ast.SequenceNode); ok {
		list = s.Values
	}
	names := itemFields[key]
	for i, item := range list {
		pairs, err := r.readMapping(item, "an item of "+key)
		if err != nil {
			r.p.add(err)
			continue
		}
		parts := next()
		for _, v := range pairs {
			k := slices.Index(names, keyName(v))
			if k < 0 {
				r.p.add(r.errorAt(v.Key, "unknown key '%s' in an item of %s; expected %s", abbreviate(keyName(v)),
					key, usertext.Nearest(abbreviate(keyName(v)), names)))
				continue
			}
			if *parts[k], err = r.readScalar(v.Value, keyName(v)); err != nil {
				r.p.add(err)
			}
			r.p.s.positions[fmt.Sprint(key, ".", i, ".", names[k])] = positionOf(v.Value)
		}
		if k := slices.IndexFunc(parts, func(part *string) bool { return *part == "" }); k >= 0 {
			r.p.add(r.errorAt(item, "an item of %s has no '%s'; expected the keys %s", key, names[k], strings.Join(names, ", ")))
		}
	}
}

// hintsKey returns the key "hints", which holds either three lines for the whole exercise or a list
// of guides.
func hintsKey() headerKey {
	guides := structuredListKey("hints", func(h *Head) *[]Guide { return &h.Lesson.Guides })
	read := func(r *headerReader, n ast.Node) error {
		if s, ok := n.(*ast.SequenceNode); ok && len(s.Values) > 0 {
			if first, ok := s.Values[0].(ast.MapNode); ok && startsWithGuideField(first) {
				return guides.read(r, n)
			}
		}
		return r.readHints(n)
	}
	return headerKey{"hints", read, func(h *Head) string { return blockList("  ", h.Lesson.Hints) + guides.print(h) }}
}

// startsWithGuideField reports whether the first key of a mapping is a field of Guide.
func startsWithGuideField(n ast.MapNode) bool {
	all := n.MapRange()
	return all.Next() && slices.Contains(itemFields["hints"], all.Key().GetToken().Value)
}

// checkCoaching compiles the expressions of an exercise's needs, losses and guides.
func (s *Script) checkCoaching(sys *engine.System, errs *errorList) {
	l := &s.Head.Lesson
	check := func(key string, i int, test string) {
		if err := s.checkExpression(test, sys, s.usedWords()); err != nil {
			errs.add(s.exprErrorAtKey(fmt.Sprint(key, ".", i, ".when"), err))
		}
	}
	for i, x := range l.Needs {
		check("needs", i, x.When)
	}
	for i, x := range l.Lost {
		check("lost", i, x.When)
	}
	for i, x := range l.Guides {
		check("hints", i, x.When)
	}
}
