package notation

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"synod/internal/usertext"
)

// This file refuses the text that no reader uses: prose, remarks and stray signs.

// commentAdvice warns that commenting a line out hides what it says.
const commentAdvice = "Put # before a title or a question, but note that a comment is not read"

// errProse returns the error for words of a line that are not in the notation of a kind.
func (l line) errProse(words string, kind Kind) error {
	return l.errorf("'%s' is not understood; expected a line such as %s. %s",
		usertext.Short(strings.TrimSpace(words)), examples[kind], commentAdvice)
}

// errNoKind returns the error for input that has no row of any kind. It is the only error of several lines.
func errNoKind(lines []line) error {
	e := &Error{Problem: "found no problem; expected lines such as:"}
	if len(lines) > 0 {
		first := lines[max(0, slices.IndexFunc(lines, func(l line) bool { return l.name == "" }))] // named lines may be events
		e.Line = first.number
		e.Problem = fmt.Sprintf("'%s' is not understood. %s. Expected lines such as:",
			usertext.Short(strings.TrimSpace(first.text)), commentAdvice)
	}
	for _, kind := range Kinds() {
		e.Problem += fmt.Sprintf("\n  %-8s %s", kind, examples[kind])
	}
	return e
}

// commonSigns separate and group the words of every kind, and signsOf adds those that one kind reads.
const commonSigns = ` ,.;:=|_'-()[]{}`

var (
	signsOf    = map[Kind]string{Raft: "?@/", Paxos: "?@/✓✔✗✘", History: "?", Vectors: "↦", Quorum: "/$"}
	angleSigns = compile(`[-=]>|<-|<([^<>=][^<>]*)?>`) // arrows, and pairs of brackets
)

// checkSigns returns an error for a sign that the reader of a kind would pass over, as in "read x != 1".
func (l line) checkSigns(kind Kind) error {
	if strings.Contains(l.text, "..") && kind != History {
		return l.errorf("the dots leave something out; expected a whole line, such as %s", examples[kind])
	}

	s := l.text
	for angleSigns().MatchString(s) {
		s = angleSigns().ReplaceAllString(s, " $1 ")
	}
	for _, r := range s {
		if !unicode.In(r, unicode.L, unicode.M, unicode.N) && !strings.ContainsRune(commonSigns+signsOf[kind], r) {
			return l.errorf("the sign '%c' is not understood; expected a line such as %s", r, examples[kind])
		}
	}
	return nil
}

// isComment reports whether the aside of a line follows a comment sign and not an arrow.
func (l line) isComment() bool { return !strings.HasPrefix(l.aside, "<") }

// withStatus returns a row of Raft or Paxos with an aside such as "<- crashed" moved into its remark. Any other
// line is returned as it is.
func (l line) withStatus(kind Kind) line {
	words := strings.TrimLeft(l.aside, "#/<-% ")
	if (kind != Raft && kind != Paxos) || l.name == "" || !word().MatchString(words) {
		return l
	}

	joined := l
	joined.remark += " " + words
	if _, err := newReader(kind).readRow(joined); err != nil {
		return l
	}
	joined.hasStatus = true
	return joined
}

// checkAside returns an error for a remark after an arrow that is not a status, and for a status in a comment.
func (l line) checkAside(kind Kind) error {
	switch {
	case l.hasStatus && l.isComment():
		return l.errorf("'%s' looks like a status, but a comment is not read; write it after an arrow, as in '<- crashed'",
			usertext.Short(l.aside))
	case !l.hasStatus && !l.isComment():
		return l.errProse(l.aside, kind)
	}
	return nil
}
