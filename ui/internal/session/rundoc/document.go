package rundoc

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/persistent"
	"synod/ui/internal/storage/recfile"
)

// Doc is a run. Its methods return a new Doc and leave the old one intact, so two pointers are equal only if nothing has
// changed. Its timeline only caches states, so nothing here asks a point for its children.
type Doc struct {
	source *script.Script // as it was loaded
	head   *script.Head   // with the user's edits; its trim is not used
	visits []*Visit
	index  *visitIndex

	cuts    map[*timeline.Point]int // the cut points, each with the ID of the jump that has cut it
	ownsCut bool                    // no other Doc has that map

	lastRestore int // the ID of the last visit that has restored a cut step, or 0

	trim  Trim
	lifts []*timeline.Point // the user's steps beyond the trim's end, since it was set

	saved    Position
	diverges bool // the file's fingerprints are not those of its points
	revision int  // see Revision

	hasSavedOwn bool           // the file has the user's own steps too; see Editor.Saved
	written     *script.Script // the file as the user has last saved it, or nil
}

// visitIndex lists the visits to each point. Successive versions of a Doc share it, so that a step takes constant time.
type visitIndex struct {
	ids   map[*timeline.Point][]int
	count int // of the visits that it has; a Doc may have fewer
}

// Position is where a file was left. It is no part of any tour.
type Position struct {
	At      *timeline.Point
	Pending []script.Entry // the inputs there that no step has followed
}

// Visits returns all visits, with the cut ones. The caller must not modify the slice.
func (d *Doc) Visits() []*Visit { return d.visits }

// SavedPosition returns the position that the file has.
func (d *Doc) SavedPosition() Position { return d.saved }

// Revision counts the changes to what the Doc had before: edits, cuts and restorations. A new step is none.
func (d *Doc) Revision() int { return d.revision }

// Head returns the header, with the user's edits and with the trim that is in force.
func (d *Doc) Head() script.Head { return withTrim(*d.head, d.Trim()) }

// IsRecording reports whether the file was recorded from a run. Only such a file has an encoding version.
func (d *Doc) IsRecording() bool { return d.head.Encoding > 0 }

// HasTask reports whether the script is a lesson, or sets the user a goal.
func (d *Doc) HasTask() bool { return d.head.Lesson.ID != "" || d.head.Lesson.Goal != "" }

// Start returns the initial point.
func (d *Doc) Start() *timeline.Point { return d.visits[0].At }

func (d *Doc) last() *Visit { return d.visits[len(d.visits)-1] }

// visitsTo returns the IDs of the visits to p, in order.
func (d *Doc) visitsTo(p *timeline.Point) []int {
	ids := d.index.ids[p]
	n, _ := slices.BinarySearch(ids, len(d.visits))
	return ids[:n]
}

// FirstVisit returns the first visit to p, or nil if there is none.
func (d *Doc) FirstVisit(p *timeline.Point) *Visit {
	if ids := d.visitsTo(p); len(ids) > 0 {
		return d.visits[ids[0]]
	}
	return nil
}

// Keeps reports whether the run has the step to p, and it is not cut.
func (d *Doc) Keeps(p *timeline.Point) bool { return d.FirstVisit(p) != nil && !d.IsCut(p) }

// HasOlderSibling reports whether the run has taken another kept step from the parent of p before that to p.
func (d *Doc) HasOlderSibling(p *timeline.Point) bool {
	return slices.ContainsFunc(d.visitsTo(p.Parent), func(id int) bool {
		isOlder := id+1 < d.FirstVisit(p).ID
		return isOlder && d.visits[id+1].IsStep && !d.IsCut(d.visits[id+1].At)
	})
}

// IsWhatIf reports whether p, which may be nil, belongs to a what-if.
func (d *Doc) IsWhatIf(p *timeline.Point) bool {
	v := d.FirstVisit(p)
	return v != nil && v.InWhatIf
}

// IsUsersDrop reports whether a user has dropped a message in the step to p.
func (d *Doc) IsUsersDrop(p *timeline.Point) bool {
	return p.Choice.Verb == engine.DropMsg && d.FirstVisit(p) != nil && d.stepTo(p).Author == script.You
}

// stepTo returns the step to p as one visit. A script may take a step several times, and what it says last counts.
func (d *Doc) stepTo(p *timeline.Point) Visit {
	step := *d.FirstVisit(p)
	for _, id := range d.visitsTo(p)[1:] {
		if again := d.visits[id]; again.IsStep {
			step.Inputs = recfile.ReplaceInputs(step.Inputs, again.Inputs)
			if author := again.Move.Entry.Author; author != 0 {
				move := *step.Move.Entry
				move.Author = author
				step.Author, step.Move.Entry = author, &move
			}
		}
	}
	return step
}

// fork returns a copy that the methods with lower-case names may change.
func (d *Doc) fork() *Doc {
	next := *d
	next.ownsCut = false
	return &next
}

// add appends a move. Files and keys both pass through it, so they agree on what is cut.
func (d *Doc) add(v *Visit) {
	if d.index.count != len(d.visits) { // another Doc has gone on from this one
		d.index = &visitIndex{ids: map[*timeline.Point][]int{}}
		for _, old := range d.visits {
			d.index.add(old)
		}
	}

	v.ID = len(d.visits)
	v.InWhatIf = d.IsWhatIf(v.At) || (v.IsStep && d.IsWhatIf(v.At.Parent)) || len(recfile.OfKind(v.Inputs, script.WhatIf)) > 0
	d.visits = persistent.Append(d.visits, v)
	d.index.add(v)
	if v.At.Parent != nil {
		v.point, v.parent = d.FirstVisit(v.At).ID, d.FirstVisit(v.At.Parent).ID
	}

	if v.IsStep {
		d.restore(v.At)
	} else if v.hides() != 0 {
		d.cutBranch(v)
	}
}

func (x *visitIndex) add(v *Visit) {
	x.ids[v.At] = append(x.ids[v.At], v.ID)
	x.count++
}

// addOwn appends a move of the user's.
func (d *Doc) addOwn(v *Visit, move script.Entry) {
	v.IsOwn, v.Move = true, script.Event{Entry: &move, Point: v.At}
	d.add(v)
}

// jumpTo appends a jump, unless the last visit is at p. A writer gives it its target's name.
func (d *Doc) jumpTo(p *timeline.Point) {
	if d.last().At != p {
		d.addOwn(&Visit{At: p}, script.Entry{Kind: script.Back})
	}
}

// Take appends the step to p, after its inputs. The run must have the parent of p. If it has cut that step, or any before
// it, they are restored.
func (d *Doc) Take(p *timeline.Point, author script.Author, inputs []script.Entry) *Doc {
	next := d.fork()
	next.jumpTo(p.Parent)

	move, inputs := recordStep(p, author, inputs)
	next.addOwn(&Visit{At: p, Inputs: inputs, Author: author, IsStep: true}, move)
	return next
}

// withEntries returns the Doc with other entries at one visit.
func (d *Doc) withEntries(id int, entries []script.Event) *Doc {
	changed := *d.visits[id]
	changed.After = entries

	next := d.fork()
	next.visits = slices.Clone(d.visits)
	next.visits[id] = &changed
	next.revision++
	return next
}

// AddEntry appends an entry that is neither a move nor an input to a visit.
func (d *Doc) AddEntry(id int, e *script.Entry) *Doc {
	v := d.visits[id]
	return d.withEntries(id, append(slices.Clip(v.After), script.Event{Entry: e, Point: v.At}))
}

// SetText replaces the note, the chapter title or the question of a visit. An entry without text deletes it.
func (d *Doc) SetText(id int, e *script.Entry) *Doc {
	v := d.visits[id]
	entryOf := func(ev script.Event) *script.Entry { return ev.Entry }
	return d.withEntries(id, recfile.ReplaceText(v.After, script.Event{Entry: e, Point: v.At}, entryOf))
}

// SetMark gives a name to the point of a visit. It drops the marks that this replaces, unless the file refers to them.
func (d *Doc) SetMark(id int, name string) *Doc {
	at := d.visits[id].At
	isReplaced := func(ev script.Event) bool {
		return ev.Entry.Kind == script.Mark && (ev.Point == at || ev.Entry.Text == name) && !d.refersTo(ev.Entry.Text)
	}

	for _, v := range d.visits {
		if slices.ContainsFunc(v.After, isReplaced) {
			d = d.withEntries(v.ID, slices.DeleteFunc(slices.Clone(v.After), isReplaced))
		}
	}
	return d.AddEntry(id, &script.Entry{Kind: script.Mark, Text: name})
}

// refersTo reports whether a jump or the header of the file names a mark.
func (d *Doc) refersTo(mark string) bool {
	isJumpThere := func(e script.Entry) bool { return e.Kind == script.Back && e.Text == mark }
	return slices.ContainsFunc(d.source.Entries, isJumpThere) || d.head.Lesson.Begins == mark || strings.Contains(d.head.Figure, mark)
}

// SetHead takes the title, the speed and the pauses from a header.
func (d *Doc) SetHead(h script.Head) *Doc {
	edited := *d.head
	edited.Title, edited.Speed, edited.NoPauses = h.Title, h.Speed, h.NoPauses

	next := d.fork()
	next.head = &edited
	next.revision++
	return next
}

// TitlesAt returns the titles of the chapters that begin with a visit. A title that is no heading waits for the first step,
// question or search of its chapter, because it may give that step away.
func (d *Doc) TitlesAt(id int) (titles []string) {
	first := id
	for d.visits[id].IsStep && first > 0 && (first == id || !d.visits[first].IsStep) {
		first--
	}

	var waiting []string
	for _, v := range d.visits[first : id+1] {
		if v.ID == id && v.IsStep {
			titles, waiting = waiting, nil
		}
		for _, ev := range v.After {
			switch e := ev.Entry; {
			case e.Kind == script.Chapter && !recfile.HasHeadingsAt(d.source, v.At):
				waiting = append(waiting, e.Text)
			case e.Kind != script.Ask && e.Kind != script.Try:
			case v.ID == id:
				titles, waiting = append(titles, waiting...), nil
			default:
				waiting = nil
			}
		}
	}

	if id == len(d.visits)-1 {
		return append(titles, waiting...)
	}
	return titles
}
