package pane

import (
	"strconv"
	"strings"

	"synod/engine/timeline"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/emphasis"
	"synod/ui/internal/text/textwidth"
)

// DrawLog draws the current line of the run, with the description and reason of each step, scrolled to
// the cursor. Steps after the cursor are dimmed. View.Scroll moves it by steps.
func DrawLog(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	line := v.Timeline.Line()
	p := newPalette(v.World.System())
	if len(line) == 1 {
		c.Text(1, 0, "Nothing has happened yet.", canvas.Muted)
		return
	}
	at := v.Point.Step
	if v.Focus == OnLog {
		at = max(0, min(at+v.Scroll, len(line)-1))
	}
	first, above := scrollWindow(len(line), at, h, func(i int) int { return len(logEntry(v, line[i], w)) })
	y := -above
	for i := first; i < len(line) && y < h; i++ {
		for _, l := range logEntry(v, line[i], w) {
			l.draw(c.WithTarget(PointTarget{line[i]}), &p, y)
			highlightMatches(c, l, y, v.SearchText)
			y++
		}
	}
}

// logEntry returns the lines of the log for the step that led to p.
func logEntry(v *View, p *timeline.Point, w int) []line {
	if p.Parent == nil {
		return nil
	}
	t := v.visibleStepText(p)
	number := strconv.Itoa(p.Step)
	x := max(5, len(number)+2)
	did, why := canvas.Plain, canvas.Muted
	l := line{mark: strings.Repeat(" ", x-2-len(number)) + number, style: canvas.Frame, x: x, text: t.Did}
	switch {
	case p == v.Point:
		l.mark, l.style = "◉"+l.mark[min(1, len(l.mark)-len(number)):], canvas.Select.Bold()
		did, why = canvas.Plain.Bold(), canvas.Plain
	case p.Step > v.Point.Step:
		did = canvas.Muted
	}
	l.ink = did
	if name := v.visibleName(p); name != "" {
		l.text += " [" + name + "]"
	}
	out := wrapLine(l, w, false)
	for _, e := range t.events {
		st := e.style
		if p.Step > v.Point.Step {
			st = canvas.Muted
		}
		out = append(out, wrapLine(line{x: x, text: e.glyph + " " + e.text, ink: st}, w, false)...)
	}
	lacks := canvas.Danger
	if p.Step > v.Point.Step {
		lacks = canvas.Muted
	}
	out = append(out, wrapLine(line{x: x, text: t.blocked.String(), ink: lacks}, w, false)...)
	return append(out, wrapLine(line{x: x, text: t.Why, ink: why}, w, false)...)
}

// highlightMatches highlights the occurrences of found in a drawn line, ignoring case.
func highlightMatches(c *canvas.Canvas, l line, y int, found string) {
	if found == "" {
		return
	}
	lower, word := strings.ToLower(l.text), strings.ToLower(found)
	for from := 0; ; {
		i := strings.Index(lower[from:], word)
		if i < 0 || from+i+len(word) > len(l.text) {
			return
		}
		i += from
		c.Text(l.x+textwidth.Cells(l.text[:i]), y, l.text[i:i+len(word)], emphasis.Fill(canvas.Select))
		from = i + len(word)
	}
}
