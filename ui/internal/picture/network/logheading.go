package network

import (
	"cmp"
	"slices"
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

	before := edge{t.plan.gutter.X + 1, box.X - axis.Width() - legendGap, box.Y}
	after := edge{box.X + numbers.Width() + legendGap, box.X + box.W + 1, box.Y}
	t.addLegend(before, after)
}

// addLegend explains the marks in one piece: below the cards, or at the far end of the heading's line. Without
// room for that, it fills the free parts before and after the heading with the most important items,
// and leaves the others to the gutter.
func (t *logColumns) addLegend(before, after edge) {
	items := t.formatLegend()
	if items == nil {
		return
	}

	below := edge{t.plan.gutter.X, after.right, 0}
	for _, box := range t.boxes {
		below.y = max(below.y, box.Y+box.H)
	}
	addAtEnd := func(e edge, line Line) bool {
		x := e.right - line.Width()
		return x >= e.left && t.addMark(Mark{Text: Text{x, e.y, line}})
	}
	if whole := slices.Concat(items...); addAtEnd(below, whole) || addAtEnd(after, whole) {
		return
	}

	for _, item := range items {
		fitsBefore := before.left+item.Width() <= before.right
		if fitsBefore && t.addMark(Mark{Text: Text{before.left, before.y, item}}) {
			before.left += item.Width()
		} else if addAtEnd(after, item) {
			after.right -= item.Width()
		} else {
			t.lateLegend = append(t.lateLegend, item)
		}
	}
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

	switch {
	case !t.hasEntry(func(e logEntry) bool { return e.fate == committedEntry }):
	case t.hidesOutcome():
		add("✓", Good, t.committedWord())
	default:
		add("★", Good, t.committedWord())
		if t.hasEntry(func(e logEntry) bool { return e.fate == committedEntry && !e.Committed }) {
			add("☆", Good, t.committedWord()+", not told")
		}
	}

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
