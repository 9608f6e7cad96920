package export

import (
	"fmt"
	"slices"
	"strings"

	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/vector"
)

// legend lists the symbols that occur in a figure. The network view draws its own.
type legend struct{ items []legendItem }

type legendItem struct {
	text  string
	order int // terms come first, in ascending order
	draw  sample
}

// sample draws a symbol in the box of sampleWidth by lineHeight at x, y.
type sample func(w *vector.Writer, x, y int)

const (
	sampleWidth = 26
	afterTerms  = 1 << 30
)

func (l *legend) add(text string, draw sample) { l.insert(legendItem{text, afterTerms, draw}) }

func (l *legend) addTerm(term, hue int, text string) {
	l.insert(legendItem{text, term, func(w *vector.Writer, x, y int) {
		drawChip(w, x, y, fmt.Sprintf(`fill="%s" fill-opacity=".3" stroke="%[1]s" stroke-width="1.5"`, w.Hues[hue]))
	}})
}

func (l *legend) insert(item legendItem) {
	if !slices.ContainsFunc(l.items, func(o legendItem) bool { return o.text == item.text }) {
		l.items = append(l.items, item)
	}
}

// appendTo writes the items below the figure, as many on a line as fit.
func (l *legend) appendTo(c *column) {
	if l.items == nil {
		return
	}
	slices.SortStableFunc(l.items, func(a, b legendItem) int { return a.order - b.order })
	x := margin
	c.height += spaceBelow
	for _, item := range l.items {
		width := sampleWidth + 6 + vector.PlainWidth(item.text)
		if x > margin && x+width > c.width-margin {
			x, c.height = margin, c.height+lineHeight+4
		}
		item.draw(c.Writer, x, c.height)
		c.Text(x+sampleWidth+6, c.height, item.text, c.Faint, false)
		x, c.width = x+width+20, max(c.width, x+width+margin)
	}
	c.height += lineHeight
}

func drawChip(w *vector.Writer, x, y int, look string) { w.Rect(x, y+3, sampleWidth, 16, 5, look) }

func drawOutline(w *vector.Writer, x, y int, colour, look string) {
	drawChip(w, x, y, fmt.Sprintf(`fill="none" stroke="%s" stroke-width="1.5"%s`, colour, look))
}

func drawSign(w *vector.Writer, x, y int, sign, colour string) {
	w.Text(x+sampleWidth-vector.BoldWidth(sign), y, sign, colour, true)
}

func drawLine(w *vector.Writer, x, y int, colour, look string) {
	w.Add(`<path d="M%d %dh%d" stroke="%s" %s/>`, x, y+11, sampleWidth, colour, look)
}

// wallSample draws a wall after a shaded column.
func wallSample(wall diagram.Wall) sample {
	return func(w *vector.Writer, x, y int) {
		plan := &diagram.Plan{Placed: []diagram.Placed{{Kind: diagram.WallEdge, X: x + sampleWidth - 6, Y: y + 6, H: 10, Wall: &wall}}}
		if !wall.IsRuleOff {
			plan.Placed = append(plan.Placed, diagram.Placed{Kind: diagram.ClosedColumn, X: x, Y: y + 3, W: sampleWidth - 6, H: 16})
		}
		w.Draw(plan)
	}
}

// gridSamples has the drawing for each sign of diagram.Scene.Legend.
var gridSamples = []struct {
	sign string
	draw sample
}{
	{"█", wallSample(diagram.Wall{})},
	{"║", wallSample(diagram.Wall{Volatile: true})},
	{"╎", wallSample(diagram.Wall{IsRuleOff: true})},
	{"[ ]", func(w *vector.Writer, x, y int) { drawOutline(w, x, y, w.Black, ` stroke-dasharray="4 3"`) }},
	{"( )", func(w *vector.Writer, x, y int) { drawOutline(w, x, y, w.Black, "") }},
	{"· ·", func(w *vector.Writer, x, y int) {
		w.Text(x+4, y, "ab", w.Faint, true)
		drawLine(w, x, y, w.Faint, `stroke-width="2"`)
	}},
	{"★", func(w *vector.Writer, x, y int) {
		drawOutline(w, x, y, w.Good, "")
		drawSign(w, x-6, y, "★", w.Good)
	}},
	{"✓", func(w *vector.Writer, x, y int) { drawSign(w, x, y, "✓", w.Black) }},
	{"/", func(w *vector.Writer, x, y int) { drawSign(w, x, y, "/", w.Faint) }},
	{"*", func(w *vector.Writer, x, y int) { drawChip(w, x, y, `fill="`+w.Faint+`"`) }},
}

func (l *legend) addGridSigns(s *diagram.Scene) {
	for i := range s.Rows { // a new wall looks like any other
		for k := range s.Rows[i].Walls {
			s.Rows[i].Walls[k].New = false
		}
	}
	signs := s.Legend()
	if slices.ContainsFunc(s.Rows, func(x diagram.Row) bool { return slices.Contains(x.Closed[:min(len(x.Closed), len(s.Cols))], true) }) &&
		!slices.ContainsFunc(signs, func(sign string) bool { return strings.HasPrefix(sign, "█") || strings.HasPrefix(sign, "║") }) {
		signs = append(signs, "█ superseded")
	}
	if meaning := describeVanished(s); meaning != "" {
		signs = append(signs, "· · "+meaning)
	}
	for _, sign := range signs {
		for _, sample := range gridSamples {
			if meaning, found := strings.CutPrefix(sign, sample.sign+" "); found {
				l.add(meaning, sample.draw)
			}
		}
	}
}

// describeVanished says what became of the values that no node holds any more, or returns "" if there
// are none. Only one that a node has superseded was replaced.
func describeVanished(s *diagram.Scene) (meaning string) {
	for i, c := range s.Cols {
		if len(c.Foot) == 0 || !c.Foot[0].Gone {
			continue
		}
		if !slices.ContainsFunc(s.Rows, func(x diagram.Row) bool { return i < len(x.Closed) && x.Closed[i] }) {
			return "no longer on any node"
		}
		meaning = "replaced on all nodes"
	}
	return meaning
}

func (l *legend) addSequenceSigns(t *diagram.Sequence) {
	for _, m := range t.Moments {
		switch {
		case m.Arrow == nil:
		case m.Arrow.End == diagram.Arrives:
			l.add("message", arrowSample(""))
		case m.Arrow.End == diagram.Lost:
			l.add("message "+fault.Drop.Mark, func(w *vector.Writer, x, y int) { w.LossMark(x+sampleWidth-7, y+11) })
		case m.Arrow.End == diagram.Copied:
			l.add("message "+fault.Duplicate.Mark, func(w *vector.Writer, x, y int) { drawSign(w, x, y, "--◆", w.Faint) })
		}
		for _, dot := range m.Dots {
			l.addDot(dot.Kind)
		}
		if m.Decided != "" {
			l.add("decided", func(w *vector.Writer, x, y int) { drawSign(w, x, y, "★", w.Good) })
		}
	}
	if len(t.InFlight) > 0 {
		l.add("still in flight", arrowSample(` stroke-dasharray="3 3"`))
	}
	for _, b := range t.Bars {
		l.addBar(b)
	}
}

func arrowSample(look string) sample {
	return func(w *vector.Writer, x, y int) {
		drawLine(w, x-4, y, w.Faint, `stroke-width="1.8"`+look)
		w.Add(`<path d="M%d %dl-10-4v8z" fill="%s"/>`, x+sampleWidth+1, y+11, w.Faint)
	}
}

func (l *legend) addDot(sort diagram.DotKind) {
	switch sort {
	case diagram.Event:
		l.add("step", func(w *vector.Writer, x, y int) { drawSign(w, x, y, "●", w.Black) })
	case diagram.Refused:
		l.add("refused", func(w *vector.Writer, x, y int) { drawSign(w, x, y, "✗", w.Bad) })
	case diagram.Crash:
		l.add(fault.Crash.Noun, func(w *vector.Writer, x, y int) { drawSign(w, x, y, "▼", w.Bad) })
	case diagram.Restart:
		l.add(fault.Restart.Noun, func(w *vector.Writer, x, y int) {
			w.Add(`<path d="M%d %dh-10l5-9z" fill="%s"/>`, x+sampleWidth-1, y+15, w.Good)
		})
	case diagram.Cut:
		l.add("link cut", func(w *vector.Writer, x, y int) { drawSign(w, x, y, "✗", w.Bad) })
	case diagram.Heal:
		l.add("link healed", func(w *vector.Writer, x, y int) { drawSign(w, x, y, "●", w.Good) })
	case diagram.Assumed:
		l.add("assumed", func(w *vector.Writer, x, y int) { drawSign(w, x, y, "◆", w.Bad) })
	}
}

func (l *legend) addBar(b diagram.Bar) {
	switch {
	case b.Kind == diagram.DownBar:
		l.add("down", func(w *vector.Writer, x, y int) {
			drawLine(w, x, y, w.Faint, `stroke-width="1.5" stroke-dasharray="2 6"`)
		})
	case b.Kind == diagram.CutBar:
		l.add("some link is cut", func(w *vector.Writer, x, y int) { drawLine(w, x, y, w.Bad, `stroke-width="3" stroke-dasharray="6 4"`) })
	case b.Kind == diagram.PartitionBar:
		l.add("partitioned away", func(w *vector.Writer, x, y int) {
			drawLine(w, x, y-2, w.Frame, "")
			drawLine(w, x, y+2, w.Frame, "")
		})
	case b.IsViolation:
		l.add("operation with a wrong response", func(w *vector.Writer, x, y int) { drawOperation(w, x, y, w.Bad) })
	case b.Text != "":
		l.add("operation, from call to response", func(w *vector.Writer, x, y int) { drawOperation(w, x, y, w.Good) })
	}
}

func drawOperation(w *vector.Writer, x, y int, colour string) {
	drawChip(w, x, y, fmt.Sprintf(`fill="%s" fill-opacity=".22" stroke="%[1]s" stroke-width="1.5"`, colour))
}
