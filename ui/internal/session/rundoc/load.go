package rundoc

import (
	"cmp"
	"maps"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/storage/recfile"
)

// Load plays a whole script with a new player, and returns its Doc. If a move fails, that is the last visit.
func Load(player *script.Player) *Doc {
	s := player.Script()
	d := &Doc{source: s, head: &s.Head, index: &visitIndex{ids: map[*timeline.Point][]int{}}}
	d.cuts, d.ownsCut = map[*timeline.Point]int{}, true
	d.add(&Visit{At: player.At()})
	d.read(player)

	d.saved = d.findPosition()
	if recfile.IsTrimmed(&s.Head) {
		d.trim = NewTrim(s.Head.Begin, s.Head.End, d.EndOfLine(d.last().At))
		if d.IsCut(d.last().At) { // the numbers refer to the steps that were cut
			d.trim = NewTrim(s.Head.Begin, s.Head.End, d.LineThrough(d.last().At))
		}
	} else if d.Trim().Through != nil { // of the trims in its edits, only one that still rests remains
		d.trim = Trim{}
	}
	return d
}

// Open is Load for a script that starts in a given state. It keeps only some of the states of a long run.
func Open(s *script.Script, start *engine.World) *Doc {
	player := script.NewPlayer(s, start)
	player.Timeline().EnableEviction()
	return Load(player)
}

// read appends the entries that a player has yet to play. No other Doc may have the last visit.
func (d *Doc) read(player *script.Player) {
	scheduler := sim.New(player.Timeline())
	for e := player.Upcoming(); e != nil; e = player.Upcoming() {
		author := d.findAuthor(e, player.At(), scheduler)
		ev, _ := player.Next()
		d.diverges = d.diverges || ev.Notice != "" || (ev.Err != nil && e.Moves())

		from := d.last()
		switch {
		case !e.Moves():
			from.After = append(from.After, ev)
		case e.Kind == script.Choose && ev.Point != from.At:
			d.add(&Visit{At: ev.Point, Inputs: from.inputsAfter(), Move: ev, Author: author, IsStep: true})
		default:
			d.add(&Visit{At: ev.Point, Move: ev})
		}

		if e.Kind == script.Keep {
			d.restore(ev.Point)
		}
		if recfile.IsAppliedTrim(*e) {
			d.readTrimEdit(e, player.Timeline())
		}
	}
}

// readTrimEdit applies an edit of the trim. One that only says that the trim rests leaves it as it is.
func (d *Doc) readTrimEdit(e *script.Entry, tree *timeline.Timeline) {
	begin, end, name := recfile.ParseTrimEdit(e.Text)
	point := cmp.Or(tree.Find(name), d.last().At)
	if begin > 0 || end > 0 || point != d.trim.Through {
		d.trim = NewTrim(begin, end, point)
	}
}

// firstEncodingWithAuthors is the first in which every recording marks the user's steps.
const firstEncodingWithAuthors = 7

// findAuthor returns who has caused the step e, which is about to be taken at a point. Where its line does not say, a
// written step is the script's, and a recorded one the scheduler's unless that could not have taken it.
func (d *Doc) findAuthor(e *script.Entry, at *timeline.Point, scheduler *sim.Sim) script.Author {
	switch {
	case e.Kind != script.Choose || e.Author != 0:
		return e.Author
	case !e.Printed && !d.IsRecording():
		return script.Scripted
	case recfile.IsEvidentFault(e.Choice, recfile.IsTimed(*e)):
		return script.You
	}

	// Asking the scheduler is costly, and only a drop or a timeout can be either's.
	isAmbiguous := e.Choice.Verb == engine.DropMsg || e.Choice.Verb == engine.FireTimer
	if !isAmbiguous || (d.head.Encoding >= firstEncodingWithAuthors && !d.source.LacksEncoding) {
		return 0
	}

	timing := e.Timing(at)
	scheduler.Adopt(timing) // the first timed step decides the seed
	scheduler.NoteMove()
	if c, err := at.World.Resolve(e.Choice); err == nil && scheduler.IsInjected(sim.Event{Choice: c, Timing: timing}) {
		return script.You
	}
	return 0
}

// findPosition returns where the file was left. Inputs stay pending when it leaves their point, until a step uses them or
// the user acts at an earlier one.
func (d *Doc) findPosition() Position {
	pending := map[*timeline.Point][]script.Entry{}
	abandonAfter := func(p *timeline.Point) {
		maps.DeleteFunc(pending, func(later *timeline.Point, _ []script.Entry) bool { return later != p && p.LeadsTo(later) })
	}

	var at *timeline.Point
	for _, v := range d.visits {
		if v.Move.Entry != nil && recfile.IsMoveToTrim(v.Move.Entry) {
			break
		}

		at = v.At
		if len(v.Inputs) > 0 {
			delete(pending, at.Parent)
		}
		if v.Author == script.You {
			abandonAfter(at.Parent)
		}
		if v.hides() == script.Undone {
			abandonAfter(at)
		}
		if v.Has(script.Delay, script.Queue, script.WhatIf) {
			abandonAfter(at)
			pending[at] = v.inputsAfter()
		}
	}
	return Position{at, pending[at]}
}

// End returns the point whose line is the run's main one: where the file ends, unless that is cut.
func (d *Doc) End() *timeline.Point {
	end := d.last().At
	if d.IsCut(end) && d.head.Lesson.ID == "" { // the recording of a lesson shows all that the student has tried
		return d.LineThrough(d.EndOfLine(end))
	}
	return end
}

// Failure returns the first move that could not be played, or nil.
func (d *Doc) Failure() *script.Entry {
	for _, v := range d.visits {
		if v.Move.Err != nil || v.Move.Skipped {
			return v.Move.Entry
		}
	}
	return nil
}

// Events returns the results of playing the file's entries, in order.
func (d *Doc) Events() (events []script.Event) {
	for _, v := range d.visits {
		events = v.AppendEvents(events)
	}
	return events
}

// AppendEvents appends the visit's move, if it has one, and the entries after it.
func (v *Visit) AppendEvents(events []script.Event) []script.Event {
	if v.Move.Entry != nil {
		events = append(events, v.Move)
	}
	return append(events, v.After...)
}

// CutEpilogue returns the Doc without the entries that wait until its exercise is solved, and those entries. They follow the
// mark of an exercise whose goal has parts.
func (d *Doc) CutEpilogue() (rest *Doc, epilogue []script.Event) {
	lesson, last := &d.head.Lesson, d.last()
	mark := slices.IndexFunc(last.After, func(ev script.Event) bool {
		return ev.Entry.Kind == script.Mark && ev.Entry.Text == cmp.Or(lesson.Begins, "?")
	})
	if len(lesson.Needs) == 0 || mark < 0 {
		return d, nil
	}
	return d.withEntries(last.ID, slices.Clip(last.After[:mark+1])), last.After[mark+1:]
}

// JudgedPoint returns the point whose properties are the verdict on the run. For a recording that is the end of the line on which
// it was left, even if the user has stepped back before quitting.
func (d *Doc) JudgedPoint() *timeline.Point {
	if d.IsRecording() {
		return d.LineThrough(d.End())
	}
	return d.End()
}
