package rundoc

import (
	"slices"

	"synod/engine/script"
	"synod/ui/internal/storage/recfile"
)

// Feed is the public text of a lecture in progress. It has the steps that lead to what the audience has been shown, and the
// text that they have seen. It has nothing that is cut, and nothing that is still to come.
type Feed struct {
	// Mask returns the form of an entry that the audience may have.
	Mask func(*script.Entry) *script.Entry
	// Shows reports whether the audience sees an entry of the current stop, and whether the later ones must wait.
	Shows func(*script.Entry) (isShown, holdsBack bool)

	stream
	doc       *Doc                   // as of the last update
	current   Stop                   // likewise
	told      map[*script.Entry]bool // the entries that the audience may have
	order     []int                  // the IDs of the visits that have been written
	moveOf    map[int]int
	written   map[*script.Entry]bool
	questions []*script.Entry
}

// Questions returns the questions that the feed has, in its order.
func (f *Feed) Questions() []*script.Entry { return f.questions }

// Position returns the names in the feed of the current stop and of the end of an editor's line, and the number of moves up
// to each visit of that stop. The feed's own tour may join other visits, since it has the order of the lecture.
func (f *Feed) Position(e *Editor) (at, end string, moves []int) {
	last := f.current.At.Step
	for last+1 < len(e.line) && f.Has(e.line[last+1].At) {
		last++
	}
	for _, v := range f.current.Visits() {
		moves = append(moves, f.moveOf[v.ID])
	}
	return f.NameOf(f.current.At), f.NameOf(e.line[last].At), moves
}

// Update brings the feed up to a stop on an editor's line, and returns the new lines. If isWhole, they replace all earlier
// ones, because something was edited or undone, or an earlier visit has more text.
func (f *Feed) Update(e *Editor, current Stop) (lines string, isWhole bool) {
	if f.told == nil {
		f.told = map[*script.Entry]bool{}
	}

	d, isWhole := e.doc, f.doc == nil || f.doc.revision != e.doc.revision
	isFirst := f.doc == nil
	f.doc, f.current = d, current

	var visits []*Visit
	for _, stop := range f.listNewStops(e) {
		if stop.At == current.At || stop.At.Step >= d.Trim().Begin {
			f.tell(stop)
		}
		visits = append(visits, stop.Visits()...)
	}
	if isFirst && current.At == e.cursor.At { // a scene that is entered again has steps that the class has seen
		for _, stop := range e.line[current.At.Step+1 : e.shown] {
			visits = append(visits, stop.Visits()...)
		}
	}

	isWhole = isWhole || slices.ContainsFunc(visits, f.isIncomplete)
	if isWhole {
		lines = f.restart()
	}
	for _, v := range visits {
		f.addVisit(v)
	}
	return lines + f.flush(), isWhole
}

// listNewStops returns the current stop, after those on the way there that the feed lacks.
func (f *Feed) listNewStops(e *Editor) []Stop {
	first := f.current.At.Step
	for first > 0 && (!f.hasVisit(e.line[first-1].Visit) || e.doc.IsCut(e.line[first-1].At)) {
		first--
	}
	return append(slices.Clone(e.line[first:f.current.At.Step]), f.current)
}

// tell notes that the audience has seen the entries of a stop, up to one that holds the rest back.
func (f *Feed) tell(stop Stop) {
	for _, v := range stop.Visits() {
		for _, ev := range v.After {
			isShown, holdsBack := f.Shows(ev.Entry)
			f.told[ev.Entry] = f.told[ev.Entry] || isShown
			if holdsBack {
				return
			}
		}
	}
}

func (f *Feed) hasVisit(v *Visit) bool {
	_, ok := f.moveOf[v.ID]
	return ok
}

// isIncomplete reports whether a visit has entries to send, although later moves have been written.
func (f *Feed) isIncomplete(v *Visit) bool {
	return f.hasVisit(v) && f.moveOf[v.ID] < f.moves && slices.ContainsFunc(v.After, f.isDue)
}

// isDue reports whether the audience may have an entry, and lacks it. Later entries need the marks and the staging.
func (f *Feed) isDue(ev script.Event) bool {
	e := ev.Entry
	isShared := f.doc.belongsInRecording(ev) && isPublic(e) && e.Kind != script.Answered
	return isShared && !f.written[e] && (f.told[e] || recfile.AffectsRun(*e))
}

// restart writes the visits so far again, without the cut ones, and returns the header.
func (f *Feed) restart() (header string) {
	d, order := f.doc, f.order
	f.stream = stream{d.newRecorder(), script.Blank}
	f.order, f.moveOf, f.written, f.questions = nil, map[int]int{}, map[*script.Entry]bool{}, nil
	for _, id := range order {
		v := d.visits[id]
		isIdleJump := id > 0 && !v.IsStep && !slices.ContainsFunc(v.After, f.isDue) // it may belong to another stop by now
		if !d.IsCut(v.At) && !isIdleJump {
			f.addVisit(v)
		}
	}

	head := d.recordingHead(script.Head{})
	head.Comments, head.Config.Heard = nil, nil
	return (&script.Script{Head: head}).HandedOut().Print()
}

// addVisit writes what the feed lacks of a visit.
func (f *Feed) addVisit(v *Visit) {
	if !f.hasVisit(v) {
		f.addMove(v)
	}

	for _, ev := range v.After {
		if !f.isDue(ev) {
			continue
		}

		f.add(withoutComments(f.Mask(ev.Entry)))
		f.written[ev.Entry] = true
		if ev.Entry.Kind == script.Ask {
			f.questions = append(f.questions, ev.Entry)
		}
	}
}

func (f *Feed) addMove(v *Visit) {
	if !v.isFirst() && !f.Has(v.At) { // a line may have a jump in place of its step
		f.addVisit(f.doc.visits[v.point])
	}

	if v.IsStep {
		step := *v
		step.Inputs = recfile.WithoutKind(v.Inputs, script.WhatIf)
		f.writeStep(&step)
	} else if len(f.order) > 0 || v.ID > 0 {
		f.writeJump(v.At) // even to where the feed is, or two visits would share their text
	}
	f.order, f.moveOf[v.ID] = append(f.order, v.ID), f.moves
}
