package command

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/prose"
	"synod/internal/usertext"
	"synod/ui/internal/narrate"
)

// This file words refusals. It tests each suggestion by reading it.

const (
	maxSuggestions = 3 // in one refusal
	maxForms       = 2 // of requests, in one refusal
	maxDepth       = 2 // see reader.depth
)

// suggest returns the refusal that offers the accepted lines of the first group that has any. If a line needs a key
// in this entrance, the refusal names the key. ok is false if there is nothing to offer.
func (r reader) suggest(problem string, groups [][]string) (refusal ParsedLine, ok bool) {
	if r.depth == maxDepth {
		return ParsedLine{}, false
	}
	r.depth++

	for _, group := range groups {
		var lines []string
		for _, line := range group {
			switch reading := r.read(line); {
			case (reading.isAdvice || reading.Setting != "") && r.entrance != Requests: // neither changes anything
				return reading, true
			case r.accepts(reading):
				lines = appendNew(lines, line)
			case len(group) == 1: // it is on the way to a line that is accepted
				lines = reading.Suggestions
			}
			if len(lines) == maxSuggestions {
				break
			}
		}
		if len(lines) == 1 {
			return ParsedLine{Problem: problem + "; write " + lines[0], Suggestions: lines, Remedy: lines}, true
		}
		if len(lines) > 1 {
			return ParsedLine{Problem: problem + "; write " + prose.ListWith(lines, "or"), Suggestions: lines}, true
		}
	}
	return ParsedLine{}, false
}

func appendNew(lines []string, line string) []string {
	if slices.Contains(lines, line) {
		return lines
	}
	return append(lines, line)
}

// accepts reports whether the entrance would carry out a reading.
func (r reader) accepts(reading ParsedLine) bool {
	if r.entrance == Requests && !isCall(reading.Line) {
		return false
	}
	return reading.Command != "" || (reading.Line != "" && r.isPossible(reading.Line))
}

// advise returns the refusal of something that the entrance cannot do, which names another way.
func (r reader) advise(a advice) ParsedLine {
	return ParsedLine{Problem: a.in(r.entrance), NamesKey: r.entrance != Plain, isAdvice: true}
}

// describeProblem returns the first part of the refusal of a line. rephrased is its reading, or "".
func (r reader) describeProblem(typed, rephrased string) string {
	word := firstWord(typed)
	switch {
	case rephrased != "" && rephrased != typed:
		return "cannot " + abbreviate(typed)
	case isKeyword(word), findCommand(word) != nil, r.findVerb(word) != word, findNodes(word, r.sys) != nil:
		return "cannot read " + quote(typed)
	}
	return "there is no command " + quote(word)
}

// findMeantOperation returns the operation that a line names, itself or by a synonym, first or after a client. It
// returns nil if there is none.
func (r reader) findMeantOperation(line string) *engine.CallSpec {
	word, rest := cutWord(line)
	if findNodes(word, r.sys) != nil {
		word = firstWord(rest)
	}
	if spec := r.findOperation(word); spec != nil && !r.hasObstacle(spec) {
		return spec
	}

	meanings := map[string]*engine.CallSpec{} // by sample, which many operations share
	for _, spec := range r.listOperations() {
		required, _ := SplitArgs(&spec)
		sample := word + strings.Repeat(" 1", len(required))
		if _, known := meanings[sample]; !known {
			_, meanings[sample] = r.parseCall(r.assignClient(sample, script.Rephrased))
		}
		if meant := meanings[sample]; spec.Name == word || (meant != nil && meant.Name == spec.Name) {
			return &spec
		}
	}
	return nil
}

// refuse returns the refusal of a line that has no reading. It leaves a line with a keyword to the session, whose
// error says where the line goes wrong.
func (r reader) refuse(typed string) ParsedLine {
	word, rest := cutWord(typed)
	if word == "show" {
		if refusal, ok := r.refuseUnknownPicture(rest); ok {
			return refusal
		}
	}
	if breakRequest.MatchString(typed) {
		return ParsedLine{Problem: "to pause at an event, write break kind MESSAGE, break node NODE or break EXPRESSION", isAdvice: true}
	}
	if verb := r.findVerb(word); isKeyword(verb) && findCommand(word) == nil {
		return r.refuseOperands(typed, verb, rest)
	}
	if questionWords.MatchString(word) {
		return r.refuseQuestion()
	}
	if _, err := script.ParseEntry(typed); err == nil || isKeyword(word) {
		return ParsedLine{Line: typed}
	}

	problem := r.describeProblem(typed, "")
	switch near, nodes := r.listNearCommands(word), findNodes(word, r.sys); {
	case len(nodes) == 1 && len(r.sys.CallSpecs(nodes[0])) == 1:
		name := r.sys.Protocol().NodeName(nodes[0])
		return ParsedLine{Problem: problem + "; the only operation of " + name + " is call " +
			name + " " + narrate.Usage(&r.sys.CallSpecs(nodes[0])[0])}
	case findCommand(word) != nil:
		return ParsedLine{Problem: problem + ": " + word + " takes no argument"}
	case word == "seed":
		return ParsedLine{Problem: "a seed needs a new run; start synod with --seed NUMBER"}
	case r.isNearWord(word):
		if form := findNearForm(word, rest); form != "" {
			return ParsedLine{Problem: problem + "; the nearest is " + form}
		}
	case near != nil && nodes == nil && r.depth == 0:
		return r.refuseMisspelt(typed, near)
	}

	return r.refuseWithExamples(problem)
}

// breakRequest matches a line such as "stop at the next promise", which asks for a breakpoint and not for a crash.
var breakRequest = regexp.MustCompile(`(?i)^(?:stop|pause) +(?:when|once|if|at|on|after|before) `)

// refuseWithExamples returns the refusal of a line that is near to no command.
func (r reader) refuseWithExamples(problem string) ParsedLine {
	examples := append([]string{"step"}, r.listRequestForms(1)...)
	return ParsedLine{Problem: problem + "; try " + prose.ListWith(append(examples, "help"), "or")}
}

var questionWords = regexp.MustCompile(`^(?:` + questions + `)$`)

// searchAdvice names the search for scenarios, which understands English.
var searchAdvice = advice{
	screen: "{filter} in Browse searches the scenarios",
	plain:  "synod list WORDS searches the scenarios",
}

// refuseQuestion returns the refusal of a question in English.
func (r reader) refuseQuestion() ParsedLine { return r.refuseWithHelp("questions are not understood") }

// refuseWithHelp returns a refusal that names the commands which answer most questions.
func (r reader) refuseWithHelp(problem string) ParsedLine {
	glossary := advice{screen: "{words} opens the glossary", plain: "synod glossary TERM explains a term"}
	commands := "status describes the cluster, why explains the last step, " + glossary.in(r.entrance)
	return ParsedLine{Problem: problem + "; " + commands + ", and " + searchAdvice.in(r.entrance)}
}

// looksLikeStep reports whether a text is meant as a step, even a wrong one, rather than as English. It must start with
// a step's keyword, perhaps misspelt, and go on with a node, a link or a number.
func (r reader) looksLikeStep(text string) bool {
	word, rest := cutWord(text)
	if rest == "" {
		return slices.Contains(script.Verbs(), word)
	}

	operand := strings.Fields(rest)[0]
	return usertext.Closest(word, script.Verbs()) != nil && (strings.ContainsAny(operand, ">-0123456789") || r.namesNode(operand))
}

// refuseUnknownPicture returns the refusal of "show" with something that is no picture, and reports whether rest is that.
func (r reader) refuseUnknownPicture(rest string) (refusal ParsedLine, ok bool) {
	word, operands := cutWord(rest)
	isOtherForm := rest == "routine" || rest == "compare" || (word == "compare" && strings.Contains(operands, "["))
	if _, err := script.ParseEntry("show " + rest); err == nil || isOtherForm { // the session's error shows that form
		return ParsedLine{}, false
	}

	drawn := r.listPictures()
	if rest == "" {
		return ParsedLine{Problem: "show needs a picture; expected one of " + strings.Join(drawn, ", ")}, true
	}

	problem, words := "there is no picture "+quote(rest), strings.Fields(rest)
	named := slices.IndexFunc(drawn, func(name string) bool {
		return slices.Contains(words, name) || slices.Contains(words, strings.TrimSuffix(name, "s"))
	})
	switch {
	case operands == "":
		problem += "; expected " + usertext.Nearest(abbreviate(word), drawn)
	case named >= 0:
		problem += "; write show " + drawn[named]
	default:
		problem += "; show alone lists the pictures"
	}

	if operands != "" || usertext.Closest(word, drawn) == nil { // it is no misspelling
		problem = strings.TrimSuffix(problem, "?") + "; " + searchAdvice.in(r.entrance)
	}
	return ParsedLine{Problem: problem, isAdvice: named >= 0}, true
}

// refuseNonRequest returns the refusal of a line at the list of requests. A single word may be a value.
func (r reader) refuseNonRequest(typed string) ParsedLine {
	problem := quote(typed) + " is no request"
	if specs := r.listOperations(); len(specs) == 1 && len(strings.Fields(typed)) == 1 {
		if refusal, ok := r.suggest(problem, [][]string{{specs[0].Name + " " + typed}}); ok {
			return refusal
		}
	}
	if forms := r.listRequestForms(maxForms); forms != nil {
		problem += "; the form is " + prose.ListWith(forms, "or")
	}
	return ParsedLine{Problem: problem}
}

// refuseAmbiguous returns the refusal of a line that has a second reading beside its rephrased one, and reports
// whether it has.
func (r reader) refuseAmbiguous(typed, rephrased string) (refusal ParsedLine, ok bool) {
	verb, operands := cutWord(rephrased)
	if first, second, isSplit := strings.Cut(operands, " | "); verb == "partition" && isSplit && !strings.Contains(typed, "|") {
		if r.completePartition(rephrased) != "" { // no third group arises
			return ParsedLine{}, false
		}
		return r.suggestPartition(typed, first, second)
	}

	word, rest := cutWord(typed)
	if _, spec := r.parseCall(rephrased); spec != nil && spec.Name == "get" &&
		word == "read" && r.namesNode(rest) && r.entrance != Requests {
		return r.suggest(rest+" may be a node or a key", [][]string{{"state " + rest, "get " + rest}})
	}
	return ParsedLine{}, false
}

// refuseOperands returns the refusal of a line that starts with a keyword, or with a synonym of one.
func (r reader) refuseOperands(typed, verb, rest string) ParsedLine {
	if groups := strings.Fields(rest); verb == "partition" && len(groups) == 2 && strings.Contains(rest, ",") {
		if refusal, ok := r.suggestPartition(typed, groups[0], groups[1]); ok {
			return refusal
		}
	}

	if steps := r.listSeveralSteps(verb, rest); steps != nil {
		return ParsedLine{Problem: "a line can have only one step; write " + strings.Join(steps, " and then "),
			Suggestions: steps, Remedy: steps, isAdvice: true}
	}

	// "stop" and "start" have many objects, and a node is only one of them.
	word := firstWord(typed)
	mayNameNode := strings.ContainsAny(rest, "0123456789") || len(rest) == 1 || slices.ContainsFunc(strings.Fields(rest), r.namesNode)
	if (word == "stop" || word == "start") && !mayNameNode {
		return r.refuseWithExamples("cannot read " + quote(typed))
	}

	line := strings.TrimSpace(verb + " " + rest)
	if _, err := script.ParseEntry(line); err != nil && forms[verb] != "" {
		problem := "the form is " + forms[verb]
		switch {
		case !strings.Contains(forms[verb], ">"):
		case len(r.world.Flight()) == 0:
			problem = "no message is in flight"
		default:
			problem += ", for a message in flight; network lists them"
		}
		return ParsedLine{Problem: "cannot read " + quote(typed) + ": " + problem}
	}

	// A synonym with several meanings is not executed, and nor does it become a failed expectation.
	switch problem := "cannot read " + quote(typed); {
	case word == verb:
	case verb == "expect":
		return ParsedLine{Problem: script.Advise(problem, typed, r.sys)}
	case r.isPossible(line):
		return ParsedLine{Problem: problem + ": the form is " + cmp.Or(forms[verb], line)}
	}
	return ParsedLine{Line: line}
}

var (
	allHosts      = regexp.MustCompile(`(?i)^(?:everything|everyone|all|(?:all (?:the )?|both |every )(\w+?)s?|(?:the )?(\w+)s)$`)
	listSeparator = regexp.MustCompile(`,? and |, ?| `)
)

// listSeveralSteps returns the steps for a line such as "crash A1 and A2" or "restart all acceptors", or nil unless each
// of them is possible.
func (r reader) listSeveralSteps(verb, rest string) (steps []string) {
	const maxListed = 6
	operands := listSeparator.Split(rest, -1)
	if m := allHosts.FindStringSubmatch(rest); m != nil && (verb == "crash" || verb == "restart") {
		operands = slices.DeleteFunc(r.listHosts(m[1]+m[2]), func(host string) bool { return !r.isPossible(verb + " " + host) })
	} else if len(operands) < 2 || !slices.Contains([]string{"crash", "restart", "deliver", "drop", "dup"}, verb) {
		return nil
	}

	for _, operand := range operands {
		if len(operands) > maxListed || operand == "all" || !r.isPossible(verb+" "+operand) {
			return nil
		}
		steps = appendNew(steps, verb+" "+operand)
	}
	return steps
}

// suggestPartition returns the refusal of a line such as "split A,B C", if that leaves hosts out. They would form a
// third group, which the user may not expect: no client could reach a replica.
func (r reader) suggestPartition(typed, first, second string) (refusal ParsedLine, ok bool) {
	left, right := strings.Fields(strings.ReplaceAll(first, ",", " ")), strings.Fields(strings.ReplaceAll(second, ",", " "))
	first, second = strings.Join(left, " "), strings.Join(right, " ")
	literal := "partition " + first + " | " + second
	if len(left)+len(right) == len(r.sys.Hosts()) || !r.isPossible(literal) {
		return ParsedLine{}, false
	}

	if r.completePartition(literal) != "" {
		return r.suggest("cannot read "+quote(typed), [][]string{{literal}})
	}

	other, effect := "partition "+second, "leaves them with "+first
	switch {
	case len(left)+len(right) == 2:
		other, effect = "cut "+first+" "+second, "cuts only that link"
	case len(left) < len(right): // the smaller side is the one that is cut off
		other, effect = "partition "+first, "leaves them with "+second
	}

	refusal = ParsedLine{Suggestions: []string{literal}, isAdvice: true}
	refusal.Problem = fmt.Sprintf("cannot read %s; write %s, which also cuts off all other hosts", quote(typed), literal)
	if r.isPossible(other) {
		refusal.Suggestions = append(refusal.Suggestions, other)
		refusal.Problem += ", or " + other + ", which " + effect
	}
	return refusal, true
}

// forms has the usage of the keywords of steps, and of the commands that near words lead to.
var forms = map[string]string{
	"deliver": "deliver SENDER>RECEIVER", "drop": "drop SENDER>RECEIVER", "dup": "dup SENDER>RECEIVER", "delay": "delay SENDER>RECEIVER",
	"crash": "crash NODE", "restart": "restart NODE", "fire": "fire NODE TIMER",
	"cut": "cut NODE NODE", "heal": "heal, or heal NODE NODE", "partition": "partition NODES, or partition NODES | NODES",
	"back": "back, back STEPS or back MARK", "goto": "goto STEP", "state": "state, or state NODE", "status": "status, or status NODE",
}

// listNearCommands returns the commands, keywords and operations that a word may be a misspelling of.
func (r reader) listNearCommands(word string) []string {
	if len(word) < 2 {
		return nil
	}

	known := slices.Concat(script.Words(), promptWords(), r.listOperationNames(), []string{"kill"})
	for _, c := range table {
		known = append(known, c.word)
	}
	return usertext.Closest(word, slices.DeleteFunc(known, func(w string) bool { return len(w) <= 2 || slices.Contains(fileWords, w) }))
}

// fileWords are the keywords that only a file may use.
var fileWords = []string{"remove", "keep", "what-if", "you", "scripted"}

// refuseMisspelt returns the refusal of a line whose first word is near to some others.
func (r reader) refuseMisspelt(typed string, near []string) ParsedLine {
	word, rest := cutWord(typed)
	problem := "there is no command " + quote(word)
	lines := prose.FormatEach(near, func(w string) string { return strings.TrimSpace(w + " " + rest) })
	if refusal, ok := r.suggest(problem, [][]string{lines}); ok {
		return refusal
	}

	if spec := r.findOperation(near[0]); spec != nil && !r.hasObstacle(spec) {
		return ParsedLine{Problem: problem + "; the form is " + formatRequest(spec)}
	}
	if form := forms[near[0]]; form != "" {
		return ParsedLine{Problem: problem + "; the form is " + form}
	}
	list := advice{screen: "tab completes a command", plain: "help lists the commands"}
	return ParsedLine{Problem: problem + "; " + list.in(r.entrance)}
}

func quote(text string) string { return "'" + abbreviate(text) + "'" }

// abbreviate returns as much of the user's text as a refusal repeats.
func abbreviate(text string) string {
	const maxQuoted = 40 // characters
	runes := []rune(text)
	return string(runes[:min(maxQuoted, len(runes))])
}
