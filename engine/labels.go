package engine

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine/variant"
	"synod/engine/vocabulary"
	"synod/internal/usertext"
)

// LabelNames returns the names of the protocol's label sets, starting with Plain.
func (p *Protocol) LabelNames() []string {
	names := []string{vocabulary.Plain}
	for _, s := range p.Labels {
		names = append(names, s.Name)
	}
	return names
}

// LabelSet returns the label set with the given name. For Plain or an unknown name it returns an
// empty set named Plain.
func (p *Protocol) LabelSet(name string) vocabulary.LabelSet {
	i := slices.IndexFunc(p.Labels, func(s vocabulary.LabelSet) bool { return s.Name == name })
	if i < 0 {
		return vocabulary.LabelSet{Name: vocabulary.Plain}
	}
	return p.Labels[i]
}

// Labelled returns a copy of the protocol that uses the named label set, or p itself for "" and
// Plain.
func (p *Protocol) Labelled(name string) (*Protocol, error) {
	if name == "" || name == vocabulary.Plain {
		return p, nil
	}
	if !slices.Contains(p.LabelNames(), name) {
		return nil, configErrorf("labels", "", "protocol %s has no label set '%s'; expected %s",
			p.Name, name, usertext.Nearest(name, p.LabelNames()))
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
			r.Instead = r.Instead.FilterCopy(func(in *variant.Instead) bool { return in.Field != own.Field })
			r.setField(own.Field, own.Text, "")
		}
	}
	return &q, nil
}

func (p *Protocol) applyLabel(l vocabulary.Label) {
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
	return cmp.Or(sys.cfg.Labels, vocabulary.Plain)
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

// Relabel returns copies of w and of other states that use the named label set. Only display names differ.
func (w *World) Relabel(name string, others ...*World) ([]*World, error) {
	worlds := append([]*World{w}, others...)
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

// againstPrefix starts the source of a rule that replaces a switched-off rule, and so contradicts
// that source.
const againstPrefix = "against "

// keepCited keeps the entries of a "; "-separated source list that start with one of s.Cites,
// so that one system's narration does not cite another's.
func keepCited(s *vocabulary.LabelSet, source string) string {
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
func (p *Protocol) filterSources(set *vocabulary.LabelSet) {
	p.Rules, p.Terms = slices.Clone(p.Rules), slices.Clone(p.Terms)
	for i := range p.Rules {
		p.Rules[i].Source = keepCited(set, p.Rules[i].Source)
	}
	for i := range p.Terms {
		p.Terms[i].Source = keepCited(set, p.Terms[i].Source)
	}
}

// Term returns the glossary entry for a role, message kind, field or word, and whether there is
// one.
func (p *Protocol) Term(of, id string) (vocabulary.Term, bool) {
	i := slices.IndexFunc(p.Terms, func(t vocabulary.Term) bool { return t.Of == of && t.Matches(id) })
	if i < 0 {
		return vocabulary.Term{}, false
	}
	return p.Terms[i], true
}
