package explain

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/show"
)

// Brief returns the violation, the fault or the decision at p in two or three words, such as "A2
// crashed" or "fig chosen". It returns "" if there is none.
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
		return nameNode(sys, p.Choice.From) + " crashed"
	case m.Kind == Fault:
		return m.Mark
	}
	for _, fact := range p.Explain().Facts {
		if kind := sys.Protocol().Fact(fact.Kind); kind != nil && kind.Decision != "" {
			return show.Clean(subjectOf(p.State(), fact, kind) + " " + kind.Decision)
		}
	}
	return ""
}

// subjectOf returns what a decision is about: its value if that is meant to be shown, or else its node.
func subjectOf(w *engine.World, fact engine.Fact, kind *engine.FactKind) string {
	switch {
	case kind.FormatValue != nil:
		return show.OnScreenIn(w, kind.FormatValue(fact.Value))
	case kind.Done != "":
		return show.OnScreenIn(w, fact.Value)
	}
	return nameNode(w.System(), fact.Node)
}
