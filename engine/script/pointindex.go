package script

import (
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
)

// pointIndex assigns IDs such as b7 to points as a file does. Only the points that the file itself
// reaches count, in its own order, so other activity on the timeline does not change what an ID
// means.
type pointIndex struct {
	branches []indexedBranch
	branchOf map[*timeline.Point]int // the branch of each point
	forks    map[fork]int            // the branch that begins with each step
}

// fork is a step that leaves a branch.
type fork struct {
	from, step int // the branch, and the step's number
	choice     engine.Choice
	timing     timeline.Timing
}

func (ix *pointIndex) forkTo(p *timeline.Point) fork {
	return fork{ix.branchOf[p.Parent], p.Step, p.Choice, p.Timing}
}

type indexedBranch struct {
	first  int // the step number of its first point
	points []*timeline.Point
}

func newPointIndex(start *timeline.Point) *pointIndex {
	t := &pointIndex{branchOf: map[*timeline.Point]int{start: 0}, forks: map[fork]int{}}
	t.branches = []indexedBranch{{start.Step, []*timeline.Point{start}}}
	return t
}

func (ix *pointIndex) contains(p *timeline.Point) bool {
	_, ok := ix.branchOf[p]
	return ok
}

// add puts the point p into the index, which must already contain its parent. If the parent is the last point of
// a branch, p extends that branch. Otherwise p replaces an older copy of the same step, or starts a new branch.
func (ix *pointIndex) add(p *timeline.Point) {
	if ix.contains(p) {
		return
	}

	parentBranch := ix.branchOf[p.Parent]
	if b := &ix.branches[parentBranch]; b.points[len(b.points)-1] == p.Parent {
		b.points = append(b.points, p)
		ix.branchOf[p] = parentBranch
		return
	}

	// A step that was pruned from the timeline and is taken again has a new point. It takes the old one's place.
	// The old point stays in branchOf, so that its descendants can be matched and replaced in the same way.
	if branch, found := ix.findSameStep(p); found {
		b := &ix.branches[branch]
		b.points[p.Step-b.first] = p
		ix.branchOf[p] = branch
		return
	}

	ix.branchOf[p], ix.forks[ix.forkTo(p)] = len(ix.branches), len(ix.branches)
	ix.branches = append(ix.branches, indexedBranch{first: p.Step, points: []*timeline.Point{p}})
}

// findSameStep returns the branch that has an older copy of p: a point with the same step number, choice and
// timing, whose parent is on the same branch as p's parent.
func (ix *pointIndex) findSameStep(p *timeline.Point) (branch int, found bool) {
	branch = ix.branchOf[p.Parent]
	if b := &ix.branches[branch]; p.Step-b.first < len(b.points) {
		if old := b.points[p.Step-b.first]; old.Choice == p.Choice && old.Timing == p.Timing {
			return branch, true
		}
	}

	branch, found = ix.forks[ix.forkTo(p)]
	return branch, found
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
