package script

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
)

// wildcard matches any name or word in a pattern, which is an engine.Choice whose empty fields match anything.
const wildcard = "*"

// ParseBan parses a pattern such as 'crash A1', 'fire * election' or 'deliver A1>*', optionally
// followed by 'while' and an expression. It does not compile the expression, so Holds is nil. The
// error is a *usertext.SyntaxError.
func ParseBan(line string) (engine.Ban, error) {
	pattern, while, conditional := strings.Cut(line, " while ")
	while = strings.TrimSpace(while)
	if conditional && while == "" {
		return engine.Ban{}, &usertext.SyntaxError{Col: len(line) + 1, Problem: "nothing after 'while'",
			Expected: `an expression, such as up("A1")`}
	}
	c, err := parsePattern(pattern)
	return engine.Ban{Choice: c, While: while}, err
}

// ParseAll parses a line such as 'deliver all', 'deliver all prepare' or 'drop all P1>*' into a
// pattern for [engine.World.All]. It returns ok == false if the line is not of that form. The error is a
// *usertext.SyntaxError.
func ParseAll(line string) (pattern engine.Choice, ok bool, err error) {
	line = usertext.FromScreen(line)
	if !strings.Contains(line, "all") { // avoids splitting every step of a long recording
		return pattern, false, nil
	}

	words := strings.Fields(line)
	if len(words) < 2 || words[1] != "all" || !slices.Contains([]string{"deliver", "drop", "dup"}, words[0]) {
		return pattern, false, nil
	}
	if _, err := engine.ParseChoice(line); err == nil {
		return pattern, false, nil // a node may be named "all"
	}
	if len(words) < 3 || !strings.Contains(words[2], ">") {
		words[1] = wildcard + ">" + wildcard
	} else {
		words = append(words[:1], words[2:]...)
	}
	pattern, err = parsePattern(strings.Join(words, " "))
	if syntaxErr, ok := err.(*usertext.SyntaxError); ok {
		err = &usertext.SyntaxError{Col: len(words[0]) + 2, Problem: syntaxErr.Problem,
			Expected: "a message kind or a link, such as deliver all prepare or deliver all P1>*"}
	}
	return pattern, true, err
}

// These placeholders replace wildcards so that engine.ParseChoice can parse a pattern.
const placeholderName, placeholderTicks = "any-name", "+1"

// patternDefaults holds, by verb, the operands that complete an abbreviated pattern.
var patternDefaults = map[string][]string{
	"deliver": {"*>*"}, "drop": {"*>*"}, "dup": {"*>*"}, "crash": {"*"}, "restart": {"*"},
	"fire": {"*", "*"}, "cut": {"*", "*"}, "call": {"*", "*"}, "clock": {"*", placeholderTicks},
}

func parsePattern(line string) (engine.Choice, error) {
	words := strings.Fields(line)
	if len(words) == 0 {
		return engine.Choice{}, &usertext.SyntaxError{Col: 1, Problem: "nothing",
			Expected: "a step to exclude, such as 'crash A1' or 'fire * election'"}
	}
	rest := patternDefaults[words[0]]
	hasArrow := words[0] == "cut" && len(words) > 1 && strings.Contains(words[1], ">")
	for given := len(words) - 1; given < len(rest) && !hasArrow; given++ {
		words = append(words, rest[given])
	}
	for i := range words {
		if i > 0 && (words[i] == wildcard || strings.Contains(words[i], ">")) {
			words[i] = strings.ReplaceAll(words[i], wildcard, placeholderName)
		}
	}
	c, err := engine.ParseChoice(strings.Join(words, " "))
	if err != nil {
		return c, err
	}
	if c.Deviation != "" || c.Verb == engine.PartitionHosts || c.Verb == engine.Wait || (c.Verb == engine.HealLink && c.From != "") {
		return c, &usertext.SyntaxError{Col: 1, Problem: "'" + c.Line() + "' is not a step that the model checker takes",
			Expected: "one of deliver drop dup crash restart fire cut heal clock call"}
	}
	for _, id := range []*engine.NodeID{&c.From, &c.To} {
		if *id == placeholderName {
			*id = ""
		}
	}
	for _, word := range []*string{&c.Kind, &c.Key, &c.Text} {
		if *word == placeholderName {
			*word = ""
		}
	}
	c.N = 0
	return c, nil
}
