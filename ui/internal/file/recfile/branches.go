package recfile

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
)

// A branch is kept, undone or removed. Replays and exports show only what is kept. A recording has all
// steps, and says what became of them:
//
//	you crash A1
//	deliver P1>A2 prepare
//	undo 2
//
// That line, or "remove 2", hides the branch that it leaves. A later step on a hidden branch keeps it
// again, and so does the line "keep". Going there only to look does not.

// HidesBranch reports whether e is a jump that undoes or removes the steps that it leaves.
func HidesBranch(e script.Entry) bool { return e.Kind == script.Back && e.Hides != 0 }

// IsBranchStatus reports whether e marks a branch as undone, removed or kept.
func IsBranchStatus(e script.Entry) bool { return HidesBranch(e) || e.Kind == script.Keep }

// HidesBranches reports whether s has an undone or a removed branch to hide. The recording of a lesson never does,
// because it shows all that the student has tried.
func HidesBranches(s *script.Script) bool {
	return s.Head.Lesson.ID == "" && slices.ContainsFunc(s.Entries, HidesBranch)
}

// BranchesOf returns the statuses of the steps of a played script.
func BranchesOf(events []script.Event) *Branches {
	var branches Branches
	for _, ev := range events {
		if !ev.Skipped && ev.Err == nil {
			branches.Add(ev.Entry, ev.Point)
		}
	}
	return &branches
}

// Branches follows a recording, and knows the status of each of its steps. The zero value is ready.
type Branches struct {
	hidden  map[*timeline.Point]hiddenGroup
	groups  int // the number of groups so far
	visited []*timeline.Point
}

// hiddenGroup identifies the steps that one undo or removal has hidden. A visible step has the zero value.
type hiddenGroup struct {
	id     int
	status script.Hiding
}

// Status returns how the step to p is hidden. It is zero if the step is kept, and for nil.
func (b *Branches) Status(p *timeline.Point) script.Hiding { return b.hidden[p].status }

// IsHidden reports whether the step to p is undone or removed. Then so are all that follow it.
func (b *Branches) IsHidden(p *timeline.Point) bool { return b.Status(p) != 0 }

// Add updates the statuses for the next entry of a recording. at is the recording's position after that entry.
func (b *Branches) Add(e *script.Entry, at *timeline.Point) {
	if e.Moves() { // a step or a jump
		b.visited = append(b.visited, at)
	}
	b.updateStatus(e, at)
}

// updateStatus is Add for an entry whose move, if any, is the latest visit.
func (b *Branches) updateStatus(e *script.Entry, at *timeline.Point) {
	switch {
	case HidesBranch(*e) && len(b.visited) > 1:
		cameFrom := b.visited[len(b.visited)-2]
		b.hide(childToward(at, cameFrom), e.Hides)
	case e.Kind == script.Choose, e.Kind == script.Keep:
		b.restore(at)
	}
}

// isEndMarker reports whether e is the comment that ends a complete recording.
func isEndMarker(e *script.Entry) bool {
	return e.Kind == script.Comment && e.Text == script.End().Text
}

// Apply updates which steps are hidden (undone or removed) after a change in a live session. Taking a step makes the
// whole path to it visible again. Jumping to a hidden step, just to look at it, does not.
func (b *Branches) Apply(c Change) {
	if !c.IsStepOrJump() {
		b.updateStatus(c.Entry, c.At) // an undo is listed as a move, followed by its entry
		return
	}

	if c.IsStep {
		b.restore(c.At)
	}
	b.visited = append(b.visited, c.At) // tells an undo which branch to hide
}

// childToward returns the child of fork on the path to p, or nil if p is not a descendant of fork.
func childToward(fork, p *timeline.Point) *timeline.Point {
	childDepth := fork.Step + 1
	if p.Step < childDepth {
		return nil
	}
	if ancestor := p.Up(p.Step - childDepth); ancestor.Parent == fork {
		return ancestor
	}
	return nil
}

// hide marks the subtree of root, which may be nil, as Undone or Removed. Its steps form a group, so that a redo
// can restore them together. An undo leaves steps alone that are hidden already.
func (b *Branches) hide(root *timeline.Point, status script.Hiding) {
	if root == nil {
		return
	}
	if b.hidden == nil {
		b.hidden = map[*timeline.Point]hiddenGroup{}
	}

	b.groups++
	group := hiddenGroup{id: b.groups, status: status}
	walkSubtree(root, func(p *timeline.Point) {
		if !b.IsHidden(p) || status == script.Removed {
			b.hidden[p] = group
		}
	})
}

// restore makes p and its ancestors visible again. If p was undone, this is a redo, so the later steps of the same
// undo come back too.
func (b *Branches) restore(p *timeline.Point) {
	// Repeating a wait is not a redo. A fault may begin with a wait that advances the clocks, so the user can undo
	// "wait, crash A1" and then take "wait, crash A2". The first crash must stay undone.
	isRedo := b.Status(p) == script.Undone && p.Choice.Verb != engine.Wait
	if isRedo {
		b.restoreGroupFrom(p)
	}

	delete(b.hidden, p)
	for ancestor := p.Parent; b.IsHidden(ancestor); ancestor = ancestor.Parent {
		delete(b.hidden, ancestor)
	}
}

// restoreGroupFrom makes the step to first visible again, with all later steps that the same undo has hidden.
func (b *Branches) restoreGroupFrom(first *timeline.Point) {
	group := b.hidden[first]
	walkSubtree(first, func(p *timeline.Point) {
		if b.hidden[p] == group {
			delete(b.hidden, p)
		}
	})
}

// walkSubtree calls visit for root and all its descendants, depth first.
func walkSubtree(root *timeline.Point, visit func(*timeline.Point)) {
	for stack := []*timeline.Point{root}; len(stack) > 0; {
		last := len(stack) - 1
		visit(stack[last])
		stack = append(stack[:last], stack[last].Children()...)
	}
}

// VisibleEnd returns where a run through p ends if undone and removed steps are ignored: at the most recently visited
// leaf of p's visible subtree. If p itself is hidden, its nearest visible ancestor takes its place.
func (b *Branches) VisibleEnd(p *timeline.Point) *timeline.Point {
	for b.IsHidden(p) {
		p = p.Parent
	}

	visibleFromP := map[*timeline.Point]bool{}
	walkSubtree(p, func(later *timeline.Point) { visibleFromP[later] = !b.IsHidden(later) })
	isVisible := func(q *timeline.Point) bool { return visibleFromP[q] }

	for _, end := range slices.Backward(b.visited) {
		if isVisible(end) && !slices.ContainsFunc(end.Children(), isVisible) {
			return end
		}
	}
	return p
}

// KeptEnd returns where a played script ends if its undone and removed steps are ignored. The user may have gone there
// to look at them, just before quitting.
func KeptEnd(played *script.Script, events []script.Event, last *timeline.Point) *timeline.Point {
	if !HidesBranches(played) {
		return last
	}
	if branches := BranchesOf(events); branches.IsHidden(last) {
		return branches.VisibleEnd(last)
	}
	return last
}
