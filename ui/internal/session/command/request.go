package command

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/prose"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/session"
)

// This file reads client requests, such as "put x 1".

// PreviewRequest returns the call in a text that the user is still typing, such as "c1 put x 1 via A", or "". It is
// much faster than Parse, because it corrects no spelling and looks for no advice.
func PreviewRequest(typed string, s *session.Session) string {
	r := newReader(s, Requests)
	line := r.interpret(typed, script.Rephrased)
	_, isSetting := r.findSetting(strings.TrimPrefix(typed, "set "), true)
	_, isOtherSetting := r.findOtherSetting(typed)
	if isSetting || isOtherSetting || !isCall(line) || !r.isPossible(line) {
		return ""
	}
	return strings.TrimPrefix(line, "call ")
}

// CompleteRequest returns the request for a text that is typed at the list of requests, where an option such as
// "P2 propose" is selected. suggested is its call, if it has one. A single word, options such as "via B", or both
// change that part of the call. A command or a node's name is no value.
func CompleteRequest(typed, selected string, suggested engine.Choice, s *session.Session) string {
	r := newReader(s, Requests)
	word, rest := cutWord(typed)
	isLikeNode := findNodes(strings.TrimRight(word, "0123456789")+"1", r.sys) != nil && strings.ContainsAny(word, "0123456789")
	if isLikeNode || isKeyword(word) || findCommand(word) != nil || strings.Contains(word, "(") {
		return typed
	}

	if specs := r.listOperations(); len(specs) == 1 && strings.HasSuffix(selected, " "+specs[0].Name) && rest == "" {
		return selected + " " + typed
	}

	spec := findSpec(suggested, r.sys)
	if spec == nil {
		return typed
	}
	own, _ := cutOptions(strings.Fields(typed), spec)
	isPartial := len(own) <= 1 && !slices.ContainsFunc(own, r.namesNode) && !strings.Contains(word, "=")
	if !isPartial || r.startsLikeCommand(typed) || isCall(r.interpret(typed, script.Meant)) {
		return typed
	}
	return cmp.Or(PreviewArguments(typed, suggested, s), typed)
}

// assignClient returns the call for a request that names no client, or "" if no client has that operation. It prefers
// a client that can make the call now, and then one that is up and will be able to.
func (r reader) assignClient(request string, guess func(string, *engine.System) string) string {
	var busy, down []string
	for _, client := range outlook.ListClients(r.sys) {
		line := r.guessOrCall(r.sys.Protocol().NodeName(client)+" "+request, guess)
		switch call, spec := r.parseCall(line); {
		case spec == nil:
		case r.world.Legal(call) == nil:
			return line
		case r.world.Up(client):
			busy = append(busy, line)
		default:
			down = append(down, line)
		}
	}
	return slices.Concat(busy, down, []string{""})[0]
}

// guessOrCall returns what guess makes of a line. If "c1 get x" fits both an operation and its synonym, that is
// nothing, and the operation's own name wins.
func (r reader) guessOrCall(line string, guess func(string, *engine.System) string) string {
	meant := guess(line, r.sys)
	if meant == "" && r.isAcceptedCall("call "+line) {
		return "call " + line
	}
	return meant
}

// isAcceptedCall reports whether a line is a call that its client would make if it were idle.
func (r reader) isAcceptedCall(line string) bool {
	call, spec := r.parseCall(line)
	return spec != nil && r.sys.Knows(call) == nil && (spec.Refuse == nil || spec.Refuse(r.world.Node(call.From), call.Args()) == "")
}

// completeCall adds the scheduler's suggested server to a call that names none. It returns "" for a call that may
// split a value, and any other line as it is.
func (r reader) completeCall(line string) string {
	call, spec := r.parseCall(line)
	switch {
	case spec == nil:
	case maySplitValue(call.Args(), spec):
		return ""
	case spec.Via != nil && !slices.Contains(call.Args(), "via") && !r.isOfferedAsTyped(call):
		usual := r.session.Sim.SuggestServer(call, spec)
		if server := cmp.Or(r.findBetterServer(call, spec, usual), usual); server != "" {
			return line + " via " + r.sys.Protocol().NodeName(server)
		}
	}
	return line
}

// parseCall returns the call in a line, and its operation. The operation is nil if the line is no valid call.
func (r reader) parseCall(line string) (engine.Choice, *engine.CallSpec) {
	call, err := engine.ParseChoice(line)
	if err != nil {
		return call, nil
	}
	call = r.world.Spell(call)
	return call, findSpec(call, r.sys)
}

func isCall(line string) bool { return firstWord(line) == "call" }

// findSpec returns the operation of a call, or nil for any other choice.
func findSpec(c engine.Choice, sys *engine.System) *engine.CallSpec {
	if c.Verb != engine.CallOp {
		return nil
	}
	for _, spec := range sys.CallSpecs(c.From) {
		if spec.Name == c.Kind {
			return &spec
		}
	}
	return nil
}

// listOperations returns the distinct operations of the clients.
func (r reader) listOperations() (specs []engine.CallSpec) {
	for _, client := range outlook.ListClients(r.sys) {
		for _, spec := range r.sys.CallSpecs(client) {
			if !slices.ContainsFunc(specs, func(s engine.CallSpec) bool { return s.Name == spec.Name }) {
				specs = append(specs, spec)
			}
		}
	}
	return specs
}

func (r reader) listOperationNames() []string {
	return prose.FormatEach(r.listOperations(), func(spec engine.CallSpec) string { return spec.Name })
}

// findOperation returns the clients' operation with a name, or nil.
func (r reader) findOperation(name string) *engine.CallSpec {
	if i := slices.Index(r.listOperationNames(), name); i >= 0 {
		return &r.listOperations()[i]
	}
	return nil
}

// listRequestForms returns the usage of the first n operations that have no obstacle, such as "put KEY VALUE".
func (r reader) listRequestForms(n int) (forms []string) {
	for _, spec := range r.listOperations() {
		if len(forms) < n && !r.hasObstacle(&spec) {
			forms = append(forms, formatRequest(&spec))
		}
	}
	return forms
}

// hasObstacle reports whether no client would call an operation now.
func (r reader) hasObstacle(spec *engine.CallSpec) bool {
	obstacle, _ := r.findObstacle(spec)
	return obstacle != ""
}

// findObstacle returns why no client would call an operation now, or "", and the protocol's remedy. A protocol lists the
// operations of all its configurations. A reason that changes with the arguments or the client is no obstacle.
func (r reader) findObstacle(spec *engine.CallSpec) (obstacle, remedy string) {
	for _, client := range outlook.ListClients(r.sys) {
		own := findSpec(engine.Choice{Verb: engine.CallOp, From: client, Kind: spec.Name}, r.sys)
		if own == nil {
			continue
		}

		required, _ := SplitArgs(own)
		refuse := func(arg string) (string, string) {
			return own.Refusal(r.world.Node(client), slices.Repeat([]string{arg}, len(required)))
		}
		reason, advice := refuse("1")
		otherReason, otherAdvice := refuse("x")
		sentence := "the " + r.sys.Role(client).Label() + " cannot " + spec.Name + ": " + r.sys.Protocol().Named(reason)
		if obstacle == "" {
			obstacle, remedy = sentence, advice
		}
		if reason == "" || reason != otherReason || advice != otherAdvice || sentence != obstacle || advice != remedy {
			return "", ""
		}
	}
	return obstacle, r.sys.Protocol().Named(remedy)
}

// formatRequest returns an operation with its required arguments, such as "put KEY VALUE".
func formatRequest(spec *engine.CallSpec) string {
	words := []string{spec.Name}
	required, _ := SplitArgs(spec)
	for _, arg := range required {
		words = append(words, strings.ToUpper(arg.Name))
	}
	return strings.Join(words, " ")
}

// SplitArgs returns the required and the optional arguments of an operation.
func SplitArgs(spec *engine.CallSpec) (required, optional []engine.ArgSpec) {
	if i := slices.IndexFunc(spec.Args, func(a engine.ArgSpec) bool { return a.Optional }); i >= 0 {
		return spec.Args[:i], spec.Args[i:]
	}
	return spec.Args, nil
}

// maySplitValue reports whether the required arguments of a call are followed by anything but an option such as
// "via". In "propose room 101", the language takes 101 for a round, but the user may mean a value.
func maySplitValue(args []string, spec *engine.CallSpec) bool {
	required, _ := SplitArgs(spec)
	return len(args) > len(required) && !isOption(args[len(required)], spec)
}

func isOption(word string, spec *engine.CallSpec) bool {
	return slices.Contains(spec.Args, engine.ArgSpec{Name: word, Optional: true})
}

// freeTextArgs are the names of the arguments in which a user may well type several words.
var freeTextArgs = []string{"key", "value", "new", "lock", "message", "op"}

// EndsInFreeText reports whether the last required argument of an operation is a key, a value or the like.
func EndsInFreeText(spec *engine.CallSpec) bool {
	required, _ := SplitArgs(spec)
	return len(required) > 0 && slices.Contains(freeTextArgs, required[len(required)-1].Name)
}

// refuseExtraWords says what is wrong with arguments whose last key or value is followed by more words.
func (r reader) refuseExtraWords(args []string, spec *engine.CallSpec) string {
	required, _ := SplitArgs(spec)
	last := len(required) - 1
	end := last + 1
	for end < len(args) && !isOption(args[end], spec) {
		end++
	}

	problem := "The " + required[last].Name + " must be one word"
	switch text := strings.Trim(strings.Join(args[last:end], " "), `"'`); {
	case r.isOneValue(text):
		return problem + ", such as " + hyphenate(text) + "."
	case spec.Via != nil:
		return problem + ". The form is " + formatRequest(spec) + " via NODE."
	}
	return problem + " of letters or digits."
}

// levelName matches a consistency level, or explicit counts such as "pw:2".
var levelName = regexp.MustCompile(`(?i)^(?:` + levels + `|[a-z]+:\d\S*)$`)

// cutOptions splits the arguments of a call before the first option that has an operand: "via NODE" or "at LEVEL". A
// "via" before the last one is a key or a value.
func cutOptions(args []string, spec *engine.CallSpec) (own, options []string) {
	isVia := func(word string) bool { return strings.EqualFold(word, "via") }
	for i := range len(args) - 1 {
		namesServer := spec.Via != nil && isVia(args[i]) && !slices.ContainsFunc(args[i+1:len(args)-1], isVia)
		namesLevel := isOption("level", spec) && args[i] == "at" && levelName.MatchString(args[i+1])
		if namesServer || namesLevel {
			return args[:i:i], slices.Concat([]string{strings.ToLower(args[i])}, args[i+1:])
		}
	}
	return args, nil
}

// checkRequiredArgs reports a request in which an option has taken the place of required arguments. The language reads
// "put via B" as a write to the key "via".
func (r reader) checkRequiredArgs(reading ParsedLine) ParsedLine {
	call, spec := r.parseCall(reading.Line)
	if spec == nil {
		return reading
	}

	required, _ := SplitArgs(spec)
	own, options := cutOptions(call.Args(), spec)
	if len(own) >= len(required) || options == nil || (options[0] == "via" && findNodes(options[1], r.sys) == nil) {
		return reading
	}

	option := options[0] + " " + r.sys.Protocol().Named(options[1])
	form := "the form is " + formatRequest(spec) + " " + option
	return ParsedLine{Problem: form}
}
