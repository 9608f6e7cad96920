package network

import (
	"cmp"
	"slices"
	"strings"
)

// This file draws the card of a host that has a row. Its first line, the head, has the name and the
// state. A log is in the body and the other rows are in the head; without a log it is the other way round.

const (
	// maxTimerBar is the length of a full timer's bar on a wide card.
	maxTimerBar = 16
	// minNoteWidth is the room that a truncated note needs to be worth showing.
	minNoteWidth = 8
)

// region is a line of a card into which rows are packed.
type region struct {
	width     int
	separator string
}

// packing is the rows of a card, divided among regions.
type packing struct {
	rows      [][]*row // by region
	form      form
	hidden    int
	hidesMain bool
}

// packRows divides rows among regions, in order. If they do not fit in any form, siblings lose their
// vectors, and rows are left out by rank.
func packRows(all []row, regions []region) packing {
	rows := make([]*row, len(all))
	for i := range all {
		rows[i] = &all[i]
	}
	var p packing
	for {
		for p.form = fullForm; p.form <= tightForm; p.form++ {
			if p.fill(rows, regions) {
				return p
			}
		}
		worst := leastImportant(rows)
		if rows[worst].rank <= 0 {
			p.form = tightForm
			if p.fill(withoutVectors(rows), regions) {
				return p
			}
		}
		if len(rows) == 1 && rows[0].rank <= 0 {
			p.form = bareForm
			p.rows = make([][]*row, len(regions))
			p.rows[0] = rows
			return p
		}
		if r := rows[worst]; r.isMissed() {
			p.hidden++
			p.hidesMain = p.hidesMain || r.rank <= 0
		}
		rows = slices.Delete(rows, worst, worst+1)
	}
}

// fill divides rows among regions in the packing's form, and reports whether they fit.
func (p *packing) fill(rows []*row, regions []region) bool {
	p.rows = make([][]*row, len(regions))
	i, used := 0, 0
	for _, r := range rows {
		width := r.format(p.form, 0).Width()
		for i < len(regions) && used+width > regions[i].width {
			i, used = i+1, 0
		}
		if i == len(regions) {
			return false
		}
		p.rows[i] = append(p.rows[i], r)
		used += width + Width(regions[i].separator)
	}
	return true
}

// withoutVectors returns the rows with each sibling reduced to its value.
func withoutVectors(rows []*row) []*row {
	rows = slices.Clone(rows)
	for i, r := range rows {
		if r.kind == siblingRow {
			rows[i] = &row{label: r.label, kind: siblingRow}
		}
	}
	return rows
}

// join returns rows as one line.
func (p *packing) join(rows []*row, separator string) (line Line) {
	for i, r := range rows {
		if i > 0 {
			line = append(line, Span{separator, Muted})
		}
		line = append(line, r.format(p.form, 0)...)
	}
	return line
}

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
	words, role := Line{r.look.state}, r.describeRole(r.c.host)
	if !r.plan.slots[r.c.host.index].framed { // the tab has the marks
		words[0].Text = cmp.Or(r.look.unmarkedState, words[0].Text)
	}
	switch {
	case r.c.badge != "" && !r.c.down:
		words = append(words, Span{r.c.badge, r.c.hue | Bold})
	case r.look.state.Text == "" || role.Style.Role() == Select && !r.c.down:
		words = slices.Insert(words, 0, role)
	}
	if r.c.log != nil && r.c.log.differs {
		words = append(words, Span{"≠ log", Select | Bold})
	}
	for _, word := range words {
		if word.Text != "" && line != nil {
			line = append(line, Span{" · ", Muted})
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
		return Span{"fallback", Select | Bold}
	case f.placement != nil && f.isAmong(h, f.placement.Replicas):
		return Span{"replica", Plain}
	case f.placement != nil && h.group == f.peers:
		return Span{"not a replica", Muted}
	case h.group != f.peers && !f.isClientGroup(h.group) && slices.ContainsFunc(f.groups, isServer):
		return Span{sanitize(f.sys.Role(h.nodes[0]).Label()), Muted}
	}
	return Span{}
}

// drawFramed fills a card that has a frame.
func (r *rowCard) drawFramed(fit *fitted) {
	card, right := r.card, r.card.X+r.card.W-1
	title := r.nameLine(r.c.host, r.look.name)
	if r.look.name&Filled != 0 && r.c.leads {
		title = append(title, Span{" ", Plain})
	}
	if state := r.formatState(); state != nil && title.Width()+state.Width() < card.W-2 {
		title = slices.Concat(title, state, Line{{" ", Plain}})
	}
	head := region{card.W - 2 - title.Width() - len(" . "), " · "}
	body := slices.Repeat([]region{{card.W - frameWidth, "  "}}, card.H-2)
	var p packing
	var inHead []*row
	var lines []Line
	if r.c.log != nil {
		p = r.packBesideLog(head, body[r.logs.lines:])
		inHead, lines = p.rows[0], p.joinLines(p.rows[1:])
	} else {
		p = packRows(r.c.rows, append(body, head))
		inHead, lines = p.rows[len(body)], p.joinLines(p.rows[:len(body)])
	}
	isPackedBetter := p.hidden < fit.hidden || len(body) == 1 || fit.form == bareForm && p.form < bareForm
	if r.c.log == nil && !isPackedBetter {
		p, inHead, lines = packing{hidden: fit.hidden, hidesMain: fit.hidesMain}, nil, fit.lines
		card.Cut = fit.cut
	}
	card.Hidden = p.hidden
	r.drawHead(title, &p, inHead)

	top, bottom := card.Y+1, edge{card.X + 1, right, card.Y + card.H - 1}
	if r.c.log != nil {
		top = bottom.y - len(lines)
		r.drawLog(card.Y+1, top, &bottom)
	}
	for i, line := range lines {
		r.add(card.X+2, top+i, right-1, greyIf(r.c.down, line))
	}
	r.drawFoot(bottom, p.hidden > 0 && (r.Time == nil || p.hidesMain))
}

// packBesideLog packs the rows of a card with a log. They use the lines below the log only if they must,
// or for an optional row, and never instead of a remark.
func (r *rowCard) packBesideLog(head region, spare []region) packing {
	p := packRows(r.c.rows, []region{head})
	if len(spare) > 0 && r.logs.formatRemarks(r.c) != nil {
		spare = spare[1:]
	}
	if p.hidden > 0 || p.form == bareForm {
		return packRows(r.c.rows, append([]region{head}, spare...))
	}
	for i := range r.c.rows {
		optional := &r.c.rows[i]
		if optional.rank == optionalRank && len(spare) > 0 && !slices.Contains(p.rows[0], optional) && optional.format(p.form, 0).Width() <= spare[0].width {
			p.rows = append(p.rows, []*row{optional})
			break
		}
	}
	return p
}

// joinLines returns a line for each region of a body that has rows.
func (p *packing) joinLines(regions [][]*row) (lines []Line) {
	for _, rows := range regions {
		if rows != nil {
			lines = append(lines, p.join(rows, "  "))
		}
	}
	return lines
}

// drawHead writes the top edge. Progress towards a quorum is at its right end.
func (r *rowCard) drawHead(title Line, p *packing, rows []*row) {
	var counts, others []*row
	for _, each := range rows {
		if each.kind == countRow {
			counts = append(counts, each)
		} else {
			others = append(others, each)
		}
	}
	if others != nil {
		title = slices.Concat(title, Line{{"· ", Muted}}, greyIf(r.c.down, p.join(others, " · ")), Line{{" ", Plain}})
	}
	top := edge{r.card.X + 1 + title.Width(), r.card.X + r.card.W - 1, r.card.Y}
	r.add(r.card.X+1, top.y, top.right, title)
	if counts != nil {
		line := greyIf(r.c.down, p.join(counts, " · "))
		r.card.Cut = !r.addRight(&top, slices.Concat(Line{{" ", Plain}}, line, Line{{" ", Plain}})) || r.card.Cut
	}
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
	if full, brief := r.rowSides.formatMark(r.c.host); !r.addRight(&bottom, full) {
		r.addRight(&bottom, brief)
	}
	if showsHidden {
		bottom.add(r.card, Muted, " "+itoa(r.card.Hidden)+" more ", "…")
	}
	timer := r.findTimer(r.c.host)
	if timer == nil || r.card.Frame == Unknown {
		return
	}
	start := bottom.left
	if !hasFooter && start == r.card.X+1 {
		bottom.left += minTimerBar
	}
	if r.addRight(&bottom, timer.format()) && bottom.left > start {
		r.card.Timer, r.card.TimerStyle = timer.share*float64(min(maxTimerBar, bottom.right-start)), timer.style()
	}
}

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

// drawCompact fills a card of one or two lines, which has no frame.
func (r *rowCard) drawCompact() {
	card := r.card
	r.addTab(card, r.c, r.look)
	right := card.X + card.W
	head := edge{min(right, card.X+r.c.host.group.nameWidth()+3), right, card.Y}
	body, showsLog := region{right - head.left, "  "}, r.c.log != nil
	if showsLog && card.H == 1 {
		head.right = max(head.left, r.plan.heading.X)
	}
	isChoice := card.Footer.Line != nil
	switch footer := r.urgentFooter(body.width); {
	case footer == nil:
	case footer.Width() <= head.right-head.left:
		head.right -= footer.Width()
		card.Footer.Text = Text{head.right, card.Y, footer}
	case showsLog && r.plan.heading.X+r.logs.formatLog(r.c)[0].Width()+footer.Width() <= right:
		card.Footer.Text = Text{right - footer.Width(), card.Y, footer}
	case isChoice || r.note.refusal: // any other note matters less than the log
		head.right, showsLog = right-footer.Width(), false
		card.Footer.Text = Text{head.right, card.Y, footer}
	}
	r.addCompactSide(&head, showsLog)
	r.drawCompactRows(&head, body)
	if showsLog {
		r.add(r.plan.heading.X, card.Y+card.H-1, right, r.logs.formatLog(r.c)[0])
	}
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

// addCompactSide marks a compact card with its side of a partition. The full mark gives way to the rows,
// unless they have a line of their own.
func (r *rowCard) addCompactSide(head *edge, showsLog bool) {
	full, brief := r.rowSides.formatMark(r.c.host)
	isWide := !showsLog && minClientWidth+full.Width() <= head.right-head.left
	if (r.card.H > 1 || isWide) && r.addRight(head, full) {
		return
	}
	r.addRight(head, brief)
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
	state, room := r.formatState(), head.right-head.left
	if state != nil {
		state = append(state, Span{" ", Plain})
	}
	pack := func() (p packing, first, second Line) {
		regions := []region{{room - state.Width(), "  "}}
		if r.c.log == nil && r.card.H > 1 {
			regions = append(regions, body)
		}
		isBodyFirst := len(regions) > 1 && !r.isClientGroup(r.c.host.group)
		if isBodyFirst {
			slices.Reverse(regions)
		}
		p = packRows(r.c.rows, regions)
		if isBodyFirst {
			slices.Reverse(p.rows)
		}
		if len(regions) > 1 {
			second = p.join(p.rows[1], "  ")
		}
		return p, p.join(p.rows[0], "  "), second
	}
	p, first, second := pack()
	if isTight := p.form == bareForm && !r.c.down || state.Width()+first.Width() > room; isTight || p.hidesMain {
		word, hidden := state, p.hidden
		state = nil
		p, first, second = pack()
		if !isTight && p.hidden == hidden { // nothing is gained
			state = word
			p, first, second = pack()
		}
	}
	r.card.Hidden = p.hidden
	r.add(head.left, head.y+1, r.card.X+r.card.W, greyIf(r.c.down, second))
	line := slices.Concat(state, greyIf(r.c.down, first))
	if (line.Width() > room || p.form == bareForm) && r.card.Footer.Line != nil {
		return
	}
	r.add(head.left, head.y, head.right, line)
	head.left += min(line.Width()+1, room)
}
