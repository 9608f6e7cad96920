package notation

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"synod/internal/usertext"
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

	isEvidence bool // set by findRows
	hasStatus  bool // set by withStatus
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
	asideSign = compile(`^\s*(?:#|//|%)|(?:^|\s)(?:#+|//+|%+|<-+)(?: |$)`)
	separator = compile("^[-=+|_:,;~^ ]*$")
	codeFence = compile("^\\s*```\\w*\\s*$")
	bars      = compile(`[|\[][-=]+ *\pL|[\pL\pN)] *[-=]+[|\]]|^ *\|(?i:[rw])[^|]*\|`)

	label            = compile(`^\s*(` + namePattern + `)\s*((?:[(\[][^)\]]*[)\]]|,[^:]*|(?i:(?:for|in|at|of) term \d+))?)\s*[:=](.*)$`)
	bracketLabel     = compile(`^\s*\(?(\pL)\)\s*((?:\([^)]*\)\s*:)?):?(.*)$`)
	bareLabel        = compile(`^\s*(\pL{1,8} ?\d|(?i:leader)|\p{Lu})()(?:(?:\s*[,;]|\s)(.*))?$`)
	innerLabel       = compile(`(?:^|[\s,;/])(?:(\pL+\d+)\s*(?:\([^():]*\))?\s*[:=]|(\pL+)\s*:)`)
	titleWord        = compile(`(?i)^(?:title|problem|question|exercise|example|figure|fig\.?|table|task|quiz|exam|homework|lecture|part|case|scenario|note|hint|answer|solution|order|source|history|state|logs?|raft|paxos|assumptions?|date|page|year|course|week|chapter|section|points|marks|init|initial|initially)(?: .*|\d*)$|^(?:server|acceptor|node|client|process|name)s?$`)
	adjacentCells    = compile(`\d\s*\|\s*\d`)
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

// splitLines decodes the input, and returns its lines without comments, rules and blank lines. The title is
// the first comment.
func splitLines(src []byte) (lines []line, title string, _ error) {
	if len(src) > MaxSize {
		return nil, "", &Error{Problem: fmt.Sprintf("the input is larger than %d KiB; expected a problem of a few lines", MaxSize>>10)}
	}
	decoded, err := usertext.Read(src)
	if err != nil {
		return nil, "", err
	}
	var whole []line
	for i, raw := range strings.Split(decoded, "\n") {
		if len(raw) > maxLineSize || len(whole) == maxLines {
			return nil, "", &Error{
				Line:    i + 1,
				Problem: fmt.Sprintf("the input is too long here; expected at most %d lines of %d bytes", maxLines, maxLineSize),
			}
		}
		l := line{number: i + 1, raw: raw}
		l.text, l.aside = cutAside(normalize(raw))
		if col, what := usertext.Stray(l.text + " " + l.aside); col > 0 {
			return nil, "", &Error{Line: i + 1, Col: col, Problem: "the line contains " + what + "; remove it"}
		}
		if separator().MatchString(l.text) && !l.isComment() { // an arrow that follows nothing
			l.text, l.aside = l.aside, ""
		}
		if title == "" && l.text == "" && word().MatchString(l.aside) {
			title = strings.Join(strings.Fields(strings.Trim(raw, "#/%-= \t")), " ")
		}
		if !separator().MatchString(l.text) && !codeFence().MatchString(raw) {
			whole = append(whole, l)
		}
	}
	if whole, err = applyHeaders(whole); err != nil {
		return nil, "", err
	}
	for _, l := range whole {
		rows := splitRows(l)
		rows[len(rows)-1].aside = l.aside
		lines = append(lines, rows...)
	}
	labelBareRows(lines)
	return labelFollowers(lines), title, nil
}

// normalize converts typographic signs and tabs, and blanks list markers.
func normalize(raw string) string {
	var b strings.Builder
	column := 0
	for _, r := range strings.ReplaceAll(usertext.Plain(symbols.Replace(raw)), `"`, " ") {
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

// cutAside splits a line at the first comment sign or arrow that is outside brackets.
func cutAside(s string) (before, aside string) {
	for _, at := range asideSign().FindAllStringIndex(s, -1) {
		if !isInBrackets(s, at[0]) {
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
	var starts []int
	for _, m := range matches {
		if name, first := nameOf(m), nameOf(matches[0]); areSiblings(name, first) && (len(name) == 1 || name[0] == first[0]) {
			starts = append(starts, max(m[2], m[4]))
		}
	}
	if len(starts) < 2 || l.kind != "" || word().MatchString(l.text[:starts[0]]) {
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
	cells := strings.Split(strings.TrimPrefix(strings.TrimSpace(s), "|"), "|")
	if len(cells) > 1 && !bars().MatchString(s) && !label().MatchString(s) {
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
		isSibling := func(n string) bool { return n != m[1] && areSiblings(n, m[1]) }
		if m != nil && (strings.EqualFold(m[1], "leader") || slices.ContainsFunc(names, isSibling)) {
			if !isSentence(m[3]) || startsTrace(m[3]) || opStart().MatchString(m[3]) ||
				paxosWord().MatchString(m[3]) || messageWord().MatchString(m[3]) {
				lines[i].name, lines[i].body = m[1], m[3]
			}
		}
	}
}

var (
	followersRow = compile(`(?i)^\s*followers\b:?([\s\d]*)$`)
	numbersRow   = compile(`^[\s\d]+$`)
)

// labelFollowers names the rows below the leader's if the word "followers" is beside them, as in the Raft paper's
// figures. It removes a line that has only that word.
func labelFollowers(lines []line) []line {
	leader := slices.IndexFunc(lines, func(l line) bool { return strings.EqualFold(l.name, "leader") })
	if leader < 0 || !slices.ContainsFunc(lines, func(l line) bool { return followersRow().MatchString(l.text) }) {
		return lines
	}

	labelled, count := slices.Clone(lines[:leader+1]), 0
	for _, l := range lines[leader+1:] {
		body := followersRow().ReplaceAllString(l.text, "$1")
		if body == "" && l.isComment() {
			continue
		}
		if numbersRow().MatchString(body) {
			count++
			l.name, l.body = fmt.Sprint("F", count), body
		}
		labelled = append(labelled, l)
	}
	return labelled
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
	roleName  = compile(`(?i)^(?:(?:new|old)[_-]?)?(?:(?:leader|follower|candidate|server|node|acceptor|replica|primary|backup|client|reader|writer)(?:[ _-]?\w)?|(?-i:[LFC])\d*)$`)
	fieldName = compile(`(?i)index|applied|^commit|^voted|term$|timeout|quorum|majority|replicas|replication|^[nvq]_?[rw]$|^(?:length|count|total|votes?|entries|chosen|values?|ballots?|rounds?|proposals?|proposers?|learners?|failures|faults)$`)
)

// checkNames returns for each row an error if it is named like a field, or unlike the series of the others.
func checkNames(rows []line) []error {
	var series []line
	for _, l := range rows {
		siblings := slices.DeleteFunc(slices.Clone(rows), func(other line) bool { return !areSiblings(l.name, other.name) })
		if len(siblings) > len(series) && (len(siblings) > 1 || len(l.name) > 1) {
			series = siblings
		}
	}

	errs := make([]error, len(rows))
	for i, l := range rows {
		switch {
		case fieldName().MatchString(l.name):
			errs[i] = l.errorf("'%s' is not the name of a node", l.name)
		case series == nil || l.name == "" || l.hasSiblingIn(series) || roleName().MatchString(l.name):
		case len(series) > 1 || (!number().MatchString(l.name) && !roleName().MatchString(series[0].name)):
			errs[i] = l.errorf("'%s' is not named like %s; if it is a node, name it as the others", l.name, series[0].name)
		}
	}
	return errs
}

func (l line) hasBars() bool { return bars().MatchString(l.body) }

func (l line) hasSiblingIn(rows []line) bool {
	return slices.ContainsFunc(rows, func(r line) bool { return areSiblings(r.name, l.name) })
}

func isSentence(s string) bool {
	return len(twoOrMoreLetters().FindAllString(s, 3)) == 3 || (twoOrMoreLetters().MatchString(s) && strings.HasSuffix(s, "?"))
}

var (
	downList     = compile(`(?i)^\s*(?:down|crashed|failed|dead|offline)\s*[:= ](.*)$`)
	downSentence = compile(`(?i)^\s*(` + namePattern + `(?:(?:\s*,\s*|\s+and\s+)` + namePattern +
		`)*)\s+(?:(?:is|are|has|have)\s+)?(?:down|crashed|crashes|failed|fails|dead|offline)\.?$`)
	listItem = compile(`(?i)(?:server|node|acceptor) \w+|[\pL\pN][\pL\pN_'-]*`)
	downWord = compile(`(?i)\b(?:down|crashed|failed|dead|offline)\b`)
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
