package rundoc

import (
	"fmt"
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/storage/recfile"
)

// Stop is a visit as an audience sees it.
type Stop struct {
	*Visit
	Entries []*script.Entry // the text of the visit, and of those that are joined to it
	From    *timeline.Point // where the tour jumps here from; nil after a step, and at its start

	joined  []*Visit // the later visits to its point that follow it directly in the tour
	passEnd int      // the index of the last stop of its pass
}

// IsJump reports whether the tour comes to the stop by another way than its step.
func (s Stop) IsJump() bool { return s.From != nil }

// Visits returns the stop's visit, and those that are joined to it.
func (s Stop) Visits() []*Visit { return append([]*Visit{s.Visit}, s.joined...) }

// Tour is what a player or an export shows, in order. It is immutable.
type Tour struct {
	Doc     *Doc
	View    View
	Stops   []Stop
	Endings []*timeline.Point // the last point of each, in order

	byVisit []int // by a visit's ID, the index of the stop that has it, or -1
	first   []int // by a point's number, the index of the first stop there, or -1
}

// View selects a tour. The zero value has all kept steps within the trim.
type View struct {
	Untrimmed       bool
	SkipAsides      bool // leave out the what-ifs without text, unless the file was saved in one
	SkipFalseStarts bool // leave out the branches that the user has left before anything came of them
	SkipOwn         bool // leave out the user's own steps, unless they lead to a text

	// Verbatim shows every visit as a stop, in the file's order, even a cut one. It overrules the other fields.
	Verbatim bool
}

// The views of a viewer and of a class. What either improvises does not come up again.
var (
	Replay  = View{SkipFalseStarts: true, SkipOwn: true}
	Lecture = View{SkipAsides: true, SkipOwn: true}
)

// Tour returns the stops that a view shows. It tells each ending that a user has recorded in one piece, in the order in
// which they were begun. It keeps an author's order, and an author's repetitions.
func (d *Doc) Tour(view View) *Tour {
	t := d.newTour(view)
	if view.Verbatim {
		for _, v := range d.visits {
			t.add(Stop{Visit: v, Entries: v.Text()})
		}
	} else {
		for _, v := range slices.Concat(d.joinContinuations(d.splitPasses(d.selectPoints(view)))...) {
			t.joinOrAdd(v)
		}
	}

	t.findEndings()
	return t
}

// newTour returns a tour without stops.
func (d *Doc) newTour(view View) *Tour {
	none := slices.Repeat([]int{-1}, len(d.visits))
	return &Tour{Doc: d, View: view, Stops: make([]Stop, 0, len(d.visits)), byVisit: none, first: slices.Clone(none)}
}

// joinOrAdd appends a stop. A jump to where the tour already is only adds its text.
func (t *Tour) joinOrAdd(v *Visit) {
	last := len(t.Stops) - 1
	if last < 0 || t.Stops[last].At != v.At {
		t.add(Stop{Visit: v, Entries: v.Text()})
		return
	}

	t.Stops[last].Entries = append(t.Stops[last].Entries, v.Text()...)
	t.Stops[last].joined = append(t.Stops[last].joined, v)
	t.byVisit[v.ID] = last
}

func (t *Tour) add(stop Stop) {
	n := len(t.Stops)
	if n > 0 && (!stop.IsStep || t.Stops[n-1].At != stop.At.Parent) {
		stop.From = t.Stops[n-1].At
	}
	if t.first[stop.point] < 0 {
		t.first[stop.point] = n
	}
	t.Stops, t.byVisit[stop.ID] = append(t.Stops, stop), n
}

// findEndings sets the end of each stop's pass, and lists the endings.
func (t *Tour) findEndings() {
	hasChild, passEnd := t.Doc.newPointSet(), len(t.Stops)-1
	for i, stop := range slices.Backward(t.Stops) {
		hasChild.addParent(stop.Visit)
		t.Stops[i].passEnd = passEnd
		if stop.IsJump() {
			passEnd = i - 1
		}
	}

	for i, stop := range t.Stops {
		if !hasChild[stop.point] && t.first[stop.point] == i {
			t.Endings = append(t.Endings, stop.At)
		}
	}
}

// isWritten reports whether an author has put a visit where it is. Otherwise it is only where a user happened to go. The
// recording of a scenario has such steps too.
func (d *Doc) isWritten(v *Visit) bool {
	switch {
	case v.IsOwn:
		return false
	case d.IsRecording() && d.head.Lesson.ID == "":
		return v.IsStep && v.Author != script.You && !v.At.Timing.Timed() && !v.InWhatIf
	}
	return v.IsStep || v.Has(script.Mark, script.Unlock, script.Show, script.Note, script.Expect)
}

// splitPasses returns the stretches between jumps, without the moves that only lead from one to the next.
func (d *Doc) splitPasses(shows pointSet) (passes [][]*Visit) {
	var pass []*Visit
	isTold := func(v *Visit) bool { return v.isFirst() || len(v.Text()) > 0 || v.Has(script.Note) || d.isWritten(v) }
	finish := func() {
		for len(pass) > 0 && !isTold(pass[len(pass)-1]) {
			pass = pass[:len(pass)-1]
		}
		for len(pass) > 1 && !isTold(pass[0]) && !pass[1].isFirst() && !d.isWritten(pass[1]) {
			pass = pass[1:]
		}
		if len(pass) > 0 {
			passes = append(passes, pass)
		}
		pass = nil
	}

	for _, v := range d.visits {
		if !v.IsStep || !shows[v.point] {
			finish()
		}
		if shows[v.point] {
			pass = append(pass, v)
		}
	}
	finish()
	return passes
}

// joinContinuations moves a pass in which a user goes on from the end of an earlier one to that one. Only the first way on
// counts, even if the view skips it, so that all views tell the notes in one order.
func (d *Doc) joinContinuations(passes [][]*Visit) (joined [][]*Visit) {
	endsPass, hasChild := map[*timeline.Point]int{}, d.newPointSet()
	for _, pass := range passes {
		i, isAtEnd := endsPass[pass[0].At]
		continues := isAtEnd && len(pass) > 1 && !hasChild[pass[0].point] && !d.HasOlderSibling(pass[1].At)
		if continues && (pass[1].IsOwn || (d.IsRecording() && d.head.Lesson.ID == "")) {
			joined[i] = append(joined[i], pass...)
		} else {
			i, joined = len(joined), append(joined, slices.Clip(pass))
		}

		for _, v := range pass {
			hasChild.addParent(v)
		}
		endsPass[pass[len(pass)-1].At] = i
	}
	return joined
}

// LastVisit returns the highest ID among the tour's visits, or that of a move that fails.
func (t *Tour) LastVisit() int {
	last := t.Doc.last()
	for last.Move.Err == nil && !t.HasVisit(last) {
		last = t.Doc.visits[last.ID-1]
	}
	return last.ID
}

// Has reports whether the tour comes to p.
func (t *Tour) Has(p *timeline.Point) bool { return t.FindPoint(p) >= 0 }

// HasVisit reports whether one of the tour's stops has a visit.
func (t *Tour) HasVisit(v *Visit) bool { return v.ID < len(t.byVisit) && t.byVisit[v.ID] >= 0 }

// Find returns the index of the stop that has a visit, or else of the first stop at its point, or -1.
func (t *Tour) Find(v *Visit) int {
	if t.HasVisit(v) {
		return t.byVisit[v.ID]
	}
	return t.FindPoint(v.At)
}

// FindPoint returns the index of the first stop at p, or -1.
func (t *Tour) FindPoint(p *timeline.Point) int {
	if v := t.Doc.FirstVisit(p); v != nil {
		return t.first[v.ID]
	}
	return -1
}

// lineTo returns a stop for each step up to stop i of an untrimmed tour. Where an ending has no text of its own, it shares
// that of the first visit.
func (t *Tour) lineTo(i int) []Stop {
	line := make([]Stop, t.Stops[i].At.Step+1)
	for step := range slices.Backward(line) {
		stop := t.Stops[i]
		if stop.IsJump() {
			i = t.first[stop.point]
		}
		if stop.IsJump() && len(stop.Entries) == 0 {
			stop = t.Stops[i]
			if step+1 < len(line) && !recfile.HasHeadingsAt(t.Doc.source, stop.At) { // a title is that of the first visit's steps
				stop.Entries = slices.DeleteFunc(slices.Clone(stop.Entries), func(e *script.Entry) bool { return e.Kind == script.Chapter })
			}
		}

		stop.From = nil
		line[step] = stop
		i--
	}
	return line
}

// NameEnding returns the name of the ending that p belongs to, or "" if it needs none. A run with a what-if has "the script"
// and "the what-if", and any other has numbers. A point that several endings share has "3 endings".
func (t *Tour) NameEnding(p *timeline.Point) string {
	isWhatIf := t.Doc.IsWhatIf
	ofScript := WithoutWhatIfs(t.Endings, isWhatIf)
	ofWhatIfs := slices.DeleteFunc(slices.Clone(t.Endings), func(end *timeline.Point) bool { return !isWhatIf(end) })

	switch {
	case isWhatIf(p) && len(ofWhatIfs) > 1:
		return fmt.Sprintf("what-if %d", max(0, slices.IndexFunc(ofWhatIfs, p.LeadsTo))+1)
	case isWhatIf(p):
		return "the what-if"
	case len(ofWhatIfs) > 0 && len(ofScript) < 2:
		return "the script"
	}
	return NameEnding(ofScript, p)
}

// WithoutWhatIfs returns the endings that a run would have without its what-ifs. One that follows the last step of an ending
// stands for that.
func WithoutWhatIfs(endings []*timeline.Point, isWhatIf func(*timeline.Point) bool) (others []*timeline.Point) {
	for _, end := range endings {
		for isWhatIf(end) {
			end = end.Parent
		}
		if !slices.ContainsFunc(others, end.LeadsTo) {
			others = append(slices.DeleteFunc(others, func(earlier *timeline.Point) bool { return earlier.LeadsTo(end) }), end)
		}
	}
	return others
}

// NameEnding returns "ending 2" if only that one of several endings passes through p, "3 endings" if several do, and
// otherwise "".
func NameEnding(endings []*timeline.Point, p *timeline.Point) string {
	through := slices.DeleteFunc(slices.Clone(endings), func(end *timeline.Point) bool { return !p.LeadsTo(end) })
	switch {
	case len(endings) < 2 || len(through) == 0:
		return ""
	case len(through) == 1:
		return fmt.Sprintf("ending %d", slices.Index(endings, through[0])+1)
	}
	return fmt.Sprintf("%d endings", len(through))
}
