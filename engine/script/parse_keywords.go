package script

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/usertext"
)

// lineParser parses a line that starts with a keyword. rest is what follows the keyword, and col is
// its column.
type lineParser struct {
	p      *parser
	e      *Entry
	lineNo int // 1-based line number
	text   string
	word   string
	rest   string
	col    int
}

func (l *lineParser) errorf(col int, format string, args ...any) error {
	return l.p.errorf(l.lineNo, col, format, args...)
}

// cutLineComments stores the trailing comments of a line in e, and returns the code before them. A
// hand-written line may end with a semicolon, which is dropped.
func (p *parser) cutLineComments(e *Entry, lineNumber int, line string) (string, error) {
	line = e.timing.cutSchedulerComment(line)
	isExpression := startsWithWord(line, "expect", "until")
	isRecording := p.s.Head.Encoding > 0 // only a recorded file has an encoding version

	code, comment := cutComment(line, isExpression, isRecording)
	commentWithSign := line[len(code):]
	if isHashAttachedToValue(code, commentWithSign) {
		return "", p.errorf(lineNumber, utf8.RuneCountInString(code)+1,
			"a value cannot contain '#'; if it starts a comment, put a space before it")
	}
	e.Comment = comment
	if isRecording && comment != "" && startsWithWord(code, Verbs()...) {
		code, e.Comment = p.rejoinSuffix(code, comment)
	}

	if !isRecording && strings.HasSuffix(code, ";") {
		code = strings.TrimRight(code, "; \t")
	}
	return code, nil
}

// These match a comment that ends in a step's fingerprint or in its time, and perhaps a second comment.
var (
	fingerprintAfterRemark = regexp.MustCompile(`^(.*?)\s*(#[0-9a-f]{16}(?:\s[^#]*?)?)(\s+# .*)?$`)
	timeAfterRemark        = regexp.MustCompile(`^(.*?)\s*(\+[\d.]+s(?: seed=\d+ latency=[\d.]+s)?(?: draws=\S+)?|draws=\S+)(\s+# .*)?$`)
)

// rejoinSuffix returns a recorded step and its comment. If the user has written that comment before the fingerprint or
// the time, these go back to the step.
func (p *parser) rejoinSuffix(step, comment string) (wholeStep, remark string) {
	afterMessage := step[strings.LastIndexByte(step, ')')+1:]
	var m []string
	switch {
	case !strings.Contains(afterMessage, "#"):
		m = fingerprintAfterRemark.FindStringSubmatch(comment)
	case !strings.Contains(afterMessage, " +") && (p.isLastStepTimed() || strings.Contains(comment, "=")):
		m = timeAfterRemark.FindStringSubmatch(comment) // otherwise a remark such as "took +2s" is only that
	}

	if m == nil {
		return step, comment
	}
	return step + " " + m[2], strings.TrimSpace(m[1] + m[3])
}

// isLastStepTimed reports whether the latest step that has been parsed is in simulated time.
func (p *parser) isLastStepTimed() bool {
	for i := len(p.s.Entries) - 1; i >= 0; i-- {
		if e := &p.s.Entries[i]; e.Kind == Choose {
			return e.timing.hasTimeOffset
		}
	}
	return false
}

// parseKeywordLine parses a line, which should start with a keyword or a verb, into e.
func (p *parser) parseKeywordLine(e *Entry, lineNumber int, line string) error {
	code, err := p.cutLineComments(e, lineNumber, line)
	if err != nil {
		return err
	}

	l := p.newLineParser(e, lineNumber, code)
	if err := l.checkSingleEntry(); err != nil {
		return err
	}

	switch l.word {
	case "expect":
		return l.parseExpression(Expect)
	case "until":
		return l.parseExpression(Until)
	case "mark":
		return l.parseMark()
	case "back":
		return l.parseBack()
	case "undo":
		return l.parseUndo()
	case "remove":
		e.Hides = Removed
		return l.parseBack()
	case "keep":
		return l.parseBareKeyword(Keep)
	case "what-if":
		return l.parseBareKeyword(WhatIf)
	case authorWords[You], authorWords[Scripted]:
		return l.errorf(l.col, "unexpected '%s'; expected a step after '%s', such as crash A1, or narration that starts with '>'",
			abbreviate(l.rest), l.word)
	case "unlock":
		return l.parseUnlock()
	case "try":
		return l.parseTry()
	case "show":
		return l.parseShow()
	case "highlight":
		return l.parseHighlight()
	case "hide":
		return l.parseHide()
	case "answer":
		return l.parseAnswer()
	}

	// Any other line must be a step, such as "crash A1". Errors need the indentation to point at the right column.
	unindented := l.text
	indent := len(code) - len(unindented)
	if !slices.Contains(Verbs(), l.word) {
		wordColumn := indent + 1 // columns count from 1
		return l.unknownWordError(wordColumn)
	}
	return l.parseChoice(indent)
}

// newLineParser splits a line without comments into its first word and the rest, ready to be parsed into e.
// Keywords may be typed in any case, and are converted to lower case.
func (p *parser) newLineParser(e *Entry, lineNo int, line string) lineParser {
	unindented := strings.TrimLeft(line, " \t")
	word, rest, _ := strings.Cut(strings.ReplaceAll(unindented, "\t", " "), " ")
	rest = strings.TrimLeft(rest, " ")

	if lower := strings.ToLower(word); lower != word && slices.Contains(Words(), lower) {
		unindented = lower + unindented[len(word):]
		word = lower
	}

	restColumn := utf8.RuneCountInString(line) - utf8.RuneCountInString(rest) + 1
	return lineParser{p: p, e: e, lineNo: lineNo, text: unindented, word: word, rest: rest, col: restColumn}
}

func (l *lineParser) parseChoice(indent int) error {
	l.e.Kind = Choose
	text, err := l.cutFingerprint(indent)
	if err != nil {
		return err
	}
	if pattern, all, err := ParseAll(text); all {
		l.e.Kind, l.e.Choice = All, pattern.ByID(l.p.s.Head.Config.Names)
		return l.wrapSyntaxError(indent, err)
	}
	c, err := engine.ParseChoice(text)
	if err != nil {
		return l.wrapSyntaxError(indent, err)
	}
	l.e.Choice = c.ByID(l.p.s.Head.Config.Names)
	return nil
}

// wrapSyntaxError positions a syntax error of the engine in the line. It returns nil for nil.
func (l *lineParser) wrapSyntaxError(indent int, err error) error {
	if err == nil {
		return nil
	}
	s := err.(*usertext.SyntaxError)
	return l.errorf(indent+s.Col, "%s; expected %s", abbreviateProblem(s.Problem), s.Expected)
}

// cutFingerprint returns the line without the suffix that a recording adds to a step, such as
// "#0123456789abcdef +0.35s". It stores that fingerprint and timing in l.e. indent is the width of the line's
// indentation, for the columns of errors.
func (l *lineParser) cutFingerprint(indent int) (string, error) {
	afterMessage := l.text[strings.LastIndexByte(l.text, ')')+1:] // a message's text, in parentheses, may contain a #
	_, suffix, found := strings.Cut(afterMessage, "#")
	if !found {
		return l.text, nil
	}
	step := l.text[:len(l.text)-len(suffix)-len("#")]

	digits, _, _ := strings.Cut(suffix, " +")
	digits, _, _ = strings.Cut(digits, " "+drawsKey)
	digits = strings.TrimRight(digits, " ")
	fingerprint, ok := parseFingerprint(digits)
	if !ok {
		column := indent + len(step) + 1
		return "", l.errorf(column, "invalid fingerprint '%s'; expected 16 lower-case hex digits, or a space after # to start a comment",
			abbreviate("#"+suffix))
	}
	l.e.Print = fingerprint
	l.e.Printed = true

	timing := strings.TrimSpace(suffix[len(digits):])
	if timing != "" && !l.e.timing.parse(timing) {
		column := indent + len(l.text) - len(timing) + 1
		expected := "the time since the previous step, such as +0.35s or +0.35s seed=7 latency=1s"
		if _, draws, found := strings.Cut(timing, drawsKey); found && !validDraws.MatchString(draws) {
			timing, expected = drawsKey+draws, drawsExample
		}
		return "", l.errorf(column, "unexpected '%s'; expected %s", abbreviate(timing), expected)
	}
	return strings.TrimRight(step, " \t"), nil
}

// parseFingerprint parses a state's fingerprint, which must be exactly 16 lower-case hex digits.
func parseFingerprint(digits string) (fingerprint uint64, ok bool) {
	fingerprint, err := strconv.ParseUint(digits, 16, 64)
	return fingerprint, err == nil && len(digits) == 16 && strings.ToLower(digits) == digits
}

func (l *lineParser) parseExpression(kind EntryKind) error {
	l.e.Kind, l.e.Text, l.e.col = kind, l.rest, l.col
	switch {
	case l.rest == "":
		return l.errorf(l.col, "unexpected end of the line; expected an expression, such as %s chosen() == \"pear\"", l.word)
	case len(l.rest) > maxExpression:
		return l.errorf(l.col, "the expression has %d bytes; expected at most %d", len(l.rest), maxExpression)
	}
	return nil
}

func (l *lineParser) parseMark() error {
	l.e.Kind, l.e.Text = Mark, l.rest
	if !timeline.IsMark(l.rest) {
		return l.errorf(l.col, "'%s' is not a valid name for a mark; expected %s", abbreviate(l.rest), timeline.MarkSyntax)
	}
	return nil
}

// maxAnswerNumber is far above the number of answers that a question can have.
const maxAnswerNumber = 99

func (l *lineParser) parseAnswer() error {
	n, err := strconv.Atoi(l.rest)
	l.e.Kind, l.e.N = Answered, n
	if err != nil || n < 1 || n > maxAnswerNumber {
		return l.errorf(l.col, "'%s' is not the number of an answer; expected a line such as answer 2", abbreviate(l.rest))
	}
	return nil
}

const maxSteps = 10_000_000

func (l *lineParser) parseBack() error {
	l.e.Kind = Back
	if n, err := strconv.Atoi(l.rest); err == nil {
		l.e.N = n
		if n < 1 || n > maxSteps {
			return l.errorf(l.col, "unexpected '%s'; expected a number of steps from 1 to %d", abbreviate(l.rest), maxSteps)
		}
		return nil
	}
	l.e.Text = l.rest
	if _, _, ok := parsePointID(l.rest); !ok && !timeline.IsMark(l.rest) {
		return l.errorf(l.col, "unexpected '%s'; expected a number of steps, the name of a mark, or a point such as a11",
			abbreviate(l.rest))
	}
	return nil
}

// parseTry parses a prompt for the user to run the model checker or to crash a host.
func (l *lineParser) parseTry() error {
	l.e.Kind, l.e.Text = Try, collapseSpaces(l.rest)
	how, rule, _ := strings.Cut(l.e.Text, " ")
	switch {
	case how == "check" && rule == "", (how == "on" || how == "off") && usertext.IsWord(rule):
		return nil
	case how == "crash":
		l.text, l.e.Text, l.e.ByUser = l.rest, "", true
		return l.parseChoice(l.col - 1)
	}
	return l.errorf(l.col, "unexpected '%s'; expected try check, try off RULE, try on RULE or try crash HOST", abbreviate(l.rest))
}

// Rule returns the rule that a Try entry switches, and whether it switches it on. The rule is ""
// for "try check".
func (e *Entry) Rule() (rule string, on bool) {
	how, rule, _ := strings.Cut(e.Text, " ")
	return rule, how == "on"
}

// faultWords lists the arguments of unlock, in the order of the budgets in applyUnlock.
var faultWords = []string{"crash", "drop", "dup", "cut", "tick"}

func (l *lineParser) parseUnlock() error {
	l.e.Kind = Unlock
	fault, count, _ := strings.Cut(l.rest, " ")
	l.e.Text, l.e.N = fault, engine.Any
	if !slices.Contains(faultWords, fault) {
		return l.errorf(l.col, "unknown fault '%s'; expected %s", abbreviate(fault), usertext.Nearest(abbreviate(fault), faultWords))
	}
	count = strings.TrimSpace(count)
	if count == "" || count == "any" {
		return nil
	}
	n, err := strconv.Atoi(count)
	if err != nil || n < 1 || n > maxBound {
		return l.errorf(l.col+len(l.rest)-len(count), "unexpected '%s'; expected a number from 1 to %d, or any",
			abbreviate(count), maxBound)
	}
	l.e.N = n
	return nil
}
