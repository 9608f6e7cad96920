package session

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
)

// Trim returns the steps at which replays and exports of the current line begin and end. An end of 0 is the end of the
// run. An ending that forks within the trim of another has its start, and no end. Any other line has no trim.
func (j *Journal) Trim() (begin, end int) {
	trim, line := j.session.History.Doc().Trim(), j.session.History.Line()
	isOnLine := func(p *timeline.Point) bool { return p != nil && p.Step < len(line) && line[p.Step].At == p }
	switch {
	case isOnLine(trim.Through):
		return trim.Begin, trim.End
	case trim.Through != nil && trim.Begin < len(line) && line[trim.Begin].At.LeadsTo(trim.Through):
		return trim.Begin, 0
	}
	return 0, 0
}

// SetTrim makes replays show only the steps from begin to end of the current line. It replaces any earlier trim, and removes no
// step. If end is not after begin, replays go on to the end of the line.
func (j *Journal) SetTrim(begin, end int) {
	if end <= begin {
		end = 0 // no limit
	}
	trim := rundoc.NewTrim(begin, end, j.session.History.LineEnd())
	j.edit(func() {
		j.session.History.Restore(trim.Through)
		j.session.History.SetTrim(trim)
	})
}

// ReplaceTrim is SetTrim for any line. It restores no step, so the trim may rest.
func (j *Journal) ReplaceTrim(trim rundoc.Trim) { j.edit(func() { j.session.History.SetTrim(trim) }) }

// edit makes a change to the history, which the recording's file must have.
func (j *Journal) edit(change func()) {
	j.session.revealRecording()
	j.ensureFile()
	change()
	j.session.refresh()
}

// NoteSaved records that the script's own file has all edits so far, so that a resumed run does not repeat them. file is
// its new content, or nil if that is unknown.
func (j *Journal) NoteSaved(file *script.Script) {
	if j.Resumed != "" { // that recording still has them as unsaved
		j.ensureFile()
	}
	j.session.History.NoteWritten(file)
}

// RecordDraft creates the recording's file at once, because the run has begun with edits.
func (j *Journal) RecordDraft() { j.ensureFile() }

// Edits returns how many times the user has changed a note, a chapter, a mark, the trim or the header.
func (j *Journal) Edits() int { return j.session.History.Edits() }

// Header returns the script's header with the user's edits. Its trim may be that of another branch.
func (j *Journal) Header() script.Head {
	h := j.session.History.Doc().Head()
	h.Config.Labels = j.session.Script.Head.Config.Labels
	return h
}

// EditHeader takes the title, the speed and the pauses from h. It fails, and changes nothing, if no file could hold them.
func (j *Journal) EditHeader(h script.Head) error {
	h, err := recfile.CheckHeader(h)
	if old := j.Header(); err == nil && recfile.HeaderEdits(&old, &h) != nil {
		j.edit(func() { j.session.History.SetHead(h) })
	}
	return err
}

// isAnnotation reports whether e is narration or a chapter title.
func isAnnotation(e *script.Entry) bool { return e.Kind == script.Narrate || e.Kind == script.Chapter }

// Annotation returns the text of kind script.Narrate, script.Chapter or script.Ask at the cursor, or "". A question
// is in the syntax of a script, with its answers.
func (j *Journal) Annotation(kind script.EntryKind) string {
	if kind == script.Chapter {
		return strings.Join(j.paragraphsAtCursor(kind), " · ")
	}
	return strings.Join(j.paragraphsAtCursor(kind), "\n")
}

func (j *Journal) paragraphsAtCursor(kind script.EntryKind) (paragraphs []string) {
	for _, v := range j.session.History.Cursor().Visits() {
		for _, e := range v.Text() {
			if e.Kind == kind {
				paragraphs = append(paragraphs, strings.Split(recfile.EditedText(e), "\n")...)
			}
		}
	}
	return paragraphs
}

// Annotate replaces the text at the cursor that Annotation returns for a kind. An empty text
// deletes it. It fails, and changes nothing, if the text cannot be stored in a script.
func (j *Journal) Annotate(kind script.EntryKind, text string) error {
	s := j.session
	e, err := recfile.ParseEditedText(kind, text)
	if err != nil {
		return err
	}
	if err := recfile.CheckText(&e); err != nil { // the log could not be read back
		return err
	}

	e.Line = 0 // only the script's own entries have line numbers
	if kind == script.Ask && text != "" {
		s.Lesson.questions = append(s.Lesson.questions, &e)
	}
	j.edit(func() { s.History.SetText(&e) })
	return nil
}

// ownAnnotations returns the notes and chapter titles that the user has written, by point.
func (j *Journal) ownAnnotations() map[*timeline.Point][]script.Entry {
	own := map[*timeline.Point][]script.Entry{}
	for _, p := range j.session.History.Annotated(nil) {
		for _, e := range j.session.History.TextAt(p) {
			if isAnnotation(e) && e.Line == 0 {
				own[p] = append(own[p], *e)
			}
		}
	}
	return own
}

// BranchStatus says which steps of a branch replays leave out, as in "undone from step 4 on". It returns "" if all are kept.
func (j *Journal) BranchStatus(b *timeline.Branch) string {
	d := j.session.History.Doc()
	first := slices.IndexFunc(b.Points, d.IsCut)
	if first < 0 {
		return ""
	}

	status := "undone"
	if d.CutStatus(b.Points[first]) == script.Removed {
		status = "removed"
	}
	return fmt.Sprintf("%s from step %d on", status, b.Points[first].Step)
}

// ExplainWhyKept returns the reason why branch b must not be pruned, or "" if it may be.
func (j *Journal) ExplainWhyKept(b *timeline.Branch) (whyNotPrunable string) {
	if b.Fork == nil {
		return "Branch " + b.Name + " cannot be removed: all others start from it."
	}

	subtree := j.session.Timeline.With(b) // b and its descendants, which would be pruned with it
	for _, branch := range subtree {
		if slices.ContainsFunc(branch.Points, j.session.IsScripted) {
			return "Branch " + branch.Name + " cannot be removed: it belongs to the script."
		}
	}
	return ""
}

// Prune removes branch b and its descendants from the tree, and marks them as removed in the recording. It returns
// a confirmation or an error message for the user.
func (j *Journal) Prune(b *timeline.Branch) (msg string) {
	s := j.session
	s.Inquiry.CancelSearch()
	subtree := s.Timeline.With(b) // b and its descendants
	if err := s.History.Remove(b); err != nil {
		return err.Error()
	}
	j.ensureFile()
	j.dropReferencesTo(subtree)

	s.refresh()
	return "Branch " + b.Name + " is removed. Replays and exports leave it out."
}

// dropReferencesTo discards the model checker query and the remembered cursor positions that lie on removed branches.
func (j *Journal) dropReferencesTo(removed []*timeline.Branch) {
	s := j.session
	isRemoved := func(p *timeline.Point) bool { return slices.Contains(removed, p.Branch) }
	if query := s.Inquiry.Query; query != nil && (isRemoved(query.at) || isRemoved(query.from)) {
		s.Inquiry.Query = nil
	}

	for _, b := range removed {
		delete(s.lastVisited, b)
	}
}
