package run

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/playback/action"
	"synod/ui/show"
)

// breakpoint is a condition that pauses autoplay. hit describes the match at a point, or returns
// "".
type breakpoint struct {
	text string
	hit  func(p *timeline.Point) string
}

// maxRunSteps is the number of steps after which runUntil gives up.
const maxRunSteps = script.MostUntil

// runUntil takes steps until found describes a match or there is another reason to pause. It
// returns why it stopped.
func (s *Session) runUntil(found func(*timeline.Point) string) string {
	from := s.Time.Cursor()
	for n := 1; n <= maxRunSteps; n++ {
		if n > 1 && (s.Pose() || s.Question() != nil) {
			return MsgAsk
		}
		before := s.Time.Cursor()
		result, ok := s.stepOnce(from)
		at := s.Time.Cursor()
		why := found(at)
		switch {
		case at == before:
			return result.Text
		case why != "":
			return "Stopped: " + why + " (" + show.Steps(n) + " on)."
		}
		why = s.pauseReason(at)
		if why != "" {
			return why
		}
		if !ok || !slices.Contains([]action.Kind{action.Done, action.ScriptOver, action.ScriptGoesBack}, result.Kind) {
			return result.Text
		}
	}
	return fmt.Sprintf(msgRunMost, maxRunSteps)
}

// cmdUntil runs on, first with the script and then with the first available choices, until an
// expression holds.
func (s *Session) cmdUntil(text string) (msg, problem string) {
	if text == "" {
		return "", msgUntilWhat
	}
	x, problem := s.compileArg(text, len("until "))
	if problem != "" {
		return "", problem
	}
	if holds, err := x.HoldsAt(s.Time.Cursor()); err != nil {
		return "", formatLineError(err, len("until "))
	} else if holds {
		return "It is already true here: " + text, ""
	}
	msg = s.runUntil(func(p *timeline.Point) string {
		if holds, err := x.HoldsAt(p); err == nil && holds {
			return text + " holds here"
		}
		return ""
	})
	return msg, ""
}

// pauseReason returns why autoplay must pause at p, a violation or a breakpoint, or "".
func (s *Session) pauseReason(p *timeline.Point) string {
	if p.Parent == nil {
		return ""
	}
	if why := s.Broke(p); why != "" {
		return why
	}
	if why := s.describeEndOfReplay(p); why != "" {
		return why
	}
	for i, b := range s.debug.breakpoints {
		if why := b.hit(p); why != "" {
			return show.Clean(fmt.Sprintf("Stopped at breakpoint %d: %s.", i+1, why))
		}
	}
	return ""
}

// cmdBreak sets a breakpoint. Without an argument it lists them.
func (s *Session) cmdBreak(text string) (msg, problem string) {
	if text == "" {
		return s.describeBreakpoints(), ""
	}
	if text == "property" {
		s.debug.lenient = false
		return s.describeBreakpoints(), ""
	}
	b, problem := s.parseBreakpoint(text)
	if problem != "" {
		return "", problem
	}
	if !slices.ContainsFunc(s.debug.breakpoints, func(o breakpoint) bool { return o.text == b.text }) {
		s.debug.breakpoints = append(s.debug.breakpoints, b)
	}
	return s.describeBreakpoints(), ""
}

func (s *Session) parseBreakpoint(text string) (b breakpoint, problem string) {
	sys := s.Time.Cursor().World.System()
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
			return b, show.Clean("there is no message kind '" + rest + "'; expected " + engine.Nearest(rest, kinds))
		}
		return breakpoint{"kind " + rest, func(p *timeline.Point) string { return matchKind(p, rest) }}, ""
	case "node":
		rest = sys.ID(rest)
		if nodes := sys.NodeNames(); !slices.Contains(nodes, rest) {
			return b, show.Clean("there is no node '" + rest + "'; expected " + sys.Nearest(rest, nodes))
		}
		return breakpoint{text, func(p *timeline.Point) string { return matchNode(p, engine.NodeID(rest)) }}, ""
	case "when":
		text = rest
	}
	x, problem := s.compileArg(text, len("break "))
	if problem != "" {
		return b, problem
	}
	if _, err := x.HoldsAt(s.Time.Cursor()); err != nil {
		return b, formatLineError(err, len("break "))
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

// matchNode returns the choice that led to p if node id took part in it or was changed, and
// otherwise "".
func matchNode(p *timeline.Point, id engine.NodeID) string {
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
func (s *Session) cmdUnbreak(text string) (msg, problem string) {
	if text == "property" {
		s.debug.lenient = true
		return s.describeBreakpoints(), ""
	}
	i, problem := findItem(text, s.breakpointTexts(), "set to stop at")
	switch {
	case problem != "":
		return "", problem
	case i < 0:
		s.debug.breakpoints, s.debug.lenient = nil, true
	default:
		s.debug.breakpoints = slices.Delete(s.debug.breakpoints, i, i+1)
	}
	return s.describeBreakpoints(), ""
}

func (s *Session) breakpointTexts() (out []string) {
	for _, b := range s.debug.breakpoints {
		out = append(out, b.text)
	}
	return out
}

func (s *Session) describeBreakpoints() string {
	first := "Playback stops when an invariant is violated. "
	if s.debug.lenient {
		first = "Playback does not stop when an invariant is violated. "
	}
	if len(s.debug.breakpoints) == 0 {
		return first
	}
	return first + "Breakpoints: " + numberedList("", s.breakpointTexts())
}

// NodeNext advances to the next step in which node id takes part, playing on past the known run if
// necessary.
func (s *Session) NodeNext(id engine.NodeID) string {
	return s.runUntil(func(p *timeline.Point) string {
		if matchNode(p, id) != "" {
			return s.nodeName(id) + " takes part"
		}
		return ""
	})
}

// NodeBefore goes back to the previous step in which node id took part.
func (s *Session) NodeBefore(id engine.NodeID) string {
	for p := s.Time.Cursor().Parent; p != nil; p = p.Parent {
		if matchNode(p, id) != "" {
			s.Seek(p.Step)
			return ""
		}
	}
	return "Before this step " + s.nodeName(id) + " did nothing."
}

func (s *Session) nodeName(id engine.NodeID) string {
	return s.Time.Cursor().World.System().Protocol().NodeName(id)
}
