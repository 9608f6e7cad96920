package document

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
)

// findUnplayed notes the points of the file that the session has neither played nor saved there. It must be called before
// any step is appended.
func (m *merger) findUnplayed(alreadyMerged, changes recfile.Changes) {
	m.isUnplayed = map[*timeline.Point]bool{}
	for p := range m.visitsAt {
		m.isUnplayed[p] = true
	}

	inFile := map[*timeline.Point]*timeline.Point{}
	for i, c := range changes.List {
		if !c.IsStep {
			continue
		}
		parent := m.timeline.Start()
		if c.At.Step > 1 {
			parent = inFile[c.At.Parent]
		}
		if parent != nil {
			inFile[c.At] = recfile.ChildLike(parent, c.At)
		}
		if i < len(alreadyMerged.List) || changes.IsScripted(c.At) {
			delete(m.isUnplayed, inFile[c.At])
		}
	}
}

// hideSteps appends the jump with which the user has undone or removed the steps from fork to tip. If they had merely
// repeated steps that the file has in a later ending, those stay, and only what they have added to them is hidden.
func (m *merger) hideSteps(tip, fork *timeline.Point, jump script.Entry) {
	first := tip.Up(tip.Step - fork.Step - 1)
	if !m.isUnplayed[first] {
		m.appendJumpTo(tip)
		m.addVisit(fork, newBlock(jump))
		return
	}

	jump.N = 1
	for _, v := range slices.Clone(m.visits) {
		p := v.point
		if m.visitsAt[p][0] == v && !m.isUnplayed[p] && m.isUnplayed[p.Parent] && recfile.IsAfter(p, first) {
			m.appendJumpTo(p)
			m.addVisit(p.Parent, newBlock(jump))
		}
	}
}

// restoreRedoneSteps handles steps that the user has undone and then taken again. The file still has the "undo"
// line that hides them, so it gets a "keep" line that makes them visible again. To find those steps, it loads
// m.fileBranches, which tracks the steps that the file hides.
func (m *merger) restoreRedoneSteps(changes []recfile.Change) {
	if m.isHandWritten() {
		return // only recordings store undos
	}

	// Nothing can be redone before the first "undo", "remove" or "keep".
	isStatus := func(c recfile.Change) bool { return c.Entry != nil && recfile.IsBranchStatus(*c.Entry) }
	first := slices.IndexFunc(changes, isStatus)
	if first < 0 {
		return
	}
	m.fileBranches = m.file.readBranches()

	// Keeping a step also keeps its ancestors, so going backward needs the fewest lines.
	kept := script.Entry{Kind: script.Keep}
	for _, c := range slices.Backward(changes[first:]) {
		inFile := m.findOrAppendPoint(c.At) // the file has all steps by now
		isRedone := m.fileBranches.IsHidden(inFile) && !m.sessionBranches.IsHidden(c.At)
		if isRedone {
			m.appendEntry(inFile, &kept)
			m.fileBranches.Add(&kept, inFile)
		}
	}
}

// readBranches goes through all entries of the file, and returns which steps they mark as undone or removed.
func (f *file) readBranches() (branches recfile.Branches) {
	for _, v := range f.visits {
		branches.Add(&v.move.Entry, v.point)
		for _, b := range v.blocks {
			branches.Add(&b.Entry, v.point)
		}
	}
	return branches
}
