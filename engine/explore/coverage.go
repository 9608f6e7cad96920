package explore

import (
	"slices"

	"synod/engine"
)

// coverage is what a report keeps of its search's pool. The rest can be freed while later stages run.
type coverage struct {
	hosts     []hostValue
	factKinds map[string]bool
}

func (p *pool) coverage() coverage {
	c := coverage{*p.hosts.vals.Load(), map[string]bool{}}
	for kind := range p.reduced.omittedFacts.Range {
		c.factKinds[kind.(string)] = true
	}
	for _, set := range *p.facts.vals.Load() {
		for _, f := range set.added {
			c.factKinds[f.Kind] = true
		}
	}
	return c
}

// Recorded reports whether some state of an invariant or goal search has a fact of the given kind.
func (r *Report) Recorded(kind string) bool { return r.covered.factKinds[kind] }

// Accepted reports whether the search met a state in which the caller would accept the call c.
func (r *Report) Accepted(c engine.Choice) bool {
	if r.Course != nil && slices.Contains(r.Course.calls, c) {
		return true
	}
	return slices.ContainsFunc(r.covered.hosts, func(h hostValue) bool { return slices.Contains(h.choices, c) })
}
