package recap

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose/natural"
	"synod/ui/internal/narrate/outlook"
)

// This file finds why a leader was replaced, and what its successor has kept.

// describeDisruptor returns a sentence if a server that can send but not receive has raised its epoch again and again, and has
// driven up those of the others. It looks at the state at end or, after a heal that follows since, at the one before that heal.
// Otherwise it returns "".
func describeDisruptor(since, end *timeline.Point) string {
	for end.Step > since.Step && len(end.State().Cuts()) == 0 {
		for end.Step > since.Step && end.Choice.Verb != engine.HealLink {
			end = end.Parent
		}
		end = end.Up(min(1, end.Step-since.Step))
	}

	w := end.State()
	if len(w.Cuts()) == 0 || !hasElections(w.System()) {
		return ""
	}
	for _, n := range w.System().Nodes() {
		if isDeaf(w, n.ID) && hasDisrupted(end, n.ID) {
			return NameNode(w, n.ID) + " could send but not receive, so it kept disrupting the others with higher " + nameEpoch(w, n.ID) + "s."
		}
	}
	return ""
}

// hasDisrupted reports whether the epoch of a server has risen several times up to end, and so have those of the others. Only
// the steps since the last crash, cut or repair count, so that nothing else is the cause.
func hasDisrupted(end *timeline.Point, id engine.NodeID) bool {
	sys, own, others := end.State().System(), 0, 0
	for p := end; p.Parent != nil && !changesOutage(p) && end.Step-p.Step < maxTracedSteps; p = p.Parent {
		actor := p.Choice.Actor()
		if p.State().Node(actor) == nil || sys.Role(actor).Leads == nil {
			continue
		}

		switch {
		case !natural.Greater(readEpoch(p.State(), actor), readEpoch(p.Parent.State(), actor)):
		case actor == id:
			own++
		default:
			others++
		}
		if own > 1 && others > 1 {
			return true
		}
	}
	return false
}

// isDeaf reports whether a running server can send to another, and can receive from none.
func isDeaf(w *engine.World, id engine.NodeID) bool {
	sys, canSend := w.System(), false
	if sys.Role(id).Leads == nil || !w.Up(id) {
		return false
	}

	for _, n := range sys.Nodes() {
		if n.Host == sys.HostOf(id) || !outlook.IsVoter(sys, n.ID) || !w.Up(n.ID) {
			continue
		}
		if !w.Cut(n.Host, sys.HostOf(id)) {
			return false
		}
		canSend = canSend || !w.Cut(sys.HostOf(id), n.Host)
	}
	return canSend
}

// readComeback adds a finding if the line's only outage has cut off a minority, and a server has come back from it with
// a higher term than that of a healthy leader, which has led to an election.
func (s *summarizer) readComeback() {
	changes := slices.DeleteFunc(slices.Clone(s.line[1:]), func(p *timeline.Point) bool { return !changesOutage(p) })
	if len(changes) != 2 || changes[1].Choice.Verb != engine.HealLink {
		return
	}

	w, before, split := s.End.State(), changes[0].Parent.State(), changes[1].Parent.State()
	former, elections := FindLeader(split), CountElections(split)
	wasUndisturbed := former != "" && !outlook.Of(split).IsLeaderStuck && elections == CountElections(before)
	if !wasUndisturbed || CountElections(w) == elections || CountTakeovers(split, w) > 1 {
		return
	}

	returned := former
	for _, n := range w.System().Nodes() {
		isAway := w.System().Role(n.ID).Leads != nil && !split.Connected(n.ID, former)
		if isAway && natural.Greater(readEpoch(split, n.ID), readEpoch(split, returned)) {
			returned = n.ID
		}
	}
	if returned != former {
		s.add(Finding{Kind: Deposed, Subject: string(returned), Instead: string(former), At: changes[1]})
	}
}

// DescribeComeback returns the reason for a finding of the kind Deposed, or "" if the summary has none.
func (s Summary) DescribeComeback() string {
	i := slices.IndexFunc(s.Findings, func(f Finding) bool { return f.Kind == Deposed })
	if i < 0 {
		return ""
	}

	w, returned, former := s.End.State(), engine.NodeID(s.Findings[i].Subject), engine.NodeID(s.Findings[i].Instead)
	return NameNode(w, returned) + " came back with a higher " + nameEpoch(w, former) + ", so " + NameNode(w, former) + " stepped down."
}

// nameEpoch returns the system's word for the term of a server.
func nameEpoch(w *engine.World, id engine.NodeID) string {
	word := "term"
	if w.System().Role(id).Hue { // a ballot belongs to one leader, and has its colour
		word = "ballot"
	}
	return cmp.Or(outlook.Vocabulary(w.System()).Term, word)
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

// describeInheritedLog returns a sentence if entries were committed before a takeover, and the new leader's log has all that
// are committed. Otherwise it returns "".
func (s Summary) describeInheritedLog(takeover Finding) string {
	w := s.End.State()
	leader, isNoOp := FindLeader(w), w.Protocol().IsNoOp
	if leader == "" {
		return ""
	}

	logs, hasInherited := ListLogs(w, leader), false
	for _, entries := range s.logs {
		for _, e := range entries {
			if !e.wasCommitted || (isNoOp != nil && isNoOp(e.value)) {
				continue
			}
			if !e.survives(w, logs) {
				return ""
			}
			hasInherited = hasInherited || s.line[e.seenAt].Step < takeover.At.Step
		}
	}
	if !hasInherited {
		return ""
	}
	return "The new " + NameOffice(w) + " " + NameNode(w, leader) + " has every committed entry."
}
