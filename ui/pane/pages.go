package pane

import (
	"regexp"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/playback/explain"
)

// Pages returns the number of pages into which What divides its text in w by h cells. It returns 0 for
// text that has to be seen at once, such as an open question with its answers.
func Pages(v *View, w, h int) int { return len(cachedWhatContent(v, w).pagesFor(v, w, h)) }

// hasNote reports whether an author has written about the step at the cursor.
func (v *View) hasNote() bool {
	return slices.ContainsFunc(v.Heard(), func(e *script.Entry) bool { return e.Kind == script.Narrate })
}

// needsWholeReason reports whether the reason is the point of the step. Any other reason is shortened
// to the sentences that fit, so that stepping does not turn into reading.
func (v *View) needsWholeReason() bool {
	return !v.Running && v.isAtMoment() && v.Moment.Kind == explain.Violation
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

// paginateCaption divides the caption into pages of w by h cells. An ordinary reason is not worth another page,
// so it gets only the sentences that fit on the last one.
func paginateCaption(v *View, w, h int) [][]line {
	const unlimitedWidth = 1 << 30 // each paragraph then takes one line
	p := paginator{w: w, h: h}

	for i, b := range cachedWhatContent(v, unlimitedWidth).blocks {
		for _, paragraph := range b.lines {
			switch {
			case paragraph.beside != nil:
				p.addAnswers(paragraph)
			case i == reasonBlock && !v.needsWholeReason():
				p.fillPage(paragraph)
			default:
				p.addParagraph(paragraph)
			}
		}
	}
	return append(p.full, p.page)
}

// paginator breaks paragraphs into pages of w by h cells, between sentences.
type paginator struct {
	w, h int
	full [][]line
	page []line
}

// sentenceEnd matches the gap between two sentences, and clauseEnd that between two parts of one.
var (
	sentenceEnd = regexp.MustCompile(`[.?!]["’”)]? +|[。？！]`)
	clauseEnd   = regexp.MustCompile(`[,;:] +|[，；]`)
)

// fillPage adds as many of a paragraph's sentences as fit on the page, and returns the others.
func (p *paginator) fillPage(paragraph line) (rest string) { return p.fillUpTo(sentenceEnd, paragraph) }

func (p *paginator) fillUpTo(boundary *regexp.Regexp, paragraph line) (rest string) {
	text := paragraph.text
	gaps := append(boundary.FindAllStringIndex(text, p.w*p.h), []int{len(text), len(text)})
	var fitting []line
	rest = text
	for _, gap := range gaps {
		paragraph.text = text[:gap[1]]
		lines := wrapLine(paragraph, p.w, true)
		if len(p.page)+len(lines) > p.h {
			break
		}
		fitting, rest = lines, text[gap[1]:]
	}
	p.page = append(p.page, fitting...)
	return rest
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
	for {
		paragraph.text = p.fillPage(paragraph)
		if p.page == nil {
			paragraph.text = p.fillUpTo(clauseEnd, paragraph)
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
		n := canvas.Fitting(rest, p.w-paragraph.x)
		paragraph.text, rest = rest[:n], strings.TrimLeft(rest[n:], " ")
		p.page = append(p.page, paragraph)
	}
	return rest
}
