package moments

import (
	"synod/engine/script"
	"synod/engine/timeline"
)

// Forecast finds the key moments in the part of a script that has not been played yet. It plays that
// part aside, a few steps at a time, and keeps no states.
type Forecast struct {
	entries  []script.Entry // still to be played
	point    *timeline.Point
	position position
	list     []*Moment // see updateList
	notes    []*Moment
	text     []*script.Entry // at point, so far
	isAside  bool            // point is not on the timeline
}

// NewForecast returns the forecast for the entries that follow a point. It ends where they go back.
func (x *Index) NewForecast(from *timeline.Point, entries []script.Entry) *Forecast {
	return &Forecast{entries: entries, point: from, position: x.locate(from)}
}

// IsDone reports whether Extend has nothing left to do.
func (f *Forecast) IsDone() bool { return len(f.entries) == 0 }

// Extend plays at most so many entries. A step that is impossible ends the forecast; the user learns
// why on getting there.
func (f *Forecast) Extend(entries int) {
	for ; entries > 0 && !f.IsDone(); entries-- {
		e := &f.entries[0]
		f.entries = f.entries[1:]
		switch {
		case !e.Moves():
			f.text = append(f.text, e)
		case e.Kind != script.Choose || !f.applyEntry(e):
			f.entries = nil
		}
	}
	if f.IsDone() {
		f.flushText()
	}
}

// applyEntry takes the step of an entry, and reports whether it could.
func (f *Forecast) applyEntry(e *script.Entry) bool {
	f.flushText()
	choice, err := f.point.State().Resolve(e.Choice)
	if err != nil {
		return false
	}
	next, err := f.point.Preview(choice)
	if err != nil {
		return false
	}
	next.Timing = e.Timing(f.point)
	f.position = f.position.advanceTo(next)
	if f.isAside {
		f.point.Parent = nil // lets go of the earlier states
	}
	f.point, f.isAside = next, true
	return true
}

func (f *Forecast) flushText() {
	if m := newNote(f.point, f.text); m != nil {
		m.Time = f.position.time
		f.notes = append(f.notes, m)
	}
	f.text = nil
}

// After returns the moments found so far that begin after a step, in order.
func (f *Forecast) After(step int) []*Moment {
	f.list = updateList(f.list, f.position.latest)
	all := withNotes(f.list, f.notes)
	first := len(all)
	for first > 0 && all[first-1].First > step {
		first--
	}
	return all[first:]
}
