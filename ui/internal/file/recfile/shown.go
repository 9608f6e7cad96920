package recfile

import (
	"slices"
	"strconv"

	"synod/engine/script"
	"synod/engine/timeline"
)

// Shown returns a copy of a script without its hidden steps, which are those that the user has undone or removed.
// events are the results of playing the script. The remaining branches are named again, so point c7 may become b7.
func Shown(played *script.Script, events []script.Event) *script.Script {
	wasNotPlayed := func(ev script.Event) bool { return ev.Skipped }
	events = slices.DeleteFunc(slices.Clone(events), wasNotPlayed)

	var branches Branches
	for _, ev := range events {
		branches.Add(ev.Entry, ev.Point)
	}

	end := events[len(events)-1].Point
	pathToEnd := end.Line()
	start := pathToEnd[0]

	w := newScriptWriter(start)
	w.addVisible(events, &branches)
	w.moveTo(branches.VisibleEnd(end)) // the old end may itself be hidden

	s := withEntries(played, w.entries)

	// The header may trim replays to a range of steps. Its numbers refer to the original path, so they become
	// meaningless if those steps are left out.
	clearTrimIfHidden(&s.Head, pathToEnd, &branches)

	if !played.CutOff() {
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

// addVisible copies the events of the visible branches to the new script. That script has no undone or removed steps,
// so it needs no "undo", "removed" or "kept" comments either. Obsolete lists of delayed messages are dropped too.
func (w *scriptWriter) addVisible(events []script.Event, branches *Branches) {
	neededDelays := findNeededDelays(events)
	for _, ev := range events {
		listsDelayedMessages := IsDelayComment(*ev.Entry)
		if listsDelayedMessages && neededDelays[ev.Point] != ev.Entry {
			continue // the messages were released, or the next step lists them too
		}

		if branches.IsHidden(ev.Point) || IsBranchStatus(*ev.Entry) {
			w.omitDetour() // leaves out the jumps to and from the event as well
		} else {
			w.keepEvent(ev)
		}
	}
}

// CutForReplay returns a script that replays the steps begin to end of a path through a played script. The caller
// takes that range from the header. If the header sets no End, end is the path's last step.
//
// Other branches are normally dropped. But a lecture that merely skips its setup must not lose its what-ifs, the
// branches that try out faults. If the script has what-ifs and no End, all branches after begin are thus kept.
func CutForReplay(played *script.Script, events []script.Event, path []*timeline.Point, begin, end int) *script.Script {
	s := Cut(played, events, path, begin, end)

	trimsOnlyBeginning := played.Head.End <= 0
	if trimsOnlyBeginning && slices.ContainsFunc(played.Entries, isWhatIf) {
		// Rewrite the entries. addSubtree writes the steps up to begin, which must run although they are not shown,
		// and then every branch from there.
		w := newScriptWriter(path[0])
		w.addSubtree(events, path, begin)
		w.moveTo(path[end])

		s.Entries = w.entries // only the header from Cut remains
		addEndMarker(s)       // without its closing comment, a recording looks truncated
	}
	return s
}

// addSubtree copies every event at or below path[begin] to the new script. It also copies the setup, the steps that
// lead to that point, but without their narration. All other branches are left out.
func (w *scriptWriter) addSubtree(events []script.Event, path []*timeline.Point, begin int) {
	isInSubtree := map[*timeline.Point]bool{}
	walkSubtree(path[begin], func(p *timeline.Point) { isInSubtree[p] = true })

	// An "unlock" entry allows a fault in later steps. A comment about a step names its author or starts a what-if.
	affectsRun := func(e *script.Entry) bool { return e.Kind == script.Unlock || IsAboutStep(*e) }

	for _, ev := range events {
		if ev.Skipped {
			continue
		}

		// Events are in playing order. The first event at a point is thus the step to it, and that step's entries follow
		// while the new script still ends there.
		isSetupStep := ev.Point.On(path) && !w.hasWritten(ev.Point)
		isAtLastWrittenStep := ev.Point == w.at
		switch {
		case isInSubtree[ev.Point], isSetupStep:
			w.keepEvent(ev)
		case isAtLastWrittenStep && affectsRun(ev.Entry):
			w.write(ev) // an entry of the setup
		default:
			w.omitDetour() // leaves out the jumps to and from the event as well
		}
	}
}

// scriptWriter builds a new script from some of the events of a played one. It generates the jumps between them.
type scriptWriter struct {
	entries               []script.Entry
	at                    *timeline.Point // where the entries end
	heldRevisits          []script.Event
	isReturningFromDetour bool // an event was left out since the last entry

	branchOf map[*timeline.Point]int // as the entries number them
	tips     []*timeline.Point
}

// newScriptWriter returns the writer of a new, empty script. So far that has only branch 0, whose tip is start.
func newScriptWriter(start *timeline.Point) *scriptWriter {
	return &scriptWriter{at: start, branchOf: map[*timeline.Point]int{start: 0}, tips: []*timeline.Point{start}}
}

// hasWritten reports whether the script written so far reaches the point p.
func (w *scriptWriter) hasWritten(p *timeline.Point) bool {
	_, ok := w.branchOf[p]
	return ok
}

// omitDetour is called for an event that is left out of the new script. The jumps and repeated steps around that
// event are then a needless detour. It discards those that led there, and makes keepEvent ignore those that lead
// back.
func (w *scriptWriter) omitDetour() {
	w.isReturningFromDetour = true
	w.heldRevisits = nil
}

// keepEvent copies an event to the new script.
//
// A revisit, which is a jump or a repeated step to a point that is already written, may only lead to an event that is
// left out. So revisits are held back. The next kept event of any other kind writes them. If the caller leaves an
// event out instead, omitDetour discards them and sets isReturningFromDetour.
func (w *scriptWriter) keepEvent(ev script.Event) {
	if isEndMarker(ev.Entry) {
		return // the caller ends the script
	}

	isRevisit := ev.Entry.Moves() && w.hasWritten(ev.Point)
	if isRevisit {
		if !w.isReturningFromDetour { // the way back from an omitted event is never needed
			w.heldRevisits = append(w.heldRevisits, ev)
		}
		return
	}

	for _, revisit := range w.heldRevisits {
		w.write(revisit)
	}
	w.write(ev)
	w.heldRevisits = nil
	w.isReturningFromDetour = false
}

// write appends an event's entry to the new script. Earlier events may have been left out, so it first jumps to
// the point at which the entry applies.
func (w *scriptWriter) write(ev script.Event) {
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
func (w *scriptWriter) writeJump(ev script.Event) {
	targetName, stepsBack := ev.Entry.Text, ev.Entry.N
	canCopy := targetName == "" && w.at.Up(stepsBack) == ev.Point
	if canCopy {
		w.copyEntry(ev)
	} else {
		w.moveTo(ev.Point)
	}
}

// copyEntry appends an event's entry unchanged to the new script, which then ends at the event's point.
func (w *scriptWriter) copyEntry(ev script.Event) {
	w.entries = append(w.entries, *ev.Entry)
	w.at = ev.Point
}

// assignBranch numbers p's branch as a player of the new script will, so that jumps can name p. A point extends
// its parent's branch if the parent is the tip, and otherwise starts a new branch.
func (w *scriptWriter) assignBranch(p *timeline.Point) {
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
func (w *scriptWriter) moveTo(p *timeline.Point) {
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
