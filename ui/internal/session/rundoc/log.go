package rundoc

import (
	"io"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/storage/recfile"
)

// log appends to a recording what an Editor shows and changes. Any whole number of its lines loads, so it survives a killed
// process. A nil log writes nothing.
type log struct {
	stream
	out     io.Writer
	moveOf  map[int]int // by the ID of a visit, the number of moves up to its lines
	lastCut int         // the ID of the last visit that cuts one of those visits, or may restore it
	head    script.Head // as the lines so far have it
	trim    Trim        // likewise
	rests   bool        // they say that this trim rests
	set     Trim        // as the script or the user has last set it

	savedTrim *Trim          // that of the script's own file; nil if a draft has another
	original  map[int]*Visit // see draftChanges
	newSteps  map[int]bool   // likewise

	describesFile bool   // the lines say which steps and which trim the script's file has
	isInFile      bool   // they say that it has the last step
	fileTrim      [2]int // the begin and the end that they give
	fileDigests   recfile.Digests
}

func newLog(d *Doc, head script.Head, out io.Writer) *log {
	l := &log{stream: stream{d.newRecorder(), script.Blank}, out: out, moveOf: map[int]int{}, head: head, set: d.trim}
	l.head.Config.Heard, l.savedTrim = nil, new(d.trim)
	if trim := d.Trim(); !d.IsRecording() && trim.End == 0 { // the step at which a scenario opens is no edit of the user's
		l.head.Begin, l.trim.Begin = trim.Begin, trim.Begin
	}
	l.write((&script.Script{Head: l.head}).Print())
	return l
}

// addDraft writes all that the run of a draft has changed in its file, even where it has not been revealed.
func (l *log) addDraft(d, file *Doc) {
	changes := d.findChanges(file)
	l.original, l.newSteps = changes.original, changes.newSteps
	if changes.hasTrim {
		l.savedTrim, l.set = nil, Trim{Begin: -1} // so that even a deletion is written
	}

	for _, v := range d.visits[:changes.lastVisit+1] {
		l.addVisits(d, v)
	}
}

// noteSaved records that the script's own file has all edits so far.
func (l *log) noteSaved(d *Doc) {
	if l == nil {
		return
	}
	l.savedTrim = new(d.Trim()) // a file has only the trim that is in force
	l.add(recfile.SavedEdit())
	l.commit(d)
}

// noteFileTrim records the trim in the header of the script's own file.
func (l *log) noteFileTrim(file script.Head) {
	if l == nil || !l.describesFile || l.fileTrim == [2]int{file.Begin, file.End} {
		return
	}
	l.fileTrim = [2]int{file.Begin, file.End}
	l.add(recfile.FileTrimEdit(file))
	l.write(l.flush())
}

// noteFileDigests records the digests of the script's own file.
func (l *log) noteFileDigests(file *script.Script) {
	if l == nil || !l.describesFile {
		return
	}
	if digests := recfile.DigestFile(file); digests != l.fileDigests {
		l.fileDigests = digests
		l.add(recfile.FileDigestsEdit(digests))
		l.write(l.flush())
	}
}

// noteStepsSaved records that the script's own file has all steps so far.
func (l *log) noteStepsSaved(d *Doc) {
	if l == nil || !l.describesFile {
		return
	}
	l.isInFile = true
	l.add(recfile.SavedStepsEdit())
	l.commit(d)
}

func (l *log) write(text string) {
	if text != "" {
		_, _ = io.WriteString(l.out, text) // it keeps what it cannot store, and reports that
	}
}

// commit writes the entries so far, and the edits that bring the header up to date.
func (l *log) commit(d *Doc) {
	for _, edit := range recfile.HeaderEdits(&l.head, d.head) {
		l.add(edit)
	}
	l.head.Title, l.head.Speed, l.head.NoPauses = d.head.Title, d.head.Speed, d.head.NoPauses

	l.addTrim(d)
	l.write(l.flush())
}

// addTrim writes the edits that bring the trim up to date.
func (l *log) addTrim(d *Doc) {
	trim := d.TrimEvenIfResting().Within(l.Has)
	rests := trim.Through != nil && d.Trim().Through == nil

	isNew := trim != l.trim || d.trim != l.set
	if isNew || (l.rests && !rests) {
		l.add(recfile.TrimEdit(trim.Begin, trim.End, l.NameOf(trim.Through)))
	}
	if rests && (isNew || !l.rests) {
		l.add(recfile.TrimEdit(0, 0, l.NameOf(trim.Through)))
	}

	isSaved := l.savedTrim != nil && *l.savedTrim == d.trim && d.trim == d.Trim()
	if isSaved && (isNew || l.rests) {
		l.add(recfile.SavedTrimEdit())
	}
	l.trim, l.set, l.rests = trim, d.trim, rests
}

// addVisits records some visits, and only then the trim. So an edit that a move has caused follows that move.
func (l *log) addVisits(d *Doc, visits ...*Visit) {
	if l == nil {
		return
	}
	for _, v := range visits {
		l.stageVisit(d, v)
	}
	l.commit(d)
}

// stageVisit adds the entries of a visit, or a jump to it if the log has them. The caller must commit them.
func (l *log) stageVisit(d *Doc, v *Visit) {
	if _, isWritten := l.moveOf[v.ID]; isWritten {
		l.jumpTo(v.At)
		return
	}

	if original := l.original[v.ID]; original != nil {
		l.writeChangedVisit(d, v, original)
	} else {
		l.writeVisit(d, v)
	}
	if isInFile := !v.IsOwn && !l.newSteps[v.ID]; l.describesFile && v.IsStep && isInFile != l.isInFile {
		l.isInFile = isInFile
		l.add(recfile.StepsEdit(isInFile))
	}

	l.moveOf[v.ID], l.lastCut = l.moves, max(l.lastCut, d.cuts[v.At])
	if v.hides() != 0 {
		l.lastCut = max(l.lastCut, d.lastRestore)
	}
}

// addCuts goes on in a recording up to the visits that cut or restore the steps so far. Without those, an undone step would
// count as kept, and a restored one as undone.
func (l *log) addCuts(d *Doc) {
	if l == nil || !d.IsRecording() || d.HasTask() {
		return
	}
	if _, isWritten := l.moveOf[l.lastCut]; isWritten || l.lastCut == 0 {
		return
	}

	at := l.at
	for id := 0; id <= l.lastCut; id++ {
		if _, isWritten := l.moveOf[id]; !isWritten {
			l.addVisits(d, d.visits[id])
		}
	}
	l.moveTo(d, Position{At: at})
}

// addEntry records an entry that has been added at p.
func (l *log) addEntry(d *Doc, p *timeline.Point, e *script.Entry) {
	if l == nil {
		return
	}
	l.jumpTo(p)
	l.add(*e)
	l.commit(d)
}

// addOwnEntry is addEntry for a line that the user has typed.
func (l *log) addOwnEntry(d *Doc, p *timeline.Point, e *script.Entry) {
	if l != nil && recfile.IsRemark(*e) {
		l.jumpTo(p)
		l.add(recfile.AddedEdit())
	}
	l.addEntry(d, p, e)
}

// setText records an edit of a visit's text.
func (l *log) setText(d *Doc, id int, e *script.Entry) {
	if l == nil {
		return
	}
	l.add(recfile.VisitEdit(l.moveOf[id], e.Kind, recfile.EditedText(e)))
	l.commit(d)
}

// moveTo records a position.
func (l *log) moveTo(d *Doc, at Position) {
	if l == nil {
		return
	}
	l.setInputs(at.At, at.Pending)
	l.commit(d)
}
