package debugger

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/usertext"
	"synod/ui/internal/narrate"
)

// breakpoint is a condition that pauses autoplay. hit describes the match at a point, or returns
// "".
type breakpoint struct {
	text string
	hit  func(p *timeline.Point) string
}

// cmdBreak sets a breakpoint. Without an argument it lists them.
func (d *Debugger) cmdBreak(text string) (msg, problem string) {
	if text == "" {
		return d.describeBreakpoints(), ""
	}
	if text == "property" {
		d.lenient = false
		return d.describeBreakpoints(), ""
	}
	b, problem := d.parseBreakpoint(text)
	if problem != "" {
		return "", problem
	}
	if !slices.ContainsFunc(d.breakpoints, func(o breakpoint) bool { return o.text == b.text }) {
		d.breakpoints = append(d.breakpoints, b)
	}
	return d.describeBreakpoints(), ""
}

func (d *Debugger) parseBreakpoint(text string) (b breakpoint, problem string) {
	sys := d.time.Cursor().World.System()
	word, rest, _ := strings.Cut(text, " ")
	rest = strings.TrimSpace(rest)
	switch word {
	case "kind":
		for _, k := range sys.Protocol().Kinds { // accept the short name and the alias too
			if rest != "" && (k.Short == rest || k.Alias == rest) && sys.Protocol().Kind(rest) == nil {
				rest = k.ID
			}
		}
		if kinds := sys.Protocol().KindNames(); !slices.Contains(kinds, rest) {
			return b, narrate.Clean("there is no message kind '" + rest + "'; expected " + usertext.Nearest(rest, kinds))
		}
		return breakpoint{"kind " + rest, func(p *timeline.Point) string { return matchKind(p, rest) }}, ""
	case "node":
		rest = sys.ID(rest)
		if nodes := sys.NodeNames(); !slices.Contains(nodes, rest) {
			return b, narrate.Clean("there is no node '" + rest + "'; expected " + sys.Nearest(rest, nodes))
		}
		return breakpoint{text, func(p *timeline.Point) string { return MatchNode(p, engine.NodeID(rest)) }}, ""
	case "when":
		text = rest
	}
	x, problem := d.compileArg(text, len("break "))
	if problem != "" {
		return b, problem
	}
	if _, err := x.HoldsAt(d.time.Cursor()); err != nil {
		return b, FormatLineError(err, len("break "))
	}
	return breakpoint{"when " + text, func(p *timeline.Point) string { return matchRisingEdge(x, p) }}, ""
}

// matchKind returns the choice that led to p if it took a message of the given kind, and otherwise
// "".
func matchKind(p *timeline.Point, kind string) string {
	if step := p.Explain(); step != nil && step.Taken != nil && step.Taken.Kind == kind {
		return p.Choice.Line()
	}
	return ""
}

// MatchNode returns the choice that led to p if node id took part in it or was changed, and
// otherwise "".
func MatchNode(p *timeline.Point, id engine.NodeID) string {
	step := p.Explain()
	if step == nil {
		return ""
	}
	m := step.Taken
	if slices.Contains(step.Changed(), id) || (p.Choice.From == id && m == nil) || (m != nil && m.To == id) {
		return p.Choice.Line()
	}
	return ""
}

// matchRisingEdge describes x if it holds at p but not at p's parent, and otherwise returns "".
func matchRisingEdge(x expression, p *timeline.Point) string {
	if before, err := x.HoldsAt(p.Parent); err != nil || before {
		return ""
	}
	if holds, err := x.HoldsAt(p); err != nil || !holds {
		return ""
	}
	return x.text + " holds here"
}

// cmdUnbreak removes a breakpoint, by text or number. Without an argument it removes all.
func (d *Debugger) cmdUnbreak(text string) (msg, problem string) {
	if text == "property" {
		d.lenient = true
		return d.describeBreakpoints(), ""
	}
	i, problem := findItem(text, d.breakpointTexts(), "set to stop at")
	switch {
	case problem != "":
		return "", problem
	case i < 0:
		d.breakpoints, d.lenient = nil, true
	default:
		d.breakpoints = slices.Delete(d.breakpoints, i, i+1)
	}
	return d.describeBreakpoints(), ""
}

func (d *Debugger) breakpointTexts() (out []string) {
	for _, b := range d.breakpoints {
		out = append(out, b.text)
	}
	return out
}

func (d *Debugger) describeBreakpoints() string {
	first := "Playback stops when an invariant is violated. "
	if d.lenient {
		first = "Playback does not stop when an invariant is violated. "
	}
	if len(d.breakpoints) == 0 {
		return first
	}
	return first + "Breakpoints: " + numberedList("", d.breakpointTexts())
}

// StopsAtViolations reports whether playing pauses where an invariant is violated.
func (d *Debugger) StopsAtViolations() bool { return !d.lenient }

// DescribeStop returns the message for the first breakpoint that matches at p, or "".
func (d *Debugger) DescribeStop(p *timeline.Point) string {
	for i, b := range d.breakpoints {
		if why := b.hit(p); why != "" {
			return narrate.Clean(fmt.Sprintf("Stopped at breakpoint %d: %s.", i+1, why))
		}
	}
	return ""
}
