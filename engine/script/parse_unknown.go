package script

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
)

// This file explains lines that are not entries.

const oneStepPerLine = "a line can have only one step"

// checkSingleEntry returns an error if the line has several entries, separated by semicolons.
func (l *lineParser) checkSingleEntry() error {
	if !strings.Contains(l.text, ";") || l.word == "assume" { // its start lines are separated by semicolons
		return nil
	}
	parts := splitAtSemicolons(l.text)
	if !slices.ContainsFunc(parts[1:], func(part string) bool { return startsWithWord(part, Words()...) }) {
		return nil
	}
	return l.errorf(0, "%s; start a new line at each ';'", oneStepPerLine)
}

// unknownWordError returns the error for a line that does not start with a keyword. col is the
// column of its first word.
func (l *lineParser) unknownWordError(col int) error {
	word, near := abbreviate(l.word), usertext.Closest(abbreviate(l.word), Words())
	if !strings.ContainsAny(l.rest, "(=") { // any text would parse as their expression
		near = slices.DeleteFunc(near, func(keyword string) bool { return keyword == "expect" || keyword == "until" })
	}
	key, _, hasColon := strings.Cut(l.text, ":")
	for _, keyword := range near {
		if _, err := ParseEntry(keyword + " " + l.rest); err == nil {
			return l.errorf(col, "unknown keyword '%s'; expected '%s'?", word, keyword)
		}
	}
	switch _, err := engine.ParseChoice("call " + l.text); {
	case hasColon && slices.Contains(HeadKeys(), strings.ToLower(key)):
		return l.errorf(col, "'%s' is a header key; move the line above '%s'", key, separator)
	case !hasColon && parseAssignments(l.text) != nil:
		return l.errorf(col, "parameters belong in the header; move them after 'params:' above '%s'", separator)
	case err == nil && strings.ContainsAny(word, "0123456789"):
		return l.errorf(col, "'%s' is not a keyword; expected a step such as call NODE OPERATION, or narration that starts with '>'", word)
	case l.followsNarration():
		return l.errorf(col, "unknown keyword '%s'; if the narration continues here, start this line with '>' too", word)
	case l.word == "-" || l.word == "+" || l.word == "=":
		return l.errorf(col, "'%s' starts an answer or its explanation; expected it directly below a question that starts with '?'", word)
	case len(near) == 1 && !strings.HasSuffix(l.text, ".") && len(strings.Fields(l.text)) < 3:
		return l.errorf(col, "unknown keyword '%s'; expected '%s'?", word, near[0])
	case len(strings.Fields(l.text)) > 2 || strings.HasSuffix(l.text, "."):
		return l.errorf(col, "unknown keyword '%s'; narration starts with '>', a comment with '#', "+
			"and a step with a keyword such as deliver, call or crash", word)
	}
	return l.errorf(col, "unknown keyword '%s'; expected one of %s", word, strings.Join(Words(), ", "))
}

func (l *lineParser) followsNarration() bool {
	return l.lineNo > 1 && strings.HasPrefix(strings.TrimSpace(l.p.lines[l.lineNo-2]), ">") && !strings.ContainsAny(l.text, "(=>")
}

// missingSeparatorError returns the error for a file without a separator, at the line where the
// header seems to end.
func (p *parser) missingSeparatorError() error {
	first := slices.IndexFunc(p.lines, func(l string) bool { return strings.TrimSpace(l) != "" && l[0] != '#' })
	top := p.lines[:min(len(p.lines), maxHeaderLines)]
	if first >= 0 && !slices.ContainsFunc(top, startsHeaderKey) {
		return p.errorf(first+1, 0, "the file has no header; add 'synod: %d', a line such as 'protocol: paxos', and '%s' above this line",
			LanguageVersion, separator)
	}
	for i, l := range top {
		switch trimmed := strings.TrimSpace(l); {
		case i <= first || trimmed == "":
		case len(trimmed) > 1 && strings.Trim(trimmed, "-=_*~. ") == "":
			return p.errorf(i+1, 0, "'%s' does not end the header; expected '%s' at the start of the line", abbreviate(trimmed), separator)
		case !startsHeaderKey(l) && l[0] != ' ' && startsWithWord(l, append(Words(), ">", "?", "==")...):
			return p.errorf(i+1, 0, "the header is not terminated; add a line '%s' above this one", separator)
		}
	}
	return p.errorf(len(p.lines), 0, "the header is not terminated; add a line '%s' after it", separator)
}
