package document

import (
	"slices"

	"synod/engine/script"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
)

// update gives the file of the run opened the changes that have led to edited.
func (f *file) update(opened, edited *rundoc.Doc, addition rundoc.Addition) {
	endMarker := f.cutEndMarker()
	if n := len(f.visits); addition.Visits > n { // reading has added a jump to an ending
		f.addVisit(newBlock(*opened.Visits()[n].Move.Entry))
	}
	f.visits = f.visits[:addition.Visits]
	for i, v := range f.visits {
		if old, changed := opened.Visits()[i], edited.Visits()[i]; old != changed {
			v.updateText(old, changed)
			v.updateOtherEntries(old, changed, edited.IsRecording())
		}
	}

	oldHead := opened.Head()
	f.editHeader(formatKeys(&oldHead), formatKeys(&addition.Head))

	if addition.Lines != "" {
		f.last().blocks = append(f.last().blocks, &block{lines: splitText(addition.Lines)})
	}
	f.last().blocks = append(f.last().blocks, endMarker...)
}

// cutEndMarker removes and returns the comment that closes a recording, so that more can be appended.
func (f *file) cutEndMarker() []*block {
	last := f.last()
	n := len(last.blocks) - 1
	if n < 0 || last.blocks[n].Kind != script.Comment || last.blocks[n].Text != script.End().Text {
		return nil
	}

	marker := last.blocks[n:]
	last.blocks = slices.Clip(last.blocks[:n])
	return marker
}

// listParagraphs returns a visit's note, its chapter titles or the lines of its question.
func listParagraphs(v *rundoc.Visit, kind script.EntryKind) (paragraphs []string) {
	for _, e := range v.Text() {
		if e.Kind == kind {
			paragraphs = append(paragraphs, splitText(recfile.EditedText(e))...)
		}
	}
	return paragraphs
}

// updateText rewrites the lines of the chapter title, the note and the question, as far as they have changed.
func (v *visit) updateText(old, changed *rundoc.Visit) {
	for _, kind := range []script.EntryKind{script.Chapter, script.Narrate, script.Ask} {
		switch want := listParagraphs(changed, kind); {
		case slices.Equal(want, listParagraphs(old, kind)):
		case kind == script.Ask:
			v.writeQuestion(want)
		default:
			v.writeText(kind, want)
		}
	}
}

// updateOtherEntries adds the entries that the user has typed, and removes the marks that have been replaced. A new mark takes
// the line of an old one. Only a recording keeps the user's answers.
func (v *visit) updateOtherEntries(old, changed *rundoc.Visit, isRecording bool) {
	var staleMarks []*block
	for _, b := range v.blocks {
		isKept := func(ev script.Event) bool { return ev.Entry.Kind == script.Mark && ev.Entry.Text == b.Text }
		if b.Kind == script.Mark && !slices.ContainsFunc(changed.After, isKept) {
			staleMarks = append(staleMarks, b)
		}
	}

	for _, ev := range changed.After {
		isOld := slices.ContainsFunc(old.After, func(other script.Event) bool { return other.Entry == ev.Entry })
		switch e := ev.Entry; {
		case isOld, recfile.IsText(*e), e.Kind == script.Unlock, e.Kind == script.Answered && !isRecording:
		case e.Kind != script.Mark:
			v.blocks = append(v.blocks, newBlock(*e))
		case slices.ContainsFunc(v.blocks, func(b *block) bool { return b.Kind == script.Mark && b.Text == e.Text }):
		case len(staleMarks) > 0:
			staleMarks[0].rewrite(e.Text)
			staleMarks = staleMarks[1:]
		default:
			v.insert(v.afterLastMark(), script.Mark, e.Text)
		}
	}

	for _, b := range staleMarks {
		b.rewrite("")
	}
}

// afterLastMark returns the index of the block after the visit's last mark, which names its point, or else 0.
func (v *visit) afterLastMark() int {
	for i, b := range slices.Backward(v.blocks) {
		if b.Kind == script.Mark {
			return i + 1
		}
	}
	return 0
}
