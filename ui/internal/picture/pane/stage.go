package pane

import (
	"slices"
	"strings"

	"synod/engine/script"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/emphasis"
)

// DrawProjectorCaption is DrawCaption for a projector: the step in one sentence, its outcomes on bands across the screen,
// and the author's note. A step without a note gets its generated reason, if there is space.
func DrawProjectorCaption(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	p := newPalette(v.World.System())
	h-- // the last line is a rule
	c.HLine(0, h, w, "━", canvas.Plain)
	lines, y := stageLines(v, w, h, h), 0
	if v.Paged {
		pages := paginateStage(v, w, h)
		lines = pages[min(v.Page, len(pages)-1)]
	} else if len(lines) > h {
		lines = lines[len(titleLines(v, w)):] // drop the titles first
	}
	for i, l := range lines {
		if left := len(lines) - i; y == h-1 && left > 1 && h > 1 {
			drawRightAligned(c, y, moreText(left)+" · "+v.keyOf("layout"), canvas.Select.Bold())
			return
		}
		if l.word != nil {
			c.LargeText(2, y, l.word.text, l.word.ink, l.word.gone)
		}
		if l.band {
			c.HLine(0, y, w, " ", l.ink)
			c.Text(l.x, y, l.text, l.ink)
		} else {
			l.draw(c, &p, y)
		}
		if left := len(lines) - i - 1; y == h-1 && left > 0 { // no line to spare for the hint
			drawRightAligned(c, y, " "+moreText(left)+" · "+v.keyOf("zoom"), canvas.Select.Bold())
			return
		}
		y++
	}
}

// ProjectorCaptionHeight returns how many of h lines DrawProjectorCaption wants if the picture below it needs picture lines.
func ProjectorCaptionHeight(v *View, w, h, picture int) int {
	must := len(stageLines(v, w, 0, 0))
	available := max(must, h-1-max(picture, h/2))
	preferred := min(available, max(preferredStageRows, h/4))
	return 1 + len(stageLines(v, w, available, preferred))
}

// ProjectorCaptionPages returns the number of pages into which DrawProjectorCaption divides its text in w by h cells, if v.Paged is set. It
// returns 0 for an open question, which must be seen together with its answers.
func ProjectorCaptionPages(v *View, w, h int) int {
	if v.hasOpenQuestion() && !v.isQuestionSkipped() {
		return 0
	}
	return len(paginateStage(v, w, h-1))
}

// paginateStage divides the text that DrawProjectorCaption cannot leave out into at least one page of whole sentences.
func paginateStage(v *View, w, h int) [][]line {
	small := *v
	small.FitsLargeText = false

	p := paginator{w: min(w-stageMargins, maxNoteWidth), h: max(1, h)}
	for _, paragraph := range stageLines(&small, unlimitedWidth, 0, 0) {
		p.addParagraph(paragraph)
	}
	return append(p.full, p.page)
}

// preferredStageRows is the height of the text in a small window: as much as a class reads at a glance.
const preferredStageRows = 5

// maxQuestionLines limits a question together with the step's sentence. A longer question is shown
// alone.
const maxQuestionLines = 9

// stageMargins is the width of the left and right margins of the projector's caption together.
const stageMargins = 2

// stageLines returns the text of the projector's caption pane, for w by h cells. It has the
// chapter title, the step's headline, and then either the open question or the step's outcomes. The generated reason
// is cut to the preferred number of rows, unless the view asks for the whole.
func stageLines(v *View, w, h, preferredRows int) []line {
	textWidth := w - stageMargins
	s := &stage{view: v, w: w, h: h, preferredRows: preferredRows}
	if v.ShowsAllActions {
		s.preferredRows = h
	}
	s.author = v.stageAuthorLines(cachedWhatContent(v, textWidth), textWidth)
	s.step = s.chooseCaption()
	s.content = v.stageContent(s.step, textWidth)

	out := slices.Concat(titleLines(v, w), s.headline())
	if s.author.isAsking {
		return slices.Concat(out, s.author.solution, s.author.note, s.author.question)
	}

	withHeadline := s.appendOutcomes(out)
	if !s.author.explainsStep() || s.view.showsOnlyAuthorText() {
		return withHeadline
	}

	s.omitsHeadline = true
	withoutHeadline := s.appendOutcomes(titleLines(v, w))
	if s.keepsHeadline(withHeadline, withoutHeadline) {
		return withHeadline
	}
	return withoutHeadline
}

// stage is the text of the projector's caption pane while it is laid out. All generated text comes from one caption, so that no
// sentence appears twice.
type stage struct {
	view          *View
	w, h          int
	preferredRows int

	step          caption
	content       *whatContent // the wrapped text, which the stage rearranges
	author        authorLines
	omitsHeadline bool
}

// chooseCaption returns the caption of the last step, whose headline lists all actions in their order. A concise view
// has the caption from below a picture, but a violation remains an outcome, because its headline may give way.
func (s *stage) chooseCaption() caption {
	if s.view.isBeforeFirstStep() {
		return caption{}
	}

	v := *s.view
	if s.view.Concise {
		v.Terse = true
		if !v.Running && v.Moment != nil && v.Moment.Kind == explain.Violation {
			v.Moment = nil
		}
		return v.captionText(false)
	}

	c := v.captionText(true)
	if !v.Running {
		c.events = v.dropRedundantEvents(c.stepText)
	}
	return c
}

// stageContent returns the content of the caption pane at width w, with c as its description of the step.
func (v *View) stageContent(c caption, w int) *whatContent {
	content := *cachedWhatContent(v, w)
	describesStep := len(content.blocks[stepBlock].lines) > 0
	if describesStep && !v.Running && !v.isBeforeFirstStep() {
		content.fillCaption(v, c, w)
	}
	return &content
}

// headline returns the first text in the presenter's pane. That is usually the step's generated headline. The result
// is nil if a question and its note need the rows.
func (s *stage) headline() []line {
	// The viewer of a replay gets the author's note in place of the headline, but only during a pause. While the
	// run moves, content has no note.
	isPaused := !s.view.Running
	if s.view.showsOnlyAuthorText() && isPaused {
		return s.content.blocks[narrationBlock].lines
	}

	text, style := s.step.Did, s.step.ink
	if s.view.isBeforeFirstStep() {
		text = narrate.Clean(s.view.Title)
	}
	if len(s.author.note) == 0 { // otherwise the note is the main text
		style = style.Bold()
	}
	headline := s.view.formatHeadlineInStyle(text, style).wrap(s.w - stageMargins)

	questionRows := len(s.author.question) + len(s.author.solution) // open or answered
	if questionRows > 0 && len(headline)+len(s.author.note)+questionRows > maxQuestionLines {
		return nil
	}
	return headline
}

// keepsHeadline chooses between the text with and without the headline, at a step that the author explains. In a
// concise view or at a key moment, the headline gives way if it makes the text too tall, or leaves no room for large letters.
func (s *stage) keepsHeadline(with, without []line) bool {
	switch {
	case s.view.isBeforeFirstStep(): // the headline is the run's title
		return !s.view.isShortCaption() || len(with) <= s.h
	case s.view.isShortCaption():
		return false
	case !s.view.Concise && !s.view.showsMomentWhenPaused(false): // the note may refer to any of the actions
		return true
	case hasLargeLetters(without):
		return hasLargeLetters(with) && len(with) <= s.preferredRows
	}
	return len(with) <= s.preferredRows
}

func hasLargeLetters(lines []line) bool {
	return slices.ContainsFunc(lines, func(l line) bool { return l.word != nil })
}

// authorLines is the script's text for a step.
type authorLines struct {
	note []line

	isAsking bool
	question []line // only while isAsking

	solution     []line // of the last answered question
	instructions []line // of an exercise; they follow the solution
}

// explainsStep reports whether the author explains the step, so that it needs no generated reason.
func (a authorLines) explainsStep() bool { return len(a.note) > 0 || len(a.solution) > 0 }

// appendOutcomes adds a step's outcomes and the author's text to the presenter's pane. The main outcome is in large
// letters if there is room. Otherwise each outcome is a highlighted band.
func (s *stage) appendOutcomes(out []line) []line {
	author, blocks := s.author, &s.content.blocks
	if len(author.solution) == 0 { // a question's solution has priority over large letters
		if letters := s.largeOutcome(len(out)); letters != nil {
			return slices.Concat(append(out, letters...), author.note, author.instructions)
		}
	}

	for _, outcome := range slices.Concat(blocks[outcomeBlock].lines, blocks[blockageBlock].lines) {
		out = append(out, highlightAsBand(outcome))
	}
	out = slices.Concat(out, author.solution, author.note, author.instructions)
	if author.explainsStep() {
		return out
	}
	return slices.Concat(out, s.fitReason(len(out)))
}

// fitReason returns as much of the generated reason as fits in the preferred rows, without its least important
// sentences. The reasons of several actions are shown whole or not at all, since a cut could part one from its action.
func (s *stage) fitReason(usedRows int) []line {
	whole := s.content.blocks[reasonBlock].lines
	_, furtherActions := prose.CutSentence(s.step.Did)
	listsActions := furtherActions != "" && !s.view.Running && !s.view.showsMomentWhenPaused(false)
	switch rows := usedRows + len(whole); {
	case s.view.isBeforeFirstStep() && rows <= s.h: // the scenario's summary
		return whole
	case s.view.Concise:
	case rows <= s.preferredRows:
		return whole
	case s.view.ShowsAllActions, listsActions:
		return nil
	}

	w := s.w - stageMargins
	wrap := func(reason ranked.Text) []line { return s.view.addDate(s.view.reasonLines(reason.String(), w), w) }
	fits := func(reason ranked.Text) bool { return usedRows+len(wrap(reason)) <= s.preferredRows }
	return wrap(s.content.reason.Fit(fits))
}

// highlightAsBand returns a line's text in reverse video, as a band across the whole pane.
func highlightAsBand(l line) line {
	const margin = 1
	return line{x: margin, text: l.text, ink: emphasis.Fill(l.ink), band: true}
}

// largeOutcome renders the step's main outcome in large letters, below usedRows. It returns nil if there is no such
// outcome, or if the note would no longer fit. In a concise view, only a decision or a violation may exceed the
// preferred height.
func (s *stage) largeOutcome(usedRows int) []line {
	word := s.view.headlineWord(s.w)
	if word == nil {
		return nil
	}

	letters := s.captionWord(word)
	rows := usedRows + len(letters) + len(s.author.note) + len(s.author.instructions)
	hasRoom := rows <= s.preferredRows
	if word.isVerdict || !s.view.Concise {
		hasRoom = len(s.author.note) == 0 || rows <= s.h
	}
	if !hasRoom {
		return nil
	}
	return letters
}

// maxNoteWidth keeps a note readable in a wide window.
const maxNoteWidth = 100

// stageNoteLines renders the narration at the cursor that the audience has yet to read: what follows
// the last answered question, up to the open one.
func stageNoteLines(v *View, w int) (out []line) {
	if w < unlimitedWidth/2 { // otherwise the pages will wrap it
		w = min(w, maxNoteWidth)
	}
	if v.isPartlyCovered() { // a note might give away what the presenter hides
		return nil
	}
	if v.showsOnlyAuthorText() { // the note is already shown, in place of the step's sentence
		return nil
	}

	entriesUpToOpenQuestion := v.VisibleEntries()
	for _, e := range entriesUpToOpenQuestion {
		switch {
		case e.Kind == script.Narrate:
			out = append(out, boldQuoteLines(e.Text, w)...)
		case v.isAnsweredQuestion(e):
			out = nil // the audience has read everything before it
		case v.isPendingSearch(e):
			return out // what follows may give the search's result away
		}
	}
	return out
}

// stageAuthorLines returns the script's text for the presenter's pane at width w. That is the author's note, followed
// either by the open question, or by the last question's solution and any instructions for an exercise.
func (v *View) stageAuthorLines(content *whatContent, w int) authorLines {
	note := stageNoteLines(v, w)
	if v.isQuestionSkipped() {
		return authorLines{note: note}
	}

	// This block holds whatever the audience is asked to do next: answer a question, or work on an exercise.
	task := content.blocks[questionBlock].lines
	if !v.hasOpenQuestion() {
		return authorLines{note: note, solution: solutionLines(v, w), instructions: task}
	}

	// Normally the step's outcome and the note get a screen of their own before the question opens, so the note is
	// not repeated. If the outcome is withheld because it might answer the question, there was no such screen. Nor was
	// there one for the solution of a question just before.
	if !v.withholdsOutcome() {
		return authorLines{isAsking: true, question: task}
	}
	return authorLines{solution: solutionLines(v, w), note: note, isAsking: true, question: task}
}

// titleLines renders the titles of the chapters that begin at the cursor.
func titleLines(v *View, w int) (out []line) {
	for _, title := range v.Titles {
		out = append(out, line{x: 1, text: narrate.Clean(title), ink: emphasis.Heading, band: true}.wrap(w-1)...)
	}
	return out
}

// bigWord is the gist of a step in large letters, for a projector.
type bigWord struct {
	text  string // including its symbol
	gone  bool   // struck out
	ink   canvas.Style
	width int

	isVerdict bool // it announces a decision or a violation
}

// The minimum width and maximum height of the text beside a bigWord.
const (
	minCaptionWidth = 24
	maxCaptionLines = 7
)

// gistMarks are the symbols of events, in ascending importance.
const gistMarks = "★✗"

// visibleGist returns the gist of the last step, or the zero Gist if that is hidden.
func (v *View) visibleGist() narrate.Gist {
	if v.hidesStep(v.Point) || v.Point.Parent == nil || (v.Running && !v.isAtMoment()) {
		return narrate.Gist{}
	}
	return v.cachedGist()
}

// headlineWord returns the gist in large letters, or nil if the step has none or it does not fit in
// width w.
func (v *View) headlineWord(w int) *bigWord {
	g := v.visibleGist()
	if !v.FitsLargeText || !g.Kind.IsShownLarge() || g.Word == "" {
		return nil
	}
	out := &bigWord{text: v.sharedLayout().axis.ShortName(g.Word), gone: g.Kind == narrate.GistValueLost, ink: canvas.Plain.Bold()}
	switch g.Kind {
	case narrate.GistViolation:
		out.ink, out.isVerdict = canvas.Danger.Bold(), true
	case narrate.GistDecision:
		out.ink, out.isVerdict = canvas.Good.Bold(), true
	}
	if mark := g.Kind.Mark(); mark != "" {
		out.text = mark + " " + out.text
	}
	out.width = canvas.LargeTextWidth(out.text)
	if out.width == 0 || out.width+4+minCaptionWidth > w {
		return nil
	}
	return out
}

// captionWord returns the lines of a word in large letters, with the step's outcomes to its right. The headline
// comes first if it is not shown above, and displaces no violation. Unless there is a note, the reason follows as far
// as it fits. Only whole sentences are shown. If not even the first fits, the result is nil.
func (s *stage) captionWord(word *bigWord) []line {
	const spaceAroundWord, rightMargin = 5, 1
	indent, w := word.width+spaceAroundWord, s.w-rightMargin
	textRows := max(canvas.LargeTextHeight, min(s.h/4, maxCaptionLines))

	outcomes := s.step.outcomeParagraphs(indent)
	text, ok := fitSentences(outcomes, 1, w, textRows)
	if s.omitsHeadline {
		violations := s.step.countViolations()
		headline := line{x: indent, text: s.step.Did, ink: s.step.ink}
		withHeadline, fits := fitSentences(slices.Insert(outcomes, 0, headline), 1+violations, w, textRows)
		if fits || violations == 0 {
			text, ok = withHeadline, fits
		}
	}
	if !ok {
		return nil
	}

	if len(s.author.note) == 0 {
		wrap := func(reason ranked.Text) []line { return line{x: indent, text: reason.String()}.wrap(w) }
		fits := func(reason ranked.Text) bool { return len(text)+len(wrap(reason)) <= textRows }
		text = append(text, wrap(s.step.rankedReason().Fit(fits))...)
	}
	return word.beside(text)
}

// fitSentences wraps paragraphs onto a single page of w by h cells. Each paragraph is cut before its first sentence
// that does not fit, and a later, shorter paragraph may still use the remaining rows. ok is false if one of the first
// required paragraphs gets no row.
func fitSentences(paragraphs []line, required, w, h int) (lines []line, ok bool) {
	p := paginator{w: w, h: h}
	for i, paragraph := range paragraphs {
		usedRows := len(p.page)
		dropped := p.fillPage(paragraph)
		if i < required && dropped != "" && len(p.page) == usedRows {
			return nil, false
		}
	}
	return p.page, true
}

// beside returns the lines that show the word in large letters next to text, which must be indented to clear it.
func (bw *bigWord) beside(text []line) []line {
	out := make([]line, max(canvas.LargeTextHeight, len(text)))
	copy(out, text)
	out[0].word = bw // it is drawn downwards from the first line
	return out
}

// countViolations returns how many of a step's outcomes are violations.
func (t *stepText) countViolations() (n int) {
	for _, e := range t.events {
		if e.kind == narrate.Violated {
			n++
		}
	}
	return n
}

// outcomeParagraphs returns an indented paragraph for each outcome of a step: violations first, then decisions, then
// the rest. If the step blocks the cluster, a last paragraph explains that.
func (t *stepText) outcomeParagraphs(indent int) (paragraphs []line) {
	importance := func(e event) int { return strings.Index(gistMarks, e.glyph) } // ✗ above ★; -1 for any other symbol
	events := slices.Clone(t.events)
	slices.SortStableFunc(events, func(a, b event) int { return importance(b) - importance(a) })

	for _, e := range events {
		paragraphs = append(paragraphs, line{x: indent, text: e.glyph + " " + e.text, ink: e.style})
	}
	if len(t.blocked) > 0 {
		paragraphs = append(paragraphs, line{x: indent, text: t.blocked.String(), ink: canvas.Danger})
	}
	return paragraphs
}

func captionLines(v *View, w int) (out []line) {
	if v.Covered != 0 {
		return nil
	}
	for _, e := range v.Script {
		switch {
		case e.Kind == script.Narrate:
			out = append(out, quoteLines(e.Text, w)...)
		case e.Kind == script.Ask && v.Answers[e] == 0, e.Kind == script.Try && v.Trials[e] == "":
			return out // what follows may give the answer away
		}
	}
	return out
}

// MaxCaptionHeight returns the height of the tallest caption in a script, at width w.
func MaxCaptionHeight(s *script.Script, w int) (most int) {
	lines := 0
	for i := range s.Entries {
		switch e := &s.Entries[i]; e.Kind {
		case script.Choose, script.Back:
			lines = 0
		case script.Narrate:
			lines += len(quoteLines(e.Text, w))
		}
		most = max(most, lines)
	}
	return most
}
