package pane

import (
	"slices"
	"strings"

	"synod/engine/script"
	"synod/internal/prose/ranked"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
)

// DrawCaption draws the "what just happened" pane: the narration at the cursor, the step in one sentence,
// its outcomes, the reason and its citation. At the start it shows the scenario's summary. If v is
// Terse, an author's note replaces the step's description, and long text is divided into pages.
func DrawCaption(c *canvas.Canvas, v *View) {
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

// drawUnpaged draws as much of each block of text as fits, and then the citation for the step's reason.
func (wc *whatContent) drawUnpaged(c *canvas.Canvas, v *View, colors *palette) {
	_, h := c.Size()
	blocks := wc.fitBlocks(h)
	isReasonCut := blocks[reasonBlock].omitted > 0

	y := 0
	lastLineEnd := 0
	for _, b := range v.arrangeBlocks(blocks) {
		if len(b.lines) > 0 {
			lastLineEnd = b.draw(c, v, colors, y)
			y += len(b.lines)
		}
	}

	if !isReasonCut {
		drawCitation(c, wc.cite, y, lastLineEnd)
	}
}

// arrangeBlocks returns the blocks of text ready for drawing, from top to bottom. A block that got no room cannot show
// its own hint ("… 3 more"), so the hint of the last visible block counts those lines too.
func (v *View) arrangeBlocks(blocks [blockCount]block) [blockCount]block {
	lastVisible := 0
	hiddenLines := 0
	for i, b := range blocks {
		if len(b.lines) > 0 {
			lastVisible = i
		} else {
			hiddenLines += b.omitted
		}
	}

	if hiddenLines > 0 {
		blocks[lastVisible].omitted += hiddenLines
		return blocks // in their usual order, which keeps that hint at the bottom
	}
	if v.isShortCaption() {
		return moveQuestionToEnd(blocks)
	}
	return blocks
}

// moveQuestionToEnd returns the blocks with the question last. In a caption, a sentence below the question's answers
// would read as one more answer.
func moveQuestionToEnd(blocks [blockCount]block) [blockCount]block {
	question := blocks[questionBlock]
	copy(blocks[questionBlock:], blocks[questionBlock+1:])
	blocks[blockCount-1] = question
	return blocks
}

// draw draws a block, which must not be empty, from row top. If lines are omitted, its last row ends with a hint such
// as "… 3 more". It returns the column at which the last row ends.
func (b block) draw(c *canvas.Canvas, v *View, colors *palette, top int) (end int) {
	last := len(b.lines) - 1
	for i, l := range b.lines[:last] {
		l.draw(c, colors, top+i)
	}

	lastLine := b.lines[last]
	if b.omitted == 0 {
		return lastLine.draw(c, colors, top+last)
	}

	w, _ := c.Size()
	hint := " " + moreText(b.omitted) + " · " + v.keyOf("zoom")
	lastLine.text = truncateAtWord(lastLine.text, w-lastLine.x-textwidth.Cells(hint))
	lastLine.draw(c, colors, top+last)
	drawRightAligned(c, top+last, hint, canvas.Select)
	return w
}

// truncateAtWord returns the longest prefix of text that fits in width, ending at a space if
// possible.
func truncateAtWord(text string, width int) string {
	if textwidth.Cells(text) <= width {
		return text
	}
	cut := text[:textwidth.Fitting(text, max(0, width))]
	if i := strings.LastIndexByte(cut, ' '); i > 0 && text[len(cut)] != ' ' {
		return cut[:i]
	}
	return cut
}

// CaptionHeight returns the number of lines that DrawCaption needs at width w: in all, and without the reason,
// the citation and the rest of a very long step.
func CaptionHeight(v *View, w int) (all, must int) {
	a := cachedWhatContent(v, w)
	for i, b := range a.blocks {
		all += len(b.lines)
		mayBeCut := i == reasonBlock || (i == blockageBlock && (v.Terse || len(a.blocks[stepBlock].lines) > longStep))
		if !mayBeCut {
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
			return last.x+textwidth.Cells(last.text)+3+textwidth.Cells(wc.cite) <= w
		}
	}
	return false
}

// block is a section of the caption pane.
type block struct {
	lines   []line
	omitted int // the number of further lines that did not fit
}

// The sections of the caption pane, from top to bottom.
const (
	narrationBlock = iota
	answeredBlock
	questionBlock
	stepBlock
	outcomeBlock
	blockageBlock
	reasonBlock
	chapterBlock // the title of the next chapter, below a generated caption
	blockCount
)

// whatContent is the content of the caption pane, wrapped to one width.
type whatContent struct {
	blocks           [blockCount]block
	blockage, reason ranked.Text // the sentences of blockageBlock and reasonBlock
	cite             string
	pages            byWidth[[][]line] // by height
	favorsNarration  bool              // the narration gets its lines before the step does, as in a lesson
}

// defaultPriority is the order in which blocks get space. Narration is low, because it is long and
// restates the step. The explanation of an answer is high, because the user has just read what
// precedes it.
var defaultPriority = [blockCount]int{questionBlock, answeredBlock, stepBlock, outcomeBlock,
	blockageBlock, narrationBlock, chapterBlock, reasonBlock}

// lessonPriority is the order in a lesson, whose narration matters more than the step's
// description.
var lessonPriority = [blockCount]int{questionBlock, answeredBlock, narrationBlock, stepBlock,
	outcomeBlock, blockageBlock, chapterBlock, reasonBlock}

// longStep is the number of lines beyond which the description of a step yields to the narration
// and the picture.
const longStep = 6

// fitBlocks returns the blocks of text, cut to h lines in all. The blocks get their lines in order of priority.
func (wc *whatContent) fitBlocks(h int) (fitted [blockCount]block) {
	reserved := wc.linesReservedForNarration(h)
	free := h - reserved

	for _, i := range wc.blocksByPriority() {
		if i == narrationBlock {
			free += reserved
		}

		lines := wc.blocks[i].lines
		shown := min(len(lines), free)
		fitted[i] = block{lines: lines[:shown], omitted: len(lines) - shown}
		free -= shown
	}
	return fitted
}

// blocksByPriority returns the indexes of the blocks of text, in the order in which they get space. A lesson favors
// its narration, but only until the question is answered: by then the user has read the narration.
func (wc *whatContent) blocksByPriority() [blockCount]int {
	isAnswered := len(wc.blocks[answeredBlock].lines) > 0
	if wc.favorsNarration && !isAnswered {
		return lessonPriority
	}
	return defaultPriority
}

// linesReservedForNarration returns how many of h lines are set aside, so that a long description of the step does not
// crowd out the author's narration. The step keeps longStep lines. Nothing is reserved if a question needs the room.
func (wc *whatContent) linesReservedForNarration(h int) int {
	isStepLong := len(wc.blocks[stepBlock].lines) > longStep
	if !isStepLong || wc.hasQuestion() {
		return 0
	}

	spare := max(0, h-longStep)
	return min(len(wc.blocks[narrationBlock].lines), spare)
}

// cachedWhatContent returns the content of the caption pane at width w.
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
	case v.Quiz && v.hasOpenQuestion() && v.isCovered(CoverSentence): // the last step stays hidden
		_, _, wc.blocks[questionBlock].lines = narrationLines(v, w)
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
	isLesson := v.Source != nil && v.Source.Head.Lesson.ID != ""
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
		isOtherText := func(e *script.Entry) bool { return e.Kind != script.Chapter }
		if !slices.ContainsFunc(v.Script, isOtherText) { // the step comes before the next chapter
			wc.blocks[chapterBlock], wc.blocks[narrationBlock] = wc.blocks[narrationBlock], block{}
		}
		wc.fillStep(v, w)
	}
}

// fillStep fills in the step's sentence, its outcomes and, if v shows reasons, the explanation.
func (wc *whatContent) fillStep(v *View, w int) {
	isFullPane := !v.isShortCaption()

	// The sentence normally names only the main action, and the reason names the others. An author's narration may
	// leave no room for the reason, so the sentence must then name every action.
	allActions := isFullPane && len(wc.blocks[narrationBlock].lines) > 0
	wc.fillCaption(v, v.captionText(allActions), w)
}

// fillCaption is fillStep for a given caption.
func (wc *whatContent) fillCaption(v *View, t caption, w int) {
	wc.blocks[stepBlock].lines = v.formatHeadline(t).wrap(w)
	wc.blocks[outcomeBlock].lines = v.outcomeLines(&t.stepText, w)
	if !v.showsReasons() {
		return
	}

	if !v.hidesGlobalFacts() { // no single node knows of a blockage
		wc.blockage = t.blocked
		wc.blocks[blockageBlock].lines = v.formatBlockage(t.blocked).wrap(w)
	}
	wc.reason = t.rankedReason()
	wc.blocks[reasonBlock].lines = v.reasonLines(t.Why, w)
	if !v.isShortCaption() {
		wc.cite = t.Cite()
	}
}

// outcomeLines renders a step's outcomes at width w.
func (v *View) outcomeLines(t *stepText, w int) (lines []line) {
	indent := v.captionIndent()
	for _, e := range t.events {
		outcome := line{x: indent, text: e.glyph + " " + e.text, ink: e.style}
		lines = append(lines, outcome.wrap(w)...)
	}
	return lines
}

// formatBlockage returns the sentences on why the cluster is blocked as an unwrapped line.
func (v *View) formatBlockage(blockage ranked.Text) line {
	return line{x: v.captionIndent(), text: blockage.String(), ink: canvas.Danger}
}

// reasonLines wraps a step's reason to width w. A terse caption starts each sentence on a new row, unless reminders
// need the spare rows.
func (v *View) reasonLines(reason string, w int) []line {
	if v.Terse && v.listReminders() == nil {
		return wrapReason(reason, w)
	}
	return line{x: v.captionIndent(), text: reason}.wrap(w)
}

// fillStart fills in the scenario's title, summary and notes. A picture's caption has no optional text,
// which would be cut, and has the title and the summary only if the script says nothing.
func (wc *whatContent) fillStart(v *View, w int) {
	details := &wc.blocks[reasonBlock]
	if v.Terse {
		details = &wc.blocks[outcomeBlock]
	}
	if !v.Terse || len(v.Script) == 0 {
		titleOnly := caption{Did: narrate.Clean(v.Title)}
		wc.blocks[stepBlock].lines = wrapLine(v.formatHeadline(titleOnly), w, false)
		if v.Source != nil {
			details.lines = wrapLine(line{x: v.captionIndent(), text: narrate.Clean(v.Source.Head.Summary)}, w, false)
		}
	}
	for _, note := range v.World.System().Notes() {
		details.lines = append(details.lines, wrapLine(line{x: v.captionIndent(), text: "Note: " + note}, w, false)...)
	}
}

// drawCitation draws a citation at the right edge, after a text of textRows rows whose last line ends at column
// lastLineEnd. The citation shares that line if it fits there, and otherwise takes the next row, if there is one.
func drawCitation(c *canvas.Canvas, citation string, textRows, lastLineEnd int) {
	const gap = 3
	citationWidth := textwidth.Cells(citation)
	if citationWidth == 0 {
		return
	}

	w, h := c.Size()
	switch {
	case textRows > 0 && lastLineEnd+gap+citationWidth <= w:
		drawRightAligned(c, textRows-1, citation, canvas.Frame)
	case textRows < h:
		drawRightAligned(c, textRows, citation, canvas.Frame)
	}
}
