package network

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
)

// This file aligns the logs on the cards under one heading of indexes.

const (
	// maxEntryWidth is the width at which the value of an entry is truncated.
	maxEntryWidth = 10
	// minColumnWidth keeps the columns from changing their widths with every short value.
	minColumnWidth = 6
)

// logColumn is an index that the logs show, or a range of indexes that they leave out.
type logColumn struct {
	first, last int
	width       int
	folded      bool
}

// logColumns is the part of the logs that a frame shows.
type logColumns struct {
	*frame
	cards   []*content // those that have a log
	columns []logColumn
	lines   int  // that a log takes: 2 if the ballots are below the values
	inline  bool // the cards have no line for remarks, which therefore follow their entries

	marksTerms bool // each entry has its term as a superscript
	headingEnd int  // the column after the last index in the heading
}

// newLogColumns chooses the indexes that fit into the cards.
func (f *frame) newLogColumns(contents []*content) *logColumns {
	t := &logColumns{frame: f, lines: 1}
	least := maxRows
	for _, c := range contents {
		if c.log != nil {
			t.cards = append(t.cards, c)
			least = min(least, f.boxes[c.host.index].H)
		}
	}
	if f.hasBallots() && least > framedHeight {
		t.lines = 2
	}
	t.inline = least < framedHeight

	// Terms are the subject of Raft itself. In a real system they matter once a second one has written.
	t.marksTerms = f.words.System == "" || t.hasEntry(func(e logEntry) bool { return e.Tint.Round > 1 })

	for _, c := range t.cards {
		for i := range c.log.entries {
			c.log.entries[i].fate = t.judgeEntry(c.log, c.log.first+i)
		}
	}
	t.fitColumns(f.plan.heading.W)
	return t
}

// fitColumns chooses the indexes to show, and folds the others. The important ones come first, and then as
// many before the last as fit.
func (t *logColumns) fitColumns(width int) {
	last := 0
	for _, c := range t.cards {
		last = max(last, c.log.end())
	}
	wanted := append(t.listRemarked(), last, t.findConflict())
	important := len(wanted)
	for index := last - 1; index > last-maxLogEntries; index-- {
		wanted = append(wanted, index)
	}

	fits := func(columns []logColumn) bool { return totalWidth(columns) <= width+1 } // the last needs no gap
	var shown []logColumn
	for i, index := range wanted {
		at, isShown := slices.BinarySearchFunc(shown, index, func(c logColumn, index int) int { return c.first - index })
		if isShown || index < 1 {
			continue
		}

		isImportant := i < important
		tried := slices.Insert(slices.Clone(shown), at, t.newColumn(index))
		columns := t.withFolds(tried, last)
		if isImportant && columns[0].folded && !fits(columns) { // it may take the room of the leading fold
			columns = columns[1:]
		}

		if shown == nil || fits(columns) {
			shown = tried
			t.columns = columns
		} else if !isImportant {
			return
		}
	}
}

// listRemarked returns the indexes at which some log has a remark. Those that only repeat the remark before
// them come last.
func (t *logColumns) listRemarked() []int {
	var firsts, repeats []int
	for _, c := range t.cards {
		for index := c.log.first; index <= c.log.end(); index++ {
			switch remark := t.formatRemark(c.log, index); {
			case remark == nil:
			case slices.Equal(remark, t.formatRemark(c.log, index-1)):
				repeats = append(repeats, index)
			default:
				firsts = append(firsts, index)
			}
		}
	}
	return append(firsts, repeats...)
}

// withFolds returns the columns with a fold for each range of indexes up to last that they leave out.
func (t *logColumns) withFolds(shown []logColumn, last int) (columns []logColumn) {
	next := 1
	for _, column := range shown {
		if column.first > next {
			columns = append(columns, t.newFold(next, column.first-1))
		}
		columns, next = append(columns, column), column.last+1
	}
	if next <= last {
		columns = append(columns, t.newFold(next, last))
	}
	return columns
}

func totalWidth(columns []logColumn) (width int) {
	for _, column := range columns {
		width += column.width
	}
	return width
}

func (t *logColumns) newFold(first, last int) logColumn {
	column := logColumn{first: first, last: last, folded: true}
	column.width = Width(t.titleOf(column)) + 1
	if first == 1 {
		column.width += 2 // for the index at which a short log ends
	}
	return column
}

func (t *logColumns) titleOf(c logColumn) string {
	switch {
	case c.folded && c.first > 1:
		return "…"
	case c.first == c.last:
		return t.numberAt(c.first)
	}
	return t.numberAt(c.first) + "–" + t.numberAt(c.last)
}

// numberAt returns the number of the entries at an index. Logs that have diverged may have several, such
// as "1.2 or 2.1", and each entry then repeats its own.
func (t *logColumns) numberAt(index int) string {
	numbers := make([]string, 0, 2)
	for _, c := range t.cards {
		if c.log.numbers == nil {
			return itoa(index)
		}
		if number := c.log.numberAt(index); number != "" && !slices.Contains(numbers, number) {
			numbers = append(numbers, number)
		}
	}
	return strings.Join(numbers, " or ")
}

// newColumn returns the column of an index, with a cell between it and the next.
func (t *logColumns) newColumn(index int) logColumn {
	width := max(minColumnWidth, Width(t.numberAt(index))+1)
	for _, c := range t.cards {
		e := c.log.at(index)
		width = max(width, t.formatEntry(c, index).Width(), Width(t.ballotText(e.Entry))+2, t.formatRemark(c.log, index).Width()-1)
	}
	return logColumn{first: index, last: index, width: width + 1}
}

// findConflict returns the first index at which two logs hold different entries, or 0.
func (t *logColumns) findConflict() int {
	conflict := 0
	for _, c := range t.cards {
		for index := c.log.first; index <= c.log.last() && (conflict == 0 || index < conflict); index++ {
			if slices.ContainsFunc(t.cards, func(other *content) bool { return conflicts(c.log.at(index).Entry, other.log.at(index).Entry) }) {
				conflict = index
			}
		}
	}
	return conflict
}

var superscripts = strings.NewReplacer("0", "⁰", "1", "¹", "2", "²", "3", "³", "4", "⁴", "5", "⁵", "6", "⁶", "7", "⁷", "8", "⁸", "9", "⁹")

// termMark returns the mark of a term, which tells terms apart without colour.
func (t *logColumns) termMark(term int) string {
	if t.ASCII {
		return "/" + itoa(term)
	}
	return superscripts.Replace(itoa(term))
}

// ballotText returns the ballot of an entry, or "" if it has a term or nothing.
func (t *logColumns) ballotText(e engine.Entry) string {
	if e.Tint.By == "" || e.Text == "" {
		return ""
	}
	return itoa(e.Tint.Round) + "." + t.displayText(string(e.Tint.By))
}

// entryText returns an entry's value with its term.
func (t *logColumns) entryText(e engine.Entry) string {
	if t.marksTerms && e.Tint.Round > 0 && e.Tint.By == "" {
		return truncateText(e.Text, maxEntryWidth) + t.termMark(e.Tint.Round)
	}
	return truncateText(e.Text, maxEntryWidth)
}

// namesConflict reports whether the entry at an index is the first of some that conflict, and says so in words.
func (t *logColumns) namesConflict(log *logTail, index int) bool {
	return !t.inline && log.at(index).fate == conflictingEntry && log.at(index-1).fate != conflictingEntry
}

// formatEntry returns the cell of an index.
func (t *logColumns) formatEntry(c *content, index int) (cell Line) {
	switch {
	case index > c.log.last():
	case index <= c.log.compacted || index < c.log.first:
		cell = Line{{Text: " … ", Style: Muted}}
	case c.log.at(index).Text == "":
		cell = Line{{Text: " empty ", Style: Muted}}
	default:
		cell = t.formatValue(c.log, index)
	}

	if t.inline {
		cell = append(cell, t.formatRemark(c.log, index)...)
	}
	return cell
}

// formatValue returns an entry's value and the mark of its fate. The star of a committed entry is hollow
// until the host knows.
func (t *logColumns) formatValue(log *logTail, index int) Line {
	e := log.at(index)
	value := Span{Text: t.entryText(e.Entry), Style: e.hue}
	mark := Span{Text: " "}

	if ballot := t.ballotText(e.Entry); ballot != "" && t.lines == 1 { // there is no line for it below
		value.Text += " " + ballot
		mark.Text = ""
	}
	if differsFromHeading := log.numbers != nil && log.numberAt(index) != t.numberAt(index); differsFromHeading {
		value.Text = truncateText(e.Text, maxEntryWidth) + " " + log.numberAt(index)
	}
	if e.changed {
		value.Style |= Bold | Underlined
	}

	switch {
	case e.fate == conflictingEntry:
		value.Style = Danger | Bold
		mark = Span{Text: "≠", Style: Danger | Bold}
		if t.namesConflict(log, index) {
			mark.Text = " ≠ " + t.committedWord() + " "
		}
	case e.fate == openEntry:
		value.Style |= Bold
	case t.hidesOutcome(): // only an observer sees stars
		mark = Span{Text: "✓", Style: Good}
	case e.Committed:
		mark = Span{Text: "★", Style: Good}
	default:
		mark = Span{Text: "☆", Style: Good}
	}
	return Line{{Text: " "}, value, mark}
}

// formatRemark returns what a log says about an index: the entry that it has just replaced, or the
// entry's own note. It returns nil if there is neither.
func (t *logColumns) formatRemark(log *logTail, index int) Line {
	for _, old := range log.replaced {
		if old.index == index {
			return Line{{Text: " was " + strings.TrimSpace(t.entryText(old.Entry)+" "+t.ballotText(old.Entry)) + " ", Style: Danger | Filled | Bold}}
		}
	}
	if note := log.at(index).Note; note != "" {
		return Line{{Text: " " + truncateText(note, 2*maxEntryWidth) + " ", Style: Plain | Bold}}
	}
	return nil
}

// formatRemarks returns the remarks on a log with their columns.
func (t *logColumns) formatRemarks(c *content) (remarks []Text) {
	x := t.plan.heading.X
	for _, column := range t.columns {
		if line := t.formatRemark(c.log, column.first); line != nil && !column.folded && !t.inline {
			remarks = append(remarks, Text{X: x, Line: greyIf(c.down, line)})
		}
		x += column.width
	}
	return remarks
}

// formatLog returns the lines of a host's log: its values, and below them their ballots if there is room.
func (t *logColumns) formatLog(c *content) []Line {
	lines := make([]Line, t.lines)
	x := 0
	put := func(i int, cell Line) {
		if cell.Width() > 0 {
			lines[i] = append(lines[i], Span{Text: spaces(x - lines[i].Width())})
			lines[i] = append(lines[i], greyIf(c.down, cell)...)
		}
	}

	for _, column := range t.columns {
		switch last := c.log.last(); {
		case !column.folded:
			cell, e := t.formatEntry(c, column.first), c.log.at(column.first)
			if column.first == last && t.namesConflict(c.log, last) && x+cell.Width()+len("entry") <= t.plan.heading.W {
				cell = append(cell, Span{Text: "entry", Style: Danger | Bold}) // the rest of the row is free
			}
			put(0, cell)
			if ballot := t.ballotText(e.Entry); ballot != "" && t.lines > 1 {
				put(1, Line{{Text: " " + ballot, Style: e.hue}})
			}
		case column.first == 1 && last >= 1 && last <= column.last: // the whole log is inside the leading fold
			put(0, Line{{Text: " " + c.log.describeEnd(), Style: Muted}})
		case last >= column.first:
			put(0, Line{{Text: " …", Style: Muted}})
		}
		x += column.width
	}

	if lines[0] == nil && c.log.last() < 1 {
		lines[0] = Line{{Text: " empty", Style: Muted}}
	} else if lines[0] == nil {
		lines[0] = Line{{Text: " " + c.log.describeEnd(), Style: Muted}}
	}

	for i, line := range lines {
		lines[i] = line.truncate(t.plan.heading.W)
	}
	return lines
}

// judgeEntry compares an entry with the one that an observer knows to be committed at its index.
func (t *logColumns) judgeEntry(log *logTail, index int) (fate entryFate) {
	e := log.at(index).Entry
	if e.Value != "" && !t.hidesOutcome() {
		for fact := range t.World.Facts().With(log.chosen, itoa(index)) {
			if fact.Value == e.Value {
				return committedEntry
			}
			fate = conflictingEntry
		}
	}
	if fate != openEntry || e.Text == "" || (t.hidesOutcome() && !e.Committed) {
		return fate
	}
	for _, c := range t.cards {
		if known := c.log.at(index).Entry; known.Committed {
			if !conflicts(e, known) {
				return committedEntry
			}
			fate = conflictingEntry
		}
	}
	return fate
}

func (t *logColumns) committedWord() string {
	if t.hasBallots() {
		return "chosen"
	}
	return cmp.Or(t.words.Committed, "committed")
}
