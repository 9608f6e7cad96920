// Package terms answers a question about a term, such as "what is a ballot", in the same way wherever it is asked. The
// core is the general terms, with those of Paxos and the quorum store.
package terms

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"synod/engine"
	"synod/internal/prose/styled"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/text/textsearch"
)

// Definition is the answer to a question about a term.
type Definition struct {
	narrate.Meaning
	Term string // the word, with its protocol if that is outside the core and the current run
}

// String returns the term and its definition.
func (d Definition) String() string { return d.Term + ": " + d.Text }

// Define returns a definition for each term that a query asks about, as in "what is a ballot". It returns nil if the
// query has other words too, as "ballot used twice" does. current is the protocol of the run in which the user asks, or
// nil. Its terms come before those of other protocols, so that "leader" is Raft's in a run of Raft.
func Define(query string, current *engine.Protocol) (definitions []Definition) {
	var own section
	if current != nil {
		own = newSection(append(narrate.ProtocolGlossary(current, current), defineStar(current)...), "")
	}
	star := cmp.Or(own.byKey["star"].Word, "star mark")
	query = strings.ReplaceAll(ballotName.ReplaceAllString(query, "ballot"), "★", star)

	if d, ok := defineTerm(textsearch.TermKey(query), "", own); ok { // it may contain "in" or "and"
		return []Definition{d}
	}

	question := textsearch.ParseQuestion(query)
	for _, term := range question.Terms {
		d, ok := defineTerm(term, question.Scope, own)
		if !ok {
			return nil
		}
		if !slices.Contains(definitions, d) {
			definitions = append(definitions, d)
		}
	}
	return definitions
}

// ballotName matches a ballot such as 1.P1.
var ballotName = regexp.MustCompile(`(?i)\b(?:ballot )?\d+\.[a-z]+\d+\b`)

// defineStar returns the entry for ★, if a protocol marks a kind of fact with it.
func defineStar(p *engine.Protocol) []narrate.Meaning {
	for _, kind := range p.Facts {
		if kind.Glyph == styled.Star && kind.Done != "" {
			return []narrate.Meaning{{
				Word: "star ★",
				Text: "Marks what is " + kind.Done + ". You see that as an observer; a node may not know it yet.",
			}}
		}
	}
	return nil
}

// FindContaining returns a few entries whose name contains a term, such as "version vector" for "vector". Those of the
// run's protocol and the general terms hide all others, and a concept hides the messages that are named after it.
func FindContaining(term string, current *engine.Protocol) []Definition {
	const maxFound = 3
	var concepts, others []Definition
	for i, s := range append([]section{newSection(narrate.ProtocolGlossary(current, current), "")}, sections()...) {
		isOwnOrGeneral := i < 2
		for _, m := range s.meanings {
			switch d := (Definition{m, m.Word + s.qualifier}); {
			case m.Kind == "field" || !textsearch.Matches(m.Word, term):
			case isOwnOrGeneral && m.Kind != "message":
				concepts = append(concepts, d)
			case isOwnOrGeneral, m.Kind == "" && others == nil:
				others = append(others, d)
			}
		}
	}

	if concepts == nil {
		concepts = others
	}
	return concepts[:min(len(concepts), maxFound)]
}

// otherNames maps a textbook's name for a term to the glossary's. A protocol's own term of that name comes first.
var otherNames = map[string]string{
	"ballot number":      "ballot",
	"proposal number":    "ballot",
	"replication factor": "N",
	"read quorum":        "R",
	"write quorum":       "W",
	"context":            "causal context",
	"hinted handoff":     "hand-off",
	"preference list":    "preflist",
	"network partition":  "partition",
	"linearizability":    "linearizable",
	"last write wins":    "last writer wins",
	"lww":                "last writer wins",
	"decide":             "decided",
	"concurrent writes":  "concurrent",
	"virtual node":       "vnode",
	"LOCAL_ONE":          "consistency level",
	"LOCAL_QUORUM":       "consistency level",
	"EACH_QUORUM":        "consistency level",
}

// defineTerm returns the first meaning of a term in the protocol or system that scope names, or anywhere if it is
// empty. Both are in the form of textsearch.TermKey. own has the terms of the current run.
func defineTerm(key, scope string, own section) (Definition, bool) {
	if key == "" {
		return Definition{}, false
	}
	for name, term := range otherNames {
		if m, isOwn := own.byKey[key]; key == textsearch.TermKey(name) && (!isOwn || m.Kind != "") {
			key = textsearch.TermKey(term)
		}
	}

	if scope != "" {
		return defineInScope(key, scope)
	}

	general := sections()[0]
	for _, s := range []section{general, own} {
		if d, ok := s.find(key); ok {
			return d, true
		}
	}
	for _, s := range sections() {
		if d, ok := s.find(key); ok && s.isKnownOutside(d.Meaning) {
			return d, true
		}
	}
	return Definition{}, false
}

// defineInScope returns the meaning of a term in the protocol or system that scope names, or else its general one. The
// general meaning also wins over a message or a field that is named after it, such as Learn.
func defineInScope(key, scope string) (Definition, bool) {
	general, isGeneral := sections()[0].find(key)
	isKnownScope := false
	for _, s := range sections() {
		if !slices.Contains(s.scopes, scope) {
			continue
		}
		isKnownScope = true
		if d, ok := s.find(key); ok && (!isGeneral || d.Kind == "" || d.Kind == "role") {
			return d, true
		}
	}
	return general, isGeneral && isKnownScope
}

// section is the general terms, or those of one protocol or real system.
type section struct {
	scopes    []string // the names by which a question selects it
	qualifier string   // such as " (Raft)"; empty for the core
	meanings  []narrate.Meaning
	byKey     map[string]narrate.Meaning
}

func (s *section) find(key string) (Definition, bool) {
	m, ok := s.byKey[key]
	return Definition{m, m.Word + s.qualifier}, ok
}

// isKnownOutside reports whether an entry answers a question that names no protocol. Fields, and roles and messages
// outside the core, often have everyday names such as "key" or "Read". They count only with a coined name, such as
// ISR or AppendEntries.
func (s *section) isKnownOutside(m narrate.Meaning) bool {
	isCore := s.qualifier == ""
	isCoined := strings.LastIndexFunc(m.Word, unicode.IsUpper) > 0
	return m.Kind == "" || isCoined || (isCore && m.Kind != "field")
}

// sections returns the general terms, the rest of the core, the other protocols and the real systems, in that order.
var sections = sync.OnceValue(func() []section {
	core := []section{newSection(narrate.GeneralGlossary(), "")}
	var others, systems []section
	for _, p := range presets.Protocols() {
		if aliases, isCore := coreProtocols[p.Name]; isCore {
			core = append(core, newSection(narrate.ProtocolGlossary(p, p), "", aliases...))
		} else {
			others = append(others, newSection(narrate.ProtocolGlossary(p, p), " ("+p.Title+")", p.Name, p.Title))
		}

		for _, set := range p.LabelNames() {
			if labelled, err := p.Labelled(set); err == nil {
				systems = append(systems, newSection(narrate.ProtocolGlossary(labelled, p), " ("+cmp.Or(p.LabelSet(set).Title, set)+")", set))
			}
		}
	}
	return slices.Concat(core, others, systems)
})

// coreProtocols has the names that a question may use for each protocol of the core.
var coreProtocols = map[string][]string{
	"paxos":  {"Paxos"},
	"quorum": {"quorum store", "store", "Dynamo"},
}

func newSection(meanings []narrate.Meaning, qualifier string, scopes ...string) section {
	s := section{qualifier: qualifier, meanings: meanings, byKey: map[string]narrate.Meaning{}}
	for _, name := range scopes {
		s.scopes = append(s.scopes, textsearch.TermKey(name))
	}
	for _, m := range slices.Backward(meanings) { // so that the first one stays
		s.byKey[textsearch.TermKey(m.Word)] = m
	}
	return s
}

// coreTexts returns the set of the core's definitions.
var coreTexts = sync.OnceValue(func() map[string]bool {
	meanings := narrate.GeneralGlossary()
	for name := range coreProtocols {
		p := presets.Protocols().Find(name)
		meanings = append(meanings, narrate.ProtocolGlossary(p, p)...)
	}

	texts := map[string]bool{}
	for _, m := range meanings {
		texts[m.Text] = true
	}
	return texts
})

// PutCoreFirst returns the meanings with those of the core at the front.
func PutCoreFirst(meanings []narrate.Meaning) []narrate.Meaning {
	var core, others []narrate.Meaning
	for _, m := range meanings {
		if coreTexts()[m.Text] {
			core = append(core, m)
		} else {
			others = append(others, m)
		}
	}
	return append(core, others...)
}
