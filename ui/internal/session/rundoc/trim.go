package rundoc

import (
	"fmt"
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
)

// Trim limits replays and exports to the steps Begin to End of one line, with every ending that forks from them. An End
// of 0 is the end of the run. The zero value is no trim.
type Trim struct {
	Begin, End int
	Through    *timeline.Point // that of the larger number, or the end of the line if that comes first
}

// NewTrim returns the trim of the line that ends at a point.
func NewTrim(begin, end int, lineEnd *timeline.Point) Trim {
	if begin == 0 && end == 0 {
		return Trim{}
	}
	return Trim{begin, end, lineEnd.Up(max(0, lineEnd.Step-max(begin, end)))}
}

// first returns the point at which the trim begins.
func (t Trim) first() *timeline.Point { return t.Through.Up(max(0, t.Through.Step-t.Begin)) }

// withoutEnd returns the trim that goes on to the end of the run.
func (t Trim) withoutEnd() Trim { return NewTrim(t.Begin, 0, t.Through) }

// Within returns as much of the trim as applies to a part of the run.
func (t Trim) Within(has func(*timeline.Point) bool) Trim {
	switch {
	case t.Through == nil || has(t.Through):
		return t
	case has(t.first()):
		return t.withoutEnd()
	}
	return Trim{}
}

// withTrim returns a header with a trim. That of a lesson stays as it is, because the step at which it opens is no trim.
func withTrim(h script.Head, t Trim) script.Head {
	if h.Lesson.ID == "" {
		h.Begin, h.End = t.Begin, t.End
	}
	return h
}

// Trim returns the trim that is in force. A trim rests while its last step is cut, or without an end, its first.
func (d *Doc) Trim() Trim {
	if d.IsCut(d.trim.Through) {
		return Trim{}
	}
	return d.TrimEvenIfResting()
}

// TrimEvenIfResting returns the trim. A fault or a request beyond its end lifts that end, for as long as the step is kept.
func (d *Doc) TrimEvenIfResting() Trim {
	if slices.ContainsFunc(d.lifts, d.Keeps) {
		return d.trim.withoutEnd()
	}
	return d.trim
}

// liftTrim returns the Doc with the end of its trim lifted, if the last visit is a fault or a request beyond that.
func (d *Doc) liftTrim() *Doc {
	step := d.last()
	if !step.involvesUser() || d.trim.End == 0 || !d.trim.Through.LeadsTo(step.At.Parent) {
		return d
	}

	next := d.fork()
	next.lifts = append(slices.Clip(d.lifts), step.At)
	return next
}

// SetTrim replaces the trim. It removes no step.
func (d *Doc) SetTrim(t Trim) *Doc {
	next := d.fork()
	next.trim, next.lifts = t, nil
	next.revision++
	return next
}

// shownTrim returns the trim of a replay. A scenario that only opens at its last step keeps that one.
func (d *Doc) shownTrim() Trim {
	t := d.Trim()
	if t.Through != nil && t.End == 0 && !d.IsRecording() && t.Begin == d.saved.At.Step && t.Through == d.saved.At {
		return NewTrim(t.Begin-1, 0, t.Through)
	}
	return t
}

// CheckTrim returns an error if the run ends before its trim begins.
func (d *Doc) CheckTrim() error {
	t := d.shownTrim()
	if t.Through == nil || t.Through.Step >= t.Begin {
		return nil
	}
	return fmt.Errorf("the trim is empty: it starts after step %d, and the run ends at step %d; set an earlier start", t.Begin, t.Through.Step)
}

// DescribeTrimmedEndings returns a warning about the endings that fork outside the trim, or "".
func (d *Doc) DescribeTrimmedEndings() string {
	t := d.shownTrim()
	if t.Through == nil {
		return ""
	}

	line := d.LineThrough(t.Through).Line()
	var forks []int
	for _, p := range d.subtree(d.Start())[1:] {
		step := p.Parent.Step
		if p.Parent.On(line) && !p.On(line) && !d.IsCut(p) && (step < t.Begin || (t.End > 0 && step >= t.End)) {
			forks = append(forks, step)
		}
	}

	switch len(forks) {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf("the trim leaves out the ending that forks after step %d", forks[0])
	}
	return fmt.Sprintf("the trim leaves out %d endings, which fork outside it", len(forks))
}
