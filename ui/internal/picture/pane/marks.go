package pane

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
)

// This file has the symbols for steps in the zoomed-out sequence diagram, and their legend.

// mark is the symbol of a step, with its meaning for the legend.
type mark struct {
	glyph, means string
	style        canvas.Style
}

var (
	plainMark = mark{"●", "step", canvas.Plain}
	hereMark  = mark{"◉", "here", canvas.Select.Bold()}
	// assumedMark is for a step that no rule produced.
	lostMark    = mark{"×", "lost", canvas.Danger}
	assumedMark = mark{"◇", "assumed", canvas.Select}
)

// isMilestone reports whether m marks a milestone, such as a chosen value. Each kind of milestone has its own glyph,
// but they share a style that no other mark has.
func (m mark) isMilestone() bool { return m.style == canvas.Good.Bold() }

// markOf returns the mark for the step that led to p.
func markOf(p *timeline.Point) mark {
	switch {
	case p.Parent == nil:
		return plainMark
	case p.Choice.Verb == engine.Assume:
		return assumedMark
	case len(narrate.DescribeNewViolations(p.State(), p.Score)) > 0:
		return violationMark
	}
	if k := newMilestone(p); k != nil {
		return mark{k.Glyph, k.ID, canvas.Good.Bold()}
	}
	switch p.Choice.Verb {
	case engine.CrashHost:
		return mark{"▼", "crash", canvas.Danger}
	case engine.RestartHost:
		return mark{"▲", "restart", canvas.Good}
	case engine.CutLink, engine.PartitionHosts:
		return mark{"╳", "cut", canvas.Danger}
	case engine.DropMsg:
		return lostMark
	}
	return plainMark
}

// newMilestone returns the most advanced kind of fact with a symbol that the step to p recorded, or
// nil. Kinds are declared in the order in which a run reaches them.
func newMilestone(p *timeline.Point) *engine.FactKind {
	before, after := p.Parent.State().Facts(), p.State().Facts()
	if before.Len() == after.Len() {
		return nil
	}
	kinds := p.State().System().Protocol().Facts
	for i := len(kinds) - 1; i >= 0; i-- {
		if kinds[i].Glyph == "" {
			continue
		}
		for f := range after.Of(kinds[i].ID) {
			if !before.Has(f) {
				return &kinds[i]
			}
			break
		}
	}
	return nil
}

// legend collects the marks that occur in a picture.
type legend struct{ seen []mark }

// useMark adds m to the legend, unless its glyph is there.
func (l *legend) useMark(m mark) {
	if !slices.ContainsFunc(l.seen, func(o mark) bool { return o.glyph == m.glyph }) {
		l.seen = append(l.seen, m)
	}
}

// legendOrder is the order of the built-in marks. A protocol's own follow the plain step.
const legendOrder = "●…×╳▼▲◇✗◉"

func (l *legend) sortedMarks() []mark {
	marks := slices.Clone(l.seen)
	slices.SortStableFunc(marks, func(a, b mark) int { return legendRank(a.glyph) - legendRank(b.glyph) })
	return marks
}

func legendRank(glyph string) int {
	for i, r := range legendOrder {
		if string(r) == glyph {
			return i
		}
	}
	return len("●")
}

func drawLegendLine(c *canvas.Canvas, x, y int, marks []mark) {
	w, _ := c.Size()
	for _, m := range marks {
		if x+textwidth.Cells(m.glyph)+1+textwidth.Cells(m.means) > w {
			return
		}
		x = c.Text(x, y, m.glyph, m.style)
		x = c.Text(x+1, y, m.means, canvas.Frame) + 2
	}
}

var violationMark = mark{"✗", "violated", canvas.Danger.Bold()}
