package network

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/internal/prose"
)

// This file writes the cells of a log, and the remarks below them. A settled cell is shaded, and what the last step
// has changed is filled.

const (
	// cellEdge begins a cell. It parts neighbours of one colour, and shows the cells where there are no colours.
	cellEdge = "▏"
	// knownMark is on an entry that its own host knows to be committed.
	knownMark = "✓"
	// remarkGap is the piece of a card's edge between the remarks on its log and any other text.
	remarkGap = 1
)

// formatLog returns the lines of a host's log.
func (t *logColumns) formatLog(c *content) []Line {
	lines := make([]Line, t.layer.plan.logLines)
	for column, index := range t.indexes {
		for i, part := range t.formatCell(c, index) {
			lines[i] = lines[i].appendAt(column*t.cellWidth, part)
		}
	}

	if lines[0] == nil { // the log ends before the first column
		lines[0] = Line{{Text: " " + c.log.describeEnd(), Style: Muted}}
	}
	return lines
}

// formatCell returns the lines of the cell for one index of a card's log: the value, its ballot or term, and a mark.
func (t *logColumns) formatCell(c *content, index int) []Line {
	e := c.log.at(index)
	switch {
	case index > c.log.last():
		return nil
	case index <= c.log.compacted:
		return []Line{{{Text: " …", Style: Muted}}}
	case e.Text == "":
		return []Line{{{Text: " empty", Style: Muted}}}
	}

	text, tag := t.nameEntry(index, e.Text, e.Value), t.formatTag(e.Tint)
	if t.hasOwnNumber(c.log, index) {
		tag = c.log.numberAt(index)
	}

	style, mark := e.chooseLook(c.down)
	line := func(text string, mark Span) Line { return t.fillCell(Span{Text: cellEdge + text, Style: style}, mark) }
	if t.layer.plan.logLines > 1 {
		return []Line{line(text, Span{Style: style}), line(tag, mark)}
	}

	room := t.cellWidth - Width(cellEdge+mark.Text)
	tag = strings.TrimRight(" "+tag, " ")
	if e.Tint.By != "" { // a long name in a ballot gives way to the value, but its number does not
		tag = truncateText(tag, max(room-min(t.layer.net.entryRoom.textWidth, maxEntryWidth), Width(" "+itoa(e.Tint.Round)+".S1")))
	}
	width := min(max(t.layer.net.entryRoom.textWidth, Width(text)), room-Width(tag)) // the tags and the marks line up
	value := t.layer.net.shortenText(text, width)
	return []Line{line(value+spaces(width-Width(value))+tag, mark)}
}

// nameEntry returns the text of an entry with its key if that fits, or if another command in its column would look the same.
func (t *logColumns) nameEntry(index int, text, value string) string {
	label := t.layer.net.labelWithKey(text, value)
	looksAlike := func(c *content) bool {
		return c.log.at(index).Text == text && t.layer.net.labelWithKey(text, c.log.at(index).Value) != label
	}
	if Width(label)-t.layer.net.entryRoom.textWidth <= t.spareWidth || slices.ContainsFunc(t.cards, looksAlike) {
		return label
	}
	return text
}

// fillCell returns a text and its mark in the width of a cell, with a space between them if there is room.
func (t *logColumns) fillCell(text, mark Span) Line {
	room := t.cellWidth - Width(mark.Text)
	text.Text = t.layer.net.shortenText(text.Text, room)
	if Width(text.Text) < room {
		text.Text += " "
	}

	padding := Span{Text: spaces(room - Width(text.Text)), Style: text.Style}
	if mark.Style == text.Style { // a page paints each span as a box of its own
		return Line{{Text: text.Text + mark.Text + padding.Text, Style: text.Style}}
	}
	return Line{text, mark, padding}
}

// chooseLook returns the style of an entry's cell, and the mark that ends it.
func (e *logEntry) chooseLook(isDown bool) (style Style, mark Span) {
	style = e.hue | Shaded
	switch {
	case e.fault != "":
		style = Danger | Filled | Bold
	case e.changed:
		style = e.hue | Filled | Bold
	case e.differs():
		style = Danger | Shaded
	case e.isJustLearned:
		style = Good | Filled | Bold
	}
	if isDown {
		style &^= Shaded
	}

	mark = Span{Text: " ", Style: style}
	switch {
	case e.fault != "":
		mark.Text = refusedMark
	case e.differs():
		mark.Text = "≠"
	case e.Committed && style&Filled == 0:
		mark = Span{Text: knownMark, Style: Good | style&Shaded}
	case e.Committed:
		mark.Text = knownMark
	}
	return style, mark
}

// formatTag returns the ballot or the term of an entry, such as "2.S1", "term 2" or "t2".
func (t *logColumns) formatTag(tint engine.Tint) string {
	word := cmp.Or(t.termWord, "term")
	switch {
	case tint.By != "":
		return itoa(tint.Round) + "." + t.layer.net.displayText(string(tint.By))
	case tint.Round == 0:
		return ""
	case t.layer.plan.logLines > 1:
		return word + " " + itoa(tint.Round)
	case t.layer.net.words.IndexHasTerm, t.layer.net.isRealSystem() && t.layer.net.entryRoom.tint.Round < 2: // the heading or the card's title has it
		return ""
	}
	return abbreviateTerm(word, tint.Round)
}

// abbreviateTerm returns a term after the first letter of the protocol's word for it, such as "t2" or "e2".
func abbreviateTerm(word string, term int) string { return prefixWithin(word, 1) + itoa(term) }

// logRemark is what a card says about an index of its log.
type logRemark struct {
	x        int      // of the cell
	number   string   // of the entry
	wordings []string // longest first
	style    Style
	isOfGone bool // it is about entries that are gone, so it names their numbers when it leaves its cell
}

// listRemarks returns the remarks on the cells of a log, from the left. Neighbours that were replaced, are wrong or differ
// share one.
func (t *logColumns) listRemarks(log *logTail) (remarks []logRemark) {
	before := 0            // the index of the previous column
	sharesLearned := false // the last remark is on a neighbour whose outcome the host knows
	for column, index := range t.indexes {
		add := func(style Style, wordings ...string) {
			remarks = append(remarks, logRemark{x: t.cellX(column), number: t.indexLabel(index), wordings: wordings, style: style})
		}

		e := log.at(index)
		sharesLearned = sharesLearned && e.learned != "" && e.fault == ""
		switch {
		case log.hasReplaced(index) && log.hasReplaced(before):
		case log.hasReplaced(index):
			add(fillIf(log.isJustReplaced, Danger), t.describeReplaced(log.replaced)...)
			gone, last := &remarks[len(remarks)-1], t.indexLabel(log.replaced[len(log.replaced)-1].index)
			gone.isOfGone = true
			if last != gone.number && last != "" {
				gone.number += "–" + last
			}
		case e.fault != "" && (e.fault == log.at(before).fault || t.findFirstWith(e.fault, index) != log):
		case (e.fault == subject.Lost || e.fault == subject.Disputed) && !e.differs():
			add(Danger|Bold, t.layer.net.committedWord()+", but "+e.fault, e.fault)
		case e.fault != "":
			add(Danger|Bold, e.fault)
		case e.Note != "":
			add(Plain|Bold, e.Note, t.layer.net.shortenText(e.Note, 2*maxEntryWidth), t.layer.net.shortenText(e.Note, t.cellWidth-1))
		case e.learned != "" && sharesLearned:
			shared := &remarks[len(remarks)-1]
			shared.wordings = []string{"these differ: it knows what is " + t.layer.net.committedWord(), "differ, as it knows"}
			shared.style = fillIf(e.isJustLearned, shared.style)
		case e.learned != "":
			sharesLearned = true
			learned := t.nameEntry(index, e.learned, e.learnedValue)
			known, short := learned+" is "+t.layer.net.committedWord(), t.layer.net.shortenText(learned, maxEntryWidth)
			add(fillIf(e.isJustLearned, Danger), "differs: it knows that "+known, "differs: "+known+" "+knownMark, "differs: knows "+short)
		case e.differs() && !log.at(before).differs():
			add(Danger, "differs from the "+t.layer.net.committedWord()+" entry", "differs from "+t.layer.net.committedWord(), "differs")
		}
		before = index
	}
	return remarks
}

// fillIf returns a style as it is, or filled if it marks the subject of the frame.
func fillIf(isSubject bool, style Style) Style {
	if isSubject {
		return style&^Shaded | Filled | Bold
	}
	return style
}

// findFirstWith returns the first log that has a fault at an index, if possible of a host that is up. It explains it for all.
func (t *logColumns) findFirstWith(fault string, index int) *logTail {
	wrong := slices.DeleteFunc(slices.Clone(t.cards), func(c *content) bool { return c.log.at(index).fault != fault })
	return wrong[max(0, slices.IndexFunc(wrong, func(c *content) bool { return !c.down }))].log
}

// describeReplaced returns the wordings for the entries that a log has just lost, such as "was fig t1, plum t1".
func (t *logColumns) describeReplaced(replaced []oldEntry) []string {
	tagged := prose.FormatEach(replaced, func(e oldEntry) string { return strings.TrimSpace(e.Text + " " + t.formatTag(e.Tint)) })
	short := prose.FormatEach(replaced, func(e oldEntry) string { return t.layer.net.shortenText(e.Text, maxEntryWidth) })
	wordings := []string{"was " + strings.Join(tagged, ", "), "was " + strings.Join(short, ", ")}
	if len(replaced) > 1 {
		wordings = append(wordings, "was "+short[0]+" and "+itoa(len(replaced)-1)+" more")
	}
	return wordings
}

// placeRemarks returns the remarks on a card's log on one line: below their cells in the longest wordings that fit, or
// else as a numbered list. It tries to leave each of the spare widths free on that line, in turn.
func (t *logColumns) placeRemarks(c *content, spares ...int) (texts []Text) {
	const maxWordings = 3
	remarks := t.listRemarks(c.log)
	line := freeStretch{left: t.layer.plan.heading.X, right: t.layer.plan.heading.X + t.layer.plan.heading.W}

	for _, spare := range append(spares, 0) {
		fits := func() bool { return len(texts) == len(remarks) && line.widestPartBeside(texts).width() >= spare }
		for wording := range maxWordings {
			for _, right := range []int{line.right, line.right - spare - remarkGap} {
				texts = placeBelowCells(remarks, wording, line.left, right)
				if fits() {
					return texts
				}
			}
		}

		texts = placeAsList(remarks, line)
		if fits() {
			break
		}
	}
	return texts
}

// placeBelowCells returns the remarks in one of their wordings between the columns left and right, or nil if one does not
// fit. A remark may move to the left as long as it stays below its cell.
func placeBelowCells(remarks []logRemark, wording, left, right int) (texts []Text) {
	const minOverlap = 5
	for _, r := range remarks {
		text := " " + r.wordings[min(wording, len(r.wordings)-1)] + " "
		if r.isOfGone && r.x+Width(text) > right {
			text = " #" + r.number + text
		}
		x := min(r.x, right-Width(text))
		if x < left || x+Width(text) < r.x+min(minOverlap, Width(text)) {
			return nil
		}

		texts = append(texts, Text{X: x, Line: Line{{Text: text, Style: r.style}}})
		left = x + Width(text)
	}
	return texts
}

// placeAsList returns the remarks that fit on a line, each after the number of its entry. Those on the last step come first.
func placeAsList(remarks []logRemark, line freeStretch) (texts []Text) {
	filledFirst := func(a, b logRemark) int { return cmp.Compare(b.style&Filled, a.style&Filled) }
	for _, r := range slices.SortedStableFunc(slices.Values(remarks), filledFirst) {
		text := " #" + r.number + " " + r.wordings[len(r.wordings)-1] + " "
		if Width(text) <= line.width() {
			texts = append(texts, Text{X: line.left, Line: Line{{Text: text, Style: r.style}}})
			line.left += Width(text)
		}
	}
	return texts
}
