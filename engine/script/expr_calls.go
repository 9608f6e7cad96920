package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
)

// Whether a client key or an operation exists depends on the calls of a scenario or a search, so
// this file checks those references after an expression has been compiled.

// keyReference is a word that can only be a key chosen by a client. Whether it exists depends on
// the calls of a scenario or a search; see Expr.checkKeys.
type keyReference struct {
	key    string
	col    int
	others []string // the other names that are valid in its place
}

// operationReference is the ID of an operation, such as c1.2.
type operationReference struct {
	id  string
	col int
}

// checkOperations returns an error if the expression mentions an operation that neither the run up
// to w nor a call of w's fault model starts. It skips clients without a schema, which may start
// operations themselves.
func (x *Expr) checkOperations(w *engine.World) error {
	if len(x.operations) == 0 {
		return nil
	}
	sys, known := w.System(), possibleOperations(w)
	for _, ref := range x.operations {
		client := engine.NodeID(ref.id[:strings.LastIndexByte(ref.id, '.')])
		if _, declared := sys.Schema().Fields[sys.Role(client).ID]; !declared || slices.Contains(known, ref.id) {
			continue
		}
		problem := fmt.Sprintf("no call of the run or the fault model starts the operation '%s'", abbreviate(ref.id))
		if len(known) > 0 {
			problem += "; expected " + usertext.Nearest(abbreviate(ref.id), known)
		}
		return &Error{Col: ref.col, Problem: problem}
	}
	return nil
}

// possibleOperations returns the IDs of the operations in w's history, followed by those that the
// calls of its fault model would get.
func possibleOperations(w *engine.World) (ids []string) {
	count := map[engine.NodeID]int{}
	add := func(client engine.NodeID) {
		count[client]++
		ids = append(ids, string(client)+"."+strconv.Itoa(count[client]))
	}
	for _, op := range w.History().Ops() {
		add(op.Client)
	}
	for _, c := range w.System().Config().Menu.Calls {
		add(c.From)
	}
	return ids
}

// checkKeys returns an error if the expression mentions a client key that is not among the known
// words.
func (x *Expr) checkKeys(known func() []string) error {
	for _, ref := range x.keys {
		words := known()
		if slices.Contains(words, ref.key) {
			continue
		}
		problem := fmt.Sprintf("no operation uses the key '%s'", abbreviate(ref.key))
		if ref.others != nil {
			problem = fmt.Sprintf("there is no field '%s', and no operation uses it as a key", abbreviate(ref.key))
		}
		if names := slices.Concat(ref.others, words); len(names) > 0 {
			problem += "; expected " + usertext.Nearest(abbreviate(ref.key), names)
		}
		return &Error{Col: ref.col, Problem: problem}
	}
	return nil
}

// CheckKeys returns an *Error if the expression reads a key or an operation that occurs neither in
// the run up to w nor in a call of w's fault model, so that a search from w cannot affect it.
func (x *Expr) CheckKeys(w *engine.World) error {
	if err := x.checkOperations(w); err != nil {
		return err
	}
	return x.checkKeys(func() []string {
		cfg := w.System().Config()
		lines := slices.Concat(cfg.Start, argumentsOf(cfg.Menu.Calls))
		for _, op := range w.History().Ops() {
			lines = append(lines, op.Args...)
		}
		for _, n := range w.System().Nodes() {
			for _, f := range w.Node(n.ID).Fields() {
				lines = append(lines, f.ID) // an assumption may have stored the key
			}
		}
		return distinctWords(lines)
	})
}

// usedWords returns a function that lists the words of the file's calls, assumptions and start
// lines, which include every key that its run can have. It collects them when it is first called.
func (s *Script) usedWords() func() []string {
	var words []string
	return func() []string {
		if words == nil {
			words = distinctWords(slices.Concat(s.Head.Config.Start, argumentsOf(s.allChoices())))
		}
		return words
	}
}

func (s *Script) allChoices() []engine.Choice {
	choices := slices.Concat(s.Head.Config.Menu.Calls, s.Head.Lesson.Solution)
	if s.Head.Check != nil {
		choices = append(choices, s.Head.Check.Calls...)
	}
	for i := range s.Entries {
		choices = append(choices, s.Entries[i].Choice)
		for _, c := range s.Entries[i].Claimed() {
			if c != nil {
				choices = append(choices, c.After...)
			}
		}
	}
	return choices
}

func argumentsOf(choices []engine.Choice) (lines []string) {
	for _, c := range choices {
		if c.Verb == engine.CallOp || c.Verb == engine.Assume {
			lines = append(lines, c.Key)
		}
	}
	return lines
}

func distinctWords(lines []string) []string {
	words := strings.Fields(strings.Join(lines, " "))
	slices.Sort(words)
	return slices.Compact(words)
}
