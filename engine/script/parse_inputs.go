package script

import (
	"errors"
	"regexp"
	"slices"
	"strings"
)

// This file parses the lines that describe an experiment: who has acted, what is delayed or queued, what was undone,
// and what the script still had to do.

var authorWords = []string{You: "you", Scripted: "scripted"}

// maxRest is the most steps that a what-if may list.
const maxRest = 2000

// cutFirstWord returns the first word of a line in lower case, and the line with spaces in its place.
func cutFirstWord(line string) (word, rest string) {
	start := len(line) - len(strings.TrimLeft(line, " \t"))
	length := strings.IndexAny(line[start:], " \t")
	if length < 0 {
		length = len(line) - start
	}
	return strings.ToLower(line[start : start+length]), strings.Repeat(" ", start+length) + line[start+length:]
}

// cutAuthor stores the author that a line begins with, if a step or an input follows. The result keeps its columns.
func (e *Entry) cutAuthor(line string) string {
	if !startsWithWord(line, authorWords[You], authorWords[Scripted]) {
		return line
	}

	word, rest := cutFirstWord(line)
	if !startsWithWord(rest, Verbs()...) && !startsWithWord(rest, "delay", "release", "queue") {
		return line
	}
	e.Author = Author(slices.Index(authorWords, word))
	return rest
}

// delayedWord matches what follows "drop" if the line drops a delayed message. A node may be called delayed too.
var delayedWord = regexp.MustCompile(`^\s+(?i:delayed)\s+[^\s>▸→-]`)

// spellAsStep returns a line that begins with "delay", "release", "drop delayed" or "queue" as the step that it is
// about, and the kind of its entry. Any other line is returned unchanged, with the kind Choose.
func (e *Entry) spellAsStep(line string) (step string, kind EntryKind) {
	if !startsWithWord(line, "delay", "release", "drop", "queue") {
		return line, Choose
	}

	word, rest := cutFirstWord(line)
	verb := "deliver"
	switch word {
	case "delay":
		kind = Delay
	case "release":
		e.EndsDelay = true
	case "queue":
		verb, kind = "call", Queue
	case "drop":
		if !delayedWord.MatchString(rest) {
			return line, Choose
		}
		_, rest = cutFirstWord(rest)
		verb, e.EndsDelay = "drop", true
	}
	return verb + " " + strings.TrimLeft(rest, " \t"), kind
}

// parseLine parses a line that should start with a keyword, a verb or an author into e.
func (p *parser) parseLine(e *Entry, lineNumber int, line string) error {
	line = e.cutAuthor(line)
	step, kind := e.spellAsStep(line)
	if kind == Choose && !e.EndsDelay {
		return p.parseKeywordLine(e, lineNumber, line)
	}

	err := p.parseInputLine(e, lineNumber, step, kind)
	if problem := (*Error)(nil); errors.As(err, &problem) && problem.Col > 0 {
		problem.Col = max(1, problem.Col+len(line)-len(step))
	}
	return err
}

// inputDraws matches the suffix of an input that sets Timing.Keyed before any step does, and a comment after it.
var inputDraws = regexp.MustCompile(`\s+(draws=[^\s()]*)(\s+#.*)?$`)

// parseInputLine parses the result of spellAsStep into e.
func (p *parser) parseInputLine(e *Entry, lineNumber int, step string, kind EntryKind) error {
	if m := inputDraws.FindStringSubmatch(step); m != nil && kind != Choose {
		if !e.timing.parse(m[1]) {
			return p.errorf(lineNumber, 0, "unexpected '%s'; expected %s", abbreviate(m[1]), drawsExample)
		}
		step = strings.TrimSuffix(step, m[0]) + m[2]
	}

	if err := p.parseKeywordLine(e, lineNumber, step); err != nil {
		return err
	}
	switch {
	case e.Kind != Choose:
		return p.errorf(lineNumber, 0, "unexpected 'all'; expected one message, such as P1>A2 accept")
	case kind != Choose && (e.Printed || e.timing.hasSchedulerComment || e.Choice.Deviation != ""):
		return p.errorf(lineNumber, 0, "this line is not a step; expected it to end after the message or the request")
	}
	e.Kind = kind
	return nil
}

// parseUndo parses a jump that takes steps back, or the cancellation of an input.
func (l *lineParser) parseUndo() error {
	l.e.Hides = Undone
	switch strings.ToLower(l.rest) {
	case "delay":
		l.e.Kind = Delay
	case "queue":
		l.e.Kind = Queue
	default:
		return l.parseBack()
	}
	return nil
}

// parseBareKeyword parses a line that consists of its keyword.
func (l *lineParser) parseBareKeyword(kind EntryKind) error {
	l.e.Kind = kind
	if l.rest != "" {
		return l.errorf(l.col, "unexpected '%s'; expected nothing after %s, or narration that starts with '>'", abbreviate(l.rest), l.word)
	}
	return nil
}

// restSign starts each line of the steps below "what-if".
const restSign = "|"

// parseRest parses the steps of the what-if e, from line index i on. It returns the number of lines used.
func (p *parser) parseRest(e *Entry, i int) (used int, err error) {
	steps := 0
	for ; i+used < len(p.lines) && strings.HasPrefix(strings.TrimLeft(p.lines[i+used], " \t"), restSign); used++ {
		if err != nil {
			continue
		}

		step := Entry{Line: i + used + 1}
		err = p.parseLine(&step, step.Line, strings.Replace(p.lines[i+used], restSign, " ", 1))
		if step.Kind == Choose {
			steps++
		}
		isStepOrDelay := (step.Kind == Choose || step.Kind == Delay) && step.Hides == 0 && !step.ByUser
		switch {
		case err != nil:
		case !isStepOrDelay || step.Author != 0:
			err = p.errorf(step.Line, 0, "a what-if lists only what its script does; expected a single step or a delay after '%s'",
				restSign)
		case steps > maxRest:
			err = p.errorf(step.Line, 0, "the what-if has too many steps; expected at most %d", maxRest)
		}
		e.Rest = append(e.Rest, step)
	}

	attachDelays(e.Rest)
	return used, err
}
