package command

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/usertext"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session"
)

// This file reads the answer to a prompt that suggests the arguments of a request.

// PreviewArguments returns the request that ReadArguments finds, such as "c1 put lunch kiwi via A", or "" if it would
// be refused.
func PreviewArguments(typed string, suggested engine.Choice, s *session.Session) string {
	r := newReader(s, Requests)
	call, problem := ReadArguments(typed, suggested, s)
	if problem != "" {
		return ""
	}

	call = r.world.Spell(call)
	if !r.canTakeStep(call) {
		return ""
	}
	p := r.sys.Protocol()
	return strings.Join(append([]string{p.NodeName(call.From), call.Kind}, p.NamedCall(call.Kind, call.Args())...), " ")
}

// ReadArguments returns the call that the user means by the arguments typed for a suggested one, or what is wrong
// with them. The user may repeat the client and the operation. The call goes to the suggested server, unless the
// arguments name another server or another key. A partial answer changes only its part of the suggestion; see fillArguments.
func ReadArguments(typed string, suggested engine.Choice, s *session.Session) (call engine.Choice, problem string) {
	sys := s.Timeline.Cursor().World.System()
	spec := findSpec(suggested, sys)
	args, problem := dropRepeatedWords(strings.Fields(typed), suggested, sys)
	if problem != "" {
		return call, narrate.Clean(problem)
	}

	required, _ := SplitArgs(spec)
	text := cutToLastWords(typed, len(args))
	own, options := cutOptions(args, spec)
	isPartial := len(own) < len(required) && len(args) > 0 && !strings.Contains(text, "=") // "x=1" is two arguments
	if isPartial {
		isWholeRequest := len(args) < len(strings.Fields(typed)) && len(own) > 0 // as "put milk" is meant to be
		if isWholeRequest || (len(own) > 0 && startsOtherPart(own[len(own)-1], suggested, sys)) {
			return call, describeForm(suggested, sys)
		}
		args = fillArguments(own, options, suggested, spec)
		text = strings.Join(args, " ")
	}

	if EndsInFreeText(spec) && maySplitValue(args, spec) {
		return call, narrate.Clean(reader{sys: sys}.refuseExtraWords(args, spec))
	}

	line := "call " + string(suggested.From) + " " + spec.Name + " " + text
	hiddenColumns := utf8.RuneCountInString(line) - utf8.RuneCountInString(typed)
	if rephrased := script.Rephrased(line, sys); isCall(rephrased) { // such as "x=1", or a value in quotes
		line = rephrased
	}
	call, err := engine.ParseChoice(line)
	if syntax, ok := errors.AsType[*usertext.SyntaxError](err); ok {
		syntax.Col = max(1, syntax.Col-hiddenColumns)
	}
	if err != nil {
		return call, narrate.Clean(err.Error())
	}
	if len(call.Args()) < len(required) {
		return call, describeForm(suggested, sys)
	}

	// An invalid request stays as it is, so that its error is about the text that the user has typed.
	_, suggestedServer := suggested.SplitVia()
	if _, server := call.SplitVia(); server == "" && suggestedServer != "" && sys.Knows(call) == nil {
		if len(required) > 0 && call.Args()[0] != suggested.Args()[0] {
			suggestedServer = s.Sim.ChooseServer(call, suggestedServer)
		}
		call.Key = strings.TrimSpace(call.Key + " via " + string(suggestedServer))
	}
	return call, ""
}

// CorrectArguments returns the one request that the command prompt would make or offer for refused arguments, in the
// form of PreviewArguments, or "". It leaves a partial answer alone, which that prompt would misread.
func CorrectArguments(typed string, suggested engine.Choice, s *session.Session) string {
	sys := s.Timeline.Cursor().World.System()
	spec := findSpec(suggested, sys)
	required, _ := SplitArgs(spec)
	args, _ := dropRepeatedWords(strings.Fields(typed), suggested, sys)
	if own, _ := cutOptions(args, spec); len(own) < len(required) {
		return ""
	}

	prefix := sys.Protocol().NodeName(suggested.From) + " " + spec.Name + " "
	reading := Parse(prefix+strings.Join(args, " "), s, Requests)
	if len(reading.Remedy) == 1 {
		reading.Line = reading.Remedy[0]
	}

	request := strings.TrimPrefix(reading.Line, "call ")
	if !strings.HasPrefix(request, prefix) { // another client or operation
		return ""
	}
	return PreviewArguments(request, suggested, s)
}

// fillArguments returns a partial answer with the required arguments that it lacks. The typed ones replace the last of
// the suggestion, so for "lunch pear", "kiwi" is the value. Only "lunch" itself stays the key.
func fillArguments(own, options []string, suggested engine.Choice, spec *engine.CallSpec) []string {
	required, _ := SplitArgs(spec)
	args := slices.Clone(suggested.Args()[:len(required)])
	if !slices.Equal(own, args[:len(own)]) {
		copy(args[len(args)-len(own):], own)
	}
	return append(args, options...)
}

// startsOtherPart reports whether a word of a partial answer is an operation, or "via" without its node.
func startsOtherPart(word string, call engine.Choice, sys *engine.System) bool {
	call.Kind = strings.ToLower(word)
	return call.Kind == "via" || findSpec(call, sys) != nil
}

// describeForm returns the usage of a suggested call, with that call as the example.
func describeForm(suggested engine.Choice, sys *engine.System) string {
	spec := findSpec(suggested, sys)
	required, _ := SplitArgs(spec)
	example := sys.Protocol().NamedCall(spec.Name, suggested.Args())[:len(required)]
	return narrate.Clean("The form is " + formatRequest(spec) + ", such as " + spec.Name + " " + strings.Join(example, " ") + ".")
}

// cutToLastWords returns the end of a text that has its last n words, with a plain space for each blank.
func cutToLastWords(text string, n int) string {
	words := strings.Fields(text)
	for _, word := range words[:len(words)-n] {
		_, text, _ = strings.Cut(text, word)
	}
	return blank.ReplaceAllString(strings.TrimLeftFunc(text, unicode.IsSpace), " ")
}

var blank = regexp.MustCompile(`[\s\pZ]`)

// dropRepeatedWords returns the typed arguments of a call without its client and operation, which the prompt shows
// already. It refuses words that start with another operation, since they may be meant as another request.
func dropRepeatedWords(words []string, call engine.Choice, sys *engine.System) (args []string, problem string) {
	if len(words) > 2 && slices.Equal(findNodes(words[0], sys), []engine.NodeID{call.From}) && strings.EqualFold(words[1], call.Kind) {
		return words[2:], ""
	}
	if len(words) < 2 {
		return words, ""
	}

	typed := call
	typed.Kind = strings.ToLower(words[0])
	switch {
	case typed.Kind == call.Kind:
		return words[1:], ""
	case findSpec(typed, sys) != nil:
		return nil, fmt.Sprintf("This request is a %s. For a %s, press esc and then {client}.", call.Kind, typed.Kind)
	}
	return words, ""
}
