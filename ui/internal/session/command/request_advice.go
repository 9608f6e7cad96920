package command

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/prose"
	"synod/internal/usertext"
)

// This file finds what the user may mean by a request whose arguments do not fit, such as "write 5 to x on B". Each
// typed word must have a part in the suggestion, or be a known filler. Otherwise the user gets the usage.

// draft is a request whose words are being sorted into its parts.
type draft struct {
	spec                  *engine.CallSpec
	verb                  string // the operation, or its synonym
	client, server, level string // empty unless the user has named them
	args                  string // the remaining text
}

// format returns the request with the given arguments.
func (d draft) format(args string) string {
	line := strings.TrimSpace(d.client + " " + d.spec.Name + " " + args)
	if d.server != "" {
		line += " via " + d.server
	}
	if d.level != "" {
		line += " at " + d.level
	}
	return line
}

// levels is a regular expression for the names of consistency levels.
const levels = `one|two|three|all|any|\w*quorum`

var (
	nodePhrase = regexp.MustCompile(`(?i)(?:^| )(?:via|on|to|at|in|from|through|using|by|as|with) ` +
		`(?:(?:node|replica|server|coordinator|client|proposer) )?(\w+)$`)
	levelPhrase = regexp.MustCompile(`(?i) (?:(?:with|at|using) )?(?:([a-z]+) ?[=:] ?(\d+)|(?:consistency )?(?:level )?(` + levels + `))$`)
	argsPhrase  = regexp.MustCompile(`(?i)^(?:the )?(?:(?:value of |value |key )+(\S+)|key[ =](\S+) (?:with )?value[ =](\S+))$`)
	roundPhrase = regexp.MustCompile(`(?i)^(\S+) (?:(?:with|in|at) )?(?:round|ballot)(?: number)?[ =](\d+)$`)
	quotedText  = regexp.MustCompile(`"[^"]+"|'[^']+'`)
	plainWords  = regexp.MustCompile(`^\pL+(?: \pL+)*(?: \d+)?$`)
)

// grammarWords belong to a sentence about a request, and are never made a key or a part of a value.
var grammarWords = strings.Fields(`a an the it this that all another new different other something and or then but not again twice too also now please instead
	to in into on at as is equals of by for from via with without under after before key value ballot round quorum node replica server client`)

const oneWordEach = ", with one word of letters or digits for each argument"

// checkOperation refuses a request whose operation has an obstacle. After "call", the session gives the reason.
func (r reader) checkOperation(typed string, reading ParsedLine) ParsedLine {
	_, spec := r.parseCall(reading.Line)
	if spec == nil || isCall(typed) || r.isAcceptedCall(reading.Line) || !r.hasObstacle(spec) {
		return reading
	}

	// In etcd, "put x" lacks a value, and is no write to the resource.
	if meant := r.findMeantOperation(typed); meant != nil && slices.Contains(strings.Fields(typed), meant.Name) {
		return r.refuseArguments(typed, meant)
	}
	return r.refuseOperation(spec)
}

// refuseOperation returns the refusal of an operation with an obstacle. This cluster's requests replace the protocol's
// remedy if that is an impossible setting, or if the user only wants to read or write.
func (r reader) refuseOperation(spec *engine.CallSpec) ParsedLine {
	problem, remedy := r.findObstacle(spec)
	setting, isSetting := r.findSetting(strings.TrimPrefix(remedy, "set "), true)
	isImpossible := isSetting && CheckSetting(setting, r.sys) != nil
	isBasic := slices.Contains([]string{"put", "get", "read", "write"}, spec.Name)

	if forms := r.listRequestForms(maxForms); forms != nil && (isImpossible || isBasic) {
		remedy = "try " + prose.ListWith(forms, "or")
	}
	if remedy != "" {
		problem += "; " + remedy
	}
	return ParsedLine{Problem: problem}
}

// refuseArguments returns the refusal of a request whose arguments do not fit its operation.
func (r reader) refuseArguments(typed string, spec *engine.CallSpec) ParsedLine {
	d, ok := r.parseDraft(typed, spec)
	problem := "the form is " + formatRequest(spec)
	if !ok {
		return ParsedLine{Problem: problem + ", which " + strings.Fields(typed)[0] + " cannot send"}
	}

	lines := r.listRequestReadings(d)
	switch {
	case len(lines) > 1 && isCall(lines[0]):
		problem = "the number may be the round or a part of the value"
	case len(lines) > 0 && strings.Count(lines[0], "-") > strings.Count(typed, "-"):
		problem += oneWordEach
	}

	r.depth = max(r.depth, maxDepth-1) // a suggestion that fails is not rewritten
	if refusal, ok := r.suggest(problem, [][]string{lines}); ok {
		return refusal
	}
	if r.hasObstacle(spec) {
		return r.refuseOperation(spec)
	}
	for word := range strings.FieldsSeq(typed) {
		if utf8.RuneCountInString(word) > usertext.MaxWordLen {
			return ParsedLine{Problem: fmt.Sprintf("%s is too long; expected at most %d characters", quote(word), usertext.MaxWordLen)}
		}
	}

	problem = "the form is " + formatRequest(spec)
	switch required, _ := SplitArgs(spec); {
	case d.server != "":
		problem += " via " + d.server
	case len(required) > 0:
		problem += oneWordEach
	}
	return ParsedLine{Problem: problem}
}

// parseDraft takes the client, the server and the consistency level out of a request. ok is false if it starts with
// a node that can have no part in it.
func (r reader) parseDraft(typed string, spec *engine.CallSpec) (d draft, ok bool) {
	d.spec = spec
	words := strings.Fields(typed)
	if len(words) > 1 && findNodes(words[0], r.sys) != nil {
		if !r.assignNode(&d, words[0]) {
			return d, false
		}
		words = words[1:]
	}
	d.verb, d.args = strings.ToLower(words[0]), strings.Join(words[1:], " ")

	for before := ""; before != d.args; {
		before = d.args
		d.args = r.cutPart(&d)
	}
	return d, true
}

// cutPart assigns one node or level that a draft's arguments name, and returns the arguments without it.
func (r reader) cutPart(d *draft) (rest string) {
	if m := nodePhrase.FindStringSubmatch(d.args); m != nil && r.namesNode(m[1]) && r.assignNode(d, m[1]) {
		return strings.TrimSuffix(d.args, m[0])
	}

	required, _ := SplitArgs(d.spec)
	words := strings.Fields(strings.ReplaceAll(d.args, "=", " "))
	if len(words) <= len(required) {
		return d.args
	}

	first, last := words[0], words[len(words)-1]
	switch m := levelPhrase.FindStringSubmatch(d.args); {
	case m != nil && d.level == "" && isOption("level", d.spec) && !argsPhrase.MatchString(d.args):
		d.level = cmp.Or(strings.ToUpper(m[3]), strings.ToLower(m[1])+":"+m[2])
		return strings.TrimSuffix(d.args, m[0])
	case len(words) > len(required)+1, hasGrammar(words):
	case r.namesNode(last) && r.assignNode(d, last):
		return strings.TrimSpace(strings.TrimSuffix(d.args, last))
	case r.namesNode(first) && r.assignNode(d, first):
		return strings.TrimSpace(strings.TrimPrefix(d.args, first))
	}
	return d.args
}

// assignNode makes a node the client or the server of a draft, and reports whether that part was free and fits it.
func (r reader) assignNode(d *draft, name string) bool {
	_, spec := r.parseCall("call " + name + " " + d.spec.Name)
	switch {
	case spec != nil && d.client == "":
		d.client = name
	case spec == nil && d.server == "" && d.spec.Via != nil:
		d.server = name
	default:
		return false
	}
	return true
}

// namesNode reports whether a word is a node's name. A small letter by itself is more likely a key or an article.
func (r reader) namesNode(word string) bool {
	return findNodes(word, r.sys) != nil && (len(word) > 1 || word != strings.ToLower(word))
}

func isGrammarWord(word string) bool { return slices.Contains(grammarWords, strings.ToLower(word)) }

// hasGrammar reports whether some words include one of grammarWords. "a" does not count, since it is a common key.
func hasGrammar(words []string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return len(word) > 1 && isGrammarWord(word) })
}

// isData reports whether a word of a doubtful request can be taken for a key or a value.
func (r reader) isData(word string) bool {
	return !r.namesNode(word) && !isGrammarWord(word) && r.findOperation(word) == nil
}

// listRequestReadings returns the lines that a draft may stand for. They need not be valid.
func (r reader) listRequestReadings(d draft) (lines []string) {
	args := quotedText.ReplaceAllStringFunc(d.args, func(text string) string { return hyphenate(text[1 : len(text)-1]) })
	args = argsPhrase.ReplaceAllString(args, "$1 $2 $3")
	words := strings.Fields(strings.Replace(args, "=", " ", 1))
	required, _ := SplitArgs(d.spec)
	hasRound := isOption("round", d.spec)
	hasThreeForTwo := len(words) == 3 && len(required) == 2 && required[0].Name == "key" // words for a key and a value

	switch m := roundPhrase.FindStringSubmatch(args); {
	case len(words) == len(required) && !hasGrammar(words):
		return []string{d.format(strings.Join(words, " "))}
	case m != nil && hasRound:
		return []string{r.formatCall(d, m[1]+" "+m[2])}
	case hasThreeForTwo && r.isOneValue(args):
		return []string{d.format(words[0] + " " + words[1] + "-" + words[2]), d.format(words[0] + "-" + words[1] + " " + words[2])}
	case hasThreeForTwo && r.isData(words[0]) && r.isData(words[2]):
		return d.orderKeyAndValue(words[0], strings.ToLower(words[1]), words[2])
	case len(required) != 1 || required[0].Name == "key" || !EndsInFreeText(d.spec) || len(words) != 2:
		return nil
	case !r.isOneValue(args) && !r.isValueAndNumber(words[0], words[1]):
		return nil
	case hasRound && isNumber(words[1]):
		return []string{r.formatCall(d, args), d.format(hyphenate(args))}
	}
	return []string{d.format(hyphenate(args))}
}

// formatCall returns a request with the keyword "call", after which a further word is an optional argument.
func (r reader) formatCall(d draft, args string) string {
	if d.client == "" {
		return r.assignClient(d.format(args), script.Rephrased)
	}
	return "call " + d.format(args)
}

// orderKeyAndValue returns the requests for two words with a preposition between them: "set x to 5", but "write 5 to x".
func (d draft) orderKeyAndValue(first, preposition, second string) []string {
	keyFirst, valueFirst := d.format(first+" "+second), d.format(second+" "+first)
	switch {
	case preposition == "is", preposition == "to" && d.verb == "set":
		return []string{keyFirst}
	case preposition == "in", preposition == "into", preposition == "under":
		return []string{valueFirst}
	case preposition != "to" && preposition != "as":
		return nil
	case isNumber(first) == isNumber(second):
		return []string{valueFirst, keyFirst}
	case isNumber(first):
		return []string{valueFirst}
	}
	return []string{keyFirst}
}

// isOneValue reports whether a text looks like a value of several words, such as "green tea" or "room 101".
func (r reader) isOneValue(text string) bool {
	return plainWords.MatchString(text) && !slices.ContainsFunc(strings.Fields(text), func(word string) bool { return !r.isData(word) })
}

// isValueAndNumber reports whether two words are a value in any spelling, such as v1, 42 or A, and then a number.
func (r reader) isValueAndNumber(value, number string) bool {
	return isNumber(number) && (r.isData(value) || (len(value) == 1 && !r.namesNode(value)))
}

func hyphenate(text string) string { return strings.Join(strings.Fields(text), "-") }

func isNumber(word string) bool { return parseNumber(word) >= 0 }
