package explain

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/timeline"
	"synod/engine/vocabulary"
	"synod/ui/internal/narrate"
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
		return BriefViolation(&sys.Properties()[i])
	case p.Choice.Verb == engine.CrashHost:
		return nameNode(sys, p.Choice.From) + " crashed"
	case m.Kind == Fault:
		return m.Mark
	}
	for _, fact := range p.Explain().Facts {
		if kind := sys.Protocol().Fact(fact.Kind); kind != nil && kind.Decision != "" {
			return narrate.Clean(subjectOf(p.State(), fact, kind) + " " + kind.Decision)
		}
	}
	return ""
}

// BriefViolation returns a few words for a violation of p, such as "✗ stale read".
func BriefViolation(p *engine.Property) string {
	name := NameViolation(p)
	first, size := utf8.DecodeRuneInString(name)
	return "✗ " + string(unicode.ToLower(first)) + name[size:]
}

// SimplifyViolation words a violation in the run to w for a beginner, with the names that the screen shows. An operation
// is named by its client instead of its ID, and the orders that the linearizability check has tried are left out.
func SimplifyViolation(t engine.Tally, w *engine.World) string {
	_, brief := wordViolation(t, w.History())
	return NameByClient(narrate.WithDisplayNamesIn(w, brief), w)
}

// NameByClient names the operations in a text about the state w by their clients, and removes a final full stop.
// The text must have the names that the screen shows.
func NameByClient(text string, w *engine.World) string {
	var words []vocabulary.OwnWord
	for _, op := range w.History().Ops() {
		shown := engine.Op{ID: narrate.WithDisplayNames(w.System(), op.ID), Name: op.Name}
		client := narrate.WithDisplayNames(w.System(), string(op.Client))
		words = append(words, vocabulary.OwnWord{Plain: shown.Title(), Own: client + "'s " + op.Name})
	}
	return strings.TrimSuffix(vocabulary.Reword(text, words), ".")
}

// ViolationOf returns how the run to p has violated the promised property with the given name. It is zero if it has not.
func ViolationOf(p *timeline.Point, name string) engine.Tally {
	properties := p.State().System().Properties()
	for i, tally := range p.Score {
		if tally.Broken != "" && properties[i].Name == name {
			return tally
		}
	}
	return engine.Tally{}
}

// subjectOf returns the subject of a short phrase about a decision. That is the value in "fig chosen", but the node
// in "S1 elected".
func subjectOf(w *engine.World, fact engine.Fact, kind *engine.FactKind) string {
	isAboutValue := kind.Done != "" // the kind has a verb for what happens to the value, such as "chosen"
	switch {
	case kind.FormatValue != nil:
		return narrate.WithDisplayNamesIn(w, kind.FormatValue(fact.Value))
	case isAboutValue:
		return narrate.WithDisplayNamesIn(w, fact.Value)
	}
	return nameNode(w.System(), fact.Node)
}
