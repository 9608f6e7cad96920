package vocabulary

import (
	"fmt"
	"slices"
	"strings"
)

// Plain is the name of the default label set: the names that the protocol itself declares.
const Plain = "plain"

// LabelSet is an alternative vocabulary for roles, fields and message kinds, such as that of a
// paper, a course or a real system. It affects only what is displayed; choices, files and
// expressions keep the IDs.
type LabelSet struct {
	Name    string // as written in a file header, such as "parliament"
	Title   string // the paper, course or system
	Labels  []Label
	Words   []OwnWord    // word replacements in sentences; the first match wins
	Says    []OwnField   // overrides for fields of rules
	Cites   []string     // prefixes of the sources that apply to this system; other sources are hidden
	Differs []Difference // how the real system differs from the model
	Version string       // the version of the system that Differs refers to by default
}

// OwnWord replaces the word or phrase Plain with Own.
type OwnWord struct{ Plain, Own string }

// OwnField overrides one field of a rule, such as "why" or "source", in a label set.
type OwnField struct{ Rule, Field, Text string }

// Difference describes one way in which a real system differs from the model.
type Difference struct{ Text, Source string }

// Label is an alternative name for one role, field or message kind.
type Label struct {
	Of    string // "role", "field" or "kind"
	ID    string
	Name  string
	Short string // the abbreviation of a kind, or the plural of a role
}

// MustLabels is like [ParseLabels] but panics on error.
func MustLabels(catalogue string) []LabelSet {
	sets, err := ParseLabels(catalogue)
	if err != nil {
		panic(err)
	}
	return sets
}

const labelLineSyntax = "'kind ID: name, short', 'word PLAIN: own', 'why RULE: text' or 'differs: text | source' " +
	"below a line [name] title"

// ParseLabels parses label sets. Each starts with a line "[name] title", followed by lines of these
// forms:
//
//	role ID: name, plural
//	field ID: name
//	kind ID: name, short
//	word PLAIN: OWN
//	cites: PREFIX, …
//	version: SYSTEM AND VERSION
//	differs: TEXT | SOURCE
//	why RULE: TEXT
//
// The last form works for any field of a rule. Lines that start with # are comments.
func ParseLabels(catalogue string) ([]LabelSet, error) {
	var sets []LabelSet
	for i, line := range strings.Split(catalogue, "\n") {
		line = strings.TrimSpace(line)
		switch {
		case line == "" || line[0] == '#':
		case line[0] == '[':
			name, title, _ := strings.Cut(line[1:], "]")
			sets = append(sets, LabelSet{Name: name, Title: strings.TrimSpace(title)})
		default:
			if len(sets) == 0 || !sets[len(sets)-1].parseLine(line) {
				return nil, fmt.Errorf("line %d: '%s'; expected %s", i+1, line, labelLineSyntax)
			}
		}
	}
	return sets, nil
}

// ruleFields are the text fields of an engine.Rule, as a catalogue names them.
var ruleFields = []string{
	"name", "formerly", "phase", "source", "args", "did", "why", "decision", "refusal", "compared", "headline", "reason", "mark",
	"off", "breaks", "holds", "stays",
}

// parseLine adds one line of a label set to s, and reports whether the line is valid.
func (s *LabelSet) parseLine(line string) bool {
	if text, ok := strings.CutPrefix(line, "differs:"); ok {
		text, source, _ := strings.Cut(text, "|")
		d := Difference{strings.TrimSpace(text), strings.TrimSpace(source)}
		s.Differs = append(s.Differs, d)
		return d.Text != "" && d.Source != ""
	}
	if version, ok := strings.CutPrefix(line, "version:"); ok {
		s.Version = strings.TrimSpace(version)
		return s.Version != ""
	}
	if list, ok := strings.CutPrefix(line, "cites:"); ok {
		for name := range strings.SplitSeq(list, ",") {
			s.Cites = append(s.Cites, strings.TrimSpace(name))
		}
		return !slices.Contains(s.Cites, "")
	}
	what, names, _ := strings.Cut(line, ":")
	of, id, _ := strings.Cut(what, " ")
	id, names = strings.TrimSpace(id), strings.TrimSpace(names)
	if id == "" || names == "" {
		return false
	}
	if of == "word" {
		s.Words = append(s.Words, OwnWord{id, names})
		return true
	}
	if slices.Contains(ruleFields, of) {
		s.Says = append(s.Says, OwnField{id, of, names})
		return true
	}
	name, short, _ := strings.Cut(names, ",")
	s.Labels = append(s.Labels, Label{of, id, strings.TrimSpace(name), strings.TrimSpace(short)})
	return slices.Contains([]string{"role", "field", "kind"}, of)
}
