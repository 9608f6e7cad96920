package recfile

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
)

// This file finds what the comments of earlier releases only refer to.

// findNamed returns the delivery of the message in flight that has a name in the notation of Timing.Delayed.
func findNamed(w *engine.World, name string) (engine.Choice, bool) {
	for _, m := range w.Flight() {
		c := m.Choice(engine.DeliverMsg)
		if timeline.DelayName(c) == name {
			return c, true
		}
	}
	return engine.Choice{}, false
}

// isInScenario reports whether the scenario that the recording's header names has the step with index i.
func (u *upgrader) isInScenario(i int) bool {
	scenario := FindScenario(u.old)
	if scenario == nil {
		return false
	}

	p := u.eventAt(i).Point
	player := script.NewPlayer(scenario, u.player.Timeline().Start().State())
	for event, ok := player.Next(); ok; event, ok = player.Next() {
		if event.Point.Choice == p.Choice && event.Point.World.Fingerprint() == p.State().Fingerprint() {
			return true
		}
	}
	return false
}

// findWhatIf returns the entry for a what-if that begins at p. The comment in the given line has only the number of
// steps that its script had left, so they are searched for. It warns if no script fits.
func (u *upgrader) findWhatIf(p *timeline.Point, stepsLeft, line int) (whatIf script.Entry, found bool) {
	if p == nil { // the step could not be played
		return whatIf, false
	}
	if u.whatIfs == nil {
		u.playCandidates()
	}

	for _, root := range u.candidates {
		end := u.findContinuation(PointLike(root, p), stepsLeft)
		if end == nil {
			continue
		}

		var rest []script.Entry
		for _, step := range end.Line()[p.Step+1 : min(end.Step, p.Step+MaxRest)+1] {
			rest = append(rest, script.EntriesFor(step)...)
		}
		return WhatIfOf(rest), true
	}

	u.warnf(line, "the script of this what-if is missing, so playing on and comparing lack its last "+
		"%d steps; repeat the fault in that script", stepsLeft)
	return whatIf, false
}

// playCandidates plays the scripts that the recording may have been made from. A saved copy has its script as a branch,
// so the last candidate is the recording itself, without its what-ifs.
func (u *upgrader) playCandidates() {
	for _, original := range append(slices.Clip(u.originals), FindScenario(u.old)) {
		if original == nil {
			continue
		}

		player := script.NewPlayer(original, u.player.Timeline().Start().State())
		for _, ok := player.Next(); ok; _, ok = player.Next() {
		}
		u.candidates = append(u.candidates, player.Timeline().Start())
	}

	u.whatIfs = map[*timeline.Point]bool{}
	for i, e := range u.entries {
		if p := u.eventAt(i).Point; e.Kind == script.Comment && oldWhatIf.MatchString(e.Text) {
			u.whatIfs[p] = true
		}
	}
	u.candidates = append(u.candidates, u.player.Timeline().Start())
}

// findContinuation returns the end of a path of exactly length steps from p that enters no what-if, or nil. Of several
// paths, it prefers one that ends in a leaf, as the rest of a script does. p may be nil.
func (u *upgrader) findContinuation(p *timeline.Point, length int) *timeline.Point {
	if p == nil {
		return nil
	}

	level := []*timeline.Point{p}
	for range length {
		var children []*timeline.Point
		for _, q := range level {
			children = append(children, q.Children()...)
		}
		level = slices.DeleteFunc(children, func(q *timeline.Point) bool { return u.whatIfs[q] })
		if len(level) == 0 {
			return nil
		}
	}

	isLeaf := func(q *timeline.Point) bool { return len(q.Children()) == 0 }
	return level[max(0, slices.IndexFunc(level, isLeaf))]
}
