package command

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"synod/internal/prose"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/terms"
	"synod/ui/internal/session"
	"synod/ui/internal/text/textsearch"
)

// This file looks a line that is no command up in the glossary, and picks the words to look up in the menu.

// lookUp returns the reading of a line at a prompt, with its definitions or its queries for the menu.
func (r reader) lookUp(typed string, reading ParsedLine) ParsedLine {
	word := firstWord(typed)
	isFileLine := slices.Contains(fileWords, word) && word != "you" && firstWord(reading.Line) == word // "you" may precede a step
	if isFileLine {
		reading = r.refuseFileLine(typed)
	}

	isUnknown := isFileLine || (reading.Problem != "" && !r.startsLikeCommand(typed))
	isGuessedExpectation := firstWord(reading.Line) == "expect" && !r.startsLikeCommand(typed) // as for "what is chosen"
	if (isUnknown || isGuessedExpectation) && mayAskAboutTerm(typed) {
		if definitions := terms.Define(typed, r.sys.Protocol()); definitions != nil {
			return ParsedLine{Definitions: prose.FormatEach(definitions, terms.Definition.String)}
		}
		if term := r.findAskedTerm(typed); term != "" && isUnknown && reading.Suggestions == nil {
			return r.defineOtherTerm(term)
		}
	}

	if r.entrance == Screen && !reading.isAdvice && reading.Setting == "" && (isUnknown || reading.Suggestions == nil) {
		reading.MenuQueries = r.listQueries(typed, (isUnknown || r.isNearWord(word)) && reading.Suggestions == nil)
	}
	if action := pickers[strings.ToLower(strings.TrimSpace(typed))]; action != "" && r.entrance == Screen && reading.Problem != "" {
		reading.Actions = []string{action}
	}
	if words := textsearch.Keywords(typed); reading.NamesKey && findCommand(word) != nil && len(words) > 1 {
		reading.MenuQueries = [][]string{words} // the advice for "next" does not fit "next fault"
	}
	return reading
}

// pickers maps a verb to the action that asks for its operand.
var pickers = map[string]string{
	"crash":     "crash/restart",
	"kill":      "crash/restart",
	"restart":   "crash/restart",
	"drop":      "drop",
	"delay":     "delay",
	"dup":       "dup",
	"partition": "cut/heal",
}

// termQuestion matches a question about a term of up to three words.
var termQuestion = regexp.MustCompile(`(?i)^(?:(?:what is|what's|what are|define) (?:an? |the )?(\S+(?: \S+){0,2}?)|what does (\S+(?: \S+)?) mean) ?\??$`)

// situationWords show that a question is about the run, as "what is this" and "what is going on" are.
var situationWords = strings.Fields("a an the this that these those it i my here there now next on in up of for wrong happening doing")

// findAskedTerm returns the term in a question such as "what is a heartbeat?", or "" if the line asks for anything else.
func (r reader) findAskedTerm(line string) string {
	match := termQuestion.FindStringSubmatch(strings.Join(strings.Fields(line), " "))
	if match == nil {
		return ""
	}

	term := strings.TrimRight(match[1]+match[2], "?")
	isAboutRun := func(word string) bool {
		return r.namesNode(word) || slices.Contains(situationWords, strings.ToLower(word))
	}
	if slices.ContainsFunc(strings.Fields(term), isAboutRun) || len(textsearch.ParseQuestion(term).Terms) != 1 {
		return ""
	}
	return term
}

// defineOtherTerm answers a question about a term that has no entry of its own, with the invariant or the rule of that
// name, and the entries whose name contains it. If there are none, it says that the glossary lacks the term.
func (r reader) defineOtherTerm(term string) ParsedLine {
	var definitions []string
	key := textsearch.TermKey(term)
	for _, m := range narrate.SystemGlossary(r.sys) {
		_, id, _ := strings.Cut(m.Kind, " ")
		if key == textsearch.TermKey(m.Word) || key == textsearch.TermKey(id) {
			definitions = append(definitions, m.Word+" ("+m.Kind+"): "+m.Text)
		}
	}

	related := terms.FindContaining(term, r.sys.Protocol())
	if definitions == nil && related == nil {
		return r.refuseWithHelp("the glossary lacks " + quote(term))
	}
	return ParsedLine{Definitions: append(definitions, prose.FormatEach(related, terms.Definition.String)...)}
}

// refuseFileLine returns the refusal of a line whose keyword means nothing at a prompt. "remove lunch" may be a request.
func (r reader) refuseFileLine(typed string) ParsedLine {
	if spec := r.findMeantOperation(typed); spec != nil && !slices.ContainsFunc(strings.Fields(typed), r.namesNode) {
		return r.refuseArguments(typed, spec)
	}
	return r.refuseWithExamples("there is no command " + quote(firstWord(typed)))
}

// mayAskAboutTerm reports whether a line is neither an expression, such as "chosen()", nor a key, such as "w".
// A bare "timeout" or "time out" asks for one, which the menu can cause.
func mayAskAboutTerm(line string) bool {
	isKey := len(line) == 1 && unicode.IsLower(rune(line[0]))
	isTimeout := strings.TrimSuffix(strings.ToLower(strings.ReplaceAll(line, " ", "")), "s") == "timeout"
	return !isKey && !isTimeout && !strings.ContainsAny(line, "()=!<>")
}

// startsLikeCommand reports whether a line starts with a command, a keyword or an operation, or with a word for one.
// The refusal of such a line says how to write it.
func (r reader) startsLikeCommand(line string) bool {
	word := firstWord(line)
	if questionWords.MatchString(word) {
		return false
	}
	return isKeyword(r.findVerb(word)) || findCommand(word) != nil || r.isNearWord(word) || r.findMeantOperation(line) != nil
}

// vagueWords say nothing about which action a line means, although the menu has some of them.
var vagueWords = strings.Fields("as bit use make let please want me this another other one all new more next last up off not key keys version versions")

// commonWords occur in lines about many actions, so one of them is no match unless the line has no other.
var commonWords = strings.Fields("add change delete open send take find view write run step start back go down turn switch node client clients network message time")

// decisiveWords pick no action, but change what a line asks of one: "find crash" asks for no crash.
var decisiveWords = strings.Fields("not off find last when where")

// ListSpecificWords returns the words of a line that an offer must not lose, as they were typed.
func ListSpecificWords(typed string, s *session.Session) []string {
	phrase, name, _ := strings.Cut(strings.TrimRight(typed, "?!."), " as ")
	words := slices.DeleteFunc(strings.Fields(phrase), func(word string) bool {
		lower := strings.ToLower(word)
		isFiller := textsearch.IsStopWord(lower) || slices.Contains(slices.Concat(vagueWords, commonWords, []string{"you", "we", "show"}), lower)
		return isFiller && !slices.Contains(decisiveWords, lower) && !newReader(s, Screen).namesNode(word)
	})
	return append(words, strings.Fields(name)...)
}

// actionQuestion matches a line that asks for an action, such as "can I save this" or "do a read".
var actionQuestion = regexp.MustCompile(`(?i)^\s*(?:(?:can|could|does) +(?:i|we|you|it|this|synod)|do +(?:an?|another|one|it)) `)

// negation matches a line that asks for the opposite of its words, such as "too fast".
var negation = regexp.MustCompile(`(?i)(?:^not|^no more|\btoo) `)

// amountWord matches a spelled number, such as "five" or "fourth".
var amountWord = regexp.MustCompile(`^(two|three|four|five|six|seven|eight|nine|second|third|\w+th|extra)$`)

// isKindOfNode reports whether words are only a role, such as "acceptors", or a general word for a node. They may
// follow "add two", and end in a name for the node, such as A4.
func (r reader) isKindOfNode(words []string) bool {
	const maxNameLength = 2
	nouns := slices.DeleteFunc(slices.Clone(words), func(word string) bool {
		return len(word) <= maxNameLength || word == "add" || amountWord.MatchString(word)
	})
	if len(nouns) != 1 {
		return false
	}
	kind := strings.TrimSuffix(nouns[0], "s")
	return slices.Contains([]string{"node", "server", "host", "machine"}, kind) || r.listHosts(kind) != nil
}

// listQueries returns the queries for a line; see ParsedLine.MenuQueries. The first has all its words, with "node" for the name
// of one. If isLoose is set, others follow; see listLooseQueries.
func (r reader) listQueries(typed string, isLoose bool) [][]string {
	var words []string
	namesNode, namesFile := false, false
	for field := range strings.FieldsSeq(strings.ReplaceAll(typed, "%", " percent")) {
		switch {
		case r.namesNode(field):
			namesNode = true
		case strings.HasSuffix(field, ".synod"):
			namesFile = true
		default:
			words = append(words, field)
		}
	}
	words = slices.DeleteFunc(textsearch.Keywords(strings.Join(words, " ")), func(word string) bool {
		return isNumber(word) || slices.Contains(vagueWords, word)
	})

	first := firstWord(typed)
	isQuestion := (questionWords.MatchString(first) || first == "why") && !actionQuestion.MatchString(typed)
	isCommand := r.startsLikeCommand(typed) && !slices.Contains(fileWords, first)
	countsRole := len(words) == 1 && slices.ContainsFunc(strings.Fields(typed), isNumber) &&
		r.listHosts(strings.TrimSuffix(words[0], "s")) != nil
	addsNode := (first == "add" || first == "new" || first == "more") && r.isKindOfNode(words)

	switch {
	case len(words) == 0, isQuestion && first != "how", negation.MatchString(typed):
		return nil
	case namesFile: // no other action takes such a file
		return [][]string{{words[0], "save"}}
	case isCommand && (namesNode || slices.Equal(words, []string{first})): // its own refusal is more exact
		return nil
	case !slices.Contains(fileWords, first) && r.findMeantOperation(typed) != nil: // slow, so it comes late
		return nil
	case countsRole && isLoose, addsNode: // as "2 learners" does
		return [][]string{{"setup"}}
	case namesNode:
		return [][]string{append(words, "node")}
	case isLoose && first != "show": // which names the pictures instead
		return r.listLooseQueries(typed, words, isQuestion)
	}
	return [][]string{words}
}

// listLooseQueries returns the queries for a line that is near to no command. They have all its words, the distinctive
// ones, and each of those, so that "save as demo" finds what "save" does. If the line names a setting or an operation,
// the last has a synonym of that action, which wins only if nothing matches better.
func (r reader) listLooseQueries(typed string, words []string, isQuestion bool) (queries [][]string) {
	if len(words) > 1 || len(textsearch.Keywords(typed)) == 1 {
		queries = append(queries, words)
	}
	distinctive := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return slices.Contains(commonWords, word) })
	queries = append(queries, distinctive)
	if !isQuestion {
		queries = slices.AppendSeq(queries, slices.Chunk(distinctive, 1))
	}

	isOperation := func(word string) bool { return r.findMeantOperation(word) != nil }
	isSetting := func(word string) bool { return word == "change" || r.findParam(word) != nil }
	isNamed := func(s playbook.Switch) bool { return textsearch.Matches(typed, s.Name) }
	switch {
	case slices.ContainsFunc(words, isSetting), slices.ContainsFunc(playbook.Of(r.sys.Protocol().Name).Switches, isNamed):
		return append(queries, []string{"settings"})
	case slices.ContainsFunc(words, isOperation):
		return append(queries, []string{"propose"})
	}
	return queries
}
