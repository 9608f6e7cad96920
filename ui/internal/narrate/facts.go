package narrate

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/ui/internal/narrate/outlook"
)

// Fact formats a fact with the template of its kind.
func Fact(p *engine.Protocol, f engine.Fact) string { return p.Named(formatFact(p, f)) }

// formatFact is Fact without the user's names for the nodes in its key and its value.
func formatFact(p *engine.Protocol, f engine.Fact) string {
	if k := p.Fact(f.Kind); k != nil && k.Says != "" {
		return fillFact(p, k.Says, f)
	}
	words := []string{p.NodeName(f.Node), f.Kind, f.Key, p.Format("fact "+f.Kind, f.Key, f.Value)}
	return strings.Join(slices.DeleteFunc(words, func(s string) bool { return s == "" }), " ")
}

// fillFact fills a template with a fact of a declared kind.
func fillFact(p *engine.Protocol, template string, f engine.Fact) string {
	f.Value = p.Format("fact "+f.Kind, f.Key, f.Value)
	k := p.Fact(f.Kind)
	return ExpandBraces(template, func(name string) (string, bool) {
		switch name {
		case "node":
			return p.NodeName(f.Node), true
		case "key":
			return f.Key, true
		case "value":
			if k.FormatValue != nil {
				return k.FormatValue(f.Value), true
			}
			return f.Value, true
		}
		return "", false
	})
}

// OtherFact is the symbol of a milestone whose kind declares none.
const OtherFact = "◆"

// Milestone is a fact that gets a line of its own in the narration.
type Milestone struct {
	Glyph string
	Text  string
	Fact  engine.Fact
}

// String returns the symbol and the text: "★ chosen: pear in 1.P1".
func (m Milestone) String() string { return m.Glyph + " " + m.Text }

func (m Milestone) isDecision(sys *engine.System) bool {
	return outlook.IsDecision(sys.Protocol().Fact(m.Fact.Kind))
}

// Milestones returns the facts recorded by a step whose kinds are declared as milestones.
func Milestones(s *engine.Step) []Milestone {
	p := s.From.System().Protocol()
	var out []Milestone
	for _, f := range s.Facts {
		k := p.Fact(f.Kind)
		if k == nil || !k.Milestone {
			continue
		}
		glyph := cmp.Or(k.Glyph, OtherFact)
		after, named := s.World(), f
		named.Node = engine.NodeID(WithDisplayNames(after.System(), string(f.Node))) // even if a value has the same name
		out = append(out, Milestone{glyph, strings.TrimPrefix(WithDisplayNamesIn(after, formatFact(after.Protocol(), named)), glyph+" "), f})
	}
	return out
}

// Outcomes describes each client operation that ended between two states.
func Outcomes(before, after *engine.World) (lines []string) {
	for _, op := range endedOps(before, after) {
		lines = append(lines, describeOutcome(after, op))
	}
	return lines
}

// endedOps returns the client operations that ended between two states.
func endedOps(before, after *engine.World) []*engine.Op {
	known := before.History().Last()
	var out []*engine.Op
	for op := range after.History().Recent() {
		if known != nil && op.ID == known.ID {
			break
		}
		if op.Outcome != engine.Pending {
			out = append(out, op)
		}
	}
	slices.Reverse(out)
	return out
}

// Outcome describes how a client operation ended: "c1's put(k, v1) succeeds".
func Outcome(p *engine.Protocol, op *engine.Op) string {
	id := op.Outcome.String()
	switch {
	case op.Outcome == engine.OK && op.Value == "":
		id = "ok-nothing"
	case op.Outcome == engine.Failed && op.Value != "":
		id = "failed-value"
	}
	named := *op
	named.Args = p.NamedCall(op.Name, op.Args)
	return fillPhrase(id, engine.NodeID(p.NodeName(op.Client)), formatOperation(p, &named), p.Named(op.Value))
}

// describeOutcome is Outcome as the client's card in w has it: a write usually returns just "ok".
func describeOutcome(w *engine.World, op *engine.Op) string {
	shown := outlook.WithCardResponse(w, op)

	// After a retry, "via" would credit a server that has not answered.
	args, via := engine.SplitVia(op.Args)
	lastServer := declare.RoleOf(w.System(), op.Client).LastServer
	if lastServer != nil && op.Outcome == engine.OK && lastServer(w.Node(op.Client)) != via {
		shown.Args = args
	}
	return nameHosts(w, Outcome(w.Protocol(), shown))
}
