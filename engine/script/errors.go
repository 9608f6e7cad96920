package script

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"synod/engine/variant"
	"synod/internal/usertext"
)

// At most maxReportedErrors errors of a file are reported, and at most maxCountedErrors counted.
const (
	maxReportedErrors = 20
	maxCountedErrors  = 1000
)

// errorList collects the errors in a file.
type errorList struct {
	errors  []*Error
	garbled map[int]bool // lines that are not valid text; further errors in them are dropped
}

// add appends an *Error and those chained to it. It ignores nil.
func (el *errorList) add(err error) {
	if err == nil {
		return
	}
	for e := err.(*Error); e != nil; e = e.Next {
		if !el.garbled[e.Line] {
			el.errors = append(el.errors, e)
		}
	}
}

// addGarbled adds the error of a line that is not valid text, and suppresses further errors in that
// line.
func (el *errorList) addGarbled(err error) {
	el.add(err)
	if el.garbled == nil {
		el.garbled = map[int]bool{}
	}
	el.garbled[err.(*Error).Line] = true
}

// isFull reports whether there are so many errors that looking for more is pointless.
func (el *errorList) isFull() bool { return len(el.errors) > maxCountedErrors }

func comparePositions(a, b *Error) int {
	return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Col, b.Col))
}

// sortedChain returns the errors of s in file order, linked by Next, or nil if there are none. A file from a newer
// release gets only its first error, because the remedy for all of them is to upgrade.
func (el *errorList) sortedChain(s *Script) *Error {
	all := slices.Clone(el.errors)
	slices.SortStableFunc(all, comparePositions)
	hasLaterEncoding := s.Head.Encoding > variant.EncodingVersion
	if len(all) > 0 && (hasLaterEncoding || isLaterBuild(s.Head.Made)) {
		evidence := "built on " + TimeOfVersion(s.Head.Made).Format("2006-01-02")
		if hasLaterEncoding {
			evidence = fmt.Sprintf("encoding %d; this one has %d", s.Head.Encoding, variant.EncodingVersion)
		}
		problem := fmt.Sprintf("a newer synod wrote this file (%s), so upgrade synod to read it: %s", evidence, all[0].Problem)
		return &Error{File: all[0].File, Line: all[0].Line, Col: all[0].Col, Problem: problem}
	}

	var next *Error
	if more := len(all) - maxReportedErrors; more > 0 {
		next = &Error{File: s.File, Problem: fmt.Sprintf("%d more errors", more)}
		if el.isFull() {
			next.Problem = fmt.Sprintf("more than %d more errors", maxCountedErrors-maxReportedErrors)
		}
		all = all[:maxReportedErrors]
	}
	for _, e := range slices.Backward(all) {
		one := *e
		one.Next = next
		next = &one
	}
	return next
}

// Error is an error in a file, with its position.
type Error struct {
	File    string
	Line    int // 0 for the whole file
	Col     int // 1-based, in characters; 0 for the whole line
	Problem string
	Fix     string // the corrected line, if there is exactly one candidate
	Next    *Error // the next error in the file, or nil
}

// Error returns the file, line, column and problem on one line, without control characters.
func (e *Error) Error() string {
	var b strings.Builder
	if e.File != "" {
		b.WriteString(e.File + ":")
	}
	for _, n := range []int{e.Line, e.Col} {
		if n > 0 {
			b.WriteString(strconv.Itoa(n) + ":")
		}
	}
	if b.Len() > 0 {
		b.WriteByte(' ')
	}
	return strings.Map(toPrintable, b.String()+e.Problem)
}

func toPrintable(r rune) rune {
	if r == '\n' || r == '\t' {
		return ' '
	}
	if col, _ := usertext.Stray(string(r)); col > 0 {
		return unicode.ReplacementChar
	}
	return r
}

type position struct{ line, col int }

// asError converts e to an error, so that a nil *Error becomes a nil error.
func asError(e *Error) error {
	if e == nil {
		return nil
	}
	return e
}

// errorText returns the message of err without its position.
func errorText(err error) string {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Problem
	}
	return err.Error()
}

// abbreviate shortens user text for quoting in an error message.
func abbreviate(s string) string { return usertext.Short(s) }

// abbreviateProblem shortens the user text that a syntax error of the engine quotes.
func abbreviateProblem(problem string) string {
	before, rest, _ := strings.Cut(problem, "'")
	if end := strings.LastIndexByte(rest, '\''); end >= 0 {
		return before + "'" + abbreviate(rest[:end]) + rest[end:]
	}
	return abbreviate(problem)
}
