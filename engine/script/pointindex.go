package script

import (
	"strconv"
	"strings"

	"synod/engine/timeline"
)

// pointIndex assigns IDs such as b7 to points as a file does. Only the points that the file itself
// reaches count, in its own order, so other activity on the timeline does not change what an ID
// means.
type pointIndex struct {
	branches []indexedBranch
	branchOf map[*timeline.Point]int // the branch of each point
}

type indexedBranch struct {
	first  int // the step number of its first point
	points []*timeline.Point
}

func newPointIndex(start *timeline.Point) *pointIndex {
	t := &pointIndex{branchOf: map[*timeline.Point]int{start: 0}}
	t.branches = []indexedBranch{{start.Step, []*timeline.Point{start}}}
	return t
}

func (ix *pointIndex) contains(p *timeline.Point) bool {
	_, ok := ix.branchOf[p]
	return ok
}

// add records that the file has reached p from its parent.
func (ix *pointIndex) add(p *timeline.Point) {
	if ix.contains(p) {
		return
	}
	i := ix.branchOf[p.Parent]
	if l := &ix.branches[i]; l.points[len(l.points)-1] == p.Parent {
		l.points = append(l.points, p)
		ix.branchOf[p] = i
		return
	}

	// A step that was pruned and is taken again has a new point, but the file still has the old one.
	for j, b := range ix.branches {
		k := p.Step - b.first
		if k < 0 || k >= len(b.points) {
			continue
		}
		if old := b.points[k]; old.Choice == p.Choice && old.Timing == p.Timing && ix.branchOf[old.Parent] == i {
			b.points[k] = p
			ix.branchOf[p] = j
			return
		}
	}

	ix.branchOf[p] = len(ix.branches)
	ix.branches = append(ix.branches, indexedBranch{p.Step, []*timeline.Point{p}})
}

// idOf returns the ID of a point that the file has reached.
func (ix *pointIndex) idOf(p *timeline.Point) string {
	return timeline.BranchName(ix.branchOf[p]) + strconv.Itoa(p.Step)
}

// lookup returns the point with an ID such as b7, or nil.
func (ix *pointIndex) lookup(name string) *timeline.Point {
	branch, step, ok := parsePointID(name)
	if !ok || branch >= len(ix.branches) {
		return nil
	}
	l := &ix.branches[branch]
	if i := step - l.first; i >= 0 && i < len(l.points) {
		return l.points[i]
	}
	return nil
}

// parsePointID splits an ID such as b7 into the branch index and the step.
func parsePointID(name string) (branch, step int, ok bool) {
	digits := strings.IndexFunc(name, func(r rune) bool { return r < 'a' || r > 'z' })
	if digits < 1 || digits > 4 {
		return 0, 0, false
	}
	for _, c := range name[:digits] {
		branch = branch*26 + int(c-'a') + 1
	}
	step, err := strconv.Atoi(name[digits:])
	return branch - 1, step, err == nil && step >= 0 && step <= maxSteps && name[digits] != '+' && name[digits] != '-'
}
