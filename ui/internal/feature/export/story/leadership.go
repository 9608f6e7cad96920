package story

import (
	"slices"

	"synod/engine"
	"synod/internal/prose"
	"synod/ui/internal/narrate/recap"
)

// This file says what has become of the former leader of an ending.

// describeFormerLeader returns sentences on the deposed leaders that still act, or "".
func (e *ending) describeFormerLeader() string {
	leader := recap.FindLeader(e.w)
	if leader == "" || !e.summary.Has(recap.Takeover) {
		return ""
	}

	deposed := slices.DeleteFunc(recap.ListActingLeaders(e.w), func(id engine.NodeID) bool { return id == leader })
	return joinSentences(prose.FormatEach(deposed, func(id engine.NodeID) string {
		return "The former " + recap.NameOffice(e.w) + " " + recap.NameNode(e.w, id) + " has not stepped down."
	})...)
}
