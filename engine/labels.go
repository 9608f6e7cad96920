package engine

import (
	"cmp"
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

// LabelNames returns the names of the protocol's label sets, starting with Plain.
func (p *Protocol) LabelNames() []string {
	names := []string{Plain}
	for _, s := range p.Labels {
		names = append(names, s.Name)
	}
	return names
}

// LabelSet returns the label set with the given name. For Plain or an unknown name it returns an
// empty set named Plain.
func (p *Protocol) LabelSet(name string) LabelSet {
	i := slices.IndexFunc(p.Labels, func(s LabelSet) bool { return s.Name == name })
	if i < 0 {
		return LabelSet{Name: Plain}
	}
	return p.Labels[i]
}

// Labelled returns a copy of the protocol that uses the named label set, or p itself for "" and
// Plain.
func (p *Protocol) Labelled(name string) (*Protocol, error) {
	if name == "" || name == Plain {
		return p, nil
	}
	if !slices.Contains(p.LabelNames(), name) {
		return nil, configErrorf("labels", "", "protocol %s has no label set '%s'; expected %s", p.Name, name, Nearest(name, p.LabelNames()))
	}
	q, set := *p, p.LabelSet(name)
	q.Roles, q.Kinds, q.Rules = slices.Clone(p.Roles), slices.Clone(p.Kinds), slices.Clone(p.Rules)
	q.fieldLabels = nil
	for _, l := range set.Labels {
		q.applyLabel(l)
	}
	q.rewordTexts(set.Words)
	q.filterSources(&set)
	for _, own := range set.Says {
		if r := q.Rule(own.Rule); r != nil {
			r.Instead = r.Instead.filterCopy(func(in *Instead) bool { return in.Field != own.Field })
			r.setField(own.Field, own.Text, "")
		}
	}
	return &q, nil
}

func (p *Protocol) applyLabel(l Label) {
	switch l.Of {
	case "role":
		if r := p.Role(l.ID); r != nil {
			r.Name, r.Plural = l.Name, l.Short
		}
	case "kind":
		if k := p.Kind(l.ID); k != nil {
			k.Name, k.Short = l.Name, l.Short
			if l.Short == "" {
				k.Short = l.Name
			}
		}
	case "field":
		p.fieldLabels = append(p.fieldLabels, l)
	}
}

// FieldName returns the display name of a field: that of the label set or of the glossary, or else
// its ID.
func (p *Protocol) FieldName(id string) string {
	for _, l := range p.fieldLabels {
		if l.ID == id {
			return l.Name
		}
	}
	if t, _ := p.Term("field", id); t.Name != "" {
		return t.Name
	}
	return p.Named(id)
}

// Label returns the display name of the role.
func (r *Role) Label() string {
	return cmp.Or(r.Name, r.ID)
}

// Labels returns the name of the label set in use.
func (sys *System) Labels() string {
	return cmp.Or(sys.cfg.Labels, Plain)
}

// withLabels returns a copy of the system that uses the named label set.
func (sys *System) withLabels(name string) (*System, error) {
	p, err := sys.declared.Labelled(name)
	if err != nil {
		return nil, err
	}
	next := *sys
	next.protocol, next.cfg.Labels = p.forConfig(sys.cfg, sys.built), name
	next.setup = sys.built.withLabelWords(p.LabelSet(name)).withDisplayNames(next.protocol)
	if err := next.selectProperties(); err != nil {
		return nil, err
	}
	next.roles = make([]*Role, len(sys.nodes))
	for i := range sys.nodes {
		next.roles[i] = p.Role(sys.nodes[i].Role)
	}
	return &next, nil
}

// Relabel returns copies of the states that use the named label set. Only display names differ.
func Relabel(name string, worlds ...*World) ([]*World, error) {
	known := map[*System]*System{}
	out := make([]*World, len(worlds))
	for i, w := range worlds {
		sys := known[w.sys]
		if sys == nil {
			var err error
			if sys, err = w.sys.withLabels(name); err != nil {
				return nil, err
			}
			known[w.sys] = sys
		}
		next := *w
		next.sys = sys
		out[i] = &next
	}
	return out, nil
}

const labelLineSyntax = "'kind ID: name, short', 'word PLAIN: own', 'why RULE: text' or 'differs: text | source' below a line [name] title"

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
	if new(Rule).fieldByName(of) != nil {
		s.Says = append(s.Says, OwnField{id, of, names})
		return true
	}
	name, short, _ := strings.Cut(names, ",")
	s.Labels = append(s.Labels, Label{of, id, strings.TrimSpace(name), strings.TrimSpace(short)})
	return slices.Contains([]string{"role", "field", "kind"}, of)
}

// againstPrefix starts the source of a rule that replaces a switched-off rule, and so contradicts
// that source.
const againstPrefix = "against "

// filterSources keeps the entries of a "; "-separated source list that start with one of s.Cites,
// so that one system's narration does not cite another's.
func (s *LabelSet) filterSources(source string) string {
	if len(s.Cites) == 0 {
		return source
	}
	list, isAgainst := strings.CutPrefix(source, againstPrefix)
	own := slices.DeleteFunc(strings.Split(list, "; "), func(one string) bool {
		return !slices.ContainsFunc(s.Cites, func(prefix string) bool { return strings.HasPrefix(one, prefix) })
	})
	if len(own) > 0 && isAgainst {
		own[0] = againstPrefix + own[0]
	}
	return strings.Join(own, "; ")
}

// filterSources restricts the sources of rules and terms to those of the label set.
func (p *Protocol) filterSources(set *LabelSet) {
	p.Rules, p.Terms = slices.Clone(p.Rules), slices.Clone(p.Terms)
	for i := range p.Rules {
		p.Rules[i].Source = set.filterSources(p.Rules[i].Source)
	}
	for i := range p.Terms {
		p.Terms[i].Source = set.filterSources(p.Terms[i].Source)
	}
}
