package algorithm

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
)

// file is a parsed algorithm.txt.
type file struct {
	lines     []*line
	labels    []label
	omissions []omission
	outside   []string // the other rules that have no line
	exempt    []string // the parameters that do not change the text
}

// omission is an extension of the protocol that has no lines.
type omission struct {
	name  string
	when  condition // under which it is in use; nil if only its rules show that
	rules []string
}

// line is a heading or a line of pseudocode, with its wordings for all settings.
type line struct {
	position  int // in the file, from 1
	isHeading bool
	text      string
	when      condition
	switches  []string
	changes   []change
	triggers  []trigger
	reasons   []reason
	claims    []claim
}

// change replaces a phrase of a line under some settings.
type change struct {
	when     condition
	rule     string // the switch that makes this change, if the line owns it
	old, new string
	hint     string // describes the change in place of new; may be empty
}

// trigger marks a line when one of its events happens.
type trigger struct {
	when   condition
	mark   mark
	events []event
	value  string // a template
}

// event is a rule that a node applies, a message that it sends or receives, or both.
type event struct {
	rule, kind string
	isSent     bool
}

// matchesKind reports whether the event is about a kind of message.
func (e event) matchesKind(kind string) bool {
	if prefix, ok := strings.CutSuffix(e.kind, "*"); ok {
		return strings.HasPrefix(kind, prefix)
	}
	return kind == e.kind
}

// reason says why a line is there. The last one that applies is shown.
type reason struct {
	when condition
	text string
}

// claim is what a phrase of a line asserts about a step. Only tests evaluate it.
type claim struct {
	phrase, expression string
	isTest             bool // it is false if the line fails or is skipped
}

// label is a word of the listing that stands for a kind of message, a field or a role.
type label struct{ word, of, id string }

// condition is a list of words about the configuration that must all hold.
type condition []string

func (c condition) holds(cfg engine.Config) bool {
	isTrue := func(word string) bool {
		name, value, isSetting := strings.Cut(word, "=")
		if !isSetting {
			return cfg.On(word[1:]) == (word[0] == '+')
		}
		name, isNegated := strings.CutSuffix(name, "!")
		return (cfg.Word(name) == value) != isNegated
	}
	isFalse := func(alternatives string) bool { return !slices.ContainsFunc(strings.Split(alternatives, "|"), isTrue) }
	return !slices.ContainsFunc(c, isFalse)
}

var marksByKeyword = map[string]mark{"runs": ran, "waits": waiting, "fails": failed, "skips": skipped, "notes": noted, "covers": unmarked}

// parse reads the text of an algorithm.txt.
func parse(text string) (*file, error) {
	f := &file{}
	for i, row := range strings.Split(text, "\n") {
		if strings.TrimSpace(row) == "" || row[0] == '#' {
			continue
		}
		if err := f.addRow(i+1, row); err != nil {
			return nil, fmt.Errorf("algorithm.txt:%d: %w", i+1, err)
		}
	}
	return f, nil
}

func (f *file) addRow(position int, row string) error {
	if heading, ok := strings.CutPrefix(row, "== "); ok {
		f.lines = append(f.lines, &line{position: position, isHeading: true, text: heading})
		return nil
	}

	head, text, hasColon := strings.Cut(row, ":")
	words := strings.Fields(head)
	if !hasColon || len(words) == 0 {
		return errors.New("expected a keyword and a colon")
	}

	last := len(f.lines) - 1
	switch keyword := words[0]; {
	case keyword == "outside":
		f.outside = append(f.outside, strings.Fields(text)...)
	case keyword == "omits":
		name, when, err := cutCondition(words[1:])
		f.omissions = append(f.omissions, omission{strings.Join(name, " "), when, strings.Fields(text)})
		return err
	case keyword == "exempt":
		if trimText(text) == "" {
			return errors.New("expected the reason why the parameters do not change the text")
		}
		f.exempt = append(f.exempt, words[1:]...)
	case keyword == "label":
		target := strings.Fields(text)
		if len(words) != 2 || len(target) != 2 {
			return errors.New("expected a word and what it names, such as label Accept: kind accept")
		}
		f.labels = append(f.labels, label{words[1], target[0], target[1]})
	case last < 0:
		return errors.New("expected a heading, such as == acceptor")
	case keyword == "line":
		_, when, err := cutCondition(words)
		f.lines = append(f.lines, &line{position: position, text: trimText(text), when: when})
		return err
	case f.lines[last].isHeading:
		return errors.New("expected a line after the heading")
	default:
		return f.lines[last].addRow(words, text)
	}
	return nil
}

// addRow adds a row that follows the line. words are those before the row's colon.
func (l *line) addRow(words []string, text string) error {
	keyword := words[0]
	if keyword == "means" || keyword == "tests" {
		l.claims = append(l.claims, claim{strings.Join(words[1:], " "), trimText(text), keyword == "tests"})
		return nil
	}
	if keyword == "hint" {
		if len(l.changes) == 0 {
			return errors.New("expected a switch before its hint")
		}
		l.changes[len(l.changes)-1].hint = trimText(text)
		return nil
	}

	args, when, err := cutCondition(words)
	if err != nil {
		return err
	}
	old, replacement, _ := strings.Cut(text, "=>")
	mark, isTrigger := marksByKeyword[keyword]

	switch {
	case isTrigger:
		l.triggers = append(l.triggers, trigger{when, mark, parseEvents(args[1:]), trimText(text)})
	case keyword == "off" && len(args) == 2:
		l.switches = append(l.switches, args[1])
		l.changes = append(l.changes, change{when: condition{"-" + args[1]}, rule: args[1], old: trimText(old), new: trimText(replacement)})
	case keyword == "if":
		l.changes = append(l.changes, change{when: when, old: trimText(old), new: trimText(replacement)})
	case keyword == "why":
		l.reasons = append(l.reasons, reason{when, trimText(text)})
	default:
		return fmt.Errorf("unknown keyword or wrong arguments in '%s'", strings.Join(words, " "))
	}
	return nil
}

// cutCondition splits words at "if".
func cutCondition(words []string) (before []string, when condition, err error) {
	i := slices.Index(words, "if")
	if i < 0 {
		return words, nil, nil
	}

	for word := range strings.SplitSeq(strings.Join(words[i+1:], "|"), "|") {
		isSwitch := strings.HasPrefix(word, "+") || strings.HasPrefix(word, "-")
		if !isSwitch && !strings.Contains(word, "=") {
			return nil, nil, fmt.Errorf("'%s' is not a condition; expected +RULE, -RULE or NAME=VALUE", word)
		}
	}
	return words[:i], words[i+1:], nil
}

func parseEvents(words []string) (events []event) {
	for _, word := range words {
		rule, kind, isSent := strings.Cut(word, ">")
		if !isSent {
			rule, kind, _ = strings.Cut(word, "<")
		}
		events = append(events, event{rule, kind, isSent})
	}
	return events
}

// trimText removes the spaces around a text, except those after a leading "|".
func trimText(text string) string { return strings.TrimPrefix(strings.TrimSpace(text), "|") }
