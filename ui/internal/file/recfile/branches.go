package recfile

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
)

// A branch is kept, undone or removed. Replays and exports show only what is kept. A recording has all
// steps, and says what became of them in comments, so that every release can read it:
//
//	crash A1
//	deliver P1>A2 prepare
//	back 2
//	# undo: the run goes on from here
//
// That comment, or the one for a removal, hides the branch that the move before it has left. It names no
// point, because the names change when a run is merged into a file. A later step on a hidden branch
// keeps it again, and so does keptComment. Going there only to look does not.
const (
	removedComment = "removed: the branch that the last move left"
	keptComment    = "kept: the steps that lead here"
)

// Status is what has become of a step.
type Status uint8

// The statuses.
const (
	Kept Status = iota
	Undone
	Removed
)

var statusComments = []string{Kept: keptComment, Undone: undoComment, Removed: removedComment}

// String returns the status as a word.
func (s Status) String() string { return []string{"kept", "undone", "removed"}[s] }

// Entry returns the comment that gives a branch the status.
func (s Status) Entry() script.Entry {
	return script.Entry{Kind: script.Comment, Text: statusComments[s]}
}

// IsBranchStatus reports whether e is a comment that marks a branch as undone, removed or kept.
func IsBranchStatus(e script.Entry) bool {
	return e.Kind == script.Comment && slices.Contains(statusComments, e.Text)
}

// HidesBranch reports whether e is a comment that marks a branch as undone or removed.
func HidesBranch(e script.Entry) bool { return IsBranchStatus(e) && e.Text != keptComment }

// HidesBranches reports whether s has an undone or a removed branch to hide. The recording of a lesson never does,
// because it shows all that the student has tried.
func HidesBranches(s *script.Script) bool {
	return s.Head.Lesson.ID == "" && slices.ContainsFunc(s.Entries, HidesBranch)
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
	status Status
}

// Status returns the status of the step to p. It is Kept for nil.
func (b *Branches) Status(p *timeline.Point) Status { return b.hidden[p].status }

// IsHidden reports whether the step to p is undone or removed. Then so are all that follow it.
func (b *Branches) IsHidden(p *timeline.Point) bool { return b.Status(p) != Kept }

// Add updates the statuses for the next entry of a recording. at is the recording's position after that entry.
// An "undo" or "removed" comment hides the branch that the recording has just come back from. Taking a hidden step
// again, or a "kept" comment, restores it. Merely jumping there does not.
func (b *Branches) Add(e *script.Entry, at *timeline.Point) {
	if e.Moves() { // a step or a jump
		b.visited = append(b.visited, at)
	}

	isStep := e.Kind == script.Choose
	switch {
	case isComment(e, undoComment):
		b.hide(b.lastVisitedChild(at), Undone)
	case isComment(e, removedComment):
		b.hide(b.lastVisitedChild(at), Removed)
	case isStep, isComment(e, keptComment):
		b.restore(at)
	}
}

// isComment reports whether e is a comment with the given text.
func isComment(e *script.Entry, text string) bool { return e.Kind == script.Comment && e.Text == text }

// isEndMarker reports whether e is the comment that ends a complete recording.
func isEndMarker(e *script.Entry) bool { return isComment(e, script.End().Text) }

// Apply updates which steps are hidden (undone or removed) after a change in a live session. Taking a step makes the
// whole path to it visible again. Jumping to a hidden step, just to look at it, does not.
func (b *Branches) Apply(c Change) {
	if !c.IsStepOrJump() {
		b.Add(c.Entry, c.At) // the entry may be a comment such as "undo"
		return
	}

	// A new step is not hidden itself, but it may follow hidden ones.
	if !b.IsHidden(c.At) || b.isReachedByStep(c.At) {
		b.restore(c.At)
	}

	// The history tells the next call whether its change is a step or a jump, and tells an undo which branch to hide.
	b.visited = append(b.visited, c.At)
}

// isReachedByStep reports whether a move to p is recorded as a step rather than as a jump. That is the case if p is a
// child of the current point, or has never been visited.
func (b *Branches) isReachedByStep(p *timeline.Point) bool {
	isChildOfCurrent := len(b.visited) > 0 && p.Parent == b.visited[len(b.visited)-1]
	return isChildOfCurrent || !slices.Contains(b.visited, p)
}

// lastVisitedChild returns the child of fork whose subtree the recording has visited most recently, or nil.
func (b *Branches) lastVisitedChild(fork *timeline.Point) *timeline.Point {
	// The point visited before p is usually p's parent. If p is outside fork's subtree, so is that parent, and
	// the next iteration can skip childToward's walk up the tree.
	var knownOutside *timeline.Point
	for _, p := range slices.Backward(b.visited) {
		if p != knownOutside {
			if child := childToward(fork, p); child != nil {
				return child
			}
		}
		knownOutside = p.Parent
	}
	return nil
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
func (b *Branches) hide(root *timeline.Point, status Status) {
	if root == nil {
		return
	}
	if b.hidden == nil {
		b.hidden = map[*timeline.Point]hiddenGroup{}
	}

	b.groups++
	group := hiddenGroup{id: b.groups, status: status}
	walkSubtree(root, func(p *timeline.Point) {
		if !b.IsHidden(p) || status == Removed {
			b.hidden[p] = group
		}
	})
}

// restore makes p and its ancestors visible again. If p was undone, this is a redo, so the later steps of the same
// undo come back too.
func (b *Branches) restore(p *timeline.Point) {
	// Repeating a wait is not a redo. A fault may begin with a wait that advances the clocks, so the user can undo
	// "wait, crash A1" and then take "wait, crash A2". The first crash must stay undone.
	isRedo := b.Status(p) == Undone && p.Choice.Verb != engine.Wait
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
