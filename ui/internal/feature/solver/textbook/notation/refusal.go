package notation

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Refusal is the error for input with lines that were not read. It lists them all, and shows how to write them, so
// that the second attempt can succeed.
type Refusal struct {
	Unread []*Error // in the order of the lines
	Kind   Kind     // the kind that most lines belong to; empty if no line belongs to any
}

func (r *Refusal) Error() string {
	var lines []string
	for _, e := range r.Unread {
		lines = append(lines, e.Error())
	}
	return strings.Join(append(lines, r.Advice()...), "\n")
}

// Unwrap returns the error of each line.
func (r *Refusal) Unwrap() (errs []error) {
	for _, e := range r.Unread {
		errs = append(errs, e)
	}
	return errs
}

// Advice returns the lines that follow the list: how to mark prose, and examples of the kind, or else of every kind.
func (r *Refusal) Advice() []string {
	advice := []string{
		"Put # before prose, such as a title or a question. A comment is not read,",
		"so write the facts that it states as lines like these:",
	}
	for _, kind := range Kinds() {
		if r.Kind != "" && r.Kind != kind {
			continue
		}
		label := string(kind)
		for _, problem := range examples[kind] {
			for _, l := range problem {
				advice = append(advice, fmt.Sprintf("  %-7s  %s", label, l))
				label = ""
			}
			label = "or"
		}
	}
	return advice
}

// examples has a small problem in each notation of each kind.
var examples = map[Kind][][]string{
	Raft: {
		{"S1: 1 1 2           # the term of each entry", "S2 (leader, term 4): 1 1 2 4", "S3 (down): -        # an empty log",
			"servers: 5          # if not all logs are given"},
		{"S1: last term 4, last index 6", "S2: last term 3, last index 8"},
	},
	Paxos: {
		{"A1: promised 22, accepted (20, x)", "A2: promised 22", "A3: -               # or ? if it is not given"},
		{"A1: promised 2.1, accepted (1.2, x)  # ROUND.PROPOSER"},
		{"A1: p1 a1X reboot p3 a3?  # the Prepares and Accepts it gets"},
		{"A1: prepare(1), accept(1, X), reboot, prepare(2)"},
	},
	History: {
		{"C1: write x 1, 0..10", "C2: read x 0, 4..6", "initially x = 0"},
		{"P1: W(x)1 R(y)0     # without times"},
	},
	Clocks: {
		{"A: send m1, local, recv m2", "B: recv m1, send m2"},
		{"P1: a b c", "P2: d e", "b -> e              # a message"},
	},
	Vectors: {
		{"D1: {A:2, B:1}", "D2: {A:1, C:1}"},
		{"a = [2, 7, 3]", "b = [1, 7, 4]"},
	},
	Quorum: {
		{"N=5 R=2 W=3         # R and W are optional"},
		{"weights: 2 1 1", "R=2 W=3"},
	},
}

// quoteExample returns the first line of a kind's examples, in quotes.
func quoteExample(kind Kind) string {
	first, _ := cutAside(examples[kind][0][0])
	return "'" + first + "'"
}

// refuse returns a Refusal with the errors that are not nil, or nil if all are. Each must be an *Error.
func refuse(kind Kind, errs ...error) error {
	r := &Refusal{Kind: kind}
	for _, err := range errs {
		if e, ok := errors.AsType[*Error](err); ok {
			r.Unread = append(r.Unread, e)
		}
	}
	if r.Unread == nil {
		return nil
	}
	return r
}

// completeRefusal returns the error to report for lines that failed with err. given is the kind that the user has
// named, and recognised is the one that was tried; either may be empty.
func completeRefusal(lines []line, given, recognised Kind, err error) error {
	kind := given
	if kind == "" {
		kind = findCommonestKind(lines, recognised)
	}
	if kind == "" {
		return refuseAll(lines)
	}

	errs := readLines(newLineReader(kind), kind, lines)
	var rest []line
	hasFaultyRow := false
	for i, l := range lines {
		if errs[i] == nil {
			rest = append(rest, l)
		}
		hasFaultyRow = hasFaultyRow || (errs[i] != nil && l.name != "" && !l.isProse())
	}
	if len(rest) == len(lines) {
		return err
	}

	// The user will comment the prose out, so report now what would be refused then.
	if !hasFaultyRow {
		_, later := readProblem(rest, given)
		r, isRefusal := errors.AsType[*Refusal](later)
		switch {
		case !isRefusal:
			errs = append(errs, later)
		case r.Kind == kind:
			errs = append(errs, r.Unwrap()...)
		}
	}

	refusal := refuse(kind, errs...).(*Refusal)
	refusal.Unread = slices.DeleteFunc(refusal.Unread, func(e *Error) bool { return e.Line == 0 }) // such as "found no problem"
	slices.SortStableFunc(refusal.Unread, func(a, b *Error) int { return a.Line - b.Line })
	return refusal
}

// refuseAll returns the error for input of which no kind reads a line.
func refuseAll(lines []line) error {
	if len(lines) == 0 {
		return refuse("", &Error{Problem: "found no problem"})
	}

	var errs []error
	for _, l := range lines {
		errs = append(errs, l.errProse(l.text))
	}
	return refuse("", errs...)
}

// findCommonestKind returns the kind that reads the most lines, and the recognised one in a tie. It returns "" if
// the input is all prose.
func findCommonestKind(lines []line, recognised Kind) Kind {
	countRead := func(kind Kind) (n int) {
		for _, err := range readLines(newLineReader(kind), kind, lines) {
			if err == nil {
				n++
			}
		}
		return n
	}

	best, most := recognised, 0
	if recognised != "" {
		most = countRead(recognised)
	}
	for _, kind := range Kinds() {
		if n := countRead(kind); n > most {
			best, most = kind, n
		}
	}

	hasRow := slices.ContainsFunc(lines, func(l line) bool { return !l.isProse() })
	if most == 0 && !hasRow {
		return ""
	}
	return best
}
