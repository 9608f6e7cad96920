package network

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/internal/subject"
)

// This file writes the heading of the logs, and the legend of their marks.

// legendGap is the least distance between the legend and the heading, which would otherwise read as one phrase.
const legendGap = 4

// addHeading writes the indexes above the cards, after the protocol's word for them.
func (t *logColumns) addHeading() {
	if t.columns == nil {
		return
	}

	var numbers Line
	x := 0
	for _, column := range t.columns {
		numbers = append(numbers, Span{Text: spaces(x - numbers.Width())}, Span{Text: " " + t.titleOf(column)})
		x += column.width
	}

	box := t.plan.heading
	axis := Line{{Text: t.axisName(), Style: Muted}}
	t.addMark(Mark{Text: Text{box.X, box.Y, numbers.truncate(box.W)}})
	t.addMark(Mark{Text: Text{box.X - axis.Width(), box.Y, axis}})

	t.headingEnd = box.X + numbers.Width()
}

// addLegend explains the marks in the logs, as in "★ committed ☆ not told yet". It drops items from the end until
// the legend fits somewhere. It never splits the legend, since a part could be mistaken for a message.
func (t *logColumns) addLegend() {
	if t.columns == nil {
		return
	}

	for items := t.formatLegend(); len(items) > 0; items = items[:len(items)-1] {
		if t.placeLegend(slices.Concat(items...)) {
			return
		}
	}
}

// placeLegend writes the legend of the logs below the cards or beside the heading of log indexes. Its last resort is
// the frame of the lowest card. It reports whether there was room.
func (t *logColumns) placeLegend(legend Line) bool {
	const cardBorder = 1
	heading := t.plan.heading
	cardsEnd := heading.X + heading.W + cardBorder
	headingStart := heading.X - Width(t.axisName()) // a word such as "index" precedes the numbers
	lowestCard := slices.MaxFunc(t.boxes, func(a, b Rect) int { return a.Y - b.Y })

	// The servers' links run along vertical lines (trunks) at the far left. The legend leaves room for two of them.
	const secondTrunk, trunkWidth = firstTrunk + 1, 1
	trunksEnd := t.plan.trunkColumn(secondTrunk) + trunkWidth

	belowCards := freeStretch{left: t.plan.gutter.X, right: cardsEnd, y: lowestCard.Y + lowestCard.H}
	afterHeading := freeStretch{left: t.headingEnd + legendGap, right: cardsEnd, y: heading.Y}
	beforeHeading := freeStretch{left: trunksEnd, right: headingStart - legendGap, y: heading.Y}
	for _, place := range []freeStretch{belowCards, afterHeading, beforeHeading} {
		if t.addAtEnd(place, legend) {
			return true
		}
	}
	return t.addToBottomEdge(lowestCard, legend)
}

// addAtEnd adds a mark at the right end of a stretch of a line, and reports whether there was room.
func (cl *cardLayer) addAtEnd(stretch freeStretch, line Line) bool {
	x := stretch.right - line.Width()
	return x >= stretch.left && cl.addMark(Mark{Text: Text{x, stretch.y, line}})
}

// addToBottomEdge writes a line into the bottom edge of the card in a box, and reports whether that was free.
// In simulated time the edge is left to the timers, which come and go.
func (cl *cardLayer) addToBottomEdge(box Rect, line Line) bool {
	i := slices.IndexFunc(cl.pic.Cards, func(c Card) bool { return c.Rect == box && c.Frame != NoFrame })
	if i < 0 || cl.isSimulated() || line.Width() > box.W-2 {
		return false
	}

	card := &cl.pic.Cards[i]
	text := Text{box.X + box.W - 1 - line.Width(), box.Y + box.H - 1, line}
	for x := text.X; x < box.X+box.W; x++ {
		if card.hasTextAt(x, text.Y) {
			return false
		}
	}
	card.Texts = append(card.Texts, text)
	return true
}

// axisName returns the protocol's word for a position in the log.
func (t *logColumns) axisName() string {
	if t.words.Index != "" {
		return t.words.Index
	}
	if strip := t.cards[0].host.group.role.Strip; strip != nil && strip.Axis != "" {
		return sanitize(strip.Axis)
	}
	return "index"
}

// formatLegend returns the marks in the logs with their meanings, the most important first.
func (t *logColumns) formatLegend() (items []Line) {
	add := func(mark string, style Style, meaning string) {
		items = append(items, Line{{Text: " " + mark, Style: style}, {Text: " " + meaning + " ", Style: Muted}})
	}

	var faults []string
	for _, c := range t.cards {
		for _, e := range c.log.entries {
			if e.fault != "" && !slices.Contains(faults, e.fault) {
				faults = append(faults, e.fault)
			}
		}
	}
	for _, fault := range faults {
		if fault == subject.Lost || fault == subject.Disputed {
			fault = t.committedWord() + ", but " + fault
		}
		add(refusedMark, Danger|Bold, fault)
	}

	hasCommitMark := func(e logEntry) bool { return e.fate == committedEntry && e.fault == "" }
	isCommittedUnknowingly := func(e logEntry) bool {
		hostKnows := e.Committed
		return hasCommitMark(e) && !hostKnows
	}
	switch {
	case !t.hasEntry(hasCommitMark): // there is nothing to explain
	case t.hidesOutcome(): // this view marks an entry only once its host knows, so one mark is enough
		add("✓", Good, t.committedWord())
	default:
		add("★", Good, t.committedWord())
		if t.hasEntry(isCommittedUnknowingly) {
			add("☆", Good, "not told yet")
		}
	}

	// The marks of terms are explained by one example, in the protocol's word, such as "epoch". If the protocol declares
	// no such word, the label of a card's term field supplies it.
	termWord := t.words.Term
	for _, c := range t.cards {
		termWord = cmp.Or(termWord, c.termWord)
	}
	if termWord != "" && t.marksTerms {
		add(t.termMark(1), Plain, "= "+termWord+" 1")
	}
	return items
}

// hasEntry reports whether some log has an entry that matches.
func (t *logColumns) hasEntry(matches func(logEntry) bool) bool {
	return slices.ContainsFunc(t.cards, func(c *content) bool { return slices.ContainsFunc(c.log.entries, matches) })
}

// addPosition draws a labelled ▼ above the logs at a position that the protocol declares, such as Kafka's high
// watermark. If the entries there are not shown, it writes only the label.
func (t *logColumns) addPosition() {
	position := t.subject.Position
	box := t.plan.banner
	if position == nil || box.H == 0 || t.byID[engine.NodeID(position.Node)] == nil || t.hidesOutcome() {
		return
	}

	x, isShown := t.findBoundary(position.After)
	pointer := Span{Text: "▼", Style: Good | Bold}
	if !isShown {
		pointer.Text = " "
	}

	// Each wording, longest first, is tried at the right of the pointer and then at its left.
	for _, text := range position.Texts {
		name := Span{Text: " " + t.displayText(text) + " ", Style: Good}
		if t.addMark(Mark{Text: Text{x, box.Y, Line{pointer, name}}}) {
			return
		}
		if t.addMark(Mark{Text: Text{x - Width(name.Text), box.Y, Line{name, pointer}}}) {
			return
		}
	}
}

// findBoundary returns the x between the log entry at an index and the next one. If that place is not shown, it
// returns the left end of the logs and false.
func (t *logColumns) findBoundary(index int) (x int, isShown bool) {
	start := t.plan.heading.X
	x = start
	for _, column := range t.columns {
		if column.first == index+1 {
			return x, true
		}
		x += column.width
		if column.last == index {
			return min(x, start+t.plan.heading.W), true
		}
	}

	areLogsEmpty := t.columns == nil // then their left end is the right place
	return start, areLogsEmpty
}
