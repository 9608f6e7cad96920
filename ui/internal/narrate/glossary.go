package narrate

import (
	_ "embed" // for go:embed
	"strings"

	"synod/engine"
	"synod/engine/vocabulary"
)

//go:embed glossary.txt
var glossaryText string

var generalTerms = vocabulary.MustTerms(glossaryText)

// Meaning is a glossary entry.
type Meaning struct {
	Word   string
	Kind   string // what the word names, such as "message" or "field"; may be empty
	Text   string
	Source string // the citation; empty for synod's own terms
}

// GeneralGlossary returns the glossary entries that belong to no protocol.
func GeneralGlossary() []Meaning {
	var out []Meaning
	for _, t := range generalTerms {
		out = append(out, Meaning{Clean(t.ID), "", Clean(t.Says), Clean(t.Source)})
	}
	return out
}

// ProtocolGlossary returns the glossary of protocol p, with its current labels: roles, messages, fields and
// other terms. A message kind without an entry is explained by its name in declared, the protocol
// with its original labels.
func ProtocolGlossary(p, declared *engine.Protocol) []Meaning {
	var out []Meaning
	for _, t := range p.Terms {
		if word, kind := termName(p, t); word != "" {
			out = append(out, Meaning{Clean(word), kind, Clean(t.Says + aliasNote(p, t)), Clean(t.Source)})
		}
	}
	for _, k := range declared.Kinds {
		if _, ok := p.Term("kind", k.ID); !ok {
			word, kind := termName(p, vocabulary.Term{Of: "kind", ID: k.ID})
			out = append(out, Meaning{Clean(word), kind, Clean(k.Name) + ".", ""})
		}
	}
	return out
}

// termName returns the display name of a term and its category. The name is empty if the protocol
// has no such role or message kind.
func termName(p *engine.Protocol, t vocabulary.Term) (word, kind string) {
	switch t.Of {
	case "role":
		if r := p.Role(t.ID); r != nil {
			return r.Label(), "role"
		}
		return "", ""
	case "kind":
		k := p.Kind(t.ID)
		if k == nil {
			return "", ""
		}
		if k.Short != "" && !strings.EqualFold(k.Short, k.Name) {
			return k.Short + " " + k.Name, "message"
		}
		return k.Name, "message"
	case "field":
		if t.ID == "*" {
			return "any other field", "field"
		}
		return p.FieldName(t.ID), "field"
	}
	return t.ID, ""
}

// aliasNote returns a sentence with the other name of the field or message kind that t explains, or "".
func aliasNote(p *engine.Protocol, t vocabulary.Term) string {
	if t.Of == "field" && p.FieldName(t.ID) != p.Named(t.ID) {
		return " Expressions call it " + t.ID + "."
	}
	if k := p.Kind(t.ID); t.Of == "kind" && k != nil && k.Alias != "" {
		return " Also written " + k.Alias + "."
	}
	return ""
}

// SystemGlossary returns the properties and switchable rules of a system as glossary entries.
func SystemGlossary(sys *engine.System) []Meaning {
	var out []Meaning
	for _, p := range sys.Properties() {
		out = append(out, Meaning{Clean(p.Name), "property " + p.ID, Clean(p.Statement), Clean(p.Source)})
	}
	for _, r := range sys.Protocol().Rules {
		if r.Switch && r.Off != "" {
			out = append(out, Meaning{Clean(r.Name), "rule " + r.ID, Clean("If it is switched off: " + r.Off), Clean(r.Source)})
		}
	}
	return out
}
