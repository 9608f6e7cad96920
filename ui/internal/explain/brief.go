package explain

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
)

// Brief returns the key moment at p in two or three words, such as "A2 crashed" or "fig chosen". It
// returns "" if there is none, or if it is a fact that decides nothing.
func Brief(p *timeline.Point) string {
	m, ok := MomentAt(p)
	if !ok {
		return ""
	}
	sys := p.State().System()
	switch {
	case m.Kind == Violation:
		i := slices.IndexFunc(sys.Properties(), func(property engine.Property) bool { return property.ID == m.ID })
		return "✗ " + strings.ToLower(nameViolation(&sys.Properties()[i]))
	case p.Choice.Verb == engine.CrashHost:
		return displayText(sys, string(p.Choice.From)) + " crashed"
	case m.Kind == Decided:
		for _, fact := range p.Explain().Facts {
			if kind := sys.Protocol().Fact(fact.Kind); fact.Kind == m.ID && kind.Decision != "" {
				return displayText(sys, subjectOf(fact, kind)+" "+kind.Decision)
			}
		}
		return ""
	}
	if m.Mark != "" {
		return strings.TrimPrefix(m.Mark, "★ ")
	}
	return strings.TrimSuffix(m.Headline, ".")
}

// subjectOf returns what a decision is about: its value, or else its node.
func subjectOf(fact engine.Fact, kind *engine.FactKind) string {
	switch {
	case fact.Value == "":
		return string(fact.Node)
	case kind.FormatValue != nil:
		return kind.FormatValue(fact.Value)
	}
	return fact.Value
}
