package debugger

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/playback/sim"
	"synod/ui/show"
)

// This file reads a typed line more leniently than a line of a file. Plain mode and the screen's prompt share it.

// maxSuggestions is the most commands that a refusal names.
const maxSuggestions = 3

// Interpret returns the command that a typed line means in state w, such as "crash A1" for "kill A1". A request
// that names no client goes to the first idle one, and by default to the server that the scheduler suggests. A line
// that is a command already, or has no single reading, is returned unchanged.
func Interpret(line string, w *engine.World, scheduler *sim.Sim) string {
	if !needsInterpreting(line) {
		return line
	}
	if word, host := CutCommand(line); word == "kill" { // also for an unknown host, which the error then names
		line = strings.TrimSpace("crash " + host)
	}

	meant := script.Meant(line, w.System())
	if meant == "" {
		meant = assignClient(strings.TrimPrefix(line, "call "), w)
	}

	call, spec := parseCall(meant, w)
	switch {
	case meant == "", spec != nil && maySplitValue(call, spec):
		return line
	case spec != nil && spec.Via != nil && !slices.Contains(call.Args(), "via"):
		if server := scheduler.SuggestServer(call, spec); server != "" {
			return meant + " via " + w.Protocol().NodeName(server)
		}
	}
	return meant
}

// parseCall returns the call in a line, and its operation. The operation is nil if the line is no valid call.
func parseCall(line string, w *engine.World) (engine.Choice, *engine.CallSpec) {
	call, err := engine.ParseChoice(line)
	if err != nil || call.Verb != engine.CallOp {
		return call, nil
	}

	call = w.Spell(call)
	for _, spec := range w.System().CallSpecs(call.From) {
		if spec.Name == call.Kind {
			return call, &spec
		}
	}
	return call, nil
}

// maySplitValue reports whether the required arguments of a call are followed by anything but an option such as
// "via". In "propose room 101", the language takes 101 for a round, but the user may mean a value.
func maySplitValue(call engine.Choice, spec *engine.CallSpec) bool {
	args, required := call.Args(), len(requiredArguments(spec))
	return len(args) > required && !slices.Contains(spec.Args, engine.ArgSpec{Name: args[required], Optional: true})
}

// CutCommand returns the first word of a line in lower case, and the rest.
func CutCommand(line string) (word, rest string) {
	word, rest, _ = strings.Cut(line, " ")
	return strings.ToLower(word), strings.TrimSpace(rest)
}

// promptWords returns the commands that the prompt has in addition to the keywords of the script language.
func promptWords() []string {
	words := []string{"why", "labels"}
	for word := range commands {
		words = append(words, word)
	}
	slices.Sort(words)
	return words
}

// needsInterpreting reports whether a line may be a step in the wrong form. Narration and the prompt's own commands
// are never rewritten. Nor is an expression after its keyword, since a guess could make a wrong one pass.
func needsInterpreting(line string) bool {
	word, _ := CutCommand(line)
	if line == "" || slices.Contains(append(promptWords(), "delay", "undo", "expect", "until"), word) {
		return false
	}

	e, err := script.ParseEntry(line)
	return err != nil || e.Kind == script.Choose || e.Kind == script.All
}

// assignClient returns the call for a request such as "put x 1", or "" if no client has that operation. It prefers
// a client that can make the call now, and then one that is up and will be able to.
func assignClient(request string, w *engine.World) string {
	var busy, down []string
	for _, client := range listClients(w.System()) {
		line := script.Meant(w.Protocol().NodeName(client)+" "+request, w.System())
		switch call, spec := parseCall(line, w); {
		case spec == nil:
		case w.Legal(call) == nil:
			return line
		case w.Up(client):
			busy = append(busy, line)
		default:
			down = append(down, line)
		}
	}
	return slices.Concat(busy, down, []string{""})[0]
}

// listClients returns the nodes that have a client's role or, in a protocol without one, all that accept calls.
func listClients(sys *engine.System) (clients []engine.NodeID) {
	hasClients := slices.ContainsFunc(sys.Nodes(), func(n engine.NodeSpec) bool { return sys.Role(n.ID).Client })
	for _, n := range sys.Nodes() {
		if len(sys.CallSpecs(n.ID)) > 0 && sys.Role(n.ID).Client == hasClients {
			clients = append(clients, n.ID)
		}
	}
	return clients
}

// RefuseUnknown returns the error message for a line that starts with no known word, or "" for any other line. The
// message suggests at most three commands. ownWords are the commands that the front end adds.
func RefuseUnknown(line string, sys *engine.System, ownWords []string) string {
	word, _ := CutCommand(line)
	known := slices.Concat(ownWords, promptWords(), script.Words())
	if _, err := script.ParseEntry(line); err == nil || line == "" || slices.Contains(known, word) {
		return ""
	}

	requests := []string{"step"}
	for _, client := range listClients(sys) {
		for _, spec := range sys.CallSpecs(client) {
			if spec.Name == word {
				return describeWrongArguments(&spec)
			}
			known = append(known, spec.Name)
			requests = append(requests, formatRequest(&spec))
		}
	}

	if setting := findSetting(line, sys.Protocol()); setting != "" {
		return fmt.Sprintf("%s is a setting, which needs a new run; start synod with --with %[1]s=VALUE", setting)
	}

	const maxQuoted = 40 // characters
	problem := show.Clean("there is no command '" + string([]rune(word)[:min(maxQuoted, len([]rune(word)))]) + "'")
	if advised := script.Advise(problem, line, sys); advised != problem {
		return show.Clean(advised)
	}
	if near := engine.Closest(word, append(known, "kill")); len(near) > 0 && len(word) > 1 {
		return problem + "; expected '" + strings.Join(near[:min(len(near), maxSuggestions)], "' or '") + "'?"
	}
	examples := append(requests[:min(len(requests), maxSuggestions-1)], "help")
	return problem + "; try " + prose.ListWith(examples, "or")
}

// findSetting returns the name of the parameter that a line such as "r=1", "r 1" or "set r=1" tries to change, or "".
func findSetting(line string, protocol *engine.Protocol) string {
	word, rest := CutCommand(line)
	if word == "set" {
		word, _ = CutCommand(rest)
	}

	name, _, _ := strings.Cut(word, "=")
	if slices.ContainsFunc(protocol.Params, func(p engine.Param) bool { return p.Name == name }) {
		return name
	}
	return ""
}

// describeWrongArguments returns the error message for a request whose arguments do not fit its operation.
func describeWrongArguments(spec *engine.CallSpec) string {
	problem := "write " + formatRequest(spec)
	if len(requiredArguments(spec)) > 0 {
		problem += ", with one word of letters or digits for each argument"
	}
	return problem
}

// formatRequest returns an operation with its required arguments, such as "put KEY VALUE".
func formatRequest(spec *engine.CallSpec) string {
	return strings.Join(append([]string{spec.Name}, requiredArguments(spec)...), " ")
}

// requiredArguments returns the names of an operation's required arguments, in upper case.
func requiredArguments(spec *engine.CallSpec) (names []string) {
	for _, arg := range spec.Args {
		if !arg.Optional {
			names = append(names, strings.ToUpper(arg.Name))
		}
	}
	return names
}

// FailsExpectation reports whether a line is an expectation that is false at a point, or cannot be evaluated.
func FailsExpectation(line string, at *timeline.Point) bool {
	e, err := script.ParseEntry(line)
	if err != nil || e.Kind != script.Expect {
		word, _ := CutCommand(line)
		return word == "expect"
	}
	x, err := script.Compile(e.Text, at.State().System())
	if err != nil {
		return true
	}

	holds, err := x.HoldsAt(at)
	return err != nil || !holds
}

// maxSteps is the most steps that one step command takes.
const maxSteps = 1000

// ParseStepCount parses the argument of the command "step [N]". It returns the number, or what is wrong with it.
func ParseStepCount(argument string) (n int, problem string) {
	if argument == "" {
		return 1, ""
	}
	n, err := strconv.Atoi(argument)
	if err != nil || n < 1 || n > maxSteps {
		return 0, fmt.Sprintf("write step, or step and a number from 1 to %d", maxSteps)
	}
	return n, ""
}

// DescribeReading returns the sentence that tells the user how a line was interpreted, or "" if it was unchanged.
func DescribeReading(typed, meant string) string {
	if meant == typed {
		return ""
	}
	return show.Clean("Read as: " + meant + ".")
}
