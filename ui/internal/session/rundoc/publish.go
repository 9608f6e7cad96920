package rundoc

import (
	"path/filepath"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/storage/recfile"
)

// ScriptOptions says how a tour is written as a script. The zero value is for an audience, and ends with the last stop.
type ScriptOptions struct {
	Private    bool                    // keep the speaker's notes, the comments and the file's path
	End        *timeline.Point         // selects the main line: a final jump leads as far along it as the tour goes
	ShortSteps bool                    // name a message only by its ends and its kind where that identifies it
	Omits      func(script.Entry) bool // the text to leave out; may be nil
}

// Script returns the tour as a script with one move for each stop, after the steps that lead to the first. Jumps are
// generated again, so point c7 may become b7.
//
// It is the one way in which a run becomes public. Unless the form is private, the result has nothing but what the tour
// shows: no cut step, no text beyond the trim, no speaker's note, no comment and no path.
func (t *Tour) Script(form ScriptOptions) *script.Script {
	d := t.Doc
	w := &tourWriter{writer: newWriter(d.Start()), tour: t, form: form}
	w.entries = make([]script.Entry, 0, len(t.Stops)) // entries are large, so growing the slice is costly
	w.placeOtherEntries()
	w.writeSetup()
	for i, stop := range t.Stops {
		w.writeStop(i, stop)
	}

	for end := form.End; end != nil; end = end.Parent {
		if t.Has(end) {
			w.jumpTo(end)
			break
		}
	}
	if w.at == d.saved.At {
		w.setInputs(w.at, d.saved.Pending)
	}

	s := *d.source
	s.Head, s.Entries = *d.head, w.entries
	if trim := d.shownTrim(); trim.Through != nil && !t.View.Untrimmed {
		s.Head.Begin, s.Head.End = trim.Begin, 0 // the entries stop at the end
		s.Head.Figure = ""                       // it may refer to steps that are gone
	} else {
		s.Head = withTrim(s.Head, d.Trim().Within(t.Has))
	}
	if len(s.Head.Config.Heard) > 0 {
		s.Head.Config.Heard = w.unsaid
	}

	if !form.Private {
		s.Head.Comments = nil
		if s.File != "" {
			s.File = filepath.Base(s.File)
		}
	} else if s.CutOff() && !d.source.CutOff() {
		s.Entries = append(s.Entries, script.End())
	}
	return &s
}

// tourWriter writes the stops of a tour.
type tourWriter struct {
	*writer
	tour   *Tour
	form   ScriptOptions
	others map[int][]*script.Entry // by the index of a stop, the entries of visits that are no stops
}

// placeOtherEntries finds a stop for the entries that matter although their visit is not shown. The staging goes to the next
// stop, since it still applies there. A mark, an assertion or a speaker's note goes to the first stop at its point.
func (w *tourWriter) placeOtherEntries() {
	w.others = map[int][]*script.Entry{}
	var staging []*script.Entry
	for _, v := range w.tour.Doc.visits {
		if i := w.tour.byVisit[v.ID]; i >= 0 {
			if staging != nil {
				w.others[i], staging = append(w.others[i], staging...), nil
			}
			continue
		}

		for _, ev := range v.After {
			if i := w.tour.FindPoint(v.At); recfile.IsStaging(*ev.Entry) {
				staging = append(staging, ev.Entry)
			} else if i >= 0 && !ev.Skipped {
				w.others[i] = append(w.others[i], ev.Entry)
			}
		}
	}
}

// writeSetup writes the steps before the first stop, with their marks and with the heading of the chapter that it is in.
func (w *tourWriter) writeSetup() {
	d, first := w.tour.Doc, w.tour.Stops[0]
	if first.At.Parent == nil {
		return
	}

	whole := d.Tour(View{Untrimmed: true})
	line := whole.lineTo(whole.Find(first.Visit))
	heading := -1
	for step, stop := range line {
		if slices.ContainsFunc(stop.Entries, isChapter) {
			heading = step
		}
	}

	for step, stop := range line[:len(line)-1] {
		if step > 0 {
			w.writeStepTo(stop.At)
		}
		for _, id := range d.visitsTo(stop.At) {
			for _, ev := range d.visits[id].After {
				isHeading := step == heading && slices.Contains(stop.Entries, ev.Entry) && isChapter(ev.Entry) && recfile.HasHeadingsAt(d.source, stop.At)
				if isHeading || ev.Entry.Kind == script.Mark || ev.Entry.Kind == script.Unlock {
					w.writeEntry(ev.Entry)
				}
			}
		}
	}
}

func isChapter(e *script.Entry) bool { return e.Kind == script.Chapter }

func (w *tourWriter) writeStop(i int, stop Stop) {
	switch {
	case stop.At.Parent == nil && i == 0:
	case w.tour.View.Verbatim:
		w.writeMove(w.tour.Doc, stop.Visit)
	case stop.IsJump():
		w.jumpTo(stop.At)
	default:
		w.writeStepTo(stop.At)
	}

	// The staging precedes the text that it applies to.
	for _, e := range w.others[i] {
		if recfile.IsStaging(*e) {
			w.writeEntry(e)
		}
	}
	for _, v := range stop.Visits() {
		for _, ev := range v.After {
			if !ev.Skipped {
				w.writeEntry(ev.Entry)
			}
		}
	}
	for _, e := range w.others[i] {
		if !recfile.IsStaging(*e) {
			w.writeEntry(e)
		}
	}
}

// writeStepTo writes the step to p, with all that the Doc says of it.
func (w *tourWriter) writeStepTo(p *timeline.Point) {
	step := w.tour.Doc.stepTo(p)
	if !w.tour.Doc.IsWhatIf(p) { // repeating a step in a what-if makes no aside of it
		step.Inputs = recfile.WithoutKind(step.Inputs, script.WhatIf)
	}
	if w.Has(p) { // the step keeps its what-if, and the authors of its delays
		step.Inputs = recfile.WithoutKind(step.Inputs, script.WhatIf)
		for i := range step.Inputs {
			if step.Inputs[i].Kind == script.Delay {
				step.Inputs[i].Author = 0
			}
		}
	}
	w.writeStep(&step)

	move := &w.entries[len(w.entries)-1]
	if w.form.Private {
		move.Comment = step.Move.Entry.Comment
	}
	if w.form.ShortSteps && p.Choice.Verb.OfMessage() {
		short := engine.Choice{Verb: p.Choice.Verb, From: p.Choice.From, To: p.Choice.To, Kind: p.Choice.Kind}
		if resolved, err := p.Parent.State().Resolve(short); err == nil && resolved == p.Choice {
			move.Choice = short
		}
	}
}

// writeEntry writes an entry that is no move, if the form has it.
func (w *tourWriter) writeEntry(e *script.Entry) {
	switch {
	case recfile.IsInput(*e): // it is written with its step
	case recfile.IsTrace(*e) && !recfile.IsAppliedTrim(*e):
	case e.Kind == script.Keep && !w.tour.View.Verbatim:
	case e.Kind == script.Comment && e.Text == script.End().Text:
	case recfile.IsTextOrGloss(*e) && w.form.Omits != nil && w.form.Omits(*e):
	case w.form.Private:
		w.add(*e)
	case isPublic(e):
		w.add(withoutComments(e))
	}
}

// isPublic reports whether an audience may have an entry of a visit that they are shown.
func isPublic(e *script.Entry) bool { return !recfile.IsPrivate(*e) && e.Kind != script.Keep }
