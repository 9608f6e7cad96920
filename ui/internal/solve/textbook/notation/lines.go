package notation

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"synod/engine/text"
)

// line is a line of input, or one of several rows that share a line.
type line struct {
	number int
	raw    string // as typed; empty for one of several rows that share a line
	text   string // normalized, without the aside
	aside  string // what follows a comment sign or an arrow
	name   string // empty if the line has no label
	remark string // what is in brackets between the name and the colon
	body   string // what follows the label
	kind   Kind   // what the header of its table says that it is; may be empty

	isRemark   bool // it is about a node that has a row of messages, as in "S1 wants X"
	isEvidence bool // set by findRows
}

func (l line) errorf(format string, args ...any) error {
	return &Error{Line: l.number, Problem: fmt.Sprintf(format, args...)}
}

const (
	namePattern = `[\pL\pN][\pL\pN_'.-]{0,23}(?: (?:\pN{1,3}|\pL\pN{0,2}))?`
	// wordPattern matches a value, key or label.
	wordPattern = `[\pL\pN_]+(?:[.'][\pL\pN_]+)*'*`
)

// Limits on the input, besides MaxSize.
const (
	maxLines    = 1000
	maxLineSize = 4000
)

var (
	symbols = strings.NewReplacer("├", "|", "┤", "|", "│", "|", "─", "-", "━", "-", "→", "->", "⇒", "->", "⟶", "->", "←", "<-",
		"⟨", "(", "⟩", ")", "〈", "(", "〉", ")", "…", "..", "⊥", "nil", "∅", "nil", "∞", "inf", "**", "  ", "`", " ", `"`, " ",
		"₀", "0", "₁", "1", "₂", "2", "₃", "3", "₄", "4", "₅", "5", "₆", "6", "₇", "7", "₈", "8", "₉", "9")
	bullet    = compile(`^(?:\s*>)*\s*(?:[-*•+]\s+|\d+[.)]\s+(?:\pL))?`)
	asideSign = compile(`(?:^|\s)(?:#|//|<-+ |%)`)
	separator = compile("^[-=+|_:,;~^ ]*$")
	codeSign  = compile(`^\s*(?://+|#+)`)
	bars      = compile(`[|\[][-=]+ *\pL|[\pL\pN)] *[-=]+[|\]]|^ *\|(?i:[rw])[^|]*\|`)

	label            = compile(`^\s*(` + namePattern + `)\s*((?:[(\[][^)\]]*[)\]]|,[^:]*|(?i:(?:for|in|at|of) term \d+))?)\s*[:=](.*)$`)
	bracketLabel     = compile(`^\s*\(?(\pL)\)\s*((?:\([^)]*\)\s*:)?):?(.*)$`)
	bareLabel        = compile(`^\s*(\pL{1,8} ?\d|(?i:leader)|\p{Lu})()(?:(?:\s*[,;]|\s)(.*))?$`)
	innerLabel       = compile(`(?:^|[\s,;/])(?:(\pL+\d+)\s*(?:\([^():]*\))?\s*[:=]|(\pL+)\s*:)`)
	titleWord        = compile(`(?i)^(?:title|problem|question|exercise|example|figure|fig\.?|table|task|quiz|exam|homework|lecture|part|case|scenario|note|hint|answer|solution|order|source|history|state|logs?|raft|paxos|assumptions?|date|page|year|course|week|chapter|section|points|marks|init|initial|initially)(?: .*|\d*)$|^(?:server|acceptor|node|client|process|name)s?$`)
	adjacentCells    = compile(`\d\s*\|\s*\d`)
	narrative        = compile(`^\s*(?:starts|wants|sends|proposes|is|has|only|tries|picks)\b`)
	twoOrMoreLetters = compile(`\pL{2,}`)
	word             = compile(wordPattern)

	startsWithDigit = compile(`^[\s(\[{<]*-?\d`)
	none            = compile(`(?i)^[\s(\[{<,]*(?:-+|_|nil|null|none|nothing|empty|bottom|n/a)?[\s)\]}>,;.]*$`)
)

// compile returns a pattern that is compiled on first use, which keeps the program's start fast.
// Inlining would copy its closures for each of a hundred patterns, which every visitor of the site downloads.
//
//go:noinline
func compile(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

// isNone reports whether s is one of the ways to write "nothing".
func isNone(s string) bool { return none().MatchString(s) }

func isNotDigit(r rune) bool { return !unicode.IsDigit(r) }

// splitLines decodes the input, and returns its lines without comments, rules and blank lines.
func splitLines(src []byte) ([]line, error) {
	if len(src) > MaxSize {
		return nil, &Error{Problem: fmt.Sprintf("the input is larger than %d KiB; expected a problem of a few lines", MaxSize>>10)}
	}
	decoded, err := text.Read(src)
	if err != nil {
		return nil, err
	}
	var whole []line
	for i, raw := range uncomment(strings.Split(decoded, "\n")) {
		if len(raw) > maxLineSize || len(whole) == maxLines {
			return nil, &Error{Line: i + 1, Problem: fmt.Sprintf("the input is too long here; expected at most %d lines of %d bytes", maxLines, maxLineSize)}
		}
		l := line{number: i + 1, raw: raw}
		l.text, l.aside = cutAside(normalize(raw))
		if col, what := text.Stray(l.text + " " + l.aside); col > 0 {
			return nil, &Error{Line: i + 1, Col: col, Problem: "the line contains " + what + "; remove it"}
		}
		if !separator().MatchString(l.text) && !strings.HasPrefix(strings.TrimSpace(raw), "```") {
			whole = append(whole, l)
		}
	}
	if whole, err = applyHeaders(whole); err != nil {
		return nil, err
	}
	var lines []line
	for _, l := range whole {
		rows := splitRows(l)
		rows[len(rows)-1].aside = l.aside
		lines = append(lines, rows...)
	}
	labelBareRows(lines)
	labelFigureRows(lines)
	return lines, nil
}

// uncomment blanks the comment signs if every line begins with one, as in a figure from source code.
func uncomment(lines []string) []string {
	isData := func(s string) bool { return strings.TrimSpace(s) != "" && !codeSign().MatchString(s) }
	if slices.ContainsFunc(lines, isData) {
		return lines
	}
	for i, s := range lines {
		end := len(codeSign().FindString(s))
		lines[i] = strings.Repeat(" ", end) + s[end:]
	}
	return lines
}

// normalize converts typographic signs and tabs, and blanks list markers.
func normalize(raw string) string {
	var b strings.Builder
	column := 0
	for _, r := range strings.ReplaceAll(text.Plain(symbols.Replace(raw)), `"`, " ") {
		if r != '\t' {
			b.WriteRune(r)
			column++
			continue
		}
		b.WriteString(strings.Repeat(" ", 8-column%8))
		column += 8 - column%8
	}
	s := b.String()
	marker := strings.TrimRightFunc(bullet().FindString(s), unicode.IsLetter)
	return strings.Repeat(" ", len([]rune(marker))) + s[len(marker):]
}

// cutAside splits a line at the first comment sign or arrow that is outside brackets. An arrow that
// only entries of a Paxos figure follow means "receives".
func cutAside(s string) (before, aside string) {
	for _, at := range asideSign().FindAllStringIndex(s, -1) {
		entries, unread := readTrace(s[at[0]:])
		isReceipt := strings.Contains(s[at[0]:at[1]], "<-") && entries != nil && entries[0].isShort && unread == ""
		if !isReceipt && !isInBrackets(s, at[0]) {
			return strings.TrimRight(s[:at[0]], " "), strings.TrimSpace(s[at[0]:])
		}
	}
	return strings.TrimRight(s, " "), ""
}

// isInBrackets reports whether a bracket is open at a position.
func isInBrackets(s string, at int) bool {
	depth := 0
	for i, r := range s[:at] {
		isArrow := r == '<' && strings.HasPrefix(s[i:], "<-")
		if strings.ContainsRune("([{<", r) && !isArrow {
			depth++
		} else if strings.ContainsRune(")]}>", r) {
			depth = max(depth-1, 0)
		}
	}
	return depth > 0
}

var emptyCell = compile(`(^|[,;\[])\s*[,;]`)

// markEmptyCells puts a dash into each empty cell of a list such as "1,,2".
func markEmptyCells(s string) string {
	if strings.Contains(s, "|") && adjacentCells().MatchString(s) {
		s = strings.ReplaceAll(strings.TrimPrefix(strings.TrimSpace(s), "|"), "|", ",")
	}
	for range 2 { // matches do not overlap
		s = emptyCell().ReplaceAllString(s, "$1-,")
	}
	return s
}

// splitRows finds the labels of a line. Several rows share a line in "A1: (1, x), A2: -".
func splitRows(l line) []line {
	matches := innerLabel().FindAllStringSubmatchIndex(l.text, -1)
	matches = slices.DeleteFunc(matches, func(m []int) bool { return isInBrackets(l.text, max(m[2], m[4])) })
	nameOf := func(m []int) string { return l.text[max(m[2], m[4]):max(m[3], m[5])] }
	lead := ""
	if len(matches) > 2 && !areSiblings(nameOf(matches[0]), nameOf(matches[1])) && len(nameOf(matches[0])) > 3 { // as in "State: A1: -, A2: -"
		lead, matches = l.text[:matches[0][1]], matches[1:]
	}
	var starts []int
	for _, m := range matches {
		if name, first := nameOf(m), nameOf(matches[0]); areSiblings(name, first) && (len(name) == 1 || name[0] == first[0]) {
			starts = append(starts, max(m[2], m[4]))
		}
	}
	if len(starts) < 2 || l.kind != "" || word().MatchString(l.text[min(len(lead), starts[0]):starts[0]]) {
		return []line{l.withLabel()}
	}
	var rows []line
	for i, start := range starts {
		end := append(starts, len(l.text))[i+1]
		rows = append(rows, line{number: l.number, text: strings.TrimRight(l.text[start:end], " ,;/")}.withLabel())
	}
	return rows
}

// withLabel splits the line into name, remark and body. The first cell of a table row is its name.
func (l line) withLabel() line {
	s := l.text
	if cells := strings.Split(strings.TrimPrefix(strings.TrimSpace(s), "|"), "|"); len(cells) > 1 && !bars().MatchString(s) && !label().MatchString(s) {
		s = strings.TrimSuffix(strings.TrimSpace(cells[0]), ":") + ": " + strings.Join(cells[1:], ",")
	}
	l.body = s
	for _, pattern := range []*regexp.Regexp{label(), bracketLabel()} {
		if m := pattern.FindStringSubmatch(s); m != nil && !titleWord().MatchString(m[1]) {
			l.name, l.remark, l.body = m[1], strings.TrimSuffix(m[2], ":"), m[3]
			break
		}
	}
	return l
}

// labelBareRows gives names to rows without a colon, as in "S1 1 1 2", if there are several that
// are named alike, or others with a colon that are.
func labelBareRows(lines []line) {
	bare := make([][]string, len(lines))
	var names []string
	for i, l := range lines {
		bare[i] = bareLabel().FindStringSubmatch(l.text)
		if l.name == "" && bare[i] != nil && !titleWord().MatchString(bare[i][1]) {
			names = append(names, bare[i][1])
		} else {
			bare[i], names = nil, append(names, l.name)
		}
	}
	for i, m := range bare {
		if m != nil && (strings.EqualFold(m[1], "leader") || slices.ContainsFunc(names, func(n string) bool { return n != m[1] && areSiblings(n, m[1]) })) {
			hasRow := slices.ContainsFunc(lines, func(l line) bool { return l.name == m[1] && startsTrace(l.body) })
			if entries, _ := readTrace(m[3]); hasRow && entries == nil && narrative().MatchString(m[3]) {
				lines[i].isRemark = true
				continue
			}
			if !isSentence(m[3]) || startsTrace(m[3]) || opStart().MatchString(m[3]) || paxosWord().MatchString(m[3]) || messageWord().MatchString(m[3]) {
				lines[i].name, lines[i].body = m[1], m[3]
			}
		}
	}
}

var (
	followersRow = compile(`(?i)^\s*followers\b:?([\s\d]*)$`)
	termsRow     = compile(`(?i)^\s*terms?\s+(\d+(?:\s+[\d_-]+)+)$`)
	numbersRow   = compile(`^[\s\d]+$`)
)

// labelFigureRows names the logs of a figure that does not: the rows below the leader's, if the word
// "followers" is beside them, and a single row that begins with "term".
func labelFigureRows(lines []line) {
	if !slices.ContainsFunc(lines, func(l line) bool { return l.name != "" }) {
		for i, l := range lines {
			if m := termsRow().FindStringSubmatch(l.text); m != nil {
				lines[i].name, lines[i].body = "S1", m[1]
			}
		}
	}
	leader := slices.IndexFunc(lines, func(l line) bool { return strings.EqualFold(l.name, "leader") })
	if leader < 0 || !slices.ContainsFunc(lines, func(l line) bool { return followersRow().MatchString(l.text) }) {
		return
	}
	count := 0
	for i := leader + 1; i < len(lines); i++ {
		body := followersRow().ReplaceAllString(lines[i].text, "$1")
		if numbersRow().MatchString(body) {
			count++
			lines[i].name, lines[i].body = fmt.Sprint("F", count), body
		} else if body == "" {
			lines[i].name, lines[i].body = "", lines[i].text
		}
	}
}

// areSiblings reports whether two names come from one series, as S1 and S2, or A and B, do.
func areSiblings(a, b string) bool {
	stem := func(s string) string { return strings.TrimRight(s, "0123456789") }
	if len(a) == 1 && len(b) == 1 {
		return unicode.IsUpper(rune(a[0])) == unicode.IsUpper(rune(b[0]))
	}
	return a != stem(a) && b != stem(b) && strings.EqualFold(stem(a), stem(b))
}

var (
	roleName  = compile(`(?i)^(?:(?:new|old)[_-]?)?(?:(?:leader|follower|candidate|server|node|acceptor|replica|primary|backup)(?:[ _-]?\w)?|(?-i:[LFC])\d*)$`)
	fieldName = compile(`(?i)index|applied|^commit|^voted|term$|timeout|quorum|replicas|replication|^[nvq]_?[rw]$|^(?:length|count|total|votes?|entries|chosen|values?|ballots?|rounds?|proposals?|proposers?|learners?|failures|faults)$`)
)

// checkNames returns an error for a row that is named like a field, or unlike the series of the others.
func checkNames(rows []line) error {
	var series []line
	for _, l := range rows {
		siblings := slices.DeleteFunc(slices.Clone(rows), func(other line) bool { return !areSiblings(l.name, other.name) })
		if len(siblings) > len(series) && (len(siblings) > 1 || len(l.name) > 1) {
			series = siblings
		}
	}
	for _, l := range rows {
		switch {
		case fieldName().MatchString(l.name):
			return l.errorf("'%s' is not the name of a node; remove the line, or put it in a node's row, as in 'S1 (term 4, commitIndex 2): 1 1 2' or 'A1: promised 22'", l.name)
		case series == nil || l.hasSiblingIn(series) || roleName().MatchString(l.name):
		case len(series) > 1 || (!number().MatchString(l.name) && !roleName().MatchString(series[0].name)):
			return l.errorf("'%s' is not named like %s; if it is a node, name it as the others, and otherwise remove the line", l.name, series[0].name)
		}
	}
	return nil
}

// isSetting reports whether a line such as "majority: 2" only looks like the row of a node.
func (l line) isSetting(kind Kind) bool {
	return (kind == Raft || kind == Paxos) && settingName().MatchString(l.name) && isNumber(strings.Trim(l.body, " .")) &&
		(l.name != "N" || strings.Contains(l.text, "="))
}

func (l line) hasBars() bool { return bars().MatchString(l.body) }

// continuesRow reports whether the line starts with an operation or event, as a wrapped row does.
func (l line) continuesRow() bool {
	s := strings.TrimSpace(l.text)
	at := opStart().FindStringIndex(s)
	return ((at != nil && at[0] == 0) || isVerb(word().FindString(s))) && !strings.ContainsAny(s[len(s)-1:], "?.:")
}

func (l line) hasSiblingIn(rows []line) bool {
	return slices.ContainsFunc(rows, func(r line) bool { return areSiblings(r.name, l.name) })
}

func isSentence(s string) bool {
	return len(twoOrMoreLetters().FindAllString(s, 3)) == 3 || (twoOrMoreLetters().MatchString(s) && strings.HasSuffix(s, "?"))
}

// isHeading reports whether a row without evidence only introduces the rows after it.
func isHeading(l line, rest []line) bool {
	if strings.Trim(l.body+l.remark, " ,;") != "" || l.hasSiblingIn(rest) {
		return false
	}
	return rest[0].hasSiblingIn(rest[1:]) || (strings.HasSuffix(l.name, "s") && len(l.name) > 5)
}

// isProse reports whether a line of a pasted exercise is a title, a question or a remark, and can be skipped. rows
// are the lines that are known to hold a node's data, such as "S1: 1 1 2".
func isProse(l line, rows []line) bool {
	isRow := slices.ContainsFunc(rows, func(r line) bool { return r.number == l.number && r.text == l.text })
	switch {
	case isRow || l.hasBars(): // bars draw an operation, as in |--write x--|
		return false
	case l.isRemark:
		return true
	case l.name == "":
		return isUnnamedProse(l, rows)
	}
	return isNamedProse(l, rows)
}

// liesBetween reports whether l lies between the first and the last of the rows.
func (l line) liesBetween(rows []line) bool {
	return len(rows) > 0 && rows[0].number <= l.number && l.number <= rows[len(rows)-1].number
}

// isUnnamedProse reports whether a line without a label such as "S1:" is a title or a sentence, and not data. rows
// are the lines that are known to hold a node's data.
func isUnnamedProse(l line, rows []line) bool {
	if strings.EqualFold(strings.Trim(l.text, " :"), "followers") { // a heading between Raft logs
		return true
	}

	isBelowFirstRow := len(rows) > 0 && l.number > rows[0].number
	if isBelowFirstRow && l.continuesRow() { // a long row that was wrapped
		return false
	}

	firstWord := word().FindString(l.text)
	rest := strings.TrimPrefix(strings.TrimSpace(l.text), firstWord)
	startsWithNodeName := line{name: firstWord}.hasSiblingIn(rows) // as S3 is a sibling of S1 and S2
	if startsWithNodeName && startsWithDigit().MatchString(rest) { // a row without its colon: "S3 1 1 2"
		return false
	}

	// A title, such as "Figure 7", is above or below the rows and contains a word.
	mayBeRow := l.liesBetween(rows) || startsWithNodeName
	isTitle := !mayBeRow && twoOrMoreLetters().MatchString(l.text)
	return isTitle || isSentence(l.text)
}

// isNamedProse reports whether a line with a label is prose, as in "Task 2: what is chosen?", and not a node's
// data, as in "A1: promised 3". rows are the lines that are known to be data.
func isNamedProse(l line, rows []line) bool {
	afterLabel := l.body

	// A label such as "(a)" may start a question or a log, so only the text after it can decide.
	hasColonLabel := label().MatchString(l.text)
	if !hasColonLabel && bracketLabel().MatchString(l.text) {
		return isSentence(afterLabel)
	}

	// A line such as "S3: ..." below "S1: ..." and "S2: ..." must get an error, and not be skipped.
	if mayBeMistypedRow(l, rows) {
		return false
	}
	return isProseAfterLabel(afterLabel, rows)
}

// isProseAfterLabel reports whether the text after a label such as "Note:" is prose, and not a node's data. rows are
// the lines that are known to be data. The caller has found that the label does not resemble theirs.
func isProseAfterLabel(afterLabel string, rows []line) bool {
	if usesProtocolWords(afterLabel) { // "promised 3" is data, but "who promised 3?" is not
		return strings.HasSuffix(afterLabel, "?")
	}

	isHeading := strings.TrimSpace(afterLabel) == ""
	isPlainSentence := isSentence(afterLabel) && !strings.ContainsAny(afterLabel, "0123456789")
	if isHeading || isPlainSentence {
		return true
	}

	// If the nodes are named in a series, such as S1 and S2, this label is unlikely to be a node, unless numbers
	// follow it, as in "Leader: 1 1 2".
	nodesFormSeries := len(rows) > 1 && rows[0].hasSiblingIn(rows[1:])
	return nodesFormSeries && !startsWithDigit().MatchString(afterLabel)
}

// mayBeMistypedRow reports whether a labelled line that could not be parsed was probably meant as a node's data.
// rows are the lines that could be parsed.
func mayBeMistypedRow(l line, rows []line) bool {
	switch {
	case l.liesBetween(rows):
		return true
	case l.hasSiblingIn(rows): // "S3:" beside "S1:" and "S2:"
		return true
	case len(rows) == 0 && startsWithDigit().MatchString(l.body): // there is no row to compare it with
		return true
	}
	return startsTrace(l.body) // Paxos messages, such as "p1 a1x"
}

// usesProtocolWords reports whether s has a word such as "write", "send" or "promised".
func usesProtocolWords(s string) bool {
	return opStart().MatchString(s) || messageWord().MatchString(s) || paxosWord().MatchString(s)
}

var (
	downList     = compile(`(?i)^\s*(?:down|crashed|failed|dead|offline)\s*[:= ](.*)$`)
	downSentence = compile(`(?i)^\s*(` + namePattern + `(?:(?:\s*,\s*|\s+and\s+)` + namePattern + `)*)\s+(?:(?:is|are|has|have)\s+)?(?:down|crashed|crashes|failed|fails|dead|offline)\.?$`)
	listItem     = compile(`(?i)(?:server|node|acceptor) \w+|[\pL\pN][\pL\pN_'-]*`)
	downWord     = compile(`(?i)\b(?:down|crashed|failed|dead|offline)\b`)
)

// readDown returns the nodes of a line such as "down: S3" or "S1 and S2 are down".
func readDown(l line) (nodes []reference, ok bool) {
	m := downList().FindStringSubmatch(l.text)
	if m == nil {
		m = downSentence().FindStringSubmatch(l.text)
		if m == nil {
			return nil, false
		}
	}
	for _, name := range listItem().FindAllString(m[1], -1) {
		if !strings.EqualFold(name, "and") && !isNone(name) {
			nodes = append(nodes, reference{l, name})
		}
	}
	return nodes, true
}

// cut removes the first match of a pattern from s, and returns its submatches, or nil.
func cut(s *string, pattern *regexp.Regexp) []string {
	m := pattern.FindStringSubmatch(*s)
	if at := pattern.FindStringIndex(*s); at != nil {
		*s = (*s)[:at[0]] + " " + (*s)[at[1]:]
	}
	return m
}
