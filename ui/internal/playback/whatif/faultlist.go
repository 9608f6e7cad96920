package whatif

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/show"
)

// This file names the faults of a recording for its viewer, who sees no numbers beside them.

// ListFaults returns the user's faults and assumptions that lead to end, in order and without their repairs.
func (a *Account) ListFaults(end *timeline.Point) (faults []Fault) {
	add := func(describe func(*engine.World, engine.Choice) string, before *timeline.Point, choices ...engine.Choice) {
		for _, c := range choices {
			faults = append(faults, Fault{Name: show.Clean(describe(before.State(), c)), Choice: c, Before: before})
		}
	}

	line := end.Line()
	for _, p := range line[1:] {
		add(DescribeDelay, p.Parent, a.steps[p].userDelays...)
		isFault := a.AuthorOf(p) == User && IsFault(p.Choice, p.Timing.Timed()) && !isRepair(p.Choice)
		if isFault || a.isUsersAssumption(p) {
			add(Describe, p.Parent, p.Choice)
		}
	}
	add(DescribeDelay, end, a.PendingAt(end).Delays...)

	distinguishFaults(faults)
	addRemarks(faults, line)
	return faults
}

func (a *Account) isUsersAssumption(p *timeline.Point) bool {
	return p.Choice.Verb == engine.Assume && a.AuthorOf(p) == User
}

// BreaksModel reports whether f is a loss of data or an assumption, which even a correct protocol need not survive.
func (f Fault) BreaksModel() bool { return losesData(f.Choice) || f.Choice.Verb == engine.Assume }

// distinguishFaults adds its step to each name that several faults have.
func distinguishFaults(faults []Fault) {
	uses := map[string]int{}
	for _, f := range faults {
		uses[f.Name]++
	}

	for i, f := range faults {
		step := f.Before.Step
		if f.Choice.Verb != engine.DeliverMsg { // a delay takes no step
			step++
		}
		if uses[f.Name] > 1 {
			faults[i].Name += " at step " + show.Count(step)
		}
	}
}

// addRemarks marks each assumption, and each outage that ends on a line, or it would seem to last.
func addRemarks(faults []Fault, line []*timeline.Point) {
	heals := func(p *timeline.Point) bool { return p.Choice.Verb == engine.HealLink && len(p.State().Cuts()) == 0 }
	for i, f := range faults {
		restarts := func(p *timeline.Point) bool {
			return p.Choice.Verb == engine.RestartHost && p.Choice.From == f.Choice.From
		}

		switch verb, later := f.Choice.Verb, line[f.Before.Step+1:]; {
		case verb == engine.Assume:
			faults[i].Name += " (assumed)"
		case verb == engine.CrashHost && !losesData(f.Choice) && slices.ContainsFunc(later, restarts):
			faults[i].Name += " (restarted)"
		case (verb == engine.CutLink || verb == engine.PartitionHosts) && slices.ContainsFunc(later, heals):
			faults[i].Name += " (healed)"
		}
	}
}
