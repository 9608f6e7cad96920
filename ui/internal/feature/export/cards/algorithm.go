package cards

import (
	"strings"

	"synod/engine/timeline"
	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/picture/network"
)

// algorithmColumns is the width of the algorithm, which is about that of the network on a phone.
const algorithmColumns = 57

// algorithmPainter draws the algorithm of a running cluster, with the lines of the last step marked.
type algorithmPainter struct {
	at   *timeline.Point
	page *algorithm.Page // of at
}

// addTo widens a picture by the algorithm at a point, and returns a description of the marked lines.
func (p *algorithmPainter) addTo(pic *network.Picture, at *timeline.Point) (description string) {
	if p.at != at {
		p.at, p.page = at, algorithm.RequestedPage("algorithm", at, false)
	}

	for y, placed := range p.page.Layout(algorithm.Options{W: algorithmColumns, H: pic.H}) {
		pic.Marks = append(pic.Marks, network.Mark{X: pic.W, Y: y, Line: placed.Line})
	}
	pic.W += algorithmColumns
	return strings.Join(p.page.DescribeMarkedLines(), " ")
}

// layOutPicture returns the picture of a frame and its description. The algorithm replaces the network on a phone, and
// is beside it on a wider screen.
func (c *Cluster) layOutPicture(v *network.View, landscape bool) (pic *network.Picture, description string) {
	const gap = 2
	if c.algorithm == nil {
		return c.painter.layOut(v, landscape), c.painter.describe(v)
	}

	pic = &network.Picture{H: portraitPlaySize.rows}
	if landscape {
		pic = c.painter.layOut(v, false)
		pic.W += gap
	}
	return pic, strings.TrimSpace(c.algorithm.addTo(pic, v.At) + " " + c.painter.describe(v))
}
