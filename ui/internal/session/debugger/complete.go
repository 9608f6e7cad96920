package debugger

import (
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
)

// Complete returns the completions of a partial line for the prompt: the steps that menu allows,
// commands with their arguments, and expressions.
func (d *Debugger) Complete(line string, menu engine.Menu) []string {
	if head, x, ok := cutExpression(line); ok {
		return d.CompleteExpression(head, x)
	}
	first, _, more := strings.Cut(line, " ")
	if !more {
		return FilterByPrefix(commandWords(), first)
	}
	if rest, ok := strings.CutPrefix(line, "why "); ok {
		return PrependAll("why ", FilterByPrefix(d.candidateLines(menu), rest))
	}
	return FilterByPrefix(d.candidateLines(menu), line)
}

// expressionCommands are the commands that take an expression.
var expressionCommands = []string{"expect ", "until ", "watch ", "break when "}

// cutExpression splits line into a command that takes an expression, and that expression.
func cutExpression(line string) (head, x string, ok bool) {
	for _, head := range expressionCommands {
		if x, ok := strings.CutPrefix(line, head); ok {
			return head, x, true
		}
	}
	return "", "", false
}

// commandWords returns the words that a line can begin with.
func commandWords() []string {
	words := []string{"back ", "expect ", "labels ", "mark ", "until ", "why "}
	for word := range commands {
		words = append(words, word+" ")
	}
	for _, v := range script.Verbs() {
		words = append(words, v+" ")
	}
	slices.Sort(words)
	return slices.Compact(words)
}

// candidateLines returns the lines that the prompt can complete at the cursor: legal steps, client calls, commands,
// and jumps to marks. A line that ends in a space is a prefix, to which the user adds arguments.
func (d *Debugger) candidateLines(menu engine.Menu) []string {
	w := d.time.Cursor().World
	sys := w.System()

	lines := prose.FormatEach(w.Enabled(&menu, nil), engine.Choice.Line)

	for _, n := range sys.Nodes() {
		for _, spec := range sys.CallSpecs(n.ID) {
			lines = append(lines, "call "+string(n.ID)+" "+spec.Name+" ")
		}
		lines = append(lines, "break node "+string(n.ID))
	}
	for _, h := range sys.Hosts() {
		lines = append(lines, "assume "+string(h)+" "+engine.Wiped)
	}
	for _, k := range sys.Protocol().Kinds {
		lines = append(lines, "break kind "+k.ID)
	}

	for _, name := range sys.Protocol().LabelNames() {
		lines = append(lines, "labels "+name)
	}

	lines = append(lines, "break property", "break when ", "undo")
	lines = append(lines, d.completions()...)
	return append(lines, d.backLines()...)
}

func (d *Debugger) backLines() []string {
	var lines []string
	for _, b := range d.time.Branches() {
		for p := b.Tip(); p != nil && p.Branch == b; p = p.Parent {
			if p.Name != "" {
				lines = append(lines, "back "+p.Name)
			}
		}
	}
	return lines
}

// FilterByPrefix returns the lines that begin with text, sorted and without duplicates.
func FilterByPrefix(lines []string, text string) []string {
	var out []string
	for _, l := range lines {
		if strings.HasPrefix(l, text) {
			out = append(out, narrate.Clean(l))
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// PrependAll prepends head to each line, in place.
func PrependAll(head string, lines []string) []string {
	for i := range lines {
		lines[i] = head + lines[i]
	}
	return lines
}

var (
	inText = regexp.MustCompile(`([a-z]+)\(((?:"[^"]*", *)*)"([^"]*)$`) // a call that ends in an unterminated string
	inWord = regexp.MustCompile(`[A-Za-z]*$`)
)

// CompleteExpression completes the last word of expression x: a function name or a string argument.
// Each result begins with head.
func (d *Debugger) CompleteExpression(head, x string) []string {
	if at := inText.FindStringSubmatchIndex(x); at != nil {
		call, nth, text := x[at[2]:at[3]], strings.Count(x[at[4]:at[5]], ","), x[at[6]:at[7]]
		names := d.argumentNames(call, nth, x[at[4]:at[5]])
		return PrependAll(head+x[:at[6]], closeQuotes(FilterByPrefix(names, text)))
	}
	word := inWord.FindString(x)
	var calls []string
	for _, usage := range script.Functions() {
		name, args, _ := strings.Cut(usage, "(")
		switch {
		case args == ")":
			calls = append(calls, name+"()")
		case strings.HasPrefix(args, "["):
			calls = append(calls, name+"(")
		default:
			calls = append(calls, name+`("`)
		}
	}
	return PrependAll(head+strings.TrimSuffix(x, word), FilterByPrefix(calls, word))
}

// closeQuotes appends a closing quote to each name, in place.
func closeQuotes(names []string) []string {
	for i := range names {
		names[i] += `"`
	}
	return names
}

// argumentNames returns the possible values of the nth argument of function call. before is the
// text of the preceding arguments. Operations, fields and timers come from the current state.
func (d *Debugger) argumentNames(call string, nth int, before string) []string {
	if names := script.ArgumentNames(d.time.Cursor().World.System(), call, nth); names != nil {
		return names
	}
	for _, usage := range script.Functions() {
		name, args, _ := strings.Cut(strings.TrimSuffix(usage, ")"), "(")
		words := strings.Split(args, ", ")
		if name != call || nth >= len(words) {
			continue
		}
		switch words[nth] {
		case "operation":
			return d.operationIDs()
		case "name", "timer":
			return d.fieldOrTimerNames(strings.Trim(before, `", `), words[nth] == "timer")
		}
	}
	return nil
}

func (d *Debugger) operationIDs() (names []string) {
	for _, op := range d.time.Cursor().World.History().Ops() {
		names = append(names, op.ID)
	}
	return names
}

func (d *Debugger) fieldOrTimerNames(node string, timers bool) (names []string) {
	w := d.time.Cursor().World
	switch id := engine.NodeID(node); {
	case w.Node(id) == nil:
	case timers:
		for _, t := range w.Timers(id) {
			names = append(names, t.Name)
		}
	default:
		for _, f := range w.Node(id).Fields() {
			names = append(names, f.ID)
		}
	}
	return names
}
