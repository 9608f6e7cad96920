// Package debugger holds the user's watches, breakpoints and bans, none of which affects the state of a run or is
// recorded. A ban is a kind of step that the model checker must not take. The package also completes the lines
// of the prompt.
package debugger

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/usertext"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/narrate"
)

// Debugger belongs to one run, and works at its cursor.
type Debugger struct {
	time       *timeline.Timeline
	headerBans []engine.Ban

	watches     []expression
	values      []Watch // the watches' values at the cursor
	breakpoints []breakpoint
	lenient     bool          // do not pause at violations
	never       *[]engine.Ban // overrides the header's bans, unless nil
}

// New returns a debugger for a run whose header has the given bans.
func New(time *timeline.Timeline, headerBans []engine.Ban) *Debugger {
	return &Debugger{time: time, headerBans: headerBans}
}

var commands = map[string]func(d *Debugger, rest string) (msg, problem string){
	"watch": (*Debugger).cmdWatch, "unwatch": (*Debugger).cmdUnwatch,
	"break": (*Debugger).cmdBreak, "unbreak": (*Debugger).cmdUnbreak,
	"never": (*Debugger).cmdNever, "allow": (*Debugger).cmdAllow,
}

// ListCommands returns the debugger's commands.
func ListCommands() []string { return slices.Sorted(maps.Keys(commands)) }

// Execute runs the command that word names. handled reports whether the debugger has such a command.
func (d *Debugger) Execute(word, argument string) (msg, problem string, handled bool) {
	command, handled := commands[word]
	if handled {
		msg, problem = command(d, argument)
	}
	return msg, problem, handled
}

type expression struct {
	text string
	*script.Expr
}

// compileArg compiles an expression that begins at byte from of the line.
func (d *Debugger) compileArg(text string, from int) (x expression, problem string) {
	x.text = text
	e, err := script.Compile(text, d.time.Cursor().World.System())
	if err != nil {
		return x, FormatLineError(err, from)
	}
	x.Expr = e
	return x, ""
}

// cmdWatch adds an expression to the watches. Without an argument it lists them.
func (d *Debugger) cmdWatch(text string) (msg, problem string) {
	if text == "" {
		return numberedList("Nothing is watched. watch EXPRESSION shows its value at each step.", expressionTexts(d.watches)), ""
	}
	x, problem := d.compileArg(text, len("watch "))
	if problem != "" {
		return "", problem
	}
	if _, err := x.EvalAt(d.time.Cursor()); err != nil {
		return "", FormatLineError(err, len("watch "))
	}
	if !slices.Contains(expressionTexts(d.watches), text) {
		d.watches = append(d.watches, x)
	}
	d.Update()
	return "Watched: " + text + ". Its value is shown at each step; unwatch removes it.", ""
}

func expressionTexts(all []expression) (out []string) {
	for _, x := range all {
		out = append(out, x.text)
	}
	return out
}

// numberedList joins items as "1. a 2. b", or returns none if there are no items.
func numberedList(none string, all []string) string {
	if len(all) == 0 {
		return none
	}
	var out []string
	for i, text := range all {
		out = append(out, fmt.Sprintf("%d. %s", i+1, text))
	}
	return strings.Join(out, "   ")
}

// cmdUnwatch removes a watch, by text or number. Without an argument it removes all.
func (d *Debugger) cmdUnwatch(text string) (msg, problem string) {
	i, problem := findItem(text, expressionTexts(d.watches), "watched")
	switch {
	case problem != "":
		return "", problem
	case i < 0:
		d.watches = nil
	default:
		d.watches = slices.Delete(d.watches, i, i+1)
	}
	d.Update()
	return numberedList("Nothing is watched.", expressionTexts(d.watches)), ""
}

// findItem returns the index of the item that text names or numbers, or -1, meaning all, if text is
// empty.
func findItem(text string, all []string, what string) (i int, problem string) {
	if text == "" {
		return -1, ""
	}
	if i := slices.Index(all, text); i >= 0 {
		return i, ""
	}
	if n, err := strconv.Atoi(text); err == nil && n >= 1 && n <= len(all) {
		return n - 1, ""
	}
	return 0, narrate.Clean(numberedList("nothing is "+what, all) + "; expected one of them, or its number")
}

// Watch is a watched expression with its value at the cursor.
type Watch struct {
	Text, Value string
	HasChanged  bool // the last step changed it
}

// Watched returns the watched expressions with their values as of the last Update.
func (d *Debugger) Watched() []Watch { return d.values }

// Update evaluates the watched expressions at the cursor.
func (d *Debugger) Update() {
	d.values = nil
	at := d.time.Cursor()
	for _, x := range d.watches {
		now := formatValueAt(x, at)
		fresh := at.Parent != nil && formatValueAt(x, at.Parent) != now
		d.values = append(d.values, Watch{Text: narrate.Clean(x.text), Value: narrate.Clean(now), HasChanged: fresh})
	}
}

func formatValueAt(x expression, p *timeline.Point) string {
	v, err := x.EvalAt(p)
	if err != nil {
		return "? " + err.Error()
	}
	return script.Literal(v)
}

// completions returns the debugger commands that remove a current breakpoint, ban or watch.
func (d *Debugger) completions() (out []string) {
	out = append(out, "unbreak property")
	for _, b := range d.breakpoints {
		out = append(out, "unbreak "+b.text)
	}
	if d.never != nil {
		out = append(out, PrependAll("allow ", banLines(*d.never))...)
	}
	return append(out, PrependAll("unwatch ", expressionTexts(d.watches))...)
}

// Bans returns the choices that searches must not take: those in the header, as changed by
// never and allow.
func (d *Debugger) Bans() []engine.Ban {
	if d.never == nil {
		return d.headerBans
	}
	return *d.never
}

func banLines(all []engine.Ban) (out []string) {
	for i := range all {
		out = append(out, all[i].Line())
	}
	return out
}

const noBans = "The model checker may take any step of the fault model. To exclude one, type: never crash A1"

// cmdNever bans a kind of choice from all searches. Without an argument it lists the bans.
func (d *Debugger) cmdNever(line string) (msg, problem string) {
	if line == "" {
		return numberedList(noBans, banLines(d.Bans())), ""
	}
	b, err := script.ParseBan(line)
	if err != nil {
		return "", FormatLineError(err, len("never "))
	}
	here := d.time.Cursor().World
	m, err := script.Bans(engine.Menu{Never: []engine.Ban{b}}, here.System())
	if err != nil {
		return "", FormatLineError(err, len("never "))
	}
	if _, err := modelcheck.From(here, m, modelcheck.Network(here)); err != nil {
		return "", FormatLineError(err, 0)
	}
	if all := d.Bans(); !slices.Contains(banLines(all), b.Line()) {
		all = append(slices.Clone(all), b)
		d.never = &all
	}
	return "The model checker now excludes: " + b.Line() + ". allow undoes that.", ""
}

// cmdAllow lifts a ban or, without an argument, all of them.
func (d *Debugger) cmdAllow(line string) (msg, problem string) {
	all := slices.Clone(d.Bans())
	if b, err := script.ParseBan(line); line != "" && err == nil {
		line = b.Line()
	}
	switch i, problem := findItem(line, banLines(all), "ruled out"); {
	case problem != "":
		return "", problem
	case i < 0:
		all = nil
	default:
		all = slices.Delete(all, i, i+1)
	}
	d.never = &all
	return numberedList(noBans, banLines(all)), ""
}

// FormatLineError formats an error in the part of a line that begins at byte from, with its column
// in the whole line.
func FormatLineError(err error, from int) string {
	if bad, ok := errors.AsType[*usertext.SyntaxError](err); ok {
		return narrate.Clean(fmt.Sprintf("column %d: %s; expected %s", bad.Col+max(0, from), bad.Problem, bad.Expected))
	}
	var e *script.Error
	if errors.As(err, &e) && e.Col > 0 {
		return narrate.Clean(fmt.Sprintf("column %d: %s", e.Col+max(0, from), e.Problem))
	}
	return narrate.Clean(err.Error())
}
