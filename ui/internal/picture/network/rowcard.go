package network

import (
	"cmp"
	"slices"
	"strings"

	"synod/internal/prose"
)

// This file draws the card of a host that has a row. Its first line, the head, has the name and the
// state. A log is in the body and the other rows are in the head; without a log it is the other way round.

const (
	// maxTimerBar is the length of a full timer's bar on a wide card.
	maxTimerBar = 16
	// minNoteWidth is the room that a truncated note needs to be worth showing.
	minNoteWidth = 8
)

// rowCard is a card that is being drawn.
type rowCard struct {
	*frame
	card    *Card
	content *content
	look    cardLook
	note    *cardNote
}

// add writes a line, unless it is empty. It is truncated at the column end.
func (r *rowCard) add(x, y, end int, line Line) {
	if line.Width() == 0 || x >= end {
		return
	}
	r.card.Cut = r.card.Cut || x+line.Width() > end
	r.card.Texts = append(r.card.Texts, Text{x, y, line.truncate(end - x)})
}

// addRight writes a line at the right end of an edge if it fits, and reports whether it did.
func (r *rowCard) addRight(e *edge, line Line) bool {
	if line == nil || line.Width() > e.right-e.left {
		return false
	}
	e.right -= line.Width()
	r.card.Texts = append(r.card.Texts, Text{e.right, e.y, line})
	return true
}

// formatState returns the words after a host's name, such as "fallback · coordinator". A badge follows the state.
// Without a badge, the host's role is shown if it has no state, or if it is serving as a fallback node.
func (r *rowCard) formatState() Line {
	if r.isStateOfOtherKey() {
		return nil
	}

	words := Line{r.formatStateWord()}
	role := r.describeRole(r.content.host)
	isFallback := r.hashRing != nil && r.isAmong(r.content.host, r.hashRing.Fallbacks)
	switch {
	case r.content.badge != "" && !r.content.down:
		words = append(words, Span{Text: r.content.badge, Style: r.content.hue | Bold})
	case r.look.state.Text == "" || (isFallback && !r.content.down):
		words = slices.Insert(words, 0, role)
	}

	if r.content.log != nil && r.content.log.differs { // from the other run of a comparison
		words = append(words, Span{Text: "≠ log", Style: Select | Bold})
	}
	return joinWithDots(words)
}

// isStateOfOtherKey reports whether a replica's state and role would mislead. They are about the key in use, but
// the table starts with another key.
func (r *rowCard) isStateOfOtherKey() bool {
	if r.table == nil || !r.isTableGroup(r.content.host.group) || r.content.down {
		return false
	}
	keys := r.subject.Store.Keys // the key in use is first
	return len(keys) > 0 && !r.table.startsWithKey(keys[0])
}

// formatStateWord returns a host's state, without anything that the rest of its card already shows.
func (r *rowCard) formatStateWord() Span {
	word := r.look.state
	if !r.plan.slots[r.content.host.index].framed { // the crown or the cross is in front of the name
		word.Text = cmp.Or(r.look.unmarkedState, word.Text)
	}

	// A host without a state shows its quorum's decision instead, such as "chosen". If a row has that label too, the
	// card would read "chosen · chosen pear".
	showsDecision := r.note.decided != "" && r.content.state == "" && !r.content.down
	repeatsDecision := func(other row) bool { return other.label.Text == r.note.decided }
	if showsDecision && slices.ContainsFunc(r.content.rows, repeatsDecision) {
		word.Text = "in the quorum"
	}
	return word
}

// joinWithDots joins the words that are not empty with " · ".
func joinWithDots(words []Span) (line Line) {
	for _, word := range words {
		if word.Text == "" {
			continue
		}
		if line != nil {
			line = append(line, Span{Text: " · ", Style: Muted})
		}
		line = append(line, word)
	}
	return line
}

// describeRole returns the word for a host that has no state: its place on the hash ring, or its role if
// the servers have several.
func (f *frame) describeRole(h *host) Span {
	switch {
	case f.hashRing != nil && f.isAmong(h, f.hashRing.Fallbacks):
		return Span{Text: f.fallbackWord(), Style: Select | Bold}
	case f.hashRing != nil && f.isAmong(h, f.hashRing.Replicas):
		return Span{Text: "replica"}
	case f.isBystander(h):
		return Span{Text: "not a replica", Style: Muted}
	}

	role := f.sys.Role(h.nodes[0]).Label()
	isSpecialServer := h.group != f.peers && !f.isClientGroup(h.group)
	hasOtherServers := slices.ContainsFunc(f.groups, func(g *group) bool { return g != h.group && !f.isClientGroup(g) })
	if isSpecialServer && hasOtherServers && role != h.name {
		return Span{Text: sanitize(role), Style: Muted}
	}
	return Span{}
}

// drawFramed fills a card that has a frame. The title goes into the top edge, and the log and the rows go inside.
// allInside is a proposed layout with every row inside the frame. If it is too tight, some rows follow the title.
func (r *rowCard) drawFramed(allInside fitted) {
	card := r.card
	top := edge{left: card.X + 1, right: card.X + card.W - 1, y: card.Y}
	bottom := edge{left: top.left, right: top.right, y: card.Y + card.H - 1}

	title := r.formatTitle(top.width())
	afterTitle := region{width: top.width() - title.Width() - Width(" · "), separator: " · "}
	rowsAfterTitle, inside := r.fitFramed(allInside, afterTitle)
	card.Hidden = inside.hidden
	card.Cut = inside.cut

	if rowsAfterTitle != nil {
		title = slices.Concat(title, Line{{Text: "· ", Style: Muted}}, greyIf(r.content.down, rowsAfterTitle), Line{{Text: " "}})
	}
	r.add(top.left, top.y, top.right, title)

	rowsY := top.y + 1
	if r.content.log != nil { // the log comes first, and the rows move down to the last lines
		rowsY = bottom.y - len(inside.lines)
		bottom = r.drawLog(rowsY, bottom)
	}
	for i, line := range inside.lines {
		r.add(top.left+1, rowsY+i, top.right-1, greyIf(r.content.down, line))
	}

	r.drawBottomEdge(bottom, r.showsHiddenCount(&inside))
}

// formatTitle returns a host's name, followed by its state if both fit into a width.
func (r *rowCard) formatTitle(width int) Line {
	title := r.nameLine(r.content.host, r.look.name)
	if r.look.name&Filled != 0 && !r.content.down { // the state must not touch the name's coloured background
		title = append(title, Span{Text: " "})
	}

	if state := r.formatState(); state != nil && title.Width()+state.Width() < width {
		return slices.Concat(title, state, Line{{Text: " "}})
	}
	return title
}

// fitFramed divides a card's rows between the free part of its top edge and the lines inside its frame. allInside
// is a layout that does not use the edge.
func (r *rowCard) fitFramed(allInside fitted, topEdge region) (edgeText Line, inside fitted) {
	innerLine := region{width: r.card.W - frameWidth, separator: " · "}
	innerLines := slices.Repeat([]region{innerLine}, r.card.H-frameLines)
	if r.content.log != nil {
		belowLog := innerLines[r.logs.lines:]
		return r.fitAroundLog(topEdge, belowLog)
	}

	// A card with a single inner line is always laid out again, with its rows joined by dots.
	showsAllWithLabels := allInside.hidden == 0 && allInside.form != bareForm
	if showsAllWithLabels && len(innerLines) > 1 {
		return nil, allInside
	}

	// The edge comes last, so it gets only what overflows.
	fit := fitRegions(r.content, append(innerLines, topEdge)...)
	edgeText = fit.lines[len(innerLines)]
	fit.lines = fit.lines[:len(innerLines)]
	return edgeText, fit
}

// fitAroundLog lays out the rows of a card that has a log. It prefers to put them all into the top edge, and uses
// the lines below the log only if a row or a label would otherwise be lost.
func (r *rowCard) fitAroundLog(topEdge region, belowLog []region) (edgeText Line, inside fitted) {
	if len(belowLog) > 0 && r.logs.formatRemarks(r.content) != nil { // remarks on the entries take the first line
		belowLog = belowLog[1:]
	}

	fit := fitRegions(r.content, topEdge)
	if !fit.showsAllOf(r.content) {
		fit = fitRegions(r.content, append([]region{topEdge}, belowLog...)...)
	}

	edgeText = fit.lines[0]
	fit.lines = slices.DeleteFunc(fit.lines[1:], func(l Line) bool { return l == nil })
	return edgeText, fit
}

// drawLog writes the log at the top of a framed card. Remarks on its entries go on the next line if that is above
// endY, and otherwise into the bottom edge. It returns the part of the bottom edge that is still free.
func (r *rowCard) drawLog(endY int, bottom edge) edge {
	y := r.card.Y + 1
	for _, line := range r.logs.formatLog(r.content) {
		r.add(r.plan.heading.X, y, bottom.right, line) // aligned with the heading of indexes
		y++
	}

	remarks := r.logs.formatRemarks(r.content)
	if y < endY {
		r.drawLogRemarks(remarks, y)
		return bottom
	}
	r.drawLogRemarks(remarks, bottom.y)
	return bottom.widestPartBeside(remarks)
}

// drawLogRemarks writes remarks on line y of a framed card. A remark that would reach the frame loses its padding.
func (r *rowCard) drawLogRemarks(remarks []Text, y int) {
	right := r.card.X + r.card.W - 1
	for _, remark := range remarks {
		if remark.X+remark.Line.Width() > right {
			remark.Line[0].Text = strings.TrimRight(remark.Line[0].Text, " ")
		}
		r.add(remark.X, y, right, remark.Line)
	}
}

// widestPartBeside returns the part of the edge before the texts or the part after them, whichever is wider. The texts
// must be sorted from left to right.
func (e edge) widestPartBeside(texts []Text) edge {
	if len(texts) == 0 {
		return e
	}

	last := texts[len(texts)-1]
	before := edge{left: e.left, right: texts[0].X, y: e.y}
	after := edge{left: last.X + last.Line.Width(), right: e.right, y: e.y}
	if after.width() > before.width() {
		return after
	}
	return before
}

// drawBottomEdge fills a card's bottom edge. Each item narrows the free part, so the most important come first: a choice
// or a note, the host's side of a partition, the number of omitted rows, and the timer.
func (r *rowCard) drawBottomEdge(bottom edge, showsHiddenCount bool) {
	hasFooter := r.placeFooter(&bottom)
	for _, wording := range r.rowSides.formatSideMark(r.content.host) {
		if isPlaced := r.addRight(&bottom, wording); isPlaced {
			break
		}
	}
	if showsHiddenCount {
		bottom.add(r.card, Muted, " "+describeHidden(r.card.Hidden)+" ", "…")
	}

	timer := r.findTimer(r.content.host)
	if timer == nil || r.card.Frame == Unknown {
		return
	}
	if isLeftEndFree := !hasFooter && bottom.left == r.card.X+1; isLeftEndFree {
		r.drawTimerWithBar(timer, bottom)
	} else {
		r.addRight(&bottom, timer.format())
	}
}

// drawTimerWithBar writes a text such as "election in 3 s" at the right of a card's bottom edge, and a bar for the
// remaining time at the left. It draws nothing unless both fit.
func (r *rowCard) drawTimerWithBar(timer *shownTimer, bottom edge) {
	barStart := bottom.left
	bottom.left += minTimerBar
	if isPlaced := r.addRight(&bottom, timer.format()); !isPlaced {
		return
	}

	textStart := bottom.right
	fullLength := min(maxTimerBar, textStart-barStart)
	r.card.Timer = timer.share * float64(fullLength)
	r.card.TimerStyle = timer.style()
}

// describeHidden returns the words for the rows that a card leaves out.
func describeHidden(rows int) string { return prose.Count(rows, "more field", "more fields") }

// placeFooter puts the card's choice, or else its note, at the left end of an edge. It reports whether it
// did. A note gives way to the remarks on a log.
func (r *rowCard) placeFooter(e *edge) bool {
	footer, room := &r.card.Footer, e.right-e.left
	if footer.Line == nil && r.note.texts != nil {
		footer.Line = r.note.format(room)
		if footer.Line.Width() > room && room < max(minNoteWidth, r.card.W-2) {
			footer.Line = nil
		}
	}
	if footer.Line == nil || room <= 0 {
		footer.Line = nil
		return false
	}
	footer.Text = Text{e.left, e.y, footer.Line.truncate(room)}
	e.left += footer.Line.Width()
	return true
}

// drawCompact fills a card of one or two lines, which has no frame. A log goes on its last line. The other items
// compete for the first line, and each narrows its free part, so the most important are drawn first.
func (r *rowCard) drawCompact() {
	card := r.card
	right := card.X + card.W
	r.addTab(card, r.content, r.look)

	firstLine := edge{left: min(right, card.X+r.content.host.group.textIndent()), right: right, y: card.Y}
	secondLine := region{width: right - firstLine.left, separator: "  "}
	logX := r.plan.heading.X
	if r.content.log != nil && card.H == 1 { // the log has the rest of the only line
		firstLine.right = max(firstLine.left, logX)
	}

	coversLog := r.placeUrgentFooter(&firstLine, secondLine.width)
	showsLog := r.content.log != nil && !coversLog
	r.addPartitionSide(&firstLine, showsLog)
	r.drawCompactRows(&firstLine, secondLine)

	usesSecondLine := slices.ContainsFunc(card.Texts, func(t Text) bool { return t.Y > card.Y })
	if showsLog || usesSecondLine {
		r.addTabBar(card, r.content, r.look)
	}
	if showsLog {
		r.add(logX, card.Y+card.H-1, right, r.logs.formatLog(r.content)[0])
	}

	r.placeRoutineNote(&firstLine)
	if timer := r.findTimer(r.content.host); timer != nil && !r.content.isUnseen && !r.isClientGroup(r.content.host.group) {
		r.addRight(&firstLine, timer.format())
	}
}

// placeRoutineNote writes a frameless card's note at the right end of firstLine, and narrows firstLine by that much.
// It does nothing if the card already shows a choice or a note, or if the note does not fit.
func (r *rowCard) placeRoutineNote(firstLine *edge) {
	if r.card.Footer.Line != nil || r.note.texts == nil {
		return
	}

	room := firstLine.width()
	if note := r.note.format(room); note.Width() <= room {
		firstLine.right -= note.Width()
		r.card.Footer.Text = Text{firstLine.right, r.card.Y, note}
	}
}

// placeUrgentFooter places the user's choice or a notable decision on a frameless card. Such a card has no bottom
// edge, so the text goes at the right of firstLine, which shrinks. It reports whether the text replaces the log.
func (r *rowCard) placeUrgentFooter(firstLine *edge, maxWidth int) (coversLog bool) {
	isChoice := r.card.Footer.Line != nil
	footer := r.urgentFooter(maxWidth)
	if footer == nil {
		return false
	}

	placeAt := func(x int) { r.card.Footer.Text = Text{x, r.card.Y, footer} }
	atCardEnd := r.card.X + r.card.W - footer.Width()
	switch {
	case footer.Width() <= firstLine.width():
		firstLine.right -= footer.Width()
		placeAt(firstLine.right)
	case r.logEndsBefore(atCardEnd):
		placeAt(atCardEnd)
	case isChoice || r.note.refusal: // only these are worth hiding the log for
		firstLine.right = atCardEnd
		placeAt(atCardEnd)
		return true
	}
	return false
}

// logEndsBefore reports whether the card has a log whose text ends at the left of column x.
func (r *rowCard) logEndsBefore(x int) bool {
	if r.content.log == nil {
		return false
	}
	logStart := r.plan.heading.X
	values := r.logs.formatLog(r.content)[0]
	return logStart+values.Width() <= x
}

// addPartitionSide writes a frameless card's side of a partition, such as "S1's side", at the right of firstLine. It
// uses a longer wording only if that leaves room for the card's rows.
func (r *rowCard) addPartitionSide(firstLine *edge, showsLog bool) {
	const roomForRows = minClientWidth

	wordings := r.rowSides.formatSideMark(r.content.host)
	hasSecondLine := r.card.H > 1
	for i, wording := range wordings {
		leavesRoom := hasSecondLine || (!showsLog && firstLine.width()-wording.Width() >= roomForRows)
		isShortest := i == len(wordings)-1
		if !leavesRoom && !isShortest {
			continue
		}
		if isPlaced := r.addRight(firstLine, wording); isPlaced {
			return
		}
	}
}

// urgentFooter returns the choice or the notable decision that a compact card shows in place of its rows,
// or nil.
func (r *rowCard) urgentFooter(width int) Line {
	footer := r.card.Footer.Line
	if footer == nil && r.note.notable {
		footer = r.note.format(width)
	}
	r.card.Footer.Line = nil
	if width <= 0 {
		return nil
	}
	return footer.truncate(width)
}

// stateSeparator returns what comes between the state and the first row of a compact card.
func (r *rowCard) stateSeparator() Span {
	switch {
	case r.isClientGroup(r.content.host.group):
		return Span{Text: ": ", Style: Muted}
	case strings.Contains(r.content.state, " "): // a phrase would run into the first row
		return Span{Text: " · ", Style: Muted}
	}
	return Span{Text: " "}
}

// fitStateAndRows lays out a frameless card whose first line has the given width. That line starts with the host's
// state, such as "leader", unless the rows need the room. The returned state is then nil.
func (r *rowCard) fitStateAndRows(width int, secondLine region) (state Line, rows fitted) {
	state = r.formatState()
	if state != nil {
		state = append(state, r.stateSeparator())
	}
	fitRows := func(width int) fitted { return r.fitCompact(region{width: width, separator: "  "}, secondLine) }

	withState := fitRows(width - state.Width())
	losesLabels := withState.form == bareForm && !r.content.down // the state "down" matters more than labels
	if losesLabels || withState.cut || state.Width() > width {
		return nil, fitRows(width)
	}

	// If an essential row is missing, drop the state only if that brings a row back.
	if withState.hidesMain {
		if withoutState := fitRows(width); withoutState.hidden < withState.hidden {
			return nil, withoutState
		}
	}
	return state, withState
}

// drawCompactRows writes the state and the rows of a frameless card into the free parts of its one or two lines. It
// narrows firstLine by the text that it writes there.
func (r *rowCard) drawCompactRows(firstLine *edge, secondLine region) {
	room := firstLine.width()
	state, fit := r.fitStateAndRows(room, secondLine)

	r.card.Hidden = fit.hidden
	if len(fit.lines) > 1 {
		r.add(firstLine.left, firstLine.y+1, r.card.X+r.card.W, greyIf(r.content.down, fit.lines[1]))
	}
	if fit.form == bareForm && r.card.Footer.Line != nil { // values without labels would read as part of the footer
		return
	}

	r.card.Cut = r.card.Cut || fit.cut
	if state != nil && fit.lines[0] == nil { // no row follows, so drop the separator at the end of the state
		state = state[:len(state)-1]
	}
	line := slices.Concat(state, greyIf(r.content.down, fit.lines[0]))
	r.add(firstLine.left, firstLine.y, firstLine.right, line)
	firstLine.left += min(line.Width()+1, room)
}

// fitCompact distributes the rows of a frameless card over its one or two lines.
func (r *rowCard) fitCompact(firstLine, secondLine region) fitted {
	if r.card.H == 1 || r.content.log != nil { // a log takes the second line
		return fitRegions(r.content, firstLine)
	}
	if r.isClientGroup(r.content.host.group) {
		return fitRegions(r.content, firstLine, secondLine)
	}

	// A server keeps its rows together: all after its state if they fit there, and else on the wider second line.
	// Only the overflow from the second line goes into the first.
	if fit := fitRegions(r.content, firstLine); fit.showsAllOf(r.content) {
		return fit
	}
	fit := fitRegions(r.content, secondLine, firstLine)
	slices.Reverse(fit.lines) // back into the order on screen
	return fit
}
