package rundoc

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/storage/recfile"
)

// A draft is a script with the unsaved edits of an earlier run. Its log is written as if the user had opened the script's own
// file and had made those edits at once. So every log tells the user's text from the file's in the same way.

// textKinds are the kinds of entry that an edit replaces.
var textKinds = []script.EntryKind{script.Chapter, script.Narrate, script.Ask}

// draftChanges is how the run of a draft differs from the file's.
type draftChanges struct {
	original  map[int]*Visit // by the ID of a changed visit, the file's; one without entries if the file lacks it
	newSteps  map[int]bool   // the IDs of the visits to points that the file lacks
	lastVisit int            // the ID of the last changed visit, or of the one that a new trim needs
	hasTrim   bool           // the trim is new or deleted
}

// findChanges compares the run of a draft with that of its file.
func (d *Doc) findChanges(file *Doc) draftChanges {
	changes := draftChanges{original: map[int]*Visit{}, newSteps: map[int]bool{}}
	inFile := d.matchPoints(file)
	for _, v := range d.visits {
		original := file.findCounterpart(v, inFile[v.At])
		if original == nil || len(listChangedKinds(v, original)) > 0 || slices.ContainsFunc(v.After, original.lacksRemark) {
			changes.original[v.ID], changes.lastVisit = original, v.ID
		}
		if original == nil {
			changes.original[v.ID], changes.newSteps[v.ID] = &Visit{}, true
		}
	}

	trim := d.Trim()
	changes.hasTrim = file.Trim() != Trim{trim.Begin, trim.End, inFile[trim.Through]}
	if changes.hasTrim && trim.Through != nil {
		changes.lastVisit = max(changes.lastVisit, d.FirstVisit(trim.Through).ID)
	}
	return changes
}

// matchPoints returns the point of a file's run that the same steps lead to, for each point that has one.
func (d *Doc) matchPoints(file *Doc) map[*timeline.Point]*timeline.Point {
	type step struct {
		from   *timeline.Point
		choice engine.Choice
		timing timeline.Timing
	}

	steps := map[step]*timeline.Point{}
	for _, v := range file.visits {
		if v.IsStep && (!v.IsOwn || file.hasSavedOwn) {
			steps[step{v.At.Parent, v.At.Choice, v.At.Timing}] = v.At
		}
	}

	inFile := map[*timeline.Point]*timeline.Point{d.Start(): file.Start()}
	for _, v := range d.visits {
		if v.IsStep {
			inFile[v.At] = steps[step{inFile[v.At.Parent], v.At.Choice, v.At.Timing}]
		}
	}
	return inFile
}

// FindMissingSteps tells, for each step of the run in order, whether a file's run lacks it.
func (d *Doc) FindMissingSteps(file *Doc) (isMissing []bool) {
	inFile := d.matchPoints(file)
	for _, v := range d.visits {
		if v.IsStep {
			isMissing = append(isMissing, inFile[v.At] == nil)
		}
	}
	return isMissing
}

// findCounterpart returns the visit to p that a visit of another run stands for. It returns nil if p is nil.
func (d *Doc) findCounterpart(v *Visit, p *timeline.Point) *Visit {
	ids := d.visitsTo(p)
	if len(ids) == 0 || v.isFirst() {
		return d.FirstVisit(p)
	}

	// A copy leaves out some jumps, so its later visits may have other IDs.
	for _, id := range ids[1:] {
		if len(listChangedKinds(v, d.visits[id])) == 0 {
			return d.visits[id]
		}
	}
	if slices.Contains(ids[1:], v.ID) {
		return d.visits[v.ID]
	}
	return &Visit{}
}

// joinText returns the visit's text of a kind, as an edit has it.
func (v *Visit) joinText(kind script.EntryKind) string {
	var entries []script.Entry
	for _, e := range v.Text() {
		entries = append(entries, *e)
	}
	return recfile.JoinText(entries, kind)
}

// listChangedKinds returns the kinds of text in which a visit differs from its original, and that a log's edit can hold.
func listChangedKinds(v, original *Visit) []script.EntryKind {
	return slices.DeleteFunc(slices.Clone(textKinds), func(kind script.EntryKind) bool {
		text := v.joinText(kind)
		if text == original.joinText(kind) {
			return true
		}
		e, err := recfile.ParseEditedText(kind, text)
		return err != nil || recfile.CheckText(&e) != nil
	})
}

// lacksRemark reports whether an event is a mark, a speaker's note or an assertion that the visit does not have.
func (v *Visit) lacksRemark(ev script.Event) bool {
	isSame := func(own script.Event) bool { return own.Entry.Kind == ev.Entry.Kind && own.Entry.Text == ev.Entry.Text }
	return recfile.IsRemark(*ev.Entry) && !slices.ContainsFunc(v.After, isSame)
}

// writeChangedVisit writes a visit of a draft with the text of its original, and then the edits that lead to its own.
func (l *log) writeChangedVisit(d *Doc, v, original *Visit) {
	kinds := listChangedKinds(v, original)
	isChanged := func(ev script.Event) bool { return slices.Contains(kinds, ev.Entry.Kind) }

	unchanged := *v
	unchanged.After = slices.DeleteFunc(slices.Clone(v.After), func(ev script.Event) bool { return isChanged(ev) || original.lacksRemark(ev) })
	for _, ev := range original.After {
		if isChanged(ev) {
			unchanged.After = append(unchanged.After, ev)
		}
	}
	l.writeVisit(d, &unchanged)

	for _, kind := range kinds {
		l.add(recfile.VisitEdit(l.moves, kind, v.joinText(kind)))
	}
	for _, ev := range v.After {
		if original.lacksRemark(ev) {
			l.add(recfile.AddedEdit())
			l.add(withoutComments(ev.Entry))
		}
	}
}

// Saved returns the run as its script's own file has it.
func (e *Editor) Saved() *Doc { return e.saved }

// NoteSaved records that the script's own file has all edits so far.
func (e *Editor) NoteSaved() {
	e.saved = e.doc
	e.log.noteSaved(e.doc)
}

// NoteWritten is NoteSaved for a file that has just been written. A recording then has the user's steps too.
// file is its new content, or nil if that is unknown.
func (e *Editor) NoteWritten(file *script.Script) {
	e.NoteSaved()
	e.saved = e.doc.fork()
	e.saved.written = file

	e.log.noteFileTrim(e.doc.Addition(e.doc.saved).Head)
	if file != nil {
		e.log.noteFileDigests(file)
	}
	if e.doc.IsRecording() {
		e.saved.hasSavedOwn = true
		e.log.noteStepsSaved(e.doc)
	}
}

// LogDetached records that the script is a draft of an old version of its file.
func (e *Editor) LogDetached() {
	e.log.add(recfile.DetachedEdit())
	e.log.commit(e.doc)
}

// SetSaved says that the script is a draft of the file that has a run. It must precede StartLog.
func (e *Editor) SetSaved(file *Doc) { e.saved = file }
