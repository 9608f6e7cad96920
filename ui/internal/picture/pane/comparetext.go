package pane

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/emphasis"
	"synod/ui/internal/text/textwidth"
)

// This file lays out the text of a comparison. Each run has its own between its title and its
// picture. What applies to both is above them.

// textRank is the order in which the parts of a comparison's text get rows.
type textRank uint8

const (
	questionRank textRank = iota
	answerRank
	stepRank
	narrationRank
	outcomeRank
	// The ranks from here on take no rows from the pictures, and are shown whole or not at all.
	asideRank
	differenceRank
	chapterRank
	reasonRank
	rankCount
)

// textPart is a piece of a comparison's text, of which the first shown lines are drawn.
type textPart struct {
	rank  textRank
	lines []line
	shown int
}

// textArea is the text of one run, or of both, from top to bottom.
type textArea []textPart

func (a *textArea) add(rank textRank, lines []line) {
	*a = append(*a, textPart{rank: rank, lines: lines})
}

func (a textArea) height() (rows int) {
	for _, part := range a {
		rows += part.shown
	}
	return rows
}

// comparedText is all the text of a comparison.
type comparedText struct {
	both       textArea
	runs       [2]textArea
	sideBySide bool
}

// minComparedPicture is the height to which text may shrink a picture: three cards, or five logs.
const minComparedPicture = 6

// DrawText draws the text of the comparison, and returns the row for each run's title and the area
// for its picture. The runs are side by side, or else stacked. Until they differ, the first has the whole
// width, and the second's rectangles are empty.
func (b *ComparisonView) DrawText(c *canvas.Canvas, sideBySide bool) (titles, pictures [2]canvas.Rect) {
	w, h := c.Size()
	levels, runW := 2, w
	switch {
	case b.isOnePicture():
		levels, sideBySide = 1, true
		defer func() { titles[1], pictures[1] = canvas.Rect{}, canvas.Rect{} }()
	case sideBySide:
		levels, runW = 1, w/2-1
	}
	h -= levels // the titles
	pictureH := max(0, h-max(4, h/3-3)) / levels
	text := b.composeText(w-2, runW-2, sideBySide, b.View[0].FitsLargeText)
	text.allocate(questionRank, asideRank, h)
	if text.height() > h-levels*pictureH {
		text = b.composeText(w-2, runW-2, sideBySide, false)
		text.allocate(questionRank, asideRank, h-levels*min(pictureH, max(minComparedPicture, b.PictureRows)))
		pictureH = min(pictureH, (h-text.height())/levels)
	}
	textH := h - levels*pictureH
	text.allocate(asideRank, rankCount, textH)

	// The pictures are placed from the bottom, so that they stay where they are as the text changes.
	runH := [2]int{text.runs[0].height(), text.runs[1].height()}
	if sideBySide {
		runH[0] = max(runH[0], runH[1])
		runH[1] = runH[0]
	}
	if !b.sharesText() {
		runH = growEvenly(runH, textH-text.height(), sideBySide)
	}
	bottom := h + levels
	for i := 1; i >= 0; i-- {
		pictures[i] = canvas.Rect{Y: bottom - pictureH, W: runW, H: pictureH}
		if sideBySide {
			pictures[i].X = i * (w - runW)
		}
		if sideBySide && b.Mirrored {
			pictures[i].X = w - runW - pictures[i].X
		}
		titles[i] = canvas.Rect{X: pictures[i].X, Y: pictures[i].Y - runH[i] - 1, W: runW, H: 1}
		text.runs[i].draw(c.In(canvas.Rect{X: titles[i].X + 1, Y: titles[i].Y + 1, W: runW - 2, H: runH[i]}), &b.View[i])
		if !sideBySide {
			bottom = titles[i].Y
		}
	}
	text.both.draw(c.In(canvas.Rect{X: 1, W: w - 2, H: titles[0].Y}), &b.View[0])
	return titles, pictures
}

// growEvenly adds spare rows to the heights of the two runs' text, so that they become as equal as
// possible.
func growEvenly(heights [2]int, spare int, sideBySide bool) [2]int {
	if sideBySide {
		return [2]int{heights[0] + spare, heights[1] + spare}
	}
	total := heights[0] + heights[1] + spare
	second := min(max(heights[1], total/2), total-heights[0])
	return [2]int{total - second, second}
}

func (t *comparedText) height() int {
	if t.sideBySide {
		return t.both.height() + max(t.runs[0].height(), t.runs[1].height())
	}
	return t.both.height() + t.runs[0].height() + t.runs[1].height()
}

// allocate shows as much of the ranks in [from, to) as keeps the text within rows. A question is shown
// whole, and then every part gets a line, so that none is left out without a sign.
func (t *comparedText) allocate(from, to textRank, rows int) {
	if from == questionRank {
		t.growRank(questionRank, rows, rows)
	}
	for _, lines := range []int{1, rows} {
		for rank := from; rank < to; rank++ {
			t.growRank(rank, lines, rows)
		}
	}
}

// growRank shows up to so many lines of each part of a rank, which grow at the same pace.
func (t *comparedText) growRank(rank textRank, lines, rows int) {
	for line := range lines {
		for _, area := range []textArea{t.both, t.runs[0], t.runs[1]} {
			for i := range area {
				part := &area[i]
				if part.rank != rank || part.shown != line || line >= len(part.lines) {
					continue
				}
				part.shown++
				if rank >= asideRank {
					part.shown = len(part.lines)
				}
				if t.height() > rows {
					part.shown = line
				}
			}
		}
	}
}

func (a textArea) draw(c *canvas.Canvas, v *View) {
	w, _ := c.Size()
	p, y := newPalette(v.World.System()), 0
	for _, part := range a {
		for i, l := range part.lines[:part.shown] {
			if left := len(part.lines) - part.shown; left > 0 && i == part.shown-1 {
				hint := " " + moreText(left) + " · " + v.keyOf("zoom")
				l.text = truncateAtWord(l.text, w-l.x-textwidth.Cells(hint))
				drawRightAligned(c, y, hint, canvas.Select)
			}
			if l.word != nil {
				c.LargeText(0, y, l.word.text, l.word.ink, false)
			}
			l.draw(c, &p, y)
			y++
		}
	}
}

// sharesText reports whether both runs have taken the same step to the same state, so that one
// description serves both.
func (b *ComparisonView) sharesText() bool {
	left, right := &b.View[0], &b.View[1]
	return b.Node != "" || (left.Diff.None() && left.Point.Step == right.Point.Step && left.Point.Choice == right.Point.Choice)
}

// isOnePicture reports whether the two runs have been the same so far.
func (b *ComparisonView) isOnePicture() bool {
	return b.Node == "" && b.Beat.First == nil && b.Moments == 0 && b.sharesText()
}

// composeText returns the text, wrapped to width w above both runs and to runW above one. With
// large, the answers are in large letters.
func (b *ComparisonView) composeText(w, runW int, sideBySide, large bool) *comparedText {
	t := &comparedText{sideBySide: sideBySide}
	switch {
	case b.Node != "":
		lines := append(b.firstDifferenceLines(w), b.stepLines(w)...)
		if b.IsLocalView {
			lines = append(lines, b.stateDifferenceLines(w)...)
		}
		t.both.add(questionRank, lines)
		return t
	case b.PictureRows > 0 && b.Moments == 0 && b.Question == nil && !b.sharesText():
		b.addBriefly(t, w, runW)
		return t
	case b.showsAnswers():
		t.both.add(questionRank, b.headingLines(w))
	case b.Question == nil && !b.sharesText():
		t.both.add(differenceRank, wrapLine(line{text: b.describeDivergence(), ink: emphasis.Warning.Bold()}, w, false))
	}
	areas, areaW := [2]*textArea{&t.runs[0], &t.runs[1]}, runW
	if b.sharesText() {
		areas, areaW = [2]*textArea{&t.both, &t.both}, w
	}
	for i, area := range areas {
		if b.showsAnswers() {
			t.runs[i] = append(t.runs[i], textPart{rank: answerRank, lines: b.answerLines(i, runW, large)})
		}
		if i == 0 || !b.sharesText() {
			b.addRun(area, i, areaW)
		}
		if b.Question != nil && b.QuestionSide == i {
			area.add(questionRank, questionLines(&b.View[0], b.Question, areaW))
		}
	}
	return t
}

// addBriefly adds the text of two runs whose pictures tell the outcomes: the step, once if it is the same in
// both, the narration across the whole width, and any answers.
func (b *ComparisonView) addBriefly(t *comparedText, w, runW int) {
	left, right := &b.View[0], &b.View[1]
	switch idle := b.describeIdleSecond(); {
	case left.Point.Parent == nil:
	case idle == "" && left.captionText(false).Did == right.captionText(false).Did:
		t.both.add(stepRank, wrapLine(left.formatHeadline(left.captionText(false)), w, false))
	default:
		b.addStep(&t.runs[0], 0, runW, false)
		b.addStep(&t.runs[1], 1, runW, false)
	}
	t.both.add(narrationRank, captionLines(left, w))
	if !b.showsAnswers() {
		return
	}
	t.both.add(questionRank, b.headingLines(w))
	for i := range t.runs {
		t.runs[i] = slices.Insert(t.runs[i], 0, textPart{rank: answerRank, lines: b.answerLines(i, runW, false)})
	}
}

// showsAnswers reports whether the screen shows a question that the runs answer differently.
func (b *ComparisonView) showsAnswers() bool {
	return b.Contrast.Question != "" && b.Question == nil && b.View[0].Covered&(CoverSentence|CoverObserver) == 0
}

// headingLines returns the question that the runs answer differently, with the number of the moment.
func (b *ComparisonView) headingLines(w int) []line {
	heading := line{text: b.Contrast.Question, ink: canvas.Select.Bold()}
	if b.Moments == 0 {
		return wrapLine(heading, w, false)
	}
	moment := fmt.Sprintf("moment %d of %d", b.Moment, b.Moments)
	lines := wrapLine(heading, w-len(moment)-1, false)
	lines[0].beside = &line{x: w - len(moment), text: moment}
	return lines
}

// describeDivergence is DescribeFirstDifference in one line. A difference from the start is mentioned only there.
func (b *ComparisonView) describeDivergence() string {
	switch f := b.Beat.First; {
	case f == nil:
	case f.Left.Parent != nil:
		return fmt.Sprintf("The runs have differed since step %d; %s lists how.", f.Left.Step, b.View[0].keyOf("zoom"))
	case b.View[0].Point.Parent != nil:
		return ""
	}
	return b.DescribeFirstDifference()
}

// minReasonWidth is the space that a reason needs beside an answer in large letters.
const minReasonWidth = 16

// answerLines returns the answer of run i and its reason. An answer keeps its colour if the runs are
// swapped.
func (b *ComparisonView) answerLines(i, w int, large bool) (out []line) {
	a, v := &b.Contrast.Answers[i], &b.View[i]
	ink := canvas.Hue(0)
	switch {
	case strings.HasPrefix(a.Word, narrate.GistViolation.Mark()):
		ink = canvas.Danger
	case a.Word > b.Contrast.Answers[1-i].Word:
		ink = canvas.Hue(1)
	}
	label := " answer: " + a.Word + " "
	if a.Kind == narrate.GistViolation || b.Contrast.Answers[1-i].Kind == narrate.GistViolation { // ✗ and ✓ are label enough
		label = " " + a.Word + " "
	}
	first := line{mark: label, style: emphasis.Fill(ink), x: textwidth.Cells(label) + 1, text: a.Why}
	wide := canvas.LargeTextWidth(a.Word)
	large = large && wide > 0 && wide+2+minReasonWidth <= w
	if large {
		first.mark, first.x = "", wide+2
	}
	lines := wrapLine(first, w, false)
	if did := v.visibleStepText(v.Point).Did; len(lines) == 0 || (did != "" && strings.HasSuffix(a.Why, did)) {
		first.text = "" // the step's sentence follows
		lines = []line{first}
	}
	out = append(out, lines...)
	if large {
		out = append(out, make([]line, max(0, canvas.LargeTextHeight-len(out)))...)
		out[0].word = &bigWord{text: a.Word, ink: ink.Bold()}
	}
	return out
}

// addStep adds the last step of run i (0 or 1) of a comparison to area, at width w: the headline, the outcomes and
// the reason. Without allActions, the headline has only the step's main action. If the second run did not follow the
// first run's step, it gets a sentence on why instead. Parts that the presenter covers are left out.
func (b *ComparisonView) addStep(area *textArea, i, w int, allActions bool) {
	v := &b.View[i]
	if text := b.describeIdleSecond(); i == 1 && text != "" && v.Covered == 0 {
		area.add(stepRank, line{x: v.captionIndent(), text: text, ink: canvas.Plain.Bold()}.wrap(w))
		return
	}
	if v.isBeforeFirstStep() {
		return
	}

	t := v.captionText(allActions)
	indent := v.captionIndent()
	area.add(stepRank, v.formatHeadline(t).wrap(w))
	if v.isCovered(CoverObserver) {
		return
	}

	// Leave out the outcomes that are on the screen already: a violation that answers the comparison's question, and
	// the node's own milestones, which the headline states.
	isAnswer := func(e event) bool {
		return e.kind == narrate.Violated && b.showsAnswers() && b.Contrast.Answers[i].Kind == narrate.GistViolation
	}
	answerIndex := slices.IndexFunc(t.events, isAnswer)
	var outcomes []line
	for k, e := range t.events {
		if k != answerIndex && !e.isLocalMilestone {
			outcomes = append(outcomes, line{x: indent, text: e.glyph + " " + e.text, ink: e.style}.wrap(w)...)
		}
	}
	blockage := line{x: indent, text: t.blocked.String(), ink: canvas.Danger}.wrap(w)
	area.add(outcomeRank, append(outcomes, blockage...))

	// If one text serves both runs but their reasons differ, make clear that this reason holds for only one.
	if other := &b.View[1]; b.sharesText() && t.Why != "" && t.Why != other.captionText(allActions).Why {
		t.Why = "In this run: " + t.Why
	}
	if b.Question == nil && !b.View[0].AsksLater { // the reason might answer an open or deferred question
		area.add(reasonRank, line{x: indent, text: t.Why}.wrap(w))
	}
}

// addRun adds the chapter, the last step and the narration of run i. A script that starts without
// narration is introduced by its summary. The narration yields to a question, and to the answers at a
// shared moment, which follow it.
func (b *ComparisonView) addRun(area *textArea, i, w int) {
	v, rank := &b.View[i], narrationRank
	for _, e := range v.VisibleEntries() {
		if e.Kind == script.Chapter && v.Covered == 0 {
			area.add(chapterRank, entryLines(v, e, w))
		}
	}
	narration := captionLines(v, w)
	if narration == nil && v.Point.Parent == nil && v.Source != nil {
		narration = quoteLines(v.Source.Head.Summary, w)
	}
	b.addStep(area, i, w, narration == nil && b.Question == nil)
	if b.Question != nil || (b.showsAnswers() && b.Moments > 0) {
		rank = asideRank
	}
	area.add(rank, narration)
}
