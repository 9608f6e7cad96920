package export

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"

	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/network/svg"
)

// Slide writes what a screen shows as an SVG figure in the shape of a slide.
func Slide(out io.Writer, e *exhibit.Exhibit) error {
	ink := vector.Light
	var key legend
	panels := drawExhibitPanels(e, ink, &key)

	page := newColumn(ink, panels.width)
	page.height = spaceBelow // the top margin
	page.addExhibitText(e, ink)
	page.add(0, panels)
	key.appendTo(page)
	page.height += spaceBelow // the bottom margin
	page = padToSlide(page)

	const scale, asciiOnly = 1, false
	return writeSVG(out, page.Writer, cmp.Or(e.Headline, e.Title), page.width, page.height, scale, asciiOnly)
}

// drawExhibitPanels draws the panels of a screen side by side, with their captions. It adds the symbols that they
// use to the legend.
func drawExhibitPanels(e *exhibit.Exhibit, ink *vector.Ink, key *legend) drawing {
	f := &Figure{Messages: true}
	for i := range e.Panels {
		shown := &e.Panels[i]
		f.Panels = append(f.Panels, Panel{At: shown.At, Title: shown.Title, note: shown.Text, showsStep: true, fromScreen: shown})
	}

	var pictures []drawing
	for i := range f.Panels {
		pictures = append(pictures, f.drawScreenPanel(&f.Panels[i], ink, key))
	}
	panelsPerRow := len(pictures)
	return f.arrangePanels(pictures, panelsPerRow, ink)
}

// addExhibitText adds the text at the top of a slide, and a blank line below it.
func (c *column) addExhibitText(e *exhibit.Exhibit, ink *vector.Ink) {
	c.addText(describeSource(e), ink.Faint, regularType)
	c.addText(e.Headline, ink.Black, boldType)
	for _, paragraph := range e.Text {
		c.addText(paragraph, ink.Black, regularType)
	}
	c.addText(e.Question, ink.Black, boldType)
	c.height += lineHeight
}

// describeSource names the run and the step that an exhibit shows.
func describeSource(e *exhibit.Exhibit) string {
	parts := []string{e.Title}
	if !e.IsConclusion {
		parts = append(parts, "Step "+strconv.Itoa(e.Panels[0].At.Step))
	}
	parts = append(parts, e.Notice)
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" || part == e.Headline }), " · ")
}

// drawScreenPanel draws a panel that was taken from the screen. Histories, networks, grids and sequence diagrams
// are redrawn as vector figures. Any other view is painted as the terminal shows it.
func (f *Figure) drawScreenPanel(p *Panel, ink *vector.Ink, key *legend) drawing {
	switch shown := p.fromScreen; {
	case shown.History != nil:
		return f.drawHistories([]*Panel{p}, ink, key)[0]
	case shown.Network != nil:
		return f.drawNetworks([]*Panel{p}, ink, key)[0]
	case shown.IsGrid:
		return f.drawGrids([]*Panel{p}, ink, key)[0]
	case shown.IsSequence && p.At.Step > 0:
		firstStep := max(1, p.At.Step-vector.MaxSteps+1) // only the latest steps fit
		f.Time = diagram.SequenceOf(p.At.Line(), firstStep, p.At.Step)
		return f.drawSequence(ink, key, false)
	}

	d := p.fromScreen.Paint(svg.Light, exhibit.Columns, 0)
	return drawing{elements: d.Elements, width: d.W, height: d.H}
}
