package cli

import (
	"regexp"
	"slices"
	"strings"
)

// This file reads the positional arguments of a command from its usage line, such as
// "course [LESSON | reset [LESSON]] [--plain]".

// argumentSlot is one position in a command line.
type argumentSlot struct {
	choices []string // literal words, and placeholders in upper case
	repeats bool
}

func isPlaceholder(word string) bool { return word != strings.ToLower(word) }

func (s argumentSlot) accepts(arg string) bool {
	return slices.Contains(s.choices, arg) || slices.ContainsFunc(s.choices, isPlaceholder)
}

var usageToken = regexp.MustCompile(`[\[\]]|[^\s\[\]]+`)

// parseUsage returns each sequence of positional arguments that a usage line allows.
func parseUsage(use string) [][]argumentSlot {
	forms, _ := parseUsageGroup(usageToken.FindAllString(use, -1)[1:])
	return forms
}

// parseUsageGroup parses the tokens up to a closing bracket, and returns those after it. It skips
// flags with their values, and everything after "--".
func parseUsageGroup(tokens []string) (forms [][]argumentSlot, rest []string) {
	current, inFlags := [][]argumentSlot{nil}, false
	for len(tokens) > 0 && tokens[0] != "]" {
		token := tokens[0]
		tokens = tokens[1:]
		switch {
		case token == "[":
			var optional [][]argumentSlot
			optional, tokens = parseUsageGroup(tokens)
			if !inFlags {
				current = append(current, concatForms(current, optional)...)
			}
		case token == "|":
			forms, current, inFlags = append(forms, current...), [][]argumentSlot{nil}, false
		case inFlags || token[0] == '-' || token == "flags":
			inFlags = true
		default:
			choices, repeats := strings.CutSuffix(token, "...")
			current = concatForms(current, [][]argumentSlot{{{strings.Split(choices, "|"), repeats}}})
		}
	}
	return append(forms, current...), tokens[min(1, len(tokens)):]
}

// concatForms returns each of the first forms followed by each non-empty one of the second.
func concatForms(first, second [][]argumentSlot) (all [][]argumentSlot) {
	for _, a := range first {
		for _, b := range second {
			if len(b) > 0 {
				all = append(all, slices.Concat(a, b))
			}
		}
	}
	return all
}

// nextChoices returns the words and placeholders that may follow args according to a usage line.
func nextChoices(use string, args []string) (choices []string) {
	for _, form := range parseUsage(use) {
		for _, arg := range args {
			if len(form) == 0 || !form[0].accepts(arg) {
				form = nil
			} else if !form[0].repeats {
				form = form[1:]
			}
		}
		if len(form) > 0 {
			choices = append(choices, form[0].choices...)
		}
	}
	slices.Sort(choices)
	return slices.Compact(choices)
}
