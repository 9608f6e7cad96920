package explore

import (
	"slices"

	"synod/engine"
)

// Recorded reports whether some state of an invariant or goal search has a fact of the given kind.
func (r *Report) Recorded(kind string) bool {
	if r.pool == nil {
		return false
	}
	_, omitted := r.pool.reduced.omittedFacts.Load(kind)
	return omitted || slices.ContainsFunc(*r.pool.facts.vals.Load(), func(set factSet) bool {
		return slices.ContainsFunc(set.added, func(f engine.Fact) bool { return f.Kind == kind })
	})
}

// Accepted reports whether the search met a state in which the caller would accept the call c.
func (r *Report) Accepted(c engine.Choice) bool {
	if r.Course != nil && slices.Contains(r.Course.calls, c) {
		return true
	}
	return r.pool != nil && slices.ContainsFunc(*r.pool.hosts.vals.Load(), func(h hostValue) bool { return slices.Contains(h.choices, c) })
}
