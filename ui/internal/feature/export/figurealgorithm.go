package export

import (
	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/network/svg"
)

func isAlgorithm(picture string) bool {
	_, ok := algorithm.ParseShowArgument(picture)
	return ok
}

// showsAlgorithm reports whether the script has asked for the algorithm, and nothing has overridden that.
func (f *Figure) showsAlgorithm() bool { return f.Grid && f.algorithm != "" }

// drawAlgorithms draws the panels as the algorithm with the marks of their steps. A panel before a question has none.
func (f *Figure) drawAlgorithms(panels []*Panel, ink *vector.Ink, _ *legend) (drawings []drawing) {
	palette := svg.Light
	palette.Ink = ink
	area := canvas.Rect{X: 1, W: algorithm.IdealWidth, H: exhibit.Rows}
	for _, p := range panels {
		page := algorithm.RequestedPage(f.algorithm, p.At, p.asks)
		layout := page.Layout(algorithm.Options{W: area.W, H: area.H, ASCII: f.ASCII})
		panel := exhibit.Panel{At: p.At, Draw: func(c *canvas.Canvas) { algorithm.Draw(c.In(area), layout) }}

		d := panel.Paint(palette, area.X+area.W, 0)
		drawings = append(drawings, drawing{elements: d.Elements, width: d.W, height: d.H})
	}
	return drawings
}
