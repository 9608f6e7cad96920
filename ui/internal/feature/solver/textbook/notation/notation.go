// Package notation reads problems as textbooks and exams print them: one line for each server,
// acceptor, client or process, and no header. It recognises the kind of problem from the lines.
//
// Every line is a row, a directive about the whole problem, or a comment. Anything else is an error, and so is a
// part of a line that no reader uses, because it might change the answers.
package notation

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"synod/internal/consistency"
	"synod/internal/usertext"
	"synod/ui/internal/feature/solver/textbook/acceptors"
	"synod/ui/internal/feature/solver/textbook/clocks"
	"synod/ui/internal/feature/solver/textbook/quorums"
	"synod/ui/internal/feature/solver/textbook/raftlog"
	"synod/ui/internal/feature/solver/textbook/vectors"
)

// Kind is a kind of problem. Its value is the name used on the command line and in JSON.
type Kind string

// The kinds of problems.
const (
	Raft    Kind = "raft"
	Paxos   Kind = "paxos"
	History Kind = "history"
	Clocks  Kind = "clocks"
	Vectors Kind = "vectors"
	Quorum  Kind = "quorum"
)

// Kinds returns all kinds.
func Kinds() []Kind { return []Kind{Raft, Paxos, History, Clocks, Vectors, Quorum} }

// MaxSize is the size in bytes of the largest input.
const MaxSize = 64 << 10

// Problem is what was read. Only the field of its kind is set.
type Problem struct {
	Kind  Kind
	Title string   // the first comment that has a line to itself; may be empty
	Other Kind     // another kind that the input can plausibly be read as; may be empty
	Notes []string // sentences about what was assumed

	Raft    raftlog.State
	Paxos   acceptors.State
	History consistency.History
	Diagram *clocks.Stamped
	Vectors vectors.Set
	Quorum  quorums.Sizes

	size *reference // from a line such as "acceptors: 5"
}

// Error is a reason why the input cannot be read. Line is 0 if it concerns the whole input.
type Error = usertext.Error

// reader reads a kind of problem that has a row for each node.
type reader interface {
	// readDirective reports whether the line is about the whole problem, as "down: S3" is.
	readDirective(l line) bool
	// readRow reads the line of one node. A row is evidence if it speaks for this kind of problem,
	// which an empty one does not.
	readRow(l line) (isEvidence bool, err error)
	// finish checks what was read, and stores it in p.
	finish(p *Problem) error
}

func newReader(k Kind) reader {
	switch k {
	case Raft:
		return &raftReader{}
	case Paxos:
		return &paxosReader{}
	case History:
		return &historyReader{}
	}
	return &diagramReader{}
}

// Read reads a problem of the given kind, or of any kind if that is empty. The error is a *Refusal if lines
// were not read, and otherwise an *Error.
func Read(src []byte, kind Kind) (*Problem, error) {
	lines, title, err := splitLines(src)
	if err != nil {
		return nil, err
	}
	if len(lines) > 0 && lines[0].name == "synod" {
		return nil, &Error{Problem: "this is a scenario, which 'synod run' plays; expected a problem without a header, such as 'S1: 1 1 2'"}
	}
	if len(lines) > 0 && strings.EqualFold(lines[0].text, vectorsHeading) {
		kind, lines = cmp.Or(kind, Vectors), lines[1:]
	}
	for _, l := range lines {
		kind = cmp.Or(kind, l.kind)
	}

	p, err := readProblem(lines, kind)
	if err != nil {
		return nil, completeRefusal(lines, kind, p.Kind, err)
	}
	p.Title = title
	return p, nil
}

// readProblem reads lines as a problem of the given kind, or of the one that it recognises. With an error, the
// problem has only the kind that was tried, if any.
func readProblem(lines []line, kind Kind) (p *Problem, err error) {
	p = &Problem{Kind: kind}
	if kind == "" {
		if p.Kind, p.Other, err = recognise(lines); err != nil {
			return p, err
		}
	}
	return p, p.read(lines)
}

// lineReader reads one kind of problem.
type lineReader interface {
	// readLine reads all of a line but its aside, or returns an error.
	readLine(l line) error
	// finish checks what was read, and stores it in p.
	finish(p *Problem) error
}

func newLineReader(kind Kind) lineReader {
	switch kind {
	case Vectors:
		return &vectorReader{}
	case Quorum:
		return &sizeReader{}
	}
	return &rowReader{reader: newReader(kind), kind: kind}
}

// read reads the lines as a problem of p's kind.
func (p *Problem) read(lines []line) error {
	r := newLineReader(p.Kind)
	if err := refuse(p.Kind, readLines(r, p.Kind, lines)...); err != nil {
		return err
	}
	return r.finish(p)
}

// readLines passes every line to r, and returns the error of each, or nil in its place.
func readLines(r lineReader, kind Kind, lines []line) []error {
	errs := make([]error, len(lines))
	for i, l := range lines {
		l = l.withStatus(kind)
		err := cmp.Or(r.readLine(l), l.checkSigns(kind))
		if err != nil && l.isProse() { // the word at which a reader gave up is not the one to change
			err = l.errProse(l.text)
		}
		errs[i] = cmp.Or(err, l.checkAside())
	}
	return errs
}

var sizeLine = compile(`(?i)^\s*(?:(?:(?:nodes|servers|acceptors|cluster size)\s*[:=]|n\s*=)\s*(\d+)|(\d+) (?:nodes|servers|acceptors))\.?$`)

// rowReader reads a problem that has a row for each node.
type rowReader struct {
	reader
	kind Kind
	rows []line
	size *reference
}

func (r *rowReader) readLine(l line) error {
	isCluster := r.kind == Raft || r.kind == Paxos
	switch size := sizeLine().FindStringSubmatch(l.text); {
	case size != nil && isCluster && r.size == nil:
		r.size = &reference{l, size[1] + size[2]}
	case r.readDirective(l):
	case size != nil || (l.name == "" && (r.kind != History || !l.hasBars())):
		return l.errProse(l.text)
	case word().MatchString(l.remark) && !isCluster:
		return l.errorf("'%s' is not part of a name", usertext.Short(l.remark))
	default:
		if _, err := r.readRow(l); err != nil {
			return l.errorf("%v", err)
		}
		r.rows = append(r.rows, l)
	}
	return nil
}

func (r *rowReader) finish(p *Problem) error {
	if len(r.rows) == 0 {
		return refuse(r.kind, &Error{Problem: "found no problem"})
	}

	errs := checkNames(r.rows)
	for i, l := range r.rows {
		// "Cluster:" is a title, and "S3:" among S1 and S2 is an empty row.
		isBlank := strings.Trim(l.body, " ,") == "" && !word().MatchString(l.remark)
		if isBlank && !l.hasSiblingIn(slices.Concat(r.rows[:i], r.rows[i+1:])) {
			errs[i] = l.errProse(l.text)
		}
	}
	if err := refuse(r.kind, errs...); err != nil {
		return err
	}

	p.size = r.size
	return r.reader.finish(p)
}

// findRows returns the lines that can be read as rows of a kind.
func findRows(kind Kind, lines []line) (rows []line) {
	for _, l := range lines {
		r := newReader(kind)
		if (l.name == "" && !l.hasBars()) || r.readDirective(l) || sizeLine().MatchString(l.text) {
			continue
		}
		if isEvidence, err := r.readRow(l.withStatus(kind)); err == nil {
			l.isEvidence = isEvidence
			rows = append(rows, l)
		}
	}
	return rows
}

func (p *Problem) notef(format string, args ...any) {
	note := fmt.Sprintf(format, args...)
	if !slices.Contains(p.Notes, note) {
		p.Notes = append(p.Notes, note)
	}
}

// spellings maps words that differ only in case to the first spelling seen.
type spellings []string

func (s *spellings) index(word string) int {
	i := s.find(word)
	if i < 0 {
		i, *s = len(*s), append(*s, word)
	}
	return i
}

func (s spellings) find(word string) int {
	return slices.IndexFunc(s, func(w string) bool { return strings.EqualFold(w, word) })
}

func (s *spellings) canonical(word string) string {
	i := s.index(word)
	return (*s)[i]
}

// reference is a node that a directive names.
type reference struct {
	line
	node string
}

// resolve returns the index of the node.
func (r reference) resolve(names spellings) (int, error) {
	i := names.find(r.node)
	if i < 0 {
		return 0, r.errorf("'%s' has no line of its own; expected one of %s", usertext.Short(r.node), strings.Join(names, ", "))
	}
	return i, nil
}

func errUnreadable(what, got string) error {
	return errors.New("'" + usertext.Short(cmp.Or(strings.TrimSpace(got), "nothing")) + "' is not " + what)
}
