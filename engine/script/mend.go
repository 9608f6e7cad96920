package script

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"synod/engine"
	"synod/internal/usertext"
)

// An invalid line often shows what was meant. If exactly one valid line fits, the error suggests
// it, and Mend can apply it.

// Mended is a line that Mend corrected, before and after.
type Mended struct {
	Line    int
	Was, Is string
}

// maxMendRounds limits how often Mend checks a file. Each round corrects the errors reported in it.
const maxMendRounds = 100

// Mend returns src with each invalid line corrected for which there is exactly one suggestion.
// Everything else is unchanged. left holds the errors that the user has to fix.
func Mend(file string, src []byte, protocols Registry) (out []byte, mended []Mended, left error) {
	lines := splitSourceLines(src)
	original, tried := map[int]string{}, map[int]bool{}
	for range maxMendRounds {
		left = Check(file, []byte(strings.Join(lines, "\n")), protocols)
		progress := false
		for e, _ := left.(*Error); e != nil; e = e.Next {
			old, changed := original[e.Line]
			switch {
			case changed: // the correction is wrong too
				lines[e.Line-1] = old
				delete(original, e.Line)
				progress = true
			case e.Fix != "" && !tried[e.Line]:
				old = lines[e.Line-1]
				original[e.Line], tried[e.Line], progress = old, true, true
				lines[e.Line-1] = strings.Replace(old, strings.TrimFunc(old, usertext.Unseen), e.Fix, 1)
			}
		}
		if !progress {
			break
		}
	}
	for _, no := range slices.Sorted(maps.Keys(original)) {
		mended = append(mended, Mended{no, strings.TrimFunc(original[no], usertext.Unseen), strings.TrimFunc(lines[no-1], usertext.Unseen)})
	}
	return []byte(strings.Join(lines, "\n")), mended, left
}

// splitSourceLines returns the lines of a file byte for byte. A file that is not UTF-8 or has
// unusual line endings is decoded first.
func splitSourceLines(src []byte) []string {
	if read, err := usertext.Read(src); err == nil && (!utf8.Valid(src) || strings.Count(read, "\n") != strings.Count(string(src), "\n")) {
		return strings.Split(read, "\n")
	}
	return strings.Split(string(src), "\n")
}

// suggestFixes looks for a correction for each error that will be reported. Up to line headerEnd,
// only a misspelled word is corrected.
func (el *errorList) suggestFixes(sys *engine.System, headerEnd int, line func(no int) string) {
	slices.SortStableFunc(el.errors, comparePositions)
	for _, e := range el.errors[:min(len(el.errors), maxReportedErrors)] {
		l := strings.TrimSpace(line(e.Line))
		switch {
		case l == "" || e.Fix != "" || el.garbled[e.Line]:
		case e.Line <= headerEnd && isParamLine(sys, line(e.Line)) && !strings.Contains(e.Problem, "twice"):
			e.Problem = "'" + abbreviate(l) + "' sets a parameter of the protocol; indent it below a line 'params:'"
		case e.Line <= headerEnd:
			e.suggestHeaderFix(l)
		case sys != nil:
			e.suggestFix(sys, l)
		}
	}
}

// suggestHeaderFix sets e.Fix if the error suggests a word, and one word of the line is a
// misspelling of it.
func (e *Error) suggestHeaderFix(line string) {
	if to := didYouMean.FindStringSubmatch(e.Problem); to != nil && !endsInDigit.MatchString(to[1]) {
		if lines := respellings(line, to[1:]); len(lines) == 1 {
			e.Fix = lines[0]
		}
	}
}

// isParamLine reports whether a header line that is not indented sets a parameter of the protocol.
func isParamLine(sys *engine.System, line string) bool {
	end := strings.IndexAny(line, ":=")
	return sys != nil && end > 0 && !startsHeaderKey(line) &&
		slices.ContainsFunc(sys.Protocol().Params, func(p engine.Param) bool {
			return strings.EqualFold(p.Name, strings.TrimRight(line[:end], " "))
		})
}

// maxSuggestedLines is the most lines that an error offers as alternatives.
const maxSuggestedLines = 3

// suggestFix adds a suggested correction to the error about a line of a script, if rewriting the line can help.
func (e *Error) suggestFix(sys *engine.System, line string) {
	line = strings.TrimSpace(blankListMarker(line)) // "1. crash A1" becomes "crash A1"

	// Set the comment aside. Where it starts depends on the kind of line: "--" is arithmetic in an expression, and
	// a recorded file has only "# " comments. Suggestions assume a hand-written file.
	isExpression := strings.Contains(line, "(") && !startsWithWord(line, Verbs()...)
	code, comment := cutComment(line, isExpression, false)
	commentWithSign := line[len(code):]
	if isHashAttachedToValue(code, commentWithSign) {
		return // in "propose C#", only the author knows whether the # starts a comment
	}

	code = strings.TrimRight(code, "; ")
	hasSeveralSteps := strings.HasPrefix(e.Problem, oneStepPerLine)
	if code == "" || len(code) > maxRewriteLength || hasSeveralSteps {
		return
	}
	if isValidLine(line, sys) {
		return // the line is well formed, and has failed only in the current state
	}
	e.offerCorrections(sys, code, comment)
}

// offerCorrections ends the error message with "; write X or Y", where X and Y are valid lines that resemble the
// invalid code. A single, certain correction is also stored in e.Fix with the line's comment, for Mend to apply.
func (e *Error) offerCorrections(sys *engine.System, code, comment string) {
	typoFixes := respellings(code, knownWords(sys))
	corrections := findCorrections(sys, code, typoFixes)
	if len(corrections) == 0 || len(corrections) > maxSuggestedLines {
		e.explainMistake(sys, code)
		return
	}

	if len(corrections) == 1 {
		only := corrections[0]
		if !only.guess {
			e.Fix = only.line + formatComment(comment)
		}
		if didYouMean.MatchString(e.Problem) && slices.Contains(typoFixes, only.line) {
			return // the message already suggests the right spelling
		}
	}

	var lines []string
	for _, c := range corrections {
		lines = append(lines, c.line)
	}
	e.Problem = withoutAdvice(e.Problem) + "; write " + strings.Join(lines, " or ")
}

// findCorrections returns the valid lines that the author of an invalid line may have meant. It first rewrites the
// line as typed. If that yields only guesses, it also tries typoFixes, which are copies with a word respelled.
func findCorrections(sys *engine.System, line string, typoFixes []string) []candidate {
	isCertain := func(corrections []candidate) bool { return len(corrections) > 0 && !corrections[0].guess }

	fromTyped := validCandidates(sys, []candidate{{line: line}})
	if isCertain(fromTyped) {
		return fromTyped
	}

	var respelled []candidate
	for _, l := range typoFixes {
		respelled = append(respelled, candidate{line: l})
	}
	if fromRespelled := validCandidates(sys, respelled); isCertain(fromRespelled) {
		return fromRespelled
	}
	return fromTyped
}

// explainMistake gives e the first explanation that applies to a line for which there is no suggestion.
func (e *Error) explainMistake(sys *engine.System, line string) {
	explanations := []func(*engine.System, string) bool{
		e.explainTimer, e.explainOutcome, e.explainSeveralSteps, e.explainInvalidCall, e.explainExpression,
	}
	for _, explain := range explanations {
		if explain(sys, line) {
			return
		}
	}
}

// withoutAdvice returns the part of a message that says what is wrong.
func withoutAdvice(problem string) string {
	if at := advicePattern.FindStringIndex(problem); at != nil {
		return problem[:at[0]]
	}
	return problem
}

var advicePattern = regexp.MustCompile(`; (?:expected|write|narration|if the|compare) `)

// explainTimer lists a node's timers if the line fires one without naming it, and reports whether it
// did.
func (e *Error) explainTimer(sys *engine.System, line string) bool {
	for _, l := range append(applyPhrases(line, phrases), line) {
		if words := strings.Fields(l); len(withTimerNames(l, sys)) > 0 {
			names := timerNames(sys, engine.NodeID(sys.ID(words[1])))
			others := strings.Join(names[1:min(len(names), 1+maxNamedTimers)], ", ")
			e.Problem = "no timer is named; write fire " + words[1] + " " + names[0] +
				"; other timers of " + words[1] + " include " + others
			return true
		}
	}
	return false
}

// outcomePhrase matches an outcome written as if it were a step, such as "N1 becomes leader".
var outcomePhrase = regexp.MustCompile(`(?i)^(?:call )?(\S+) (?:becomes|become|is|gets|leads|wins|starts|has)\b`)

// explainOutcome rewrites the message if the line describes an outcome instead of a step, and
// reports whether it did.
func (e *Error) explainOutcome(sys *engine.System, line string) bool {
	m := outcomePhrase.FindStringSubmatch(line)
	if m == nil {
		return false
	}
	role := sys.Role(engine.NodeID(sys.ID(m[1])))
	if role == nil {
		return false
	}
	e.Problem = "this describes a result, not a step; write the steps that lead to it"
	if names := timerNames(sys, engine.NodeID(sys.ID(m[1]))); len(names) > 0 {
		e.Problem += ", such as fire " + m[1] + " " + names[0]
	}
	e.Problem += ", or set the initial state with 'start:' in the header"
	return true
}

// listSeparator splits a list such as "one, two and three".
var listSeparator = regexp.MustCompile(`,\s*(?:and\s+)?|\s+and\s+`)

// explainSeveralSteps rewrites the message if the line lists several steps, and reports whether it
// did.
func (e *Error) explainSeveralSteps(sys *engine.System, line string) bool {
	verb, rest, _ := strings.Cut(line, " ")
	listed := listSeparator.Split(rest, -1)
	if len(listed) == 1 && startsWithWord(verb, "crash", "restart") {
		listed = strings.Fields(rest)
	}
	if len(listed) < 2 || !startsWithWord(verb, "crash", "restart", "deliver", "drop", "dup", "fire", "call") {
		return false
	}
	for i, what := range listed {
		listed[i] = verb + " " + what
		if !isValidLine(listed[i], sys) {
			return false
		}
	}
	e.Problem = oneStepPerLine + "; write " + strings.Join(listed, " and then ")
	return true
}

// explainInvalidCall lists a node's operations if the line calls one that it does not have, and
// reports whether it did.
func (e *Error) explainInvalidCall(sys *engine.System, line string) bool {
	words := strings.Fields(strings.TrimPrefix(line, "call "))
	if len(words) < 2 || (!strings.HasPrefix(line, "call ") && !slices.Contains(sys.Protocol().KindNames(), words[1])) {
		return false
	}
	specs := sys.CallSpecs(engine.NodeID(sys.ID(words[0])))
	if len(specs) != 1 || specs[0].Name == words[1] {
		return false
	}
	e.Problem = withoutAdvice(e.Problem) + "; the only operation of " + words[0] + " is " + specs[0].Name
	for _, a := range specs[0].Args {
		e.Problem += " " + map[bool]string{true: "[" + a.Name + "]", false: a.Name}[a.Optional]
	}
	if specs[0].Help != "" {
		e.Problem += " (" + specs[0].Help + ")"
	}
	return true
}

// Advise returns the error message problem with a suggestion for the invalid line added, as errors
// in files have.
func Advise(problem, line string, sys *engine.System) string {
	e := Error{Problem: problem}
	e.suggestFix(sys, strings.TrimSpace(line))
	if e.Fix != "" && !strings.Contains(e.Problem, e.Fix) {
		return withoutAdvice(e.Problem) + "; write " + e.Fix
	}
	return e.Problem
}

// Meant returns the one valid line that an invalid line could mean, or "" if there is none or
// several.
func Meant(line string, sys *engine.System) string {
	var e Error
	e.suggestFix(sys, strings.TrimSpace(line))
	return e.Fix
}

// Rephrased is like Meant, but corrects no spelling: it applies only synonyms and other ways to phrase a line.
func Rephrased(line string, sys *engine.System) string {
	code, _ := cutComment(strings.TrimSpace(blankListMarker(line)), false, false)
	code = strings.TrimRight(code, "; ")
	if len(code) > maxRewriteLength {
		return ""
	}

	if valid := validCandidates(sys, []candidate{{line: code}}); len(valid) != 1 || valid[0].guess {
		return ""
	}
	return Meant(line, sys)
}

// explainExpression reports the error that remains in an expression once its slips are repaired,
// and whether there were any.
func (e *Error) explainExpression(sys *engine.System, line string) bool {
	word, x, _ := strings.Cut(line, " ")
	repaired := repairExpression(x, sys)
	if (word != "expect" && word != "until") || repaired == x || !strings.Contains(repaired, "(") {
		return false
	}
	if _, err := compileBool(repaired, sys); err != nil {
		e.Problem = "read as " + repaired + ": " + err.(*Error).Problem
	}
	return true
}
