package network

import "slices"

// addHeadings adds the names of the columns, unless a lesson hides all the cards below one.
func (f *frame) addHeadings() {
	isShown := func(h *host) bool { return !f.net.hidden.has(string(h.id)) }
	for _, heading := range f.plan.headings {
		isOfHiddenGroup := slices.ContainsFunc(f.net.groups, func(g *group) bool {
			card, x := f.plan.slots[g.hosts[0].index], heading.X+1 // it may stick out by a cell
			return f.plan.shape == columnShape && card.X <= x && x < card.X+card.W && !slices.ContainsFunc(g.hosts, isShown)
		})
		if !isOfHiddenGroup {
			f.addMark(Mark{Text: heading})
		}
	}
}

// addLinks draws the links that are visible even while no message travels on them.
func (f *frame) addLinks() {
	for i, a := range f.net.hosts {
		for _, b := range f.net.hosts[:i] {
			isCut := f.cuts.has(a, b) && f.cuts.has(b, a)
			if f.isPermanent(a, b) && !isCut && !f.hidesIdleLinks(a) && !f.hidesIdleLinks(b) {
				f.addIdleLink(f.route(b, a))
			}
		}
	}
}

// hidesIdleLinks reports whether a host's unused links are omitted, because they would cross those of the last step.
// That applies to an idle host among several requesters, such as proposers.
func (f *frame) hidesIdleLinks(h *host) bool {
	// A textbook protocol always keeps its links, since they teach who talks to whom.
	mayHideLinks := f.net.isRealSystem() && f.plan.shape == columnShape && f.highlightsLastStep
	isOneOfRequesters := !h.group.role.Hub && len(h.group.hosts) > 1
	return mayHideLinks && isOneOfRequesters && !f.contents[h.index].hasActiveRound
}
