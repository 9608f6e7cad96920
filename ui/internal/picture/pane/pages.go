package pane

import (
	"regexp"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
)

// CaptionPages returns the number of pages into which DrawCaption divides its text in w by h cells. It returns 0 for
// text that has to be seen at once, such as an open question with its answers.
func CaptionPages(v *View, w, h int) int { return len(cachedWhatContent(v, w).pagesFor(v, w, h)) }

// hasNote reports whether an author has written about the step at the cursor.
func (v *View) hasNote() bool {
	return slices.ContainsFunc(v.VisibleEntries(), func(e *script.Entry) bool { return e.Kind == script.Narrate })
}

// pagesFor divides the caption below a picture into pages of h lines, and caches them. It returns nil if the text is
// not such a caption, or has an open question, which must be seen together with its answers.
func (wc *whatContent) pagesFor(v *View, w, h int) [][]line {
	isCaption := v.Terse || v.Running
	isAnswered := len(wc.blocks[questionBlock].lines) == 0 && slices.ContainsFunc(v.Script, v.isAnsweredQuestion)
	if !isCaption || (wc.hasQuestion() && !isAnswered) || h < 1 {
		return nil
	}
	return wc.pages.get(h, func() [][]line { return wc.buildPages(v, w, h) })
}

// hasQuestion reports whether the content includes a question, open or answered.
func (wc *whatContent) hasQuestion() bool {
	return len(wc.blocks[questionBlock].lines) > 0 || len(wc.blocks[answeredBlock].lines) > 0
}

// buildPages lays a caption out in pages of w by h cells. If one page is enough, its spare rows remind the user of
// an earlier violation and of rules that are switched off.
func (wc *whatContent) buildPages(v *View, w, h int) [][]line {
	// Sometimes the reminder of a violation matters so much that the caption is shortened to make room for it.
	if page := wc.shortenedPageWithReminder(v, w, h); page != nil {
		return [][]line{page}
	}

	var all []line
	for _, b := range wc.blocks {
		all = append(all, b.lines...)
	}
	if len(all) > h {
		return paginateCaption(v, w, h)
	}

	p := paginator{w: w, h: h, page: all}
	for _, reminder := range v.listReminders() {
		p.fillPage(line{text: reminder, ink: canvas.Frame})
	}
	return [][]line{p.page}
}

// unlimitedWidth is a width at which each paragraph takes one line.
const unlimitedWidth = 1 << 30

// paginateCaption divides the caption into pages of w by h cells. An author's text, the step's action and outcomes, a
// risk to data and a new blockage get as many pages as they need. The other sentences are cut by rank to the room that
// is left, so that stepping does not turn into reading.
func paginateCaption(v *View, w, h int) [][]line {
	content := cachedWhatContent(v, unlimitedWidth)

	var paragraphs []line
	for _, b := range content.blocks[:blockageBlock] {
		paragraphs = append(paragraphs, b.lines...)
	}

	start := paginator{w: w, h: h}
	for _, paragraph := range paragraphs {
		start.addParagraph(paragraph)
	}
	endsWithLongHeadline := len(paragraphs) == 1 && len(content.blockage) == 0 && len(start.page) > 1

	layOut := func(kept ranked.Text) [][]line {
		p := paginator{w, h, slices.Clone(start.full), slices.Clone(start.page)}
		reason := kept.Without(content.blockage)
		paragraph := line{text: reason.String()}
		hasRunOn := endsWithLongHeadline && p.runOn(paragraph)
		if !hasRunOn {
			p.addParagraph(v.formatBlockage(kept.Without(reason)))
			p.addParagraph(paragraph)
		}

		// On a full page, the date follows the headline. Failing that, a sentence has to make room.
		dated, headline := v.addDate(p.page, w), v.addDate(start.page, w)
		fitsAfterHeadline := !hasRunOn && len(p.full) == len(start.full) && len(headline) == len(start.page)
		switch {
		case len(dated) <= h:
			p.page = dated
		case fitsAfterHeadline:
			copy(p.page, headline)
		case len(kept) > 0:
			p.full, p.page = append(p.full, p.page), dated[h:]
		}

		for _, title := range content.blocks[chapterBlock].lines {
			p.addParagraph(title)
		}
		return append(p.full, p.page)
	}

	pages := len(layOut(ranked.Join(content.blockage.AtLeast(ranked.Quorum), content.reason.AtLeast(ranked.Risk))))
	if v.Running { // no key turns a page
		pages = len(start.full) + 1
	}

	// Counting cells is much cheaper than a layout, and rules out most texts that are too long.
	freeRows := (pages-len(start.full))*h - len(start.page)
	if endsWithLongHeadline {
		freeRows++
	}
	fits := func(kept ranked.Text) bool {
		return textwidth.Cells(kept.String()) <= freeRows*(w+1) && len(layOut(kept)) <= pages
	}
	return layOut(ranked.Join(content.blockage, content.reason).Fit(fits))
}

// paginator breaks paragraphs into pages of w by h cells, between sentences.
type paginator struct {
	w, h int
	full [][]line
	page []line
}

// clauseEnd matches the gap between two parts of a sentence.
var clauseEnd = regexp.MustCompile(`[,;:] +|[，；]`)

// cutClause returns the first part of a sentence, and the others.
func cutClause(text string) (first, rest string) {
	gap := clauseEnd.FindStringIndex(text)
	if gap == nil {
		return text, ""
	}
	return text[:gap[1]], text[gap[1]:]
}

// fillPage adds as many of a paragraph's sentences as fit on the page, and returns the others.
func (p *paginator) fillPage(paragraph line) (rest string) {
	return p.fillUpTo(prose.CutSentence, paragraph)
}

func (p *paginator) fillUpTo(cut func(string) (first, rest string), paragraph line) (rest string) {
	text := paragraph.text
	if len(text) <= p.w*p.h { // most texts fit whole, and need no search for gaps
		if lines := wrapLine(paragraph, p.w, true); len(p.page)+len(lines) <= p.h {
			p.page = append(p.page, lines...)
			return ""
		}
	}

	var fitting []line
	for rest = text; rest != ""; {
		_, after := cut(rest)
		paragraph.text = text[:len(text)-len(after)]
		lines := wrapLine(paragraph, p.w, true)
		if len(p.page)+len(lines) > p.h {
			break
		}
		fitting, rest = lines, after
	}
	p.page = append(p.page, fitting...)
	return rest
}

// runOn starts a paragraph on the page's last line, if it fits on the page in that way and in no other. It reports
// whether it has added the paragraph.
func (p *paginator) runOn(paragraph line) bool {
	free := p.h - len(p.page)
	if len(paragraph.wrap(p.w)) <= free {
		return false
	}

	last := &p.page[len(p.page)-1]
	paragraph.text = last.text + " " + paragraph.text
	lines := paragraph.wrap(p.w)
	if len(lines)-1 > free {
		return false
	}

	last.beside = &line{x: textwidth.Cells(last.text), text: strings.TrimPrefix(lines[0].text, last.text)}
	p.page = append(p.page, lines[1:]...)
	return true
}

// addAnswers adds the answers to a question, which were laid out side by side for an unlimited width.
func (p *paginator) addAnswers(first line) {
	var answers []line
	for l := &first; l != nil; l = l.beside {
		answer := *l
		answer.at, answer.x, answer.beside = 0, l.x-l.at, nil
		answers = append(answers, answer)
	}

	for _, l := range arrangeItems(answers, p.w) {
		if len(p.page) == p.h {
			p.full, p.page = append(p.full, p.page), nil
		}
		p.page = append(p.page, l)
	}
}

// addParagraph adds a whole paragraph. Only a sentence that is longer than a page is broken.
func (p *paginator) addParagraph(paragraph line) {
	if paragraph.beside != nil {
		p.addAnswers(paragraph)
		return
	}

	for {
		paragraph.text = p.fillPage(paragraph)
		if p.page == nil {
			paragraph.text = p.fillUpTo(cutClause, paragraph)
		}
		if p.page == nil {
			paragraph.text = p.fillLines(paragraph)
		}
		if paragraph.text == "" {
			return
		}
		p.full, p.page = append(p.full, p.page), nil
	}
}

// fillLines fills the page without regard to punctuation, and returns the text that is left.
func (p *paginator) fillLines(paragraph line) (rest string) {
	for rest = paragraph.text; rest != "" && len(p.page) < p.h; {
		n := textwidth.Fitting(rest, p.w-paragraph.x)
		paragraph.text, rest = rest[:n], strings.TrimLeft(rest[n:], " ")
		p.page = append(p.page, paragraph)
	}
	return rest
}
