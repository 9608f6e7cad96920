package session

import (
	"cmp"
	"fmt"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
)

// Snapshot returns the whole run as a recording, wherever the cursor is: every step and branch, and the user's edits.
//
// The snapshot of a lesson or an exercise has only what the student has been shown, and ends at the cursor. That of a built-in
// scenario which the user has left lacks the rest of the script, since a what-if has its steps, unless the trim is there.
func (j *Journal) Snapshot() (*script.Script, error) {
	return j.parseCopy(j.copyRun(j.session.History.Doc(), j.session.History.SavedEnd()))
}

// SavedPosition returns where a saved file of the run ends.
func (j *Journal) SavedPosition() rundoc.Position { return j.positionAt(j.session.History.SavedEnd()) }

func (j *Journal) positionAt(p *timeline.Point) rundoc.Position {
	s := j.session
	if saved := s.History.Doc().SavedPosition(); p == saved.At && s.History.Unrevealed() != nil && s.Inputs.PendingAt(p).Lines == nil {
		return saved
	}
	return rundoc.Position{At: p, Pending: s.Inputs.PendingAt(p).Lines}
}

// SnapshotOfLine returns the whole run as a recording whose replay has the line that is on the screen, as an export should. It
// also returns the names that the points have there.
func (j *Journal) SnapshotOfLine() (snapshot *script.Script, nameOf func(*timeline.Point) string, err error) {
	s := j.session
	d, at, end := s.History.Doc(), s.Timeline.Cursor(), s.History.SavedEnd()
	if !at.LeadsTo(end) {
		end = s.History.LineEnd()
	}
	if d.IsCut(end) {
		d = d.Restore(end)
	}

	// An ending that forks within the trim is part of its replay. Any other line is exported whole.
	if trim := d.Trim(); trim.Through != nil && !trim.Through.LeadsTo(end) && !d.Tour(rundoc.View{}).Has(end) {
		d = d.SetTrim(rundoc.Trim{})
	}

	copied := j.copyRun(d, end)
	snapshot, err = j.parseCopy(copied)
	return snapshot, copied.NameOf, err
}

func (j *Journal) copyRun(d *rundoc.Doc, end *timeline.Point) rundoc.Copy {
	s := j.session
	hasLeftScript := d.FirstVisit(end).IsOwn || s.Inputs.PendingAt(end).LeavesScript
	trimsOtherLine := d.Trim().Through != nil && !d.Trim().Through.LeadsTo(end)
	includes := func(*rundoc.Visit) bool { return true }
	if d.HasTask() || (s.Script.BuiltIn && hasLeftScript && !trimsOtherLine) {
		includes = s.History.IsRevealed
	}
	return d.Copy(j.made, includes, j.positionAt(end))
}

// parseCopy returns a copy as its file would be read.
func (j *Journal) parseCopy(copied rundoc.Copy) (*script.Script, error) {
	text := copied.Script.Print()
	if len(text) > maxPartSize { // this is MaxFileSize, less some room for the user's additions
		return nil, fmt.Errorf("the run is too large for one file of %d MB; %s", script.MaxFileSize>>20, j.Describe())
	}

	recording, _, err := recfile.Load(cmp.Or(j.session.Script.File, "the recording"), []byte(text))
	if err != nil {
		return nil, err
	}
	recording.Head.Config.PlayNames = j.session.Script.Head.Config.PlayNames // this setting is not written to files
	return recording, nil
}
