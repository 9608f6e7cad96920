package widget

import (
	"synod/ui/canvas"
	"synod/ui/internal/solve/problem/picture"
)

// DrawProblem paints the lines of a problem's picture in colour, starting at a cell.
func DrawProblem(c *canvas.Canvas, left, top int, lines [][]picture.Span) {
	for y, spans := range lines {
		x := left
		for _, s := range spans {
			style := canvas.Plain
			if s.Hue > 0 {
				style = canvas.Hue(s.Hue - 1)
			} else if s.Hue == picture.FaultHue {
				style = canvas.Danger.Bold()
			}
			c.Text(x, top+y, s.Text, style)
			x += canvas.Width(s.Text)
		}
	}
}
