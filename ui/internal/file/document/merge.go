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
	if changes.Trim != nil && m.reach(changes.Trim) == nil {
		m.lacksEdits = true
		changes.Head.Begin, changes.Head.End = included.Head.Begin, included.Head.End
	}
	f.editHeader(formatKeys(&included.Head), formatKeys(&changes.Head))

	m.moveTo(m.chooseEnd(oldEnd, changes))
	f.last().blocks = append(f.last().blocks, endMarker...)

	// The file may number its branches differently from the session.
	if own := m.reach(changes.End); own != nil && own.ID() != changes.End.ID() {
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

// chooseEnd returns the point at which the file ends, whose line is the one that a trim applies to.
func (m *merger) chooseEnd(end *timeline.Point, changes recfile.Changes) *timeline.Point {
	// A hand-written file ends where its author says, unless a new trim runs to the end of the user's line.
	hasNewOpenTrim := changes.Trim != nil && changes.Head.End == 0 && changes.Head.Begin != m.head.Begin
	if m.isRecording() || hasNewOpenTrim {
		end = cmp.Or(m.reach(changes.End), end)
	}
	if m.stored.IsHidden(end) {
		end = m.stored.KeptEnd(end)
	}

	if trim := m.reach(changes.Trim); trim != nil && !trim.On(end.Line()) {
		return trim.Branch.Tip()
	}
	return end
}

func (m *merger) moveTo(p *timeline.Point) {
	if m.last().point != p {
		m.addVisit(p, newBlock(script.Entry{Kind: script.Back, Text: p.ID()}))
	}
}

// reach returns the file's point for one of the session. A recording gets the steps that it lacks; for a
// hand-written file the result is then nil.
func (m *merger) reach(p *timeline.Point) *timeline.Point {
	if own, isKnown := m.points[p]; isKnown || p == nil {
		return own
	}
	if p.Parent == nil {
		return m.timeline.Start()
	}
	if parent := m.reach(p.Parent); parent != nil {
		m.points[p] = recfile.ChildLike(parent, p)
		if m.points[p] == nil && m.isRecording() {
			m.points[p] = m.appendStep(parent, p)
		}
	}
	return m.points[p]
}

// appendStep adds the step to a session's point at the end of the file. It returns nil if that fails.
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

// apply repeats a change other than a mark, and reports whether it could.
func (m *merger) apply(c recfile.Change) bool {
	at := m.reach(c.At)
	e := c.Entry
	isHandWritten := !m.isRecording()

	// A hand-written file takes no new steps. They need a copy, unless the user has taken them back.
	if at == nil {
		if !m.branches.IsHidden(c.At) {
			m.NeedsCopy = true
			m.lacksEdits = m.lacksEdits || (e != nil && e.Kind != script.Comment)
		}
		return isHandWritten
	}
	if e == nil || e.Kind == script.Unlock || e.Kind == script.Mark {
		return true
	}

	isFromScript := e.Line > 0
	switch {
	case isHandWritten && recfile.IsPending(*e) && !isFromScript:
		m.NeedsCopy = true
	case isHandWritten && (e.Kind == script.Answered || recfile.IsStatus(*e) || recfile.IsAboutStep(*e)):
		// Only a recording keeps track of the session.
	case isFromScript && m.hasEntry(at, e):
		// Playing an entry of the file must not add it again.
	case c.IsEdit:
		return m.applyEdit(at, c)
	default:
		m.insertEntry(at, e)
	}
	return true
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

// insertEntry adds an entry at a point: at the end of the file if its place among the moves matters, and
// else where the file shows that point.
func (m *merger) insertEntry(at *timeline.Point, e *script.Entry) {
	isStatus := recfile.IsStatus(*e)
	dependsOnOrder := isStatus || e.Line > 0 || recfile.IsOfInputs(*e)
	if !dependsOnOrder {
		shownVisit(m.at[at]).addEntry(e)
		return
	}

	// A status that hides steps applies to the branch just left, so the file has to come from there too.
	if isStatus {
		if left := m.reach(m.left); left != nil && e.Text != recfile.Kept.Entry().Text {
			m.moveTo(left)
		}
	}
	m.moveTo(at)
	m.last().addEntry(e)
}

// keepRepeatedSteps marks the hidden steps that the session has taken again as kept. The file has their
// lines already, so nothing else would say that.
func (m *merger) keepRepeatedSteps(changes []recfile.Change) {
	first := slices.IndexFunc(changes, func(c recfile.Change) bool { return c.Entry != nil && recfile.IsStatus(*c.Entry) })
	if first < 0 || !m.isRecording() {
		return
	}

	// This is what a reader of the file would take for hidden.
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
		if own := m.reach(c.At); stored.IsHidden(own) && !m.branches.IsHidden(c.At) {
			m.moveTo(own)
			m.last().addEntry(&kept)
			stored.Add(&kept, own)
		}
	}
}

// mergeMarks gives its name in the session to each point that has, or has had, a name that the user typed
// or that the file lacks.
func (m *merger) mergeMarks(changes []recfile.Change) {
	marks := slices.DeleteFunc(slices.Clone(changes), func(c recfile.Change) bool { return c.Entry == nil || c.Entry.Kind != script.Mark })
	seen, isTyped := map[*timeline.Point][]string{}, map[string]bool{}
	for _, c := range marks {
		seen[c.At] = append(seen[c.At], c.Entry.Text)
		isTyped[c.Entry.Text] = isTyped[c.Entry.Text] || c.Entry.Line == 0
	}
	for _, c := range marks {
		if at := m.reach(c.At); at != nil && at.Name != c.At.Name && (isTyped[c.Entry.Text] || !m.hasEntry(at, c.Entry)) {
			m.renamePoint(at, c.At.Name, seen[c.At])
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
