package script

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"synod/internal/usertext"
)

// MaxFileSize is the size limit of a file, in bytes.
const MaxFileSize = 64 << 20

// Size limits of the parts of a file, in bytes.
const (
	maxHeader     = 64 << 10
	maxLine       = 4 << 10
	maxExpression = 1 << 10
)

// Limits on the answers of a question and the expectations of a file.
const (
	maxAnswers      = 9
	maxExpectations = 10_000
)

// maxHeaderLines is how many lines are searched for the start of a header.
const maxHeaderLines = 1000

const separator = "---"

// Parse parses a .synod file; file is its name for error messages. It checks the syntax only;
// Script.World and Check also validate it against its protocol. The error is an *Error, with
// further errors chained by Next.
func Parse(file string, src []byte) (*Script, error) {
	p := newParser(file)
	p.parseFile(src)
	if err := p.errorList.sortedChain(p.s); err != nil {
		return nil, err
	}
	return p.s, nil
}

// parseFile parses as much of a file as it can. It returns the number of the line that ends the
// header, or 0.
func (p *parser) parseFile(src []byte) (headerEnd int) {
	if len(src) > MaxFileSize {
		p.add(p.errorf(0, 0, "the file is too large; expected at most %d MB", MaxFileSize>>20))
		return 0
	}
	if !p.decodeLines(src, unwrapFile) {
		return 0
	}
	end := p.findHeaderEnd()
	if end < 0 && firstNonBlank(p.lines) == "" {
		p.add(p.errorf(0, 0, "the file is empty; expected a header that starts with synod: %d", LanguageVersion))
		return 0
	}
	if end < 0 {
		p.add(p.missingSeparatorError())
		return 0
	}
	p.cleanLines(0, end, func(l string) string { return strings.TrimRight(l, " \t") })
	p.parseHeader(end)
	p.cleanLines(end+1, len(p.lines), normalizeBodyLine)
	p.parseEntries(end + 1)
	attachDelays(p.s.Entries)
	return end + 1
}

// unwrapFile is usertext.Unwrap, but keeps only the start of a large text that cannot have a valid header,
// so that it is rejected quickly.
func unwrapFile(all string) string {
	if start := 2 * maxHeader; len(all) > start && !strings.Contains(strings.ToLower(all[:start]), "protocol") {
		all = strings.ToValidUTF8(all[:start], "")
	}
	return usertext.Unwrap(all)
}

// ParseEntry parses a single entry, as typed at a prompt. The error is an *Error without file and
// line.
func ParseEntry(line string) (Entry, error) {
	p := newParser("")
	if p.decodeLines([]byte(line), func(s string) string { return s }) {
		p.cleanLines(0, len(p.lines), normalizeBodyLine)
		p.parseEntries(0)
		attachDelays(p.s.Entries)
	}
	err := p.errorList.sortedChain(p.s)
	switch {
	case err != nil:
		return Entry{}, &Error{Col: err.Col, Problem: err.Problem}
	case len(p.s.Entries) > 1:
		return Entry{}, p.errorf(0, 0, "there are several lines; expected one")
	case len(p.s.Entries) == 0:
		return Entry{Kind: Blank}, nil
	}
	e := p.s.Entries[0]
	e.Line = 0
	return e, nil
}

type parser struct {
	errorList
	s     *Script
	lines []string
}

func newParser(file string) *parser { return &parser{s: &Script{File: file}} }

func (p *parser) errorf(line, col int, format string, args ...any) error {
	return &Error{File: p.s.File, Line: line, Col: col, Problem: fmt.Sprintf(format, args...)}
}

// decodeLines decodes src into p.lines and reports whether it is text.
func (p *parser) decodeLines(src []byte, unwrap func(string) string) bool {
	all, err := usertext.Read(src)
	if err != nil {
		e := err.(*usertext.Error)
		p.add(p.errorf(e.Line, e.Col, "%s", e.Problem))
		return false
	}
	p.lines = strings.Split(unwrap(all), "\n")
	return true
}

// findHeaderEnd returns the index of the separator that ends the header, or -1. It blanks a
// separator that opens the header, as in front matter or below the author's name.
func (p *parser) findHeaderEnd() int {
	opened := false
	for i, l := range p.lines {
		switch {
		case !isSeparator(l):
			opened = opened || i > maxHeaderLines || startsHeaderKey(l)
		case !opened && startsHeaderKey(firstNonBlank(p.lines[i+1:])):
			p.lines[i] = ""
		default:
			return i
		}
	}
	return -1
}

func firstNonBlank(lines []string) string {
	for _, l := range lines {
		if strings.TrimSpace(l) != "" {
			return l
		}
	}
	return ""
}

// cleanLines applies normalize to a range of lines, and rejects those that are too long or contain
// control characters.
func (p *parser) cleanLines(from, to int, normalize func(string) string) {
	for i := from; i < to; i++ {
		l := normalize(p.lines[i])
		if len(l) > maxLine {
			p.addGarbled(p.errorf(i+1, 0, "the line has %d bytes; expected at most %d", len(l), maxLine))
			l = strings.ToValidUTF8(l[:maxLine], "")
		}
		if col, what := usertext.Stray(l); col > 0 {
			p.addGarbled(p.errorf(i+1, col, "%s; delete it", what))
		}
		p.lines[i] = l
	}
}

func (p *parser) parseEntries(from int) {
	expectations := 0
	p.s.Entries = make([]Entry, 0, len(p.lines)-from) // a recording can have very many
	for i := from; i < len(p.lines) && !p.isFull(); {
		if heard, ok := strings.CutPrefix(p.lines[i], transcriptPrefix); ok {
			p.s.Head.Config.Heard = append(p.s.Head.Config.Heard, heard)
			i++
			continue
		}
		e, used, err := p.parseEntryAt(i)
		if err == nil {
			err = p.checkPrintedLength(&e, p.lines[i:i+used])
		}
		i += used
		if err != nil {
			p.add(err)
			continue
		}
		if e.Kind == Expect || e.Kind == Until {
			expectations++
			if expectations == maxExpectations+1 {
				p.add(p.errorf(e.Line, 0, "the file has too many expect and until lines; expected at most %d", maxExpectations))
			}
		}
		if e.Kind == Blank && (len(p.s.Entries) == 0 || p.lastEntry().Kind == Blank) {
			continue
		}
		p.s.Entries = append(p.s.Entries, e)
	}
	if n := len(p.s.Entries); n > 0 && p.lastEntry().Kind == Blank {
		p.s.Entries = p.s.Entries[:n-1]
	}
}

// checkPrintedLength rejects an entry whose canonical form would have an overlong line. That form
// is less than twice as long as the source.
func (p *parser) checkPrintedLength(e *Entry, lines []string) error {
	long := func(limit int) func(string) bool {
		return func(l string) bool { return len(l) > limit }
	}
	if !slices.ContainsFunc(lines, long(maxLine/2)) {
		return nil
	}
	if slices.ContainsFunc(strings.Split(e.String(), "\n"), long(maxLine)) {
		return p.errorf(e.Line, 0, "the line would be too long in canonical form; expected at most %d bytes", maxLine)
	}
	return nil
}

func (p *parser) lastEntry() *Entry { return &p.s.Entries[len(p.s.Entries)-1] }

// parseEntryAt parses the entry that starts at line index i. It returns the number of lines used,
// even with an error.
func (p *parser) parseEntryAt(i int) (Entry, int, error) {
	p.lines[i] = blankListMarker(p.lines[i])
	l := strings.TrimLeft(p.lines[i], " \t")
	e := Entry{Line: i + 1}
	switch {
	case l == "":
		e.Kind = Blank
	case l[0] == '#':
		e.Kind, e.Text = Comment, commentText(l[1:])
	case strings.ContainsRune("/-;", rune(l[0])) && wholeLineComment.MatchString(l):
		e.Kind, e.Text = Comment, commentText(wholeLineComment.FindStringSubmatch(l)[1])
	case l[0] == '@':
		e.Kind, e.Text = Evidence, collapseSpaces(l[1:])
		if how, _, _ := strings.Cut(e.Text, " "); !slices.Contains(evidenceWords, how) {
			return e, 1, p.errorf(i+1, 0, "unexpected '@ %s'; expected @ assumed, or @ observed with an optional time and note",
				abbreviate(e.Text))
		}
	case l[0] == '>':
		return p.parseProse(e, Narrate, i, ">")
	case l[0] == '!':
		return p.parseProse(e, Note, i, "!")
	case l[0] == '?':
		return p.parseQuestion(e, i)
	case isClaim(l):
		return e, 1, p.errorf(i+1, 0, "a line that starts with ':' is a claim; expected it directly below narration or an answer")
	case strings.HasPrefix(l, "=="):
		e.Kind, e.Text = Chapter, collapseSpaces(l[2:])
		if e.Text == "" {
			return e, 1, p.errorf(i+1, 0, "the chapter has no title; expected == title")
		}
	case strings.HasPrefix(l, restSign):
		return e, 1, p.errorf(i+1, 0, "a line that starts with '%s' is a step of a what-if; expected it directly below the line what-if",
			restSign)
	default:
		if err := p.parseLine(&e, i+1, p.lines[i]); err != nil || e.Kind != WhatIf {
			return e, 1, err
		}
		used, err := p.parseRest(&e, i+1)
		return e, 1 + used, err
	}
	return e, 1, nil
}

// listMarker matches a bullet, a check box or a number before a step.
var listMarker = regexp.MustCompile(`^\s*(?:[-*+](?: \[[ xX]?\])?|\[[ xX]?\]|(?i:step )?\d{1,6}[.):]|[a-z]\))\s+`)

// blankListMarker replaces a list marker before a keyword with spaces, which preserves columns.
func blankListMarker(l string) string {
	if startsWithWord(l, Verbs()...) { // the usual case, which is cheaper to test than the pattern
		return l
	}

	sign := listMarker.FindString(l)
	word, _, _ := strings.Cut(l[len(sign):], " ")
	if sign == "" || !slices.Contains(Words(), strings.ToLower(word)) {
		return l
	}
	return strings.Repeat(" ", len(sign)) + l[len(sign):]
}

// evidenceWords lists the words that can follow "@".
var evidenceWords = []string{"observed", "assumed"}

func collapseSpaces(s string) string { return strings.Join(strings.Fields(s), " ") }

// paragraphBuilder joins lines into paragraphs. An empty line ends a paragraph.
type paragraphBuilder struct {
	done    []string
	current []string // the lines of the unfinished paragraph
}

func (b *paragraphBuilder) add(line string) {
	if line != "" {
		b.current = append(b.current, line)
		return
	}
	if len(b.current) > 0 {
		b.done = append(b.done, strings.Join(b.current, " "))
	}
	b.current = nil
}

// count returns the number of paragraphs, including an unfinished one.
func (b *paragraphBuilder) count() int { return len(b.done) + min(1, len(b.current)) }

// parseProse parses the consecutive lines from index i that start with sign. A line with only the
// sign separates paragraphs. Narration may have claims between its lines.
func (p *parser) parseProse(e Entry, kind EntryKind, i int, sign string) (_ Entry, used int, err error) {
	var paras paragraphBuilder
	for ; i+used < len(p.lines); used++ {
		l := p.lines[i+used]
		if sign == ">" && used > 0 && isClaim(l) {
			c, bad := p.parseClaim(i + used)
			if err = cmp.Or(err, bad); bad == nil {
				c.Below = max(0, paras.count()-1)
				e.Claims, e.claimLines = append(e.Claims, c), append(e.claimLines, i+used+1)
			}
			continue
		}
		text, ok := strings.CutPrefix(strings.TrimLeft(l, " \t"), sign)
		if !ok || (sign == "=" && !isExplanation(l)) {
			break
		}
		paras.add(collapseSpaces(text))
	}
	paras.add("")
	e.Kind, e.Text = kind, strings.Join(paras.done, "\n")
	if e.Text == "" {
		err = cmp.Or(err, p.errorf(i+1, 0, "'%s' has no text; expected %s text", sign, sign))
	}
	return e, used, err
}

// parseQuestion parses a question with its answers, their claims and their explanations.
func (p *parser) parseQuestion(e Entry, i int) (Entry, int, error) {
	e, used, err := p.parseProse(e, Ask, i, "?")
	right := 0
	for ; i+used < len(p.lines); used++ {
		l := strings.TrimLeft(p.lines[i+used], " \t")
		if l == "" || (l[0] != '-' && l[0] != '+') {
			break
		}
		a := Answer{Text: collapseSpaces(l[1:]), Right: l[0] == '+'}
		if a.Text == "" && err == nil {
			err = p.errorf(i+used+1, 0, "the answer has no text; expected - wrong answer or + right answer")
		}
		if a.Right {
			right++
		}
		e.claimLines = append(e.claimLines, i+used+2)
		if at := i + used + 1; at < len(p.lines) && isClaim(p.lines[at]) {
			claim, bad := p.parseClaim(at)
			a.Claim, err = claim, cmp.Or(err, bad)
			used++
		}
		if at := i + used + 1; at < len(p.lines) && isExplanation(p.lines[at]) {
			reason, more, bad := p.parseProse(Entry{}, Narrate, at, "=")
			a.Because, err = reason.Text, cmp.Or(err, bad)
			used += more
		}
		e.Answers = append(e.Answers, a)
	}
	if last := len(e.Answers) - 1; last >= 0 && !slices.ContainsFunc(e.Answers[:last], func(a Answer) bool { return a.Because != "" }) {
		e.Because, e.Answers[last].Because = e.Answers[last].Because, "" // a single explanation at the end applies to all answers
	}
	switch {
	case err != nil:
	case len(e.Answers) < 2 || right == 0:
		err = p.errorf(i+1, 0, "the question needs at least two answers, one of them right (it has %d, %d right); "+
			"add lines such as '- wrong answer' and '+ right answer' below it", len(e.Answers), right)
	case len(e.Answers) > maxAnswers:
		err = p.errorf(i+1, 0, "the question has %d answers; expected at most %d", len(e.Answers), maxAnswers)
	}
	return e, used, err
}

func isExplanation(line string) bool {
	l := strings.TrimLeft(line, " \t")
	return strings.HasPrefix(l, "=") && !strings.HasPrefix(l, "==")
}

// entryWords lists the keywords that start an entry and are not verbs of the engine.
var entryWords = []string{
	"expect", "until", "mark", "back", "unlock", "try", "show", "answer", "highlight", "hide",
	"delay", "release", "queue", "undo", "remove", "keep", "what-if", "you", "scripted",
}

// Words returns all keywords that can start a line.
func Words() []string { return slices.Concat(Verbs(), entryWords) }

// normalizeBodyLine replaces the typographic characters in a line of the body with ASCII. In prose
// it replaces only the leading sign, so the text keeps its quotes and dashes.
func normalizeBodyLine(l string) string {
	l = strings.TrimRight(l, " \t")
	if len(l) == 0 || (l[0] < utf8.RuneSelf && !strings.ContainsRune(proseSigns, rune(l[0])) && usertext.IsPlain(l)) {
		return l // the fast path, for most lines of a recording
	}
	trimmed := strings.TrimLeftFunc(l, usertext.Unseen)
	if trimmed == "" {
		return ""
	}
	first, n := utf8.DecodeRuneInString(trimmed)
	sign := usertext.Plain(trimmed[:n])
	if strings.ContainsRune("•‣◦·", first) {
		sign = "-" // Word turns the - before an answer into a bullet
	}
	if !strings.Contains(proseSigns, sign) {
		if plain := strings.TrimRight(usertext.Plain(l), " \t"); !sourcedClaim.MatchString(plain) {
			return plain
		}
	}
	return l[:len(l)-len(trimmed)] + sign + trimmed[n:]
}

// sourcedClaim matches the start of a claim that cites a source in prose.
var sourcedClaim = regexp.MustCompile(`^\s*:\s*(true|false)\s+by\s`)

// proseSigns holds the characters that start a line of prose.
const proseSigns = ">!?=#@+-"

// isSeparator reports whether a line ends the header: three or more hyphens, or the dashes that a
// word processor turns them into.
func isSeparator(l string) bool {
	if len(l) < len(separator) || (l[0] != '-' && l[0] < utf8.RuneSelf) {
		return false
	}
	l = strings.TrimRightFunc(l, usertext.Unseen)
	return (len(l) >= len(separator) || !usertext.IsPlain(l)) && strings.Trim(usertext.Plain(l), "-") == ""
}
