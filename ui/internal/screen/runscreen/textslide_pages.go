package runscreen

import (
	"fmt"
	"slices"

	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	playlistfile "synod/ui/internal/storage/playlist"
	"synod/ui/internal/text/textwidth"
)

// textPages draws a slide of text, which it holds wrapped for one size of window.
type textPages struct {
	title []string
	pages [][]string // at least one
}

// paginateSlide divides a slide into pages for a window of w by h cells. A paragraph is split only if it is longer than
// a page.
func paginateSlide(slide playlistfile.Slide, w, h int) textPages {
	const maxTitleRows = 3
	const otherRows = 3 // a blank one below the title, the page's number, and the bar

	width := max(1, captionWidth(w))
	title := textwidth.Wrap(narrate.Clean(slide.Title), width)
	paragraphs := prose.FormatEach(slide.Paragraphs, narrate.Clean)
	if len(title) > maxTitleRows { // the text then has it in full
		paragraphs = slices.Insert(paragraphs, 0, narrate.Clean(slide.Title))
		title = []string{textwidth.Wrap(narrate.Clean(slide.Title), max(1, width-1))[0] + "…"}
	}

	rows := max(1, h-len(title)-otherRows)
	pages := [][]string{nil}
	for _, paragraph := range paragraphs {
		for lines := range slices.Chunk(textwidth.Wrap(paragraph, width), rows) {
			switch last := &pages[len(pages)-1]; {
			case *last == nil:
				*last = lines
			case len(*last)+1+len(lines) <= rows:
				*last = slices.Concat(*last, []string{""}, lines)
			default:
				pages = append(pages, lines)
			}
		}
	}
	return textPages{title, pages}
}

// measure returns the room for the title and any page, with a margin of one cell on each side.
func (t textPages) measure() (w, h int) {
	for _, page := range t.pages {
		h = max(h, len(t.title)+1+len(page))
		for _, line := range slices.Concat(t.title, page) {
			w = max(w, textwidth.Cells(line)+2)
		}
	}
	return w, h
}

// draw draws the title and a page as one block in the middle, which has the same place on all pages. The last row has the
// hint, and the page's number if there are several.
func (t textPages) draw(c *canvas.Canvas, page int, hint string) {
	page = min(page, len(t.pages)-1)
	w, h := c.Size()
	blockW, blockH := t.measure()
	x, y := max(0, (w-blockW)/2), max(0, (h-1-blockH)/2)

	drawTitleBand(c.In(canvas.Rect{X: x, Y: y, W: blockW, H: len(t.title)}), t.title)
	for i, line := range t.pages[page] {
		c.Text(x+1, y+len(t.title)+1+i, line, canvas.Plain)
	}

	if len(t.pages) > 1 {
		number := fmt.Sprintf("page %d of %d", page+1, len(t.pages))
		w -= len(number) + 1
		c.Text(w, h-1, number, canvas.Muted)
	}
	c.Text(max(0, (w-textwidth.Cells(hint))/2), h-1, hint, canvas.Muted)
}
