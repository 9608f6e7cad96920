package rundoc

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/storage/recfile"
)

// Editor is a Doc with a cursor. Moving the cursor never changes the Doc.
//
// The file's visits are revealed in their order, as the cursor gets to them. The timeline has only the points that have been
// revealed, and mirrors the cursor and as much of the line as the user has seen. Nothing else may move it.
type Editor struct {
	// View selects the tour that Forward follows.
	View     View
	Observer Observer
	// HasEditableFile makes the log tell the file's steps and trim from the user's. It must be set before StartLog.
	HasEditableFile bool

	doc    *Doc
	opened *Doc
	saved  *Doc // see Saved
	time   *timeline.Timeline
	player *script.Player // has played the file
	tours  map[View]*Tour // of doc
	log    *log

	cursor    Stop
	line      []Stop // by step
	shown     int    // how many of its stops have been seen
	annotated []int  // the steps of the line that have text
	isOpen    bool   // the line ends where the user has left it, and not where a pass of the file does
	fileEnd   *Visit // the end of the last line that was not open
	revealed  int    // the ID of the first visit that has not been revealed
	seen      []bool // by ID, the file's visits that the cursor has come to or passed

	chosen  *timeline.Point // the end of the line that the user has picked or made, or nil
	actions map[*timeline.Point]action
	edits   int
}

// Observer learns of the file's visits as they are revealed. The timeline's cursor is at the visit's point meanwhile.
type Observer interface {
	RevealMove(*Visit)
	RevealEntry(*Visit, script.Event)
}

// NewEditor returns an editor at the start of a run that a player has loaded. Nothing is revealed yet.
func NewEditor(d *Doc, player *script.Player, observer Observer) *Editor {
	e := &Editor{doc: d, opened: d, saved: d, time: player.Timeline(), player: player, actions: map[*timeline.Point]action{}}
	e.View, e.Observer = View{Untrimmed: true, SkipOwn: true}, observer
	e.time.Conceal()

	t := e.Tour(e.View)
	e.setLine(t, t.Stops[0].passEnd)
	e.cursor = t.Stops[0]
	return e
}

// Doc returns the run.
func (e *Editor) Doc() *Doc { return e.doc }

// Opened returns the run as it was loaded.
func (e *Editor) Opened() *Doc { return e.opened }

// Tour is Doc.Tour with a cache.
func (e *Editor) Tour(view View) *Tour {
	if e.tours[view] == nil {
		if e.tours == nil {
			e.tours = map[View]*Tour{}
		}
		e.tours[view] = e.doc.Tour(view)
	}
	return e.tours[view]
}

// Cursor returns the current stop.
func (e *Editor) Cursor() Stop { return e.cursor }

// Line returns a stop for each step of the current line, even for those that have not been revealed. The caller must not
// modify it.
func (e *Editor) Line() []Stop { return e.line }

// LineEnd returns the last point of the current line, which may be concealed.
func (e *Editor) LineEnd() *timeline.Point { return e.line[len(e.line)-1].At }

// TextAt returns the text that the current line has at p, or else that of the first visit.
func (e *Editor) TextAt(p *timeline.Point) []*script.Entry {
	switch {
	case p == e.cursor.At && e.revealed > 0:
		return e.cursor.Entries
	case p.Step < e.shown && e.line[p.Step].At == p:
		return e.line[p.Step].Entries
	}

	if v := e.doc.FirstVisit(p); v != nil && e.IsRevealed(v) {
		return v.Text()
	}
	return nil
}

// TitlesOn returns the chapter titles that the line has at one of its points. A jump without any shares those of the first visit.
func (e *Editor) TitlesOn(p *timeline.Point) []*script.Entry {
	isOther := func(entry *script.Entry) bool { return !isChapter(entry) }
	if titles := slices.DeleteFunc(slices.Clone(e.TextAt(p)), isOther); len(titles) > 0 {
		return titles
	}
	return slices.DeleteFunc(e.doc.FirstVisit(p).Text(), isOther)
}

// Annotated returns the revealed points on the way to tip that have text, in order. A nil tip is that of the current line.
func (e *Editor) Annotated(tip *timeline.Point) (points []*timeline.Point) {
	if tip != nil && !e.isOnLine(tip) {
		return slices.DeleteFunc(slices.Clone(tip.Line()), func(p *timeline.Point) bool { return len(e.TextAt(p)) == 0 })
	}

	for _, step := range e.annotated {
		if step < e.shown && (tip == nil || step <= tip.Step) {
			points = append(points, e.line[step].At)
		}
	}
	return points
}

// LeadsToQuestion reports whether the line asks a question after the cursor, with no note at a step in between.
func (e *Editor) LeadsToQuestion() bool {
	next, _ := slices.BinarySearch(e.annotated, e.cursor.At.Step+1)
	for _, step := range e.annotated[next:] {
		hasNote := false
		for _, entry := range e.line[step].Entries {
			if entry.Kind == script.Ask {
				return true
			}
			hasNote = hasNote || entry.Kind == script.Narrate
		}
		if hasNote {
			break
		}
	}
	return false
}

// IsRevealed reports whether the user has made a visit, or has got as far in the file.
func (e *Editor) IsRevealed(v *Visit) bool { return v.IsOwn || v.ID < e.revealed }

// IsSeen reports whether the user has made a visit, or the cursor has reached or passed it. A tour may skip some of the
// revealed visits, or show them later.
func (e *Editor) IsSeen(v *Visit) bool { return v.IsOwn || (v.ID < len(e.seen) && e.seen[v.ID]) }

func (e *Editor) noteSeen(v *Visit) {
	e.seen = append(e.seen, make([]bool, max(0, v.ID+1-len(e.seen)))...)
	e.seen[v.ID] = true
}

// Unrevealed returns the first of the file's visits that has not been revealed, or nil.
func (e *Editor) Unrevealed() *Visit {
	visits := e.doc.visits
	for e.revealed < len(visits) && visits[e.revealed].IsOwn {
		e.revealed++
	}
	if e.revealed == len(visits) {
		return nil
	}
	return visits[e.revealed]
}

// Reveal reveals the file's visits up to the one with a given ID, as if they had been seen. The cursor stays where it is.
func (e *Editor) Reveal(id int) {
	for _, v := range e.doc.visits[:min(id+1, len(e.doc.visits))] {
		e.noteSeen(v)
	}
	e.revealThrough(id)
}

// RevealLine is like Reveal for the stops of the current line up to a step. Other lines remain unseen.
func (e *Editor) RevealLine(step int) {
	line := e.line[:min(step+1, len(e.line))]
	for _, stop := range line {
		e.noteSeen(stop.Visit)
	}
	if last := line[len(line)-1]; !last.IsOwn {
		e.revealThrough(last.ID)
	}
}

func (e *Editor) revealThrough(id int) {
	defer e.log.addCuts(e.doc)
	for v := e.Unrevealed(); v != nil && v.ID <= id; v = e.Unrevealed() {
		e.revealed++
		e.time.Jump(v.At)
		e.log.addVisits(e.doc, v)
		e.Observer.RevealMove(v)
		for _, ev := range v.After {
			e.Observer.RevealEntry(v, ev)
		}
	}
	e.mirror()
}

// RevealRecording puts all steps of a recording in the tree and the log, but not on the line. A recording must be whole before
// it is changed, so that new branches get the names that they will have in its file.
func (e *Editor) RevealRecording() {
	if e.doc.IsRecording() && !e.doc.HasTask() && e.Unrevealed() != nil {
		e.revealThrough(len(e.doc.visits))
	}
}

// mirror gives the timeline the cursor, and the revealed part of the line.
func (e *Editor) mirror() {
	e.shown = max(e.shown, e.cursor.At.Step+1)
	for e.shown < len(e.line) && e.IsSeen(e.line[e.shown].Visit) {
		e.shown++
	}

	end := e.line[e.shown-1].At
	e.time.Reveal(end)
	e.time.Select(end, e.cursor.At.Step)
}

// moveTo puts the cursor on a stop whose point is on the line.
func (e *Editor) moveTo(stop Stop) {
	e.cursor = stop
	e.noteSeen(stop.Visit)
	for step := e.shown; step <= stop.At.Step; step++ {
		e.noteSeen(e.line[step].Visit)
	}

	if stop.IsOwn {
		e.mirror()
	} else {
		e.revealThrough(e.lastOfFile(stop))
	}
}

// lastOfFile returns the ID of the last of the file's visits that a stop has.
func (e *Editor) lastOfFile(stop Stop) int {
	id := stop.ID
	for _, v := range stop.joined {
		if !v.IsOwn {
			id = v.ID
		}
	}
	return id
}

// setLine selects the line to stop i of an untrimmed tour. The caller must move the cursor to it.
func (e *Editor) setLine(t *Tour, i int) {
	end := t.Stops[i]
	e.line, e.shown, e.isOpen = t.lineTo(i), 0, end.IsOwn
	if !e.isOpen {
		e.fileEnd = end.Visit
	}

	// The user's steps follow the file's last visit to their fork in a tour, but they may have been taken at its first.
	for step, stop := range e.line {
		if e.isOpen && !e.IsRevealed(stop.Visit) {
			e.line[step] = t.Stops[t.FindPoint(stop.At)]
		}
	}

	// A student can review the steps that a lesson has shown before it went back for the exercise.
	if e.doc.HasTask() && !end.IsOwn && end.IsJump() && end.At.LeadsTo(end.From) && i == len(t.Stops)-1 {
		e.line = append(e.line, t.lineTo(i - 1)[len(e.line):]...)
	}
	e.listAnnotated()
}

func (e *Editor) listAnnotated() {
	e.annotated = nil
	for step, stop := range e.line {
		if len(stop.Entries) > 0 {
			e.annotated = append(e.annotated, step)
		}
	}
}

// findTour returns the most selective of the untrimmed tours that has p.
func (e *Editor) findTour(p *timeline.Point) *Tour {
	untrimmed := e.View
	untrimmed.Untrimmed = true
	for _, view := range []View{untrimmed, {Untrimmed: true}} {
		if t := e.Tour(view); t.Has(p) {
			return t
		}
	}
	return e.Tour(View{Verbatim: true})
}

// GoToStop moves the cursor to stop i of one of the Doc's tours, and selects the line of its pass.
func (e *Editor) GoToStop(t *Tour, i int) {
	stop, view := t.Stops[i], t.View
	view.Untrimmed = !view.Verbatim

	// The line goes on beyond the trim. The pass's last stop tells which line that is.
	whole, last := e.Tour(view), t.Stops[stop.passEnd]
	if !whole.Has(last.At) { // the trim begins in a branch that the view skips
		whole = e.findTour(last.At)
	}
	end := whole.Stops[whole.Find(last.Visit)].passEnd
	if e.isOpen || e.line[len(e.line)-1].ID != whole.Stops[end].ID {
		e.setLine(whole, end)
	}

	if t.Doc != e.doc { // its text may be out of date
		stop = e.refreshStop(stop)
	}
	e.moveTo(stop)
}

// Seek moves the cursor to a step of the line, or to its nearest end. It reveals what is on the way.
func (e *Editor) Seek(step int) {
	step = max(0, min(step, len(e.line)-1))
	if step == e.cursor.At.Step && !e.cursor.IsJump() {
		return
	}

	e.moveTo(e.line[step])
	if e.endsView(e.cursor.At) && e.Tour(e.View).HasVisit(e.cursor.Visit) { // the view joins the later visits to that point
		t := e.Tour(e.View)
		e.moveTo(t.Stops[t.Find(e.cursor.Visit)])
	}
}

// GoTo moves the cursor to any point of the run. If the current line lacks it, the line through it becomes current. That is
// the user's choice, on which a saved file ends.
func (e *Editor) GoTo(p *timeline.Point) { e.GoTowards(p, p.Step) }

// GoTowards is GoTo, but stops at an earlier step, and so does not show the later ones.
func (e *Editor) GoTowards(p *timeline.Point, step int) {
	if !e.isOnLine(p) {
		e.chooseLine(p)
		e.moveTo(e.line[step])
	}
	e.Seek(step)
}

// SelectLineThrough selects the line through a point that follows the cursor. The cursor stays at its visit.
func (e *Editor) SelectLineThrough(p *timeline.Point) {
	if !e.isOnLine(p) {
		e.chooseLine(p)
		e.moveTo(e.cursor)
	}
}

// chooseLine selects the first line through p. The caller must move the cursor to it.
func (e *Editor) chooseLine(p *timeline.Point) {
	t := e.findTour(p)
	e.setLine(t, t.Stops[t.FindPoint(p)].passEnd)
	e.chosen = e.LineEnd()
}

func (e *Editor) isOnLine(p *timeline.Point) bool {
	return p.Step < len(e.line) && e.line[p.Step].At == p
}

// SelectLine makes the line that ends at a point the current one, and moves the cursor there.
func (e *Editor) SelectLine(end *timeline.Point) {
	e.GoTo(end)
	if end != e.LineEnd() {
		e.TruncateLine()
	}
	e.chosen = end
}

// TruncateLine makes the line end at the cursor, so that the next step is a new one. The later steps stay in the run.
func (e *Editor) TruncateLine() {
	e.cutLine()
	e.mirror()
}

func (e *Editor) cutLine() {
	step := e.cursor.At.Step
	e.line, e.shown, e.isOpen, e.chosen = e.line[:step+1], step+1, true, e.cursor.At
	for len(e.annotated) > 0 && e.annotated[len(e.annotated)-1] > step {
		e.annotated = e.annotated[:len(e.annotated)-1]
	}
}

// findFileLine returns the last stop of the file's line through the cursor, or a nil tour if there is none. It prefers the line
// that the user has left.
func (e *Editor) findFileLine() (t *Tour, end int) {
	at := e.cursor.At
	if first := e.doc.FirstVisit(at); first.IsOwn || !e.IsRevealed(first) || e.doc.IsCut(at) {
		return nil, 0
	}

	t = e.findTour(at)
	if saved := e.Opened().saved; at == saved.At && slices.ContainsFunc(saved.Pending, recfile.IsByUser) { // later steps lack these inputs
		return t, t.Find(e.cursor.Visit)
	}

	end = t.Stops[t.Find(e.cursor.Visit)].passEnd
	if left := t.Find(e.fileEnd); left >= 0 && at.LeadsTo(e.fileEnd.At) {
		end = t.Stops[left].passEnd
	}
	for t.Stops[end].IsOwn && t.Stops[end].At != at {
		end--
	}
	return t, end
}

// RejoinFileLine selects the file's line through the cursor, and reports whether there is one.
func (e *Editor) RejoinFileLine() bool {
	t, end := e.findFileLine()
	if t == nil {
		return false
	}

	e.setLine(t, end)
	e.isOpen, e.chosen = false, nil
	if e.cursor.IsOwn {
		e.cursor = e.line[e.cursor.At.Step]
	}
	e.moveTo(e.cursor)
	return true
}

// ScriptEnd returns the last point of the file's line through the cursor, even if the current line is another. It returns nil
// if the file does not have the cursor's point.
func (e *Editor) ScriptEnd() *timeline.Point {
	if !e.isOpen {
		return e.LineEnd()
	}
	if t, end := e.findFileLine(); t != nil {
		return t.Stops[end].At
	}
	return nil
}

// HasLeftFile reports whether the cursor is on a branch of the user's that leaves a line of the file before its end.
func (e *Editor) HasLeftFile() bool {
	return e.doc.FirstVisit(e.cursor.At).IsOwn && !e.fileEnd.At.LeadsTo(e.cursor.At)
}

// FollowsFile reports whether the cursor is at one of the file's visits, and the user has chosen no other way on from there.
func (e *Editor) FollowsFile() bool {
	if next := e.cursor.At.Step + 1; next < len(e.line) {
		return !e.cursor.IsOwn && !e.line[next].IsOwn
	}
	return !e.isOpen
}

// IsLineOpen reports whether the user has left the file somewhere on the current line.
func (e *Editor) IsLineOpen() bool { return e.isOpen }

// IsLineChosen reports whether the user has picked or made the current line.
func (e *Editor) IsLineChosen() bool { return e.chosen == e.LineEnd() }

// IsAtEnding reports whether the cursor is at the end of one of the file's passes, as the view shows it.
func (e *Editor) IsAtEnding() bool {
	return e.FollowsFile() && (e.endsView(e.cursor.At) || e.cursor.At == e.LineEnd())
}

// endsView reports whether the view has a trim that ends at p.
func (e *Editor) endsView(p *timeline.Point) bool {
	trim := e.doc.Trim()
	return !e.View.Untrimmed && trim.End > 0 && trim.Through == p
}

// findJump returns the index of the stop of the view's tour to which the run jumps next, or -1.
func (e *Editor) findJump() int {
	if !e.IsAtEnding() {
		return -1
	}

	t := e.Tour(e.View)
	if i := t.Find(e.cursor.Visit); i >= 0 && i+1 < len(t.Stops) && t.Stops[i+1].IsJump() {
		return i + 1
	}
	return -1
}

// Next returns the stop that Forward would move to, or false if the next step would be a new one.
func (e *Editor) Next() (Stop, bool) {
	if i := e.findJump(); i >= 0 {
		return e.Tour(e.View).Stops[i], true
	}
	if next := e.cursor.At.Step + 1; next < len(e.line) {
		return e.line[next], true
	}
	return Stop{}, false
}

// Forward moves the cursor to the next stop, if there is one.
func (e *Editor) Forward() {
	if i := e.findJump(); i >= 0 {
		e.GoToStop(e.Tour(e.View), i)
		return
	}

	e.Seek(e.cursor.At.Step + 1)
}

// FindCursor returns the index of the cursor's stop in a tour, or -1. At a fork, that is the stop from which the tour goes on
// along the current line. After a lesson's last rewind, the line goes on only for review.
func (e *Editor) FindCursor(t *Tour) int {
	isLastStop := t.HasVisit(e.cursor.Visit) && t.Find(e.cursor.Visit) == len(t.Stops)-1
	if next := e.cursor.At.Step + 1; next < len(e.line) && !isLastStop {
		if i := t.Find(e.line[next].Visit); t.HasVisit(e.line[next].Visit) && i > 0 && t.Stops[i-1].At == e.cursor.At {
			return i - 1
		}
	}
	return t.Find(e.cursor.Visit)
}

// Endings returns the last point of each kept ending, as far as the run has been revealed and the view's trim goes.
func (e *Editor) Endings() (endings []*timeline.Point) {
	t := e.Tour(View{Untrimmed: e.View.Untrimmed})
	for i, stop := range t.Stops {
		if p := stop.At; t.first[stop.point] == i && !p.IsConcealed() && !slices.ContainsFunc(p.Children(), t.Has) {
			endings = append(endings, p)
		}
	}
	return endings
}
