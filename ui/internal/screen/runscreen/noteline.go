package runscreen

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"synod/engine/script"
)

// This file has the syntax of the note prompt. Its one line holds a note, a question, or both:
//
//	Only A1 has voted. ? Is pear chosen? | Yes | +No = One vote is no majority.
//
// The question follows "? ", a bar precedes each answer, "+" marks the right one, and "=" adds an explanation.

// paragraphSign separates the paragraphs of a note.
const paragraphSign = " ¶ "

// questionStart matches the sign before a question. After a note it needs answers, so that "vraiment ? Oui" is text.
var questionStart = regexp.MustCompile(`^\?|\s(\?)\s[^|]*\|`)

// parseNoteLine returns the note in a line of the prompt, and its question in the scenario language. Either may be "".
func parseNoteLine(line string) (note, question string, err error) {
	note = line
	if at := questionStart.FindStringSubmatchIndex(line); at != nil {
		start := max(0, at[2])
		note = strings.TrimSpace(line[:start])
		question, err = parseQuestion(line[start+1:])
	}
	return strings.ReplaceAll(note, paragraphSign, "\n"), question, err
}

// parseQuestion translates "Is pear chosen? | Yes | +No" into the scenario language.
func parseQuestion(line string) (string, error) {
	parts := strings.Split(line, "|")
	q := script.Entry{Kind: script.Ask, Text: strings.TrimSpace(parts[0])}
	for _, part := range parts[1:] {
		part, isRight := strings.CutPrefix(strings.TrimSpace(part), "+")
		text, because, _ := strings.Cut(part, " = ")
		q.Answers = append(q.Answers, script.Answer{Text: strings.TrimSpace(text), Right: isRight, Because: strings.TrimSpace(because)})
	}

	switch {
	case q.Text == "" || len(q.Answers) < 2 || slices.ContainsFunc(q.Answers, func(a script.Answer) bool { return a.Text == "" }):
		return "", errors.New("a question needs a text and two answers, as in: ? Is it chosen? | Yes | +No")
	case !slices.ContainsFunc(q.Answers, func(a script.Answer) bool { return a.Right }):
		return "", errors.New("no answer is marked as right; put + before it, as in: | +No")
	}
	return q.String(), nil
}

// formatNoteLine is the inverse of parseNoteLine. It leaves out a question that the line cannot hold, such as one
// with claims, and then returns false.
func formatNoteLine(note, question string) (line string, isComplete bool) {
	line = strings.ReplaceAll(note, "\n", paragraphSign)
	if question == "" {
		return line, true
	}
	q, err := script.ParseEntry(question)
	if err != nil { // there are several
		return line, false
	}

	parts := []string{strings.TrimSpace(line + " ? " + q.Text)}
	for _, a := range q.Answers {
		part := a.Text
		if a.Right {
			part = "+" + part
		}
		if a.Because != "" {
			part += " = " + a.Because
		}
		parts = append(parts, part)
	}

	whole := strings.Join(parts, " | ")
	if sameNote, sameQuestion, _ := parseNoteLine(whole); sameNote != note || sameQuestion != question {
		return line, false
	}
	return whole, true
}
