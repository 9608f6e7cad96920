package notation

import (
	"strings"
	"unicode"

	"synod/internal/usertext"
)

// This file refuses the text that no reader uses: prose, remarks and stray signs.

// errProse returns the error for words of a line that are in no notation.
func (l line) errProse(words string) error {
	return l.errorf("'%s' is not understood", usertext.Short(strings.TrimSpace(words)))
}

// isProse reports whether the line is a sentence that does not begin with a node's name and a colon.
func (l line) isProse() bool {
	isNode := !strings.Contains(l.name, " ") || roleName().MatchString(l.name)
	return isSentence(l.text) && !(isNode && label().MatchString(l.text))
}

// commonSigns separate and group the words of every kind, and signsOf adds those that one kind reads.
const commonSigns = ` ,.;:=|_'-()[]{}`

var (
	signsOf    = map[Kind]string{Raft: "?@/", Paxos: "?@/✓✔✗✘", History: "?", Vectors: "↦+*", Quorum: "/$"}
	angleSigns = compile(`[-=]>|<-|<([^<>=][^<>]*)?>`) // arrows, and pairs of brackets
)

// checkSigns returns an error for a sign that the reader of a kind would pass over, as in "read x != 1".
func (l line) checkSigns(kind Kind) error {
	if strings.Contains(l.text, "..") && kind != History {
		return l.errorf("the dots leave something out")
	}

	s := l.text
	for angleSigns().MatchString(s) {
		s = angleSigns().ReplaceAllString(s, " $1 ")
	}
	for _, r := range s {
		if !unicode.In(r, unicode.L, unicode.M, unicode.N) && !strings.ContainsRune(commonSigns+signsOf[kind], r) {
			return l.errorf("the sign '%c' is not understood", r)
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
func (l line) checkAside() error {
	switch {
	case l.hasStatus && l.isComment():
		return l.errorf("'%s' looks like a status, but a comment is not read; write it after an arrow, as in '<- crashed'",
			usertext.Short(l.aside))
	case !l.hasStatus && !l.isComment():
		return l.errProse(l.aside)
	}
	return nil
}
