// Package command reads the lines that a user types. An entrance is a place to type them: the screen's ":" prompt,
// plain mode, or the screen's list of requests. All entrances share one table of commands, and the rules of Parse.
// A typed line is read more leniently than a line of a file, but a doubtful guess is only suggested.
//
// The user at a prompt can correct a refused line. The author of a pipe cannot, so a line that a release has executed
// keeps its effect there, and gets a warning instead.
package command

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"synod/engine"
	"synod/ui/internal/freeplay/sim"
)

// Prompt is a place where the user types a line.
type Prompt uint8

// The entrances.
const (
	Screen   Prompt = iota
	Plain           // plain mode, on a terminal or in a pipe
	Requests        // accepts only client requests
)

// advice is what each entrance replies instead of doing something. It is empty for one that can do it. On the screen,
// {action} stands for that action's key.
type advice struct{ screen, plain string }

func (a advice) in(e Prompt) string {
	if e == Plain {
		return a.plain
	}
	return a.screen
}

// command is a word that a front end handles itself, unlike the lines that it passes to session.Session.Execute.
type command struct {
	word      string
	takes     *argument // nil if there is none to check
	readsRest bool      // the front end reads the rest of the line, although takes is nil
	actions   []string  // see ParsedLine.Actions
	advice
}

// argument describes what may follow a command.
type argument struct {
	usage string // a format, whose operand is the command
	fits  func(text string, sys *engine.System) bool
}

// table has every command. A front end has a handler for each one that has no advice for it.
var table = []command{
	{word: "step", takes: stepCount},
	{word: "forward"},
	{word: "back"},
	{word: "goto", takes: stepNumber},
	{word: "run", takes: duration},
	{word: "play", takes: duration, advice: advice{screen: playAdvice}},
	{word: "pause", advice: advice{plain: "time passes only with step, run or play"}},
	{word: "speed", takes: factor, actions: []string{"faster", "slower"},
		advice: advice{
			"Press {faster} to run faster, or {slower} to run slower.",
			"only the screen runs faster or slower; here, time passes with step, run or play",
		}},
	{word: "reset", actions: []string{"reset"},
		advice: advice{"Press {reset} to start over.", "only the screen can start over; here, undo takes back your last fault or request"}},

	{word: "state", takes: node},
	{word: "status", takes: node},
	{word: "network"},
	{word: "properties"},
	{word: "where"},
	{word: "why"},
	{word: "grid", readsRest: true},
	{word: "compare"},

	{word: "clients", takes: onOrOff},
	{word: "latency", takes: latency},
	{word: "loss", takes: percentage},

	{word: "?", advice: advice{screen: "Press {select} to go through the possible steps, and {take} to take one."}},
	{word: "script", actions: []string{"script"}, advice: advice{screen: "Press {script} to go back to the script."}},
	{word: "sandbox", advice: advice{screen: "Press {sandbox} for free play."}},
	{word: "answer", takes: answerNumber},
	{word: "hint", actions: []string{"hint"}, advice: advice{screen: "Press {hint} for a hint."}},
	{word: "try", advice: advice{screen: "Press {check} to run the model checker, or {try} for things to try."}},
	{word: "again", actions: []string{"reset"}, advice: advice{screen: "Press {reset} to start over."}},
	{
		word:    "next",
		actions: []string{"forward", "next"},
		advice:  advice{screen: "Press {forward} for the next step, or {next} for the next scenario."},
	},
	{word: "be", readsRest: true, advice: advice{screen: "Press {begin} for the start screen, and choose Decide."}},
	{word: "edit", advice: advice{plain: "only the screen has an editor; here, a line that starts with > adds a note"}},

	{word: "help", readsRest: true},
	{word: "quit"},
}

const playAdvice = "Press {play} to run or pause the cluster."

// aliases maps other spellings to the words of the table.
var aliases = map[string]string{"exit": "quit", "q": "quit", "bye": "quit"}

// ListCommands returns the commands for which an entrance needs a handler.
func ListCommands(e Prompt) (words []string) {
	for _, c := range table {
		if c.in(e) == "" {
			words = append(words, c.word)
		}
	}
	return words
}

// findCommand returns the table's entry for a word in lower case, or nil.
func findCommand(word string) *command {
	word = cmp.Or(aliases[word], word)
	if i := slices.IndexFunc(table, func(c command) bool { return c.word == word }); i >= 0 {
		return &table[i]
	}
	return nil
}

// canTake reports whether the command has a use for the rest of a line.
func (c *command) canTake(rest string, sys *engine.System) bool {
	if c.takes == nil {
		return rest == ""
	}
	return c.takes.fits(rest, sys)
}

// The limits of the arguments.
const (
	maxSteps   = 1000
	maxSeconds = 3600
)

var (
	stepCount = &argument{fmt.Sprintf("write %%s, or %%[1]s and a number from 1 to %d", maxSteps), func(text string, _ *engine.System) bool {
		n := ParseCount(text)
		return n >= 1 && n <= maxSteps
	}}
	stepNumber = &argument{"write %s and the number of a step, such as %[1]s 12", func(text string, _ *engine.System) bool {
		n, err := strconv.Atoi(text)
		return err == nil && n >= 0
	}}
	duration = &argument{fmt.Sprintf("%%s takes %g to %d seconds", sim.Tick.Seconds(), maxSeconds), func(text string, _ *engine.System) bool {
		d := ParseDuration(text)
		return text == "" || (d >= sim.Tick && d <= maxSeconds*time.Second)
	}}
	latency = &argument{
		fmt.Sprintf("%%s takes %g to %g seconds", sim.MinLatency.Seconds(), sim.MaxLatency.Seconds()),
		func(text string, _ *engine.System) bool {
			d := ParseDuration(text)
			return d >= sim.MinLatency && d <= sim.MaxLatency
		},
	}
	percentage = &argument{"%s takes 0 to 100 percent", func(text string, _ *engine.System) bool {
		n := parseNumber(text)
		return n >= 0 && n <= 100
	}}
	factor = &argument{"%s takes a number", func(text string, _ *engine.System) bool {
		return text == "" || ParseFactor(text) > 0
	}}
	answerNumber = &argument{"write %s and the number of an answer", func(text string, _ *engine.System) bool {
		return text != "" && ParseCount(text) > 0
	}}
	onOrOff = &argument{"write %s on, or %[1]s off", func(text string, _ *engine.System) bool {
		return strings.EqualFold(text, "on") || strings.EqualFold(text, "off")
	}}
	node = &argument{"write %s, or %[1]s and the name of a node", func(text string, sys *engine.System) bool {
		return text == "" || findNodes(text, sys) != nil
	}}
)

// ParseCount returns the number in an argument such as that of "step 3". It is 1 if the argument is empty, and 0 if the
// argument is no number.
func ParseCount(argument string) int {
	n, err := strconv.Atoi(cmp.Or(argument, "1"))
	if err != nil {
		return 0
	}
	return n
}

// ParseFactor returns the number in an argument such as "2x", or -1 if there is none.
func ParseFactor(argument string) float64 { return parseNumber(strings.TrimSuffix(argument, "x")) }

// ParseDuration returns the time in an argument such as "2", "2 s" or "200ms". It is not positive if there is none.
func ParseDuration(argument string) time.Duration {
	if d, err := time.ParseDuration(argument); err == nil {
		return d
	}
	return time.Duration(min(parseNumber(argument), 2*maxSeconds) * float64(time.Second))
}

// parseNumber returns the number in a text that may end in a unit, or -1 if there is none.
func parseNumber(text string) float64 {
	n, err := strconv.ParseFloat(strings.TrimSpace(strings.TrimRight(text, "s%")), 64)
	if err != nil || !(n >= 0) {
		return -1
	}
	return n
}

// findNodes returns the node with a name or, failing that, the nodes of the host with that name.
func findNodes(name string, sys *engine.System) []engine.NodeID {
	for _, n := range sys.Nodes() {
		if strings.EqualFold(string(n.ID), sys.ID(name)) || strings.EqualFold(sys.Protocol().NodeName(n.ID), name) {
			return []engine.NodeID{n.ID}
		}
	}
	for _, host := range sys.Hosts() {
		if strings.EqualFold(string(host), sys.ID(name)) {
			return sys.NodesOn(host)
		}
	}
	return nil
}
