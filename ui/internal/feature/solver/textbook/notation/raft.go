package notation

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/internal/usertext"
	"synod/ui/internal/feature/solver/textbook/raftlog"
)

var (
	currentTerm = compile(`(?i)\b(?:(?:for|in|at|of)\s+)?(?:current[ _]?)?term\s*[:=]?\s*(\d+)|\bT\s*=\s*(\d+)`)
	leaderWord  = compile(`(?i)\b(?:leader|leads)\b`)
	logWord     = compile(`(?i)\b(?:log|terms|entries|follower|up)\b\s*[:=]?`)
	unknownLog  = compile(`(?i)^[\s(\[]*(?:\?+|unknown)[\s)\]]*$`)
	entryGroup  = compile(`[(\[{<]([^()\[\]{}<>]*(?:<-[^()\[\]{}<>]*)?)[)\]}>]`)
	entryWord   = compile(`^(?:[tT]?(\d+)|([\pL\pN_=]+)@(\d+)|(\d+)[:/]([\pL][\pL\pN_=]*)|(\d+)[.:/](\d+))\.?$`)

	leaderLine = compile(`(?i)^\s*(?:leader\s*[:=]\s*(\pL[\pL\pN_-]*(?: \d)?)|(` + namePattern +
		`) (?:leads|is (?:the )?(?:current )?leader))[\s,(]*(?:(?:for |in |of )?term\s*[:=]?\s*(\d+))?[).]*$`)
	commonTermLine = compile(`(?i)^\s*(?:current[ _]?)?term\s*[:=]?\s*(\d+)$`)
	indexLine      = compile(`(?i)^[\s|,;]*(?:(?:log[ _])?(?:index(?:es)?|indices|idx|slot|entry|position|server)\s*:?)?((?:[\s|,;]*\d+\b)+)[\s|,;]*$`)
	number         = compile(`\d+`)
)

// raftReader reads one log per line.
type raftReader struct {
	rows       []raftRow
	down       []reference
	leaders    []reference
	leaderTerm string
	commonTerm string
	firstIndex int // from a line of indexes; 0 if there is none
}

type raftRow struct {
	line
	server  raftlog.Server
	log     string // the body without the server's status
	entries []rawEntry
	last    *lastEntry // in place of the entries, if only that is given
}

// rawEntry is an entry whose numbers are a term, or a term and an index in either order.
type rawEntry struct {
	numbers []int
	command string
}

func (r *raftReader) readDirective(l line) bool {
	if nodes, ok := readDown(l); ok {
		r.down = append(r.down, nodes...)
	} else if m := leaderLine().FindStringSubmatch(l.text); m != nil && !isNone(m[1]+m[2]) && !entryWord().MatchString(m[1]) {
		r.leaders, r.leaderTerm = append(r.leaders, reference{l, m[1] + m[2]}), m[3]
	} else if m := commonTermLine().FindStringSubmatch(l.text); m != nil && r.commonTerm == "" {
		r.commonTerm = m[1]
	} else {
		return r.readIndexes(l)
	}
	return true
}

// readIndexes reads a line of consecutive indexes above the logs.
func (r *raftReader) readIndexes(l line) bool {
	m := indexLine().FindStringSubmatch(l.text)
	if m == nil || len(r.rows) > 0 || r.firstIndex > 0 || (l.name != "" && strings.ContainsAny(l.name, "0123456789")) {
		return false
	}
	indexes := number().FindAllString(m[1], -1)
	first := atoi(indexes[0])
	if len(indexes) == 1 && first != 1 { // one number may mean anything
		return false
	}
	for i, index := range indexes {
		if atoi(index) != first+i {
			return false
		}
	}
	r.firstIndex = first
	return true
}

// atoi returns the value of a string of digits, or a huge number if that overflows.
func atoi(digits string) int {
	n, _ := strconv.ParseInt(digits, 10, 32)
	return int(n)
}

func (r *raftReader) readRow(l line) (bool, error) {
	row := raftRow{line: l, server: raftlog.Server{Name: l.name}}
	s, remark, body := &row.server, l.remark, markEmptyCells(l.body)
	var err error
	if row.last, err = cutLastEntry(&body); err != nil {
		return false, err
	}
	for _, part := range []*string{&remark, &body} {
		if m := cut(part, currentTerm()); m != nil {
			if s.HasTerm && s.Term != atoi(m[1]+m[2]) {
				return false, fmt.Errorf("the current term is both %d and %s", s.Term, m[1]+m[2])
			}
			s.Term, s.HasTerm = atoi(m[1]+m[2]), true
		}
		s.Leads = cut(part, leaderWord()) != nil || s.Leads
		s.Down = cut(part, downWord()) != nil || s.Down
		*part = logWord().ReplaceAllString(*part, " ")
	}
	s.Leads = s.Leads || (s.HasTerm && strings.EqualFold(l.name, "leader"))
	if word().MatchString(remark) {
		return false, errUnreadable("a current term, 'leader' or 'down'", l.remark)
	}

	row.log = body
	s.Unknown = row.last == nil && unknownLog().MatchString(body)
	switch {
	case row.last != nil && word().MatchString(body):
		err = fmt.Errorf("'%s' is not understood beside a last entry", usertext.Short(word().FindString(body)))
	case row.last == nil && !s.Unknown:
		row.entries, err = readEntries(body)
	}
	r.rows = append(r.rows, row)
	return len(row.entries) > 0 || s.HasTerm || row.last != nil, err
}

// readEntries reads a list of terms, or of entries in brackets.
func readEntries(body string) (entries []rawEntry, err error) {
	groups := entryGroup().FindAllStringSubmatch(body, -1)
	for len(groups) > 0 && isNone(groups[len(groups)-1][1]) {
		groups = groups[:len(groups)-1]
	}
	if len(groups) > 0 && !word().MatchString(entryGroup().ReplaceAllString(body, "")) {
		if flat, err := readFlatEntries(groups[0][1]); len(groups) == 1 && err == nil {
			return flat, nil
		}
		for i, m := range groups {
			e, ok := readBracketedEntry(m[1])
			if isNone(m[1]) || (len(groups) == 1 && slices.ContainsFunc(strings.Split(m[1], ","), isNone)) {
				return nil, errMissingEntry(i + max(0, slices.IndexFunc(strings.Split(m[1], ","), isNone)))
			}
			if !ok {
				return nil, errUnreadable("an entry", m[0])
			}
			entries = append(entries, e)
		}
		return entries, nil
	}
	if i := slices.IndexFunc(groups, func(m []string) bool { return word().MatchString(m[1]) }); i >= 0 {
		return nil, fmt.Errorf("it is not clear why only '%s' is in brackets", usertext.Short(groups[i][0]))
	}
	return readFlatEntries(body)
}

func readFlatEntries(body string) (entries []rawEntry, err error) {
	words := strings.FieldsFunc(body, func(r rune) bool { return strings.ContainsRune(" ,;|()[]{}<>", r) })
	for len(words) > 0 && isNone(words[len(words)-1]) {
		words = words[:len(words)-1]
	}
	for i, w := range words {
		switch m := entryWord().FindStringSubmatch(w); {
		case m == nil && isNone(w):
			return nil, errMissingEntry(i)
		case m == nil:
			return nil, errUnreadable("a term", w)
		case m[6] != "":
			entries = append(entries, rawEntry{numbers: []int{atoi(m[6]), atoi(m[7])}})
		default:
			entries = append(entries, rawEntry{[]int{atoi(m[1] + m[3] + m[4])}, m[2] + m[5]})
		}
	}
	return entries, nil
}

func errMissingEntry(i int) error {
	return fmt.Errorf("entry %d is missing, so this log cannot occur: the consistency check allows no gaps (§5.3)", i+1)
}

// readBracketedEntry reads the inside of "(2)", "(2, add)", "(2, 3)" or "(2, 3, add)".
func readBracketedEntry(inside string) (e rawEntry, ok bool) {
	for part := range strings.FieldsFuncSeq(inside, func(r rune) bool { return r == ',' || r == ';' }) {
		part = strings.TrimSpace(part)
		if part == number().FindString(part) && part != "" {
			e.numbers = append(e.numbers, atoi(part))
		} else {
			e.command += strings.ReplaceAll(part, " ", "")
		}
	}
	return e, len(e.numbers) == 1 || len(e.numbers) == 2
}

func (r *raftReader) finish(p *Problem) error {
	var names spellings
	termAt, err := r.findTermPosition(p)
	if err != nil {
		return err
	}
	for i, row := range r.rows {
		if names.index(row.name) != i {
			return row.errorf("%s has two lines; expected one line for each server, and one problem in a file", row.name)
		}
		s, err := r.buildServer(row, termAt)
		if err != nil {
			return row.errorf("%v", err)
		}
		p.Raft = append(p.Raft, s)
	}
	if r.firstIndex > 1 {
		p.notef("The logs are shown from index %d. Before it, every server is taken to have the same entries, of term 1.", r.firstIndex)
	}
	if err := r.applyDirectives(p, names); err != nil {
		return err
	}
	return r.checkServers(p.Raft)
}

// findTermPosition returns which of an entry's two numbers is its term. The other must be its index.
func (r *raftReader) findTermPosition(p *Problem) (int, error) {
	var pairs *raftRow
	for i, row := range r.rows {
		if slices.ContainsFunc(row.entries, func(e rawEntry) bool { return len(e.numbers) == 2 }) {
			pairs = &r.rows[i]
		}
	}
	if pairs == nil {
		return 0, r.checkLonePairs()
	}
	for i, row := range r.rows { // a single "(2, 1)" was read as two terms
		if len(row.entries) == 2 && len(row.entries[0].numbers) == 1 && entryGroup().MatchString(row.body) {
			r.rows[i].entries = []rawEntry{{numbers: []int{row.entries[0].numbers[0], row.entries[1].numbers[0]}}}
		}
	}
	for termAt, order := range []string{"a term and an index", "an index and a term"} {
		if !slices.ContainsFunc(r.rows, func(row raftRow) bool {
			for i, e := range row.entries {
				if len(e.numbers) != 2 || e.numbers[1-termAt] != i+max(r.firstIndex, 1) {
					return true
				}
			}
			return false
		}) {
			p.notef("Each entry is read as %s.", order)
			return termAt, nil
		}
	}
	return 0, refuse(Raft, pairs.errorf("neither number of the entries counts 1, 2, 3 as an index does"))
}

func (r *raftReader) buildServer(row raftRow, termAt int) (raftlog.Server, error) {
	s, hidden := row.server, max(r.firstIndex-1, 0)
	if hidden+len(row.entries) > raftlog.MaxEntries {
		return s, fmt.Errorf("the log of %s has more than %d entries; leave out some that all servers share", s.Name, raftlog.MaxEntries)
	}
	if !s.Unknown {
		s.Log, s.Commands = slices.Repeat(raftlog.Log{1}, hidden), make([]string, hidden)
	}
	if row.last != nil {
		s.Log, s.Commands = slices.Repeat(raftlog.Log{row.last.term}, row.last.index), nil
		s.HasOnlyLast = row.last.index > 0
	}
	for _, e := range row.entries {
		if e.numbers[termAt] == 0 {
			return s, errors.New("an entry has term 0; terms start at 1, so leave it out, or add 1 to every term")
		}
		s.Log, s.Commands = append(s.Log, e.numbers[termAt]), append(s.Commands, strings.ToLower(e.command))
	}
	if !s.HasTerm && r.commonTerm != "" {
		s.Term, s.HasTerm = atoi(r.commonTerm), true
	}
	return s, nil
}

func (r *raftReader) applyDirectives(p *Problem, names spellings) error {
	if size := p.size; size != nil {
		n := atoi(size.node)
		if n < len(names) || n > raftlog.MaxServers {
			return size.errorf("%s servers do not fit; expected from %d, the number of logs, to %d", size.node, len(names), raftlog.MaxServers)
		}
		for i := len(names) + 1; len(names) < n; i++ {
			if name := fmt.Sprint("S", i); names.index(name) == len(p.Raft) {
				p.Raft = append(p.Raft, raftlog.Server{Name: name, Unknown: true})
			}
		}
	}
	for _, ref := range r.down {
		i, err := ref.resolve(names)
		if err != nil {
			return err
		}
		p.Raft[i].Down = true
	}
	for _, ref := range r.leaders {
		i, err := ref.resolve(names)
		if err != nil {
			return err
		}
		p.Raft[i].Leads = true
		if r.leaderTerm != "" {
			p.Raft[i].Term, p.Raft[i].HasTerm = atoi(r.leaderTerm), true
		}
	}
	return nil
}

func (r *raftReader) checkServers(st raftlog.State) error {
	for i, s := range st {
		switch l := r.rows[min(i, len(r.rows)-1)]; {
		case i == raftlog.MaxServers:
			return l.errorf("there are more than %d servers; expected one problem with at most that many", raftlog.MaxServers)
		case st[i:i+1].HighestTerm() > raftlog.MaxTerm:
			return l.errorf("%s has a term above %d; separate the entries with spaces, or use smaller terms", s.Name, raftlog.MaxTerm)
		case s.HasOnlyLast && s.CurrentTerm() < s.Log.LastTerm():
			return l.errorf("the last entry of %s has a term above its current term, which cannot occur", s.Name)
		case s.Leads && st.Leader() != i:
			return l.errorf("%s and %s are both marked as leader; mark only the one with the higher term", st[st.Leader()].Name, s.Name)
		case s.Leads && (s.Unknown || s.CurrentTerm() == 0):
			return l.errorf("the leader needs a log and a term; expected a line such as '%s (leader, term 2): 1 2'", s.Name)
		}
	}
	return nil
}
