package picture

import (
	"strings"

	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session"
)

// AlgorithmOf returns the page of the algorithm that a card shows, or nil. A question's page has no marks.
func AlgorithmOf(c session.Card) *algorithm.Page {
	return algorithm.RequestedPage(c.Diagram, c.Point, c.Kind == session.QuestionCard)
}

// drawAlgorithm draws a page for a phone: the gutter, and the code or a value after its indentation.
func drawAlgorithm(page *algorithm.Page) *Picture {
	const columns, gutterColumns = 52, 4
	const lineHeight, columnWidth = 22, 7

	p := &Picture{}
	for i, placed := range page.Layout(algorithm.Options{W: columns, H: algorithm.Unlimited}) {
		p.Lines = append(p.Lines, placed.Line)

		column, y := 0, margin+lineHeight/2+i*lineHeight
		for _, span := range placed.Line {
			text := strings.TrimLeft(span.Text, " ")
			indent := len(span.Text) - len(text)

			hue := network.Plain
			if span.Style == faultHue {
				hue = faultHue
			}
			x := margin + (column+indent)*columnWidth
			if column >= gutterColumns {
				x += margin
			}
			p.addText(textLeft, x, y, text, hue)
			column += network.Width(span.Text)
		}
	}
	return p
}
