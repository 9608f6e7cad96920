package rundoc

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/storage/recfile"
)

// This file has the methods with which an Editor changes its Doc. Each change goes to the log at once.

// setDoc replaces the Doc by a later version, and logs the visits that it has gained.
func (e *Editor) setDoc(d *Doc) {
	added := d.visits[len(e.doc.visits):]
	e.doc, e.tours = d, nil
	e.log.addVisits(d, added...)
}

// NewStep returns the point that a choice leads to from the cursor. The caller must pass it to Take.
func (e *Editor) NewStep(c engine.Choice, timing timeline.Timing) (*timeline.Point, error) {
	return e.time.TakeTimed(c, timing)
}

// action is what the run was before a fault or a request of the user's.
type action struct {
	doc     *Doc
	fileEnd *Visit
}

// Take moves the cursor to its child p, after some inputs. It adds that step, unless the run keeps it with the same requests.
// If the user repeats an action, the line goes on as it did before.
func (e *Editor) Take(p *timeline.Point, author script.Author, inputs []script.Entry) {
	first := e.doc.FirstVisit(p)
	isKnown := first != nil && e.IsRevealed(first)
	isKept := isKnown && !e.doc.IsCut(p)
	isByUser := (&Visit{Author: author, Inputs: inputs}).involvesUser()

	// Going on after a delay that the file has is no repetition of it. A step that the user has added or redone stays theirs.
	isOwnAction := author == script.You || slices.ContainsFunc(inputs, isOwnInput)
	earlier, hasActed := e.actions[p]
	isFromFile := isKept && !first.IsOwn && (!hasActed || earlier.doc.Keeps(p))
	if (isByUser && !isKept) || (isOwnAction && isFromFile) {
		e.actions[p] = action{e.doc, e.fileEnd}
	}

	// A student gets credit for a step that the lesson has shown only by taking it.
	if !isKept || e.doc.HasTask() || !haveSameRequests(e.doc.stepTo(p).Inputs, inputs) {
		e.Append(p, author, inputs)
	} else if len(inputs) > 0 {
		e.log.moveTo(e.doc, Position{At: p})
	}

	switch {
	case isKnown && (isByUser || e.isOnLine(p)):
		e.GoTo(p)
	case isKnown:
		e.extendLine(first)
	default:
		e.extendLine(e.doc.last())
	}
}

// Append adds a step, even if the run keeps it already. The caller must then pass it to Take. Only a new step can lift the
// trim. A what-if in a lecture is an aside, which must not show the class what the trim hides.
func (e *Editor) Append(p *timeline.Point, author script.Author, inputs []script.Entry) {
	d := e.doc.Take(p, author, inputs)
	if isAside := e.View.SkipAsides && d.IsWhatIf(p); !isAside && !e.doc.Keeps(p) {
		d = d.liftTrim()
	}
	e.setDoc(d)
}

// isOwnInput reports whether the user has made an input since the file was opened. It has no line number then.
func isOwnInput(e script.Entry) bool { return e.Line == 0 && recfile.IsByUser(e) }

func haveSameRequests(a, b []script.Entry) bool {
	return recfile.Transition(recfile.OfKind(a, script.Queue), recfile.OfKind(b, script.Queue)) == nil
}

// extendLine makes a step from the cursor the end of the line, and moves there.
func (e *Editor) extendLine(step *Visit) {
	e.cutLine()
	e.cursor = Stop{Visit: step, Entries: step.Text()}
	if len(e.cursor.Entries) > 0 {
		e.annotated = append(e.annotated, step.At.Step)
	}
	e.line = append(e.line, e.cursor)
	e.TruncateLine()
}

// Undo takes back the step to p, which is on the line, and ends the line before it. If the user has taken that step since the
// file was opened, Undo cuts only what the run did not have before. So repeating a saved fault and undoing that changes
// nothing, and isKept is then true.
func (e *Editor) Undo(p *timeline.Point) (isKept bool) {
	before, isOwn := e.actions[p]
	delete(e.actions, p)
	if isOwn {
		e.fileEnd = before.fileEnd
	} else if !e.doc.FirstVisit(p).IsOwn {
		e.revealThrough(len(e.doc.visits)) // in the log, a step that is revealed later would restore it
	}

	for _, later := range e.doc.subtree(p) {
		isNew := !isOwn || !before.doc.Keeps(later)
		if isNew && e.doc.Keeps(later) {
			e.setDoc(e.doc.Cut(later, script.Undone))
		}
	}

	e.Seek(p.Step - 1)
	e.TruncateLine()
	e.log.moveTo(e.doc, Position{At: p.Parent})
	return e.doc.Keeps(p)
}

// ForgetRepetition makes Undo cut the step to p, even if the user has only repeated it.
func (e *Editor) ForgetRepetition(p *timeline.Point) {
	if before, isOwn := e.actions[p]; isOwn && before.doc.Keeps(p) {
		delete(e.actions, p)
	}
}

// Remove removes a branch and its descendants from replays, exports and the timeline.
func (e *Editor) Remove(b *timeline.Branch) error {
	first := b.Points[0]
	e.RevealRecording()
	if err := e.time.Prune(b); err != nil {
		return err
	}
	e.setDoc(e.doc.Cut(first, script.Removed))

	if first.LeadsTo(e.LineEnd()) {
		step := min(e.cursor.At.Step, b.Fork.Step)
		e.chooseLine(b.Fork)
		e.cursor = e.line[step]
	}
	e.moveTo(e.cursor)
	e.LogCursor() // or the log would end at the fork, which may be undone
	return nil
}

// Restore keeps the steps that lead to p, if they are cut.
func (e *Editor) Restore(p *timeline.Point) {
	if e.doc.IsCut(p) {
		e.RevealRecording()
		e.setDoc(e.doc.Restore(p))
	}
}

// Edits returns how many times the user has changed a note, a chapter, a question, a mark, the trim or the header.
func (e *Editor) Edits() int { return e.edits }

// beginEdit must be called before an edit at p, which may be nil. Editing a cut step restores it, or no replay would show that.
func (e *Editor) beginEdit(p *timeline.Point) {
	e.RevealRecording()
	e.Restore(p)
	e.edits++
}

// refreshText makes the cursor and the line show the Doc's visits after an edit.
func (e *Editor) refreshText() {
	for step, stop := range e.line {
		e.line[step] = e.refreshStop(stop)
	}

	// A jump that gets its first text replaces the one that its line has shared.
	e.cursor = e.refreshStop(e.cursor)
	if len(e.cursor.Entries) > 0 {
		e.line[e.cursor.At.Step] = e.cursor
		e.line[e.cursor.At.Step].From = nil
	}
	e.listAnnotated()
}

func (e *Editor) refreshStop(stop Stop) Stop {
	isStale := func(v *Visit) bool { return e.doc.visits[v.ID] != v }
	if !isStale(stop.Visit) && !slices.ContainsFunc(stop.joined, isStale) {
		return stop
	}

	return e.withVisits(stop, stop.Visits())
}

// withVisits returns a stop with the Doc's versions of some visits to its point, and their text.
func (e *Editor) withVisits(stop Stop, visits []*Visit) Stop {
	visits, stop.Entries = slices.Clone(visits), nil
	for i, v := range visits {
		visits[i] = e.doc.visits[v.ID]
		stop.Entries = append(stop.Entries, visits[i].Text()...)
	}
	stop.Visit, stop.joined = visits[0], visits[1:]
	return stop
}

// ShowTextOf gives the cursor the text of exactly some visits to its point, whichever its tour joins.
func (e *Editor) ShowTextOf(visits []*Visit) { e.cursor = e.withVisits(e.cursor, visits) }

// SetText replaces the note, the chapter title or the question at the cursor. An entry without text deletes it.
func (e *Editor) SetText(text *script.Entry) {
	e.beginEdit(e.cursor.At)
	if text.Kind == script.Narrate {
		recfile.MarkAddedParagraphs(text, e.cursor.Entries)
		text.Claims = findKeptClaims(text.Text, e.cursor.Entries)
	}

	// The first of the stop's visits that has such text gets the new one.
	visits := slices.DeleteFunc(e.cursor.Visits(), func(v *Visit) bool { return !v.Has(text.Kind) })
	if len(visits) == 0 {
		visits = []*Visit{e.cursor.Visit}
	}
	for _, v := range visits {
		e.setDoc(e.doc.SetText(v.ID, text))
		e.log.setText(e.doc, v.ID, text)
		text = &script.Entry{Kind: text.Kind}
	}
	e.refreshText()
}

// AddEntry adds an entry that is neither a move nor an input after the others at the cursor.
func (e *Editor) AddEntry(entry *script.Entry) {
	e.RevealRecording()
	visits := e.cursor.Visits()
	e.setDoc(e.doc.AddEntry(visits[len(visits)-1].ID, entry))
	e.log.addOwnEntry(e.doc, e.cursor.At, entry)
	e.refreshText()
}

// SetMark gives a name to the point at the cursor.
func (e *Editor) SetMark(name string) error {
	e.RevealRecording() // its own marks must not replace this one later
	if err := e.time.Mark(name); err != nil {
		return err
	}

	e.beginEdit(e.cursor.At)
	e.setDoc(e.doc.SetMark(e.cursor.ID, name))
	e.log.addOwnEntry(e.doc, e.cursor.At, &script.Entry{Kind: script.Mark, Text: name})
	e.refreshText()
	return nil
}

// SetTrim replaces the trim. If its step is cut, it rests.
func (e *Editor) SetTrim(t Trim) {
	e.beginEdit(nil)
	e.setDoc(e.doc.SetTrim(t))
}

// SetHead takes the title, the speed and the pauses from a header.
func (e *Editor) SetHead(h script.Head) {
	e.beginEdit(nil)
	e.setDoc(e.doc.SetHead(h))
}

// StartLog writes a header and the visits that have been revealed to out, and from then on all that is revealed or changed.
// made has the keys that say where the recording comes from. A file's header should promise an end mark.
func (e *Editor) StartLog(made script.Head, promisesEnd bool, out io.Writer) {
	head := e.doc.recordingHead(made)
	if promisesEnd {
		head.PromiseEnd()
	}

	file := e.saved.head
	head.Title, head.Speed, head.NoPauses = file.Title, file.Speed, file.NoPauses

	e.log = newLog(e.doc, head, out)
	e.log.describesFile = e.HasEditableFile
	e.log.noteFileTrim(e.saved.Head())
	e.log.noteFileDigests(cmp.Or(e.saved.written, e.saved.source))
	if e.saved.Start() != e.doc.Start() {
		e.log.addDraft(e.doc, e.saved)
	}
	for _, v := range e.doc.visits {
		if e.IsRevealed(v) {
			e.log.addVisits(e.doc, v)
		}
	}
	e.log.addCuts(e.doc)
}

// LogPosition records a position at once, because the user may quit before there is another step.
func (e *Editor) LogPosition(at Position) { e.log.moveTo(e.doc, at) }

// LogCursor records the cursor as the final position. The log reaches it by a rewind along the current line, so that it
// reopens on that line.
func (e *Editor) LogCursor() {
	if e.log == nil {
		return
	}

	at, line := e.cursor.At, e.time.Line()
	if e.log.at.Step < at.Step || !e.log.at.On(line) {
		e.log.moveTo(e.doc, Position{At: line[len(line)-1]})
	}
	if e.log.at != at {
		e.log.moveTo(e.doc, Position{At: at})
	}
}

// SavedEnd returns where a saved file should end: on the line that the user has picked or made, and otherwise where it did.
// Merely reading on to another ending is no choice.
func (e *Editor) SavedEnd() *timeline.Point {
	switch {
	case e.doc.HasTask(): // a student resumes there
		return e.cursor.At
	case e.chosen == nil:
		return e.doc.keptOr(e.doc.saved.At)
	case !e.doc.IsRecording() && !e.isOpen && e.doc.Trim().Through == nil && !e.doc.FirstVisit(e.chosen).IsOwn: // the author's order stands
		return e.doc.keptOr(e.doc.saved.At)
	}
	return e.doc.keptOr(e.chosen)
}

// keptOr returns p if it is kept, and otherwise the end of the nearest kept line.
func (d *Doc) keptOr(p *timeline.Point) *timeline.Point {
	if d.IsCut(p) {
		return d.LineThrough(d.EndOfLine(p))
	}
	return p
}

// AppendLines appends lines to the file, and reveals them. It is for a recording that is still being written, and that the user
// has not changed.
func (e *Editor) AppendLines(lines []byte) error {
	if e.doc != e.opened {
		return errors.New("the run has been changed")
	}
	e.Reveal(len(e.doc.visits))
	if err := e.player.More(lines); err != nil {
		return err
	}

	// The first entries belong to the last visit.
	last := e.doc.last()
	d := e.doc.withEntries(last.ID, slices.Clip(last.After))
	d.read(e.player)
	d.saved = Position{At: d.last().At}
	e.doc, e.opened, e.tours = d, d, nil

	for _, ev := range d.visits[last.ID].After[len(last.After):] {
		if d.belongsInRecording(ev) {
			e.log.addEntry(d, last.At, ev.Entry)
		}
		e.Observer.RevealEntry(d.visits[last.ID], ev)
	}
	e.Reveal(len(d.visits))
	e.refreshText()

	if t := e.findTour(e.fileEnd.At); !e.isOpen { // the line may have grown
		e.setLine(t, t.Stops[t.Find(e.fileEnd)].passEnd)
		e.mirror()
	}
	return nil
}

// findKeptClaims returns the claims of those replaced paragraphs that a new note has too.
func findKeptClaims(note string, replaced []*script.Entry) (claims []*script.Claim) {
	for i, paragraph := range strings.Split(note, "\n") {
		for _, old := range replaced {
			for _, claim := range old.Claims {
				if strings.Split(old.Text, "\n")[claim.Below] == paragraph {
					moved := *claim
					moved.Below = i
					claims = append(claims, &moved)
				}
			}
		}
	}
	return claims
}
