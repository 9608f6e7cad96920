package vocabulary

import (
	"fmt"
	"slices"
	"strings"
)

// Term is a glossary entry: the meaning of a word on the screen, in one or two sentences.
type Term struct {
	Of     string // "role", "kind", "field", or "word" for anything else
	ID     string // the ID or word; a trailing * matches any suffix
	Says   string
	Source string // a citation; "" if the term is synod's own
	Name   string // a field's display name, if it differs from the ID
}

// ParseTerms parses a glossary. Each entry is a line "role ID: text", "kind ID: text", "field ID:
// text" or "word WORDS: text", optionally followed by " | source". A line "source: text" sets the
// default source of the entries below it. An indented line continues the previous one, and # starts
// a comment line. "field ID = name: text" also gives the field a display name.
func ParseTerms(catalogue string) ([]Term, error) {
	var terms []Term
	source := ""
	for i, line := range strings.Split(catalogue, "\n") {
		trimmed := strings.TrimSpace(line)
		text, isSource := strings.CutPrefix(trimmed, "source:")
		switch {
		case trimmed == "" || trimmed[0] == '#':
		case isSource:
			source = strings.TrimSpace(text)
		case line[0] == ' ' && len(terms) > 0:
			last := &terms[len(terms)-1]
			last.setTextAndSource(last.Says+" "+trimmed, source)
		default:
			t, ok := parseTerm(trimmed, source)
			if !ok {
				return nil, fmt.Errorf("line %d: '%s'; expected 'field ID: what it means | source'", i+1, trimmed)
			}
			terms = append(terms, t)
		}
	}
	return terms, nil
}

func parseTerm(line, source string) (t Term, ok bool) {
	what, text, _ := strings.Cut(line, ":")
	of, id, _ := strings.Cut(what, " ")
	name := ""
	if of == "field" {
		id, name, _ = strings.Cut(id, " = ")
	}
	t = Term{Of: of, ID: strings.TrimSpace(id), Name: strings.TrimSpace(name)}
	t.setTextAndSource(text, source)
	return t, slices.Contains([]string{"role", "kind", "field", "word"}, of) && t.ID != "" && t.Says != ""
}

// setTextAndSource sets Says and Source from "text | source", with a default for the source.
func (t *Term) setTextAndSource(text, source string) {
	meaning, explicit, given := strings.Cut(text, " |")
	t.Says, t.Source = strings.TrimSpace(meaning), source
	if given {
		t.Source = strings.TrimSpace(explicit)
	}
}

// MustTerms is like [ParseTerms] but panics on error. It concatenates several glossaries; earlier
// entries take precedence.
func MustTerms(catalogues ...string) []Term {
	var all []Term
	for _, c := range catalogues {
		terms, err := ParseTerms(c)
		if err != nil {
			panic(err)
		}
		all = append(all, terms...)
	}
	return all
}

// Matches reports whether the entry describes the ID.
func (t *Term) Matches(id string) bool {
	if prefix, isPrefix := strings.CutSuffix(t.ID, "*"); isPrefix {
		return strings.HasPrefix(id, prefix)
	}
	return t.ID == id
}
