package rundoc

import (
	"maps"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/storage/recfile"
)

// A recording has all steps, and says what became of them:
//
//	you crash A1
//	deliver P1>A2 prepare
//	undo 2
//
// That line, or "remove 2", cuts the branch that it leaves. A later step on a cut branch restores the steps that lead
// there, and so does the line "keep". Going there only to look does not.

// IsCut reports whether the step to p is undone or removed. Then so are all that follow it.
func (d *Doc) IsCut(p *timeline.Point) bool { return d.cuts[p] != 0 }

// PrecedesCut reports whether the move after a visit is a cut step.
func (d *Doc) PrecedesCut(v *Visit) bool {
	return v.ID+1 < len(d.visits) && d.visits[v.ID+1].IsStep && d.IsCut(d.visits[v.ID+1].At)
}

// CutStatus returns how the step to p is cut, or zero.
func (d *Doc) CutStatus(p *timeline.Point) script.Hiding { return d.visits[d.cuts[p]].hides() }

// HasCuts reports whether any step is cut.
func (d *Doc) HasCuts() bool { return len(d.cuts) > 0 }

// Cut undoes or removes the step to p, and all that follow it. Taking an undone step again restores them.
func (d *Doc) Cut(p *timeline.Point, how script.Hiding) *Doc {
	next := d.fork()
	if !p.LeadsTo(d.last().At) {
		next.jumpTo(p)
	}
	next.addOwn(&Visit{At: p.Parent}, script.Entry{Kind: script.Back, Hides: how})
	return next
}

// Restore restores the steps that lead to p.
func (d *Doc) Restore(p *timeline.Point) *Doc {
	next := d.fork()
	keep := script.Event{Entry: &script.Entry{Kind: script.Keep}, Point: p}
	next.addOwn(&Visit{At: p, After: []script.Event{keep}}, script.Entry{Kind: script.Back})
	next.restore(p)
	return next
}

// changeCuts must be called before d.cuts is changed.
func (d *Doc) changeCuts() {
	if !d.ownsCut {
		d.cuts, d.ownsCut = maps.Clone(d.cuts), true
	}
	d.revision++
}

// cutBranch cuts the branch that the last visit, a jump, has left. An undo leaves steps alone that are cut already.
func (d *Doc) cutBranch(jump *Visit) {
	from := d.visits[jump.ID-1].At
	d.changeCuts()
	for _, p := range d.subtree(from.Up(from.Step - jump.At.Step - 1)) {
		if !d.IsCut(p) || jump.hides() == script.Removed {
			d.cuts[p] = jump.ID
		}
	}
}

// subtree returns root and its descendants, parents first.
func (d *Doc) subtree(root *timeline.Point) []*timeline.Point {
	var points []*timeline.Point
	first, isBelow := d.FirstVisit(root).ID, make([]bool, len(d.visits))
	for _, v := range d.visits[first:] { // a point's first visit follows that of its parent
		if v.ID == first || (v.isFirst() && isBelow[v.parent]) {
			points, isBelow[v.ID] = append(points, v.At), true
		}
	}
	return points
}

// restore keeps the steps that lead to p. If p was undone, this is a redo, so the later steps of the same undo come back too.
func (d *Doc) restore(p *timeline.Point) {
	if !d.IsCut(p) && !d.IsCut(p.Parent) {
		return
	}
	d.changeCuts()
	d.lastRestore = d.last().ID

	// Repeating a wait is no redo. A fault may begin with a wait that advances the clocks, so the user can undo
	// "wait, crash A1" and then take "wait, crash A2". The first crash must stay undone.
	if undo := d.cuts[p]; d.CutStatus(p) == script.Undone && p.Choice.Verb != engine.Wait {
		for _, later := range d.subtree(p) {
			if d.cuts[later] == undo {
				delete(d.cuts, later)
			}
		}
	}

	delete(d.cuts, p)
	for p = p.Parent; d.IsCut(p); p = p.Parent {
		delete(d.cuts, p)
	}
}

// EndOfLine returns where a run through p ends: at the kept ending after p that was visited last. If p is cut, its nearest
// kept ancestor takes its place. A written script ends where its author has ended it.
func (d *Doc) EndOfLine(p *timeline.Point) *timeline.Point {
	for d.IsCut(p) {
		p = p.Parent
	}
	if !d.IsRecording() {
		return p
	}
	return d.LineThrough(p)
}

// LineThrough returns the leaf after p that was visited last, among the points that are cut if p is, and otherwise kept.
// A line through the last step of a script ends there, even if a what-if follows.
func (d *Doc) LineThrough(p *timeline.Point) *timeline.Point {
	isLeaf := map[*timeline.Point]bool{}
	for _, later := range d.subtree(p) {
		if d.IsCut(later) == d.IsCut(p) {
			isLeaf[later], isLeaf[later.Parent] = true, false
		}
	}

	for _, v := range slices.Backward(d.visits) {
		if !isLeaf[v.At] {
			continue
		}
		if v.At != p && recfile.FollowsScriptEnd(d.FirstVisit(v.At.Up(v.At.Step-p.Step-1)).Inputs) {
			return p
		}
		return v.At
	}
	return p
}
