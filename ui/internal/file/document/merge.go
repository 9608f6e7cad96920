package document

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
)

// merger repeats the changes of a session in a file.
type merger struct {
	*file
	Update
	filePoints map[*timeline.Point]*timeline.Point // by the session's point
	formatter  *script.Recorder                    // formats new steps; nil until the first
	output     bytes.Buffer                        // what formatter writes

	fileBranches    recfile.Branches // empty if the session has hidden nothing
	sessionBranches recfile.Branches // after all changes
}

// mergeInto edits f to contain a session's changes: new steps, notes, marks and header values. included is the part
// of those changes that f contains already.
func mergeInto(f *file, included, changes recfile.Changes) (*Update, error) {
	m := newMerger(f, changes.List)
	oldEnd := f.last().point
	endMarker := m.cutEnding() // new lines must come before it

	if err := m.applyFrom(changes.List, len(included.List)); err != nil {
		return nil, err
	}
	m.restoreRedoneSteps(changes.List)
	m.mergeNotes()
	m.mergeMarks(changes.List)
	head := m.mergeHeader(included.Head, changes.Head, changes.TrimSetAt)

	newEnd := m.chooseEnd(oldEnd, head, changes)
	m.restoreEnding(newEnd, endMarker)

	// The user is told if the current branch has another name in the file than on the screen.
	if inFile := m.findOrAppendPoint(changes.End); inFile != nil && inFile.ID() != changes.End.ID() {
		m.Renamed = inFile.Branch.Name
	}
	return &m.Update, nil
}

// mergeNotes rewrites the lines of the chapter titles and notes that the user has edited. It runs after all edits
// have been collected, so that only the final version of each text is written.
func (m *merger) mergeNotes() {
	for _, v := range m.visits {
		v.writeText(script.Chapter)
		v.writeText(script.Narrate)
	}
}

// newMerger returns a merger for f. It reads all changes in advance, to know which steps end up undone or removed.
func newMerger(f *file, changes []recfile.Change) *merger {
	m := &merger{file: f, filePoints: map[*timeline.Point]*timeline.Point{}}
	for _, c := range changes {
		m.sessionBranches.Apply(c)
	}
	return m
}

// mergeHeader writes the user's edits of the header to the file, and returns the header as written. The trim, the
// range of steps from Begin to End that a replay shows, stays unchanged if the file lacks the step at trimPoint.
func (m *merger) mergeHeader(old, edited script.Head, trimPoint *timeline.Point) script.Head {
	if trimPoint != nil && m.findOrAppendPoint(trimPoint) == nil {
		m.lacksEdits = true
		edited.Begin = old.Begin
		edited.End = old.End
	}

	m.editHeader(formatKeys(&old), formatKeys(&edited))
	return edited
}

// applyFrom applies changes[first:] to the file. It follows the earlier changes too, because applying an undo
// requires the point that the session has just come from.
func (m *merger) applyFrom(changes []recfile.Change, first int) error {
	var cameFrom, at *timeline.Point
	for i, c := range changes {
		if c.IsMove() {
			cameFrom = at
			at = c.At
		}
		if i < first {
			continue
		}

		if err := m.apply(c, cameFrom); err != nil {
			return err
		}
	}
	return nil
}

func (m *merger) isRecording() bool { return m.head.Encoding > 0 }

// cutEnding removes the final "back" of a recording and its end marker, and returns the marker.
func (m *merger) cutEnding() (endMarker []*block) {
	v := m.last()
	if n := len(v.blocks) - 1; n >= 0 && v.blocks[n].Kind == script.Comment && v.blocks[n].Text == script.End().Text {
		v.blocks, endMarker = v.blocks[:n:n], v.blocks[n:]
	}
	if m.isRecording() && len(v.blocks) == 0 && slices.Equal(v.move.lines, []string{"back " + v.point.ID()}) {
		m.visits = m.visits[:len(m.visits)-1]
		m.at[v.point] = m.at[v.point][:len(m.at[v.point])-1]
	}
	return endMarker
}

// restoreEnding makes the file end at the given point, and appends the end marker that cutEnding has removed.
func (m *merger) restoreEnding(end *timeline.Point, endMarker []*block) {
	m.moveTo(end)
	last := m.last()
	last.blocks = append(last.blocks, endMarker...)
}

// chooseEnd returns the point at which the saved file should end. That point selects the branch that replays show.
func (m *merger) chooseEnd(oldEnd *timeline.Point, newHead script.Head, changes recfile.Changes) *timeline.Point {
	end := oldEnd
	if m.shouldEndWithSession(newHead, changes.TrimSetAt) {
		end = cmp.Or(m.findOrAppendPoint(changes.End), oldEnd)
	}

	// The file must not end on a step that was undone or removed.
	if m.fileBranches.IsHidden(end) {
		end = m.fileBranches.KeptEnd(end)
	}

	// If the user has trimmed replays to some steps of another branch, that branch must be shown.
	trimSetAt := m.findOrAppendPoint(changes.TrimSetAt)
	if trimSetAt != nil && !trimSetAt.On(end.Line()) {
		return trimSetAt.Branch.Tip()
	}
	return end
}

// shouldEndWithSession reports whether the saved file should end where the session does. A recording always should.
// A hand-written file keeps its own end, unless the user has newly trimmed replays to run "from this step to the
// end", which means the end on the screen. trimSetAt is nil without a trim.
func (m *merger) shouldEndWithSession(newHead script.Head, trimSetAt *timeline.Point) bool {
	hasNewTrimStart := trimSetAt != nil && newHead.Begin != m.head.Begin
	isOpenEnded := newHead.End == 0
	return m.isRecording() || (hasNewTrimStart && isOpenEnded)
}

func (m *merger) moveTo(p *timeline.Point) {
	if m.last().point != p {
		m.addVisit(p, newBlock(script.Entry{Kind: script.Back, Text: p.ID()}))
	}
}

// findOrAppendPoint maps a point of the session's timeline to the same point in the file's, and nil to nil. If the
// file lacks steps on the way to p, they are appended to a recording, whereas a hand-written file yields nil.
func (m *merger) findOrAppendPoint(p *timeline.Point) *timeline.Point {
	if cached, ok := m.filePoints[p]; ok || p == nil {
		return cached
	}
	if p.Parent == nil {
		return m.timeline.Start()
	}

	parent := m.findOrAppendPoint(p.Parent)
	if parent == nil {
		return nil
	}

	inFile := recfile.ChildLike(parent, p)
	if inFile == nil && m.isRecording() {
		inFile = m.appendStep(parent, p)
	}
	m.filePoints[p] = inFile
	return inFile
}

// appendStep repeats a step of the session at the file's point from, and adds its line to the end of the file. It
// returns the file's new point, or nil if the step cannot be taken there.
func (m *merger) appendStep(from, step *timeline.Point) *timeline.Point {
	// A new formatter treats all steps of the timeline as written, so it must be created before the step is taken.
	if m.formatter == nil {
		m.formatter, _ = script.NewRecorder(&m.output, m.head, from) // a buffer does not fail
	}

	m.timeline.Jump(from)
	to, err := m.timeline.TakeTimed(step.Choice, step.Timing)
	if err != nil {
		return nil
	}

	lines := m.formatStep(from, to)
	m.moveTo(from) // adds a "back" line if the file ends elsewhere
	m.addVisit(to, &block{Entry: script.Entry{Kind: script.Choose}, lines: lines})
	return to
}

// formatStep returns the lines that a recording has for the step from a point to its child.
func (m *merger) formatStep(from, to *timeline.Point) []string {
	// Errors are ignored, because writing to a buffer does not fail.
	_ = m.formatter.Move(from)
	m.output.Reset() // discard the lines that lead up to the step
	_ = m.formatter.Move(to)
	return strings.Split(strings.TrimSpace(m.output.String()), "\n")
}

// apply makes one change of the session in the file. cameFrom is where the session was before its latest move.
func (m *merger) apply(c recfile.Change, cameFrom *timeline.Point) error {
	at := m.findOrAppendPoint(c.At)
	if at == nil {
		if m.isRecording() { // a missing step could not be appended
			return errEditsDoNotFit
		}
		m.noteMissingStep(c) // a hand-written file never gets new steps
		return nil
	}
	if c.IsMove() {
		return nil // findOrAppendPoint has added any new step
	}
	return m.applyEntry(c, at, cameFrom)
}

// applyEntry writes the note, comment or other entry of a session's change to the file, at the file's point at.
// cameFrom is where the session was before its latest move. For an undo, that identifies the undone branch.
func (m *merger) applyEntry(c recfile.Change, at, cameFrom *timeline.Point) error {
	isDelayComment := recfile.IsPending(*c.Entry)
	isUsersDelay := isDelayComment && !isFromScript(c.Entry)

	switch {
	case isUsersDelay && !m.isRecording():
		m.NeedsCopy = true // a hand-written file takes no changes to its run, so a second file has to hold this one
	case !m.needsEntry(at, c.Entry):
		// There is nothing to write.
	case c.IsEdit:
		return m.applyEdit(at, c)
	case recfile.IsBranchStatus(*c.Entry):
		m.appendStatus(c.Entry, m.findOrAppendPoint(cameFrom), at)
	default:
		m.insertEntry(at, c.Entry)
	}
	return nil
}

// isFromScript reports whether e was played from a script. An entry that the session creates has no line number.
func isFromScript(e *script.Entry) bool { return e.Line > 0 }

// needsEntry reports whether an entry that the session has recorded should be added to the file at a point.
func (m *merger) needsEntry(at *timeline.Point, e *script.Entry) bool {
	// mergeMarks handles the marks, and "unlock" lines are never recorded.
	if e.Kind == script.Mark || e.Kind == script.Unlock {
		return false
	}

	// Only a recording keeps the user's answers, undos, and who took which step.
	isHandWritten := !m.isRecording()
	if isHandWritten && (e.Kind == script.Answered || recfile.IsBranchStatus(*e) || recfile.IsAboutStep(*e)) {
		return false
	}

	isAlreadyInFile := isFromScript(e) && m.hasEntry(at, e)
	return !isAlreadyInFile
}

// noteMissingStep handles a change at a step that the file lacks, by requesting that the run be saved to a second
// file. It ignores steps that the user has undone or removed.
func (m *merger) noteMissingStep(c recfile.Change) {
	if m.sessionBranches.IsHidden(c.At) {
		return
	}

	m.NeedsCopy = true
	if isEdit := !c.IsMove() && c.Entry.Kind != script.Comment; isEdit { // such as a note or a mark
		m.lacksEdits = true
	}
}

// applyEdit replaces the note or chapter title at a point. A script can visit a point several times, with a
// different text each time, so the edit goes to a visit that has the old text. It fails if there is none.
func (m *merger) applyEdit(at *timeline.Point, c recfile.Change) error {
	kind := c.Entry.Kind

	var withOldText []*visit
	for _, v := range m.at[at] {
		if slices.Equal(v.paragraphs(kind), c.Before) {
			withOldText = append(withOldText, v)
		}
	}
	if len(withOldText) == 0 {
		return errEditsDoNotFit
	}

	shownVisit(withOldText).edited[kind] = splitText(c.Entry.Text)
	return nil
}

// insertEntry adds an entry for the point p to the file. A user's note joins the text that is shown at p. Entries
// of a script and comments about the user's inputs must be replayed in order, so they go to the end of the file.
func (m *merger) insertEntry(p *timeline.Point, e *script.Entry) {
	if isFromScript(e) || recfile.IsOfInputs(*e) {
		m.appendEntry(p, e)
		return
	}

	visits := m.at[p]
	shownVisit(visits).addEntry(e)
}

// appendEntry adds an entry for the point p to the end of the file, after a jump to p if necessary.
func (m *merger) appendEntry(p *timeline.Point, e *script.Entry) {
	m.moveTo(p)
	m.last().addEntry(e)
}

// appendStatus adds an "undo", "removed" or "kept" comment at a point. The first two name no branch: when the file
// is read, they hide the branch that was visited last. So a jump to onBranch, a point on the branch to hide, is
// written first. onBranch may be nil.
func (m *merger) appendStatus(comment *script.Entry, onBranch, at *timeline.Point) {
	if recfile.HidesBranch(*comment) && onBranch != nil {
		m.moveTo(onBranch)
	}
	m.appendEntry(at, comment)
}

// restoreRedoneSteps adds a "kept" comment for steps that the user has undone and then taken again. The file has
// their lines already and gets no new ones, so without the comment they would stay hidden when it is opened.
func (m *merger) restoreRedoneSteps(changes []recfile.Change) {
	// Nothing can be redone before the first comment that changes the status of a branch.
	first := slices.IndexFunc(changes, func(c recfile.Change) bool { return !c.IsMove() && recfile.IsBranchStatus(*c.Entry) })
	if first < 0 || !m.isRecording() {
		return
	}
	m.fileBranches = m.file.readBranches()

	// Keeping a step also keeps its ancestors, so going backward needs the fewest comments.
	kept := recfile.Kept.Entry()
	for _, c := range slices.Backward(changes[first:]) {
		inFile := m.findOrAppendPoint(c.At)
		if m.fileBranches.IsHidden(inFile) && !m.sessionBranches.IsHidden(c.At) {
			m.appendEntry(inFile, &kept)
			m.fileBranches.Add(&kept, inFile)
		}
	}
}

// readBranches goes through all entries of the file, and returns which steps they mark as undone or removed.
func (f *file) readBranches() (branches recfile.Branches) {
	for _, v := range f.visits {
		branches.Add(&v.move.Entry, v.point)
		for _, b := range v.blocks {
			branches.Add(&b.Entry, v.point)
		}
	}
	return branches
}

// mergeMarks saves the names that the user has given to points, by updating the file's "mark NAME" lines.
func (m *merger) mergeMarks(changes []recfile.Change) {
	marks := collectMarks(changes)
	for _, mark := range marks.changes {
		filePoint := m.findOrAppendPoint(mark.At)
		finalName := mark.At.Name // a later mark may have replaced this one
		if filePoint == nil || filePoint.Name == finalName {
			continue
		}

		// The file's own marks stay as they are, unless the user has typed the same name. Typing it at another point
		// moves the name there.
		markName := mark.Entry.Text
		isOnlyReplayed := !marks.isTypedByUser[markName] && m.hasEntry(filePoint, mark.Entry)
		if isOnlyReplayed {
			continue
		}

		namesToReplace := marks.namesAt[mark.At]
		m.renamePoint(filePoint, finalName, namesToReplace)
	}
}

// markHistory is how the points of a session have been named.
type markHistory struct {
	changes       []recfile.Change
	namesAt       map[*timeline.Point][]string // every name that a point has had
	isTypedByUser map[string]bool              // by name
}

// collectMarks returns the changes that give a name to a point, with each point's names and the names that the
// user has typed.
func collectMarks(changes []recfile.Change) markHistory {
	marks := markHistory{namesAt: map[*timeline.Point][]string{}, isTypedByUser: map[string]bool{}}
	for _, c := range changes {
		if c.IsMove() || c.Entry.Kind != script.Mark {
			continue
		}

		name := c.Entry.Text
		marks.changes = append(marks.changes, c)
		marks.namesAt[c.At] = append(marks.namesAt[c.At], name)
		if !isFromScript(c.Entry) {
			marks.isTypedByUser[name] = true
		}
	}
	return marks
}

// renamePoint puts a name, which may be "", in the place of the marks that the user has seen at a point.
// The line of a mark that the file refers to stays.
func (m *merger) renamePoint(p *timeline.Point, name string, seen []string) {
	if p.Name == "" { // its marks, if any, have moved on to other points
		seen = nil
	}
	p.Name = name
	for _, v := range slices.Backward(m.at[p]) {
		for i, b := range slices.Backward(v.blocks) {
			goesBack := func(v *visit) bool { return v.move.Kind == script.Back && v.move.Text == b.Text }
			switch {
			case b.Kind != script.Mark:
				continue
			case slices.Contains(seen, b.Text) && !slices.ContainsFunc(m.visits, goesBack) && !strings.Contains(m.head.Figure, b.Text):
				b.rewrite(name)
			default:
				v.insert(i+1, script.Mark, name)
			}
			if name != "" {
				return
			}
		}
	}
	m.at[p][0].insert(0, script.Mark, name)
}

// hasEntry reports whether the file has an entry of the session's script at a point.
func (m *merger) hasEntry(p *timeline.Point, e *script.Entry) bool {
	isEntry := func(b *block) bool { return b.Kind == e.Kind && strings.HasPrefix(e.Text+"\n", b.Text+"\n") }
	return slices.ContainsFunc(m.at[p], func(v *visit) bool { return slices.ContainsFunc(v.blocks, isEntry) })
}
