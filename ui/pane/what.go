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
	colors := v.captionPalette()
	content := cachedWhatContent(v, w)

	pages := content.pagesFor(v, w, h)
	if pages == nil {
		content.drawUnpaged(c, v, &colors)
		return
	}
	for y, l := range pages[min(v.Page, len(pages)-1)] {
		l.draw(c, &colors, y)
	}
}

// drawUnpaged draws as much of each block of text as fits, and then the citation. A block that is cut short ends
// with a hint such as "… 3 more".
func (wc *whatContent) drawUnpaged(c *canvas.Canvas, v *View, colors *palette) {
	_, h := c.Size()
	blocks := wc.allocateLines(h)
	lastVisible, linesOfHiddenBlocks := hiddenBlocks(blocks)

	// Reordering would make the index lastVisible point at the wrong block. That is harmless only if none is hidden.
	canReorder := linesOfHiddenBlocks == 0
	if v.isShortCaption() && canReorder {
		blocks = moveQuestionToEnd(blocks)
	}

	y := 0
	for i, b := range blocks {
		shown := b.shownLines()
		omitted := len(b.lines) - len(shown)
		if i == lastVisible { // its hint also counts the blocks that got no room
			omitted += linesOfHiddenBlocks
		}
		wc.drawBlock(c, v, colors, y, shown, omitted)
		y += len(shown)
	}
	wc.drawCitation(c, y, h)
}

// moveQuestionToEnd returns the blocks with the question last. In a caption, a sentence below the question's answers
// would read as one more answer.
func moveQuestionToEnd(blocks [blockCount]block) [blockCount]block {
	question := blocks[questionBlock]
	copy(blocks[questionBlock:], blocks[questionBlock+1:])
	blocks[blockCount-1] = question
	return blocks
}

// drawBlock draws lines from row top. If further lines are omitted, the last row says how many. It records in
// wc.end the column at which that row ends, since a citation may follow there.
func (wc *whatContent) drawBlock(c *canvas.Canvas, v *View, colors *palette, top int, lines []line, omitted int) {
	w, _ := c.Size()
	for i, l := range lines {
		y := top + i
		needsHint := omitted != 0 && i == len(lines)-1
		if !needsHint {
			wc.end = l.draw(c, colors, y)
			continue
		}

		hint := " " + moreText(omitted) + " · " + v.keyOf("zoom")
		l.text = truncateAtWord(l.text, w-l.x-canvas.Width(hint))
		l.draw(c, colors, y)
		drawRightAligned(c, y, hint, canvas.Select)
		wc.end = w
	}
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

// shownLines returns the first n lines of the block, for which the pane has room.
func (b block) shownLines() []line { return b.lines[:b.n] }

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
	blocks          [blockCount]block
	cite            string
	pages           byWidth[[][]line] // by height
	favorsNarration bool              // the narration gets its lines before the step does, as in a lesson
	end             int               // the x after the last line drawn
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

// allocateLines shares h lines among the blocks of text in order of priority. It sets each block's n to the number
// of its lines that are shown, and returns the blocks.
func (wc *whatContent) allocateLines(h int) [blockCount]block {
	order := &defaultPriority
	explainsAnswer := len(wc.blocks[answeredBlock].lines) > 0 // the user has then read the narration already
	if wc.favorsNarration && !explainsAnswer {
		order = &lessonPriority
	}

	// A description of more than longStep lines must not crowd out the narration.
	reservedForNarration := 0
	if len(wc.blocks[stepBlock].lines) > longStep && !wc.hasQuestion() {
		reservedForNarration = min(len(wc.blocks[narrationBlock].lines), max(0, h-longStep))
	}

	free := h - reservedForNarration
	for _, i := range order {
		if i == narrationBlock {
			free += reservedForNarration
		}
		b := &wc.blocks[i]
		b.n = min(len(b.lines), free)
		free -= b.n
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

// newWhatContent returns the author's text at the cursor and the generated text about the step, at width w.
func newWhatContent(v *View, w int) *whatContent {
	wc := &whatContent{favorsNarration: v.favorsNarration()}
	switch {
	case v.showsOnlyAuthorText():
		wc.fillAuthorText(v, w)
	case v.isBeforeFirstStep():
		wc.fillAuthorText(v, w)
		if v.showsReasons() { // the scenario's summary counts as an explanation
			wc.fillStart(v, w)
		}
	case v.isCovered(CoverSentence): // the presenter hides the step, and the author's text would reveal it
		wc.fillStep(v, w)
	case v.isShortCaption():
		wc.fillShortCaption(v, w)
	default:
		wc.fillAuthorText(v, w)
		wc.fillStep(v, w)
	}
	return wc
}

// favorsNarration reports whether the author's notes get their rows before the generated text does. They do in a
// lesson, which teaches through its notes, and in a recording, whose notes the user has added by hand.
func (v *View) favorsNarration() bool {
	isLesson := v.Player != nil && v.Player.Script().Head.Lesson.ID != ""
	isRecording := v.Point.Timing.Timed()
	return isLesson || isRecording
}

// fillAuthorText fills in the script's notes and questions at the cursor.
func (wc *whatContent) fillAuthorText(v *View, w int) {
	notes, answered, open := narrationLines(v, w)
	wc.blocks[narrationBlock].lines = notes
	wc.blocks[answeredBlock].lines = answered
	wc.blocks[questionBlock].lines = open
}

// fillShortCaption fills in the caption below a picture. Besides any question, it has room for either the author's
// note or the description of the step. The note has priority, except in a quiz, where the description is the answer.
func (wc *whatContent) fillShortCaption(v *View, w int) {
	wc.fillAuthorText(v, w)

	switch {
	case v.Quiz:
		wc.blocks[narrationBlock].lines = nil // drops the note, and keeps the question
		wc.fillStep(v, w)
	case !v.hasNote():
		wc.fillStep(v, w)
	}
}

// fillStep fills in the step's sentence, its outcomes and, if v shows reasons, the explanation.
func (wc *whatContent) fillStep(v *View, w int) {
	isFullPane := !v.isShortCaption()

	// The sentence normally names only the main action, and the reason names the others. An author's narration may
	// leave no room for the reason, so the sentence must then name every action.
	allActions := isFullPane && len(wc.blocks[narrationBlock].lines) > 0
	t := v.captionText(allActions)
	wc.blocks[stepBlock].lines = v.formatHeadline(t).wrap(w)

	indent := v.captionIndent()
	outcomes := &wc.blocks[outcomeBlock]
	for _, e := range t.events {
		outcomes.lines = append(outcomes.lines, line{x: indent, text: e.glyph + " " + e.text, ink: e.style}.wrap(w)...)
	}
	if !v.showsReasons() {
		return
	}

	if !v.hidesGlobalFacts() { // no single node knows what blocks progress
		outcomes.lines = append(outcomes.lines, line{x: indent, text: t.blocked, ink: canvas.Danger}.wrap(w)...)
	}

	wc.blocks[reasonBlock].lines = v.reasonLines(t.Why, w)
	if isFullPane {
		wc.cite = t.Cite()
	}
}

// reasonLines wraps a step's reason to width w. A terse caption starts each sentence on a new row, unless reminders
// need the spare rows.
func (v *View) reasonLines(reason string, w int) []line {
	if v.Terse && v.listReminders() == nil {
		return wrapReason(reason, w)
	}
	return wrapLine(line{x: v.captionIndent(), text: reason}, w, false)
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
