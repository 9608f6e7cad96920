package glossary

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"synod/presets"
	"synod/ui/internal/text/textsearch"
	"synod/ui/show"
)

// Definition is the answer to a question about a term.
type Definition struct {
	Term string // with its protocol, if that is outside the core
	Text string
}

// Define returns a definition for each term that a query asks about, as in "what is a ballot". It returns nil if the
// query has other words too, as "ballot used twice" does.
func Define(query string) (definitions []Definition) {
	if d, ok := defineTerm(textsearch.TermKey(query), ""); ok { // it may contain "in" or "and"
		return []Definition{d}
	}

	question := textsearch.ParseQuestion(query)
	for _, term := range question.Terms {
		d, ok := defineTerm(term, question.Scope)
		if !ok {
			return nil
		}
		if !slices.Contains(definitions, d) {
			definitions = append(definitions, d)
		}
	}
	return definitions
}

// otherNames maps a textbook's name for a term to the glossary's.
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
}

// defineTerm returns the first meaning of a term in the protocol or system that scope names, or anywhere if it is
// empty. Both are in the form of textsearch.TermKey.
func defineTerm(key, scope string) (Definition, bool) {
	if key == "" {
		return Definition{}, false
	}
	for name, term := range otherNames {
		if key == textsearch.TermKey(name) {
			key = textsearch.TermKey(term)
		}
	}

	for _, s := range sectionsOf(scope) {
		if m, ok := s.byKey[key]; ok && (scope != "" || s.isKnownOutside(m)) {
			return Definition{m.Word + s.qualifier, m.Says}, true
		}
	}
	return Definition{}, false
}

// section is the general terms, or those of one protocol or real system.
type section struct {
	scopes    []string // the names by which a question selects it
	qualifier string   // such as " (Raft)"; empty for the core
	byKey     map[string]show.Meaning
}

// isKnownOutside reports whether an entry answers a question that names no protocol. Fields, and roles and messages
// outside the core, often have everyday names such as "key" or "Read". They count only with a coined name, such as
// ISR or AppendEntries.
func (s *section) isKnownOutside(m show.Meaning) bool {
	isCore := s.qualifier == ""
	isCoined := strings.LastIndexFunc(m.Word, unicode.IsUpper) > 0
	return m.Kind == "" || isCoined || (isCore && m.Kind != "field")
}

// sectionsOf returns the sections to search: all, or those that scope names followed by the general one.
func sectionsOf(scope string) []section {
	all := sections()
	if scope == "" {
		return all
	}

	named := slices.DeleteFunc(slices.Clone(all), func(s section) bool { return !slices.Contains(s.scopes, scope) })
	if len(named) == 0 {
		return nil
	}
	return append(named, all[0])
}

// sections returns the general terms, the rest of the core, the other protocols and the real systems, in that order.
var sections = sync.OnceValue(func() []section {
	core := []section{newSection(show.General(), "")}
	var others, systems []section
	for _, p := range presets.Protocols() {
		if aliases, isCore := coreProtocols[p.Name]; isCore {
			core = append(core, newSection(show.Words(p, p), "", aliases...))
		} else {
			others = append(others, newSection(show.Words(p, p), " ("+p.Title+")", p.Name, p.Title))
		}

		for _, set := range p.LabelNames() {
			if labelled, err := p.Labelled(set); err == nil {
				systems = append(systems, newSection(show.Words(labelled, p), " ("+cmp.Or(p.LabelSet(set).Title, set)+")", set))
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

func newSection(meanings []show.Meaning, qualifier string, scopes ...string) section {
	s := section{qualifier: qualifier, byKey: map[string]show.Meaning{}}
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
	meanings := show.General()
	for name := range coreProtocols {
		p := presets.Protocols().Find(name)
		meanings = append(meanings, show.Words(p, p)...)
	}

	texts := map[string]bool{}
	for _, m := range meanings {
		texts[m.Says] = true
	}
	return texts
})

func putCoreFirst(meanings []show.Meaning) []show.Meaning {
	var core, others []show.Meaning
	for _, m := range meanings {
		if coreTexts()[m.Says] {
			core = append(core, m)
		} else {
			others = append(others, m)
		}
	}
	return append(core, others...)
}
