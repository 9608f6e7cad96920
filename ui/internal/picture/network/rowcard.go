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
	card *Card
	c    *content
	look cardLook
	note *cardNote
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

// formatState returns the words that follow the name: the state and a badge, or else the host's role. A
// fallback is always named as one.
func (r *rowCard) formatState() (line Line) {
	words := Line{r.look.state}
	role := r.describeRole(r.c.host)
	if !r.plan.slots[r.c.host.index].framed { // the tab has the marks
		words[0].Text = cmp.Or(r.look.unmarkedState, words[0].Text)
	}
	isDecided := r.note.decided != "" && r.c.state == "" && !r.c.down
	if isDecided && slices.ContainsFunc(r.c.rows, func(other row) bool { return other.label.Text == r.note.decided }) {
		words[0].Text = "in the quorum" // the row that follows has the word, with its value
	}

	isOfOtherKey := r.table != nil && len(r.subject.Store.Keys) > 0 && !r.table.leadsWith(r.subject.Store.Keys[0])
	if isOfOtherKey && r.isTableGroup(r.c.host.group) && !r.c.down { // the state and the role are about the key in use
		return nil
	}

	switch {
	case r.c.badge != "" && !r.c.down:
		words = append(words, Span{Text: r.c.badge, Style: r.c.hue | Bold})
	case r.look.state.Text == "" || (role.Style.Role() == Select && !r.c.down):
		words = slices.Insert(words, 0, role)
	}
	if r.c.log != nil && r.c.log.differs {
		words = append(words, Span{Text: "≠ log", Style: Select | Bold})
	}

	for _, word := range words {
		if word.Text != "" && line != nil {
			line = append(line, Span{Text: " · ", Style: Muted})
		}
		if word.Text != "" {
			line = append(line, word)
		}
	}
	return line
}

// describeRole returns the word for a host that has no state: its place on the hash ring, or its role if
// the servers have several.
func (f *frame) describeRole(h *host) Span {
	isServer := func(g *group) bool { return g != h.group && !f.isClientGroup(g) }
	switch {
	case f.placement != nil && f.isAmong(h, f.placement.Fallbacks):
		return Span{Text: f.fallbackWord(), Style: Select | Bold}
	case f.placement != nil && f.isAmong(h, f.placement.Replicas):
		return Span{Text: "replica"}
	case f.isBystander(h):
		return Span{Text: "not a replica", Style: Muted}
	case f.sys.Role(h.nodes[0]).Label() == h.name:
	case h.group != f.peers && !f.isClientGroup(h.group) && slices.ContainsFunc(f.groups, isServer):
		return Span{Text: sanitize(f.sys.Role(h.nodes[0]).Label()), Style: Muted}
	}
	return Span{}
}

// drawFramed fills a card that has a frame.
func (r *rowCard) drawFramed(inBody fitted) {
	card := r.card
	right := card.X + card.W - 1

	title := r.nameLine(r.c.host, r.look.name)
	if r.look.name&Filled != 0 && !r.c.down {
		title = append(title, Span{Text: " "})
	}
	if state := r.formatState(); state != nil && title.Width()+state.Width() < card.W-2 {
		title = slices.Concat(title, state, Line{{Text: " "}})
	}

	// Some rows may follow the title in the top edge.
	inHead, fit := r.fitFramed(inBody, region{card.W - 2 - title.Width() - len(" . "), " · "})
	card.Hidden = fit.hidden
	card.Cut = fit.cut
	if inHead != nil {
		title = slices.Concat(title, Line{{Text: "· ", Style: Muted}}, greyIf(r.c.down, inHead), Line{{Text: " "}})
	}
	r.add(card.X+1, card.Y, right, title)

	// A log takes the top of the body, and the other rows its last lines.
	top := card.Y + 1
	bottom := edge{card.X + 1, right, card.Y + card.H - 1}
	if r.c.log != nil {
		top = bottom.y - len(fit.lines)
		r.drawLog(card.Y+1, top, &bottom)
	}
	for i, line := range fit.lines {
		r.add(card.X+2, top+i, right-1, greyIf(r.c.down, line))
	}

	r.drawFoot(bottom, fit.hidden > 0 && (r.Time == nil || fit.hidesMain))
}

// fitFramed returns the rows for the head and for the body. Rows are in the body, fitted like those of any
// card, unless it is too small for that or has a log.
func (r *rowCard) fitFramed(inBody fitted, head region) (Line, fitted) {
	body := slices.Repeat([]region{{r.card.W - frameWidth, " · "}}, r.card.H-2)
	if r.c.log != nil {
		return r.fitAroundLog(head, body[r.logs.lines:])
	}

	bodySuffices := len(body) > 1 && inBody.hidden == 0 && inBody.form != bareForm
	if bodySuffices {
		return nil, inBody
	}

	fit := fitRegions(r.c, append(body, head)...)
	inHead := fit.lines[len(body)]
	fit.lines = fit.lines[:len(body)]
	return inHead, fit
}

// fitAroundLog puts the rows into the head, and uses the spare lines below the log only if they do not fit
// there with their labels. The remarks on the log keep the first spare line.
func (r *rowCard) fitAroundLog(head region, spare []region) (Line, fitted) {
	if len(spare) > 0 && r.logs.formatRemarks(r.c) != nil {
		spare = spare[1:]
	}

	fit := fitRegions(r.c, head)
	if len(fit.rows) < len(r.c.rows) || fit.form == bareForm {
		fit = fitRegions(r.c, append([]region{head}, spare...)...)
	}

	inHead := fit.lines[0]
	fit.lines = slices.DeleteFunc(fit.lines[1:], func(l Line) bool { return l == nil })
	return inHead, fit
}

// drawLog writes the log from the row y. Remarks on its entries follow it if there is a free row before
// the row end, and else go into the bottom edge.
func (r *rowCard) drawLog(y, end int, bottom *edge) {
	right := r.card.X + r.card.W - 1
	for _, line := range r.logs.formatLog(r.c) {
		r.add(r.plan.heading.X, y, right, line)
		y++
	}
	remarks := r.logs.formatRemarks(r.c)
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

// drawFoot fills the bottom edge: a choice or the note, the side of a partition, and else the timer.
func (r *rowCard) drawFoot(bottom edge, showsHidden bool) {
	hasFooter := r.placeFooter(&bottom)
	for _, form := range r.rowSides.formatMark(r.c.host) {
		if r.addRight(&bottom, form) {
			break
		}
	}
	if showsHidden {
		bottom.add(r.card, Muted, " "+describeHidden(r.card.Hidden)+" ", "…")
	}

	timer := r.findTimer(r.c.host)
	if timer == nil || r.card.Frame == Unknown {
		return
	}

	// The timer's bar starts at the left corner, so it is drawn only if nothing else is there.
	start := bottom.left
	if !hasFooter && start == r.card.X+1 {
		bottom.left += minTimerBar
	}
	if r.addRight(&bottom, timer.format()) && bottom.left > start {
		r.card.Timer, r.card.TimerStyle = timer.share*float64(min(maxTimerBar, bottom.right-start)), timer.style()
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

// drawCompact fills a card of one or two lines, which has no frame. Each part narrows the head for the next,
// so the most important comes first.
func (r *rowCard) drawCompact() {
	card := r.card
	right := card.X + card.W
	r.addTab(card, r.c, r.look)

	head := edge{min(right, card.X+r.c.host.group.nameWidth()+3), right, card.Y}
	body := region{right - head.left, "  "}
	if r.c.log != nil && card.H == 1 { // the log has the rest of the only line
		head.right = max(head.left, r.plan.heading.X)
	}

	coversLog := r.placeUrgentFooter(&head, body.width)
	showsLog := r.c.log != nil && !coversLog
	r.addCompactSide(&head, showsLog)
	r.drawCompactRows(&head, body)

	usesSecondLine := slices.ContainsFunc(card.Texts, func(t Text) bool { return t.Y > card.Y })
	if showsLog || usesSecondLine {
		r.addTabBar(card, r.c, r.look)
	}
	if showsLog {
		r.add(r.plan.heading.X, card.Y+card.H-1, right, r.logs.formatLog(r.c)[0])
	}

	// A routine note and the timer get what is left.
	if card.Footer.Line == nil && r.note.texts != nil {
		if note := r.note.format(head.right - head.left); note.Width() <= head.right-head.left {
			head.right -= note.Width()
			card.Footer.Text = Text{head.right, card.Y, note}
		}
	}
	if timer := r.findTimer(r.c.host); timer != nil && !r.c.unknown && !r.isClientGroup(r.c.host.group) {
		r.addRight(&head, timer.format())
	}
}

// placeUrgentFooter puts a compact card's choice or notable decision into its head, or else after its log.
// Failing that, a choice or a refusal takes the log's place.
func (r *rowCard) placeUrgentFooter(head *edge, width int) (coversLog bool) {
	isChoice := r.card.Footer.Line != nil
	footer := r.urgentFooter(width)
	if footer == nil {
		return false
	}

	x := r.card.X + r.card.W - footer.Width()
	switch {
	case footer.Width() <= head.right-head.left:
		head.right -= footer.Width()
		x = head.right
	case r.c.log != nil && r.plan.heading.X+r.logs.formatLog(r.c)[0].Width() <= x:
	case isChoice || r.note.refusal:
		head.right = x
		coversLog = true
	default:
		return false
	}

	r.card.Footer.Text = Text{x, r.card.Y, footer}
	return coversLog
}

// addCompactSide marks a compact card with its side of a partition. The full mark gives way to the rows,
// unless they have a line of their own.
func (r *rowCard) addCompactSide(head *edge, showsLog bool) {
	forms := r.rowSides.formatMark(r.c.host)
	for i, form := range forms {
		isWide := !showsLog && minClientWidth+form.Width() <= head.right-head.left
		isShortest := i == len(forms)-1
		if (r.card.H > 1 || isWide || isShortest) && r.addRight(head, form) {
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

// drawCompactRows writes the state and the rows of a compact card. The state gives way to the main rows.
func (r *rowCard) drawCompactRows(head *edge, body region) {
	state := r.formatState()
	room := head.right - head.left
	if state != nil {
		separator := Span{Text: " "}
		if strings.Contains(r.c.state, " ") { // a phrase would run into the first row
			separator = Span{Text: " · ", Style: Muted}
		}
		if r.isClientGroup(r.c.host.group) {
			separator = Span{Text: ": ", Style: Muted}
		}
		state = append(state, separator)
	}

	fit := r.fitCompact(region{room - state.Width(), "  "}, body)
	isTight := (fit.form == bareForm && !r.c.down) || fit.cut || state.Width() > room
	if isTight || fit.hidesMain {
		if alone := r.fitCompact(region{room, "  "}, body); isTight || alone.hidden < fit.hidden {
			state = nil
			fit = alone
		}
	}

	r.card.Hidden = fit.hidden
	if len(fit.lines) > 1 {
		r.add(head.left, head.y+1, r.card.X+r.card.W, greyIf(r.c.down, fit.lines[1]))
	}
	if fit.form == bareForm && r.card.Footer.Line != nil { // values without labels would read as part of the footer
		return
	}

	r.card.Cut = r.card.Cut || fit.cut
	if state != nil && fit.lines[0] == nil { // nothing follows its separator
		state = state[:len(state)-1]
	}
	line := slices.Concat(state, greyIf(r.c.down, fit.lines[0]))
	r.add(head.left, head.y, head.right, line)
	head.left += min(line.Width()+1, room)
}

// fitCompact fits the rows into the lines of a compact card. A server that needs both fills its second first.
func (r *rowCard) fitCompact(head, body region) fitted {
	switch {
	case r.c.log != nil || r.card.H == 1:
		return fitRegions(r.c, head)
	case r.isClientGroup(r.c.host.group):
		return fitRegions(r.c, head, body)
	}
	if fit := fitRegions(r.c, head); len(fit.rows) == len(r.c.rows) && fit.form < bareForm {
		return fit
	}
	fit := fitRegions(r.c, body, head)
	slices.Reverse(fit.lines)
	return fit
}
