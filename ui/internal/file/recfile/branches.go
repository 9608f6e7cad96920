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

// IsStatus reports whether e changes the status of a branch.
func IsStatus(e script.Entry) bool {
	return e.Kind == script.Comment && slices.Contains(statusComments, e.Text)
}

func hidesBranch(e script.Entry) bool { return IsStatus(e) && e.Text != keptComment }

// HidesBranches reports whether s has an undone or a removed branch to hide. The recording of a lesson never does,
// because it shows all that the student has tried.
func HidesBranches(s *script.Script) bool {
	return s.Head.Lesson.ID == "" && slices.ContainsFunc(s.Entries, hidesBranch)
}

// Branches follows a recording, and knows the status of each of its steps. The zero value is ready.
type Branches struct {
	hidden  map[*timeline.Point]*Status // the points that one comment has hidden share a pointer
	visited []*timeline.Point
}

// Status returns the status of the step to p. It is Kept for nil.
func (b *Branches) Status(p *timeline.Point) Status {
	if status := b.hidden[p]; status != nil {
		return *status
	}
	return Kept
}

// IsHidden reports whether the step to p is undone or removed. Then so are all that follow it.
func (b *Branches) IsHidden(p *timeline.Point) bool { return b.hidden[p] != nil }

// Add updates the statuses for the next entry of a recording. at is the recording's position after that entry.
// A comment that says "undone" or "removed" hides the branch that the recording has just come back from.
// Taking a hidden step again, or a comment that says "kept", restores it.
func (b *Branches) Add(e *script.Entry, at *timeline.Point) {
	if e.Moves() {
		b.visited = append(b.visited, at)
	}

	switch {
	case hidesBranch(*e):
		status := Status(slices.Index(statusComments, e.Text)) // the list is indexed by Status
		b.hide(b.lastVisitedChild(at), &status)
	case e.Kind == script.Choose, IsStatus(*e): // a step, or the only other status: "kept"
		b.keep(at)
	}
}

// Apply updates the statuses for a change of a live session, as Add does for an entry of a file. A move that takes
// a step restores that step if it is hidden. A jump back to a hidden step does not.
func (b *Branches) Apply(c Change) {
	if isMove := c.Entry == nil; !isMove {
		b.Add(c.Entry, c.At)
		return
	}

	// The recorder writes a move as a step if it goes one step forward, or to a point that is new.
	isNextStep := len(b.visited) > 0 && c.At.Parent == b.visited[len(b.visited)-1]
	jumpsToHiddenStep := !isNextStep && b.IsHidden(c.At) && slices.Contains(b.visited, c.At)
	if !jumpsToHiddenStep {
		b.keep(c.At)
	}
	b.visited = append(b.visited, c.At)
}

// lastVisitedChild returns the child of fork whose subtree the recording has visited most recently, or nil.
func (b *Branches) lastVisitedChild(fork *timeline.Point) *timeline.Point {
	var rejected *timeline.Point
	for _, p := range slices.Backward(b.visited) {
		// If a point is not below the fork, neither is its parent. That saves a walk up from each step.
		isOnRejectedLine := rejected != nil && p == rejected.Parent
		if p.Step > fork.Step && !isOnRejectedLine {
			if first := p.Up(p.Step - fork.Step - 1); first.Parent == fork {
				return first
			}
		}
		rejected = p
	}
	return nil
}

// hide gives a status to first, which may be nil, and to all later steps. Only a removal overrides an earlier status.
func (b *Branches) hide(first *timeline.Point, status *Status) {
	if first == nil {
		return
	}
	if b.hidden == nil {
		b.hidden = map[*timeline.Point]*Status{}
	}

	walkSubtree(first, func(p *timeline.Point) {
		if !b.IsHidden(p) || *status == Removed {
			b.hidden[p] = status
		}
	})
}

// keep makes p and its ancestors visible again. If p was undone, the later steps of the same undo come back too,
// as in a redo. That does not apply if p only lets time pass: different faults at one instant all start with the
// same wait, so repeating it does not mean that the user wants the undone fault back.
func (b *Branches) keep(p *timeline.Point) {
	if b.Status(p) == Undone && p.Choice.Verb != engine.Wait {
		status := b.hidden[p] // the steps of one undo share this pointer
		walkSubtree(p, func(later *timeline.Point) {
			if b.hidden[later] == status {
				delete(b.hidden, later)
			}
		})
	}

	delete(b.hidden, p)
	for p = p.Parent; b.IsHidden(p); p = p.Parent {
		delete(b.hidden, p)
	}
}

func walkSubtree(root *timeline.Point, visit func(*timeline.Point)) {
	for stack := []*timeline.Point{root}; len(stack) > 0; {
		last := len(stack) - 1
		visit(stack[last])
		stack = append(stack[:last], stack[last].Children()...)
	}
}

// KeptEnd returns the end of the visible line through p: the most recently visited point at or after p that has no
// visible successor. If p is hidden, it starts from p's nearest visible ancestor.
func (b *Branches) KeptEnd(p *timeline.Point) *timeline.Point {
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
