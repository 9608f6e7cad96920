package recfile

import (
	"slices"
	"strconv"

	"synod/engine/script"
	"synod/engine/timeline"
)

// Shown returns a played script as if its undone and removed steps had never been taken, and a trim
// among them had never been set. Its points may have other names.
func Shown(played *script.Script, events []script.Event) *script.Script {
	events = slices.DeleteFunc(slices.Clone(events), func(ev script.Event) bool { return ev.Skipped })

	var branches Branches
	for _, ev := range events {
		branches.Add(ev.Entry, ev.Point)
	}

	line := events[len(events)-1].Point.Line()
	w := newKeptWriter(line[0])
	standing := findStandingDelays(events)
	for _, ev := range events {
		isObsoleteDelay := IsPending(*ev.Entry) && standing[ev.Point] != ev.Entry
		if isObsoleteDelay {
			continue
		}
		if branches.IsHidden(ev.Point) || IsStatus(*ev.Entry) {
			w.skip()
		} else {
			w.add(ev)
		}
	}
	w.moveTo(branches.KeptEnd(line[len(line)-1]))

	s := &script.Script{File: played.File, BuiltIn: played.BuiltIn, Head: played.Head, GoOn: played.GoOn, Entries: w.entries}
	trimStep := min(max(s.Head.Begin, s.Head.End), len(line)-1)
	if branches.IsHidden(line[trimStep]) {
		s.Head.Begin = 0
		s.Head.End = 0
	}

	// The writer drops the end marker, without which a recording looks truncated.
	if s.CutOff() && !played.CutOff() {
		s.Entries = append(s.Entries, script.End())
	}
	return s
}

// CutForReplay is like Cut, but a trim without an end keeps a script's what-ifs, with all other branches
// after its start. Every entry of a lecture that opens after its setup has such a trim.
func CutForReplay(played *script.Script, events []script.Event, line []*timeline.Point, begin, end int) *script.Script {
	hasWhatIf := slices.ContainsFunc(played.Entries, func(e script.Entry) bool {
		_, beginsWhatIf := ParseWhatIf(e)
		return beginsWhatIf
	})
	s := Cut(played, events, line, begin, end)
	if played.Head.End > 0 || !hasWhatIf {
		return s
	}

	isAfterStart := map[*timeline.Point]bool{}
	walkSubtree(line[begin], func(p *timeline.Point) { isAfterStart[p] = true })

	w := newKeptWriter(line[0])
	for _, ev := range events {
		_, isKnown := w.branchOf[ev.Point]
		leadsToStart := ev.Point.On(line) && !isKnown

		switch {
		case ev.Skipped:
			continue
		case isAfterStart[ev.Point], leadsToStart:
			w.add(ev)
		case ev.Point == w.at && (ev.Entry.Kind == script.Unlock || IsAboutStep(*ev.Entry)):
			w.write(ev) // text before the start is left out, but these entries affect the run
		default:
			w.skip()
		}
	}
	w.moveTo(line[end])

	s.Entries = w.entries
	if s.CutOff() {
		s.Entries = append(s.Entries, script.End())
	}
	return s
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
	case e.Kind == script.Back && (e.Text != "" || w.at.Up(e.N) != ev.Point):
		// Without the hidden steps, its name or its count may lead elsewhere.
		w.moveTo(ev.Point)
		return
	case e.Kind == script.Back:
		// Its count is still right.
	case e.Kind == script.Choose && ev.Err == nil:
		w.moveTo(ev.Point.Parent)
		w.number(ev.Point)
	default:
		w.moveTo(ev.Point)
	}

	w.entries = append(w.entries, *ev.Entry)
	w.at = ev.Point
}

// number assigns a new point to the branch that a reader of the written script will give it: the parent's
// if that ends there, and else a new one.
func (w *keptWriter) number(p *timeline.Point) {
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
