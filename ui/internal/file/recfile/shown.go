package recfile

import (
	"slices"
	"strconv"

	"synod/engine/script"
	"synod/engine/timeline"
)

// Shown returns a played script as if its undone and removed steps had never been taken. events are the results
// of playing it. The remaining branches are numbered again, so a point such as c7 may become b7.
func Shown(played *script.Script, events []script.Event) *script.Script {
	events = slices.DeleteFunc(slices.Clone(events), func(ev script.Event) bool { return ev.Skipped })

	var branches Branches
	for _, ev := range events {
		branches.Add(ev.Entry, ev.Point)
	}

	end := events[len(events)-1].Point
	pathToEnd := end.Line()
	start := pathToEnd[0]

	w := newKeptWriter(start)
	w.addVisible(events, &branches)
	w.moveTo(branches.KeptEnd(end)) // the old end may itself be hidden

	s := withEntries(played, w.entries)
	clearTrimIfHidden(&s.Head, pathToEnd, &branches)
	if wasComplete := !played.CutOff(); wasComplete {
		addEndMarker(s)
	}
	return s
}

// clearTrimIfHidden removes a header's trim if it reaches into undone or removed steps. The trim limits a replay to
// the steps Begin to End of path.
func clearTrimIfHidden(head *script.Head, path []*timeline.Point, branches *Branches) {
	lastBound := max(head.Begin, head.End) // End is 0 if only the beginning is trimmed
	pointAtBound := path[min(lastBound, len(path)-1)]

	if branches.IsHidden(pointAtBound) {
		head.Begin = 0
		head.End = 0
	}
}

// withEntries returns a script with the origin and the header of s, and the given entries.
func withEntries(s *script.Script, entries []script.Entry) *script.Script {
	return &script.Script{File: s.File, BuiltIn: s.BuiltIn, Head: s.Head, GoOn: s.GoOn, Entries: entries}
}

// addEndMarker appends the end marker to a recording that would look truncated without it.
func addEndMarker(s *script.Script) {
	if s.CutOff() {
		s.Entries = append(s.Entries, script.End())
	}
}

// addVisible writes the events, except those on hidden branches, the comments that hide or restore a branch, and
// obsolete comments about delays.
func (w *keptWriter) addVisible(events []script.Event, branches *Branches) {
	neededDelays := findNeededDelays(events)
	for _, ev := range events {
		isDelayComment := IsPending(*ev.Entry)
		switch {
		case isDelayComment && neededDelays[ev.Point] != ev.Entry:
			// Only the obsolete comment is left out. The moves around it may still be needed.
		case branches.IsHidden(ev.Point), IsBranchStatus(*ev.Entry):
			w.skipWithMoves() // the moves to and from a hidden branch are left out too
		default:
			w.addWithMoves(ev)
		}
	}
}

// CutForReplay trims a played script to the steps begin to end of a path, as Cut does. Cut drops all other
// branches, but a lecture that merely skips its setup must not lose its what-if branches. So if the script has
// what-ifs and its header trims only the beginning, all branches after begin are kept.
func CutForReplay(played *script.Script, events []script.Event, path []*timeline.Point, begin, end int) *script.Script {
	s := Cut(played, events, path, begin, end)

	trimsOnlyBeginning := played.Head.End <= 0
	if trimsOnlyBeginning && slices.ContainsFunc(played.Entries, isWhatIf) {
		w := newKeptWriter(path[0])
		w.addSubtree(events, path, begin)
		w.moveTo(path[end])

		s.Entries = w.entries // only the header from Cut remains
		addEndMarker(s)
	}
	return s
}

// addSubtree writes every event at or below path[begin]. Of the setup, the part of the path before that point, it
// writes only the steps and the entries that affect the run, and no narration.
func (w *keptWriter) addSubtree(events []script.Event, path []*timeline.Point, begin int) {
	isInSubtree := map[*timeline.Point]bool{}
	walkSubtree(path[begin], func(p *timeline.Point) { isInSubtree[p] = true })
	affectsRun := func(e *script.Entry) bool { return e.Kind == script.Unlock || IsAboutStep(*e) }

	for _, ev := range events {
		if ev.Skipped {
			continue
		}

		isSetupStep := ev.Point.On(path) && !w.hasWritten(ev.Point) // the first event at a point is the step to it
		isAtLastWrittenStep := ev.Point == w.at
		switch {
		case isInSubtree[ev.Point], isSetupStep:
			w.addWithMoves(ev) // preceded by any jumps that led to it
		case isAtLastWrittenStep && affectsRun(ev.Entry):
			w.write(ev) // an entry of the setup; the output is at its point already, so it needs no jumps
		default:
			w.skipWithMoves()
		}
	}
}

// keptWriter writes the kept events of a script. Moves among known points may only be the
// way to a hidden step or back from it, so they wait until something new follows.
type keptWriter struct {
	entries        []script.Entry
	at             *timeline.Point // where the entries end
	bufferedMoves  []script.Event
	hasJustSkipped bool // something was skipped since the last entry

	branchOf map[*timeline.Point]int // as the entries number them
	tips     []*timeline.Point
}

// newKeptWriter returns the writer of a new, empty script. So far that has only branch 0, whose tip is start.
func newKeptWriter(start *timeline.Point) *keptWriter {
	return &keptWriter{at: start, branchOf: map[*timeline.Point]int{start: 0}, tips: []*timeline.Point{start}}
}

// hasWritten reports whether the script written so far reaches the point p.
func (w *keptWriter) hasWritten(p *timeline.Point) bool {
	_, ok := w.branchOf[p]
	return ok
}

// skipWithMoves notes that an event is left out. The buffered moves only led to that event, so they are discarded.
func (w *keptWriter) skipWithMoves() {
	w.hasJustSkipped = true
	w.bufferedMoves = nil
}

// addWithMoves copies an event to the new script. A move to a known point, such as "back 3", is only buffered, because
// it may lead to a branch that is left out. The buffered moves are written once a new step or a note follows them.
func (w *keptWriter) addWithMoves(ev script.Event) {
	if isEndMarker(ev.Entry) {
		return // the caller ends the script
	}

	if isRevisit := ev.Entry.Moves() && w.hasWritten(ev.Point); isRevisit {
		if !w.hasJustSkipped { // the way back from a skipped branch is never needed
			w.bufferedMoves = append(w.bufferedMoves, ev)
		}
		return
	}

	for _, move := range w.bufferedMoves {
		w.write(move)
	}
	w.write(ev)
	w.bufferedMoves = nil
	w.hasJustSkipped = false
}

// write appends an event's entry to the new script. Earlier events may have been left out, so it first jumps to
// the point at which the entry applies.
func (w *keptWriter) write(ev script.Event) {
	switch e := ev.Entry; {
	case e.Kind == script.Back:
		w.writeJump(ev)
	case e.Kind == script.Choose && ev.Err == nil: // a step, which leads from the parent to ev.Point
		w.moveTo(ev.Point.Parent)
		w.assignBranch(ev.Point)
		w.copyEntry(ev)
	default:
		w.moveTo(ev.Point)
		w.copyEntry(ev)
	}
}

// writeJump appends a "back" entry to the new script. "back 3" is copied if it still leads to the same point.
// "back b7" is always generated again, because the branches may have new names.
func (w *keptWriter) writeJump(ev script.Event) {
	targetName, stepsBack := ev.Entry.Text, ev.Entry.N
	canCopy := targetName == "" && w.at.Up(stepsBack) == ev.Point
	if canCopy {
		w.copyEntry(ev)
	} else {
		w.moveTo(ev.Point)
	}
}

// copyEntry appends an event's entry unchanged to the new script, which then ends at the event's point.
func (w *keptWriter) copyEntry(ev script.Event) {
	w.entries = append(w.entries, *ev.Entry)
	w.at = ev.Point
}

// assignBranch numbers p's branch as a player of the new script will, so that jumps can name p. A point extends
// its parent's branch if the parent is the tip, and otherwise starts a new branch.
func (w *keptWriter) assignBranch(p *timeline.Point) {
	if w.hasWritten(p) {
		return
	}

	branch := w.branchOf[p.Parent]
	if w.tips[branch] != p.Parent {
		branch = len(w.tips)
		w.tips = append(w.tips, nil)
	}
	w.branchOf[p] = branch
	w.tips[branch] = p
}

// moveTo writes a jump such as "back b7" to p, unless the script is there already or does not have that point.
func (w *keptWriter) moveTo(p *timeline.Point) {
	if branch, isKnown := w.branchOf[p]; isKnown && p != w.at {
		w.entries = append(w.entries, script.Entry{Kind: script.Back, Text: timeline.BranchName(branch) + strconv.Itoa(p.Step)})
		w.at = p
	}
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
