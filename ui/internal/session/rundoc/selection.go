package rundoc

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/storage/recfile"
)

// pointSet is indexed by the numbers of points.
type pointSet []bool

func (d *Doc) newPointSet() pointSet { return make(pointSet, len(d.visits)) }

func (s pointSet) addParent(v *Visit) { s[v.parent] = s[v.parent] || v.point != v.parent }

// selectPoints returns the points that a view shows.
func (d *Doc) selectPoints(view View) pointSet {
	skipped := d.findSkipped(view)

	// With a trim, the tour begins at its first point, and stops at its last.
	first, last := d.Start(), (*timeline.Point)(nil)
	if trim := d.shownTrim(); trim.Through != nil && !view.Untrimmed {
		first = trim.first()
		if trim.End > 0 {
			last = trim.Through
		}
	}

	shows := d.newPointSet()
	shows[d.FirstVisit(first).ID] = true
	for _, v := range d.visits[1:] {
		if shows[v.parent] && v.At.Parent != last && !d.IsCut(v.At) && !skipped[v.point] {
			shows[v.point] = true
		}
	}
	return shows
}

// findSkipped returns the first steps of the branches that a view skips. It skips none that leads to a text or to the trim,
// except for a what-if of the current lecture.
func (d *Doc) findSkipped(view View) pointSet {
	skipped := d.newPointSet()
	if view.SkipFalseStarts {
		d.addFalseStarts(skipped)
	}

	isPrepared := d.findPrepared()
	for _, v := range d.visits[1:] {
		if v.isFirst() {
			isAside := view.SkipAsides && d.head.Lesson.ID == "" && len(recfile.OfKind(v.Inputs, script.WhatIf)) > 0
			isImprovised := view.SkipOwn && v.IsOwn && !d.visits[v.parent].IsOwn
			isJustShown := isAside && v.IsOwn && view.SkipOwn // the class has seen it, with or without a note
			skipped[v.ID] = isJustShown || ((skipped[v.ID] || isAside || isImprovised) && !isPrepared[v.ID])
		}
	}
	return skipped
}

// findPrepared returns the points that lead to a text, to the trim, or to the ending on which the file was saved.
func (d *Doc) findPrepared() pointSet {
	isPrepared := d.newPointSet()
	prepare := func(v *Visit) {
		for ; v != nil && !isPrepared[v.point]; v = d.visits[v.parent] {
			isPrepared[v.point] = true
		}
	}

	prepare(d.FirstVisit(d.Trim().Through))
	prepare(d.FirstVisit(d.EndOfLine(d.saved.At)))
	for _, v := range d.visits {
		if v.Has(script.Narrate, script.Chapter, script.Ask) && !d.IsCut(v.At) {
			prepare(v)
		}
	}
	return isPrepared
}

// addFalseStarts adds the first step of each false start: a branch that the cluster took by itself, and that the user
// left for another before it had a note or a result.
func (d *Doc) addFalseStarts(firsts pointSet) {
	if !d.IsRecording() || d.head.Lesson.ID != "" {
		return
	}

	children := make([]int, len(d.visits))
	for _, v := range d.visits[1:] {
		if v.isFirst() && !v.IsOwn && !d.IsCut(v.At) {
			children[v.parent]++
		}
	}

	for _, jump := range d.visits[1:] {
		tip := d.visits[d.visits[jump.ID-1].point]
		if jump.IsStep || jump.IsOwn || children[tip.ID] > 0 || d.IsCut(tip.At) {
			continue
		}

		var first *Visit
		for v := tip; v.ID > 0 && children[v.ID] < 2 && d.isUneventful(v); v = d.visits[v.parent] {
			first = v
		}
		if first != nil && children[first.parent] > 1 && d.hasLaterSibling(first.At, jump.ID) {
			firsts[first.ID] = true
		}
	}
}

// isUneventful reports whether the scheduler has taken a step, nothing has come of it, and the user has neither
// written anything there nor come back to it.
func (d *Doc) isUneventful(v *Visit) bool {
	p := v.At
	isUntouched := len(d.visitsTo(p)) == 1 && v.Author == 0 && len(v.Inputs) == 0 && p.Timing.Timed()
	hasEntry := slices.ContainsFunc(v.After, func(ev script.Event) bool { return ev.Entry.Kind != script.Comment })
	return isUntouched && !hasEntry && narrate.Outcomes(p.Parent.State(), p.State()) == nil && !narrate.IsDecisionOrViolation(p)
}

// hasLaterSibling reports whether another kept branch forks beside p after the visit with a given ID.
func (d *Doc) hasLaterSibling(p *timeline.Point, id int) bool {
	return slices.ContainsFunc(d.visits[id:], func(v *Visit) bool { return v.IsStep && v.At.Parent == p.Parent && !d.IsCut(v.At) })
}
