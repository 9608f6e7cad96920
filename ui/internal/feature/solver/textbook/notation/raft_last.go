package notation

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"synod/internal/usertext"
	"synod/ui/internal/feature/solver/textbook/raftlog"
)

// This file reads a server of which a problem gives only the last entry, as election problems do.

var (
	lastTerm  = compile(`(?i)\blast[ _]?(?:log[ _]?|entry[ _]?)?term\s*[:=]?\s*(\d+)`)
	lastIndex = compile(`(?i)\b(?:last[ _]?(?:log[ _]?|entry[ _]?)?index|(?:log[ _]?)?length)\s*[:=]?\s*(\d+)`)
	bareIndex = compile(`(?i)\bindex\s*[:=]?\s*(\d+)`)
	// namedEntry matches "term 4, index 6" in either order. Beside a plain index, a term is that of the entry.
	namedEntry = compile(`(?i)(?:\blast(?: log)?(?: entry)?\W*)?\b(?:term\s*[:=]?\s*(\d+)[\s,;]*index\s*[:=]?\s*(\d+)|` +
		`index\s*[:=]?\s*(\d+)[\s,;]*term\s*[:=]?\s*(\d+))`)
	namedCurrentTerm = compile(`(?i)\bcurrent[ _]?term\s*[:=]?\s*\d+`)

	tuple = compile(`^\W*?[(<]([\d\s,;]+)[)>]\W*$`)
)

// lastEntry is the term and index at which a log ends.
type lastEntry struct{ term, index int }

// cutLastEntry removes a named last term and index from a row's body. It returns nil if the body names neither.
func cutLastEntry(body *string) (*lastEntry, error) {
	current := strings.Join(cut(body, namedCurrentTerm()), "") // "current term 5, index 6" names no entry
	defer func() { *body += " " + current }()

	var last lastEntry
	term, index := cut(body, lastTerm()), cut(body, lastIndex())
	if term != nil && index == nil {
		index = cut(body, bareIndex())
	}
	switch {
	case term != nil && index != nil:
		last = lastEntry{atoi(term[1]), atoi(index[1])}
	case term != nil || index != nil:
		return nil, errors.New("a last entry needs both 'last term' and 'last index'")
	default:
		m := cut(body, namedEntry())
		if m == nil {
			return nil, nil
		}
		last = lastEntry{atoi(m[1] + m[4]), atoi(m[2] + m[3])}
	}

	switch {
	case (last.term == 0) != (last.index == 0):
		return nil, errors.New("terms and indexes start at 1, and both are 0 only in an empty log; add 1 to those of every server")
	case last.index > raftlog.MaxLastIndex:
		return nil, fmt.Errorf("the last index is above %d; use smaller indexes in the same order", raftlog.MaxLastIndex)
	}
	return &last, nil
}

// checkLonePairs refuses rows such as "A: (4, 6)", which may be a log of two entries or a last entry. A list of
// another length in the same brackets shows that they are logs.
func (r *raftReader) checkLonePairs() error {
	var errs []error
	for _, row := range r.rows {
		switch {
		case !tuple().MatchString(row.log) || len(row.entries) == 0:
		case len(row.entries) != 2:
			return nil
		default:
			errs = append(errs, row.errorf("'%s' may be the terms of two entries, or the term and index of the last one",
				usertext.Short(strings.Trim(row.log, " ,;"))))
		}
	}
	return refuse(Raft, errs...)
}

var numberedVector = compile(`(?i)^vc? ?\d+$`)

// mayBeLastEntries reports whether each vector is a node's pair in round brackets that could end a Raft log.
func (r *vectorReader) mayBeLastEntries() bool {
	return !slices.ContainsFunc(r.rows, func(row vectorRow) bool {
		isPair := row.bracket == '(' && !row.isNamed && len(row.counts) == 2
		isNamedAsVector := numberedVector().MatchString(row.name) || (strings.Contains(row.text, "=") && !serverName().MatchString(row.name))
		return !isPair || isNamedAsVector || row.name == "" || row.remark != "" || (row.counts[0] == 0) != (row.counts[1] == 0)
	})
}
