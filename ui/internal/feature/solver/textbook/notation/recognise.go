package notation

import (
	"slices"
	"strings"

	"synod/internal/usertext"
)

var (
	serverName = compile(`(?i)^(?:s|server|f|follower) ?\d+$|^leader$`)
	loneBallot = compile(`^\s*n\s*=\s*\d+\s*$`)
	shortName  = compile(`^\pL\pL?\d*$`)
)

// recognise returns the kind of a problem, and another that its rows would fit too. Rows of bare numbers are logs
// if they have no brackets, and vectors if they have. Where their names suggest otherwise, they are refused.
func recognise(lines []line) (kind, other Kind, err error) {
	if statesQuorumSizes(lines) {
		return Quorum, "", nil
	}

	kind = recogniseRows(lines)
	v := findVectors(lines)
	var rows []line
	if kind != "" {
		rows = findRows(kind, lines)
	}
	hasEvents := (kind == History || kind == Clocks) && len(rows) >= len(v.rows)
	if hasEvents || (kind != "" && slices.ContainsFunc(lines, kind.hasFieldNames)) {
		return kind, "", nil
	}

	hasServers, hasAcceptors := areNamed(lines, serverName().MatchString), areNamed(lines, acceptorName().MatchString)
	if kind == Raft && hasAcceptors {
		kind = Paxos
	}

	isLogs := kind == Raft && !v.isBracketed() && (hasServers || slices.ContainsFunc(lines, newReader(Raft).readDirective))
	isVotes := kind == Paxos && hasAcceptors && len(rows) > 0 && v.hasNamedComponents() // "A1: (x, 2)"
	fitsKind := kind != "" && (&Problem{Kind: kind}).read(lines) == nil
	areNodes := hasServers || hasAcceptors
	isFaultyVectors := !fitsKind && !areNodes && len(v.rows) > 1 && v.isBracketed()
	switch {
	case kind == "" && len(v.rows) == 0:
		return "", "", refuseAll(lines)
	case kind == Raft && !fitsKind && !areNodes && slices.ContainsFunc(lines, hasWordAfterVector): // so that the error names the word
		return Vectors, "", nil
	case (!v.covers(rows) && !isFaultyVectors) || isLogs || isVotes:
		return kind, "", nil
	case v.isUnmistakable(areNodes, fitsKind) && !v.mayBeLastEntries():
		if fitsKind {
			other = kind
		}
		return Vectors, other, nil
	}

	first := v.rows[0]
	return "", "", first.errorf("it is not clear what the numbers of '%s' mean; add --kind vectors for vectors, or write a line such as "+
		"'S1: 1 1 2' for a log, 'S1: last term 4, last index 6' or 'A1: accepted value 7 in ballot 3'", usertext.Short(strings.TrimSpace(first.text)))
}

// areNamed reports whether at least half of the names of the lines match. The others may be those of directives.
func areNamed(lines []line, matches func(name string) bool) bool {
	named, matching := 0, 0
	for _, l := range lines {
		if l.name != "" {
			named++
		}
		if matches(l.name) {
			matching++
		}
	}
	return matching > 0 && 2*matching >= named
}

// covers reports whether the vectors explain the lines at least as well as the rows of another kind do. Beside
// rows in brackets, an empty row speaks for neither.
func (r *vectorReader) covers(rows []line) bool {
	switch {
	case len(r.rows) == 0 || len(rows) == 0:
		return len(r.rows) > 0
	case len(rows) == 1 && len(r.rows) == 1:
		return false
	case r.isBracketed():
		rows = slices.DeleteFunc(slices.Clone(rows), func(l line) bool { return isNone(l.body) })
	}

	count, lengths := 0, map[int]bool{}
	for _, row := range r.rows {
		if len(row.counts) > 0 {
			count++
		}
		if !row.isNamed {
			lengths[len(row.counts)] = true
		}
	}
	return count >= len(rows) && len(lengths) <= 1
}

// isUnmistakable reports whether the rows are written as only vectors are. Those of servers or acceptors must
// count each other, as in "S1: {S1:2, S2:1}".
func (r *vectorReader) isUnmistakable(areNodes, fitOtherKind bool) bool {
	areAll := func(f func(string) bool) bool {
		return !slices.ContainsFunc(r.components, func(c string) bool { return !f(c) })
	}
	switch {
	case slices.ContainsFunc(r.components, fieldName().MatchString):
		return false
	case slices.ContainsFunc(r.components, isNumber): // {1:2, 2:3} may be a log
		return !fitOtherKind && r.isBracketed()
	case areNodes:
		return r.hasNamedComponents() &&
			(areAll(serverName().MatchString) || areAll(acceptorName().MatchString) || (r.isBracketed() && !fitOtherKind))
	case r.hasNamedComponents():
		return r.isBracketed() || areAll(shortName().MatchString)
	}
	return r.isBracketed()
}

// hasFieldNames reports whether a row names a field of Raft or Paxos. Those of Paxos, such as "v =", are no sign of a log.
func (k Kind) hasFieldNames(l line) bool {
	s := l.remark + " " + l.body
	isPaxos := paxosWord().MatchString(s) || valueField().MatchString(s) || loneBallot().MatchString(s) || startsTrace(l.body)
	return l.name != "" && ((isPaxos && k != Raft) || currentTerm().MatchString(s) || lastTerm().MatchString(s) || leaderWord().MatchString(s))
}

// recogniseRows returns the kind with a row for each node that explains the most lines, or "".
func recogniseRows(lines []line) Kind {
	best, bestScore := Kind(""), 0
	for _, kind := range []Kind{Raft, Paxos, History, Clocks} {
		rows, score := findRows(kind, lines), 0
		for _, l := range rows {
			if l.isEvidence || (kind == Paxos && areAcceptors(rows)) {
				score += 2
			}
		}
		if kind == Clocks && slices.ContainsFunc(lines, newReader(kind).readDirective) {
			score = 2*len(rows) + 1 // arrows make events of bare labels
		}
		if kind == Paxos && score > 0 {
			score++ // "(1, x)" on every line is a vote, not a log of one entry
		}
		if score > bestScore {
			best, bestScore = kind, score
		}
	}
	if best != "" {
		return best
	}
	return guessKind(lines)
}

// guessKind picks a kind by the words of the first named line, so that input without one readable
// row gets an error about that line.
func guessKind(lines []line) Kind {
	for _, l := range lines {
		switch {
		case l.hasBars():
			return History
		case l.name == "" || (!label().MatchString(l.text) && isSentence(l.body)): // "P1 sends x to A1" is no row
		case opStart().MatchString(l.body):
			return History
		case paxosWord().MatchString(l.body) || startsTrace(l.body):
			return Paxos
		case messageWord().MatchString(l.body):
			return Clocks
		case startsWithDigit().MatchString(l.body):
			return Raft
		}
	}
	if areNamed(lines, serverName().MatchString) && !slices.ContainsFunc(lines, func(l line) bool { return !isNone(l.body) }) {
		return Raft // every log is empty
	}
	return ""
}
