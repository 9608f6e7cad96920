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

	lastLine := events[len(events)-1].Point.Line()
	w := newKeptWriter(lastLine[0])
	w.addVisible(events, &branches)
	w.moveTo(branches.KeptEnd(lastLine[len(lastLine)-1]))
	s := &script.Script{File: played.File, BuiltIn: played.BuiltIn, Head: played.Head, GoOn: played.GoOn, Entries: w.entries}

	// Begin and End trim the replay to a range of steps. A trim that reaches into hidden steps is dropped.
	trimStep := min(max(s.Head.Begin, s.Head.End), len(lastLine)-1)
	if branches.IsHidden(lastLine[trimStep]) {
		s.Head.Begin = 0
		s.Head.End = 0
	}

	// The writer drops the end marker, without which a recording looks truncated.
	if s.CutOff() && !played.CutOff() {
		s.Entries = append(s.Entries, script.End())
	}
	return s
}

// addVisible writes the events, except those on hidden branches, the comments that hide or restore a branch, and
// obsolete comments about delays.
func (w *keptWriter) addVisible(events []script.Event, branches *Branches) {
	openDelays := findOpenDelays(events)
	for _, ev := range events {
		isObsoleteDelay := IsPending(*ev.Entry) && openDelays[ev.Point] != ev.Entry
		if isObsoleteDelay {
			continue
		}

		if branches.IsHidden(ev.Point) || IsStatus(*ev.Entry) {
			w.skip()
		} else {
			w.add(ev)
		}
	}
}

// CutForReplay returns a played script that opens at step begin of a line and ends at step end. Like Cut, it
// usually keeps only that line. But if the script has what-ifs and its header sets no end, it keeps all branches
// after begin: a lecture that merely skips its setup must not lose its what-ifs.
func CutForReplay(played *script.Script, events []script.Event, line []*timeline.Point, begin, end int) *script.Script {
	s := Cut(played, events, line, begin, end)

	hasWhatIf := slices.ContainsFunc(played.Entries, func(e script.Entry) bool {
		_, beginsWhatIf := ParseWhatIf(e)
		return beginsWhatIf
	})
	if played.Head.End > 0 || !hasWhatIf {
		return s
	}

	w := newKeptWriter(line[0])
	w.addSubtree(events, line, begin)
	w.moveTo(line[end])

	s.Entries = w.entries
	if s.CutOff() { // it lacks the end marker
		s.Entries = append(s.Entries, script.End())
	}
	return s
}

// addSubtree writes the steps that lead to line[begin], and every event at or below that point.
func (w *keptWriter) addSubtree(events []script.Event, line []*timeline.Point, begin int) {
	isInSubtree := map[*timeline.Point]bool{}
	walkSubtree(line[begin], func(p *timeline.Point) { isInSubtree[p] = true })

	for _, ev := range events {
		if ev.Skipped {
			continue
		}

		_, isWritten := w.branchOf[ev.Point]
		leadsToSubtree := ev.Point.On(line) && !isWritten
		switch {
		case isInSubtree[ev.Point], leadsToSubtree:
			w.add(ev)
		case ev.Point == w.at && (ev.Entry.Kind == script.Unlock || IsAboutStep(*ev.Entry)):
			w.write(ev) // text before the subtree is left out, but these entries affect the run
		default:
			w.skip()
		}
	}
}

// keptWriter writes the kept events of a script. Moves among known points may only be the
// way to a hidden step or back from it, so they wait until something new follows.
type keptWriter struct {
	entries  []script.Entry
	at       *timeline.Point // where the entries end
	waiting  []script.Event
	isDetour bool // something was skipped since the last entry

	branchOf map[*timeline.Point]int // as the entries number them
	tips     []*timeline.Point
}

func newKeptWriter(start *timeline.Point) *keptWriter {
	return &keptWriter{at: start, branchOf: map[*timeline.Point]int{start: 0}, tips: []*timeline.Point{start}}
}

// skip notes that an event is left out. The moves that were waiting to be written only led to it, so they go too.
func (w *keptWriter) skip() {
	w.isDetour = true
	w.waiting = nil
}

// add writes an event. A move to a point that is already written waits until something new follows it,
// because it may only lead to a hidden branch.
func (w *keptWriter) add(ev script.Event) {
	_, isKnown := w.branchOf[ev.Point]
	isRepeated := isKnown && ev.Entry.Moves()
	isEndMark := ev.Entry.Kind == script.Comment && ev.Entry.Text == script.End().Text

	switch {
	case isRepeated && w.isDetour, isEndMark:
		// The way back from a hidden branch is not needed, and the caller ends the script.
	case isRepeated:
		w.waiting = append(w.waiting, ev)
	default:
		for _, next := range append(w.waiting, ev) {
			w.write(next)
		}
		w.waiting = nil
		w.isDetour = false
	}
}

// write appends an event's entry, after a move to the point at which it applies.
func (w *keptWriter) write(ev script.Event) {
	switch e := ev.Entry; {
	case e.Kind == script.Back:
		// Without the hidden steps, "back b7" or "back 3" may lead elsewhere. Then a new jump replaces it.
		hasRightCount := e.Text == "" && w.at.Up(e.N) == ev.Point
		if !hasRightCount {
			w.moveTo(ev.Point)
			return
		}
	case e.Kind == script.Choose && ev.Err == nil:
		w.moveTo(ev.Point.Parent)
		w.assignBranch(ev.Point)
	default:
		w.moveTo(ev.Point)
	}

	w.entries = append(w.entries, *ev.Entry)
	w.at = ev.Point
}

// assignBranch puts a new point on the branch that a reader of the written script will give it: the parent's
// if that ends there, and else a new one.
func (w *keptWriter) assignBranch(p *timeline.Point) {
	if _, isKnown := w.branchOf[p]; isKnown {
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
