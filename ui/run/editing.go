package run

import (
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
)

// editing is the state of the user's edits to a run: its trim, its header and its texts. It writes them to the recording.
type editing struct {
	record *Recording

	trim           trimRange
	trimAnchor     *timeline.Point // see Session.TrimPoint
	formerTrims    []formerTrim    // those that the user has replaced, the oldest first
	hasClearedTrim bool            // the recording has dropped the script's trim

	head        *script.Head // nil until Session.EditHeader is called
	count       int          // see Session.Edits
	hasTextEdit bool         // the recording has an edit of a note or a chapter
}

type formerTrim struct {
	steps trimRange
	point *timeline.Point
}

// setTrim replaces the trim by some steps of a line.
func (e *editing) setTrim(steps trimRange, line []*timeline.Point) {
	// The old trim returns if the new one's branch is undone.
	e.formerTrims = append(e.formerTrims, formerTrim{e.trim, e.trimAnchor})

	e.trim = steps
	e.trimAnchor = nil
	if e.hasTrim() { // step numbers do not identify a branch
		e.trimAnchor = line[min(steps.anchorStep(), len(line)-1)]
	}
}

// clearRecordedTrim removes the trim from the recording, so that it replays the branch that the user has moved to.
// The session keeps its trim, in case the user returns.
func (e *editing) clearRecordedTrim() {
	isOnlyExploring := e.count == 0 // a user who has made edits is still working on the trimmed run
	if isOnlyExploring && !e.hasClearedTrim {
		e.record.addEntry(recfile.TrimEdit(0, 0, ""))
		e.hasClearedTrim = true
	}
}

// hasTrim reports whether there is a trim.
func (e *editing) hasTrim() bool { return e.trim != (trimRange{}) }

// trimEdit returns the comment that records which steps a replay shows, such as "edit trim 3 9 b9". The last word is a
// point that identifies the branch. It is omitted if that point is unknown.
func (e *editing) trimEdit() script.Entry {
	point := ""
	if e.trimAnchor != nil {
		point = e.record.ID(e.trimAnchor)
	}
	return recfile.TrimEdit(e.trim.begin, e.trim.end, point)
}

// add writes an edit, such as a new note or title, to the recording, and counts it.
func (e *editing) add(edit script.Entry) {
	e.record.ensureFile()

	// The recording drops the trim if the user merely explores another branch. An edit shows that the user is working on
	// the trimmed run, so the trim is recorded again.
	if e.count == 0 {
		e.recordTrimBefore(edit)
	}

	e.record.addEntry(edit)
	e.count++
}

// recordTrimBefore records the trim when the user is about to make a first
// edit. The header has only the step numbers. This entry also names their branch, so that the edited recording replays
// that branch wherever the user quits.
func (e *editing) recordTrimBefore(firstEdit script.Entry) {
	if e.trimAnchor == nil { // there is no trim, or its branch is not known yet
		return
	}

	trim := e.trimEdit()
	editSetsTrim := firstEdit.Text == trim.Text // then the caller is about to write this very entry
	if !editSetsTrim {
		e.record.addEntry(trim)
	}
}

// dropHiddenTrim discards the trim if its branch was undone or removed.
// The most recent earlier trim on a visible branch takes its place, if there is one.
func (e *editing) dropHiddenTrim(branches *recfile.Branches) {
	if !branches.IsHidden(e.trimAnchor) {
		return
	}

	var restored formerTrim
	for _, former := range e.formerTrims {
		if !branches.IsHidden(former.point) {
			restored = former
		}
	}

	e.trim = restored.steps
	e.trimAnchor = restored.point
	e.record.addEntry(e.trimEdit())
}
