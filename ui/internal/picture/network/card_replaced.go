package network

import (
	"slices"

	"synod/engine"
)

// noteReplaced gives each log the entries that it has lost in the recent steps.
func (cl *cardLayer) noteReplaced(contents []*content) {
	for _, s := range cl.recent {
		h := cl.byID[s.Choice.Actor()]
		if h == nil || contents[h.index].log == nil || contents[h.index].log.replaced != nil {
			continue
		}
		contents[h.index].log.replaced = cl.findReplaced(s, h)
	}
}

// findReplaced returns the entries that a step has removed from a host's log or overwritten.
func (cl *cardLayer) findReplaced(s recentStep, h *host) (replaced []oldEntry) {
	if replaced, known := cl.replacements[s.Step]; known {
		return replaced
	}
	r := &reader{Network: cl.Network, View: &View{}}
	before, after := r.buildContent(s.From, h, r.readNodes(s.From, h)).log, r.buildContent(s.after, h, r.readNodes(s.after, h)).log
	for index := before.last(); before != nil && after != nil && index >= max(before.first, after.first); index-- {
		if old := before.at(index).Entry; conflicts(old, after.at(index).Entry) || (old.Text != "" && index > after.last()) {
			replaced = append(replaced, oldEntry{old, index})
		}
	}
	slices.Reverse(replaced)
	if cl.replacements == nil || len(cl.replacements) == maxLooks {
		cl.replacements = map[*engine.Step][]oldEntry{}
	}
	cl.replacements[s.Step] = replaced
	return replaced
}
