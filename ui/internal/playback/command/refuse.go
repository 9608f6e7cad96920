package command

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/prose"
)

// This file words refusals. It tests each suggestion by reading it.

const (
	maxSuggestions = 3 // in one refusal
	maxDepth       = 2 // see reader.depth
)

// suggest returns the refusal that offers the accepted lines of the first group that has any. If a line needs a key
// in this entrance, the refusal names the key. ok is false if there is nothing to offer.
func (r reader) suggest(problem string, groups [][]string) (refusal Reading, ok bool) {
	if r.depth == maxDepth {
		return Reading{}, false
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
		if len(lines) > 0 {
			return Reading{Problem: problem + "; write " + prose.ListWith(lines, "or"), Suggestions: lines}, true
		}
	}
	return Reading{}, false
}

func appendNew(lines []string, line string) []string {
	if slices.Contains(lines, line) {
		return lines
	}
	return append(lines, line)
}

// accepts reports whether the entrance would carry out a reading.
func (r reader) accepts(reading Reading) bool {
	if r.entrance == Requests && !isCall(reading.Line) {
		return false
	}
	return reading.Word != "" || (reading.Line != "" && r.isPossible(reading.Line))
}

// advise returns the refusal of something that the entrance cannot do, which names another way.
func (r reader) advise(a advice) Reading {
	return Reading{Problem: a.in(r.entrance), NamesKey: !r.entrance.isPlain(), isAdvice: true}
}

// describeProblem returns the first part of the refusal of a line. rephrased is its reading, or "".
func (r reader) describeProblem(typed, rephrased string) string {
	word := firstWord(typed)
	if spec := r.findMeantOperation(typed); spec != nil {
		return "the form is " + formatRequest(spec)
	}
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

	for _, spec := range r.listOperations() {
		required, _ := SplitArgs(&spec)
		sample := word + strings.Repeat(" 1", len(required))
		if _, meant := r.parseCall(r.assignClient(sample, script.Rephrased)); spec.Name == word || (meant != nil && meant.Name == spec.Name) {
			return &spec
		}
	}
	return nil
}

// refuse returns the refusal of a line that has no reading. It leaves a line with a keyword to the session, whose
// error says where the line goes wrong.
func (r reader) refuse(typed string) Reading {
	word, rest := cutWord(typed)
	if spec := r.findMeantOperation(typed); spec != nil {
		return r.refuseArguments(typed, spec)
	}

	if verb := r.findVerb(word); isKeyword(verb) && findCommand(word) == nil {
		return r.refuseOperands(typed, verb, rest)
	}
	if _, err := script.ParseEntry(typed); err == nil || isKeyword(word) {
		return Reading{Line: typed}
	}

	problem := r.describeProblem(typed, "")
	switch near := r.listNearCommands(word); {
	case questionWords.MatchString(word):
		return r.refuseQuestion()
	case r.isNearWord(word):
	case near != nil && findNodes(word, r.sys) == nil:
		return r.refuseMisspelt(typed, near)
	case r.entrance != Requests && script.Advise(problem, typed, r.sys) != problem:
		return Reading{Problem: script.Advise(problem, typed, r.sys)}
	}

	examples := []string{"step"}
	if specs := r.listOperations(); specs != nil {
		examples = append(examples, formatRequest(&specs[0]))
	}
	return Reading{Problem: problem + "; try " + prose.ListWith(append(examples, "help"), "or")}
}

var questionWords = regexp.MustCompile(`^(?:` + questions + `)$`)

// refuseQuestion returns the refusal of a question in English, which names the commands that answer most of them.
func (r reader) refuseQuestion() Reading {
	glossary := advice{screen: "{words} opens the glossary", plain: "synod glossary TERM explains a term"}
	return Reading{
		Problem:     "questions are not understood; status describes the cluster, why explains the last step, and " + glossary.in(r.entrance),
		Suggestions: []string{"status", "why"},
	}
}

// refuseNonRequest returns the refusal of a line at the list of requests. A single word may be a value.
func (r reader) refuseNonRequest(typed string) Reading {
	problem := quote(typed) + " is no request"
	if specs := r.listOperations(); len(specs) == 1 && len(strings.Fields(typed)) == 1 {
		if refusal, ok := r.suggest(problem, [][]string{{specs[0].Name + " " + typed}}); ok {
			return refusal
		}
	}
	return Reading{Problem: problem + "; the form is " + r.listRequestForms()}
}

// refuseArguments returns the refusal of a request whose arguments do not fit its operation.
func (r reader) refuseArguments(typed string, spec *engine.CallSpec) Reading {
	problem := "the form is " + formatRequest(spec)
	if required, _ := SplitArgs(spec); len(required) > 0 {
		problem += ", with one word of letters or digits for each argument"
	}

	words := strings.Fields(typed)
	head := 1
	if findNodes(words[0], r.sys) != nil {
		head = 2
	}

	// In "read from B", the last words name a server, and are no key.
	if last := words[len(words)-1]; spec.Via != nil && len(words) > head+1 && words[len(words)-2] != "via" && findNodes(last, r.sys) != nil {
		return Reading{Problem: "the form is " + formatRequest(spec) + " via " + last}
	}
	if joined, _ := joinLastArgument(words[head:], spec); joined != nil {
		if refusal, ok := r.suggest(problem, [][]string{{strings.Join(slices.Concat(words[:head], joined), " ")}}); ok {
			return refusal
		}
	}
	return Reading{Problem: problem}
}

// refuseOperands returns the refusal of a line that starts with a keyword, or with a synonym of one.
func (r reader) refuseOperands(typed, verb, rest string) Reading {
	if groups := strings.Fields(rest); verb == "partition" && len(groups) == 2 && strings.Contains(rest, ",") {
		if refusal, ok := r.suggestPartition(typed, groups[0], groups[1]); ok {
			return refusal
		}
	}

	line := strings.TrimSpace(verb + " " + rest)
	if _, err := script.ParseEntry(line); err != nil && stepForms[verb] != "" && script.Advise("", line, r.sys) == "" {
		problem := "the form is " + stepForms[verb]
		if strings.Contains(stepForms[verb], ">") && len(r.world.Flight()) == 0 {
			problem = "no message is in flight"
		}
		return Reading{Problem: "cannot read " + quote(typed) + ": " + problem}
	}

	// A synonym with several meanings is not executed, and nor does it become a failed expectation.
	if firstWord(typed) != verb {
		problem := "cannot read " + quote(typed)
		if advised := script.Advise(problem, typed, r.sys); advised != problem || verb == "expect" || r.isPossible(line) {
			return Reading{Problem: advised}
		}
	}
	return Reading{Line: line}
}

// suggestPartition returns the refusal of a line such as "split A,B C", if that leaves hosts out. They would form a
// third group, which the user may not expect: no client could reach a replica.
func (r reader) suggestPartition(typed, first, second string) (refusal Reading, ok bool) {
	first, second = strings.ReplaceAll(first, ",", " "), strings.ReplaceAll(second, ",", " ")
	lines := []string{"partition " + first + " | " + second, "partition " + second}
	listsAll := len(strings.Fields(first+" "+second)) == len(r.sys.Hosts())
	if listsAll || !r.isPossible(lines[0]) || !r.isPossible(lines[1]) {
		return Reading{}, false
	}

	const format = "cannot read %s; write %s, which also cuts off all other hosts, or %s, which leaves them with %s"
	return Reading{Problem: fmt.Sprintf(format, quote(typed), lines[0], lines[1], first), Suggestions: lines}, true
}

// stepForms has the usage of the keywords of steps.
var stepForms = map[string]string{
	"deliver": "deliver SENDER>RECEIVER", "drop": "drop SENDER>RECEIVER", "dup": "dup SENDER>RECEIVER", "delay": "delay SENDER>RECEIVER",
	"crash": "crash NODE", "restart": "restart NODE", "fire": "fire NODE TIMER",
	"cut": "cut NODE NODE", "heal": "heal, or heal NODE NODE", "partition": "partition NODES, or partition NODES | NODES",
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
	return engine.Closest(word, slices.DeleteFunc(known, func(w string) bool { return len(w) <= 2 || slices.Contains(fileWords, w) }))
}

// fileWords are the keywords that only a file may use.
var fileWords = []string{"remove", "keep", "what-if", "you", "scripted"}

// refuseMisspelt returns the refusal of a line whose first word is near to some others.
func (r reader) refuseMisspelt(typed string, near []string) Reading {
	word, rest := cutWord(typed)
	problem := "there is no command " + quote(word)
	lines := prose.FormatEach(near, func(w string) string { return strings.TrimSpace(w + " " + rest) })
	if refusal, ok := r.suggest(problem, [][]string{lines}); ok {
		return refusal
	}

	if spec := r.findOperation(near[0]); spec != nil {
		return Reading{Problem: problem + "; the form is " + formatRequest(spec)}
	}
	if form := stepForms[near[0]]; form != "" {
		return Reading{Problem: problem + "; the form is " + form}
	}
	return Reading{Problem: problem + "; help lists the commands"}
}

func quote(text string) string { return "'" + abbreviate(text) + "'" }

// abbreviate returns as much of the user's text as a refusal repeats.
func abbreviate(text string) string {
	const maxQuoted = 40 // characters
	runes := []rune(text)
	return string(runes[:min(maxQuoted, len(runes))])
}
