package whatif

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/storage/recfile"
)

// This file lists the faults of a recording for its viewer, who sees no numbers beside them.

// ListFaults returns the faults and assumptions that lead to end, in order and without their repairs. It includes those
// of a script and of random loss. They have no Name; see Fault.Clause.
func (l *InputLog) ListFaults(end *timeline.Point) (faults []Fault) {
	addDelays := func(before *timeline.Point, deliveries []engine.Choice) {
		for _, c := range deliveries {
			faults = append(faults, Fault{Choice: c, Before: before, IsByUser: true})
		}
	}

	for _, p := range end.Line()[1:] {
		addDelays(p.Parent, l.steps[p].userDelays)
		if l.isFaultStep(p) {
			faults = append(faults, Fault{Choice: p.Choice, Before: p.Parent, IsByUser: l.AuthorOf(p) == User})
		}
	}
	addDelays(end, l.PendingAt(end).Delays)
	return faults
}

// isFaultStep reports whether the step to p is a fault or an assumption of the user's, or a fault of a script or the network.
func (l *InputLog) isFaultStep(p *timeline.Point) bool {
	switch c := p.Choice; {
	case isRepair(c):
		return false
	case l.AuthorOf(p) == User:
		return IsFault(c, p.Timing.Timed()) || c.Verb == engine.Assume
	case c.Verb == engine.DropMsg: // unless a crash or a cut explains it
		w := p.Parent.State()
		return w.Up(c.To) && !w.Cut(w.System().HostOf(c.From), w.System().HostOf(c.To))
	}
	return recfile.IsEvidentFault(p.Choice, p.Timing.Timed()) || p.Choice.Verb == engine.AdvanceClock
}

func (l *InputLog) isUsersAssumption(p *timeline.Point) bool {
	return p.Choice.Verb == engine.Assume && l.AuthorOf(p) == User
}

// BreaksModel reports whether f is a loss of data or an assumption, which even a correct protocol need not survive.
func (f Fault) BreaksModel() bool { return losesData(f.Choice) || f.Choice.Verb == engine.Assume }

// Clause returns words such as "A2" and "crashed and restarted" for a fault on a line. An outage that has ended says so,
// or it would seem to last.
func (f Fault) Clause(line []*timeline.Point) (subject, predicate string) {
	w, c, later := f.Before.State(), f.Choice, line[f.Before.Step+1:]
	restarts := func(p *timeline.Point) bool { return p.Choice.Verb == engine.RestartHost && p.Choice.From == c.From }
	heals := func(p *timeline.Point) bool { return p.Choice.Verb == engine.HealLink && len(p.State().Cuts()) == 0 }

	switch node := recap.NameNode(w, c.From); {
	case c.Verb.OfMessage():
		return explain.NameMessage(w, c), "was " + cmp.Or(fault.Of(c.Verb), fault.Delay).Past // a delay's choice is a delivery
	case c.Verb == engine.AdvanceClock:
		return node + "'s clock", "jumped"
	case c.Verb == engine.FireTimer:
		return node, "timed out early"
	case c.Verb == engine.Assume:
		return Describe(w, c), "was " + fault.Assumption.Past
	case losesData(c) && slices.ContainsFunc(later, restarts):
		return node, "restarted without its " + c.Kind
	case losesData(c):
		return node, "crashed and lost its " + c.Kind
	case c.Verb == engine.CrashHost && slices.ContainsFunc(later, restarts):
		return node, "crashed and restarted"
	case c.Verb == engine.CrashHost:
		return node, "crashed"
	case c.Verb == engine.CutLink && c.N == engine.OneWay:
		subject, predicate = "the link from "+node+" to "+recap.NameNode(w, c.To), "was cut"
	case c.Verb == engine.CutLink:
		subject, predicate = "the link between "+node+" and "+recap.NameNode(w, c.To), "was cut"
	case strings.Count(c.Key, "|") > 1:
		subject, predicate = "the network", "was split several ways"
	default:
		names := prose.FormatEach(smallestGroup(w, c), func(host engine.HostID) string { return recap.NameNode(w, engine.NodeID(host)) })
		subject, predicate = prose.List(names), prose.Plural(len(names), "was", "were")+" cut off"
	}

	if slices.ContainsFunc(later, heals) {
		predicate += " for a while"
	}
	return subject, predicate
}

// IsTyped reports whether the user has made a call like that of a request on the way to end.
func (l *InputLog) IsTyped(end *timeline.Point, r recap.Request) bool {
	call := recap.CallOf(r[0])
	for p := end; p.Parent != nil; p = p.Parent {
		if p.Choice.Verb == engine.CallOp && recap.IsSameCall(p.Choice, call) && l.AuthorOf(p) == User {
			return true
		}
	}
	return false
}
