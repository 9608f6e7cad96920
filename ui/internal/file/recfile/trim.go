package recfile

import (
	"fmt"
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
)

// IsTrimmed reports whether a header has a trim. The step at which a lesson opens is none.
func IsTrimmed(h *script.Head) bool { return h.Lesson.ID == "" && (h.Begin > 0 || h.End > 0) }

// TrimmedSteps returns the steps between which a header's trim lies on a line of so many steps. It fails
// if there is no step between them. A scenario that only opens at its last step keeps that one.
func TrimmedSteps(h *script.Head, steps int) (begin, end int, err error) {
	begin, end = h.Begin, steps
	if h.End > 0 {
		end = min(end, h.End)
	}
	if begin == end && h.End == 0 && h.Encoding == 0 {
		begin--
	}
	if begin >= end && IsTrimmed(h) {
		return 0, 0, fmt.Errorf("the trim is empty: it starts after step %d, and the run ends at step %d; set an earlier start", begin, end)
	}
	return begin, end, nil
}

// Cut returns a script without branches that shows the steps begin to end of one path through a played script.
// The steps before begin stay, since the later ones depend on them, but they lose their narration.
func Cut(played *script.Script, events []script.Event, path []*timeline.Point, begin, end int) *script.Script {
	s := withEntries(played, entriesOnPath(events, path, begin, end))
	s.Head.Begin = begin
	s.Head.End = 0     // the entries already stop at end
	s.Head.Figure = "" // it may refer to steps that are gone
	addEndMarker(s)
	return s
}

// entriesOnPath returns the entries that were played on a path up to step end, ordered by step, for a script without
// branches. Before step begin, it keeps only the entries that later ones may depend on.
func entriesOnPath(events []script.Event, path []*timeline.Point, begin, end int) []script.Entry {
	byStep := make([][]script.Entry, end+1)
	for _, ev := range events {
		e, step := ev.Entry, ev.Point.Step
		wasPlayed := e != nil && !ev.Skipped
		isInRange := ev.Point.On(path) && step <= end
		if !wasPlayed || !isInRange || isJumpStatusOrEndMarker(e) {
			continue
		}

		// A step is played before any other entry at its point. If the point has entries already, the script has thus gone
		// back and is taking the same step again.
		isStep := e.Kind == script.Choose
		if isStep && byStep[step] != nil {
			continue
		}

		// A mark defines a name for a point, and "unlock" allows a fault in later steps.
		mayBeNeededLater := isStep || e.Kind == script.Mark || e.Kind == script.Unlock
		if mayBeNeededLater || step >= begin {
			byStep[step] = append(byStep[step], *e)
		}
	}
	return slices.Concat(byStep...)
}

// isJumpStatusOrEndMarker reports whether e only describes the shape of a recording: a jump, a branch's status, or the
// end.
func isJumpStatusOrEndMarker(e *script.Entry) bool {
	return e.Kind == script.Back || IsBranchStatus(*e) || isEndMarker(e)
}

// ChildLike returns the child of p that is reached by the same step as a point of another timeline, or nil.
func ChildLike(p, other *timeline.Point) *timeline.Point {
	for _, child := range p.Children() {
		if child.Choice == other.Choice && child.Timing == other.Timing {
			return child
		}
	}
	return nil
}
