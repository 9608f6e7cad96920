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

// DescribeCutEndings returns a warning about the endings that a trim of a path leaves out, or "". They are those that
// fork before step begin, or from step end on unless that is 0. isHidden may be nil.
func DescribeCutEndings(path []*timeline.Point, begin, end int, isHidden func(*timeline.Point) bool) string {
	cut := listForks(path[:begin], path)
	if end > 0 {
		cut = append(cut, listForks(path[min(end, len(path)):], path)...)
	}
	if isHidden != nil {
		cut = slices.DeleteFunc(cut, isHidden)
	}

	switch len(cut) {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf("the trim leaves out the ending that forks after step %d", cut[0].Parent.Step)
	}
	return fmt.Sprintf("the trim leaves out %d endings, which fork outside it", len(cut))
}

// listForks returns the first step of each branch that leaves a path at one of the given points.
func listForks(points, path []*timeline.Point) (firsts []*timeline.Point) {
	for _, p := range points {
		for _, child := range p.Children() {
			if !child.On(path) {
				firsts = append(firsts, child)
			}
		}
	}
	return firsts
}

// IsAfter reports whether p is a descendant of another point.
func IsAfter(p, ancestor *timeline.Point) bool { return childToward(ancestor, p) != nil }

// ChildLike returns the child of p that is reached by the same step as a point of another timeline, or nil.
func ChildLike(p, other *timeline.Point) *timeline.Point {
	for _, child := range p.Children() {
		if child.Choice == other.Choice && child.Timing == other.Timing {
			return child
		}
	}
	return nil
}

// PointLike returns the point that is reached from start by the same steps as a point of another
// timeline, or nil.
func PointLike(start, other *timeline.Point) *timeline.Point {
	p := start
	for _, step := range other.Line()[1:] {
		p = ChildLike(p, step)
		if p == nil {
			return nil
		}
	}
	return p
}
