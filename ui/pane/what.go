package pane

import (
	"strings"

	"synod/ui/canvas"
	"synod/ui/show"
)

// What draws the "what just happened" pane: the narration at the cursor, the step in one sentence,
// its outcomes, the reason and its citation. At the start it shows the scenario's summary. If v is
// Terse, an author's note replaces the step's description, and long text is divided into Pages.
func What(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	p := v.captionPalette()
	a := cachedWhatContent(v, w)
	y := 0
	if pages := a.pagesFor(v, w, h); pages != nil {
		for y, l := range pages[min(v.Page, len(pages)-1)] {
			l.draw(c, &p, y)
		}
		return
	}
	blocks := a.allocateLines(h)
	last, unseen := hiddenBlocks(blocks)
	if v.Terse && unseen == 0 { // below the answers, the step's sentence would read as one more
		question := blocks[questionBlock]
		copy(blocks[questionBlock:], blocks[stepBlock:])
		blocks[blockCount-1] = question
	}

	for k, b := range blocks {
		left := len(b.lines) - b.n
		if k == last {
			left += unseen
		}
		for i, l := range b.lines[:b.n] {
			if left == 0 || i < b.n-1 {
				a.end = l.draw(c, &p, y)
				y++
				continue
			}
			hint := " " + moreText(left) + " · " + v.keyOf("zoom")
			l.text = truncateAtWord(l.text, w-l.x-canvas.Width(hint))
			l.draw(c, &p, y)
			drawRightAligned(c, y, hint, canvas.Select)
			a.end = w
			y++
		}
	}
	a.drawCitation(c, y, h)
}

// hiddenBlocks returns the last visible block, and the number of lines in the blocks that got no
// space.
func hiddenBlocks(blocks [blockCount]block) (last, lines int) {
	for k, b := range blocks {
		if b.n > 0 {
			last = k
		} else {
			lines += len(b.lines)
		}
	}
	return last, lines
}

// truncateAtWord returns the longest prefix of text that fits in width, ending at a space if
// possible.
func truncateAtWord(text string, width int) string {
	if canvas.Width(text) <= width {
		return text
	}
	cut := text[:canvas.Fitting(text, max(0, width))]
	if i := strings.LastIndexByte(cut, ' '); i > 0 && text[len(cut)] != ' ' {
		return cut[:i]
	}
	return cut
}

// WhatHeight returns the number of lines that What needs at width w: in all, and without the reason,
// the citation and the rest of a very long step.
func WhatHeight(v *View, w int) (all, must int) {
	a := cachedWhatContent(v, w)
	for i, b := range a.blocks {
		all += len(b.lines)
		if i != reasonBlock {
			must += len(b.lines)
		}
	}
	if step := len(a.blocks[stepBlock].lines); step > longStep {
		must -= step - longStep + len(a.blocks[outcomeBlock].lines)
	}
	if a.cite != "" && !a.citationFitsInline(w) {
		all++
	}
	return all, must
}

// citationFitsInline reports whether the citation fits after the last line.
func (wc *whatContent) citationFitsInline(w int) bool {
	for i := blockCount - 1; i >= 0; i-- {
		if lines := wc.blocks[i].lines; len(lines) > 0 {
			last := lines[len(lines)-1]
			return last.x+canvas.Width(last.text)+3+canvas.Width(wc.cite) <= w
		}
	}
	return false
}

// block is a section of the What pane, of which the first n lines are shown.
type block struct {
	lines []line
	n     int
}

// The sections of the What pane, from top to bottom.
const (
	narrationBlock = iota
	answeredBlock
	questionBlock
	stepBlock
	outcomeBlock
	reasonBlock
	blockCount
)

// whatContent is the content of the What pane, wrapped to one width.
type whatContent struct {
	blocks [blockCount]block
	cite   string
	pages  byWidth[[][]line] // by height
	lesson bool              // the narration comes first, as in a lesson
	end    int               // the x after the last line drawn
}

// defaultPriority is the order in which blocks get space. Narration is low, because it is long and
// restates the step. The explanation of an answer is high, because the user has just read what
// precedes it.
var defaultPriority = [blockCount]int{questionBlock, answeredBlock, stepBlock, outcomeBlock, narrationBlock, reasonBlock}

// lessonPriority is the order in a lesson, whose narration matters more than the step's
// description.
var lessonPriority = [blockCount]int{questionBlock, answeredBlock, narrationBlock, stepBlock, outcomeBlock, reasonBlock}

// longStep is the number of lines beyond which the description of a step yields to the narration
// and the picture.
const longStep = 6

// allocateLines distributes h lines among the blocks by priority, and returns the blocks.
func (wc *whatContent) allocateLines(h int) [blockCount]block {
	order := &defaultPriority
	if wc.lesson && len(wc.blocks[answeredBlock].lines) == 0 {
		order = &lessonPriority
	}
	// A very long description of a step leaves room for the narration.
	var held [blockCount]int
	if len(wc.blocks[stepBlock].lines) > longStep && len(wc.blocks[questionBlock].lines)+len(wc.blocks[answeredBlock].lines) == 0 {
		held[narrationBlock] = min(len(wc.blocks[narrationBlock].lines), max(0, h-longStep))
		h -= held[narrationBlock]
	}
	for _, i := range order {
		b := &wc.blocks[i]
		h += held[i]
		b.n = min(len(b.lines), h)
		h -= b.n
	}
	return wc.blocks
}

// cachedWhatContent returns the content of the What pane at width w.
func cachedWhatContent(v *View, w int) *whatContent {
	if v.Running {
		return newRunningCaption(v, w)
	}
	if v.Cache == nil {
		return newWhatContent(v, w)
	}
	return v.Cache.frame.what.get(w, func() *whatContent { return newWhatContent(v, w) })
}

func newWhatContent(v *View, w int) *whatContent {
	a := &whatContent{lesson: v.Player != nil && v.Player.Script().Head.Lesson.ID != ""}
	a.lesson = a.lesson || v.Point.Timing.Timed() // narration in a running cluster is the user's note
	a.blocks[narrationBlock].lines, a.blocks[answeredBlock].lines, a.blocks[questionBlock].lines = narrationLines(v, w)
	if v.ForViewer {
		return a
	}
	if v.Point.Parent == nil {
		if !v.Brief {
			a.fillStart(v, w)
		}
		return a
	}
	if v.isCovered(CoverSentence) {
		a.blocks[narrationBlock].lines, a.blocks[answeredBlock].lines, a.blocks[questionBlock].lines = nil, nil, nil // they would reveal the step
	}
	switch {
	case !v.Terse || v.isCovered(CoverSentence):
	case v.Quiz: // the step's description answers the prediction
		a.blocks[narrationBlock].lines = nil
	case v.hasNote():
		return a
	}
	t := v.captionText(!v.Terse && len(a.blocks[narrationBlock].lines) > 0)
	a.blocks[stepBlock].lines = wrapLine(v.formatHeadline(t), w, false)
	x := v.captionIndent()
	for _, e := range t.events {
		a.blocks[outcomeBlock].lines = append(a.blocks[outcomeBlock].lines, wrapLine(line{x: x, text: e.glyph + " " + e.text, ink: e.style}, w, false)...)
	}
	if !v.Brief {
		if !v.isCovered(CoverObserver) {
			a.blocks[outcomeBlock].lines = append(a.blocks[outcomeBlock].lines, wrapLine(line{x: x, text: t.blocked, ink: canvas.Danger}, w, false)...)
		}
		a.blocks[reasonBlock].lines = wrapLine(line{x: x, text: t.Why}, w, false)
		if !v.Terse {
			a.cite = t.Cite()
		} else if v.listReminders() == nil { // otherwise they need the spare row
			a.blocks[reasonBlock].lines = wrapReason(t.Why, w)
		}
	}
	return a
}

// fillStart fills in the scenario's title, summary and notes. A picture's caption has no optional text,
// which would be cut, and has the title and the summary only if the script says nothing.
func (wc *whatContent) fillStart(v *View, w int) {
	details := &wc.blocks[reasonBlock]
	if v.Terse {
		details = &wc.blocks[outcomeBlock]
	}
	if !v.Terse || len(v.Script) == 0 {
		wc.blocks[stepBlock].lines = wrapLine(v.formatHeadline(caption{stepText: stepText{Sentence: show.Sentence{Did: show.Clean(v.Title)}}}), w, false)
		if v.Player != nil {
			details.lines = wrapLine(line{x: v.captionIndent(), text: show.Clean(v.Player.Script().Head.Summary)}, w, false)
		}
	}
	for _, note := range v.World.System().Notes() {
		details.lines = append(details.lines, wrapLine(line{x: v.captionIndent(), text: "Note: " + note}, w, false)...)
	}
}

// drawCitation draws the citation at the right of the last line if it fits there, or else on a free
// line.
func (wc *whatContent) drawCitation(c *canvas.Canvas, y, h int) {
	w, _ := c.Size()
	n := canvas.Width(wc.cite)
	switch {
	case n == 0 || wc.blocks[reasonBlock].n < len(wc.blocks[reasonBlock].lines):
	case y > 0 && wc.end+3+n <= w:
		drawRightAligned(c, y-1, wc.cite, canvas.Frame)
	case y < h:
		drawRightAligned(c, y, wc.cite, canvas.Frame)
	}
}
