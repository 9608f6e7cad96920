package vector

import (
	"fmt"

	"synod/ui/internal/picture/diagram"
)

// toneColour returns the colour of an element of a history.
func (w *Writer) toneColour(t *diagram.Placed) string {
	switch {
	case t.Hue > 0:
		return w.Hues[t.Hue]
	case t.Tone == diagram.Faint:
		return w.Faint
	case t.Tone == diagram.Good:
		return w.Good
	case t.Tone == diagram.Bad:
		return w.Bad
	}
	return w.Black
}

// drawPhrase draws words of a history. A chip is solid if it is lit or is evidence of a violation.
func (w *Writer) drawPhrase(t *diagram.Placed) {
	colour, x := w.toneColour(t), t.X
	bold := t.Kind == diagram.Chip || t.Hue > 0 || t.Tone >= diagram.Strong
	if t.Kind == diagram.Chip {
		look := fmt.Sprintf(`fill="%s" fill-opacity=".15" stroke="%[1]s" stroke-width="1.5"`, colour)
		if t.Hue == 0 && (t.Tone == diagram.Lit || t.Tone == diagram.Bad) {
			look, colour = fmt.Sprintf(`fill="%s"`, colour), w.Paper
		}
		w.Rect(t.X, t.Y-1, t.W, t.H+2, 6, fmt.Sprintf(`fill="%s"`, w.Paper)) // hides the lines below it
		w.Rect(t.X, t.Y-1, t.W, t.H+2, 6, look)
		x += Ruler.BracketWidth
	}
	w.Text(x, t.Y, t.Text, colour, bold)
}

// drawStroke draws a line of a history, with its arrowhead.
func (w *Writer) drawStroke(t *diagram.Placed) {
	colour, thickness := w.toneColour(t), 3
	if t.Tone == diagram.Faint && t.Hue == 0 {
		thickness = 1
	}
	x, y := t.X+Ruler.BracketWidth/2, t.Y+Ruler.Line/2
	dx, dy := t.W-Ruler.BracketWidth, t.H-Ruler.Line
	w.Add(`<path d="M%d %dl%d %d" stroke="%s" stroke-width="%d" stroke-linecap="round"/>`, x, y, dx, dy, colour, thickness)
	switch {
	case t.Text == "":
	case t.Text == "▼":
		w.Add(`<path d="M%d %dl-6-11h12z" fill="%s"/>`, x, y+dy+8, colour)
	default:
		w.Add(`<path d="M%d %dl-11-6v12z" fill="%s"/>`, x+dx+6, y, colour)
	}
}
