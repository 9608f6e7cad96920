package export

import (
	"io"
	"slices"

	"synod/ui/internal/feature/export/transcript"
)

// JSON writes the document that synod run --json prints, restricted to the events in s and the endings that fork
// within it.
func JSON(out io.Writer, r *transcript.PlayedRun, s Stretch) error {
	d := r.Document()
	if s.From > 1 || s.To < r.End.Step {
		isSelected := selectPoints(r, s)
		d.Events = slices.DeleteFunc(d.Events, func(e transcript.EventInfo) bool {
			return !isSelected[e.Point] || (e.Step > 0 && e.Step < s.From)
		})
	}
	return transcript.JSON(out, d)
}

// selectPoints returns the IDs of the points in s, and of those on the kept branches that fork before its last step.
func selectPoints(r *transcript.PlayedRun, s Stretch) map[string]bool {
	line, isSelected := r.Line(), map[string]bool{}
	last := line[min(s.To, r.End.Step)]
	for _, p := range line[max(0, s.From-1) : last.Step+1] {
		isSelected[p.ID()] = true
	}
	if s.One {
		return isSelected
	}

	for _, ev := range r.Events { // a point follows its parent
		p := ev.Point
		if p != nil && !p.On(line) && p.Parent != last && !r.Doc.IsCut(p) && isSelected[p.Parent.ID()] {
			isSelected[p.ID()] = true
		}
	}
	return isSelected
}
