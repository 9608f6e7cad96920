package export

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"

	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/network/svg"
	"synod/ui/scene"
	"synod/ui/scene/vector"
)

// Slide writes what a screen shows as an SVG figure in the shape of a slide.
func Slide(out io.Writer, e *exhibit.Exhibit) error {
	ink := vector.Light
	f := &Figure{Messages: true}
	for i, p := range e.Panels {
		f.Panels = append(f.Panels, Panel{At: p.At, Title: p.Title, note: p.Text, showsStep: true, fromScreen: &e.Panels[i]})
	}

	var key legend
	var pictures []drawing
	for i := range f.Panels {
		pictures = append(pictures, f.drawScreenPanel(&f.Panels[i], ink, &key))
	}
	body := f.arrangePanels(pictures, len(pictures), ink)

	page := newColumn(ink, body.width)
	page.height = spaceBelow
	page.addText(describeSource(e), ink.Faint, regularType)
	page.addText(e.Headline, ink.Black, boldType)
	for _, text := range e.Text {
		page.addText(text, ink.Black, regularType)
	}
	page.addText(e.Question, ink.Black, boldType)
	page.height += lineHeight

	page.add(0, body)
	key.appendTo(page)
	page.height += spaceBelow
	page = padToSlide(page)

	const scale, asciiOnly = 1, false
	return writeSVG(out, page.Writer, cmp.Or(e.Headline, e.Title), page.width, page.height, scale, asciiOnly)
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
		firstStep := max(1, p.At.Step-vector.MostSteps+1) // only the latest steps fit
		f.Time = scene.Over(p.At.Line(), firstStep, p.At.Step)
		const timeRunsDown = false
		return f.drawSequence(ink, key, timeRunsDown)
	}

	d := p.fromScreen.Paint(svg.Light, exhibit.Columns, 0)
	return drawing{elements: d.Elements, width: d.W, height: d.H}
}
