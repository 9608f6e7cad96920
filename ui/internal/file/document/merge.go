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
	points   map[*timeline.Point]*timeline.Point // from the session's to the file's
	recorder *script.Recorder                    // formats new steps; nil until the first
	recorded bytes.Buffer

	stored        recfile.Branches // of the file; empty if the session has hidden nothing
	branches      recfile.Branches // of the session
	reached, left *timeline.Point  // the ends of the session's latest move
}

// merge applies to f the changes that it does not include yet.
func merge(f *file, included, changes recfile.Changes) (*Update, error) {
	m := &merger{file: f, points: map[*timeline.Point]*timeline.Point{}}
	oldEnd := f.last().point
	endMarker := m.cutEnding()

	if !m.applyAll(changes.List, len(included.List)) {
		return nil, errLayout
	}
	m.keepRepeatedSteps(changes.List)

	for _, v := range f.visits {
		v.writeText(script.Chapter)
		v.writeText(script.Narrate)
	}
	m.mergeMarks(changes.List)

	// A trim on steps that the file cannot take is saved only in a copy of the file.
	if changes.Trim != nil && m.toFilePoint(changes.Trim) == nil {
		m.lacksEdits = true
		changes.Head.Begin, changes.Head.End = included.Head.Begin, included.Head.End
	}
	f.editHeader(formatKeys(&included.Head), formatKeys(&changes.Head))

	m.moveTo(m.chooseEnd(oldEnd, changes))
	f.last().blocks = append(f.last().blocks, endMarker...)

	// The file may number its branches differently from the session.
	if own := m.toFilePoint(changes.End); own != nil && own.ID() != changes.End.ID() {
		m.Renamed = own.Branch.Name
	}
	return &m.Update, nil
}

// applyAll applies a session's changes, of which the file already includes the first few. It reports whether
// it could.
func (m *merger) applyAll(changes []recfile.Change, included int) bool {
	// apply needs to know whether a step is undone later.
	for _, c := range changes {
		m.branches.Apply(c)
	}

	for i, c := range changes {
		if isMove := c.Entry == nil; isMove { // an undo refers to where the session has come from
			m.left = m.reached
			m.reached = c.At
		}
		if i >= included && !m.apply(c) {
			return false
		}
	}
	return true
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

// chooseEnd returns the point at which the saved file ends, given the one at which it has ended so far. The choice
// matters because the header's trim, a range of steps to replay, refers to the branch on which the file ends.
func (m *merger) chooseEnd(end *timeline.Point, changes recfile.Changes) *timeline.Point {
	// A recording ends where the session does. A hand-written file does so only if the user has just set a trim
	// with a beginning but no end.
	hasNewOpenTrim := changes.Trim != nil && changes.Head.End == 0 && changes.Head.Begin != m.head.Begin
	if m.isRecording() || hasNewOpenTrim {
		end = cmp.Or(m.toFilePoint(changes.End), end)
	}

	// It must not end on a step that was undone or removed.
	if m.stored.IsHidden(end) {
		end = m.stored.KeptEnd(end)
	}

	// It must pass through the point at which the trim was set.
	trim := m.toFilePoint(changes.Trim)
	if trim != nil && !trim.On(end.Line()) {
		return trim.Branch.Tip()
	}
	return end
}

func (m *merger) moveTo(p *timeline.Point) {
	if m.last().point != p {
		m.addVisit(p, newBlock(script.Entry{Kind: script.Back, Text: p.ID()}))
	}
}

// toFilePoint maps a point of the session's timeline to the same point in the file's, and nil to nil. If the file
// lacks steps on the way to p, they are appended to a recording, whereas a hand-written file yields nil.
func (m *merger) toFilePoint(p *timeline.Point) *timeline.Point {
	if own, isKnown := m.points[p]; isKnown || p == nil {
		return own
	}
	if p.Parent == nil {
		return m.timeline.Start()
	}
	if parent := m.toFilePoint(p.Parent); parent != nil {
		m.points[p] = recfile.ChildLike(parent, p)
		if m.points[p] == nil && m.isRecording() {
			m.points[p] = m.appendStep(parent, p)
		}
	}
	return m.points[p]
}

// appendStep repeats a step of the session at the file's point from, and adds its line to the end of the file. It
// returns the file's new point, or nil if the step cannot be taken there.
func (m *merger) appendStep(from, step *timeline.Point) *timeline.Point {
	if m.recorder == nil {
		m.recorder, _ = script.NewRecorder(&m.recorded, m.head, from) // a buffer does not fail
	}

	m.timeline.Jump(from)
	to, err := m.timeline.TakeTimed(step.Choice, step.Timing)
	if err != nil {
		return nil
	}

	// The recorder only formats the step's line. What it writes to get to the step's parent is discarded.
	_ = m.recorder.Move(from)
	m.recorded.Reset()
	_ = m.recorder.Move(to)
	lines := strings.Split(strings.TrimSpace(m.recorded.String()), "\n")

	m.moveTo(from)
	m.addVisit(to, &block{Entry: script.Entry{Kind: script.Choose}, lines: lines})
	return to
}

// apply makes one change of the session in the file, and reports false if it fails. A change that a hand-written
// file does not take is no failure: it sets NeedsCopy, so that the run is saved to a second file.
func (m *merger) apply(c recfile.Change) bool {
	isHandWritten := !m.isRecording()

	at := m.toFilePoint(c.At)
	if at == nil { // the change is at a new step, which only a recording would take
		m.noteMissingStep(c)
		return isHandWritten
	}

	// A move needs nothing but its point. Marks are merged separately, and "unlock" lines are not added.
	e := c.Entry
	if isMove := e == nil; isMove || e.Kind == script.Unlock || e.Kind == script.Mark {
		return true
	}

	isFromScript := e.Line > 0
	isUsersDelay := recfile.IsPending(*e) && !isFromScript
	switch {
	case isHandWritten && isUsersDelay:
		m.NeedsCopy = true
	case isHandWritten && (e.Kind == script.Answered || recfile.IsStatus(*e) || recfile.IsAboutStep(*e)):
		// Only a recording keeps the user's answers, undos, and who took which step.
	case isFromScript && m.hasEntry(at, e):
		// Playing an entry of the file must not add it again.
	case c.IsEdit:
		return m.applyEdit(at, c)
	default:
		m.insertEntry(at, e)
	}
	return true
}

// noteMissingStep records that a change is at a step which the file lacks, so that only a copy of the run can save
// it. A step that the user has undone or removed is not worth that.
func (m *merger) noteMissingStep(c recfile.Change) {
	if m.branches.IsHidden(c.At) {
		return
	}

	m.NeedsCopy = true
	if isEdit := c.Entry != nil && c.Entry.Kind != script.Comment; isEdit {
		m.lacksEdits = true
	}
}

// applyEdit replaces paragraphs at a point. It reports false if the file lacks the text that the user has edited.
func (m *merger) applyEdit(at *timeline.Point, c recfile.Change) bool {
	kind := c.Entry.Kind
	hasOtherText := func(v *visit) bool { return !slices.Equal(v.paragraphs(kind), c.Before) }
	matching := slices.DeleteFunc(slices.Clone(m.at[at]), hasOtherText)
	if len(matching) == 0 {
		return false
	}

	shownVisit(matching).edited[kind] = splitText(c.Entry.Text)
	return true
}

// insertEntry adds an entry for a point to the file. A note of the user goes where the file shows that point. An
// entry whose meaning depends on what came before it goes to the end of the file, after a jump to the point.
func (m *merger) insertEntry(at *timeline.Point, e *script.Entry) {
	isBranchStatus := recfile.IsStatus(*e) // undone, removed or kept
	isFromScript := e.Line > 0
	dependsOnOrder := isBranchStatus || isFromScript || recfile.IsOfInputs(*e)
	if !dependsOnOrder {
		shownVisit(m.at[at]).addEntry(e)
		return
	}

	// "Undone" and "removed" apply to the branch that the session has just come from, so the file visits it first.
	if isBranchStatus {
		cameFrom := m.toFilePoint(m.left)
		hidesBranch := e.Text != recfile.Kept.Entry().Text
		if cameFrom != nil && hidesBranch {
			m.moveTo(cameFrom)
		}
	}

	m.moveTo(at)
	m.last().addEntry(e)
}

// keepRepeatedSteps adds a "kept" comment for steps that the user has undone and then taken again. The file has
// their lines already and gets no new ones, so without the comment they would stay hidden when it is opened.
func (m *merger) keepRepeatedSteps(changes []recfile.Change) {
	first := slices.IndexFunc(changes, func(c recfile.Change) bool { return c.Entry != nil && recfile.IsStatus(*c.Entry) })
	if first < 0 || !m.isRecording() {
		return
	}

	// Find out which steps the file hides as it is now.
	stored := &m.stored
	for _, v := range m.visits {
		stored.Add(&v.move.Entry, v.point)
		for _, b := range v.blocks {
			stored.Add(&b.Entry, v.point)
		}
	}

	// Keeping a step keeps those before it, so starting with the latest needs the fewest marks.
	kept := recfile.Kept.Entry()
	for _, c := range slices.Backward(changes[first:]) {
		inFile := m.toFilePoint(c.At)
		if isWronglyHidden := stored.IsHidden(inFile) && !m.branches.IsHidden(c.At); isWronglyHidden {
			m.moveTo(inFile)
			m.last().addEntry(&kept)
			stored.Add(&kept, inFile)
		}
	}
}

// mergeMarks updates the file's "mark" lines, which name points, to the names that those points have in the
// session. A mark that was only played from the file changes nothing.
func (m *merger) mergeMarks(changes []recfile.Change) {
	marks := slices.DeleteFunc(slices.Clone(changes), func(c recfile.Change) bool { return c.Entry == nil || c.Entry.Kind != script.Mark })

	namesAt := map[*timeline.Point][]string{} // every name that a point has had in the session
	isTyped := map[string]bool{}
	for _, c := range marks {
		name := c.Entry.Text
		namesAt[c.At] = append(namesAt[c.At], name)
		if c.Entry.Line == 0 { // it is from no line of the script
			isTyped[name] = true
		}
	}

	for _, c := range marks {
		inFile := m.toFilePoint(c.At)
		if inFile == nil || inFile.Name == c.At.Name {
			continue
		}

		isOnlyPlayed := !isTyped[c.Entry.Text] && m.hasEntry(inFile, c.Entry)
		if !isOnlyPlayed {
			m.renamePoint(inFile, c.At.Name, namesAt[c.At])
		}
	}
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
