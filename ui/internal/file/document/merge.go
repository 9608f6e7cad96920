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
	recorder   *script.Recorder                    // formats new steps; nil until the first
	output     bytes.Buffer                        // what recorder writes

	fileBranches    recfile.Branches                   // empty if the session has hidden nothing
	sessionBranches recfile.Branches                   // after all changes
	steps           map[*timeline.Point]recfile.Change // the author and the inputs of each of the session's steps
	isUnplayed      map[*timeline.Point]bool           // the file's points that its script has yet to come to in the session
}

// mergeInto edits f to contain a session's changes: new steps, notes, marks and header values. alreadyMerged is the
// prefix of those changes that f contains. The result tells the caller what could not be saved, and whether the
// current branch has another name in the file than on the screen.
func mergeInto(f *file, alreadyMerged, changes recfile.Changes) (*Update, error) {
	m := newMerger(f, changes.List)
	m.findUnplayed(alreadyMerged, changes)
	oldFinalPoint := f.last().point
	closingComment := m.cutEnding() // new lines must come before it

	// Adding an entry twice would duplicate it, so this pass skips the changes that f has.
	if err := m.applyFrom(changes.List, len(alreadyMerged.List)); err != nil {
		return nil, err
	}

	// These passes write only what differs from the file, so they can be given all changes.
	m.restoreRedoneSteps(changes.List)
	m.mergeNotes()
	m.mergeMarks(changes.List)
	head := m.mergeHeader(alreadyMerged.Head, changes.Head, changes.TrimAnchor)

	newFinalPoint := m.chooseEnd(oldFinalPoint, head, changes)
	m.appendJumpTo(newFinalPoint)
	m.mergePendingInputs(changes)
	m.last().blocks = append(m.last().blocks, closingComment...)

	// An ID such as "b7" is a branch name and a step number. Only the name can differ between the two timelines.
	tipOnScreen := changes.End
	tipInFile := m.findOrAppendPoint(tipOnScreen) // any missing steps were appended above
	if tipInFile != nil && tipInFile.ID() != tipOnScreen.ID() {
		m.Renamed = tipInFile.Branch.Name
	}
	return &m.Update, nil
}

// mergeNotes rewrites the lines of the chapter titles and notes that the user has edited. It runs after all edits
// have been collected, so that only the final version of each text is written.
func (m *merger) mergeNotes() {
	for _, v := range m.visits {
		v.writeText(script.Chapter)
		v.writeText(script.Narrate)
		v.writeQuestion()
	}
}

// newMerger returns a merger for f. It reads all changes in advance, to know which steps end up undone or removed.
func newMerger(f *file, changes []recfile.Change) *merger {
	m := &merger{file: f, filePoints: map[*timeline.Point]*timeline.Point{}, steps: map[*timeline.Point]recfile.Change{}}
	for _, c := range changes {
		m.sessionBranches.Apply(c)
		if c.IsStep {
			step := m.steps[c.At]
			step.Author = cmp.Or(c.Author, step.Author)
			step.Inputs = recfile.ReplaceInputs(step.Inputs, c.Inputs)
			m.steps[c.At] = step
		}
	}
	return m
}

// mergeHeader writes the user's edits of the header to the file, and returns the header as written.
//
// The header's Begin and End trim replays to a range of steps. trimAnchor is the session's point for the larger of
// those numbers, or nil without a trim. If the file cannot hold that point, it keeps its old range, and the result of
// the merge is marked as omitting an edit.
func (m *merger) mergeHeader(old, edited script.Head, trimAnchor *timeline.Point) script.Head {
	anchorInFile := m.findOrAppendPoint(trimAnchor) // nil if a hand-written file lacks the step
	if trimAnchor != nil && anchorInFile == nil {
		m.omitsEdits = true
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
		if c.IsStepOrJump() {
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

// isRecording reports whether the file was recorded from a run. Only such a file has an encoding version.
func (m *merger) isRecording() bool { return m.head.Encoding > 0 }

// isHandWritten reports whether the file is an author's script rather than a recording. Saving adds no steps to it.
func (m *merger) isHandWritten() bool { return !m.isRecording() }

// cutEnding removes the lines that close a recording, so that more can be appended: the end marker, which is a
// comment, and a final jump such as "back b7". It returns the marker, if any.
func (m *merger) cutEnding() (endMarker []*block) {
	last := m.last()
	if n := len(last.blocks) - 1; n >= 0 && last.blocks[n].Kind == script.Comment && last.blocks[n].Text == script.End().Text {
		endMarker = last.blocks[n:]
		last.blocks = last.blocks[:n:n] // without spare capacity, an append cannot overwrite the marker
	}

	// A final jump with nothing after it only selects the point at which the recording ends.
	isBareJump := !last.hasEntries() && slices.Equal(last.move.lines, []string{"back " + last.point.ID()})
	if m.isRecording() && isBareJump {
		m.visits = m.visits[:len(m.visits)-1]
		visitsOfPoint := m.visitsAt[last.point]
		m.visitsAt[last.point] = visitsOfPoint[:len(visitsOfPoint)-1]
	}
	return endMarker
}

// chooseEnd returns the point at which the saved file should end, and appends any steps to it that a recording lacks.
// Replays show the branch through that point. If the user has trimmed replays to a range of steps, the branch must
// thus pass through changes.TrimAnchor, a point in that range.
func (m *merger) chooseEnd(oldEnd *timeline.Point, newHead script.Head, changes recfile.Changes) *timeline.Point {
	preferred := oldEnd
	hasTrim := changes.TrimAnchor != nil
	if m.shouldEndWithSession(newHead, hasTrim) {
		sessionEnd := m.findOrAppendPoint(changes.End) // nil if there is none, or a hand-written file lacks it
		preferred = cmp.Or(sessionEnd, oldEnd)
	}
	if m.fileBranches.IsHidden(preferred) { // the step was undone or removed
		preferred = m.fileBranches.VisibleEnd(preferred)
	}

	anchor := m.findOrAppendPoint(changes.TrimAnchor)
	isTrimOnOtherBranch := anchor != nil && !anchor.On(preferred.Line())
	if isTrimOnOtherBranch {
		return anchor.Branch.Tip()
	}
	return preferred
}

// shouldEndWithSession reports whether the saved file should end on the branch that the user sees. hasTrim is true if
// replays are limited to the steps from newHead.Begin to newHead.End.
func (m *merger) shouldEndWithSession(newHead script.Head, hasTrim bool) bool {
	if m.isRecording() {
		return true
	}

	// A hand-written file normally ends where its author ended it. But a user who asks to replay "from step 5 on"
	// means the rest of the branch on the screen.
	hasNewFirstStep := hasTrim && newHead.Begin != m.head.Begin
	hasNoLastStep := newHead.End == 0
	return hasNewFirstStep && hasNoLastStep
}

// appendJumpTo appends a jump such as "back b7" to p, unless the file ends at p already.
func (m *merger) appendJumpTo(p *timeline.Point) {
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
	// A Recorder generates the step's line. It prints only steps that are taken after its creation, so create it
	// first.
	if m.recorder == nil {
		m.recorder, _ = script.NewRecorder(&m.output, m.head, from) // a buffer does not fail
	}

	// Take the step in the file's timeline.
	m.timeline.Jump(from)
	to, err := m.timeline.TakeTimed(step.Choice, step.Timing)
	if err != nil {
		return nil
	}

	// Add the step to the file's text.
	m.appendJumpTo(from)
	inputs := m.steps[step].Inputs
	m.appendInputs(inputs)
	m.addVisit(to, &block{Entry: script.Entry{Kind: script.Choose}, lines: m.formatStep(to, m.steps[step].Author, inputs)})
	return to
}

// appendInputs adds the lines that make exactly the given inputs pending at the end of the file.
func (m *merger) appendInputs(inputs []script.Entry) {
	last := m.last()
	var pending []script.Entry
	isUpgraded := false
	for _, b := range last.blocks {
		if recfile.IsInput(b.Entry) {
			pending = recfile.AddInput(pending, b.Entry)
			isUpgraded = isUpgraded || len(b.lines) == 0 || strings.HasPrefix(strings.TrimSpace(b.lines[0]), "#")
		}
	}

	// New lines cannot refer to the comment of an earlier release, so they first say the same.
	lines := recfile.Transition(pending, inputs)
	if isUpgraded {
		lines = append(pending, lines...)
	}
	for _, e := range lines {
		last.blocks = append(last.blocks, newBlock(e))
	}
}

// mergePendingInputs saves what the user has done since the last step, such as delaying a message. That alters the run
// as a step does, so a hand-written file needs a copy.
func (m *merger) mergePendingInputs(changes recfile.Changes) {
	switch {
	case m.isHandWritten():
		m.NeedsCopy = m.NeedsCopy || slices.ContainsFunc(changes.Pending, isNewInput)
	case m.findOrAppendPoint(changes.End) == m.last().point:
		m.appendInputs(changes.Pending)
	}
}

// isNewInput reports whether the user has made an input in this session.
func isNewInput(e script.Entry) bool { return !isFromScript(&e) }

// formatStep returns the lines that a recording has for the step to a point, after the lines of its inputs.
func (m *merger) formatStep(to *timeline.Point, author script.Author, inputs []script.Entry) []string {
	// Errors are ignored, because writing to a buffer does not fail.
	_ = m.recorder.Move(to.Parent)
	for _, e := range recfile.OfKind(inputs, script.Delay) {
		_ = m.recorder.Add(e)
	}
	m.output.Reset() // discard the lines that lead up to the step
	_ = m.recorder.MoveAs(to, author)
	return strings.Split(strings.TrimSpace(m.output.String()), "\n")
}

// apply makes one change of the session in the file. cameFrom is where the session was before its latest move.
func (m *merger) apply(c recfile.Change, cameFrom *timeline.Point) error {
	visitsBefore := len(m.visits)
	at := m.findOrAppendPoint(c.At)
	if at == nil {
		if m.isRecording() { // a missing step could not be appended
			return errEditsDoNotFit
		}
		m.noteMissingStep(c) // a hand-written file never gets new steps
		return nil
	}
	if !c.IsStepOrJump() {
		return m.applyEntry(c, at, cameFrom)
	}

	// The user may repeat a step, and a queued request does not alter the steps that follow it.
	isOldStep := len(m.visits) == visitsBefore
	isTakenBack := m.isUnplayed[at] && m.sessionBranches.IsHidden(c.At) // see hideSteps
	if isOldStep && m.isRecording() && c.IsNewInput && !isTakenBack {
		m.keepWhatIfOfFile(c.At)
		m.appendStep(at.Parent, c.At)
	}
	return nil
}

// keepWhatIfOfFile drops the what-if and the delays with which the user has repeated a step of the file, so that the
// step keeps those that it has there. The session may not have played that ending yet, and its what-if would then
// replace the file's with the steps of another ending.
func (m *merger) keepWhatIfOfFile(p *timeline.Point) {
	step := m.steps[p]
	step.Inputs = recfile.OfKind(step.Inputs, script.Queue)
	m.steps[p] = step
}

// applyEntry writes the note, comment or other entry of a session's change to the file, at filePoint.
// previousInSession is where the session was before its latest step or jump. For an undo, that point identifies the
// undone branch.
func (m *merger) applyEntry(c recfile.Change, filePoint, previousInSession *timeline.Point) error {
	switch {
	case !m.needsEntry(filePoint, c.Entry):
		// There is nothing to write.
	case c.IsEdit:
		return m.applyEdit(filePoint, c)
	case recfile.HidesBranch(*c.Entry):
		m.hideSteps(m.findOrAppendPoint(previousInSession), filePoint, *c.Entry)
	case isFromScript(c.Entry), c.Entry.Kind == script.Keep: // these must be replayed in order
		m.appendEntry(filePoint, c.Entry)
	default:
		// A file can visit a point several times. A user's note joins the text of the visit that they were on.
		visits := listEditableVisits(m.visitsAt[filePoint])
		visits[min(c.Visit, len(visits)-1)].addEntry(c.Entry)
	}
	return nil
}

// isFromScript reports whether e was played from a script. An entry that the session creates has no line number.
func isFromScript(e *script.Entry) bool { return e.Line > 0 }

// needsEntry reports whether an entry from the session's changes should be added to the file at a point.
func (m *merger) needsEntry(at *timeline.Point, e *script.Entry) bool {
	// mergeMarks writes the marks. An "unlock" entry allows a fault from some step on. script.Recorder leaves such
	// entries out of files, and so does a merge.
	if e.Kind == script.Mark || e.Kind == script.Unlock {
		return false
	}

	// Only a recording keeps the user's answers and undos.
	if m.isHandWritten() && (e.Kind == script.Answered || recfile.IsBranchStatus(*e)) {
		return false
	}
	if recfile.HidesBranch(*e) {
		return !isFromScript(e)
	}

	// The session also lists the entries that it has played from the script, which the file may have. An entry that
	// the user has typed is always new, even if it repeats an old text.
	isAlreadyInFile := isFromScript(e) && m.hasEntry(at, e)
	return !isAlreadyInFile
}

// noteMissingStep handles a change at a step that a hand-written file lacks, by requesting that the run be saved to a
// second file. If the change is an edit, such as a note or a mark, it also sets omitsEdits, so that a draft keeps the
// whole recording instead. It ignores steps that the user has undone or removed.
func (m *merger) noteMissingStep(c recfile.Change) {
	if m.sessionBranches.IsHidden(c.At) {
		return
	}

	m.NeedsCopy = true

	// A comment or an undo is no edit.
	isEdit := !c.IsStepOrJump() && c.Entry.Kind != script.Comment && !recfile.IsBranchStatus(*c.Entry)
	if isEdit {
		m.omitsEdits = true
	}
}

// applyEdit replaces the note or chapter title at a point. A script can visit a point several times, with a
// different text each time, so the edit goes to a visit that has the old text. It fails if there is none.
func (m *merger) applyEdit(at *timeline.Point, c recfile.Change) error {
	kind := c.Entry.Kind

	var withOldText []*visit
	visits := listEditableVisits(m.visitsAt[at])
	for _, v := range visits {
		if slices.Equal(v.paragraphs(kind), c.Before) {
			withOldText = append(withOldText, v)
		}
	}
	if len(withOldText) == 0 {
		return errEditsDoNotFit
	}

	target := withOldText[len(withOldText)-1]
	if c.Visit < len(visits) && slices.Contains(withOldText, visits[c.Visit]) {
		target = visits[c.Visit]
	}
	target.edited[kind] = splitText(recfile.EditedText(c.Entry))
	return nil
}

// appendEntry adds an entry for the point p to the end of the file, after a jump to p if necessary.
func (m *merger) appendEntry(p *timeline.Point, e *script.Entry) {
	m.appendJumpTo(p)
	m.last().addEntry(e)
}

// mergeMarks updates the file's "mark NAME" lines, so that each marked point has the name that it now has in the
// session. If the user has marked a point as "x" and then as "y", the file gets only "mark y".
func (m *merger) mergeMarks(changes []recfile.Change) {
	marks := collectMarks(changes)
	for _, mark := range marks.changes {
		inSession := mark.At
		inFile := m.findOrAppendPoint(inSession) // nil if a hand-written file lacks the step
		if inFile == nil || inFile.Name == inSession.Name {
			continue
		}

		// Playing one of the file's own "mark" lines is listed as a change too. Such a line stays as it is, unless the
		// user has typed its name somewhere.
		isUntouchedLine := !marks.isTypedByUser[mark.Entry.Text] && m.hasEntry(inFile, mark.Entry)
		if isUntouchedLine {
			continue
		}

		namesToReplace := marks.namesAt[inSession]
		m.renamePoint(inFile, inSession.Name, namesToReplace)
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
		if c.IsStepOrJump() || c.Entry.Kind != script.Mark {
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

// renamePoint gives p a new name, or none if name is "", by editing the file's "mark" lines. The last mark at a point
// determines its name. That line is rewritten if it has one of oldNames and nothing refers to it. Otherwise a new mark
// is inserted after it.
func (m *merger) renamePoint(p *timeline.Point, name string, oldNames []string) {
	if p.Name == "" { // later lines have given its names, if any, to other points
		oldNames = nil
	}
	p.Name = name

	isReferenced := func(mark string) bool {
		jumpsToMark := func(v *visit) bool { return v.move.Kind == script.Back && v.move.Text == mark }
		return slices.ContainsFunc(m.visits, jumpsToMark) || strings.Contains(m.head.Figure, mark)
	}

	// With an empty name, rewrite deletes the line and insert does nothing.
	for _, v := range slices.Backward(m.visitsAt[p]) {
		for i, b := range slices.Backward(v.blocks) {
			if b.Kind != script.Mark {
				continue
			}

			if slices.Contains(oldNames, b.Text) && !isReferenced(b.Text) {
				b.rewrite(name)
			} else {
				v.insert(i+1, script.Mark, name)
			}
			if name != "" {
				return // only removing a name requires looking at the earlier marks too
			}
		}
	}

	firstVisit := m.visitsAt[p][0]
	firstVisit.insert(0, script.Mark, name) // directly after the step to p
}

// hasEntry reports whether the file has an entry of the session's script at a point.
func (m *merger) hasEntry(p *timeline.Point, e *script.Entry) bool {
	// The file stores each paragraph of a note as a block of its own, so a match of e's first paragraph is enough.
	isEntry := func(b *block) bool { return b.Kind == e.Kind && strings.HasPrefix(e.Text+"\n", b.Text+"\n") }
	return slices.ContainsFunc(m.visitsAt[p], func(v *visit) bool { return slices.ContainsFunc(v.blocks, isEntry) })
}
