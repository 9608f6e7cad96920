package story

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/internal/prose/natural"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
)

// This file says what has become of the former leader of an ending.

// describeFormerLeader returns sentences on the deposed leaders that still act, or else on why the leader has stepped down.
// It may return "".
func (e *ending) describeFormerLeader() string {
	leader := recap.FindLeader(e.w)
	deposed := slices.DeleteFunc(recap.ListActingLeaders(e.w), func(id engine.NodeID) bool { return id == leader })
	switch {
	case leader == "":
		return ""
	case len(deposed) == 0:
		return e.describeDisruption()
	case !e.summary.Has(recap.Takeover):
		return ""
	}

	office := cmp.Or(outlook.Vocabulary(e.w.System()).Leader, "leader")
	return joinSentences(prose.FormatEach(deposed, func(id engine.NodeID) string {
		return "The former " + office + " " + recap.NameNode(e.w, id) + " has not stepped down."
	})...)
}

// describeDisruption returns a sentence if the only fault has cut off a minority, and a server has come back from it with a
// higher term than that of a healthy leader, which has led to an election. Otherwise it returns "".
func (e *ending) describeDisruption() string {
	heal := slices.IndexFunc(e.line, func(p *timeline.Point) bool { return p.Choice.Verb == engine.HealLink })
	if len(e.faults) != 1 || heal <= max(e.begin, e.faults[0].Before.Step) {
		return ""
	}

	sys, before, split := e.w.System(), e.faults[0].Before.State(), e.line[heal-1].State()
	former, elections := recap.FindLeader(split), recap.CountElections(split)
	wasUndisturbed := former != "" && !outlook.Of(split).IsLeaderStuck && elections == recap.CountElections(before)
	if !wasUndisturbed || recap.CountElections(e.w) == elections || recap.CountTakeovers(split, e.w) > 1 {
		return ""
	}

	returned := former
	for _, n := range sys.Nodes() {
		isAway := sys.Role(n.ID).Leads != nil && !split.Connected(n.ID, former)
		if isAway && natural.Greater(readEpoch(split, n.ID), readEpoch(split, returned)) {
			returned = n.ID
		}
	}
	if returned == former {
		return ""
	}

	word := "term"
	if sys.Role(former).Hue { // a ballot belongs to one leader, and has its colour
		word = "ballot"
	}
	return recap.NameNode(e.w, returned) + " came back with a higher " + cmp.Or(outlook.Vocabulary(sys).Term, word) +
		", so " + recap.NameNode(e.w, former) + " stepped down."
}

// readEpoch returns the term of a server, or the last ballot that it has tried.
func readEpoch(w *engine.World, id engine.NodeID) string {
	for _, field := range w.Node(id).Fields() {
		if field.ID == w.System().Schema().Epoch {
			return field.Text
		}
	}
	return ""
}
