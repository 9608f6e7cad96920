package rundoc

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
)

// Copy is a run as a recording, with its cut steps and its private text.
type Copy struct {
	Script        *script.Script
	*script.Names // those that the points of the run have there
}

// recordingHead returns a header for a recording of the run. made has the keys that say where that comes from.
func (d *Doc) recordingHead(made script.Head) script.Head {
	h := script.RecordingHead(*d.head, d.Start().State())
	h.Made, h.From = made.Made, made.From
	h.Guided, h.Figure, h.Begin, h.End = false, "", 0, 0
	return h
}

func (d *Doc) newRecorder() *writer {
	w := newWriter(d.Start())
	w.records = d.diverges || !d.IsRecording() || d.source.FromLink || d.head.Encoding != d.recordingHead(script.Head{}).Encoding
	return w
}

// Copy returns the visits that includes accepts as a recording that ends at a position.
func (d *Doc) Copy(made script.Head, includes func(*Visit) bool, at Position) Copy {
	w := d.newRecorder()
	for _, v := range d.visits {
		if includes(v) && !d.isIdleJump(v) {
			w.writeVisit(d, v)
		}
	}

	trim := d.Trim().Within(w.Has)
	w.endAt(d.onTrimmedLine(trim, at))

	s := &script.Script{File: d.source.File, Head: withTrim(d.recordingHead(made), trim), Entries: append(w.entries, script.End())}
	s.Head.Config.Heard = w.unsaid
	s.Head.PromiseEnd()
	return Copy{s, w.Names}
}

// isIdleJump reports whether a visit is a jump that says nothing. A writer makes those that it needs.
func (d *Doc) isIdleJump(v *Visit) bool {
	return !v.IsStep && v.hides() == 0 && !slices.ContainsFunc(v.After, d.belongsInRecording)
}

// onTrimmedLine returns a position at which a file with a trim can end. The numbers in its header refer to that line.
func (d *Doc) onTrimmedLine(trim Trim, at Position) Position {
	if trim.Through == nil || trim.Through.LeadsTo(at.At) {
		return at
	}
	return Position{At: d.LineThrough(trim.Through)}
}

// Addition is what a file lacks of a run that was opened from it.
type Addition struct {
	Lines   string // to append, after the file's first Visits visits
	Visits  int    // the others are jumps that only say where it was saved
	Total   int    // the visits with those that the lines add
	Head    script.Head
	Omitted bool // a hand-written file cannot take some of the user's steps
	// OmitsEdits is set if a note, a mark or the trim is on those steps.
	OmitsEdits bool
}

// Addition returns the lines that make the run's file end at a position, with the user's own steps. A hand-written file gets
// no steps, and ends where its author has ended it, unless its trim is on another line.
func (d *Doc) Addition(at Position) Addition {
	own := slices.IndexFunc(d.visits, func(v *Visit) bool { return v.IsOwn })
	if own < 0 {
		own = len(d.visits)
	}

	add := Addition{Visits: own}
	isUnmoved := own == len(d.visits) && d.onTrimmedLine(d.Trim(), at).At == d.last().At
	for d.IsRecording() && !isUnmoved && add.Visits > 1 && d.isIdleJump(d.visits[add.Visits-1]) && d.visits[add.Visits-1].inputsAfter() == nil {
		add.Visits--
	}

	// The writer follows the file, to learn its names.
	s := stream{writer: newWriter(d.Start()), lastKind: script.Blank}
	for _, v := range d.visits[1:add.Visits] {
		s.arrive(v.At)
	}
	s.pending, s.unsaid = d.visits[add.Visits-1].inputsAfter(), nil

	trim := d.Trim()
	if d.IsRecording() {
		for _, v := range d.visits[own:] {
			if !d.isIdleJump(v) {
				s.writeVisit(d, v)
			}
		}
	} else {
		add.Omitted, add.OmitsEdits = d.findOmissions(s.Has, at)
		if !s.Has(trim.Through) && trim.Through != nil {
			trim, add.OmitsEdits = NewTrim(d.source.Head.Begin, d.source.Head.End, d.saved.At), true
		}
		at = Position{s.at, s.pending}
	}

	s.endAt(d.onTrimmedLine(trim, at))

	add.Lines, add.Total, add.Head = s.flush(), s.moves+1, withTrim(*d.head, trim)
	return add
}

// findOmissions reports whether the run has kept steps or pending inputs that its file lacks, and whether it has edits there.
func (d *Doc) findOmissions(isInFile func(*timeline.Point) bool, at Position) (hasSteps, hasEdits bool) {
	hasSteps = slices.ContainsFunc(at.Pending, func(e script.Entry) bool { return e.Line == 0 })
	for _, v := range d.visits {
		if v.IsOwn && !d.IsCut(v.At) {
			hasEdit := v.Has(script.Narrate, script.Chapter, script.Ask, script.Mark, script.Note, script.Expect)
			hasSteps = hasSteps || !isInFile(v.At) || hasEdit
			hasEdits = hasEdits || hasEdit
		}
	}
	return hasSteps, hasEdits
}
