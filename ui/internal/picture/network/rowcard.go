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

// formatState returns the words after a host's name, such as "fallback · coordinator": its state, and its badge or
// its role.
func (r *rowCard) formatState() Line {
	if r.isStateOfOtherKey() {
		return nil
	}

	words := Line{r.formatStateWord()}
	role := r.describeRole(r.content.host)
	isFallback := role.Style.Role() == Select // the only role that is highlighted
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
	return len(keys) > 0 && !r.table.leadsWith(keys[0])
}

// formatStateWord returns a host's state, without anything that the rest of its card already shows.
func (r *rowCard) formatStateWord() Span {
	word := r.look.state
	if !r.plan.slots[r.content.host.index].framed { // the crown or the cross is in front of the name
		word.Text = cmp.Or(r.look.unmarkedState, word.Text)
	}

	// A host without a state shows its quorum's decision, such as "chosen", which may also be the label of a row.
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
	case f.placement != nil && f.isAmong(h, f.placement.Fallbacks):
		return Span{Text: f.fallbackWord(), Style: Select | Bold}
	case f.placement != nil && f.isAmong(h, f.placement.Replicas):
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

// drawFramed fills a card that has a frame: its title in the top edge, its log and rows inside, and its bottom
// edge. allInside is the layout of the rows if they all go inside.
func (r *rowCard) drawFramed(allInside fitted) {
	card := r.card
	right := card.X + card.W - 1

	// Some rows may follow the title in the top edge.
	betweenCorners := card.W - 2
	title := r.formatTitle(betweenCorners)
	afterTitle := region{width: betweenCorners - title.Width() - Width(" · "), separator: " · "}
	edgeText, fit := r.fitFramed(allInside, afterTitle)
	card.Hidden = fit.hidden
	card.Cut = fit.cut
	if edgeText != nil {
		title = slices.Concat(title, Line{{Text: "· ", Style: Muted}}, greyIf(r.content.down, edgeText), Line{{Text: " "}})
	}
	r.add(card.X+1, card.Y, right, title)

	// A log takes the top of the body, and the other rows its last lines.
	top := card.Y + 1
	bottom := edge{left: card.X + 1, right: right, y: card.Y + card.H - 1}
	if r.content.log != nil {
		top = bottom.y - len(fit.lines)
		r.drawLog(card.Y+1, top, &bottom)
	}
	for i, line := range fit.lines {
		r.add(card.X+2, top+i, right-1, greyIf(r.content.down, line))
	}

	// In simulated time the bottom edge has a timer, so hidden rows are counted only if a main one is among them.
	countsHidden := fit.hidden > 0 && (r.Time == nil || fit.hidesMain)
	r.drawFoot(bottom, countsHidden)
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

// fitAroundLog lays out the rows of a card that has a log. They go into head, the free part of its top edge, and
// overflow into the spare lines below the log only if they do not fit there with their labels. It returns the text
// for the edge, and the layout of the lines below.
func (r *rowCard) fitAroundLog(head region, spare []region) (Line, fitted) {
	if len(spare) > 0 && r.logs.formatRemarks(r.content) != nil { // the remarks on the log keep the line below it
		spare = spare[1:]
	}

	fit := fitRegions(r.content, head)
	if len(fit.rows) < len(r.content.rows) || fit.form == bareForm {
		fit = fitRegions(r.content, append([]region{head}, spare...)...)
	}

	edgeText := fit.lines[0]
	fit.lines = slices.DeleteFunc(fit.lines[1:], func(l Line) bool { return l == nil })
	return edgeText, fit
}

// drawLog writes the log from the row y. Remarks on its entries follow it if there is a free row before
// the row end, and else go into the bottom edge.
func (r *rowCard) drawLog(y, end int, bottom *edge) {
	right := r.card.X + r.card.W - 1
	for _, line := range r.logs.formatLog(r.content) {
		r.add(r.plan.heading.X, y, right, line)
		y++
	}
	remarks := r.logs.formatRemarks(r.content)
	if y >= end {
		y = bottom.y
	}
	for _, remark := range remarks {
		if remark.X+remark.Line.Width() > right {
			remark.Line[0].Text = strings.TrimRight(remark.Line[0].Text, " ")
		}
		r.add(remark.X, y, right, remark.Line)
	}
	if y == bottom.y && remarks != nil {
		last := remarks[len(remarks)-1]
		before, after := edge{bottom.left, remarks[0].X, y}, edge{last.X + last.Line.Width(), bottom.right, y}
		*bottom = slices.MaxFunc([]edge{before, after}, func(a, b edge) int { return a.right - a.left - b.right + b.left })
	}
}

// drawFoot fills a card's bottom edge, the most important item first: a choice or a note, the host's side of a
// partition, the number of hidden rows if showsHidden is set, and the timer. Each takes its room from bottom.
func (r *rowCard) drawFoot(bottom edge, showsHidden bool) {
	hasFooter := r.placeFooter(&bottom)
	for _, form := range r.rowSides.formatMark(r.content.host) {
		if r.addRight(&bottom, form) {
			break
		}
	}
	if showsHidden {
		bottom.add(r.card, Muted, " "+describeHidden(r.card.Hidden)+" ", "…")
	}

	timer := r.findTimer(r.content.host)
	if timer == nil || r.card.Frame == Unknown {
		return
	}

	// A timer is a text at the right, and a bar from the left corner if nothing else is there.
	barStart := r.card.X + 1
	hasBar := !hasFooter && bottom.left == barStart
	if hasBar {
		bottom.left += minTimerBar
	}

	hasText := r.addRight(&bottom, timer.format())
	if hasText && hasBar {
		fullLength := min(maxTimerBar, bottom.right-barStart)
		r.card.Timer = timer.share * float64(fullLength)
		r.card.TimerStyle = timer.style()
	}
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

// drawCompact fills a card of one or two lines, which has no frame. head is the part of its first line that is
// still free. Each item takes its room from that, so the most important is drawn first.
func (r *rowCard) drawCompact() {
	card := r.card
	right := card.X + card.W
	r.addTab(card, r.content, r.look)

	head := edge{left: min(right, card.X+r.content.host.group.textIndent()), right: right, y: card.Y}
	body := region{width: right - head.left, separator: "  "}
	if r.content.log != nil && card.H == 1 { // the log has the rest of the only line
		head.right = max(head.left, r.plan.heading.X)
	}

	coversLog := r.placeUrgentFooter(&head, body.width)
	showsLog := r.content.log != nil && !coversLog
	r.addCompactSide(&head, showsLog)
	r.drawCompactRows(&head, body)

	usesSecondLine := slices.ContainsFunc(card.Texts, func(t Text) bool { return t.Y > card.Y })
	if showsLog || usesSecondLine {
		r.addTabBar(card, r.content, r.look)
	}
	if showsLog {
		r.add(r.plan.heading.X, card.Y+card.H-1, right, r.logs.formatLog(r.content)[0])
	}

	r.placeRoutineNote(&head)
	if timer := r.findTimer(r.content.host); timer != nil && !r.content.unknown && !r.isClientGroup(r.content.host.group) {
		r.addRight(&head, timer.format())
	}
}

// placeRoutineNote writes a compact card's note at the right end of head, the free part of its first line, and
// narrows that. It does nothing if the card has a footer already, or if the note does not fit.
func (r *rowCard) placeRoutineNote(head *edge) {
	if r.card.Footer.Line != nil || r.note.texts == nil {
		return
	}

	room := head.right - head.left
	if note := r.note.format(room); note.Width() <= room {
		head.right -= note.Width()
		r.card.Footer.Text = Text{head.right, r.card.Y, note}
	}
}

// placeUrgentFooter places a compact card's choice or notable decision, if it has one, and narrows head, the free
// part of the card's first line. It reports whether the text has taken the place of the log.
func (r *rowCard) placeUrgentFooter(head *edge, width int) (coversLog bool) {
	isChoice := r.card.Footer.Line != nil
	footer := r.urgentFooter(width)
	if footer == nil {
		return false
	}

	if fitsHead := footer.Width() <= head.right-head.left; fitsHead {
		head.right -= footer.Width()
		r.card.Footer.Text = Text{head.right, r.card.Y, footer}
		return false
	}

	// Otherwise it goes to the right end of the card. Only a choice or a refusal is worth hiding the log for.
	x := r.card.X + r.card.W - footer.Width()
	fitsAfterLog := r.content.log != nil && r.plan.heading.X+r.logs.formatLog(r.content)[0].Width() <= x
	coversLog = !fitsAfterLog && (isChoice || r.note.refusal)
	if coversLog {
		head.right = x
	}
	if fitsAfterLog || coversLog {
		r.card.Footer.Text = Text{x, r.card.Y, footer}
	}
	return coversLog
}

// addCompactSide writes at the right end of head which side of a partition a compact card is on. It uses the
// shortest wording unless a longer one leaves room for the card's rows.
func (r *rowCard) addCompactSide(head *edge, showsLog bool) {
	forms := r.rowSides.formatMark(r.content.host)
	hasSecondLine := r.card.H > 1
	for i, form := range forms {
		leavesRoom := hasSecondLine || (!showsLog && minClientWidth+form.Width() <= head.right-head.left)
		isShortest := i == len(forms)-1
		if !leavesRoom && !isShortest {
			continue
		}
		if isPlaced := r.addRight(head, form); isPlaced {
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

// fitStateAndRows lays out a compact card that has room cells free in its first line. It leaves out the state if
// that would cost the rows their labels, some of their text, or a main row.
func (r *rowCard) fitStateAndRows(room int, body region) (state Line, rows fitted) {
	state = r.formatState()
	if state != nil {
		state = append(state, r.stateSeparator())
	}

	withState := r.fitCompact(region{room - state.Width(), "  "}, body)
	losesLabels := withState.form == bareForm && !r.content.down // "down" matters more than labels
	isTooTight := losesLabels || withState.cut || state.Width() > room
	if !isTooTight && !withState.hidesMain {
		return state, withState
	}

	withoutState := r.fitCompact(region{room, "  "}, body)
	if isTooTight || withoutState.hidden < withState.hidden {
		return nil, withoutState
	}
	return state, withState
}

// drawCompactRows writes the state and the rows of a compact card into head, the free part of its first line, and
// into body, its second line. It narrows head by what it has written.
func (r *rowCard) drawCompactRows(head *edge, body region) {
	room := head.right - head.left
	state, fit := r.fitStateAndRows(room, body)

	r.card.Hidden = fit.hidden
	if len(fit.lines) > 1 {
		r.add(head.left, head.y+1, r.card.X+r.card.W, greyIf(r.content.down, fit.lines[1]))
	}
	if fit.form == bareForm && r.card.Footer.Line != nil { // values without labels would read as part of the footer
		return
	}

	r.card.Cut = r.card.Cut || fit.cut
	if state != nil && fit.lines[0] == nil { // nothing follows its separator
		state = state[:len(state)-1]
	}
	line := slices.Concat(state, greyIf(r.content.down, fit.lines[0]))
	r.add(head.left, head.y, head.right, line)
	head.left += min(line.Width()+1, room)
}

// fitCompact fits the rows into a compact card, whose first line is head and whose second is body.
func (r *rowCard) fitCompact(head, body region) fitted {
	if hasOnlyHead := r.content.log != nil || r.card.H == 1; hasOnlyHead {
		return fitRegions(r.content, head)
	}
	if r.isClientGroup(r.content.host.group) {
		return fitRegions(r.content, head, body)
	}

	// A server uses one line if all its rows fit there with their labels.
	if fit := fitRegions(r.content, head); len(fit.rows) == len(r.content.rows) && fit.form != bareForm {
		return fit
	}

	// Otherwise it fills its second line first, and the rest overflows into the first.
	fit := fitRegions(r.content, body, head)
	slices.Reverse(fit.lines)
	return fit
}
